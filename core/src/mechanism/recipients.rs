//! The mechanism `recipients`: lists who must receive a document (the named roles and the people who attended, each once), and
//! who has not been sent it yet.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Context, MechanismLogic, codes, give, names};
use crate::code::{Code, FactName};
use crate::evaluation::{ClauseAnswer, Effect};
use crate::facts::FactValue;
use crate::rulebook::Rule;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Recipients {
    /// The named recipients, in the order of the clause.
    pub to: Vec<Code>,
    /// The fact that lists the people who attended, who receive it too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plus: Option<FactName>,
    /// The code that stands for all who attended in the list of those to whom it was sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plus_called: Option<Code>,
    /// The fact that lists those to whom it was sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sent: Option<FactName>,
    /// Named posts with the fact that gives the role of the holder: that role is the same person.
    #[serde(default)]
    pub posts: BTreeMap<Code, FactName>,
    /// Named posts with other codes, of a role or a mode of attendance, that mean the same post.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub also_called: BTreeMap<Code, Vec<Code>>,
    /// The day on which it is or was sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on: Option<FactName>,
    /// The day that must come first, such as the chair's approval.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<FactName>,
    /// Raised if that day is missing or is after the day of sending.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub error: Option<Code>,
    /// Names of the results.
    #[serde(default)]
    pub returns: RecipientsResultNames,
}

/// Names of the results; a result without a name is not returned.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Returns")]
pub struct RecipientsResultNames {
    /// All recipients.
    pub recipients: Option<FactName>,
    /// The recipients to whom it has not been sent.
    pub missing: Option<FactName>,
    /// Whether it may be sent.
    pub accepted: Option<FactName>,
    /// The error code if it is rejected.
    pub error: Option<FactName>,
}

fn roles<'a>(context: &Context<'a>, fact: Option<&FactName>) -> Vec<&'a Code> {
    fact.into_iter().flat_map(|fact| context.entries(fact)).filter_map(FactValue::role).collect()
}

impl Recipients {
    /// Whether an entry is the holder of a named post, under another code for the post.
    fn holds_a_post(&self, entry: &FactValue) -> bool {
        let words = ["role", "attendance_type"].map(|name| entry.member(name));
        let words = words.into_iter().flatten().chain([entry]);
        words.filter_map(FactValue::as_code).any(|word| {
            let mut posts = self.also_called.iter();
            posts.any(|(post, words)| self.to.contains(post) && words.contains(word))
        })
    }

    /// Whether a recipient is among those to whom it was sent: by role, as the holder of a post, or with all who attended.
    fn is_reached(&self, context: &Context<'_>, recipient: &Code, sent: &[&Code]) -> bool {
        let holder = self.posts.get(recipient).and_then(|fact| context.code(fact));
        let called = self.also_called.get(recipient).into_iter().flatten();
        let codes: Vec<&Code> = [recipient].into_iter().chain(holder).chain(called).collect();
        let attended = roles(context, self.plus.as_ref());
        let went_to_all = self.plus_called.as_ref().is_some_and(|all| sent.contains(&all));
        codes.iter().any(|code| sent.contains(code) || (went_to_all && attended.contains(code)))
    }

    /// All recipients, each person once, identified by role, by post and by name.
    fn everybody<'a>(&'a self, context: &Context<'a>) -> Vec<&'a Code> {
        let mut everybody: Vec<&Code> = self.to.iter().collect();
        let holders: Vec<(&Code, &Code)> = self
            .posts
            .iter()
            .filter_map(|(post, fact)| Some((post, context.code(fact)?)))
            .collect();
        let attended = self.plus.as_ref().map(|fact| context.entries(fact)).unwrap_or_default();
        let name = |entry: &'a FactValue| entry.member("name").filter(|name| name.is_answered());
        let mut seen: Vec<&FactValue> = attended
            .iter()
            .filter(|entry| entry.role().is_some_and(|role| everybody.contains(&role)))
            .filter_map(|entry| name(entry))
            .collect();
        for entry in attended {
            let Some(role) = entry.role() else { continue };
            let by_post = self.holds_a_post(entry)
                || holders.iter().any(|(post, holder)| *holder == role && everybody.contains(post));
            let by_name = name(entry).is_some_and(|name| seen.contains(&name));
            if !by_post && !by_name && !everybody.contains(&role) {
                everybody.push(role);
            }
            seen.extend(name(entry));
        }
        everybody
    }
}

impl MechanismLogic for Recipients {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let everybody = self.everybody(context);
        let sent = roles(context, self.sent.as_ref());
        let missing =
            everybody.iter().copied().filter(|role| !self.is_reached(context, role, &sent));
        give(answer, &self.returns.missing, codes(missing));
        give(answer, &self.returns.recipients, codes(everybody.iter().copied()));
        let on = self.on.as_ref().and_then(|fact| context.date(fact));
        let refused = self.after.as_ref().is_some_and(|fact| match (context.date(fact), on) {
            // A plain yes has no day, so it cannot be compared.
            (None, _) => context.value(fact) != Some(&FactValue::Boolean(true)),
            (Some(first), Some(on)) => first > on,
            (Some(_), None) => false,
        });
        give(answer, &self.returns.accepted, !refused);
        let error = self.error.as_ref().filter(|_| refused);
        give(answer, &self.returns.error, error.map(|code| code.as_str()));
        if let Some(error) = error {
            answer.findings.push(context.labelled(rule, error, Effect::Block));
        }
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        let roles = self.plus.iter().chain(&self.sent).chain(self.posts.values());
        into.extend(roles.chain(&self.after).chain(&self.on).cloned());
    }

    fn returns(&self) -> Vec<FactName> {
        let it = &self.returns;
        names([&it.recipients, &it.missing, &it.accepted, &it.error])
    }
}
