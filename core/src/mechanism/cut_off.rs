//! The mechanism `cut_off`: a weekday and time before a sitting by which papers are due, as in "Thursday 13:00 before a Tuesday
//! panel".
//!
//! A deadline on a non-working day is not moved; the answer reports it and recommends the same time on the previous
//! working day.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Context, Mechanism, MechanismLogic, give, names};
use crate::calendar::{CutOff, london, working_days};
use crate::code::{Code, FactName};
use crate::condition::has_code;
use crate::evaluation::{Certainty, ClauseAnswer, Effect, Severity};
use crate::facts::FactValue;
use crate::rulebook::Rule;

/// The fact with the time at which the question is asked, to the minute.
pub(super) const ASKED_AT: &str = "asked_at";

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct CutOffRule {
    /// The fact that holds the sitting's day.
    pub sitting: FactName,
    /// The weekday and time before the sitting.
    pub at: CutOff,
    /// Facts with the time of arrival: the first known one is used; an arrival after the day in question is left out.
    #[serde(default)]
    pub submitted: Vec<FactName>,
    /// The list of papers, used if none of these facts is known. The last arrival counts, and a paper that has not
    /// arrived is missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub submitted_in: Option<FactName>,
    /// Papers of which any one in time is enough; the list of papers is then checked first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub any_of: Vec<Code>,
    /// Raised if papers arrived late, or are still missing after the deadline.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag_late: Option<Code>,
    /// Raised together with it: a possible consequence of being late.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consequence: Option<Code>,
    /// Raised, as information, if the deadline is not on a working day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag_non_working_day: Option<Code>,
    /// Names of the results.
    #[serde(default)]
    pub returns: CutOffResultNames,
}

/// Names of the results; a result without a name is not returned.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Returns")]
pub struct CutOffResultNames {
    /// The deadline.
    pub due_at: Option<FactName>,
    /// The day of the deadline.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due_on: Option<FactName>,
    /// The weekday it falls on.
    pub weekday: Option<FactName>,
    /// Whether that is a non-working day.
    pub non_working_day: Option<FactName>,
    /// A recommended earlier time; returned only if the deadline is not on a working day.
    pub advised_due_at: Option<FactName>,
    /// Whether the papers arrived in time; null while nothing has arrived and the deadline has not passed.
    pub on_time: Option<FactName>,
    /// Whether they arrived late or are still missing.
    pub late: Option<FactName>,
    /// Whether the consequence is possible.
    pub consequence: Option<FactName>,
}

impl CutOffRule {
    /// Whether the list has every paper that the request needs, according to the policy's checklist of that list.
    fn complete(&self, context: &Context<'_>) -> bool {
        let mut wanted = context.policy().rulebook.rules.iter().filter_map(|rule| {
            let Mechanism::Checklist(checklist) = &rule.rule else {
                return None;
            };
            let by = checklist.required_by.as_ref()?;
            let told = by.lists.contains_key(context.code(&by.fact)?);
            let same =
                self.submitted_in.as_ref().is_some_and(|list| checklist.given.contains(list));
            (told && same).then_some(checklist)
        });
        wanted.next().is_some_and(|checklist| checklist.missing(context).is_empty())
    }

    /// Whether every paper of the list arrived in time; `None` if the list does not say when. If the question has a
    /// request type, papers that are not listed may be required too: an incomplete list then only shows that a paper
    /// was late.
    fn by_papers(
        &self,
        context: &Context<'_>,
        in_time: impl Fn(&FactValue) -> Option<bool>,
    ) -> Option<bool> {
        let list = self.submitted_in.as_ref()?;
        let papers = context.facts().list(list.as_str());
        // A paper dated after the day in question has not arrived yet.
        let exists = |value: &&FactValue| value.as_date().is_none_or(|day| day <= context.as_of());
        let arrived = |paper: &FactValue| match paper {
            FactValue::Record(members) => members.values().filter(exists).find_map(&in_time),
            _ => None,
        };
        if !self.any_of.is_empty() {
            let wanted = |paper: &&FactValue| self.any_of.iter().any(|code| has_code(paper, code));
            let known: Vec<bool> = papers.iter().filter(wanted).filter_map(arrived).collect();
            return (!known.is_empty()).then(|| known.contains(&true));
        }
        let known: Vec<bool> = papers.iter().filter_map(arrived).collect();
        if known.contains(&false) {
            Some(false)
        } else if known.is_empty()
            || known.len() < papers.len()
            || !(context.facts().is_absent("request_type") || self.complete(context))
        {
            None
        } else {
            Some(true)
        }
    }
}

impl MechanismLogic for CutOffRule {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let name = &self.returns;
        let Some(due) = context.date(&self.sitting).and_then(|sitting| self.at.before(sitting))
        else {
            // Without a sitting there is no deadline: the results are returned as null.
            for name in [
                &name.due_at,
                &name.due_on,
                &name.weekday,
                &name.non_working_day,
                &name.on_time,
                &name.late,
                &name.consequence,
            ] {
                give(answer, name, Value::Null);
            }
            return;
        };
        give(answer, &name.due_at, london::text(due));
        give(answer, &name.due_on, due.date().to_string());
        give(answer, &name.weekday, serde_json::to_value(self.at.weekday).unwrap_or_default());
        let off = !working_days::is_working_day(due.date());
        give(answer, &name.non_working_day, off);
        if let Some(advised) = self.at.advised(due) {
            give(answer, &name.advised_due_at, london::text(advised));
        }
        if let (true, Some(flag)) = (off, &self.flag_non_working_day) {
            let mut finding = context
                .finding(rule, flag, Effect::Flag, |label| format!("{label}: {}.", due.date()));
            finding.severity = Severity::Information;
            // This finding depends only on the calendar, not on the papers, so it is certain.
            finding.certainty = Certainty::Certain;
            finding.missing.clear();
            finding.due_on = Some(due.date());
            answer.findings.push(finding);
        }
        let in_time = |value: &FactValue| match value {
            FactValue::DateTime(moment) => Some(CutOff::met(due, *moment)),
            FactValue::Date(day) => Some(*day <= due.date()),
            _ => None,
        };
        let told = || self.submitted.iter().find_map(|fact| context.value(fact).and_then(in_time));
        let submitted = if self.any_of.is_empty() {
            told().or_else(|| self.by_papers(context, in_time))
        } else {
            // The given time may be that of the last paper, although an earlier paper was enough.
            self.by_papers(context, in_time).or_else(told)
        };
        // On the day of the deadline itself the time decides, if the question gives it.
        let asked = context.facts().date_time(ASKED_AT);
        let passed =
            context.as_of() > due.date() || asked.is_some_and(|asked| !CutOff::met(due, asked));
        // Papers that are all present, without a time of arrival, are not missing.
        let is_absent = |fact: &FactName| context.facts().is_absent(fact.as_str());
        let told_missing = !self.submitted.iter().all(is_absent);
        let unknown =
            submitted.is_none() && !told_missing && self.submitted_in.iter().all(is_absent);
        let missing = submitted.is_none() && passed && (told_missing || !self.complete(context));
        let late = submitted == Some(false) || missing;
        let on_time = submitted.or(if missing { Some(false) } else { None });
        give(answer, &name.on_time, on_time);
        give(answer, &name.late, late);
        give(answer, &name.consequence, late);
        for flag in self.flag_late.iter().chain(&self.consequence).filter(|_| late) {
            let mut finding = context.finding(rule, flag, Effect::Flag, |label| {
                format!("{label}: papers were due by {}.", due.format("%Y-%m-%d %H:%M"))
            });
            if unknown && finding.missing.is_empty() {
                let settling = self.submitted_in.iter().chain(self.submitted.first());
                let settling: Vec<FactName> = settling.take(1).cloned().collect();
                context.unsettled(&mut finding, &settling);
            }
            finding.due_on = Some(due.date());
            finding.ran_out_on = finding.due_on;
            answer.findings.push(finding);
        }
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.insert(self.sitting.clone());
        into.extend(self.submitted.iter().cloned());
        into.extend(self.submitted_in.clone());
        into.extend(FactName::new(ASKED_AT).ok());
        if self.submitted_in.is_some() && self.any_of.is_empty() {
            into.extend(FactName::new("request_type").ok());
        }
    }

    fn returns(&self) -> Vec<FactName> {
        let it = &self.returns;
        names([
            &it.due_at,
            &it.due_on,
            &it.weekday,
            &it.non_working_day,
            &it.advised_due_at,
            &it.on_time,
            &it.late,
            &it.consequence,
        ])
    }
}
