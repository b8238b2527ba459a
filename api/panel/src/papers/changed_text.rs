//! Removes the approvals of a paper when its text changes, because an approval is only for the text that was read.
//! This includes late approvals, which are stored as separate papers.

use std::slice::from_ref;

use permanence_core::contract::code::is_about_carers;
use permanence_service::external::record::refs_in;
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::StoreError;

use super::record::Paper;
use super::store::paper_list_of_case;
use crate::bookings::item::Item;
use crate::bookings::record::Booking;
use crate::posts::record::set_notes;

/// The reason in the history of an approval that was stored as a paper of its own.
const REASON: &str = "The paper that this approved was changed.";

/// The bookings for which a paper counts: its own, and those of siblings who share it and await a decision.
pub(super) async fn bookings_with(
    context: &CouncilContext,
    item: &Item,
    paper: &Paper,
) -> Result<Vec<Booking>, ServiceError> {
    let mut all = Vec::new();
    if is_about_carers(item.edition(context)?.dictionary().vocabulary(), paper.document.as_str()) {
        all = Box::pin(item.with_same_carers(context)).await?;
        all.retain(|it| it.is_active());
    }
    all.push(item.booking.clone());
    Ok(all)
}

/// The other papers of the same type on these bookings, oldest first.
pub(super) async fn others_in_txn(
    unit: &mut Unit<'_>,
    paper: &Paper,
    bookings: &[Booking],
) -> Result<Vec<Paper>, ServiceError> {
    let mut all = Vec::new();
    for booking in bookings {
        let mut papers = paper_list_of_case(unit.tx, unit.council, booking.case_id).await?;
        papers.retain(|it| it.booking_id == booking.id && it.withdrawn_on.is_none());
        all.extend(papers);
    }
    all.retain(|it| it.id != paper.id && it.document == paper.document);
    all.sort_by_key(|it| it.id);
    Ok(all)
}

/// Withdraws the papers among `others` that only approve a paper as it was `before` its change.
pub(super) async fn withdraw_approvals_in_txn(
    unit: &mut Unit<'_>,
    before: &Paper,
    others: &[Paper],
) -> Result<(), ServiceError> {
    let withdrawn_on = Some(local_day(unit.now));
    for approval in before.approvals_among(others) {
        unit.update(Paper { withdrawn_on, ..approval }, Some(REASON.to_owned())).await?;
    }
    Ok(())
}

impl Paper {
    /// Those of the papers that only approve this one: after the deadline, or for a sibling who shares it.
    pub(super) fn approvals_among(&self, papers: &[Self]) -> Vec<Self> {
        let text = Self { approvals: Vec::new(), ..self.clone() };
        let approves =
            |it: &Self| it.is_approval_among(from_ref(&text)) && refs_in(&it.details).is_empty();
        // An approval is for the latest paper of its own booking, if that has one.
        let is_for_other = |it: &Self| {
            papers.iter().any(|other| {
                (other.booking_id, &other.document) == (it.booking_id, &it.document)
                    && other.id < it.id
                    && (other.id > self.id || other.booking_id != self.booking_id)
                    && !approves(other)
            })
        };
        papers.iter().filter(|it| approves(it) && !is_for_other(it)).cloned().collect()
    }

    /// Whether the paper's type, link, reference, date or contents have changed. Adding one that was missing is not a change.
    pub(super) fn is_changed_from(&self, before: &Self) -> bool {
        let place = |it: &Self| (it.link(), it.reference());
        let had_text = before.file().is_some() || place(before) != (None, None);
        self.document != before.document
            || (had_text && place(self) != place(before))
            || (before.written_on().is_some() && self.written_on() != before.written_on())
            || (!before.contents.is_empty() && self.contents != before.contents)
    }

    /// Removes the paper's approvals, and keeps their posts in `former_approvals`.
    pub(super) fn clear_approvals(&mut self) -> Result<(), StoreError> {
        let cleared = std::mem::take(&mut self.approvals);
        if cleared.is_empty() {
            return Ok(());
        }
        set_notes(&mut self.details, &[]);
        Ok(self.edit_details(|details| {
            details.former_approvals.retain(|post| !cleared.contains(post));
            details.former_approvals.extend(cleared);
        })?)
    }
}
