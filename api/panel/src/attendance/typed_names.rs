//! The names of people of whom the council has no record. They are kept in members that end in `Name` or `Names`, which is how a
//! redaction finds them.

use permanence_core::panel::SittingDetails;
use permanence_store::StoreError;
use serde_json::json;

use super::record::{Attendance, GUEST_NAME};
use crate::sittings::record::Sitting;

/// One entry for each apology, in the same order.
const APOLOGIES: &str = "apologyNames";

pub(crate) fn name_guest(entry: &mut Attendance, name: Option<String>) -> Result<(), StoreError> {
    let Some(name) = name.filter(|it| !it.trim().is_empty()) else { return Ok(()) };
    Ok(entry.edit_details(|details| {
        details.other.insert(GUEST_NAME.to_owned(), json!(name.trim()));
    })?)
}

/// The name of the person with the apology at this place.
pub(crate) fn apology_name(sitting: &Sitting, place: usize) -> Option<String> {
    Some(sitting.details.get(APOLOGIES)?.get(place)?.as_str()?.to_owned())
}

pub(super) fn name_apologies(details: &mut SittingDetails, names: &[Option<String>]) {
    details.other.shift_remove(APOLOGIES);
    if names.iter().any(Option::is_some) {
        details.other.insert(APOLOGIES.to_owned(), json!(names));
    }
}
