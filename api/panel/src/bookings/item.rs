//! An agenda item: a booking with all records that policy questions about it need.

use chrono::NaiveDate;
use permanence_cases::facts::child::Child;
use permanence_core::contract::Papers;
use permanence_core::contract::{code, fact};
use permanence_core::facts::FactValue;
use permanence_core::rulebook::Policy;
use permanence_core::scope::{Scope, Scoped};
use permanence_core::{Code, Facts};
use permanence_service::fact_sheet::{FactSheet, code_list, local, record};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;
use permanence_store::ids::{BookingId, DecisionId};

use super::record::{Booking, BookingStatus};
use super::retrospective::URGENT_DECISION_ON;
use crate::attendance::record::{Attendance, Capacity};
use crate::legal_advice::record::LegalAdvice;
use crate::papers::record::Paper;
use crate::sittings::record::{Sitting, SittingSession, chair_role};
use crate::tasks::record::Task;

pub use super::loading::item_load;

const PRESENT_CARERS: &str = "present_carers";

/// A booking with its sitting, its child and its papers.
#[derive(Debug, Clone)]
pub struct Item {
    pub booking: Booking,
    pub decision_id: Option<DecisionId>,
    pub sitting: Sitting,
    pub child: Child,
    pub papers: Vec<Paper>,
    pub advice: Vec<LegalAdvice>,
    pub attendance: Vec<Attendance>,
    /// The other bookings of the sitting. While a place is being chosen, these are only the bookings that affect the choice.
    pub others: Vec<Booking>,
    /// Notices sent about the booking.
    pub notices: Vec<Task>,
    /// The task to obtain another decision, if the policy treats the recorded decision as only a recommendation.
    pub awaited: Option<Task>,
}

impl Item {
    /// Loads an item as it is stored, without its due work.
    pub(crate) async fn load(
        context: &CouncilContext,
        scope: &CaseScope,
        id: BookingId,
    ) -> Result<Self, ServiceError> {
        let found = context.read(async |conn, council| item_load(conn, council, scope, id).await);
        found.await?.ok_or(ServiceError::NotFound)
    }

    /// The edition of the policy that applies to the booking.
    pub(crate) fn edition<'a>(
        &self,
        context: &'a CouncilContext,
    ) -> Result<&'a Policy, ServiceError> {
        super::terms::edition(context, &self.booking, &self.sitting)
    }

    #[must_use]
    pub fn session(&self) -> Option<&SittingSession> {
        self.sitting.session(self.booking.session.as_ref())
    }

    /// The role that is to chair the item.
    #[must_use]
    pub fn chair_role(&self) -> Option<&Code> {
        self.session()
            .and_then(|session| session.chair_role.as_ref())
            .or(self.sitting.chair_role.as_ref())
    }

    /// The role that chaired the item, from the attendance record.
    #[must_use]
    pub fn chaired_by(&self) -> Option<Code> {
        self.sitting.chaired_by(self.booking.session.as_ref())
    }

    /// The post that chaired the item, or else the one that is to chair it.
    #[must_use]
    pub fn chairing(&self) -> Option<Code> {
        chair_role(&self.sitting, self.booking.session.as_ref())
    }

    /// The people who attended for the item.
    pub fn attended(&self) -> impl Iterator<Item = &Attendance> {
        Attendance::of_item(&self.attendance, &self.booking.item_among(&self.others)).into_iter()
    }

    /// Returns the facts about the item as of a day.
    pub fn facts(&self, policy: &Policy, as_of: NaiveDate) -> Result<FactSheet, ServiceError> {
        let (booking, sitting) = (&self.booking, &self.sitting);
        let mut sheet = FactSheet::from(self.child.facts(policy.dictionary(), as_of)?);
        sheet.read(&booking.facts, policy.dictionary());
        let mut sheet = self.with_subject(sheet.into_facts(), policy);
        let status = match booking.status {
            BookingStatus::RemovedFromList => code::REMOVED_FROM_LIST,
            _ => code::LISTED,
        };
        let papers = self.sent_papers().map(|paper| document(paper, &self.papers, policy));
        sheet
            .code(fact::REQUEST_TYPE, Some(&booking.request_type))
            .code(fact::SESSION, booking.session.as_ref())
            .code(fact::PANEL, Some(&sitting.panel))
            .day(fact::PANEL_DATE, Some(sitting.held_on))
            .time(fact::STARTS_AT, booking.slot_starts_at.or(sitting.starts_at))
            .time(fact::SLOT_STARTS_AT, booking.slot_starts_at)
            .time(fact::SLOT_ENDS_AT, booking.slot_ends_at)
            .day(fact::BOOKED_ON, Some(booking.booked_on))
            .day(URGENT_DECISION_ON, self.urgent_decision_on(policy.dictionary()))
            .code(fact::REQUESTED_BY, Code::new(booking.booked_by.clone()).ok().as_ref())
            .code(fact::ITEM_STATUS, Code::new(status).ok().as_ref())
            .answer(fact::MAINTAINED_BY_CHAIR, Some(booking.maintained_by_chair))
            .set(fact::DOCUMENTS, Some(FactValue::List(papers.collect())))
            .set(fact::TAKEN_SLOTS, Some(FactValue::List(self.taken_slots().collect())));
        let contents: Vec<Code> =
            self.sent_papers().flat_map(|paper| paper.contents.clone()).collect();
        if !contents.is_empty() {
            sheet.set(fact::CONTENTS, Some(code_list(&contents)));
        }
        if !self.attendance.is_empty() {
            let present = FactValue::List(
                self.attended().map(|it| present(&for_file(it, booking))).collect(),
            );
            sheet.set(fact::PRESENT, Some(present.clone())).set(fact::ATTENDED, Some(present));
            sheet.code(fact::CHAIR, self.chaired_by().as_ref());
        }
        if let Some(advice) = self.advice.last() {
            let how = &advice.details;
            sheet
                .code(fact::LEGAL_ADVICE, how.kind.as_ref())
                .code(fact::GIVEN_BY, Some(&advice.given_by))
                .day(fact::GIVEN_ON, Some(advice.given_on))
                .text(fact::EXCEPTIONAL_REASON, how.exceptional_reason.as_deref())
                .day(fact::LEGAL_ADVICE_CONFIRMED_ON, how.confirmed_on);
        }
        Ok(sheet)
    }

    /// Adds a default subject to the facts of a booking without `about`: the present carers or the current plan.
    /// The default is not stored, because the plan may change.
    fn with_subject(&self, facts: Facts, policy: &Policy) -> FactSheet {
        let scope = policy.dictionary().scope(Scoped::Requests, self.booking.request_type.as_str());
        let unsaid = match scope.is_some_and(Scope::follows_carers) {
            true => Code::new(PRESENT_CARERS).ok(),
            false => facts.code(fact::OPTION).cloned(),
        };
        let about = facts.code(fact::HEARING_ABOUT).cloned().or(unsaid);
        let mut sheet = FactSheet::from(facts);
        sheet.code(fact::HEARING_ABOUT, about.as_ref());
        sheet
    }

    fn taken_slots(&self) -> impl Iterator<Item = FactValue> {
        self.others
            .iter()
            .filter(|other| {
                other.status == BookingStatus::Listed
                    && other.session == self.booking.session
                    && !other.is_heard_with(&self.booking)
            })
            .chain(std::iter::once(&self.booking))
            .filter_map(|booking| {
                let start = booking.slot_starts_at?;
                Some(record([
                    (fact::STARTS_AT, Some(FactValue::Time(start))),
                    (fact::ENDS_AT, booking.slot_ends_at.map(FactValue::Time)),
                ]))
            })
    }
}

/// An attendance entry as a decision stores it among its facts.
/// A person who came only for a sibling is made anonymous, unless they are a member of the panel.
pub(crate) fn for_file(entry: &Attendance, booking: &Booking) -> Attendance {
    let is_own = entry.booking_id.is_none_or(|id| id == booking.id);
    let person_ref =
        entry.person_ref.clone().filter(|_| is_own || entry.capacity == Capacity::Member);
    Attendance { person_ref, ..entry.clone() }
}

fn document(paper: &Paper, all: &[Paper], policy: &Policy) -> FactValue {
    let written_on = paper.written_on().filter(|_| Papers::have_dates(policy));
    let at = local(paper.received_at);
    record([
        (fact::DOCUMENT, Some(FactValue::Code(paper.document.clone()))),
        (fact::RECEIVED_ON, at.as_date().map(FactValue::Date)),
        (fact::RECEIVED_AT, Some(at)),
        (fact::WRITTEN_ON, written_on.map(FactValue::Date)),
        (fact::APPROVED_BY, Some(code_list(&paper.approvals_in_force(all)))),
        // A paper that does not list its contents may cover anything.
        (fact::CONTENTS, (!paper.contents.is_empty()).then(|| code_list(&paper.contents))),
    ])
}

/// The attendance record of a person as a fact.
#[must_use]
pub fn present(entry: &Attendance) -> FactValue {
    let grades = entry.read_details().map(|details| (details.grade, details.member_grade));
    let (grade, member_grade) = grades.unwrap_or_default();
    // The policy counts each person once, even if they hold several roles, so the fact identifies the person.
    let person = entry.person_ref.clone().or_else(|| entry.member_id().map(|id| id.to_string()));
    record([
        (fact::ROLE, Some(FactValue::Code(entry.role.clone()))),
        (fact::NAME, person.map(FactValue::Text)),
        (fact::ATTENDANCE_TYPE, Code::new(entry.capacity.as_str()).ok().map(FactValue::Code)),
        (fact::SUBSTITUTE_FOR, entry.substitute_for.clone().map(FactValue::Code)),
        (fact::MODE, entry.mode.clone().map(FactValue::Code)),
        (fact::GRADE, grade.map(FactValue::Text)),
        (fact::MEMBER_GRADE, member_grade.map(FactValue::Text)),
    ])
}
