//! Checks a distribution of minutes against the council's policy: who may receive them, and who has not received them yet.

use chrono::NaiveDate;
use permanence_cases::facts::child::child_of;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::contract::{Output, Reading, fact};
use permanence_core::rulebook::{Policy, PostKind};
use permanence_core::{Capability, Code};
use permanence_service::fact_sheet::{FactSheet, code_list, sentence};
use permanence_service::{CouncilContext, Fault, ServiceError, Unit};
use permanence_store::ids::SittingId;
use serde_json::{Value, json};

use super::completion::Completion;
use super::judgement::{TaskDecision, known};
use super::minutes_steps::pass_to_minutes_in_txn;
use super::record::{Disclosure, FollowUpKind, Task, TaskDetails, joined};
use crate::sittings::record::chair_role;
use crate::sittings::service::get as sitting;

impl Disclosure {
    /// Reads the disclosure from the details of a completion.
    pub(crate) fn of(done: &Completion) -> Self {
        let TaskDetails { legal_advice_taken, chair_consent, .. } = done.details;
        Self { legal_advice_taken, chair_consent }
    }

    /// The disclosure as details of a completion.
    pub(crate) fn details(self) -> TaskDetails {
        let Self { legal_advice_taken, chair_consent } = self;
        TaskDetails { legal_advice_taken, chair_consent, ..TaskDetails::default() }
    }

    /// Refuses the recipients to whom the policy does not let minutes be disclosed, with its clauses.
    pub(crate) async fn check(
        self,
        context: &CouncilContext,
        on: NaiveDate,
        sitting_id: Option<SittingId>,
        sent_to: &[Code],
    ) -> Result<(), ServiceError> {
        let policy = context.policy(on)?;
        let Some(capability) = confidentiality(policy) else { return Ok(()) };
        let panel = match sitting_id {
            Some(id) => Some(sitting(context, id).await?.panel),
            None => None,
        };
        let mut faults: Vec<Fault> = Vec::new();
        for (index, role) in sent_to.iter().enumerate() {
            if is_of_panel(policy, panel.as_ref(), role) {
                continue;
            }
            let mut sheet = FactSheet::default();
            sheet
                .code(fact::PANEL, panel.as_ref())
                .code(fact::REQUESTED_BY, Some(role))
                .answer(fact::LEGAL_ADVICE_TAKEN, Some(self.legal_advice_taken == Some(true)))
                .answer(fact::CHAIR_CONSENT, Some(self.chair_consent == Some(true)));
            let answer = context.ask(capability, on, sheet.into_facts()).await?;
            let allowed = Output::DisclosureAllowed.value(policy, &answer);
            if matches!(allowed, Reading::NoRule | Reading::Known(Value::Bool(true))) {
                continue;
            }
            let clauses = Output::DisclosureAllowed.clauses(policy, &answer);
            let mut message =
                "The policy does not allow this recipient to have the minutes.".to_owned();
            for finding in &answer.findings {
                if finding.clauses.iter().any(|id| clauses.contains(id)) {
                    message = format!("{message} {}", sentence(&finding.message));
                }
            }
            message.push_str(" State what was obtained in legalAdviceTaken and chairConsent.");
            let fault = Fault::new(format!("/sentTo/{index}"), "disclosure_not_allowed", message);
            faults.push(fault.citing(clauses));
        }
        if faults.is_empty() { Ok(()) } else { Err(ServiceError::Refused(faults)) }
    }
}

/// The capability that answers who may have minutes, if the policy has a rule on it.
fn confidentiality(policy: &Policy) -> Option<Capability> {
    let clauses = policy.rulebook.clauses.iter();
    clauses.filter(|clause| clause.topic == *"confidentiality").find_map(|it| it.capability())
}

/// Whether a role belongs to the panel: its chair, a member or its staff. Sending them the minutes is not a disclosure.
fn is_of_panel(policy: &Policy, panel: Option<&Code>, role: &Code) -> bool {
    let panels = policy.rulebook.panels.iter().filter(|it| panel.is_none_or(|own| it.code == *own));
    let mut posts = panels.flat_map(|panel| &panel.members);
    *role == *PANEL_CHAIR || posts.any(|post| post.role == *role && post.part != PostKind::Invited)
}

/// One occasion on which a document is sent.
/// It completes the distribution task once all required recipients have the document.
#[derive(Debug, Clone)]
pub(crate) struct Sending {
    task: Task,
    done: Completion,
    sent_to: Vec<Code>,
    is_complete: bool,
}

impl Sending {
    /// Adds the recipients to those of earlier sendings, and asks the policy who is missing.
    pub(crate) async fn of(
        context: &CouncilContext,
        task: Task,
        mut done: Completion,
        sent_to: &[Code],
    ) -> Result<Self, ServiceError> {
        let on = done.on.unwrap_or_else(|| context.services.today());
        let all = joined(task.details.sent_to.clone().unwrap_or_default(), sent_to);
        let missing = ask_missing(context, &task, on, &all).await?;
        let is_complete = missing.is_empty();
        done.details.sent_to = Some(all);
        done.details
            .other
            .insert(Output::MissingRecipients.name().to_owned(), Value::Array(missing));
        done.details.other.insert("lastSentOn".to_owned(), json!(on));
        // The task still has the policy's refusal from the day of the decision.
        // The policy has allowed this sending, so that refusal is cleared.
        if task.details.other.get("accepted") == Some(&Value::Bool(false)) {
            done.details.other.insert("accepted".to_owned(), Value::Bool(true));
            done.details.other.insert("error".to_owned(), Value::Null);
        }
        done.note = done.note.or_else(|| task.note.clone());
        Ok(Self { task, done, sent_to: sent_to.to_vec(), is_complete })
    }

    /// Stores the sending if the task has not changed since it was read.
    pub(crate) async fn store_in_txn(
        self,
        unit: &mut Unit<'_>,
        today: NaiveDate,
    ) -> Result<Task, ServiceError> {
        let Self { task, mut done, sent_to, is_complete } = self;
        if is_complete {
            let (on, disclosure) = (done.on.unwrap_or(today), Disclosure::of(&done));
            let version = pass_to_minutes_in_txn(unit, &task, on, &sent_to, disclosure).await?;
            done.details.marks.minutes_version = version;
            return done.store_in_txn(unit, task, today).await;
        }
        done.store_partial_in_txn(unit, task).await
    }
}

/// The roles to which the policy sends a letter, a document or a notice.
pub(crate) fn recipients(task: &Task) -> Vec<Code> {
    if task.kind == FollowUpKind::Notice {
        return task.responsible_role.iter().cloned().collect();
    }
    let mut roles = task.details.recipients.clone().unwrap_or_default();
    for output in [Output::Addressees, Output::Copies, Output::MissingRecipients] {
        roles = joined(roles, &roles_in(&task.details, output));
    }
    roles
}

/// The roles that a result of the policy lists in the details of a task.
pub(crate) fn roles_in(details: &TaskDetails, output: Output) -> Vec<Code> {
    let listed = details.other.get(output.name()).and_then(Value::as_array).into_iter().flatten();
    listed.filter_map(|role| Code::new(role.as_str()?).ok()).collect()
}

async fn ask_missing(
    context: &CouncilContext,
    task: &Task,
    on: NaiveDate,
    sent_to: &[Code],
) -> Result<Vec<Value>, ServiceError> {
    let facts = match (known(context, task).await?, task.case_id) {
        (Some(TaskDecision { facts, .. }), _) => facts,
        (None, Some(case)) if task.details.occasion_on.is_some() => {
            let today = context.services.today();
            child_of(context, case).await?.facts(context.policy(today)?.dictionary(), today)?
        }
        (None, _) => return Ok(Vec::new()),
    };
    let mut chair = facts.code(fact::CHAIR).cloned();
    if let (None, Some(id)) = (&chair, task.sitting_id) {
        // An attendance list need not name the chair if it was the planned one.
        chair = chair_role(&sitting(context, id).await?, facts.code(fact::SESSION));
    }
    let mut sheet = FactSheet::from(facts);
    sheet.code(fact::CHAIR, chair.as_ref());
    sheet.day(fact::DISTRIBUTED_ON, Some(on)).set(fact::SENT_TO, Some(code_list(sent_to)));
    let answer = context.ask(Capability::FollowUp, on, sheet.into_facts()).await?;
    let all = Output::MissingRecipients.by_clause(context.policy(on)?, &answer);
    let own = all.iter().filter(|(clause, _)| task.clauses.contains(clause));
    Ok(own.filter_map(|(_, list)| list.as_array()).flatten().cloned().collect())
}
