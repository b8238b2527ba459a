//! Finds the member of staff whom a file, a table or a sync names: by user id, by an id in another system such as a registration
//! number, by email address or by name. Letter case and leading zeros do not matter.

use std::collections::HashMap;

use chrono::NaiveDate;
pub(crate) use permanence_cases::users::name_key;
use permanence_core::CouncilCode;
use permanence_panel::people::record::{Person, PersonFilter, PersonKind};
use permanence_panel::people::store::person_list;
use permanence_service::Services;
use permanence_store::ids::PersonId;
use permanence_store::{ALL_ROWS, Conn, StoreError};

use crate::carers::Carers;

/// The `system` under which a person's `externalRefs` hold their registration number.
pub(crate) const REGISTER: &str = "social_work_england";

pub(crate) const UNKNOWN: &str = "No person has this user id, email address or name. Import the staff first, or with this table.";

/// An index of the council's people. Carers are indexed separately, in `carers`.
#[derive(Debug, Default)]
pub(crate) struct Staff {
    today: NaiveDate,
    people: HashMap<PersonId, Person>,
    /// The people by the `name_key` of each id, email address and name that they have, or had before an update.
    named: HashMap<String, Vec<PersonId>>,
    pub(crate) carers: Carers,
}

fn ids(person: &Person) -> impl Iterator<Item = &String> {
    let external = person.external_refs.iter().map(|it| &it.id);
    person.reference.iter().chain(&person.email).chain(external)
}

fn keys(person: &Person) -> impl Iterator<Item = String> {
    ids(person).chain([&person.name]).map(|it| name_key(it))
}

impl Staff {
    pub(crate) async fn load(
        services: &Services,
        council: &CouncilCode,
    ) -> Result<Self, StoreError> {
        let mut all = of_kinds(services, council, Vec::new()).await?;
        let carers = Carers::of(all.extract_if(.., |it| it.kind == PersonKind::Carer).collect());
        let mut staff = Self { today: services.today(), carers, ..Self::default() };
        all.into_iter().for_each(|person| staff.put(person));
        Ok(staff)
    }

    pub(crate) fn put(&mut self, person: Person) {
        for key in keys(&person) {
            let ids = self.named.entry(key).or_default();
            ids.extend((!ids.contains(&person.id)).then_some(person.id));
        }
        self.people.insert(person.id, person);
    }

    pub(crate) fn has_left(&self, person: &Person) -> bool {
        person.left_on.is_some_and(|last| last < self.today)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.people.is_empty()
    }

    pub(crate) fn has_teams(&self) -> bool {
        self.people.values().any(|it| it.team.is_some())
    }

    /// The user id of the person whom a text names, or the text itself if there is none.
    pub(crate) fn id_or<'a>(&'a self, text: &'a str) -> &'a str {
        self.find(text).ok().and_then(|it| it.reference.as_deref()).unwrap_or(text)
    }

    /// Whether a worker's id from a case system matches no current member of staff, so that no one would see the child.
    /// An unknown id with letters is accepted as the user id of a worker without a person record, unless the council keeps registration numbers.
    pub(crate) fn lacks(&self, id: &str) -> bool {
        let has_number = |it: &Person| it.external_refs.iter().any(|it| it.system == REGISTER);
        match self.find(id) {
            Ok(person) => self.has_left(person),
            Err(_) if self.is_empty() => false,
            Err(_) => {
                id.bytes().all(|it| it.is_ascii_digit())
                    || !is_user_id(id)
                    || self.people.values().any(has_number)
            }
        }
    }

    pub(crate) fn with_user_id(&self, user: &str) -> Option<&Person> {
        self.with_key(user).into_iter().find(|it| it.reference.as_deref() == Some(user))
    }

    /// The person with this id, email address or name. Of several, one who has not left takes precedence.
    pub(crate) fn find(&self, text: &str) -> Result<&Person, &'static str> {
        self.choose(self.with_key(text), text)
    }

    /// The user id of the person with this id. If several people have it, an id in the sending `system` wins.
    pub(crate) fn user_id(&self, system: &str, text: &str) -> Option<&str> {
        let (mut found, wanted) = (self.with_key(text), name_key(text));
        found.retain(|person| ids(person).any(|id| name_key(id) == wanted));
        let is_own = |person: &&Person| {
            person.reference.as_deref() == Some(text)
                || person
                    .external_refs
                    .iter()
                    .any(|id| id.system == system && name_key(&id.id) == wanted)
        };
        if found.iter().any(is_own) {
            found.retain(is_own);
        }
        self.choose(found, text).ok()?.reference.as_deref()
    }

    pub(crate) fn with_key(&self, text: &str) -> Vec<&Person> {
        let wanted = name_key(text);
        let known = self.named.get(&wanted).into_iter().flatten();
        let found = known.filter_map(|id| self.people.get(id));
        found.filter(|person| keys(person).any(|key| key == wanted)).collect()
    }

    fn choose<'a>(
        &self,
        mut found: Vec<&'a Person>,
        text: &str,
    ) -> Result<&'a Person, &'static str> {
        if let Some(exact) = found.iter().find(|it| it.reference.as_deref() == Some(text)) {
            return Ok(exact);
        }
        if found.iter().any(|person| !self.has_left(person)) {
            found.retain(|person| !self.has_left(person));
        }
        match found.as_slice() {
            [person] => Ok(person),
            [] => Err(UNKNOWN),
            _ => Err("Several people have this name. Write the user id or the email address."),
        }
    }
}

/// Whether a text can be a user id: it is not a name, and not a registration number as the return has it.
pub(crate) fn is_user_id(text: &str) -> bool {
    let number = text.strip_prefix("SW").or(text.strip_prefix("XX"));
    !text.contains([' ', ',']) && !number.is_some_and(|it| it.chars().all(char::is_alphanumeric))
}

/// The council's people, except carers.
pub(crate) async fn everyone(
    services: &Services,
    council: &CouncilCode,
) -> Result<Vec<Person>, StoreError> {
    of_kinds(services, council, vec![PersonKind::Staff, PersonKind::Other]).await
}

/// Lists the people of these kinds. An empty list of kinds means everyone.
async fn of_kinds(
    services: &Services,
    council: &CouncilCode,
    kind: Vec<PersonKind>,
) -> Result<Vec<Person>, StoreError> {
    let council = council.clone();
    let filter = PersonFilter { kind, ..PersonFilter::default() };
    let read =
        async move |conn: &mut Conn| person_list(conn, &council, &filter, None, ALL_ROWS).await;
    services.store.list(read).await
}
