//! Tries each clause on invented children and sittings. If the clause never fires or is never met, the histories are
//! varied, to distinguish a clause for rare cases from one that can never act.
//!
//! Unlike an analysis, this works for every mechanism. It can miss a very rare case, so it only warns.

mod cases;
mod items;
mod lives;
mod values;
mod warnings;

use std::collections::BTreeSet;

use chrono::{Months, NaiveDate};
use itertools::Itertools as _;
use permanence_core::contract::{fact, never_supplied};
use permanence_core::evaluator::{Survey, Verdict};
use permanence_core::mechanism::Context;
use permanence_core::rulebook::{Clause, Policy};
use permanence_core::{FactName, Facts, Question};

use crate::cli::Failure;
use cases::{Cases, Mode};
use values::worded;
use warnings::{always_unknown, fault, mostly_unknown, names};

const CHILDREN: u64 = 100;
/// Maximum number of variations of each child for one clause.
const MAX_ROUNDS: usize = 20;
const MAX_PEOPLE_SHOWN: usize = 8;
/// The day of a trial is fixed, so that a rulebook always gets the same result.
const DAY: Option<NaiveDate> = NaiveDate::from_ymd_opt(2026, 6, 1);

/// An edition with its invented children.
pub(super) struct Trial<'a> {
    policy: &'a Policy,
    survey: Survey,
    as_of: NaiveDate,
    children: Vec<Facts>,
}

/// What a clause did, in an officer's words.
#[derive(Default)]
pub(super) struct Tried {
    pub lines: Vec<String>,
    pub warnings: Vec<String>,
}

type Results = [(Question, Verdict)];

impl<'a> Trial<'a> {
    pub fn new(policy: &'a Policy) -> Result<Self, Failure> {
        let first_day = policy.rulebook.edition.effective_from;
        let a_year_on = first_day.and_then(|it| it.checked_add_months(Months::new(12)));
        let as_of = DAY.max(a_year_on).unwrap_or_default();
        let children = (0..CHILDREN).map(|seed| lives::child(policy, as_of, seed)).try_collect()?;
        Ok(Self { policy, survey: Survey::new(policy), as_of, children })
    }

    pub fn run(&self, clause: &Clause) -> Result<Tried, Failure> {
        let (mut tried, mut cases) = (Tried::default(), Cases::new(self, clause));
        if cases.rules.is_empty() || clause.only_answers.is_some() {
            return Ok(tried);
        }
        if cases.rules.iter().any(|rule| rule.rule.coded().is_some()) {
            tried.lines.push("not tried: it needs the plugin's code".to_owned());
            return Ok(tried);
        }
        let mut results = cases.round(Mode::Usual)?;
        tried.lines.push(format!("of {CHILDREN} invented {}: {}", cases.noun(), counts(&results)));
        let (usual_example, unknown) = (example(&results, "for example"), always_unknown(&results));
        for _ in 0..MAX_ROUNDS {
            if fault(&cases, &results).is_none() {
                break;
            }
            results.extend(cases.round(Mode::Varied)?);
        }
        tried.lines.extend(usual_example.or_else(|| example(&results, "in a rarer case")));
        tried.warnings.extend(
            cases.lack().or(unknown.filter(|_| cases.is_short)).or_else(|| fault(&cases, &results)),
        );
        if tried.warnings.is_empty() && cases.is_about_children {
            let unentered = cases.round(Mode::WithoutEntries)?;
            tried.warnings.extend(mostly_unknown(&cases, &unentered));
        }
        Ok(tried)
    }
}

/// Whether a fact only says which sitting is meant or how far the data reaches, or is a step of an expansion.
pub(super) fn is_technical(name: &FactName) -> bool {
    const OF_THE_CALENDAR: [&str; 7] = [
        fact::PANEL,
        fact::PANEL_DATES,
        fact::ANCHOR_DATE,
        fact::STARTS_AT,
        fact::FULL_SITTINGS,
        fact::DEFERRED_ON,
        "asked_at",
    ];
    const PARTS: [&str; 5] =
        ["tracked_from", "_known_", "_unknown_until", "_in_this_care", "_that_count_"];
    OF_THE_CALENDAR.iter().chain(&Context::PERIOD).any(|it| name == it)
        || PARTS.iter().any(|part| name.as_str().contains(part))
}

/// The facts that a clause reads, and that the server does not have when it asks that clause.
pub(super) fn never_known(policy: &Policy, clause: &Clause) -> BTreeSet<FactName> {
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
fn example(results: &Results, start: &str) -> Option<String> {
    let first = |is: fn(&Verdict) -> bool| {
        let acting = results.iter().filter(|(_, verdict)| is(verdict));
        acting.find_or_first(|(it, _)| it.facts.list(fact::PRESENT).len() <= MAX_PEOPLE_SHOWN)
    };
    let (question, verdict) = first(|it| it.fires).or(first(|it| it.has_task))?;
    let facts = question.facts.iter().filter(|(name, _)| !is_technical(name));
    let facts = facts.map(|(name, value)| format!("{name}: {}", worded(value))).join("; ");
    let due = verdict.due_on.map(|day| format!(", due on {day},")).unwrap_or_default();
    let acts = if verdict.fires { "it fires" } else { "there is a task" };
    Some(format!("{start}, on {} {acts}{due} with {facts}", question.as_of))
}
