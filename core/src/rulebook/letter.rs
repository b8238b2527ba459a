//! The wording of a letter that a policy prescribes.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Rulebook;
use crate::code::{ClauseId, Code, FactName};
use crate::evaluation::FollowUpKind;
use crate::facts::Dictionary;

/// The wording of a letter. A template that the council stores through the API takes precedence.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Letter {
    /// Code of the follow-up of kind `letter`.
    pub code: Code,
    /// Clauses that prescribe it.
    pub clauses: Vec<ClauseId>,
    /// Roles that receive it or a copy, each with the fact of the child that holds the person's name.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub names: BTreeMap<Code, FactName>,
    /// Its text, in Markdown with placeholders. The server checks them when it loads the plugin.
    pub template: String,
}

impl Rulebook {
    /// The wording of the letter with this code.
    pub fn letter(&self, code: &Code) -> Option<&Letter> {
        self.letters.iter().find(|letter| letter.code == *code)
    }
}

impl Letter {
    pub(super) fn problems(&self, rulebook: &Rulebook, dictionary: &Dictionary) -> Vec<String> {
        let mut problems = Vec::new();
        if rulebook.letters.iter().filter(|other| other.code == self.code).count() > 1 {
            problems.push("duplicate code".to_owned());
        }
        let mut created = rulebook.rules.iter().filter_map(|rule| rule.creates.as_ref());
        if !created
            .any(|it| it.kind == FollowUpKind::Letter && it.code.as_ref() == Some(&self.code))
        {
            problems.push("no rule creates a letter with this code".to_owned());
        }
        for fact in self.names.values().filter(|fact| dictionary.get(fact.as_str()).is_none()) {
            problems.push(format!("it reads the fact {fact}, which no dictionary defines"));
        }
        problems
    }
}
