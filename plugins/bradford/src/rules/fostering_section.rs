//! The date on which a child with a fostering plan joins section E (BRA-TRACKER-07): the earlier of the panel and the
//! family-finding referral, if the child is under 16 on that day and has not been matched.
//!
//! Born on 7 July 2014, referred on 3 March 2025, panel on 11 March: section E from 3 March.
//! Referred on the 16th birthday: no section.

use permanence_core::mechanism::age_on;
use permanence_plugin::answering::{give, json_day};
use permanence_plugin::reading::day;
use permanence_plugin::{ClauseAnswer, Context, Rule};

use crate::ask::{is_stored, no, word, yes};

pub(super) fn answer(context: &Context<'_>, _: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let facts = context.facts();
    let joins = ["permanence_panel_on", "family_finding_referral_on"]
        .iter()
        .filter_map(|name| day(context, name))
        .filter(|day| *day <= context.as_of())
        .min()
        .filter(|joins| {
            // The age is that on the day of joining; a match counts whenever it was made.
            let age = facts
                .date("date_of_birth")
                .and_then(|born| age_on(born, *joins))
                .or_else(|| facts.integer("age"));
            let approved = day(context, "match_approved_on").is_some()
                && (is_stored(context) || !no(context, "matched"));
            let matched =
                yes(context, "matched") || day(context, "matched_on").is_some() || approved;
            word(context, "option") == Some("permanent_fostering")
                && age.is_some_and(|age| age < 16)
                && !matched
        });
    give(&mut answer, "section", joins.map(|_| "E"));
    give(&mut answer, "joins_on", json_day(joins));
    answer
}
