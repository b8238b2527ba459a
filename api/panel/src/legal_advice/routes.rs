//! Legal advice on bookings. Permissions: `legal.write` to record it. The council's policy says who may read it; if it is
//! silent, that needs `minutes.privileged.read`.

use std::sync::Arc;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, Right, Scope, scope};
use permanence_http::problem::{FieldError, Problem, ProblemCode, RequestPart};
use permanence_http::values::{code, optional_code, texts};
use permanence_http::{
    About, Created, Idempotency, Json, Listing, Page, Path, Query, Reply, Routes,
};
use permanence_store::ids::CaseId;
use uuid::Uuid;

use super::record::{LegalAdvice, LegalAdviceDetails};
use super::service;
use super::service::NewAdvice;
use crate::bookings::routes::BookingPath;
use crate::bookings::views::BookingView;
use crate::offers::bookings::checks_of_stored;
use crate::posts::views::{OnBehalfView, privilege};

pub fn configure(routes: &mut Routes) {
    routes.add(list_legal_advice).add(record_legal_advice);
}

/// Page of a list of legal advice.
#[dto(query, paged)]
pub struct ListLegalAdvice {}

/// New legal advice on a booking.
#[dto(input)]
pub struct LegalAdviceRecord {
    /// Role that gives the advice. Default: `local_authority_lawyer`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "local_authority_lawyer")]
    pub given_by: Option<String>,
    /// Date of the advice, not in the future. Default: today.
    #[schema(example = "2026-02-24")]
    pub given_on: Option<NaiveDate>,
    /// How the advice was given, a code of the list `legal_advice`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "advice_at_meeting")]
    pub kind: Option<String>,
    /// Reason for remote advice.
    #[rule(len(1, 2000))]
    #[schema(example = "A hearing at the same hour.")]
    pub exceptional_reason: Option<String>,
    /// Date on which the lawyer confirmed the advice.
    pub confirmed_on: Option<NaiveDate>,
    /// Text of the advice. It is legally privileged: only `listLegalAdvice` returns it, and it is not in any history.
    #[rule(len(1, 20000))]
    #[schema(example = "The order can be discharged.")]
    pub advice: Option<String>,
    /// Whether it is also recorded for the siblings who are heard with the child and whom the caller sees. The texts of a
    /// restricted case are not copied. Default: false.
    #[schema(example = false)]
    pub for_siblings: Option<bool>,
}

/// Legal advice, with its privileged text.
#[dto(from(advice: &LegalAdvice, clauses: &[String]))]
pub struct LegalAdviceView {
    /// Unique id.
    pub id: Uuid,
    /// Id of the booking.
    pub booking_id: Option<Uuid>,
    /// Id of the case.
    pub case_id: Uuid,
    /// Role that gave the advice.
    #[rule(len(1, 80))]
    #[schema(example = "local_authority_lawyer")]
    pub given_by: String,
    /// Date of the advice.
    #[schema(example = "2026-02-24")]
    pub given_on: NaiveDate,
    /// How the advice was given.
    #[rule(len(1, 80))]
    #[schema(example = "advice_at_meeting")]
    #[value(advice.details.kind.as_ref().map(ToString::to_string))]
    pub kind: Option<String>,
    /// Reason for remote advice.
    #[rule(len(1, 2000))]
    #[schema(example = "A hearing at the same hour.")]
    #[value(advice.details.exceptional_reason.clone())]
    pub exceptional_reason: Option<String>,
    /// Date on which the lawyer confirmed the advice.
    #[value(advice.details.confirmed_on)]
    pub confirmed_on: Option<NaiveDate>,
    /// Text of the advice; null if it was not recorded.
    #[rule(len(1, 20000))]
    #[schema(example = "The order can be discharged.")]
    pub advice: Option<String>,
    /// The post that gave the advice, if a user who does not hold it recorded it.
    #[rule(items(0, 1))]
    #[schema(example = json!([]))]
    #[value(OnBehalfView::all(&advice.details.on_behalf))]
    pub on_behalf: Vec<OnBehalfView>,
    /// Clauses under which the caller may read it; empty if the policy is silent and their permission applies.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-RECORD-03"]))]
    #[value(clauses.to_vec())]
    pub clauses: Vec<String>,
    /// Time of recording.
    pub created_at: DateTime<Utc>,
}

/// List legal advice
///
/// Returns the legal advice on a booking, oldest first. The text is legally privileged: `getBooking` does not return it
/// and `panel.read` alone does not grant access. The council's policy says which posts may read it, for the cases that the
/// caller may read. If the policy is silent, it needs the permission `minutes.privileged.read`. Others get a 403.
#[op(get "/v1/councils/{council}/bookings/{bookingId}/legal-advice", tag = "Panel")]
async fn list_legal_advice(
    who: Authz<scope::PanelRead>,
    path: Path<BookingPath>,
    query: Query<ListLegalAdvice>,
    listing: Listing,
) -> Reply<About<Page<LegalAdviceView>>> {
    let after = listing.after(&query.0)?;
    let (context, id) = (who.context()?, path.booking_id.into());
    let (case_id, found, next) = service::list(&context, id, after, query.limit).await?;
    let clauses = check_privilege(&who, case_id).await?;
    let view = |one: &LegalAdvice| LegalAdviceView::new(one, &clauses);
    // The read is audited even if the list is empty, because that is information about the child too.
    Ok(About::cases([case_id], listing.page(found.iter().map(view), next)?))
}

/// Refuses a caller who may not read the privileged text of a case. Returns the clauses that allow it.
pub(crate) async fn check_privilege<S: Scope>(
    who: &Authz<S>,
    case_id: CaseId,
) -> Reply<Vec<String>> {
    let (context, privilege) = (who.context()?, privilege(who).await?);
    let clauses = texts(&privilege.clauses);
    let scope = privilege.scope.unwrap_or_default();
    if service::is_readable(&context, &scope, case_id).await? {
        return Ok(clauses);
    }
    if !context.caller.rights.has(Right::PrivilegedRead) {
        return Err(forbidden(&clauses));
    }
    service::record_attempt(&context, scope, case_id).await?;
    Err(Problem::not_found())
}

fn forbidden(clauses: &[String]) -> Problem {
    if clauses.is_empty() {
        return Problem::new(ProblemCode::Forbidden, Right::PrivilegedRead.refusal());
    }
    let detail = "The council's policy does not let any of your posts read this advice.";
    let fault = FieldError::at(RequestPart::Path, "/bookingId", "privileged", detail);
    Problem::new(ProblemCode::Forbidden, detail).with([fault.citing(clauses.iter().cloned())])
}

/// Record legal advice
///
/// Records legal advice on a booking, or the lawyer's view that none is required. Returns the booking with the policy's
/// updated assessment, but not the text of the advice, which is legally privileged; use `listLegalAdvice` to read it.
#[op(post "/v1/councils/{council}/bookings/{bookingId}/legal-advice", tag = "Panel", also(409, 503))]
async fn record_legal_advice(
    who: Authz<scope::LegalAdvice>,
    path: Path<BookingPath>,
    key: Idempotency,
    body: Json<LegalAdviceRecord>,
) -> Reply<Created<BookingView>> {
    let context = who.context()?;
    let new = NewAdvice {
        given_by: code("/givenBy", body.given_by.as_deref().unwrap_or("local_authority_lawyer"))?,
        given_on: body.given_on,
        details: LegalAdviceDetails {
            kind: optional_code("/kind", body.kind.as_ref())?,
            exceptional_reason: body.exceptional_reason.clone(),
            confirmed_on: body.confirmed_on,
            on_behalf: None,
        },
        advice: body.advice.clone(),
    };
    let record = async |once| {
        service::record(
            &context,
            path.booking_id.into(),
            new,
            body.for_siblings == Some(true),
            once,
        )
        .await
    };
    let checks = checks_of_stored(&context, path.booking_id.into()).await?;
    BookingView::created_by(&context, &key, Arc::new(checks.into()), record).await
}
