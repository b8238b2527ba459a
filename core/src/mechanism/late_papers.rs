//! Papers that arrived after their due date for a sitting, or that are still missing after it.
//!
//! The due date is that of the panel. Without any fact about papers none is reported as missing, and a paper dated after
//! `as_of` has not arrived yet.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Context, Mechanism, Works};
use crate::code::{ClauseId, Code, FactName};
use crate::evaluation::{ClauseAnswer, Effect};
use crate::facts::FactValue;
use crate::rulebook::{Rule, Rulebook};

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
    /// Flag for papers that arrived late or are missing after the due date.
    pub flag: Code,
}

impl LatePapers {
    fn is_optional(&self, paper: Option<&Code>) -> bool {
        paper.is_some_and(|paper| self.optional.contains(paper))
    }

    /// The facts under `received`, unless they are about an optional paper.
    fn received<'a>(&self, context: &Context<'a>) -> Vec<&'a FactValue> {
        let paper = self.paper.as_ref().and_then(|fact| context.code(fact));
        if self.is_optional(paper) {
            return Vec::new();
        }
        self.received.iter().filter_map(|fact| context.facts().get(fact.as_str())).collect()
    }

    /// The dates on which papers arrived, up to `as_of`.
    fn days(&self, context: &Context<'_>) -> Vec<NaiveDate> {
        let mut days: Vec<NaiveDate> = match context.facts().get(self.papers.as_str()) {
            Some(FactValue::List(papers)) => {
                let required = papers.iter().filter(|paper| !self.is_optional(code_of(paper)));
                required.filter_map(FactValue::member_date).collect()
            }
            Some(FactValue::Record(papers)) => {
                let required = papers.iter().filter(|(name, _)| {
                    !self.optional.iter().any(|paper| paper.as_str() == name.as_str())
                });
                required.filter_map(|(_, came)| came.as_date()).collect()
            }
            _ => Vec::new(),
        };
        days.extend(self.received(context).into_iter().flat_map(days_of));
        days.retain(|day| *day <= context.as_of());
        days
    }

    /// Whether any fact shows that papers are missing on `as_of`.
    fn are_missing(&self, context: &Context<'_>) -> bool {
        let has_come = |days: &FactValue| days_of(days).any(|day| day <= context.as_of());
        if self.received(context).into_iter().any(|days| !has_come(days)) {
            return true;
        }
        let papers = context.facts().get(self.papers.as_str());
        // Every type of request requires some papers.
        if papers.is_some_and(|papers| !papers.is_answered()) {
            return true;
        }
        match self.missing.as_ref().and_then(|fact| context.facts().get(fact.as_str())) {
            Some(FactValue::List(named)) => {
                named.iter().any(|paper| !self.is_optional(code_of(paper)))
            }
            Some(told) => told.is_yes(),
            None => papers.is_some() && self.lacks_required(context),
        }
    }

    fn lacks_required(&self, context: &Context<'_>) -> bool {
        let mut rules = self.required_by.iter().flat_map(|it| context.policy().rules_of(it));
        rules.any(|rule| !rule.missing(context).is_empty())
    }
}

/// The paper that an entry of a list is about.
fn code_of(entry: &FactValue) -> Option<&Code> {
    let named = || entry.member("document").and_then(FactValue::as_code);
    entry.as_code().or_else(named)
}

/// The day of a fact, or the days of its list.
fn days_of(fact: &FactValue) -> impl Iterator<Item = NaiveDate> + '_ {
    let days = match fact {
        FactValue::List(days) => days.as_slice(),
        day => std::slice::from_ref(day),
    };
    days.iter().filter_map(FactValue::as_date)
}

impl Works for LatePapers {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let sitting = context.facts().date(self.sitting.as_str());
        let due = sitting.and_then(|sitting| context.panel()?.papers_due_on(sitting));
        let Some((sitting, due)) = sitting.zip(due) else {
            return;
        };
        let came_late = self.days(context).into_iter().any(|day| day > due);
        if !came_late && (context.as_of() <= due || !self.are_missing(context)) {
            return;
        }
        let days = (sitting - due).num_days();
        let mut finding = context.finding(rule, &self.flag, Effect::Flag, |_| {
            format!("Papers were due by {due}, {days} days before panel.")
        });
        finding.due_on = Some(due);
        finding.ran_out_on = due.succ_opt();
        answer.findings.push(finding);
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.extend([&self.sitting, &self.papers].into_iter().cloned());
        into.extend(self.received.iter().chain(&self.paper).chain(&self.missing).cloned());
    }

    fn returns(&self) -> Vec<FactName> {
        Vec::new()
    }

    fn problems(&self, rulebook: &Rulebook) -> Vec<String> {
        let without = self.required_by.iter().filter(|clause| {
            let mut rules = rulebook.rules.iter().filter(|rule| rule.clauses.contains(clause));
            !rules.any(|rule| matches!(rule.rule, Mechanism::Checklist(_)))
        });
        without.map(|clause| format!("{clause} has no checklist of required papers")).collect()
    }
}
