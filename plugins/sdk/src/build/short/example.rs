//! Reads the examples that a short-format clause or panel has, and turns them into worked cases.

use chrono::NaiveDate;
use permanence_core::contract::fact;
use permanence_core::{Certainty, ClauseId, Code, FactName};
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Map, Value};

use super::Expansion;
use crate::build::examples::Example;
use crate::build::yaml::Node;
use crate::cases::Case;

/// A question to a clause with the expected answer. `permanence rulebook check` runs it.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Example")]
pub(super) struct ShortExample {
    /// What it shows.
    #[serde(default)]
    about: String,
    /// The day on which the question is asked.
    as_of: NaiveDate,
    /// What is known on that day. A fact that is left out is unknown; `null` and `[]` mean that there is none.
    #[serde(default)]
    facts: Map<String, Value>,
    /// The expected answer.
    expect: Expect,
}

/// What an example expects. Keys that are left out are not compared.
#[derive(Default, PartialEq, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
struct Expect {
    /// `open`, `overdue`, `completed_on_time`, `completed_late`, `not_known` or `not_applicable`.
    status: Option<Code>,
    /// The last day in time.
    due_on: Option<NaiveDate>,
    /// Whether the clause flags or refuses something.
    flagged: Option<bool>,
    /// How sure its finding is.
    certainty: Option<Certainty>,
    /// Facts that the finding names as missing.
    missing: Option<Vec<FactName>>,
    /// The codes of all findings.
    findings: Option<Vec<String>>,
    /// Any other results, by name.
    results: Map<String, Value>,
}

impl Expansion<'_> {
    /// Notes the examples of an entry. Those of a panel are about that panel.
    pub(super) fn examples(&mut self, entry: &Node, clause: &ClauseId, panel: Option<&Code>) {
        for node in entry.get("examples").map(Node::items).unwrap_or_default() {
            let Some(ShortExample { about, as_of, mut facts, expect }) =
                self.draft.report.read(node)
            else {
                continue;
            };
            if expect == Expect::default() {
                self.draft.report.error(&node.at, "this example expects nothing.");
            }
            facts.extend(panel.map(|panel| ("panel".to_owned(), panel.as_str().into())));
            if entry.get("about").and_then(Node::word) == Some("carer") {
                facts.entry(fact::CARER_CASE_OPENED_ON).or_insert(as_of.to_string().into());
            }
            let Expect { status, due_on, flagged, certainty, missing, findings, mut results } =
                expect;
            results.extend(status.map(|it| ("status".to_owned(), it.as_str().into())));
            results.extend(due_on.map(|it| ("due_on".to_owned(), it.to_string().into())));
            let case = Case {
                about,
                results,
                findings,
                certainty,
                ..Case::asking(clause.clone(), as_of, facts)
            };
            let example = Example { case, at: node.at.clone(), flagged, missing };
            // Each edition reads the same example again, so keep only one copy.
            if !self.examples.contains(&example) {
                self.examples.push(example);
            }
        }
    }
}
