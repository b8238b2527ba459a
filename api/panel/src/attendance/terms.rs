//! Applies the members' appointments to the quorum.
//! A member counts only during their term of office, and a policy can also ask whether they are independent or qualified.

use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::facts::FactValue;
use permanence_core::rulebook::Policy;
use permanence_core::{Answer, Code, Effect, FactName, Facts, Finding};
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::BookingId;
use permanence_store::{ALL_ROWS, Conn};
use serde_json::{Map, json};

use super::quorum::quorum_facts;
use super::record::{Attendance, Capacity};
use crate::bookings::item::present;
use crate::members::record::{MemberFilter, PanelMember};
use crate::members::store::panel_member_list;
use crate::sittings::record::Sitting;

/// Code of the finding on a member who attends outside their term of office.
const NOT_IN_OFFICE: &str = "not_in_office";

/// The entries of an attendance list that can count for the quorum.
pub(crate) struct InOffice {
    pub(crate) attendance: Vec<Attendance>,
    /// The posts of the members who were left out because their term does not include the sitting.
    lapsed: Vec<Code>,
    /// The appointments to all panels, oldest first.
    terms: Vec<PanelMember>,
}

impl InOffice {
    /// Loads the terms of office each time, because a term can be ended after the list was entered.
    pub(crate) async fn of(
        context: &CouncilContext,
        sitting: &Sitting,
        attendance: &[Attendance],
    ) -> Result<Self, ServiceError> {
        let terms = if names_people(attendance) { all_terms(context).await? } else { Vec::new() };
        Ok(Self::among(terms, sitting, attendance))
    }

    /// As [`Self::of`], with appointments that are loaded already.
    pub(crate) fn among(
        terms: Vec<PanelMember>,
        sitting: &Sitting,
        attendance: &[Attendance],
    ) -> Self {
        let has_lapsed = |entry: &&Attendance| {
            let own: Vec<&PanelMember> = terms
                .iter()
                .filter(|term| term.panel == sitting.panel && is_of(entry, term))
                .collect();
            !own.is_empty() && !own.iter().any(|term| term.includes(sitting.held_on))
        };
        let (lapsed, others): (Vec<&Attendance>, Vec<&Attendance>) =
            attendance.iter().partition(has_lapsed);
        Self {
            attendance: others.into_iter().cloned().collect(),
            lapsed: lapsed.into_iter().map(|entry| entry.role.clone()).collect(),
            terms,
        }
    }

    /// The people who take part in an item. A person who stands down does so in all their roles.
    pub(crate) fn hearing(&self, item: &[BookingId]) -> Vec<&Attendance> {
        let standing_down = self.attendance.iter().filter(|entry| entry.stands_down_for(item));
        let away: Vec<String> = standing_down.filter_map(Attendance::person).collect();
        let mut there = Attendance::of_item(&self.attendance, item);
        there.retain(|entry| !entry.person().is_some_and(|it| away.contains(&it)));
        there
    }

    /// The facts for a question about the quorum, with the qualities of each person if the policy knows them.
    pub(crate) fn facts(
        &self,
        policy: &Policy,
        sitting: &Sitting,
        session: Option<&Code>,
        there: &[&Attendance],
    ) -> FactSheet {
        let mut sheet = quorum_facts(sitting, session, there);
        for list in [fact::PRESENT, fact::ATTENDED] {
            let names = [fact::INDEPENDENT, fact::QUALIFIED_ON].map(|it| member(policy, list, it));
            let with_qualities = |entry: &&Attendance| {
                let mut value = present(entry);
                if let FactValue::Record(members) = &mut value {
                    let own = names.iter().zip(self.qualities(sitting, entry));
                    members.extend(own.filter_map(|(name, value)| name.clone().zip(value)));
                }
                value
            };
            sheet.set(list, Some(FactValue::List(there.iter().map(with_qualities).collect())));
        }
        sheet
    }

    /// Whether a person is independent on this panel, and when they qualified. That day can be on any of their appointments.
    fn qualities(&self, sitting: &Sitting, entry: &Attendance) -> [Option<FactValue>; 2] {
        let own = || self.terms.iter().rev().filter(|term| is_person(entry, term));
        let current =
            || own().filter(|term| term.panel == sitting.panel && term.includes(sitting.held_on));
        let independent = current().filter_map(|term| term.independent).min();
        let qualified_on = current().chain(own()).find_map(|term| term.qualified_on);
        [independent.map(FactValue::Boolean), qualified_on.map(FactValue::Date)]
    }

    /// Adds a finding for each member who was left out.
    pub(crate) fn explain(&self, answer: &mut Answer) {
        let Ok(code) = Code::new(NOT_IN_OFFICE) else { return };
        for post in &self.lapsed {
            let message = "A member does not count for the quorum, because their term does not include the day of the sitting.";
            let mut finding = Finding::new(code.clone(), Effect::Flag, message);
            finding.responsible_role = Some(post.clone());
            answer.findings.push(finding);
        }
    }
}

/// Whether a list identifies any person. If it does not, no terms of office need to be loaded.
pub(crate) fn names_people(attendance: &[Attendance]) -> bool {
    attendance.iter().any(|entry| entry.person_ref.is_some() || entry.member_id().is_some())
}

/// The appointments to all panels, oldest first.
pub(crate) async fn all_terms(context: &CouncilContext) -> Result<Vec<PanelMember>, ServiceError> {
    let (council, filter) = (&context.caller.council, MemberFilter::default());
    let read =
        async |conn: &mut Conn| panel_member_list(conn, council, &filter, None, ALL_ROWS).await;
    Ok(context.services.store.read(read).await?)
}

/// The name of a field of the entries in the fact `list`, if the policy's dictionary has that field.
/// An unknown field would make the whole fact unreadable.
fn member(policy: &Policy, list: &str, name: &str) -> Option<FactName> {
    let entries = json!([{ fact::ROLE: fact::CHAIR, camel(name): null }]);
    Facts::read(&Map::from_iter([(list.to_owned(), entries)]), policy.dictionary()).ok()?;
    FactName::new(name).ok()
}

fn is_person(entry: &Attendance, term: &PanelMember) -> bool {
    entry.member_id() == Some(term.id)
        || (entry.person_ref.is_some() && entry.person_ref == term.person_ref)
}

/// Whether an appointment is to the post in which a person attends. A former member may still attend as a substitute.
fn is_of(entry: &Attendance, term: &PanelMember) -> bool {
    entry.member_id() == Some(term.id)
        || (is_person(entry, term) && entry.capacity == Capacity::Member && entry.role == term.role)
}
