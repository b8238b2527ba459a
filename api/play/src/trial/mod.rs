//! The trial of clauses, for `permanence rulebook check`: evaluates each clause on invented children and sittings, and warns if
//! it is unlikely to do what its author meant.
//!
//! If a clause never fires or is never met, it is tried again on children with rarer histories, to
//! distinguish a clause for rare cases from one that can never act. Facts that follow from a history are never set directly.
//!
//! Unlike an analysis, this works for every mechanism. It can miss a very rare case, so it only warns.

mod cases;
mod items;
mod lives;
mod named;
mod records;
mod steps;
mod values;
mod warnings;

use std::collections::BTreeSet;

use chrono::{Months, NaiveDate};
use itertools::Itertools as _;
use permanence_core::contract::{fact, never_supplied};
use permanence_core::evaluator::{Survey, Verdict};
use permanence_core::mechanism::Context;
use permanence_core::rulebook::{Clause, Policy};
use permanence_core::{ClauseId, FactName, Facts, Question};

use crate::Failure;
use cases::{Mode, TrialCases};
pub use named::{Row, table};
use values::worded;
use warnings::{always_unknown, fault, mostly_unknown, names};

const CHILDREN: u64 = 100;
/// A coded clause is tried on more children, because its code can have branches that the rulebook does not show.
const CHILDREN_FOR_CODE: u64 = 500;
/// Maximum number of rounds with rarer lives for one clause.
const MAX_ROUNDS: usize = 8;
const MAX_PEOPLE_SHOWN: usize = 8;
/// The day of a trial is fixed, so that a rulebook always gets the same result.
const DAY: Option<NaiveDate> = NaiveDate::from_ymd_opt(2026, 6, 1);

/// One edition of a policy, with the invented children on whom its clauses are tried.
pub struct Trial<'a> {
    policy: &'a Policy,
    survey: Survey,
    as_of: NaiveDate,
    children: Vec<Facts>,
}

type Results = [(Question, Verdict)];

impl<'a> Trial<'a> {
    pub fn new(policy: &'a Policy) -> Result<Self, Failure> {
        let as_of = day_of_trial(policy);
        let children = (0..CHILDREN).map(|seed| lives::usual(policy, as_of, seed)).try_collect()?;
        Ok(Self { policy, survey: Survey::new(policy), as_of, children })
    }

    /// Why the clause is unlikely to do what its author meant.
    pub fn warning(&self, clause: &Clause) -> Result<Option<String>, Failure> {
        let mut cases = TrialCases::new(self, clause);
        if !cases.can_be_tried() {
            return Ok(None);
        }
        let mut results = cases.round(Mode::Usual)?;
        if let Some(warning) = cases.lack().or(always_unknown(&results).filter(|_| cases.is_short))
        {
            return Ok(Some(warning));
        }
        for _ in 0..MAX_ROUNDS {
            if fault(&cases, &results).is_none() {
                break;
            }
            results.extend(cases.round(Mode::Rare)?);
        }
        match fault(&cases, &results) {
            None if cases.is_about_children && !cases.is_about_carers() => {
                let unentered = cases.round(Mode::WithoutEntries)?;
                Ok(mostly_unknown(&cases, &unentered))
            }
            fault => Ok(fault),
        }
    }

    /// What a deadline or a requirement does when the child's life changes.
    pub fn row(&self, clause: &Clause) -> Result<Option<Row>, Failure> {
        let cases = TrialCases::new(self, clause);
        if cases.can_be_tried() { named::row(&cases) } else { Ok(None) }
    }

    /// Describes what the clause does in random cases. A clause in the long form is described only with `is_detailed`.
    pub fn sentences(&self, clause: &Clause, is_detailed: bool) -> Result<Vec<String>, Failure> {
        let mut cases = TrialCases::new(self, clause);
        if !cases.can_be_tried() || !(cases.is_short || is_detailed) {
            return Ok(Vec::new());
        }
        let results = cases.round(Mode::Usual)?;
        let counted = format!("of {CHILDREN} invented {}: {}", cases.noun(), counts(&results));
        Ok([counted].into_iter().chain(example(&results)).collect())
    }
}

/// Asks each coded clause about invented children, as the weekly list would, and returns the first error of each.
pub fn errors_of_code(
    policy: &Policy,
    ask: impl Fn(&ClauseId, Question) -> Result<(), String>,
) -> Result<Vec<String>, Failure> {
    let rules = policy.rules_about_children().into_iter().filter(|it| it.rule.coded().is_some());
    let clauses: BTreeSet<&ClauseId> = rules.flat_map(|it| &it.clauses).collect();
    let as_of = day_of_trial(policy);
    let seeds = (0..CHILDREN_FOR_CODE).filter(|_| !clauses.is_empty());
    let children: Vec<Facts> = seeds.map(|seed| lives::usual(policy, as_of, seed)).try_collect()?;
    let first_error = |id: &ClauseId| {
        let reads = policy.facts_of(id);
        let error = children
            .iter()
            .find_map(|it| ask(id, Question { as_of, facts: it.only(&reads) }).err())?;
        Some(format!("clause {id} would stop the weekly list. For an invented child: {error}"))
    };
    Ok(clauses.into_iter().filter_map(first_error).collect())
}

fn day_of_trial(policy: &Policy) -> NaiveDate {
    let first_day = policy.rulebook.edition.effective_from;
    DAY.max(first_day.and_then(|it| it.checked_add_months(Months::new(12)))).unwrap_or_default()
}

/// Whether a fact is of no interest to a rulebook's author. Such a fact identifies the sitting, says which period the data
/// covers, or was generated when a short clause was expanded into the long form.
pub fn is_technical(name: &FactName) -> bool {
    const OF_THE_CALENDAR: [&str; 7] = [
        fact::PANEL,
        fact::PANEL_DATES,
        fact::ANCHOR_DATE,
        fact::STARTS_AT,
        fact::FULL_SITTINGS,
        fact::DEFERRED_ON,
        "asked_at",
    ];
    const PARTS: [&str; 8] = [
        fact::MATCH_ENDED_ON,
        fact::SPAN_CHANGES,
        "_also_before_care",
        "tracked_from",
        "_known_",
        "_unknown_until",
        "_in_this_care",
        "_that_count_",
    ];
    OF_THE_CALENDAR.iter().chain(&Context::PERIOD).any(|it| name == it)
        || PARTS.iter().any(|part| name.as_str().contains(part))
}

/// The facts that a clause reads, and that the server does not have when it asks that clause.
pub fn never_known(policy: &Policy, clause: &Clause) -> BTreeSet<FactName> {
    let (mut never, mut known) = (BTreeSet::new(), BTreeSet::new());
    for rule in policy.rules_of(&clause.id) {
        let (lacking, mut read) =
            (BTreeSet::from_iter(never_supplied(policy, rule)), BTreeSet::new());
        rule.facts(&mut read);
        known.extend(&read - &lacking);
        never.extend(lacking);
    }
    &never - &known
}

fn count(results: &Results, is: fn(&Verdict) -> bool) -> usize {
    results.iter().filter(|(_, verdict)| is(verdict)).count()
}

fn is_unknown(verdict: &Verdict) -> bool {
    !verdict.fires && !verdict.missing.is_empty()
}

fn counts(results: &Results) -> String {
    let (fired, met) = (count(results, |it| it.fires), count(results, |it| it.is_met));
    let (tasks, unknown) = (count(results, |it| it.has_task), count(results, is_unknown));
    let others = count(results, |it| !it.applies && !is_unknown(it));
    let waiting = count(results, |it| {
        it.applies && !(it.fires || it.is_met || it.has_task || is_unknown(it))
    });
    let waiting = if waiting > 0 { format!(", not yet due for {waiting}") } else { String::new() };
    let findings =
        format!("fired for {fired}, met for {met}{waiting}, could not be known for {unknown}");
    match (tasks, fired + met + unknown) {
        (0, _) => format!("{findings}, did not apply to {others}"),
        (_, 0) => format!("a task for {tasks}, did not apply to {others}"),
        _ => format!("{findings}, a task for {tasks}, did not apply to {others}"),
    }
}

/// The facts of the first case in which the clause acts.
fn example(results: &Results) -> Option<String> {
    let first = |is: fn(&Verdict) -> bool| {
        let acting = results.iter().filter(|(_, verdict)| is(verdict));
        acting.find_or_first(|(it, _)| it.facts.list(fact::PRESENT).len() <= MAX_PEOPLE_SHOWN)
    };
    let (question, verdict) = first(|it| it.fires).or(first(|it| it.has_task))?;
    let facts = question.facts.iter().filter(|(name, _)| !is_technical(name));
    let facts = facts.map(|(name, value)| format!("{name}: {}", worded(value))).join("; ");
    let due = verdict.due_on.map(|day| format!(", due on {day},")).unwrap_or_default();
    let acts = if verdict.fires { "it fires" } else { "there is a task" };
    Some(format!("for example, on {} {acts}{due} with {facts}", question.as_of))
}
