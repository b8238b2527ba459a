//! The statutory rules for every council in England. Permission: `policy.read`.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_core::rulebook::{Clause, Policy, Rule};
use permanence_core::weekly::Practice;
use permanence_core::{Capability, statute};
use permanence_http::app::State;
use permanence_http::auth::{Permitted, scope};
use permanence_http::{Listing, Page, Query, Reply, Routes};
use serde_json::{Map, Value};

use crate::clauses::routes::values_of;
use crate::evaluations::service::law;

pub fn configure(routes: &mut Routes) {
    routes.add(list_statutory_rules);
}

/// Which rules to return.
#[dto(query, paged)]
pub struct ListStatutoryRules {
    /// Whether to return the warnings of drift with their usual limits, which are practice, in place of the law.
    #[serde(default)]
    #[schema(example = false)]
    pub practice: bool,
}

/// A statutory rule.
#[dto]
pub struct StatutoryRule {
    /// Id, as cited by findings and dates.
    #[rule(len(1, 80))]
    #[schema(example = "ENG-REVIEW-01")]
    pub id: String,
    /// The Act or Regulations, with the section or regulation.
    #[rule(len(1, 500))]
    #[schema(example = "Children Act 1989, s. 32(1)(a)(ii)")]
    pub citation: String,
    /// The rule, paraphrased.
    #[rule(len(1, 8000))]
    #[schema(example = "The second review follows within three months of the first.")]
    pub says: String,
    /// How the period is counted, and how unclear points are interpreted.
    #[rule(len(1, 8000))]
    #[schema(example = "Calendar months; the last day is in time.")]
    pub reading: Option<String>,
    /// Numbers of the rule, with field names in camel case.
    #[schema(value_type = Object, example = json!({"within": "3 calendar_months"}))]
    pub values: Map<String, Value>,
    /// The capabilities whose answers include it.
    #[rule(items(1, 13))]
    pub capabilities: Vec<Capability>,
    /// Message of its findings.
    #[rule(len(1, 8000))]
    #[schema(example = "The second review is due within three months of the first.")]
    pub message: Option<String>,
    /// Names of the dates and states that it returns under `statute`.
    #[rule(items(0, 50))]
    #[schema(example = json!(["secondStatutoryReviewDueOn"]))]
    pub returns: Vec<String>,
    /// The edition of the statutory rules in force today.
    #[rule(len(1, 80))]
    #[schema(example = "2021-09-09")]
    pub edition: String,
    /// The day up to which changes of the law were looked for.
    pub checked_to: Option<NaiveDate>,
}

/// List statutory rules
///
/// Returns the rules on reviews, plans, care proceedings, placements and leaving care, with citations. They are added to every
/// council's due dates and findings, and the rules on conditions also to its decisions. They do not change the results of a
/// council's policy, and a stricter council rule still applies.
///
/// One limit is on a child's whole wait for a permanent home. A secure unit or a hospital is not such a home, and neither are
/// foster carers whose match the panel refused. A planned move from long-term carers to adopters, to a parent, or at 16 to
/// supported accommodation does not count as losing a permanent home. Neither does a move during proceedings.
///
/// Waiting children are ranked by the length of their wait. A foster home that the child left at five or older may have been
/// long-term, so it adds at most two years to the wait for this ranking. So does the time before the first placement on record.
/// With a placement order, all the time counts.
///
/// The finding on revoking a placement order ends when you set the fact `revocationApplicationOn`.
#[op(get "/v1/statute", tag = "Policy")]
async fn list_statutory_rules(
    _who: Permitted<scope::PolicyRead>,
    query: Query<ListStatutoryRules>,
    listing: Listing,
    state: State,
) -> Reply<Page<StatutoryRule>> {
    let after: Option<String> = listing.after(&query.0)?;
    let practice = Practice::usual().filter(|_| query.practice);
    let law = practice.as_ref().map_or(law(state.clock.today())?, Practice::policy);
    let rules = law.rulebook.clauses.iter().map(|clause| StatutoryRule::of(law, clause));
    listing.sorted(rules, after, query.limit, |rule| rule.id.clone())
}

impl StatutoryRule {
    fn of(law: &Policy, clause: &Clause) -> Self {
        let rule: Option<&Rule> = law.rules_of(&clause.id).next();
        let also = rule.into_iter().flat_map(|rule| rule.also.iter().copied());
        let returns = law.returns_of(&clause.id);
        Self {
            id: clause.id.to_string(),
            citation: clause.at.clone(),
            says: clause.says.clone(),
            reading: clause.reading.clone(),
            values: values_of(clause),
            capabilities: clause.capability().into_iter().chain(also).collect(),
            message: rule.and_then(|rule| rule.message.clone()),
            returns: returns.iter().map(|name| name.camel()).collect(),
            edition: law.rulebook.edition.id.clone(),
            checked_to: statute::CHECKED_TO,
        }
    }
}
