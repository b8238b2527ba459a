//! The part of the fact reader that accepts a fact or a member under an older name or in an older form, and returns the
//! documented form.

use serde_json::Value;

use super::{FactReader, JsonPosition, Members};
use crate::code::FactName;
use crate::facts::older::translate;
use crate::facts::{FactType, FactValue, OlderForms};

impl<'a> FactReader<'a> {
    /// A fact in its documented form, otherwise in the first older one that fits.
    pub(super) fn fact(
        &mut self,
        at: &JsonPosition<'_>,
        value: &Value,
        kind: &FactType,
        forms: Option<&'a OlderForms>,
    ) -> Option<FactValue> {
        let Some(older) = forms else {
            return self.value(at, value, kind);
        };
        let within = std::mem::replace(&mut self.forms, forms);
        let found = self.documented_or(&older.types, at, value, kind);
        self.forms = within;
        found
    }

    /// The value in the documented type, otherwise in the first of the older ones that fits, translated.
    fn documented_or(
        &mut self,
        older: &[FactType],
        at: &JsonPosition<'_>,
        value: &Value,
        kind: &FactType,
    ) -> Option<FactValue> {
        if older.is_empty() {
            return self.value(at, value, kind);
        }
        let mut attempt = self.attempt();
        let found = attempt.value(at, value, kind);
        if attempt.errors.is_empty() {
            return found;
        }
        let mut closest = Some(attempt.errors);
        for older in older {
            let mut attempt = self.attempt();
            let found = attempt.value(at, value, older);
            if attempt.errors.is_empty() {
                return found.map(|found| translate(found, kind));
            }
            attempt.or_closer(&mut closest);
        }
        self.errors.extend(closest.unwrap_or_default());
        None
    }

    /// The value of a member in its documented type, otherwise in the first older one that fits.
    pub(super) fn member(
        &mut self,
        at: &JsonPosition<'_>,
        value: &Value,
        name: &FactName,
        kind: &FactType,
    ) -> Option<FactValue> {
        match self.forms.and_then(|forms| forms.member_types.get(name)) {
            Some(older) => self.documented_or(older, at, value, kind),
            None => self.value(at, value, kind),
        }
    }

    /// The member that an older name refers to, with the position of that name among the older ones.
    pub(super) fn older_member<'b>(
        &self,
        wire: &str,
        members: Members<'b>,
    ) -> Option<(usize, &'b FactName, &'b FactType)> {
        let has = |name: &FactName| members.named(name).is_some();
        let (documented, place) = self.forms?.member(wire, has)?;
        let (name, kind) = members.named(documented)?;
        Some((place, name, kind))
    }
}
