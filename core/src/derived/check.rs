//! Finds mistakes in the definition of a derived fact.

use std::collections::BTreeSet;

use super::{Derived, Names, Operation, kind};
use crate::code::FactName;
use crate::condition::{Condition, When};
use crate::facts::{Dictionary, FactType, closest_word};

const WAYS: &str = "count, entries, first, last, nth, all, earliest, latest, date, holds, first_of";

/// A mistake in a definition: the wrong name, if there is one, and a description.
pub(crate) type Fault = (Option<FactName>, String);

/// Reports keys that are missing or do not fit together.
pub(super) fn keys(derived: &Derived) -> Vec<String> {
    let mut ways = derived.ways();
    let (Some(way), None) = (ways.next(), ways.next()) else {
        return vec![format!("it needs exactly one of {WAYS}")];
    };
    let takes = matches!(way, Operation::First | Operation::Last | Operation::Nth | Operation::All);
    let selects = takes || matches!(way, Operation::Count | Operation::Entries);
    let is_empty = match way {
        Operation::Earliest(dates) | Operation::Latest(dates) => dates.is_empty(),
        Operation::FirstOf(choices) => choices.is_empty(),
        Operation::Count | Operation::Entries => derived.lists().is_empty(),
        _ => takes && derived.taken().is_empty(),
    };
    let mistakes = [
        (is_empty, "an empty list gives nothing to work it out from"),
        (takes && derived.lists().is_empty(), "it needs the list to read, under of"),
        (!takes && derived.of.is_some(), "of belongs to first, last, nth and all"),
        (
            matches!(way, Operation::Nth) != derived.position.is_some(),
            "nth and position belong together, such as nth: review_on with position: 2",
        ),
        (
            !selects
                && (!derived.only.is_empty()
                    || derived.dated_by.is_some()
                    || derived.one_per.is_some()),
            "where, dated_by and one_per belong to count, entries, first, last, nth and all",
        ),
        (derived.distinct && !matches!(way, Operation::All), "distinct belongs to all"),
        (derived.planned && matches!(way, Operation::Holds(_)), "planned does not apply to holds"),
        (
            derived.cases().any(|case| case.fact.is_some() && case.value.is_some()),
            "a choice has either fact or value",
        ),
        (
            !selects && members(derived).next().is_some(),
            "only the conditions under where can name a member",
        ),
    ];
    mistakes.into_iter().filter(|(is_made, _)| *is_made).map(|(_, text)| text.to_owned()).collect()
}

/// Reports names that are unknown or of the wrong type. The dictionary must already have the derived facts that this one reads.
pub(super) fn names(derived: &Derived, dictionary: &Dictionary) -> Vec<Fault> {
    let named: BTreeSet<&FactName> = derived.named_facts().collect();
    let unknown = named.into_iter().filter(|name| dictionary.get(name.as_str()).is_none());
    let mut problems: Vec<Fault> = unknown
        .map(|name| {
            let closest = closest(name, dictionary.iter().map(|(name, _)| name));
            let advice = closest.unwrap_or_else(|| "Define it under facts.".to_owned());
            (Some(name.clone()), format!("{name} is not a fact. {advice}"))
        })
        .collect();
    if !problems.is_empty() {
        return problems;
    }
    let own = derived.taken().iter().chain(Names::of(&derived.dated_by)).chain(members(derived));
    let own = own.chain(Names::of(&derived.one_per));
    problems.extend(unknown_members(derived.lists(), own, dictionary));
    let of_lists = dictionary.members(derived.lists());
    let is_no_date = |kind: &FactType| !kind.may_be_date();
    for name in Names::of(&derived.dated_by) {
        if of_lists.get(name).is_some_and(is_no_date) {
            problems.push((
                Some(name.clone()),
                format!("the member {name} under dated_by is not a date"),
            ));
        }
    }
    for name in derived.dates().filter_map(When::fact).chain(&derived.date) {
        if dictionary.get(name.as_str()).is_some_and(|fact| is_no_date(&fact.kind)) {
            problems.push((Some(name.clone()), format!("the fact {name} is not a date")));
        }
    }
    if problems.is_empty() && derived.offset.is_some() && is_no_date(&kind::of(derived, dictionary))
    {
        problems.push((None, "offset moves a date, but the result is not a date".to_owned()));
    }
    problems
}

/// Reports the names that are not members of the entries of these lists.
pub(super) fn unknown_members<'a>(
    lists: &[FactName],
    names: impl Iterator<Item = &'a FactName>,
    dictionary: &Dictionary,
) -> Vec<Fault> {
    let members = dictionary.members(lists);
    let unknown: BTreeSet<&FactName> = names.filter(|name| !members.contains_key(*name)).collect();
    let text = |name: &FactName| {
        let (lists, closest) = (joined(lists), closest(name, members.keys()));
        let advice = closest.unwrap_or_else(|| format!("Choose from {}.", joined(members.keys())));
        (Some(name.clone()), format!("the entries of {lists} have no member {name}. {advice}"))
    };
    unknown.into_iter().map(text).collect()
}

pub(super) fn joined<'a>(names: impl IntoIterator<Item = &'a FactName>) -> String {
    names.into_iter().map(FactName::as_str).collect::<Vec<_>>().join(", ")
}

fn closest<'a>(name: &FactName, known: impl Iterator<Item = &'a FactName>) -> Option<String> {
    let closest = closest_word(name.as_str(), &known.map(FactName::as_str).collect::<Vec<_>>());
    closest.map(|word| format!("Did you mean {word}?"))
}

/// The members that its conditions and dates name.
fn members(derived: &Derived) -> impl Iterator<Item = &FactName> {
    let tested = derived.conditions().flat_map(Condition::names);
    let tested = tested.filter(|(_, is_member)| *is_member).map(|(name, _)| name);
    tested.chain(derived.dates().filter_map(When::member))
}
