//! Reads the JSON that councils' systems send to the Department for Education's API for children's social care (CSC). It has
//! one object for each child, with placements and adoption dates, but no legal statuses and no reviews. Records that it marks
//! for removal (`purge`) are ignored.

use permanence_core::care::{AdoptionDecision, Episode, Stretch};
use serde_json::{Map, Value};

use crate::annex_a::born;
use crate::format::Table;
use crate::list_facts::Facts;
use crate::parts::RowContent;
use crate::records::Cells;
use crate::report::Rule;
use crate::unread::Dependents;

pub(super) const CHILD: &str = "la_child_id";
const REFERRAL: &str = "SOCIAL_CARE_EPISODE_ID";

/// Whether a JSON object is a child in this format.
pub(super) fn is_child(object: &Map<String, Value>) -> bool {
    object.contains_key(CHILD)
}

/// Splits the object of a child into rows of tables, each with the ids of the child and of its referral.
pub(super) fn rows(child: &Map<String, Value>) -> Vec<(Table, Map<String, Value>)> {
    let is_purged = |object: &Map<String, Value>| object.get("purge") == Some(&Value::Bool(true));
    let reference = child.get(CHILD).cloned().unwrap_or_default();
    let of_child = |table: Table, row: Option<&Map<String, Value>>, purged: bool| {
        let mut row = row.cloned().unwrap_or_default();
        row.insert(CHILD.to_owned(), reference.clone());
        if purged {
            row.insert("purge".to_owned(), Value::Bool(true));
        }
        (table, row)
    };
    let purged = is_purged(child);
    let details = child.get("child_details").and_then(Value::as_object);
    let mut rows = vec![of_child(Table::CscChildren, details, purged)];
    for episode in objects(child.get("social_care_episodes")) {
        let purged = purged || is_purged(episode);
        for (table, member) in [
            (Table::CscPlacements, "child_looked_after_placements"),
            (Table::CscAdoptions, "adoption"),
            (Table::CscWorkers, "care_worker_details"),
        ] {
            let records = objects(episode.get(member));
            for (table, mut row) in records.map(|record| of_child(table, Some(record), purged)) {
                if let Some(id) = episode.get("social_care_episode_id") {
                    row.insert(REFERRAL.to_owned(), id.clone());
                }
                rows.push((table, row));
            }
        }
    }
    rows
}

/// The objects in a member that is either a list of objects or a single object.
fn objects(member: Option<&Value>) -> impl Iterator<Item = &Map<String, Value>> {
    let list = match member {
        Some(Value::Array(list)) => list.as_slice(),
        Some(one) => std::slice::from_ref(one),
        None => &[],
    };
    list.iter().filter_map(Value::as_object)
}

pub(super) fn child(cells: &mut Cells<'_>) -> Option<(RowContent, Facts)> {
    refuse_purged(cells)?;
    let mut facts = Facts::default();
    born(&mut facts, cells);
    let end = cells.day_or_none("UASC_END_DATE", Rule::AsylumEndInvalid);
    Some((end.map_or(RowContent::Nothing, |day| RowContent::AsylumEnd(Some(day))), facts))
}

pub(super) fn placement(cells: &mut Cells<'_>) -> Option<RowContent> {
    refuse_purged(cells)?;
    let started_on = cells.required_day("START_DATE", Rule::StartInvalid)?;
    let ended_on = cells.end_of("END_DATE", started_on, Rule::EndInvalid, Rule::EndBeforeStart)?;
    let reason = cells.coded_in("END_REASON", Rule::EndReasonInvalid);
    let episode = Episode {
        started_on,
        ended_on,
        start: cells.coded_in("START_REASON", Rule::StartReasonInvalid),
        legal_status: None,
        placement: cells.coded_in("PLACEMENT_TYPE", Rule::PlacementInvalid),
        provider: None,
        end: reason.filter(|_| ended_on.is_some()),
        placement_change: cells.code_of(
            "REASON_PLACE_CHANGE",
            "CHANGE_REASON",
            Rule::PlacementChangeInvalid,
        ),
        need: None,
        provision: None,
        home: None,
        referral: cells.referral(REFERRAL),
        source: cells.source(),
    };
    Some(RowContent::Episode(episode, None))
}

/// Date columns of an adoption, with the fact that each sets.
pub(super) const ADOPTION: Dependents =
    &[("MATCHED_DATE", &["matched_on"]), ("PLACED_DATE", &["placed_for_adoption_on"])];

pub(super) fn adoption(cells: &mut Cells<'_>) -> Option<(RowContent, Facts)> {
    refuse_purged(cells)?;
    let mut facts = Facts::default();
    facts.days(ADOPTION, cells);
    let decided = cells.day_or_none("INITIAL_DECISION_DATE", Rule::AdoptionDecidedInvalid);
    let decision = decided.map(|decided_on| AdoptionDecision {
        decided_on,
        reversed_on: None,
        reversal_reason: None,
        referral: cells.referral(REFERRAL),
        source: cells.source(),
    });
    let part = decision.map_or(RowContent::Nothing, RowContent::AdoptionDecision);
    Some((part, facts))
}

pub(super) fn worker(cells: &mut Cells<'_>) -> Option<RowContent> {
    refuse_purged(cells)?;
    let started_on = cells.required_day("START_DATE", Rule::WorkerStartInvalid)?;
    let invalid = Rule::WorkerEndInvalid;
    let ended_on = cells.end_of("END_DATE", started_on, invalid, invalid)?;
    Some(RowContent::SocialWorker(Stretch {
        started_on,
        ended_on,
        kind: None,
        source: cells.source(),
    }))
}

/// Returns `None` if the row is marked for removal; the report then has an issue for it.
fn refuse_purged(cells: &mut Cells<'_>) -> Option<()> {
    let is_purged = cells.text("PURGE").eq_ignore_ascii_case("true");
    if is_purged { cells.refuse(Rule::Purged, "PURGE") } else { Some(()) }
}

#[cfg(test)]
mod tests;
