//! Facts of a case by name, for information that the statutory return does not contain. Permissions: `cases.read` and
//! `cases.write`, within the caller's scope.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::{dto, op};
use permanence_cases::if_unusual::IfUnusual;
use permanence_cases::routes::CasePath;
use permanence_cases::setting_facts::{NewFact, put_fact, withdraw_fact};
use permanence_cases::views_warnings::RecordWarning;
use permanence_cases::warnings;
use permanence_core::FactName;
use permanence_core::contract::fact::{BECAME_LOOKED_AFTER_ON, LOOKED_AFTER};
use permanence_core::facts::Dictionary;
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::outcome::admits;
use permanence_http::problem::Problem;
use permanence_http::problem::ProblemCode;
use permanence_http::values::Reason;
use permanence_http::{
    ETag, IfMatch, Json, Listing, MaybeMatch, NoContent, Operations, Page, Path, Query, Reply,
    Routes, Tagged,
};
use permanence_service::{Caller, ServiceError, Services};
use serde_json::Value;
use uuid::Uuid;

use super::known::{KnownFact, OtherValue};
use super::{days, known};

pub fn configure(routes: &mut Routes) {
    routes.add(list_case_facts).add(get_case_fact).add(put_case_fact).add(withdraw_case_fact);
}

/// Path of a fact.
#[dto(path)]
pub struct CaseFactPath {
    /// Id of the case.
    pub case_id: Uuid,
    /// Name of the fact, as in policy questions.
    #[rule(len(1, 80))]
    #[schema(example = "finalCourtDate")]
    pub fact: String,
}

/// Page of a list of facts.
#[dto(query, paged)]
pub struct ListCaseFacts {}

/// Value of a fact.
#[dto(input)]
pub struct CaseFactPut {
    /// Value, in the format used by policy questions; null means "known to be none".
    #[schema(value_type = Value, example = "2026-03-02")]
    pub value: Value,
    /// First day on which the value applies; before it the value is ignored. Absent: the value applies to every day.
    pub dated_on: Option<NaiveDate>,
    /// Source of the information. Default: `api`.
    #[rule(len(1, 50))]
    #[schema(example = "case system")]
    pub source: Option<String>,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "From the court's order.")]
    pub note: Option<String>,
    /// Whether to refuse the request if it would have warnings, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

/// A fact of a case.
#[dto(from(fact: &KnownFact))]
pub struct CaseFactView {
    /// Name of the fact, as in policy questions.
    #[rule(len(1, 80))]
    #[schema(example = "finalCourtDate")]
    #[value(fact.name.camel())]
    pub name: String,
    /// Value.
    #[schema(value_type = Value, example = "2026-03-02")]
    pub value: Value,
    /// First day on which the value applies.
    pub dated_on: Option<NaiveDate>,
    /// Source of the information.
    #[rule(len(1, 50))]
    #[schema(example = "case system")]
    pub source: String,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "From the court's order.")]
    pub note: Option<String>,
    /// Time of recording.
    pub recorded_at: DateTime<Utc>,
    /// Date for which the source reports the value; null for a fact that was set by name.
    pub known_on: Option<NaiveDate>,
    /// Values of the other sources for this fact.
    #[rule(items(0, 10))]
    pub others: Vec<OtherValueView>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["putCaseFact"]))]
    #[value(operations(fact))]
    pub operations: Operations,
    /// Whether the rules read this value. It is false only in the answer to `putCaseFact`, if the value was stored but belongs
    /// to a time in care, a plan or a placement that has ended, or a later record replaces it.
    #[value(true)]
    pub applies: bool,
    /// In the response to `putCaseFact`: why the value does not count or is unusual; and for `lookedAfter` or
    /// `becameLookedAfterOn`, the contradictions in the child's records. Otherwise null.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    #[value(None)]
    pub warnings: Option<Vec<RecordWarning>>,
    /// Version, to send as `If-Match` when changing the fact.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(fact.version).into())]
    pub etag: String,
}

/// A value of the fact in another source; it does not apply.
#[dto(from(other: &OtherValue))]
pub struct OtherValueView {
    /// Source: `api` for care events recorded through this API, `form`, `panel`, or the kind of import.
    #[rule(len(1, 50))]
    #[schema(example = "ssda903")]
    pub source: String,
    /// Value.
    #[schema(value_type = Value, example = "2026-02-27")]
    pub value: Value,
    /// Date for which the source reports the value.
    pub known_on: NaiveDate,
}

fn operations(fact: &KnownFact) -> Operations {
    Operations::of([
        ("putCaseFact", Right::CasesWrite, true),
        ("withdrawCaseFact", Right::CasesWrite, fact.known_on.is_none()),
    ])
}

/// List a case's facts
///
/// Returns every fact that the rules use about the child, sorted by name: facts set on the case, and those that follow
/// from care events, imports, forms, bookings and decisions. Each has the value that applies with its source, and the
/// values of the other sources.
///
/// Only facts about the present time in care, plan and placement count. If sources disagree about the plan, the latest plan wins.
/// If they disagree about another fact, the first of these wins:
///
/// 1. A value that was set with `putCaseFact`.
/// 2. Care events entered through the API, unless an import has a later time in care.
/// 3. The source with the latest date. For the same date, the order is `ssda903`, `ssd`, `csc_api`, `annex_a`, a form, the
/// panel's records.
///
/// The council's own table of facts comes before returns and Annex A lists, but after the care events, forms and decisions that
/// users enter. Facts that belong together, such as a placement's type and first day, come from one source. Other sources only
/// fill its gaps.
#[op(get "/v1/councils/{council}/cases/{caseId}/facts", tag = "Care history")]
async fn list_case_facts(
    who: Authz<scope::CasesRead>,
    path: Path<CasePath>,
    query: Query<ListCaseFacts>,
    listing: Listing,
) -> Reply<Page<CaseFactView>> {
    let after = listing.after(&query.0)?;
    let case_id = path.case_id.into();
    let (facts, next) =
        known::list_facts(who.services(), &who.caller(), case_id, after, query.limit).await?;
    listing.page(facts.iter().map(CaseFactView::from), next)
}

/// Get a fact of a case
///
/// Returns the value that applies, with its version as `ETag`. Earlier values are in the case history.
#[op(get "/v1/councils/{council}/cases/{caseId}/facts/{fact}", tag = "Care history")]
async fn get_case_fact(
    who: Authz<scope::CasesRead>,
    path: Path<CaseFactPath>,
) -> Reply<Tagged<CaseFactView>> {
    let caller = who.caller();
    let (name, _) = named(who.services(), &caller, &path.fact)?;
    let fact = known::get_fact(who.services(), &caller, path.case_id.into(), &name).await?;
    Ok(Tagged::new(CaseFactView::from(&fact), fact.version))
}

/// Set a fact on a case
///
/// Sets a value that overrides those of other sources. It applies until the end of the time in care, plan or placement to which
/// the fact belongs. But if you set null, false or the fact `option`, a later record replaces your value. `listFacts` has the
/// available facts and their types. To change a fact that already has a value, send its `ETag` as `If-Match`.
///
/// To say that there is none, or that a step has not happened, send `null`, or `[]` for a fact with several values. For a legal
/// approval or assessment, a date before the child's birth means the same.
///
/// A day in the future is refused for a fact about what has happened. So is a court's extension to a day before the proceedings,
/// or over two years away.
///
/// A fact that is a date belongs to the time in care, plan or placement that contains that date. For any other fact, its
/// `datedOn` decides, or else the day on which it was entered. Only one value is kept for each fact, so do not enter an earlier
/// placement's value over the present one. A list of conditions, such as `longTermFosteringConditions`, has no date: set it
/// again for a later placement.
///
/// If a day does not count, because it belongs to an earlier placement or plan, or is too early for its deadline, it is
/// stored, and `warnings` says why.
///
/// If a clause needs a value that is not in the council's code lists, the weekly list shows the child under missing data with
/// `fact_not_accepted`.
///
/// A rulebook can define its own fact with `per`, such as a meeting for each placement. Its date can be up to four weeks before a
/// new plan, placement or legal status, and still count for the new one, unless it is before a breakdown. If nothing from before
/// a move may count, give the fact `type: boolean` in the rulebook.
#[op(put "/v1/councils/{council}/cases/{caseId}/facts/{fact}", tag = "Care history", also(409))]
async fn put_case_fact(
    who: Authz<scope::CasesWrite>,
    path: Path<CaseFactPath>,
    version: MaybeMatch,
    body: Json<CaseFactPut>,
) -> Reply<Tagged<CaseFactView>> {
    let ask = IfUnusual::sent(body.refuse_if_unusual);
    let caller = who.caller();
    let (name, dictionary) = named(who.services(), &caller, &path.fact)?;
    let CaseFactPut { value, dated_on, source, note, .. } = body.0;
    let new = NewFact { value, dated_on, source, note };
    let admits = version.0.map(admits);
    let case_id = path.case_id.into();
    let draft = new.clone().fact(case_id, name.clone(), who.services().now());
    let unusual = Box::pin(days::check(&who.context()?, &draft)).await?;
    ask.check(&unusual)?;
    let fact = put_fact(who.services(), &caller, case_id, name, admits, new, &dictionary).await?;
    let view = match known::get_fact(who.services(), &caller, case_id, &fact.name).await {
        Ok(known) if known.known_on.is_none() => CaseFactView::from(&known),
        Ok(_) | Err(ServiceError::NotFound) => CaseFactView {
            applies: false,
            ..CaseFactView::from(&known::of_person(&fact, &[], &caller.access.seal))
        },
        Err(other) => return Err(other.into()),
    };
    let doubts = match [LOOKED_AFTER, BECAME_LOOKED_AFTER_ON].contains(&fact.name.as_str()) {
        true => warnings::of_case(&who.context()?, case_id).await,
        false => None,
    };
    let warnings = RecordWarning::joined(RecordWarning::list(doubts), unusual);
    Ok(Tagged::new(CaseFactView { warnings, ..view }, fact.version))
}

/// Withdraw a fact of a case
///
/// For a fact that was set by mistake. Values from care events, imports, forms, bookings and decisions apply again, if there
/// are any. The history keeps the fact with the reason.
#[op(post "/v1/councils/{council}/cases/{caseId}/facts/{fact}/withdrawal", tag = "Care history", also(409))]
async fn withdraw_case_fact(
    who: Authz<scope::CasesWrite>,
    path: Path<CaseFactPath>,
    version: IfMatch,
    body: Json<Reason>,
) -> Reply<NoContent> {
    let caller = who.caller();
    let (name, _) = named(who.services(), &caller, &path.fact)?;
    let (case_id, admits) = (path.case_id.into(), admits(version));
    let reason = body.0.reason;
    withdraw_fact(who.services(), &caller, case_id, name, admits, reason).await?;
    Ok(NoContent)
}

/// Looks up a fact by name in the council's current dictionary.
fn named(
    services: &Services,
    caller: &Caller,
    wire: &str,
) -> Result<(FactName, Dictionary), Problem> {
    let council = services.council(caller)?;
    let policy = council.policy().on(services.today()).ok_or(ServiceError::NotFound)?;
    let dictionary = policy.dictionary();
    let (name, _) = dictionary.by_wire_name(wire).ok_or_else(|| {
        let closest = dictionary.closest(wire).map(|it| format!(" Did you mean `{}`?", it.camel()));
        let detail = "The council has no fact with this name. `listFacts` has the names.";
        Problem::new(ProblemCode::NotFound, detail.to_owned() + &closest.unwrap_or_default())
    })?;
    Ok((name.clone(), dictionary.clone()))
}
