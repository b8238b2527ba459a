//! The key `for_each` of a rule, which runs the rule once for each entry of a list and joins the answers.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::selection::{EntryFilter, name_of};
use super::{Names, check};
use crate::code::FactName;
use crate::condition::Condition;
use crate::evaluation::{ClauseAnswer, Effect};
use crate::facts::{Dictionary, FactValue};
use crate::mechanism::{Context, Mechanism};
use crate::rulebook::{IfUnknown, Rule};

/// The most entries that a count can be expanded into. A list in a question has the same limit.
const MAX_ENTRIES: usize = 1_000;

/// Runs a rule once for each entry of a list, so that each entry gets its own finding or action.
///
/// The members of the entry are then facts: `{ fact: agreed_on, offset: 4 weeks }` counts from the entry's `agreed_on`. If
/// the entry lacks a member, the question's fact of that name applies. `when` and derived facts are about the whole question.
///
/// Results that are lists are joined. `met`, `accepted`, `complete` and `within` are true if they are for every entry, and
/// other yes-or-no results if they are for one. Any other result is null unless all entries agree.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ForEach {
    /// The list, such as `potential_carers`. Several lists are joined, a record counts as one entry, and a number as that
    /// many entries without members. For more ways to choose entries, name a derived fact with `entries`.
    pub of: Names,
    /// Conditions that an entry must pass, such as `[{ member: outcome, is: negative }]`.
    #[serde(default, rename = "where", skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<Condition>,
    /// The member that identifies an entry in the evidence of its finding and in its action, such as `child`. Of several, the
    /// first with a value is shown under the name of the first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub named_by: Option<Names>,
}

impl ForEach {
    /// The facts that it names.
    pub(crate) fn facts(&self, into: &mut BTreeSet<FactName>) {
        let tested = self.names().filter(|(name, is_member)| !is_member && **name != "as_of");
        into.extend(tested.map(|(name, _)| name).chain(self.of.as_slice()).cloned());
    }

    fn names(&self) -> impl Iterator<Item = (&FactName, bool)> {
        self.only.iter().flat_map(Condition::names)
    }

    /// The members that the rule can use as facts.
    pub fn members(&self, dictionary: &Dictionary) -> BTreeSet<FactName> {
        dictionary.members(self.of.as_slice()).into_keys().collect()
    }

    pub(crate) fn problems(&self, rule: &Rule, dictionary: &Dictionary) -> Vec<check::Fault> {
        let lists = self.of.as_slice();
        let mut problems = Vec::new();
        if lists.is_empty() {
            problems.push((None, "for_each needs a list under of".to_owned()));
        } else if lists.iter().all(|list| dictionary.get(list.as_str()).is_some()) {
            let tested = self.names().filter(|(_, is_member)| *is_member).map(|(name, _)| name);
            let named = tested.chain(Names::of(&self.named_by));
            problems = check::unknown_members(lists, named, dictionary);
        }
        if of_every_entry(&rule.rule).is_none() {
            let all =
                "checklist, create_actions, due_date, must_be_recorded, requirements and threshold";
            problems
                .push((None, format!("for_each works with {all}, not with {}", rule.rule.name())));
        }
        problems
    }

    /// Whether the list certainly has an entry for which the rule runs.
    pub(crate) fn has_entry(&self, context: &Context<'_>) -> bool {
        let wanted =
            EntryFilter { lists: self.of.as_slice(), only: &self.only, ..EntryFilter::default() };
        let rows = wanted.select(context).rows;
        rows.iter().any(|row| row.is_certain && row.value != Some(&FactValue::Integer(0)))
    }

    pub(crate) fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let wanted = EntryFilter {
            lists: self.of.as_slice(),
            only: &self.only,
            reports_unknown: rule.if_unknown == IfUnknown::Report,
            ..EntryFilter::default()
        };
        let selection = wanted.select(context);
        // If the list may lack entries, the rule also runs on one blank entry that stands for them.
        let blank = FactValue::Record(BTreeMap::new());
        let is_number = |list: &FactName| context.facts().integer(list.as_str()).is_some();
        let mut entries: Vec<(&FactName, &FactValue, bool)> = Vec::new();
        for row in &selection.rows {
            let (entry, times) = match row.value {
                Some(FactValue::Integer(number)) if is_number(row.list) => {
                    (&blank, usize::try_from(*number).unwrap_or(0).min(MAX_ENTRIES))
                }
                entry => (entry.unwrap_or(&blank), 1),
            };
            entries.extend(std::iter::repeat_n((row.list, entry, row.is_certain), times));
        }
        let first_list = wanted.lists.first().filter(|_| selection.more > 0);
        entries.extend(first_list.map(|list| (list, &blank, false)));

        let every = of_every_entry(&rule.rule).unwrap_or_default();
        if entries.is_empty() {
            rule.rule.works().not_applicable(answer);
            every.iter().for_each(|name| answer.set(name, true));
            if let Mechanism::Checklist(list) = &rule.rule {
                list.returns
                    .missing
                    .iter()
                    .for_each(|name| answer.set(name, Value::Array(Vec::new())));
            }
            return;
        }
        let every: Vec<String> = every.into_iter().map(FactName::camel).collect();
        let members = self.members(context.policy().dictionary());
        let mut facts = context.facts().clone();
        for (list, entry, is_certain) in entries {
            for name in &members {
                let value = entry.entry_member(name.as_str());
                let value = value.or_else(|| context.facts().get(name.as_str()));
                facts.set_derived(name, value.cloned(), None);
            }
            let of_entry = Context::new(context.policy(), context.as_of(), &facts);
            let mut one = ClauseAnswer::default();
            rule.rule.works().answer(&of_entry.for_entry(list, entry), rule, &mut one);
            if !is_certain {
                doubt(&mut one, rule, &selection.missing);
            }
            for finding in &mut one.findings {
                // A missing member is reported as its list, because that is what a user enters.
                let before = finding.missing.len();
                finding.missing.retain(|it| !members.iter().any(|name| name.is_camel(it)));
                if finding.missing.len() < before {
                    finding.lacks(context.would_settle(list));
                }
            }
            self.name(entry, &mut one);
            answer.findings.append(&mut one.findings);
            join(&mut answer.results, one.results, &every);
        }
    }

    /// Identifies the entry in its findings and in its listed actions.
    fn name(&self, entry: &FactValue, answer: &mut ClauseAnswer) {
        let members = Names::of(&self.named_by);
        let Some((key, name)) = members.first().zip(name_of(entry, members)) else { return };
        let lists = answer.results.values_mut().filter_map(Value::as_array_mut);
        let actions = lists.flatten().filter_map(Value::as_object_mut);
        for about in answer.findings.iter_mut().map(|it| &mut it.evidence).chain(actions) {
            about.insert(key.camel(), name.clone());
        }
    }
}

/// Weakens the answer for an entry that may not pass the conditions: it creates no action, and its results are unknown.
fn doubt(answer: &mut ClauseAnswer, rule: &Rule, missing: &BTreeSet<FactName>) {
    answer.findings.retain(|finding| finding.effect != Effect::CreateAction);
    answer.findings.iter_mut().for_each(|finding| finding.lacks(missing.iter().cloned()));
    if !answer.findings.is_empty() || matches!(rule.rule, Mechanism::CreateActions(_)) {
        for value in answer.results.values_mut() {
            *value = if value.is_array() { Value::Array(Vec::new()) } else { Value::Null };
        }
    }
}

/// The yes-or-no results that are true only if they are true for every entry; `None` if the mechanism is not about single
/// entries.
fn of_every_entry(mechanism: &Mechanism) -> Option<Vec<&FactName>> {
    let names = match mechanism {
        Mechanism::Checklist(it) => [&it.returns.complete, &it.returns.accepted],
        Mechanism::MustBeRecorded(it) => [&it.returns.met, &it.returns.accepted],
        Mechanism::Requirements(it) => [&it.returns.met, &it.returns.accepted],
        Mechanism::DueDate(it) => [&it.returns.within, &None],
        Mechanism::CreateActions(_) | Mechanism::Threshold(_) => [&None, &None],
        _ => return None,
    };
    Some(names.into_iter().flatten().collect())
}

/// Adds the results of one entry to those of the entries before it.
fn join(all: &mut Map<String, Value>, one: Map<String, Value>, every: &[String]) {
    for (name, value) in one {
        let deciding = Value::Bool(!every.contains(&name));
        let Some(known) = all.get_mut(&name) else {
            all.insert(name, value);
            continue;
        };
        match (known, value) {
            (Value::Array(list), Value::Array(more)) => {
                // Two entries can have the same action.
                for entry in more {
                    if entry.is_object() || !list.contains(&entry) {
                        list.push(entry);
                    }
                }
            }
            (known, value) if *known == value || *known == deciding => {}
            (known, value) => *known = if value == deciding { value } else { Value::Null },
        }
    }
}
