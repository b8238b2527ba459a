//! The facts for the ban on unregistered accommodation under 16 (regulation 27A).

use chrono::NaiveDate;

use super::input::Input;

const BANNED_FROM: Option<NaiveDate> = NaiveDate::from_ymd_opt(2021, 9, 9);
const UNDER_AGE: i64 = 16;
const UNREGISTERED: [&str; 3] =
    ["supported_accommodation", "supported_lodgings", "independent_living"];
pub(super) const CONFIRMED: &str = "placement_confirmed_lawful_on";
const PLACED: &str = "placement_started_on";

pub(super) fn add(input: &mut Input<'_>) {
    let name = match () {
        () if input.age().is_none_or(|age| age >= UNDER_AGE) => return,
        () if UNREGISTERED.iter().any(|kind| input.is("placement_type", kind)) => {
            "unregistered_under_16_on"
        }
        // Every placement that the law allows has a type of its own.
        () if input.is("placement_type", "other") => "unlisted_under_16_on",
        () => return,
    };
    let placed_on = input.past(PLACED);
    let since = placed_on.or(input.past("records_known_to")).unwrap_or(input.as_of);
    if let Some(since) = BANNED_FROM.max(Some(since)).filter(|day| *day <= input.as_of) {
        let is_bound = placed_on.is_none() || input.is_bound(PLACED);
        input.set_start(name, since, is_bound);
        input.copy(CONFIRMED);
    }
}
