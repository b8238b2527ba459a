//! Caches in memory the cases and bookings for which nothing is due.
//! Without it, every request for a list would have the policy assess every record again.

use std::collections::{BTreeSet, HashMap};
use std::sync::{MutexGuard, PoisonError};

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_service::audit::kinds::Cache;
use permanence_service::board::{CaseCache, RecordsVersion};
use permanence_service::store_changes::changes_since;
use permanence_service::{BookingVersion, CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use super::store::case_ids;
use crate::bookings::record::Booking;

/// The maximum number of bookings on past sittings that are cached.
const MAX_FINAL: usize = 100_000;

/// A cached value for each case of a council. A value is dropped when the case's records change.
pub(super) struct PerCase<'a, T> {
    board: &'a CaseCache<T>,
    council: &'a CouncilCode,
    today: NaiveDate,
    /// The state of the records before the work began.
    mark: RecordsVersion,
}

impl<'a, T: Clone> PerCase<'a, T> {
    pub(super) async fn load(
        context: &'a CouncilContext,
        board: &'a CaseCache<T>,
        cache: Cache,
        today: NaiveDate,
    ) -> Result<Self, ServiceError> {
        let council = &context.caller.council;
        let since = board.seq(council, today);
        let mark = context.work().list(async move |conn, caller| {
            changes_since(conn, &caller.council, since, cache).await
        });
        Ok(Self { board, council, today, mark: mark.await? })
    }

    pub(super) fn find(&self, cases: &[CaseId]) -> HashMap<CaseId, T> {
        let known = self.board.find(self.council, self.today, &self.mark, cases.iter().copied());
        cases.iter().zip(known).filter_map(|(id, known)| Some((*id, known?))).collect()
    }

    /// All cases of the council that have no value. Their ids are read only for the first call of a day, or after a change
    /// that concerns every case.
    pub(super) async fn missing(
        &self,
        context: &CouncilContext,
    ) -> Result<Vec<CaseId>, ServiceError> {
        if let Some(ids) = self.board.missing(self.council, self.today, &self.mark) {
            return Ok(ids);
        }
        let read = context.work().list(async |conn, caller| case_ids(conn, &caller.council).await);
        let all = read.await?;
        self.board.note_all_cases(self.council, self.today, &self.mark, &all);
        Ok(self.missing_among(all))
    }

    pub(super) fn missing_among(&self, mut cases: Vec<CaseId>) -> Vec<CaseId> {
        let known = self.find(&cases);
        cases.retain(|id| !known.contains_key(id));
        cases
    }

    pub(super) fn keep(&self, new: impl IntoIterator<Item = (CaseId, T)>) {
        self.board.keep(self.council, self.today, &self.mark, new.into_iter());
    }
}

/// Whether nothing more can become due for this version of a booking, even if other records change.
pub(super) fn is_final(context: &CouncilContext, booking: &Booking) -> bool {
    finals(context).contains(&(booking.id, booking.version, booking.updated_at))
}

pub(super) fn keep_final(context: &CouncilContext, booking: &Booking) {
    let mut all = finals(context);
    if all.len() >= MAX_FINAL {
        all.clear();
    }
    all.insert((booking.id, booking.version, booking.updated_at));
}

fn finals(context: &CouncilContext) -> MutexGuard<'_, BTreeSet<BookingVersion>> {
    context.services.settled_for_good.lock().unwrap_or_else(PoisonError::into_inner)
}
