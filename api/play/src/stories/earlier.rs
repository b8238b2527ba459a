//! Repeats a story with children who have been in care before. The earlier records must not change the story's results.

use chrono::{Days, NaiveDate};
use permanence_core::contract::record::day;
use permanence_core::facts::FactType;
use permanence_core::rulebook::Policy;
use permanence_core::scope::{Scope, Scoped};
use permanence_core::vocabulary::Supplier;
use permanence_core::{ClauseId, FactName};
use reqwest::Method;
use serde_json::{Map, Value, json};

use super::stage::{Response, Stage};
use super::step::Person;

/// The days from the start and from the end of the earlier time in care to the story's admission.
const BEFORE: [Days; 2] = [Days::new(90), Days::new(80)];
const CASE: &str = "/v1/councils/{council}/cases/{caseId}";

/// Whether the rules of a clause read a fact of a plan or a placement.
pub(super) fn can_matter(policy: &Policy, clause: &ClauseId) -> bool {
    policy.facts_of(clause).iter().any(|name| {
        name.as_str().contains("plan")
            || !matches!(scope(policy, name), Scope::Child | Scope::TimeInCare)
    })
}

fn scope(policy: &Policy, name: &FactName) -> Scope {
    policy.dictionary().scope(Scoped::Facts, name.as_str()).unwrap_or_default()
}

/// Records the earlier time in care, after a story has sent a child's first episode (`sent`). That time has a plan for adoption,
/// ends with a return home, and has a day for every date that the story's clauses read.
pub(super) async fn add(
    stage: &Stage,
    person: &Person,
    sent: &Map<String, Value>,
    born: Option<NaiveDate>,
    clauses: &[ClauseId],
) -> Result<(), String> {
    let admitted_on = sent.get("startedOn").and_then(day);
    let [from, to] = BEFORE.map(|days| admitted_on?.checked_sub_days(days));
    let Some(policy) = stage.policy().filter(|_| from.is_some() && from >= born) else {
        return Ok(());
    };
    let episode = json!({ "start": "S", "legalStatus": "E1", "placement": "A6", "end": "E4A" });
    let events = [
        json!({ "kind": "episode", "startedOn": from, "endedOn": to, "details": episode }),
        json!({ "kind": "permanence_plan", "startedOn": from, "details": { "option": "adoption" } }),
        json!({ "kind": "placed_for_adoption", "startedOn": from }),
        json!({ "kind": "review", "startedOn": from }),
        json!({ "kind": "planning_meeting", "startedOn": from, "details": { "outcome": "permanence_achieved" } }),
    ];
    let mut requests: Vec<(Method, String, Value)> =
        events.into_iter().map(|it| (Method::POST, format!("{CASE}/care-events"), it)).collect();
    let dictionary = policy.dictionary();
    let read: std::collections::BTreeSet<FactName> =
        clauses.iter().flat_map(|id| policy.facts_of(id)).collect();
    for name in read.iter().filter(|name| scope(policy, name) != Scope::Child) {
        let is_date = dictionary.get(name.as_str()).is_some_and(|it| it.kind == FactType::Date);
        if is_date && dictionary.vocabulary().supplier(name.as_str()) != Some(Supplier::CareHistory)
        {
            let path = format!("{CASE}/facts/{}", name.camel());
            requests.push((Method::PUT, path, json!({ "value": from })));
        }
    }
    for (method, path, body) in requests {
        let request = stage.request(person, method, stage.url(&path, sent))?;
        let response = Response::to(request.json(&body)).await?;
        // The story may have set the fact already.
        if !response.is_success() && response.status != 428 {
            return Err(format!("the earlier time in care was refused: {}", response.text));
        }
    }
    Ok(())
}
