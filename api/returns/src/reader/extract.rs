//! What an SSD extract shows as a whole.

use std::collections::BTreeMap;

use permanence_core::care::{LegalStatus, Teller};

use super::Reader;
use crate::format::Table;
use crate::merge::Child;
use crate::ssd::Wording;

impl Reader {
    /// Whether the child has a placement order, and the extract should therefore have a row of `ssd_permanence`.
    pub(super) fn needs_permanence(&self, child: &Child) -> bool {
        let last = child.history_of(Teller::Ssd).and_then(|it| it.episodes.last());
        let status = last.filter(|it| it.ended_on.is_none()).and_then(|it| it.legal_status);
        // A refused table has an issue already.
        let table = self.drafts.iter().find(|it| it.table == Some(Table::SsdPermanence));
        status == Some(LegalStatus::PlacementOrder)
            && table.map_or(self.holds.declared.complete, |it| it.refusal.is_none())
    }
}

#[doc(hidden)]
impl Reader {
    /// Whether `ssd_person` is empty or refused, or is absent although the references depend on it.
    #[must_use]
    pub const fn lacks_people(&self) -> bool {
        self.lacks_people
    }

    /// Each wording of a legal status with its code, and its number of rows. It is complete after the last batch.
    #[must_use]
    pub fn wordings(&self) -> BTreeMap<Wording, u32> {
        self.ledger.wordings.quotable()
    }
}
