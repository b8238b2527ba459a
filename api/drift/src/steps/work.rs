//! The work that is under way for a child: exception reports, bookings, decisions and tasks.

use chrono::{Months, NaiveDate};
use permanence_cases::facts::reports::CurrentReport;
use permanence_cases::facts::stated::{Named, Stated};
use permanence_core::care::About;
use permanence_core::contract::code::postpones;
use permanence_core::contract::fact;
use permanence_core::contract::record::{Record, RecordKind, day};
use permanence_core::outcomes::allowed;
use permanence_core::vocabulary::CodeEntry;
use permanence_core::{Code, Question};
use permanence_panel::bookings::carers_left::BookedRequest;
use permanence_panel::wording::Wording;
use permanence_service::fact_sheet::FactSheet;
use permanence_store::ids::{BookingId, ExceptionReportId, TaskId};

use super::Given;
use super::store_dropped::Dropped;

/// The type of request with which an exception report goes to a panel.
pub(crate) const REPORT: &str = "exception_report";

/// An older decision says nothing about today's step.
const DECISION_COUNTS_FOR: Months = Months::new(6);

/// The records of a child that a reader sees. Each includes those before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Seen {
    /// The findings and the care history.
    Care,
    /// Exception reports.
    Reports,
    /// Bookings, decisions and tasks.
    Panels,
}

/// A child's records as far as one reader sees them.
#[derive(Clone, Copy)]
pub(super) struct Work<'a> {
    pub given: &'a Given<'a>,
    seen: Seen,
}

/// A booking that is on the list of a sitting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Booked {
    pub id: BookingId,
    pub held_on: NaiveDate,
}

/// A decision.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Decided {
    /// `None` outside panel.
    pub booking: Option<BookingId>,
    pub on: NaiveDate,
}

/// An exception report.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Written {
    pub id: ExceptionReportId,
    pub on: NaiveDate,
}

/// A task that a person has dropped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct SetAside {
    pub id: TaskId,
    pub on: NaiveDate,
}

impl Written {
    pub(super) fn of(report: &CurrentReport) -> Option<Self> {
        Some(Self { id: report.id.parse().ok()?, on: report.written_on })
    }
}

impl From<&Named> for Decided {
    fn from(decision: &Named) -> Self {
        Self { booking: decision.booking_id, on: decision.record.date }
    }
}

/// Whether a booking or a decision is for one of these types of request.
pub(super) fn is_among(record: &Record, requests: &[Code]) -> bool {
    record.text("requestType").is_some_and(|own| requests.iter().any(|it| *it == *own))
}

impl<'a> Given<'a> {
    pub(super) const fn work(&'a self, seen: Seen) -> Work<'a> {
        Work { given: self, seen }
    }

    /// Whether the child has records that only such a reader sees.
    pub(super) fn has(&self, seen: Seen) -> bool {
        let has = |kind| self.child.records_of(kind).next().is_some();
        match seen {
            Seen::Care => true,
            Seen::Reports => has(RecordKind::ExceptionReport),
            Seen::Panels => {
                has(RecordKind::Booking) || has(RecordKind::Decision) || !self.dropped.is_empty()
            }
        }
    }

    pub(super) fn code_entry(&self, list: &str, code: &Code) -> Option<&'a CodeEntry> {
        self.policy.dictionary().vocabulary().list(&Code::new(list).ok()?)?.codes.get(code)
    }
}

impl<'a> Work<'a> {
    /// The latest report on the findings with this code.
    pub(super) fn report_on(self, code: &Code) -> Option<CurrentReport> {
        let Given { child, as_of, .. } = self.given;
        let all = (self.seen >= Seen::Reports).then(|| child.current_reports(*as_of))?;
        all.into_iter().find(|it| *code == *it.code)
    }

    /// The dropped task with one of these codes, unless the child has an open one.
    pub(super) fn dropped(self, codes: &[Code]) -> Option<SetAside> {
        let found = Dropped::instead_of_open(self.given.dropped, codes);
        found.filter(|_| self.seen == Seen::Panels).map(|it| SetAside { id: it.id, on: it.on })
    }

    /// A booking that is still to come counts before one that had no decision.
    pub(super) fn booked(self, is_wanted: impl Fn(&Record) -> bool) -> Option<Booked> {
        let as_of = self.given.as_of;
        let is_listed = |it: &Record| it.text("status") == Some("listed") && is_wanted(it);
        let listed = self.of_panels(RecordKind::Booking).filter(|it| is_listed(&it.record));
        let all = listed.filter_map(|it| {
            Some(Booked { id: it.booking_id?, held_on: day(it.record.members.get("panelDate")?)? })
        });
        all.min_by_key(|it| (it.held_on < as_of, (it.held_on - as_of).abs()))
    }

    /// The latest booking that the sitting of this day did not settle.
    pub(super) fn left_open_on(self, held_on: NaiveDate) -> Option<(Booked, &'a Record)> {
        let is_postponed = |booking: &Named| {
            let mut decisions = self.of_panels(RecordKind::Decision);
            decisions.any(|it| it.booking_id == booking.booking_id && self.postpones(&it.record))
        };
        let is_open = |it: &&Named| it.record.text("status") == Some("listed") || is_postponed(it);
        let of_day = self
            .of_panels(RecordKind::Booking)
            .filter(|it| it.record.members.get("panelDate").and_then(day) == Some(held_on));
        let latest = of_day.filter(is_open).max_by_key(|it| it.booking_id)?;
        Some((Booked { id: latest.booking_id?, held_on }, &latest.record))
    }

    fn postpones(self, decision: &Record) -> bool {
        let outcome = decision.text("outcome").and_then(|code| Code::new(code).ok());
        outcome.is_some_and(|it| postpones(self.given.policy.dictionary(), &it))
    }

    /// The day on which the child left the carers whom a booking may be about.
    pub(super) fn carers_left_on(self, booking: Booked) -> Option<NaiveDate> {
        let own =
            self.of_panels(RecordKind::Booking).find(|it| it.booking_id == Some(booking.id))?;
        let request = BookedRequest {
            id: booking.id,
            request_type: own.record.text("requestType")?,
            about: About::of(&own.record),
            booked_on: own.record.date,
            held_on: booking.held_on,
        };
        let Given { child, timeline, policy, .. } = self.given;
        request.carers_left_on(child, timeline, policy.dictionary())
    }

    pub(super) fn is_recommended(self, booking: Booked) -> bool {
        self.of_panels(RecordKind::Recommendation).any(|it| it.booking_id == Some(booking.id))
    }

    /// Whether no one can agree to the request before the panel has recommended it.
    pub(super) fn needs_recommendation(self, booking: Booked) -> bool {
        let own = self.of_panels(RecordKind::Booking).find(|it| it.booking_id == Some(booking.id));
        let member = |name: &str| Code::new(own?.record.text(name)?).ok();
        let mut sheet = FactSheet::default();
        sheet
            .code(fact::PANEL, member(fact::PANEL).as_ref())
            .code(fact::FORUM, member(fact::PANEL).as_ref())
            .code(fact::REQUEST_TYPE, member("requestType").as_ref());
        let question = Question { as_of: booking.held_on, facts: sheet.into_facts() };
        let outcomes = allowed(self.given.policy, &question);
        outcomes.iter().find(|it| it.favourable).is_some_and(|it| it.recommendation_first)
    }

    /// The last decision on one of these requests, if it is recent and its outcome is in this group.
    pub(super) fn last_decided(self, requests: &[Code], group: &str) -> Option<Decided> {
        let all = self.of_panels(RecordKind::Decision).filter(|it| is_among(&it.record, requests));
        let last = all.max_by_key(|it| it.record.date)?;
        let outcome = Code::new(last.record.text("outcome")?).ok()?;
        let is_in_group = *self.given.code_entry("outcomes", &outcome)?.group.as_ref()? == *group;
        let counts_to = last.record.date.checked_add_months(DECISION_COUNTS_FOR);
        (is_in_group && counts_to > Some(self.given.as_of)).then(|| last.into())
    }

    /// What was decided, by whom and when.
    pub(super) fn in_words(self, decided: Decided) -> Option<String> {
        let mut made = self.given.child.stated.iter().filter_map(|stated| match stated {
            Stated::Decision(it) if it.booking_id == decided.booking => Some(&it.brief),
            _ => None,
        });
        let brief = made.rfind(|it| it.decided_on == decided.on)?;
        Some(Wording::new(brief, self.given.policy.dictionary().vocabulary()).summary)
    }

    /// The panel's last hearing of an exception report since this one was written.
    pub(super) fn hearing_of(self, report: Written) -> Option<Decided> {
        let settles = |it: &Record| {
            it.text("requestType") == Some(REPORT) && it.date >= report.on && !self.postpones(it)
        };
        let all = self.of_panels(RecordKind::Decision).filter(|it| settles(&it.record));
        all.max_by_key(|it| it.record.date).map(Decided::from)
    }

    fn of_panels(self, kind: RecordKind) -> impl Iterator<Item = &'a Named> {
        let all = self.given.child.records_of(kind);
        all.filter(move |it| self.seen == Seen::Panels && it.record.date <= self.given.as_of)
    }
}
