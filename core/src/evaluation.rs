//! Questions and answers of policy evaluation. Every capability has the same format, which plugins, server,
//! specification and clients share.

mod answer;
mod follow_up;

use std::fmt;

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::code::{ClauseId, Code, FactName};
use crate::facts::Facts;
use crate::lists::add_new;

pub use answer::Answer;
pub(crate) use follow_up::add;
pub use follow_up::{FollowUp, FollowUpKind};

/// What can be asked of a council's policy.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema,
)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum Capability {
    /// Sittings, sessions, chairs and slots, with each sitting's own deadlines.
    Sittings,
    /// Whether an attendance is quorate, who may chair, who is missing.
    Quorum,
    /// Whether a request may go to a sitting, who must attend, whether legal advice is needed.
    Booking,
    /// The checklist of papers, when they are due, what happens when they are late.
    Paperwork,
    /// Which outcomes exist, who decides, what must be recorded.
    Decision,
    /// Whether an item may be decided outside panel, by whom, and on what grounds.
    UrgentDecision,
    /// Actions, letters, records, minutes and who receives what.
    FollowUp,
    /// Every date that the facts imply, with its status.
    Checkpoints,
    /// Every flag for drift that the facts raise.
    Exceptions,
    /// Which panel or meeting must or may consider a request.
    Routing,
    /// Whether a plan, record or form is complete and complies with the policy.
    PlanCheck,
    /// Tracker sections, leads and transfers.
    Tracking,
    /// Periodic reports and indicators.
    Reports,
}

impl Capability {
    /// All capabilities.
    pub const ALL: [Self; 13] = [
        Self::Sittings,
        Self::Quorum,
        Self::Booking,
        Self::Paperwork,
        Self::Decision,
        Self::UrgentDecision,
        Self::FollowUp,
        Self::Checkpoints,
        Self::Exceptions,
        Self::Routing,
        Self::PlanCheck,
        Self::Tracking,
        Self::Reports,
    ];

    /// The capability's code.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Sittings => "sittings",
            Self::Quorum => "quorum",
            Self::Booking => "booking",
            Self::Paperwork => "paperwork",
            Self::Decision => "decision",
            Self::UrgentDecision => "urgent_decision",
            Self::FollowUp => "follow_up",
            Self::Checkpoints => "checkpoints",
            Self::Exceptions => "exceptions",
            Self::Routing => "routing",
            Self::PlanCheck => "plan_check",
            Self::Tracking => "tracking",
            Self::Reports => "reports",
        }
    }

    /// The API operation that evaluates it without storing anything.
    pub fn operation(self) -> &'static str {
        match self {
            Self::Sittings => "evaluateSittings",
            Self::Quorum => "evaluateQuorum",
            Self::Booking => "evaluateBooking",
            Self::Paperwork => "evaluatePaperwork",
            Self::Decision => "evaluateDecision",
            Self::UrgentDecision => "evaluateUrgentDecision",
            Self::FollowUp => "evaluateFollowUp",
            Self::Checkpoints => "evaluateCheckpoints",
            Self::Exceptions => "evaluateExceptions",
            Self::Routing => "evaluateRouting",
            Self::PlanCheck => "evaluatePlan",
            Self::Tracking => "evaluateTracking",
            Self::Reports => "evaluateReports",
        }
    }

    /// The capability that a clause of this topic belongs to, unless its entry says otherwise.
    pub fn of_topic(topic: &str) -> Option<Self> {
        let has = |(_, topics): &&(Self, &[&str])| topics.contains(&topic);
        Self::TOPICS.iter().find(has).map(|(capability, _)| *capability)
    }

    /// The topics that belong to a capability.
    pub fn topics() -> impl Iterator<Item = &'static str> + Clone {
        Self::TOPICS.iter().flat_map(|(_, topics)| topics.iter().copied())
    }

    const TOPICS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Sittings, &["frequency", "slot"]),
        (Self::Quorum, &["quorum", "chair", "membership", "substitution"]),
        (Self::Booking, &["booking", "attendance", "legal_advice"]),
        (Self::Paperwork, &["paperwork", "removal"]),
        (Self::Decision, &["decision", "confidentiality", "retrospective"]),
        (Self::UrgentDecision, &["urgent_decision"]),
        (Self::FollowUp, &["action", "letter", "minutes", "distribution", "record"]),
        (Self::Checkpoints, &["deadline", "checkpoint", "assessment", "meeting"]),
        (Self::Exceptions, &["exception"]),
        (Self::Routing, &["route", "role"]),
        (Self::PlanCheck, &["option", "order", "principle", "guidance", "form"]),
        (Self::Tracking, &["tracker"]),
        (Self::Reports, &["report", "kpi"]),
    ];
}

impl fmt::Display for Capability {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// A policy question as it is sent: the facts are still JSON, with names in camel case.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "camelCase")]
pub struct Request {
    /// The day the question is about; today if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub as_of: Option<NaiveDate>,
    /// The rulebook edition to apply; if absent, the one for that day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edition: Option<String>,
    /// The known facts, named as in the council's dictionary. An absent fact is unknown; null means known to be none.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(value_type = Object))]
    pub facts: Map<String, Value>,
}

/// A policy question with parsed facts, which the rules evaluate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Question {
    /// The day the question is about.
    pub as_of: NaiveDate,
    /// The known facts.
    pub facts: Facts,
}

/// How sure a finding is.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum Certainty {
    /// The facts settle it.
    Certain,
    /// The clock may have started earlier than the data shows.
    AtLeast,
    /// Facts are missing that would settle it; `missing` names them.
    CannotBeKnown,
}

/// What a finding does.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum Effect {
    /// The data is accepted and the flag reported.
    Flag,
    /// The request is refused and nothing changes.
    Block,
    /// A follow-up action is created.
    CreateAction,
    /// Explains an answer.
    Reason,
}

/// How grave a flag is.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize, JsonSchema,
)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// Shown; needs no action.
    Information,
    /// Should be looked at.
    #[default]
    Warning,
    /// Should have been dealt with already.
    Escalated,
}

/// One finding of a policy question.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "camelCase")]
pub struct Finding {
    /// Flag, reason, error or action code of the vocabulary.
    #[cfg_attr(feature = "openapi", schema(value_type = String, max_length = 80, example = "paperwork_late"))]
    pub code: Code,
    /// What it does.
    pub effect: Effect,
    /// How grave it is.
    #[serde(default)]
    pub severity: Severity,
    /// The clauses it comes from.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>, max_items = 200, example = json!(["ANY-EXCEPTION-01"])))]
    pub clauses: Vec<ClauseId>,
    /// Why, in a sentence for a social worker. It names no person.
    #[cfg_attr(
        feature = "openapi",
        schema(
            max_length = 4000,
            example = "There is no plan four months after the child came into care."
        )
    )]
    pub message: String,
    /// The day the clock started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<NaiveDate>,
    /// The last day in time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub due_on: Option<NaiveDate>,
    /// The day the clock ran out: the first day on which the finding holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ran_out_on: Option<NaiveDate>,
    /// The role that the rule names. For a stored child, `step.responsibleRole` in `listExceptions` is the role that can act.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>, max_length = 80, example = "team_manager"))]
    pub responsible_role: Option<Code>,
    /// The facts it rests on.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(value_type = Object))]
    pub evidence: Map<String, Value>,
    /// How sure it is.
    pub certainty: Certainty,
    /// The facts that would settle it.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(max_items = 200, example = json!([])))]
    pub missing: Vec<String>,
    /// The last day of the imported data that it rests on. It is known as of this day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub known_to: Option<NaiveDate>,
    /// What it is about. Findings of the law and of a policy with the same matter are resolved by the same step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>, max_length = 80, example = "permanence_plan"))]
    pub matter: Option<Code>,
    /// What to do about it. In `listExceptions` and `getCaseOverview` it is `step.text`, which follows the work that is under way.
    /// Elsewhere it is the rule's own sentence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(
        feature = "openapi",
        schema(
            max_length = 4000,
            example = "Agree a permanence plan. Record it in the case system."
        )
    )]
    pub next_step: Option<String>,
    /// The rule that raised the finding, set by the evaluator. The server's own findings have none.
    #[serde(skip)]
    pub rule: Option<crate::rulebook::RuleId>,
}

impl Finding {
    /// The entry of `missing` for a time limit that ran out after the last day of the data.
    pub const NEWER_DATA: &'static str = "recordsKnownTo";

    /// A certain finding with only a code, an effect and a message; the evaluator adds the clauses.
    pub fn new(code: Code, effect: Effect, message: impl Into<String>) -> Self {
        Self {
            code,
            effect,
            severity: Severity::Warning,
            clauses: Vec::new(),
            message: message.into(),
            since: None,
            due_on: None,
            ran_out_on: None,
            responsible_role: None,
            evidence: Map::new(),
            certainty: Certainty::Certain,
            missing: Vec::new(),
            known_to: None,
            matter: None,
            next_step: None,
            rule: None,
        }
    }

    /// Adds facts to `missing`, each once. If there are any, the certainty becomes `cannot_be_known`.
    pub(crate) fn lacks(&mut self, facts: impl IntoIterator<Item = FactName>) {
        for name in facts.into_iter().map(|name| name.camel()) {
            self.certainty = Certainty::CannotBeKnown;
            add_new(&mut self.missing, [name]);
        }
    }
}

/// The answer of one rule: results and findings, and the clauses they come from.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ClauseAnswer {
    /// The clauses behind it.
    pub clauses: Vec<ClauseId>,
    /// Computed results, with names in camel case.
    pub results: Map<String, Value>,
    /// Findings; those without clauses get the clauses of the rule.
    pub findings: Vec<Finding>,
}

impl ClauseAnswer {
    /// Sets a result under its name in camel case.
    pub fn set(&mut self, name: &FactName, value: impl Into<Value>) {
        self.results.insert(name.camel(), value.into());
    }
}
