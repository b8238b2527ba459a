//! The follow-up that a rule creates, as stated in a rulebook.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Rule, Rulebook};
use crate::code::{Code, FactName};
use crate::condition::Condition;
use crate::evaluation::FollowUpKind;
use crate::facts::{Dictionary, FactType};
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
    fn problems(&self, rule: &Rule) -> Vec<String> {
        let results = [("due", &self.due), ("if_given", &self.if_given), ("to", &self.to)];
        let mut problems: Vec<String> = results
            .iter()
            .filter_map(|(key, name)| Some((key, name.as_ref()?)))
            .filter(|(_, name)| !rule.gives(name))
            .map(|(key, name)| {
                format!("creates: {key} names the result {name}, which the rule does not give")
            })
            .collect();
        let has_more = results.iter().any(|(_, name)| name.is_some())
            || self.responsible.is_some()
            || self.when.is_some()
            || self.removes_from_list;
        if self.code.is_none() && has_more {
            problems.push("creates: without a code only the kind can be stated".into());
        }
        if self.kind == FollowUpKind::Notice
            && self.code.is_some()
            && self.due.is_none()
            && !self.removes_from_list
        {
            problems.push("creates: a notice needs a due date".into());
        }
        if self.occasion.is_some() && (self.kind == FollowUpKind::Notice || self.removes_from_list)
        {
            problems.push("creates: a notice belongs to a booking, so it has no occasion".into());
        }
        problems
    }
}

impl Rule {
    /// Whether it returns a result with this name when it applies.
    fn gives(&self, name: &FactName) -> bool {
        self.states.contains_key(name) || self.returns().contains(name)
    }

    /// The error in the occasion of its follow-up.
    pub(super) fn occasion_problem(&self, dictionary: &Dictionary) -> Option<String> {
        let name = self.creates.as_ref()?.occasion.as_ref()?;
        let is_date = dictionary.get(name.as_str()).is_some_and(|fact| fact.kind == FactType::Date);
        (!is_date).then(|| format!("creates: the occasion {name} is not a fact of the type date"))
    }

    /// Whether it states a follow-up or an action with this code.
    pub fn can_create(&self, code: &Code) -> bool {
        let is_action = matches!(&self.rule, Mechanism::CreateActions(it)
            if it.actions.iter().any(|one| one.action == *code));
        is_action || self.creates.as_ref().is_some_and(|it| it.code.as_ref() == Some(code))
    }

    /// Errors in what it states about its own results.
    pub(super) fn result_problems(&self) -> Vec<String> {
        let complete = self.complete.iter().map(|name| ("complete", name));
        let unmet = self.unmet.iter().map(|unmet| ("unmet", &unmet.result));
        complete
            .chain(unmet)
            .filter(|(_, name)| !self.gives(name))
            .map(|(key, name)| {
                format!("{key} names the result {name}, which the rule does not give")
            })
            .chain(self.creates.iter().flat_map(|creates| creates.problems(self)))
            .collect()
    }
}

impl Rulebook {
    /// Whether its rules state the follow-ups that they create. Rulebooks of earlier versions do not.
    #[must_use]
    pub fn states_follow_ups(&self) -> bool {
        self.rules.iter().any(|rule| rule.creates.is_some())
    }
}
