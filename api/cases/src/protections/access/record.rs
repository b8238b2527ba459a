//! A person's access to a restricted case.

pub use permanence_service::access::record::{CaseAccess, Grant};
use permanence_store::ids::CaseId;

/// Filter for a list of accesses; an empty member does not restrict the list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AccessFilter {
    pub case_id: Option<CaseId>,
    pub person: Option<String>,
    /// Access that was taken in an emergency, or that was granted.
    pub emergency: Option<bool>,
    /// Exclusions, or access.
    pub excluded: Option<bool>,
    /// Not those of these cases.
    pub hidden: Vec<CaseId>,
}
