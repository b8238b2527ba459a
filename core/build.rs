//! Writes the clock changes of London as a table.
//!
//! Any use of `chrono-tz` at run time links the history of all time zones: megabytes in the server and again in every plugin.

use std::error::Error;
use std::path::Path;

use chrono::{DateTime, Offset as _};
use chrono_tz::Europe::London;

/// The years 1800 to 2200 as Unix time. `chrono-tz` has no changes outside them.
const YEARS: std::ops::Range<i64> = -5_364_662_400..7_258_118_400;

/// The clocks have never changed twice within a week.
const WEEK: u32 = 7 * 24 * 60 * 60;

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=build.rs");
    let mut changes = vec![(i64::MIN, offset(YEARS.start))];
    for start in YEARS.step_by(usize::try_from(WEEK)?) {
        let end = start + i64::from(WEEK);
        if offset(start) != offset(end) {
            changes.push((change_between(start, end), offset(end)));
        }
    }
    let file = Path::new(&std::env::var("OUT_DIR")?).join("london.rs");
    Ok(std::fs::write(file, format!("&{changes:?}"))?)
}

/// The first second after `before` at which London's offset from UTC has changed.
fn change_between(mut before: i64, mut after: i64) -> i64 {
    while after - before > 1 {
        let middle = before.midpoint(after);
        if offset(middle) == offset(before) {
            before = middle;
        } else {
            after = middle;
        }
    }
    after
}

/// Seconds by which London is ahead of UTC.
fn offset(unix_time: i64) -> i32 {
    let moment = DateTime::from_timestamp(unix_time, 0).unwrap_or_default();
    moment.with_timezone(&London).offset().fix().local_minus_utc()
}
