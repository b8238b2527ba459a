//! Reads the dates and times from a policy's answer, and works out when a panel's papers are due.

use chrono::{DateTime, NaiveDate, NaiveDateTime, Utc};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::calendar::{CutOff, london};
use crate::code::ClauseId;
use crate::evaluation::Answer;
use crate::rulebook::{Panel, PapersDue, Policy};

/// A named date or time from a policy answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct NamedDay {
    /// Name of the result, in camel case.
    pub name: String,
    /// Date.
    pub on: NaiveDate,
    /// Time in local time with its offset, if the result has one.
    pub at: Option<String>,
    /// Clauses that give the date.
    pub clauses: Vec<ClauseId>,
}

impl NamedDay {
    /// The dates in an answer whose names end in `On`, the times whose names end in `At`, and those that a mechanism of the policy
    /// computed under any other name. If clauses give different dates, all of them are returned.
    pub fn all(policy: &Policy, answer: &Answer) -> Vec<Self> {
        days(answer, &policy.names().dates)
    }
}

fn days(answer: &Answer, computed: &[String]) -> Vec<NamedDay> {
    let day = |name: &String, value: &Value, clauses: &[ClauseId]| {
        let text = value.as_str()?;
        let is_named = |end: &str| name.ends_with(end) || computed.contains(name);
        let (on, at) = match text.parse::<NaiveDate>() {
            Ok(on) if is_named("On") => (on, None),
            _ => {
                let moment = is_named("At").then(|| london::parse(text)).flatten()?;
                (moment.date(), Some(london::text(moment)))
            }
        };
        Some(NamedDay { name: name.clone(), on, at, clauses: clauses.to_vec() })
    };
    let mut days: Vec<NamedDay> = Vec::new();
    for (name, value) in &answer.results {
        days.extend(day(name, value, answer.because.get(name).map_or(&[], Vec::as_slice)));
    }
    let by_clause = answer.results.get("byClause").and_then(Value::as_object);
    for (clause, results) in by_clause.into_iter().flatten() {
        let Ok(clause) = ClauseId::new(clause.clone()) else { continue };
        for (name, value) in results.as_object().into_iter().flatten() {
            if !answer.results.contains_key(name) {
                days.extend(day(name, value, std::slice::from_ref(&clause)));
            }
        }
    }
    days
}

impl Panel {
    /// The deadline for the papers of a sitting.
    pub fn papers_due(&self, sitting: NaiveDate) -> Option<NamedDay> {
        let (on, at) = (self.papers_due_on(sitting)?, self.cut_off(sitting).map(london::text));
        let name = if at.is_some() { "paperworkDueAt" } else { "paperworkDueOn" };
        Some(NamedDay { name: name.into(), on, at, clauses: self.clauses.clone() })
    }

    /// Whether a paper was received after the deadline for a sitting.
    pub fn is_late(&self, sitting: NaiveDate, received_at: DateTime<Utc>) -> bool {
        let received = london::local(received_at);
        match self.cut_off(sitting) {
            Some(due) => !CutOff::met(due, received),
            None => self.papers_due_on(sitting).is_some_and(|due| received.date() > due),
        }
    }

    /// The moment by which papers are due, if the panel states a time of day.
    pub(crate) fn cut_off(&self, sitting: NaiveDate) -> Option<NaiveDateTime> {
        let PapersDue::At(cut_off) = self.papers else { return None };
        cut_off.before(sitting)
    }
}
