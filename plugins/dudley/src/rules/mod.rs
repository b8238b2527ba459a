//! The rules that data cannot express, one file for each, named after its decision.

mod admissions_check;
mod first_open_monday;
mod pen_picture;
mod sgo_recommendation;

use permanence_plugin::{ClauseAnswer, Context, Rule};

/// A function that answers a coded rule.
pub(crate) type Answer = fn(&Context<'_>, &Rule) -> ClauseAnswer;

/// The function for the rule with this name.
pub(crate) fn of(name: &str) -> Option<Answer> {
    Some(match name {
        "admissions_check" => admissions_check::answer,
        "first_open_monday" | "monday_to_offer" => first_open_monday::answer,
        "pen_picture" => pen_picture::answer,
        "sgo_recommendation" => sgo_recommendation::answer,
        _ => return None,
    })
}
