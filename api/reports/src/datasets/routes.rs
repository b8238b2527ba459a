//! Steps to permanence in the formats of national data sets. Permission: `cases.read`, within the caller's scope.

use actix_web::body::BoxBody;
use actix_web::http::header::{HeaderName, HeaderValue};
use actix_web::{HttpRequest, HttpResponse, Responder};
use permanence_api_macros::{dto, op};
use permanence_cases::protections::causes::open_for_export;
use permanence_http::auth::{Authz, scope};
use permanence_http::openapi::{Answers, Sketch};
use permanence_http::{About, Heading, Json, Reply, Routes, Spreadsheet, wants_fixed_columns};
use permanence_pages::{Cell, csv};
use permanence_service::CouncilContext;
use serde_json::Value;
use uuid::Uuid;

use super::steps::{PermanenceSteps, list, list_with_withdrawn};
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
    /// Says that the export leaves out cases which are hidden from the caller; null if it leaves out none.
    #[rule(len(1, 500))]
    #[schema(example = json!(null))]
    pub warning: Option<String>,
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
    fn of(steps: &PermanenceSteps, cause: UnsentCause) -> Option<Self> {
        let (reference, remedy) = (steps.reference.clone(), cause.remedy().to_owned());
        Some(Self { case_id: steps.case_id?.into(), reference, cause, remedy })
    }
}

const LACKS_CASES: &str = "Incomplete: this export leaves out the cases that are restricted or outside your scope. Report those children in another way, or ask the head of service for access.";
const LACKS_REFERENCES: &str = "Incomplete: this table leaves out the children whose reference it cannot hold. exportAdoptions names them.";

/// A table that says whether it covers all cases of the council.
struct Rows {
    rows: Vec<Vec<Cell>>,
    warning: Option<&'static str>,
}

impl Heading for Rows {
    const COLUMNS: &'static [&'static str] = &permanence::COLUMNS;
}

impl Responder for Rows {
    type Body = BoxBody;

    fn respond_to(self, request: &HttpRequest) -> HttpResponse {
        let (name, complete) = match self.warning {
            None => ("ssd_permanence", "true"),
            Some(_) => ("ssd_permanence_incomplete", "false"),
        };
        // The warning is an extra heading, so that it shows even without rows and cannot be loaded as a child.
        let warning = self.warning.filter(|_| !wants_fixed_columns(request));
        let headings: Vec<&str> = Self::COLUMNS.iter().copied().chain(warning).collect();
        let rows = self.rows.into_iter().map(|mut row| {
            row.extend(warning.map(|_| Cell::Empty));
            row
        });
        let mut response = Spreadsheet::new(name, csv(&headings, rows)).respond_to(request);
        let complete = HeaderValue::from_static(complete);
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
/// `perm_person_id` is the reference of the case, unchanged. The role `integration_client` also gets the children whose case only
/// the server's seal restricts.
///
/// If children may be missing, the header `Export-Complete` is `false`, the file's name ends in `_incomplete`, and the heading of a
/// further, empty column says why. `Accept: text/csv; columns=fixed` leaves that column out. `unsent` of `exportAdoptions` names
/// the children whose reference the table cannot hold.
///
/// Each decision on adoption has one row, even if it was reversed. A date is empty if the step was taken on an unknown day
/// before the first episode on record.
#[op(get "/v1/councils/{council}/exports/ssd-permanence", tag = "Integration")]
async fn export_permanence_rows(who: Authz<scope::CasesRead>) -> Reply<About<Rows>> {
    let context = for_export(who).await?;
    let steps = list(&context).await?;
    let rows = steps.iter().filter(|one| permanence::accepts(one)).map(permanence::row).collect();
    let lacks_references = !steps.iter().all(permanence::accepts);
    let warning = lacks_cases(&context).or(lacks_references.then_some(LACKS_REFERENCES));
    Ok(About::cases(steps.iter().filter_map(|one| one.case_id), Rows { rows, warning }))
}

async fn for_export(who: Authz<scope::CasesRead>) -> Reply<CouncilContext> {
    let who = who.without_sealed_cases();
    let mut context = who.context()?;
    open_for_export(who.services(), who.principal(), &mut context.caller).await?;
    Ok(context)
}

fn lacks_cases(context: &CouncilContext) -> Option<&'static str> {
    (!context.caller.scope.is_whole_council()).then_some(LACKS_CASES)
}

/// Export adoptions
///
/// Returns the steps to adoption of all cases within the caller's scope as the objects that the department's API for children's social
/// care accepts. After a decision was reversed, withdrawn or deleted, the object has `purge`, which asks that API to remove it.
/// The role `integration_client` also gets the children whose case only the server's seal restricts.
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
    let context = for_export(who).await?;
    let steps = list_with_withdrawn(&context).await?;
    let (mut children, mut unsent) = (Vec::new(), Vec::new());
    for (child, object) in adoptions::children(&steps) {
        match object {
            Ok(object) => children.push(object),
            Err(causes) => {
                unsent.extend(causes.into_iter().filter_map(|it| UnsentChild::of(child, it)));
            }
        }
    }
    let warning = lacks_cases(&context).map(str::to_owned);
    let complete = warning.is_none() && unsent.is_empty();
    let mut no_row: Vec<&PermanenceSteps> =
        steps.iter().filter(|one| !one.is_withdrawn && !permanence::accepts(one)).collect();
    no_row.dedup_by_key(|one| one.case_id);
    let cause = UnsentCause::ReferenceInvalid;
    unsent.extend(no_row.into_iter().filter_map(|one| UnsentChild::of(one, cause)));
    let batches = children.chunks(adoptions::BATCH_SIZE);
    let batches = batches.map(|batch| AdoptionBatch { children: batch.to_vec() }).collect();
    Ok(About::cases(
        steps.iter().filter_map(|one| one.case_id),
        Json(AdoptionExport { children, complete, batches, unsent, warning }),
    ))
}
