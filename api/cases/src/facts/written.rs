//! Describes how to write a fact's value in a table that staff fill in and import, and which facts such a table may
//! not set.

use permanence_core::contract::fact;
use permanence_core::facts::{Dictionary, FactType};
use permanence_core::{Code, FactName};

/// Whether a fact changes with each import or care event. A value from a table would hide all later ones.
#[must_use]
pub fn is_kept_as_records(name: &str) -> bool {
    [
        fact::REVIEWS,
        fact::LOOKED_AFTER,
        fact::RECORDS_KNOWN_TO,
        fact::FACTS_KNOWN_TO,
        fact::LOWER_BOUNDS,
        fact::HAS_SOCIAL_WORKER,
        fact::CARER_CASE_OPENED_ON,
    ]
    .contains(&name)
}

/// The alternatives of a `OneOf` type, or else the type itself.
#[must_use]
pub fn forms(kind: &FactType) -> Vec<&FactType> {
    match kind {
        FactType::OneOf(kinds) => kinds.iter().flat_map(forms).collect(),
        _ => vec![kind],
    }
}

/// What to write in a cell, as the end of a sentence.
#[must_use]
pub fn expected(name: &FactName, kind: &FactType, dictionary: &Dictionary) -> String {
    let is_needed = *kind == FactType::Boolean || name.as_str() == fact::DATE_OF_BIRTH;
    form(kind, dictionary) + if is_needed { "" } else { ", or none" }
}

fn form(kind: &FactType, dictionary: &Dictionary) -> String {
    let code = |list: &Option<Code>| {
        let list = list.as_ref().and_then(|list| dictionary.vocabulary().list(list));
        let codes: Vec<&str> =
            list.iter().flat_map(|it| it.codes.keys()).map(Code::as_str).collect();
        if codes.is_empty() { "a code".to_owned() } else { format!("one of {}", codes.join(", ")) }
    };
    let several = |one: String| format!("{one} (several with ; between them)");
    match kind {
        FactType::Date => "a date such as 31/03/2025".to_owned(),
        FactType::DateTime => "a time with zone such as 2025-03-31T13:00:00+01:00".to_owned(),
        FactType::Month | FactType::MonthEnd => "a month such as March 2025".to_owned(),
        FactType::Time => "a time of day as text, such as 13:45".to_owned(),
        FactType::Boolean => "yes or no".to_owned(),
        FactType::Integer => "a whole number".to_owned(),
        FactType::Text => "text".to_owned(),
        FactType::Answer => "yes or no, a date, a whole number or text".to_owned(),
        FactType::Code(list) => code(list),
        FactType::List(kind) | FactType::Keyed { kind, .. } => several(form(kind, dictionary)),
        FactType::Dated { .. } => several(form(&FactType::Date, dictionary)),
        FactType::Entries { list, .. } => several(code(list)),
        FactType::OneOf(kinds) => kinds.first().map(|it| form(it, dictionary)).unwrap_or_default(),
        FactType::Record(_) | FactType::Tells(_) => "a JSON object".to_owned(),
    }
}
