//! Moving a child on a tracker: to another section, to another lead, or off the tracker. The policy can forbid a move.

use chrono::NaiveDate;
use permanence_core::contract::{code, fact};
use permanence_core::mechanism::Mechanism;
use permanence_core::rulebook::{Policy, TrackerSection};
use permanence_core::{Answer, Capability, Code, Effect, Finding};
use permanence_panel::due_work::trackers::{fits_nowhere, joined_in_error};
use permanence_panel::tasks::plausibility::refuse_before_child;
use permanence_panel::trackers::record::{Move, TrackerEntry};
use permanence_service::ask::refuse_blocked;
use permanence_service::codes::known_code;
use permanence_service::fact_sheet::read_sent;
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::ids::TrackerEntryId;
use serde_json::{Map, Value};

use super::service::{
    child_facts, find_current, future_date, lead_in, tracker_of, tracker_removed,
};

/// Maximum number of moves stored with an entry.
const MAX_MOVES: usize = 500;

/// Code of the finding for a move into a section that the policy does not propose for the child.
const NOT_DUE: &str = "transfer_not_due";

/// A move on a tracker, with the meeting that decided it.
#[derive(Debug, Clone, PartialEq)]
pub struct Transfer {
    pub to: Destination,
    /// Date of the move. Default: the date of the meeting, or today.
    pub moved_on: Option<NaiveDate>,
    /// Date of the meeting that decided the move.
    pub meeting_on: Option<NaiveDate>,
    pub meeting_ref: Option<String>,
    pub reason: Option<String>,
    /// Further facts for the policy, named as in its dictionary.
    pub facts: Map<String, Value>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Destination {
    /// Another section, or another lead in the same section.
    Section {
        /// Section. Default: the current one.
        section: Option<Code>,
        /// Lead. Default: the section's lead.
        lead: Option<Code>,
    },
    /// The child leaves the tracker.
    Off,
}

/// Moves a child on a tracker.
///
/// # Errors
/// [`ServiceError::Refused`] with the clause; [`ServiceError::NotFound`]; [`ServiceError::Stale`];
/// [`ServiceError::Invalid`]; [`ServiceError::Conflict`] if the child has already left the tracker.
pub async fn transfer(
    context: &CouncilContext,
    id: TrackerEntryId,
    admits: Admits,
    transfer: Transfer,
) -> Result<TrackerEntry, ServiceError> {
    let (mut entry, child) = find_current(context, id, &admits).await?;
    if entry.left_on.is_some() {
        let message = "The child has already left this tracker.";
        return Err(ServiceError::Conflict(message.into()));
    }
    let today = context.services.today();
    if let Some(day) = transfer.meeting_on {
        if day > today {
            return Err(future_date("/meetingOn"));
        }
        refuse_before_child(&child.case, day, "/meetingOn")?;
    }
    let moved_on = transfer.moved_on.or(transfer.meeting_on).unwrap_or(today);
    if moved_on > today {
        return Err(future_date("/movedOn"));
    }
    if moved_on < entry.joined_on {
        let message = "The date of the move is before the child joined the current section.";
        return Err(ServiceError::invalid("/movedOn", "before_its_start", message));
    }
    if entry.moves.last().is_some_and(|last| moved_on < last.moved_on) {
        let message = "The date is before the child's last move on this tracker. Give that day or a later one.";
        return Err(ServiceError::invalid("/movedOn", "out_of_order", message));
    }
    let policy = context.policy(moved_on)?;
    let (section, lead) = destination(policy, &entry, &transfer.to)?;
    let sent = read_sent("/facts", &transfer.facts, policy.dictionary())?;
    let outcome = match transfer.to {
        Destination::Off => code::ARCHIVED,
        Destination::Section { .. } => code::TRANSFERRED,
    };
    let mut sheet = child_facts(&child, &entry.content, policy, moved_on)?;
    sheet
        .text(fact::SECTION, entry.section.as_ref().map(Code::as_str))
        .text(fact::TO_SECTION, section.as_ref().map(Code::as_str))
        .code(fact::OUTCOME, Code::new(outcome).ok().as_ref())
        .day(fact::TRACKER_MEETING, transfer.meeting_on)
        .text(fact::TRACKER_MEETING_ID, transfer.meeting_ref.as_deref());
    for (name, value) in sent.iter() {
        sheet.set(name.as_str(), Some(value.clone()));
    }
    let answer = context.ask(Capability::Tracking, moved_on, sheet.into_facts()).await?;
    // Skip the policy only when removing a child who was added by mistake: its rules are for children who belong here.
    if transfer.to != Destination::Off || !joined_in_error(context, &child, &entry)? {
        refuse_blocked(policy, [&answer], "/toSection")?;
    }
    let mut findings = flags(&answer);
    if let (Some(section), true) = (&section, section != entry.section) {
        let tracker = tracker_of(policy, Some(&entry.tracker)).ok_or_else(tracker_removed)?;
        let known = tracker.section(section);
        findings.extend(known.and_then(|section| not_due(policy, &answer, section)));
    }
    if entry.moves.len() >= MAX_MOVES {
        let message = "The entry has reached the maximum number of moves.";
        return Err(ServiceError::Conflict(message.into()));
    }
    let fitted_nowhere = transfer.to == Destination::Off && fits_nowhere(context, &child, &entry)?;
    entry.moves.push(Move {
        moved_on,
        from_section: entry.section.clone(),
        to_section: section.clone(),
        from_lead: entry.lead.clone(),
        to_lead: lead.clone(),
        meeting_on: transfer.meeting_on,
        reason: transfer.reason.clone(),
        fitted_nowhere,
        findings,
        edition: answer.edition,
    });
    match transfer.to {
        Destination::Off => entry.left_on = Some(moved_on),
        Destination::Section { .. } => {
            if section != entry.section {
                entry.joined_on = moved_on;
            }
            entry.section = section;
            entry.lead = lead;
        }
    }
    entry.judged_by = context.judged_by(policy);
    let why = transfer.reason;
    context.work().write(async move |unit| unit.update(entry, why).await).await
}

/// The section and the lead after the move; `None` if the child leaves the tracker.
fn destination(
    policy: &Policy,
    entry: &TrackerEntry,
    to: &Destination,
) -> Result<(Option<Code>, Option<Code>), ServiceError> {
    let Destination::Section { section, lead } = to else {
        return Ok((None, None));
    };
    let tracker = tracker_of(policy, Some(&entry.tracker)).ok_or_else(tracker_removed)?;
    if let Some(lead) = lead {
        known_code(policy, "roles", "/toLead", lead)?;
    }
    let section = section.clone().or_else(|| entry.section.clone());
    let lead = lead_in(tracker, "/toSection", section.as_ref(), lead.clone())?;
    if section == entry.section && lead == entry.lead {
        let message = "The child is already in this section with this lead.";
        return Err(ServiceError::invalid("/toSection", "no_change", message));
    }
    Ok((section, lead))
}

/// Findings that flag the move without forbidding it.
fn flags(answer: &Answer) -> Vec<Finding> {
    let flagged = |finding: &&Finding| finding.effect == Effect::Flag;
    answer.findings.iter().filter(flagged).cloned().collect()
}

/// The finding for a move into a section that the policy does not propose for the child; `None` if the policy makes no
/// proposal.
fn not_due(policy: &Policy, answer: &Answer, to: &TrackerSection) -> Option<Finding> {
    for rule in policy.rules(Capability::Tracking) {
        let Mechanism::Candidates(candidates) = &rule.rule else {
            continue;
        };
        let Some(Value::Array(proposed)) = answer.results.get(&candidates.returns.camel()) else {
            continue;
        };
        let named = |name: &str| to.code == *name || to.called.iter().any(|called| called == name);
        // Skip rules that never propose this section, such as those for other routes.
        if !candidates.of.iter().any(|one| named(&one.name)) {
            continue;
        }
        if proposed.iter().filter_map(Value::as_str).any(named) {
            continue;
        }
        let code = Code::new(NOT_DUE).ok()?;
        let message =
            "The policy does not propose this section for the child, based on the recorded facts.";
        let mut finding = Finding::new(code, Effect::Flag, message);
        finding.clauses.clone_from(&rule.clauses);
        let at = candidates.returns.camel();
        finding.evidence.insert(at, Value::Array(proposed.clone()));
        return Some(finding);
    }
    None
}
