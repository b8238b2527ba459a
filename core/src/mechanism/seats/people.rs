//! Assigns people to seats: each person fills one seat, and each seat counts one person.

use std::collections::BTreeSet;

use crate::code::Code;
use crate::facts::FactValue;

/// The people present, each with the seats that they could fill.
#[derive(Debug, Default)]
pub(super) struct People<'a>(Vec<Person<'a>>);

#[derive(Debug)]
struct Person<'a> {
    name: Option<String>,
    seats: BTreeSet<&'a Code>,
}

impl<'a> People<'a> {
    /// Adds an entry of the attendance. Entries with the same name are one person; an entry without a name is a
    /// separate person.
    pub(super) fn add(&mut self, entry: &FactValue, seats: impl IntoIterator<Item = &'a Code>) {
        let name = person_named(entry);
        let known = self.0.iter_mut().find(|person| name.is_some() && person.name == name);
        match known {
            Some(person) => person.seats.extend(seats),
            None => self.0.push(Person { name, seats: seats.into_iter().collect() }),
        }
    }

    /// The seats that these people fill: as many as possible. If there is a choice, seats earlier in the order are
    /// filled first.
    pub(super) fn filled(&self, order: impl IntoIterator<Item = &'a Code>) -> BTreeSet<&'a Code> {
        let mut places: Vec<Option<&'a Code>> = vec![None; self.0.len()];
        for seat in order {
            // A filled seat stays filled: its person only moves to another seat if a colleague takes over.
            if !places.contains(&Some(seat)) {
                self.fill(seat, &mut places, &mut BTreeSet::new());
            }
        }
        places.into_iter().flatten().collect()
    }

    /// Finds a person for a seat. If need be, it moves a person whose present seat a colleague can take.
    fn fill(
        &self,
        seat: &'a Code,
        places: &mut [Option<&'a Code>],
        asked: &mut BTreeSet<usize>,
    ) -> bool {
        for (at, person) in self.0.iter().enumerate() {
            if !person.seats.contains(seat) || !asked.insert(at) {
                continue;
            }
            let own = places.get(at).copied().flatten();
            if own.is_none_or(|own| self.fill(own, places, asked)) {
                if let Some(place) = places.get_mut(at) {
                    *place = Some(seat);
                }
                return true;
            }
        }
        false
    }
}

/// The name by which entries of an attendance are recognised as one person.
pub(in crate::mechanism) fn person_named(entry: &FactValue) -> Option<String> {
    let name = match entry.member("name")? {
        FactValue::Text(name) => name.as_str(),
        FactValue::Code(name) => name.as_str(),
        _ => return None,
    };
    let name = name.split_whitespace().collect::<Vec<_>>().join(" ");
    (!name.is_empty()).then(|| name.to_lowercase())
}
