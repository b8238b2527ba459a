//! Resolves a role to recipients. Leaves out people who have left, and people from whom the case is hidden.

use chrono::NaiveDate;
use permanence_cases::posts::holders;
use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_service::access::readers::Ways;
use permanence_service::case_people::{needs_naming, staff_in_role};
use permanence_store::ids::{CaseId, PersonId};

use super::state::{Day, State};
use crate::attendance::record::Attendance;
use crate::bookings::record::Booking;
use crate::members::record::PanelMember;
use crate::people::record::{Person, PersonKind};
use crate::posts::service::THE_CHAIR;
use crate::sittings::record::chair_role;

/// A person whom a record names, also if the council keeps no record of them.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Recipient {
    /// Their reference. Without one, the id of their record or of their appointment.
    pub(super) key: String,
    pub(super) id: Option<PersonId>,
    pub(super) name: String,
    pub(super) email: Option<String>,
    pub(super) daily_summary: bool,
    roles: Vec<Code>,
    team: Option<String>,
    /// Whether their record says that they are not staff.
    is_outside: bool,
}

impl Recipient {
    pub(super) fn all<'a>(
        known: &[Person],
        terms: &[PanelMember],
        references: impl Iterator<Item = &'a String>,
        today: NaiveDate,
    ) -> Vec<Self> {
        let mut all: Vec<Self> =
            known.iter().filter(|person| !person.has_left(today)).map(Self::from).collect();
        let members = terms.iter().map(|term| (key_of(term), term.name.clone()));
        for (key, name) in members.chain(references.map(|it| (it.clone(), it.clone()))) {
            let has_record = known.iter().any(|person| person.reference.as_ref() == Some(&key));
            if !has_record && all.iter().all(|one| one.key != key) {
                all.push(Self { key, name, ..Self::default() });
            }
        }
        all
    }
}

impl From<&Person> for Recipient {
    fn from(person: &Person) -> Self {
        Self {
            key: person.reference.clone().unwrap_or_else(|| person.id.to_string()),
            id: Some(person.id),
            name: person.name.clone(),
            email: person.email.clone(),
            daily_summary: person.daily_summary,
            // Carers get letters, and no mail.
            roles: if person.kind == PersonKind::Carer { Vec::new() } else { person.roles.clone() },
            team: person.team.clone(),
            is_outside: person.kind != PersonKind::Staff,
        }
    }
}

fn key_of(term: &PanelMember) -> String {
    term.person_ref.clone().unwrap_or_else(|| term.id.to_string())
}

/// What a role is wanted for.
#[derive(Clone, Copy, Default)]
pub(super) struct Place<'a> {
    pub(super) case: Option<CaseId>,
    pub(super) day: Option<&'a Day>,
    pub(super) booking: Option<&'a Booking>,
}

impl<'a> Place<'a> {
    pub(super) fn of(day: &'a Day, booking: &'a Booking) -> Self {
        Self { case: Some(booking.case_id), day: Some(day), booking: Some(booking) }
    }
}

impl State<'_> {
    pub(super) fn may_know(&self, person: &Recipient, case: Option<CaseId>) -> bool {
        let Some(id) = case else { return true };
        let guard = self.records.guards.get(&id);
        self.records.cases.contains_key(&id)
            && guard.is_none_or(|it| it.admits(&person.key, Ways::ALL))
    }

    pub(super) fn person(&self, key: Option<&String>) -> Option<&Recipient> {
        self.records.people.iter().find(|person| Some(&person.key) == key)
    }

    pub(super) fn in_role(&self, role: &str, place: Place<'_>) -> Vec<&Recipient> {
        let mut found = self.all_in_role(role, place);
        found.retain(|person| self.may_know(person, place.case));
        found
    }

    /// Whether a role has people, but the case is hidden from all of them.
    pub(super) fn is_hidden_from(&self, role: &str, place: Place<'_>) -> bool {
        let found = self.all_in_role(role, place);
        !found.is_empty() && !found.iter().any(|person| self.may_know(person, place.case))
    }

    /// Whether a person is known only by an appointment without a reference.
    pub(super) fn lacks_reference(&self, person: &Recipient) -> bool {
        self.records.terms.iter().any(|it| it.person_ref.is_none() && key_of(it) == person.key)
    }

    fn all_in_role(&self, role: &str, place: Place<'_>) -> Vec<&Recipient> {
        let case = place.case.and_then(|id| self.records.cases.get(&id));
        match place.day {
            Some(day) if THE_CHAIR.contains(&role) => self.chairs(day, place.booking),
            _ => self.holders(role, case, None),
        }
    }

    /// The members in office on the day, and those whom the attendance list has for the whole sitting.
    pub(super) fn members(&self, day: &Day) -> Vec<&Recipient> {
        let sits = |term: &&PanelMember| {
            term.panel == day.sitting.panel
                && term.includes(day.sitting.held_on)
                && term.substitute_for.is_none()
        };
        let appointed = self.records.terms.iter().filter(sits);
        let mut all: Vec<&Recipient> =
            appointed.filter_map(|term| self.person(Some(&key_of(term)))).collect();
        all.extend(self.attending(day, |entry| entry.booking_id.is_none()));
        all
    }

    pub(super) fn attending(
        &self,
        day: &Day,
        is_wanted: impl Fn(&Attendance) -> bool,
    ) -> Vec<&Recipient> {
        let entries = day.attendance.iter().filter(|entry| !entry.is_absent() && is_wanted(entry));
        entries.filter_map(|entry| self.person(entry.person_ref.as_ref())).collect()
    }

    /// The people in the first of the chairing posts that has any. The attendance list comes before the appointments.
    fn chairs(&self, day: &Day, booking: Option<&Booking>) -> Vec<&Recipient> {
        let sitting = &day.sitting;
        let planned = chair_role(sitting, booking.and_then(|it| it.session.as_ref()));
        let of_panel = self.policy.panel(Some(sitting.panel.as_str())).map(|panel| &panel.chair);
        let posts = planned.iter().chain(of_panel.into_iter().flatten()).map(Code::as_str);
        for post in posts.chain(THE_CHAIR) {
            let mut found = self.attending(day, |entry| {
                (entry.role == *post
                    || entry.substitute_for.as_ref().is_some_and(|it| *it == *post))
                    && booking.is_none_or(|booking| day.hears(entry, booking))
            });
            if found.is_empty() {
                found = self.holders(post, None, Some(day));
            }
            if !found.is_empty() {
                return found;
            }
        }
        Vec::new()
    }

    /// The people in a post; if there are none, those in the roles that the rulebook lets act for it.
    fn holders(&self, post: &str, case: Option<&Case>, day: Option<&Day>) -> Vec<&Recipient> {
        let own = self.with_role(post, case, day);
        if !own.is_empty() {
            return own;
        }
        holders(self.policy, post).flat_map(|role| self.with_role(role, case, day)).collect()
    }

    fn with_role(&self, role: &str, case: Option<&Case>, day: Option<&Day>) -> Vec<&Recipient> {
        if let Some(case) = case.filter(|_| role == SOCIAL_WORKER) {
            return self.person(case.social_worker.as_ref()).into_iter().collect();
        }
        let named = case.map(|case| self.named(case, role)).unwrap_or_default();
        if !named.is_empty() {
            return named;
        }
        let on = day.map_or(self.today, |day| day.sitting.held_on);
        let counts = |term: &&PanelMember| {
            term.role == *role
                && term.includes(on)
                && day.is_none_or(|day| day.sitting.panel == term.panel)
        };
        let appointed: Vec<String> = self.records.terms.iter().filter(counts).map(key_of).collect();
        let holds = |person: &&Recipient| {
            let is_in_team = |case: &Case| case.team.is_some() && case.team == person.team;
            (person.roles.iter().any(|own| *own == *role) || appointed.contains(&person.key))
                && (role != TEAM_MANAGER || case.is_none_or(is_in_team))
        };
        let all: Vec<&Recipient> = self.records.people.iter().filter(holds).collect();
        // Of several, none is known to have to do with this child.
        if case.is_some() && needs_naming(role) && all.len() > 1 { Vec::new() } else { all }
    }

    /// The staff whom a case names in a role.
    fn named(&self, case: &Case, role: &str) -> Vec<&Recipient> {
        let mut references = staff_in_role(case, role, self.today);
        references.retain(|person| {
            role == SOCIAL_WORKER
                || self
                    .records
                    .claims
                    .iter()
                    .any(|it| it.case_id == case.id && it.person == *person)
        });
        references
            .iter()
            .filter_map(|it| self.person(Some(it)))
            .filter(|it| !it.is_outside)
            .collect()
    }

    /// Whether the case of a place names a member of staff in a role.
    pub(super) fn names(&self, place: Place<'_>, role: &str) -> bool {
        let case = place.case.and_then(|id| self.records.cases.get(&id));
        case.is_some_and(|case| !self.named(case, role).is_empty())
    }
}
