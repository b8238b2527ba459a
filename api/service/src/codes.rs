//! Looks up, validates and labels the codes in a council's code lists.

use chrono::NaiveDate;
use permanence_core::Code;
pub use permanence_core::contract::code::postpones as postpones_in;
use permanence_core::rejection::with_choices;
use permanence_core::rulebook::Policy;
use permanence_host::plugins::Council;

use crate::ServiceError;

/// The label of a code, for people to read.
#[must_use]
pub fn label(policy: &Policy, code: &str) -> String {
    let labelled = |code: Code| policy.dictionary().vocabulary().label(&code);
    Code::new(code).map_or_else(|_| code.to_owned(), labelled)
}

/// Formats a label for the middle of a sentence: in lower case, except for abbreviations and proper names.
#[must_use]
pub fn in_sentence(label: &str) -> String {
    let is_name = label.split(' ').take(2).flat_map(str::chars).skip(1).any(char::is_uppercase);
    let mut letters = label.chars();
    match letters.next().filter(|_| !is_name) {
        Some(first) => first.to_lowercase().chain(letters).collect(),
        None => label.to_owned(),
    }
}

/// A name as words: `decidedOn` as `Decided on`, `care_event` as `Care event`.
#[must_use]
pub fn words(name: &str) -> String {
    let mut words = String::new();
    for letter in name.chars() {
        match letter {
            '_' => words.push(' '),
            _ if words.is_empty() => words.extend(letter.to_uppercase()),
            _ if letter.is_uppercase() => {
                words.push(' ');
                words.extend(letter.to_lowercase());
            }
            _ => words.push(letter),
        }
    }
    words
}

/// The group of a code in the council's code list, such as `postponed` for outcomes.
#[must_use]
pub fn group_of<'a>(policy: &'a Policy, list: &str, code: &Code) -> Option<&'a Code> {
    let list = policy.dictionary().vocabulary().list(&Code::new(list).ok()?)?;
    list.codes.get(code)?.group.as_ref()
}

/// Whether an outcome only postpones the item, so that it still needs a decision.
#[must_use]
pub fn postpones(policy: &Policy, outcome: &Code) -> bool {
    postpones_in(policy.dictionary(), outcome)
}

/// Validates a code against a code list of the council.
pub fn known_code(
    policy: &Policy,
    list: &str,
    pointer: &str,
    code: &Code,
) -> Result<(), ServiceError> {
    let known = policy.dictionary().vocabulary().lists().get(list);
    let Some(known) = known.filter(|it| !it.open && !it.codes.contains_key(code)) else {
        return Ok(());
    };
    let message = format!("The council's code list `{list}` does not contain this code.");
    Err(ServiceError::invalid(pointer, "unknown_code", with_choices(&message, known.codes.keys())))
}

/// The edition with this id, or the edition in force on a day.
pub fn edition<'a>(
    council: &'a Council,
    id: Option<&str>,
    day: NaiveDate,
) -> Result<&'a Policy, ServiceError> {
    let policy = council.policy();
    match id {
        Some(id) => policy.edition(id),
        None => policy.on(day),
    }
    .ok_or(ServiceError::NotFound)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_written_as_words() {
        assert_eq!(words("dissent, 0, view"), "Dissent, 0, view");
        assert_eq!(words("care_event"), "Care event");
        assert_eq!(words("decidedOn"), "Decided on");
    }
}
