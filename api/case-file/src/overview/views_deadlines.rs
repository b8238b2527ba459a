//! The deadlines of a child that are too far ahead for the weekly list.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_api_macros::dto;
use permanence_core::rulebook::Policy;
use permanence_core::{Answer, statute};
use permanence_drift::weekly::views_child::ChildStep;
use serde_json::{Map, Value};

use super::views_story::REVIEWS;

/// A time limit that is running, and is not among the child's `steps` yet.
#[dto]
pub struct LaterDeadline {
    /// Its last day.
    pub due_on: NaiveDate,
    /// Id of the clause.
    #[rule(len(1, 80))]
    #[schema(example = "ANY-DEADLINE-01")]
    pub clause: String,
    /// What the clause says.
    #[rule(len(1, 20000))]
    #[schema(example = "The adoption plan is written within two weeks of the first meeting.")]
    pub says: String,
}

impl LaterDeadline {
    /// Reads the deadlines from the policy's answer about due dates, earliest first.
    /// It omits those that `steps` already have, and the next statutory review, which has its own field.
    pub(super) fn all(answer: &Answer, steps: &[ChildStep], policy: &Policy) -> Vec<Self> {
        let reasons = steps.iter().flat_map(|it| it.further_reasons.iter().chain([&it.reason]));
        let listed = reasons.flat_map(|it| &it.clauses).map(ToString::to_string).collect_vec();
        let (own, law) = (answer.results_by_clause(), statute::on(answer.as_of));
        let all = own
            .iter()
            .map(|it| (it, Some(policy)))
            .chain(answer.statute.iter().map(|it| (it, law)));
        let deadlines = all.filter_map(|((id, results), policy)| {
            let due_on = first_open(results).filter(|on| *on >= answer.as_of)?;
            Some(Self { due_on, clause: id.to_string(), says: policy?.clause(id)?.says.clone() })
        });
        deadlines.filter(|it| !listed.contains(&it.clause)).sorted_by_key(|it| it.due_on).collect()
    }
}

/// The earliest open due date in a clause's results, where each `…DueOn` has a matching `…Status`.
fn first_open(results: &Map<String, Value>) -> Option<NaiveDate> {
    let open = results.iter().filter(|(_, status)| *status == "open");
    let days = open.filter_map(|(name, _)| {
        let due = match name.strip_suffix("Status") {
            Some(step) if !REVIEWS.contains(&step) => format!("{step}DueOn"),
            None if name == "status" => "dueOn".to_owned(),
            _ => return None,
        };
        results.get(&due)?.as_str()?.parse().ok()
    });
    days.min()
}
