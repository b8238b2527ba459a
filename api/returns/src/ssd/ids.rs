//! Links the two ids that `ssd_person` has for a child, and chooses the one that the council uses as its reference.
//!
//! In some extracts `pers_person_id` is a key of the data warehouse, while the returns and `ssd_permanence` have
//! `pers_legacy_id`. Both are numbers, so one child's key can be another child's reference. The choice is therefore
//! made once for the whole import, by the dates of birth of the children who are known from elsewhere.

use std::collections::HashMap;

use itertools::Itertools as _;

use crate::cells::{is_reference, reference_key};
use crate::dates::{Order, Written};
use crate::spool::hash;

#[derive(Debug, Default)]
pub(crate) struct Ids {
    /// Dates of birth from cases and other sources, by the hash of the reference.
    known: HashMap<u64, Written>,
    /// The legacy id and the date of birth, by the key of the person id.
    people: HashMap<String, (String, Written)>,
    /// The person id by the key of the legacy id; `None` if several people share it, as they do a placeholder.
    owners: HashMap<String, Option<String>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Id {
    Person,
    Legacy,
}

impl Ids {
    pub(crate) fn add_known(&mut self, reference: &str, born: Written) {
        let known = self.known.entry(hash(&reference_key(reference))).or_insert(born);
        if days(born).next().is_some() {
            *known = born;
        }
    }

    pub(crate) fn add_person(&mut self, id: &str, legacy: &str, born: Written) {
        self.people.insert(reference_key(id), (legacy.to_owned(), born));
        if is_reference(legacy) {
            let owner =
                self.owners.entry(reference_key(legacy)).or_insert_with(|| Some(id.to_owned()));
            owner.take_if(|owner| reference_key(owner) != reference_key(id));
        }
    }

    /// The id that more known children have as their reference; `None` if the ids differ and no child is known by either.
    pub(crate) fn used_as_reference(&self) -> Option<Id> {
        // Children with the same date of birth decide; those without one only break a tie.
        let (mut by_person, mut by_legacy) = ((0_u32, 0_u32), (0, 0));
        let mut differ = false;
        for (id, (legacy, born)) in &self.people {
            let legacy =
                if self.owner(legacy).is_some() { reference_key(legacy) } else { id.clone() };
            differ |= legacy != *id;
            for (key, (same, undated)) in [(id, &mut by_person), (&legacy, &mut by_legacy)] {
                let Some(known) = self.known.get(&hash(key)) else { continue };
                *same += u32::from(days(*known).any(|day| days(*born).any(|other| other == day)));
                *undated += u32::from(days(*known).next().is_none());
            }
        }
        if by_legacy > by_person {
            return Some(Id::Legacy);
        }
        (!differ || by_person > (0, 0)).then_some(Id::Person)
    }

    /// The id that a column holds, if the values that can be only one of the two agree.
    pub(crate) fn used_in<'a>(&self, values: impl Iterator<Item = &'a str>) -> Option<Id> {
        let mut shown =
            values.filter_map(|value| match (self.is_person(value), self.owner(value)) {
                (true, None) => Some(Id::Person),
                (false, Some(_)) => Some(Id::Legacy),
                _ => None,
            });
        shown.all_equal_value().ok()
    }

    pub(crate) fn is_person(&self, id: &str) -> bool {
        self.people.contains_key(&reference_key(id))
    }

    /// The person id of the only person with this legacy id.
    pub(crate) fn owner(&self, legacy: &str) -> Option<&str> {
        self.owners.get(&reference_key(legacy))?.as_deref()
    }

    /// The legacy id of a person. A person without one keeps the person id, unless that may be another child's reference.
    pub(crate) fn legacy<'a>(&'a self, id: &'a str) -> Option<&'a str> {
        let (legacy, _) = self.people.get(&reference_key(id))?;
        match self.owner(legacy) {
            Some(_) => Some(legacy),
            None => self.owner(id).is_none().then_some(id),
        }
    }
}

/// The days that a cell can mean; the date order of its file is not known yet.
fn days(written: Written) -> impl Iterator<Item = chrono::NaiveDate> {
    [Order::DayFirst, Order::MonthFirst].into_iter().filter_map(move |order| written.day(order))
}
