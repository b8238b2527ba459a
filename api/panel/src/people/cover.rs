//! Cover for leave: a colleague has a person's unrestricted cases, posts and tasks until a day.

use chrono::{Months, NaiveDate};
use permanence_cases::users::{PERSON_UNKNOWN, user_id};
use permanence_service::fact_sheet::local_day;
use permanence_service::{ServiceError, Unit};

use super::record::Person;

const LONGEST: Months = Months::new(12);

/// `None` keeps a field, and `Some(None)` clears it.
#[derive(Debug, Clone, Default)]
pub(super) struct CoverChanges {
    pub(super) by: Option<Option<String>>,
    pub(super) until: Option<Option<NaiveDate>>,
}

impl CoverChanges {
    /// Whether it differs from the record. A client may send back what it has read.
    pub(super) fn changes(&self, person: &Person) -> bool {
        self.by.as_ref().is_some_and(|it| *it != person.covered_by)
            || self.until.is_some_and(|it| it != person.covered_until)
    }

    /// Clearing either field ends the cover.
    pub(super) async fn apply_in_txn(
        self,
        unit: &mut Unit<'_>,
        person: &mut Person,
    ) -> Result<(), ServiceError> {
        if !self.changes(person) {
            return Ok(());
        }
        let (before, today) =
            ((person.covered_by.take(), person.covered_until.take()), local_day(unit.now));
        if self.by == Some(None) || (self.by.is_none() && self.until == Some(None)) {
            return Ok(());
        }
        let refused = |pointer, code, message| Err(ServiceError::invalid(pointer, code, message));
        let Some(text) = self.by.flatten().or(before.0) else {
            return refused("/coveredBy", "required", "Name the colleague who covers.");
        };
        let until = match self.until.unwrap_or(before.1) {
            None => return refused("/coveredUntil", "required", "Cover needs a last day."),
            Some(day) if day < today => {
                return refused(
                    "/coveredUntil",
                    "in_the_past",
                    "The last day must not be in the past. To end cover now, clear `coveredBy`.",
                );
            }
            day if day > today.checked_add_months(LONGEST) => {
                return refused(
                    "/coveredUntil",
                    "in_the_future",
                    "Cover lasts for at most a year. For longer, reallocate the cases.",
                );
            }
            day => day,
        };
        match user_id(unit.tx, unit.council, &text, today).await? {
            None => refused(
                "/coveredBy",
                PERSON_UNKNOWN,
                "No user has this id, email address or name, or several do. Give the user id of a recorded person.",
            ),
            _ if person.reference.is_none() => refused(
                "/reference",
                "required",
                "Without a user id this person has no cases to cover.",
            ),
            by if by == person.reference => {
                refused("/coveredBy", "contradiction", "A person cannot cover for themselves.")
            }
            by => {
                (person.covered_by, person.covered_until) = (by, until);
                Ok(())
            }
        }
    }
}
