//! Creates the head of service's tasks about sealing a case after an adoption: to seal one that the server could not seal itself, and to check a seal whose adoption is missing from the records.

use permanence_cases::imported::LEFT_CARE;
use permanence_cases::merged::entered_at;
use permanence_cases::protections::causes::RestrictionCause;
use permanence_cases::retention::sealing::SealNeed;
use permanence_core::contract::code::task::SEAL_CASE;
use permanence_core::retention::Adopted;
use permanence_core::tasks::ComesBack;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::Role;

use super::{ChildFile, TaskKind};
use crate::due_work::children::answers::HISTORY;
use crate::tasks::record::{CHECK_SEAL, WantedTask};
use crate::tasks::service::{Draft, Origin};

pub(super) const KIND: TaskKind =
    TaskKind { codes: &[SEAL_CASE, CHECK_SEAL], wanted: |file, _| Vec::from_iter(wanted(file)) };

fn wanted(file: &ChildFile<'_>) -> Option<WantedTask> {
    match file.seal_need? {
        SealNeed::Doubtful(adopted) => proposal(file, adopted),
        SealNeed::Unfounded if file.is_open() => check(file),
        SealNeed::Unfounded | SealNeed::Due => None,
    }
}

fn check(file: &ChildFile<'_>) -> Option<WantedTask> {
    let sealed_on = file.case.restriction(RestrictionCause::Adoption)?.on;
    let text = "The adoption for which this case was sealed is no longer in its records: it was corrected or withdrawn, or a restore has lost it. The child's team still cannot see the case. Lift the restriction only if the child was not adopted. Otherwise have the adoption recorded again, or complete this task.";
    let draft = Draft::own(CHECK_SEAL, Role::HeadOfService.as_str(), file.today)?.saying(text);
    Some(draft.since(sealed_on, Origin::from(file.case), ComesBack::Never))
}

fn proposal(file: &ChildFile<'_>, adopted: Adopted) -> Option<WantedTask> {
    let case = file.case;
    let entered_on = local_day(entered_at(case));
    let on = adopted.day().or(case.closed_on).unwrap_or(entered_on);
    // Old adoptions get no task.
    // A first import brings hundreds of them, and without a booking no panel member can read the case.
    let is_history = case.closed_reason.as_deref() == Some(LEFT_CARE)
        && file.bookings.is_empty()
        && Some(on) < entered_on.checked_sub_days(HISTORY);
    if is_history {
        return None;
    }
    // The law sets no date, so the task is never overdue.
    let draft = Draft { due_on: None, ..Draft::own(SEAL_CASE, Role::HeadOfService.as_str(), on)? };
    let text = match adopted {
        Adopted::On(_) => {
            "This child was adopted, and is back in care. The server has not sealed the case, because their team would lose it. Restrict it and give the team access, or drop this task."
        }
        Adopted::Undated => {
            "This child's records show an adoption, but not the day of the order, so the server has not sealed the case. Have that day recorded, or restrict the case."
        }
    };
    Some(draft.saying(text).done_by("setCaseRestriction").since(
        on,
        Origin::from(case),
        ComesBack::UnlessCancelled,
    ))
}
