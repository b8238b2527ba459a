//! Warnings about clauses whose results in the trial are unlikely to be intended.

use std::collections::BTreeSet;

use itertools::Itertools as _;
use permanence_core::FactName;
use permanence_core::code::snake;
use permanence_core::condition::Condition;
use permanence_core::evaluator::Verdict;
use permanence_core::mechanism::Mechanism;
use permanence_core::rulebook::Rule;

use super::cases::TrialCases;
use super::steps::facts_that_meet;
use super::{CHILDREN, Results, count, is_unknown};

/// A warning if the clause has never fired or has never been met, or if one of its conditions always gives the same answer.
pub(super) fn fault(cases: &TrialCases<'_>, results: &Results) -> Option<String> {
    let never = |is: fn(&Verdict) -> bool| count(results, is) == 0;
    let can_be = |condition: &Condition, wanted: bool| {
        results.iter().any(|(question, _)| cases.settled(condition, question) == Some(wanted))
    };
    let whole = cases.rules.iter().filter_map(|rule| rule.when.as_ref());
    let mut parts = whole.clone().flat_map(parts);
    if never(|it| it.applies) {
        return Some(match parts.chain(whole).find(|it| !can_be(it, true)) {
            Some(when) => format!(
                "it never fires, because its condition on {} never holds. Look for tests that exclude each other, or for a code that the records or the panel never have. For one of several codes write is: [a, b].",
                facts_of(when)
            ),
            None => "it never fires, because its clock never starts, or until or the end of care has always ended it. To test for a yes, write is: true."
                .to_owned(),
        });
    }
    if let Some(asked) = cases.rules.iter().find_map(|rule| demand(cases, rule)) {
        if never(|it| it.fires) {
            return Some(format!(
                "it never fires, because every case that it applies to meets it by {asked}, or it stops applying before it is due. In a deadline, see whether of and met_by are swapped."
            ));
        }
        // The step that meets a deadline can also end the clause.
        let is_requirement = |rule: &&Rule| matches!(rule.rule, Mechanism::MustBeRecorded(_));
        if never(|it| it.is_met) && cases.rules.iter().any(is_requirement) {
            return Some(format!(
                "it always fires, because no value of {asked} meets it while it applies."
            ));
        }
    }
    parts.find_map(|part| match part {
        Condition::Any(_) if cases.is_short && !can_be(part, false) => Some(format!(
            "its condition on {} always holds. Write all in place of any if each test must pass.",
            facts_of(part)
        )),
        Condition::Any(ways) if cases.is_short => {
            let way = ways.iter().find(|way| !can_be(way, true))?;
            Some(format!("one of its alternatives, on {}, never holds.", facts_of(way)))
        }
        _ => None,
    })
}

/// The conditions that must each hold.
fn parts(condition: &Condition) -> Vec<&Condition> {
    match condition {
        Condition::All(all) => all.iter().flat_map(parts).collect(),
        _ => vec![condition],
    }
}

/// The facts that would meet a deadline or a requirement.
fn demand(cases: &TrialCases<'_>, rule: &Rule) -> Option<String> {
    let facts = facts_that_meet(cases.trial.policy, rule);
    (rule.flag().is_some() && !facts.is_empty()).then(|| names(&facts))
}

fn facts_of(condition: &Condition) -> String {
    let mut facts = BTreeSet::new();
    condition.facts(&mut facts);
    names(&facts)
}

pub(super) fn names<'a>(facts: impl IntoIterator<Item = &'a FactName>) -> String {
    facts.into_iter().map(FactName::as_str).join(" and ")
}

/// A warning if the clause puts many children under missing data, and hardly any on the list.
pub(super) fn mostly_unknown(cases: &TrialCases<'_>, results: &Results) -> Option<String> {
    let unknown = results.iter().filter(|(question, verdict)| {
        let flagging = cases.rules.iter().filter(|it| cases.is_short && it.flag().is_some());
        let mut whens = flagging.flat_map(|it| &it.when);
        is_unknown(verdict) || whens.any(|when| cases.settled(when, question).is_none())
    });
    let (unknown, fired) = (unknown.count(), count(results, |it| it.fires));
    (unknown * 4 >= results.len() && count(results, is_unknown) > 0 && fired * 10 <= unknown).then(|| {
        format!(
            "if staff enter nothing by hand, it cannot be known for {unknown} of {CHILDREN} invented children, because their records lack {}. When it is due, they are under missing data. If staff are to enter the fact for each child, keep this clause, and add one that asks for it: requires: {{ fact: …, recorded: true }}. If they enter only a yes, add recorded: true to the test here; it then never lists a child without the fact.",
            missing(results)
        )
    })
}

/// A warning if the clause applies to several cases, and can be known for none of them.
pub(super) fn always_unknown(results: &Results) -> Option<String> {
    let (applying, unknown) =
        (count(results, |it| it.applies), count(results, |it| it.applies && is_unknown(it)));
    (unknown > 2 && unknown == applying).then(|| {
        format!(
            "it cannot be known wherever it applies, because those records lack {}.",
            missing(results)
        )
    })
}

fn missing(results: &Results) -> String {
    let names = results.iter().flat_map(|(_, it)| &it.missing).map(|it| snake(it));
    names.sorted().dedup().join(" or ")
}
