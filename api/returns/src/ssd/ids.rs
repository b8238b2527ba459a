//! Links the two ids that `ssd_person` has for a child, and chooses the one that the council uses as its reference.
//!
//! In some extracts `pers_person_id` is a key of the data warehouse, while the returns and `ssd_permanence` have
//! `pers_legacy_id`. Both are numbers, so one child's key can be another child's reference. The choice is therefore
//! made once for the whole import, by the dates of birth of the children who are known from elsewhere. A council without
//! cases gets the legacy id, because that is the number that staff know.

use std::collections::{HashMap, HashSet};

use itertools::Itertools as _;

use crate::cells::{is_reference, reference_key};
use crate::dates::{DateCell, Order};
use crate::refresh::is_unusual;
use crate::spool::hash;

/// The column in which a row of `ssd_person` keeps its person id, whichever id is the reference.
pub(crate) const PERSON_ID: &str = "PERS_PERSON_ID";
/// An import with more children is refused.
const MAX_IN_CARE: usize = 500_000;

#[derive(Debug, Default)]
pub(crate) struct Ids {
    /// Dates of birth from cases and other sources, by the hash of the reference.
    known: HashMap<u64, DateCell>,
    /// The legacy id and the date of birth, by the key of the person id.
    people: HashMap<String, (String, DateCell)>,
    /// The person id by the key of the legacy id; `None` if several people share it, as they do a placeholder.
    owners: HashMap<String, Option<String>>,
    /// Hashes of the person ids that have an episode.
    in_care: HashSet<u64>,
}

/// What a council's cases show about its references, if an extract has none of their children.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Cases {
    None,
    WithLegacyIds,
    Other,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Id {
    Person,
    Legacy,
}

impl Ids {
    pub(crate) fn add_known(&mut self, reference: &str, born: DateCell) {
        let known = self.known.entry(hash(&reference_key(reference))).or_insert(born);
        if days(born).next().is_some() {
            *known = born;
        }
    }

    pub(crate) fn add_person(&mut self, id: &str, legacy: &str, born: DateCell) {
        self.people.insert(reference_key(id), (legacy.to_owned(), born));
        if super::filled(legacy).is_some_and(is_reference) {
            let owner =
                self.owners.entry(reference_key(legacy)).or_insert_with(|| Some(id.to_owned()));
            owner.take_if(|owner| reference_key(owner) != reference_key(id));
        }
    }

    pub(crate) fn add_in_care(&mut self, id: &str) {
        if self.in_care.len() < MAX_IN_CARE {
            self.in_care.insert(hash(&reference_key(id)));
        }
    }

    /// The number of children with an episode.
    pub(crate) fn in_care(&self) -> usize {
        self.in_care.len()
    }

    /// The id that more known children have as their reference; `None` if the ids differ and nothing shows which to use.
    pub(crate) fn used_as_reference(&self, cases: Cases) -> Option<Id> {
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
        match cases {
            _ if !differ || by_person > (0, 0) => Some(Id::Person),
            Cases::None => self.have_legacy_ids().then_some(Id::Legacy),
            Cases::WithLegacyIds => Some(Id::Legacy),
            Cases::Other => None,
        }
    }

    /// Whether nearly all children in care have a legacy id, and the others can keep their person id. In some systems only
    /// those from an earlier system have one.
    fn have_legacy_ids(&self) -> bool {
        let is_in_care = |id: &String| self.in_care.contains(&hash(id));
        let has_one = |(id, (legacy, _)): &(&String, &(String, DateCell))| {
            is_in_care(id) && self.owner(legacy).is_some()
        };
        let having = self.people.iter().filter(has_one).count();
        let is_taken = |id: &String| self.owner(id).is_some() && self.legacy(id).is_none();
        having > 0
            && !is_unusual(self.in_care().saturating_sub(having), self.in_care())
            && !self.owners.keys().any(|id| is_in_care(id) && is_taken(id))
    }

    /// Whether a child whom `ssd_person` lacks can have this person id as the reference: no case can have their legacy id, or
    /// one was created in this way, without a date of birth.
    pub(crate) fn is_free(&self, id: &str, cases: Cases) -> bool {
        let known = self.known.get(&hash(&reference_key(id)));
        self.owner(id).is_none()
            && known.map_or(cases == Cases::None, |born| days(*born).next().is_none())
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
fn days(written: DateCell) -> impl Iterator<Item = chrono::NaiveDate> {
    [Order::DayFirst, Order::MonthFirst].into_iter().filter_map(move |order| written.day(order))
}
