//! Comparisons of two policies on the same facts or on the caseload.
//!
//! Permission: `policy.read`; for the caseload also `exceptions.read`, within the caller's scope.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_core::Capability;
use permanence_http::app::State;
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::{Problem, ProblemCode};
use permanence_http::{About, Json, Listing, Query, Reply, Routes};
use permanence_policy::evaluations::service as evaluations;
use permanence_service::ServiceError;
use permanence_store::ids::CaseId;
use serde_json::{Map, Value};
use sha2::{Digest as _, Sha256};

use super::service;
use super::service::{PolicyPair, Side};
use super::views::PolicyComparison;

pub fn configure(routes: &mut Routes) {
    routes.add(compare_councils);
}

/// Paging of a caseload comparison; a page covers `limit` cases.
#[dto(query, paged)]
pub struct ComparisonPage {}

/// The two policies to compare, and the facts or the caseload to evaluate.
#[dto(input)]
pub struct ComparisonRequest {
    /// The day that the questions are about; today where it is absent.
    #[schema(example = "2026-03-02")]
    pub as_of: Option<NaiveDate>,
    /// Edition of this council's policy; defaults to the edition in force on `asOf`.
    #[rule(len(1, 80))]
    #[schema(example = json!(null))]
    pub edition: Option<String>,
    /// The other policy.
    #[rule(nested)]
    pub against: ComparisonAgainst,
    /// Capabilities to evaluate under both policies; defaults to `exceptions` and `checkpoints`, which are the only ones allowed
    /// for a caseload.
    #[rule(items(0, 13))]
    #[serde(default)]
    #[schema(example = json!(["exceptions"]))]
    pub capabilities: Vec<Capability>,
    /// Facts, by the names of the fact dictionaries; omit them to compare the caseload.
    #[schema(value_type = Option<Object>, example = json!({"becameLookedAfterOn": "2025-09-01"}))]
    pub facts: Option<Map<String, Value>>,
    /// Set to true to compare the open cases of this council instead of facts. Requires the permission `exceptions.read`.
    #[schema(example = false)]
    pub caseload: Option<bool>,
}

/// The other policy of a comparison.
#[dto(input)]
pub struct ComparisonAgainst {
    /// Code of another council on this server; defaults to this council.
    #[rule(len(1, 80))]
    #[schema(example = json!(null))]
    pub council: Option<String>,
    /// Edition of that council's policy, or of the draft; defaults to the edition in force on `asOf`.
    #[rule(len(1, 80))]
    #[schema(example = json!(null))]
    pub edition: Option<String>,
    /// A draft of this council's rulebook, as `permanence rulebook build` writes it. It is not stored. Requires `caseload: true`.
    /// At most 100,000 values, 64 levels and 100 editions, each with at most 2,000 clauses, 1,000 rules and periods of 20,000
    /// working days in all.
    #[schema(value_type = Option<Object>, example = json!(null))]
    pub draft: Option<Map<String, Value>>,
}

/// Compare two policies
///
/// Evaluates the same facts, or every open case in the caller's scope, under two policies: those of this and another council, or
/// two editions of one policy.
/// Lists the findings that are added, removed, dated differently or changed, with the clauses on each side.
/// Another council's rules are public; its cases are never read.
/// A fact that only one policy knows is ignored by the other and listed in the response; a fact that neither knows returns 422.
/// A caseload is compared page by page (`cursor`, `limit`) and requires the permission `exceptions.read`; without it the response
/// is 403.
///
/// To try a changed rulebook, send the file from `permanence rulebook build` as `against.draft`, with `caseload: true`. The field
/// `draft` of the response then shows what it would do to the weekly list: the children who join or leave it, moved dates,
/// missing facts, and clauses that apply to no child. It has no pages. A draft can read any record of a child, so it covers only
/// the cases for which the caller also has `cases.read`, `panel.read` and `forms.read`, and a read of each is recorded. A draft
/// that is faulty, too large or too slow returns 422.
///
/// A draft that is larger than `server.body_limit` returns 413. `draft_too_large` means that the draft has over 100,000 values,
/// 64 levels or 100 editions, or that one edition has over 2,000 clauses, 1,000 rules, or periods that add up to over 20,000
/// working days. `draft_too_slow` means that it took over 10 seconds, plus 5 milliseconds for each child. All drafts share one
/// processor.
#[op(
    post "/v1/councils/{council}/comparisons",
    tag = "Policy",
    example({"asOf": "2026-03-02", "against": {}, "capabilities": ["exceptions"], "facts": {
        "becameLookedAfterOn": "2025-09-01"
    }})
)]
async fn compare_councils(
    who: Authz<scope::PolicyRead>,
    query: Query<ComparisonPage>,
    listing: Listing,
    body: Json<ComparisonRequest>,
    state: State,
) -> Reply<About<Json<PolicyComparison>>> {
    if let Some(draft) = body.draft()? {
        if query.cursor.is_some() {
            return Err(Problem::new(ProblemCode::BadCursor, "A draft is compared without pages."));
        }
        let context = who.also::<scope::ExceptionsRead>(&state).await?.context()?;
        let scopes = vec![
            who.also::<scope::CasesRead>(&state).await?.caller().scope,
            who.also::<scope::PanelRead>(&state).await?.caller().scope,
            who.also::<scope::FormsRead>(&state).await?.caller().scope,
        ];
        let as_of = body.as_of.unwrap_or_else(|| state.clock.today());
        let active = Side::new(&context.council, body.edition.as_deref(), as_of, "/edition")?;
        let two = PolicyPair::of_draft(active, as_of);
        let (draft, edition) = (Value::Object(draft.clone()), body.against.edition.as_deref());
        let compared = service::draft(&context, scopes, &two, draft, edition).await?;
        // The counts of a draft's conditions also say something about the children who are not named.
        let cases = compared.changes.cases.clone();
        return Ok(About::cases(cases, Json(PolicyComparison::of_draft(&two, compared))));
    }
    let own = evaluations::council(&state.councils, who.council())?;
    let two = body.two(&state, own)?;
    let Some(facts) = body.facts()? else {
        let caller = who.also::<scope::ExceptionsRead>(&state).await?.caller();
        let search = fingerprint(&body.0, &two);
        let after = match listing.after::<(String, CaseId)>(&query.0)? {
            Some((of, after)) if of == search => Some(after),
            Some(_) => {
                let detail =
                    "This cursor belongs to a different comparison. Start again without a cursor.";
                return Err(Problem::new(ProblemCode::BadCursor, detail));
            }
            None => None,
        };
        let compared = service::cases(&state.services, &caller, &two, after, query.limit).await?;
        let next = compared.next.map(|next| (search, next));
        let next_cursor = listing.page(std::iter::empty::<()>(), next)?.next_cursor;
        let cases: Vec<CaseId> = compared.differing.iter().map(|case| case.case_id).collect();
        let comparison = PolicyComparison::of_caseload(&two, compared, next_cursor);
        return Ok(About::cases(cases, Json(comparison)));
    };
    let compared = service::facts(&two, facts).await?;
    Ok(About::no_case(Json(PolicyComparison::of_facts(&two, compared))))
}

impl ComparisonRequest {
    fn two(
        &self,
        state: &State,
        own: &Arc<permanence_host::plugins::Council>,
    ) -> Result<PolicyPair, ServiceError> {
        let as_of = self.as_of.unwrap_or_else(|| state.clock.today());
        let other = match self.against.council.as_deref() {
            None => own,
            Some(code) => state.councils.get(code).ok_or_else(|| {
                let message = "No council with this code is loaded.";
                ServiceError::invalid("/against/council", "unknown_council", message)
            })?,
        };
        let usual = [Capability::Exceptions, Capability::Checkpoints];
        let mut capabilities = self.capabilities.clone();
        if capabilities.is_empty() {
            capabilities = usual.to_vec();
        } else if self.facts.is_none() && !capabilities.iter().all(|it| usual.contains(it)) {
            let message = "A caseload can only be compared on `exceptions` and `checkpoints`.";
            return Err(ServiceError::invalid("/capabilities", "not_of_a_caseload", message));
        }
        Ok(PolicyPair {
            own: Side::new(own, self.edition.as_deref(), as_of, "/edition")?,
            other: Side::new(other, self.against.edition.as_deref(), as_of, "/against/edition")?,
            as_of,
            capabilities,
        })
    }

    /// The draft to compare, if the other members allow one.
    fn draft(&self) -> Result<Option<&Map<String, Value>>, ServiceError> {
        let Some(draft) = &self.against.draft else { return Ok(None) };
        let others = [
            ("/against/council", self.against.council.is_some()),
            ("/capabilities", !self.capabilities.is_empty()),
            ("/facts", self.facts.is_some()),
            ("/caseload", self.caseload != Some(true)),
        ];
        let message =
            "Send a draft with caseload: true, and without facts, capabilities or another council.";
        match others.into_iter().find(|(_, is_wrong)| *is_wrong) {
            Some((pointer, _)) => Err(ServiceError::invalid(pointer, "not_with_draft", message)),
            None => Ok(Some(draft)),
        }
    }

    /// The facts to compare; `None` for a caseload comparison.
    fn facts(&self) -> Result<Option<&Map<String, Value>>, ServiceError> {
        match (&self.facts, self.caseload.unwrap_or(false)) {
            (Some(facts), false) => Ok(Some(facts)),
            (None, true) => Ok(None),
            (None, false) => Err(ServiceError::invalid(
                "/facts",
                "missing_member",
                "Send either facts or caseload: true.",
            )),
            (Some(_), true) => Err(ServiceError::invalid(
                "/caseload",
                "one_of_two",
                "Send either facts or caseload: true, not both.",
            )),
        }
    }
}

/// Identifies a caseload comparison, so that a cursor is only valid for its own comparison.
fn fingerprint(body: &ComparisonRequest, two: &PolicyPair) -> String {
    let mut hash = Sha256::new();
    for part in [
        two.as_of.to_string(),
        two.own.edition.clone(),
        body.against.council.clone().unwrap_or_default(),
        two.other.edition.clone(),
        format!("{:?}", two.capabilities),
    ] {
        hash.update(part);
        hash.update([0xFF]);
    }
    hex::encode(hash.finalize().split_at(12).0)
}
