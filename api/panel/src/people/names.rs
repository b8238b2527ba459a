//! The names of the children and people whom a list of records refers to.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_cases::store::case_list_by_ids;
use permanence_service::pages::cases_of;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{AttendanceId, CaseId, PanelMemberId, PersonId};

use super::record::Person;
use super::store::person_list_known;
use crate::attendance::record::{Attendance, guest_name};
use crate::members::store::{panel_member_get, panel_member_names};

/// Names for a list of records. The caller may see all of its records, so also the names.
#[derive(Debug, Default)]
pub struct Names {
    cases: HashMap<CaseId, Case>,
    people: HashMap<PersonId, String>,
    references: HashMap<String, (PersonId, String)>,
    /// The names of panel members who have no record as a person, by their references.
    appointed: HashMap<String, String>,
    /// The last days of those who leave or have left, by their references.
    leavers: HashMap<String, NaiveDate>,
}

impl Names {
    /// Loads the names for these cases, people and references to people.
    pub async fn load(
        context: &CouncilContext,
        cases: impl IntoIterator<Item = CaseId>,
        people: impl IntoIterator<Item = PersonId>,
        references: impl IntoIterator<Item = String>,
    ) -> Result<Self, ServiceError> {
        let (cases, people) = (cases_of(cases), people.into_iter().collect::<Vec<_>>());
        let references: Vec<String> = references.into_iter().collect();
        let work = context.work();
        let (cases, people, appointed) = work
            .list(async move |conn, caller| {
                let cases = match cases.is_empty() {
                    true => Vec::new(),
                    false => case_list_by_ids(conn, &caller.council, &cases).await?,
                };
                let people = person_list_known(conn, &caller.council, &people, &references).await?;
                let is_unknown =
                    |id: &&String| people.iter().all(|it| it.reference.as_ref() != Some(*id));
                let unknown: Vec<String> = references.iter().filter(is_unknown).cloned().collect();
                let appointed = panel_member_names(conn, &caller.council, &unknown).await?;
                Ok::<_, StoreError>((cases, people, appointed))
            })
            .await?;
        let by_reference =
            |person: &Person| Some((person.reference.clone()?, (person.id, person.name.clone())));
        let leaver = |person: &Person| person.reference.clone().zip(person.left_on);
        Ok(Self {
            leavers: people.iter().filter_map(leaver).collect(),
            appointed: appointed.into_iter().collect(),
            references: people.iter().filter_map(by_reference).collect(),
            people: people.into_iter().map(|person| (person.id, person.name)).collect(),
            cases: cases.into_iter().map(|case| (case.id, case)).collect(),
        })
    }

    /// Adds a case that is already loaded.
    #[must_use]
    pub fn with_case(mut self, case: &Case) -> Self {
        self.cases.insert(case.id, case.clone());
        self
    }

    #[must_use]
    pub fn case(&self, id: CaseId) -> Option<&Case> {
        self.cases.get(&id)
    }

    #[must_use]
    pub fn person(&self, id: PersonId) -> Option<&str> {
        self.people.get(&id).map(String::as_str)
    }

    #[must_use]
    pub fn by_reference(&self, reference: &str) -> Option<&str> {
        let of_person = self.references.get(reference).map(|(_, name)| name);
        of_person.or_else(|| self.appointed.get(reference)).map(String::as_str)
    }

    /// Whether a typed name stands for the person with this reference: it is their name, or the reference itself.
    #[must_use]
    pub fn is_called(&self, reference: &str, name: &str) -> bool {
        is_same_name(reference, name)
            || self.by_reference(reference).is_some_and(|own| is_same_name(own, name))
    }

    /// Whether the last day of the person with this reference was before that day.
    pub(crate) fn has_left(&self, reference: &str, on: NaiveDate) -> bool {
        self.leavers.get(reference).is_some_and(|last| *last < on)
    }

    #[must_use]
    pub fn id_of(&self, reference: &str) -> Option<PersonId> {
        self.references.get(reference).map(|(id, _)| *id)
    }
}

/// Whether two names differ at most in spaces and case. A blank name matches none.
#[must_use]
pub fn is_same_name(one: &str, other: &str) -> bool {
    let plain = |name: &str| name.split_whitespace().collect::<String>().to_lowercase();
    !one.trim().is_empty() && plain(one) == plain(other)
}

/// The names of the people who attend: from the panel's members, or from the council's people.
pub(crate) async fn attendee_names(
    context: &CouncilContext,
    attendance: &[Attendance],
) -> Result<HashMap<AttendanceId, String>, ServiceError> {
    let references = attendance.iter().filter_map(Attendance::person);
    let people = Names::load(context, [], [], references).await?;
    let members: Vec<(AttendanceId, PanelMemberId)> =
        attendance.iter().filter_map(|entry| Some((entry.id, entry.member_id()?))).collect();
    let mut names = context
        .work()
        .list(async move |conn, caller| {
            let mut names = HashMap::new();
            for (entry, member) in members {
                if let Some(member) = panel_member_get(conn, &caller.council, member).await? {
                    names.insert(entry, member.name);
                }
            }
            Ok::<_, ServiceError>(names)
        })
        .await?;
    for entry in attendance {
        let name = entry.person().and_then(|person| people.by_reference(&person));
        if let Some(name) = name {
            names.entry(entry.id).or_insert_with(|| name.to_owned());
        } else if let Some(name) = guest_name(entry) {
            names.entry(entry.id).or_insert(name);
        }
    }
    Ok(names)
}
