//! Writes an import in short transactions: changes with their history, their issues and the progress.

use std::collections::HashSet;
use std::time::Instant;

use permanence_cases::protections::service::log_changes;
use permanence_core::CouncilCode;
use permanence_returns::{PlanText, reference_key};
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::Tx;
use permanence_store::first_day::first_day_create_in_txn;

use super::changes::Changes;
use super::children::{ComparedBatch, NextWrite};
use super::ended::EarlyEnd;
use super::pace::Pace;
use super::restrictions::rule_in_txn;
use crate::progress::{Checkpoint, Progress};
use crate::record::{Import, ImportStatus};
use crate::report::{IssuePositions, Line};
use crate::store::import_update_in_txn;
use crate::store_issues::{import_issues_add_in_txn, import_issues_remove_in_txn};
use crate::store_work::import_touch_in_txn;

/// Maximum number of children in one transaction.
const MAX_CHILDREN: usize = 500;
/// Number of new cases after which statistics are collected; then at four times as many, and so on.
const FIRST_STATISTICS: u32 = 100;
/// Writing the destruction log reads all protections of the council. Between two writes, an import works this many times as
/// long as the first of them took.
const WORK_PER_LOGGING: u32 = 10;
/// Number of issues removed in one transaction.
const REMOVED_AT_ONCE: i64 = 2_000;

/// Writes one import. Each write checks the import's version, and so notices if another worker has taken it over.
pub(crate) struct Writer<'a> {
    pub(crate) services: &'a Services,
    pub(crate) council: CouncilCode,
    pub(crate) import: Import,
    pub(crate) progress: Progress,
    pub(crate) pace: Pace,
    pub(crate) plan_texts: Vec<PlanText>,
    /// The references of the children in an earlier report; see `work_and_list_plans`.
    pub(crate) references: Vec<String>,
    /// The `reference_key` of each restricted child. The report never names them, even if they have no case.
    pub(crate) unnamed: HashSet<String>,
    /// Why the whole import is held back.
    pub(crate) held_because: Option<String>,
    /// Whether storing children sets the council's first day of use, if it has none yet.
    pub(crate) gives_first_day: bool,
    places: IssuePositions,
    statistics_at: u32,
    /// Whether the import has changed a restriction that the destruction log lacks.
    has_unlogged: bool,
    next_logging: Instant,
}

impl<'a> Writer<'a> {
    pub(crate) fn new(services: &'a Services, council: CouncilCode, import: Import) -> Self {
        let progress = Progress::of(&import);
        Self {
            services,
            council,
            held_because: progress.verdict.as_ref().and_then(|it| it.held_because.clone()),
            progress,
            places: IssuePositions::of(import.files.iter().map(|file| file.name.as_str())),
            pace: match services.store.is_temporary() {
                true => Pace::fixed(MAX_CHILDREN),
                false => Pace::new(MAX_CHILDREN),
            },
            plan_texts: Vec::new(),
            references: Vec::new(),
            gives_first_day: true,
            unnamed: HashSet::new(),
            statistics_at: FIRST_STATISTICS,
            has_unlogged: false,
            next_logging: Instant::now(),
            import,
        }
    }

    pub(crate) fn caller(&self) -> Caller {
        Caller::of_background(&self.council, &self.import.created_by, "finishImport")
    }

    /// Writes one batch. After a conflict with another writer the batch keeps its children, so that they can be compared again.
    pub(crate) async fn write_next(
        &mut self,
        batch: &mut Option<NextWrite>,
    ) -> Result<(), EarlyEnd> {
        match batch {
            Some(NextWrite::Lines(lines, position)) => {
                let mut next = self.progress.checkpoint.clone();
                next.loose = position.loose;
                let changes = Changes { lines: std::mem::take(lines), ..Changes::default() };
                self.write(changes, next, 0).await
            }
            Some(NextWrite::Children(compared)) => self.children(compared).await,
            Some(NextWrite::AlreadyWritten) | None => Ok(()),
        }
    }

    pub(crate) async fn children(&mut self, compared: &mut ComparedBatch) -> Result<(), EarlyEnd> {
        let mut next = self.progress.checkpoint.clone();
        compared.position.mark(&mut next);
        let changes = std::mem::take(&mut compared.changes);
        self.write(changes, next, compared.count).await?;
        if self.progress.checkpoint.counts.cases_created >= self.statistics_at {
            self.statistics_at = self.statistics_at.saturating_mul(4);
            self.services.store.collect_statistics().await?;
        }
        Ok(())
    }

    async fn write(
        &mut self,
        mut changes: Changes,
        mut next: Checkpoint,
        count: usize,
    ) -> Result<(), EarlyEnd> {
        next.counts.add(&changes.counts);
        let numbered = changes.lines.drain(..).map(|line| (next.count(line.severity()), line));
        let mut lines: Vec<_> = numbered
            .map(|(number, line)| self.places.put(line, number, &changes.case_of))
            .collect();
        for line in &mut lines {
            line.reference.take_if(|it| self.unnamed.contains(&reference_key(it)));
        }
        let mut import = self.import.clone();
        let mut progress = self.progress.clone();
        progress.checkpoint = next;
        import.progress = progress.document();
        import.updated_at = permanence_store::clock::Clock::System.now();
        let (council, dry_run) = (self.council.clone(), self.stores_nothing());
        let rulings = std::mem::take(&mut changes.rulings);
        let (caller, now) = (self.caller(), self.services.now());
        let first_day =
            (self.gives_first_day && changes.has_care_records()).then(|| self.services.today());
        let outcome = self.services.store.write_once(async move |tx: &mut Tx| {
            let begun = Instant::now();
            if !import_touch_in_txn(tx, &council, &mut import).await? {
                return Ok::<_, ServiceError>(None);
            }
            let mut is_protected = false;
            if !dry_run {
                is_protected = changes.write_in_txn(tx, &council).await? || !rulings.is_empty();
                rule_in_txn(tx, &caller, &rulings, now).await?;
                if let Some(day) = first_day {
                    first_day_create_in_txn(tx, &council, import.id, day).await?;
                }
            }
            import_issues_add_in_txn(tx, &council, import.id, lines).await?;
            Ok(Some((import, begun, is_protected)))
        });
        let (import, begun, is_protected) = outcome.await?.ok_or(EarlyEnd::TakenOver)?;
        self.pace.learn(count, begun.elapsed());
        self.gives_first_day &= first_day.is_none();
        self.import.version = import.version;
        self.progress = progress;
        self.has_unlogged |= is_protected;
        let now = Instant::now();
        if self.has_unlogged && now >= self.next_logging {
            self.log_protections().await;
            self.has_unlogged = false;
            self.next_logging = Instant::now() + now.elapsed() * WORK_PER_LOGGING;
        }
        Ok(())
    }

    /// Adds the import's latest restrictions to the destruction log.
    pub(crate) async fn log_protections(&self) {
        if self.has_unlogged {
            log_changes(self.services, &self.council).await;
        }
    }

    pub(crate) const fn stores_nothing(&self) -> bool {
        self.import.dry_run || self.held_because.is_some()
    }

    /// Holds back the whole import with this issue.
    pub(crate) async fn hold(&mut self, line: Line) -> Result<(), EarlyEnd> {
        self.held_because = Some(line.text.message.clone());
        self.lines(vec![line]).await
    }

    /// Adds issues about the whole import.
    pub(crate) async fn lines(&mut self, lines: Vec<Line>) -> Result<(), EarlyEnd> {
        self.changes(Changes { lines, ..Changes::default() }, 0).await
    }

    /// Writes changes to `count` children or people without moving the checkpoint.
    pub(crate) async fn changes(&mut self, changes: Changes, count: usize) -> Result<(), EarlyEnd> {
        let next = self.progress.checkpoint.clone();
        self.write(changes, next, count).await
    }

    /// Stores the progress, which also keeps the import assigned to this worker.
    pub(crate) async fn touch(&mut self) -> Result<(), EarlyEnd> {
        self.changes(Changes::default(), 0).await
    }

    /// Clears the report for a restart. The stored changes will not be found again, so their counts stay.
    pub(crate) async fn begin_again(&mut self) -> Result<(), EarlyEnd> {
        let mut checkpoint = Checkpoint::default();
        if !self.stores_nothing() {
            checkpoint.counts = self.progress.checkpoint.counts;
        }
        self.progress = Progress { children: 0, checkpoint, ..self.progress.clone() };
        self.touch().await?;
        loop {
            let (council, id) = (self.council.clone(), self.import.id);
            let removed = self.services.store.write(async move |tx: &mut Tx| {
                import_issues_remove_in_txn(tx, &council, id, REMOVED_AT_ONCE).await
            });
            if removed.await? == 0 {
                return Ok(());
            }
        }
    }

    /// Stores the final state of the import.
    pub(crate) async fn close(&self, mut import: Import) -> Result<(), EarlyEnd> {
        self.log_protections().await;
        let work = self.services.work(&self.caller());
        import.progress = self.progress.finished(import.status == ImportStatus::Succeeded);
        import.updated_at = permanence_store::clock::Clock::System.now();
        import.finished_at = Some(work.now);
        let closed = work.write(async move |unit| {
            let kept = import_update_in_txn(unit.tx, unit.council, import).await?;
            let Some(import) = kept else { return Ok(false) };
            unit.audit(&import, None)?;
            Ok(true)
        });
        if closed.await? { Ok(()) } else { Err(EarlyEnd::TakenOver) }
    }
}
