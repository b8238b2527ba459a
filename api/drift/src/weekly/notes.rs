//! "We know about this child" without a server: a note of a workbook, which counts like an exception report.

use chrono::{Months, NaiveDate};
use permanence_cases::child::Child;
use permanence_core::Code;
use permanence_core::care::{EarlierSpan, Teller};
use permanence_core::contract::fact;
use permanence_core::weekly::{Circumstances, Reason, Reported};
use permanence_returns::SourceFact;
use serde::{Deserialize, Serialize};

use super::lists::Entry;
use super::snapshot::Snapshot;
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

/// What a report without a server takes over from the last one.
#[derive(Clone, Copy, Default)]
pub(crate) struct Carried<'a> {
    pub notes: &'a [Note],
    pub earlier: Option<&'a Snapshot>,
}

impl Carried<'_> {
    /// Adds the last permanent home to a child's list, which shows only the present. Returns the child's notes as reports.
    pub(super) fn apply(&self, child: &mut Child) -> Vec<ReportOn> {
        let reference = &child.case.reference;
        let then = self.earlier.and_then(|it| it.children.get(reference)?.circumstances.as_ref());
        let list = child.listed.iter_mut().find(|it| it.source == Teller::AnnexA);
        // Beside a temporary stay, an older home would count as the present one.
        let has_start = |it: &SourceFact| it.name == fact::PLACEMENT_STARTED_ON;
        let home = then.and_then(|it| {
            let is_placed = list.as_ref().is_some_and(|it| it.facts.iter().any(has_start));
            it.lasting_home.as_ref().filter(|home| is_placed || Some(home.0) >= it.placed_on)
        });
        if let Some((list, (started_on, kind))) = list.zip(home) {
            let is_long_term = kind == "foster_placement" || kind == "connected_person";
            let (started_on, kind) = (*started_on, Some(kind.to_string()));
            let home = EarlierSpan::Placement { started_on, kind, is_long_term };
            list.facts.push(SourceFact::of_earlier_spans(&[home]));
        }
        let notes = self.notes.iter().filter(|it| it.reference == *reference);
        notes.flat_map(|it| it.reports(then)).collect()
    }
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

    /// `then` are the child's circumstances in the last report, when the note still held.
    pub(super) fn reports(&self, then: Option<&Circumstances>) -> impl Iterator<Item = ReportOn> {
        let then = then.cloned().unwrap_or_default();
        let dates = Reported { on: self.on, accepted_until: self.accepted_until };
        let matters = self.matters.iter().filter(|_| self.accepted_until.is_some());
        matters.map(move |matter| ReportOn::of_matter(matter, dates, then.clone()))
    }
}
