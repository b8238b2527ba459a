//! "We know about this child" without a server: a note of a workbook, which counts like an exception report.

use chrono::{Months, NaiveDate};
use permanence_core::Code;
use permanence_core::weekly::{Reason, Reported};
use serde::{Deserialize, Serialize};

use super::lists::Entry;
use super::store::ReportOn;

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Note {
    pub reference: String,
    /// The matters of its row.
    pub matters: Vec<Code>,
    pub text: String,
    /// The day of the report in which it was written.
    pub on: NaiveDate,
    pub accepted_until: Option<NaiveDate>,
}

/// The last review date of a delay that is accepted on a day.
#[must_use]
pub fn latest_review_date(on: NaiveDate) -> NaiveDate {
    on.checked_add_months(Months::new(12)).unwrap_or(on)
}

impl Note {
    #[must_use]
    pub fn is_about(&self, child: &Entry, reason: &Reason) -> bool {
        self.reference == child.case.reference && self.matters.contains(&reason.matter)
    }

    pub(super) fn reports(&self) -> impl Iterator<Item = ReportOn> {
        let dates = Reported { on: self.on, accepted_until: self.accepted_until };
        let matters = self.matters.iter().filter(|_| self.accepted_until.is_some());
        matters.map(move |matter| ReportOn::of_matter(matter, dates))
    }
}
