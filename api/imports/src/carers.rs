//! Finds the carer whom a table or a sync names by an id. Any other text is the name of a carer who has no record.

use std::collections::HashMap;

use itertools::Itertools as _;
use permanence_cases::record::Case;
use permanence_cases::users::name_key;
use permanence_panel::bookings::carers::is_like_an_id;
use permanence_panel::people::record::Person;
use permanence_service::case_people::{self, SEPARATOR};

/// The name of the column in a table, and of the field in a sync, that names the carers.
pub(crate) const CARERS: &str = "carers";

/// The council's carers, indexed by reference, email address and external ids.
#[derive(Debug, Default)]
pub(crate) struct Carers(HashMap<String, Vec<Person>>);

impl Carers {
    pub(crate) fn of(people: Vec<Person>) -> Self {
        let keyed = people.iter().flat_map(|person| {
            let external = person.external_refs.iter().map(|it| &it.id);
            let ids = person.reference.iter().chain(&person.email).chain(external);
            ids.map(|id| name_key(id)).unique().map(move |key| (key, person.clone()))
        });
        Self(keyed.into_group_map())
    }

    /// Replaces each id in a list of carers with that carer's reference, or with their name if they have none.
    /// Also returns whether the list has an entry that looks like an id but matches no carer.
    pub(crate) fn read(&self, system: Option<&str>, text: &str) -> (String, bool) {
        let (mut all, mut has_unknown) = (Vec::new(), false);
        for sent in text.split(SEPARATOR) {
            let found = self.find(system, sent);
            has_unknown |= is_like_an_id(sent) && found.is_none();
            all.push(found.map_or(sent, |it| it.reference.as_deref().unwrap_or(&it.name)));
        }
        (all.join(SEPARATOR), has_unknown)
    }

    /// Links each carer whom a case names by a reference to their person record, which may have been created after the case.
    pub(crate) fn link(&self, case: &mut Case) {
        let before = case_people::stored(&case.details);
        let mut people = before.clone();
        for one in people.iter_mut().filter(|it| it.person.is_none()) {
            let found = one.name.as_deref().and_then(|name| self.find(None, name));
            if found.is_some_and(|it| it.reference == one.name) {
                one.person = one.name.take();
            }
        }
        if people != before {
            case_people::store(case, &people);
        }
    }

    /// Finds the carer with this id. If several have it, an exact reference wins, and then an id in the sending system.
    fn find(&self, system: Option<&str>, id: &str) -> Option<&Person> {
        let key = name_key(id);
        let all = self.0.get(&key)?;
        let is_own = |person: &&Person| {
            let mut ids = person.external_refs.iter();
            ids.any(|it| Some(it.system.as_str()) == system && name_key(&it.id) == key)
        };
        let exact = all.iter().find(|it| it.reference.as_deref() == Some(id));
        exact.or(all.iter().find(is_own)).or(all.first().filter(|_| all.len() == 1))
    }
}
