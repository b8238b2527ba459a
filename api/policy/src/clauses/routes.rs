//! The clauses of a council's policy. Permission: `policy.read`.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_core::coverage::{By, Link};
use permanence_core::rulebook::{Clause, Policy};
use permanence_core::{Capability, ClauseId, Request, coverage, rulebook};
use permanence_http::auth::{Authz, scope};
use permanence_http::filters::edition;
use permanence_http::problem::Problem;
use permanence_http::{ETag, Listing, Page, Path, Query, Reply, Routes, Tagged};
use serde_json::{Map, Value};

use crate::councils::routes::council_at;
use crate::evaluations::service as evaluations;

pub fn configure(routes: &mut Routes) {
    routes.add(list_clauses).add(get_clause);
}

/// Path of a clause.
#[dto(path)]
pub struct ClausePath {
    /// Clause id, as returned by `listClauses`.
    #[rule(len(1, 80))]
    #[schema(example = "ANY-EXCEPTION-01")]
    pub clause_id: String,
}

/// Selects the version and the edition of a clause.
#[dto(query)]
pub struct GetClause {
    /// Edition id; defaults to the edition in force today.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub edition: Option<String>,
    /// SHA-256 of the rules, such as the `pluginDigest` of a decision; defaults to the rules in use.
    #[rule(len(64, 64))]
    #[schema(example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08")]
    pub sha256: Option<String>,
}

/// Filters for clauses.
#[dto(query, paged)]
pub struct ListClauses {
    /// Edition id; defaults to the edition in force today.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub edition: Option<String>,
    /// Only clauses of these kinds. Repeat the parameter for several.
    #[rule(items(0, 3))]
    pub kind: Vec<ClauseKind>,
    /// Only clauses on this topic.
    #[rule(len(1, 80))]
    #[schema(example = "exception")]
    pub topic: Option<String>,
    /// Only clauses of this capability.
    pub capability: Option<Capability>,
}

/// How the server implements a clause.
#[dto(code)]
pub enum ClauseKind {
    /// Computed, enforced or flagged by a rule.
    Rule,
    /// Recorded as data and returned.
    Data,
    /// Shown as guidance.
    Text,
}

/// A clause of a policy.
#[dto(from(clause: &Clause))]
pub struct ClauseView {
    /// Id, which never changes.
    #[rule(len(1, 80))]
    #[schema(example = "ANY-EXCEPTION-01")]
    pub id: String,
    /// Location in the policy document.
    #[rule(len(0, 500))]
    #[schema(example = "Section 4")]
    pub at: String,
    /// Topic.
    #[rule(len(1, 80))]
    #[schema(example = "exception")]
    pub topic: String,
    /// How the server implements it.
    pub kind: ClauseKind,
    /// The rule, paraphrased.
    #[rule(len(1, 8000))]
    #[schema(example = "A child without a plan after four months is reported.")]
    pub says: String,
    /// How the server interprets an unclear point; null if nothing is unclear.
    #[rule(len(1, 8000))]
    #[schema(example = "Months are calendar months.")]
    pub reading: Option<String>,
    /// The capability that evaluates it.
    #[value(clause.capability())]
    pub capability: Option<Capability>,
    /// Numbers, names and codes of the clause, with field names in camel case.
    #[schema(value_type = Object)]
    #[value(values_of(clause))]
    pub values: Map<String, Value>,
}

/// A clause with the inputs and outputs of its evaluation.
#[dto]
pub struct ClauseDetail {
    /// The clause.
    pub clause: ClauseView,
    /// The edition that contains it.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub edition: String,
    /// Whether `evaluateClause` accepts this clause.
    pub evaluated: bool,
    /// JSON Schema of the facts that the clause reads, to be sent as `facts`.
    #[schema(value_type = Object)]
    pub facts: Value,
    /// A request for `evaluateClause` that returns a result or a finding; null for a clause that cannot be evaluated.
    pub example: Option<ClauseExample>,
    /// Field names that `results` can contain.
    #[rule(items(0, 200))]
    #[schema(example = json!(["planDueOn"]))]
    pub returns: Vec<String>,
    /// What implements the clause: the rule that enforces it, the operation that records it or the guidance that shows it.
    #[rule(items(0, 100))]
    pub met_by: Vec<MetBy>,
}

/// A request for `evaluateClause`.
#[dto(from(request: &Request))]
pub struct ClauseExample {
    /// The day as of which the clause is evaluated.
    #[schema(example = "2026-03-02")]
    pub as_of: Option<NaiveDate>,
    /// The facts.
    #[schema(value_type = Object, example = json!({"secondStatutoryReviewOn": "2026-01-12"}))]
    pub facts: Map<String, Value>,
}

/// An implementation of a clause.
#[dto(from(link: &Link))]
#[schema(as = ClauseImplementation)]
pub struct MetBy {
    /// Kind of implementation.
    pub by: By,
    /// The mechanism of the rule, or the name of the form, fact or list.
    #[rule(len(1, 200))]
    #[schema(example = "threshold")]
    pub target: String,
    /// The relevant entries of the target, such as fields of a form.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    pub entries: Vec<String>,
    /// Operations that record or return it.
    #[rule(items(0, 20))]
    #[schema(example = json!(["evaluateClause", "evaluateExceptions"]))]
    pub operations: Vec<String>,
}

/// List clauses
///
/// Returns every clause of a policy with its text, its location and its implementation, sorted by id.
#[op(get "/v1/councils/{council}/clauses", tag = "Councils")]
async fn list_clauses(
    who: Authz<scope::PolicyRead>,
    query: Query<ListClauses>,
    listing: Listing,
) -> Reply<Page<ClauseView>> {
    let after: Option<String> = listing.after(&query.0)?;
    let policy = policy_of(&who, query.edition.as_deref())?;
    let clauses = policy.rulebook.clauses.iter().filter(|clause| query.admits(clause));
    listing.sorted(clauses.map(ClauseView::from), after, query.limit, |view| view.id.clone())
}

/// Get a clause
///
/// Returns the clause, a JSON Schema of the facts that it reads and the names of its results.
/// These are the input and output of `evaluateClause`.
///
/// To read a clause as it applied to a past decision, pass the decision's `judgedBy.pluginDigest` as `sha256`, and its
/// `judgedBy.edition` as `edition`.
#[op(get "/v1/councils/{council}/clauses/{clauseId}", tag = "Councils")]
async fn get_clause(
    who: Authz<scope::PolicyRead>,
    path: Path<ClausePath>,
    query: Query<GetClause>,
) -> Reply<Tagged<ClauseDetail>> {
    let council = council_at(&who, query.sha256.as_deref()).await?;
    let policy = edition(&council, query.edition.as_deref(), who.services().today())?;
    let id = ClauseId::new(path.0.clause_id).map_err(|_| Problem::not_found())?;
    let clause = policy.clause(&id).ok_or_else(Problem::not_found)?;
    let etag = ETag::named(&format!("{}-{}", council.plugin().digest, policy.rulebook.edition.id));
    Ok(Tagged::with_tag(ClauseDetail::of(policy, clause), etag))
}

/// An edition of the caller's policy, by default the one in force today.
pub fn policy_of<'a>(who: &'a Authz<scope::PolicyRead>, id: Option<&str>) -> Reply<&'a Policy> {
    let council = evaluations::council(&who.services().councils, who.council())?;
    edition(council, id, who.services().today())
}

/// The values of a clause, with names in camel case.
pub fn values_of(clause: &Clause) -> Map<String, Value> {
    clause.values.iter().map(|(name, value)| (name.camel(), value.clone())).collect()
}

impl ListClauses {
    fn admits(&self, clause: &Clause) -> bool {
        (self.kind.is_empty() || self.kind.contains(&clause.kind.into()))
            && self.topic.as_deref().is_none_or(|topic| clause.topic == *topic)
            && self.capability.is_none_or(|capability| clause.capability() == Some(capability))
    }
}

impl From<rulebook::ClauseKind> for ClauseKind {
    fn from(kind: rulebook::ClauseKind) -> Self {
        match kind {
            rulebook::ClauseKind::Rule => Self::Rule,
            rulebook::ClauseKind::Data => Self::Data,
            rulebook::ClauseKind::Text => Self::Text,
        }
    }
}

impl ClauseDetail {
    fn of(policy: &Policy, clause: &Clause) -> Self {
        Self {
            clause: clause.into(),
            edition: policy.rulebook.edition.id.clone(),
            evaluated: clause.kind == rulebook::ClauseKind::Rule,
            facts: policy.dictionary().schema(&policy.facts_of(&clause.id)),
            example: policy.rulebook.examples.get(&clause.id).map(ClauseExample::from),
            returns: policy.returns_of(&clause.id).iter().map(|name| name.camel()).collect(),
            met_by: coverage::of(policy, clause).by.iter().map(MetBy::from).collect(),
        }
    }
}
