//! Slots, capacity, siblings and the waiting list.

use permanence_core::panel::BookingStatus;
use permanence_core::panel::places::{
    SittingPlace, check_place, from_waiting_list, place, places_left,
};
use permanence_core::rejection::Rejection;
use serde_json::json;

use super::{Booking, Numbers, Sitting, booking, sitting};

const ANY: SittingPlace<Numbers> = SittingPlace {
    sitting_id: 1,
    session: None,
    slot_starts_at: None,
    slot_ends_at: None,
    or_wait: false,
    with: None,
};

/// Books the next case, and returns its slot or the member and the code of the rejection.
fn book(sitting: &Sitting, all: &mut Vec<Booking>, at: &SittingPlace<Numbers>) -> String {
    let mut new = booking(u32::try_from(all.len()).unwrap() + 1, json!({}));
    match place(&mut new, at, Some("north"), sitting, all, 77) {
        Ok(()) => assert_eq!(check_place(&new, sitting, all), Ok(())),
        Err(Rejection::ConflictAt(fault)) => return format!("{} {}", fault.pointer, fault.code),
        Err(Rejection::Invalid(faults)) => {
            return format!("{} {}", faults[0].pointer, faults[0].code);
        }
        Err(Rejection::Conflict(reason)) => return reason.to_owned(),
    }
    let slot = new.slot_starts_at.map_or("no slot".to_owned(), |start| start.to_string());
    all.push(new);
    slot
}

fn from(start: &str) -> SittingPlace<Numbers> {
    SittingPlace { slot_starts_at: Some(start.parse().unwrap()), ..ANY }
}

#[test]
fn slots_are_given_in_order_until_the_sitting_ends() {
    let (sitting, mut all) = (sitting(json!({ "slotMinutes": 20 })), Vec::new());
    let given = [(); 4].map(|()| book(&sitting, &mut all, &ANY));
    assert_eq!(given, ["13:00:00", "13:20:00", "13:40:00", "/sittingId sitting_full"]);
    all[1].status = BookingStatus::Withdrawn;
    assert_eq!(book(&sitting, &mut all, &ANY), "13:20:00");
}

#[test]
fn a_chosen_slot_must_be_free_and_inside_the_sitting() {
    let (sitting, mut all) = (sitting(json!({ "slotMinutes": 20 })), Vec::new());
    for (start, expected) in [
        ("13:10:00", "13:10:00"),
        ("13:29:00", "/slotStartTime slot_taken"),
        ("12:59:00", "/slotStartTime outside_the_sitting"),
        ("13:41:00", "/slotStartTime outside_the_sitting"),
        ("13:30:00", "13:30:00"),
    ] {
        assert_eq!(book(&sitting, &mut all, &from(start)), expected, "{start}");
    }
}

#[test]
fn siblings_share_one_place() {
    let (sitting, mut all) = (sitting(json!({ "capacity": 1 })), Vec::new());
    book(&sitting, &mut all, &ANY);
    assert_eq!(book(&sitting, &mut all, &ANY), "/sittingId sitting_full");
    assert_eq!(
        book(&sitting, &mut all, &SittingPlace { with: Some(9), ..ANY }),
        "/withBookingId not_found"
    );
    assert_eq!(book(&sitting, &mut all, &SittingPlace { with: Some(1), ..ANY }), "no slot");
    assert_eq!((all[0].item_id, all[1].item_id), (Some(77), Some(77)));
    let larger = Sitting { capacity: Some(3), ..sitting };
    assert_eq!(places_left(&larger, None, &all), Some(2));
}

#[test]
fn a_booking_waits_until_a_place_is_free() {
    let (sitting, mut all) = (sitting(json!({ "slotMinutes": 60 })), Vec::new());
    let or_wait = SittingPlace { or_wait: true, ..ANY };
    assert_eq!([(); 2].map(|()| book(&sitting, &mut all, &or_wait)), ["13:00:00", "no slot"]);
    assert_eq!((all[0].is_waiting(), all[1].is_waiting()), (false, true));
    assert_eq!(from_waiting_list(&all[1], &sitting, &all), None);
    all[0].status = BookingStatus::RemovedFromList;
    let listed = from_waiting_list(&all[1], &sitting, &all).unwrap();
    assert_eq!(
        (listed.status, listed.slot_starts_at),
        (BookingStatus::Listed, all[0].slot_starts_at)
    );
}

#[test]
fn the_session_of_the_cases_service_hears_it() {
    let session = |code: &str, services: &[&str]| json!({ "session": code, "requestTypes": ["match"], "services": services, "chairAssumed": false });
    let sitting = sitting(
        json!({ "sessions": [session("first", &["south"]), session("second", &["north"])] }),
    );
    let kind = "match".parse().unwrap();
    for (service, expected) in [(Some("north"), "second"), (Some("west"), "first"), (None, "first")]
    {
        assert_eq!(sitting.session_for(&kind, service).unwrap().session, expected);
    }
    assert_eq!(sitting.session_for(&"advice".parse().unwrap(), None), None);
}

#[test]
fn a_case_is_booked_once_for_each_type_of_request() {
    let (sitting, first) = (sitting(json!({})), [booking(1, json!({}))]);
    let again = |kind: &str| {
        check_place(&booking(2, json!({ "caseId": 1, "requestType": kind })), &sitting, &first)
    };
    assert!(matches!(again("match"), Err(Rejection::Conflict(_))));
    assert_eq!(again("advice"), Ok(()));
}

#[test]
fn a_sitting_that_was_held_takes_bookings_until_the_end_of_its_day() {
    for (status, today, takes) in [
        ("held", "2026-03-24", true),
        ("held", "2026-03-25", false),
        ("cancelled", "2026-03-02", false),
    ] {
        let sitting = sitting(json!({ "status": status }));
        assert_eq!(
            sitting.takes_bookings(today.parse().unwrap()).is_ok(),
            takes,
            "{status} {today}"
        );
    }
}
