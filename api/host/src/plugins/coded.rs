//! Rules implemented by a council's own code: builds the request to the library and validates the response.

use std::sync::Arc;

use permanence_core::coded::{CodedBatch, CodedQuestion, CodedReplies, CodedReply, Refusal};
use permanence_core::contract::fact;
use permanence_core::evaluation::Question;
use permanence_core::evaluator::Evaluation;
use permanence_core::mechanism::{Coded, Context};
use permanence_core::rulebook::{Policy, Rule};
use permanence_core::{
    Answer, Capability, ClauseAnswer, ClauseId, CodedRules, EvaluationError, FactName, FactValue,
};
use permanence_plugin_abi::{BODY_LIMIT, operation};
use serde_json::{Map, Value};

use super::council::Council;
use super::failure::{CallFault, EvaluateError};
use super::handle::Handle;

const LOG_TARGET: &str = "permanence_api::plugins::coded";

/// A plugin rejects a longer list of sittings. For a weekly panel, the list reaches about 17 years ahead.
const MAX_SITTINGS: usize = 1_000;

/// Calls the council's code for the evaluator, in batches.
pub(super) struct Code<'a> {
    pub(super) council: &'a Council,
    pub(super) policy: &'a Policy,
    pub(super) capabilities: &'a [Capability],
    /// Whether a single clause is evaluated. A coded rule is then called even for questions to which it does not apply.
    pub(super) one_clause: bool,
}

/// Calls the council's code and stores the error of a failed call, which the evaluator's own error type cannot contain.
struct CodeWithError<'a> {
    code: &'a Code<'a>,
    failure: std::cell::RefCell<Option<EvaluateError>>,
}

/// A request to the library, and the function that reads its response.
type Request = (Vec<u8>, Box<dyn FnOnce(Vec<u8>) -> Result<Vec<ClauseAnswer>, CallFault> + Send>);

/// Records which questions were sent to each rule, so that the library's replies can be matched with them.
struct SentQuestions {
    questions: usize,
    /// For each rule, the indexes of the questions that were sent.
    asked: Vec<Vec<usize>>,
}

impl SentQuestions {
    /// The answers of each rule to each question; empty where the rule was not asked.
    fn filled(self, replies: Vec<Vec<ClauseAnswer>>) -> Vec<Vec<ClauseAnswer>> {
        let mut answers = vec![vec![ClauseAnswer::default(); self.questions]; self.asked.len()];
        let asked = answers.iter_mut().zip(self.asked).filter(|(_, places)| !places.is_empty());
        for ((answers, places), replies) in asked.zip(replies) {
            for (index, reply) in places.into_iter().zip(replies) {
                if let Some(answer) = answers.get_mut(index) {
                    *answer = reply;
                }
            }
        }
        answers
    }
}

impl Code<'_> {
    pub(super) fn outcome<T>(
        &self,
        evaluate: impl FnOnce(&dyn CodedRules) -> Result<T, EvaluationError>,
    ) -> Result<T, EvaluateError> {
        let coded = CodeWithError { code: self, failure: std::cell::RefCell::new(None) };
        evaluate(&coded).map_err(|it| coded.failure.into_inner().unwrap_or_else(|| self.error(it)))
    }

    /// Completes an evaluation without blocking the thread.
    pub(super) async fn finish<const N: usize>(
        &self,
        evaluation: Evaluation<'_, N>,
    ) -> Result<Vec<[Answer; N]>, EvaluateError> {
        let (requests, places) =
            self.requests(evaluation.coded_rules(), &evaluation.questions())?;
        let replies = match requests.is_empty() {
            true => Vec::new(),
            false => Arc::clone(self.handle()?).call_async(operation::CODED, requests).await?,
        };
        evaluation.finish(places.filled(replies)).map_err(|error| self.error(error))
    }

    fn error(&self, error: EvaluationError) -> EvaluateError {
        match error {
            EvaluationError::NoSuchClause => EvaluateError::NoSuchClause,
            EvaluationError::NotARule => EvaluateError::NotARule,
            EvaluationError::Refused { code, message, clause, .. } => {
                EvaluateError::Refused { code, message, clause }
            }
            EvaluationError::Failed { rule, reason } => {
                tracing::error!(
                    target: LOG_TARGET,
                    plugin = self.council.plugin().id,
                    rule,
                    reason,
                    "answer of a plugin rejected"
                );
                EvaluateError::PluginFailed
            }
        }
    }

    fn handle(&self) -> Result<&Arc<Handle>, EvaluateError> {
        self.council.handle.as_ref().ok_or(EvaluateError::ServerFault)
    }

    /// The answers of each rule to each question.
    fn ask(
        &self,
        rules: &[&Coded],
        questions: &[&Question],
    ) -> Result<Vec<Vec<ClauseAnswer>>, EvaluateError> {
        let (requests, places) = self.requests(rules, questions)?;
        let replies = match requests.is_empty() {
            true => Vec::new(),
            false => self.handle()?.call(operation::CODED, requests)?,
        };
        Ok(places.filled(replies))
    }

    /// The requests to the library, which gets only the questions to which a rule applies.
    fn requests(
        &self,
        rules: &[&Coded],
        questions: &[&Question],
    ) -> Result<(Vec<Request>, SentQuestions), EvaluateError> {
        let (mut requests, mut asked) = (Vec::<Request>::new(), Vec::new());
        for coded in rules {
            let (capability, rule) = self.rule(coded).ok_or(EvaluateError::ServerFault)?;
            let (wanted, questions) = self.questions_for(rule, coded, questions);
            if !wanted.is_empty() {
                let (expected, clauses) = (wanted.len(), rule.clauses.clone());
                let read = move |bytes: Vec<u8>| read_replies(&bytes, expected, &clauses);
                requests.push((self.request(capability, coded, questions)?, Box::new(read)));
            }
            asked.push(wanted);
        }
        Ok((requests, SentQuestions { questions: questions.len(), asked }))
    }

    /// Returns the indexes of the questions to which a rule applies, and these questions with only the facts that the rule reads.
    fn questions_for(
        &self,
        rule: &Rule,
        coded: &Coded,
        questions: &[&Question],
    ) -> (Vec<usize>, Vec<CodedQuestion>) {
        let applies = |question: &Question| {
            let context = Context::new(self.policy, question.as_of, &question.facts);
            let concerned =
                self.one_clause || rule.concerns.as_ref().is_none_or(|it| it.holds(&context));
            concerned && rule.applies(&context) != Some(false)
        };
        questions
            .iter()
            .enumerate()
            .filter(|(_, question)| applies(question))
            .map(|(index, question)| {
                let facts = self.facts_for(coded, question);
                (index, CodedQuestion { as_of: question.as_of, facts })
            })
            .unzip()
    }

    fn facts_for(&self, coded: &Coded, question: &Question) -> Map<String, Value> {
        let is_calendar = |name: &FactName| *name == fact::PANEL_DATES;
        let reads_calendar = |name: &FactName| {
            let sources = self.policy.dictionary().derived_from(name.as_str());
            is_calendar(name) || sources.is_some_and(|all| all.iter().any(is_calendar))
        };
        let needs_calendar = self.council.handle().is_some_and(|it| !it.declares_sittings)
            || coded.reads.iter().any(reads_calendar);
        let member = |(name, value): (&FactName, &FactValue)| match value {
            FactValue::List(days) if is_calendar(name) => {
                (name.camel(), days.iter().take(MAX_SITTINGS).map(FactValue::to_json).collect())
            }
            _ => (name.camel(), value.to_json()),
        };
        let is_wanted = |name: &FactName| needs_calendar || !is_calendar(name);
        self.policy.facts_for_if(coded, &question.facts, is_wanted).iter().map(member).collect()
    }

    fn request(
        &self,
        capability: Capability,
        coded: &Coded,
        questions: Vec<CodedQuestion>,
    ) -> Result<Vec<u8>, EvaluateError> {
        let batch = CodedBatch {
            capability,
            edition: self.policy.rulebook.edition.id.clone(),
            rule: coded.name.clone(),
            questions,
        };
        let request = serde_json::to_vec(&batch).map_err(|_| EvaluateError::ServerFault)?;
        if request.len() > BODY_LIMIT {
            tracing::error!(target: LOG_TARGET, rule = %coded.name, bytes = request.len(), "batch too large for the plugin interface");
            return Err(EvaluateError::ServerFault);
        }
        Ok(request)
    }

    /// The rule, with the capability under which the library finds it.
    fn rule(&self, coded: &Coded) -> Option<(Capability, &Rule)> {
        self.capabilities.iter().find_map(|capability| {
            let mut rules = self.policy.rules(*capability);
            Some((*capability, rules.find(|rule| rule.rule.coded() == Some(coded))?))
        })
    }
}

impl CodedRules for CodeWithError<'_> {
    fn answer(
        &self,
        rule: &Coded,
        questions: &[&Question],
    ) -> Result<Vec<ClauseAnswer>, EvaluationError> {
        Ok(self.answer_all(&[rule], questions)?.pop().unwrap_or_default())
    }

    fn answer_all(
        &self,
        rules: &[&Coded],
        questions: &[&Question],
    ) -> Result<Vec<Vec<ClauseAnswer>>, EvaluationError> {
        self.code.ask(rules, questions).map_err(|failure| {
            let reason = failure.to_string();
            self.failure.replace(Some(failure));
            let names: Vec<&str> = rules.iter().map(|rule| rule.name.as_str()).collect();
            EvaluationError::Failed { rule: names.join(", "), reason }
        })
    }
}

/// Parses the response of a library and validates it against the rule.
fn read_replies(
    bytes: &[u8],
    expected: usize,
    clauses: &[ClauseId],
) -> Result<Vec<ClauseAnswer>, CallFault> {
    let replies: CodedReplies = serde_json::from_slice(bytes)
        .map_err(|error| CallFault::Plugin(format!("its response cannot be read: {error}")))?;
    if replies.replies.len() != expected {
        let given = replies.replies.len();
        return Err(CallFault::Plugin(format!(
            "it returned {given} answers to {expected} questions"
        )));
    }
    let may_cite = |id: &ClauseId| match clauses.contains(id) {
        true => Ok(()),
        false => Err(CallFault::Plugin(format!(
            "its response cites {id}, which is not one of the rule's clauses"
        ))),
    };
    replies
        .replies
        .into_iter()
        .map(|reply| match reply {
            CodedReply::Answer(answer) => {
                let cited = answer.findings.iter().flat_map(|finding| &finding.clauses);
                answer.clauses.iter().chain(cited).try_for_each(may_cite)?;
                if let Some(name) = fraction(&answer) {
                    let reason = format!(
                        "its response contains a fraction in {name}; numbers must be integers"
                    );
                    return Err(CallFault::Plugin(reason));
                }
                Ok(answer)
            }
            CodedReply::Refusal(Refusal { code, message, clause }) => {
                may_cite(&clause)?;
                Err(CallFault::Refused { code, message, clause })
            }
        })
        .collect()
}

/// The name of the first result or evidence that contains a fraction. Rules may return only whole numbers.
fn fraction(answer: &ClauseAnswer) -> Option<&str> {
    fn holds_one(value: &Value) -> bool {
        match value {
            Value::Number(number) => number.is_f64(),
            Value::Array(items) => items.iter().any(holds_one),
            Value::Object(members) => members.values().any(holds_one),
            Value::Null | Value::Bool(_) | Value::String(_) => false,
        }
    }
    let evidence = answer.findings.iter().flat_map(|finding| &finding.evidence);
    let named = answer.results.iter().chain(evidence);
    named.filter(|(_, value)| holds_one(value)).map(|(name, _)| name.as_str()).next()
}
