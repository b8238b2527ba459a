//! Defines [`PanelFile`], a snapshot in memory of the records for some cases or sittings, and the parts that can be loaded into it.
//! `store.rs` loads them.

use std::collections::{BTreeMap, HashMap};

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::record::Case;
use permanence_service::Caller;
use permanence_service::access::claims::Claim;
use permanence_service::access::cover::Cover;
use permanence_service::access::readers::Guards;
use permanence_service::rights::Right;
use permanence_store::ids::{BookingId, CaseId, DecisionId, SittingId};
use permanence_store::of_cases::distinct;

use crate::attendance::record::Attendance;
use crate::bookings::record::Booking;
use crate::members::record::PanelMember;
use crate::minutes::record::Revision;
use crate::people::record::Person;
use crate::sittings::record::Sitting;
use crate::tasks::record::Task;

/// A kind of record to load into a [`PanelFile`]. Each takes one query, for any number of cases or sittings.
#[derive(Debug, Clone)]
pub(crate) enum FilePart {
    Cases,
    /// The bookings of the cases.
    Bookings,
    /// The tasks of the cases.
    Tasks,
    /// The days of the cases' decisions that are not withdrawn.
    Decisions,
    /// The recommendations on the cases.
    Recommendations,
    /// Who may see the cases at this time.
    Guards(DateTime<Utc>),
    /// The posts and seats that give access to the cases.
    Claims(NaiveDate),
    /// The sittings, and those of the bookings and tasks that are loaded.
    Sittings,
    /// The bookings of the sittings.
    Agendas,
    Attendance,
    /// The revisions of the sittings' minutes, and all tasks on them.
    Minutes,
    /// The assignees of the loaded tasks, and the social workers of the loaded cases.
    Assignees,
    /// Adds the records of those on the loaded attendance lists.
    Attendees,
    /// All people but carers.
    Staff,
    People,
    /// The appointments to all panels.
    Terms,
    /// The appointments of the person with this reference.
    TermsOf(String),
    /// The record of the person with this reference, and of those for whom they cover.
    Person(String),
}

/// A snapshot of some cases and sittings. Only the parts that were loaded are filled, and each list is oldest first.
#[derive(Debug, Clone, Default)]
pub(crate) struct PanelFile {
    pub(super) case_ids: Vec<CaseId>,
    pub(super) sitting_ids: Vec<SittingId>,
    pub(crate) cases: BTreeMap<CaseId, Case>,
    pub(super) bookings: HashMap<CaseId, Vec<Booking>>,
    pub(super) tasks: HashMap<CaseId, Vec<Task>>,
    pub(crate) decided_on: HashMap<DecisionId, NaiveDate>,
    pub(crate) recommendations: HashMap<DecisionId, RecommendationReceipt>,
    pub(crate) guards: Guards,
    pub(super) claims: HashMap<CaseId, Vec<Claim>>,
    pub(crate) sittings: BTreeMap<SittingId, Sitting>,
    pub(super) agendas: HashMap<SittingId, Vec<Booking>>,
    pub(super) attendance: HashMap<SittingId, Vec<Attendance>>,
    pub(super) revisions: HashMap<SittingId, Vec<Revision>>,
    pub(super) on_minutes: HashMap<SittingId, Vec<Task>>,
    pub(crate) people: Vec<Person>,
    /// The cover for the leave of those people.
    pub(crate) covers: Vec<Cover>,
    pub(crate) terms: Vec<PanelMember>,
}

/// The panel that made a recommendation, and the day on which its decision maker received it.
#[derive(Debug, Clone)]
pub(crate) struct RecommendationReceipt {
    pub(crate) panel: String,
    pub(crate) received_on: Option<NaiveDate>,
}

impl FilePart {
    /// The parts that give a caller their posts.
    pub(crate) fn of_caller(caller: &Caller) -> [Self; 2] {
        let me = || caller.actor.id.clone();
        // A caller who may chair needs everyone's terms, because the listed chair counts only while in office.
        let decides = caller.rights.has(Right::PanelDecide);
        [Self::Person(me()), if decides { Self::Terms } else { Self::TermsOf(me()) }]
    }

    /// The parts that give a caller their posts, and those that say who approves the minutes of the sittings.
    pub(crate) fn of_approver(caller: &Caller) -> [Self; 5] {
        let me = Self::Person(caller.actor.id.clone());
        [me, Self::Terms, Self::Sittings, Self::Attendance, Self::Attendees]
    }
}

impl PanelFile {
    pub(crate) fn of_cases(ids: impl IntoIterator<Item = CaseId>) -> Self {
        Self::default().for_cases(ids)
    }

    pub(crate) fn of_sittings(ids: impl IntoIterator<Item = SittingId>) -> Self {
        Self::default().for_sittings(ids)
    }

    /// Sets the cases for which further parts are loaded.
    pub(crate) fn for_cases(self, ids: impl IntoIterator<Item = CaseId>) -> Self {
        Self { case_ids: distinct(ids), ..self }
    }

    /// As [`Self::for_cases`], but also drops the bookings of other cases, so that their sittings are not loaded.
    pub(crate) fn only_cases(self, ids: impl IntoIterator<Item = CaseId>) -> Self {
        let mut file = self.for_cases(ids);
        file.bookings.retain(|id, _| file.case_ids.binary_search(id).is_ok());
        file
    }

    /// Sets the sittings for which further parts are loaded.
    pub(crate) fn for_sittings(self, ids: impl IntoIterator<Item = SittingId>) -> Self {
        Self { sitting_ids: distinct(ids), ..self }
    }

    pub(crate) fn case_ids(&self) -> &[CaseId] {
        &self.case_ids
    }

    /// Whether the file was last set to these cases and sittings, or to more.
    pub(crate) fn is_for(&self, cases: &[CaseId], sittings: &[SittingId]) -> bool {
        cases.iter().all(|id| self.case_ids.binary_search(id).is_ok())
            && sittings.iter().all(|id| self.sitting_ids.binary_search(id).is_ok())
    }

    pub(crate) fn bookings(&self, case: CaseId) -> &[Booking] {
        of(&self.bookings, case)
    }

    pub(crate) fn tasks(&self, case: CaseId) -> &[Task] {
        of(&self.tasks, case)
    }

    pub(crate) fn claims(&self, case: CaseId) -> &[Claim] {
        of(&self.claims, case)
    }

    pub(crate) fn agenda(&self, sitting: SittingId) -> &[Booking] {
        of(&self.agendas, sitting)
    }

    pub(crate) fn attendance(&self, sitting: SittingId) -> &[Attendance] {
        of(&self.attendance, sitting)
    }

    pub(crate) fn revisions(&self, sitting: SittingId) -> &[Revision] {
        of(&self.revisions, sitting)
    }

    pub(crate) fn on_minutes(&self, sitting: SittingId) -> &[Task] {
        of(&self.on_minutes, sitting)
    }

    /// A booking on the agenda of a sitting.
    pub(crate) fn item(&self, sitting: SittingId, id: Option<BookingId>) -> Option<&Booking> {
        self.agenda(sitting).iter().find(|it| Some(it.id) == id)
    }

    pub(crate) fn held_on(&self, sitting: SittingId) -> Option<NaiveDate> {
        self.sittings.get(&sitting).map(|it| it.held_on)
    }

    /// Whether the social worker of a case has left the council.
    pub(crate) fn has_lost_worker(&self, case: &Case, today: NaiveDate) -> bool {
        let worker = case.social_worker.as_ref().and_then(|it| self.person(it));
        worker.is_some_and(|it| it.has_left(today))
    }

    pub(crate) fn person(&self, reference: &str) -> Option<&Person> {
        self.people.iter().find(|person| person.reference.as_deref() == Some(reference))
    }
}

fn of<K: Eq + std::hash::Hash, T>(all: &HashMap<K, Vec<T>>, key: K) -> &[T] {
    all.get(&key).map_or(&[], Vec::as_slice)
}
