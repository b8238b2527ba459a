//! The path that all records of a case share.

use permanence_api_macros::dto;
use uuid::Uuid;

/// Path of a case.
#[dto(path)]
pub struct CasePath {
    /// Id of the case.
    pub case_id: Uuid,
}
