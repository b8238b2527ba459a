//! Runs a council's stories: short data files that use the API as people do, and so prove the clauses of a rulebook.
//!
//! Each story has a server and a database of its own. `docs/rulebook-guide.md` describes the files.

mod chair;
mod cited;
mod clearing;
mod compare;
mod earlier;
mod expect;
mod fair;
mod operations;
mod play;
mod records;
mod script;
mod stage;
mod step;
mod variations;

use std::any::Any;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicI64, AtomicUsize, Ordering};
use std::{fs, io, thread};

use permanence_core::ClauseId;
use permanence_core::story::{Claims, Standing, standings};
use permanence_host::plugins::Council;
use permanence_os::{files, signals};
use permanence_store::migrations;
use tempfile::TempDir;

pub use operations::Api;
use play::RunKind;
use script::Story;
use stage::Stage;
pub use variations::Variation;

/// A council, and the stories to run for it.
#[derive(Debug, Clone)]
pub struct Book {
    pub council: Arc<Council>,
    /// The text of each file, by its name without `.yaml`.
    pub files: BTreeMap<String, String>,
    /// The only story to run; the other files can still be included.
    pub only: Option<String>,
}

/// What the stories of one council have shown.
#[derive(Debug, Clone)]
pub struct Report {
    /// In the order of the stories' names.
    pub outcomes: Vec<Outcome>,
    /// Whether a story proves it, for each clause of kind `rule` in the latest edition.
    pub standings: BTreeMap<ClauseId, Standing>,
}

/// The result of one story.
#[derive(Debug, Clone, Default)]
pub struct Outcome {
    pub story: String,
    /// The file, the line and the step at which the story failed, and why.
    pub failure: Option<String>,
    /// The failure of a story that fails only with an earlier time in care, or with a variation.
    pub warning: Option<String>,
    /// Every request with its response, if that was asked for.
    pub transcript: String,
    claims: Claims,
    /// The clauses that raised a flag or a block in any response, whether or not a step expected it.
    findings: BTreeSet<ClauseId>,
}

/// Creates a migrated, empty database. Returns its URL, and a guard that removes the database when it is dropped.
pub type NewDatabase<'a> = dyn Fn() -> Result<(String, Box<dyn Any>), String> + Sync + 'a;

/// Whether the story with this name runs again with a variation that fits it.
pub type Varies<'a> = dyn Fn(&str, Variation) -> bool + Sync + 'a;

/// What all runs of one story share.
struct Job<'a> {
    api: &'static Api,
    book: &'a Book,
    story: &'a Story,
    database: &'a NewDatabase<'a>,
    now: &'static AtomicI64,
}

impl Book {
    /// The stories that the council's plugin contains.
    pub fn of(council: &Arc<Council>) -> Self {
        let files = council.policy().stories.files.clone();
        Self { council: Arc::clone(council), files, only: None }
    }

    /// The stories of a folder, or the one story of a file.
    pub fn at(council: &Arc<Council>, path: &Path) -> io::Result<Self> {
        let path = path.canonicalize()?;
        let is_folder = path.is_dir();
        let only = if is_folder { None } else { name_of(&path) };
        let folder = if is_folder { path.as_path() } else { path.parent().unwrap_or(&path) };
        let mut files = BTreeMap::new();
        for entry in fs::read_dir(folder)? {
            let file = entry?.path();
            if let Some(name) = name_of(&file) {
                files.insert(name, fs::read_to_string(&file)?);
            }
        }
        if files.is_empty() || (!is_folder && only.is_none()) {
            return Err(io::Error::other("no file whose name ends in .yaml"));
        }
        Ok(Self { council: Arc::clone(council), files, only })
    }
}

/// Runs the stories on temporary SQLite databases, and returns one report for each book.
///
/// # Errors
///
/// If no database can be created, or the process is asked to stop. A story that fails is part of its report.
pub fn run(api: &'static Api, books: &[Book], verbose: bool) -> Result<Vec<Report>, String> {
    run_with_variations(api, books, verbose, &|_, variation| variation == Variation::Moved)
}

/// Like [`run`], with a choice of variations.
pub fn run_with_variations(
    api: &'static Api,
    books: &[Book],
    verbose: bool,
    varies: &Varies<'_>,
) -> Result<Vec<Report>, String> {
    let mut empty: Vec<u8> = Vec::new();
    if books.iter().any(|book| !book.files.is_empty()) {
        let folder = temporary_folder()?;
        let file = folder.path().join("empty.db");
        migrations::run(&file.display().to_string()).map_err(|cause| cause.to_string())?;
        empty = fs::read(&file).map_err(|cause| cause.to_string())?;
    }
    let copy = || -> Result<(String, Box<dyn Any>), String> {
        let folder = temporary_folder()?;
        let file = folder.path().join("story.db");
        fs::write(&file, &empty).map_err(|cause| cause.to_string())?;
        Ok((file.display().to_string(), Box::new(folder)))
    };
    run_all(api, books, verbose, &copy, varies)
}

/// Like [`run`], on the databases that `database` creates, and without variations.
pub fn run_on_databases(
    api: &'static Api,
    books: &[Book],
    verbose: bool,
    database: &NewDatabase<'_>,
) -> Result<Vec<Report>, String> {
    run_all(api, books, verbose, database, &|_, _| false)
}

fn run_all(
    api: &'static Api,
    books: &[Book],
    verbose: bool,
    database: &NewDatabase<'_>,
    varies: &Varies<'_>,
) -> Result<Vec<Report>, String> {
    let mut jobs: Vec<(usize, &Book, Story)> = Vec::new();
    for (index, book) in books.iter().enumerate() {
        jobs.extend(script::read(api, book).into_iter().map(|story| (index, book, story)));
    }
    let (next, stopped) = (AtomicUsize::new(0), AtomicBool::new(false));
    let work = || -> Result<Vec<(usize, Outcome)>, String> {
        // A clock is `Copy` and outlives its server's threads, so each of these few threads leaks one number.
        let now: &'static AtomicI64 = Box::leak(Box::new(AtomicI64::new(0)));
        let mut done = Vec::new();
        while let Some((index, book, story)) = jobs.get(next.fetch_add(1, Ordering::Relaxed)) {
            if stopped.load(Ordering::Relaxed) {
                break;
            }
            let outcome =
                run_with_repeats(&Job { api, book, story, database, now }, verbose, varies);
            done.push((*index, outcome.inspect_err(|_| stopped.store(true, Ordering::Relaxed))?));
        }
        Ok(done)
    };
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let mut done = thread::scope(|scope| -> Result<Vec<(usize, Outcome)>, String> {
        let threads: Vec<_> = (0..cores.min(jobs.len())).map(|_| scope.spawn(work)).collect();
        let mut done = Vec::new();
        for thread in threads {
            done.extend(thread.join().map_err(|_| "a story was aborted".to_owned())??);
        }
        Ok(done)
    })?;
    done.sort_by(|(_, one), (_, other)| one.story.cmp(&other.story));
    let reports = books.iter().enumerate().map(|(index, book)| {
        let own = done.iter().filter(|(of, _)| *of == index);
        report(book, own.map(|(_, outcome)| outcome.clone()).collect())
    });
    Ok(reports.collect())
}

/// Runs a story, again with an earlier time in care if its clauses are about a plan or a placement, and again with each
/// variation.
fn run_with_repeats(job: &Job<'_>, verbose: bool, varies: &Varies<'_>) -> Result<Outcome, String> {
    let Job { book, story, .. } = *job;
    let mut outcome = run_story(job, verbose, RunKind::Plain)?;
    let clauses: Vec<ClauseId> =
        outcome.claims.finds.union(&outcome.claims.gives).cloned().collect();
    let policy = book.council.policy().editions().last().filter(|_| outcome.failure.is_none());
    if policy.is_some_and(|policy| clauses.iter().any(|id| earlier::can_matter(policy, id))) {
        let failure = run_story(job, false, RunKind::Earlier(&clauses))?.failure;
        outcome.warning = failure.map(|it| format!("after an earlier time in care, {it}"));
    }
    let steps =
        story.steps.as_deref().ok().filter(|_| outcome.failure.is_none()).unwrap_or_default();
    for variation in
        Variation::all().iter().filter(|it| varies(&story.name, **it) && it.fits(steps))
    {
        let run = run_story(job, verbose, RunKind::Varied(*variation))?;
        if let Some(failure) = run.failure {
            let warning = format!("{}, {failure}", variation.words());
            let all: Vec<String> = outcome.warning.into_iter().chain([warning]).collect();
            outcome.warning = Some(all.join(";\n"));
            outcome.transcript.push_str(&run.transcript);
            outcome.claims = Claims::default();
        }
    }
    Ok(outcome)
}

/// Runs one story on a server of its own.
fn run_story(job: &Job<'_>, verbose: bool, run: RunKind<'_>) -> Result<Outcome, String> {
    let Job { api, book, story, database, now } = *job;
    let mut outcome = Outcome { story: story.name.clone(), ..Outcome::default() };
    let steps = match &story.steps {
        Ok(steps) => steps,
        Err(failure) => return Ok(Outcome { failure: Some(failure.clone()), ..outcome }),
    };
    let (url, _database) = database()?;
    let folder = temporary_folder()?;
    let played: Result<(), String> = actix_web::rt::System::new().block_on(async {
        // The server takes over these signals, so without this they would end one story and not the command.
        let interrupt = signals::interrupt().map_err(|cause| cause.to_string())?;
        let stage = Stage::open(api, &book.council, &url, folder.path(), now)
            .await
            .map_err(|cause| format!("the server for a story does not start: {cause}"))?;
        let ended = tokio::select! {
            () = play::play(&stage, steps, verbose, run, &mut outcome) => true,
            () = interrupt => false,
        };
        stage.close().await;
        if ended { Ok(()) } else { Err("interrupted".to_owned()) }
    });
    played.map(|()| outcome)
}

fn report(book: &Book, outcomes: Vec<Outcome>) -> Report {
    let policy = book.council.policy();
    let passed: BTreeMap<String, Claims> = outcomes
        .iter()
        .filter(|outcome| outcome.failure.is_none())
        .map(|outcome| (outcome.story.clone(), outcome.claims.clone()))
        .collect();
    let mut findings = policy.stories.findings.clone();
    findings.extend(outcomes.iter().flat_map(|outcome| outcome.findings.iter().cloned()));
    let latest = policy.editions().last();
    let standings = latest.map(|latest| standings(latest, &passed, &findings)).unwrap_or_default();
    Report { outcomes, standings }
}

fn name_of(file: &Path) -> Option<String> {
    let is_yaml = file.extension().is_some_and(|it| it == "yaml" || it == "yml");
    file.file_stem().filter(|_| is_yaml).map(|name| name.to_string_lossy().into_owned())
}

/// A folder in memory if the system has one, because SQLite waits for the disk at every commit.
fn temporary_folder() -> Result<TempDir, String> {
    let create = |folder: &str| permanence_os::temporary_folder_in(Path::new(folder), "story").ok();
    let in_memory = files::MEMORY_FOLDER.and_then(create);
    in_memory
        .map_or_else(|| permanence_os::temporary_folder("story"), Ok)
        .map_err(|it| it.to_string())
}
