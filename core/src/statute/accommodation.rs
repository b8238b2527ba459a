//! Prepares the facts for the statutory rule that bans unregistered accommodation for children under 16 (regulation 27A).

use chrono::NaiveDate;

use super::input::Input;

const BANNED_FROM: Option<NaiveDate> = NaiveDate::from_ymd_opt(2021, 9, 9);
const UNDER_AGE: i64 = 16;
const UNREGISTERED: [&str; 3] =
    ["supported_accommodation", "supported_lodgings", "independent_living"];
pub(super) const CONFIRMED: &str = "placement_confirmed_lawful_on";
pub(super) const OF_CARE: PlacementFacts =
    PlacementFacts { kind: "placement_type", since: "placement_started_on" };
/// Regulation 48(3) does not lift the ban for short breaks.
pub(super) const OF_BREAK: PlacementFacts =
    PlacementFacts { kind: "short_break_placement_type", since: "short_break_placed_on" };

/// The names of the two facts with the type and the first day of a placement.
pub(super) struct PlacementFacts {
    pub(super) kind: &'static str,
    pub(super) since: &'static str,
}

pub(super) fn add(input: &mut Input<'_>, placed: &PlacementFacts) {
    let name = match () {
        () if input.age().is_none_or(|age| age >= UNDER_AGE) => return,
        () if UNREGISTERED.iter().any(|kind| input.is(placed.kind, kind)) => {
            "unregistered_under_16_on"
        }
        // Every placement that the law allows has its own type, so `other` is not one of them.
        () if input.is(placed.kind, "other") => "unlisted_under_16_on",
        () => return,
    };
    let placed_on = input.past(placed.since);
    let since = placed_on.or(input.past("records_known_to")).unwrap_or(input.as_of);
    if let Some(since) = BANNED_FROM.max(Some(since)).filter(|day| *day <= input.as_of) {
        let is_bound = placed_on.is_none() || input.is_bound(placed.since);
        input.set_start(name, since, is_bound);
        input.copy(CONFIRMED);
    }
}
