//! Dates from policy answers, and the deadline for a panel's papers.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::calendar::{CutOff, london};
use permanence_core::rulebook::{Panel, PapersDue};
use permanence_core::{Answer, ClauseId};
use serde::{Deserialize, Serialize};
use serde_json::Value;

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

/// Returns all dates and times in an answer, sorted by name.
///
/// In the vocabulary, names that end in `On` are dates and names that end in `At` are times. If clauses give different
/// dates, all of them are returned.
#[must_use]
pub fn named_days(answer: &Answer) -> Vec<NamedDay> {
    let mut days: Vec<NamedDay> = Vec::new();
    for (name, value) in &answer.results {
        let clauses = answer.because.get(name).cloned().unwrap_or_default();
        days.extend(named_day(name, value, clauses));
    }
    let by_clause = answer.results.get("byClause").and_then(Value::as_object);
    for (clause, results) in by_clause.into_iter().flatten() {
        let Ok(clause) = ClauseId::new(clause.clone()) else {
            continue;
        };
        for (name, value) in results.as_object().into_iter().flatten() {
            if !answer.results.contains_key(name) {
                days.extend(named_day(name, value, vec![clause.clone()]));
            }
        }
    }
    days
}

fn named_day(name: &str, value: &Value, clauses: Vec<ClauseId>) -> Option<NamedDay> {
    let text = value.as_str()?;
    if name.ends_with("On") {
        let on = text.parse().ok()?;
        return Some(NamedDay { name: name.to_owned(), on, at: None, clauses });
    }
    let moment = name.ends_with("At").then(|| london::parse(text)).flatten()?;
    let at = Some(london::text(moment));
    Some(NamedDay { name: name.to_owned(), on: moment.date(), at, clauses })
}

/// The deadline for papers of a sitting, according to the panel's rulebook.
#[must_use]
pub fn papers_due(panel: &Panel, sitting: NaiveDate) -> Option<NamedDay> {
    let clauses = panel.clauses.clone();
    match panel.papers {
        PapersDue::On(offset) => {
            let on = offset.from(sitting)?;
            Some(NamedDay { name: "paperworkDueOn".into(), on, at: None, clauses })
        }
        PapersDue::At(cut_off) => {
            let due = cut_off.before(sitting)?;
            let at = Some(london::text(due));
            Some(NamedDay { name: "paperworkDueAt".into(), on: due.date(), at, clauses })
        }
        PapersDue::NotSaid => None,
    }
}

/// Whether a paper was received after the deadline for a sitting.
#[must_use]
pub fn is_late(panel: &Panel, sitting: NaiveDate, received_at: DateTime<Utc>) -> bool {
    let received = london::local(received_at);
    match panel.papers {
        PapersDue::On(offset) => offset.from(sitting).is_some_and(|due| received.date() > due),
        PapersDue::At(cut_off) => {
            cut_off.before(sitting).is_some_and(|due| !CutOff::met(due, received))
        }
        PapersDue::NotSaid => false,
    }
}
