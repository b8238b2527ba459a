//! Checks facts that the server has built as typed values against a council's dictionary, which is faster than writing them as
//! JSON and reading them again.

use std::collections::BTreeMap;

use chrono::Datelike as _;
use serde_json::{Map, Value};

use super::place::Members;
use super::{MAX_LIST_ENTRIES, MAX_TEXT_CHARACTERS};
use crate::care::CareValue;
use crate::code::{Code, FactName};
use crate::facts::{Dictionary, FactType, FactValue, Facts};

impl Facts {
    /// Gives each fact the name that a dictionary has for it, and leaves out those that it lacks.
    ///
    /// Returns the facts that have their documented form, and the others as JSON for [`Facts::read_stored`].
    pub fn renamed(self, dictionary: &Dictionary) -> (Self, Map<String, Value>) {
        let own_name = |name: &FactName| {
            let (own, fact) = dictionary.by_name(name.as_str())?;
            (own == name || self.is_absent(own.as_str())).then_some((own, &fact.kind))
        };
        let names: Vec<_> = self.iter().map(|(name, _)| own_name(name)).collect();
        let (mut typed, mut others) = (Self::with_capacity(names.len()), Map::new());
        for (own, value) in names.into_iter().zip(self.0.into_values()) {
            let Some((own, kind)) = own else { continue };
            if dictionary.derived_from(own.as_str()).is_none() && dictionary.fits(&value, kind) {
                typed.insert(own.clone(), value);
            } else {
                others.insert(own.camel(), value.to_json());
            }
        }
        debug_assert_eq!(Self::read_stored(&typed.to_json(), dictionary).as_ref(), Ok(&typed));
        (typed, others)
    }
}

impl Dictionary {
    /// A value from the records as this dictionary names and types it. `None` if it lacks the fact, or if only reading the
    /// value's JSON can tell what it means.
    pub fn typed(&self, name: &str, value: &CareValue) -> Option<(&FactName, FactValue)> {
        let (own, fact) = self.by_name(name)?;
        let fits =
            |it: &FactValue| self.derived_from(own.as_str()).is_none() && self.fits(it, &fact.kind);
        Some((own, value.to_fact().filter(fits)?))
    }

    /// Whether reading the JSON of a value as this type is certain to give the same value.
    fn fits(&self, value: &FactValue, kind: &FactType) -> bool {
        use {FactType as Type, FactValue as Is};
        match (value, kind) {
            (Is::None, _)
            | (Is::Boolean(_), Type::Boolean | Type::Answer)
            | (Is::Integer(_), Type::Integer | Type::Answer) => true,
            (Is::Date(day), Type::Date | Type::Answer) => (0..=9999).contains(&day.year()),
            (Is::Text(text), Type::Text) => text.len() <= MAX_TEXT_CHARACTERS,
            (Is::Code(code), Type::Code(list)) => self.has_code(list.as_ref(), code),
            (Is::Record(_), Type::Record(members)) => self.fits_record(value, members, None),
            (Is::List(items), _) if items.len() > MAX_LIST_ENTRIES => false,
            (Is::List(items), Type::List(of)) => items.iter().all(|it| self.fits(it, of)),
            (Is::List(items), Type::Dated { key, members }) => {
                items.iter().all(|it| self.fits_record(it, members, Some((key, &Type::Date))))
            }
            (Is::List(items), Type::Keyed { key, kind, members }) => {
                items.iter().all(|it| self.fits_record(it, members, Some((key, kind))))
            }
            (Is::List(items), Type::Entries { key, list, members }) => {
                let kind = Type::Code(list.clone());
                let has_key = |it: &FactValue| it.member(key.as_str()).is_some();
                items
                    .iter()
                    .all(|it| has_key(it) && self.fits_record(it, members, Some((key, &kind))))
            }
            (_, Type::OneOf(kinds)) => kinds.first().is_some_and(|it| self.fits(value, it)),
            _ => false,
        }
    }

    fn fits_record(
        &self,
        value: &FactValue,
        named: &BTreeMap<FactName, FactType>,
        key: Option<(&FactName, &FactType)>,
    ) -> bool {
        let FactValue::Record(record) = value else { return false };
        let members = Members { named, key };
        record.iter().all(|(name, it)| members.named(name).is_some_and(|own| self.fits(it, own.1)))
    }

    pub(super) fn has_code(&self, list: Option<&Code>, code: &Code) -> bool {
        let codes = list.and_then(|list| self.vocabulary().list(list));
        codes.is_none_or(|it| it.open || it.codes.contains_key(code))
    }
}
