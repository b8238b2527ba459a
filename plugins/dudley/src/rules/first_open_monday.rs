//! The Monday that a child is offered (DUD-BOOKING-01): the first up to `early_panel_last_day` that is not a bank
//! holiday and whose deadline for papers has not passed when notice is given.
//!
//! Looked after from Thursday 11 September 2025, notice the next morning: the 15th is ruled out, because its papers were due on
//! the 10th; the 22nd is offered. With notice on the evening of Wednesday the 17th no Monday is left, which is flagged.

use chrono::NaiveDate;
use permanence_core::calendar::bank_holidays::is_bank_holiday;
use permanence_core::calendar::{CutOff, OnBankHoliday, Period};
use permanence_core::facts::FactValue;
use permanence_core::rulebook::{Panel, PapersDue};
use permanence_plugin::answering::{give, json_day};
use permanence_plugin::reading::{day, value};
use permanence_plugin::{ClauseAnswer, Context, Rule};
use serde_json::{Value, json};

use crate::ask::flag;

/// The derived fact with the last day on which the panel can hear the child in time.
const LAST_DAY: &str = "early_panel_last_day";

/// A day of the stored booking that the question is about.
fn of_booking(context: &Context<'_>, name: &str) -> Option<NaiveDate> {
    value(context, "has_social_worker").and(day(context, name))
}

/// Whether papers can still meet their deadline when notice is given.
fn open(context: &Context<'_>, panel: &Panel, monday: NaiveDate) -> bool {
    match (value(context, "notified_at"), panel.papers) {
        (Some(FactValue::DateTime(notice)), PapersDue::At(cut_off)) => {
            cut_off.before(monday).is_some_and(|due| CutOff::met(due, *notice))
        }
        (notice, _) => {
            let notice =
                notice.and_then(FactValue::as_date).or_else(|| of_booking(context, "booked_on"));
            let notice = notice.unwrap_or_else(|| context.as_of());
            panel.papers_due_on(monday).is_some_and(|due| notice <= due)
        }
    }
}

/// The reason why a Monday cannot be offered; `None` if it can.
fn reason(context: &Context<'_>, panel: &Panel, monday: NaiveDate) -> Option<&'static str> {
    if is_bank_holiday(monday) {
        Some("bank_holiday")
    } else if !open(context, panel, monday) {
        Some("deadline_passed")
    } else {
        None
    }
}

/// Every Monday up to the last day for the panel, with the reason if it is ruled out.
fn mondays(
    context: &Context<'_>,
    panel: &Panel,
    since: NaiveDate,
) -> Option<Vec<(NaiveDate, Option<&'static str>)>> {
    let period = Period::new(since, day(context, LAST_DAY)?)?;
    let all = panel.sits.dates(period, None, OnBankHoliday::Keep).sittings;
    Some(all.into_iter().map(|monday| (monday, reason(context, panel, monday))).collect())
}

pub(super) fn answer(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let since = day(context, "became_looked_after_on");
    let panels = &context.policy().rulebook.panels;
    let window = since
        .zip(panels.first())
        .and_then(|(since, panel)| Some((since, mondays(context, panel, since)?)));
    let Some((since, mondays)) = window else {
        for name in ["target_panel_on", "panel_due_on", "flag"] {
            give(&mut answer, name, Value::Null);
        }
        give(&mut answer, "ruled_out", Value::Array(Vec::new()));
        return answer;
    };
    let target = mondays.iter().find(|(_, reason)| reason.is_none()).map(|(monday, _)| *monday);
    let ruled_out: Vec<Value> = mondays
        .iter()
        .filter(|(_, reason)| reason.is_some())
        .map(|(monday, reason)| json!({ "date": monday, "reason": reason }))
        .collect();
    let due = day(context, LAST_DAY);
    give(&mut answer, "target_panel_on", json_day(target));
    give(&mut answer, "panel_due_on", json_day(due));
    give(&mut answer, "ruled_out", ruled_out.clone());
    let fits = |sitting: NaiveDate| {
        Some(sitting) <= due && panels.first().is_some_and(|panel| open(context, panel, sitting))
    };
    let has_added_date = of_booking(context, "panel_date").is_some_and(fits);
    let code = (target.is_none() && !has_added_date).then_some("no_compliant_slot");
    give(&mut answer, "flag", code);
    if let Some(code) = code {
        let raised = flag(&mut answer, context, rule, code, |_| {
            "No Monday with time for the papers is left before this child's first panel is due. Ask the administrator to accept late papers, or to add a sitting.".to_owned()
        });
        if let Some(finding) = raised {
            finding.due_on = due;
            finding.evidence.insert("ruledOut".into(), ruled_out.into());
            if let Ok(anchor) = permanence_core::FactName::new("became_looked_after_on") {
                context.anchor(finding, &anchor, since);
            }
        }
    }
    answer
}
