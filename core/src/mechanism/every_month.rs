//! The mechanism `every_month`: checks that something happens in every calendar month of the period in question.

use std::collections::BTreeSet;

use chrono::{Datelike, NaiveDate};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Context, MechanismLogic, give, names};
use crate::code::{Code, FactName};
use crate::evaluation::{ClauseAnswer, Effect};
use crate::facts::FactValue;
use crate::rulebook::Rule;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct EveryMonth {
    /// The fact that lists the days on which it happened.
    pub events: FactName,
    /// Whether only months that are over on the day in question are checked, because the current month may still get
    /// one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub ended_only: bool,
    /// Raised if a month has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag: Option<Code>,
    /// Name of the result: the list of months without one, such as `2025-02`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub returns: Option<FactName>,
}

/// The day of an event: the event itself, or the first day in its record.
fn day(event: &FactValue) -> Option<NaiveDate> {
    event.as_date().or_else(|| event.member_date())
}

/// Whether the last day of a month has been reached.
fn ended(year: i32, month: u32, by: NaiveDate) -> bool {
    let tomorrow = by.succ_opt().unwrap_or(by);
    (year, month) < (tomorrow.year(), tomorrow.month())
}

impl MechanismLogic for EveryMonth {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let events: Vec<NaiveDate> =
            context.facts().list(self.events.as_str()).iter().filter_map(day).collect();
        // Without a period, the months from the first to the last event are checked.
        let period = context
            .period()
            .or_else(|| crate::calendar::Period::new(*events.iter().min()?, *events.iter().max()?));
        let without: Vec<NaiveDate> = period
            .map(|period| period.months())
            .unwrap_or_default()
            .into_iter()
            .filter(|(year, month)| !self.ended_only || ended(*year, *month, context.as_of()))
            .filter(|(year, month)| {
                !events.iter().any(|day| day.year() == *year && day.month() == *month)
            })
            .filter_map(|(year, month)| NaiveDate::from_ymd_opt(year, month, 1))
            .collect();
        let written = |format: &str| -> Vec<String> {
            without.iter().map(|month| month.format(format).to_string()).collect()
        };
        give(answer, &self.returns, written("%Y-%m"));
        if let (false, Some(flag)) = (without.is_empty(), &self.flag) {
            let finding = context.finding(rule, flag, Effect::Flag, |label| {
                format!("{label}: {}.", written("%B %Y").join(", "))
            });
            answer.findings.push(finding);
        }
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.insert(self.events.clone());
        into.extend(FactName::all(Context::PERIOD));
    }

    fn returns(&self) -> Vec<FactName> {
        names([&self.returns])
    }
}
