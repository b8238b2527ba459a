//! The names of the children and people whom a list of records refers to.

use std::collections::HashMap;

use permanence_cases::record::Case;
use permanence_cases::store_list::case_list_by_ids;
use permanence_service::pages::cases_of;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{CaseId, PersonId};

use super::record::Person;
use super::store::person_list_known;

/// Names for a list of records. The caller may see all of its records, so also the names.
#[derive(Debug, Default)]
pub struct Names {
    cases: HashMap<CaseId, Case>,
    people: HashMap<PersonId, String>,
    references: HashMap<String, (PersonId, String)>,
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
        let (cases, people) = work
            .list(async move |conn, caller| {
                let cases = match cases.is_empty() {
                    true => Vec::new(),
                    false => case_list_by_ids(conn, &caller.council, &cases).await?,
                };
                let people = person_list_known(conn, &caller.council, &people, &references).await?;
                Ok::<_, StoreError>((cases, people))
            })
            .await?;
        let by_reference =
            |person: &Person| Some((person.reference.clone()?, (person.id, person.name.clone())));
        Ok(Self {
            references: people.iter().filter_map(by_reference).collect(),
            people: people.into_iter().map(|person| (person.id, person.name)).collect(),
            cases: cases.into_iter().map(|case| (case.id, case)).collect(),
        })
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
        self.references.get(reference).map(|(_, name)| name.as_str())
    }

    #[must_use]
    pub fn id_of(&self, reference: &str) -> Option<PersonId> {
        self.references.get(reference).map(|(id, _)| *id)
    }
}
