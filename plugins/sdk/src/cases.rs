//! Worked cases of a council's clauses: facts, with the expected results and findings, in a form that officers can read.
//!
//! A case file is a YAML list in `plugins/<council>/cases/`.
//! The same cases are run in three ways: against the plugin's own code, through the compiled library, and over HTTP.
//!
//! ```yaml
//! - clause: ANY-DEADLINE-02
//!   about: the visit is overdue the day after its fourteenth day
//!   as_of: 2025-02-18
//!   facts: {interest_expressed_on: 2025-02-03}
//!   results: {due_date: 2025-02-17, status: overdue}
//!   findings: [sgo_visit_overdue]
//! ```
//!
//! Names are in snake case here and in camel case in the API.
//! `results` lists only the results to compare; the answer may contain others.
//! `findings` lists the codes of all findings of the clause, in any order. Without it, findings are not compared.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use permanence_core::code::camel;
use permanence_core::evaluation::{Answer, Certainty, Request};
use permanence_core::mechanism::{Coded, Context};
use permanence_core::rulebook::{ClauseKind, CouncilPolicy};
use permanence_core::{ClauseAnswer, ClauseId, CodedRules, EvaluationError, Facts, Question};
use serde::Deserialize;
use serde_json::{Map, Value};

use crate::{CodedError, CouncilPlugin, joined, read_text};

/// A worked case.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Case {
    /// The clause to evaluate.
    pub clause: ClauseId,
    /// What the case demonstrates.
    #[serde(default)]
    pub about: String,
    /// The date of the question.
    pub as_of: chrono::NaiveDate,
    /// The known facts; null means that there is known to be none.
    #[serde(default)]
    pub facts: Map<String, Value>,
    /// Expected results.
    #[serde(default)]
    pub results: Map<String, Value>,
    /// Results that the answer must not contain.
    #[serde(default)]
    pub without: Vec<String>,
    /// Codes of all expected findings.
    #[serde(default)]
    pub findings: Option<Vec<String>>,
    /// Expected certainty of the first finding.
    #[serde(default)]
    pub certainty: Option<Certainty>,
}

impl Case {
    /// A question to a clause, without expectations.
    #[must_use]
    pub fn asking(clause: ClauseId, as_of: chrono::NaiveDate, facts: Map<String, Value>) -> Self {
        Self {
            clause,
            about: String::new(),
            as_of,
            facts,
            results: Map::new(),
            without: Vec::new(),
            findings: None,
            certainty: None,
        }
    }

    /// Reads all case files of a folder, in the order of their names.
    pub fn read(folder: &Path) -> Result<Vec<Self>, String> {
        Ok(Self::read_with_files(folder)?.into_iter().map(|(case, _)| case).collect())
    }

    /// Like [`Self::read`], with the file of each case.
    pub(crate) fn read_with_files(folder: &Path) -> Result<Vec<(Self, PathBuf)>, String> {
        let mut files: Vec<_> = std::fs::read_dir(folder)
            .map_err(|error| format!("{}: {error}", folder.display()))?
            .filter_map(|entry| entry.ok().map(|entry| entry.path()))
            .filter(|path| path.extension().is_some_and(|extension| extension == "yaml"))
            .collect();
        files.sort();
        let mut cases = Vec::new();
        for file in files {
            let more: Vec<Self> = serde_saphyr::from_str(&read_text(&file)?)
                .map_err(|error| format!("{}: {error}", file.display()))?;
            cases.extend(more.into_iter().map(|case| (case, file.clone())));
        }
        Ok(cases)
    }

    /// The question as an API request.
    #[must_use]
    pub fn request(&self) -> Request {
        Request { as_of: Some(self.as_of), edition: None, facts: wire(&self.facts) }
    }

    /// Whether the case expects a result other than null, or a finding.
    #[must_use]
    pub fn has_answer(&self) -> bool {
        self.results.values().any(|result| !result.is_null()) || self.has_finding()
    }

    /// Whether the case expects a finding.
    pub(crate) fn has_finding(&self) -> bool {
        self.findings.as_ref().is_some_and(|findings| !findings.is_empty())
    }

    /// The differences between an answer and the expected one; empty if there are none.
    #[must_use]
    pub fn differences(&self, answer: &Answer) -> Vec<String> {
        let mut differences = Vec::new();
        for (name, as_written) in &self.results {
            let (name, expected) = (camel(name), wire_value(as_written));
            match answer.results.get(&name) {
                // Member names that are codes, such as counts by request type, stay in snake case in the API.
                Some(given) if *given == expected || given == as_written => {}
                Some(given) => differences.push(format!("{name} is {given}, expected {expected}")),
                None => differences.push(format!("{name} is not given, expected {expected}")),
            }
        }
        for name in &self.without {
            if let Some(given) = answer.results.get(&camel(name)) {
                differences.push(format!("{name} is {given}, expected none"));
            }
        }
        if let Some(expected) = &self.findings {
            let mut expected: Vec<&str> = expected.iter().map(String::as_str).collect();
            let mut given: Vec<&str> =
                answer.findings.iter().map(|finding| finding.code.as_str()).collect();
            expected.sort_unstable();
            given.sort_unstable();
            if expected != given {
                differences.push(format!("findings are {given:?}, expected {expected:?}"));
            }
        }
        if let Some(expected) = self.certainty {
            let given = answer.findings.first().map(|finding| finding.certainty);
            if given != Some(expected) {
                differences.push(format!("certainty is {given:?}, expected {expected:?}"));
            }
        }
        differences
    }

    /// A one-line description, for reports.
    #[must_use]
    pub fn title(&self) -> String {
        format!("{} as of {}: {}", self.clause, self.as_of, self.about)
    }
}

fn wire(members: &Map<String, Value>) -> Map<String, Value> {
    members.iter().map(|(name, value)| (camel(name), wire_value(value))).collect()
}

fn wire_value(value: &Value) -> Value {
    match value {
        Value::Object(members) => Value::Object(wire(members)),
        Value::Array(items) => items.iter().map(wire_value).collect(),
        other => other.clone(),
    }
}

/// Runs a plugin's code directly, not through its compiled library.
pub struct InProcess<'a, P> {
    policy: &'a CouncilPolicy,
    edition: String,
    plugin: P,
}

impl<'a, P: CouncilPlugin> InProcess<'a, P> {
    /// Starts the plugin for an edition.
    pub fn new(policy: &'a CouncilPolicy, edition: &str) -> Result<Self, String> {
        let plugin = P::new(policy).map_err(|error| error.to_string())?;
        Ok(Self { policy, edition: edition.to_owned(), plugin })
    }
}

impl<P: CouncilPlugin> CodedRules for InProcess<'_, P> {
    fn answer(
        &self,
        coded: &Coded,
        questions: &[&Question],
    ) -> Result<Vec<ClauseAnswer>, EvaluationError> {
        let failed = |reason: &str| EvaluationError::Failed {
            rule: coded.name.to_string(),
            reason: reason.to_owned(),
        };
        let policy = self.policy.edition(&self.edition).ok_or_else(|| failed("no such edition"))?;
        let rule = policy
            .rulebook
            .rules
            .iter()
            .find(|rule| rule.rule.coded().is_some_and(|own| own.name == coded.name))
            .ok_or_else(|| failed("no such rule"))?;
        questions
            .iter()
            .map(|question| {
                // As with the compiled library, the rule gets only the facts that it declares.
                let facts = policy.facts_for(coded, &question.facts);
                let question = Question { as_of: question.as_of, facts };
                let question = policy.with_derived([rule], &question);
                let context = Context::new(policy, question.as_of, &question.facts);
                self.plugin.coded(&coded.name, &context, rule).map_err(|error| match error {
                    CodedError::Refused { code, message, clause } => EvaluationError::Refused {
                        rule: coded.name.to_string(),
                        code: code.to_string(),
                        message,
                        clause: Some(clause),
                    },
                    other => failed(&other.to_string()),
                })
            })
            .collect()
    }
}

/// The answer of the plugin's code to a case; `None` if no edition is in force on its date.
pub fn answer<P: CouncilPlugin>(
    policy: &CouncilPolicy,
    case: &Case,
) -> Result<Option<Answer>, String> {
    let Some(edition) = policy.on(case.as_of) else {
        return Ok(None);
    };
    let coded = InProcess::<P>::new(policy, &edition.rulebook.edition.id)?;
    let facts = Facts::read(&case.request().facts, edition.dictionary())
        .map_err(|errors| joined(&errors, "; "))?;
    let question = Question { as_of: case.as_of, facts };
    permanence_core::evaluate_clause(edition, &case.clause, &question, &coded)
        .map(Some)
        .map_err(|error| error.to_string())
}

/// Runs cases against a policy and a plugin's code, and returns a line for each difference.
pub fn run<P: CouncilPlugin>(
    policy: &CouncilPolicy,
    cases: &[Case],
) -> Result<Vec<String>, String> {
    P::new(policy).map_err(|error| error.to_string())?;
    let mut report = Vec::new();
    for case in cases {
        let problems = match answer::<P>(policy, case) {
            Ok(None) => continue,
            Ok(Some(answer)) => case.differences(&answer),
            Err(error) => vec![error],
        };
        report.extend(problems.iter().map(|problem| format!("{}: {problem}", case.title())));
    }
    Ok(report)
}

/// The clauses of kind `rule` for which no case expects a result or a finding.
#[must_use]
pub fn unproved(policy: &CouncilPolicy, cases: &[Case]) -> BTreeSet<ClauseId> {
    let proofs = cases.iter().filter(|case| !case.results.is_empty() || case.has_finding());
    let proved: BTreeSet<&ClauseId> = proofs.map(|case| &case.clause).collect();
    let clauses = policy.editions().iter().flat_map(|edition| &edition.rulebook.clauses);
    let rules = clauses.filter(|clause| clause.kind == ClauseKind::Rule);
    rules.map(|clause| &clause.id).filter(|id| !proved.contains(id)).cloned().collect()
}
