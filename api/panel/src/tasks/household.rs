//! Whether two siblings have the same carers. They share papers, letters and tasks only if that is known.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_core::CouncilCode;
use permanence_core::panel::{SiblingCarers, are_same_carers};
use permanence_service::case_people;
use permanence_service::signs::moves::Moves;
use permanence_service::signs::store::signs_of_cases;
use permanence_store::ids::BookingId;
use permanence_store::{Conn, StoreError};
use sha2::{Digest as _, Sha256};
use uuid::Uuid;

use crate::bookings::record::Booking;

/// Placeholders that records have instead of a carer's name, in lower case and without spaces or punctuation.
const NO_NAMES: &[&str] = &[
    "",
    "unknown",
    "notknown",
    "notrecorded",
    "na",
    "none",
    "null",
    "tbc",
    "tba",
    "confidential",
    "withheld",
    "removed",
    "carer",
    "carers",
    "fostercarer",
    "fostercarers",
];

/// Whether two siblings have the same carers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Household {
    Same,
    Different,
    Unknown,
}

/// Decides whether two booked siblings have the same carers.
///
/// It compares the carers whom the bookings name.
/// Without those, it uses the carers of the cases, and what staff stated when booking. One sign of different carers is enough.
/// Evidence from before a move does not count, except a statement about children who moved on the same day.
pub(crate) async fn household(
    conn: &mut Conn,
    council: &CouncilCode,
    [one, other]: [(&Case, &Booking); 2],
) -> Result<Household, StoreError> {
    let said = stated(one.1, other.1).or_else(|| stated(other.1, one.1));
    let (own, theirs) = (&one.1.details.carers, &other.1.details.carers);
    let is_about_next = |it: &Booking| it.about().is_some_and(|about| about == *"next_carers");
    let is_next = is_about_next(one.1) || is_about_next(other.1);
    let has_names = !own.is_empty() && !theirs.is_empty();
    if has_names && (!are_same_carers(own, theirs) || said == Some(false)) {
        return Ok(Household::Different);
    }
    // Equal names are not enough, because they may be the same placeholder text on both cases.
    let has_ids = [own, theirs].iter().all(|all| all.iter().any(|it| it.person_ref.is_some()));
    if has_names && (has_ids || is_next || said == Some(true)) {
        return Ok(Household::Same);
    }
    // A request about future carers cannot use the cases, which name only the present carers.
    if is_next {
        return Ok(match said {
            Some(true) => Household::Same,
            Some(false) => Household::Different,
            None => Household::Unknown,
        });
    }
    // A planned move counts too, because a letter may be sent after it.
    let (ids, ever) = ([one.0.id, other.0.id], super::store::NO_DAY);
    let signs = signs_of_cases(conn, council, &ids, &ids, ever).await?;
    let moves =
        ids.map(|id| signs.get(&Some(id)).map(|it| Moves::of(it, ever)).unwrap_or_default());
    let [own_moves, their_moves] = &moves;
    let stay_together =
        |since: NaiveDate| own_moves.first_after(since) == their_moves.first_after(since);
    let (own, theirs) = (carers(one.0, own_moves), carers(other.0, their_moves));
    // Equal text can be a note such as "Details withheld".
    let is_one_placement =
        own_moves.latest.zip(their_moves.latest).is_none_or(|(one, other)| one == other);
    if has_names {
        return Ok(if is_one_placement { Household::Same } else { Household::Unknown });
    }
    let is_one_home =
        is_one_placement || own.intersection(&theirs).any(|(person, _)| person.is_some());
    // If each case also names a carer whom the other lacks, the common one may give short breaks to both.
    let named = match own.intersection(&theirs).count() {
        _ if own.is_empty() || theirs.is_empty() => None,
        0 => Some(false),
        common => (common == own.len().min(theirs.len()) && is_one_home).then_some(true),
    };
    Ok(match (named, said) {
        (Some(false), _) | (_, Some(false)) => Household::Different,
        (Some(true), _) => Household::Same,
        (None, Some(true)) if stay_together(one.1.booked_on.max(other.1.booked_on)) => {
            Household::Same
        }
        (None, _) => Household::Unknown,
    })
}

/// Whether a booking states that its child has the same carers as the child of another; `None` if it says nothing.
fn stated(booking: &Booking, other: &Booking) -> Option<bool> {
    let own = booking.details.sibling_carers.as_ref()?;
    let theirs = other.details.sibling_carers.as_ref();
    let is_other = |id: &BookingId| {
        *id == alias(other) || theirs.is_some_and(|it| it.same_as_ids.contains(id))
    };
    match own.other_than_ids.iter().any(is_other) {
        true => Some(false),
        false => own.same_as_ids.iter().any(is_other).then_some(true),
    }
}

/// Stores in a new booking whether its child has the same carers as a sibling.
/// The answer also applies to the children who share that sibling's carers.
pub(crate) fn note_household(booking: &mut Booking, sibling: &Booking, is_same: bool) {
    let none = || SiblingCarers { same_as_ids: Vec::new(), other_than_ids: Vec::new() };
    let mut own = sibling.details.sibling_carers.clone().unwrap_or_else(none);
    own.same_as_ids.push(alias(sibling));
    if !is_same {
        own = SiblingCarers { other_than_ids: own.same_as_ids, ..none() };
    }
    booking.details.sibling_carers = Some(own);
}

/// The digest by which a sibling's booking names this one.
fn alias(booking: &Booking) -> BookingId {
    let digest = Sha256::digest(booking.id.to_string());
    let number = digest.iter().take(16).fold(0, |all, byte| (all << 8) | u128::from(*byte));
    Uuid::from_u128(number).into()
}

/// The reference and the name of each present carer.
fn carers(case: &Case, moves: &Moves) -> BTreeSet<(Option<String>, Option<String>)> {
    case_people::stored(&case.details)
        .into_iter()
        .filter(|it| it.is_carer() && moves.end_of(it).is_none())
        .map(|it| (it.person, it.name.filter(|name| is_name(name)).as_deref().map(plain)))
        .filter(|(person, name)| person.is_some() || name.is_some())
        .collect()
}

/// Whether a text is a name, and not a note that stands in for one.
pub(crate) fn is_name(text: &str) -> bool {
    !NO_NAMES.contains(&plain(text).as_str())
}

fn plain(name: &str) -> String {
    name.to_lowercase().replace(|it: char| !it.is_alphanumeric(), "")
}
