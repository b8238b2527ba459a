//! Writes `report.txt` for an import from a watched folder.
//! The script `permanence-import` derives its exit status from the first words of the report's lines, so these must not change.

use std::fs::{self, File};
use std::io::{BufWriter, Write};
use std::path::Path;

use itertools::Itertools as _;
use permanence_cases::record::Case;
use permanence_cases::store::case_list_by_ids;
use permanence_returns::format::Table;
use permanence_service::{Caller, Fault, ServiceError, Services};
use permanence_store::ids::ImportId;
use permanence_store::{Conn, StoreError};

use crate::latest::shortfall;
use crate::record::{Import, ImportIssue, ImportStatus, IssueFilter};
use crate::service::{self, ImportResult};
use crate::summary::{PRINTED_NOTICES, Summary, place};

pub(super) const REPORT: &str = "report.txt";
/// Number of issues read at a time.
const PAGE: u16 = 200;
const NOTHING: &str = "Nothing was imported";

/// The report of an import that has ended.
/// If the files were deleted, a row number alone is of little use.
/// The report then names the child of each row, and omits notices about rows.
pub(super) struct Report<'a> {
    pub(super) services: &'a Services,
    pub(super) caller: &'a Caller,
    pub(super) import: &'a Import,
    pub(super) has_files: bool,
}

impl Report<'_> {
    pub(super) async fn write(&self, folder: &Path) -> Result<(), ServiceError> {
        let mut text = ReportFile::create(folder)?;
        text.add(self.head().await?)?;
        let of = |names: &[&str]| names.iter().map(|it| (*it).to_owned()).collect();
        let grave = IssueFilter { severity: of(&["error", "warning"]), ..IssueFilter::default() };
        let printed = IssueFilter { rule: of(&PRINTED_NOTICES), ..IssueFilter::default() };
        let is_general = |it: &ImportIssue| it.line.is_none() && it.case_id.is_none();
        // Issues about whole files come first, because they often explain the issues about rows.
        self.issues(&grave, is_general, &mut text).await?;
        self.issues(&printed, |_| true, &mut text).await?;
        self.issues(&grave, |it| !is_general(it), &mut text).await?;
        if self.has_files {
            let notices = IssueFilter { severity: of(&["notice"]), ..IssueFilter::default() };
            let is_other = |it: &ImportIssue| !PRINTED_NOTICES.contains(&it.rule.as_str());
            self.issues(&notices, is_other, &mut text).await?;
        }
        Ok(text.finish()?)
    }

    async fn head(&self) -> Result<Vec<String>, ServiceError> {
        let Import { id, status, problem, result, dry_run, .. } = self.import;
        let mut lines = vec![format!("Import {id}: {}", status.as_str())];
        lines.extend(problem.clone());
        if *status == ImportStatus::Succeeded {
            let result: ImportResult =
                serde_json::from_value(result.clone()).map_err(StoreError::from)?;
            // A list of restricted records is meaningful even without rows: it says that no record is restricted.
            let tables = result.sections.iter().map(|it| it.table).dedup();
            let is_empty = result.rows_used == 0 && !tables.eq([Some(Table::RestrictedRecords)]);
            lines.push(Summary::from(result).to_string());
            let shortfall = shortfall(&self.services.store, &self.caller.council, *id).await?;
            if is_empty {
                lines.push(format!("{NOTHING}."));
            } else if !shortfall.is_empty() {
                lines.push(format!("The import is incomplete: {shortfall}."));
            }
        }
        lines.extend(dry_run.then(|| "This was a dry run, so nothing was stored.".to_owned()));
        Ok(lines)
    }

    async fn issues(
        &self,
        filter: &IssueFilter,
        is_wanted: impl Fn(&ImportIssue) -> bool,
        text: &mut ReportFile<'_>,
    ) -> Result<(), ServiceError> {
        let (Self { services, caller, has_files, .. }, mut after) = (self, None);
        loop {
            let (id, filter) = (self.import.id, filter.clone());
            let (mut issues, next) = service::list_issues_with_references(
                services, caller, !has_files, id, filter, after, PAGE,
            )
            .await?;
            // The heading of a held-back import already has the message of the issue that held it back.
            let problem = self.import.problem.as_deref().unwrap_or_default();
            issues.retain(|it| is_wanted(it) && !problem.starts_with(&it.message));
            let ids: Vec<_> = issues.iter().filter_map(|issue| issue.case_id).collect();
            let read = async |conn: &mut Conn| case_list_by_ids(conn, &caller.council, &ids).await;
            let cases = self.services.store.read(read).await?;
            text.add(issues.iter().map(|issue| self.line(issue, &cases)))?;
            after = next;
            if after.is_none() {
                return Ok(());
            }
        }
    }

    fn line(&self, issue: &ImportIssue, cases: &[Case]) -> String {
        let place = place(issue.file.as_deref(), issue.line, issue.field.as_deref());
        let is_named = issue.file.is_none() || !self.has_files;
        let child = match cases.iter().find(|case| is_named && Some(case.id) == issue.case_id) {
            // People who can read the folder must not learn the reference of a restricted case.
            Some(case) if case.restricted => format!("case {}: ", case.id),
            Some(case) => format!("child {}: ", case.reference),
            None => issue.reference.as_ref().map(|it| format!("child {it}: ")).unwrap_or_default(),
        };
        let code = if self.has_files { String::new() } else { format!(" [{}]", issue.rule) };
        format!("{}: {child}{place}{}{code}", issue.severity, issue.message)
    }
}

/// Writes the report for files that were not imported because their `mapping.json` is invalid.
pub(super) fn write_refusal(
    folder: &Path,
    id: ImportId,
    faults: &[Fault],
) -> Result<(), StoreError> {
    let mut text = ReportFile::create(folder)?;
    let status = ImportStatus::Failed.as_str();
    text.add([
        format!("Import {id}: {status}"),
        format!("{NOTHING}, because mapping.json cannot be used."),
    ])?;
    text.add(faults.iter().map(|it| format!("error: {}: {}", it.pointer, it.message)))?;
    text.finish()
}

/// A report being written. It has a temporary name until `finish`, so that `report.txt` is always complete.
struct ReportFile<'a> {
    folder: &'a Path,
    file: BufWriter<File>,
}

impl<'a> ReportFile<'a> {
    const UNFINISHED: &'static str = "report.part";

    fn create(folder: &'a Path) -> Result<Self, StoreError> {
        Ok(Self { folder, file: BufWriter::new(File::create(folder.join(Self::UNFINISHED))?) })
    }

    fn add(&mut self, lines: impl IntoIterator<Item = String>) -> Result<(), StoreError> {
        Ok(lines.into_iter().try_for_each(|line| writeln!(self.file, "{line}"))?)
    }

    fn finish(mut self) -> Result<(), StoreError> {
        self.file.flush()?;
        drop(self.file);
        Ok(fs::rename(self.folder.join(Self::UNFINISHED), self.folder.join(REPORT))?)
    }
}
