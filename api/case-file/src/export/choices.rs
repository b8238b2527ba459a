//! Lists the parts of an export that can be left out, in words, so that an officer can choose among them on a screen.
//!
//! The list is derived from the HTML page for staff, so it has exactly the parts that this page marks, in the same order and words.

use std::collections::BTreeSet;

use itertools::Itertools as _;
use permanence_api_macros::dto;
use permanence_pages::{Block, Document, Run, Text};
use serde_json::Value;

use super::leaving_out::has_words;
use super::quotes::sentences;
use super::record::{ExportPart, ExportedRecord, LeftOutKind};
use super::wording::{Wording, as_sentence, cleaned, member_name};

/// A part's text that is longer than this is shortened to "…" in the text of its entry.
const MAX_REPEATED: usize = 70;

/// An entry of a child's copy, with the parts that can be left out of it.
#[dto]
pub struct ExportEntry {
    /// The heading of the copy under which it is.
    #[rule(len(1, 300))]
    #[schema(example = "What happened")]
    pub heading: String,
    /// Its words. A long text that is one of `parts` is replaced with `…`.
    #[rule(len(0, 1000000))]
    #[schema(example = "On 25 March 2026 the panel made a decision: approved.")]
    pub text: String,
    /// Its parts, each before those inside it.
    #[rule(items(1, 10000))]
    pub parts: Vec<ExportChoice>,
}

/// A part that a copy can keep or leave out. Parts with the same id have the same content, and are chosen together.
#[dto]
pub struct ExportChoice {
    /// Id of the part, for `keep` and `omit`.
    #[rule(len(8, 8))]
    #[schema(example = "3fa9c1d2")]
    pub id: String,
    /// What it is, in words.
    #[rule(len(0, 2000))]
    #[schema(example = "Reasons")]
    pub title: String,
    /// Its words; null if it is the whole record.
    #[rule(len(0, 1000000))]
    #[schema(example = "Her aunt agrees.")]
    pub text: Option<String>,
    /// The kind as which it counts if it is left out.
    pub kind: LeftOutKind,
    /// Whether `leaveOut=marked` leaves it out unless it is in `keep`. Any other part stays unless it is in `omit`.
    #[schema(example = true)]
    pub is_marked: bool,
    /// Whether it may be withheld, such as legal advice, or was withdrawn and may be about another child.
    #[schema(example = false)]
    pub is_restricted: bool,
    /// The ids of the larger parts that contain it. It is left out with each of them.
    #[rule(items(0, 100))]
    #[schema(example = json!([]))]
    pub within: Vec<String>,
    /// Its sentences, if it is a text with several. `omit` names the second as the id and `.2`.
    #[rule(items(0, 100000))]
    #[schema(example = json!([]))]
    pub sentences: Vec<String>,
}

/// One entry for each paragraph or list item of the page that has a marked part, followed by one for each letter.
pub(super) fn entries(page: &Document, plain: Wording<'_>) -> Vec<ExportEntry> {
    let (mut all, mut heading) = (Vec::new(), String::new());
    for block in &page.blocks {
        let texts: &[Text] = match block {
            Block::Heading(_, text) => {
                heading = text.plain();
                continue;
            }
            Block::Paragraph(text) => std::slice::from_ref(text),
            Block::List { entries, .. } => entries.as_slice(),
            _ => continue,
        };
        all.extend(texts.iter().filter_map(|text| entry(&heading, text, plain)));
    }
    all.extend(plain.export.letters.iter().map(|one| letter(one, plain)));
    all
}

fn entry(heading: &str, marked: &Text, plain: Wording<'_>) -> Option<ExportEntry> {
    let ids: BTreeSet<&str> = marked.0.iter().flat_map(marked_ids).collect();
    let has_all = |one: &&ExportedRecord| {
        !ids.is_empty() && ids.iter().all(|id| one.marks.parts.iter().any(|it| it.id == *id))
    };
    let one = plain.export.records.iter().chain(&plain.export.changes).find(has_all)?;
    let shown = one.marks.parts.iter().filter(|it| ids.contains(it.id.as_str()));
    let parts = shown.map(|part| choice(one, part, plain));
    // A record can have the same text in several places, of which the page shows one.
    let parts: Vec<ExportChoice> = parts
        .sorted_by_key(|it| (it.within.len(), it.text.as_ref().is_some_and(String::is_empty)))
        .unique_by(|it| it.id.clone())
        .collect();
    let words = marked.0.iter().filter(|run| marked_ids(run).is_empty());
    let long = parts.iter().filter_map(|it| it.text.as_deref());
    let long = long.filter(|text| text.chars().count() > MAX_REPEATED);
    let text = long.fold(Text(words.cloned().collect()).plain(), |all, it| all.replace(it, "…"));
    Some(ExportEntry { heading: heading.to_owned(), text, parts })
}

/// The ids of the parts that a run of text marks. Marks are the only bold texts that contain a `#`.
fn marked_ids(run: &Run) -> Vec<&str> {
    match run {
        Run::Bold(mark) => mark.split_whitespace().filter_map(|it| it.strip_prefix('#')).collect(),
        _ => Vec::new(),
    }
}

fn letter(one: &ExportedRecord, plain: Wording<'_>) -> ExportEntry {
    let number = |part: &&ExportPart| part.pointer.rsplit('/').next()?.parse::<usize>().ok();
    let of_text = one.marks.parts.iter().filter(|it| it.pointer.starts_with("/paragraphs"));
    let parts = of_text.sorted_by_key(number).map(|part| {
        let own = choice(one, part, plain);
        match number(&part) {
            Some(place) => ExportChoice { title: format!("Paragraph {}", place + 1), ..own },
            None => ExportChoice { title: "The letter".to_owned(), text: None, ..own },
        }
    });
    let text = Wording { marks: &one.marks, ..plain }.title_of_letter(&one.record.document);
    ExportEntry { heading: "Letters".to_owned(), text, parts: parts.collect() }
}

fn choice(one: &ExportedRecord, part: &ExportPart, plain: Wording<'_>) -> ExportChoice {
    let wording = Wording { marks: &one.marks, shows_marks: false, ..plain };
    let value = one.record.document.pointer(&part.pointer).filter(|_| !part.pointer.is_empty());
    let is_restricted = one.marks.restricted.contains(&part.pointer);
    let is_of_others = one.marks.third_party.contains(&part.pointer);
    let contains = |it: &&ExportPart| part.pointer.starts_with(&format!("{}/", it.pointer));
    let typed = value.and_then(Value::as_str).filter(|_| part.kind == LeftOutKind::FreeText);
    let all = typed.filter(|_| is_of_others).into_iter().flat_map(sentences).filter(has_words);
    let all: Vec<String> = all.map(|it| cleaned(it.trim())).collect();
    let title = match value.map(|_| member_name(&part.pointer)) {
        Some("personRef" | "personId") => "Name".to_owned(),
        Some(member) => as_sentence(&wording.label(member)),
        None => "This entry".to_owned(),
    };
    ExportChoice {
        id: part.id.clone(),
        title: title.trim_end_matches('.').to_owned(),
        text: value.map(|it| wording.value(&part.pointer, it).unwrap_or_default()),
        kind: part.kind,
        is_marked: is_restricted || is_of_others,
        is_restricted,
        within: one.marks.parts.iter().filter(contains).map(|it| it.id.clone()).collect(),
        sentences: if all.len() > 1 { all } else { Vec::new() },
    }
}
