//! What `permanence rulebook check` says about each clause.

use std::collections::BTreeSet;
use std::io::Write;

use itertools::Itertools as _;
use permanence_core::contract::{ClauseEffect, effects, fact, origin};
use permanence_core::facts::FactType;
use permanence_core::rulebook::{Clause, Policy, ProcessStep, Rule};
use permanence_core::vocabulary::Supplier;
use permanence_core::{Code, FactName};
use permanence_play::trial::{Trial, is_technical, never_known, table};
use permanence_plugin::build::Compiled;

use super::counted;
use crate::cli::Failure;

/// How much is said about the clauses.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Verbosity {
    Nothing,
    /// What each deadline, requirement and task does.
    Sentences,
    Details,
}

/// Tries each clause in the newest edition that has it, and returns the warnings.
pub(super) fn try_clauses(
    compiled: &Compiled,
    shown: Verbosity,
    out: &mut impl Write,
) -> Result<Vec<String>, Failure> {
    let (mut seen, mut warnings, mut with_returns) = (BTreeSet::new(), Vec::new(), Vec::new());
    let (proved, mut left_out, mut rows) = (compiled.shown_by_stories(), 0, Vec::new());
    for policy in compiled.policy.editions().iter().rev() {
        let clauses: Vec<&Clause> =
            policy.rulebook.clauses.iter().filter(|it| seen.insert(&it.id)).collect();
        if clauses.is_empty() {
            continue;
        }
        let trial = Trial::new(policy)?;
        for clause in clauses {
            let (id, place) = (&clause.id, compiled.place_of(&clause.id));
            if let Some((file, line)) = place.filter(|_| !proved.contains(id)) {
                let warning = trial.warning(clause)?;
                warnings.extend(
                    warning.map(|text| {
                        format!("{}, line {line}: clause {id}: {text}", file.display())
                    }),
                );
            }
            with_returns.extend(works_with_returns(policy, clause).then(|| id.as_str()));
            let mut lines = Vec::new();
            if place.is_some() && shown != Verbosity::Nothing {
                let row = trial.row(clause)?;
                let has_row = row.is_some();
                rows.extend(row);
                if has_row && shown == Verbosity::Sentences {
                    writeln!(out, "\n{id}: {}", clause.says.trim())?;
                    continue;
                }
                lines = trial.sentences(clause, shown == Verbosity::Details)?;
            }
            match shown {
                Verbosity::Details => describe(policy, clause, out)?,
                _ if lines.is_empty() => left_out += 1,
                _ => writeln!(out, "\n{id}: {}", clause.says.trim())?,
            }
            lines.iter().try_for_each(|line| writeln!(out, "  {line}"))?;
        }
    }
    if !rows.is_empty() {
        writeln!(
            out,
            "\nAn invented child meets each clause, and then their life goes on:\n\n{}",
            table(&rows).join("\n")
        )?;
    }
    if shown == Verbosity::Details {
        let own = if with_returns.is_empty() { "none".to_owned() } else { with_returns.join(", ") };
        writeln!(
            out,
            "\nClauses that the weekly list can check from SSDA903 returns alone: {own}.\n"
        )?;
    } else if shown == Verbosity::Sentences && !seen.is_empty() {
        writeln!(
            out,
            "\n--details shows where the facts come from, and {}.\n",
            counted(left_out, "more clause")
        )?;
    }
    Ok(warnings)
}

/// Whether a clause lists children, and an SSDA903 return shows all that it reads.
fn works_with_returns(policy: &Policy, clause: &Clause) -> bool {
    let is_in_return = |name: &FactName| {
        policy.dictionary().vocabulary().supplier(name.as_str()) == Some(Supplier::CareHistory)
            || [fact::AGE, fact::DATE_OF_BIRTH].contains(&name.as_str())
    };
    effects(policy, &clause.id).contains(&ClauseEffect::WeeklyList)
        && policy.rules_of(&clause.id).all(|rule| rule.step.is_none())
        && policy.facts_of(&clause.id).iter().filter(|it| !is_technical(it)).all(is_in_return)
}

fn describe(policy: &Policy, clause: &Clause, out: &mut impl Write) -> Result<(), Failure> {
    let acts = effects(policy, &clause.id).iter().join("; ");
    writeln!(out, "\n{}: {}\n  acts: {acts}", clause.id, clause.says.trim())?;
    let flags: BTreeSet<&str> =
        policy.rules_of(&clause.id).filter_map(Rule::flag).map(Code::as_str).collect();
    if !flags.is_empty() {
        writeln!(out, "  finding: {}", flags.iter().join(", "))?;
    }
    let mut facts = policy.facts_of(&clause.id);
    if facts.contains(ProcessStep::TRACKED_FROM) {
        writeln!(out, "  for imported children, set: {}", ProcessStep::TRACKED_FROM)?;
    }
    policy.rules_of(&clause.id).for_each(|rule| rule.named_facts(&mut facts));
    // An entry of a checklist can be sent as a fact of its own, but stored papers need none.
    facts.retain(|name| {
        !is_technical(name)
            && policy.dictionary().get(name.as_str()).is_some_and(|it| it.kind != FactType::Answer)
    });
    let never = never_known(policy, clause);
    let origins = facts.iter().into_group_map_by(|fact| match never.contains(*fact) {
        true => "never known to this clause".to_owned(),
        false => origin(policy, fact).to_string(),
    });
    for (origin, names) in origins.into_iter().sorted() {
        writeln!(out, "  {origin}: {}", names.iter().join(", "))?;
    }
    Ok(())
}
