//! Writes a record as text: first its sentence from the glossary, then its other readable fields.

use chrono::{DateTime, NaiveDate, NaiveTime};
use permanence_core::Code;
use permanence_core::calendar::london;
use permanence_core::code::{camel, snake};
use permanence_core::rulebook::Policy;
use permanence_pages::{Run, Text};
use permanence_panel::people::names::Names;
use permanence_panel::sittings::page::date_text;
use permanence_service::codes::label;
use permanence_store::ids::SittingId;
use serde_json::Value;
use uuid::Uuid;
use uuid::fmt::Hyphenated;

use super::glossary::{
    FLAGS, INTERNAL, LABELS, NAMED, PARTS, SOURCES, STAFF, TECHNICAL, care_label, look_up,
};
use super::marks::{OWN, is_empty};
use super::record::{CaseExport, LeftOutKind, Marks};
use crate::history::service::pointer_to;

/// A control character that starts and ends bold text. It is removed from all stored text before printing.
const BOLD: char = '\u{1}';

/// A longer detail gets a line of its own.
const MAX_INLINE: usize = 70;

/// Objects whose fields are written as if they were fields of the parent.
const WRAPPERS: [&str; 7] =
    ["content", "details", "evidence", "facts", "finding", "imported", "results"];

/// Writes the values of one record in words, with their marks in the copy for staff.
#[derive(Clone, Copy)]
pub(super) struct Wording<'a> {
    pub export: &'a CaseExport,
    pub policy: &'a Policy,
    pub names: &'a Names,
    pub marks: &'a Marks,
    pub shows_marks: bool,
}

impl Wording<'_> {
    /// Fills a template from the glossary, and removes the fields that it uses from `value`.
    /// `at` is the JSON pointer of `value` in its record.
    pub fn sentence(self, pattern: &str, at: &str, value: &mut Value) -> String {
        let choose =
            |choices: &str| choices.split('|').find_map(|it| self.fill(it, at, value, true));
        let choose = |(place, part): (usize, &str)| match place % 2 {
            0 => self.fill(part, at, value, false),
            _ => choose(part),
        };
        let parts: Vec<_> = pattern.split(['[', ']']).enumerate().filter_map(choose).collect();
        for pointer in parts.iter().flat_map(|(_, used)| used) {
            value.pointer_mut(pointer).map(Value::take);
        }
        parts.into_iter().map(|(text, _)| text).collect()
    }

    /// Fills one segment of a template, and returns it with the pointers of the fields used.
    /// Returns `None` if `needs_all` and a field is missing.
    fn fill(
        self,
        part: &str,
        at: &str,
        value: &Value,
        needs_all: bool,
    ) -> Option<(String, Vec<String>)> {
        let (mut text, mut used) = (String::new(), Vec::new());
        for (place, piece) in part.split(['{', '}']).enumerate() {
            if place % 2 == 0 {
                text.push_str(piece);
                continue;
            }
            let (path, wanted) =
                piece.split_once('=').map_or((piece, None), |it| (it.0, Some(it.1)));
            let pointer = format!("/{path}");
            let words = value.pointer(&pointer).and_then(|member| match wanted {
                Some(wanted) => (member == wanted
                    || wanted.parse().is_ok_and(|flag: bool| member == flag))
                .then(String::new),
                None => self.value(&format!("{at}{pointer}"), member),
            });
            match words {
                Some(words) => text.push_str(&words),
                None if needs_all => return None,
                None => continue,
            }
            used.push(pointer);
        }
        Some((text, used))
    }

    pub fn title_of_letter(self, letter: &Value) -> String {
        let title = self.sentence("{code}, issued on {issuedAt}", "", &mut letter.clone());
        as_sentence(&title).trim_end_matches('.').to_owned()
    }

    /// Writes each field of an object as "label: value".
    pub fn details(self, at: &str, value: &Value) -> Vec<String> {
        let mut details = Vec::new();
        for (name, member) in value.as_object().into_iter().flatten() {
            let at = pointer_to(at, name);
            if !self.is_written(&at, name, member) || name == "sittingId" {
                continue;
            }
            if member.is_object() && WRAPPERS.contains(&name.as_str()) {
                details.extend(self.details(&at, member));
            } else if let Some(words) = self.value(&at, member) {
                let label = self.label(name);
                let is_phrase = !member.is_boolean()
                    && [" on", " at", " by", " for"].iter().any(|it| label.ends_with(it));
                details.push(format!("{label}{} {words}", if is_phrase { "" } else { ":" }));
            }
        }
        details
    }

    /// Writes each changed field as a clause, such as "the team was changed from … to …".
    pub fn differences(self, at: &str, before: &Value, after: &Value) -> Vec<String> {
        let mut found = Vec::new();
        for (name, old) in before.as_object().into_iter().flatten() {
            let (at, new) = (pointer_to(at, name), after.get(name).unwrap_or(&Value::Null));
            let (from, to) = (format!("/before{at}"), format!("/after{at}"));
            if !self.is_written(&from, name, old) && !FLAGS.contains(&name.as_str()) {
                continue;
            }
            if old.is_object() && self.mark(&from).is_empty() {
                found.extend(self.differences(&at, old, new));
            } else if let Some(old) = self.value(&from, old) {
                let label = self.label(name);
                found.push(match self.value(&to, new) {
                    Some(new) => format!("the {label} was changed from “{old}” to “{new}”"),
                    None => format!("the {label} “{old}” was taken out"),
                });
            }
        }
        found
    }

    /// Writes a value, followed by its mark. Returns `None` if it is empty or not shown.
    pub fn value(self, at: &str, value: &Value) -> Option<String> {
        let name = member_name(at);
        let words = match value {
            _ if is_empty(value) => return None,
            Value::Bool(true) => "yes".to_owned(),
            Value::Bool(false) => "no".to_owned(),
            Value::String(text) => self.text(name, text)?,
            Value::Array(entries) => {
                let entry =
                    |(place, entry): (usize, _)| self.value(&format!("{at}/{place}"), entry);
                let words: Vec<String> = entries.iter().enumerate().filter_map(entry).collect();
                words.join(if words.iter().any(|it| it.contains([',', '.', ':'])) {
                    "; "
                } else {
                    ", "
                })
            }
            Value::Object(_) => self.object(at, name, value)?,
            _ => value.to_string(),
        };
        (!words.is_empty()).then(|| words + &self.mark(at))
    }

    fn object(self, at: &str, name: &str, value: &Value) -> Option<String> {
        let text = |member: &str| self.text(name, value.get(member)?.as_str()?);
        match name {
            "recordedBy" => return text("name").or_else(|| text("id")),
            "facts" if !is_own_format(at) && value.get("value").is_some() => {
                if let Some(fact) = value.get("name").and_then(Value::as_str) {
                    return self.listed_fact(at, fact, value);
                }
            }
            // An object with `table` holds the worker or team that an import last set.
            "socialWorker" | "team" if value.get("table").is_some() => return text("value"),
            // The minutes copy a decision, which has its own sentence.
            "decision" | "recommendation"
                if value.get("decisionId").is_some_and(Value::is_string) =>
            {
                return text("outcome");
            }
            _ => {}
        }
        let part = PARTS.iter().find(|(names, _)| names.contains(&name) && !is_own_format(at));
        let mut rest = value.clone();
        let words =
            part.map(|(_, pattern)| self.sentence(pattern, at, &mut rest)).unwrap_or_default();
        if name == "findings" {
            rest.get_mut("code").map(Value::take);
        }
        let details = self.details(at, &rest).join("; ");
        Some(match (words.is_empty(), details.is_empty()) {
            (_, true) => words,
            (true, false) => format!("({details})"),
            (false, false) => format!("{words} ({details})"),
        })
    }

    fn text(self, name: &str, text: &str) -> Option<String> {
        if let Some(person) = STAFF.contains(&name).then(|| self.person(name, text)).flatten() {
            return Some(person);
        }
        if let Ok(id) = text.parse::<Uuid>() {
            let sitting = self.export.sittings.get(&SittingId::from(id));
            let meeting = |(panel, on): &(Code, NaiveDate)| {
                format!("the meeting of the {} on {}", self.code(panel.as_str()), date_text(*on))
            };
            return sitting.map(meeting);
        }
        Some(match day_of(text) {
            // An unknown user id is omitted, because the person's role is printed beside it.
            _ if name == "personRef" && !text.starts_with('[') => return None,
            _ if OWN.contains(&name) => cleaned(text),
            _ if name == "name" && self.fact_label(text).is_some() => self.fact_label(text)?,
            _ if name == "message" => with_dates_in_words(&cleaned(text)),
            // The vocabulary would give the label of a task that has the same code.
            _ if name == "statusReason" && Code::new(text).is_ok() => self.label(text),
            Some(day) => date_text(day),
            None => match (care_label(name, text), text.parse::<NaiveTime>()) {
                (Some(label), _) => lower(label),
                (None, Ok(time)) => time.format("%H:%M").to_string(),
                (None, Err(_)) => self.code(text),
            },
        })
    }

    /// The name of a user, or else their role.
    fn person(self, member: &str, id: &str) -> Option<String> {
        let by_id = || self.names.person(id.parse::<Uuid>().ok()?.into());
        if let Some(name) = self.names.by_reference(id).or_else(by_id) {
            return Some(cleaned(name));
        }
        if id.starts_with("system:") || id.starts_with("job:") {
            return Some("the computer system".to_owned());
        }
        let is_role = Code::new(id).is_ok() && id.contains('_') && member == "submittedBy";
        let role = self.export.roles.get(id).map(String::as_str).or(is_role.then_some(id));
        role.filter(|_| member != "personRef").map(|role| format!("the {}", self.code(role)))
    }

    /// The label of a code or of the name of a fact. Any other text stays as it is.
    pub fn code(self, text: &str) -> String {
        let rulebook = &self.policy.rulebook;
        let forms = rulebook.forms.iter().map(|it| (&it.code, &it.title));
        let mut titled = forms.chain(rulebook.trackers.iter().map(|it| (&it.code, &it.title)));
        if let Some((_, title)) = titled.find(|(code, _)| code.as_str() == text) {
            return title.clone();
        }
        let code = snake(text);
        let is_code = Code::new(text).is_ok() || self.policy.dictionary().get(&code).is_some();
        if is_code { lower(&label(self.policy, &code)) } else { cleaned(text) }
    }

    /// The label that the council's dictionary has for a fact.
    fn fact_label(self, name: &str) -> Option<String> {
        let (dictionary, wire) = (self.policy.dictionary(), camel(name));
        dictionary.by_wire_name(&wire).map(|(name, _)| lower(&dictionary.label(name)))
    }

    pub fn label(self, name: &str) -> String {
        let from_name = || match Code::new(snake(name)) {
            Ok(code) if name.starts_with(char::is_lowercase) => lower(&code.label()),
            _ => cleaned(name),
        };
        look_up(LABELS, name).map_or_else(from_name, str::to_owned)
    }

    pub fn mark(self, at: &str) -> String {
        let Marks { restricted, third_party, parts } = self.marks;
        let Some(part) = parts.iter().find(|it| self.shows_marks && it.pointer == at) else {
            return String::new();
        };
        let inside = format!("{at}/");
        let mark = match (restricted.contains(&part.pointer), third_party.contains(&part.pointer)) {
            (true, _) if at.is_empty() => " [Restricted as a whole]",
            (true, _) if part.kind == LeftOutKind::Restricted => " [Restricted]",
            (true, _) => " [Withdrawn]",
            (_, true) if restricted.iter().any(|it| it.starts_with(&inside)) => {
                " [Others, partly restricted]"
            }
            (_, true) => " [Others]",
            _ if at.is_empty() => " [Record]",
            _ => "",
        };
        bold(&format!("{mark} #{}", part.id))
    }

    /// Whether the page shows a field: only if the glossary or the council has words for it, or a person can have typed its value.
    fn is_written(self, at: &str, name: &str, value: &Value) -> bool {
        // The opening of the page lists the sources.
        let is_listed = value.as_str().is_none_or(|source| look_up(&SOURCES, source).is_some());
        let is_omitted = TECHNICAL.contains(&name)
            || INTERNAL.contains(&name)
            || (FLAGS.contains(&name) && value == false)
            || (name == "source" && is_listed);
        let has_words = [NAMED, &FLAGS, &WRAPPERS].iter().any(|it| it.contains(&name))
            || look_up(LABELS, name).is_some()
            || ["/facts/", "/results/", "/evidence/"].iter().any(|it| at.contains(it))
            || self.policy.dictionary().get(&snake(name)).is_some();
        let is_typed =
            self.marks.third_party.iter().any(|it| it.starts_with(at) || at.starts_with(it));
        is_own_format(at) || (!is_omitted && (has_words || is_typed))
    }
}

/// The name of the field at a JSON pointer. For an entry of a list, it is the name of the list.
pub(super) fn member_name(pointer: &str) -> &str {
    pointer.rsplit('/').find(|it| it.parse::<usize>().is_err()).unwrap_or_default()
}

/// Whether a JSON pointer leads into content whose fields a council defines itself, such as a form's answers.
pub(super) fn is_own_format(at: &str) -> bool {
    at.contains("/content/") || at.contains("/value/")
}

/// The day of a date or of a time.
pub(super) fn day_of(text: &str) -> Option<NaiveDate> {
    let moment =
        || DateTime::parse_from_rfc3339(text).ok().map(|it| london::local(it.to_utc()).date());
    text.parse().ok().or_else(moment)
}

/// A stored text with each UUID replaced by "(an id)", and without the character that marks bold text.
pub(super) fn cleaned(text: &str) -> String {
    let is_id = |part: &&str| part.parse::<Hyphenated>().is_ok();
    let ids = text
        .char_indices()
        .filter_map(|(at, _)| text.get(at..at + Hyphenated::LENGTH))
        .filter(is_id);
    ids.fold(text.replace(BOLD, " "), |text, id| text.replace(id, "(an id)"))
}

/// The message of a finding with its dates in words.
fn with_dates_in_words(text: &str) -> String {
    let words = text.split(|letter: char| !letter.is_ascii_digit() && letter != '-');
    let days = words.filter_map(|word| Some((word, word.parse::<NaiveDate>().ok()?)));
    days.fold(text.to_owned(), |text, (word, day)| text.replace(word, &date_text(day)))
}

/// A label for the middle of a sentence. A name or an abbreviation keeps its capitals.
fn lower(label: &str) -> String {
    let mut letters = label.chars();
    match (letters.next(), letters.as_str()) {
        (Some(first), rest) if !rest.contains(char::is_uppercase) => {
            first.to_lowercase().chain(rest.chars()).collect()
        }
        _ => label.to_owned(),
    }
}

/// Words as a sentence, with a capital and a full stop.
pub(super) fn as_sentence(words: &str) -> String {
    let mut letters = words.trim().chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    let words: String = first.chain(letters).collect();
    let unmarked: String = words.split(BOLD).step_by(2).collect();
    let end = unmarked.trim_end_matches('”');
    if end.is_empty() || end.ends_with(['.', '!', '?']) { words } else { words + "." }
}

/// A sentence and its details as one paragraph.
pub(super) fn paragraph(sentence: &str, details: &[String]) -> Text {
    let (mut text, mut is_line_full) = (as_sentence(sentence), sentence.contains('\n'));
    for detail in details {
        let is_long = detail.chars().count() > MAX_INLINE;
        text.push(if is_long || is_line_full { '\n' } else { ' ' });
        text.push_str(&as_sentence(detail));
        is_line_full = is_long;
    }
    let mut runs = Vec::new();
    for (number, line) in text.trim().lines().enumerate() {
        runs.extend((number > 0).then_some(Run::Break));
        let parts = line.split(BOLD).enumerate().filter(|(_, part)| !part.is_empty());
        runs.extend(parts.map(|(place, part)| match place % 2 {
            0 => Run::Plain(part.to_owned()),
            _ => Run::Bold(part.to_owned()),
        }));
    }
    Text(runs)
}

pub(super) fn bold(text: &str) -> String {
    format!("{BOLD}{text}{BOLD}")
}
