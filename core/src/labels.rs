//! The label of every code and name that answers under a policy can contain.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::code::{Code, FactName, camel};
use crate::rulebook::Policy;

const FINDINGS: &str = "findings";
const FACTS: &str = "facts";
const RESULTS: &str = "results";
const OTHER: &str = "other";
const ACTIONS: &str = "actions";
const DOCUMENTS: &str = "documents";

/// The lists whose codes findings have. A finding that creates an action has the code of the action.
const OF_FINDINGS: [&str; 5] = [ACTIONS, "errors", "flags", "reasons", "triggers"];

/// Dates that the evaluator and the panels add to the results of rules.
const ADDED_RESULTS: [&str; 3] = ["due_on", "paperwork_due_at", "paperwork_due_on"];

/// The keys of a rule whose values are names of facts and results, not codes.
const OF_NAMES: [&str; 7] =
    ["clauses", "fact", "given", "met_by", "reads", "returns", "settled_by"];

/// A list of codes with their labels.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Labels {
    /// What the codes are for.
    pub title: String,
    /// Whether there can be other codes.
    pub open: bool,
    /// The codes. Names of facts and results are in camel case.
    pub codes: BTreeMap<String, Label>,
}

/// The label of a code.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Label {
    /// The label.
    pub text: String,
    /// The group of the code within its list.
    pub group: Option<Code>,
    /// Whether the policy or the law mentions the code.
    pub used: bool,
}

/// The code lists of a policy by name: those of its vocabulary, and `findings`, `facts`, `results` and `other` with what its
/// rules and those of the law use.
pub fn lists(policy: &Policy, law: Option<&Policy>) -> BTreeMap<String, Labels> {
    let vocabulary = policy.dictionary().vocabulary();
    let mentioned = policy.rulebook.mentioned_codes();
    let mut lists: BTreeMap<String, Labels> = BTreeMap::new();
    for (name, list) in vocabulary.lists() {
        let codes = list.codes.iter().map(|(code, entry)| {
            let text = if entry.label.is_empty() { code.label() } else { entry.label.clone() };
            let used = mentioned.contains(code.as_str());
            (code.to_string(), Label { text, group: entry.group.clone(), used })
        });
        let labels = Labels { title: list.title.clone(), open: list.open, codes: codes.collect() };
        lists.insert(name.to_string(), labels);
    }
    for (name, title) in [
        (FINDINGS, "Findings of the policy and the law"),
        (FACTS, "Names of facts"),
        (RESULTS, "Names of results and dates"),
        (OTHER, "Other codes of the policy and the law"),
    ] {
        let empty = Labels { title: title.to_owned(), open: true, codes: BTreeMap::new() };
        lists.entry(name.to_owned()).or_insert(empty);
    }
    for source in std::iter::once(policy).chain(law) {
        add_names(&mut lists, source);
        add_codes(&mut lists, source);
    }
    let of_findings = OF_FINDINGS.iter().filter_map(|name| lists.get(*name));
    let findings: Vec<(String, Label)> = of_findings.flat_map(|it| it.codes.clone()).collect();
    for (code, label) in findings {
        add(&mut lists, FINDINGS, code, label.text, label.used);
    }
    lists
}

/// Adds the facts and the results of a policy.
fn add_names(lists: &mut BTreeMap<String, Labels>, policy: &Policy) {
    let dictionary = policy.dictionary();
    let mut read: BTreeSet<FactName> = BTreeSet::new();
    let mut results: BTreeSet<FactName> = FactName::all(ADDED_RESULTS).collect();
    for rule in &policy.rulebook.rules {
        rule.facts(&mut read);
        results.extend(rule.returns());
        let fixed = rule.fixed_results().map(|(name, _)| name);
        results.extend(fixed.chain(rule.otherwise.keys()).cloned());
    }
    let facts = dictionary.iter().map(|(name, _)| (FACTS, name, read.contains(name)));
    for (list, name, used) in facts.chain(results.iter().map(|name| (RESULTS, name, true))) {
        add(lists, list, camel(name.as_str()), dictionary.label(name), used);
    }
}

/// Adds the codes that rules use and that are missing in their list.
fn add_codes(lists: &mut BTreeMap<String, Labels>, policy: &Policy) {
    let mut found: BTreeSet<(&str, Code)> = BTreeSet::new();
    // A rulebook was read from JSON, so writing it as JSON cannot fail.
    walk(&serde_json::to_value(&policy.rulebook.rules).unwrap_or_default(), OTHER, &mut found);
    found.extend(policy.rulebook.duties.iter().map(|duty| (ACTIONS, duty.code.clone())));
    found.extend(policy.rulebook.filing.iter().filter_map(|it| Some((ACTIONS, it.task.clone()?))));
    let clauses = policy.rulebook.clauses.iter();
    clauses.flat_map(|clause| clause.values.values()).for_each(|it| walk(it, OTHER, &mut found));
    let vocabulary = policy.dictionary().vocabulary();
    let (other, sorted): (Vec<_>, Vec<_>) = found.into_iter().partition(|(list, _)| *list == OTHER);
    for (list, code) in sorted {
        add(lists, list, code.to_string(), vocabulary.label(&code), true);
    }
    for (_, code) in other {
        let mut of_codes =
            lists.iter().filter(|(name, _)| ![FACTS, RESULTS].contains(&name.as_str()));
        if !of_codes.any(|(_, list)| list.codes.contains_key(code.as_str())) {
            add(lists, OTHER, code.to_string(), vocabulary.label(&code), true);
        }
    }
}

fn add(lists: &mut BTreeMap<String, Labels>, list: &str, code: String, text: String, used: bool) {
    if let Some(list) = lists.get_mut(list) {
        list.codes.entry(code).or_insert(Label { text, group: None, used }).used |= used;
    }
}

/// Collects the codes in a part of a rule, each with the list that it belongs to.
fn walk(value: &Value, list: &'static str, found: &mut BTreeSet<(&'static str, Code)>) {
    match value {
        Value::String(text) => found.extend(Code::new(text.as_str()).ok().map(|code| (list, code))),
        Value::Array(items) => items.iter().for_each(|item| walk(item, list, found)),
        Value::Object(members) => {
            let given = members.get("given").and_then(Value::as_array);
            let of_papers = given.is_some_and(|lists| lists.iter().any(|it| it == DOCUMENTS));
            for (key, value) in members.iter().filter(|(key, _)| !OF_NAMES.contains(&key.as_str()))
            {
                let list = match key.as_str() {
                    "error" | "flag" | "reason" => FINDINGS,
                    "action" | "code" => ACTIONS,
                    "required" | "required_by" | "optional" if of_papers => DOCUMENTS,
                    "approval" | "by" | "met_when" | "when" => OTHER,
                    _ if list == DOCUMENTS => DOCUMENTS,
                    _ => OTHER,
                };
                walk(value, list, found);
                if let ("any_of", Value::Array(codes)) = (key.as_str(), value) {
                    let codes: Vec<&str> = codes.iter().filter_map(Value::as_str).collect();
                    walk(&Value::from(codes.join("|")), list, found);
                }
            }
        }
        _ => {}
    }
}
