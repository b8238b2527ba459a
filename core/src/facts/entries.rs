//! Answers questions about the entries of a fact from its type: which members they have, and which member dates them. Conditions
//! and derived facts use this to read lists.

use std::collections::BTreeMap;

use super::{Dictionary, FactType, FactValue};
use crate::code::FactName;
use crate::lists::add_new;

/// The member name under which a condition reads a plain entry, that is, one that is not a record.
const ENTRY: &str = "entry";

/// Further member names for a plain entry, each valid only if the entry has that type.
const FORMS: [(&str, FactType); 5] = [
    ("boolean", FactType::Boolean),
    ("code", FactType::Code(None)),
    ("date", FactType::Date),
    ("integer", FactType::Integer),
    ("text", FactType::Text),
];

impl FactType {
    /// The members of its entries; a fact that is not a list counts as one entry. An entry that is a plain value has the
    /// member `entry`, and the same under the name of its type.
    pub fn members(&self) -> BTreeMap<FactName, FactType> {
        members_of(self.of_entries())
    }

    /// Whether its entries can be records with this member.
    pub(crate) fn has_member(&self, name: &str) -> bool {
        match self {
            Self::List(of) => of.has_member(name),
            Self::OneOf(kinds) => kinds.iter().any(|it| it.has_member(name)),
            Self::Record(members) => members.contains_key(name),
            Self::Entries { key, members, .. }
            | Self::Dated { key, members }
            | Self::Keyed { key, members, .. } => *key == *name || members.contains_key(name),
            _ => false,
        }
    }

    /// The types that one of its entries can have.
    pub(crate) fn of_entries(&self) -> Vec<FactType> {
        let record = |key: &FactName, kind: FactType, members: &BTreeMap<FactName, FactType>| {
            let mut all = members.clone();
            all.insert(key.clone(), kind);
            vec![Self::Record(all)]
        };
        match self {
            Self::List(of) => of.of_entries(),
            Self::OneOf(kinds) => kinds.iter().flat_map(Self::of_entries).collect(),
            Self::Entries { key, list, members } => record(key, Self::Code(list.clone()), members),
            Self::Dated { key, members } => record(key, Self::Date, members),
            Self::Keyed { key, kind, members } => record(key, (**kind).clone(), members),
            Self::Tells(_) => Vec::new(),
            single => vec![single.clone()],
        }
    }

    /// The type that accepts each of these.
    pub(crate) fn any_of(kinds: impl IntoIterator<Item = Self>) -> Self {
        let mut all: Vec<Self> = Vec::new();
        for kind in kinds {
            let forms = if let Self::OneOf(forms) = kind { forms } else { vec![kind] };
            add_new(&mut all, forms.into_iter().filter(|form| !matches!(form, Self::Tells(_))));
        }
        match <[Self; 1]>::try_from(all) {
            Ok([one]) => one,
            Err(none) if none.is_empty() => Self::Answer,
            Err(several) => Self::OneOf(several),
        }
    }

    /// Whether a value of this type can be a day or a moment.
    pub(crate) fn may_be_date(&self) -> bool {
        match self {
            Self::Date | Self::DateTime | Self::Month | Self::MonthEnd | Self::Answer => true,
            Self::OneOf(kinds) => kinds.iter().any(Self::may_be_date),
            _ => false,
        }
    }

    /// Whether a plain value of this type can have one of the [`FORMS`].
    fn has_form(&self, form: &Self) -> bool {
        match (self, form) {
            (Self::Answer, _) | (Self::Code(_), Self::Code(_)) => true,
            (_, Self::Date) => self.may_be_date(),
            _ => self == form,
        }
    }

    /// The member with the day of an entry: the key of dated entries, otherwise the only member that is a date.
    pub(crate) fn dating_member(&self) -> Option<&str> {
        match self {
            Self::Dated { key, .. } => Some(key.as_str()),
            Self::List(of) => of.dating_member(),
            Self::OneOf(kinds) => kinds.iter().find_map(Self::dating_member),
            Self::Record(members) | Self::Entries { members, .. } | Self::Keyed { members, .. } => {
                let mut dates = members.iter().filter(|(_, kind)| kind.may_be_date());
                dates.next().filter(|_| dates.next().is_none()).map(|(name, _)| name.as_str())
            }
            plain => plain.may_be_date().then_some(ENTRY),
        }
    }
}

fn members_of(entries: Vec<FactType>) -> BTreeMap<FactName, FactType> {
    let mut all: BTreeMap<FactName, Vec<FactType>> = BTreeMap::new();
    for entry in entries {
        let members = match entry {
            FactType::Record(members) => members,
            plain => {
                let forms = FORMS.iter().filter(|(_, form)| plain.has_form(form));
                let named = forms.cloned().chain([(ENTRY, plain.clone())]);
                named.filter_map(|(name, kind)| Some((FactName::new(name).ok()?, kind))).collect()
            }
        };
        for (name, kind) in members {
            all.entry(name).or_default().push(kind);
        }
    }
    all.into_iter().map(|(name, kinds)| (name, FactType::any_of(kinds))).collect()
}

impl Dictionary {
    /// The members of the entries of these lists.
    pub fn members(&self, lists: &[FactName]) -> BTreeMap<FactName, FactType> {
        let facts = lists.iter().filter_map(|name| self.get(name.as_str()));
        members_of(facts.flat_map(|fact| fact.kind.of_entries()).collect())
    }
}

impl FactValue {
    /// A member of a list entry. A plain entry is itself the value of `entry`, and of the member named after its type.
    pub(crate) fn entry_member(&self, name: &str) -> Option<&Self> {
        let form = match self {
            Self::Record(members) => return members.get(name),
            Self::Boolean(_) => "boolean",
            Self::Code(_) => "code",
            Self::Date(_) | Self::DateTime(_) => "date",
            Self::Integer(_) => "integer",
            Self::Text(_) => "text",
            Self::None | Self::Time(_) | Self::List(_) => ENTRY,
        };
        (name == ENTRY || name == form).then_some(self)
    }

    /// The entries of a list, or the value itself if it is not a list.
    pub(crate) fn as_entries(&self) -> &[Self] {
        match self {
            Self::List(items) => items,
            Self::None => &[],
            single => std::slice::from_ref(single),
        }
    }
}
