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
use super::changes::{Changes, Context};
use super::ended::Ended;
use super::extract::Unmatched;
use super::matching::Matcher;
use crate::folders;
use crate::progress::{Checkpoint, Place};
use crate::report::Line;

/// Maximum number of issues written in one transaction.
const MAX_LINES: usize = 2_000;

pub(crate) enum Step {
    /// Issues that are not about a child, and the position after them.
    Lines(Vec<Line>, Place),
    /// The changes for some children.
    Children(Box<Compared>),
    /// Nothing to write: an earlier worker has already stored this part of the import.
    Passed,
}

/// A batch of children, with the changes that their comparison found.
pub(crate) struct Compared {
    children: Vec<Child>,
    about: Vec<Line>,
    cases: Vec<CaseId>,
    pub(crate) count: usize,
    pub(crate) changes: Changes,
    pub(crate) place: Place,
}

/// Iterates over the children of one import in batches, and skips those that an earlier worker has stored.
pub(crate) struct Children<'a> {
    matcher: Matcher<'a>,
    context: Arc<Context>,
    reader: Option<ImportReader>,
    waiting: Vec<Child>,
    /// Issues about the waiting children.
    lines: BTreeMap<String, Vec<Line>>,
    loose: Vec<Line>,
    place: Place,
    /// The progress of an earlier worker.
    done: Checkpoint,
    /// For each open case of a child in care, whether the files have lost that child.
    pub(super) presence: HashMap<CaseId, Presence>,
    pub(super) unmatched: HashSet<Unmatched>,
}

impl<'a> Children<'a> {
    pub(super) fn new(
        matcher: Matcher<'a>,
        context: Context,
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
            place: Place::default(),
            done,
            presence: HashMap::new(),
            unmatched: HashSet::new(),
        }
    }

    /// The reader of the files. Its totals are complete only after the last child.
    pub(crate) fn reader(&self) -> Result<&ImportReader, Ended> {
        Ok(self.reader.as_ref().ok_or(READING)?)
    }

    /// Whether this import has processed the case.
    pub(crate) fn has_seen(&self, case: &Case) -> bool {
        self.matcher.seen.contains(&case.id)
    }

    /// The next batch to write, with about `size` children; `None` after the last one.
    pub(crate) async fn next(&mut self, size: usize) -> Result<Option<Step>, Ended> {
        loop {
            if !self.loose.is_empty() {
                return Ok(Some(self.loose_lines()));
            }
            if !self.waiting.is_empty() {
                return self.next_children(size).await.map(Some);
            }
            if !self.lines.is_empty() {
                // Issues about children without any usable data.
                self.loose = std::mem::take(&mut self.lines).into_values().flatten().collect();
                continue;
            }
            let (reader, batch) = next_batch(self.reader.take().ok_or(READING)?).await?;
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

    fn loose_lines(&mut self) -> Step {
        let rest = self.loose.split_off(self.loose.len().min(MAX_LINES));
        let mut now = std::mem::replace(&mut self.loose, rest);
        let written = self.done.loose.saturating_sub(self.place.loose);
        self.place.loose += now.len();
        now.drain(..written.min(now.len()));
        if now.is_empty() { Step::Passed } else { Step::Lines(now, self.place.clone()) }
    }

    async fn next_children(&mut self, size: usize) -> Result<Step, Ended> {
        let before = self.place.before(&self.done);
        let size = if before > 0 { before } else { size };
        let mut now = self.waiting.split_off(self.waiting.len().saturating_sub(size.max(1)));
        now.reverse();
        self.place.pass(&now);
        let about: Vec<Line> =
            now.iter().flat_map(|child| self.lines.remove(&child.reference)).flatten().collect();
        if before == 0 {
            let compared = self.compare(now, about).await?;
            return Ok(Step::Children(Box::new(compared)));
        }
        // An earlier worker has processed these children.
        let reader = self.reader.as_mut().ok_or(READING)?;
        for some in now.chunks(500) {
            let matched = self.matcher.matches(some.to_vec(), reader, &mut Vec::new()).await?;
            let open = matched.iter().filter_map(|it| it.case.as_ref());
            let open = open.filter(|it| it.closed_on.is_none());
            self.presence.extend(open.map(|it| (it.id, Presence::NoNews)));
        }
        if self.place.before(&self.done) == 0 && !self.place.is_at(&self.done) {
            return Err(Ended::Reordered);
        }
        Ok(Step::Passed)
    }

    /// Compares children with the stored records; `about` contains their issues.
    pub(crate) async fn compare(
        &mut self,
        children: Vec<Child>,
        mut about: Vec<Line>,
    ) -> Result<Compared, Ended> {
        let count = children.len();
        let reader = self.reader.as_mut().ok_or(READING)?;
        let matched = self.matcher.matches(children, reader, &mut about).await?;
        let context = Arc::clone(&self.context);
        let mut changes = Changes { lines: about.clone(), ..Changes::default() };
        let compared = tokio::task::spawn_blocking(move || {
            matched.iter().try_for_each(|matched| changes.child(&context, matched))?;
            let children: Vec<Child> = matched.into_iter().map(|matched| matched.child).collect();
            Ok::<_, ServiceError>((children, changes))
        });
        let (children, changes) = compared.await.map_err(|_| READING)??;
        self.presence.extend(changes.presence.iter().copied());
        self.unmatched.extend(changes.unmatched.iter().cloned());
        let cases: Vec<CaseId> = changes.case_of.values().copied().collect();
        self.matcher.seen.extend(&cases);
        Ok(Compared { children, about, cases, count, changes, place: self.place.clone() })
    }

    /// Compares the same children again, because one of their records was changed in the meantime.
    pub(crate) async fn again(&mut self, compared: Compared) -> Result<Compared, Ended> {
        for case in &compared.cases {
            self.matcher.seen.remove(case);
        }
        let place = compared.place;
        let again = self.compare(compared.children, compared.about).await?;
        Ok(Compared { place, ..again })
    }
}

/// The error for a panic in the thread that reads or compares.
pub(super) const READING: StoreError =
    StoreError::Corrupt("reading the files of an import stopped unexpectedly");

/// Reads the next children on a separate thread.
pub(super) async fn next_batch(
    mut reader: ImportReader,
) -> Result<(ImportReader, Option<Batch>), Ended> {
    let read =
        tokio::task::spawn_blocking(move || reader.next_batch().map(|batch| (reader, batch)));
    Ok(read.await.map_err(|_| READING)??)
}
