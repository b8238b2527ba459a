//! [`CouncilContext`], through which use cases put questions to a council's policy and read the panels of its rulebook.

use std::collections::BTreeSet;
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::evaluator::Extent;
use permanence_core::rejection::with_choices;
use permanence_core::rulebook::{Panel, Policy};
use permanence_core::{Answer, Capability, CouncilCode, Effect, FactName, Facts, Finding};
use permanence_host::plugins::{Council, EditionQuestion, EvaluateError};
use permanence_store::{Conn, StoreError};

use crate::calendar::Calendar;
use crate::fact_sheet::{not_accepted, with_accepted};
use crate::judged_by::JudgedBy;
use crate::{Caller, Fault, ServiceError, Services, Work};

const LOG_TARGET: &str = "permanence_api::policy::ask";

/// Context of a request to one council: the services, the caller, and the council with its policy.
#[derive(Clone)]
pub struct CouncilContext {
    pub services: Services,
    pub caller: Caller,
    pub council: Arc<Council>,
}

impl CouncilContext {
    #[must_use]
    pub fn work(&self) -> Work {
        self.services.work(&self.caller)
    }

    /// Runs short reads of the council's records, such as look-ups by key; see [`Store::read`](permanence_store::Store::read).
    pub async fn read<T: Send + 'static>(
        &self,
        work: impl AsyncFnOnce(&mut Conn, &CouncilCode) -> Result<T, StoreError>,
    ) -> Result<T, ServiceError> {
        let read = async |conn: &mut Conn| work(conn, &self.caller.council).await;
        Ok(self.services.store.read(read).await?)
    }

    /// Runs a long computation, such as the evaluation of many children, where it delays no other request.
    pub async fn off_the_async_threads<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Self) -> Result<T, ServiceError> + Send + 'static,
    ) -> Result<T, ServiceError> {
        let (context, span) = (self.clone(), tracing::Span::current());
        let done = tokio::task::spawn_blocking(move || span.in_scope(|| work(&context))).await;
        done.unwrap_or_else(|error| {
            tracing::error!(target: LOG_TARGET, %error, "evaluation aborted");
            Err(EvaluateError::ServerFault.into())
        })
    }

    /// The edition in force on a day.
    pub fn policy(&self, on: NaiveDate) -> Result<&Policy, ServiceError> {
        self.council.policy().on(on).ok_or_else(no_question)
    }

    /// The edition and plugin that assess a record, as stored with it.
    #[must_use]
    pub fn judged_by(&self, policy: &Policy) -> JudgedBy {
        let plugin = self.council.plugin();
        JudgedBy {
            edition: policy.rulebook.edition.id.clone(),
            plugin_id: plugin.id.clone(),
            plugin_version: plugin.version.clone(),
            plugin_digest: plugin.digest.to_string(),
        }
    }

    /// The council's panel with this code, or its first panel.
    ///
    /// # Errors
    ///
    /// [`ServiceError::Invalid`] if the policy has no such panel.
    pub fn panel(&self, on: NaiveDate, code: Option<&str>) -> Result<&Panel, ServiceError> {
        self.panel_at("/panel", on, code)
    }

    /// As [`Self::panel`], with the error at this member of the request.
    pub fn panel_at(
        &self,
        pointer: &str,
        on: NaiveDate,
        code: Option<&str>,
    ) -> Result<&Panel, ServiceError> {
        self.policy(on)?.panel(code).ok_or_else(|| {
            let message = match self.days_of_panel(code) {
                Some(days) => {
                    format!("The council's policy has no such panel on {on}. It exists {days}.")
                }
                None if self.policy(on).is_ok_and(|it| it.rulebook.panels.is_empty()) => {
                    "The council's policy has no panel. Add one to its rulebook first.".to_owned()
                }
                None => {
                    let panels = self.policy(on).into_iter().flat_map(|it| &it.rulebook.panels);
                    with_choices(
                        "The council has no panel with this code.",
                        panels.map(|it| &it.code),
                    )
                }
            };
            ServiceError::invalid(pointer, "unknown_code", message)
        })
    }

    /// The periods in which the policy has a panel, such as `from 2018-05-01 until 2026-12-31`; `None` if no edition has it.
    fn days_of_panel(&self, code: Option<&str>) -> Option<String> {
        let (mut words, mut had_it) = (Vec::new(), false);
        for (index, policy) in self.council.policy().editions().iter().enumerate() {
            let has_it = policy.panel(code).is_some();
            // The first edition also applies to all earlier days.
            let from = policy.rulebook.edition.effective_from.filter(|_| index > 0);
            match from.filter(|_| has_it != had_it) {
                Some(day) if has_it && words.is_empty() => words.push(format!("from {day}")),
                Some(day) if has_it => words.push(format!("and from {day}")),
                Some(day) => words.extend(day.pred_opt().map(|last| format!("until {last}"))),
                None => {}
            }
            had_it = has_it;
        }
        (!words.is_empty()).then(|| words.join(" "))
    }

    pub async fn ask(
        &self,
        capability: Capability,
        as_of: NaiveDate,
        facts: Facts,
    ) -> Result<Answer, ServiceError> {
        let [answer] = self.ask_several([capability], as_of, facts).await?;
        Ok(answer)
    }

    /// Evaluates several capabilities on the same facts and returns one answer for each, in order.
    pub async fn ask_several<const N: usize>(
        &self,
        capabilities: [Capability; N],
        as_of: NaiveDate,
        facts: Facts,
    ) -> Result<[Answer; N], ServiceError> {
        self.ask_edition(self.policy(as_of)?, capabilities, as_of, facts).await
    }

    /// Like [`Self::ask_several`], for a given edition, which need not be in force on that day.
    pub async fn ask_edition<const N: usize>(
        &self,
        policy: &Policy,
        capabilities: [Capability; N],
        as_of: NaiveDate,
        facts: Facts,
    ) -> Result<[Answer; N], ServiceError> {
        let calendar = Calendar::of(self, policy, &capabilities, as_of).await?;
        self.ask_with(policy, &calendar, capabilities, as_of, facts).await
    }

    /// Like [`Self::ask_edition`], with a calendar that [`Calendar::of`] has already loaded for this edition, these capabilities
    /// and this day.
    pub async fn ask_with<const N: usize>(
        &self,
        policy: &Policy,
        calendar: &Calendar,
        capabilities: [Capability; N],
        as_of: NaiveDate,
        facts: Facts,
    ) -> Result<[Answer; N], ServiceError> {
        let (asked, rejected) = self.question(policy, calendar, as_of, facts);
        let mut answers = self.council.evaluate_several(capabilities, asked).await?;
        for (answer, capability) in answers.iter_mut().zip(capabilities) {
            answer.findings.extend(not_accepted(policy, capability, &rejected));
        }
        Ok(answers)
    }

    /// Evaluates one capability on the current thread, for a caller that is [off the async threads](Self::off_the_async_threads).
    pub fn ask_here(
        &self,
        policy: &Policy,
        calendar: &Calendar,
        capability: Capability,
        as_of: NaiveDate,
        facts: Facts,
    ) -> Result<Answer, ServiceError> {
        let (asked, rejected) = self.question(policy, calendar, as_of, facts);
        let mut answers =
            self.council.evaluate_several_here([(capability, Extent::Whole)], &[asked])?;
        let [mut answer] = answers.pop().ok_or_else(no_question)?;
        answer.findings.extend(not_accepted(policy, capability, &rejected));
        Ok(answer)
    }

    /// Evaluates one capability on several sets of facts and returns the answers in order.
    pub async fn ask_each(
        &self,
        capability: Capability,
        as_of: NaiveDate,
        facts: Vec<Facts>,
    ) -> Result<Vec<Answer>, ServiceError> {
        let policy = self.policy(as_of)?;
        let calendar = Calendar::of(self, policy, &[capability], as_of).await?;
        let questions =
            facts.into_iter().map(|facts| self.question(policy, &calendar, as_of, facts));
        let (asked, rejected): (Vec<EditionQuestion>, Vec<BTreeSet<FactName>>) = questions.unzip();
        let mut answers = self.council.evaluate_batch(capability, asked).await?;
        for (answer, rejected) in answers.iter_mut().zip(rejected) {
            answer.findings.extend(not_accepted(policy, capability, &rejected));
        }
        Ok(answers)
    }

    /// Builds a policy question. Also returns the names of the facts whose values the edition rejects.
    fn question(
        &self,
        policy: &Policy,
        calendar: &Calendar,
        as_of: NaiveDate,
        facts: Facts,
    ) -> (EditionQuestion, BTreeSet<FactName>) {
        let (mut facts, rejected) = named_as_council_does(policy, facts);
        calendar.add_to(policy, &mut facts);
        let edition = policy.rulebook.edition.id.clone();
        (EditionQuestion { edition, ..self.council.ask(as_of, facts) }, rejected)
    }
}

/// Converts each fact to the name and format that the council's dictionary defines. Also returns those that it rejects.
///
/// Facts outside the dictionary are left out: no rule can read them, and the plugin would reject the question.
fn named_as_council_does(policy: &Policy, facts: Facts) -> (Facts, BTreeSet<FactName>) {
    let (typed, others) = facts.renamed(policy.dictionary());
    with_accepted(typed, others, policy.dictionary())
}

impl From<EvaluateError> for ServiceError {
    fn from(error: EvaluateError) -> Self {
        match error {
            EvaluateError::Refused { code, message, clause } => {
                Self::Refused(vec![Fault::new("", code, message).citing(clause)])
            }
            EvaluateError::PluginFailed => Self::PluginFailed(error.to_string()),
            EvaluateError::NoSuchClause | EvaluateError::NotARule | EvaluateError::ServerFault => {
                no_question()
            }
        }
    }
}

fn no_question() -> ServiceError {
    ServiceError::Internal(StoreError::Corrupt(
        "the question cannot be evaluated by the council's policy",
    ))
}

/// Returns an error if an answer has a blocking finding; the error cites every clause that blocks.
pub fn refuse_blocked<'a>(
    policy: &Policy,
    answers: impl IntoIterator<Item = &'a Answer>,
    pointer: &str,
) -> Result<(), ServiceError> {
    let mut faults: Vec<Fault> = Vec::new();
    for answer in answers {
        for finding in answer.findings.iter().filter(|one| one.effect == Effect::Block) {
            let fault = fault(policy, finding, pointer);
            // A rule that serves two capabilities returns the same finding twice.
            let said = |one: &Fault| {
                (one.code == fault.code)
                    && one.message == fault.message
                    && one.clauses == fault.clauses
            };
            if !faults.iter().any(said) {
                faults.push(fault);
            }
        }
    }
    if faults.is_empty() { Ok(()) } else { Err(ServiceError::Refused(faults)) }
}

/// The error for a blocking finding. It names each missing fact by its label, for staff, and by its name in the API.
#[must_use]
pub fn fault(policy: &Policy, finding: &Finding, pointer: &str) -> Fault {
    let (mut message, dictionary) = (finding.message.clone(), policy.dictionary());
    let labelled = |name: &String| match dictionary.by_wire_name(name) {
        Some((fact, _)) => format!("{} ({name})", dictionary.label(fact)),
        None => name.clone(),
    };
    let missing: Vec<String> = finding.missing.iter().map(labelled).collect();
    if !missing.is_empty() {
        message.push_str(&format!(" Missing facts: {}.", missing.join("; ")));
    }
    Fault::new(pointer, finding.code.as_str(), message).citing(finding.clauses.iter().cloned())
}
