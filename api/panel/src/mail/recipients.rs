//! Finds the people who should get an email that is addressed to a role, such as the child's social worker or the chair.
//! People who have left, and people from whom the case is hidden, are left out.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_service::access::chairs::means_the_chair;
use permanence_service::access::readers::{AcceptedAccess, Access};
use permanence_service::access::terms::{Term, has_lapsed};
use permanence_service::case_people::{self, CasePerson, needs_naming};
use permanence_store::ids::{AnyId, CaseId, PersonId};

use super::state::{MailState, SittingDay};
use crate::attendance::record::Attendance;
use crate::bookings::record::Booking;
use crate::members::record::PanelMember;
use crate::panel_file::record::PanelFile;
use crate::people::record::{Person, PersonKind};
use crate::posts::chair::Chair;
use crate::posts::holders::{Candidate, Holders, PostContext, cover_for, holders};
use crate::tasks::record::Task;

/// A person whom a case, an appointment or an attendance list names. The council need not have a record of them.
#[derive(Clone, Default)]
pub(super) struct Recipient {
    /// The person's reference, or else the id of their record or of their appointment.
    pub(super) key: String,
    pub(super) id: Option<PersonId>,
    pub(super) name: String,
    pub(super) email: Option<String>,
    pub(super) daily_summary: bool,
    /// Whether their record says that they are not staff.
    is_outside: bool,
    candidate: Candidate,
}

impl Recipient {
    pub(super) fn all(file: &PanelFile, days: &[SittingDay], today: NaiveDate) -> Vec<Self> {
        let mut all: Vec<Self> =
            file.people.iter().filter(|person| !person.has_left(today)).map(Self::from).collect();
        let attending = days.iter().flat_map(|day| &day.attendance).flat_map(|it| &it.person_ref);
        let of_cases: Vec<CasePerson> = file.cases.values().flat_map(case_people::of).collect();
        let named = attending.chain(of_cases.iter().filter_map(CasePerson::staff));
        let members = file.terms.iter().map(|term| (key_of(term), term.name.clone()));
        for (key, name) in members.chain(named.map(|it| (it.clone(), it.clone()))) {
            if file.person(&key).is_none() && all.iter().all(|one| one.key != key) {
                all.push(Self { key, name, ..Self::default() });
            }
        }
        for one in &mut all {
            one.candidate.reference.clone_from(&one.key);
            one.candidate
                .terms
                .extend(file.terms.iter().filter(|it| key_of(it) == one.key).cloned());
        }
        all
    }
}

impl From<&Person> for Recipient {
    fn from(person: &Person) -> Self {
        // Carers get letters and never email, so their record gives them no post here.
        let record = Some(person).filter(|it| it.kind != PersonKind::Carer).cloned();
        Self {
            key: person.reference.clone().unwrap_or_else(|| person.id.to_string()),
            id: Some(person.id),
            name: person.name.clone(),
            email: person.email.clone(),
            daily_summary: person.daily_summary,
            is_outside: person.kind != PersonKind::Staff,
            candidate: Candidate { record, ..Candidate::default() },
        }
    }
}

impl PartialEq for Recipient {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

fn key_of(term: &PanelMember) -> String {
    term.person_ref.clone().unwrap_or_else(|| term.id.to_string())
}

/// The case, sitting and booking for which the holders of a role are looked up.
#[derive(Clone, Copy, Default)]
pub(super) struct RoleContext<'a> {
    pub(super) case: Option<CaseId>,
    pub(super) day: Option<&'a SittingDay>,
    pub(super) booking: Option<&'a Booking>,
}

impl<'a> RoleContext<'a> {
    pub(super) fn of(day: &'a SittingDay, booking: &'a Booking) -> Self {
        Self { case: Some(booking.case_id), day: Some(day), booking: Some(booking) }
    }
}

impl MailState<'_> {
    pub(super) fn may_know(&self, person: &Recipient, case: Option<CaseId>) -> bool {
        let Some(id) = case else { return true };
        let guard = self.file.guards.get(&id);
        self.file.cases.contains_key(&id)
            && guard.is_none_or(|it| it.admits(&person.key, AcceptedAccess::ALL))
    }

    pub(super) fn may_read(&self, person: &Recipient, task: &Task) -> bool {
        self.may_read_record(person, task.case_id, task.id.untyped())
    }

    /// Whether a person may know of a record's case, and the record is not among those that are sealed for them.
    pub(super) fn may_read_record(
        &self,
        person: &Recipient,
        case: Option<CaseId>,
        record: AnyId,
    ) -> bool {
        let guard = case.and_then(|id| self.file.guards.get(&id));
        let access = guard.map(|it| it.access(&person.key, AcceptedAccess::ALL));
        self.may_know(person, case)
            && !matches!(access, Some(Access::Without(it)) if it.covers(record))
    }

    pub(super) fn person(&self, key: Option<&String>) -> Option<&Recipient> {
        self.people.iter().find(|person| Some(&person.key) == key)
    }

    pub(super) fn in_role(&self, role: &str, place: RoleContext<'_>) -> Vec<&Recipient> {
        let mut found = self.all_in_role(role, place);
        found.retain(|person| self.may_know(person, place.case));
        found
    }

    /// Whether a role has people, but the case is hidden from all of them.
    pub(super) fn is_hidden_from(&self, role: &str, place: RoleContext<'_>) -> bool {
        let found = self.all_in_role(role, place);
        !found.is_empty() && !found.iter().any(|person| self.may_know(person, place.case))
    }

    /// Whether a person is known only by an appointment without a reference.
    pub(super) fn lacks_reference(&self, person: &Recipient) -> bool {
        self.file.terms.iter().any(|it| it.person_ref.is_none() && key_of(it) == person.key)
    }

    /// The people whom the case or the attendance list names in a role, or else the role's other holders.
    fn all_in_role(&self, role: &str, place: RoleContext<'_>) -> Vec<&Recipient> {
        let found = self.holders(role, place);
        let named = self.named(role, &found);
        if !named.is_empty() || (role == SOCIAL_WORKER && place.case.is_some()) {
            return named;
        }
        let all: Vec<&Recipient> =
            found.next().filter_map(|it| self.person(Some(&it.reference))).collect();
        // If several people hold the post and the case names none, it is not known which of them works with this child.
        if place.case.is_some() && needs_naming(role) && all.len() > 1 { Vec::new() } else { all }
    }

    fn holders(&self, role: &str, place: RoleContext<'_>) -> Holders<'_> {
        let day = place.day.filter(|_| means_the_chair(role));
        let mut chair = match (day, place.booking) {
            (None, _) => Chair::general(),
            (Some(day), None) if day.minutes.is_some() => self.approving(day),
            (Some(day), None) => {
                Chair::of_sitting(self.policy, &day.sitting, &day.attendance, &self.file.terms)
            }
            (Some(day), Some(it)) => {
                Chair::of_item(self.policy, &day.sitting, it, &day.at(it), &self.file.terms)
            }
        };
        if let Some(day) = day {
            let there = self.attending(day, |_| true);
            chair.named.retain(|it| {
                chair.successors.contains(it) || there.iter().any(|person| person.key == *it)
            });
        }
        let on = day.map_or(self.today, |day| day.sitting.held_on);
        let at = PostContext { on, ..self.setting(place, &chair) };
        holders(role, at, self.people.iter().map(|it| &it.candidate))
    }

    fn setting<'b>(&'b self, place: RoleContext<'_>, chair: &'b Chair) -> PostContext<'b> {
        PostContext {
            policy: self.policy,
            on: self.today,
            case: place.case.and_then(|id| self.file.cases.get(&id)),
            claims: place.case.map_or(&[], |id| self.file.claims(id)),
            covers: &self.file.covers,
            // No mail about a restricted case goes to the cover.
            loans: None,
            chair,
        }
    }

    /// The assignee of a task, and the colleague who covers for them, if they may read it.
    pub(super) fn assignees(&self, task: &Task, place: RoleContext<'_>) -> Vec<&Recipient> {
        let assignee = self.people.iter().find(|it| it.id.is_some() && it.id == task.assignee_id);
        let chair = Chair::default();
        let cover = assignee.and_then(|it| cover_for(&it.key, self.setting(place, &chair)));
        let cover = self.people.iter().find(|it| Some(it.key.as_str()) == cover);
        assignee.into_iter().chain(cover).filter(|it| self.may_read(it, task)).collect()
    }

    pub(super) fn approving(&self, day: &SittingDay) -> Chair {
        Chair::approving(self.policy, &self.file, &day.sitting, self.today)
    }

    /// The named holders of a role. Except for the social worker and the chair, people outside the council are left out.
    fn named(&self, role: &str, found: &Holders<'_>) -> Vec<&Recipient> {
        let is_any = role == SOCIAL_WORKER || means_the_chair(role);
        let named = found.named.iter().unique().filter_map(|it| self.person(Some(it)));
        named.filter(|it| is_any || !it.is_outside).collect()
    }

    /// Whether the case names a member of staff in a role.
    pub(super) fn names(&self, place: RoleContext<'_>, role: &str) -> bool {
        let of_case = RoleContext { case: place.case, ..RoleContext::default() };
        !self.named(role, &self.holders(role, of_case)).is_empty()
    }

    /// The members in office on the day, and those whom the attendance list has for the whole sitting.
    pub(super) fn members(&self, day: &SittingDay) -> Vec<&Recipient> {
        let sits = |term: &&PanelMember| {
            term.panel == day.sitting.panel
                && term.includes(day.sitting.held_on)
                && term.substitute_for.is_none()
        };
        let appointed = self.file.terms.iter().filter(sits);
        let mut all: Vec<&Recipient> =
            appointed.filter_map(|term| self.person(Some(&key_of(term)))).collect();
        all.extend(self.attending(day, |entry| entry.booking_id.is_none()));
        all
    }

    /// The attendees who hold a post, by their records or by their seat at this sitting.
    pub(super) fn attending_in_post(
        &self,
        day: &SittingDay,
        post: &str,
        is_wanted: impl Fn(&Attendance) -> bool,
    ) -> Vec<&Recipient> {
        let chair = Chair::general();
        let on = day.sitting.held_on;
        let at = PostContext { on, ..self.setting(RoleContext::default(), &chair) };
        let holds = |entry: &Attendance| {
            let Some(person) = self.person(entry.person_ref.as_ref()) else { return false };
            let mut seated = person.candidate.clone();
            seated
                .roles
                .extend(entry.substitute_for.iter().chain([&entry.role]).map(Code::to_string));
            holders(post, at, [&seated]).may_act()
        };
        self.attending(day, |entry| is_wanted(entry) && holds(entry))
    }

    pub(super) fn attending(
        &self,
        day: &SittingDay,
        is_wanted: impl Fn(&Attendance) -> bool,
    ) -> Vec<&Recipient> {
        let terms: Vec<Term> = self.file.terms.iter().map(Term::from).collect();
        let (panel, held_on) = (day.sitting.panel.as_str(), day.sitting.held_on);
        let entries = day.attendance.iter().filter(|entry| {
            !entry.is_absent() && is_wanted(entry) && !has_lapsed(entry, panel, held_on, &terms)
        });
        entries.filter_map(|entry| self.person(entry.person_ref.as_ref())).collect()
    }
}
