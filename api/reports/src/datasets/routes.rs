//! Steps to permanence in the formats of national data sets. Permission: `cases.read`, within the caller's scope.

use actix_web::body::BoxBody;
use actix_web::http::header::{HeaderName, HeaderValue};
use actix_web::{HttpRequest, HttpResponse, Responder};
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::openapi::{Answers, Sketch};
use permanence_http::{About, Heading, Json, Reply, Routes, Spreadsheet};
use serde_json::Value;
use uuid::Uuid;

use super::steps::{Steps, list, with_withdrawn};
use super::unsent::UnsentCause;
use super::{adoptions, permanence};

pub fn configure(routes: &mut Routes) {
    routes.add(export_permanence_rows).add(export_adoptions);
}

/// Children with their steps to adoption, in the format of the department's API for children's social care.
#[dto]
pub struct AdoptionExport {
    /// One object for each child who can be sent, with the fields `la_child_id` and `social_care_episodes`.
    #[rule(items(0, 100000))]
    #[schema(
        value_type = Vec<Object>,
        example = json!([{
            "la_child_id": "CH20417",
            "social_care_episodes": [{
                "social_care_episode_id": "R-5120",
                "adoption": { "initial_decision_date": "2026-03-02", "purge": false }
            }]
        }])
    )]
    pub children: Vec<Value>,
    /// False if children may be missing: some cannot be sent, the caller's scope is not the whole council, or some cases are hidden.
    pub complete: bool,
    /// The same children, divided into the requests that the department accepts.
    #[rule(items(0, 1000))]
    pub batches: Vec<AdoptionBatch>,
    /// The children who are missing from this export or from `exportPermanenceRows`, with one entry for each cause.
    #[rule(items(0, 100000))]
    pub unsent: Vec<UnsentChild>,
}

/// One request to the department.
#[dto]
pub struct AdoptionBatch {
    /// The body of the request.
    #[rule(items(1, 100))]
    #[schema(
        value_type = Vec<Object>,
        example = json!([{
            "la_child_id": "CH20417",
            "social_care_episodes": [{
                "social_care_episode_id": "R-5120",
                "adoption": { "initial_decision_date": "2026-03-02", "purge": false }
            }]
        }])
    )]
    pub children: Vec<Value>,
}

/// A child who cannot be sent.
#[dto]
pub struct UnsentChild {
    /// Id of the case.
    pub case_id: Uuid,
    /// The council's reference.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20418")]
    pub reference: String,
    /// Why the child cannot be sent.
    pub cause: UnsentCause,
    /// What to do about it.
    #[rule(len(1, 500))]
    #[schema(example = "Give the case one external id of the system `la_child_id`.")]
    pub remedy: String,
}

impl UnsentChild {
    fn of(steps: &Steps, cause: UnsentCause) -> Option<Self> {
        let (reference, remedy) = (steps.reference.clone(), cause.remedy().to_owned());
        Some(Self { case_id: steps.case_id?.into(), reference, cause, remedy })
    }
}

/// A table that says whether it covers all cases of the council.
struct Rows {
    table: Spreadsheet<Self>,
    complete: bool,
}

impl Heading for Rows {
    const COLUMNS: &'static [&'static str] = &permanence::COLUMNS;
}

impl Responder for Rows {
    type Body = BoxBody;

    fn respond_to(self, request: &HttpRequest) -> HttpResponse {
        let mut response = self.table.respond_to(request);
        let complete = HeaderValue::from_static(if self.complete { "true" } else { "false" });
        response.headers_mut().insert(HeaderName::from_static("export-complete"), complete);
        response
    }
}

impl permanence_http::Restrict for Rows {}

impl Answers for Rows {
    const PRODUCES: &'static [&'static str] = Spreadsheet::<Self>::PRODUCES;

    fn describe(sketch: &mut Sketch) {
        Spreadsheet::<Self>::describe(sketch);
        sketch.answer_header(200, "Export-Complete");
    }
}

/// Export permanence rows
///
/// Returns the rows of the table `ssd_permanence` of the Standard Safeguarding Dataset for all cases within the caller's scope: the
/// decision that a child should be placed for adoption, and the steps after it. Columns that this system does not hold are empty.
/// `perm_person_id` is the reference of the case, unchanged. The header `Export-Complete` is `false` if children may be missing;
/// `unsent` of `exportAdoptions` names those whose reference the table cannot hold.
///
/// Each decision on adoption has one row, even if it was reversed. A date is empty if the step was taken on an unknown day
/// before the first episode on record.
#[op(get "/v1/councils/{council}/exports/ssd-permanence", tag = "Integration")]
async fn export_permanence_rows(who: Authz<scope::CasesRead>) -> Reply<About<Rows>> {
    let who = who.without_sealed_cases();
    let steps = list(&who.context()?).await?;
    let rows = steps.iter().filter(|one| permanence::accepts(one)).map(permanence::row);
    let table = Spreadsheet::of("ssd_permanence", rows);
    let complete = who.caller().scope.is_whole_council() && steps.iter().all(permanence::accepts);
    Ok(About::cases(steps.iter().filter_map(|one| one.case_id), Rows { table, complete }))
}

/// Export adoptions
///
/// Returns the steps to adoption of all cases within the caller's scope as the objects that the department's API for children's social
/// care accepts. After a decision was reversed, withdrawn or deleted, the object has `purge`, which asks that API to remove it.
///
/// `la_child_id` is the reference of the case. `social_care_episode_id` is `details.referral` of the care events, which an SSD
/// extract or a payload fills. To supply either id yourself, call `putExternalCase` with the id's name as the system, and the
/// case's `reference` in the body: `PUT external/social_care_episode_id/cases/R-5120`. Your id then takes its place, applies to
/// the latest decision, and is kept by imports.
///
/// Each batch has up to 100 children. The server never invents or shortens an id, and SSDA903 returns lack the id of the
/// referral. A child without valid ids is in `unsent`, with the cause and the remedy.
#[op(get "/v1/councils/{council}/exports/csc-adoptions", tag = "Integration")]
async fn export_adoptions(who: Authz<scope::CasesRead>) -> Reply<About<Json<AdoptionExport>>> {
    let who = who.without_sealed_cases();
    let steps = with_withdrawn(&who.context()?).await?;
    let (mut children, mut unsent) = (Vec::new(), Vec::new());
    for (child, object) in adoptions::children(&steps) {
        match object {
            Ok(object) => children.push(object),
            Err(causes) => {
                unsent.extend(causes.into_iter().filter_map(|it| UnsentChild::of(child, it)));
            }
        }
    }
    let complete = who.caller().scope.is_whole_council() && unsent.is_empty();
    let mut no_row: Vec<&Steps> =
        steps.iter().filter(|one| !one.is_withdrawn && !permanence::accepts(one)).collect();
    no_row.dedup_by_key(|one| one.case_id);
    let cause = UnsentCause::ReferenceInvalid;
    unsent.extend(no_row.into_iter().filter_map(|one| UnsentChild::of(one, cause)));
    let batches = children.chunks(adoptions::BATCH_SIZE);
    let batches = batches.map(|batch| AdoptionBatch { children: batch.to_vec() }).collect();
    Ok(About::cases(
        steps.iter().filter_map(|one| one.case_id),
        Json(AdoptionExport { children, complete, batches, unsent }),
    ))
}
