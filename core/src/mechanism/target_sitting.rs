//! The mechanism `target_sitting`: finds the sitting that should hear an item. That is the first one that is late enough, whose
//! deadline for papers has not passed and which, if that is known, has a free slot.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Context, MechanismLogic, day, give, names, started};
use crate::calendar::{CutOff, Offset, london, working_days};
use crate::code::{Code, FactName};
use crate::evaluation::{ClauseAnswer, Effect, Severity};
use crate::facts::FactValue;
use crate::rulebook::{Panel, PapersDue, Rule};

/// The setting from which a pattern such as every second Thursday is counted.
const ANCHOR: &str = "anchor_date";

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct TargetSitting {
    /// Which sitting is the earliest possible one.
    pub earliest: Earliest,
    /// The fact that lists sittings whose session has no free slot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub full: Option<FactName>,
    /// The fact with the booked sitting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub booked: Option<FactName>,
    /// Raised if no sitting, or a later one, is booked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag: Option<Code>,
    /// Facts that meet the rule: the day on which the case was heard. A hearing before the fact to count from was on
    /// another matter.
    #[serde(default)]
    pub met_by: Vec<FactName>,
    /// Raised, as information, if the papers' deadline is not on a working day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag_non_working_day: Option<Code>,
    /// Whether the flag is only raised after the target has passed.
    #[serde(default)]
    pub flag_after_target: bool,
    /// Names of the results.
    #[serde(default)]
    pub returns: TargetSittingResultNames,
}

/// Which sitting is the earliest possible one.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Earliest {
    /// The first strictly after a fact, or after `as_of`.
    After(FactName),
    /// The first strictly after the day at an offset from a fact.
    AfterOffset {
        /// The fact.
        fact: FactName,
        /// The offset.
        offset: Offset,
    },
    /// The first whose papers are due on or after a fact.
    PapersDueFrom(FactName),
    /// The last strictly before a fact.
    LastBefore(FactName),
}

/// Names of the results; a result without a name is not returned.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Returns")]
pub struct TargetSittingResultNames {
    /// The sitting; null if none fits.
    pub target: Option<FactName>,
    /// When its papers are due.
    pub papers_due: Option<FactName>,
    /// Whether its papers are due before the day it must follow.
    pub papers_before_anchor: Option<FactName>,
    /// Whether the papers' deadline is on a non-working day.
    pub non_working_day: Option<FactName>,
    /// A recommended earlier time for the papers; returned only if their deadline is not on a working day.
    pub advised_papers_due: Option<FactName>,
    /// Whether the booked sitting is the target or an earlier one (for `last_before`: whether it is before that day);
    /// null if none is booked.
    pub in_time: Option<FactName>,
}

impl Earliest {
    pub(crate) fn fact(&self) -> &FactName {
        match self {
            Self::After(fact)
            | Self::AfterOffset { fact, .. }
            | Self::PapersDueFrom(fact)
            | Self::LastBefore(fact) => fact,
        }
    }

    /// The sitting, and the day that it must follow or precede.
    fn find(
        &self,
        context: &Context<'_>,
        panel: &Panel,
        free: impl Fn(NaiveDate) -> bool,
    ) -> Option<(Option<NaiveDate>, NaiveDate)> {
        let today = FactValue::Date(context.as_of());
        let value = match self.fact().as_str() {
            "as_of" => &today,
            // The day on which papers will be ready and the day to precede may be in the future; an event to follow
            // must have happened.
            fact if matches!(self, Self::PapersDueFrom(_) | Self::LastBefore(_)) => {
                context.facts().get(fact)?
            }
            fact => context.value(fact)?,
        };
        let anchor = value.as_date()?;
        match self {
            Self::After(_) => {
                Some((context.first_sitting(panel, anchor.succ_opt()?, free), anchor))
            }
            Self::AfterOffset { offset, .. } => {
                let after = offset.from(anchor)?;
                Some((context.first_sitting(panel, after.succ_opt()?, free), after))
            }
            Self::PapersDueFrom(_) => {
                let in_time = |sitting: NaiveDate| match (panel.papers, value) {
                    (PapersDue::At(cut_off), FactValue::DateTime(moment)) => {
                        cut_off.before(sitting).is_some_and(|due| CutOff::met(due, *moment))
                    }
                    _ => panel.papers_due_on(sitting).is_some_and(|due| due >= anchor),
                };
                Some((
                    context.first_sitting(panel, anchor, |day| in_time(day) && free(day)),
                    anchor,
                ))
            }
            Self::LastBefore(_) => Some((context.last_sitting(panel, anchor.pred_opt()?), anchor)),
        }
    }
}

impl TargetSitting {
    fn papers(
        &self,
        answer: &mut ClauseAnswer,
        panel: &Panel,
        target: Option<NaiveDate>,
        follows: NaiveDate,
    ) {
        let it = &self.returns;
        let Some(target) = target else {
            give(answer, &it.papers_due, Value::Null);
            return;
        };
        let on = panel.papers_due_on(target);
        give(answer, &it.papers_before_anchor, on.is_some_and(|on| on < follows));
        match panel.papers {
            PapersDue::On(_) | PapersDue::NotSaid => give(answer, &it.papers_due, day(on)),
            PapersDue::At(cut_off) => {
                let due = cut_off.before(target);
                give(answer, &it.papers_due, due.map(london::text));
                let advised = due.and_then(|due| cut_off.advised(due));
                give(answer, &it.non_working_day, advised.is_some());
                if let Some(advised) = advised {
                    give(answer, &it.advised_papers_due, london::text(advised));
                }
            }
        }
    }
}

impl MechanismLogic for TargetSitting {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let Some(panel) = context.panel() else { return };
        let full: Vec<NaiveDate> =
            self.full.iter().flat_map(|fact| context.facts().dates(fact.as_str())).collect();
        let Some((target, follows)) =
            self.earliest.find(context, panel, |day| !full.contains(&day))
        else {
            // There is nothing to count from: the results are returned as null.
            let it = &self.returns;
            for name in [&it.target, &it.papers_due, &it.in_time] {
                give(answer, name, Value::Null);
            }
            return;
        };
        let no_calendar = target.is_none()
            && panel.sits.needs_anchor()
            && panel.anchor.is_none()
            && context.facts().list("panel_dates").is_empty()
            && context.facts().is_absent(ANCHOR);
        give(answer, &self.returns.target, day(target));
        self.papers(answer, panel, target, follows);
        if let Some(flag) = &self.flag_non_working_day
            && let Some(due) = target.and_then(|target| panel.papers_due_on(target))
            && !working_days::is_working_day(due)
        {
            let mut finding =
                context.finding(rule, flag, Effect::Flag, |label| format!("{label}: {due}."));
            finding.severity = Severity::Information;
            finding.due_on = Some(due);
            answer.findings.push(finding);
        }
        let booked = self.booked.as_ref().and_then(|fact| context.facts().date(fact.as_str()));
        let begins = match &self.earliest {
            Earliest::LastBefore(_) => None,
            earliest => context.date(earliest.fact()),
        };
        let heard = self.met_by.iter().filter_map(|fact| context.date(fact));
        let heard = heard.filter(|day| begins.is_none_or(|begins| *day >= begins)).min();
        let passed = target.is_some_and(|target| context.as_of() > target);
        // The day is over and the case is known not to have been heard, so the booking does not count.
        let is_none =
            |fact: &FactName| context.facts().get(fact.as_str()) == Some(&FactValue::None);
        let fell_through = passed && self.met_by.iter().any(is_none);
        let booked = booked.filter(|_| !fell_through);
        let in_time = heard.or(booked).and_then(|day| match self.earliest {
            // A sitting outside the pattern may lie between the last regular sitting and that day.
            Earliest::LastBefore(_) => Some(day < follows),
            _ => target.map(|target| day <= target),
        });
        give(answer, &self.returns.in_time, in_time);
        // A later booking misses the target at once; without a booking, one may still be made until the target has
        // passed.
        let waiting = self.flag_after_target && !passed;
        let missed = !in_time.unwrap_or(waiting);
        if let (true, Some(flag), Some(target)) = (missed, &self.flag, target) {
            let mut finding = context.finding(rule, flag, Effect::Flag, |label| {
                format!("{label}: the target was the sitting of {target}.")
            });
            // The clock counts from the fact itself, not from the day that the sitting must follow.
            let since = match &self.earliest {
                Earliest::AfterOffset { fact, .. } => context.date(fact).unwrap_or(follows),
                _ => follows,
            };
            context.anchor(&mut finding, self.earliest.fact(), since);
            finding.due_on = Some(target);
            finding.ran_out_on = target.succ_opt();
            answer.findings.push(finding);
        }
        // Without the calendar it is unknown whether that sitting is over.
        if let (true, Some(flag), Ok(anchor)) = (no_calendar, &self.flag, FactName::new(ANCHOR))
            && heard.is_none()
            && context.as_of() > follows
        {
            answer.findings.push(started::finding(context, rule, flag, &anchor));
        }
    }

    fn not_applicable(&self, answer: &mut ClauseAnswer) {
        give(answer, &self.returns.target, Value::Null);
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.insert(self.earliest.fact().clone());
        into.extend(self.full.iter().chain(&self.booked).chain(&self.met_by).cloned());
        into.extend(FactName::new("panel_dates").ok());
    }

    fn returns(&self) -> Vec<FactName> {
        let it = &self.returns;
        names([
            &it.target,
            &it.papers_due,
            &it.papers_before_anchor,
            &it.non_working_day,
            &it.advised_papers_due,
            &it.in_time,
        ])
    }
}
