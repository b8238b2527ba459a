//! Stateless questions to a council's rules: nothing is stored and no case is needed. Permission: `policy.read`.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_core::{Answer, Capability, ClauseId, Request};
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::Problem;
use permanence_http::{Json, Path, Reply, Routes, fixed_fields};
use serde_json::{Map, Value};

use super::service;
use crate::clauses::routes::ClausePath;

pub fn configure(routes: &mut Routes) {
    routes
        .add(evaluate_clause)
        .add(evaluate_sittings)
        .add(evaluate_quorum)
        .add(evaluate_booking)
        .add(evaluate_paperwork)
        .add(evaluate_decision)
        .add(evaluate_follow_up)
        .add(evaluate_urgent_decision)
        .add(evaluate_checkpoints)
        .add(evaluate_exceptions)
        .add(evaluate_routing)
        .add(evaluate_tracking)
        .add(evaluate_plan)
        .add(evaluate_reports);
}

/// Facts to evaluate, and the date of the evaluation.
#[dto(input)]
#[schema(example = json!({"asOf": "2026-03-02", "facts": {"becameLookedAfterOn": "2025-09-01"}}))]
pub struct EvaluationRequest {
    /// Date as of which the rules are evaluated; defaults to today.
    #[schema(example = "2026-03-02")]
    pub as_of: Option<NaiveDate>,
    /// Edition of the policy; defaults to the edition in force on `asOf`.
    #[rule(len(1, 80))]
    #[schema(example = json!(null))]
    pub edition: Option<String>,
    /// Facts, by the names of the council's fact dictionary (`listFacts`). `getClause` lists those that a clause reads.
    ///
    /// An absent fact is unknown; null means that there is known to be none.
    /// A period has the fields `from` and `to`; `to` defaults to `asOf` and can be at most 40 years (14,610 days) after `from`.
    #[schema(value_type = Object)]
    pub facts: Map<String, Value>,
}

impl From<EvaluationRequest> for Request {
    fn from(request: EvaluationRequest) -> Self {
        Self { as_of: request.as_of, edition: request.edition, facts: request.facts }
    }
}

async fn evaluate(
    who: &Authz<scope::PolicyRead>,
    capability: Capability,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    let council = service::council(&who.services().councils, who.council())?;
    let today = who.services().today();
    let mut answer = service::evaluate(council, capability, &body.0.into(), today).await?;
    for outcome in &mut answer.outcomes {
        fixed_fields::mark(&mut outcome.schema);
    }
    Ok(Json(answer))
}

/// Evaluate a clause
///
/// Returns only the results and findings of this clause.
/// Returns 409 if the clause computes nothing (its kind is `data` or `text`).
/// Returns 422 with a pointer for a fact that is not in the council's dictionary, has the wrong type or is not in its code list.
#[op(post "/v1/councils/{council}/clauses/{clauseId}/evaluations", tag = "Policy", also(409))]
async fn evaluate_clause(
    who: Authz<scope::PolicyRead>,
    path: Path<ClausePath>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    let council = service::council(&who.services().councils, who.council())?;
    let clause = ClauseId::new(path.0.clause_id).map_err(|_| Problem::not_found())?;
    let today = who.services().today();
    Ok(Json(service::evaluate_clause(council, &clause, &body.0.into(), today).await?))
}

/// Evaluate sittings
///
/// Returns the sittings between two dates, with their sessions, chairs, slots and deadlines.
#[op(
    post "/v1/councils/{council}/evaluations/sittings",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {"from": "2026-03-01", "to": "2026-05-31"}})
)]
async fn evaluate_sittings(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::Sittings, body).await
}

/// Evaluate the quorum
///
/// Returns whether the attendance meets the quorum, who can chair the meeting and who is missing.
#[op(
    post "/v1/councils/{council}/evaluations/quorum",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {
        "requestType": "special_guardianship_support", "attended": ["service_manager", "team_manager", "social_worker"]
    }})
)]
async fn evaluate_quorum(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::Quorum, body).await
}

/// Evaluate a booking
///
/// Returns whether the request can be booked on the sitting, who must attend and whether legal advice is needed.
#[op(
    post "/v1/councils/{council}/evaluations/booking",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {
        "requestType": "special_guardianship_support", "panelDate": "2026-03-12", "requestedBy": "social_worker"
    }})
)]
async fn evaluate_booking(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::Booking, body).await
}

/// Evaluate papers
///
/// Returns the papers that the request needs, their due dates, the consequence of late papers and who can override it.
#[op(
    post "/v1/councils/{council}/evaluations/paperwork",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {
        "requestType": "special_guardianship_support", "panelDate": "2026-03-12",
        "documents": [{"document": "sgo_support_plan", "receivedOn": "2026-03-02"}]
    }})
)]
async fn evaluate_paperwork(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::Paperwork, body).await
}

/// Evaluate a decision
///
/// Returns whether the policy accepts a decision on these facts. `outcomes` lists the outcomes that it allows for the type of
/// request, each with who decides and what must be recorded; `results.outcomes` has their codes.
#[op(
    post "/v1/councils/{council}/evaluations/decision",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {
        "requestType": "special_guardianship_support", "outcome": "deferred", "decidedBy": "service_manager"
    }})
)]
async fn evaluate_decision(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::Decision, body).await
}

/// Evaluate the tasks after a decision
///
/// Returns the actions with their responsible roles and due dates, the letters, records and minutes, and who receives what.
#[op(
    post "/v1/councils/{council}/evaluations/follow-up",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {
        "requestType": "special_guardianship_support", "outcome": "approved", "panelDate": "2026-02-26"
    }})
)]
async fn evaluate_follow_up(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::FollowUp, body).await
}

/// Evaluate an urgent decision
///
/// Returns whether the decision can be made outside a panel meeting, by whom, on what grounds, and when the panel must consider it.
#[op(
    post "/v1/councils/{council}/evaluations/urgent-decision",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {
        "requestType": "special_guardianship_support", "decidedBy": "service_manager", "decidedOn": "2026-02-27"
    }})
)]
async fn evaluate_urgent_decision(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::UrgentDecision, body).await
}

/// Evaluate due dates
///
/// Returns every date that follows from the facts of a case (reviews, plans, assessments, meetings), with its status on `asOf`.
#[op(
    post "/v1/councils/{council}/evaluations/checkpoints",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {
        "becameLookedAfterOn": "2025-09-01", "secondStatutoryReviewOn": "2026-01-20", "permanencePlanOn": "2026-01-12"
    }})
)]
async fn evaluate_checkpoints(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::Checkpoints, body).await
}

/// Evaluate findings
///
/// Returns every finding on the facts of a case on `asOf`: the clause, the start and end of the time limit, and the facts that
/// are missing.
///
/// If your data ends before `asOf`, send its last day as the fact `recordsKnownTo`, or as `factsKnownTo` for single facts.
/// Otherwise the policy's clauses treat a step that you did not send as not done. You cannot send a derived fact: send the
/// facts that `missing` names.
#[op(
    post "/v1/councils/{council}/evaluations/exceptions",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {
        "becameLookedAfterOn": "2025-09-01", "secondStatutoryReviewOn": "2026-01-20", "permanencePlanOn": null
    }})
)]
async fn evaluate_exceptions(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::Exceptions, body).await
}

/// Evaluate routing
///
/// Returns the panel or meeting that must or can consider the request, the order of the steps, and who can request, lead or sign.
/// A topic that the policy does not cover is listed under `silent`, and restricts nothing.
#[op(
    post "/v1/councils/{council}/evaluations/routing",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {
        "requestType": "special_guardianship_support", "option": "special_guardianship", "permanencePlanOn": "2026-01-12",
        "proceedingsIssuedOn": "2025-10-06"
    }})
)]
async fn evaluate_routing(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::Routing, body).await
}

/// Evaluate trackers
///
/// Returns the tracker sections that the case belongs to, who leads each, which transfer is due and which reports a section still
/// needs.
#[op(
    post "/v1/councils/{council}/evaluations/tracking",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {
        "inPreProceedings": true, "placementOrderOn": null, "lastFeedbackOn": "2025-12-01"
    }})
)]
async fn evaluate_tracking(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::Tracking, body).await
}

/// Evaluate a plan
///
/// Returns whether a plan, review record or form is complete and complies with the policy: options, orders, forms and their
/// required content.
/// Lists every missing entry. A plan is never refused because the policy does not cover it.
#[op(
    post "/v1/councils/{council}/evaluations/plan",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {
        "option": "special_guardianship", "permanencePlanOn": "2026-01-12",
        "secondStatutoryReviewOn": "2026-01-20", "viewsRecorded": true
    }})
)]
async fn evaluate_plan(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::PlanCheck, body).await
}

/// Evaluate reports
///
/// Returns the reports that are due for these facts, with their periods, required content, signatories and recipients.
/// `listReports` returns all reports defined by the policy.
#[op(
    post "/v1/councils/{council}/evaluations/reports",
    tag = "Policy",
    example({"asOf": "2026-03-02", "facts": {"from": "2026-02-01", "to": "2026-02-28"}})
)]
async fn evaluate_reports(
    who: Authz<scope::PolicyRead>,
    body: Json<EvaluationRequest>,
) -> Reply<Json<Answer>> {
    evaluate(&who, Capability::Reports, body).await
}
