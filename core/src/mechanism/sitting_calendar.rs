//! The mechanism `sitting_calendar`: lists a panel's sittings in a period, and checks whether a sitting that was entered fits the
//! panel's pattern.

use std::collections::BTreeSet;

use chrono::{NaiveDate, NaiveTime};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Context, MechanismLogic, codes, days, give, names};
use crate::calendar::{OnBankHoliday, Period, bank_holidays::is_bank_holiday, working_days};
use crate::code::{Code, FactName};
use crate::evaluation::{ClauseAnswer, Effect, Severity};
use crate::facts::FactValue;
use crate::rulebook::{Panel, Rule};

/// Parameters; the pattern itself is defined with the panel.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct SittingCalendar {
    /// Raised for a sitting on another day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag_date: Option<Code>,
    /// Raised for a sitting at another time of day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag_time: Option<Code>,
    /// Raised if the anchor of the pattern is on the wrong weekday; no sitting is computed from it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub anchor_error: Option<Code>,
    /// Whether a sitting on a skipped bank holiday is flagged like a sitting on another day.
    #[serde(default)]
    pub flag_skipped: bool,
    /// Names of the results.
    #[serde(default)]
    pub returns: SittingCalendarResultNames,
}

/// Names of the results; a result without a name is not returned.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Returns")]
pub struct SittingCalendarResultNames {
    /// The sittings of the period in question; null if they depend on an unknown anchor.
    pub dates: Option<FactName>,
    /// Days left out for a bank holiday.
    pub skipped: Option<FactName>,
    /// Sittings kept on a non-working day.
    pub non_working: Option<FactName>,
    /// Whether the entered sitting is on a non-working day.
    pub non_working_day: Option<FactName>,
    /// `skipped_bank_holiday`; returned only if the entered sitting is on a skipped day.
    pub status: Option<FactName>,
    /// The flags raised by the entered sitting, date first.
    pub flags: Option<FactName>,
    /// Whether the anchor is accepted.
    pub accepted: Option<FactName>,
    /// The error code if the anchor is rejected.
    pub error: Option<FactName>,
}

impl SittingCalendar {
    fn start(&self, context: &Context<'_>) -> Option<NaiveTime> {
        let given = context.facts().get("starts_at").and_then(FactValue::as_time);
        given.or_else(|| context.facts().date_time("panel_date").map(|moment| moment.time()))
    }

    /// Checks the anchor; an invalid one counts as missing.
    fn anchor(
        &self,
        context: &Context<'_>,
        rule: &Rule,
        answer: &mut ClauseAnswer,
        panel: &Panel,
    ) -> Option<NaiveDate> {
        let anchor = context.anchor_of(panel)?;
        let taken = panel.sits.takes_anchor(anchor);
        let error = self.anchor_error.as_ref().filter(|_| !taken);
        give(answer, &self.returns.accepted, taken);
        give(answer, &self.returns.error, error.map(|error| error.as_str()));
        if let Some(error) = error {
            let finding =
                context.finding(rule, error, Effect::Block, |label| format!("{label}: {anchor}."));
            answer.findings.push(finding);
        }
        taken.then_some(anchor)
    }

    fn calendar(
        &self,
        answer: &mut ClauseAnswer,
        panel: &Panel,
        period: Period,
        anchor: Option<NaiveDate>,
    ) {
        let unknown = panel.sits.needs_anchor() && anchor.is_none();
        let dates = panel.sits.dates(period, anchor, panel.on_bank_holiday);
        for (name, list) in [
            (&self.returns.dates, &dates.sittings),
            (&self.returns.skipped, &dates.skipped),
            (&self.returns.non_working, &dates.non_working),
        ] {
            let list = if unknown { Value::Null } else { days(list) };
            give(answer, name, list);
        }
    }
}

impl MechanismLogic for SittingCalendar {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let Some(panel) = context.panel() else { return };
        let anchor = self.anchor(context, rule, answer, panel);
        if let Some(period) = context.period() {
            self.calendar(answer, panel, period, anchor);
        }
        let left_out = |day: NaiveDate| {
            panel.on_bank_holiday == OnBankHoliday::Skip
                && is_bank_holiday(day)
                && panel.sits.matches(day, anchor)
        };
        let mut raised = Vec::new();
        let entered =
            context.facts().date("panel_date").or_else(|| context.facts().date("starts_at"));
        if let Some(day) = entered {
            give(answer, &self.returns.non_working_day, !working_days::is_working_day(day));
            if left_out(day) {
                give(answer, &self.returns.status, "skipped_bank_holiday");
            }
        }
        let listed = context.facts().dates("panel_dates");
        let strange: BTreeSet<String> = entered
            .into_iter()
            .chain(listed)
            .filter(|day| {
                !panel.sits.matches(*day, anchor) || (self.flag_skipped && left_out(*day))
            })
            .map(|day| day.to_string())
            .collect();
        if let (Some(flag), false) = (&self.flag_date, strange.is_empty()) {
            raised.push((flag, Vec::from_iter(strange).join(", ")));
        }
        if let (Some(flag), Some(start)) = (&self.flag_time, self.start(context))
            && !panel.may_start_at(start)
        {
            raised.push((flag, start.format("%H:%M").to_string()));
        }
        give(answer, &self.returns.flags, codes(raised.iter().map(|(flag, _)| *flag)));
        for (flag, what) in raised {
            let mut finding =
                context.finding(rule, flag, Effect::Flag, |label| format!("{label}: {what}."));
            finding.severity = Severity::Information;
            answer.findings.push(finding);
        }
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        let others = ["panel", "anchor_date", "panel_date", "panel_dates"];
        into.extend(FactName::all(Context::PERIOD.into_iter().chain(others)));
        if self.flag_time.is_some() {
            into.extend(FactName::new("starts_at").ok());
        }
    }

    fn returns(&self) -> Vec<FactName> {
        let it = &self.returns;
        names([
            &it.dates,
            &it.skipped,
            &it.non_working,
            &it.non_working_day,
            &it.status,
            &it.flags,
            &it.accepted,
            &it.error,
        ])
    }
}
