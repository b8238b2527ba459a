//! Checks a column mapping against the uploaded files before the import is queued, so that a wrong heading is a 422 and not a failed import.

use std::cell::RefCell;
use std::collections::BTreeSet;

use permanence_core::care::Coverage;
use permanence_core::facts::closest_word;
use permanence_returns::plain::Sheet;
use permanence_returns::report::{Action, Issue, Severity};
use permanence_returns::{Context, Holds, SourceFile, open_mapped};
use permanence_service::{Caller, Fault, ServiceError, Services};
use permanence_store::StoreError;

use super::facts::{FACT, named};
use super::mapping::{MappingEntry, advice};
use super::sheet_tables::{claims, layouts, positions_of};
use super::translation;
use crate::content::{ScratchFolder, unpack, unpacked};
use crate::record::Import;

/// Maximum number of rows that are kept to suggest headings in an error.
const MAX_ROWS: usize = 2_000;
/// Maximum number of cells kept of such a row.
const MAX_CELLS: usize = 200;
/// Maximum number of characters kept of such a cell.
const MAX_CELL_LENGTH: usize = 200;

pub(crate) async fn check(
    services: &Services,
    caller: &Caller,
    import: &Import,
    mapping: Vec<MappingEntry>,
) -> Result<(), ServiceError> {
    if mapping.is_empty() {
        return Ok(());
    }
    let (context, today) = (services.context(caller.clone())?, services.today());
    let dictionary = context.policy(today)?.dictionary();
    let unknown = |(index, entry): (usize, &MappingEntry)| {
        let message = named(entry.fixed.get(FACT)?, dictionary).err()?;
        Some(Fault::new(format!("/mapping/{index}/fixed/{FACT}"), "unknown_fact", message))
    };
    let mut faults: Vec<Fault> = mapping.iter().enumerate().filter_map(unknown).collect();
    let folder = ScratchFolder::create(services, import.id).map_err(StoreError::from)?;
    unpack(services, &caller.council, import, &folder).await?;
    let files = import.files.clone();
    let reading = tokio::task::spawn_blocking(move || {
        let context = Context { today, earlier: &Coverage::default(), scratch: folder.path() };
        compare(&mapping, &unpacked(&files, folder.path()), &context)
    });
    faults.extend(reading.await.map_err(|_| StoreError::Abandoned)?.map_err(StoreError::from)?);
    if faults.is_empty() { Ok(()) } else { Err(ServiceError::Invalid(faults)) }
}

fn compare(
    mapping: &[MappingEntry],
    files: &[SourceFile<'_>],
    context: &Context<'_>,
) -> std::io::Result<Vec<Fault>> {
    let (offered, translated) = (RefCell::new(Vec::new()), RefCell::new(BTreeSet::new()));
    let claim = |file: &str, name: Option<&str>, row: &[String]| {
        let fitting = mapping.iter().position(|it| translation::of(it, file, name, row).is_some());
        translated.borrow_mut().extend(fitting);
        let mut offered = offered.borrow_mut();
        if offered.len() < MAX_ROWS {
            let cells =
                row.iter().take(MAX_CELLS).map(|cell| cell.chars().take(MAX_CELL_LENGTH).collect());
            let (file, name) = (file.to_owned(), name.map(str::to_owned));
            offered.push(Sheet { file, name, headings: cells.collect(), ..Sheet::default() });
        }
        claims(mapping, file, name, row)
    };
    let mut reader = open_mapped(files, context, &[], Holds::default(), &claim)?;
    let (sheets, offered) = (reader.take_plain(), offered.take());
    let is_found = |entry: &MappingEntry| {
        sheets.iter().any(|sheet| {
            let found = layouts(mapping, &sheet.file, sheet.name.as_deref(), &sheet.headings);
            found.iter().any(|layout| layout.entry == Some(entry))
        })
    };
    let entries = mapping.iter().enumerate();
    let missing: Vec<_> =
        entries.filter(|(at, it)| !translated.borrow().contains(at) && !is_found(it)).collect();
    if missing.is_empty() {
        return Ok(Vec::new());
    }
    let issues = reader.next_batch()?.map(|batch| batch.issues).unwrap_or_default();
    let mut faults: Vec<Fault> = issues.iter().filter_map(|it| unreadable(it, files)).collect();
    if faults.is_empty() {
        for (index, entry) in missing {
            faults.extend(why_not(&format!("/mapping/{index}"), entry, &offered));
        }
    }
    faults.truncate(100);
    Ok(faults)
}

/// The error for a file that could not be read at all, and so not be searched for headings.
fn unreadable(issue: &Issue, files: &[SourceFile<'_>]) -> Option<Fault> {
    let is_whole = issue.action == Action::FileNotUsed && issue.table.is_none();
    if !is_whole || issue.severity != Severity::Error || issue.column.is_some() {
        return None;
    }
    let index = files.iter().position(|file| issue.file.starts_with(file.name))?;
    let row = issue.row.map(|row| format!("Row {row}: ")).unwrap_or_default();
    Some(Fault::new(format!("/files/{index}"), issue.rule.id(), row + issue.rule.text()))
}

/// Explains why no sheet matches an entry of the mapping. `rows` are the first rows of all sheets.
fn why_not(at: &str, entry: &MappingEntry, rows: &[Sheet]) -> Vec<Fault> {
    let fault =
        |member: &str, message: String| Fault::new(format!("{at}/{member}"), "not_found", message);
    let score = |row: &&Sheet| {
        let headings: Vec<&str> = row.headings.iter().map(String::as_str).collect();
        let wanted = || entry.columns.values();
        let exact = wanted().filter(|it| !positions_of(it, &row.headings).is_empty()).count();
        (exact, wanted().filter(|it| closest_word(it, &headings).is_some()).count())
    };
    let candidates = rows.iter().rev().filter(|row| entry.is_for(&row.file, row.name.as_deref()));
    let Some(best) = candidates.max_by_key(score) else {
        let of_file = || rows.iter().filter(|row| entry.is_for_file(&row.file));
        let mut names: Vec<&str> = of_file().filter_map(|row| row.name.as_deref()).collect();
        names.dedup();
        let message = match &entry.sheet {
            _ if of_file().next().is_none() => {
                return vec![fault("file", "No file with this name has any rows.".to_owned())];
            }
            Some(sheet) if !names.is_empty() => {
                format!("No sheet with this name has any rows. {}", advice(sheet, &names))
            }
            _ => "No file is a workbook. Leave out `sheet` for a text file.".to_owned(),
        };
        return vec![fault("sheet", message)];
    };
    let headings: Vec<&str> =
        best.headings.iter().map(String::as_str).filter(|it| !it.is_empty()).collect();
    // A row without any expected heading may be data about a child, so the message does not quote it.
    let is_heading = score(&best).0 > 0;
    let faults = entry.columns.iter().filter_map(|(name, heading)| {
        let message = match positions_of(heading, &best.headings).len() {
            1 => return None,
            0 if is_heading || closest_word(heading, &headings).is_some() => {
                format!("No column has this heading. {}", advice(heading, &headings))
            }
            0 => "No column has this heading in the first 50 rows.".to_owned(),
            _ => "Several columns have this heading. Add `#1` for the first, `#2` for the second."
                .to_owned(),
        };
        Some(fault(&format!("columns/{name}"), message))
    });
    let mut faults: Vec<Fault> = faults.collect();
    if faults.is_empty() {
        faults.push(fault(
            "columns",
            "All headings of a sheet must be in one row, and the sheet must not be another table."
                .to_owned(),
        ));
    }
    faults
}
