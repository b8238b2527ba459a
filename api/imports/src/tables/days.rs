//! Compares the day of a fact or a decision with the child's birth and time in care, to notice a mistyped year.
//!
//! A day over nine months before the birth is refused. A decision before the time in care gets only a warning, because
//! a policy may count a hearing that prepared the admission.

use chrono::{Months, NaiveDate};
use permanence_cases::facts::child::children_load;
use permanence_returns::report::{Action, Severity};
use permanence_service::ServiceError;

use super::ChildChanges;
use super::row::Row;

impl ChildChanges<'_> {
    /// Whether a day is over nine months before the child's birth.
    /// Later days are allowed, because a council may plan for an unborn child.
    pub(super) fn is_before_pregnancy(&self, on: NaiveDate) -> bool {
        Some(on) < self.case.date_of_birth.and_then(|born| born.checked_sub_months(Months::new(9)))
    }

    /// Warns of a day before the present time in care. The row is used, because a policy may count what prepared the admission.
    pub(super) async fn note_before_care(
        &self,
        on: NaiveDate,
        row: &mut Row,
        column: &str,
    ) -> Result<(), ServiceError> {
        let (context, today) = (&self.run.context, self.run.today);
        let cases = vec![self.case.clone()];
        let loaded = context.read(async |conn, council| children_load(conn, council, cases).await);
        let Some(child) = loaded.await?.pop() else { return Ok(()) };
        let timeline = child.timeline(context.policy(today)?.dictionary(), today)?;
        if timeline.in_care().is_some_and(|time| !time.may_be_earlier && on < time.started_on) {
            let message = "This day is before the child's present time in care began. It was stored, and may meet or start a deadline. Check the date and the child.";
            row.note(column, "before_care", message, Severity::Warning, Action::KeptAsItStands);
        }
        Ok(())
    }
}
