//! Steps to permanence in the formats of national data sets. Permission: `cases.read`, within the caller's scope.

use actix_web::body::BoxBody;
use actix_web::http::header::{HeaderName, HeaderValue};
use actix_web::{HttpRequest, HttpResponse, Responder};
use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::openapi::{Answers, Sketch, set};
use permanence_http::{About, Json, Reply, Routes, Spreadsheet};
use permanence_pages::{Cell, csv};
use serde_json::{Value, json};

use super::steps::{Steps, list};

pub fn configure(routes: &mut Routes) {
    routes.add(export_permanence_rows).add(export_adoptions);
}

/// The columns of the table `ssd_permanence`.
const COLUMNS: [&str; 23] = [
    "perm_table_id",
    "perm_person_id",
    "perm_cla_id",
    "perm_adm_decision_date",
    "perm_part_of_sibling_group",
    "perm_siblings_placed_together",
    "perm_siblings_placed_apart",
    "perm_ffa_cp_decision_date",
    "perm_placement_order_date",
    "perm_matched_date",
    "perm_adopter_sex",
    "perm_adopter_legal_status",
    "perm_number_of_adopters",
    "perm_placed_for_adoption_date",
    "perm_adopted_by_carer_flag",
    "perm_placed_foster_carer_date",
    "perm_placed_ffa_cp_date",
    "perm_placement_provider_urn",
    "perm_decision_reversed_date",
    "perm_decision_reversed_reason",
    "perm_permanence_order_date",
    "perm_permanence_order_type",
    "perm_adoption_worker_id",
];

/// The reference of the child: the national data sets accept letters and digits only.
fn child_id(steps: &Steps) -> String {
    steps.reference.chars().filter(char::is_ascii_alphanumeric).collect()
}

fn row(steps: &Steps) -> Vec<Cell> {
    let date = |day: Option<NaiveDate>| day.map(|day| Cell::Value(day.to_string()));
    let cell = |column: &&str| match *column {
        "perm_table_id" => {
            let day = steps.decided_on.map_or_else(|| "0".to_owned(), |day| day.to_string());
            Some(Cell::from(format!("{}-{day}", child_id(steps)).as_str()))
        }
        "perm_person_id" => Some(Cell::from(child_id(steps).as_str())),
        "perm_adm_decision_date" => date(steps.decided_on),
        "perm_placement_order_date" => date(steps.placement_order_on),
        "perm_matched_date" => date(steps.matched_on),
        "perm_placed_for_adoption_date" => date(steps.placed_on),
        "perm_decision_reversed_date" => date(steps.reversed.as_ref().map(|(day, _)| *day)),
        "perm_decision_reversed_reason" => {
            steps.reversed.as_ref().and_then(|(_, reason)| reason.as_deref().map(Cell::from))
        }
        "perm_permanence_order_date" => date(steps.order.map(|(day, _)| day)),
        "perm_permanence_order_type" => steps.order.map(|(_, name)| Cell::from(name)),
        _ => None,
    };
    COLUMNS.iter().map(|column| cell(column).unwrap_or(Cell::Empty)).collect()
}

/// Children with their steps to adoption, in the format of the department's API for children's social care.
#[dto]
pub struct AdoptionExport {
    /// One object for each child, with the members `la_child_id` and `social_care_episodes`.
    #[rule(items(0, 100000))]
    #[schema(
        value_type = Vec<Object>,
        example = json!([{
            "la_child_id": "CH20417",
            "social_care_episodes": [{ "adoption": { "initial_decision_date": "2026-03-02", "purge": false } }]
        }])
    )]
    pub children: Vec<Value>,
    /// False if children may be missing, because the caller's scope is not the whole council or some cases are hidden.
    pub complete: bool,
}

/// A table that says whether it covers all cases of the council.
struct Rows {
    table: Spreadsheet,
    complete: bool,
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
    const PRODUCES: &'static [&'static str] = Spreadsheet::PRODUCES;

    fn describe(sketch: &mut Sketch) {
        Spreadsheet::describe(sketch);
        sketch.answer_header(200, "Export-Complete");
    }
}

/// The adoption object of a child. A reversed decision removes what was sent before.
fn adoption(steps: &Steps) -> Value {
    let mut adoption = json!({ "purge": steps.reversed.is_some() });
    if steps.reversed.is_none() {
        for (name, day) in [
            ("initial_decision_date", steps.decided_on),
            ("matched_date", steps.matched_on),
            ("placed_date", steps.placed_on),
        ] {
            if let Some(day) = day {
                set(&mut adoption, name, json!(day));
            }
        }
    }
    json!({ "la_child_id": child_id(steps), "social_care_episodes": [{ "adoption": adoption }] })
}

/// Export permanence rows
///
/// Returns the rows of the table `ssd_permanence` of the Standard Safeguarding Dataset for all cases within the caller's scope: the
/// decision that a child should be placed for adoption, and the steps after it. Columns that this system does not hold are empty.
/// The header `Export-Complete` is `false` if children may be missing.
#[op(get "/v1/councils/{council}/exports/ssd-permanence", tag = "Integration")]
async fn export_permanence_rows(who: Authz<scope::CasesRead>) -> Reply<About<Rows>> {
    let steps = list(&who.context()?).await?;
    Ok(About::cases(
        steps.iter().filter_map(|one| one.case_id),
        Rows {
            table: Spreadsheet::new("ssd_permanence", csv(&COLUMNS, steps.iter().map(row))),
            complete: who.caller().scope.is_whole_council(),
        },
    ))
}

/// Export adoptions
///
/// Returns the steps to adoption of all cases within the caller's scope as the objects that the department's API for children's social
/// care accepts. After a reversed decision the object asks that API to remove the earlier one.
#[op(get "/v1/councils/{council}/exports/csc-adoptions", tag = "Integration")]
async fn export_adoptions(who: Authz<scope::CasesRead>) -> Reply<About<Json<AdoptionExport>>> {
    let steps = list(&who.context()?).await?;
    // A child's latest decision counts.
    let is_last = |index: usize, one: &Steps| {
        steps.get(index + 1).is_none_or(|next| next.reference != one.reference)
    };
    let is_adoption = |one: &Steps| {
        one.reversed.is_some()
            || [one.decided_on, one.matched_on, one.placed_on].iter().any(Option::is_some)
    };
    let last = steps.iter().enumerate().filter(|(index, one)| is_last(*index, one));
    let children = last.map(|(_, one)| one).filter(|one| is_adoption(one)).map(adoption);
    Ok(About::cases(
        steps.iter().filter_map(|one| one.case_id),
        Json(AdoptionExport {
            children: children.collect(),
            complete: who.caller().scope.is_whole_council(),
        }),
    ))
}
