//! The people whom a case names, such as its social worker, manager and carers. Access, tasks, mail and the names in letters all
//! follow from this list.
//!
//! The list is stored in the case's `details`, so the history, merges and redactions cover it. The column `cases.people_key` has
//! a digest of each member of staff, by which a caller's cases are found.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER, is_about_carers};
use permanence_core::identifier::bare;
use permanence_core::vocabulary::Vocabulary;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

use crate::records::Case;

/// The member of a case's details that has the list.
const MEMBER: &str = "people";

const FAMILY_FINDER: &str = "family_finding_social_worker";
const LAWYER: &str = "local_authority_lawyer";
const SUPERVISOR: &str = "supervising_social_worker";
const CARER: &str = "foster_carer";

/// The names under which an imported table or a sync gives people, each with the role that it means.
pub const COLUMNS: [(&str, &str); 6] = [
    ("teamManager", TEAM_MANAGER),
    ("reviewingOfficer", "independent_reviewing_officer"),
    ("lawyer", LAWYER),
    ("familyFinder", FAMILY_FINDER),
    ("supervisingSocialWorker", SUPERVISOR),
    ("carers", CARER),
];

/// Separates several people in one of the [`COLUMNS`].
pub const SEPARATOR: &str = "; ";

/// One person in one role for a child.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CasePerson {
    pub role: Code,
    /// The reference of the person, which is the `sub` claim of a user's tokens.
    pub person: Option<String>,
    /// For a carer of whom the council keeps no record.
    pub name: Option<String>,
    pub from: Option<NaiveDate>,
    /// Whether this person works for the carers, and was added when the case already recorded who does. That can indicate new
    /// carers.
    #[serde(default, rename = "isChange", skip_serializing_if = "std::ops::Not::not")]
    pub is_change: bool,
}

impl CasePerson {
    /// Whether this is a carer who was named by a day, or on an unknown one.
    #[must_use]
    pub fn was_carer_by(&self, day: Option<NaiveDate>) -> bool {
        day.is_some() && self.is_carer() && self.from <= day
    }

    #[must_use]
    pub fn is_carer(&self) -> bool {
        is_about_carers(&Vocabulary::shared(), self.role.as_str())
    }

    /// Whether this is a carer who was named before the child's last move.
    #[must_use]
    pub fn is_former_carer(&self, placed_on: Option<NaiveDate>) -> bool {
        self.is_carer() && self.from < placed_on
    }

    /// Whether this is a carer, or works for the carers.
    #[must_use]
    pub fn ends_with_placement(&self) -> bool {
        self.is_carer() || self.role.as_str().ends_with(SUPERVISOR)
    }

    /// Computes `is_change` for this person from the earlier list. `was_known` means that an earlier list without any staff of
    /// the carers was complete, and not just unfilled.
    #[must_use]
    pub fn is_change_from(&self, before: &[Self], was_known: bool) -> bool {
        let mut earlier = before.iter().filter(|it| it.works_for_carers());
        match earlier.clone().find(|it| it.person == self.person) {
            Some(same) => same.is_change && same.from == self.from,
            None => self.works_for_carers() && (was_known || earlier.next().is_some()),
        }
    }

    #[must_use]
    pub fn works_for_carers(&self) -> bool {
        self.ends_with_placement() && self.staff().is_some()
    }

    /// The person's reference if they are staff; `None` for a carer.
    #[must_use]
    pub fn staff(&self) -> Option<&String> {
        self.person.as_ref().filter(|_| !self.is_carer())
    }
}

/// The standard code of a post for which policies have several names.
fn usual(role: &str) -> &str {
    match role {
        "fostering_family_finder" | "adoption_family_finder" | "fostering_permanency_worker" => {
            FAMILY_FINDER
        }
        "legal_services_representative" | "legal_adviser" => LAWYER,
        "connected_carer_supervising_social_worker" => SUPERVISOR,
        "carer" | "current_carer" => CARER,
        other => other,
    }
}

#[must_use]
pub fn is_same_post(one: &str, other: &str) -> bool {
    usual(one) == usual(other)
}

/// Whether a post has many holders, each of whom sees only the cases that name them.
#[must_use]
pub fn needs_naming(role: &str) -> bool {
    [FAMILY_FINDER, SUPERVISOR].contains(&usual(role))
}

/// The stored list of people, which lacks the social worker. A list that cannot be parsed counts as empty, and so gives no
/// access.
#[must_use]
pub fn stored(details: &Value) -> Vec<CasePerson> {
    details.get(MEMBER).and_then(|list| Vec::deserialize(list).ok()).unwrap_or_default()
}

pub fn store(case: &mut Case, people: &[CasePerson]) {
    match &mut case.details {
        Value::Object(members) if people.is_empty() => drop(members.shift_remove(MEMBER)),
        Value::Object(members) => drop(members.insert(MEMBER.to_owned(), json!(people))),
        _ if people.is_empty() => {}
        other => *other = json!({ MEMBER: people }),
    }
}

/// All people of a case, the social worker first. The social worker comes from the case's own field; a stored entry only adds
/// their first day.
#[must_use]
pub fn of(case: &Case) -> Vec<CasePerson> {
    let (workers, others): (Vec<CasePerson>, Vec<CasePerson>) =
        stored(&case.details).into_iter().partition(|it| it.role == *SOCIAL_WORKER);
    let from = workers.iter().find(|it| it.person == case.social_worker).and_then(|it| it.from);
    let worker = case.social_worker.clone().zip(Code::new(SOCIAL_WORKER).ok());
    let worker = worker.map(|(it, role)| CasePerson {
        role,
        person: Some(it),
        name: None,
        from,
        is_change: false,
    });
    worker.into_iter().chain(others).collect()
}

/// Filters a list to the people who have their role on a day. A member of staff replaces those who had the same role from an
/// earlier day.
#[must_use]
pub fn on_day(mut people: Vec<CasePerson>, day: NaiveDate) -> Vec<CasePerson> {
    people.retain(|it| it.from <= Some(day));
    let is_replaced = |one: &CasePerson| {
        people.iter().any(|it| it.role == one.role && it.from > one.from) && !one.is_carer()
    };
    people.iter().filter(|one| !is_replaced(one)).cloned().collect()
}

/// The people in a role on a day; if there are none, those in the same post under another name.
#[must_use]
pub fn in_role(case: &Case, role: &str, day: NaiveDate) -> Vec<CasePerson> {
    let mut people = on_day(of(case), day);
    let is_named = people.iter().any(|it| it.role == *role);
    people.retain(
        |it| if is_named { it.role == *role } else { is_same_post(it.role.as_str(), role) },
    );
    people
}

/// The references of the staff in a role on a day.
#[must_use]
pub fn staff_in_role(case: &Case, role: &str, day: NaiveDate) -> Vec<String> {
    in_role(case, role, day).iter().filter_map(CasePerson::staff).cloned().collect()
}

/// The references of the staff whom the details of a case name on a day, without the social worker.
pub fn other_staff(details: &Value, day: NaiveDate) -> Vec<String> {
    let people = on_day(stored(details), day);
    people
        .iter()
        .filter(|it| it.role != *SOCIAL_WORKER)
        .filter_map(CasePerson::staff)
        .cloned()
        .collect()
}

/// The people in a role as one text, in the format of an imported table or a sync.
#[must_use]
pub fn text_of(case: &Case, role: &str, day: NaiveDate) -> Option<String> {
    let own = on_day(stored(&case.details), day).into_iter().filter(|it| it.role == *role);
    let names: Vec<String> = own.filter_map(|it| it.person.or(it.name)).collect();
    (!names.is_empty()).then(|| names.join(SEPARATOR))
}

/// Whether an import or a sync named this person in this role, according to the values that each source last sent.
#[must_use]
pub fn is_from_source(details: &Value, role: &str, person: &str) -> bool {
    let Some((column, _)) = COLUMNS.iter().find(|it| it.1 == role) else { return false };
    let sources = details.pointer("/imported/lastSent").and_then(Value::as_object);
    let mut texts = sources.into_iter().flatten().filter_map(|it| it.1.get(*column)?.as_str());
    texts.any(|text| text.split(SEPARATOR).any(|it| it == person))
}

/// Normalises a text that names people to the format of [`text_of`].
#[must_use]
pub fn tidy(text: &str) -> Option<String> {
    let names: Vec<&str> = text.split(';').map(bare).filter(|it| !it.is_empty()).collect();
    (!names.is_empty()).then(|| names.join(SEPARATOR))
}

/// Replaces the people in a role with those that a table or a sync names: staff by reference, and carers by name. `was_sent` says
/// whether that source has sent the child before.
pub fn set_text(case: &mut Case, role: &str, text: Option<&str>, from: NaiveDate, was_sent: bool) {
    let before = stored(&case.details);
    let mut people: Vec<CasePerson> =
        before.iter().filter(|it| it.role != *role).cloned().collect();
    let named = text.into_iter().flat_map(|text| text.split(SEPARATOR));
    people.extend(named.filter_map(|text| {
        let (is_carer, text) = (role == CARER, Some(text.to_owned()));
        let (person, name) = if is_carer { (None, text) } else { (text, None) };
        let one = CasePerson {
            role: Code::new(role).ok()?,
            person,
            name,
            from: Some(from),
            is_change: false,
        };
        Some(CasePerson { is_change: one.is_change_from(&before, was_sent), ..one })
    }));
    store(case, &people);
}

/// The value of the column `people_key`, by which the cases of a member of staff are found. It contains digests, so `LIKE` needs
/// no escapes.
#[must_use]
pub fn search_key(case: &Case) -> Option<String> {
    let people = stored(&case.details);
    let keys: Vec<String> =
        people.iter().filter_map(CasePerson::staff).map(|it| key_of(it)).collect();
    (!keys.is_empty()).then(|| keys.join(" "))
}

pub fn key_of(person: &str) -> String {
    hex::encode(Sha256::digest(person).split_at(8).0)
}
