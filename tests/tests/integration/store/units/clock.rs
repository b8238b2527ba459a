//! The date of a moment.

use chrono::DateTime;
use permanence_store::clock::Clock;

#[test]
fn the_date_is_that_of_london() {
    let moment = DateTime::from_timestamp(1_782_860_400, 0).map(Clock::Fixed);
    // 2026-06-30 23:00 UTC is 1 July in British Summer Time.
    assert_eq!(moment.map(|clock| clock.today().to_string()), Some("2026-07-01".to_owned()));
}
