//! Whether a foster placement is permanent (BRA-ROUTE-03): it is from the day on which the Permanence Panel approved the match.
//!
//! Deferred on 13 May and approved on 3 June 2025: on 20 May not permanent, on 10 June permanent from 3 June.
//! An approval by the fostering panel does not make it permanent.

use permanence_plugin::answering::{give, json_day};
use permanence_plugin::reading::day;
use permanence_plugin::{ClauseAnswer, Context, Rule};

use super::panel_approval::{approved_on, is_of_placement};
use crate::ask::{is_stored, yes};

pub(super) fn answer(context: &Context<'_>, _: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let in_placement = day(context, "match_approved_on");
    let from = if is_stored(context) {
        // An approval before the move counts only for a placement that is recorded as long-term.
        let before_move = day(context, "last_match_approved_on")
            .filter(|on| yes(context, "matched") && is_of_placement(context, *on));
        in_placement.or(before_move)
    } else {
        approved_on(context, "permanent_fostering_match").first().copied().or(in_placement)
    };
    give(&mut answer, "permanent", from.is_some());
    give(&mut answer, "permanent_from", json_day(from));
    answer
}
