//! The answer to a policy question: results, findings and the tasks that the policy requires, each with its clauses.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::{Finding, FollowUp};
use crate::code::{ClauseId, CouncilCode};
use crate::outcomes::AllowedOutcome;

/// The answer to a policy question.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    /// The council whose policy it is.
    #[cfg_attr(feature = "openapi", schema(value_type = String, max_length = 80, example = "anytown"))]
    pub council: CouncilCode,
    /// Edition of the policy that was applied.
    #[cfg_attr(feature = "openapi", schema(max_length = 80, example = "1"))]
    pub edition: String,
    /// Date of the evaluation.
    pub as_of: NaiveDate,
    /// The computed results. If rules return different values under one name, the name is omitted here, and `byClause` has the
    /// value of each clause.
    #[cfg_attr(feature = "openapi", schema(value_type = Object))]
    pub results: Map<String, Value>,
    /// The clauses that produced each result.
    #[cfg_attr(feature = "openapi", schema(value_type = BTreeMap<String, Vec<String>>))]
    pub because: BTreeMap<String, Vec<ClauseId>>,
    /// All findings.
    #[cfg_attr(feature = "openapi", schema(max_items = 10000))]
    pub findings: Vec<Finding>,
    /// Topics that this council's policy does not cover; the capability itself if the policy has no rule for the question.
    #[cfg_attr(feature = "openapi", schema(max_items = 500, example = json!(["substitution"])))]
    pub silent: Vec<String>,
    /// Due dates under the law for all councils in England, by clause; only in answers about due dates. They are separate from
    /// the council's own results and do not change them.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[cfg_attr(feature = "openapi", schema(value_type = Object, example = json!({"ENG-REVIEW-01": {"firstStatutoryReviewDueOn": "2025-09-29", "firstStatutoryReviewStatus": "overdue"}})))]
    pub statute: BTreeMap<ClauseId, Map<String, Value>>,
    /// Facts of the question that the clause or capability asked does not use, named as they were sent.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "openapi", schema(max_items = 1000, example = json!(["panelDate"])))]
    pub unused_facts: Vec<String>,
    /// Follow-ups that the answer requires; absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "openapi", schema(max_items = 10000))]
    pub follow_ups: Vec<FollowUp>,
    /// The outcomes that the policy allows, each with what it needs; only in answers of `evaluateDecision`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "openapi", schema(max_items = 200))]
    pub outcomes: Vec<AllowedOutcome>,
}

impl Answer {
    /// The results of each clause.
    #[must_use]
    pub fn results_by_clause(&self) -> BTreeMap<ClauseId, Map<String, Value>> {
        self.results_by_clause_if(|_| true)
    }

    /// The results of each clause, with only the values that pass a test.
    #[must_use]
    pub fn results_by_clause_if(
        &self,
        is_wanted: impl Fn(&Value) -> bool,
    ) -> BTreeMap<ClauseId, Map<String, Value>> {
        let mut by_clause: BTreeMap<ClauseId, Map<String, Value>> = BTreeMap::new();
        if let Some(Value::Object(clauses)) = self.results.get("byClause") {
            for (id, results) in clauses {
                if let (Ok(id), Value::Object(results)) = (id.parse(), results) {
                    let wanted = results.iter().filter(|(_, value)| is_wanted(value));
                    by_clause
                        .insert(id, wanted.map(|(name, it)| (name.clone(), it.clone())).collect());
                }
            }
            return by_clause;
        }
        for (name, clauses) in &self.because {
            let Some(value) = self.results.get(name).filter(|value| is_wanted(value)) else {
                continue;
            };
            for id in clauses {
                by_clause.entry(id.clone()).or_default().insert(name.clone(), value.clone());
            }
        }
        by_clause
    }
}
