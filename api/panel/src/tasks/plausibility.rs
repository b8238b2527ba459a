//! Checks the dates and texts that users enter for a task. An impossible value is refused, and an unusual one gets a warning.

use chrono::{Months, NaiveDate};
use permanence_cases::record::Case;
use permanence_cases::service::get as case;
use permanence_cases::views_warnings::RecordWarning;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;

use super::own::is_own;
use super::record::{FollowUpKind, Task};
use super::store::recent_actions_of_cases;
use crate::decisions::store::decision_get;
use crate::people::names::is_same_name;

/// Work for a child can begin before their birth, but not this long before.
const BEFORE_BIRTH: Months = Months::new(12);

/// A due date that is further ahead probably has a wrong year.
const FAR_AHEAD: Months = Months::new(24);

/// Refuses a day on which no one can have worked for this child.
pub fn refuse_before_child(case: &Case, on: NaiveDate, pointer: &str) -> Result<(), ServiceError> {
    if Some(on) < case.date_of_birth.and_then(|born| born.checked_sub_months(BEFORE_BIRTH)) {
        let message = "This day is over a year before the child's birth. Check the year, or correct the date of birth.";
        return Err(ServiceError::invalid(pointer, "out_of_order", message));
    }
    Ok(())
}

/// Refuses a blank text. `message` tells the user what to write.
pub fn refuse_blank(text: &str, pointer: &str, message: &str) -> Result<(), ServiceError> {
    if text.trim().is_empty() {
        return Err(ServiceError::invalid(pointer, "required", message));
    }
    Ok(())
}

/// Refuses a day of completion that is too early for the child, or before the decision that was sent.
pub(crate) async fn check_completed_on(
    context: &CouncilContext,
    task: &Task,
    on: Option<NaiveDate>,
) -> Result<(), ServiceError> {
    const POINTER: &str = "/completedOn";
    let Some(on) = on.filter(|on| *on < context.services.today()) else { return Ok(()) };
    if let Some(id) = task.case_id {
        refuse_before_child(&case(&context.services, &context.caller, id).await?, on, POINTER)?;
    }
    let is_sent = matches!(task.kind, FollowUpKind::Letter | FollowUpKind::Distribution);
    let Some(id) = task.decision_id.filter(|_| is_sent) else { return Ok(()) };
    let decision = context.read(async |conn, council| decision_get(conn, council, id).await);
    if let Some(decided_on) = decision.await?.map(|it| it.decided_on).filter(|day| on < *day) {
        let message = format!(
            "It cannot have been sent before the decision of {}. Give the day on which it was sent.",
            decided_on.format("%-d %B %Y")
        );
        return Err(ServiceError::invalid(POINTER, "out_of_order", message));
    }
    Ok(())
}

/// A warning if a due date that a user has typed is past or far ahead.
pub(super) fn of_due_date(due_on: Option<NaiveDate>, today: NaiveDate) -> Option<RecordWarning> {
    let message = match due_on? {
        day if day < today => "The due date is in the past, so the task is overdue at once.",
        day if day > today.checked_add_months(FAR_AHEAD)? => {
            "The due date is over two years ahead."
        }
        _ => return None,
    };
    Some(RecordWarning {
        code: "unusual_due_date".to_owned(),
        message: message.to_owned(),
        next_step: "If the date is wrong, change the task.".to_owned(),
    })
}

/// A warning if the child has an open action in the same words.
pub(super) async fn of_repeat(
    context: &CouncilContext,
    case: &Case,
    description: &str,
) -> Result<Option<RecordWarning>, ServiceError> {
    let (id, today) = (case.id, context.services.today());
    let read = context.work().shown(async move |conn, caller, seal| {
        let mut all =
            recent_actions_of_cases(conn, &caller.council, &caller.scope, &[id], today).await?;
        all.retain(|it| it.is_open() && is_own(it) && !seal.hides(it.id.untyped()));
        Ok::<_, StoreError>(all)
    });
    let all = read.await?;
    let mut texts = all.iter().filter_map(|it| it.details.description.as_deref());
    Ok(texts.any(|it| is_same_name(it, description)).then(|| RecordWarning {
        code: "task_repeated".to_owned(),
        message: "The child already has an open action in the same words.".to_owned(),
        next_step: "If one is enough, drop the other.".to_owned(),
    }))
}
