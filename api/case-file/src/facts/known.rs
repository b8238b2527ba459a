//! Reads the facts of a case, such as its legal status or the date of its plan.
//! Several sources can give one fact, so each has the value that applies, its source, and the values of the other sources.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::facts::child::{Child, child_load};
use permanence_cases::facts::record::CaseFact;
use permanence_cases::facts::sheet::Sheet;
use permanence_core::FactName;
use permanence_core::care::{Account, ChosenFact, FactKey};
use permanence_panel::due_work::{DueWorkFor, Extent, catch_up};
use permanence_service::access::sealed::Seal;
use permanence_service::codes::edition;
use permanence_service::pages::whole_page;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::ids::CaseId;
use serde_json::Value;

/// A fact of a case with the value that applies.
#[derive(Debug, Clone, PartialEq)]
pub struct KnownFact {
    pub name: FactName,
    pub value: Value,
    /// First day on which the value applies, if set.
    pub dated_on: Option<NaiveDate>,
    pub source: String,
    /// Date for which the source reports the value; `None` for a fact that was set directly, as with `putCaseFact`.
    pub known_on: Option<NaiveDate>,
    pub note: Option<String>,
    pub recorded_at: DateTime<Utc>,
    /// Version of the directly set fact, starting at 1; 0 if the fact only follows from other records.
    pub version: i64,
    pub others: Vec<OtherValue>,
}

/// The value of the same fact in another source.
#[derive(Debug, Clone, PartialEq)]
pub struct OtherValue {
    pub source: &'static str,
    pub value: Value,
    /// Date for which the source reports the value.
    pub known_on: NaiveDate,
}

/// Lists the facts of a case, sorted by name. Also returns the cursor of the next page, if there is one.
pub async fn list_facts(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    after: Option<FactName>,
    limit: u16,
) -> Result<(Vec<KnownFact>, Option<FactName>), ServiceError> {
    let mut facts = known(services, caller, case_id).await?;
    facts.retain(|fact| after.as_ref().is_none_or(|after| fact.name > *after));
    Ok(whole_page(facts, limit, |fact| fact.name.clone()))
}

/// Reads a fact of a case.
///
/// # Errors
/// [`ServiceError::NotFound`] if no record gives the fact, or if the case does not exist or is outside the caller's
/// scope.
pub async fn get_fact(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    name: &FactName,
) -> Result<KnownFact, ServiceError> {
    let facts = known(services, caller, case_id).await?;
    let found = facts.into_iter().find(|fact| fact.name == *name);
    found.ok_or(ServiceError::NotFound)
}

async fn known(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
) -> Result<Vec<KnownFact>, ServiceError> {
    catch_up(&services.context(caller.clone())?, DueWorkFor::Case(case_id), Extent::Status).await?;
    let work = services.work(caller);
    let child = work.list(async move |conn, caller| {
        child_load(conn, &caller.council, &caller.scope, case_id).await
    });
    let child = child.await?.ok_or(ServiceError::NotFound)?;
    let today = services.today();
    let policy = edition(services.council(caller)?, None, today)?;
    Ok(of_sheet(&child.sheet(policy.dictionary(), today)?, &services.work(caller).seal().await?))
}

/// All facts, sorted by name.
pub(crate) fn of_sheet(sheet: &Sheet<'_>, seal: &Seal) -> Vec<KnownFact> {
    let Sheet { child, accounts, settled, said: applying, .. } = sheet;
    let said: BTreeMap<&str, &CaseFact> =
        child.said.iter().map(|fact| (fact.name.as_str(), fact)).collect();
    let names: BTreeSet<&str> =
        settled.keys().map(FactKey::as_str).chain(said.keys().copied()).collect();
    let facts = names.into_iter().filter_map(|name| {
        let said = said.get(name);
        if let Some(fact) = said.filter(|fact| applying.contains(fact)) {
            return Some(of_person(fact, accounts, seal));
        }
        // An update must name the version of the stored fact, even while another source's value applies.
        let version = said.map_or(0, |fact| fact.version);
        Some(KnownFact { version, ..of_source(child, name, settled.get(name)?, accounts)? })
    });
    facts.collect()
}

pub(super) fn of_person(fact: &CaseFact, accounts: &[Account], seal: &Seal) -> KnownFact {
    KnownFact {
        name: fact.name.clone(),
        value: fact.value.clone(),
        dated_on: fact.dated_on,
        source: fact.source.clone(),
        known_on: None,
        note: fact.note.clone().filter(|note| !seal.hides_note(fact.case_id, note)),
        recorded_at: fact.recorded_at,
        version: fact.version,
        others: others(fact.name.as_str(), None, accounts),
    }
}

fn of_source(
    child: &Child,
    name: &str,
    fact: &ChosenFact,
    accounts: &[Account],
) -> Option<KnownFact> {
    Some(KnownFact {
        name: FactName::new(name).ok()?,
        value: fact.sourced.value.to_json(),
        dated_on: None,
        source: fact.by.as_str().to_owned(),
        known_on: Some(fact.sourced.known_on),
        note: None,
        recorded_at: child.brought_at(fact.by),
        version: 0,
        others: others(name, Some(fact), accounts),
    })
}

/// The values of the other sources for a fact; the source whose value applies is left out.
fn others(name: &str, counts: Option<&ChosenFact>, accounts: &[Account]) -> Vec<OtherValue> {
    let other = |account: &Account| {
        let told = account.facts.get(name)?;
        let is_other = counts.is_none_or(|counts| counts.by != account.by);
        is_other.then(|| OtherValue {
            source: account.by.as_str(),
            value: told.value.to_json(),
            known_on: told.known_on,
        })
    };
    accounts.iter().filter_map(other).collect()
}
