//! What an SSD extract shows as a whole.

use std::collections::BTreeMap;

use super::Reader;
use crate::ssd::Wording;

#[doc(hidden)]
impl Reader {
    /// Each wording of a legal status with its code, and its number of rows. It is complete after the last batch.
    #[must_use]
    pub fn wordings(&self) -> BTreeMap<Wording, u32> {
        self.ledger.wordings.quotable()
    }
}
