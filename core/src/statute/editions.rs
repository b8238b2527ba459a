//! The versions of the law: which provisions were in force on which days.
//!
//! A provision is written once, with the days on which it was in force; an edition has all provisions that were in
//! force on its first day. A provision that was amended for a time keeps its clause id, so a finding of any year can be
//! looked up.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use serde::Deserialize;

use crate::code::FactName;
use crate::condition::{Condition, Literal, Test};
use crate::facts::FactDefinition;
use crate::mechanism::Mechanism;
use crate::rulebook::{Clause, Council, Edition, PolicyDocument, Rule, Rulebook};

/// The first and the last day of the amendments of S.I. 2020/445.
const RELAXED: [Option<NaiveDate>; 2] =
    [NaiveDate::from_ymd_opt(2020, 4, 24), NaiveDate::from_ymd_opt(2020, 9, 25)];

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Law {
    council: Council,
    editions: Vec<Edition>,
    provisions: Vec<Provision>,
    facts: BTreeMap<FactName, FactDefinition>,
}

/// A file with further provisions, and the facts that only they read.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct ProvisionsFile {
    provisions: Vec<Provision>,
    facts: BTreeMap<FactName, FactDefinition>,
}

/// A clause with its rule, and when it was in force.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Provision {
    from: NaiveDate,
    to: Option<NaiveDate>,
    /// Whether S.I. 2020/445 excused it where a review was not reasonably practicable.
    #[serde(default)]
    relaxed_in_2020: bool,
    clause: Clause,
    rule: Rule,
}

/// Whether the amendments of 2020 were in force on a day.
pub(super) fn is_relaxed(day: NaiveDate) -> bool {
    relaxed_to(day).is_some()
}

/// The last day of the amendments of 2020, for a day on which they were in force.
pub(super) fn relaxed_to(day: NaiveDate) -> Option<NaiveDate> {
    let [from, to] = RELAXED;
    to.filter(|to| from <= Some(day) && day <= *to)
}

impl Provision {
    /// Its rule in the edition that begins on a day.
    fn rule_on(&self, day: NaiveDate) -> Rule {
        let mut rule = self.rule.clone();
        if let Mechanism::DueDate(due) = &mut rule.rule {
            due.returns.non_working_day = FactName::new("due_on_non_working_day").ok();
        }
        if self.relaxed_in_2020
            && is_relaxed(day)
            && let Ok(fact) = FactName::new("review_reasonably_practicable")
        {
            let excused = Condition::Fact(fact.clone(), Test::Is(Literal::Boolean(false)));
            let not_excused = Condition::Not(Box::new(excused));
            rule.when = Some(Condition::All(rule.when.into_iter().chain([not_excused]).collect()));
            rule.settled_by.push(fact);
        }
        rule
    }
}

impl Law {
    pub(super) fn embedded() -> serde_json::Result<Self> {
        let mut law: Self = serde_json::from_str(include_str!("england.json"))?;
        let part: ProvisionsFile = serde_json::from_str(include_str!("recorded.json"))?;
        law.provisions.extend(part.provisions);
        law.facts.extend(part.facts);
        Ok(law)
    }

    pub(super) fn into_document(self) -> PolicyDocument {
        let editions = self.editions.into_iter().map(|edition| {
            let first_day = edition.effective_from.unwrap_or(NaiveDate::MIN);
            let in_force = self
                .provisions
                .iter()
                .filter(|it| it.from <= first_day && it.to.is_none_or(|to| first_day <= to));
            let (clauses, rules) =
                in_force.map(|it| (it.clause.clone(), it.rule_on(first_day))).unzip();
            Rulebook {
                edition,
                clauses,
                rules,
                facts: self.facts.clone(),
                derived: BTreeMap::new(),
                silent: Vec::new(),
                panels: Vec::new(),
                forms: Vec::new(),
                letters: Vec::new(),
                trackers: Vec::new(),
                reports: Vec::new(),
                filing: Vec::new(),
                duties: Vec::new(),
                recorded: Vec::new(),
                holders: BTreeMap::new(),
                codes: BTreeMap::new(),
                older_forms: BTreeMap::new(),
                examples: BTreeMap::new(),
            }
        });
        PolicyDocument {
            council: self.council,
            editions: editions.collect(),
            stories: Default::default(),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn an_edition_begins_whenever_a_provision_begins_or_ends() {
        let law = Law::embedded().unwrap();
        let first_days: Vec<NaiveDate> =
            law.editions.iter().filter_map(|edition| edition.effective_from).collect();
        for provision in &law.provisions {
            assert!(first_days.contains(&provision.from), "{provision:?}");
            let after = provision.to.map(|to| to.succ_opt().unwrap());
            assert!(after.is_none_or(|day| first_days.contains(&day)));
        }
    }
}
