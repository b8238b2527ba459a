//! Runs the examples that a rulebook gives for its clauses, and turns them into the example requests that the API shows.

use std::path::{Path, PathBuf};

use permanence_core::code::{camel, snake};
use permanence_core::evaluation::Answer;
use permanence_core::rulebook::{CouncilPolicy, Policy, PolicyDocument};
use permanence_core::story::needs_clearing;
use permanence_core::{FactName, Facts, NoCodedRules, Question, Request, unused};

use super::problem::RulebookProblem;
use super::report::Report;
use super::yaml::At;
use crate::cases::Case;

/// A worked case, with the further expectations that only the short format can state.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Example {
    pub case: Case,
    /// Where it is written; line 0 for a worked case in the folder `cases/`.
    pub at: At,
    pub flagged: Option<bool>,
    pub missing: Option<Vec<FactName>>,
}

/// What running the examples has shown.
#[derive(Debug, Default)]
pub struct Outcome {
    /// The number of examples that give the expected answer.
    pub passed: usize,
    /// The number of examples of coded rules, which only the plugin's own tests can run.
    pub not_run: usize,
    /// One entry for each example that gives another answer.
    pub failures: Vec<RulebookProblem>,
}

/// The folder of the worked cases, next to the rulebook folder.
pub(super) fn folder(rulebook: &Path) -> PathBuf {
    rulebook.with_file_name("cases")
}

/// The worked cases next to a rulebook folder.
pub(super) fn beside(rulebook: &Path, report: &mut Report) -> Vec<Example> {
    let folder = folder(rulebook);
    let cases = match Case::read_with_files(&folder) {
        Err(cause) if folder.is_dir() => {
            report.warnings.push(RulebookProblem::of(&folder, cause));
            Vec::new()
        }
        cases => cases.unwrap_or_default(),
    };
    let example = |(case, file): (Case, PathBuf)| {
        let at = At { file: file.into(), line: 0 };
        Example { case, at, flagged: None, missing: None }
    };
    cases.into_iter().map(example).collect()
}

/// Answers a question to a clause of an edition.
pub(super) type Ask<'a> = &'a dyn Fn(&Policy, &Case, &Question) -> Result<Answer, String>;

/// Runs the examples. Without `code`, the examples of coded rules are only counted.
pub(super) fn run(policy: &CouncilPolicy, examples: &[Example], code: Option<Ask<'_>>) -> Outcome {
    let mut outcome = Outcome::default();
    for example in examples {
        let Some(edition) = policy.on(example.case.as_of) else { continue };
        let is_coded =
            edition.rules_of(&example.case.clause).any(|rule| rule.rule.coded().is_some());
        let answered = match code {
            _ if !is_coded => answer(edition, &example.case),
            Some(ask) => {
                question(edition, &example.case).and_then(|it| ask(edition, &example.case, &it))
            }
            None => {
                outcome.not_run += 1;
                continue;
            }
        };
        let differences = match answered {
            Ok(answer) => example.differences(answer),
            Err(cause) => vec![cause],
        };
        if differences.is_empty() {
            outcome.passed += 1;
        } else {
            let (case, line) = (&example.case, Some(example.at.line).filter(|line| *line > 0));
            let text = format!(
                "the example of {} for {} fails: {}",
                case.clause,
                case.as_of,
                differences.join("; ")
            );
            outcome.failures.push(RulebookProblem::new(&example.at.file, line, text));
        }
    }
    outcome
}

/// The answer of the rules that are data.
pub(super) fn answer(edition: &Policy, case: &Case) -> Result<Answer, String> {
    permanence_core::evaluate_clause(
        edition,
        &case.clause,
        &question(edition, case)?,
        &NoCodedRules,
    )
    .map_err(|error| error.to_string())
}

fn question(edition: &Policy, case: &Case) -> Result<Question, String> {
    let dictionary = edition.dictionary();
    let facts = Facts::read(&case.request().facts, dictionary).map_err(|errors| {
        let errors = errors.iter().map(|error| {
            let name = snake(error.pointer.trim_start_matches('/'));
            match dictionary.closest(&name).filter(|_| error.code == "unknown_fact") {
                Some(closest) => format!("{name} is not a fact. Did you mean {closest}?"),
                None => format!("{name}: {}", error.message),
            }
        });
        errors.collect::<Vec<_>>().join("; ")
    })?;
    Ok(Question { as_of: case.as_of, facts })
}

impl Example {
    /// Whether it is written under its clause.
    pub fn is_of_clause(&self) -> bool {
        self.at.line > 0
    }

    fn differences(&self, mut answer: Answer) -> Vec<String> {
        // A task has its date in its finding.
        if let Some(due) =
            answer.findings.iter().find_map(|it| it.due_on).filter(|_| self.is_of_clause())
        {
            answer.results.entry("dueOn").or_insert(due.to_string().into());
        }
        let in_snake_case = |difference: String| match difference.split_once(' ') {
            Some((name, rest)) => format!("{} {}", snake(name), rest.replace('"', "")),
            None => difference,
        };
        let mut differences: Vec<String> =
            self.case.differences(&answer).into_iter().map(in_snake_case).collect();
        let flagged = answer.findings.iter().any(|finding| needs_clearing(finding.effect));
        if self.flagged.is_some_and(|expected| expected != flagged) {
            differences.push(format!("flagged is {flagged}, expected {}", !flagged));
        }
        let missing: Vec<&String> = answer.findings.iter().flat_map(|it| &it.missing).collect();
        if let Some(expected) = &self.missing {
            let is_missing = |name: &FactName| missing.contains(&&camel(name.as_str()));
            if !expected.iter().all(is_missing) || (expected.is_empty() && !missing.is_empty()) {
                let names: Vec<String> = missing.iter().map(|name| snake(name)).collect();
                differences.push(format!("the missing facts are [{}]", names.join(", ")));
            }
        }
        differences
    }
}

/// Adds an example request to every clause that has a worked case with an answer, in each edition.
pub(super) fn add(document: &mut PolicyDocument, policy: &CouncilPolicy, examples: &[Example]) {
    for rulebook in &mut document.editions {
        let edition = &rulebook.edition.id;
        let answered =
            examples.iter().filter(|it| it.case.has_answer() || it.flagged == Some(true));
        let of_edition = answered.map(|example| &example.case).filter(|case| {
            policy.on(case.as_of).is_some_and(|policy| policy.rulebook.edition.id == *edition)
        });
        for case in of_edition {
            let known = rulebook.clauses.iter().any(|clause| clause.id == case.clause);
            if known && !rulebook.examples.contains_key(&case.clause) {
                let example = request(policy, case);
                rulebook.examples.extend(example.map(|request| (case.clause.clone(), request)));
            }
        }
    }
}

/// The case as a request. It contains only the facts that the clause reads, under their documented names.
fn request(policy: &CouncilPolicy, case: &Case) -> Option<Request> {
    let edition = policy.on(case.as_of)?;
    let mut facts = Facts::read(&case.request().facts, edition.dictionary()).ok()?.to_json();
    let unused = unused::by_clause(edition, &case.clause, &facts);
    facts.retain(|name, _| !unused.contains(name));
    Some(Request { as_of: Some(case.as_of), edition: None, facts })
}
