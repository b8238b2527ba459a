//! Finds and replaces a text for a redaction. Only free text may be edited, so this file also distinguishes it from
//! the codes, dates and ids that a record needs.

use chrono::{DateTime, NaiveDate, NaiveTime};
use sha2::{Digest as _, Sha256};
use uuid::Uuid;

/// What takes the place of a removed text.
pub const REMOVED: &str = "[removed]";

/// Members that identify staff, rules or files. Access and verification depend on them.
const FIXED: &[&str] = &[
    "personRef",
    "socialWorker",
    "team",
    "service",
    "system",
    "sha256",
    "requestHash",
    "edition",
    "pluginId",
    "pluginVersion",
    "pluginDigest",
    "sourceKey",
    "operation",
    "clauses",
];

/// Members that people type, even if their whole text looks like a code.
const TYPED: &[&str] = &[
    "note",
    "reason",
    "reasons",
    "rationale",
    "plan",
    "advice",
    "discussion",
    "privileged",
    "interest",
    "interests",
    "description",
    "conditions",
    "timescale",
    "opening",
    "closing",
    "postponed",
    "reference",
    "formerReferences",
    "plain",
    "bold",
    "title",
    "footer",
];

/// The codes in the content of minutes and in imported facts.
const CODED: &[&str] = &[
    "action",
    "capacity",
    "chair",
    "kind",
    "name",
    "outcome",
    "requestType",
    "responsibleRole",
    "role",
    "value",
];

/// Whether a text may be edited. `path` has the names of the members that lead to it.
pub fn is_free(path: &[String], text: &str) -> bool {
    let is_typed = is_among(path, TYPED)
        || is_name(path)
        // A guest's name in minutes.
        || path == ["content", "present", "name"]
        || path.last().is_some_and(|name| name.ends_with("Reason"));
    !is_fixed(path) && (is_typed || !(is_code(text) || is_value(text)))
}

fn is_fixed(path: &[String]) -> bool {
    is_among(path, FIXED)
        || path == ["person"]
        || path.last().is_some_and(|name| name.ends_with("By"))
}

fn is_among(path: &[String], names: &[&str]) -> bool {
    path.last().is_some_and(|last| names.contains(&last.as_str()))
}

/// Whether a redaction searches this value for the text to remove. In forms and facts, a single word may be free text
/// or a code. It is searched, because a damaged code there only makes a fact unknown.
pub fn is_searched(path: &[String], text: &str) -> bool {
    let is_open = path.iter().any(|name| name == "content" || name == "facts");
    is_free(path, text) || (is_open && is_code(text) && !is_among(path, CODED) && !is_fixed(path))
}

pub fn is_name(path: &[String]) -> bool {
    path.last().is_some_and(|name| name.ends_with("Name") || name.ends_with("Names"))
}

/// Whether a text looks like a code, such as `adoption_review` or `E11`.
fn is_code(text: &str) -> bool {
    text.bytes().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit() || it == b'_')
        || (text.len() <= 5
            && text.bytes().all(|it| it.is_ascii_uppercase() || it.is_ascii_digit()))
}

pub fn is_value(text: &str) -> bool {
    text.parse::<NaiveDate>().is_ok()
        || text.parse::<NaiveTime>().is_ok()
        || DateTime::parse_from_rfc3339(text).is_ok()
        || Uuid::parse_str(text).is_ok()
}

/// Whether this position is not inside a word, so that removing "Ava" leaves "Available".
fn is_boundary(text: &str, at: usize) -> bool {
    let is_word = |it: char| it.is_alphanumeric() || it == '_';
    text.split_at_checked(at)
        .is_some_and(|(before, after)| !(before.ends_with(is_word) && after.starts_with(is_word)))
}

/// The places at which a text has this part as whole words.
fn places<'a>(text: &'a str, part: &'a str) -> impl Iterator<Item = usize> + 'a {
    let mut from = 0;
    std::iter::from_fn(move || {
        loop {
            let at = from + text.get(from..).filter(|_| !part.is_empty())?.find(part)?;
            if is_boundary(text, at) && is_boundary(text, at + part.len()) {
                from = at + part.len();
                return Some(at);
            }
            from = text.ceil_char_boundary(at + 1);
        }
    })
}

pub fn has(text: &str, part: &str) -> bool {
    places(text, part).next().is_some()
}

/// Replaces each occurrence of `part` as whole words with [`REMOVED`]. Returns whether there were any.
pub fn remove(text: &mut String, part: &str) -> bool {
    let found: Vec<usize> = places(text, part).collect();
    for at in found.iter().rev() {
        text.replace_range(*at..at + part.len(), REMOVED);
    }
    !found.is_empty()
}

/// The length and a digest of a text. Without the key, which is not in the destruction log, a guess cannot be checked.
pub fn fingerprint(key: &[u8], text: &str) -> String {
    let digest = Sha256::new().chain_update(key).chain_update(text).finalize();
    format!("{}:{}", text.len(), hex::encode(digest))
}

/// The part of a text that has this fingerprint.
pub fn part_with<'a>(text: &'a str, key: &[u8], wanted: &str) -> Option<&'a str> {
    let length: usize = wanted.split_once(':')?.0.parse().ok()?;
    let starts = (0..=text.len().checked_sub(length)?)
        .filter(|at| is_boundary(text, *at) && is_boundary(text, at + length));
    starts.filter_map(|at| text.get(at..at + length)).find(|part| fingerprint(key, part) == wanted)
}
