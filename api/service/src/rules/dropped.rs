//! Finds codes and facts that open records still use, but that a new rulebook no longer defines.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_core::code::{camel, snake};
use permanence_core::evaluation::Question;
use permanence_core::rulebook::Policy;
use permanence_core::{Facts, outcomes};
use permanence_host::plugins::Council;
use permanence_store::{Conn, Store};
use serde_json::{Map, Value};

use super::store_open::open_records;
use crate::ServiceError;

/// Describes each panel, type of request, outcome, fact and tracker that an open record uses, and that the old rules define but
/// the new ones do not. It checks the edition of the record's day and of today. The texts contain no value of a fact.
pub(super) async fn dropped(
    store: &Store,
    today: NaiveDate,
    old: &Council,
    new: &Council,
) -> Result<Vec<String>, ServiceError> {
    let council = new.code().clone();
    let read = async move |conn: &mut Conn| open_records(conn, &council, today).await;
    let open = store.list(read).await?;
    let mut found = BTreeSet::new();
    let mut require = |day: NaiveDate, what: String, has: &dyn Fn(&Policy) -> bool| {
        let is_lost =
            |day| old.policy().on(day).is_some_and(has) && !new.policy().on(day).is_some_and(has);
        if !found.contains(&what) && (is_lost(day) || is_lost(today)) {
            found.insert(what);
        }
    };
    let booked = open.bookings.iter().map(|(panel, day, ..)| (panel, day));
    for (panel, day) in open.sittings.iter().map(|(panel, day)| (panel, day)).chain(booked) {
        let what =
            format!("the panel {panel}, which has a sitting to come or an undecided booking");
        require(*day, what, &|policy| policy.panel(Some(panel)).is_some());
    }
    for (panel, day, request, facts) in &open.bookings {
        let what = format!(
            "the type of request {request} of the panel {panel}, which an undecided booking has"
        );
        require(*day, what, &|policy| {
            let panel = policy.panel(Some(panel));
            panel.is_some_and(|it| it.request_types.iter().any(|code| code.as_str() == request))
        });
        for (name, value) in facts.0.as_object().into_iter().flatten() {
            let what = format!(
                "the fact {}, or a value that an undecided booking has for it",
                snake(name)
            );
            require(*day, what, &|policy| accepts(policy, name, value));
        }
    }
    for outcome in &open.outcomes {
        let what = format!(
            "the outcome {outcome}, which a recommendation or a decision with open tasks has"
        );
        require(today, what, &|policy| {
            let question = Question { as_of: today, facts: Facts::default() };
            outcomes::allowed(policy, &question).iter().any(|it| it.code.as_str() == outcome)
        });
    }
    for (name, value) in &open.facts {
        let what = format!("the fact {name}, or a value that an open case has for it");
        require(today, what, &|policy| accepts(policy, &camel(name), &value.0));
    }
    for tracker in &open.trackers {
        require(today, format!("the tracker {tracker}, which has a child on it"), &|policy| {
            policy.rulebook.trackers.iter().any(|it| it.code.as_str() == tracker)
        });
    }
    Ok(found.into_iter().collect())
}

fn accepts(policy: &Policy, name: &str, value: &Value) -> bool {
    Facts::read(&Map::from_iter([(name.to_owned(), value.clone())]), policy.dictionary()).is_ok()
}
