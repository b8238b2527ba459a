//! A person's access to a restricted case.

use permanence_api_macros::dto;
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

/// Why a person can open a case.
#[dto(code)]
pub enum ReadingBasis {
    /// The case names them.
    Post,
    /// They attend a sitting that hears the case, or are appointed to its panel.
    Seat,
    /// They were given access to the restricted case.
    Grant,
    /// They took access in an emergency.
    Emergency,
    /// They have this role in the child's team.
    Team,
    /// They have this role, which covers every case.
    Role,
}
