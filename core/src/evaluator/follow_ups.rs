//! Collects the tasks that an answer requires (its follow-ups): those that rules state under `creates`, and the findings that
//! create an action.

use serde_json::Value;

use super::RuleAnswer;
use crate::code::{Code, FactName};
use crate::evaluation::{Answer, Effect, FollowUp, FollowUpKind, add};
use crate::rulebook::Creates;

/// The tasks that rules create, before the results of their clauses are added as details.
#[derive(Default)]
pub(super) struct RequiredTasks {
    /// The tasks from findings, which already have their details.
    from_findings: Vec<FollowUp>,
    /// The tasks that rules state under `creates`, still without details.
    from_rules: Vec<FollowUp>,
}

impl RequiredTasks {
    /// Collects the tasks of the rules that apply.
    pub(super) fn by(rule_answers: &[RuleAnswer<'_>]) -> Self {
        let mut created = Self::default();
        for rule_answer in rule_answers {
            created.from_findings.extend(named_by_findings(rule_answer));
            if let Some(one) = rule_answer.creates.and_then(|creates| stated(rule_answer, creates))
            {
                add(&mut created.from_rules, one);
            }
        }
        created
    }

    /// All tasks, with the results of their clauses as details.
    pub(super) fn with_details(self, answer: &Answer) -> Vec<FollowUp> {
        let mut all = self.from_findings;
        if self.from_rules.is_empty() {
            return all;
        }
        let results = answer.results_by_clause();
        for mut one in self.from_rules {
            for (name, value) in one.clauses.iter().filter_map(|id| results.get(id)).flatten() {
                if !one.details.contains_key(name) {
                    one.details.insert(name.clone(), value.clone());
                }
            }
            all.push(one);
        }
        all
    }
}

fn named_by_findings(rule_answer: &RuleAnswer<'_>) -> impl Iterator<Item = FollowUp> {
    let stated = rule_answer.creates.filter(|creates| creates.code.is_none());
    let kind = stated.map_or(FollowUpKind::Action, |creates| creates.kind);
    let findings = rule_answer.answer.findings.iter();
    let creating = findings.filter(|finding| finding.effect == Effect::CreateAction);
    creating.map(move |finding| FollowUp::of_finding(kind, finding))
}

/// The task that a rule states, unless the result that it depends on is missing.
fn stated(rule_answer: &RuleAnswer<'_>, creates: &Creates) -> Option<FollowUp> {
    let code = creates.code.clone()?;
    let result = |name: &FactName| rule_answer.answer.results.get(&name.camel());
    if creates.if_given.as_ref().is_some_and(|name| !result(name).is_some_and(is_given)) {
        return None;
    }
    let due = creates.due.as_ref().and_then(result).and_then(Value::as_str);
    Some(FollowUp {
        responsible_role: creates
            .responsible
            .clone()
            .or_else(|| rule_answer.rule.responsible.clone()),
        due_on: due.and_then(|day| day.parse().ok()),
        to: creates.to.as_ref().and_then(result).map(roles).unwrap_or_default(),
        removes_from_list: creates.removes_from_list,
        ..FollowUp::new(creates.kind, code, rule_answer.clauses.to_vec())
    })
}

fn is_given(value: &Value) -> bool {
    match value {
        Value::Null | Value::Bool(false) => false,
        Value::Array(entries) => !entries.is_empty(),
        _ => true,
    }
}

/// The roles in a result: codes, or records that name a role as the receiver.
fn roles(list: &Value) -> Vec<Code> {
    let role = |entry: &Value| {
        let named = entry.as_str().or_else(|| {
            let mut members = ["to", "role", "recipient"].iter();
            members.find_map(|member| entry.get(member).and_then(Value::as_str))
        });
        named.and_then(|text| Code::new(text).ok())
    };
    match list {
        Value::Array(entries) => entries.iter().filter_map(role).collect(),
        other => role(other).into_iter().collect(),
    }
}
