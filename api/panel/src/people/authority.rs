//! Finds the fields of a request that would change what a user may see or sign, such as their roles or user id.
//! Setting these needs more authority than other changes to a person.

use permanence_core::contract::code::TEAM_MANAGER;
use permanence_service::Caller;

use super::record::Person;
use super::service::{NewPerson, PersonChanges};

/// The pointers to those fields that a new person has.
pub(super) fn set_by(new: &NewPerson) -> Vec<&'static str> {
    pointers([
        ("/reference", new.reference.is_some()),
        ("/externalRefs", !new.external_refs.is_empty()),
        ("/roles", !new.roles.is_empty()),
        ("/leftOn", new.left_on.is_some()),
    ])
}

/// The pointers to those fields that would change.
/// Unchanged values do not count, because a client may send back what it has read.
pub(super) fn changed_by(
    changes: &PersonChanges,
    before: &Person,
    caller: &Caller,
) -> Vec<&'static str> {
    let after = changes.clone().applied_to(before.clone());
    // A team gives access if the person is a manager or the caller, or if the caller manages that team and could then arrange their cover.
    let is_team_a_post = before.roles.iter().any(|it| *it == *TEAM_MANAGER)
        || before.reference.as_ref() == Some(&caller.actor.id)
        || after.team.as_ref().is_some_and(|it| caller.scope.teams.contains(it));
    pointers([
        ("/reference", after.reference != before.reference),
        ("/externalRefs", after.external_refs != before.external_refs),
        ("/roles", after.roles != before.roles),
        ("/team", after.team != before.team && is_team_a_post),
        ("/leftOn", after.left_on != before.left_on),
    ])
}

fn pointers(all: impl IntoIterator<Item = (&'static str, bool)>) -> Vec<&'static str> {
    all.into_iter().filter_map(|(pointer, is_set)| is_set.then_some(pointer)).collect()
}
