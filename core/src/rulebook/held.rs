//! Checks the key `held_in` of a clause of kind `data`: the form, fact, list or other place that it names must exist.

use std::collections::{BTreeMap, BTreeSet};

use super::mentioned::each_text;
use super::mistakes::Checker;
use super::{Clause, ClauseKind, Held, Rulebook};
use crate::code::{ClauseId, Code};
use crate::facts::{Dictionary, FactType};
use crate::mechanism::Mechanism;

/// A cache of the names that the rules of each clause use, because many clauses refer to the same clause.
pub(super) type NamesByClause = BTreeMap<ClauseId, BTreeSet<String>>;

/// Finds the mistakes in a reference from a clause to the place that holds its content.
pub(super) fn check(
    held: &Held,
    clause: &Clause,
    named: &mut NamesByClause,
    found: &mut Checker<'_>,
) {
    let (rulebook, dictionary) = (found.rulebook, found.dictionary);
    let panel_of = |code: &Code, found: &mut Checker<'_>| {
        found.entry(code, "a panel", &rulebook.panels, |it| &it.code)
    };
    match held {
        Held::Form { form, fields } => {
            let Some(entry) = found.entry(form, "a form", &rulebook.forms, |it| &it.code) else {
                return;
            };
            let known = entry.fields().map(|(name, _)| name);
            found.all_among(fields, &format!("a field of the form {form}"), known);
        }
        Held::Tracker { tracker, sections, fields } => {
            let entry = found.entry(tracker, "a tracker", &rulebook.trackers, |it| &it.code);
            let Some(entry) = entry else { return };
            if sections.is_empty() && fields.is_empty() {
                found.report(format!("it names no section and no field of the tracker {tracker}"));
            }
            let known = entry.sections.iter().map(|section| &section.code);
            found.all_among(sections, &format!("a section of the tracker {tracker}"), known);
            let known = entry.fields().map(|(name, _)| name);
            found.all_among(fields, &format!("a field of the tracker {tracker}"), known);
        }
        Held::Fact { fact, codes } => {
            let Some(entry) = dictionary.get(fact.as_str()) else { return found.fact(fact) };
            for code in codes.iter().filter(|code| !takes(&entry.kind, code, dictionary)) {
                found.not_of_fact(fact, code);
            }
        }
        Held::Codes { list, codes } => {
            if found.list(list) {
                found.listed(list.as_str(), codes);
            }
        }
        Held::Posts { panel, roles } => {
            let Some(entry) = panel_of(panel, found) else { return };
            let known = entry.members.iter().map(|post| &post.role);
            found.all_among(roles, &format!("a member of {panel}"), known);
        }
        Held::Requests { panel, types } => {
            let Some(entry) = panel_of(panel, found) else { return };
            let what = format!("a type of request that {panel} hears");
            found.all_among(types, &what, &entry.request_types);
        }
        Held::Entries { clause: other, entries } => {
            let named = named.entry(other.clone()).or_insert_with(|| named_by(rulebook, other));
            if named.is_empty() && rulebook.clauses.iter().all(|it| it.id != *other) {
                found.clause(other);
            } else {
                found.all_among(entries, &format!("named by a rule of {other}"), named.iter());
            }
        }
        Held::Report { report, indicators } => {
            let entry = found.entry(report, "a report", &rulebook.reports, |it| &it.code);
            let Some(entry) = entry else { return };
            let what = format!("an indicator of the report {report}");
            found.all_among(indicators, &what, entry.indicators.keys());
        }
        Held::Operation { operation, member } => {
            if operation.is_empty() || !member.starts_with('/') {
                found.report("it must name an operation and a JSON pointer into its request");
            }
        }
        Held::Edition => {}
        Held::Values { names } if names.is_empty() => found.report("it names no value"),
        Held::Values { names } => {
            found.all_among(names, "a value of the clause", clause.values.keys());
        }
    }
}

/// Whether a fact of this type can be, or contain, the code. An open list accepts any code, but a reference must name a
/// listed one.
fn takes(kind: &FactType, code: &Code, dictionary: &Dictionary) -> bool {
    match kind {
        FactType::Code(list) | FactType::Entries { list, .. } => list
            .as_ref()
            .is_none_or(|it| dictionary.vocabulary().entry(it.as_str(), code).is_some()),
        FactType::List(of) | FactType::Keyed { kind: of, .. } => takes(of, code, dictionary),
        FactType::OneOf(kinds) => kinds.iter().any(|kind| takes(kind, code, dictionary)),
        FactType::Answer | FactType::Text => true,
        FactType::Record(members) => members.keys().any(|name| name.as_str() == code.as_str()),
        _ => false,
    }
}

/// All names in the rules of a clause: those in their parameters, and for coded rules those in the values of their
/// clauses.
fn named_by(rulebook: &Rulebook, clause: &ClauseId) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    let mut add = |text: &str| _ = names.insert(text.to_owned());
    for rule in rulebook.rules.iter().filter(|rule| rule.clauses.contains(clause)) {
        if let Ok(parameters) = serde_json::to_value(&rule.rule) {
            each_text(&parameters, &mut add);
        }
        if matches!(rule.rule, Mechanism::Coded(_)) {
            let own = rulebook
                .clauses
                .iter()
                .filter(|entry| entry.kind == ClauseKind::Rule && rule.clauses.contains(&entry.id));
            for value in own.flat_map(|entry| entry.values.values()) {
                each_text(value, &mut add);
            }
        }
    }
    names
}
