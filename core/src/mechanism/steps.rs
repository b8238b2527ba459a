//! The mechanism `steps`: steps in a fixed order. It returns the next step and the missing ones.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Combined, Context, MechanismLogic, codes, give, names};
use crate::code::{Code, FactName};
use crate::condition::{Condition, is_numbered};
use crate::evaluation::{ClauseAnswer, Effect};
use crate::rulebook::Rule;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Steps {
    /// The steps in order.
    pub steps: Vec<OrderedStep>,
    /// Facts with lists of the steps done.
    #[serde(default)]
    pub done: Vec<FactName>,
    /// Raised while a step is missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag: Option<Code>,
    /// Name of the result: the first step not done; null if all are done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<FactName>,
    /// Name of the result: the roles that carry out the next step; empty if all are done, or if no roles are named.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<FactName>,
    /// Name of the result: the list of steps not done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missing: Option<FactName>,
    /// Name of the result: whether all steps are done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub complete: Option<FactName>,
}

/// A step.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Step")]
pub struct OrderedStep {
    /// Its code; a fact with that name and an answer other than no counts as done.
    pub step: Code,
    /// The responsible role.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub responsible: Option<Code>,
    /// All roles that carry it out, if the policy names them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub by: Vec<Code>,
    /// It is only required if this holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<Condition>,
    /// It is done if this holds, regardless of the lists.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub done_when: Option<Condition>,
    /// It is also done if this holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub or_when: Option<Condition>,
    /// An earlier step without which it does not count as done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub needs: Option<Needs>,
}

/// An earlier step that another one depends on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Needs {
    /// The earlier step.
    pub step: Code,
    /// Raised if the later step is done without it.
    pub error: Code,
}

impl Steps {
    /// Whether a step is recorded as done, regardless of the other steps.
    fn taken(&self, context: &Context<'_>, step: &OrderedStep) -> bool {
        match &step.done_when {
            Some(done) => done.holds(context),
            None => {
                context.has(&self.done, &step.step)
                    || self.is_done_by_number(context, step)
                    || step.or_when.as_ref().is_some_and(|or| or.holds(context))
            }
        }
    }

    /// Whether a list of done steps has the step by its number in the clause, counted from 1: `2`, or `{step: 2}`.
    fn is_done_by_number(&self, context: &Context<'_>, step: &OrderedStep) -> bool {
        let Some(place) = self.steps.iter().position(|one| one.step == step.step) else {
            return false;
        };
        let number = i64::try_from(place.saturating_add(1)).unwrap_or(i64::MAX);
        self.done
            .iter()
            .flat_map(|list| context.entries(list))
            .any(|entry| is_numbered(entry, number))
    }

    /// The required steps, each with whether it is done.
    fn state(&self, context: &Context<'_>) -> Vec<(&OrderedStep, bool)> {
        self.steps
            .iter()
            .filter(|step| step.when.as_ref().is_none_or(|when| when.holds(context)))
            .map(|step| (step, self.taken(context, step)))
            .collect()
    }
}

/// The earlier step that a step depends on, if that is not done.
fn refusal<'a>(state: &[(&OrderedStep, bool)], step: &'a OrderedStep) -> Option<&'a Needs> {
    step.needs
        .as_ref()
        .filter(|needs| !state.iter().any(|(other, taken)| *taken && other.step == needs.step))
}

impl MechanismLogic for Steps {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let state = self.state(context);
        let missing: Vec<&OrderedStep> = state
            .iter()
            .filter(|(step, taken)| !taken || refusal(&state, step).is_some())
            .map(|(step, _)| *step)
            .collect();
        let vocabulary = context.policy().dictionary().vocabulary();
        for (step, _) in state.iter().filter(|(_, taken)| *taken) {
            let Some(needs) = refusal(&state, step) else { continue };
            let mut finding = context.finding(rule, &needs.error, Effect::Block, |label| {
                format!("{label}. This step comes first: {}.", vocabulary.label(&needs.step))
            });
            finding.evidence.insert("step".into(), step.step.to_string().into());
            answer.findings.push(finding);
        }
        let next = missing.first();
        let takers = next.map(|step| step.by.as_slice()).unwrap_or_default();
        give(answer, &self.by, codes(takers));
        give(answer, &self.next, next.map(|step| step.step.as_str()));
        give(answer, &self.missing, codes(missing.iter().map(|step| &step.step)));
        give(answer, &self.complete, missing.is_empty());
        if let (Some(step), Some(flag)) = (next, &self.flag) {
            let mut finding = context.finding(rule, flag, Effect::Flag, |label| {
                format!("{label} Next: {}.", vocabulary.label(&step.step).to_lowercase())
            });
            finding.responsible_role = step.responsible.clone().or(finding.responsible_role);
            answer.findings.push(finding);
        }
    }

    fn not_applicable(&self, answer: &mut ClauseAnswer) {
        give(answer, &self.next, Value::Null);
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.extend(self.done.iter().cloned());
        into.extend(self.answers());
        for step in &self.steps {
            let conditions = step.when.iter().chain(&step.done_when).chain(&step.or_when);
            conditions.for_each(|condition| condition.facts(into));
        }
    }

    fn answers(&self) -> Vec<FactName> {
        self.steps
            .iter()
            .filter(|step| step.done_when.is_none())
            .filter_map(|step| FactName::new(step.step.as_str()).ok())
            .collect()
    }

    fn returns(&self) -> Vec<FactName> {
        names([&self.next, &self.by, &self.missing, &self.complete])
    }

    fn combined(&self) -> Vec<(&FactName, Combined)> {
        self.complete.iter().map(|name| (name, Combined::All)).collect()
    }
}
