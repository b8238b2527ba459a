//! The path parameters of operations that find a record by its id in another system, such as the council's case system.

use permanence_api_macros::dto;
use permanence_service::external::record::ExternalRef;
use validator::Validate as _;

use crate::problem::{Problem, ProblemCode, RequestPart};
use crate::{Reply, field_errors};

/// Address of a record by its id in another system.
#[dto(path)]
pub struct ExternalPath {
    /// Code of the other system, as in `externalRefs`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_.-]+$")]
    #[schema(example = "case_system")]
    pub system: String,
    /// Id of the record there.
    #[rule(len(1, 200))]
    #[schema(example = "4711")]
    pub external_id: String,
}

impl ExternalPath {
    pub fn key(&self) -> Reply<ExternalRef> {
        let key = ExternalRef { system: self.system.clone(), id: self.external_id.clone() };
        key.validate().map(|()| key).map_err(|errors| {
            let errors = field_errors(RequestPart::Path, &errors);
            Problem::new(ProblemCode::BadRequest, "The path is invalid.").with(errors)
        })
    }
}

/// Validates the code of another system in a path.
pub fn system_of(code: &str) -> Reply<String> {
    let path = ExternalPath { system: code.to_owned(), external_id: "any".to_owned() };
    Ok(path.key()?.system)
}

crate::names_no_case!(ExternalRef);
