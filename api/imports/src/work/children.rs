//! Reads the children of an import a few at a time and compares each with the stored records.
//!
//! This runs while the changes of the previous children are being written.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

use permanence_cases::record::Case;
use permanence_returns::report::{Issue, Rule};
use permanence_returns::{Batch, Child, ImportReader};
use permanence_service::ServiceError;
use permanence_store::StoreError;
use permanence_store::ids::CaseId;

use super::absence::Presence;
use super::changes::{Changes, ImportContext};
use super::ended::EarlyEnd;
use super::extract::Unmatched;
use super::matching::Matcher;
use crate::folders;
use crate::progress::{Checkpoint, ChildPosition};
use crate::report::Line;

/// Maximum number of issues written in one transaction.
const MAX_LINES: usize = 2_000;

pub(crate) enum NextWrite {
    /// Issues that are not about a child, and the position after them.
    Lines(Vec<Line>, ChildPosition),
    /// The changes for some children.
    Children(Box<ComparedBatch>),
    /// Nothing to write: an earlier worker has already stored this part of the import.
    AlreadyWritten,
}

/// A batch of children, with the changes that their comparison found.
pub(crate) struct ComparedBatch {
    children: Vec<Child>,
    about: Vec<Line>,
    cases: Vec<CaseId>,
    pub(crate) count: usize,
    pub(crate) changes: Changes,
    pub(crate) position: ChildPosition,
}

/// Iterates over the children of one import in batches, and skips those that an earlier worker has stored.
pub(crate) struct Children<'a> {
    matcher: Matcher<'a>,
    context: Arc<ImportContext>,
    reader: Option<ImportReader>,
    waiting: Vec<Child>,
    /// Issues about the waiting children.
    lines: BTreeMap<String, Vec<Line>>,
    loose: Vec<Line>,
    position: ChildPosition,
    /// The progress of an earlier worker.
    done: Checkpoint,
    /// For each open case of a child in care, whether the files have lost that child.
    pub(super) presence: HashMap<CaseId, Presence>,
    pub(super) unmatched: HashSet<Unmatched>,
}

impl<'a> Children<'a> {
    pub(super) fn new(
        matcher: Matcher<'a>,
        context: ImportContext,
        reader: ImportReader,
        done: Checkpoint,
    ) -> Self {
        Self {
            matcher,
            context: Arc::new(context),
            reader: Some(reader),
            waiting: Vec::new(),
            lines: BTreeMap::new(),
            loose: Vec::new(),
            position: ChildPosition::default(),
            done,
            presence: HashMap::new(),
            unmatched: HashSet::new(),
        }
    }

    /// The reader of the files. Its totals are complete only after the last child.
    pub(crate) fn reader(&self) -> Result<&ImportReader, EarlyEnd> {
        Ok(self.reader.as_ref().ok_or(READER_PANICKED)?)
    }

    /// Whether this import has processed the case.
    pub(crate) fn has_seen(&self, case: &Case) -> bool {
        self.matcher.seen.contains(&case.id)
    }

    /// The next batch to write, with about `size` children; `None` after the last one.
    pub(crate) async fn next(&mut self, size: usize) -> Result<Option<NextWrite>, EarlyEnd> {
        loop {
            if !self.loose.is_empty() {
                return Ok(Some(self.general_issues()));
            }
            if !self.waiting.is_empty() {
                return self.next_children(size).await.map(Some);
            }
            if !self.lines.is_empty() {
                // Issues about children without any usable data.
                self.loose = std::mem::take(&mut self.lines).into_values().flatten().collect();
                continue;
            }
            let (reader, batch) = next_batch(self.reader.take().ok_or(READER_PANICKED)?).await?;
            let has_children = self.reader.insert(reader).children() > 0;
            let Some(batch) = batch else {
                return Ok(None);
            };
            // Children are taken from the end.
            self.waiting = batch.children;
            self.waiting.reverse();
            // A watched folder applies its options for SSD extracts to all files, so notices that an option had no effect are left out.
            let is_needless = |issue: &Issue| {
                self.context.caller.actor.id == folders::ACTOR
                    && (issue.rule == Rule::CompleteNotUsed
                        || (issue.rule == Rule::NamesAbsent && !has_children))
            };
            for line in batch.issues.into_iter().filter(|it| !is_needless(it)).map(Line::from) {
                match line.child() {
                    Some(child) => self.lines.entry(child.to_owned()).or_default().push(line),
                    None => self.loose.push(line),
                }
            }
        }
    }

    fn general_issues(&mut self) -> NextWrite {
        let rest = self.loose.split_off(self.loose.len().min(MAX_LINES));
        let mut now = std::mem::replace(&mut self.loose, rest);
        let written = self.done.loose.saturating_sub(self.position.loose);
        self.position.loose += now.len();
        now.drain(..written.min(now.len()));
        if now.is_empty() {
            NextWrite::AlreadyWritten
        } else {
            NextWrite::Lines(now, self.position.clone())
        }
    }

    async fn next_children(&mut self, size: usize) -> Result<NextWrite, EarlyEnd> {
        let before = self.position.before(&self.done);
        let size = if before > 0 { before } else { size };
        let mut now = self.waiting.split_off(self.waiting.len().saturating_sub(size.max(1)));
        now.reverse();
        self.position.pass(&now);
        let about: Vec<Line> =
            now.iter().flat_map(|child| self.lines.remove(&child.reference)).flatten().collect();
        if before == 0 {
            let compared = self.compare(now, about).await?;
            return Ok(NextWrite::Children(Box::new(compared)));
        }
        // An earlier worker has processed these children.
        let reader = self.reader.as_mut().ok_or(READER_PANICKED)?;
        for some in now.chunks(500) {
            let matched = self.matcher.matches(some.to_vec(), reader, &mut Vec::new()).await?;
            let open = matched.iter().filter_map(|it| it.case.as_ref());
            let open = open.filter(|it| it.closed_on.is_none());
            self.presence.extend(open.map(|it| (it.id, Presence::NoNews)));
        }
        if self.position.before(&self.done) == 0 && !self.position.is_at(&self.done) {
            return Err(EarlyEnd::Reordered);
        }
        Ok(NextWrite::AlreadyWritten)
    }

    /// Compares children with the stored records; `about` contains their issues.
    pub(crate) async fn compare(
        &mut self,
        children: Vec<Child>,
        mut about: Vec<Line>,
    ) -> Result<ComparedBatch, EarlyEnd> {
        let count = children.len();
        let reader = self.reader.as_mut().ok_or(READER_PANICKED)?;
        let matched = self.matcher.matches(children, reader, &mut about).await?;
        let context = Arc::clone(&self.context);
        let mut changes = Changes { lines: about.clone(), ..Changes::default() };
        let compared = tokio::task::spawn_blocking(move || {
            matched.iter().try_for_each(|matched| changes.child(&context, matched))?;
            let children: Vec<Child> = matched.into_iter().map(|matched| matched.child).collect();
            Ok::<_, ServiceError>((children, changes))
        });
        let (children, changes) = compared.await.map_err(|_| READER_PANICKED)??;
        self.presence.extend(changes.presence.iter().copied());
        self.unmatched.extend(changes.unmatched.iter().cloned());
        let cases: Vec<CaseId> = changes.case_of.values().copied().collect();
        self.matcher.seen.extend(&cases);
        Ok(ComparedBatch {
            children,
            about,
            cases,
            count,
            changes,
            position: self.position.clone(),
        })
    }

    /// Compares the same children again, because one of their records was changed in the meantime.
    pub(crate) async fn again(
        &mut self,
        compared: ComparedBatch,
    ) -> Result<ComparedBatch, EarlyEnd> {
        for case in &compared.cases {
            self.matcher.seen.remove(case);
        }
        let position = compared.position;
        let again = self.compare(compared.children, compared.about).await?;
        Ok(ComparedBatch { position, ..again })
    }
}

/// The error for a panic in the thread that reads or compares.
pub(super) const READER_PANICKED: StoreError =
    StoreError::Corrupt("reading the files of an import stopped unexpectedly");

/// Reads the next children on a separate thread.
pub(super) async fn next_batch(
    mut reader: ImportReader,
) -> Result<(ImportReader, Option<Batch>), EarlyEnd> {
    let read =
        tokio::task::spawn_blocking(move || reader.next_batch().map(|batch| (reader, batch)));
    Ok(read.await.map_err(|_| READER_PANICKED)??)
}
