//! A request that only adds approvals to a paper changes that paper, so that the agenda and the pack have it once.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_service::{CouncilContext, ServiceError};

use super::record::Paper;
use super::service::{NewPaper, note_approvals};
use crate::bookings::item::Item;

/// Adds the approvals of a request to the latest paper of its type, and returns that paper for storing. `None` if the request is
/// a new paper.
///
/// A first approval after the deadline is a new paper too, because the earlier one must not seem to have been complete in time.
pub(super) async fn approve(
    context: &CouncilContext,
    item: &mut Item,
    (new, written_on): (&NewPaper, Option<NaiveDate>),
    now: DateTime<Utc>,
) -> Result<Option<Paper>, ServiceError> {
    let panel = item.edition(context)?.panel(Some(item.sitting.panel.as_str()));
    let is_late = |at| panel.is_some_and(|it| it.is_late(item.sitting.held_on, at));
    let latest = item.papers.iter().rfind(|it| it.document == new.document);
    let is_approval = |it: &&Paper| {
        item.booking.is_active()
            && is_late(now) == is_late(it.received_at)
            && only_approves(it, new, written_on)
    };
    let Some(before) = latest.filter(is_approval) else { return Ok(None) };
    let mut paper = before.clone();
    paper
        .approvals
        .extend(new.approvals.iter().filter(|it| !before.approvals.contains(it)).cloned());
    note_approvals(context, item, &mut paper, &before.approvals).await?;
    for stored in item.papers.iter_mut().filter(|it| it.id == paper.id) {
        *stored = Paper { version: paper.version + 1, updated_at: now, ..paper.clone() };
    }
    Ok(Some(paper))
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
