//! Works out where a clause has an effect, such as on the weekly list or on a booking, and says so in words for a council
//! officer.

use std::collections::BTreeSet;
use std::fmt;

use super::supplied::{capabilities, is_supplied, read_by};
use super::{Output, code};
use crate::code::{ClauseId, Code};
use crate::evaluation::{Capability, Effect, FollowUpKind};
use crate::mechanism::Mechanism;
use crate::rulebook::{ClauseKind, Policy, Rule};

macro_rules! acts {
    ($($variant:ident = $words:literal,)*) => {
        /// A place in the service where a clause has an effect.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub enum ClauseEffect {
            $(#[doc = concat!("\"", $words, "\"")] $variant,)*
        }

        impl fmt::Display for ClauseEffect {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.pad(match self {
                    $(Self::$variant => $words,)*
                })
            }
        }
    };
}

acts! {
    WeeklyList = "weekly list",
    DatesOfChild = "dates of a child",
    TaskOfChild = "task for a child",
    SignOff = "sign-off of an exception report",
    Calendar = "calendar",
    RefusesBooking = "refuses a booking",
    Checklist = "checklist of a booking",
    RemovesFromList = "removes a booking from the list",
    RefusesKeeping = "refuses to keep a booking on the list",
    TaskOfBooking = "task for a booking",
    ShownOnBooking = "shown on a booking",
    RefusesAttendance = "refuses an attendance list",
    ShownOnAttendance = "shown with the attendance",
    RefusesDecision = "refuses a decision",
    RefusesUrgentDecision = "refuses a decision outside panel",
    ShownOnDecision = "shown on a decision",
    TaskAfterDecision = "task after a decision",
    TaskAfterRecommendation = "task after a recommendation",
    RefusesCompletion = "refuses to complete a task",
    Access = "who may read minutes or advice",
    Route = "route of a child",
    PlanCheck = "check of a plan or form",
    Tracker = "tracker",
    Form = "form",
    Letter = "letter",
    Report = "report",
    Duty = "repeating duty",
    Record = "kept in a record",
    Code = "as its code decides",
    Guidance = "guidance",
    QuestionsOnly = "questions only",
}

/// Where a clause acts on stored records. The list is empty only if the policy has no such clause.
pub fn effects(policy: &Policy, clause: &ClauseId) -> Vec<ClauseEffect> {
    let Some(entry) = policy.clause(clause) else { return Vec::new() };
    if entry.only_answers.is_some() {
        return vec![ClauseEffect::QuestionsOnly];
    }
    let rulebook = &policy.rulebook;
    let cites = |clauses: &[ClauseId]| clauses.contains(clause);
    let is_calendar = entry.capability() == Some(Capability::Sittings)
        && rulebook.panels.iter().any(|panel| {
            cites(&panel.clauses) || panel.sessions.iter().any(|it| cites(&it.clauses))
        });
    let mut recommending = rulebook.panels.iter().filter_map(|panel| panel.recommends.as_ref());
    let cited = [
        (recommending.any(|it| cites(&it.clauses)), ClauseEffect::TaskAfterRecommendation),
        (is_calendar, ClauseEffect::Calendar),
        (rulebook.forms.iter().any(|it| cites(&it.clauses)), ClauseEffect::Form),
        (rulebook.letters.iter().any(|it| cites(&it.clauses)), ClauseEffect::Letter),
        (rulebook.filing.iter().any(|it| cites(&it.clauses)), ClauseEffect::TaskAfterDecision),
        (rulebook.trackers.iter().any(|it| cites(&it.clauses)), ClauseEffect::Tracker),
        (rulebook.reports.iter().any(|it| cites(&it.clauses)), ClauseEffect::Report),
        (rulebook.duties.iter().any(|it| cites(&it.clauses)), ClauseEffect::Duty),
    ];
    let mut acts: BTreeSet<ClauseEffect> = holding(&cited).into_iter().collect();
    acts.extend(policy.rules_of(clause).flat_map(|rule| of_rule(policy, rule)));
    if acts.is_empty() {
        acts.insert(match entry.kind {
            ClauseKind::Rule => ClauseEffect::QuestionsOnly,
            ClauseKind::Data => ClauseEffect::Record,
            ClauseKind::Text => ClauseEffect::Guidance,
        });
    }
    acts.into_iter().collect()
}

fn holding(all: &[(bool, ClauseEffect)]) -> Vec<ClauseEffect> {
    all.iter().filter(|(holds, _)| *holds).map(|(_, acts)| *acts).collect()
}

fn of_rule(policy: &Policy, rule: &Rule) -> Vec<ClauseEffect> {
    let asked = capabilities(policy, rule).into_iter().filter(|it| can_answer(policy, rule, *it));
    let mut acts: Vec<ClauseEffect> =
        asked.flat_map(|it| in_capability(policy, rule, it)).collect();
    if rule.creates.as_ref().is_some_and(|creates| creates.occasion.is_some()) {
        acts.push(ClauseEffect::TaskOfChild);
    }
    if rule.rule.coded().is_some() && !acts.is_empty() {
        acts.push(ClauseEffect::Code);
    }
    acts
}

/// Whether the server's questions for a capability contain the facts that a rule needs. A rule that can refuse always has an
/// effect, because it also refuses if a fact is missing.
fn can_answer(policy: &Policy, rule: &Rule, capability: Capability) -> bool {
    let mut needed = read_by(policy, rule);
    let anchors: BTreeSet<_> = match &rule.rule {
        Mechanism::Threshold(clock) => [clock.anchor.clone()].into(),
        Mechanism::DueDate(due) => due.from.iter().map(|it| it.fact.clone()).collect(),
        _ if can_refuse(rule) || Output::Quorate.is_returned_by(policy, rule) => return true,
        _ => BTreeSet::new(),
    };
    // A time limit needs the fact that it counts from, unless that is a derived fact or the member of a list entry.
    if !anchors.is_empty() && anchors.is_subset(&needed) {
        needed = anchors;
    }
    needed.is_empty() || needed.iter().any(|name| is_supplied(policy, capability, name))
}

fn in_capability(policy: &Policy, rule: &Rule, capability: Capability) -> Vec<ClauseEffect> {
    let returns = |output: Output| output.is_returned_by(policy, rule);
    let refuses = can_refuse(rule);
    let creates = rule.creates.as_ref().filter(|creates| creates.occasion.is_none());
    let removes = creates.is_some_and(|it| it.removes_from_list);
    let is_notice = creates.is_some_and(|it| it.kind == FollowUpKind::Notice) && !removes;
    let has_actions = rule.creates.is_none() && matches!(rule.rule, Mechanism::CreateActions(_));
    let is_task = (creates.is_some() || has_actions) && !removes;
    let ratifies = Code::new(code::RATIFY).is_ok_and(|action| rule.can_create(&action));
    let is_private = returns(Output::DisclosureAllowed) || returns(Output::PrivilegedVisible);
    let (acts, otherwise): (&[(bool, ClauseEffect)], _) = match capability {
        Capability::Exceptions => (
            &[
                (can_flag(rule) && !returns(Output::MissingSignatures), ClauseEffect::WeeklyList),
                (returns(Output::MissingSignatures), ClauseEffect::SignOff),
            ],
            None,
        ),
        Capability::Checkpoints => (&[], Some(ClauseEffect::DatesOfChild)),
        Capability::Sittings => (&[], Some(ClauseEffect::Calendar)),
        Capability::Quorum => (
            &[
                (refuses || returns(Output::Quorate), ClauseEffect::RefusesDecision),
                (
                    refuses && !policy.has_topic(&rule.clauses, "quorum"),
                    ClauseEffect::RefusesAttendance,
                ),
            ],
            Some(ClauseEffect::ShownOnAttendance),
        ),
        Capability::Booking => (
            &[
                (refuses, ClauseEffect::RefusesBooking),
                (removes, ClauseEffect::RemovesFromList),
                (is_task && !ratifies, ClauseEffect::TaskOfBooking),
            ],
            Some(ClauseEffect::ShownOnBooking),
        ),
        Capability::Routing => (
            &[(refuses || returns(Output::InRemit), ClauseEffect::RefusesBooking)],
            Some(ClauseEffect::Route),
        ),
        Capability::Paperwork => (
            &[
                (returns(Output::MissingPapers), ClauseEffect::Checklist),
                (removes, ClauseEffect::RemovesFromList),
                (is_notice, ClauseEffect::TaskOfBooking),
                (refuses && !returns(Output::MissingPapers), ClauseEffect::RefusesKeeping),
            ],
            Some(ClauseEffect::ShownOnBooking),
        ),
        Capability::Decision => (
            &[
                (refuses && !is_private, ClauseEffect::RefusesDecision),
                (ratifies, ClauseEffect::TaskAfterDecision),
                (is_private, ClauseEffect::Access),
            ],
            Some(ClauseEffect::ShownOnDecision),
        ),
        Capability::UrgentDecision => (
            &[
                (refuses, ClauseEffect::RefusesUrgentDecision),
                (ratifies, ClauseEffect::TaskAfterDecision),
            ],
            Some(ClauseEffect::ShownOnDecision),
        ),
        Capability::FollowUp => (
            &[
                (removes, ClauseEffect::RemovesFromList),
                (is_notice && !needs_decision(policy, rule), ClauseEffect::TaskOfBooking),
                (
                    is_task && (!is_notice || needs_decision(policy, rule)),
                    ClauseEffect::TaskAfterDecision,
                ),
                (returns(Output::Responsible), ClauseEffect::TaskAfterDecision),
                (refuses || returns(Output::MissingRecipients), ClauseEffect::RefusesCompletion),
                (
                    returns(Output::MissingContent) || returns(Output::Addressees),
                    ClauseEffect::Letter,
                ),
                (is_private, ClauseEffect::Access),
            ],
            matches!(rule.rule, Mechanism::DueDate(_) | Mechanism::CutOff(_))
                .then_some(ClauseEffect::ShownOnBooking),
        ),
        Capability::PlanCheck => (&[], Some(ClauseEffect::PlanCheck)),
        Capability::Tracking => (&[], Some(ClauseEffect::Tracker)),
        Capability::Reports => (&[], Some(ClauseEffect::Report)),
    };
    let acts = holding(acts);
    if acts.is_empty() { otherwise.into_iter().collect() } else { acts }
}

/// Whether a rule reads a fact that only a decision has.
fn needs_decision(policy: &Policy, rule: &Rule) -> bool {
    read_by(policy, rule).iter().any(|name| !is_supplied(policy, Capability::Booking, name))
}

/// Whether a rule that is written as data can give a blocking finding.
fn can_refuse(rule: &Rule) -> bool {
    match &rule.rule {
        Mechanism::Checklist(it) => it.flag.is_some() && it.effect == Effect::Block,
        Mechanism::MustBeRecorded(it) => it.flag.is_some() && it.effect == Effect::Block,
        Mechanism::ClosedList(it) => it.effect == Effect::Block,
        Mechanism::Requirements(it) => it.effect == Effect::Block,
        Mechanism::Lookup(it) => {
            it.rows.iter().any(|row| row.flag.is_some() && row.effect == Effect::Block)
        }
        Mechanism::Seats(it) => it.blocks.is_some(),
        Mechanism::SameGrade(_) => true,
        Mechanism::Recipients(it) => it.error.is_some(),
        Mechanism::Steps(it) => it.steps.iter().any(|step| step.needs.is_some()),
        _ => false,
    }
}

/// Whether a rule can give a finding.
fn can_flag(rule: &Rule) -> bool {
    !rule.unmet.is_empty()
        || match &rule.rule {
            Mechanism::DueDate(it) => it.flag.is_some(),
            Mechanism::Threshold(it) => it.flag.is_some(),
            Mechanism::Checklist(it) => it.flag.is_some(),
            Mechanism::MustBeRecorded(it) => it.flag.is_some(),
            Mechanism::Lookup(it) => {
                it.compare.is_some() || it.rows.iter().any(|row| row.flag.is_some())
            }
            Mechanism::AgeBand(_) | Mechanism::Candidates(_) | Mechanism::Count(_) => false,
            _ => true,
        }
}
