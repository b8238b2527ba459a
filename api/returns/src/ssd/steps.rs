//! Reads the care plans that the case system Mosaic writes into an SSD extract. Each row is a finished workflow step of a
//! review, so it has an end date although its plan goes on. Such a row names the plan in words. In Liquidlogic, another case
//! system, a row has ticks instead, and its end is the end of the plan.

use chrono::NaiveDate;
use permanence_core::care::FactSource;

use super::permanence::{PLAN, PLAN_ENDED, PLAN_STARTED};
use crate::dates::{self, DateCell};
use crate::format::Table;
use crate::ledger::Ledger;
use crate::merge::Child;
use crate::references::ReferencedRow;
use crate::refresh::in_care_since;

/// If a child has no open plan, turns the last finished step into an open plan that began on the step's last day. Returns that
/// day.
pub(crate) fn open_last_step(rows: &mut [ReferencedRow<'_>], ledger: &Ledger) -> Option<NaiveDate> {
    let end = |it: &ReferencedRow<'_>, column: &str| {
        let written = dates::written(it.row.text(column));
        let day = written.day(ledger.order(&it.at));
        let is_past = |day: &NaiveDate| ledger.drawn_on(&it.at).is_none_or(|drawn| *day <= drawn);
        day.filter(|day| written != DateCell::Blank && !written.is_placeholder() && is_past(day))
    };
    let of = |table: Table| rows.iter().filter(move |it| it.table == table);
    let has_left = of(Table::SsdClaEpisodes).next().is_some()
        && of(Table::SsdClaEpisodes).all(|it| end(it, "CLAE_CLA_EPISODE_CEASED_DATE").is_some());
    if has_left || of(Table::SsdClaCarePlan).any(|it| end(it, PLAN_ENDED).is_none()) {
        return None;
    }
    let is_step = |it: &&mut ReferencedRow<'_>| {
        let text = it.row.text(PLAN);
        it.table == Table::SsdClaCarePlan && !text.is_empty() && !text.contains('{')
    };
    let steps = rows.iter_mut().filter(is_step).filter_map(|it| Some((end(it, PLAN_ENDED)?, it)));
    let (day, last) = steps.max_by_key(|(day, _)| *day)?;
    let ended = last.row.text(PLAN_ENDED);
    last.row.0.retain(|(column, _)| ![PLAN_STARTED, PLAN_ENDED].contains(column));
    last.row.0.push((PLAN_STARTED, ended));
    Some(day)
}

/// Removes the plan that [`open_last_step`] added, if its step belongs to an earlier time in care.
pub(crate) fn drop_earlier_step(child: &mut Child, ended_on: NaiveDate) {
    let has_episodes = child.history_of(FactSource::Ssd).is_some_and(|it| !it.episodes.is_empty());
    if has_episodes && in_care_since(child).is_none_or(|since| ended_on < since) {
        child.facts.retain(|it| it.list != Table::SsdClaCarePlan.name());
        (child.has_temporary_plan, child.plan_started_on) = (false, None);
    }
}
