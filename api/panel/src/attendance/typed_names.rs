//! Stores the typed names of guests and of people who sent apologies, where the council has no record of the person.
//! The names are kept in fields that end in `Name` or `Names`, which is how a redaction finds them.

use permanence_core::contract::code::is_about_carers;
use permanence_core::panel::SittingDetails;
use permanence_core::rulebook::Policy;
use permanence_service::Fault;
use permanence_store::StoreError;
use serde_json::json;

use super::record::{Attendance, GUEST_NAME, guest_name};
use crate::sittings::record::Sitting;

/// The field of a sitting's details that has one name for each apology, in the same order.
const APOLOGIES: &str = "apologyNames";

/// The roles of a child and their family. Carers have a group in the vocabulary.
const FAMILY: [&str; 5] = [
    "child",
    "looked_after_child",
    "parent",
    "parent_or_guardian",
    "person_with_parental_responsibility",
];

/// An error for each named carer or relative who attends for no booking. Their name is a part of one child's record, and would
/// be shown to every reader of the sitting.
pub(super) fn guests_without_child(policy: &Policy, list: &[Attendance]) -> Vec<Fault> {
    let is_private = |role: &str| {
        FAMILY.contains(&role) || is_about_carers(policy.dictionary().vocabulary(), role)
    };
    let lacks_child = |entry: &Attendance| {
        entry.booking_id.is_none() && guest_name(entry).is_some() && is_private(entry.role.as_str())
    };
    let message = "Choose the child for whom this person attends. Their name is shown only to those who see that child.";
    let places = list.iter().enumerate().filter(|it| lacks_child(it.1));
    places
        .map(|it| Fault::new(format!("/present/{}/bookingId", it.0), "required", message))
        .collect()
}

pub(crate) fn name_guest(entry: &mut Attendance, name: Option<String>) -> Result<(), StoreError> {
    let Some(name) = name.filter(|it| !it.trim().is_empty()) else { return Ok(()) };
    Ok(entry.edit_details(|details| {
        details.other.insert(GUEST_NAME.to_owned(), json!(name.trim()));
    })?)
}

/// The typed name for the apology at this index.
pub(crate) fn apology_name(sitting: &Sitting, place: usize) -> Option<String> {
    Some(sitting.details.get(APOLOGIES)?.get(place)?.as_str()?.to_owned())
}

pub(super) fn name_apologies(details: &mut SittingDetails, names: &[Option<String>]) {
    details.other.shift_remove(APOLOGIES);
    if names.iter().any(Option::is_some) {
        details.other.insert(APOLOGIES.to_owned(), json!(names));
    }
}
