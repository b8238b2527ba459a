//! Handles imported permanence plans whose date is unknown, so that the policy's time limits for them cannot start.
//!
//! If such a plan began after the council's first day on this server, the child is listed under missing data. Older
//! plans are only counted as not checked.

use chrono::NaiveDate;
use permanence_core::care::{FactSource, Timeline};
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::contract::record::RecordKind;
use permanence_core::rulebook::{Policy, ProcessStep};
use permanence_core::weekly::{Reason, Situation};
use permanence_core::{Capability, FactName, Facts};

use crate::steps::remedy::PLAN_DAY_UNKNOWN;

/// Describes the older plans, in words that can follow "Not checked:".
pub(super) const NOT_CHECKED: &str = "the policy's time limits for plans whose day is not known";

/// The earliest day on which the child's undated plan is taken to have begun; `None` unless an import has such a plan.
pub(super) fn earliest_day(timeline: &Timeline) -> Option<NaiveDate> {
    let (time, (plan, earlier)) = (timeline.in_care()?, timeline.plans().split_last()?);
    let first = plan.entries.first().filter(|_| plan.is_undated() && plan.ended_on.is_none())?;
    match first.by {
        // An SSD extract has the date on which the plan's row starts.
        FactSource::Ssd => Some(first.on),
        // Annex A has only the date of the list, so use the earliest day that the other records allow.
        FactSource::AnnexA => {
            let changed_on = earlier.last().and_then(|it| it.ended_on).filter(|on| *on < first.on);
            let after_none = first.none_until.and_then(|on| on.succ_opt());
            changed_on.max(after_none).max(Some(time.started_on))
        }
        _ => None,
    }
}

/// Whether a plan with this [`earliest_day`] began after the council's first day; `None` if the plan has a day, or the council
/// has no first day.
pub(super) fn is_after_first_day(earliest: Option<NaiveDate>, facts: &Facts) -> Option<bool> {
    let earliest = earliest.filter(|_| facts.date(fact::OPTION_CHOSEN_ON).is_none())?;
    Some(earliest > facts.date(ProcessStep::TRACKED_FROM)?)
}

/// Whether a rule on drift needs the day of a plan.
pub(super) fn needs_day(policy: &Policy) -> bool {
    let of_plans = policy.rulebook.recorded.iter().filter(|it| {
        it.from == RecordKind::CareEvent
            && it.only.get("kind").is_some_and(|it| it == "permanence_plan")
    });
    let chosen_on = FactName::new(fact::OPTION_CHOSEN_ON).ok();
    let mut names = of_plans.filter_map(|it| it.fact.as_ref()).chain(&chosen_on);
    names.any(|name| policy.capability_reads(Capability::Exceptions, name))
}

pub(super) fn gap(situation: &Situation) -> Option<Reason> {
    situation.gap(
        PLAN_DAY_UNKNOWN,
        &camel(fact::OPTION_CHOSEN_ON),
        "The day on which the child's plan was agreed is not known, so the policy's time limits for it cannot be checked.",
        "Record the plan with its day and its option.",
    )
}
