//! Tests bank holidays that a configuration adds and moves. The setting holds for a whole process, so this test runs in a
//! separate one.

use permanence_core::calendar::bank_holidays::{in_year, is_bank_holiday};
use permanence_core::calendar::proclaimed::{AlreadySet, Changes, set};
use permanence_core::calendar::{Offset, working_days};

fn day(text: &str) -> chrono::NaiveDate {
    text.parse().unwrap()
}

#[test]
fn a_day_of_the_configuration_counts_in_every_computation() {
    // The spring bank holiday of 2030 moves from 27 May to Thursday 6 June, and Friday 7 June is added.
    let changes = Changes {
        added: [day("2030-06-06"), day("2030-06-07")].into(),
        removed: [day("2030-05-27")].into(),
    };
    assert_eq!(set(changes.clone()), Ok(()));

    assert!(is_bank_holiday(day("2030-06-07")) && !is_bank_holiday(day("2030-05-27")));
    assert!(working_days::is_working_day(day("2030-05-27")));
    let due = |offset: &str, from: &str| offset.parse::<Offset>().unwrap().from(day(from));
    assert_eq!(due("1 working_days", "2030-06-05"), Some(day("2030-06-10")));
    assert_eq!(due("-1 working_days", "2030-06-10"), Some(day("2030-06-05")));
    assert_eq!(due("1 working_days", "2030-05-24"), Some(day("2030-05-27")));
    let may_to_july: Vec<_> = in_year(2030)
        .into_iter()
        .filter(|on| *on >= day("2030-05-07") && *on < day("2030-07-01"))
        .collect();
    assert_eq!(may_to_july, [day("2030-06-06"), day("2030-06-07")]);
    // Other years stay as published.
    assert!(is_bank_holiday(day("2029-05-28")));

    assert_eq!(set(changes), Ok(()), "the same again");
    assert_eq!(set(Changes::default()), Err(AlreadySet));
    assert!(is_bank_holiday(day("2030-06-07")));
}
