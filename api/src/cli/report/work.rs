//! Imports the files into a temporary database and reads the weekly list from it, with the services of the API.

use std::fs::File;
use std::io::{Read as _, Write as _, stderr};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use indicatif::ProgressBar;
use itertools::Itertools as _;
use permanence_core::care::CollectionYear;
use permanence_drift::weekly::notes::CarriedFromLastReport;
use permanence_drift::weekly::service::{References, WeeklyQuestion, weekly_after};
use permanence_host::plugins::{Council, Councils, from_document};
use permanence_http::app::AppState;
use permanence_http::auth::Authenticator;
use permanence_imports::record::{Import, ImportStatus, IssueFilter};
use permanence_imports::service;
use permanence_imports::service::{ImportResult, IncomingUpload, Progress};
use permanence_imports::summary::{PRINTED_NOTICES, counted};
use permanence_imports::work::work_and_list_plans;
use permanence_os::files::{TEMPORARY_VARIABLE, remove_temporary};
use permanence_panel::people::names::Names;
use permanence_returns::format::Table;
use permanence_returns::report::{Rule, Section};
use permanence_returns::{Declared, PlanText};
use permanence_service::config::{Config, Database};
use permanence_service::{Caller, CouncilContext, Creation, Idempotent, ServiceError};
use permanence_store::Store;
use serde_json::Value;

use super::earlier::EarlierReports;
use super::typed::merge::merge;
use super::typed::settle::settle;
use super::{Options, Problem, Report, answers, first_problems, steps};
use crate::cli::{Failure, hints, import};
use permanence_play::remote::{Content, FileToSend};

/// Number of problems read at a time.
const PAGE: u16 = 2_000;

const SAMPLE: &str = "name your returns or, to try it, run `permanence invent --children 120 --files sample/` and name `sample/`";

/// A council without rules of its own. The law applies to every council.
const LAW_ALONE: &str = r#"{
    "council": {"code": "england", "name": "Law of England", "gss": "E92000001"},
    "editions": [{"edition": {"id": "law", "title": "No local policy"}}]
}"#;

pub(super) fn compute(
    options: &Options,
    mut config: Config,
    earlier: Option<EarlierReports>,
) -> Result<Report, Failure> {
    let (councils, council) = council(options, &config)?;
    if options.council.is_none() || !options.rulebooks.files.is_empty() {
        // The configured councils are not loaded.
        config.councils.retain(|key, _| key.replace('_', "-") == council.code().as_str());
    }
    with_temporary_database(config, councils, council, async |it| {
        report(options, it, earlier).await
    })
}

/// Runs some work on an empty, temporary database. Its folder is removed afterwards, also after an error or a signal.
pub(in crate::cli) fn with_temporary_database<T>(
    config: Config,
    councils: Councils,
    council: Arc<Council>,
    work: impl AsyncFnOnce(&CouncilContext) -> Result<T, Failure>,
) -> Result<T, Failure> {
    let runtime = crate::cli::runtime()?;
    let stopped = crate::cli::stop_signal(&runtime)?;
    let folder = permanence_os::temporary_folder("report")?;
    let report = runtime.block_on(async {
        let work = async { work(&open(config, councils, council, folder.path())?).await };
        tokio::select! {
            report = work => Some(report),
            _ = stopped => None,
        }
    });
    // Waits for the threads that still write to the folder.
    drop(runtime);
    remove_temporary(folder)?;
    report.unwrap_or_else(|| Err("interrupted; nothing was written".into()))
}

fn open(
    mut config: Config,
    councils: Councils,
    council: Arc<Council>,
    folder: &Path,
) -> Result<CouncilContext, Failure> {
    let path = folder.join("report.db");
    let (store, url) = (Store::temporary(&path)?, path.display().to_string());
    config.database =
        Database { url, reads: String::new(), scratch: String::new(), ..config.database };
    let (clock, auth) = (config.clock()?, Authenticator::new(&config.auth, &config.limits, None));
    let services = AppState::new(config, clock, auth, store, councils)?.services;
    let caller = Caller::of_background(council.code(), "report", "createImport");
    Ok(CouncilContext { services, caller, council })
}

/// The loaded councils, and the one whose policy applies.
fn council(options: &Options, config: &Config) -> Result<(Councils, Arc<Council>), Failure> {
    let councils = match options.council.is_none() && options.rulebooks.files.is_empty() {
        true => {
            let law = from_document(LAW_ALONE).map_err(|_| "the law cannot be applied alone")?;
            std::iter::once(Arc::new(law)).collect()
        }
        false => options.rulebooks.at_least_one(config)?,
    };
    let chosen = match &options.council {
        Some(code) => councils.get(code).ok_or("there is no such council"),
        None => councils.iter().exactly_one().map_err(|_| "there are several rulebooks"),
    };
    let council = chosen.map(Arc::clone).map_err(|why| {
        let codes = councils.iter().map(|council| council.code().as_str()).join(", ");
        format!(
            "--council: {why}; choose one of: {codes}, or give your own rules with --rulebook FILE"
        )
    })?;
    Ok((councils, council))
}

/// Imports files, and prints their first problems.
pub(in crate::cli) async fn import_and_warn(
    context: &CouncilContext,
    paths: &[PathBuf],
    year: Option<CollectionYear>,
) -> Result<(), Failure> {
    let Imported { result, problems, .. } =
        import_files(context, paths, None, year, None, Declared::default()).await?;
    require_children(&result, &problems)?;
    if !problems.is_empty() {
        let lines = first_problems(&problems).join("\n");
        writeln!(stderr(), "The files have problems:\n{lines}")?;
    }
    Ok(())
}

struct Imported {
    files: Vec<FileToSend>,
    result: ImportResult,
    problems: Vec<Problem>,
    plans: Vec<PlanText>,
}

/// Imports the files under `paths`, apart from earlier reports.
async fn import_files(
    context: &CouncilContext,
    paths: &[PathBuf],
    earlier: Option<&EarlierReports>,
    year: Option<CollectionYear>,
    mapping: Option<&Path>,
    declared: Declared,
) -> Result<Imported, Failure> {
    for path in paths {
        path.metadata().map_err(|cause| {
            format!("{} cannot be read: {}", path.display(), hints::if_missing(&cause, SAMPLE))
        })?;
    }
    let mut files = import::files(paths)?;
    files.retain(|file| !earlier.iter().flat_map(|it| &it.files).any(|it| is_at(file, it)));
    let mapping = mapping.map(|path| import::take_mapping(path, &mut files)).transpose()?;
    let mapping: Value = serde_json::from_str(mapping.as_deref().unwrap_or("null"))
        .map_err(|cause| format!("--mapping: the file is not JSON: {cause}"))?;
    if files.is_empty() {
        return Err(format!("no CSV, XML, workbook or ZIP files found; {SAMPLE}").into());
    }
    writeln!(stderr(), "Reading {} ...", counted(files.len(), "file", "files"))?;
    let references = earlier.iter().flat_map(|it| it.snapshot.children.keys()).cloned().collect();
    let queued = upload(context, &files, year, &mapping, declared).await?;
    let (import, plans) = import(context, queued, references).await?;
    let CouncilContext { services, caller, .. } = context;
    let filter =
        IssueFilter { rule: PRINTED_NOTICES.map(str::to_owned).to_vec(), ..IssueFilter::default() };
    for notice in service::list_issues(services, caller, import.id, filter, None, PAGE).await?.0 {
        writeln!(stderr(), "  The legal status {}", notice.message)?;
    }
    let mut problems = problems(context, &import).await?;
    // A table of the council's own may have the names.
    problems.retain(|it| it.issue.rule != Rule::NamesAbsent.id());
    Ok(Imported { files, result: serde_json::from_value(import.result)?, problems, plans })
}

/// Imports a table after the files, and returns its problems.
pub(super) async fn import_table(
    context: &CouncilContext,
    name: &str,
    table: Vec<u8>,
) -> Result<Vec<Problem>, Failure> {
    let file = FileToSend { name: name.to_owned(), content: Content::Bytes(table), year: None };
    let queued = upload(context, &[file], None, &Value::Null, Declared::default()).await?;
    problems(context, &import(context, queued, Vec::new()).await?.0).await
}

fn require_children(result: &ImportResult, problems: &[Problem]) -> Result<(), Failure> {
    if result.cases_created == 0 {
        let lines = first_problems(problems).join("\n");
        return Err(format!("the files contain no child in care\n{lines}").trim_end().into());
    }
    Ok(())
}

async fn report(
    options: &Options,
    context: &CouncilContext,
    mut earlier: Option<EarlierReports>,
) -> Result<Report, Failure> {
    let as_of = options.as_of.unwrap_or_else(|| context.services.today());
    if earlier.as_ref().is_some_and(|it| it.snapshot.on > as_of) {
        return Err("--since: that report is of a later day than this one".into());
    }
    let Imported { files, mut result, mut problems, plans } = import_files(
        context,
        &options.paths,
        earlier.as_ref(),
        options.year,
        options.mapping.as_deref(),
        Declared { complete: options.complete, store_names: options.names.is_some() },
    )
    .await?;
    // Last week's report may be among the files. A file with data is never replaced.
    for own in files.iter().filter(|file| options.out.iter().any(|it| is_at(file, &it.path))) {
        let is_own = |name: &str| name.starts_with(&own.name);
        // In an earlier report, the sheet of missing facts counts as data only if someone has filled it in.
        let has_data =
            |it: &Section| it.table.is_some_and(|table| table != Table::Facts || it.read > 0);
        if result.sections.iter().any(|it| is_own(&it.file) && has_data(it)) {
            return Err("--out: this is one of the files to read; choose another name".into());
        }
        result.sections.retain(|it| !is_own(&it.file));
        problems.retain(|it| !it.issue.file.as_deref().is_some_and(is_own));
    }
    require_children(&result, &problems)?;
    steps::track(context, options.steps_tracked_from, &result.sections, as_of).await?;
    writeln!(stderr(), "Checking the time limits of each child ...")?;
    let mut question = WeeklyQuestion::on(as_of);
    question.window.weeks = options.weeks;
    let (policy, references) = (context.policy(as_of)?.clone(), References::load(context).await?);
    earlier.iter_mut().for_each(|it| it.rename(&|child| references.current(child)));
    let mut typed = merge(earlier.as_ref().map_or(&[], |it| &it.copies), as_of);
    let (newest, compared) = earlier.as_ref().map(|it| (&it.snapshot, it.compared(as_of))).unzip();
    let (running, overtaken) = (typed.delays(), typed.overtaken.clone());
    let delays =
        running.iter().map(|it| (it, newest)).chain(overtaken.iter().map(|it| (it, compared)));
    let carried = CarriedFromLastReport { earlier: compared, delays: &delays.collect_vec() };
    let compute = async || Ok(weekly_after(context, question.clone(), &references, carried).await?);
    answers::drop_superseded(context, &mut typed, &references, &policy, as_of, compute).await?;
    problems.extend(answers::import(context, &mut typed, &references).await?);
    let lists = compute().await?;
    settle(&mut typed, &lists);
    let has_rules = options.council.is_some() || !options.rulebooks.files.is_empty();
    Ok(Report {
        council: options.council_name.clone().or(has_rules.then(|| policy.council.name.clone())),
        names: options.names,
        policy,
        earlier: compared.cloned(),
        withheld: earlier.as_ref().map_or(0, |it| it.withheld),
        notes: typed.notes(),
        delays: typed.delays(),
        typed,
        plans,
        lists,
        problems,
        tables: result.sections,
    })
}

fn is_at(file: &FileToSend, place: &Path) -> bool {
    let Content::File(path) = &file.content else { return false };
    path.canonicalize().is_ok_and(|path| place.canonicalize().is_ok_and(|place| place == path))
}

async fn upload(
    context: &CouncilContext,
    files: &[FileToSend],
    year: Option<CollectionYear>,
    mapping: &Value,
    declared: Declared,
) -> Result<Import, Failure> {
    let CouncilContext { services, caller, .. } = context;
    let mut arriving = IncomingUpload::begin(services, caller)?;
    arriving.declared = declared;
    arriving.map(mapping).map_err(with_faults)?;
    let mut chunk = vec![0; 1 << 16];
    for file in files {
        arriving.file(file.name.clone(), year.map(CollectionYear::first_year)).await?;
        match &file.content {
            Content::Bytes(bytes) => arriving.write(bytes).await?,
            Content::File(path) => {
                let unreadable =
                    |cause: std::io::Error| format!("{} cannot be read: {cause}", path.display());
                let mut content = File::open(path).map_err(unreadable)?;
                while let count @ 1.. = content.read(&mut chunk).map_err(unreadable)? {
                    arriving.write(chunk.get(..count).unwrap_or_default()).await?;
                }
            }
        }
    }
    let hash = arriving.complete().await?;
    let created =
        service::create_from_upload(services, caller, arriving, hash, false, Idempotent::unkeyed());
    match created.await.map_err(with_faults)? {
        Creation::New(import) => Ok(import),
        Creation::Again(_) => Err("the temporary database is not empty".into()),
    }
}

/// An error with a line for each mistake in the mapping or the files.
fn with_faults(error: ServiceError) -> Failure {
    let ServiceError::Invalid(faults) = error else { return error.into() };
    let lines = faults.iter().map(|fault| format!("\n  {}: {}", fault.pointer, fault.message));
    format!("nothing was read{}", lines.collect::<String>()).into()
}

/// Does the work of a queued import, with a progress bar, and returns the finished import with its plans.
async fn import(
    context: &CouncilContext,
    queued: Import,
    references: Vec<String>,
) -> Result<(Import, Vec<PlanText>), Failure> {
    let CouncilContext { services, caller, .. } = context;
    let (id, bar) = (queued.id, ProgressBar::new(0));
    let running = Import { status: ImportStatus::Running, ..queued };
    let mut work =
        std::pin::pin!(work_and_list_plans(services, caller.council.clone(), running, references));
    let plans = loop {
        if let Ok(plans) = tokio::time::timeout(Duration::from_millis(200), &mut work).await {
            break plans;
        }
        let progress = Progress::of(&service::get(services, caller, id).await?.import);
        bar.set_length(progress.children.into());
        bar.set_position(progress.children_done.into());
    };
    bar.finish_and_clear();
    let import = service::get(services, caller, id).await?.import;
    match import.status {
        ImportStatus::Succeeded => Ok((import, plans)),
        _ => Err(format!(
            "the files could not be imported; check that the temporary folder ({TEMPORARY_VARIABLE}) has room"
        )
        .into()),
    }
}

async fn problems(context: &CouncilContext, import: &Import) -> Result<Vec<Problem>, Failure> {
    let CouncilContext { services, caller, .. } = context;
    let mut problems = Vec::new();
    for severity in ["error", "warning"] {
        let mut after = None;
        loop {
            let filter =
                IssueFilter { severity: vec![severity.to_owned()], ..IssueFilter::default() };
            let (issues, next) =
                service::list_issues(services, caller, import.id, filter, after, PAGE).await?;
            let names =
                Names::load(context, issues.iter().filter_map(|it| it.case_id), [], []).await?;
            problems.extend(issues.into_iter().map(|issue| {
                let case = issue.case_id.and_then(|id| names.case(id));
                Problem { reference: case.map(|case| case.reference.clone()), issue }
            }));
            after = next;
            if after.is_none() {
                break;
            }
        }
    }
    problems.sort_by_key(|problem| !problem.is_about_file());
    Ok(problems)
}
