//! Guidance: the clauses of a policy that are addressed to people and not evaluated.
//!
//! Permission: `policy.read`.

use permanence_api_macros::{dto, op};
use permanence_core::rulebook::{Clause, ClauseKind};
use permanence_http::auth::{Authz, scope};
use permanence_http::{Listing, Page, Query, Reply, Routes};
use serde_json::{Map, Value};

use super::service;
use super::service::Shape;
use crate::clauses::routes::{policy_of, values_of};

pub fn configure(routes: &mut Routes) {
    routes.add(list_guidance);
}

/// Filters for guidance.
#[dto(query, paged)]
pub struct ListGuidance {
    /// Edition id; defaults to the edition in force today.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub edition: Option<String>,
    /// Only guidance on these topics. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["guidance"]))]
    pub topic: Vec<String>,
    /// Only guidance of these shapes. Repeat the parameter for several.
    #[rule(items(0, 5))]
    pub shape: Vec<GuidanceShape>,
    /// Only guidance whose values contain this code: an option, order, role or legal status.
    #[rule(len(1, 80))]
    #[schema(example = "adoption")]
    pub about: Option<String>,
}

/// Shape of a piece of guidance, so that a client can choose a layout.
#[dto(code)]
pub enum GuidanceShape {
    /// A point to consider.
    Consideration,
    /// Advantages and disadvantages of one option or order.
    ForAndAgainst,
    /// A table that compares options.
    Comparison,
    /// What matters in a type of situation.
    Scenario,
    /// Terms and their meanings.
    Glossary,
}

/// A piece of guidance.
#[dto(from(clause: &Clause))]
pub struct GuidanceView {
    /// Id of the clause.
    #[rule(len(1, 80))]
    #[schema(example = "ANY-GUIDANCE-01")]
    #[value(clause.id.to_string())]
    pub clause: String,
    /// Topic.
    #[rule(len(1, 80))]
    #[schema(example = "guidance")]
    pub topic: String,
    /// Shape, for the layout.
    #[value(service::shape(clause).into())]
    pub shape: GuidanceShape,
    /// Location in the policy document.
    #[rule(len(0, 500))]
    #[schema(example = "Appendix 1")]
    pub at: String,
    /// The rule, paraphrased.
    #[rule(len(1, 8000))]
    #[schema(example = "Planning looks for what this one child needs most.")]
    pub says: String,
    /// How the server interprets an unclear point; null if nothing is unclear.
    #[rule(len(1, 8000))]
    #[schema(example = "Two names of one panel.")]
    pub reading: Option<String>,
    /// Structured content: the two sides of an option, the rows and columns of a table, or terms with their meanings. Field
    /// names are in camel case.
    #[schema(value_type = Object, example = json!({"option": "adoption", "advantages": ["a family for life"], "disadvantages": []}))]
    #[value(values_of(clause))]
    pub values: Map<String, Value>,
}

/// List guidance
///
/// Returns every clause of the kind `text`, sorted by topic: considerations, advantages and disadvantages of options, tables that
/// compare options, scenarios and glossaries.
/// The texts are paraphrased. Use `about` to find guidance on one option, order or role.
#[op(get "/v1/councils/{council}/guidance", tag = "Councils")]
async fn list_guidance(
    who: Authz<scope::PolicyRead>,
    query: Query<ListGuidance>,
    listing: Listing,
) -> Reply<Page<GuidanceView>> {
    let after: Option<(String, String)> = listing.after(&query.0)?;
    let policy = policy_of(&who, query.edition.as_deref())?;
    let texts = policy.rulebook.clauses.iter().filter(|clause| clause.kind == ClauseKind::Text);
    let views = texts.filter(|clause| query.admits(clause)).map(GuidanceView::from);
    listing.sorted(views, after, query.limit, |view| (view.topic.clone(), view.clause.clone()))
}

impl ListGuidance {
    fn admits(&self, clause: &Clause) -> bool {
        let about = |code: &String| service::names(clause, code);
        (self.topic.is_empty() || self.topic.iter().any(|topic| clause.topic == *topic.as_str()))
            && (self.shape.is_empty() || self.shape.contains(&service::shape(clause).into()))
            && self.about.as_ref().is_none_or(about)
    }
}

impl From<Shape> for GuidanceShape {
    fn from(shape: Shape) -> Self {
        match shape {
            Shape::Consideration => Self::Consideration,
            Shape::ForAndAgainst => Self::ForAndAgainst,
            Shape::Comparison => Self::Comparison,
            Shape::Scenario => Self::Scenario,
            Shape::Glossary => Self::Glossary,
        }
    }
}
