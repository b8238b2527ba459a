//! Who chairs an item or a sitting, according to its plan and its attendance list.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::rulebook::Policy;
use permanence_service::access::chairs::{CHAIRING_LASTS, ChairPosts};
use permanence_service::access::terms::{Term, has_lapsed};
use permanence_store::ids::{AttendanceId, BookingId, SittingId};
use permanence_store::of_cases::distinct;

use crate::attendance::record::{Attendance, Capacity};
use crate::bookings::record::Booking;
use crate::members::record::PanelMember;
use crate::panel_file::record::PanelFile;
use crate::sittings::record::{Sitting, chair_role};

/// Who is in the chair. The default value is for a check that is about no sitting.
#[derive(Debug, Clone, Default)]
pub(crate) struct Chair {
    pub(crate) panel: Option<Code>,
    /// The post that chairs.
    pub(crate) post: Option<Code>,
    /// The references of the people whom the attendance list has in the chair, and of their successors.
    pub(crate) named: Vec<String>,
    /// The panel's present chairs, if they approve the minutes in place of those who chaired.
    pub(crate) successors: Vec<String>,
    /// Whether the list names every chair, so that no one else can be one.
    is_known: bool,
}

impl Chair {
    /// The chair of any sitting of a panel, known only by their post.
    pub(crate) fn of_panel(panel: Option<Code>, post: Option<Code>) -> Self {
        Self { panel, post, ..Self::default() }
    }

    /// The chair for work that belongs to no sitting.
    /// This is the general role `panel_chair`, and not everyone who chairs some panel.
    pub(crate) fn general() -> Self {
        Self::of_panel(None, Code::new(PANEL_CHAIR).ok())
    }

    /// The chair of one booking's item. `there` are the people who attend it.
    pub(crate) fn of_item(
        policy: &Policy,
        sitting: &Sitting,
        booking: &Booking,
        there: &[&Attendance],
        terms: &[PanelMember],
    ) -> Self {
        let session = booking.session.as_ref();
        let there = in_office(there.iter().copied(), sitting, terms);
        let named = references(&in_chair(policy, sitting, session, &there));
        let (panel, post) = (Some(sitting.panel.clone()), chair_role(sitting, session));
        Self { panel, post, is_known: !named.is_empty(), named, successors: Vec::new() }
    }

    /// The chair of a sitting as a whole. The chair of any of its sessions counts.
    pub(crate) fn of_sitting(
        policy: &Policy,
        sitting: &Sitting,
        list: &[Attendance],
        terms: &[PanelMember],
    ) -> Self {
        let there = in_office(list.iter().filter(|it| !it.is_absent()), sitting, terms);
        let sessions = sitting.sessions.iter().map(|it| Some(&it.session));
        let all: Vec<&Attendance> = sessions
            .chain(sitting.sessions.is_empty().then_some(None))
            .flat_map(|session| in_chair(policy, sitting, session, &there))
            .collect();
        Self {
            panel: Some(sitting.panel.clone()),
            post: sitting.chaired_by(None).filter(|_| sitting.sessions.len() <= 1),
            is_known: !references(&all).is_empty(),
            named: all.iter().filter_map(|it| it.person_ref.clone()).collect(),
            successors: Vec::new(),
        }
    }

    /// The chair who approves a sitting's minutes today. The approval, its task and its email all use this.
    /// `file` must have the terms of office, and the records of those who attended.
    pub(crate) fn approving(
        policy: &Policy,
        file: &PanelFile,
        sitting: &Sitting,
        today: NaiveDate,
    ) -> Self {
        let mut chair = Self::of_sitting(policy, sitting, file.attendance(sitting.id), &file.terms);
        let posts = ChairPosts::of(policy);
        let appointed = |on: NaiveDate| {
            let own = file.terms.iter().filter(|it| it.panel == sitting.panel && it.includes(on));
            let chairs = own.filter(|it| posts.has(it.panel.as_str(), it.role.as_str()));
            distinct(chairs.filter_map(|it| it.person_ref.clone()))
        };
        let has_left = |person: &String| file.person(person).is_some_and(|it| it.has_left(today));
        let then = appointed(sitting.held_on);
        let mut present = appointed(today);
        present.retain(|it| !has_left(it));
        let chaired = if chair.named.is_empty() { &then } else { &chair.named };
        if chaired.iter().any(|it| present.contains(it)) {
            return chair;
        }
        let is_over = Some(today) > sitting.held_on.checked_add_days(CHAIRING_LASTS);
        // The present chairs take over if a person who chaired has left, has ended their term, or has lost access to the sitting with time.
        if chaired.iter().any(|it| is_over || has_left(it) || then.contains(it)) {
            if !chair.named.is_empty() {
                chair.named.extend(present.iter().cloned());
            }
            chair.successors = present;
        }
        chair
    }

    /// The chair of a booking's item, or of the whole sitting if there is no booking. The records come from `file`.
    pub(crate) fn in_file(
        policy: &Policy,
        file: &PanelFile,
        sitting: Option<SittingId>,
        booking: Option<BookingId>,
    ) -> Self {
        let Some(sitting) = sitting.and_then(|id| file.sittings.get(&id)) else {
            return Self::default();
        };
        let list = file.attendance(sitting.id);
        match file.item(sitting.id, booking) {
            Some(booking) => {
                let item = booking.item_among(file.agenda(sitting.id));
                Self::of_item(
                    policy,
                    sitting,
                    booking,
                    &Attendance::of_item(list, &item),
                    &file.terms,
                )
            }
            None => Self::of_sitting(policy, sitting, list, &file.terms),
        }
    }

    pub(super) fn is_other_than(&self, person: &String) -> bool {
        self.is_known && !self.named.contains(person)
    }
}

/// The post and the name of the chair of a session, for documents. There is no name if the list has several people in that post.
pub(crate) fn chair_of(
    policy: &Policy,
    sitting: &Sitting,
    session: Option<&Code>,
    there: &[&Attendance],
    names: &HashMap<AttendanceId, String>,
) -> Option<(Code, Option<String>)> {
    let (general, own): (Vec<&Attendance>, Vec<&Attendance>) =
        in_chair(policy, sitting, session, there)
            .into_iter()
            .partition(|it| sits_as(it, PANEL_CHAIR));
    match (own.as_slice(), general.as_slice()) {
        ([one], _) | ([], [one]) => Some((one.role.clone(), names.get(&one.id).cloned())),
        _ => chair_role(sitting, session).map(|role| (role, None)),
    }
}

/// Leaves out the attendees whose term has ended, so that an outdated list does not keep their successor out of the chair.
fn in_office<'a>(
    entries: impl Iterator<Item = &'a Attendance>,
    sitting: &Sitting,
    terms: &[PanelMember],
) -> Vec<&'a Attendance> {
    let terms: Vec<Term> = terms.iter().map(Term::from).collect();
    entries.filter(|it| !has_lapsed(it, sitting.panel.as_str(), sitting.held_on, &terms)).collect()
}

/// The attendees who are in the chair.
/// Unless the list says which post chaired, it is the first of the panel's chairing posts that is present.
fn in_chair<'a>(
    policy: &Policy,
    sitting: &Sitting,
    session: Option<&Code>,
    there: &[&'a Attendance],
) -> Vec<&'a Attendance> {
    let panel = policy.panel(Some(sitting.panel.as_str()));
    let others = panel.filter(|_| sitting.chaired_by(session).is_none()).map(|it| &it.chair);
    let planned = chair_role(sitting, session);
    let mut posts = planned.iter().chain(others.into_iter().flatten()).map(Code::as_str);
    let post = posts.find(|post| there.iter().any(|it| sits_as(it, post)));
    let chairs = |entry: &&Attendance| {
        post.into_iter().chain([PANEL_CHAIR]).any(|post| sits_as(entry, post))
    };
    there.iter().copied().filter(chairs).collect()
}

fn sits_as(entry: &Attendance, post: &str) -> bool {
    matches!(entry.capacity, Capacity::Member | Capacity::Substitute)
        && (entry.role == *post || entry.substitute_for.as_ref().is_some_and(|it| *it == *post))
}

/// The references of these attendees. The list is empty if any entry is anonymous, because that entry could be any chair.
fn references(entries: &[&Attendance]) -> Vec<String> {
    entries.iter().map(|it| it.person_ref.clone()).collect::<Option<_>>().unwrap_or_default()
}
