//! Notes on what was agreed for a child, and accepted delays, for the weekly page.
//!
//! `permanence report` runs without a server, so it reads both from what people typed into last week's report. On a
//! server, the notes come from tasks.

use std::collections::BTreeMap;

use chrono::{Months, NaiveDate};
use permanence_cases::facts::child::Child;
use permanence_core::Code;
use permanence_core::weekly::{Reason, Reported};
use permanence_returns::format::Table;
use permanence_returns::{LastRow, carry_history};
use serde::{Deserialize, Serialize};

use super::lists::Entry;
use super::snapshot::{Snapshot, SnapshotChild};
use super::store::ReportOn;

/// What was agreed for a child, with who does it and by when. Unlike an accepted delay, a note does not take the child
/// off a list.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Note {
    pub text: String,
    pub who: String,
    pub by: Option<NaiveDate>,
}

impl Note {
    #[must_use]
    pub fn is_late(&self, as_of: NaiveDate) -> bool {
        self.by.is_some_and(|on| on < as_of)
    }
}

/// The notes, by the child's reference.
pub type Notes = BTreeMap<String, Note>;

/// A delay that a workbook accepts. It counts like an exception report.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Delay {
    pub reference: String,
    /// The matters of the row in which the delay was accepted.
    pub matters: Vec<Code>,
    /// The `matters` that were overdue under the law; `None` if the delay is from a report of version 1.3 or earlier.
    #[serde(default)]
    pub of_law: Option<Vec<Code>>,
    pub text: String,
    /// The day of the report in which it was written.
    pub on: NaiveDate,
    /// `None` for a note on a page of version 1.2 or earlier.
    pub accepted_until: Option<NaiveDate>,
}

/// What a report without a server takes over from earlier ones.
#[derive(Clone, Copy, Default)]
pub struct CarriedFromLastReport<'a> {
    /// The report with which this one is compared.
    pub earlier: Option<&'a Snapshot>,
    /// The delays, each with the report in which it last held.
    pub delays: &'a [(&'a Delay, Option<&'a Snapshot>)],
}

impl CarriedFromLastReport<'_> {
    /// Adds to a child's row of Annex A list 8 the history that earlier reports saw, as a server would have stored it.
    /// Returns the row to carry to the next report.
    pub(super) fn remember(&self, child: &mut Child) -> Option<LastRow> {
        let last = listed(self.earlier, child).and_then(|it| it.last_row.as_ref());
        let list = Table::AnnexAList8.name();
        let row = child.listed.iter_mut().find(|it| it.list == list)?;
        if let Some(last) = last.filter(|it| it.known_on <= row.known_on) {
            carry_history(&mut row.facts, row.known_on, &last.facts, last.known_on);
        }
        Some(LastRow::of(&row.facts, row.known_on))
    }

    /// The child's accepted delays as exception reports.
    pub(super) fn reports(&self, child: &Child) -> Vec<ReportOn> {
        let own = self.delays.iter().filter(|it| it.0.reference == child.case.reference);
        let of_delay = |&(delay, held): &(&Delay, Option<&Snapshot>)| -> Vec<ReportOn> {
            let then = listed(held, child).and_then(|it| it.circumstances.clone());
            let dates = Reported { on: delay.on, accepted_until: delay.accepted_until };
            let report = |matter: &Code| {
                let is_of_law = delay.of_law.as_ref().map(|it| it.contains(matter));
                ReportOn::of_matter(matter, is_of_law, dates, then.clone().unwrap_or_default())
            };
            delay.matters.iter().map(report).collect()
        };
        own.flat_map(of_delay).collect()
    }
}

fn listed<'a>(report: Option<&'a Snapshot>, child: &Child) -> Option<&'a SnapshotChild> {
    report?.children.get(&child.case.reference)
}

/// The latest review date that is allowed for a delay which is accepted `on` a day.
#[must_use]
pub fn latest_review_date(on: NaiveDate) -> NaiveDate {
    on.checked_add_months(Months::new(12)).unwrap_or(on)
}

impl Delay {
    #[must_use]
    pub fn is_about(&self, child: &Entry, reason: &Reason) -> bool {
        self.reference == child.case.reference && self.matters.contains(&reason.matter)
    }
}
