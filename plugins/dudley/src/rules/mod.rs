//! The rules that data cannot express, one file for each, named after its decision.

mod admissions_check;
mod carer_talk;
mod first_open_monday;
mod initial_sections;
mod pen_picture;
mod referral_day;
mod sgo_recommendation;

use permanence_plugin::{ClauseAnswer, Context, Rule};

/// A function that answers a coded rule.
pub(crate) type Answer = fn(&Context<'_>, &Rule) -> ClauseAnswer;

/// The function for the rule with this name.
pub(crate) fn of(name: &str) -> Option<Answer> {
    Some(match name {
        "admissions_check" => admissions_check::answer,
        "carer_talk" => carer_talk::answer,
        "first_open_monday" | "monday_to_offer" => first_open_monday::answer,
        "initial_sections" => initial_sections::answer,
        "pen_picture" => pen_picture::answer,
        "referral_day" => referral_day::answer,
        "sgo_recommendation" => sgo_recommendation::answer,
        _ => return None,
    })
}
