//! The actions for the reasons that no rulebook has: gaps in the records, warnings of drift and stages.

use permanence_cases::care_events::kinds::CareEventKind::{self, Episode, PermanencePlan, Review};
use permanence_core::FactName;
use permanence_core::care::Doubt;
use permanence_core::contract::fact;
use permanence_core::weekly::{Reason, Stage};

use super::place::Place;
use super::remedy::ABSENT;
use super::{Action, Given};

pub(super) fn of_gap(gap: &Reason, given: &Given<'_>) -> Action {
    let in_history = |kind: CareEventKind| Action::Correct(given.remedies.place_of(kind));
    match gap.code.as_str() {
        code if Doubt::confirmable(code).is_some() => Action::Confirm,
        "closed_while_in_care" => Action::ReopenCase,
        code if ABSENT.contains(&code) => Action::CloseCase,
        "date_of_birth" => Action::Record(Place::Case),
        "care_taken_back" => Action::Correct(Place::Feed),
        "value_not_used" => Action::Correct(Place::CaseSystem(None)),
        "care_denied_by_fact" => Action::Correct(Place::Facts(Vec::from_iter(in_care()))),
        "adoption_not_decided" | "plan_in_future" => in_history(PermanencePlan),
        _ => in_history(Episode),
    }
}

/// The fact that settles whether a child without an episode is in care, such as one in the Public Law Outline.
pub(super) fn second_way(reason: &Reason, given: &Given<'_>) -> Option<FactName> {
    let has_episode = || given.child.events.iter().any(|it| it.kind == Episode.as_str());
    (reason.code == "time_in_care" && !has_episode()).then(in_care).flatten()
}

fn in_care() -> Option<FactName> {
    FactName::new(fact::LOOKED_AFTER).ok()
}

/// `None` if only a court or a move can end the warning.
pub(super) fn of_warning(warning: &Reason, given: &Given<'_>) -> Option<Action> {
    let record = |kind: CareEventKind| Some(Action::Record(given.remedies.place_of(kind)));
    let progress = given.progress?;
    match warning.code.as_str() {
        "long_wait_for_adopters"
        | "adoption_plan_without_order"
        | "long_in_proceedings"
        | "long_under_section_20"
        | "young_child_under_section_20"
        | "long_wait_to_go_home"
        | "long_at_home_under_care_order"
        | "long_wait_for_order"
        | "repeated_moves" => Some(Action::AcceptDelay(None)),
        "plan_past_its_date" => record(PermanencePlan),
        "placement_order_without_plan" => {
            let application = FactName::new(fact::REVOCATION_APPLICATION_ON).ok()?;
            Some(Action::Record(Place::Facts(vec![application])))
        }
        "long_wait_for_family" if !progress.may_plan_fostering() => Some(Action::AcceptDelay(None)),
        "long_wait_after_match" | "long_wait_for_family" | "long_with_same_carer" => {
            record(Episode)
        }
        "long_without_permanent_home" if progress.unreviewed_loss_on.is_some() => record(Review),
        "long_without_permanent_home" if given.wait?.home_counts_from.is_some() => {
            Some(Action::AcceptDelay(None))
        }
        "long_without_permanent_home" => of_stage(given),
        _ => None,
    }
}

/// `None` for a stage that no record here ends.
pub(super) fn of_stage(given: &Given<'_>) -> Option<Action> {
    let kind = match given.progress.filter(|it| !it.is_settling)?.stage {
        Stage::NoPlan | Stage::PlanNotKnown => PermanencePlan,
        Stage::Matched => Episode,
        _ => return None,
    };
    Some(Action::Record(given.remedies.place_of(kind)))
}
