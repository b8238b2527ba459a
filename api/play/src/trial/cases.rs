//! The cases on which one clause is tried. They have only the facts that the server would have for it.

use std::collections::BTreeSet;

use chrono::TimeDelta;
use permanence_core::condition::Condition;
use permanence_core::contract::{fact, origin};
use permanence_core::evaluator::Verdict;
use permanence_core::facts::{FactType, FactValue};
use permanence_core::mechanism::{Context, Mechanism};
use permanence_core::rulebook::{Clause, IfUnknown, Panel, Rule};
use permanence_core::{Capability, FactName, Facts, Question};
use serde_json::json;

use super::values::RandomValues;
use super::{Trial, is_technical, lives, names, never_known};
use crate::Failure;

/// Which facts get random values.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Mode {
    /// The facts that no invented history has, such as the fields of forms and what staff enter by hand.
    Usual,
    /// Like `Usual`, but staff have entered by hand only what another clause asks for.
    WithoutEntries,
    /// Like `Usual`, but the children have rarer histories.
    Rare,
}

pub(super) struct TrialCases<'a> {
    pub trial: &'a Trial<'a>,
    pub rules: Vec<&'a Rule>,
    pub is_about_children: bool,
    /// Whether the clause is in the short form, with `due`, `requires` or `task`.
    pub is_short: bool,
    pub clause: &'a Clause,
    panels: Vec<&'a Panel>,
    never: BTreeSet<FactName>,
    pub reads: BTreeSet<FactName>,
    pub values: RandomValues<'a>,
}

impl<'a> TrialCases<'a> {
    pub fn new(trial: &'a Trial<'a>, clause: &'a Clause) -> Self {
        let policy = trial.policy;
        let rules: Vec<&Rule> = policy.rules_of(&clause.id).collect();
        let mut asked = rules.iter().flat_map(|it| it.also.clone()).chain(clause.capability());
        let is_about_children =
            asked.all(|it| matches!(it, Capability::Checkpoints | Capability::Exceptions));
        let is_short = rules.iter().all(|it| {
            it.if_unknown == IfUnknown::Report || matches!(it.rule, Mechanism::CreateActions(_))
        });
        let mut panels: Vec<&Panel> = policy.rulebook.panels.iter().collect();
        panels.retain(|it| {
            !is_about_children && rules.iter().any(|rule| !rule.is_for_other_panels(&it.code))
        });
        let never = never_known(policy, clause);
        let mut reads = &policy.facts_of(&clause.id) - &never;
        reads.extend([fact::PANEL, fact::STEPS_UNKNOWN_UNTIL].into_iter().flat_map(FactName::new));
        let checklists: Vec<&Rule> = policy
            .rules(Capability::Paperwork)
            .filter(|_| reads.contains(fact::DOCUMENTS))
            .collect();
        let mut derived = policy.rulebook.derived.clone();
        derived.retain(|name, _| {
            let sources = policy.dictionary().derived_from(name.as_str()).unwrap_or_default();
            sources.iter().all(|it| reads.contains(it))
        });
        let values = RandomValues::new(policy, trial.as_of, &json!([rules, checklists, derived]));
        Self { trial, rules, is_about_children, is_short, clause, panels, never, reads, values }
    }

    /// Whether the clause has rules that records can trigger, and none of them is coded.
    pub fn can_be_tried(&self) -> bool {
        !self.rules.is_empty()
            && self.clause.only_answers.is_none()
            && self.rules.iter().all(|rule| rule.rule.coded().is_none())
    }

    /// No invented child is a carer, so a clause about carers gets random facts, and no row in the table.
    pub fn is_about_carers(&self) -> bool {
        self.reads.contains(fact::CARER_CASE_OPENED_ON)
    }

    /// The word for the cases in a message, such as "bookings".
    pub fn noun(&self) -> &'static str {
        match self.clause.capability() {
            Some(Capability::Sittings | Capability::Quorum) => "sittings",
            Some(Capability::Booking | Capability::Paperwork | Capability::Routing) => "bookings",
            Some(Capability::Decision | Capability::UrgentDecision | Capability::FollowUp) => {
                "decisions"
            }
            _ if self.is_about_carers() => "carers",
            _ => "children",
        }
    }

    /// A warning if the clause needs a panel or a fact that it can never have.
    pub fn lack(&self) -> Option<String> {
        if self.panels.is_empty()
            && matches!(self.noun(), "bookings" | "decisions")
            && self.is_short
        {
            return Some("it never fires, because its panel is not under panels.".to_owned());
        }
        let never = names(self.never.iter().filter(|it| !is_technical(it)));
        (self.is_short && !never.is_empty()).then(|| {
            format!(
                "it can never act on {never}, which the server does not have for {}. If the clause is about a booking or a decision, say so with about; for a child's hearing write {{ heard_at: PANEL }}.",
                self.noun()
            )
        })
    }

    /// Whether a condition of the clause holds in a case, if that can be known.
    pub fn settled(&self, condition: &Condition, question: &Question) -> Option<bool> {
        let question = self.trial.policy.with_derived(self.rules.iter().copied(), question);
        condition.settled(&Context::new(self.trial.policy, question.as_of, &question.facts))
    }

    /// Whether another clause requires the fact, so that staff are asked for it.
    fn is_asked_for(&self, name: &FactName) -> bool {
        let mut required = BTreeSet::new();
        for rule in self.trial.policy.rules_about_children() {
            if let Mechanism::MustBeRecorded(must) = &rule.rule
                && !rule.clauses.contains(&self.clause.id)
            {
                must.requires.facts(&mut required);
            }
        }
        required.contains(name)
    }

    /// Evaluates the clause once for each invented child.
    pub fn round(&mut self, mode: Mode) -> Result<Vec<(Question, Verdict)>, Failure> {
        let Trial { policy, survey, children, .. } = self.trial;
        let is_of_lives = |name: &FactName| {
            let supplier = policy.dictionary().vocabulary().supplier(name.as_str());
            // The lives lack forms, trackers and tasks, which the long form can read.
            (mode != Mode::Rare || self.is_short || supplier.is_some())
                && children
                    .iter()
                    .any(|child| child.get(name.as_str()).is_some_and(FactValue::is_answered))
        };
        let is_answer = |name: &FactName| {
            policy.dictionary().get(name.as_str()).is_some_and(|it| it.kind == FactType::Answer)
        };
        let mut drawn = self.reads.clone();
        drawn.retain(|name| match mode {
            _ if is_technical(name) || is_of_lives(name) => false,
            Mode::Usual => !is_answer(name),
            Mode::WithoutEntries => {
                !is_answer(name) && (!origin(policy, name).is_by_hand() || self.is_asked_for(name))
            }
            Mode::Rare => true,
        });
        let (kept, mut results) = (&self.reads - &drawn, Vec::new());
        let reads_life = kept.iter().any(|name| !is_technical(name));
        for child in children {
            // A clause may name a day that is years ahead.
            let is_later = mode == Mode::Rare && self.values.random.u8(..4) == 0;
            let weeks = if is_later { self.values.random.i64(0..520) } else { 0 };
            self.values.as_of = self.trial.as_of + TimeDelta::weeks(weeks);
            let facts = match mode {
                Mode::Rare if reads_life => lives::rare(&mut self.values)?.only(&kept),
                _ => child.only(&kept),
            };
            let question = self.question(facts, &drawn, mode);
            let verdict = survey.verdict(&self.clause.id, &question)?;
            results.push((question, verdict));
        }
        Ok(results)
    }

    fn question(&mut self, mut facts: Facts, drawn: &BTreeSet<FactName>, mode: Mode) -> Question {
        let is_decided = self.noun() == "decisions";
        let values = &mut self.values;
        for name in drawn {
            values.of(name).into_iter().for_each(|value| facts.insert(name.clone(), value));
        }
        if let Some(panel) = values.random.choice(&self.panels) {
            facts = values.add_item(facts, panel, &self.rules, is_decided).only(&self.reads);
            // What follows a decision is asked about again later.
            if mode == Mode::Rare && is_decided && !self.is_short {
                values.as_of += TimeDelta::days(values.random.i64(0..100));
            }
        }
        Question { as_of: values.as_of, facts }
    }
}
