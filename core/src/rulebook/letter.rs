//! The wording of a letter that a policy prescribes.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Rulebook;
use super::mistakes::Checker;
use crate::code::{ClauseId, Code, FactName};
use crate::evaluation::FollowUpKind;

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
    pub(super) fn check(&self, found: &mut Checker<'_>) {
        let rulebook = found.rulebook;
        if rulebook.letters.iter().filter(|other| other.code == self.code).count() > 1 {
            found.about(&self.code, "duplicate code");
        }
        let created = rulebook.rules.iter().filter_map(|rule| rule.creates.as_ref());
        let letters = created.filter(|it| it.kind == FollowUpKind::Letter);
        let codes = letters.filter_map(|it| it.code.as_ref());
        let hint = "Name it under creates in a rule";
        found.among(&self.code, "a letter that a rule creates", codes, hint);
        self.names.values().for_each(|fact| found.fact(fact));
    }
}
