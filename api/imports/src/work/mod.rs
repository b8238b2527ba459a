//! Processes one import, from its files to its report. `queue` calls [`work_on`], and `run` has the steps in order.
//!
//! Children are compared with the records outside any transaction (`children`, `changes`).
//! Their changes are written in short transactions together with the progress (`writer`), so that another worker can resume from there.
//!
//! Files are read twice (first by `trial`), because only a whole table shows that it is older than the stored data or incomplete.

mod absence;
pub mod changes;
mod children;
pub(crate) mod corrections;
pub(crate) mod counts;
mod disposed;
mod ended;
mod extract;
mod kind;
mod matching;
mod officer;
mod other_ids;
pub(crate) mod outcome;
pub mod pace;
mod particulars;
mod plain;
mod records;
pub(crate) mod restrictions;
pub mod sources;
mod standing;
pub(crate) mod stored;
pub(crate) mod synced;
mod trial;
mod writer;

use std::sync::Arc;
use std::time::{Duration, Instant};

use futures_util::future::join;
use permanence_cases::disposed::Disposed;
use permanence_cases::disposed::redacted::Redacted;
use permanence_core::CouncilCode;
use permanence_core::care::Coverage;
use permanence_returns::{Child, Holds, ImportReader, PlanText};
use permanence_service::{ServiceError, Services};
use permanence_store::coverage::import_coverage;
use permanence_store::{Conn, StoreError};

use self::changes::ImportContext;
use self::children::{Children, ComparedBatch, NextWrite, READER_PANICKED};
use self::ended::EarlyEnd;
use self::matching::{Matcher, child_with};
use self::outcome::result_of;
use self::restrictions::JudgedList;
use self::restrictions::list::RestrictedList;
use self::restrictions::review::{self, ListReview};
use self::restrictions::verdict::{self, ListHistory, ListVerdict};
use self::writer::Writer;
use crate::content::{ScratchFolder, remove, unpack, unpacked};
use crate::latest::rules_to_confirm;
use crate::progress::{Stage, Verdict};
use crate::queue::release;
use crate::record::{Import, ImportStatus};
use crate::service::without_content;
use crate::staff::Staff;
use crate::tables::sheet_tables::claims;

const LOG_TARGET: &str = "permanence_api::imports::work";

/// Interval of updates while the files are read, so that no other worker resumes the import.
const TOUCH_EVERY: Duration = Duration::from_secs(10);
/// Number of attempts for children whose records were changed in the meantime.
const TRIES: u32 = 8;

/// Message for the caller after a failure; the cause is logged.
pub(super) const FAILED: &str =
    "The import failed. Everything imported so far is kept; send the same files again to continue.";

/// Number of times that an import is started before repeated crashes make it fail.
const ATTEMPTS: u32 = 2;

/// Message for the caller if the process ended during each attempt.
const STOPPED: &str = "The server stopped twice while it processed this import, probably because the files need more memory than it has. Everything imported so far is kept. Send the files in smaller parts, or as a form instead of JSON.";

/// Time for which an interrupted import waits for the database.
const DATABASE_TIMEOUT: Duration = Duration::from_secs(60);

/// Processes an import that this process has claimed.
pub async fn work_on(services: &Services, council: CouncilCode, import: Import) {
    work(&mut Writer::new(services, council, import)).await;
}

/// Like [`work_on`], for the command `permanence report`. Returns the texts of the plans in the files, which are not stored.
/// `references` are the children in an earlier report. They help to choose which id of an SSD extract is the reference.
pub async fn work_and_list_plans(
    services: &Services,
    council: CouncilCode,
    import: Import,
    references: Vec<String>,
) -> Vec<PlanText> {
    let mut writer = Writer::new(services, council, import);
    writer.references = references;
    // The first day marks when staff began to record their work here, and no staff use a report's database.
    writer.gives_first_day = false;
    work(&mut writer).await;
    writer.plan_texts
}

async fn work(writer: &mut Writer<'_>) {
    let (id, services) = (writer.import.id, writer.services);
    let mut ended = match writer.progress.attempts {
        ..=ATTEMPTS => run(writer).await,
        _ => Err(EarlyEnd::CrashedRepeatedly),
    };
    if matches!(ended, Err(EarlyEnd::Reordered)) {
        // Records that were already imported are found again and stay unchanged.
        ended = match writer.begin_again().await {
            Ok(()) => run(writer).await,
            ended => ended,
        };
    }
    if ended.is_err() {
        writer.log_protections().await;
    }
    match ended {
        Ok(()) => {
            tracing::info!(target: LOG_TARGET, import = %id, council = %writer.council, "import finished")
        }
        Err(EarlyEnd::TakenOver | EarlyEnd::Reordered) => {
            tracing::warn!(target: LOG_TARGET, import = %id, "another process resumed this import");
            return;
        }
        Err(EarlyEnd::Failed(cause @ (ServiceError::Unavailable(_) | ServiceError::Busy(_)))) => {
            tracing::warn!(target: LOG_TARGET, import = %id, error = &cause as &dyn std::error::Error, "import interrupted; it continues when the database can be used again");
            release_soon(writer).await;
            return;
        }
        Err(ended) => {
            let problem = match ended {
                EarlyEnd::Failed(cause) => {
                    tracing::error!(target: LOG_TARGET, import = %id, error = &cause as &dyn std::error::Error, "import failed");
                    FAILED
                }
                _ => {
                    tracing::error!(target: LOG_TARGET, import = %id, "import failed: the process ended during each attempt");
                    STOPPED
                }
            };
            let mut import = without_content(writer.import.clone());
            import.status = ImportStatus::Failed;
            import.problem = Some(problem.to_owned());
            if let Err(EarlyEnd::Failed(cause)) = writer.close(import).await {
                tracing::error!(target: LOG_TARGET, import = %id, error = &cause as &dyn std::error::Error, "failure of an import not recorded; it stays open");
                return;
            }
        }
    }
    if let Err(cause) = remove(services, &writer.council, id).await {
        tracing::warn!(target: LOG_TARGET, import = %id, error = &cause as &dyn std::error::Error, "files of a finished import not removed; will retry");
    }
}

async fn run(writer: &mut Writer<'_>) -> Result<(), EarlyEnd> {
    if writer.progress.checkpoint.has_tables {
        return Err(EarlyEnd::Reordered);
    }
    writer.progress.stage = Stage::Reading;
    writer.touch().await?;
    let folder = ScratchFolder::create(writer.services, writer.import.id)?;
    unpack(writer.services, &writer.council, &writer.import, &folder).await?;
    writer.import = without_content(writer.import.clone());
    let council = writer.council.clone();
    let before = async move |conn: &mut Conn| {
        Ok::<_, StoreError>((
            import_coverage(conn, &council).await?,
            ListHistory::load(conn, &council).await?,
        ))
    };
    let (earlier, lists) = writer.services.store.list(before).await?;
    writer.progress.last_extract = extract::last(writer).await?;
    let matcher = Matcher::new(writer.services, writer.council.clone()).await?;
    let (has_cases, confirmed) = (!matcher.known.is_empty(), writer.progress.confirmed);
    let declared = writer.progress.declared;
    let mut reader = open(writer, &folder, &earlier, &matcher, declared.into()).await?;
    let mut sheets = reader.take_plain();
    let restricted = RestrictedList::take(&mut sheets);
    if restricted.is_none()
        && !sheets.iter().any(|it| review::is_named_as_list(&it.file))
        && let Some(line) = review::unreadable(&writer.import.files, reader.sections())
    {
        writer.hold(line).await?;
        return close_held(writer).await;
    }
    let mut review = restricted.as_ref().and_then(ListReview::of);
    let is_missing = restricted.is_none() && lists != ListHistory::NotSent;
    let mut verdict =
        Verdict { list: is_missing.then_some(ListVerdict::MISSING), ..Verdict::default() };
    if has_cases || declared.complete || review.is_some() || reader.has_families() {
        let holds = trial::holds(writer, matcher.clone(), reader, &earlier, &mut review).await?;
        verdict.held_tables = holds.held_tables();
        reader = open(writer, &folder, &earlier, &matcher, holds).await?;
    }
    let (mut unlistable, has_list) = (None, review.is_some());
    if let Some(mut review) = review {
        review.add_the_rest(writer).await?;
        verdict.held_because = review.hold().filter(|_| !confirmed);
        verdict.list = Some(review.verdict(lists, confirmed));
        (unlistable, writer.unnamed) = (review.unlistable(), review.unnamed);
    }
    // An import that an earlier version began has no verdict on its list.
    let of_list = verdict.list;
    let first = writer.progress.verdict.get_or_insert(verdict);
    first.list = first.list.or(of_list);
    let (held_because, of_list) = (first.held_because.clone(), first.list);
    writer.progress.lists = Some(lists.after(restricted.as_ref(), of_list));
    let list_sections = restricted.as_ref().map(|it| it.sections.clone()).unwrap_or_default();
    let restricted = of_list
        .map(|verdict| Arc::new(JudgedList { list: restricted.unwrap_or_default(), verdict }));
    // This is always the first issue, so a resumed import that has any issue has already reported it.
    if let Some(message) = held_because.filter(|_| writer.progress.checkpoint.lines == 0) {
        // The import continues without storing anything, so that its report shows all that a confirmation would accept.
        writer.hold(review::restricts_many(&message)).await?;
    }
    writer.progress.stage = Stage::Writing;
    writer.progress.children = reader.children();
    writer.touch().await?;
    let mut refresh = reader.refresh(&earlier, confirmed);
    if of_list.is_some_and(|it| it.doubt.is_some()) {
        refresh.hide_new_cases();
    }
    let context = ImportContext {
        caller: writer.caller(),
        import: Some(writer.import.id),
        now: writer.services.now(),
        today: writer.services.today(),
        refresh,
        dry_run: writer.stores_nothing(),
        redacted: Redacted::load(&writer.services.store, &writer.council).await?,
        disposed: Disposed::load(&writer.services.store, &writer.council).await?,
        staff: Arc::new(Staff::load(writer.services, &writer.council).await?),
        restricted,
    };
    let done = writer.progress.checkpoint.clone();
    let mut children = Children::new(matcher, context.clone(), reader, done);
    let mut batch = None;
    loop {
        // The next children are compared while the previous ones are written.
        let size = writer.pace.size();
        let (next, written) = join(children.next(size), writer.write_next(&mut batch)).await;
        match (written, batch.take()) {
            (Err(ended), Some(NextWrite::Children(compared))) if ended.is_transient() => {
                write_again(writer, &mut children, *compared).await?;
            }
            (written, _) => written?,
        }
        batch = next?;
        if batch.is_none() {
            break;
        }
    }
    if has_cases {
        compare_the_rest(writer, &mut children).await?;
    }
    let reader = children.reader()?;
    let mut refresh = reader.refresh(&earlier, confirmed);
    let mut lines = Vec::from_iter(absence::judge(&children.presence, &mut refresh));
    lines.extend(unlistable);
    lines.extend((lists != ListHistory::NotSent && of_list.is_none()).then(verdict::stopped));
    if let Some(JudgedList { list, verdict }) = context.restricted.as_deref() {
        let mut counts = writer.progress.checkpoint.counts;
        if writer.held_because.is_some() {
            counts = counts::Counts::default();
        }
        lines.extend(verdict::lines(*verdict, &counts).into_iter().chain(list.refused.clone()));
        lines.extend(has_list.then(|| review::total(list, counts.cases_restricted)));
    }
    lines.extend(extract::lines(reader, &children.unmatched));
    writer.lines(lines).await?;
    if let Some((extract, _)) = reader.extract() {
        writer.progress.last_extract = Some(extract.clone());
    }
    writer.plan_texts = reader.plan_texts();
    let mut sections = reader.sections().to_vec();
    sections.extend(plain::import(writer, &context, reader, sheets).await?);
    if writer.held_because.is_some() {
        return close_held(writer).await;
    }
    sections.extend(list_sections);
    let result = result_of(&sections, reader.coverage(), &writer.progress, refresh.after);
    let mut import = writer.import.clone();
    import.status = ImportStatus::Succeeded;
    import.result = serde_json::to_value(result).map_err(StoreError::from)?;
    writer.close(import).await
}

/// Ends an import that was held back as a whole.
async fn close_held(writer: &Writer<'_>) -> Result<(), EarlyEnd> {
    let mut problem = writer.held_because.clone();
    let mut others =
        rules_to_confirm(&writer.services.store, &writer.council, writer.import.id).await?;
    others.retain(|rule| rule != review::RESTRICTS_MANY);
    if let Some(problem) = problem.as_mut().filter(|_| !others.is_empty()) {
        *problem += &format!(
            " A confirmation would also accept this, so first read the report: {}.",
            Vec::from_iter(others).join(", ")
        );
    }
    writer.close(Import { status: ImportStatus::Failed, problem, ..writer.import.clone() }).await
}

/// Opens and reads the files on a separate thread.
/// Meanwhile it stores the progress regularly, so that no other worker takes the import over.
async fn open(
    writer: &mut Writer<'_>,
    folder: &ScratchFolder,
    earlier: &Coverage,
    matcher: &Matcher<'_>,
    mut holds: Holds,
) -> Result<ImportReader, EarlyEnd> {
    holds.has_legacy_references = matcher.other_ids.has_legacy_references();
    holds.last_extract =
        writer.progress.last_extract.clone().filter(|_| !writer.progress.confirmed);
    let (scratch, earlier) = (folder.path().to_owned(), earlier.clone());
    let listed = writer.references.iter().map(|it| (it.clone(), None));
    let cases: Vec<_> = matcher.known.iter().cloned().chain(listed).collect();
    let today = writer.services.today();
    let (mapping, files) = (writer.progress.request.mapping.clone(), writer.import.files.clone());
    let mut reading = tokio::task::spawn_blocking(move || {
        let files = unpacked(&files, &scratch);
        let context = permanence_returns::Context { today, earlier: &earlier, scratch: &scratch };
        let claim =
            |file: &str, sheet: Option<&str>, row: &[String]| claims(&mapping, file, sheet, row);
        permanence_returns::open_mapped(&files, &context, &cases, holds, &claim)
    });
    loop {
        match tokio::time::timeout(TOUCH_EVERY, &mut reading).await {
            Ok(reader) => return Ok(reader.map_err(|_| READER_PANICKED)??),
            Err(_) => writer.touch().await?,
        }
    }
}

/// Compares and writes children again until there is no conflict with another writer.
async fn write_again(
    writer: &mut Writer<'_>,
    children: &mut Children<'_>,
    mut compared: ComparedBatch,
) -> Result<(), EarlyEnd> {
    let mut last = ServiceError::Stale.into();
    for attempt in 1..TRIES {
        tokio::time::sleep(Duration::from_millis(20 << attempt)).await;
        compared = children.again(compared).await?;
        match writer.children(&mut compared).await {
            Err(ended) if ended.is_transient() => last = ended,
            ended => return ended,
        }
    }
    Err(last)
}

/// Compares the cases of the children who are not in the files.
async fn compare_the_rest(
    writer: &mut Writer<'_>,
    children: &mut Children<'_>,
) -> Result<(), EarlyEnd> {
    let mut after = None;
    while let Some(cases) = stored::next_cases(writer.services, &writer.council, &mut after).await?
    {
        writer.touch().await?;
        let unseen = cases.iter().filter(|case| !children.has_seen(case));
        let mut gone: Vec<Child> = unseen.map(|case| child_with(&case.reference)).collect();
        while !gone.is_empty() {
            let rest = gone.split_off(gone.len().min(writer.pace.size()));
            let now = std::mem::replace(&mut gone, rest);
            let mut compared = children.compare(now, Vec::new()).await?;
            if compared.changes.is_empty() {
                continue;
            }
            match writer.children(&mut compared).await {
                Err(ended) if ended.is_transient() => {
                    write_again(writer, children, compared).await?
                }
                ended => ended?,
            }
        }
    }
    Ok(())
}

/// Returns an interrupted import to the queue as soon as the database accepts it.
async fn release_soon(writer: &Writer<'_>) {
    let since = Instant::now();
    while since.elapsed() < DATABASE_TIMEOUT
        && release(writer.services, &writer.council, writer.import.id).await.is_err()
    {
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
}
