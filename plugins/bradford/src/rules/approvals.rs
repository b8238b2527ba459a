//! The approvals that a paper still needs (BRA-PAPERWORK-02).
//!
//! A final care plan that only the team manager approved also needs a service manager's approval. A matching report with the
//! same approval needs no other.

use chrono::NaiveDate;
use permanence_core::facts::FactValue;
use permanence_plugin::answering::give;
use permanence_plugin::reading::{member, text, value};
use permanence_plugin::{ClauseAnswer, Context, Rule};

use crate::ask::{papers, role, word, yes};

const SERVICE_MANAGERS: [&str; 4] = [
    "service_manager",
    "social_work_service_manager",
    "through_care_service_manager",
    "resources_service_manager",
];

fn needs_service_manager(document: &str) -> bool {
    ["discharge_care_order_referral_form", "final_care_plan"].contains(&document)
}

/// Whether an approval was given by a date. Without the member `approved_on` it was; if that date is known to be none, it was not.
fn given_by(entry: &FactValue, day: NaiveDate) -> bool {
    entry.member("approved_on").is_none_or(|on| on.as_date().is_some_and(|on| on <= day))
}

/// The roles in a list of approvals. Entries that were not approved, or only after the date, are left out.
fn approvers(given: Option<&FactValue>, by: NaiveDate) -> Vec<&str> {
    match given {
        Some(FactValue::List(entries)) => entries
            .iter()
            .filter(|entry| entry.member("approved") != Some(&FactValue::Boolean(false)))
            .filter(|entry| given_by(entry, by))
            .filter_map(role)
            .collect(),
        _ => Vec::new(),
    }
}

/// The approvals that any of the papers lacks. Each paper comes with the roles that approved it.
fn missing(papers: &[(&str, Vec<&str>)]) -> Vec<&'static str> {
    let mut missing = Vec::new();
    if papers.iter().any(|(_, roles)| !roles.contains(&"team_manager")) {
        missing.push("team_manager");
    }
    let mut needing = papers.iter().filter(|(document, _)| needs_service_manager(document));
    if needing.any(|(_, roles)| !roles.iter().any(|role| SERVICE_MANAGERS.contains(role))) {
        missing.push("service_manager");
    }
    missing
}

pub(super) fn answer(context: &Context<'_>, _: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    // This date applies to all named approvers: none of them approved before it.
    let approved = context.facts().is_absent("approved_on") || yes(context, "approved_on");
    let mut given = if approved {
        approvers(value(context, "approved_by"), context.as_of())
    } else {
        Vec::new()
    };
    for (fact, role) in [
        ("team_manager_approved_on", "team_manager"),
        ("service_manager_approved_on", "service_manager"),
    ] {
        given.extend(yes(context, fact).then_some(role));
    }
    let of_request = || match word(context, "request_type") {
        Some("care_order_discharge") => "discharge_care_order_referral_form",
        Some("final_care_plan") => "final_care_plan",
        _ => "",
    };
    let papers = papers(context, context.facts().list("documents").iter().collect());
    let approvals: Vec<(&str, Vec<&str>)> = match word(context, "document") {
        Some(document) => vec![(document, given)],
        None if papers.is_empty() => vec![(of_request(), given)],
        None => papers
            .iter()
            .map(|paper| {
                let mut roles = approvers(paper.member("approved_by"), context.as_of());
                roles.extend(&given);
                (member(paper, &["document"]).and_then(text).unwrap_or(""), roles)
            })
            .collect(),
    };
    give(&mut answer, "missing_approvals", missing(&approvals));
    answer
}
