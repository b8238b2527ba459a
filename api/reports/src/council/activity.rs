//! The built-in report on what a council's panels did in a period: sittings, agendas, decisions, tasks and children.
//! Every council has it.

use itertools::Itertools as _;
use permanence_core::calendar::Period;
use permanence_core::care::Timeline;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::rulebook::Policy;
use permanence_panel::bookings::record::BookingStatus;
use permanence_panel::decisions::history::is_history;
use permanence_panel::decisions::ratification::RatificationState;
use permanence_panel::decisions::record::{Decision, DecisionKind};
use permanence_panel::sittings::record::SittingStatus;
use permanence_service::codes::label;
use permanence_store::ids::CaseId;
use serde_json::Value;

use super::arrangements::homes;
use super::figures::{Figure, Group};
use super::records::Records;

pub const ACTIVITY: &str = "panel_activity";

pub const TITLE: &str = "Activity of the panels";

pub(super) fn groups(policy: &Policy, records: &Records, in_care: ChildrenInCare) -> Vec<Group> {
    let by_outcome = counted(policy, "outcome", of_panels(records).map(outcome));
    let by_request = counted(policy, "request", of_panels(records).map(request));
    let mut groups = vec![
        sittings(records),
        agenda(records),
        Group::new("Decisions by outcome", by_outcome),
        Group::new("Decisions by type of request", by_request),
        urgent(records),
        tasks(records),
        in_care.group(),
    ];
    let past = records.decisions.iter().filter(|decision| is_history(decision));
    let past = counted(policy, "history", past.map(outcome));
    if !past.is_empty() {
        groups.push(Group::new("Decisions imported as history, by outcome", past));
    }
    groups
}

fn sittings(records: &Records) -> Group {
    let of = |status: SittingStatus, label: &str| {
        let count = records.sittings.iter().filter(|sitting| sitting.status == status).count();
        Figure::of_others(format!("sittings_{}", status.as_str()), label, count)
    };
    let figures = vec![
        of(SittingStatus::Held, "Held"),
        of(SittingStatus::Cancelled, "Cancelled"),
        of(SittingStatus::Scheduled, "Planned, nothing recorded"),
    ];
    Group::new("Sittings", figures)
}

fn agenda(records: &Records) -> Group {
    let of = |status: BookingStatus, label: &str| {
        let own = records.bookings.iter().filter(|booking| booking.status == status);
        let code = format!("bookings_{}", status.as_str());
        Figure::of_children(code, label, own.map(|booking| booking.case_id))
    };
    let figures = vec![
        of(BookingStatus::Decided, "Decided"),
        of(BookingStatus::Deferred, "Deferred or adjourned"),
        of(BookingStatus::RemovedFromList, "Removed because papers were missing"),
        of(BookingStatus::Withdrawn, "Withdrawn"),
        of(BookingStatus::Listed, "Without a decision"),
    ];
    Group::new("Cases on the agenda", figures)
}

/// Counts decisions by a code.
fn counted(
    policy: &Policy,
    prefix: &str,
    decisions: impl Iterator<Item = (String, CaseId)>,
) -> Vec<Figure> {
    let figure = |(code, cases): (String, Vec<CaseId>)| {
        Figure::of_children(format!("{prefix}_{code}"), label(policy, &code), cases)
    };
    decisions.into_group_map().into_iter().sorted().map(figure).collect()
}

/// The decisions of panels and their chairs at the sittings on record.
fn of_panels(records: &Records) -> impl Iterator<Item = &Decision> {
    records.decisions.iter().filter(|it| it.kind != DecisionKind::Urgent && !is_history(it))
}

fn outcome(decision: &Decision) -> (String, CaseId) {
    (decision.outcome.to_string(), decision.case_id)
}

fn request(decision: &Decision) -> (String, CaseId) {
    let asked = decision.facts.get(camel(fact::REQUEST_TYPE)).and_then(Value::as_str);
    (asked.unwrap_or("other").to_owned(), decision.case_id)
}

fn urgent(records: &Records) -> Group {
    let urgent = || records.decisions.iter().filter(|one| one.kind == DecisionKind::Urgent);
    let in_state = |state: Option<RatificationState>, code: &str, label: &str| {
        let own =
            urgent().filter(|one| one.details.ratification.as_ref().map(|it| it.state) == state);
        Figure::of_children(code, label, own.map(|one| one.case_id))
    };
    let figures = vec![
        in_state(Some(RatificationState::Ratified), "urgent_ratified", "Ratified by the panel"),
        in_state(Some(RatificationState::Refused), "urgent_refused", "Refused by the panel"),
        in_state(Some(RatificationState::Awaited), "urgent_awaited", "Awaiting ratification"),
        in_state(None, "urgent_final", "Without ratification"),
    ];
    Group::new("Decisions outside panel", figures)
}

fn tasks(records: &Records) -> Group {
    let of = |late: Option<bool>, code: &str, label: &str| {
        let own = records.tasks.iter().filter(|task| task.late == late);
        let own: Vec<_> = own.collect();
        let cases = own.iter().filter_map(|task| task.case_id);
        Figure { count: own.len() as u64, ..Figure::of_children(code, label, cases) }
    };
    let figures = vec![
        of(Some(false), "actions_on_time", "Completed on time"),
        of(Some(true), "actions_late", "Completed late"),
        of(None, "actions_open", "Not completed at the end of the period"),
    ];
    Group::new("Actions due in the period", figures)
}

/// The children who came into care or moved in the period, and those who were looked after on its last day.
#[derive(Default)]
pub(super) struct ChildrenInCare {
    began: Vec<CaseId>,
    moved: Vec<CaseId>,
    at_end: Vec<CaseId>,
}

impl ChildrenInCare {
    /// Adds a child by their timeline up to the end of the period.
    pub(super) fn add(&mut self, id: CaseId, timeline: &Timeline, period: Period) {
        let (mut began, mut moved) = (false, false);
        for time in timeline.times_in_care() {
            for home in time.placements.iter().filter(|home| period.contains(home.started_on)) {
                let is_first = home.started_on == time.started_on && !time.may_be_earlier;
                began |= is_first;
                moved |= !is_first;
            }
        }
        let at_end = homes(timeline).next_back().is_some_and(|last| last.ended_on.is_none());
        self.began.extend(began.then_some(id));
        self.moved.extend(moved.then_some(id));
        self.at_end.extend(at_end.then_some(id));
    }

    fn group(self) -> Group {
        let figures = vec![
            Figure::of_children("children_began", "Became looked after", self.began),
            Figure::of_children("children_moved", "Moved to another placement", self.moved),
            Figure::of_children("children_at_end", "Looked after on the last day", self.at_end),
        ];
        Group::new("Children", figures)
    }
}
