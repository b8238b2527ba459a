//! Checks the date of a record against the child's date of birth.
//! A panel can plan for an unborn child, so a day before the birth only gets a warning. A day before the pregnancy is refused.

use chrono::{Months, NaiveDate};
use permanence_cases::record::Case;
use permanence_service::ServiceError;

use crate::unusual::Unusual;

/// Longer than any pregnancy, also if the date of birth is only the expected one.
const PREGNANCY: Months = Months::new(10);

const NEXT_STEP: &str = "Check the year, or correct the date of birth.";

/// Refuses a day on which nothing can have been done for this child.
pub(crate) fn refuse_before_pregnancy(
    case: &Case,
    pointer: &str,
    day: NaiveDate,
) -> Result<(), ServiceError> {
    if Some(day) >= case.date_of_birth.and_then(|born| born.checked_sub_months(PREGNANCY)) {
        return Ok(());
    }
    let message = format!("This day is more than ten months before the child's birth. {NEXT_STEP}");
    Err(ServiceError::invalid(pointer, "out_of_order", message))
}

/// The warning if a sitting or a decision, as `what` names it, is before the birth.
pub(crate) fn warning(case: &Case, pointer: &str, what: &str, day: NaiveDate) -> Option<Unusual> {
    (Some(day) < case.date_of_birth).then(|| Unusual {
        pointer: pointer.to_owned(),
        code: "before_birth",
        message: format!("The {what} is before the child's date of birth."),
        next_step: "That is right only for an unborn child. Otherwise correct the date that is wrong.",
    })
}
