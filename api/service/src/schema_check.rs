//! Validates records against the JSON Schemas of a council's policy.

use permanence_core::Code;
use permanence_core::rulebook::Policy;
use permanence_host::json_schema::SchemaFault;
use permanence_host::plugins::What;
use serde_json::{Map, Value};

use crate::{CouncilContext, Fault, ServiceError};

/// Validates content against the schema of its form or tracker; each error has a pointer below `/content`.
pub fn fits(
    context: &CouncilContext,
    policy: &Policy,
    what: What,
    code: &Code,
    content: &Map<String, Value>,
) -> Result<(), ServiceError> {
    let edition = &policy.rulebook.edition.id;
    let schemas = context.council.schemas();
    let faults = schemas.faults(edition, what, code, content).ok_or(ServiceError::NotFound)?;
    if faults.is_empty() {
        return Ok(());
    }
    let fault = |fault: SchemaFault| {
        let pointer = format!("/content{}", fault.pointer);
        Fault::new(pointer, fault.code, fault.message)
    };
    let faults = faults.into_iter().map(fault).collect();
    Err(ServiceError::Invalid(faults))
}
