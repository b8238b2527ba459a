//! Lets staff set a fact directly on a case, by its name in the council's dictionary, or withdraw it. Such a fact
//! overrides what the child's records show (see `facts/user_facts.rs`).

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::contract::fact::ADOPTION_ORDER_ON;
use permanence_core::facts::Dictionary;
use permanence_core::{FactName, Facts};
use permanence_service::fact_sheet::sentence;
use permanence_service::{Admits, Caller, Fault, ServiceError, Services, current};
use permanence_store::Conn;
use permanence_store::ids::CaseId;
use serde_json::{Map, Value};

use crate::facts::child::child_load;
use crate::facts::record::{CaseFact, FROM_TABLE};
use crate::facts::store::case_fact_get;
use crate::merged::unmerged_in_txn;
use crate::protections::service::log_changes;
use crate::retention::sealing::seal_changed;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewFact {
    /// JSON value, in the format used by policy questions.
    pub value: Value,
    /// First day on which the value applies; `None` if it applies to every day.
    pub dated_on: Option<NaiveDate>,
    pub source: Option<String>,
    pub note: Option<String>,
}

impl NewFact {
    /// The fact as it is first stored.
    pub fn fact(self, case_id: CaseId, name: FactName, now: DateTime<Utc>) -> CaseFact {
        CaseFact {
            case_id,
            name,
            value: self.value,
            dated_on: self.dated_on,
            source: self.source.unwrap_or_else(|| "api".to_owned()),
            note: self.note,
            recorded_at: now,
            version: 0,
            withdrawn_on: None,
        }
    }
}

/// Sets a fact on a case; the latest value applies. Changing an existing fact requires its version.
///
/// # Errors
/// [`ServiceError::NotFound`] if the case does not exist or is outside the caller's scope; [`ServiceError::Invalid`] if
/// the value does not have the type defined in the council's dictionary, or the dictionary does not have the fact;
/// [`ServiceError::VersionNeeded`]; [`ServiceError::Stale`].
pub async fn put_fact(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    name: FactName,
    admits: Option<Admits>,
    new: NewFact,
    dictionary: &Dictionary,
) -> Result<CaseFact, ServiceError> {
    let members = Map::from_iter([(name.camel(), new.value.clone())]);
    if let Err(faults) = Facts::read(&members, dictionary) {
        let fact = format!("/{}", name.camel());
        let fault = |fault: permanence_core::FactError| {
            let within = fault.pointer.strip_prefix(&fact).unwrap_or_default();
            Fault::new(format!("/value{within}"), fault.code, sentence(&fault.message))
        };
        return Err(ServiceError::Invalid(faults.into_iter().map(fault).collect()));
    }
    let name = dictionary.by_wire_name(&name.camel()).map_or(name, |(known, _)| known.clone());
    let read =
        async |conn: &mut Conn| child_load(conn, &caller.council, &caller.scope, case_id).await;
    let child = services.store.read(read).await?.ok_or(ServiceError::NotFound)?;
    let sheet = child.sheet(dictionary, services.today())?;
    let mut listed = child.listed.iter().flat_map(|list| &list.facts);
    let is_recorded = sheet.settled.contains_key(name.as_str())
        || listed.any(|fact| fact.name == name.as_str())
        || sheet.accounts.iter().any(|account| account.facts.contains_key(name.as_str()));
    // The caller has read the value of another source, which has version 0, and overrides it.
    let overrides = is_recorded && admits.as_ref().is_some_and(|admits| admits(0));
    let ended = child.said.iter().find(|it| it.name == name && !sheet.said.contains(it));
    let ended = ended.map(|fact| fact.version);
    let stored = services.work(caller).write(async move |unit| {
        unmerged_in_txn(unit, case_id).await?;
        let before = case_fact_get(unit.tx, unit.council, case_id, &name).await?;
        let standing = before.as_ref().filter(|before| before.withdrawn_on.is_none());
        match (standing, &admits) {
            // A fact that no longer applies is not shown, so its version is not known.
            (Some(before), None)
                if before.source == FROM_TABLE || ended == Some(before.version) => {}
            (Some(_), None) => return Err(ServiceError::VersionNeeded),
            (Some(before), Some(admits)) if !admits(before.version) => {
                return Err(ServiceError::Stale);
            }
            (None, Some(_)) if overrides => {}
            (None, Some(_)) => return Err(ServiceError::Stale),
            (Some(_), Some(_)) | (None, None) => {}
        }
        let version = before.map_or(0, |before| before.version);
        let fact = CaseFact { version, ..new.fact(case_id, name, unit.now) };
        let fact = unit.update(fact, None).await?;
        let is_sealed =
            fact.name.as_str() == ADOPTION_ORDER_ON && seal_changed(unit, case_id).await?;
        Ok((fact, is_sealed))
    });
    let (fact, is_sealed) = stored.await?;
    if is_sealed {
        log_changes(services, &caller.council).await;
    }
    Ok(fact)
}

/// Withdraws a fact that was set by mistake. The values of the other sources apply again, if there are any.
///
/// # Errors
/// [`ServiceError::NotFound`] if the fact was not set, or if the case does not exist or is outside the caller's scope;
/// [`ServiceError::Stale`].
pub async fn withdraw_fact(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    name: FactName,
    admits: Admits,
    reason: String,
) -> Result<(), ServiceError> {
    let today = services.today();
    let withdrawn = services.work(caller).write(async move |unit| {
        unmerged_in_txn(unit, case_id).await?;
        let found = case_fact_get(unit.tx, unit.council, case_id, &name).await?;
        let fact = current(found.filter(|fact| fact.withdrawn_on.is_none()), &admits)?;
        let fact = CaseFact { withdrawn_on: Some(today), recorded_at: unit.now, ..fact };
        unit.update(fact, Some(reason)).await.map(drop)
    });
    withdrawn.await
}
