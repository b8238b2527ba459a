//! Chooses the action for the reasons that the server raises without a rulebook: gaps in the records, warnings of
//! drift, and a child's stage.

use permanence_cases::care_events::kinds::CareEventKind::{self, Episode, PermanencePlan, Review};
use permanence_core::FactName;
use permanence_core::care::Doubt;
use permanence_core::contract::fact;
use permanence_core::weekly::{Reason, Stage};

use super::place::RecordingPlace;
use super::remedy::ABSENT;
use super::{Action, StepInputs};

pub(super) fn of_gap(gap: &Reason, inputs: &StepInputs<'_>) -> Action {
    let in_history = |kind: CareEventKind| Action::Correct(inputs.remedies.place_of(kind));
    match gap.code.as_str() {
        code if Doubt::confirmable(code).is_some() => Action::Confirm,
        "closed_while_in_care" => Action::ReopenCase,
        code if ABSENT.contains(&code) => Action::CloseCase,
        "date_of_birth" => Action::Record(RecordingPlace::Case),
        "care_taken_back" => Action::Correct(RecordingPlace::Feed),
        "value_not_used" => Action::Correct(RecordingPlace::CaseSystem(None)),
        "care_denied_by_fact" => Action::Correct(RecordingPlace::Facts(Vec::from_iter(in_care()))),
        "adoption_not_decided" | "plan_in_future" => in_history(PermanencePlan),
        _ => in_history(Episode),
    }
}

/// The fact that settles whether a child without an episode is in care, such as one in the Public Law Outline.
pub(super) fn second_way(reason: &Reason, inputs: &StepInputs<'_>) -> Option<FactName> {
    let has_episode = || inputs.child.events.iter().any(|it| it.kind == Episode.as_str());
    (reason.code == "time_in_care" && !has_episode()).then(in_care).flatten()
}

fn in_care() -> Option<FactName> {
    FactName::new(fact::LOOKED_AFTER).ok()
}

/// The action for a warning of drift; `None` if nothing that staff can record would end it.
pub(super) fn of_warning(warning: &Reason, inputs: &StepInputs<'_>) -> Option<Action> {
    let record = |kind: CareEventKind| Some(Action::Record(inputs.remedies.place_of(kind)));
    let progress = inputs.progress?;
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
            Some(Action::Record(RecordingPlace::Facts(vec![application])))
        }
        "long_wait_for_family" if !progress.may_plan_fostering() => Some(Action::AcceptDelay(None)),
        "long_wait_after_match" | "long_wait_for_family" | "long_with_same_carer" => {
            record(Episode)
        }
        "long_without_permanent_home" if progress.unreviewed_loss_on.is_some() => record(Review),
        "long_without_permanent_home" if inputs.wait?.home_counts_from.is_some() => {
            Some(Action::AcceptDelay(None))
        }
        "long_without_permanent_home" => of_stage(inputs),
        _ => None,
    }
}

/// The action that moves a child on from their stage; `None` if nothing that staff can record would do so.
pub(super) fn of_stage(inputs: &StepInputs<'_>) -> Option<Action> {
    let kind = match inputs.progress.filter(|it| !it.is_settling)?.stage {
        Stage::NoPlan | Stage::PlanNotKnown => PermanencePlan,
        Stage::Matched => Episode,
        _ => return None,
    };
    Some(Action::Record(inputs.remedies.place_of(kind)))
}
