//! Builds the report's issues about an SSD extract as a whole, such as missing tables, unknown staff, or data that has stopped changing.

use std::cmp::Reverse;
use std::collections::HashSet;

use itertools::Itertools as _;
use permanence_returns::format::{Format, Table};
use permanence_returns::report::{Action, Issue, Rule, Severity};
use permanence_returns::{ImportReader, LastExtract};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};
use serde::Deserialize as _;

use super::officer::OFFICER;
use super::particulars::WORKER;
use super::writer::Writer;
use crate::progress::Progress;
use crate::report::{Line, plan_doubt, unlinked};
use crate::store::import_last_progress;

/// Maximum number of staff ids that one warning lists.
const MAX_NUMBERS: usize = 10;

/// A worker's or officer's id in `ssd_involvements` that matches no current member of staff.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Unmatched {
    pub(super) case: CaseId,
    pub(super) post: &'static str,
    pub(super) id: String,
}

/// The council's latest large extract before this import.
pub(super) async fn last(writer: &Writer<'_>) -> Result<Option<LastExtract>, StoreError> {
    let council = writer.council.clone();
    let read = async move |conn: &mut Conn| import_last_progress(conn, &council).await;
    let progress = writer.services.store.list(read).await?;
    Ok(progress.and_then(|it| Progress::deserialize(it).ok()?.last_extract))
}

/// The issues about the whole extract. Call it after the last child has been read.
pub(super) fn lines(reader: &ImportReader, unmatched: &HashSet<Unmatched>) -> Vec<Line> {
    let mut lines = Vec::from_iter(reader.plan_doubt().map(|(it, file)| plan_doubt(it, file)));
    lines.extend(reader.extract().filter(|(_, is_stale)| *is_stale).map(|(it, _)| unchanged(it)));
    lines.extend(reader.lacks_people().then(no_people));
    lines.extend(reader.unlinked().iter().map(|(table, children)| match table {
        Table::SsdPermanence => orders_without_row(*children),
        _ => unlinked(*table, *children),
    }));
    lines.extend([WORKER, OFFICER].into_iter().filter_map(|post| unknown_staff(post, unmatched)));
    let wordings = reader.wordings().into_iter();
    lines.extend(wordings.map(|((text, code), rows)| wording(&text, code, rows)));
    lines
}

fn of_table(table: Table, severity: Severity, action: Action) -> Line {
    Line::from(Issue {
        table: Some(table),
        severity,
        ..Issue::of_file("", Rule::TableUnused, action)
    })
}

fn unchanged(extract: &LastExtract) -> Line {
    let (since, to) = (extract.since(), extract.counts_to());
    let message = format!(
        "All tables have been the same since {since}, so the last day of the data stays {to}. Check that the SSD is still refreshed. If nothing has changed, confirm the import."
    );
    of_table(Table::SsdClaEpisodes, Severity::Warning, Action::HeldBack)
        .saying("extract_unchanged", &message)
}

fn no_people() -> Line {
    let message = "The table is empty, refused or missing, so no case was created, and only children whose episodes are stored were updated. Export it again.";
    let mut line = of_table(Table::SsdPerson, Severity::Error, Action::RowNotUsed);
    "child_not_used".clone_into(&mut line.text.action);
    line.saying("people_absent", message)
}

fn orders_without_row(children: u32) -> Line {
    let message = format!(
        "Children with a placement order and no row in ssd_permanence: {children}. Their decisions and matches are missing from the weekly list. The published query for Liquidlogic loses rows: it must compare perm_person_id with pers_legacy_id."
    );
    of_table(Table::SsdPermanence, Severity::Warning, Action::KeptAsItStands)
        .saying("permanence_rows_missing", &message)
}

fn unknown_staff(post: &str, unmatched: &HashSet<Unmatched>) -> Option<Line> {
    let ids = unmatched.iter().filter(|it| it.post == post).map(|it| it.id.as_str()).counts();
    let children: usize = ids.values().sum();
    // Only ids that look like numbers are listed, because any other text may be a person's name.
    let is_number = |id: &str| {
        id.len() <= 20 && !id.contains([' ', '@']) && id.contains(|it: char| it.is_ascii_digit())
    };
    let numbers = ids.iter().filter(|(id, _)| is_number(id));
    let numbers = numbers.sorted_by_key(|(id, count)| (Reverse(**count), **id)).take(MAX_NUMBERS);
    let mut named = numbers.map(|(id, count)| format!("{id} ({count})")).collect_vec();
    if let more @ 1.. = ids.len() - named.len() {
        named.push(format!("{more} not shown"));
    }
    let who = match post {
        WORKER => {
            "social worker is not among the current staff, so that no social worker sees them"
        }
        _ => "reviewing officer is not among the staff, and is therefore not named in the case",
    };
    let message = format!(
        "Children whose {who}: {children}. If the person has left, have the case system name their successor. Otherwise, in the table of staff, give each person their invo_professional_id as their registration number, and then import the staff and the children again. The numbers, with their children: {}.",
        named.join(", ")
    );
    let line = of_table(Table::SsdInvolvements, Severity::Warning, Action::ValueNotUsed);
    (children > 0).then(|| line.saying("person_unknown", &message))
}

fn wording(text: &str, code: Option<&str>, rows: u32) -> Line {
    let reading = code.map_or_else(
        || "is not read as a status of a child in care".to_owned(),
        |code| format!("is read as {code} ({})", Format::get().label("LS", code).unwrap_or(code)),
    );
    let message = format!(
        "\"{text}\" {reading}. Rows: {rows}. If that is wrong, give its code in a mapping."
    );
    of_table(Table::SsdLegalStatus, Severity::Notice, Action::KeptAsItStands)
        .saying("legal_status_read", &message)
}
