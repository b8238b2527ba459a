//! The work that is under way for a child: bookings, decisions and exception reports.

use chrono::{Months, NaiveDate};
use permanence_cases::facts::reports::CurrentReport;
use permanence_core::Code;
use permanence_core::contract::code::postpones;
use permanence_core::contract::record::{Record, RecordKind, day};
use permanence_core::vocabulary::CodeEntry;
use permanence_store::ids::BookingId;

use super::Given;

/// The type of request with which an exception report goes to a panel.
pub(super) const REPORT: &str = "exception_report";

/// An older decision says nothing about today's step.
const DECISION_COUNTS_FOR: Months = Months::new(6);

/// A booking that is on the list of a sitting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Booked {
    pub id: BookingId,
    pub held_on: NaiveDate,
}

/// An exception report.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Written {
    pub id: String,
    pub on: NaiveDate,
}

impl From<&CurrentReport> for Written {
    fn from(report: &CurrentReport) -> Self {
        Self { id: report.id.clone(), on: report.written_on }
    }
}

/// Whether a booking or a decision is for one of these types of request.
pub(super) fn is_among(record: &Record, requests: &[Code]) -> bool {
    record.text("requestType").is_some_and(|own| requests.iter().any(|it| *it == *own))
}

impl<'a> Given<'a> {
    pub(super) fn code_entry(&self, list: &str, code: &Code) -> Option<&'a CodeEntry> {
        self.policy.dictionary().vocabulary().list(&Code::new(list).ok()?)?.codes.get(code)
    }

    /// A booking that is still to come counts before one that had no decision.
    pub(super) fn booked(&self, is_wanted: impl Fn(&Record) -> bool) -> Option<Booked> {
        let as_of = self.as_of;
        let is_listed =
            |it: &Record| it.date <= as_of && it.text("status") == Some("listed") && is_wanted(it);
        let listed = self.child.records_of(RecordKind::Booking).filter(|it| is_listed(&it.record));
        let all = listed.filter_map(|it| {
            Some(Booked { id: it.booking_id?, held_on: day(it.record.members.get("panelDate")?)? })
        });
        all.min_by_key(|it| (it.held_on < as_of, (it.held_on - as_of).abs()))
    }

    pub(super) fn is_recommended(&self, booking: Booked) -> bool {
        let mut all = self.child.records_of(RecordKind::Recommendation);
        all.any(|it| it.booking_id == Some(booking.id))
    }

    /// The day of the last decision on one of these requests, if it is recent and its outcome is in this group.
    pub(super) fn last_decided(&self, requests: &[Code], group: &str) -> Option<NaiveDate> {
        let all = self.decisions().filter(|it| is_among(it, requests));
        let last = all.max_by_key(|it| it.date)?;
        let outcome = self.code_entry("outcomes", &Code::new(last.text("outcome")?).ok()?)?;
        let is_recent = last.date.checked_add_months(DECISION_COUNTS_FOR) > Some(self.as_of);
        (is_recent && *outcome.group.as_ref()? == *group).then_some(last.date)
    }

    /// The last day on which a panel heard an exception report since this one was written.
    pub(super) fn heard_on(&self, report: &CurrentReport) -> Option<NaiveDate> {
        let settles = |it: &&Record| {
            let outcome = it.text("outcome").and_then(|code| Code::new(code).ok());
            it.text("requestType") == Some(REPORT)
                && it.date >= report.written_on
                && outcome.is_some_and(|it| !postpones(self.policy.dictionary(), &it))
        };
        self.decisions().filter(settles).map(|it| it.date).max()
    }

    fn decisions(&self) -> impl Iterator<Item = &'a Record> {
        let all = self.child.records_of(RecordKind::Decision).map(|it| &it.record);
        all.filter(|it| it.date <= self.as_of)
    }
}
