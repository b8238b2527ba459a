//! Infers the type of a derived fact (one that a rulebook works out from other facts) from the facts that it reads.

use super::{Derived, Operation};
use crate::condition::Literal;
use crate::facts::{Dictionary, FactType};

/// The type, given a dictionary with the facts that it reads.
pub(super) fn of(derived: &Derived, dictionary: &Dictionary) -> FactType {
    let members = dictionary.members(derived.lists());
    let taken = || derived.taken().iter().filter_map(|name| members.get(name));
    let kind = match derived.ways().next() {
        Some(Operation::Count) => FactType::Integer,
        Some(Operation::Holds(_)) | None => FactType::Boolean,
        Some(Operation::Earliest(_) | Operation::Latest(_) | Operation::Date(_)) => FactType::Date,
        Some(Operation::First | Operation::Last | Operation::Nth) => {
            FactType::any_of(taken().cloned())
        }
        Some(Operation::All) => list_of(taken()),
        Some(Operation::Entries) => {
            let lists = derived.lists().iter().filter_map(|name| dictionary.get(name.as_str()));
            let as_list = |kind: &FactType| match kind {
                FactType::Dated { .. } => kind.clone(),
                other => list_of([other].into_iter()),
            };
            FactType::any_of(lists.map(|fact| as_list(&fact.kind)))
        }
        Some(Operation::FirstOf(_)) => {
            let of_facts = derived.chosen().map(|name| {
                // The only name that is not in the dictionary is `as_of`, which is a date.
                dictionary.get(name.as_str()).map_or(FactType::Date, |fact| fact.kind.clone())
            });
            let fixed = derived.cases().filter_map(|case| case.value.as_ref()).map(of_literal);
            FactType::any_of(of_facts.chain(fixed))
        }
    };
    if derived.offset.is_some() && kind.may_be_date() { FactType::Date } else { kind }
}

/// A list of these values, or of their entries if they are lists.
fn list_of<'a>(kinds: impl Iterator<Item = &'a FactType>) -> FactType {
    FactType::List(Box::new(FactType::any_of(kinds.flat_map(FactType::of_entries))))
}

fn of_literal(value: &Literal) -> FactType {
    match value {
        Literal::Boolean(_) => FactType::Boolean,
        Literal::Integer(_) => FactType::Integer,
        Literal::Date(_) => FactType::Date,
        Literal::Code(_) => FactType::Code(None),
        Literal::Text(_) => FactType::Text,
    }
}
