//! `permanence report`: writes the weekly list from a council's files, without a server.

mod earlier;
mod page;
mod sheets;
mod steps;
pub(super) mod work;

use std::io::Write;
use std::path::{Path, PathBuf};

use chrono::NaiveDate;
use clap::Args;
use permanence_core::Code;
use permanence_core::care::CollectionYear;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::Window;
use permanence_drift::weekly::lists::{ListKind, Weekly};
use permanence_drift::weekly::page::{Named, PageOne};
use permanence_imports::record::ImportIssue;
use permanence_imports::summary::{counted, place};
use permanence_returns::report::Section;
use permanence_returns::{is_majority, is_many};
use permanence_service::config::Config;
use tempfile::NamedTempFile;

use super::Failure;
use super::rulebooks::Rulebooks;

/// Maximum number of problems printed; the workbook has all.
const MAX_SHOWN: usize = 5;

/// Options of the command.
#[derive(Debug, Args)]
#[command(
    after_help = "Exit status:\n  0  the report was written; problems in the files are printed and are part of it\n  1  nothing was written\n  2  invalid command line"
)]
pub struct Options {
    /// Files or folders with returns, Annex A lists or anything else that `permanence import` reads
    #[arg(required = true)]
    paths: Vec<PathBuf>,
    /// Code of the council whose policy applies beside the law [default: the law of England alone]
    #[arg(long, value_name = "CODE")]
    council: Option<String>,
    #[command(flatten)]
    rulebooks: Rulebooks,
    /// File to write: .xlsx for all lists, .html for page one, .csv for the children who need action
    #[arg(long, value_name = "FILE", value_parser = output)]
    out: Output,
    /// Day of the list, such as 2026-03-31 [default: today]
    #[arg(long, value_name = "DATE", value_parser = date)]
    as_of: Option<NaiveDate>,
    /// An earlier report as .html or .xlsx, to show which children are new; it can be the file of --out
    #[arg(long, value_name = "FILE")]
    since: Option<PathBuf>,
    /// Number of weeks in which a time limit is due soon
    #[arg(long, default_value_t = Window::WEEKS, value_parser = clap::value_parser!(u8).range(1..=13))]
    weeks: u8,
    /// Day from which the council's own process steps, such as panel hearings, are tracked in the tables of decisions or facts
    #[arg(long, value_name = "DATE", value_parser = date)]
    steps_tracked_from: Option<NaiveDate>,
    /// Collection year of all files, such as 2025-26, if the files do not show it
    #[arg(long)]
    year: Option<CollectionYear>,
    /// JSON file that names the columns of tables with other headings; see docs/first-day.md
    #[arg(long, value_name = "FILE")]
    mapping: Option<PathBuf>,
}

#[derive(Debug, Clone)]
struct Output {
    path: PathBuf,
    format: Format,
}

#[derive(Debug, Clone, Copy)]
enum Format {
    Workbook,
    Page,
    Csv,
}

struct Report {
    /// The edition of the day of the list.
    policy: Policy,
    lists: Weekly,
    earlier: Option<Named>,
    /// The errors and warnings of the import: those about whole files, then the errors, then the warnings.
    problems: Vec<Problem>,
    /// How each table was read.
    tables: Vec<Section>,
}

struct Problem {
    issue: ImportIssue,
    /// The child whom it concerns.
    reference: Option<String>,
}

/// Reads the files and writes the report.
pub fn run(options: &Options, config: Config, out: &mut impl Write) -> Result<(), Failure> {
    let path = &options.out.path;
    let unwritable = |cause: std::io::Error| {
        format!("--out: {} cannot be written: {}", path.display(), cause.kind())
    };
    let folder = path.parent().filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."));
    // Find out before the work that it cannot be saved.
    tempfile::tempfile_in(folder).map_err(unwritable)?;
    let earlier = options.since.as_deref().map(earlier::read).transpose()?;
    let report = Report { earlier, ..work::compute(options, config)? };
    if report.earlier.as_ref().is_some_and(|it| it.on > report.lists.window.as_of) {
        return Err("--since: that report is of a later day than this one".into());
    }
    let bytes = match options.out.format {
        Format::Workbook => permanence_pages::workbook(&sheets::all(&report))?,
        Format::Page => {
            let named = serde_json::to_string(&report.lists.named())?;
            permanence_pages::html_overview(&page::page(&report), &named).into_bytes()
        }
        Format::Csv => sheets::csv(&report),
    };
    // An earlier report is replaced only by a complete one.
    let mut file = NamedTempFile::new_in(folder).map_err(unwritable)?;
    file.write_all(&bytes).map_err(unwritable)?;
    file.persist(path).map_err(|failed| unwritable(failed.error))?;
    for line in report.warnings().into_iter().chain(first_problems(&report.problems)) {
        writeln!(std::io::stderr(), "{line}")?;
    }
    let [overdue, soon, missing] = [ListKind::Overdue, ListKind::DueSoon, ListKind::MissingData]
        .map(|it| report.lists.count(it));
    let children = counted(report.lists.checked(), "child", "children");
    writeln!(out, "{}. {}", report.policy.council.name, report.lists.dates())?;
    writeln!(out, "{children}: {overdue} overdue, {soon} due soon, {missing} with missing data.")?;
    let [waiting, in_care] =
        [ListKind::WaitingLongest, ListKind::Tracker].map(|it| report.lists.count(it));
    writeln!(out, "Waiting too long: {waiting} of the {in_care} in care.")?;
    for line in report.page_one().news().into_iter().chain(report.lists.not_checked()) {
        writeln!(out, "{line}")?;
    }
    Ok(writeln!(out, "Written to {}.", path.display())?)
}

impl Report {
    fn page_one(&self) -> PageOne<'_> {
        let Self { lists, policy, earlier, .. } = self;
        PageOne { lists, policy, cautions: self.warnings(), earlier: earlier.as_ref() }
    }

    /// What a reader must know before trusting the list.
    fn warnings(&self) -> Vec<String> {
        let errors = self.problems.iter().filter(|it| it.issue.severity == "error").count();
        let faulty = (!self.problems.is_empty()).then(|| {
            format!(
                "The files have {} and {}{}.",
                counted(errors, "error", "errors"),
                counted(self.problems.len() - errors, "warning", "warnings"),
                if errors > 0 { ", so the list may be incomplete" } else { "" }
            )
        });
        let (overdue, checked) = (self.lists.overdue_in_law(), self.lists.checked());
        let implausible = is_many(overdue, checked) && is_majority(overdue, checked);
        let implausible = implausible.then(|| {
            "Most children are overdue under the law, which is unlikely. Check that the files have all reviews and plans.".to_owned()
        });
        self.lists.cautions().into_iter().chain(implausible).chain(faulty).collect()
    }

    /// A code in words; empty if there is none.
    fn label(&self, code: Option<&str>) -> String {
        let code = code.and_then(|code| Code::new(code).ok());
        code.map(|code| self.policy.dictionary().vocabulary().label(&code)).unwrap_or_default()
    }
}

impl Problem {
    fn is_about_file(&self) -> bool {
        self.issue.case_id.is_none() && self.issue.line.is_none()
    }
}

fn first_problems(problems: &[Problem]) -> Vec<String> {
    let line = |Problem { issue, reference }: &Problem| {
        let child = reference.as_ref().filter(|_| issue.file.is_none());
        format!(
            "  {}{}{}",
            child.map(|it| format!("child {it}: ")).unwrap_or_default(),
            place(issue.file.as_deref(), issue.line, issue.field.as_deref()),
            issue.message
        )
    };
    let more = problems.len().saturating_sub(MAX_SHOWN);
    let more = (more > 0).then(|| format!("  and {more} more, which a report as .xlsx lists."));
    problems.iter().take(MAX_SHOWN).map(line).chain(more).collect()
}

fn output(text: &str) -> Result<Output, &'static str> {
    let path = PathBuf::from(text);
    let ending = path.extension().unwrap_or_default().to_string_lossy().to_lowercase();
    let format = match ending.as_str() {
        "xlsx" => Format::Workbook,
        "html" | "htm" => Format::Page,
        "csv" => Format::Csv,
        _ => return Err("the name must end in .xlsx, .html or .csv"),
    };
    Ok(Output { path, format })
}

pub(super) fn date(text: &str) -> Result<NaiveDate, &'static str> {
    // `31-03-26` would be a day of the year 31.
    let day = text.parse().ok().filter(|_| text.find('-') == Some(4));
    day.ok_or("expected a date with the year first, such as 2026-03-31")
}
