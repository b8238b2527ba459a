//! Finds the panel hearings that a child still needed when they moved to other carers.
//!
//! A move must not restart such a deadline. So each deadline is evaluated as of the last day of each earlier placement.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use serde_json::{Value, json};

use super::{Policy, Rule};
use crate::care::Timeline;
use crate::code::FactName;
use crate::contract::hearings::HearingFact;
use crate::evaluation::Question;
use crate::facts::{Dictionary, Facts};
use crate::mechanism::{Context, Mechanism, Waiting};

fn reads(rule: &Rule, hearing_fact: HearingFact) -> Option<FactName> {
    let mut read = BTreeSet::new();
    rule.facts(&mut read);
    read.into_iter().find(|it| HearingFact::of(it.as_str()) == Some(hearing_fact))
}

impl Policy {
    pub(super) fn looks_past_moves(&self) -> bool {
        let mut given = self.rulebook.recorded.iter().filter_map(|it| it.fact.as_ref());
        given.any(|it| HearingFact::of(it.as_str()) == Some(HearingFact::Unheard))
    }

    fn waiting(&self, rule: &Rule, question: &Question) -> Option<Waiting> {
        let Mechanism::DueDate(deadline) = &rule.rule else { return None };
        let question = self.with_derived([rule], question);
        deadline.waiting(&Context::new(self, question.as_of, &question.facts), rule)
    }
}

impl Dictionary {
    /// The facts [`HearingFact::Unheard`] and [`HearingFact::Unrepeated`] of a child as of a day. `today` gives the other facts of that day, and
    /// `earlier` those of another day.
    pub fn needs_before_moves<E>(
        &self,
        timeline: &Timeline,
        as_of: NaiveDate,
        today: impl FnOnce() -> Facts,
        earlier: impl Fn(&Self, NaiveDate) -> Result<Facts, E>,
    ) -> Result<BTreeMap<FactName, Value>, E> {
        let (mut found, mut asked) = (BTreeMap::new(), BTreeMap::new());
        let homes = timeline.in_care().and_then(|time| time.placements.split_last());
        let Some((policy, (_, homes))) =
            self.of_policy.as_ref().zip(homes).filter(|it| !it.1.1.is_empty())
        else {
            return Ok(found);
        };
        let today = Question { as_of, facts: today() };
        let has_more_anchors =
            |it: &&Rule| matches!(&it.rule, Mechanism::DueDate(it) if it.from.len() > 1);
        for rule in policy.rulebook.rules.iter().filter(has_more_anchors) {
            let Some(unheard) = reads(rule, HearingFact::Unheard) else { continue };
            if policy.waiting(rule, &today) != Some(Waiting::First) {
                continue;
            }
            let mut starts = Vec::new();
            for home in homes.iter().rev() {
                let Some(as_of) = home.ended_on.and_then(|on| on.pred_opt()) else { break };
                if as_of < home.started_on {
                    continue;
                }
                let facts = match asked.remove(&as_of) {
                    Some(facts) => facts,
                    None => earlier(policy.dictionary(), as_of)?,
                };
                let question = Question { as_of, facts };
                let waiting = policy.waiting(rule, &question);
                asked.insert(as_of, question.facts);
                match waiting {
                    Some(Waiting::First) => starts.insert(0, home.started_on),
                    Some(Waiting::Overdue { last }) => {
                        found.extend(
                            reads(rule, HearingFact::Unrepeated).map(|it| (it, json!(last))),
                        );
                        break;
                    }
                    None => break,
                }
            }
            found.insert(unheard, json!(starts));
        }
        Ok(found)
    }
}
