//! What the rules say about a record, as the API returns it with that record.

use permanence_api_macros::dto;
use permanence_core::{Answer, Certainty, Effect, Finding};
use serde_json::{Map, Value};

/// What the council's rules say about stored records.
#[dto]
pub struct Assessment {
    /// The results of each clause that gives any.
    #[schema(value_type = Object, example = json!({"ANY-ROUTE-01": {"route": "permanence_panel"}}))]
    pub by_clause: Map<String, Value>,
    /// Findings of the policy.
    #[rule(items(0, 500))]
    pub findings: Vec<Finding>,
}

impl Assessment {
    /// Joins several answers to one question. A rule that is in two of the answers counts once.
    #[must_use]
    pub fn of(answers: &[&Answer]) -> Self {
        let mut by_clause = Map::new();
        let known = |answer: &&Answer| answer.results_by_clause_if(|value| !value.is_null());
        for (clause, results) in answers.iter().flat_map(known) {
            if results.is_empty() {
                continue;
            }
            match by_clause.get_mut(clause.as_str()) {
                Some(Value::Object(known)) => known.extend(results),
                _ => _ = by_clause.insert(clause.into(), results.into()),
            }
        }
        let mut findings = Vec::new();
        add_new(&mut findings, answers.iter().flat_map(|answer| &answer.findings));
        Self { by_clause, findings }
    }
}

/// Whether a finding names a problem that the facts show, and does not only explain an answer or ask for more facts.
#[must_use]
pub fn is_problem(finding: &Finding) -> bool {
    matches!(finding.effect, Effect::Flag | Effect::Block)
        && finding.certainty != Certainty::CannotBeKnown
}

/// Adds the findings that a list does not have yet.
pub fn add_new<'a>(findings: &mut Vec<Finding>, more: impl IntoIterator<Item = &'a Finding>) {
    for finding in more {
        let is_same = |known: &Finding| {
            (&known.code, &known.clauses, &known.message)
                == (&finding.code, &finding.clauses, &finding.message)
        };
        if !findings.iter().any(is_same) {
            findings.push(finding.clone());
        }
    }
}
