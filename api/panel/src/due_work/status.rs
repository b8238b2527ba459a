//! Keeps the status and the notices of all bookings of a council up to date. After the first time on a day, it looks only at the cases that
//! changed, so a list of the whole council does not read every booking again.

use chrono::NaiveDate;
use permanence_service::audit::kinds::Cache;
use permanence_service::board::{ChangedCases, RecordsVersion};
use permanence_service::kept::Lock;
use permanence_service::store_changes::changes_since;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;

use super::store::booked_cases;
use super::{DueWorkDone, Extent, bookings, closed};
use crate::bookings::record::BookingFilter;

/// With more cases than this, it is less work to read all bookings.
const FEW: usize = 10;

/// The day and the position in the audit log at which a council last had no due work left.
type Completion = Lock<Option<(NaiveDate, RecordsVersion)>>;

#[derive(Default)]
struct LastCompleted {
    status: Completion,
    with_notices: Completion,
}

/// Does today's due work of all bookings.
pub(super) async fn update(
    context: &CouncilContext,
    extent: Extent,
) -> Result<DueWorkDone, ServiceError> {
    let today = context.services.today();
    let kept = context.services.kept.of::<LastCompleted>(&context.caller.council);
    let reached = if extent == Extent::Status { &kept.status } else { &kept.with_notices };
    let last = reached.lock().await.clone().filter(|(day, _)| *day == today);
    let read = context.work().list(async move |conn, caller| {
        let since = last.as_ref().map(|(_, last)| last.seq);
        let mut mark = changes_since(conn, &caller.council, since, Cache::Bookings).await?;
        let is_same = last.is_some_and(|(_, last)| last.coverage == mark.coverage);
        let booked = match std::mem::replace(&mut mark.changed, ChangedCases::All) {
            ChangedCases::Cases(ids) if is_same => {
                Some(booked_cases(conn, &caller.council, &ids).await?)
            }
            _ => None,
        };
        Ok::<_, StoreError>((mark, booked))
    });
    let (mark, booked) = read.await?;
    let mut filters = match booked.filter(|ids| ids.len() <= FEW) {
        Some(ids) => ids.into_iter().map(Some).collect(),
        None => vec![None],
    };
    let of = |case_id| BookingFilter { case_id, ..BookingFilter::default() };
    let mut frees_places = false;
    for case_id in &filters {
        frees_places |= closed::defer_all(context, &of(*case_id)).await?;
    }
    // The cases that get these places from the waiting list may have something due.
    if frees_places {
        filters = vec![None];
    }
    let mut done = DueWorkDone::default();
    for case_id in filters {
        let more = bookings::settle(context, &of(case_id), None, today, extent).await?;
        done.notices.extend(more.notices);
        done.removals += more.removals;
        done.left += more.left;
    }
    if done.left == 0 {
        *reached.lock().await = Some((today, mark));
    }
    Ok(done)
}
