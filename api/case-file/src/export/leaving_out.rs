//! Removes from an export the parts that must not go to the child: those that are marked, and those that an officer has chosen.
//! The JSON, the page and the zip file are all written from the result, so none can show more than the others.

use std::collections::{BTreeMap, BTreeSet};

use permanence_api_macros::dto;
use serde_json::Value;

use super::quotes::{Withheld, plain, sentences};
use super::record::{CaseExport, ExportPart, ExportedRecord, LeftOutKind};

/// The marked parts that a copy leaves out.
#[dto(code)]
pub enum ExportLeaveOut {
    /// The parts in `restricted`. For a copy whose other marked parts were checked, and can be given away.
    Restricted,
    /// The parts in `restricted` and in `thirdParty`, and so all free text, letters and files.
    Marked,
}

/// The number of parts that were left out, by the code of their kind.
pub(super) type LeftOut = BTreeMap<&'static str, usize>;

/// An officer's choice of what to leave out of the child's copy.
pub(super) struct OfficerChoice<'a> {
    pub marked: ExportLeaveOut,
    /// Ids of further parts to leave out. `ID.2` names only the second sentence of a part.
    pub omit: &'a [String],
    /// Ids of marked parts to keep.
    pub keep: &'a [String],
}

/// The texts of the omitted parts.
#[derive(Default)]
struct Omitted {
    texts: Withheld,
    sentences: BTreeSet<String>,
}

impl OfficerChoice<'_> {
    /// Removes the chosen parts from the export, and counts them.
    ///
    /// # Errors
    /// The JSON pointer to an entry of `omit` or `keep` that names no part.
    pub fn apply(&self, export: &mut CaseExport) -> Result<LeftOut, String> {
        let all = || export.records.iter().chain(&export.letters).chain(&export.changes);
        let marked = all().flat_map(|one| {
            one.marks.parts.iter().filter(move |it| is_in(one, it, ExportLeaveOut::Marked))
        });
        let marked: BTreeSet<String> = marked.map(|it| it.id.clone()).collect();
        if let Some(place) = self.keep.iter().position(|id| !marked.contains(id)) {
            return Err(format!("/keep/{place}"));
        }
        let mut omitted = Omitted::default();
        for (place, entry) in self.omit.iter().enumerate() {
            let texts = all().find_map(|one| named_texts(one, entry));
            for text in texts.ok_or_else(|| format!("/omit/{place}"))? {
                omitted.texts.add(text);
                omitted.sentences.extend(sentences(text).filter(has_words).map(plain));
            }
        }
        let mut left_out = LeftOut::new();
        for records in [&mut export.records, &mut export.letters, &mut export.changes] {
            records.retain_mut(|record| self.is_kept(record, &omitted, &mut left_out));
        }
        Ok(left_out)
    }

    /// Replaces the parts that are left out of a record with "[left out: …]". Returns false if the whole record is left out.
    fn is_kept(&self, one: &mut ExportedRecord, omitted: &Omitted, left_out: &mut LeftOut) -> bool {
        for part in &one.marks.parts {
            let is_left_out = self.omit.contains(&part.id)
                || (is_in(one, part, self.marked) && !self.keep.contains(&part.id));
            if is_left_out && let Some(value) = one.record.document.pointer_mut(&part.pointer) {
                *value = note(part.kind, left_out).into();
            }
        }
        let document = &mut one.record.document;
        for pointer in &one.marks.third_party {
            if let Some(value) = document.pointer_mut(pointer) {
                omitted.cut(value, left_out);
            }
        }
        one.marks.restricted.retain(|pointer| document.pointer(pointer).is_some());
        document.is_object()
    }
}

impl Omitted {
    /// Replaces each sentence that repeats an omitted text.
    fn cut(&self, value: &mut Value, left_out: &mut LeftOut) {
        match value {
            Value::String(text) => {
                let shown = |text: &str| match self.sentences.contains(&plain(text))
                    || self.texts.is_quoted_in(text)
                {
                    true => text.replacen(text.trim(), &note(LeftOutKind::FreeText, left_out), 1),
                    false => text.to_owned(),
                };
                *text = sentences(text).map(shown).collect();
            }
            Value::Array(entries) => entries.iter_mut().for_each(|it| self.cut(it, left_out)),
            Value::Object(members) => members.values_mut().for_each(|it| self.cut(it, left_out)),
            _ => {}
        }
    }
}

fn is_in(one: &ExportedRecord, part: &ExportPart, marked: ExportLeaveOut) -> bool {
    one.marks.restricted.contains(&part.pointer)
        || (marked == ExportLeaveOut::Marked && one.marks.third_party.contains(&part.pointer))
}

/// The texts that an entry of `omit` names; `None` if the record has no such part or sentence.
fn named_texts<'a>(one: &'a ExportedRecord, entry: &str) -> Option<Vec<&'a str>> {
    if let Some((id, number)) = entry.split_once('.') {
        let (_, text) = one.texts().find(|(part, _)| part.id == id)?;
        let place = number.parse::<usize>().ok()?.checked_sub(1)?;
        return Some(vec![sentences(text).filter(has_words).nth(place)?]);
    }
    let is_whole = one.marks.parts.iter().find(|part| part.id == entry)?.pointer.is_empty();
    let is_named =
        |part: &ExportPart| part.id == entry || (is_whole && part.kind == LeftOutKind::FreeText);
    Some(one.texts().filter(|(part, _)| is_named(part)).map(|(_, text)| text).collect())
}

pub(super) fn has_words(sentence: &&str) -> bool {
    sentence.contains(char::is_alphabetic)
}

/// Counts a part, and returns the note that takes its place.
fn note(kind: LeftOutKind, left_out: &mut LeftOut) -> String {
    *left_out.entry(kind.as_str()).or_default() += 1;
    format!("[left out: {}]", kind.as_str().replace('_', " "))
}
