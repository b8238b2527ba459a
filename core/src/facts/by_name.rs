//! A small map from the names of facts to their values, built for the many look-ups that rules make in one question.

use crate::code::FactName;

/// Values in the order of their names.
///
/// A question has a few dozen facts, and its rules make hundreds of look-ups. Scanning a short hash ([`mark`]) of each name is
/// faster than a search that compares the names.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct ByName<T>(Vec<(u32, FactName, T)>);

impl<T> Default for ByName<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> ByName<T> {
    pub(super) fn with_capacity(names: usize) -> Self {
        Self(Vec::with_capacity(names))
    }

    pub(super) fn get(&self, name: &str) -> Option<&T> {
        let wanted = mark(name);
        self.0
            .iter()
            .find(|(mark, own, _)| *mark == wanted && *own == *name)
            .map(|(.., value)| value)
    }

    /// Sets the value of a name, or removes it.
    pub(super) fn set(&mut self, name: FactName, value: Option<T>) {
        let found = match self.0.last() {
            // Facts are mostly inserted in the order of their names, so try the end first.
            Some((_, last, _)) if *last < name => Err(self.0.len()),
            _ => self.0.binary_search_by(|(_, own, _)| own.cmp(&name)),
        };
        let place = match found {
            Ok(place) => {
                self.0.remove(place);
                place
            }
            Err(place) => place,
        };
        if let Some(value) = value {
            self.0.insert(place, (mark(name.as_str()), name, value));
        }
    }

    pub(super) fn retain(&mut self, keep: impl Fn(&FactName, &T) -> bool) {
        self.0.retain(|(_, name, value)| keep(name, value));
    }

    pub(super) fn into_values(self) -> impl Iterator<Item = T> {
        self.0.into_iter().map(|(.., value)| value)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (&FactName, &T)> {
        self.0.iter().map(|(_, name, value)| (name, value))
    }
}

/// A cheap hash of a name, from its length and its first and middle letters.
fn mark(name: &str) -> u32 {
    let letter = |place: usize| name.as_bytes().get(place).copied().unwrap_or_default();
    let [length, ..] = name.len().to_le_bytes();
    u32::from_le_bytes([length, letter(0), letter(name.len() / 2), 0])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_value_of_each_name_is_kept_in_the_order_of_the_names() {
        let mut values = ByName::default();
        let changes = [("to", Some(1)), ("age", Some(2)), ("on", Some(3)), ("to", Some(4))];
        for (name, value) in changes.into_iter().chain([("on", None), ("by", None)]) {
            values.set(FactName::known(name), value);
        }
        let all: Vec<_> = values.iter().map(|(name, value)| (name.as_str(), *value)).collect();
        assert_eq!(all, [("age", 2), ("to", 4)]);
        assert_eq!((values.get("to"), values.get("on")), (Some(&4), None));
    }
}
