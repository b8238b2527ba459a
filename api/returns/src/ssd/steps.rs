//! Reads Mosaic's plans. Each row is a finished step of a review, so it has an end although its plan goes on.
//!
//! Such a row names the plan in words. A row with Liquidlogic's ticks is a care plan, whose end is the end of the plan.

use chrono::NaiveDate;
use permanence_core::care::Teller;

use super::permanence::{PLAN, PLAN_ENDED, PLAN_STARTED};
use crate::dates::{self, Written};
use crate::format::Table;
use crate::ledger::Ledger;
use crate::merge::Child;
use crate::references::Named;
use crate::refresh::in_care_since;

/// If a child has no open plan, makes their last finished step one that began on its last day. Returns that day.
pub(crate) fn open_last_step(rows: &mut [Named<'_>], ledger: &Ledger) -> Option<NaiveDate> {
    let end = |it: &Named<'_>, column: &str| {
        let written = dates::written(it.row.text(column));
        let day = written.day(ledger.order(&it.at));
        let is_past = |day: &NaiveDate| ledger.drawn_on(&it.at).is_none_or(|drawn| *day <= drawn);
        day.filter(|day| written != Written::Blank && !written.is_placeholder() && is_past(day))
    };
    let of = |table: Table| rows.iter().filter(move |it| it.table == table);
    let has_left = of(Table::SsdClaEpisodes).next().is_some()
        && of(Table::SsdClaEpisodes).all(|it| end(it, "CLAE_CLA_EPISODE_CEASED_DATE").is_some());
    if has_left || of(Table::SsdClaCarePlan).any(|it| end(it, PLAN_ENDED).is_none()) {
        return None;
    }
    let is_step = |it: &&mut Named<'_>| {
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

/// Takes the plan of that step back if the step belongs to an earlier time in care.
pub(crate) fn drop_earlier_step(child: &mut Child, ended_on: NaiveDate) {
    let has_episodes = child.history_of(Teller::Ssd).is_some_and(|it| !it.episodes.is_empty());
    if has_episodes && in_care_since(child).is_none_or(|since| ended_on < since) {
        child.facts.retain(|it| it.list != Table::SsdClaCarePlan.name());
        (child.has_temporary_plan, child.plan_started_on) = (false, None);
    }
}
