//! Invariant 8: a row claims no more than the server can know, and the panel's own business is not passed over.

use chrono::NaiveDate;
use permanence_api::demo::Turn;
use serde_json::Value;

use crate::driver::Driver;
use crate::driver::server::{day, items, text};
use crate::fault::{Fault, Outcome, Symptom};
use crate::model::staff::Person::Officer;
use crate::model::step::Child;
use crate::model::truth::{self, InCare};

/// The findings on a form or a talk that the case system holds. Staff would have to copy it to clear them.
const OF_THE_CASE_SYSTEM: [&str; 14] = [
    "adoption_team_not_consulted",
    "amended_care_plan_missing",
    "cao_sgo_consideration_missing",
    "child_views_missing",
    "consultation_incomplete",
    "contingency_plan_missing",
    "parent_view_missing",
    "parents_not_informed",
    "plan_change_not_endorsed",
    "plan_not_endorsed_at_second_review",
    "plan_not_linked_to_assessment",
    "plans_not_updated",
    "review_endorsement_missing",
    "sgo_recommendation_missing_at_second_review",
];

/// Whether a row is certain about such a form. That is right only if someone has submitted a "no".
pub fn blames_for_no_copy(reason: &Value) -> bool {
    reason["certainty"] == "certain" && OF_THE_CASE_SYSTEM.contains(&text(&reason["code"]))
}

pub fn has_clause(reason: &Value, clause: &str) -> bool {
    items(&reason["clauses"]).iter().any(|it| it == clause)
}

pub async fn hold(driver: &Driver) -> Outcome<Vec<Fault>> {
    let (world, mut rows, mut faults) = (&driver.world, Vec::new(), Vec::new());
    for list in ["overdue", "missing_data", "waiting_longest"] {
        rows.extend(driver.server.list(Officer, &format!("/overdue-children?list={list}")).await?);
    }
    for (child, case) in world.separate_cases() {
        let Some(care) = world.truth(child) else { continue };
        let own = rows.iter().filter(|row| row["caseId"] == driver.records.cases[&child]);
        let reasons: Vec<&Value> = own
            .flat_map(|row| items(&row["furtherReasons"]).iter().chain([&row["reason"]]))
            .collect();
        for reason in &reasons {
            let code = text(&reason["code"]);
            if blames_for_no_copy(reason) {
                faults.push(Symptom::BlamedForNoCopy.of(child, code, &reason["message"]));
            }
            if let Some((due_on, cause)) = day(&reason["dueOn"]).zip(cause_of(reason, &care))
                && due_on < cause
            {
                let detail = format!("due on {due_on}, and caused on {cause}");
                faults.push(Symptom::DueBeforeCause.of(child, code, detail));
            }
        }
        if let Some((since, clause)) =
            care.long_term_since.zip(driver.server.council.long_term_clause)
            && case.work.booked_for.is_none()
            && !reasons.iter().any(|it| has_clause(it, clause))
        {
            faults.push(Symptom::PanelPassedOver.of(
                child,
                clause,
                format!("long-term since {since}"),
            ));
        }
        faults.extend(check_booking(driver, child, &care).await?);
    }
    Ok(faults)
}

/// The day of the event without which a row would not exist, if the truth knows it.
fn cause_of(reason: &Value, care: &InCare) -> Option<NaiveDate> {
    match text(&reason["code"]) {
        "long_in_proceedings" => care.interim_order_on,
        _ if items(&reason["clauses"]).iter().any(|it| text(it).starts_with("ENG-PROCEEDINGS")) => {
            care.interim_order_on
        }
        "long_without_permanent_home" if text(&reason["message"]).starts_with("Lost") => {
            care.lost_home_on
        }
        "repeated_moves" => Some(care.with_carers_since),
        _ if reason["basis"] == "policy" && reason["list"] == "overdue" => Some(care.since),
        _ => None,
    }
}

/// A booking of a match with the child's foster carers is flagged after a breakdown, and not before a move.
async fn check_booking(driver: &Driver, child: Child, care: &InCare) -> Outcome<Option<Fault>> {
    let world = &driver.world;
    let request = driver.request_of(child).filter(|it| {
        it.panel.is_match() && !it.is_about_next_carers && world.stored.agenda.contains(&child)
    });
    let Some(request) = request else { return Ok(None) };
    let view = driver.server.get(Officer, &format!("/bookings/{}", request.id)).send().await?;
    let Some(booked_on) = day(&view["booking"]["bookedOn"]) else {
        return Err(Symptom::Failed.of(child, "booking", "it has no day"));
    };
    let is_flagged = items(&view["findings"]).iter().any(|it| it["code"] == "booked_carers_left");
    let life = &world.stored.cases[&child].life;
    // Later steps can have answered the question.
    let is_new =
        driver.before.stored.cases.get(&child).is_some_and(|it| it.life.turns != life.turns);
    let has_left = life.turns.split_last().is_some_and(|((_, turn), earlier)| {
        let was_with_them = |it: InCare| it.is_fostered && it.with_carers_since < booked_on;
        *turn == Turn::Breakdown
            && care.with_carers_since > booked_on
            && truth::in_care(earlier).is_some_and(was_with_them)
    });
    let is_wrong = match is_flagged {
        true => care.with_carers_since < booked_on,
        false => is_new && has_left && view["booking"]["status"] == "listed",
    };
    Ok(is_wrong.then(|| Symptom::PanelPassedOver.of(child, "booked_carers_left", is_flagged)))
}
