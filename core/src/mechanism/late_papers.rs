//! The mechanism `late_papers`: finds papers that arrived after their due date for a sitting, or that are still missing after it.
//!
//! The deadline is that of the panel, with its time of day. Without any fact about papers none is reported as missing,
//! and a paper dated after `as_of` has not arrived yet.

use std::collections::BTreeSet;

use chrono::{NaiveDate, NaiveDateTime};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::cut_off::ASKED_AT;
use super::{Context, MechanismLogic, give, names};
use crate::calendar::CutOff;
use crate::code::{ClauseId, Code, FactName};
use crate::evaluation::{ClauseAnswer, Effect, Question};
use crate::facts::FactValue;
use crate::rulebook::Rule;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct LatePapers {
    /// Fact that holds the date of the sitting.
    pub sitting: FactName,
    /// Fact that lists the papers, each with the date on which it arrived.
    pub papers: FactName,
    /// Facts that hold the date on which papers arrived, or several dates.
    #[serde(default)]
    pub received: Vec<FactName>,
    /// Fact that names the paper to which `received` refers, if it is a single one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paper: Option<FactName>,
    /// Fact that lists the missing papers, or says whether there are any. If it is known, the checklists are not used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missing: Option<FactName>,
    /// Clauses whose checklists list the required papers.
    pub required_by: Vec<ClauseId>,
    /// Papers that may arrive late, or not at all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub optional: Vec<Code>,
    /// Whether only the checklists count: papers are then late if those that arrived in time do not complete them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub only_required: bool,
    /// Flag for papers that arrived late or are missing after the due date.
    pub flag: Code,
    /// Name of the result that says whether they are late, such as `papers_late`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub returns: Option<FactName>,
}

/// The last day for papers, and its cut-off if the panel has one.
#[derive(Clone, Copy)]
struct Deadline {
    on: NaiveDate,
    at: Option<NaiveDateTime>,
}

impl Deadline {
    /// Whether a day, a moment, or the arrival of a paper is after it. A day without a time is in time on the last day.
    fn is_missed_by(self, arrival: &FactValue) -> bool {
        match (arrival, self.at) {
            (FactValue::DateTime(moment), Some(at)) => !CutOff::met(at, *moment),
            (FactValue::Record(members), _) => members.values().any(|it| self.is_missed_by(it)),
            _ => arrival.as_date().is_some_and(|day| day > self.on),
        }
    }
}

impl LatePapers {
    /// Whether an entry of a list is about an optional paper.
    fn is_optional(&self, entry: &FactValue) -> bool {
        let paper = entry.as_code().or_else(|| entry.member_code("document"));
        paper.is_some_and(|paper| self.optional.contains(paper))
    }

    /// The facts under `received`, unless they are about an optional paper.
    fn received<'a>(&self, context: &Context<'a>) -> Vec<&'a FactValue> {
        let paper = self.paper.as_ref().and_then(|fact| context.code(fact));
        if paper.is_some_and(|paper| self.optional.contains(paper)) {
            return Vec::new();
        }
        self.received.iter().filter_map(|fact| context.facts().get(fact.as_str())).collect()
    }

    /// The arrivals of papers up to `as_of`: days, moments, or entries that have one.
    fn arrivals<'a>(&self, context: &Context<'a>) -> Vec<&'a FactValue> {
        let mut all: Vec<&FactValue> = match context.facts().get(self.papers.as_str()) {
            Some(FactValue::List(papers)) => {
                papers.iter().filter(|paper| !self.is_optional(paper)).collect()
            }
            Some(FactValue::Record(papers)) => {
                let required = papers.iter().filter(|(name, _)| {
                    !self.optional.iter().any(|paper| paper.as_str() == name.as_str())
                });
                required.map(|(_, came)| came).collect()
            }
            _ => Vec::new(),
        };
        all.extend(self.received(context).into_iter().flat_map(each));
        all.retain(|it| it.as_date().or(it.member_date()).is_some_and(|on| on <= context.as_of()));
        all
    }

    /// Whether the papers that met the deadline leave a checklist incomplete.
    fn lacked_required(&self, context: &Context<'_>, deadline: Deadline) -> bool {
        let Some(papers) = context.facts().get(self.papers.as_str()) else { return false };
        let mut facts = context.facts().clone();
        if let FactValue::List(papers) = papers {
            let in_time = papers.iter().filter(|paper| !deadline.is_missed_by(paper));
            facts.insert(self.papers.clone(), FactValue::List(in_time.cloned().collect()));
        }
        let (policy, in_time) = (context.policy(), Question { as_of: context.as_of(), facts });
        let rules = self.required_by.iter().flat_map(|it| policy.rules_of(it));
        let in_time = policy.with_derived(rules, &in_time);
        self.lacks_required(&Context::new(policy, in_time.as_of, &in_time.facts))
    }

    /// Whether any fact shows that papers are missing on `as_of`.
    fn are_missing(&self, context: &Context<'_>) -> bool {
        let has_come = |days: &FactValue| {
            each(days).iter().filter_map(FactValue::as_date).any(|day| day <= context.as_of())
        };
        if self.received(context).into_iter().any(|days| !has_come(days)) {
            return true;
        }
        let papers = context.facts().get(self.papers.as_str());
        // Every type of request requires some papers.
        if papers.is_some_and(|papers| !papers.is_answered()) {
            return true;
        }
        match self.missing.as_ref().and_then(|fact| context.facts().get(fact.as_str())) {
            Some(FactValue::List(named)) => named.iter().any(|paper| !self.is_optional(paper)),
            Some(told) => told.is_yes(),
            None => papers.is_some() && self.lacks_required(context),
        }
    }

    fn lacks_required(&self, context: &Context<'_>) -> bool {
        let mut rules = self.required_by.iter().flat_map(|it| context.policy().rules_of(it));
        rules.any(|rule| !rule.missing(context).is_empty())
    }
}

/// The entries of a list, or the single value.
fn each(fact: &FactValue) -> &[FactValue] {
    match fact {
        FactValue::List(entries) => entries,
        one => std::slice::from_ref(one),
    }
}

impl MechanismLogic for LatePapers {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let sitting = context.facts().date(self.sitting.as_str());
        let Some((sitting, panel)) = sitting.zip(context.panel()) else { return };
        let Some(due) = panel.papers_due_on(sitting) else { return };
        let at = panel.cut_off(sitting);
        let deadline = Deadline { on: due, at };
        let came_late = self.arrivals(context).into_iter().any(|it| deadline.is_missed_by(it));
        let passed = context.as_of() > due
            || context.facts().get(ASKED_AT).is_some_and(|now| deadline.is_missed_by(now));
        let late = match self.only_required {
            true => (came_late || passed) && self.lacked_required(context, deadline),
            false => came_late || (passed && self.are_missing(context)),
        };
        give(answer, &self.returns, late);
        if !late {
            return;
        }
        let days = (sitting - due).num_days();
        let time = at.map(|at| at.format(" %H:%M").to_string()).unwrap_or_default();
        let mut finding = context.finding(rule, &self.flag, Effect::Flag, |_| {
            let unit = if days == 1 { "day" } else { "days" };
            format!("Papers were due by {due}{time}, {days} {unit} before panel.")
        });
        finding.due_on = Some(due);
        finding.ran_out_on = due.succ_opt();
        answer.findings.push(finding);
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.extend([&self.sitting, &self.papers].into_iter().cloned());
        into.extend(self.received.iter().chain(&self.paper).chain(&self.missing).cloned());
        into.extend(FactName::new(ASKED_AT).ok());
    }

    fn returns(&self) -> Vec<FactName> {
        names([&self.returns])
    }
}
