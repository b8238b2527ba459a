//! Imports a council's own table of past decisions, which are stored without a booking.
//! A row is matched to a stored decision by its id, or by its day and type of request.

use itertools::Itertools as _;
use permanence_cases::imported::IMPORT_UNDONE;
use permanence_core::Code;
use permanence_core::contract::code::PANEL;
use permanence_core::contract::fact;
use permanence_core::outcomes::allowed;
use permanence_core::rulebook::Policy;
use permanence_panel::decisions::history::{PastDecision, is_history, past};
use permanence_panel::decisions::record::Decision;
use permanence_panel::decisions::service::NewDecision;
use permanence_returns::format::Table;
use permanence_service::ServiceError;
use permanence_service::fact_sheet::FactSheet;
use serde_json::{Map, json};

use super::kinds::{REFERENCE, TableKind};
use super::records::TableRecord;
use super::row::Row;
use super::{ChildChanges, TablesContext};

const DAY: &str = "decidedOn";
const OUTCOME: &str = "outcome";
const TYPE: &str = "requestType";
const FORUM: &str = "panel";
const OPTION: &str = "option";
const DECIDER: &str = "decidedBy";
const REVIEW: &str = "reviewOn";

/// The field of a decision's details that holds the id of its row.
pub(super) const ROW_ID: &str = "rowId";

const NO_REASONS: &str = "The council's tracker gives no reasons.";

pub(super) const KIND: TableKind = TableKind {
    table: Table::Decisions,
    required: &[REFERENCE, DAY, OUTCOME],
    optional: &["id", TYPE, FORUM, OPTION, "rationale", DECIDER, REVIEW],
    content: &[DAY, OUTCOME],
    ignored: &[],
};

pub(super) async fn plan(
    child: &mut ChildChanges<'_>,
    rows: &mut [Row],
) -> Result<(), ServiceError> {
    let mut stored: Vec<Decision> = child.history.current("decision")?;
    stored
        .retain(|it| it.details.withdrawal.as_ref().is_none_or(|why| why.reason != IMPORT_UNDONE));
    let mut given: Vec<(Decision, &mut Row)> = Vec::new();
    for row in rows {
        let Some(new) = read(child, row)? else { continue };
        if given.iter().any(|(other, _)| is_same_row(other, &new)) {
            let message = "An earlier row has the same id, or the same day and type of request. If both are right, give each its own `id`.";
            row.refuse(DAY, "row_repeated", message);
        } else {
            given.push((new, row));
        }
    }
    let is_imported = |it: &Decision| is_history(it) && it.details.corrects.is_none();
    let (mut imported, entered): (Vec<_>, Vec<_>) = stored.into_iter().partition(is_imported);
    let mut take = |is_it: &dyn Fn(&Decision) -> bool| {
        imported.iter().position(is_it).map(|index| imported.remove(index))
    };
    let same: Vec<_> = given.iter().map(|(new, _)| take(&|it| is_same_row(it, new))).collect();
    for ((new, row), same) in given.into_iter().zip(same) {
        // The earlier table or this one may lack the type of request, and then the day alone identifies the decision.
        let of_that_day = |decision: &Decision| {
            decision.decided_on == new.decided_on
                && (decision.details.request_type.is_none() || !row.has(TYPE))
                && (row_id(decision).is_none() || row_id(&new).is_none())
        };
        match same.or_else(|| take(&of_that_day)) {
            Some(old) if old.withdrawn_on.is_some() => row.keep_correction(OUTCOME),
            Some(old) => {
                let new = changed(&old, new, row);
                if old.decided_on != new.decided_on {
                    child.note_before_care(new.decided_on, row, DAY).await?;
                }
                if content(&old) != content(&new) {
                    child.records.push(TableRecord::Decision(new));
                }
            }
            None if entered.iter().any(|it| covers(it, &new)) => {
                let message = "A user has recorded the decision of this day, which stays.";
                row.warn(DAY, "decision_recorded", message);
            }
            None => {
                child.note_before_care(new.decided_on, row, DAY).await?;
                child.records.push(TableRecord::Decision(new));
            }
        }
    }
    Ok(())
}

/// The next version of a decision. An empty cell changes nothing.
fn changed(old: &Decision, mut new: Decision, row: &Row) -> Decision {
    if !row.has("rationale") {
        new.rationale.clone_from(&old.rationale);
    }
    if !row.has(DECIDER) {
        new.decided_by.clone_from(&old.decided_by);
    }
    let (kept, details) = (&old.details, &mut new.details);
    let has_other_type = row.has(TYPE) && kept.request_type != details.request_type;
    keep(&mut details.row_id, kept.row_id.as_ref(), row.has("id"));
    keep(&mut details.request_type, kept.request_type.as_ref(), row.has(TYPE));
    keep(&mut details.panel, kept.panel.as_ref(), row.has(FORUM) || has_other_type);
    keep(&mut details.facts, kept.facts.as_ref(), row.has(OPTION));
    keep(&mut details.review_on, kept.review_on.as_ref(), row.has(REVIEW));
    Decision { id: old.id, version: old.version + 1, created_at: old.created_at, ..new }
}

fn keep<T: Clone>(new: &mut Option<T>, old: Option<&T>, is_given: bool) {
    if !is_given && old.is_some() {
        *new = old.cloned();
    }
}

fn row_id(decision: &Decision) -> Option<&String> {
    decision.details.row_id.as_ref()
}

fn is_same_row(one: &Decision, other: &Decision) -> bool {
    match (row_id(one), row_id(other)) {
        (Some(one), Some(other)) => one == other,
        _ => {
            one.decided_on == other.decided_on
                && one.details.request_type == other.details.request_type
        }
    }
}

/// The values of a decision that a row can set.
fn content(it: &Decision) -> impl PartialEq {
    (it.decided_on, &it.outcome, &it.rationale, &it.decided_by, &it.details)
}

/// Whether a decision that a user recorded is the one in a row.
fn covers(entered: &Decision, new: &Decision) -> bool {
    let asked = entered.details.request_type.as_ref().map(|it| json!(it));
    let asked = asked.or_else(|| entered.facts.get(TYPE).cloned());
    entered.withdrawn_on.is_none()
        && entered.decided_on == new.decided_on
        && new.details.request_type.as_ref().is_none_or(|it| asked == Some(json!(it)))
}

/// The decision in a row; `None` if the row is refused.
fn read(child: &ChildChanges<'_>, row: &mut Row) -> Result<Option<Decision>, ServiceError> {
    let TablesContext { context, today, now, .. } = child.run;
    let policy = context.policy(*today)?;
    let outcomes = child.run.outcomes.get_or_init(|| {
        // A panel's own outcomes are allowed only in a question that names the panel.
        let panels = policy.rulebook.panels.iter().map(|it| Some(&it.code)).chain([None]);
        let all = panels.flat_map(|panel| {
            let mut facts = FactSheet::default();
            facts.code(fact::PANEL, panel);
            allowed(policy, &context.council.ask(*today, facts.into_facts()).question)
        });
        let all: Vec<Code> = all.map(|it| it.code).unique().collect();
        if all.is_empty() { listed(policy, "outcomes") } else { all }
    });
    let panels: Vec<Code> = policy.rulebook.panels.iter().map(|it| it.code.clone()).collect();
    let mut deciders = listed(policy, "roles");
    deciders.extend(Code::new(PANEL));
    let (id, decided_on) = (row.id("id", 200), row.day(DAY));
    let outcome = row.code(OUTCOME, outcomes, policy);
    let request_type = row.code(TYPE, &request_types(policy), policy);
    let panel = row.code(FORUM, &panels, policy);
    let option = row.code(OPTION, &listed(policy, "options"), policy);
    let decided_by = row.code(DECIDER, &deciders, policy);
    let (rationale, review_on) = (row.text("rationale", 20_000), row.day(REVIEW));
    if decided_on.is_some_and(|on| child.is_before_pregnancy(on)) {
        row.refuse(DAY, "date_invalid", "The decision is more than nine months before the birth.");
    }
    let Some(outcome) = outcome.filter(|_| decided_on.is_some() && !row.is_refused()) else {
        return Ok(None);
    };
    let decision = NewDecision {
        outcome,
        rationale: rationale.unwrap_or_else(|| NO_REASONS.to_owned()),
        conditions: Vec::new(),
        timescale: None,
        consensus: None,
        member_views: Vec::new(),
        chair_decision: None,
        decided_by,
        decided_on,
        actions: Vec::new(),
        facts: Map::from_iter(option.map(|it| (fact::OPTION.to_owned(), json!(it)))),
        on_behalf_of: None,
        review_on,
        for_siblings: false,
        carers: None,
    };
    match past(context, PastDecision { case_id: child.case.id, request_type, panel, decision }) {
        Ok(mut decision) => {
            decision.details.row_id = id;
            Ok(Some(Decision { created_at: *now, updated_at: *now, ..decision }))
        }
        Err(ServiceError::Invalid(faults)) => {
            for fault in faults {
                let column = fault.pointer.rsplit('/').next().unwrap_or_default();
                row.refuse(column, &fault.code, &fault.message);
            }
            Ok(None)
        }
        Err(other) => Err(other),
    }
}

/// The codes of a list in the council's vocabulary.
pub(super) fn listed(policy: &Policy, list: &str) -> Vec<Code> {
    let list = policy.dictionary().vocabulary().lists().get(list);
    list.into_iter().flat_map(|list| list.codes.keys().cloned()).collect()
}

/// The types of request that any panel hears.
fn request_types(policy: &Policy) -> Vec<Code> {
    let mut all = listed(policy, "request_types");
    let panels = &policy.rulebook.panels;
    all.retain(|code| panels.is_empty() || panels.iter().any(|panel| panel.hears(code)));
    all
}
