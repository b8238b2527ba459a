//! The people of a case in requests and responses.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_core::identifier::owned_id;
use permanence_http::Reply;
use permanence_http::auth::{Authz, scope};
use permanence_http::values::code;
use permanence_service::ServiceError;
use permanence_service::case_people::CasePerson;
use permanence_service::codes::known_code;

/// A person who works with the child or cares for them.
#[dto(both)]
pub struct CasePersonEntry {
    /// Role for this child, a code of the list `roles`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "supervising_social_worker")]
    pub role: String,
    /// The person's `reference`, which is the `sub` claim of their tokens. Only a carer can do without it.
    #[rule(len(1, 200))]
    #[schema(example = "ssw-12")]
    pub person: Option<String>,
    /// Name of a carer of whom the council keeps no record. `getCaseOverview` also gives the names of all others.
    #[rule(len(1, 200))]
    #[schema(example = json!(null))]
    pub name: Option<String>,
    /// First day in this role. Default: today. From then on a member of staff replaces those who had the role before.
    #[schema(example = "2026-02-02")]
    pub from_on: Option<NaiveDate>,
}

impl From<CasePerson> for CasePersonEntry {
    fn from(CasePerson { role, person, name, from, .. }: CasePerson) -> Self {
        Self { role: role.into(), person, name, from_on: from }
    }
}

/// Reads the people of a request. `worker` is what it says in `socialWorker`, if it has that member.
pub(crate) fn read(
    who: &Authz<scope::CasesWrite>,
    entries: Option<&[CasePersonEntry]>,
    worker: Option<Option<String>>,
) -> Reply<Option<Vec<CasePerson>>> {
    let Some(entries) = entries else { return Ok(None) };
    let mut worker = worker.map(|it| it.map(owned_id));
    let (today, mut people) = (who.services().today(), Vec::<CasePerson>::new());
    for (index, entry) in entries.iter().enumerate() {
        let at = |member: &str| format!("/people/{index}/{member}");
        let role = code(&at("role"), &entry.role)?;
        known_code(who.context()?.policy(today)?, "roles", &at("role"), &role)?;
        let person = entry.person.as_ref().map(owned_id);
        let name = entry.name.clone().filter(|name| person.is_none() && !name.trim().is_empty());
        let one = CasePerson { role, person, name, from: entry.from_on, is_change: false };
        let is_worker = one.role == *SOCIAL_WORKER;
        let fault = if one.person.is_none() && (!one.is_carer() || one.name.is_none()) {
            Some((
                "person",
                "required",
                "Give the person's reference. For a carer a name is enough.",
            ))
        } else if is_worker && *worker.get_or_insert_with(|| one.person.clone()) != one.person {
            Some((
                "person",
                "contradicts",
                "A case has one social worker, and this request names two.",
            ))
        } else if is_worker && one.from > Some(today) {
            Some(("fromOn", "in_the_future", "Name the social worker when they take over."))
        } else {
            None
        };
        if let Some((member, code, message)) = fault {
            return Err(ServiceError::invalid(at(member), code, message).into());
        }
        people.extend((!people.contains(&one)).then_some(one));
    }
    Ok(Some(people))
}
