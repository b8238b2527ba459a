//! The forms that a council's policy defines. Permission: `policy.read`.

use permanence_api_macros::{dto, op};
use permanence_core::rejection::with_choices;
use permanence_core::rulebook;
use permanence_core::rulebook::{Form, Policy};
use permanence_http::auth::{Authz, scope};
use permanence_http::filters::InEdition;
use permanence_http::filters::edition;
use permanence_http::problem::Problem;
use permanence_http::problem::ProblemCode;
use permanence_http::values::form_schema;
use permanence_http::{ETag, Listing, Page, Path, Query, Reply, Routes, Tagged};
use serde_json::Value;

pub fn configure(routes: &mut Routes) {
    routes.add(list_forms).add(get_form);
}

/// Path of a form.
#[dto(path)]
pub struct FormPath {
    /// Form code, as returned by `listForms`.
    #[rule(len(1, 80))]
    #[schema(example = "agency_report")]
    pub form: String,
}

/// Filters for forms.
#[dto(query, paged)]
pub struct ListForms {
    /// Edition id; defaults to the edition in force today.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub edition: Option<String>,
    /// Only forms on this subject.
    pub about: Option<FormAbout>,
}

/// Subject of a form.
#[dto(code)]
pub enum FormAbout {
    /// A child's case.
    Case,
    /// The council or its panel as a whole.
    Council,
}

/// Summary of a form.
#[dto(from(form: &Form))]
pub struct FormSummary {
    /// Code.
    #[rule(len(1, 80))]
    #[schema(example = "agency_report")]
    pub code: String,
    /// Display name.
    #[rule(len(1, 500))]
    #[schema(example = "Report of the fostering agency")]
    pub title: String,
    /// Subject of the form.
    pub about: FormAbout,
    /// Clauses that require it.
    #[rule(items(0, 200))]
    #[schema(example = json!(["ANY-FORM-01"]))]
    pub clauses: Vec<String>,
}

/// A form.
#[dto(from(form: &Form, policy: &Policy))]
pub struct FormView {
    /// Code.
    #[rule(len(1, 80))]
    #[schema(example = "agency_report")]
    pub code: String,
    /// Display name.
    #[rule(len(1, 500))]
    #[schema(example = "Report of the fostering agency")]
    pub title: String,
    /// Subject of the form. Submit a `case` form on the case, and a `council` form on the council.
    pub about: FormAbout,
    /// Clauses that require it.
    #[rule(items(0, 200))]
    #[schema(example = json!(["ANY-FORM-01"]))]
    pub clauses: Vec<String>,
    /// The edition that contains it.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    #[value(policy.rulebook.edition.id.clone())]
    pub edition: String,
    /// JSON Schema (2020-12) of the `content` of a submission.
    #[schema(value_type = Object, example = json!({
        "type": "object",
        "additionalProperties": false,
        "required": ["childName"],
        "properties": { "childName": { "type": "string", "maxLength": 200 } }
    }))]
    #[value(form_schema(&form.schema))]
    pub schema: Value,
}

/// List forms
///
/// Returns every form that the council's policy defines, sorted by code. `getForm` returns the fields of a form.
#[op(get "/v1/councils/{council}/forms", tag = "Forms")]
async fn list_forms(
    who: Authz<scope::PolicyRead>,
    query: Query<ListForms>,
    listing: Listing,
) -> Reply<Page<FormSummary>> {
    let after: Option<String> = listing.after(&query.0)?;
    let council = &who.context()?.council;
    let policy = edition(council, query.edition.as_deref(), who.services().today())?;
    let mut forms: Vec<FormSummary> = policy
        .rulebook
        .forms
        .iter()
        .map(FormSummary::from)
        .filter(|form| query.about.is_none_or(|about| about == form.about))
        .filter(|form| after.as_ref().is_none_or(|after| form.code > *after))
        .collect();
    forms.sort_by(|one, other| one.code.cmp(&other.code));
    listing.keyed(forms, query.limit, |form| form.code.clone())
}

/// Get a form
///
/// Returns the title, the clauses that require the form and the JSON Schema that submissions are validated against.
#[op(get "/v1/councils/{council}/forms/{form}", tag = "Forms")]
async fn get_form(
    who: Authz<scope::PolicyRead>,
    path: Path<FormPath>,
    query: Query<InEdition>,
) -> Reply<Tagged<FormView>> {
    let council = &who.context()?.council;
    let policy = edition(council, query.edition.as_deref(), who.services().today())?;
    let forms = &policy.rulebook.forms;
    let form = forms.iter().find(|form| form.code == *path.form).ok_or_else(|| {
        let codes = forms.iter().map(|it| &it.code);
        Problem::new(
            ProblemCode::NotFound,
            with_choices("The policy has no form with this code.", codes),
        )
    })?;
    let etag = ETag::named(&format!("{}-{}", council.plugin().digest, policy.rulebook.edition.id));
    Ok(Tagged::with_tag(FormView::new(form, policy), etag))
}

impl From<rulebook::About> for FormAbout {
    fn from(about: rulebook::About) -> Self {
        match about {
            rulebook::About::Case => Self::Case,
            rulebook::About::Council => Self::Council,
        }
    }
}
