//! Turns the results of a clause's rules into the figures of a report.

use std::collections::{BTreeMap, HashMap};

use permanence_core::code::snake;
use permanence_core::contract::code::is_median;
use permanence_core::contract::fact;
use permanence_core::rulebook::{Policy, Report};
use permanence_service::codes::label;
use permanence_store::ids::CaseId;
use serde_json::{Map, Value};

use super::figures::Figure;

/// A value in the results of a rule.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Leaf {
    Number(u64),
    Texts(Vec<String>),
}

/// The children in a list, if it is not empty and each text is the reference of a child.
fn children_in(texts: &[String], by_reference: &HashMap<String, CaseId>) -> Option<Vec<CaseId>> {
    let cases: Option<Vec<CaseId>> = texts.iter().map(|it| by_reference.get(it).copied()).collect();
    cases.filter(|cases| !cases.is_empty())
}

/// The results of one clause in the answers about single children, by their dotted path.
pub(super) type SingleResults = BTreeMap<String, Vec<(CaseId, Leaf)>>;

/// Flattens the numbers and lists in a clause's results, keyed by their dotted path.
pub(super) fn leaves(prefix: &str, results: &Map<String, Value>) -> BTreeMap<String, Leaf> {
    let mut found = BTreeMap::new();
    for (name, value) in results {
        let place = format!("{prefix}{name}");
        match value {
            Value::Number(number) => {
                found.extend(number.as_u64().map(|number| (place, Leaf::Number(number))));
            }
            Value::Object(all) => found.extend(leaves(&format!("{place}."), all)),
            Value::Array(entries) => {
                let named = |entry: &Value| {
                    entry.get(fact::CHILD).unwrap_or(entry).as_str().map(str::to_owned)
                };
                let texts = entries.iter().map(named).collect::<Option<Vec<String>>>();
                found.extend(texts.map(|texts| (place, Leaf::Texts(texts))));
            }
            Value::Null | Value::Bool(_) | Value::String(_) => {}
        }
    }
    found
}

pub(super) fn figures(
    policy: &Policy,
    report: Option<&Report>,
    mut whole: BTreeMap<String, Leaf>,
    single: &SingleResults,
    by_reference: &HashMap<String, CaseId>,
) -> Vec<Figure> {
    let behind = |place: &str| {
        let counts = |leaf: &Leaf| match leaf {
            Leaf::Number(count) => *count > 0,
            Leaf::Texts(texts) => children_in(texts, by_reference).is_some(),
        };
        let own = single.get(place).into_iter().flatten();
        own.filter(|(_, leaf)| counts(leaf)).map(|(case, _)| *case).collect::<Vec<_>>()
    };
    // Figures that appear only in the answers about single children are added up here.
    let mut within: BTreeMap<&String, Vec<u64>> = BTreeMap::new();
    for (place, leaves) in single.iter().filter(|(place, _)| !whole.contains_key(*place)) {
        for (_, leaf) in leaves {
            if let Leaf::Number(count) = leaf {
                within.entry(place).or_default().push(*count);
            }
        }
    }
    let mut figures = Vec::new();
    // A list of children that only repeats a number is not a figure of its own.
    let numbers: Vec<Leaf> =
        whole.values().filter(|leaf| matches!(leaf, Leaf::Number(_))).cloned().collect();
    whole.retain(|_, leaf| match leaf {
        Leaf::Texts(texts) => match children_in(texts, by_reference) {
            Some(cases) => !numbers.contains(&Leaf::Number(cases.len() as u64)),
            None => !texts.is_empty() || numbers.is_empty(),
        },
        Leaf::Number(_) => true,
    });
    for (place, leaf) in whole {
        let label = titled(policy, report, &place);
        figures.push(match leaf {
            Leaf::Number(count) => {
                Figure { count, ..Figure::of_children(&place, label, behind(&place)) }
            }
            // The list comes from the answers about single children, which had more facts and can exclude a child.
            Leaf::Texts(texts) if children_in(&texts, by_reference).is_some() => {
                Figure { is_list: true, ..Figure::of_children(&place, label, behind(&place)) }
            }
            Leaf::Texts(entries) => Figure {
                entries: entries.clone(),
                is_list: true,
                ..Figure::of_others(&place, label, entries.len())
            },
        });
    }
    for (place, mut counts) in within {
        let label = titled(policy, report, place);
        counts.sort_unstable();
        let (count, label) = if is_median(place) {
            let at = |place: usize| counts.get(place).copied().unwrap_or_default();
            let middle = at(counts.len().saturating_sub(1) / 2).midpoint(at(counts.len() / 2));
            (middle, format!("{label} (median)"))
        } else {
            (counts.iter().sum(), label)
        };
        figures.push(Figure { count, ..Figure::of_children(place, label, behind(place)) });
    }
    figures
}

/// The label for the last name in a dotted path: the report's own label or indicator, or else the name in words.
pub(super) fn titled(policy: &Policy, report: Option<&Report>, place: &str) -> String {
    let code = snake(place.rsplit('.').next().unwrap_or(place));
    let mut named = report.iter().flat_map(|report| report.labels.iter().chain(&report.indicators));
    let found = named.find(|(indicator, _)| **indicator == *code);
    found.map_or_else(|| label(policy, &code), |(_, means)| means.clone())
}
