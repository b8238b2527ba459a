//! How each clause of a policy is met: the rule that enforces it, the place that records it, or the text that is shown.
//!
//! The links are derived from the rulebook itself, so they cannot claim more than the software does.

use schemars::JsonSchema;
use serde::Serialize;

use crate::code::{ClauseId, Code};
use crate::evaluation::Capability;
use crate::rulebook::{About, Clause, ClauseKind, Held, Policy, Rule};

/// A clause with everything that meets it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Met {
    /// The clause.
    pub clause: ClauseId,
    /// Its subject.
    pub topic: Code,
    /// How it is to be met.
    pub kind: ClauseKind,
    /// What meets it; empty if nothing does.
    pub by: Vec<Link>,
}

/// Something that meets a clause.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Link {
    /// Its kind.
    pub by: By,
    /// The name of what meets the clause: a rule's mechanism, a form, a fact or a list.
    pub target: String,
    /// Its entries that the clause is about, such as fields of a form.
    pub entries: Vec<String>,
    /// The operations of the API that record or return it.
    pub operations: Vec<String>,
}

/// What a clause is met by.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum By {
    /// A rule computes or enforces it.
    Rule,
    /// It is a field of a form.
    Form,
    /// It is a fact of a case.
    Fact,
    /// A code list has it.
    Codes,
    /// It is a post on a panel.
    Posts,
    /// It is a kind of request that a panel accepts.
    Requests,
    /// A rule returns it: a paper, an action, a recipient, a step.
    Entries,
    /// It is a section or field of a tracker.
    Tracker,
    /// It is part of the definition of a report.
    Report,
    /// It is a field of an operation's request.
    Operation,
    /// It is part of the edition itself.
    Edition,
    /// It is a constant of the policy, returned as such.
    Values,
    /// It is shown as guidance.
    Guidance,
}

const NONE: [&str; 0] = [];

/// How every clause of an edition is met, in the order of the rulebook.
pub fn coverage(policy: &Policy) -> Vec<Met> {
    policy.rulebook.clauses.iter().map(|clause| of(policy, clause)).collect()
}

/// How one clause is met.
pub fn of(policy: &Policy, clause: &Clause) -> Met {
    let by = match clause.kind {
        ClauseKind::Rule => {
            policy.rules_of(&clause.id).map(|rule| enforced(rule, clause)).collect()
        }
        ClauseKind::Data => {
            clause.held_in.iter().map(|held| recorded(policy, clause, held)).collect()
        }
        ClauseKind::Text => {
            vec![link(By::Guidance, clause.topic.as_str(), NONE, &["listGuidance"])]
        }
    };
    Met { clause: clause.id.clone(), topic: clause.topic.clone(), kind: clause.kind, by }
}

fn enforced(rule: &Rule, clause: &Clause) -> Link {
    let asked = clause.capability().into_iter().chain(rule.also.iter().copied());
    let mut operations = vec!["evaluateClause"];
    operations.extend(asked.map(Capability::operation));
    let coded = rule.rule.coded().map(|coded| format!("coded {}", coded.name));
    link(By::Rule, coded.as_deref().unwrap_or(rule.rule.name()), NONE, &operations)
}

fn recorded(policy: &Policy, clause: &Clause, held: &Held) -> Link {
    match held {
        Held::Form { form, fields } => {
            link(By::Form, form.as_str(), fields, handed_in(policy, form))
        }
        Held::Fact { fact, codes } => {
            link(By::Fact, fact.as_str(), codes, &["putCaseFact", "getCaseFact"])
        }
        Held::Codes { list, codes } => link(By::Codes, list.as_str(), codes, &["listCodes"]),
        Held::Posts { panel, roles } => {
            link(By::Posts, panel.as_str(), roles, &["appointMember", "listMembers"])
        }
        Held::Requests { panel, types } => {
            link(By::Requests, panel.as_str(), types, &["createBooking", "getCouncil"])
        }
        Held::Entries { clause: other, entries } => {
            let capability = policy.clause(other).and_then(Clause::capability);
            link(By::Entries, other.as_str(), entries, capability.map_or(&[], hands_out))
        }
        Held::Tracker { tracker, sections, fields } => {
            let entries =
                sections.iter().map(Code::as_str).chain(fields.iter().map(String::as_str));
            let operations = ["recordTrackerEntry", "listTrackerEntries"];
            link(By::Tracker, tracker.as_str(), entries, &operations)
        }
        Held::Report { report, indicators } => {
            link(By::Report, report.as_str(), indicators, &["listReports"])
        }
        Held::Operation { operation, member } => link(By::Operation, member, NONE, &[operation]),
        Held::Edition => link(By::Edition, &policy.rulebook.edition.id, NONE, &["getCouncil"]),
        Held::Values { names } => link(By::Values, clause.id.as_str(), names, &["getClause"]),
    }
}

/// The operations that submit and read a form.
fn handed_in(policy: &Policy, form: &Code) -> &'static [&'static str] {
    let form = policy.rulebook.forms.iter().find(|it| it.code == *form);
    match form.map(|form| form.about) {
        Some(About::Council) => &["submitCouncilForm", "getForm", "getFormSubmission"],
        Some(About::Case) | None => &["submitForm", "getForm", "getFormSubmission"],
    }
}

/// The operations that record or return the entries of a rule.
fn hands_out(capability: Capability) -> &'static [&'static str] {
    match capability {
        Capability::Paperwork => &["getBooking", "submitPaperwork"],
        Capability::FollowUp => &["listTasks", "completeTask"],
        Capability::Decision => &["recordDecision", "getDecision"],
        Capability::UrgentDecision => &["recordUrgentDecision"],
        Capability::Quorum => &["recordAttendance"],
        Capability::Booking => &["createBooking", "getBooking"],
        Capability::Sittings => &["listSittings"],
        Capability::Checkpoints => &["listCheckpoints"],
        Capability::Exceptions => &["listExceptions"],
        Capability::Routing => &["evaluateRouting"],
        Capability::PlanCheck => &["evaluatePlan"],
        Capability::Tracking => &["evaluateTracking"],
        Capability::Reports => &["evaluateReports"],
    }
}

fn link<E: ToString>(
    by: By,
    target: &str,
    entries: impl IntoIterator<Item = E>,
    operations: &[&str],
) -> Link {
    Link {
        by,
        target: target.to_owned(),
        entries: entries.into_iter().map(|entry| entry.to_string()).collect(),
        operations: operations.iter().map(|id| (*id).to_owned()).collect(),
    }
}
