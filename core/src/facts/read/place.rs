//! Tracks where the fact reader is in the JSON of a question, for the pointer in an error, and which members a record may have
//! there.

use std::collections::BTreeMap;

use crate::code::FactName;
use crate::facts::FactType;

/// The position of a value; it is only written as a pointer if there is an error.
#[derive(Clone, Copy)]
pub(super) enum JsonPosition<'a> {
    /// A fact, by its name in JSON.
    Fact(&'a str),
    /// A member of a record.
    Member(&'a JsonPosition<'a>, &'a str),
    /// An entry of a list.
    Entry(&'a JsonPosition<'a>, usize),
}

impl JsonPosition<'_> {
    /// The JSON pointer (RFC 6901).
    pub(super) fn pointer(&self) -> String {
        let escaped = |name: &str| name.replace('~', "~0").replace('/', "~1");
        match self {
            Self::Fact(name) => format!("/{}", escaped(name)),
            Self::Member(of, name) => format!("{}/{}", of.pointer(), escaped(name)),
            Self::Entry(of, index) => format!("{}/{index}", of.pointer()),
        }
    }
}

/// The members that a record may have: those of its type, and the key of an entry.
#[derive(Clone, Copy)]
pub(super) struct Members<'a> {
    pub(super) named: &'a BTreeMap<FactName, FactType>,
    pub(super) key: Option<(&'a FactName, &'a FactType)>,
}

impl<'a> Members<'a> {
    /// The member with that name. If the name is a code, such as that of a question on a form, it may also be written
    /// as that code.
    pub(super) fn get(&self, wire: &str) -> Option<(&'a FactName, &'a FactType)> {
        self.key
            .into_iter()
            .chain(self.named)
            .find(|(name, _)| **name == *wire || name.is_camel(wire))
    }

    /// The member of that documented name.
    pub(super) fn named(&self, name: &FactName) -> Option<(&'a FactName, &'a FactType)> {
        self.key.into_iter().chain(self.named).find(|(own, _)| *own == name)
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &'a FactName> + use<'a> {
        self.key.into_iter().chain(self.named).map(|(name, _)| name)
    }
}
