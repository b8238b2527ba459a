//! Turns the policy's answers into drafts of tasks, for a new decision or a new booking. `engine.rs` stores them.

use chrono::NaiveDate;
use permanence_core::contract::code::RATIFY;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_core::contract::code::task::OBTAIN_DECISION;
use permanence_core::contract::tasks::default_due_on;
use permanence_core::contract::{Output, Reading, fact};
use permanence_core::evaluation::{FollowUp, FollowUpKind as PolicyKind};
use permanence_core::rulebook::Policy;
use permanence_core::tasks::A_WEEK;
use permanence_core::{Answer, Capability, Code, Effect, Facts};
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Map, Value};

use super::filing::with_decision;
use super::judgement::add_decided;
use super::record::{FollowUpKind, TaskDetails};
use super::service::{Draft, notices};
use super::siblings::marked;

/// An action set by the panel, in addition to those required by the policy.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewAction {
    pub action: Code,
    pub description: Option<String>,
    /// Role responsible for the action. Default: as in the policy.
    pub responsible_role: Option<Code>,
    /// Role that carries out the action, if different.
    pub assigned_to: Option<Code>,
    pub due_on: Option<NaiveDate>,
}

/// Asks the policy for the tasks of a decision: those that it requires with the decision but not without it, and
/// the actions set by the panel.
pub async fn arising(
    context: &CouncilContext,
    as_of: NaiveDate,
    without: Facts,
    mut with: Facts,
    set: &[NewAction],
) -> Result<Vec<Draft>, ServiceError> {
    add_decided(&mut with, as_of, None);
    let request = with.code(fact::REQUEST_TYPE).cloned();
    let mut answers =
        context.ask_each(Capability::FollowUp, as_of, vec![without, with]).await?.into_iter();
    let (Some(without), Some(with)) = (answers.next(), answers.next()) else {
        return Err(ServiceError::PluginFailed("an answer is missing".into()));
    };
    let policy = context.policy(as_of)?;
    let mut drafts = with_decision(policy, drafts(&without, &with), request.as_ref(), as_of);
    // No task is needed to put the child on a tracker that the server fills itself.
    let followed = policy.rulebook.trackers.iter().filter(|it| it.follows_decisions);
    drafts.retain(|draft| followed.clone().all(|it| it.code != draft.code));
    drafts.extend(set.iter().map(|action| set_by_panel(action, policy, &with)));
    for action in
        drafts.iter_mut().filter(|it| it.kind == FollowUpKind::Action && it.due_on.is_none())
    {
        action.due_on = default_due_on(policy, &with, &action.code, &action.clauses);
        // Obtaining the decision is one of the server's own steps, so it is due in a week even if a rule creates it.
        if action.due_on.is_none() && action.code == *OBTAIN_DECISION {
            action.due_on = as_of.checked_add_days(A_WEEK);
        }
    }
    Ok(marked(policy, drafts))
}

/// The task for an action that the panel set. Without a responsible role, it gets the policy's general role for actions.
/// If the policy has none either, an action with a description goes to the social worker.
fn set_by_panel(action: &NewAction, policy: &Policy, answer: &Answer) -> Draft {
    let said = Output::Responsible.code(policy, answer).known();
    let clauses = said.iter().flat_map(|_| Output::Responsible.clauses(policy, answer)).collect();
    let mut reported = Map::new();
    for output in [Output::ReportedTo, Output::ReportedAt] {
        let value = match output.value(policy, answer) {
            Reading::Known(value) => value,
            Reading::Unknown => Value::Null,
            Reading::Conflicting | Reading::NoRule => continue,
        };
        reported.insert(output.name().into(), value);
    }
    let mut details = TaskDetails {
        set_by_panel: Some(true),
        description: action.description.clone(),
        assigned_to: action.assigned_to.clone(),
        ..reported.into()
    };
    details.show_null("description");
    details.show_null("assignedTo");
    let of_typed = action.description.as_ref().and_then(|_| Code::new(SOCIAL_WORKER).ok());
    Draft {
        kind: FollowUpKind::Action,
        code: action.action.clone(),
        responsible_role: action.responsible_role.clone().or(said).or(of_typed),
        due_on: action.due_on,
        clauses,
        details,
    }
}

/// The tasks of the answer with the decision, without the actions and notices that do not depend on the decision.
fn drafts(without: &Answer, with: &Answer) -> Vec<Draft> {
    let mut drafts: Vec<Draft> = Vec::new();
    for one in &with.follow_ups {
        if one.kind == PolicyKind::Notice {
            if !lists(without, one) {
                drafts.extend(notices(one, one.due_on));
            }
        } else if !names(with, one) {
            join(&mut drafts, Draft::from(one));
        } else if !names(without, one) {
            drafts.push(Draft::from(one));
        }
    }
    drafts
}

/// Whether an answer lists the same task.
fn lists(answer: &Answer, one: &FollowUp) -> bool {
    answer.follow_ups.iter().any(|other| {
        other.kind == one.kind && other.code == one.code && other.clauses == one.clauses
    })
}

/// Whether the task is an action among the findings of an answer.
fn names(answer: &Answer, one: &FollowUp) -> bool {
    answer.findings.iter().any(|finding| {
        finding.effect == Effect::CreateAction
            && finding.code == one.code
            && finding.clauses == one.clauses
            && finding.responsible_role == one.responsible_role
    })
}

/// Adds a draft, or merges it with an existing draft of the same kind and code.
fn join(drafts: &mut Vec<Draft>, draft: Draft) {
    let known =
        drafts.iter_mut().find(|known| known.kind == draft.kind && known.code == draft.code);
    match known {
        Some(known) => known.add(draft),
        None => drafts.push(draft),
    }
}

/// The tasks that a booking creates immediately. Notices are sent on their due date, and the ratification of an urgent
/// decision is created with that decision.
pub(crate) fn asked_for(policy: &Policy, answer: &Answer) -> Vec<Draft> {
    let waits = |one: &&FollowUp| one.kind == PolicyKind::Notice || one.code == *RATIFY;
    marked(policy, answer.follow_ups.iter().filter(|one| !waits(one)).map(Draft::from).collect())
}

impl From<&FollowUp> for Draft {
    fn from(one: &FollowUp) -> Self {
        Self {
            kind: one.kind.into(),
            code: one.code.clone(),
            responsible_role: one.responsible_role.clone(),
            due_on: one.due_on,
            clauses: one.clauses.clone(),
            details: one.details.clone().into(),
        }
    }
}

impl Draft {
    /// Merges another draft of the same task into this one, whose own values take precedence.
    pub(crate) fn add(&mut self, other: Self) {
        self.due_on = self.due_on.or(other.due_on);
        self.responsible_role = self.responsible_role.take().or(other.responsible_role);
        for clause in other.clauses {
            if !self.clauses.contains(&clause) {
                self.clauses.push(clause);
            }
        }
        self.details.fill_from(&other.details);
    }
}
