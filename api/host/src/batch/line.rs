//! Evaluates one line of the input of `permanence evaluate`: reads a child's facts, and writes the findings of the council's
//! policy.

use std::collections::BTreeMap;
use std::io::Write as _;

use chrono::NaiveDate;
use permanence_core::evaluator::Extent;
use permanence_core::{Answer, Capability, Certainty, ClauseId, CouncilCode, Finding, Request};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::{Batch, BatchOutput, Settings, Totals, parse};
use crate::plugins::{Council, Councils, EditionQuestion, EvaluateError, QuestionError};

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Child {
    /// Reference chosen by the sender, returned unchanged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// Code of the council whose policy is evaluated.
    pub council: CouncilCode,
    /// Date of the evaluation; defaults to today.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub as_of: Option<NaiveDate>,
    /// Edition of the policy; defaults to the edition in force on `asOf`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edition: Option<String>,
    /// Facts, as in other policy questions.
    #[serde(default)]
    pub facts: Map<String, Value>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Judged<'a> {
    /// Reference chosen by the sender.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<&'a str>,
    pub council: &'a CouncilCode,
    /// The edition that was evaluated.
    pub edition: &'a str,
    pub as_of: NaiveDate,
    /// Findings of the capability `exceptions`, which report drift.
    pub exceptions: &'a [Finding],
    /// Dates and findings of the capability `checkpoints`.
    pub checkpoints: Checkpoints<'a>,
}

/// Every date that follows from the facts.
#[derive(Debug, Serialize)]
pub struct Checkpoints<'a> {
    /// Computed dates and states. `byClause` contains those on which the clauses of the policy differ.
    pub results: &'a Map<String, Value>,
    /// Overdue or missing items.
    pub findings: &'a [Finding],
    /// Due dates under the statutory rules, by clause.
    pub statute: &'a BTreeMap<ClauseId, Map<String, Value>>,
}

type Line = Result<(Child, EditionQuestion), Problem>;

/// Reason why a line has no result. It never contains submitted values.
#[derive(Serialize)]
struct Problem {
    #[serde(skip)]
    id: Option<String>,
    code: &'static str,
    detail: String,
    errors: Vec<Value>,
}

impl Problem {
    fn new(id: Option<String>, code: &'static str, detail: impl Into<String>) -> Self {
        Self { id, code, detail: detail.into(), errors: Vec::new() }
    }
}

/// Evaluates a batch, grouped by council.
pub(super) fn judge(
    councils: &Councils,
    settings: &Settings,
    batch: Batch,
    text: Vec<u8>,
) -> BatchOutput {
    let read: Vec<Line> = batch.iter().map(|(_, line)| read(councils, settings, line)).collect();
    let mut answers: Vec<Option<Result<[Answer; 2], EvaluateError>>> =
        read.iter().map(|_| None).collect();
    for council in councils.iter() {
        let lines =
            read.iter().enumerate().filter_map(|(at, line)| Some((at, line.as_ref().ok()?)));
        let (of_council, asked): (Vec<usize>, Vec<&EditionQuestion>) = lines
            .filter(|(_, (child, _))| child.council == *council.code())
            .map(|(at, (_, asked))| (at, asked))
            .unzip();
        for (at, answer) in of_council.into_iter().zip(ask(council, settings, &asked)) {
            if let Some(slot) = answers.get_mut(at) {
                *slot = Some(answer);
            }
        }
    }
    let mut done = BatchOutput { text, totals: Totals::default() };
    for ((number, _), (line, answer)) in batch.into_iter().zip(read.into_iter().zip(answers)) {
        match (line, answer) {
            (Ok((child, _)), Some(Ok([exceptions, checkpoints]))) => {
                done.answer(settings, &child, &exceptions, &checkpoints);
            }
            (Ok((child, _)), Some(Err(error))) => done.refuse(number, failed(child.id, &error)),
            (Ok((child, _)), None) => done.refuse(
                number,
                Problem::new(child.id, "internal_error", "No answer was returned."),
            ),
            (Err(problem), _) => done.refuse(number, problem),
        }
    }
    done
}

fn read(councils: &Councils, settings: &Settings, line: &str) -> Line {
    let mut child =
        parse::child(line).map_err(|detail| Problem::new(None, "invalid_json", detail))?;
    let Some(council) = councils.get(child.council.as_str()) else {
        return Err(Problem::new(
            child.id,
            "unknown_council",
            "No council with this code is loaded.",
        ));
    };
    let request = Request {
        as_of: child.as_of,
        edition: child.edition.clone(),
        facts: std::mem::take(&mut child.facts),
    };
    match council.read(&request, settings.today) {
        Ok(asked) => Ok((child, asked)),
        Err(QuestionError::NoSuchEdition) => Err(Problem::new(
            child.id,
            "unknown_edition",
            "The council has no edition with this id.",
        )),
        Err(QuestionError::Facts(errors)) => {
            let mut problem = Problem::new(child.id, "invalid_facts", "Some facts are invalid.");
            problem.errors = errors
                .iter()
                .map(|error| {
                    json!({
                        "pointer": format!("/facts{}", error.pointer),
                        "code": error.code,
                        "message": error.message,
                    })
                })
                .collect();
            Err(problem)
        }
    }
}

/// Returns the answers of the capabilities `exceptions` and `checkpoints` for each child. If a plugin refuses the batch because
/// of one child's facts, the children are evaluated one by one.
fn ask(
    council: &Council,
    settings: &Settings,
    asked: &[&EditionQuestion],
) -> Vec<Result<[Answer; 2], EvaluateError>> {
    // Of the capability `exceptions`, only the findings are written, so nothing else of it is computed.
    let checkpoints = match settings.write {
        true => Extent::Judgement,
        false => Extent::Findings,
    };
    let wanted =
        [(Capability::Exceptions, Extent::Findings), (Capability::Checkpoints, checkpoints)];
    let both = |asked: &[&EditionQuestion]| council.evaluate_several_here(wanted, asked);
    match both(asked) {
        Ok(answers) => answers.into_iter().map(Ok).collect(),
        Err(EvaluateError::Refused { .. }) if asked.len() > 1 => asked
            .iter()
            .map(|one| both(std::slice::from_ref(one))?.pop().ok_or(EvaluateError::ServerFault))
            .collect(),
        Err(error) => asked.iter().map(|_| Err(error.clone())).collect(),
    }
}

fn failed(id: Option<String>, error: &EvaluateError) -> Problem {
    let code = match error {
        EvaluateError::Refused { .. } => "rule_refused",
        EvaluateError::PluginFailed => "plugin_failed",
        _ => "internal_error",
    };
    Problem::new(id, code, error.to_string())
}

impl BatchOutput {
    fn answer(
        &mut self,
        settings: &Settings,
        child: &Child,
        exceptions: &Answer,
        checkpoints: &Answer,
    ) {
        let count = |findings: &[Finding]| u64::try_from(findings.len()).unwrap_or(u64::MAX);
        let certain =
            exceptions.findings.iter().filter(|finding| finding.certainty == Certainty::Certain);
        self.totals.add(Totals {
            judged: 1,
            exceptions: count(&exceptions.findings),
            certain: u64::try_from(certain.count()).unwrap_or(u64::MAX),
            checkpoints: count(&checkpoints.findings),
            refused: 0,
        });
        if settings.write {
            self.line(&Judged {
                id: child.id.as_deref(),
                council: &child.council,
                edition: &exceptions.edition,
                as_of: exceptions.as_of,
                exceptions: &exceptions.findings,
                checkpoints: Checkpoints {
                    results: &checkpoints.results,
                    findings: &checkpoints.findings,
                    statute: &checkpoints.statute,
                },
            });
        }
    }

    fn refuse(&mut self, line: u64, problem: Problem) {
        self.totals.refused += 1;
        self.line(&json!({ "id": problem.id, "line": line, "problem": problem }));
    }

    fn line(&mut self, line: &impl Serialize) {
        // Writing to memory cannot fail, and these types have only text keys.
        let written = serde_json::to_writer(&mut self.text, line);
        debug_assert!(written.is_ok(), "a line could not be written");
        let _ = self.text.write_all(b"\n");
    }
}
