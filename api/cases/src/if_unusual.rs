//! Lets a screen ask its user before an unusual value is stored.

use permanence_service::{Fault, ServiceError};

use crate::views_warnings::RecordWarning;

/// Whether a request with warnings is stored or refused.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum IfUnusual {
    #[default]
    Warn,
    Refuse,
}

impl IfUnusual {
    /// Reads the member `refuseIfUnusual`.
    pub fn sent(refuses: Option<bool>) -> Self {
        if refuses == Some(true) { Self::Refuse } else { Self::Warn }
    }

    pub fn check<'a>(
        self,
        warnings: impl IntoIterator<Item = &'a RecordWarning>,
    ) -> Result<(), ServiceError> {
        let fault = |it: &RecordWarning| Fault::new("", "unusual", it.text());
        let faults: Vec<Fault> = warnings.into_iter().map(fault).collect();
        if self == Self::Warn || faults.is_empty() {
            Ok(())
        } else {
            Err(ServiceError::Invalid(faults))
        }
    }
}
