//! Handles a submission that only adds an approval to a paper.
//! The existing paper is updated instead of storing a second one, so that the agenda and the pack list it once.

use chrono::{DateTime, NaiveDate, Utc};
use itertools::Itertools as _;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::PaperId;
use serde_json::json;

use super::record::{Paper, PaperDetails};
use super::service::{NewPaper, note_approvals};
use crate::bookings::item::Item;
use crate::posts::record::notes_in;
use crate::posts::record::set_notes;

/// Adds the approvals of a request to the latest paper of its type.
/// Returns the paper to store, and whether it replaces a stored one; `None` if the request is a new paper.
///
/// A first approval after the deadline is stored as a copy with the time of the approval, so that the paper does not seem to have been complete in time.
/// An approval that is repeated after the text changed goes on the paper itself.
pub(super) async fn approve(
    context: &CouncilContext,
    item: &mut Item,
    new: &NewPaper,
    written_on: Option<NaiveDate>,
    now: DateTime<Utc>,
) -> Result<Option<(Paper, bool)>, ServiceError> {
    let panel = item.edition(context)?.panel(Some(item.sitting.panel.as_str()));
    let is_late = |at| panel.is_some_and(|it| it.is_late(item.sitting.held_on, at));
    let latest = item.papers.iter().rfind(|it| it.document == new.document);
    let is_approval =
        |paper: &&Paper| item.booking.is_active() && only_approves(paper, new, written_on);
    let Some(before) = latest.filter(is_approval) else { return Ok(None) };
    let mut paper = before.clone();
    paper
        .approvals
        .extend(new.approvals.iter().unique().filter(|it| !before.approvals.contains(it)).cloned());
    note_approvals(context, item, &mut paper, &before.approvals).await?;
    let former = before.read_details().map(|it| it.former_approvals).unwrap_or_default();
    let is_again =
        new.approvals.iter().all(|it| before.approvals.contains(it) || former.contains(it));
    if !is_again && is_late(now) != is_late(before.received_at) {
        let (reference, link, written_on) = (paper.reference(), paper.link(), paper.written_on());
        let mut details =
            json!(PaperDetails { reference, link, written_on, ..PaperDetails::default() });
        set_notes(&mut details, &notes_in(&paper.details));
        let (id, version) = (PaperId::generate(), 1);
        let copy = Paper {
            id,
            version,
            details,
            received_at: now,
            created_at: now,
            updated_at: now,
            ..paper
        };
        item.papers.push(copy.clone());
        return Ok(Some((copy, false)));
    }
    for stored in item.papers.iter_mut().filter(|it| it.id == paper.id) {
        *stored = Paper { version: paper.version + 1, updated_at: now, ..paper.clone() };
    }
    Ok(Some((paper, true)))
}

impl Paper {
    /// Whether this paper only records a late approval of an earlier paper in `all`. Pages show the two as one.
    #[must_use]
    pub fn is_approval_among(&self, all: &[Self]) -> bool {
        let is_original = |it: &Self| {
            it.id < self.id
                && it.document == self.document
                && self.approvals.iter().any(|post| !it.approvals.contains(post))
                && self.link().is_none_or(|own| it.link() == Some(own))
                && self.reference().is_none_or(|own| it.reference() == Some(own))
        };
        self.record().is_none() && self.file().is_none() && all.iter().any(is_original)
    }
}

/// Whether a request adds an approval, and says nothing else that differs from the paper.
fn only_approves(paper: &Paper, new: &NewPaper, written_on: Option<NaiveDate>) -> bool {
    new.approvals.iter().any(|it| !paper.approvals.contains(it))
        && new.received_at.is_none()
        && new.external_refs.is_empty()
        && (new.contents.is_empty() || new.contents == paper.contents)
        && (new.reference.is_none() || new.reference == paper.reference())
        && (new.link.is_none() || new.link == paper.link())
        && (written_on.is_none() || written_on == paper.written_on())
}
