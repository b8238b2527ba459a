//! What the evaluator needs to know about rules on due dates and drift: which facts they read, when drift ends, and from which
//! day the council records the steps that they ask for.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Rule, Rulebook};
use crate::care::ADULT_AGE;
use crate::code::FactName;
use crate::contract::fact;
use crate::evaluation::{Capability, Finding};
use crate::facts::{FactValue, Facts};
use crate::mechanism::{Context, Mechanism};

const PROGRESS: [&str; 8] = [
    "adoption_application_lodged_on",
    "adoption_consent_on",
    "care_order_discharged_on",
    fact::MATCHED_ON,
    "proceedings_concluded_on",
    "proceedings_extended_to",
    "proceedings_issued_on",
    "revocation_application_on",
];

/// A step of the council's own process, such as a hearing, a meeting or a notification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "Step")]
pub enum ProcessStep {
    /// It raises no flag if it was due before `steps_tracked_from`. If its mechanism gives no day, as with a checklist, name the
    /// fact with that day as `repeats: { since: FACT }`.
    Once,
    /// Its due date counts from `steps_tracked_from` at the earliest.
    Repeating,
}

impl ProcessStep {
    /// The fact with the day from which a council tracks its steps.
    pub const TRACKED_FROM: &'static str = "steps_tracked_from";
    /// The fact that lists the facts which at least one child has. If it is given, a step that is not listed counts as not
    /// tracked.
    pub const ON_RECORD: &'static str = "steps_on_record";
    /// The fact that asks for one-off steps too that were due before the council began tracking. Their findings are then
    /// `cannot_be_known`, and lack only that first day.
    pub const WITH_EARLIER: &'static str = "with_earlier_steps";

    /// Whether a fact shows a child's progress towards a court order or a family, and not a step of the council. Staff are not
    /// expected to record progress unless asked, so without a record it is unknown.
    pub fn is_progress(name: &str) -> bool {
        PROGRESS.contains(&name)
    }

    /// Whether the step of a finding would be on record if it had been taken. A finding without a day counts from the start of care.
    pub fn would_be_recorded(facts: &Facts, finding: &Finding) -> bool {
        let since = finding.since.or_else(|| facts.date(fact::BECAME_LOOKED_AFTER_ON));
        let late_on = finding.ran_out_on.or_else(|| since?.succ_opt());
        let until = facts.get(fact::STEPS_UNKNOWN_UNTIL).map(FactValue::as_date);
        until.is_some_and(|until| until.is_none() || late_on > until)
    }

    /// Whether any child has this fact, or the question does not say which facts are on record.
    pub fn is_on_record(facts: &Facts, name: &str) -> bool {
        let names = facts.list(Self::ON_RECORD);
        names.is_empty()
            || names.iter().any(|it| matches!(it, FactValue::Text(text) if text == name))
    }
}

/// A rule on due dates or drift.
#[derive(Debug, Clone)]
pub(crate) struct Limit {
    /// The facts that it reads.
    pub(crate) reads: BTreeSet<FactName>,
    /// Whether it answers `exceptions`.
    pub(crate) is_drift: bool,
}

impl Limit {
    /// One entry for each rule of a rulebook; `None` for rules of other capabilities.
    pub(super) fn of_rules(
        rulebook: &Rulebook,
        by_capability: &BTreeMap<Capability, Vec<usize>>,
    ) -> Vec<Option<Self>> {
        let of = |(at, rule): (usize, &Rule)| {
            let answers = |it| by_capability.get(&it).is_some_and(|rules| rules.contains(&at));
            let is_drift = answers(Capability::Exceptions);
            (is_drift || answers(Capability::Checkpoints)).then(|| {
                let mut reads = BTreeSet::new();
                rule.facts(&mut reads);
                Self { reads, is_drift }
            })
        };
        rulebook.rules.iter().enumerate().map(of).collect()
    }

    /// Whether the rule's findings are no longer drift for this child. A rule that reads the age decides for itself whether it
    /// applies to adults.
    pub(crate) fn drift_has_ended(&self, rule: &Rule, context: &Context<'_>) -> bool {
        let age = context.date("date_of_birth").and_then(|born| context.as_of().years_since(born));
        let reads_age = || ["date_of_birth", "age"].iter().any(|name| self.reads.contains(*name));
        (age.is_some_and(|age| age >= ADULT_AGE) && !reads_age())
            || rule.drift_ends_when.as_ref().is_some_and(|ended| ended.holds(context))
    }
}

impl Rule {
    /// The day from which the council tracks this rule, if it is a step of this kind.
    pub(crate) fn tracked_from(&self, step: ProcessStep, facts: &Facts) -> Option<NaiveDate> {
        self.step.filter(|own| *own == step).and_then(|_| facts.date(ProcessStep::TRACKED_FROM))
    }

    pub(super) fn step_problem(&self) -> Option<String> {
        (self.step == Some(ProcessStep::Repeating) && !matches!(self.rule, Mechanism::DueDate(_)))
            .then(|| "a repeating step needs the mechanism due_date".to_owned())
    }
}
