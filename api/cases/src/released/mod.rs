//! Types and functions that only the public paths of released versions need.

pub mod access;
pub(crate) mod store;

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_core::care::{Account, Settled, members};
use permanence_core::facts::Dictionary;
use permanence_core::vocabulary::Vocabulary;
use permanence_service::external::record::ExternalRef;
use permanence_service::{Admits, Caller, Creation, Idempotent, ServiceError, Services};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};
use serde_json::{Map, Value};

use crate::external::put_clearing;
use crate::facts::child::Child;
use crate::facts::record::CaseFact;
use crate::facts::said::entered_on;
use crate::facts::stated::Stated;
use crate::facts::store_stated::child_records;
use crate::record::Case;
use crate::service::{CaseChanges, CaseQuestion, NewCase, create_with, list_with, update_with};
use crate::store::{CaseCursor, Details};

/// Lists the records of several cases, each with its case.
pub async fn stated_list_for_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<(CaseId, Stated)>, StoreError> {
    let mut all = child_records(conn, council, cases, None).await?.stated;
    // Released callers read every follow-up as a completed one.
    all.retain(|(_, it)| !matches!(it, Stated::Record(named) if named.record.is_dropped()));
    Ok(all)
}

/// The server reads a [`Sheet`](crate::facts::sheet::Sheet) instead.
impl Child {
    /// The facts that each source reports as of a day.
    pub fn accounts(
        &self,
        dictionary: &Dictionary,
        as_of: NaiveDate,
    ) -> Result<Vec<Account>, ServiceError> {
        Ok(self.sheet(dictionary, as_of)?.accounts)
    }

    /// The combined facts of all sources, in the form used by policy questions.
    pub fn recorded_facts(
        &self,
        dictionary: &Dictionary,
        as_of: NaiveDate,
    ) -> Result<Map<String, Value>, ServiceError> {
        Ok(members(&self.sheet(dictionary, as_of)?.settled))
    }

    /// The facts that were set by name, and that apply.
    pub fn said_above_records(
        &self,
        dictionary: &Dictionary,
        as_of: NaiveDate,
    ) -> Result<Vec<&CaseFact>, ServiceError> {
        let sheet = self.sheet(dictionary, as_of)?;
        Ok(self.said.iter().filter(|it| sheet.said.contains(it)).collect())
    }

    /// Whether a fact that was set by name applies on the last day of these values, under the shared scopes.
    pub fn applies(&self, said: &CaseFact, settled: &BTreeMap<String, Settled>) -> bool {
        let as_of = settled.values().map(|it| it.told.known_on).fold(entered_on(said), Ord::max);
        let shared = Dictionary::new(Vocabulary::shared(), &BTreeMap::new());
        self.sheet(&shared, as_of).is_ok_and(|sheet| sheet.said.contains(&said))
    }
}

pub async fn list(
    services: &Services,
    caller: &Caller,
    question: CaseQuestion,
) -> Result<(Vec<Case>, Option<CaseCursor>), ServiceError> {
    list_with(services, caller, (question, Vec::new()), Details::All).await
}

pub async fn create(
    services: &Services,
    caller: &Caller,
    new: NewCase,
    once: Idempotent<Case>,
) -> Result<Creation<Case>, ServiceError> {
    create_with(services, caller, (new, None), once).await
}

pub async fn update(
    services: &Services,
    caller: &Caller,
    id: CaseId,
    admits: Admits,
    changes: CaseChanges,
    why: Option<String>,
) -> Result<Case, ServiceError> {
    update_with(services, caller, id, admits, (changes, None), why).await
}

/// Creates a case with this id in another system, or updates the one that has it. Members that are `None` keep their value.
///
/// A case without an id in that system gets it if it has the reference.
///
/// # Errors
/// As for creating and updating a case; [`ServiceError::Stale`] if the request names a version of a case that does not exist.
pub async fn put(
    services: &Services,
    caller: &Caller,
    key: &ExternalRef,
    admits: Option<Admits>,
    new: NewCase,
) -> Result<Case, ServiceError> {
    put_clearing(services, caller, key, admits, (new, None), &[]).await
}
