//! Marks withdrawn or replaced texts, and copies of them, as restricted in an export.
//! A text is often withdrawn because it was entered for the wrong child.

use std::collections::BTreeSet;

use super::glossary::STAFF;
use super::quotes::{Withheld, plain};
use super::record::{CaseExport, ExportPart, ExportedRecord, LeftOutKind};

pub(super) fn mark_withdrawn(export: &mut CaseExport) {
    mark_papers_of_withdrawn_bookings(export);
    let (withdrawn, current): (Vec<_>, Vec<_>) =
        export.records.iter().partition(|it| it.is_withdrawn());
    let originals =
        current.iter().flat_map(|one| one.texts().filter(|(part, _)| !is_copy(one, part)));
    let counting: Vec<String> = originals.map(|(_, text)| plain(text)).collect();
    let counts = |words: String| counting.iter().any(|it| it.contains(&words));

    let (mut ids, mut texts) = (BTreeSet::new(), Withheld::default());
    for one in withdrawn.into_iter().chain(&export.changes) {
        for (part, text) in one.texts().filter(|(part, _)| is_withdrawn(one, part)) {
            if !counts(plain(text)) {
                ids.insert(part.id.clone());
                texts.add(text);
            }
        }
    }
    for one in export.records.iter_mut().chain(&mut export.letters).chain(&mut export.changes) {
        let found = one.texts().filter(|(part, text)| {
            let is_quote = is_copy(one, part) && texts.is_quoted_in(text) && !counts(plain(text));
            part.kind != LeftOutKind::Restricted && (is_quote || ids.contains(&part.id))
        });
        let pointers: Vec<String> = found.map(|(part, _)| part.pointer.clone()).collect();
        one.marks.restricted.extend(pointers);
    }
}

fn mark_papers_of_withdrawn_bookings(export: &mut CaseExport) {
    let bookings = export.records.iter().map(|it| &it.record).filter(|it| it.kind == "booking");
    let withdrawn =
        bookings.filter(|it| it.document.get("status").is_some_and(|it| it == "withdrawn"));
    let ids: Vec<_> = withdrawn.map(|it| it.document.get("id").cloned()).collect();
    for paper in export.records.iter_mut().filter(|it| it.record.kind == "paperwork") {
        let document = &paper.record.document;
        if !paper.is_withdrawn() && ids.contains(&document.get("bookingId").cloned()) {
            let files = document.pointer("/details/files").map(|_| "/details/files".to_owned());
            let texts = paper.texts().map(|(part, _)| part.pointer.clone());
            let pointers: BTreeSet<String> = texts.chain(files).collect();
            paper.marks.restricted.extend(pointers);
        }
    }
}

/// Whether a part counts as withdrawn.
/// The staff who worked on a record, and the reasons for a correction or an earlier status, remain true and do not.
fn is_withdrawn(one: &ExportedRecord, part: &ExportPart) -> bool {
    let document = &one.record.document;
    let is_correction =
        document.pointer("/details/withdrawal/correctedBy").is_some_and(|it| it.is_string())
            || document.get("operation").is_some_and(|it| it == "correctDecision");
    let is_staff = part.pointer.split('/').any(|name| name != "person" && STAFF.contains(&name));
    match part.pointer.as_str() {
        pointer if is_staff || pointer.starts_with("/findings/") => false,
        "/before/statusReason" => false,
        "/reason" | "/details/withdrawal/reason" if is_correction => false,
        // An earlier team or carer of the case is a part of the child's story.
        pointer => {
            one.is_withdrawn() || (pointer.starts_with("/before/") && one.record.kind != "case")
        }
    }
}

/// Whether the server wrote this part from other records.
fn is_copy(one: &ExportedRecord, part: &ExportPart) -> bool {
    let member = part.pointer.split('/').nth(1).unwrap_or_default();
    matches!(
        (one.record.kind.as_str(), member),
        ("issued_letter", _)
            | ("minutes_item", "decision" | "recommendation")
            | ("decision", "facts" | "findings")
    ) || part.pointer.starts_with("/details/source/")
}
