//! The mechanism `checklist`: checks a list of required entries, and names the missing ones in the order of the clause.
//!
//! Used for papers, attendance, contents of a paper, approvals, signatures, topics and steps.
//! An entry is present if one of the given lists has it, or if the fact with its name has an answer other than no.
//! If one of several alternatives is enough, the missing entry lists them joined by `|`.

mod item;

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

pub use item::{Approval, DetailedItem, Item};
use item::{by_author, names_of};

use super::{Combined, Context, Mechanism, MechanismLogic, give, names};
use crate::code::{Code, FactName};
use crate::condition::has_code;
use crate::evaluation::{ClauseAnswer, Effect};
use crate::facts::FactValue;
use crate::rulebook::Rule;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Checklist {
    /// Facts that list the entries that are present.
    #[serde(default)]
    pub given: Vec<FactName>,
    /// The required entries, in the order of the clause.
    #[serde(default)]
    pub required: Vec<Item>,
    /// Further required entries by the code of a fact, such as the request type or the session.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub required_by: Option<By>,
    /// A fact that lists further required codes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub required_from: Option<FactName>,
    /// Entries that may be waived: those are not missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waived: Option<Waived>,
    /// Optional entries; missing ones are named, without further effect.
    #[serde(default)]
    pub optional: Vec<Item>,
    /// Whether a no counts as an answer, as on a form.
    #[serde(default)]
    pub no_is_an_answer: bool,
    /// Raised if an entry is missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag: Option<Code>,
    /// The effect of the flag; `block` rejects the request.
    #[serde(default = "super::flag")]
    pub effect: Effect,
    /// Names of the results.
    #[serde(default)]
    pub returns: ChecklistResultNames,
}

/// Lists of entries by the code of a fact.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct By {
    /// The fact.
    pub fact: FactName,
    /// Its codes and what each requires; another code requires nothing.
    pub lists: BTreeMap<Code, Vec<Item>>,
}

/// Waivers: the fact that lists them, each with the entry, a `reason`, and the role that waived it (`waived_by`).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Waived {
    /// The fact.
    pub fact: FactName,
    /// Roles that may waive.
    pub by: Vec<Code>,
}

impl Waived {
    /// Whether an entry was waived, with a reason, by a permitted role. A waiver without a role counts as one by a
    /// permitted role.
    fn covers(&self, context: &Context<'_>, item: &Item) -> bool {
        context.entries(&self.fact).into_iter().any(|waiver| {
            item.codes().into_iter().any(|code| has_code(waiver, code))
                && waiver.member("reason").is_some_and(FactValue::is_answered)
                && waiver
                    .member("waived_by")
                    .is_none_or(|by| by.as_code().is_some_and(|role| self.by.contains(role)))
        })
    }
}

/// Names of the results; a result without a name is not returned.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Returns")]
pub struct ChecklistResultNames {
    /// The missing entries.
    pub missing: Option<FactName>,
    /// The first missing entry; null if there is none.
    pub first_missing: Option<FactName>,
    /// Number of required entries that are present.
    pub there: Option<FactName>,
    /// The roles responsible for missing entries, each once, in the order of these entries.
    pub by: Option<FactName>,
    /// The missing entries of each of these roles.
    pub missing_by: Option<FactName>,
    /// Whether no entry is missing.
    pub complete: Option<FactName>,
    /// Whether an entry is missing.
    pub incomplete: Option<FactName>,
    /// The required entries.
    pub required: Option<FactName>,
    /// The optional entries that are missing.
    pub optional_missing: Option<FactName>,
    /// Whether the request is accepted.
    pub accepted: Option<FactName>,
    /// The error code if it is rejected.
    pub error: Option<FactName>,
}

impl Checklist {
    /// The missing entries, in the order of the clause; coded rules can use it too.
    pub fn missing(&self, context: &Context<'_>) -> Vec<String> {
        names_of(&self.missing_items(&self.wanted(context), context))
    }

    /// A message followed by the missing entries.
    pub(crate) fn naming_missing(&self, message: &str, context: &Context<'_>) -> String {
        let (vocabulary, wanted) =
            (context.policy().dictionary().vocabulary(), self.wanted(context));
        let lacking = self.missing_items(&wanted, context);
        let list: Vec<String> = lacking.iter().map(|item| item.label(vocabulary)).collect();
        // A label is a heading without a full stop; a sentence from the rulebook has one.
        match list.is_empty() {
            true => message.to_owned(),
            false => format!("{}. Missing: {}.", message.trim_end_matches('.'), list.join(", ")),
        }
    }

    /// The approvals that an entry needs, each as the roles of which one is enough.
    pub(crate) fn approvals<'a>(&'a self, entry: &'a Code) -> impl Iterator<Item = &'a [Code]> {
        let approval = move |item: &'a Item| match item {
            Item::Detailed(detail) if item.codes().contains(&entry) => detail.approval.as_ref(),
            _ => None,
        };
        self.items().filter_map(approval).map(|approval| approval.by.as_slice())
    }

    fn missing_items<'a>(
        &self,
        wanted: &'a [Cow<'_, Item>],
        context: &Context<'_>,
    ) -> Vec<&'a Item> {
        wanted
            .iter()
            .map(AsRef::as_ref)
            .filter(|item: &&Item| !item.there(context, self))
            .filter(|item| !self.waived.as_ref().is_some_and(|waived| waived.covers(context, item)))
            .collect()
    }

    fn wanted(&self, context: &Context<'_>) -> Vec<Cow<'_, Item>> {
        let by = self.required_by.as_ref().and_then(|by| by.lists.get(context.code(&by.fact)?));
        let from =
            self.required_from.iter().flat_map(|fact| context.entries(fact)).filter_map(|item| {
                match item {
                    FactValue::Record(members) => members.values().find_map(FactValue::as_code),
                    other => other.as_code(),
                }
            });
        self.required
            .iter()
            .chain(by.into_iter().flatten())
            .map(Cow::Borrowed)
            .chain(from.map(|code| Cow::Owned(Item::Code(code.clone()))))
            .filter(|item| item.wanted(context))
            .collect()
    }

    pub(crate) fn items(&self) -> impl Iterator<Item = &Item> {
        let by = self.required_by.iter().flat_map(|by| by.lists.values().flatten());
        self.required.iter().chain(by).chain(&self.optional)
    }
}

impl Rule {
    /// The missing entries of its checklist; empty if it has no checklist, or does not apply to the question.
    pub fn missing(&self, context: &Context<'_>) -> Vec<String> {
        let applies = self.concerns.iter().chain(&self.when).all(|it| it.holds(context));
        match &self.rule {
            Mechanism::Checklist(list) if applies => list.missing(context),
            _ => Vec::new(),
        }
    }
}

impl MechanismLogic for Checklist {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let wanted = self.wanted(context);
        let lacking = self.missing_items(&wanted, context);
        let missing = names_of(&lacking);
        let optional: Vec<String> = self
            .optional
            .iter()
            .filter(|item| item.wanted(context) && !item.there(context, self))
            .map(Item::name)
            .collect();
        let it = &self.returns;
        give(answer, &it.missing, missing.clone());
        give(answer, &it.first_missing, missing.first().cloned());
        give(answer, &it.there, wanted.len().saturating_sub(missing.len()));
        let owed = by_author(&lacking);
        let authors: Vec<String> = owed.iter().map(|(role, _)| role.to_string()).collect();
        give(answer, &it.by, authors);
        let owed = owed.into_iter().map(|(role, items)| (role.to_string(), Value::from(items)));
        give(answer, &it.missing_by, owed.collect::<Map<_, _>>());
        give(answer, &it.complete, missing.is_empty());
        give(answer, &it.incomplete, !missing.is_empty());
        give(answer, &it.required, names_of(&wanted));
        give(answer, &it.optional_missing, optional);
        let refused = !missing.is_empty() && self.effect == Effect::Block;
        give(answer, &it.accepted, !refused);
        let error = self.flag.as_ref().filter(|_| refused);
        give(answer, &it.error, error.map(|code| code.as_str()));
        if let (false, Some(flag)) = (missing.is_empty(), &self.flag) {
            let mut finding = context
                .finding(rule, flag, self.effect, |label| self.naming_missing(label, context));
            finding.evidence.insert("missing".into(), missing.into());
            // If none of the lists is given, it is uncertain whether the entries are missing.
            let is_absent = |fact: &FactName| context.facts().is_absent(fact.as_str());
            if let Some(list) = self.given.first()
                && self.given.iter().all(is_absent)
                && self.answers().iter().all(is_absent)
            {
                context.unsettled(&mut finding, std::slice::from_ref(list));
            }
            answer.findings.push(finding);
        }
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.extend(self.given.iter().cloned());
        into.extend(self.required_from.clone());
        into.extend(self.waived.iter().map(|waived| waived.fact.clone()));
        into.extend(self.required_by.iter().map(|by| by.fact.clone()));
        into.extend(self.answers());
        for item in self.items() {
            if let Item::Detailed(detail) = item {
                for condition in detail.when.iter().chain(&detail.met_when) {
                    condition.facts(into);
                }
                into.extend(detail.approval.iter().filter_map(|approval| approval.fact.clone()));
            }
        }
    }

    fn answers(&self) -> Vec<FactName> {
        self.items()
            .filter(|item| !matches!(item, Item::Detailed(DetailedItem { met_when: Some(_), .. })))
            .flat_map(Item::codes)
            .filter_map(|code| code.as_str().parse().ok())
            .collect()
    }

    fn returns(&self) -> Vec<FactName> {
        let it = &self.returns;
        names([
            &it.missing,
            &it.first_missing,
            &it.there,
            &it.by,
            &it.missing_by,
            &it.complete,
            &it.incomplete,
            &it.required,
            &it.optional_missing,
            &it.accepted,
            &it.error,
        ])
    }

    fn combined(&self) -> Vec<(&FactName, Combined)> {
        let complete = self.returns.complete.iter().map(|name| (name, Combined::All));
        let incomplete = self.returns.incomplete.iter().map(|name| (name, Combined::Any));
        complete.chain(incomplete).collect()
    }
}
