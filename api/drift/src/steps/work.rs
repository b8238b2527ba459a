//! Looks up the work that is already under way for a child: exception reports, bookings, decisions and dropped tasks.
//! `choose.rs` bases the next step on it.
//!
//! Each lookup is limited to the records that one kind of reader may see.

use chrono::{Months, NaiveDate};
use permanence_cases::facts::reports::CurrentReport;
use permanence_cases::facts::stated::{PanelOrFormRecord, RulebookRecord};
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

use super::StepInputs;
use super::store_dropped::DroppedTask;

/// The type of request with which an exception report goes to a panel.
pub(crate) const REPORT: &str = "exception_report";

/// An older decision says nothing about today's step.
const DECISION_COUNTS_FOR: Months = Months::new(6);

/// How much of a child's records a reader may see. Each level includes the levels before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Visibility {
    /// The findings and the care history.
    Care,
    /// Exception reports.
    Reports,
    /// Bookings, decisions and tasks.
    Panels,
}

/// A child's records, limited to one level of visibility.
#[derive(Clone, Copy)]
pub(super) struct VisibleWork<'a> {
    pub inputs: &'a StepInputs<'a>,
    visibility: Visibility,
}

/// A booking that is on the list of a sitting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct ListedBooking {
    pub id: BookingId,
    pub held_on: NaiveDate,
}

/// The booking and the date of a decision.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct DecisionRef {
    /// `None` for a decision outside panel.
    pub booking: Option<BookingId>,
    pub on: NaiveDate,
}

/// The id and the date of an exception report.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct ReportRef {
    pub id: ExceptionReportId,
    pub on: NaiveDate,
}

/// A task that a person has dropped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct DroppedTaskRef {
    pub id: TaskId,
    pub on: NaiveDate,
}

impl ReportRef {
    pub(super) fn of(report: &CurrentReport) -> Option<Self> {
        Some(Self { id: report.id.parse().ok()?, on: report.written_on })
    }
}

impl From<&RulebookRecord> for DecisionRef {
    fn from(decision: &RulebookRecord) -> Self {
        Self { booking: decision.booking_id, on: decision.record.date }
    }
}

/// Whether a booking or a decision is for one of these types of request.
pub(super) fn is_among(record: &Record, requests: &[Code]) -> bool {
    record.text("requestType").is_some_and(|own| requests.iter().any(|it| *it == *own))
}

impl<'a> StepInputs<'a> {
    pub(super) const fn work(&'a self, visibility: Visibility) -> VisibleWork<'a> {
        VisibleWork { inputs: self, visibility }
    }

    /// Whether the child has records that need this level of visibility.
    pub(super) fn has(&self, visibility: Visibility) -> bool {
        let has = |kind| self.child.records_of(kind).next().is_some();
        match visibility {
            Visibility::Care => true,
            Visibility::Reports => has(RecordKind::ExceptionReport),
            Visibility::Panels => {
                has(RecordKind::Booking) || has(RecordKind::Decision) || !self.dropped.is_empty()
            }
        }
    }

    pub(super) fn code_entry(&self, list: &str, code: &Code) -> Option<&'a CodeEntry> {
        self.policy.dictionary().vocabulary().list(&Code::new(list).ok()?)?.codes.get(code)
    }
}

impl<'a> VisibleWork<'a> {
    /// The latest report on the findings with this code.
    pub(super) fn report_on(self, code: &Code) -> Option<CurrentReport> {
        let StepInputs { child, as_of, .. } = self.inputs;
        let all =
            (self.visibility >= Visibility::Reports).then(|| child.current_reports(*as_of))?;
        all.into_iter().find(|it| *code == *it.code)
    }

    /// The dropped task with one of these codes, unless the child has an open task with such a code.
    pub(super) fn dropped(self, codes: &[Code]) -> Option<DroppedTaskRef> {
        let found = DroppedTask::instead_of_open(self.inputs.dropped, codes);
        found
            .filter(|_| self.visibility == Visibility::Panels)
            .map(|it| DroppedTaskRef { id: it.id, on: it.on })
    }

    /// The nearest listed booking that passes `is_wanted`. A future sitting takes precedence over a past sitting
    /// without a decision.
    pub(super) fn booked(self, is_wanted: impl Fn(&Record) -> bool) -> Option<ListedBooking> {
        let as_of = self.inputs.as_of;
        let is_listed = |it: &Record| it.text("status") == Some("listed") && is_wanted(it);
        let listed = self.of_panels(RecordKind::Booking).filter(|it| is_listed(&it.record));
        let all = listed.filter_map(|booking| {
            Some(ListedBooking {
                id: booking.booking_id?,
                held_on: day(booking.record.members.get("panelDate")?)?,
            })
        });
        all.min_by_key(|it| (it.held_on < as_of, (it.held_on - as_of).abs()))
    }

    /// The latest booking that the sitting of this day did not settle.
    pub(super) fn left_open_on(self, held_on: NaiveDate) -> Option<(ListedBooking, &'a Record)> {
        let is_postponed = |booking: &RulebookRecord| {
            let mut decisions = self.of_panels(RecordKind::Decision);
            decisions.any(|it| it.booking_id == booking.booking_id && self.postpones(&it.record))
        };
        let is_open =
            |it: &&RulebookRecord| it.record.text("status") == Some("listed") || is_postponed(it);
        let of_day = self
            .of_panels(RecordKind::Booking)
            .filter(|it| it.record.members.get("panelDate").and_then(day) == Some(held_on));
        let latest = of_day.filter(is_open).max_by_key(|it| it.booking_id)?;
        Some((ListedBooking { id: latest.booking_id?, held_on }, &latest.record))
    }

    fn postpones(self, decision: &Record) -> bool {
        let outcome = decision.text("outcome").and_then(|code| Code::new(code).ok());
        outcome.is_some_and(|it| postpones(self.inputs.policy.dictionary(), &it))
    }

    /// The day on which the child left the carers whom a booking may be about.
    pub(super) fn carers_left_on(self, booking: ListedBooking) -> Option<NaiveDate> {
        let own =
            self.of_panels(RecordKind::Booking).find(|it| it.booking_id == Some(booking.id))?;
        let request = BookedRequest {
            id: booking.id,
            request_type: own.record.text("requestType")?,
            about: About::of(&own.record),
            booked_on: own.record.date,
            held_on: booking.held_on,
        };
        let StepInputs { child, timeline, policy, .. } = self.inputs;
        request.carers_left_on(child, timeline, policy.dictionary())
    }

    pub(super) fn is_recommended(self, booking: ListedBooking) -> bool {
        self.of_panels(RecordKind::Recommendation).any(|it| it.booking_id == Some(booking.id))
    }

    /// Whether no one can agree to the request before the panel has recommended it.
    pub(super) fn needs_recommendation(self, booking: ListedBooking) -> bool {
        let own = self.of_panels(RecordKind::Booking).find(|it| it.booking_id == Some(booking.id));
        let member = |name: &str| Code::new(own?.record.text(name)?).ok();
        let mut sheet = FactSheet::default();
        sheet
            .code(fact::PANEL, member(fact::PANEL).as_ref())
            .code(fact::FORUM, member(fact::PANEL).as_ref())
            .code(fact::REQUEST_TYPE, member("requestType").as_ref());
        let question = Question { as_of: booking.held_on, facts: sheet.into_facts() };
        let outcomes = allowed(self.inputs.policy, &question);
        outcomes.iter().find(|it| it.favourable).is_some_and(|it| it.recommendation_first)
    }

    /// The last decision on one of these requests, if it is recent and its outcome is in this group.
    pub(super) fn last_decided(self, requests: &[Code], group: &str) -> Option<DecisionRef> {
        let all = self.of_panels(RecordKind::Decision).filter(|it| is_among(&it.record, requests));
        let last = all.max_by_key(|it| it.record.date)?;
        let outcome = Code::new(last.record.text("outcome")?).ok()?;
        let is_in_group = *self.inputs.code_entry("outcomes", &outcome)?.group.as_ref()? == *group;
        let counts_to = last.record.date.checked_add_months(DECISION_COUNTS_FOR);
        (is_in_group && counts_to > Some(self.inputs.as_of)).then(|| last.into())
    }

    /// A sentence that says what was decided, by whom and when.
    pub(super) fn in_words(self, decided: DecisionRef) -> Option<String> {
        let mut made = self.inputs.child.stated.iter().filter_map(|stated| match stated {
            PanelOrFormRecord::Decision(it) if it.booking_id == decided.booking => Some(&it.brief),
            _ => None,
        });
        let brief = made.rfind(|it| it.decided_on == decided.on)?;
        Some(Wording::new(brief, self.inputs.policy.dictionary().vocabulary()).summary)
    }

    /// The panel's last decision on an exception report since `report` was written, not counting postponements.
    pub(super) fn hearing_of(self, report: ReportRef) -> Option<DecisionRef> {
        let settles = |it: &Record| {
            it.text("requestType") == Some(REPORT) && it.date >= report.on && !self.postpones(it)
        };
        let all = self.of_panels(RecordKind::Decision).filter(|it| settles(&it.record));
        all.max_by_key(|it| it.record.date).map(DecisionRef::from)
    }

    fn of_panels(self, kind: RecordKind) -> impl Iterator<Item = &'a RulebookRecord> {
        let all = self.inputs.child.records_of(kind);
        all.filter(move |it| {
            self.visibility == Visibility::Panels && it.record.date <= self.inputs.as_of
        })
    }
}
