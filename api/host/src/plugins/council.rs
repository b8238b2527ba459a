//! A council on this server, and the evaluation of its policy.

use std::borrow::Borrow;
use std::sync::{Arc, OnceLock};

use chrono::NaiveDate;
use permanence_core::contract::fact;
use permanence_core::evaluation::Question;
use permanence_core::evaluator::{Evaluation, Extent};
use permanence_core::rulebook::{CouncilPolicy, Policy, ProcessStep};
use permanence_core::statute;
use permanence_core::{
    Answer, Capability, ClauseId, CouncilCode, FactError, FactName, FactValue, Facts, Request,
};
use permanence_plugin_abi::BATCH_LIMIT;
use serde::Serialize;

use super::coded::Code;
use super::digest::Digest;
use super::failure::EvaluateError;
use super::handle::{Handle, PluginHealth};
use super::schemas::Schemas;

const LOG_TARGET: &str = "permanence_api::plugins::council";

/// Up to this many questions are evaluated on the current thread; larger batches run on a separate thread.
const MAX_INLINE_QUESTIONS: usize = 8;

pub struct Council {
    policy: Arc<CouncilPolicy>,
    /// The JSON from which the policy was read.
    document: Arc<str>,
    schemas: Arc<Schemas>,
    plugin: PluginIdentity,
    pub(super) handle: Option<Arc<Handle>>,
    /// If a rulebook file overrides the rulebook of a library, the council as that library provides it. A reload uses it again.
    pub(super) replaced: Option<Arc<Self>>,
    steps_tracked_from: OnceLock<NaiveDate>,
    steps_on_record: OnceLock<FactValue>,
}

/// Identifies the library or rulebook file that assessed a record; stored with every decision.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PluginIdentity {
    /// The `id` in its manifest; `CODE.rulebook` for a rulebook file.
    pub id: String,
    /// The `version` in its manifest; the id of the last edition for a rulebook file.
    pub version: String,
    pub digest: Digest,
}

/// A validated question for an edition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EditionQuestion {
    pub edition: String,
    pub question: Question,
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum QuestionError {
    #[error("the council has no edition with this id")]
    NoSuchEdition,
    /// Invalid facts, each with a pointer below `facts`.
    #[error("{} invalid facts", .0.len())]
    Facts(Vec<FactError>),
}

impl std::fmt::Debug for Council {
    // Leaves out the policy, which would fill the log.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Council")
            .field("code", self.code())
            .field("plugin", &self.plugin)
            .finish_non_exhaustive()
    }
}

impl Council {
    pub(super) fn new(
        policy: CouncilPolicy,
        document: &str,
        plugin: PluginIdentity,
        handle: Option<Handle>,
    ) -> Self {
        let policy = Arc::new(policy);
        let schemas = Arc::new(Schemas::new(Arc::clone(&policy)));
        let (document, handle) = (document.into(), handle.map(Arc::new));
        Self {
            schemas,
            policy,
            document,
            plugin,
            handle,
            replaced: None,
            steps_tracked_from: OnceLock::new(),
            steps_on_record: OnceLock::new(),
        }
    }

    /// A copy of the council without the settings from the configuration, so that a reload can apply new ones.
    pub(super) fn without_settings(&self) -> Self {
        Self {
            policy: Arc::clone(&self.policy),
            document: Arc::clone(&self.document),
            schemas: Arc::clone(&self.schemas),
            plugin: self.plugin.clone(),
            handle: self.handle.clone(),
            replaced: self.replaced.clone(),
            steps_tracked_from: OnceLock::new(),
            steps_on_record: OnceLock::new(),
        }
    }

    /// Adds a library that answers the council's coded rules.
    pub(super) fn with_code(self, plugin: PluginIdentity, handle: Handle) -> Self {
        Self { plugin, handle: Some(Arc::new(handle)), ..self }
    }

    /// Whether a library was loaded for this council.
    pub(super) fn has_library(&self) -> bool {
        self.replaced.is_some() || self.plugin.digest != Digest::of(self.document.as_bytes())
    }

    /// The council's rulebook as JSON, exactly as the file or the library provides it.
    pub fn document(&self) -> &str {
        &self.document
    }

    /// Sets the day from which the council's own process steps are tracked in stored cases. Later calls have no effect.
    pub fn track_steps_from(&self, day: NaiveDate) {
        self.steps_tracked_from.get_or_init(|| day);
    }

    /// Tracks only the process steps that are recorded in these facts. Later calls have no effect.
    pub fn track_only(&self, facts: impl IntoIterator<Item = FactName>) {
        let names = facts.into_iter().map(|name| FactValue::Text(name.to_string()));
        self.steps_on_record.get_or_init(|| FactValue::List(names.collect()));
    }

    /// The day that was set with [`Self::track_steps_from`].
    pub fn tracking_day(&self) -> Option<NaiveDate> {
        self.steps_tracked_from.get().copied()
    }

    pub fn has_tracking_day(&self) -> bool {
        self.steps_tracked_from.get().is_some()
    }

    /// The code by which paths and tokens name the council.
    pub fn code(&self) -> &CouncilCode {
        &self.policy.council.code
    }

    pub fn policy(&self) -> &CouncilPolicy {
        &self.policy
    }

    pub fn schemas(&self) -> &Schemas {
        &self.schemas
    }

    pub fn plugin(&self) -> &PluginIdentity {
        &self.plugin
    }

    /// The handle for calling the library; `None` if the policy has no coded rules.
    pub(super) fn handle(&self) -> Option<&Handle> {
        self.handle.as_deref()
    }

    /// A plugin without coded rules is never called, and so is always in service.
    pub fn health(&self) -> PluginHealth {
        let idle = PluginHealth { serving: true, faults_in_a_row: 0, lost_threads: 0 };
        self.handle().map_or(idle, Handle::health)
    }

    /// The total size of the requests that were sent to the council's library.
    pub fn sent_bytes(&self) -> usize {
        self.handle().map_or(0, Handle::sent_bytes)
    }

    /// Selects the edition for a request and validates its facts; `today` is used if the request has no date.
    pub fn read(
        &self,
        request: &Request,
        today: NaiveDate,
    ) -> Result<EditionQuestion, QuestionError> {
        let as_of = request.as_of.unwrap_or(today);
        let policy = match &request.edition {
            Some(edition) => self.policy.edition(edition),
            None => self.policy.on(as_of),
        };
        let policy = policy.ok_or(QuestionError::NoSuchEdition)?;
        let facts = Facts::read_asked(&request.facts, policy.dictionary(), as_of)
            .map_err(QuestionError::Facts)?;
        Ok(EditionQuestion {
            edition: policy.rulebook.edition.id.clone(),
            question: Question { as_of, facts },
        })
    }

    /// Builds a question from stored facts and the council's settings, as of a date. If the configuration says from which day
    /// process steps are tracked, that day replaces the one in the facts.
    pub fn ask(&self, as_of: NaiveDate, mut facts: Facts) -> EditionQuestion {
        if let Some(day) = self.steps_tracked_from.get()
            && let Ok(name) = FactName::new(ProcessStep::TRACKED_FROM)
        {
            facts.insert(name, FactValue::Date(*day));
        }
        // The day from which steps are tracked applies to every stored child, whatever the source of their records.
        if let Some(day) = facts.date(ProcessStep::TRACKED_FROM)
            && !facts.is_absent(fact::FACTS_KNOWN_TO)
            && let Ok(name) = FactName::new(fact::STEPS_UNKNOWN_UNTIL)
        {
            facts.insert(name, FactValue::Date(day));
        }
        if let Some(names) = self.steps_on_record.get()
            && let Ok(name) = FactName::new(ProcessStep::ON_RECORD)
        {
            facts.insert(name, names.clone());
        }
        let edition = self
            .policy
            .on(as_of)
            .map_or_else(String::new, |policy| policy.rulebook.edition.id.clone());
        EditionQuestion { edition, question: Question { as_of, facts } }
    }

    pub async fn evaluate(
        self: &Arc<Self>,
        capability: Capability,
        asked: EditionQuestion,
    ) -> Result<Answer, EvaluateError> {
        let [answer] = self.evaluate_several([capability], asked).await?;
        Ok(answer)
    }

    /// Evaluates several capabilities for one question and returns the answers in order.
    pub async fn evaluate_several<const N: usize>(
        self: &Arc<Self>,
        capabilities: [Capability; N],
        asked: EditionQuestion,
    ) -> Result<[Answer; N], EvaluateError> {
        let wanted = capabilities.map(|capability| (capability, Extent::Whole));
        let mut answers = self.evaluate_all(wanted, vec![asked]).await?;
        answers.pop().ok_or(EvaluateError::ServerFault)
    }

    /// Evaluates a capability for many questions and returns the answers in order. If one fails, there are no answers.
    pub async fn evaluate_batch(
        self: &Arc<Self>,
        capability: Capability,
        asked: Vec<EditionQuestion>,
    ) -> Result<Vec<Answer>, EvaluateError> {
        let wanted = [(capability, Extent::Whole)];
        let answers = self.evaluate_all(wanted, asked).await?;
        Ok(answers.into_iter().flatten().collect())
    }

    /// Evaluates a few questions on the current thread, and more on a separate thread, so that async threads are not blocked.
    async fn evaluate_all<const N: usize>(
        self: &Arc<Self>,
        wanted: [(Capability, Extent); N],
        asked: Vec<EditionQuestion>,
    ) -> Result<Vec<[Answer; N]>, EvaluateError> {
        if asked.len() > MAX_INLINE_QUESTIONS {
            let council = Arc::clone(self);
            let all = move || council.evaluate_several_here(wanted, &asked);
            return off_the_async_threads(all).await;
        }
        let capabilities = wanted.map(|(capability, _)| capability);
        let mut answers = Vec::with_capacity(asked.len());
        for (policy, questions) in self.batches(&asked)? {
            let code =
                Code { council: self, policy, capabilities: &capabilities, one_clause: false };
            let answered = code.finish(Evaluation::begin(policy, wanted, &questions)).await?;
            answers.append(&mut with_statute(wanted, &questions, answered));
        }
        Ok(answers)
    }

    pub async fn evaluate_clause(
        self: &Arc<Self>,
        clause: &ClauseId,
        asked: EditionQuestion,
    ) -> Result<Answer, EvaluateError> {
        let (council, clause) = (Arc::clone(self), clause.clone());
        off_the_async_threads(move || council.evaluate_clause_here(&clause, &asked)).await
    }

    /// Evaluates one clause on the current thread, which blocks while a coded rule runs.
    pub fn evaluate_clause_here(
        &self,
        clause: &ClauseId,
        asked: &EditionQuestion,
    ) -> Result<Answer, EvaluateError> {
        let policy = self.edition(&asked.edition)?;
        let capability = policy
            .clause(clause)
            .ok_or(EvaluateError::NoSuchClause)?
            .capability()
            .ok_or(EvaluateError::NotARule)?;
        let code = Code { council: self, policy, capabilities: &[capability], one_clause: true };
        code.outcome(|coded| {
            permanence_core::evaluate_clause(policy, clause, &asked.question, coded)
        })
    }

    /// Evaluates many questions on the current thread. It blocks on coded rules, so do not call it on threads that serve requests.
    pub fn evaluate_here(
        &self,
        capability: Capability,
        asked: &[impl Borrow<EditionQuestion>],
    ) -> Result<Vec<Answer>, EvaluateError> {
        let answers = self.evaluate_several_here([(capability, Extent::Whole)], asked)?;
        Ok(answers.into_iter().flatten().collect())
    }

    /// Evaluates several capabilities for many questions on the current thread, and returns one answer for each capability and
    /// question.
    pub fn evaluate_several_here<const N: usize>(
        &self,
        wanted: [(Capability, Extent); N],
        asked: &[impl Borrow<EditionQuestion>],
    ) -> Result<Vec<[Answer; N]>, EvaluateError> {
        let capabilities = wanted.map(|(capability, _)| capability);
        let mut answers = Vec::with_capacity(asked.len());
        for (policy, questions) in self.batches(asked)? {
            let code =
                Code { council: self, policy, capabilities: &capabilities, one_clause: false };
            let answered = code.outcome(|coded| {
                permanence_core::evaluator::evaluate_several(policy, wanted, &questions, coded)
            })?;
            answers.append(&mut with_statute(wanted, &questions, answered));
        }
        Ok(answers)
    }

    /// Divides questions into batches of one edition that a plugin accepts.
    fn batches<'a>(
        &self,
        asked: &'a [impl Borrow<EditionQuestion>],
    ) -> Result<Vec<(&Policy, Vec<&'a Question>)>, EvaluateError> {
        let asked: Vec<&EditionQuestion> = asked.iter().map(Borrow::borrow).collect();
        let editions = asked.chunk_by(|one, other| one.edition == other.edition);
        let batch = |asked: &[&'a EditionQuestion]| {
            let policy = self.edition(&asked.first().ok_or(EvaluateError::ServerFault)?.edition)?;
            Ok((policy, asked.iter().map(|it| &it.question).collect()))
        };
        editions.flat_map(|same| same.chunks(BATCH_LIMIT)).map(batch).collect()
    }

    fn edition(&self, id: &str) -> Result<&Policy, EvaluateError> {
        self.policy.edition(id).ok_or(EvaluateError::ServerFault)
    }
}

fn with_statute<const N: usize>(
    wanted: [(Capability, Extent); N],
    questions: &[&Question],
    mut answers: Vec<[Answer; N]>,
) -> Vec<[Answer; N]> {
    for (question, answers) in questions.iter().zip(&mut answers) {
        statute::beside(wanted, question, answers);
    }
    answers
}

async fn off_the_async_threads<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, EvaluateError> + Send + 'static,
) -> Result<T, EvaluateError> {
    tokio::task::spawn_blocking(work).await.unwrap_or_else(|error| {
        tracing::error!(target: LOG_TARGET, %error, "evaluation aborted");
        Err(EvaluateError::ServerFault)
    })
}
