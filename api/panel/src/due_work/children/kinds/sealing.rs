//! The task that proposes to restrict the case of an adopted child.

use permanence_cases::imported::LEFT_CARE;
use permanence_cases::merged::entered_at;
use permanence_core::contract::code::task::SEAL_CASE;
use permanence_core::tasks::Returns;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::Role;

use super::{ChildFile, Kind};
use crate::due_work::children::answers::HISTORY;
use crate::follow_ups::record::Wanted;
use crate::follow_ups::service::{Draft, Origin};

pub(super) const KIND: Kind =
    Kind { codes: &[SEAL_CASE], wanted: |file, _| Vec::from_iter(wanted(file)) };

fn wanted(file: &ChildFile<'_>) -> Option<Wanted> {
    let case = file.case;
    let entered_on = local_day(entered_at(case));
    let on = file.unsealed?.adopted.day().or(case.closed_on).unwrap_or(entered_on);
    // A first import brings hundreds of these, and no panel member can read a case without a booking.
    let is_history = case.closed_reason.as_deref() == Some(LEFT_CARE)
        && file.bookings.is_empty()
        && Some(on) < entered_on.checked_sub_days(HISTORY);
    if is_history {
        return None;
    }
    // The law sets no date, so the task is never overdue.
    let draft = Draft { due_on: None, ..Draft::own(SEAL_CASE, Role::HeadOfService.as_str(), on)? };
    Some(draft.done_by("setCaseRestriction").since(
        on,
        Origin::from(case),
        Returns::UnlessCancelled,
    ))
}
