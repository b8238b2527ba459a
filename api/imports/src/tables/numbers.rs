//! Decides who gets each social worker's registration number.
//! It looks at the whole table of staff, so that numbers can be swapped or passed on.
//!
//! Returns name workers by these numbers, so a number decides whose children a worker sees.
//! A person therefore loses a number only if they have left, or if their own row lacks it.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use itertools::Itertools as _;
use permanence_panel::people::record::Person;
use permanence_store::ids::PersonId;

use super::TablesContext;
use super::row::Row;
use super::staff::{LEFT, REGISTRATION};
use crate::staff::{REGISTER, name_key};

/// What a person's first row in the table says about their registration numbers.
struct Claim {
    /// The `name_key` of each number.
    numbers: BTreeSet<String>,
    has_column: bool,
    has_left: Option<bool>,
}

/// Whether a person gets a registration number that their row has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Grant {
    Given,
    /// Another current member of staff has the number.
    Refused,
    /// The person has left, and someone else has the number.
    PassedOn,
}

#[derive(Debug, Default)]
pub(crate) struct Numbers {
    /// The numbers that are refused or passed on, by user id and the `name_key` of the number.
    not_given: HashMap<(String, String), Grant>,
    /// The people who lose numbers to others, each with the `name_key` of those numbers.
    taken: BTreeMap<PersonId, BTreeSet<String>>,
    /// The user ids of the people in `taken`.
    /// They are written first, in one transaction, so that two people never have the same number.
    pub(crate) giving_up: HashSet<String>,
}

impl Numbers {
    pub(crate) fn of<'r>(
        run: &TablesContext,
        rows: impl Iterator<Item = (&'r String, &'r Row)>,
    ) -> Self {
        let claims: BTreeMap<&str, Claim> =
            rows.map(|(user, row)| (user.as_str(), claim(run, row.clone()))).collect();
        let wanted: BTreeSet<&String> = claims.values().flat_map(|it| &it.numbers).collect();
        let mut numbers = Self::default();
        wanted.into_iter().for_each(|number| numbers.settle(run, &claims, number));
        numbers
    }

    fn settle(&mut self, run: &TablesContext, claims: &BTreeMap<&str, Claim>, number: &String) {
        let has_left = |user: &str| {
            let stored = || run.staff.with_user_id(user).is_some_and(|it| run.staff.has_left(it));
            claims.get(user).and_then(|it| it.has_left).unwrap_or_else(stored)
        };
        let holders = run.staff.with_key(number);
        let holds = |user: &str| holders.iter().any(|it| it.reference.as_deref() == Some(user));
        let all = claims.iter().filter(|(_, it)| it.numbers.contains(number));
        let mut claimants: Vec<&str> = all.map(|(user, _)| *user).collect();
        claimants.sort_by_key(|user| (has_left(user), !holds(user)));
        let Some((&first, rest)) = claimants.split_first() else { return };
        let is_gone =
            |it: &Person| it.reference.as_deref().map_or(run.staff.has_left(it), has_left);
        let lets_go = |person: &Person| {
            let own = person.reference.as_deref().and_then(|user| claims.get(user));
            let says_other = own.is_some_and(|own| own.has_column && !own.numbers.contains(number));
            is_gone(person) || (says_other && has_number(person, number))
        };
        let others = || holders.iter().filter(|it| it.reference.as_deref() != Some(first));
        let is_contested = rest.iter().any(|user| !has_left(user));
        let is_widening = run.sender.as_ref().is_some_and(|it| !it.manages_people)
            && first == run.context.caller.actor.id;
        let is_given =
            holds(first) || (!is_contested && others().all(|it| lets_go(it) && !is_widening));
        for user in &claimants {
            if *user != first || !is_given {
                let grant = if has_left(user) { Grant::PassedOn } else { Grant::Refused };
                self.not_given.insert(((*user).to_owned(), number.clone()), grant);
            }
        }
        for holder in others().filter(|it| is_given && has_number(it, number) && lets_go(it)) {
            self.taken.entry(holder.id).or_default().insert(number.clone());
            self.giving_up.extend(holder.reference.clone());
        }
    }

    pub(super) fn grant(&self, user: &str, number: &str) -> Grant {
        self.not_given.get(&(user.to_owned(), name_key(number))).copied().unwrap_or(Grant::Given)
    }

    pub(super) fn loses_number(&self, person: PersonId) -> bool {
        self.taken.contains_key(&person)
    }

    pub(crate) fn losers(&self) -> Vec<PersonId> {
        self.taken.keys().copied().collect()
    }

    /// Removes the numbers that have gone to other people, and returns whether there was one.
    pub(crate) fn take_from(&self, person: &mut Person) -> bool {
        let (taken, before) = (self.taken.get(&person.id), person.external_refs.len());
        person.external_refs.retain(|external| {
            external.system != REGISTER
                || taken.is_none_or(|keys| !keys.contains(&name_key(&external.id)))
        });
        person.external_refs.len() < before
    }
}

/// The numbers in a row. A worker can have several, for example from an agency and from the council.
pub(super) fn in_row(row: &mut Row) -> Vec<String> {
    let cell = row.text(REGISTRATION, 200).unwrap_or_default();
    let numbers = cell.split(';').map(str::trim).filter(|it| !it.is_empty());
    numbers.unique_by(|it| name_key(it)).map(str::to_owned).collect()
}

fn has_number(person: &Person, number: &str) -> bool {
    person.external_refs.iter().any(|it| it.system == REGISTER && name_key(&it.id) == number)
}

fn claim(run: &TablesContext, mut row: Row) -> Claim {
    Claim {
        numbers: in_row(&mut row).iter().map(|it| name_key(it)).collect(),
        has_column: row.has_column(REGISTRATION),
        has_left: row.has_column(LEFT).then(|| row.day(LEFT).is_some_and(|last| last <= run.today)),
    }
}
