//! Tells the audit log how to identify a stored fact, and the facts of an imported list.

use permanence_service::{Audited, Subject};
use permanence_store::ids::CaseId;
use sha2::{Digest as _, Sha256};

use super::record::{CaseFact, ListedFacts};
use crate::imported::SOURCE_FACTS;

impl Audited for CaseFact {
    fn subject(&self) -> Subject {
        subject("case_fact", self.case_id, &[self.name.as_str()], self.version)
    }
}

impl Audited for ListedFacts {
    fn subject(&self) -> Subject {
        subject(SOURCE_FACTS, self.case_id, &[self.source.as_str(), &self.list], self.version)
    }
}

/// Facts have no id of their own, so it is derived from their case and their names.
fn subject(kind: &'static str, case_id: CaseId, names: &[&str], version: i64) -> Subject {
    let of_case = Sha256::new().chain_update(case_id.as_uuid());
    let digest = names.iter().fold(of_case, Sha256::chain_update).finalize();
    let mut bytes = [0; 16];
    bytes.iter_mut().zip(digest).for_each(|(byte, of_digest)| *byte = of_digest);
    let id = uuid::Builder::from_custom_bytes(bytes).into_uuid();
    Subject { kind, id: id.into(), version, case_id: Some(case_id) }
}
