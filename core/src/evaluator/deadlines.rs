//! Explains why a child has no finding for a deadline: the deadline has not started because its first day is missing, or a
//! recorded day is too early to meet it.

use chrono::NaiveDate;

use crate::code::{ClauseId, FactName};
use crate::contract::fact;
use crate::evaluation::{Capability, Effect, Finding, Question};
use crate::facts::FactValue;
use crate::mechanism::{Context, DueDate, Mechanism};
use crate::rulebook::{Policy, Rule, RuleId};

/// A deadline whose conditions test one of these facts concerns this child. Any other deadline waits for an event that most
/// children never have.
const SITUATION: [&str; 3] = [fact::OPTION, fact::PLACEMENT_TYPE, fact::LEGAL_STATUS];

/// The deadlines for the child's plan, placement or legal status that have no first day. Each finding lacks the facts that would give one.
pub fn not_started(policy: &Policy, question: &Question) -> Vec<Finding> {
    let elsewhere = in_other_situation(question);
    let of_rule = |(rule, due): (&Rule, &DueDate)| {
        let question = policy.with_derived([rule], question);
        let context = Context::new(policy, question.as_of, &question.facts);
        let is_met = due.met_facts().any(|met_by| {
            !context.days(met_by).is_empty()
                || context.facts().boolean(met_by.as_str()) == Some(true)
        });
        let is_for_anyone = || {
            let other = policy.with_derived([rule], &elsewhere);
            is_open(rule, due, &Context::new(policy, other.as_of, &other.facts))
        };
        let is_waiting = start(due, &context).is_none()
            && !is_met
            && is_open(rule, due, &context)
            && !is_for_anyone();
        let flag = due.flag.as_ref().filter(|_| is_waiting)?;
        let mut finding = context.labelled(rule, flag, Effect::Flag);
        let starts = due.from.iter().flat_map(|it| policy.dictionary().sources(&it.fact));
        finding.missing = starts.filter(|it| context.is_absent(it)).map(FactName::camel).collect();
        finding.clauses.clone_from(&rule.clauses);
        finding.matter.clone_from(&rule.matter);
        finding.rule = RuleId::of(rule, policy, question.as_of);
        Some(finding).filter(|it| !it.missing.is_empty())
    };
    deadlines(policy).filter_map(of_rule).collect()
}

/// A clause whose deadline this fact would meet if its day were not before the deadline's start, and that start.
pub fn too_early_for<'a>(
    policy: &'a Policy,
    question: &Question,
    name: &FactName,
) -> Option<(&'a ClauseId, NaiveDate)> {
    let day = question.facts.date(name.as_str())?;
    let reads = |it: &FactName| policy.dictionary().sources(it).contains(name);
    let mut own = deadlines(policy).filter(|(_, due)| {
        due.met_facts().any(reads) && !due.from.iter().any(|it| reads(&it.fact))
    });
    own.find_map(|(rule, due)| {
        let question = policy.with_derived([rule], question);
        let context = Context::new(policy, question.as_of, &question.facts);
        let start = start(due, &context).filter(|start| day < *start)?;
        let counts_earlier = !due.since_start && due.then_every.is_none();
        let mut days = due.met_facts().flat_map(|it| context.days(it));
        let is_met = days.any(|on| counts_earlier || on >= start);
        (!is_met && is_open(rule, due, &context)).then_some((rule.clauses.first()?, start))
    })
}

/// The deadlines that can put a child on the weekly list.
fn deadlines(policy: &Policy) -> impl Iterator<Item = (&Rule, &DueDate)> {
    policy.rules(Capability::Exceptions).filter_map(|rule| match &rule.rule {
        Mechanism::DueDate(due) if due.flag.is_some() => Some((rule, due)),
        _ => None,
    })
}

fn start(due: &DueDate, context: &Context<'_>) -> Option<NaiveDate> {
    let mut days = due.from.iter().filter_map(|it| context.date(&it.fact));
    if due.latest { days.max() } else { days.next() }
}

/// Whether the rule applies, and no condition has met or ended it.
fn is_open(rule: &Rule, due: &DueDate, context: &Context<'_>) -> bool {
    rule.applies(context) == Some(true)
        && rule.concerns.as_ref().is_none_or(|it| it.holds(context))
        && !due.ends_when.iter().chain(&due.met_when).any(|it| it.holds(context))
        && !context.policy().limit(rule).is_some_and(|it| it.drift_has_ended(rule, context))
}

/// A copy of the question with a plan, a placement and a legal status that no rule names. A rule that still applies does not
/// depend on them.
fn in_other_situation(question: &Question) -> Question {
    let mut other = question.clone();
    for name in SITUATION.into_iter().filter(|it| question.facts.code(it).is_some()) {
        let code = FactName::known("named_by_no_rule").to_code();
        other.facts.insert(FactName::known(name), FactValue::Code(code));
    }
    other
}
