//! The key `creates` of a rule: the task that the rule creates when it applies.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Rule;
use super::mistakes::Checker;
use crate::code::{Code, FactName};
use crate::condition::Condition;
use crate::evaluation::FollowUpKind;
use crate::facts::FactType;
use crate::mechanism::Mechanism;

/// The follow-up that a rule creates when it applies.
///
/// Rules that name the same kind and code create one follow-up together, which cites all their clauses.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Creates {
    /// Kind of follow-up.
    pub kind: FollowUpKind,
    /// What is to be done, sent or recorded. If absent, each finding of the rule that creates an action becomes a follow-up
    /// of this kind.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub code: Option<Code>,
    /// Condition under which it is created.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<Condition>,
    /// Result without which it is not created: null, `false` and an empty list count as missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub if_given: Option<FactName>,
    /// Result that holds the due date.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub due: Option<FactName>,
    /// Role responsible for it; the responsible role of the rule if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub responsible: Option<Code>,
    /// Result that lists the roles that receive it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<FactName>,
    /// Whether the case is removed from the list of its sitting at the same time.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub removes_from_list: bool,
    /// A date among a child's facts. The server then stores the follow-up for the child without any booking or decision, once
    /// for each day that this fact has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub occasion: Option<FactName>,
}

impl Creates {
    fn check(&self, rule: &Rule, found: &mut Checker<'_>) {
        let results = [&self.due, &self.if_given, &self.to];
        results.into_iter().flatten().for_each(|name| rule.check_result(name, found));
        let has_more = results.iter().any(|name| name.is_some())
            || self.responsible.is_some()
            || self.when.is_some()
            || self.removes_from_list;
        if self.code.is_none() && has_more {
            found.about("creates", "creates: without a code only the kind can be stated");
        }
        if self.kind == FollowUpKind::Notice
            && self.code.is_some()
            && self.due.is_none()
            && !self.removes_from_list
        {
            found.about("creates", "creates: a notice needs a due date");
        }
        if self.occasion.is_some() && (self.kind == FollowUpKind::Notice || self.removes_from_list)
        {
            found.about("creates", "creates: a notice belongs to a booking, so it has no occasion");
        }
        if let Some(name) = &self.occasion {
            match found.dictionary.get(name.as_str()) {
                None => found.fact(name),
                Some(fact) if fact.kind == FactType::Date => {}
                Some(_) => {
                    found.about(name, format!("the occasion {name} is not a fact of the type date"))
                }
            }
        }
    }
}

impl Rule {
    /// Checks that the rule returns a result with this name when it applies.
    pub(super) fn check_result(&self, name: &FactName, found: &mut Checker<'_>) {
        let returns = self.returns();
        let results = self.states.keys().chain(&returns);
        found.among(name, "a result of this rule", results, "Name it under returns");
    }

    /// Whether the rule can create a task with this code.
    pub fn can_create(&self, code: &Code) -> bool {
        let is_action = matches!(&self.rule, Mechanism::CreateActions(it)
            if it.actions.iter().any(|one| one.action == *code));
        is_action || self.creates.as_ref().is_some_and(|it| it.code.as_ref() == Some(code))
    }

    /// Checks the keys in which the rule refers to its own results.
    pub(super) fn check_results(&self, found: &mut Checker<'_>) {
        let unmet = self.unmet.iter().map(|unmet| &unmet.result);
        self.complete.iter().chain(unmet).for_each(|name| self.check_result(name, found));
        self.creates.iter().for_each(|creates| creates.check(self, found));
    }
}
