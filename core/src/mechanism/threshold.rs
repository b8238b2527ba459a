//! The mechanism `threshold`: checks whether the time since an event has passed a limit, as in "more than 26 weeks since the
//! order".
//!
//! `more_than` holds from the day after the computed date, `at_least` from that day on.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Context, MechanismLogic, day, give, names, started};
use crate::calendar::Offset;
use crate::code::{Code, FactName};
use crate::condition::Condition;
use crate::evaluation::{ClauseAnswer, Effect};
use crate::rulebook::Rule;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Threshold {
    /// The fact at which the clock starts.
    pub anchor: FactName,
    /// Shows that the clock is running although its first day is unknown: the flag is then raised, but is not certain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub started_when: Option<Condition>,
    /// How long it may run.
    pub limit: Offset,
    /// Other limits by the code of a fact, such as a setting that the council has chosen.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit_by: Option<LimitBy>,
    /// Whether the limit itself is still in time.
    pub comparison: Comparison,
    /// Raised once the threshold is passed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag: Option<Code>,
    /// Names of the results.
    #[serde(default)]
    pub returns: ThresholdResultNames,
}

/// Limits by the code of a fact; the usual limit applies to a code that is not listed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct LimitBy {
    /// The fact.
    pub fact: FactName,
    /// Its codes and the limit of each.
    pub limits: BTreeMap<Code, Offset>,
}

/// How the limit is compared.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Comparison {
    /// Strictly later than the computed date.
    MoreThan,
    /// The computed date or later.
    AtLeast,
}

/// Names of the results; a result without a name is not returned.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Returns")]
pub struct ThresholdResultNames {
    /// Whether the threshold is passed.
    pub due: Option<FactName>,
    /// The first day on which it is.
    pub due_from: Option<FactName>,
    /// The computed date itself.
    pub threshold_on: Option<FactName>,
}

impl Threshold {
    /// The computed date and the first day on which the threshold is passed.
    fn dates(&self, context: &Context<'_>, since: NaiveDate) -> Option<(NaiveDate, NaiveDate)> {
        let own = self.limit_by.as_ref().and_then(|by| by.limits.get(context.code(&by.fact)?));
        let threshold = own.unwrap_or(&self.limit).from(since)?;
        let from = match self.comparison {
            Comparison::MoreThan => threshold.succ_opt()?,
            Comparison::AtLeast => threshold,
        };
        Some((threshold, from))
    }
}

impl MechanismLogic for Threshold {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let since = context.date(&self.anchor);
        let dates = since.and_then(|since| self.dates(context, since));
        let passed = dates.is_some_and(|(_, from)| context.as_of() >= from);
        let undated = started::undated(context, [&self.anchor], self.started_when.as_ref());
        let due = if undated.is_some() { Value::Null } else { passed.into() };
        give(answer, &self.returns.due, due);
        give(answer, &self.returns.due_from, day(dates.map(|(_, from)| from)));
        give(answer, &self.returns.threshold_on, day(dates.map(|(threshold, _)| threshold)));
        if let (true, Some(flag), Some(since), Some((threshold, from))) =
            (passed, &self.flag, since, dates)
        {
            let mut finding = context.finding(rule, flag, Effect::Flag, |label| {
                format!("{label} Since {since}; from {from} on.")
            });
            context.anchor(&mut finding, &self.anchor, since);
            // With a limit of zero, the due date is the day of the event, not the day before it.
            finding.due_on = Some(from.pred_opt().filter(|_| from != since).unwrap_or(threshold));
            finding.ran_out_on = Some(from);
            answer.findings.push(finding);
        }
        if let (Some(flag), Some(anchor)) = (&self.flag, undated) {
            answer.findings.push(started::finding(context, rule, flag, anchor));
        }
    }

    fn not_applicable(&self, answer: &mut ClauseAnswer) {
        give(answer, &self.returns.due, false);
        give(answer, &self.returns.due_from, Value::Null);
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.insert(self.anchor.clone());
        into.extend(self.limit_by.iter().map(|by| by.fact.clone()));
        if let Some(started) = &self.started_when {
            started.facts(into);
        }
    }

    fn returns(&self) -> Vec<FactName> {
        names([&self.returns.due, &self.returns.due_from, &self.returns.threshold_on])
    }
}
