//! `permanence import`: sends files to a running service, waits for the import and prints its result.

use std::io::Write;
use std::path::{Path, PathBuf};

use clap::Args;
use indicatif::ProgressBar;
use itertools::Itertools as _;
use permanence_core::care::{CollectionYear, NoCollectionYear};
use permanence_imports::summary::{
    PRINTED_NOTICES, RESTRICTED_COLUMN, Shortfall, Summary, counted, place,
};
use permanence_returns::format::Table;
use permanence_returns::report::Rule;
use serde_json::Value;

use super::Failure;
use permanence_play::remote::{Content, FileToSend, Remote};

/// Maximum number of issues printed; the others are only counted.
const MAX_SHOWN: usize = 20;

const NOT_RECOGNISED: &str = r#"nothing was imported: no table was recognised. To import a spreadsheet of your own, name its columns in a file for --mapping, such as
  [{"table": "allocations", "sheet": "Tracker", "columns": {"reference": "Child ID", "socialWorker": "SW"}}]
docs/imports.md lists the tables and their columns"#;

/// Exit status of an incomplete import.
pub(super) const INCOMPLETE: u8 = 3;

/// The import succeeded, but a file or rows of a child were not used.
#[derive(Debug, thiserror::Error)]
#[error("the import is incomplete: {shortfall}; see the report for the reasons")]
pub struct Incomplete {
    shortfall: Shortfall,
}

/// Options of the command.
#[derive(Debug, Args)]
#[command(
    after_help = "Exit status:\n  0  everything was imported; the report can contain warnings\n  1  nothing was imported, or the import failed\n  2  invalid command line\n  3  imported, but a file was rejected, rows of a child were not used, or a change was held back"
)]
pub struct Options {
    /// Code of the council
    #[arg(long)]
    council: String,
    /// URL of the server
    #[arg(long, env = "PERMANENCE_URL", default_value = "http://127.0.0.1:8080")]
    url: String,
    /// Access token with the permission imports.write; for a development server, `permanence token` creates one
    #[arg(long, env = "PERMANENCE_TOKEN", hide_env_values = true)]
    token: String,
    /// Create only the report and store nothing else
    #[arg(long)]
    dry_run: bool,
    /// Import the files even if they are older than the stored data or lack many of its records, and withdraw what they lack
    #[arg(long)]
    confirm: bool,
    /// Import the files even if the latest import had the same ones
    #[arg(long)]
    again: bool,
    /// The SSD extract has all records of its children from the last six years: withdraw their others of that time, and show missing reviews and plans
    #[arg(long)]
    complete: bool,
    /// Store the children's names from an SSD extract or Annex A list 8
    #[arg(long)]
    store_names: bool,
    /// Collection year of all files, such as 2025-26, if the files do not show it
    #[arg(long, value_parser = year)]
    year: Option<String>,
    /// JSON file that names the columns of tables with other headings; see docs/imports.md
    #[arg(long, value_name = "FILE")]
    mapping: Option<PathBuf>,
    /// Files or folders with CSV, XML, workbook or ZIP files, for any number of years. The report names files by their path below
    /// the folder
    #[arg(required = true)]
    paths: Vec<PathBuf>,
}

/// Sends the files, waits for the import and prints its result.
///
/// # Errors
///
/// If a file cannot be read, the service is not available or the import fails; [`Incomplete`] if something was not used.
pub fn run(options: &Options, out: &mut impl Write) -> Result<(), Failure> {
    let mut files = files(&options.paths)?;
    let switches = [
        ("dryRun", options.dry_run),
        ("confirm", options.confirm),
        ("again", options.again),
        ("complete", options.complete),
        ("storeNames", options.store_names),
    ];
    let on = switches.into_iter().filter(|(_, is_on)| *is_on);
    let mut members: Vec<_> = on.map(|(name, _)| (name, "true".to_owned())).collect();
    if let Some(path) = &options.mapping {
        members.push(("mapping", take_mapping(path, &mut files)?));
    }
    for file in &mut files {
        file.year.clone_from(&options.year);
    }
    if files.is_empty() {
        return Err("no CSV, XML, workbook or ZIP files found; name the files, or the folder that contains them".into());
    }
    let remote = Remote::new(&options.url, options.token.clone())?;
    actix_web::rt::System::new().block_on(async {
        let bar = ProgressBar::new(0);
        let mut answers = 0_u32;
        let import = remote
            .import(&options.council, &members, &files, |done, of| {
                answers += 1;
                bar.set_length(of);
                bar.set_position(done);
            })
            .await?;
        bar.finish_and_clear();
        // A new import is never finished in the first answer.
        if answers == 1 {
            let at = import.get("finishedAt").and_then(Value::as_str).unwrap_or_default();
            writeln!(out, "These files were already imported at {at}, so nothing was done. Add --again to import them again. The report of that import:")?;
        }
        let id = import.get("id").and_then(Value::as_str).unwrap_or_default();
        let path = format!("/v1/councils/{}/imports/{id}/issues", options.council);
        let mut lines = IssueLines::default();
        let query = "limit=200&severity=error&severity=warning";
        for query in [query, &format!("limit=200&rule={}", PRINTED_NOTICES.join("&rule="))] {
            remote.each(&path, query, |issue| lines.add(issue)).await?;
        }
        lines.count_hidden(&import);
        for issue in &mut lines.shown {
            name_child(&remote, &options.council, issue).await;
        }
        report(&import, &lines, out)?;
        if import.pointer("/result/rowsUsed").and_then(Value::as_u64) == Some(0) {
            let sections = import.pointer("/result/sections").and_then(Value::as_array);
            let is_unknown = |section: &Value| section.get("table").is_none_or(Value::is_null);
            return Err(
                match sections.is_some_and(|it| !it.is_empty() && it.iter().all(is_unknown)) {
                    true => NOT_RECOGNISED.into(),
                    false => "nothing was imported; see the report for the reasons".into(),
                },
            );
        }
        match lines.shortfall {
            shortfall if shortfall.is_empty() => Ok(()),
            shortfall => Err(Incomplete { shortfall }.into()),
        }
    })
}

/// Collects the issues of an import, to print the first of them and count the rest.
#[derive(Debug, Default)]
struct IssueLines {
    /// The issues about a whole table or import. They explain many others, so they all come first.
    general: Vec<Value>,
    shown: Vec<Value>,
    more: usize,
    shortfall: Shortfall,
    /// The numbers of errors and of warnings that the caller may see. Issues of restricted cases are counted apart.
    listed: [usize; 2],
    hidden: [usize; 2],
}

impl IssueLines {
    fn add(&mut self, issue: Value) {
        let text = |name: &str| issue.get(name).and_then(Value::as_str).unwrap_or_default();
        let is = |name: &str, wanted: &str| text(name) == wanted;
        self.shortfall.add(["severity", "action", "rule"].map(text), 1);
        for (count, severity) in self.listed.iter_mut().zip(["error", "warning"]) {
            *count += usize::from(is("severity", severity));
        }
        let has_row = issue.get("row").is_some_and(|it| !it.is_null());
        let is_of_table = is("column", RESTRICTED_COLUMN)
            || Table::ALL.iter().any(|table| is("column", table.name()));
        if !has_row && is("caseId", "") && (is_of_table || is("rule", Rule::ManyAbsent.id())) {
            self.general.push(issue);
        } else if self.shown.len() < MAX_SHOWN
            || is("action", "file_not_used")
            || (!has_row && (!is("file", "") || is("rule", "episode_out_of_date")))
        {
            self.shown.push(issue);
        } else {
            self.more += 1;
        }
    }

    /// The totals include the issues of restricted cases. Each such error counts as a refused row.
    fn count_hidden(&mut self, import: &Value) {
        let totals = ["errors", "warnings"].map(|name| {
            let total = import.pointer(&format!("/result/{name}")).and_then(Value::as_u64);
            total.and_then(|it| usize::try_from(it).ok()).unwrap_or_default()
        });
        let ([errors, warnings], [listed_errors, listed_warnings]) = (totals, self.listed);
        self.hidden =
            [errors.saturating_sub(listed_errors), warnings.saturating_sub(listed_warnings)];
        self.shortfall.add(["error", "row_not_used", ""], self.hidden[0]);
    }
}

/// Adds the child's reference to an issue without a row. If the token cannot read the case, the issue keeps only its id.
async fn name_child(remote: &Remote, council: &str, issue: &mut Value) {
    let id = issue.get("caseId").and_then(Value::as_str);
    let Some(id) = id.filter(|_| issue.get("file").is_none_or(Value::is_null)) else { return };
    if let Ok(case) = remote.get(&format!("/v1/councils/{council}/cases/{id}")).await
        && let (Some(reference), Value::Object(members)) = (case.get("reference"), issue)
    {
        members.insert("reference".to_owned(), reference.clone());
    }
}

/// Reads the file of `--mapping`, and takes it out of the files to import: it may be in their folder.
pub(super) fn take_mapping(path: &Path, files: &mut Vec<FileToSend>) -> Result<String, Failure> {
    let text = std::fs::read_to_string(path)
        .map_err(|cause| format!("--mapping: {} cannot be read: {cause}", path.display()))?;
    let own = path.canonicalize().ok();
    files.retain(
        |file| !matches!(&file.content, Content::File(it) if it.canonicalize().ok() == own),
    );
    Ok(encoding_rs::UTF_8.decode_with_bom_removal(text.as_bytes()).0.into_owned())
}

fn year(text: &str) -> Result<String, NoCollectionYear> {
    let year: CollectionYear = text.parse()?;
    Ok(year.to_string())
}

/// The files to send, named by their path below the common folder of all arguments. The rest of the path concerns only this
/// machine.
pub(super) fn files(paths: &[PathBuf]) -> Result<Vec<FileToSend>, Failure> {
    let mut found = Vec::new();
    let mut folders = Vec::new();
    for path in paths {
        folders.push(std::path::absolute(Path::new(".").join(base(path)))?);
        gather(&std::path::absolute(path)?, &mut found)?;
    }
    let common = folders.into_iter().reduce(common_folder).unwrap_or_default();
    let name = |path: &Path| {
        let below = path.strip_prefix(&common).unwrap_or(path);
        below.iter().map(|part| part.to_string_lossy()).join("/")
    };
    Ok(found
        .into_iter()
        .map(|path| FileToSend { name: name(&path), content: Content::File(path), year: None })
        .collect())
}

/// The folder from which the files of an argument are named. The name of the given folder is included, because it can contain the
/// year; the folders above it concern only this machine.
fn base(path: &Path) -> &Path {
    let named = if path.is_dir() { path } else { path.parent().unwrap_or(path) };
    match named.file_name() {
        Some(_) => named.parent().unwrap_or(named),
        None => named,
    }
}

fn common_folder(one: PathBuf, other: PathBuf) -> PathBuf {
    one.components()
        .zip(other.components())
        .take_while(|(one, other)| one == other)
        .map(|(part, _)| part)
        .collect()
}

fn gather(path: &Path, files: &mut Vec<PathBuf>) -> Result<(), Failure> {
    if path.is_dir() {
        let mut entries: Vec<PathBuf> =
            std::fs::read_dir(path)?.map_ok(|entry| entry.path()).try_collect()?;
        entries.sort();
        for entry in entries.iter().filter(|entry| entry.is_dir() || is_return(entry)) {
            gather(entry, files)?;
        }
    } else if !files.iter().any(|known| known == path) {
        files.push(path.to_owned());
    }
    Ok(())
}

/// Whether a file in a folder can be part of a return. Files named on the command line are always sent.
fn is_return(path: &Path) -> bool {
    let kinds = ["csv", "txt", "tsv", "xml", "json", "xls", "xlsx", "xlsm", "xlsb", "ods", "zip"];
    // Spreadsheet programs put a lock file beside an open workbook, and macOS puts one beside each copied file.
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    !name.starts_with("~$")
        && !name.starts_with("._")
        && path
            .extension()
            .is_some_and(|end| kinds.iter().any(|kind| end.eq_ignore_ascii_case(kind)))
}

fn report(import: &Value, lines: &IssueLines, out: &mut impl Write) -> Result<(), Failure> {
    let result = import.get("result").cloned().unwrap_or_default();
    writeln!(out, "{}", Summary::of_response(result)?)?;
    for issue in lines.general.iter().chain(&lines.shown) {
        writeln!(out, "  {}", issue_line(issue))?;
    }
    if lines.more > 0 {
        writeln!(out, "  and {} more; use listImportIssues to read them.", lines.more)?;
    }
    let [errors, warnings] = lines.hidden;
    if errors + warnings > 0 {
        writeln!(
            out,
            "  Not shown, because they are about restricted cases: {} and {}. A user with access to those cases can read them with listImportIssues.",
            counted(errors, "error", "errors"),
            counted(warnings, "warning", "warnings")
        )?;
    }
    Ok(())
}

fn issue_line(issue: &Value) -> String {
    let text = |name: &str| issue.get(name).and_then(Value::as_str);
    let place = place(text("file"), issue.get("row").and_then(Value::as_i64), text("column"));
    let [rule, message, action] =
        ["rule", "message", "action"].map(|name| text(name).unwrap_or("-"));
    let case = text("caseId").filter(|_| text("file").is_none()).map(|id| format!("case {id}: "));
    let case = text("reference").map(|it| format!("child {it}: ")).or(case).unwrap_or_default();
    format!("{case}{place}[{rule}] {message} ({action})")
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn files_are_named_by_their_path_below_the_given_folder() {
        let folder = tempfile::tempdir().unwrap();
        for file in
            ["returns/2023/episodes.csv", "returns/2024/episodes.csv", "returns/2024/notes.md"]
        {
            let path = folder.path().join(file);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, "CHILD").unwrap();
        }
        let names = |paths: &[&str]| -> Vec<String> {
            let paths: Vec<PathBuf> = paths.iter().map(|path| folder.path().join(path)).collect();
            files(&paths).unwrap().into_iter().map(|file| file.name).collect()
        };
        let both = ["2023/episodes.csv", "2024/episodes.csv"];
        assert_eq!(names(&["returns"]), both.map(|name| format!("returns/{name}")));
        assert_eq!(names(&["returns/2023"]), ["2023/episodes.csv"]);
        assert_eq!(names(&["returns/2023/episodes.csv"]), ["2023/episodes.csv"]);
        assert_eq!(names(&["returns/2023", "returns/2024"]), both);
        assert_eq!(names(&["returns/2023/episodes.csv", "returns/2024"]), both);
        assert_eq!(base(Path::new(".")), Path::new("."));
        assert_eq!(base(Path::new("episodes.csv")), Path::new(""));
    }
}
