//! `permanence report`: writes the weekly list from a council's files, without a server.
//!
//! The command imports the files into a temporary database (`work`), takes over what people typed into earlier reports
//! (`earlier`, `typed`), and writes a workbook, a CSV file (`sheets`) or a page (`page`).

mod answers;
mod earlier;
mod memory;
mod page;
mod sheets;
mod snapshot;
mod steps;
mod typed;
pub(super) mod work;

use std::io::Write;
use std::path::{Path, PathBuf};

use chrono::NaiveDate;
use clap::Args;
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::care::CollectionYear;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Window, long_date};
use permanence_drift::weekly::changes::Changes;
use permanence_drift::weekly::lists::{Entry, ListKind, Weekly};
use permanence_drift::weekly::notes::{Delay, Notes};
use permanence_drift::weekly::page::{NameStyle, PageOne};
use permanence_drift::weekly::sheet::AGE;
use permanence_drift::weekly::snapshot::Snapshot;
use permanence_imports::record::ImportIssue;
use permanence_imports::summary::{counted, place};
use permanence_os::files::is_held_open;
use permanence_pages::Cell;
use permanence_returns::report::Section;
use permanence_returns::{PlanReading, PlanText, is_majority, is_many};
use permanence_service::config::Config;
use tempfile::NamedTempFile;

use self::typed::{DroppedValue, TypedValues};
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
    /// Name of the council, for the title [default: that in its rulebook]
    #[arg(long, value_name = "NAME")]
    council_name: Option<String>,
    /// File to write: .xlsx for all lists, .html for a page to print, .csv for the children who need action; repeat it
    /// for several
    #[arg(long, value_name = "FILE", value_parser = output, required = true)]
    out: Vec<Output>,
    /// Show `initials` or `full` names beside the references, if the files have names
    #[arg(long, value_name = "STYLE", value_parser = name_style)]
    names: Option<NameStyle>,
    /// Day of the list, such as 2026-03-31 [default: today]
    #[arg(long, value_name = "DATE", value_parser = date)]
    as_of: Option<NaiveDate>,
    /// An earlier report as .xlsx or .html, to show what has changed and to read its notes and answers; it can be a file of --out. For several copies, repeat it or name their folder
    #[arg(long, value_name = "FILE")]
    since: Vec<PathBuf>,
    /// Number of weeks that "due soon" looks ahead, 1 to 13
    #[arg(long, default_value_t = Window::WEEKS, value_parser = clap::value_parser!(u8).range(1..=13))]
    weeks: u8,
    /// Day from which the council's own process steps, such as panel hearings, are tracked in the tables of decisions
    /// or facts [default: as configured]
    ///
    /// A kind of step that the files show for no child is reported once as not checked.
    #[arg(long, value_name = "DATE", value_parser = date)]
    steps_tracked_from: Option<NaiveDate>,
    /// The SSD extract has all records of its children from the last six years: a review or plan that it lacks is missing
    #[arg(long)]
    complete: bool,
    /// Collection year of all files, such as 2025-26, if the files do not show it
    #[arg(long)]
    year: Option<CollectionYear>,
    /// JSON file that names the columns of tables with other headings; see docs/imports.md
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

/// Everything that the output files show.
struct Report {
    /// The edition of the policy that is in force on the day of the list.
    policy: Policy,
    lists: Weekly,
    /// The council's name for the title. `None` under the law alone, unless `--council-name` gives one.
    council: Option<String>,
    names: Option<NameStyle>,
    earlier: Option<Snapshot>,
    typed: TypedValues,
    /// The notes and accepted delays from `typed`.
    notes: Notes,
    delays: Vec<Delay>,
    /// The number of typed values that were left out of the earlier report, because it is an HTML page.
    withheld: usize,
    plans: Vec<PlanText>,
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
    for output in &options.out {
        // Fail before the work, and not after it, if the output cannot be saved.
        tempfile::tempfile_in(output.folder()).map_err(|cause| output.unwritable(&cause))?;
    }
    refuse_open_files(&options.out)?;
    let earlier = earlier::read_all(&options.since)?;
    for file in earlier.iter().flat_map(|it| &it.files).filter(|it| is_held_open(it)) {
        let warning = "is open in another program; notes that are not saved yet are not read";
        writeln!(std::io::stderr(), "{} {warning}.", file.display())?;
    }
    for other in earlier.iter().flat_map(|it| &it.unread) {
        let remedy = "--since reads only the .xlsx files that lie directly in its folder";
        writeln!(std::io::stderr(), "{} was not read: {remedy}.", other.display())?;
    }
    for output in options.out.iter().filter(|it| matches!(it.format, Format::Workbook)) {
        earlier::keep_notes(&output.path, earlier.as_ref())?;
    }
    let report = work::compute(options, config, earlier)?;
    let changes =
        report.earlier.as_ref().map(|it| Changes::between(it, &report.lists, &report.policy));
    let page = report.page_one(changes.as_ref());
    let mut files = Vec::new();
    for output in &options.out {
        let bytes = match output.format {
            Format::Workbook => {
                let title = format!("{}. {}", report.council_name(), report.lists.dates());
                permanence_pages::titled_workbook(&sheets::all(&report, &page)?, &title, AGE)?
            }
            Format::Page => permanence_pages::html_overview(
                &page::page(&report, &page),
                &earlier::data(&report)?,
            )
            .into_bytes(),
            Format::Csv => sheets::csv(&report, &page),
        };
        let mut file =
            NamedTempFile::new_in(output.folder()).map_err(|cause| output.unwritable(&cause))?;
        file.write_all(&bytes).map_err(|cause| output.unwritable(&cause))?;
        files.push((output, file));
    }
    // An earlier report is replaced only by a complete one.
    refuse_open_files(&options.out)?;
    for (output, file) in files {
        file.persist(&output.path).map_err(|failed| output.unwritable(&failed.error))?;
    }
    let heading = (!report.typed.dropped.is_empty()).then(|| "Not carried on:".to_owned());
    let of_notes = heading.into_iter().chain(report.not_carried().map(|it| format!("  {it}")));
    for line in
        report.warnings().into_iter().chain(first_problems(&report.problems)).chain(of_notes)
    {
        writeln!(std::io::stderr(), "{line}")?;
    }
    let [overdue, soon, missing] = [ListKind::Overdue, ListKind::DueSoon, ListKind::MissingData]
        .map(|it| report.lists.count(it));
    let children = counted(report.lists.checked(), "child", "children");
    writeln!(out, "{}. {}", report.council_name(), report.lists.dates())?;
    writeln!(out, "{children}: {overdue} overdue, {soon} due soon, {missing} with missing data.")?;
    let [waiting, in_care] =
        [ListKind::WaitingLongest, ListKind::Tracker].map(|it| report.lists.count(it));
    writeln!(out, "Waiting too long: {waiting} of the {in_care} in care.")?;
    for line in changes.as_ref().map(news).into_iter().chain(report.lists.not_checked()) {
        writeln!(out, "{line}")?;
    }
    Ok(writeln!(
        out,
        "Written to {}.",
        options.out.iter().map(|it| it.path.display()).join(" and ")
    )?)
}

/// Windows cannot replace an open file, and a workbook may have notes that are not saved yet.
fn refuse_open_files(outputs: &[Output]) -> Result<(), String> {
    let Some(open) = outputs.iter().find(|it| is_held_open(&it.path)) else { return Ok(()) };
    Err(format!(
        "--out: {} is open in another program, such as Excel; nothing was written. Save and close it, then run this command again",
        open.path.display()
    ))
}

/// One line that counts the changes since the earlier report, by their cause.
fn news(changes: &Changes<'_>) -> String {
    let mut causes = changes.by_cause().map(|(cause, all)| {
        let more = if all.len() > MAX_SHOWN { ", ..." } else { "" };
        let names = all.iter().take(MAX_SHOWN).map(|it| it.reference).join(", ");
        format!("{}: {} ({names}{more}).", cause.label(), all.len())
    });
    let causes = if changes.all.is_empty() { "No change.".to_owned() } else { causes.join(" ") };
    format!("Since {}: {causes}", long_date(changes.since))
}

impl Output {
    fn folder(&self) -> &Path {
        self.path.parent().filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."))
    }

    fn unwritable(&self, cause: &std::io::Error) -> String {
        let why = match cause.kind() {
            std::io::ErrorKind::NotFound => "its folder does not exist".to_owned(),
            other => other.to_string(),
        };
        format!("--out: {} cannot be written: {why}", self.path.display())
    }
}

impl Report {
    fn page_one<'a>(&'a self, changes: Option<&'a Changes<'a>>) -> PageOne<'a> {
        let Self { lists, policy, notes, delays, .. } = self;
        PageOne {
            lists,
            policy,
            council: self.council.as_deref(),
            filters: None,
            cautions: self.warnings(),
            changes,
            notes,
            delays,
            names: self.names,
        }
    }

    /// A sentence for each typed value of an earlier report that this report does not take over.
    fn not_carried(&self) -> impl Iterator<Item = String> {
        self.typed.dropped.iter().map(DroppedValue::sentence)
    }

    fn child(&self, reference: &str) -> Option<&Entry> {
        self.lists.children().find(|it| it.case.reference == reference)
    }

    /// The cell with a child's name. It is empty without `--names`.
    fn name_of(&self, child: Option<&Entry>) -> Cell {
        self.names.zip(child).and_then(|(style, it)| style.of(it)).as_ref().into()
    }

    fn council_name(&self) -> &str {
        self.council.as_deref().unwrap_or(&self.policy.council.name)
    }

    /// What the text of a plan was read as, and how.
    fn reading(&self, plan: &PlanText) -> [String; 2] {
        let what = match plan.reading {
            PlanReading::Option(option) => &self.label(Some(option)),
            PlanReading::OrderForCarers => "Special guardianship or child arrangements",
            PlanReading::Open => "A plan, parallel or other",
            PlanReading::NoPlan => "No plan",
            _ => "Not known",
        };
        let how = match plan.reading {
            _ if plan.is_published => "Published spelling",
            PlanReading::NotUnderstood => "Its words do not clearly name one plan: correct it",
            _ => "From its words: check it",
        };
        [what, how].map(str::to_owned)
    }

    /// What a reader must know before trusting the list.
    fn warnings(&self) -> Vec<String> {
        let errors = self.problems.iter().filter(|it| it.issue.severity == "error").count();
        // A warning about a single row changes little, so it is only counted on the last pages.
        let needs_analyst = errors > 0 || self.problems.iter().any(Problem::is_about_file);
        let faulty = needs_analyst.then(|| {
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
        let mistakes = self.typed.dropped.iter().filter(|it| it.is_mistake).count();
        let notes = (mistakes > 0)
            .then(|| format!("Notes and answers that could not be used as written: {mistakes}."));
        let withheld = (self.withheld > 0).then(|| {
            format!("Notes and answers that the earlier page does not have: {}. To keep them, give its workbook as --since.", self.withheld)
        });
        let version = self.earlier.as_ref().is_some_and(Snapshot::lacks_matters).then(|| {
            "The earlier report is from version 1.0, so some changes come from the new limits."
                .to_owned()
        });
        let nameless =
            self.names.filter(|style| self.lists.children().all(|it| style.of(it).is_none()));
        let nameless = nameless.map(|_| "No file has the children's names.".to_owned());
        self.lists
            .cautions()
            .into_iter()
            .chain([implausible, faulty, notes, withheld, version, nameless].into_iter().flatten())
            .collect()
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

fn name_style(text: &str) -> Result<NameStyle, &'static str> {
    serde_json::from_value(text.into()).map_err(|_| "expected initials or full")
}

pub(super) fn date(text: &str) -> Result<NaiveDate, &'static str> {
    // `31-03-26` would be a day of the year 31.
    let day = text.parse().ok().filter(|_| text.find('-') == Some(4));
    day.ok_or("expected a date with the year first, such as 2026-03-31")
}
