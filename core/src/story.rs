//! Works out which clauses a council's *stories* prove. A story is a scripted series of API requests with expected answers.
//! `permanence coverage` runs the stories; this module only counts what they show.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::code::ClauseId;
use crate::evaluation::Effect;
use crate::mechanism::Mechanism;
use crate::rulebook::{Clause, ClauseKind, Policy, Rule};

/// The stories that a plugin contains.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct Stories {
    /// The text of each file, by its name without `.yaml`.
    pub files: BTreeMap<String, String>,
    /// The clauses that raise a finding in a worked case. For a coded rule, that is the only way to know that it can.
    pub findings: BTreeSet<ClauseId>,
}

impl Stories {
    /// Whether there is nothing to store.
    pub fn is_empty(&self) -> bool {
        self.files.is_empty() && self.findings.is_empty()
    }
}

/// What one story shows.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Claims {
    /// Clauses that give a result or a follow-up.
    pub gives: BTreeSet<ClauseId>,
    /// Clauses that raise a finding or refuse a request.
    pub finds: BTreeSet<ClauseId>,
    /// Clauses whose finding the story then clears.
    pub clears: BTreeSet<ClauseId>,
}

/// How far a clause of kind `rule` is proved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "proof", rename_all = "snake_case")]
pub enum Standing {
    /// A story makes it take effect and, if it is a finding, clears it again.
    Enforced {
        /// The name of the first such story.
        story: String,
    },
    /// By its nature it only answers a question.
    OnlyAnswers {
        /// Why, as the rulebook says.
        reason: String,
    },
    /// No story proves it.
    NotProved {
        /// What is lacking.
        reason: String,
    },
}

/// The standing of every clause of kind `rule`. `stories` are those that pass, by name; `findings` are clauses that are
/// known to raise a finding, beside those whose mechanisms say so.
pub fn standings(
    policy: &Policy,
    stories: &BTreeMap<String, Claims>,
    findings: &BTreeSet<ClauseId>,
) -> BTreeMap<ClauseId, Standing> {
    let rules = policy.rulebook.clauses.iter().filter(|clause| clause.kind == ClauseKind::Rule);
    rules
        .map(|clause| {
            let id = &clause.id;
            let is_finding = findings.contains(id) || policy.rules_of(id).any(raises);
            (id.clone(), standing(clause, is_finding, stories))
        })
        .collect()
}

/// Whether a finding with this effect is something to put right.
pub fn needs_clearing(effect: Effect) -> bool {
    matches!(effect, Effect::Flag | Effect::Block)
}

fn standing(clause: &Clause, is_finding: bool, stories: &BTreeMap<String, Claims>) -> Standing {
    if let Some(reason) = &clause.only_answers {
        return Standing::OnlyAnswers { reason: reason.trim().to_owned() };
    }
    let first = |part: fn(&Claims) -> &BTreeSet<ClauseId>| -> Option<String> {
        let story = stories.iter().find(|(_, claims)| part(claims).contains(&clause.id));
        story.map(|(name, _)| name.clone())
    };
    let reason = match (first(|it| &it.clears), first(|it| &it.finds), first(|it| &it.gives)) {
        (Some(story), _, _) => return Standing::Enforced { story },
        (None, None, Some(story)) if !is_finding => return Standing::Enforced { story },
        (None, Some(story), _) => format!("the story {story} finds it, but does not clear it"),
        (None, None, _) if is_finding => {
            "it can raise a finding, and no story finds and clears one".to_owned()
        }
        (None, None, _) => "no story shows what it gives".to_owned(),
    };
    Standing::NotProved { reason }
}

/// Whether the parameters of a rule name a flag or a block.
fn raises(rule: &Rule) -> bool {
    let by_mechanism = match &rule.rule {
        Mechanism::Checklist(it) => it.flag.is_some() && needs_clearing(it.effect),
        Mechanism::MustBeRecorded(it) => it.flag.is_some() && needs_clearing(it.effect),
        Mechanism::Lookup(it) => {
            it.rows.iter().any(|row| row.flag.is_some() && needs_clearing(row.effect))
        }
        Mechanism::ClosedList(it) => needs_clearing(it.effect),
        Mechanism::Requirements(it) => needs_clearing(it.effect),
        Mechanism::CutOff(it) => it.flag_late.is_some(),
        Mechanism::DueDate(it) => it.flag.is_some(),
        Mechanism::EveryMonth(it) => it.flag.is_some(),
        Mechanism::SessionOf(it) => it.flag.is_some(),
        Mechanism::Steps(it) => it.flag.is_some(),
        Mechanism::TargetSitting(it) => it.flag.is_some(),
        Mechanism::Threshold(it) => it.flag.is_some(),
        Mechanism::SittingCalendar(it) => it.flag_date.is_some() || it.flag_time.is_some(),
        Mechanism::Seats(it) => it.blocks.is_some(),
        Mechanism::Quorum(_) | Mechanism::SameGrade(_) => true,
        Mechanism::LatePapers(_) | Mechanism::Slots(_) => true,
        _ => false,
    };
    by_mechanism || !rule.unmet.is_empty()
}
