//! The subject of a test: a fact of the question, or a field of the current list entry.

use std::collections::BTreeSet;

use crate::code::FactName;
use crate::facts::FactValue;
use crate::mechanism::Context;

#[derive(Clone, Copy)]
pub(super) struct Subject<'c, 'a> {
    pub(super) name: &'c FactName,
    pub(super) context: &'c Context<'a>,
    /// For a member, the list and its entry.
    entry: Option<(&'a FactName, &'a FactValue)>,
}

impl<'c, 'a> Subject<'c, 'a> {
    pub(super) fn fact(name: &'c FactName, context: &'c Context<'a>) -> Self {
        Self { name, context, entry: None }
    }

    /// A member of the current list entry or, outside a list, the fact of the same name.
    pub(super) fn member(name: &'c FactName, context: &'c Context<'a>) -> Self {
        Self { name, context, entry: context.entry() }
    }

    pub(super) fn is_today(self) -> bool {
        self.entry.is_none() && *self.name == "as_of"
    }

    /// The value as of the day in question.
    pub(super) fn value(self) -> Option<&'a FactValue> {
        let has_come = |day| day <= self.context.as_of();
        match self.entry {
            Some(_) => self.compared().filter(|value| value.as_date().is_none_or(has_come)),
            None => self.context.value(self.name),
        }
    }

    /// The value for a comparison of dates. Unlike [`Self::value`], it includes a member that is dated after the day in question.
    pub(super) fn compared(self) -> Option<&'a FactValue> {
        match self.entry {
            Some((_, entry)) => entry.entry_member(self.name.as_str()),
            None => self.context.value(self.name),
        }
    }

    pub(super) fn is_absent(self) -> bool {
        match self.entry {
            Some(_) => self.compared().is_none(),
            None => self.context.is_absent(self.name),
        }
    }

    pub(super) fn is_unknown(self) -> bool {
        !self.is_today() && self.is_absent()
    }

    pub(super) fn entries(self) -> Vec<&'a FactValue> {
        match self.entry {
            Some(_) => self.context.existing(self.value(), || false),
            None => self.context.entries(self.name),
        }
    }

    /// The least and the greatest possible value of a derived count, or length of a derived list, if it is not known exactly.
    pub(super) fn range(self) -> Option<(i64, i64)> {
        self.context.facts().doubt(self.name.as_str()).filter(|_| self.entry.is_none())?.range
    }

    /// The least and the greatest possible value of any number, or length of any list.
    pub(super) fn span(self) -> Option<(i64, i64)> {
        self.range().or_else(|| {
            let size = match self.value()? {
                FactValue::Integer(number) => *number,
                FactValue::List(_) => i64::try_from(self.entries().len()).ok()?,
                _ => return None,
            };
            Some((size, if self.lacks_earlier() { i64::MAX } else { size }))
        })
    }

    /// Whether it is a list that the server works out, and that may lack earlier entries.
    fn lacks_earlier(self) -> bool {
        self.entry.is_none()
            && self.context.policy().dictionary().wants(self.name.as_str())
            && self.context.date(&crate::derived::known_from(self.name)).is_some()
    }

    /// Collects the facts that a user could enter to make the subject known.
    pub(super) fn missing(self, into: &mut BTreeSet<FactName>) {
        if self.is_unknown() || self.range().is_some() || self.lacks_earlier() {
            into.extend(self.context.would_settle(self.entry.map_or(self.name, |(list, _)| list)));
        }
    }
}
