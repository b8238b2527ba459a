//! The progress of an import, stored as JSON in its row.
//! Clients see the counts. A worker that resumes an interrupted import also reads the options and the checkpoint.

use std::collections::BTreeMap;

use permanence_returns::{Child, Declared, LastExtract};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

use crate::record::Import;
use crate::tables::TableOptions;
use crate::work::counts::Counts;
use crate::work::restrictions::verdict::{ListHistory, ListVerdict};

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Stage {
    /// Not started, or ended.
    #[default]
    None,
    Reading,
    /// Children are being compared with the records, and changes written.
    Writing,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Progress {
    /// Number of children in the files; 0 until they are read.
    pub children: u32,
    pub children_done: u32,
    pub stage: Stage,
    /// Whether the sender accepts that the files are older than the stored data, or remove much of it.
    pub(crate) confirmed: bool,
    pub(crate) declared: Declared,
    /// The options for the council's own tables.
    pub(crate) request: TableOptions,
    /// How often a worker has started on the import without finishing it or returning it to the queue.
    pub(crate) attempts: u32,
    /// The point from which another worker can resume.
    pub(crate) checkpoint: Checkpoint,
    /// Which parts of the import are held back. It is stored before the first child is written.
    pub(crate) verdict: Option<Verdict>,
    /// The council's latest large SSD extract.
    /// Each import copies it from the one before, so undoing an import restores the earlier value.
    pub(crate) last_extract: Option<LastExtract>,
    /// Whether the council sends lists of restricted records; copied like `last_extract`. Versions before 2.0 did not store it.
    pub(crate) lists: Option<ListHistory>,
}

/// Which parts of an import are held back until the sender confirms them.
/// A worker that resumes the import must reuse this verdict: the records already contain part of the import, so a second comparison would differ.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct Verdict {
    /// Why the list of restricted records holds back the whole import.
    pub(crate) held_because: Option<String>,
    pub(crate) held_tables: BTreeMap<String, String>,
    /// `None` if the council sends no list of restricted records.
    pub(crate) list: Option<ListVerdict>,
}

/// What has been written, up to the last transaction.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct Checkpoint {
    /// Number of children processed, in the order of the files.
    pub(crate) children: u32,
    /// Hash of their references, which detects a different order of children.
    pub(crate) digest: String,
    /// Number of issues in the report.
    pub(crate) lines: i64,
    /// Number of issues that are not about a child.
    pub(crate) loose: usize,
    pub(crate) errors: u32,
    pub(crate) warnings: u32,
    pub(crate) notices: u32,
    pub(crate) counts: Counts,
    /// Whether work on the council's own tables has begun. They have no checkpoint, so a resumed import starts again.
    pub(crate) has_tables: bool,
}

impl Progress {
    /// The last stored progress of an import.
    pub fn of(import: &Import) -> Self {
        Self::deserialize(&import.progress).unwrap_or_default()
    }

    /// The JSON that is stored while the import runs.
    /// `childrenDone` is capped at `children`, which omits children who appear only in tables such as reviews.
    pub fn document(&self) -> Value {
        json!({
            "children": self.children,
            "childrenDone": self.checkpoint.children.min(self.children),
            "stage": self.stage,
            "confirmed": self.confirmed,
            "declared": self.declared,
            "request": self.request,
            "attempts": self.attempts,
            "checkpoint": self.checkpoint,
            "verdict": self.verdict,
        })
    }

    /// The JSON that is stored when the import ends. `whole` says that all children were processed.
    pub(crate) fn finished(&self, whole: bool) -> Value {
        let done = if whole { self.children } else { self.checkpoint.children.min(self.children) };
        json!({
            "children": self.children,
            "childrenDone": done,
            "confirmed": self.confirmed,
            "declared": self.declared,
            "lastExtract": self.last_extract,
            "lists": self.lists,
        })
    }
}

impl Checkpoint {
    /// Counts an issue, and returns its number.
    pub(crate) fn count(&mut self, severity: &str) -> i64 {
        match severity {
            "error" => self.errors += 1,
            "warning" => self.warnings += 1,
            _ => self.notices += 1,
        }
        self.lines += 1;
        self.lines
    }
}

/// How far a worker has read through the children of an import, for comparison with the [`Checkpoint`].
#[derive(Debug, Clone, Default)]
pub(crate) struct ChildPosition {
    children: u32,
    digest: [u8; 32],
    /// Issues so far that are not about a child.
    pub(crate) loose: usize,
}

impl ChildPosition {
    /// Moves past these children.
    pub(crate) fn pass(&mut self, children: &[Child]) {
        for child in children {
            let hash = Sha256::new_with_prefix(self.digest).chain_update(&child.reference);
            self.digest = hash.finalize().into();
            self.children += 1;
        }
    }

    /// Number of children between this position and the checkpoint.
    pub(crate) fn before(&self, checkpoint: &Checkpoint) -> usize {
        let left = checkpoint.children.saturating_sub(self.children);
        usize::try_from(left).unwrap_or(usize::MAX)
    }

    /// Whether this position is the checkpoint, with the same children before it.
    pub(crate) fn is_at(&self, checkpoint: &Checkpoint) -> bool {
        self.children == checkpoint.children && hex::encode(self.digest) == checkpoint.digest
    }

    /// Moves the checkpoint to this position.
    pub(crate) fn mark(&self, checkpoint: &mut Checkpoint) {
        checkpoint.children = self.children;
        checkpoint.digest = hex::encode(self.digest);
    }
}
