//! ERY-ROUTE-02: a plan that depends on the carer's application for Child Arrangements or Special Guardianship goes to the
//! Permanency Panel.
//!
//! Passes: a Special Guardianship Order is needed, the review has endorsed the plan, and the panel has considered it.
//! Fails: the review has endorsed the plan, but the panel has not considered it.
//! Does not apply: the applicant is someone else, such as a parent or the council.

use permanence_core::facts::FactValue;
use permanence_plugin::answering::{flag, give};
use permanence_plugin::reading::{contains, day, entries, value};
use permanence_plugin::{ClauseAnswer, Context, Rule};

use crate::reading::word;

/// Each order, with the type of request as which the panel hears it.
const ORDERS: [(&str, &str); 2] = [
    ("child_arrangements_order", "child_arrangements_application"),
    ("special_guardianship_order", "special_guardianship_application"),
];

/// Carers, and the relatives and friends who may care for the child.
const CARERS: [&str; 13] = [
    "aunt",
    "carer",
    "current_carer",
    "extended_family_member",
    "family_friend",
    "foster_carer",
    "grandfather",
    "grandmother",
    "grandparent",
    "other_significant_person",
    "previous_carer",
    "sibling",
    "uncle",
];

/// The panel that has to consider the plan.
pub(crate) fn forum(context: &Context<'_>) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let forums: &[&str] = if rests_on_carers_order(context) { &["permanence_panel"] } else { &[] };
    give(&mut answer, "required_forum", forums.to_vec());
    answer
}

/// Flags a plan that the panel has not considered. The rulebook evaluates this rule once the plan is endorsed.
pub(crate) fn presented(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    // The server gives the day of the last hearing under these names, whatever it was about.
    let stated = ["presented_to_permanence_panel_on", "presented_at_panel_on"]
        .into_iter()
        .filter_map(|name| day(context, name))
        .any(|on| Some(on) != day(context, "last_heard_on"));
    let mut requests = entries(context, "legal_orders").into_iter().filter_map(request_for);
    let presented = stated || requests.any(|it| contains(context, "applications_heard", it));
    if rests_on_carers_order(context)
        && !presented
        && let Some(mut finding) = flag(context, rule, "permanence_panel_presentation_missing")
    {
        let endorsed = day(context, "endorsing_review_on");
        finding.since = endorsed;
        finding.ran_out_on = endorsed;
        if let Some(endorsed) = endorsed {
            finding.evidence.insert("endorsingReviewOn".into(), endorsed.to_string().into());
        }
        answer.findings.push(finding);
    }
    answer
}

fn rests_on_carers_order(context: &Context<'_>) -> bool {
    entries(context, "legal_orders")
        .into_iter()
        .any(|entry| request_for(entry).is_some() && carer_applies(context, entry))
}

fn request_for(entry: &FactValue) -> Option<&'static str> {
    let order = word(entry.member("order").unwrap_or(entry))?;
    ORDERS.into_iter().find(|(known, _)| *known == order).map(|(_, request)| request)
}

/// The applicant is assumed to be the carer, unless another one is named for the order or for all orders.
fn carer_applies(context: &Context<'_>, entry: &FactValue) -> bool {
    let own = ["applicant", "applied_for_by"]
        .into_iter()
        .filter_map(|name| entry.member(name))
        .find_map(word);
    if let Some(applicant) = own.or_else(|| value(context, "applicant").and_then(word)) {
        return CARERS.contains(&applicant);
    }
    context.facts().boolean("carer_applies") != Some(false)
}
