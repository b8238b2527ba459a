//! Works out which values and codes a fact can have from its type, so that the checks can find a rule that uses a fact wrongly.

use super::Checker;
use crate::code::{Code, FactName};
use crate::condition::Literal;
use crate::derived::{Case, Choice};
use crate::facts::FactType;

/// What a key of a rule needs from a fact.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Need {
    Day,
    /// A day, or a yes without a day.
    DayOrYes,
    /// Days, or a yes without a day.
    DaysOrYes,
    /// A day, or a list or record with days.
    Days,
    Time,
    /// A number, or a list, which is counted.
    Size,
    Number,
    Yes,
    Code,
    /// A code, or a list or record with codes.
    Codes,
    Text,
    /// A list or a record.
    Entries,
}

/// The code lists that a fact's name implies if its type names none. A name that starts with `_` matches the end of a name.
const IMPLIED: [(&str, &[&str]); 7] = [
    ("_by", &["roles", "panels_and_meetings"]),
    ("_role", &["roles"]),
    ("_chair", &["roles"]),
    ("exception_threshold_source", &["terms"]),
    ("forum", &["panels_and_meetings", "roles"]),
    ("gateway_outcome", &["outcomes"]),
    ("legal_status", &["legal_statuses", "orders"]),
];

/// A fact, or a member of an entry, with the forms that it can have.
#[derive(Debug, Clone)]
pub(super) struct TypedFact<'a> {
    pub name: &'a str,
    /// The types that it can have, with each `one_of` flattened.
    forms: Vec<&'a FactType>,
    /// The list of the code, if this is the key of a list of entries.
    key_of: Option<&'a Option<Code>>,
}

/// The codes that something can have.
#[derive(Debug, Default)]
pub(super) struct Codes<'a> {
    pub lists: Vec<&'a str>,
    /// Members of a record of answers by code, and the fixed codes of a derived fact.
    pub names: Vec<&'a str>,
    /// Whether it also accepts codes that are in no list.
    pub is_open: bool,
}

impl Need {
    fn noun(self) -> &'static str {
        match self {
            Self::Day | Self::DayOrYes | Self::Days | Self::DaysOrYes => "a date",
            Self::Time => "a time of day",
            Self::Size | Self::Number => "a number",
            Self::Yes => "yes or no",
            Self::Code | Self::Codes => "a code",
            Self::Text => "a text",
            Self::Entries => "a list",
        }
    }

    fn is_met_by(self, kind: &FactType) -> bool {
        use FactType as T;
        let is_within = |need: Self| parts(kind).into_iter().any(|(_, it)| need.is_met_by(it));
        match (self, kind) {
            (_, T::OneOf(kinds)) => kinds.iter().any(|kind| self.is_met_by(kind)),
            (Self::DaysOrYes, _) => Self::Days.is_met_by(kind) || Self::Yes.is_met_by(kind),
            (_, T::Answer)
            | (
                Self::Day | Self::DayOrYes | Self::Days,
                T::Date | T::DateTime | T::Month | T::MonthEnd,
            )
            | (Self::DayOrYes | Self::Yes, T::Boolean)
            | (Self::Time, T::Time | T::DateTime)
            | (Self::Size | Self::Number, T::Integer)
            | (Self::Code | Self::Codes, T::Code(_) | T::Text)
            | (Self::Text, T::Text)
            | (Self::Days, T::Dated { .. })
            | (Self::Codes, T::Entries { .. } | T::Record(_))
            | (Self::Entries, T::Record(_)) => true,
            (Self::Size | Self::Entries, _) => kind.is_list(),
            (Self::Days | Self::Codes, _) => is_within(self),
            _ => false,
        }
    }
}

/// The types directly inside a type, with the names of the members.
pub(super) fn parts(kind: &FactType) -> Vec<(Option<&FactName>, &FactType)> {
    let (key, members) = match kind {
        FactType::List(of) => return vec![(None, of)],
        FactType::OneOf(kinds) => return kinds.iter().map(|kind| (None, kind)).collect(),
        FactType::Dated { key, members } => (Some((Some(key), &FactType::Date)), members),
        FactType::Keyed { key, kind, members } => (Some((Some(key), &**kind)), members),
        FactType::Entries { members, .. } | FactType::Record(members) => (None, members),
        _ => return Vec::new(),
    };
    key.into_iter().chain(members.iter().map(|(name, kind)| (Some(name), kind))).collect()
}

fn forms(kind: &FactType) -> Vec<&FactType> {
    match kind {
        FactType::OneOf(kinds) => kinds.iter().flat_map(forms).collect(),
        _ => vec![kind],
    }
}

impl<'a> TypedFact<'a> {
    pub fn new(name: &'a str, kind: &'a FactType) -> Self {
        Self { name, forms: forms(kind), key_of: None }
    }

    /// Adds the types from another definition of the same member.
    pub fn or(mut self, other: Self) -> Self {
        self.forms.extend(other.forms);
        self.key_of = self.key_of.or(other.key_of);
        self
    }

    pub fn can_be(&self, need: Need) -> bool {
        self.forms.iter().any(|kind| need.is_met_by(kind))
    }

    /// The members of its entries.
    pub fn members(&self) -> Vec<Self> {
        let mut members: Vec<Self> = Vec::new();
        for kind in &self.forms {
            if let FactType::Entries { key, list, .. } = kind {
                let key_of = Some(list);
                members.push(Self { key_of, ..Self::new(key.as_str(), &FactType::Code(None)) });
            }
            for (name, part) in parts(kind) {
                match name {
                    Some(name) => members.push(Self::new(name.as_str(), part)),
                    None => members.extend(Self::new(self.name, part).members()),
                }
            }
        }
        members
    }

    /// The type of a plain entry (not a record), if `name` is `entry` or the name of that type.
    fn plain_entry(&self, name: &'a str) -> Option<Self> {
        let need = match name {
            "entry" => None,
            "boolean" => Some(Need::Yes),
            "code" => Some(Need::Code),
            "date" => Some(Need::Day),
            "integer" => Some(Need::Number),
            "text" => Some(Need::Text),
            _ => return None,
        };
        let of = |kind: &&'a FactType| {
            if let FactType::List(of) = kind { forms(of) } else { vec![*kind] }
        };
        let is_plain = |kind: &&FactType| !kind.is_list() && !matches!(kind, FactType::Record(_));
        let forms: Vec<_> = self
            .forms
            .iter()
            .flat_map(of)
            .filter(is_plain)
            .filter(|kind| need.is_none_or(|it| it.is_met_by(kind)))
            .collect();
        (!forms.is_empty()).then_some(Self { name, forms, key_of: None })
    }

    fn noun(&self) -> &'static str {
        match self.forms.first() {
            Some(FactType::Date | FactType::DateTime) => "a date",
            Some(FactType::Month | FactType::MonthEnd) => "a month",
            Some(FactType::Time) => "a time of day",
            Some(FactType::Boolean) => "yes or no",
            Some(FactType::Integer) => "a number",
            Some(FactType::Text) => "a text",
            Some(FactType::Code(_)) => "a code",
            Some(kind) if kind.is_list() => "a list",
            _ => "a record",
        }
    }

    /// Advice on how a condition can test a fact of this type.
    pub fn advice(&self) -> &'static str {
        match self.noun() {
            "a date" | "a month" => {
                "Use before or after with a day such as 2026-03-31, or recorded."
            }
            "yes or no" => "Use is: true or is: false.",
            "a number" => "Use at_least, at_most or is with a whole number.",
            "a code" | "a text" => "Use is with a code, or with a list of codes.",
            "a list" => "Use has, or at_least for the number of its entries.",
            _ => "Use recorded.",
        }
    }

    /// What it is, such as "age is a number".
    pub fn described(&self) -> String {
        format!("{} is {}", self.name, self.noun())
    }
}

impl<'a> Checker<'a> {
    /// A fact, or a member of the current list entry, with its types; `None` if it is neither, which is a fatal mistake.
    pub(super) fn typed(&self, name: &'a str) -> Option<TypedFact<'a>> {
        self.of_lists(self.each, name).into_iter().chain(self.defined(name)).reduce(TypedFact::or)
    }

    /// A member of the entries of these lists.
    pub(super) fn of_lists(&self, lists: &'a [FactName], name: &'a str) -> Option<TypedFact<'a>> {
        let lists = lists.iter().filter_map(|list| self.defined(list.as_str()));
        let members =
            lists.flat_map(|list| list.members().into_iter().chain(list.plain_entry(name)));
        members.filter(|member| member.name == name).reduce(TypedFact::or)
    }

    fn defined(&self, name: &'a str) -> Option<TypedFact<'a>> {
        if name == "as_of" {
            return Some(TypedFact::new(name, &FactType::Date));
        }
        let mut typed = TypedFact::new(name, &self.dictionary.get(name)?.kind);
        let older = self.dictionary.older_forms(name).into_iter().flat_map(|it| &it.types);
        // Only a yes or no reaches the rules in its older form. Other older forms are translated first.
        typed.forms.extend(older.flat_map(forms).filter(|kind| **kind == FactType::Boolean));
        Some(typed)
    }

    /// Each fact must be able to give what `key` needs.
    pub(super) fn needs(
        &mut self,
        key: &str,
        need: Need,
        facts: impl IntoIterator<Item = &'a FactName>,
    ) {
        for name in facts {
            if let Some(fact) = self.typed(name.as_str()) {
                self.must_be(key, need, &fact);
            }
        }
    }

    /// Checks that the fact has the type that `key` needs, and returns whether it has.
    pub(super) fn must_be(&mut self, key: &str, need: Need, fact: &TypedFact<'a>) -> bool {
        if fact.can_be(need) {
            return true;
        }
        let fitting = self.dictionary.iter().filter(|(_, it)| need.is_met_by(&it.kind));
        let fitting: Vec<&str> = fitting.map(|(name, _)| name.as_str()).collect();
        let advice = match self.closest(fact.name, &fitting) {
            Some(meant) => format!("Did you mean {meant}?"),
            None => "Name another fact, or define one under facts.".to_owned(),
        };
        let text = format!("{}, but {key} needs {}. {advice}", fact.described(), need.noun());
        self.about(fact.name, text);
        false
    }

    /// The codes of a fact, or of the entries of a list.
    pub(super) fn codes_of(&self, fact: &TypedFact<'a>) -> Codes<'a> {
        let mut codes = Codes::default();
        let list = |list: &'a Option<Code>| list.as_ref().map(Code::as_str);
        codes.lists.extend(fact.key_of.and_then(list));
        for kind in &fact.forms {
            match kind {
                FactType::Code(Some(list)) | FactType::Entries { list: Some(list), .. } => {
                    codes.lists.push(list.as_str());
                }
                FactType::Code(None) if fact.key_of.is_some_and(Option::is_some) => {}
                FactType::Code(None) if self.rulebook.derived.contains_key(fact.name) => {
                    codes.add(self.chosen(fact.name));
                }
                FactType::Code(None) => {
                    codes.lists.extend(self.implied(fact.name));
                    codes.is_open = true;
                }
                FactType::Record(members) => {
                    codes.names.extend(members.keys().map(FactName::as_str));
                }
                FactType::List(of) if !matches!(**of, FactType::Record(_)) => {
                    codes.add(self.codes_of(&TypedFact::new(fact.name, of)));
                }
                FactType::Keyed { key, kind, .. } => {
                    codes.add(self.codes_of(&TypedFact::new(key.as_str(), kind)))
                }
                FactType::Entries { .. } | FactType::Answer | FactType::Text => {
                    codes.is_open = true;
                }
                _ => {}
            }
        }
        codes
    }

    /// The codes of a list with those of the members of its entries. Any of them is found by `contains`.
    pub(super) fn codes_within(&self, fact: &TypedFact<'a>) -> Codes<'a> {
        let mut codes = self.codes_of(fact);
        let is_free = codes.is_open && codes.lists.is_empty();
        let has_key = !codes.lists.is_empty();
        for member in fact.members().iter().filter(|it| !is_free && it.can_be(Need::Code)) {
            let of_member = self.codes_of(member);
            // If the entries have no key, a member that accepts any code could hold this code.
            let is_any = |kind: &&FactType| matches!(kind, FactType::Code(None) | FactType::Answer);
            if !has_key && of_member.lists.is_empty() && member.forms.iter().any(is_any) {
                return Codes { lists: Vec::new(), is_open: true, ..codes };
            }
            codes.lists.extend(of_member.lists);
        }
        codes
    }

    /// The fixed codes that a derived fact can have. The set is open if the fact can also take a code from another fact.
    fn chosen(&self, name: &str) -> Codes<'a> {
        let choices = self.rulebook.derived.get(name).and_then(|it| it.first_of.as_ref());
        let mut codes = Codes { is_open: choices.is_none(), ..Codes::default() };
        for choice in choices.into_iter().flatten() {
            match choice {
                Choice::Case(Case { value: Some(Literal::Code(code)), .. }) => {
                    codes.names.push(code.as_str())
                }
                Choice::Case(Case { fact: None, .. }) => {}
                _ => codes.is_open = true,
            }
        }
        codes
    }

    /// The lists of a code whose type names none: those of the shared fact of this name, or those that the name implies.
    fn implied(&self, name: &str) -> Vec<&'a str> {
        if let Some(shared) = self.dictionary.vocabulary().facts().get(name) {
            let kind = if let FactType::List(of) = &shared.kind { of } else { &shared.kind };
            if let FactType::Code(Some(list)) = kind {
                return vec![list.as_str()];
            }
        }
        let fits = |known: &str| name == known || (known.starts_with('_') && name.ends_with(known));
        IMPLIED.iter().filter(|(known, _)| fits(known)).flat_map(|(_, it)| *it).copied().collect()
    }

    /// The word must be one of these codes of the fact `name`.
    pub(super) fn code(&mut self, word: &str, name: &str, codes: &Codes<'a>) {
        let lists = self.dictionary.vocabulary().lists();
        if codes.lists.iter().any(|list| !lists.contains_key(*list)) {
            // The list does not exist, and that mistake is reported elsewhere.
        } else if !codes.lists.is_empty() {
            self.in_lists(word, &codes.lists, &codes.names);
        } else if codes.is_open {
            self.not_misspelt(word, &codes.names);
        } else {
            self.among(word, &format!("a value of {name}"), &codes.names, "");
        }
    }

    /// Each word must be a code that the fact has or contains.
    pub(super) fn codes_in(
        &mut self,
        key: &str,
        fact: &'a FactName,
        words: impl IntoIterator<Item: AsRef<str>>,
    ) {
        let typed = self.typed(fact.as_str()).filter(|it| self.must_be(key, Need::Codes, it));
        let Some(codes) = typed.map(|it| self.codes_within(&it)) else { return };
        for word in words {
            self.code(word.as_ref(), fact.as_str(), &codes);
        }
    }

    /// Reports a code that a fact cannot have.
    pub fn not_of_fact(&mut self, fact: &FactName, code: &Code) {
        let known = self.dictionary.get(fact.as_str());
        let codes = known.map(|it| self.codes_of(&TypedFact::new(fact.as_str(), &it.kind)));
        let Codes { lists, mut names, .. } = codes.unwrap_or_default();
        names.extend(lists.iter().flat_map(|list| self.codes(list)));
        self.unknown(code, &format!("a value of {fact}"), &names, "");
    }
}

impl Codes<'_> {
    pub fn add(&mut self, other: Self) {
        self.lists.extend(other.lists);
        self.names.extend(other.names);
        self.is_open |= other.is_open;
    }
}
