//! Handles papers whose PDF file has pages that cannot be read. Such a file is kept, because another program may open it.
//! But it would be missing from the members' pack of papers, so the paper does not count as sent.

use itertools::Itertools as _;
use permanence_core::rulebook::Policy;
use permanence_core::{Code, Effect, Finding};
use serde_json::{Map, json};

use super::item::Item;
use crate::papers::record::{Paper, Unreadable};

const NEXT_STEP: &str =
    "Save or print it as a PDF again, check that it opens, and replace the file.";

fn is_damaged(paper: &Paper) -> bool {
    paper.file().is_some_and(|file| file.unreadable == Some(Unreadable::Damaged))
}

impl Item {
    /// The papers that count as sent.
    pub(super) fn sent_papers(&self) -> impl DoubleEndedIterator<Item = &Paper> + Clone {
        self.papers.iter().filter(|paper| !is_damaged(paper))
    }
}

/// Says why the checklist lacks a paper that staff have submitted.
pub(super) fn warning(policy: &Policy, item: &Item) -> Option<Finding> {
    let types = item.papers.iter().map(|paper| &paper.document).unique();
    let lacking: Vec<&Code> =
        types.filter(|it| item.sent_papers().all(|sent| sent.document != **it)).collect();
    if lacking.is_empty() {
        return None;
    }
    let names = lacking.iter().map(|it| policy.dictionary().vocabulary().label(it)).join("; ");
    let message = format!("A paper does not count as sent, because its file is damaged: {names}.");
    Some(Finding {
        evidence: Map::from_iter([("documents".to_owned(), json!(lacking))]),
        next_step: Some(NEXT_STEP.into()),
        ..Finding::new(Code::new("paper_damaged").ok()?, Effect::Flag, message)
    })
}
