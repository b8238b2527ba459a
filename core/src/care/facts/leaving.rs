//! Facts for the law on leaving care: when a child became eligible for a pathway plan, and how a period of care ended.

use chrono::{Days, NaiveDate};

use super::{CareFacts, CareValue};
use crate::care::spells::{CareOnDay, Start};
use crate::care::{CareHistory, EndReason, Episode, EpisodeStart};
use crate::statute::pathway::{COUNTED_FROM_AGE, ELIGIBLE_AGE, TIME_IN_CARE, birthday};

pub(super) fn add(facts: &mut CareFacts, standing: &CareOnDay<'_>) {
    let CareOnDay { history, as_of, .. } = *standing;
    if standing.current().is_none() {
        left(facts, history, standing);
    } else if let Some(start) = eligible(history, as_of) {
        facts.start("eligible_child_on", start);
    }
}

/// The first day in care on which the child was 16, and had been in care for 13 weeks in all since the age of 14.
fn eligible(history: &CareHistory, as_of: NaiveDate) -> Option<Start<'_>> {
    let born = history.date_of_birth?;
    let of_age = birthday(born, ELIGIBLE_AGE).filter(|day| *day <= as_of)?;
    let counted_from = birthday(born, COUNTED_FROM_AGE)?;
    let counts = |it: &&Episode| !it.is_short_break();
    let mut episodes: Vec<&Episode> = history.episodes.iter().filter(counts).collect();
    episodes.sort_by_key(|episode| episode.started_on);
    let first = episodes.first()?;
    let is_cut = first.start != Some(EpisodeStart::StartedCare) && first.started_on > counted_from;
    let mut lacking = TIME_IN_CARE;
    for (at, episode) in episodes.iter().enumerate() {
        let from = episode.started_on.max(counted_from);
        let next = episodes.get(at + 1).map(|next| next.started_on);
        let to = episode.ended_on.into_iter().chain(next).min().unwrap_or(NaiveDate::MAX);
        let on = from.checked_add_days(Days::new(lacking))?.max(of_age);
        if on < to {
            let start = Start { on, may_be_earlier: is_cut && on > of_age, shown_by: episode };
            return (on <= as_of).then_some(start);
        }
        lacking = lacking.saturating_sub(u64::try_from((to - from).num_days()).unwrap_or(0));
    }
    None
}

/// Adds the facts about a period of care that has ended, unless the end was not the council's decision.
fn left(facts: &mut CareFacts, history: &CareHistory, standing: &CareOnDay<'_>) {
    let Some(last) = standing.latest().filter(|it| it.end.is_some_and(is_decided)) else { return };
    let Some(ended_on) = last.ended_on else { return };
    facts.set_day("left_care_on", ended_on, Some(&last.source));
    if let Some(status) = last.legal_status {
        facts.set("last_legal_status", CareValue::code(status.fact()), Some(&last.source));
    }
    let day_before = ended_on.pred_opt().unwrap_or(ended_on);
    if let Some(start) = CareOnDay::on(history, day_before).care() {
        facts.start("last_care_started_on", start);
    }
}

const fn is_decided(end: EndReason) -> bool {
    matches!(
        end,
        EndReason::HomePlanned
            | EndReason::HomeUnplanned
            | EndReason::OtherHome
            | EndReason::IndependentSupported
            | EndReason::IndependentUnsupported
            | EndReason::AdultServices
            | EndReason::MovedAbroad
            | EndReason::OtherReason
    )
}
