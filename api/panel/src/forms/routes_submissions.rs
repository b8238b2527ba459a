//! Submitted forms. Permissions: `forms.read` and `forms.write`, within the caller's scope.

use permanence_api_macros::{dto, op};
use permanence_cases::if_unusual::IfUnusual;
use permanence_cases::routes::CasePath;
use permanence_cases::service::get as get_case;
use permanence_http::auth::{Authz, scope};
use permanence_http::clearing::Members;
use permanence_http::filters::Filters;
use permanence_http::outcome::{admits, once};
use permanence_http::values::code;
use permanence_http::{
    Changes, Clearable, Created, Idempotency, IfMatch, Json, Listing, Page, Patch, Path, Query,
    Reply, Routes, Tagged,
};
use serde_json::{Map, Value};
use uuid::Uuid;

use super::record::FormFilter;
use super::service;
use super::service::{CheckedForm, FormChange, NewForm};
use super::views::{FormSubmissionDetail, FormSubmissionView};

pub fn configure(routes: &mut Routes) {
    routes
        .add(list_form_submissions)
        .add(submit_form)
        .add(list_council_form_submissions)
        .add(submit_council_form)
        .add(get_form_submission)
        .add(update_form_submission);
}

/// Path of a submitted form.
#[dto(path)]
pub struct FormSubmissionPath {
    /// Id.
    pub submission_id: Uuid,
}

/// Filters for submitted forms.
#[dto(query, paged)]
pub struct ListFormSubmissions {
    /// Only forms with these codes. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["agency_report"]))]
    pub form: Vec<String>,
    /// Only forms of this booking.
    pub booking_id: Option<Uuid>,
}

/// Filters for submitted forms about the council.
#[dto(query, paged)]
pub struct ListCouncilFormSubmissions {
    /// Only forms with these codes. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["panel_report"]))]
    pub form: Vec<String>,
}

/// A form about a case.
#[dto(input)]
#[schema(example = json!({"form": "agency_report", "content": {"childName": "Wren Finch", "seenOn": "2026-02-24"}}))]
pub struct FormSubmit {
    /// Form code, as returned by `listForms`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "agency_report")]
    pub form: String,
    /// The related booking.
    #[schema(example = json!(null))]
    pub booking_id: Option<Uuid>,
    /// Content of the form, validated against its schema (see `getForm`).
    #[schema(value_type = Object)]
    pub content: Map<String, Value>,
    /// Whether to refuse the request if it would have warnings, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

/// A form about the council.
#[dto(input)]
#[schema(example = json!({"form": "panel_report", "content": {"summary": "Twelve plans were heard."}}))]
pub struct CouncilFormSubmit {
    /// Form code, as returned by `listForms`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "panel_report")]
    pub form: String,
    /// Content of the form, validated against its schema (see `getForm`).
    #[schema(value_type = Object)]
    pub content: Map<String, Value>,
}

/// Changes to a submitted form.
#[dto(input)]
#[schema(example = json!({"content": {"childName": "Wren A. Finch", "seenOn": null}, "why": "The name was spelt wrong."}))]
pub struct FormSubmissionUpdate {
    /// Changes to the content: absent fields are kept, null fields are cleared.
    #[schema(value_type = Option<Object>, required = false)]
    pub content: Option<Map<String, Value>>,
    /// The related booking.
    #[schema(example = json!(null))]
    pub booking_id: Patch<Uuid>,
    /// Reason for the change, for the history.
    #[rule(len(1, 2000))]
    #[schema(example = "The name was spelt wrong.")]
    pub why: Option<String>,
    /// Names of the fields to clear, such as `bookingId` or `content/seenOn`.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub clear: Option<Vec<String>>,
    /// Whether to refuse the request if it would have warnings, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

impl Clearable for FormSubmissionUpdate {
    const MEMBERS: Members =
        Members { clearable: &["/bookingId"], open: &["/content/*"], ..Members::NONE };
}

/// List the submitted forms of a case
///
/// Returns every form submitted about the case, oldest first.
#[op(get "/v1/councils/{council}/cases/{caseId}/form-submissions", tag = "Forms")]
async fn list_form_submissions(
    who: Authz<scope::FormsRead>,
    path: Path<CasePath>,
    query: Query<ListFormSubmissions>,
    listing: Listing,
) -> Reply<Page<FormSubmissionView>> {
    let after = listing.after(&query.0)?;
    let context = who.context()?;
    let mut named = Filters::of_records(&context.council);
    let filter = FormFilter {
        forms: named.forms("form", &query.form),
        booking_id: query.booking_id.map(Into::into),
    };
    named.check()?;
    let case = Some(path.case_id.into());
    let (found, next) = service::list(&context, case, filter, after, query.limit).await?;
    listing.page(found.iter().map(FormSubmissionView::from), next)
}

/// Submit a form about a case
///
/// The content is validated against the form's schema. Each error returns 422 with a pointer below `/content`. Further
/// requirements of the policy do not reject the form: `check` lists what is missing, with the clause that requires it. If one
/// person submits the same content twice in a row on one day, the rules count it as one form, until both copies have been
/// changed.
///
/// A form belongs to the time in care, plan or placement on the day of its meeting, or else on the day on which it was
/// submitted.
#[op(post "/v1/councils/{council}/cases/{caseId}/form-submissions", tag = "Forms", also(409, 503))]
async fn submit_form(
    who: Authz<scope::FormsWrite>,
    path: Path<CasePath>,
    key: Idempotency,
    body: Json<FormSubmit>,
) -> Reply<Created<FormSubmissionDetail>> {
    let ask = IfUnusual::sent(body.refuse_if_unusual);
    let new = NewForm {
        form: code("/form", &body.form)?,
        case_id: Some(path.case_id.into()),
        booking_id: body.booking_id.map(Into::into),
        content: body.0.content,
    };
    submit(&who, new, ask, &key).await
}

/// List submitted forms about the council
///
/// Returns the forms submitted about the council or its panel as a whole, oldest first.
/// Callers whose scope does not include all cases see only the forms that they submitted.
#[op(get "/v1/councils/{council}/form-submissions", tag = "Forms")]
async fn list_council_form_submissions(
    who: Authz<scope::FormsRead>,
    query: Query<ListCouncilFormSubmissions>,
    listing: Listing,
) -> Reply<Page<FormSubmissionView>> {
    let after = listing.after(&query.0)?;
    let context = who.context()?;
    let mut named = Filters::of_records(&context.council);
    let filter = FormFilter { forms: named.forms("form", &query.form), booking_id: None };
    named.check()?;
    let (found, next) = service::list(&context, None, filter, after, query.limit).await?;
    listing.complete(who.sees_all()).page(found.iter().map(FormSubmissionView::from), next)
}

/// Submit a form about the council
///
/// For forms about the council or its panel as a whole. Otherwise like `submitForm`.
#[op(post "/v1/councils/{council}/form-submissions", tag = "Forms", also(409, 503))]
async fn submit_council_form(
    who: Authz<scope::FormsWrite>,
    key: Idempotency,
    body: Json<CouncilFormSubmit>,
) -> Reply<Created<FormSubmissionDetail>> {
    let new = NewForm {
        form: code("/form", &body.form)?,
        case_id: None,
        booking_id: None,
        content: body.0.content,
    };
    submit(&who, new, IfUnusual::Warn, &key).await
}

/// Get a submitted form
///
/// Returns the content of the form, and the result of the policy check on the day of the last change.
///
/// The check treats an empty field as unknown, even if the case has a value for that fact.
#[op(get "/v1/councils/{council}/form-submissions/{submissionId}", tag = "Forms", also(503))]
async fn get_form_submission(
    who: Authz<scope::FormsRead>,
    path: Path<FormSubmissionPath>,
) -> Reply<Tagged<FormSubmissionDetail>> {
    let context = who.context()?;
    let checked = service::get(&context, path.submission_id.into()).await?;
    let mut view = tagged(&checked);
    // Another role than the one that reads it may have to cover the child.
    if let Some(id) = checked.submission.case_id
        && who.principal().roles.len() > 1
    {
        let case = get_case(&context.services, &context.caller, id).await?;
        view.body.submission.operations = view.body.submission.operations.on(Some(&case));
    }
    Ok(view)
}

/// Update a submitted form
///
/// The body is a merge patch, which also applies within `content`. A changed answer removes the earlier signatures of posts that
/// you do not hold.
/// The changed form is validated against the schema of the edition in force today, and that edition assesses it from then on.
#[op(patch "/v1/councils/{council}/form-submissions/{submissionId}", tag = "Forms", also(409, 503))]
async fn update_form_submission(
    who: Authz<scope::FormsWrite>,
    path: Path<FormSubmissionPath>,
    version: IfMatch,
    body: Changes<FormSubmissionUpdate>,
) -> Reply<Tagged<FormSubmissionDetail>> {
    let ask = IfUnusual::sent(body.0.refuse_if_unusual);
    let (context, id) = (who.context()?, path.submission_id.into());
    let body = body.0;
    let change = FormChange {
        content: body.content.unwrap_or_default(),
        booking_id: body.booking_id.into_change().map(|id| id.map(Into::into)),
        why: body.why,
    };
    let checked = service::update(&context, id, admits(version), change, ask).await?;
    Ok(tagged(&checked))
}

async fn submit(
    who: &Authz<scope::FormsWrite>,
    new: NewForm,
    ask: IfUnusual,
    key: &Idempotency,
) -> Reply<Created<FormSubmissionDetail>> {
    let context = who.context()?;
    let council = context.caller.council.clone();
    let answer = move |checked: &CheckedForm| {
        let id = checked.submission.id;
        let location = format!("/v1/councils/{council}/form-submissions/{id}");
        let version = checked.submission.version;
        Ok(Created::new(checked.into(), location, version))
    };
    let (once, created) = once(key, &context.caller, answer);
    created(service::submit(&context, new, ask, once).await?)
}

fn tagged(checked: &CheckedForm) -> Tagged<FormSubmissionDetail> {
    Tagged::computed(checked.into(), checked.submission.version)
}
