//! Expands a clause in the short rulebook format, with its text, its rule and its examples, into entries of the long form. The
//! files in `clause/` handle the individual keys.

mod carer;
mod coded;
mod ends;
mod findings;
mod long_term;
mod task;

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_core::condition::Condition;
use permanence_core::evaluation::Severity;
use permanence_core::rulebook::{ClauseKind, Held, Rule};
use permanence_core::{Capability, ClauseId, Code, FactName};
use schemars::JsonSchema;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::{Map, Value, json};

use super::due::Due;
use super::example::ShortExample;
use super::forms::Many;
use super::{Expansion, Per};
use crate::build::draft::RULE_KEYS;
use crate::build::yaml::Node;
use coded::Coded;
use ends::Clocks;
use task::Task;

/// A statement of the policy. With `due`, `requires`, `task` or `long_term_home_needs` it is a rule; without, it is shown as guidance.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Clause")]
pub(super) struct ShortClause {
    /// Its id, such as `ANY-PLAN-01`. Findings cite it, so it never changes.
    id: ClauseId,
    /// Its place in the policy document, such as `section 2.1`.
    at: Option<String>,
    /// What it says. `{within}` is replaced with that number of the rule, `{name}` with a value.
    says: String,
    /// How an unclear point is interpreted.
    reading: Option<String>,
    /// What the rule is asked about. Default: `child`.
    #[serde(default)]
    about: Subject,
    /// For a booking or a decision: only at this panel.
    panel: Option<Code>,
    /// What it is [for](rulebook.md#what-a-clause-is-for). Its clock starts with each such span, and only that span's records meet it.
    per: Option<Per>,
    /// It applies only if this holds. If a fact that decides it is unknown, the finding is `cannot_be_known`.
    when: Option<Condition>,
    /// It no longer applies once this is known to hold.
    until: Option<Condition>,
    /// Whether it goes on after the child has left care. Default: [by its facts](rulebook.md#when-a-clause-ends).
    after_care: Option<bool>,
    /// A deadline. A child who misses it is on the weekly list.
    due: Option<Due>,
    /// What must hold.
    requires: Option<Condition>,
    /// The date from which `requires` has had to hold, so that the list can show the days overdue. Default: by `per`.
    since: Option<FactName>,
    /// What happens if `requires` has had to hold since [before the council's first day](rulebook.md#work-from-before-the-first-day). Default: `listed`.
    earlier: Option<Earlier>,
    /// What happens if `requires` does not hold. Default: `flag`.
    otherwise: Option<Otherwise>,
    /// A task for the `responsible` role.
    task: Option<Task>,
    /// The types of request by which a panel agrees [a long-term foster home](rulebook.md#a-long-term-home-needs-the-panel). A child whose home becomes long-term without that is on the weekly list.
    long_term_home_needs: Option<Many<Code>>,
    /// Long form: a rule in [a plugin's code](plugins.md), such as `{ quorum: half_the_members }`.
    coded: Option<Coded>,
    /// The role that must act.
    responsible: Option<Code>,
    /// What that role does about a finding, in one imperative sentence.
    next_step: Option<String>,
    /// The types of request as which the child is booked because of a finding.
    #[serde(default)]
    book_as: Many<Code>,
    /// The code of its finding. Default: a code that is made from `met_by` or `requires`; `rulebook check --details` shows it.
    flag: Option<Code>,
    /// The message of its finding. Default: `says`.
    message: Option<String>,
    /// Joins its finding to others of this matter, also those of the law, as one reason. Default: its own.
    matter: Option<Code>,
    /// The severity of its finding.
    #[serde(default)]
    severity: Severity,
    /// Its first day, if that is later than the edition's.
    effective_from: Option<NaiveDate>,
    /// With `effective_from`: which dates under `of` or `by` count. Default: `all`.
    clocks: Option<Clocks>,
    /// Its last day.
    effective_to: Option<NaiveDate>,
    /// Questions with their expected answers. Their dates are literal, so that a changed number is noticed.
    #[serde(default)]
    #[schemars(with = "Vec<ShortExample>")]
    examples: Vec<IgnoredAny>,
    /// Long form: rules for this clause. They need a `topic`, and have none of the defaults of the short keys.
    #[serde(default)]
    #[schemars(with = "Vec<Rule>")]
    rules: Vec<IgnoredAny>,
    /// Long form: keys that replace those of the rule that `due`, `requires` or `task` becomes, such as the names of results
    /// that clients read. Those of the mechanism are under `rule`, and `null` removes a key.
    #[serde(default)]
    long: Map<String, Value>,
    /// Long form: its subject, which decides when its rules are asked.
    topic: Option<Code>,
    /// Long form: how it is met. Default: by its other keys.
    kind: Option<ClauseKind>,
    /// Long form: the capability, if it is not that of the topic.
    capability: Option<Capability>,
    /// Long form: where the content of a clause without a rule is recorded.
    #[serde(default)]
    held_in: Vec<Held>,
    /// Long form: why no stored record can trigger its rule.
    only_answers: Option<String>,
    /// Long form: numbers, names and codes that the API shows with the clause.
    #[serde(default)]
    values: BTreeMap<FactName, Value>,
}

/// What a rule is asked about.
#[derive(Clone, Copy, Default, PartialEq, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum Subject {
    /// Every child, every day.
    #[default]
    Child,
    /// Each booking, with the facts of its child.
    Booking,
    /// Each decision, with the facts of its booking. A recommendation is not a decision.
    Decision,
    /// Each [carer's case](rulebook.md#clauses-about-carers), every day.
    Carer,
}

/// What happens if a requirement does not hold.
#[derive(Clone, Copy, PartialEq, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Otherwise {
    /// The child is on the weekly list, or the booking or decision has a finding.
    Flag,
    /// The booking or decision is refused.
    Refuse,
}

/// What happens to a child if a requirement began before `steps_tracked_from`.
#[derive(Clone, Copy, PartialEq, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Earlier {
    /// The child is on the weekly list until it is recorded.
    Listed,
    /// The child is only counted as not checked.
    Counted,
}

/// The keys that are only valid together with `due`, `requires` or `task`.
const OF_A_RULE: [&str; 14] = [
    "per",
    "after_care",
    "clocks",
    "about",
    "panel",
    "when",
    "until",
    "otherwise",
    "responsible",
    "next_step",
    "book_as",
    "flag",
    "message",
    "matter",
];

impl Expansion<'_> {
    pub(super) fn clause(&mut self, node: &Node) {
        let errors = self.draft.report.count;
        let Some(mut clause) = self.draft.report.read::<ShortClause>(node) else {
            return self.draft.report.excuse(node.get("id"));
        };
        clause.start_with_span();
        if errors == self.draft.report.count
            && let Some((key, text)) = clause.contradiction(node)
        {
            self.draft.report.error(&node.get(key).unwrap_or(node).at, text);
        }
        if clause.long.is_empty() {
            self.warn_of_clause(node);
            self.ask_for_earlier(&clause, node);
        }
        if !self.is_in_force(clause.effective_from, clause.effective_to, &node.at) {
            return;
        }
        let is_carer = clause.about == Subject::Carer;
        if is_carer {
            self.define_carer(node);
        }
        // For a carer, the rule of the deadline creates the task, so no separate rule is needed.
        let task = clause.task.as_ref().filter(|_| !is_carer || clause.due.is_none());
        let rules = [
            clause.due.as_ref().and_then(|due| self.due_rule(&clause, due, node)),
            clause.requires.as_ref().map(|requires| self.requirement(&clause, requires, node)),
            task.and_then(|task| self.task(&clause, task, node)),
            self.long_term_home(&clause, node),
            clause.coded.as_ref().and_then(|coded| self.coded(&clause, coded, node)),
        ];
        // The clause counts as a rule even if its rule has a mistake, so that the mistake is reported only once.
        let is_rule = RULE_KEYS.iter().any(|key| node.get(key).is_some());
        let (kind, topic) = match (is_rule, clause.about) {
            (false, _) if clause.held_in.is_empty() => (ClauseKind::Text, "guidance"),
            (false, _) => (ClauseKind::Data, "record"),
            (true, Subject::Child | Subject::Carer) => {
                (ClauseKind::Rule, clause.coded.as_ref().map_or("checkpoint", Coded::topic))
            }
            (true, Subject::Booking) => (ClauseKind::Rule, "booking"),
            (true, Subject::Decision) if clause.requires.is_some() => {
                (ClauseKind::Rule, "decision")
            }
            (true, Subject::Decision) => (ClauseKind::Rule, "action"),
        };
        let long = json!({
            "id": clause.id,
            "at": clause.at.as_ref().unwrap_or(&self.draft.rulebook.edition.title),
            "topic": clause.topic.as_ref().map_or(topic, Code::as_str),
            "kind": clause.kind.unwrap_or(kind),
            "says": clause.says,
            "reading": clause.reading,
            "capability": clause.capability,
            "held_in": clause.held_in,
            "only_answers": clause.only_answers,
            "values": clause.values,
        });
        self.push("clauses", long, node);
        for mut rule in rules.into_iter().flatten() {
            replace(&mut rule, &clause.long);
            self.push("rules", rule, node);
        }
        for rule in node.get("rules").map(Node::items).unwrap_or_default() {
            let mut rule = rule.clone();
            rule.set_default("clauses", Node::from_json(json!([clause.id]), &rule.at));
            self.draft.push("rules", &rule, &rule);
        }
        self.examples(node, &clause.id, clause.panel.as_ref());
    }
}

impl ShortClause {
    /// Makes each deadline that names no start count from the first day of the span under `per`.
    fn start_with_span(&mut self) {
        let conditions = read_by(self.when.iter().chain(&self.until));
        self.due.iter_mut().for_each(|due| due.conditions = Vec::from_iter(conditions.clone()));
        let Some(per) = self.per else { return };
        self.due.iter_mut().for_each(|due| due.set_per(per));
        if self.about == Subject::Child {
            self.task.iter_mut().for_each(|task| task.of = task.of.take().or(per.start()));
            self.since = self.since.take().or(self.requires.as_ref().and(per.start()));
        }
    }

    /// The first key that cannot have the effect that its author expects.
    fn contradiction(&self, node: &Node) -> Option<(&'static str, String)> {
        let is_about_home = self.long_term_home_needs.is_some();
        let has_rule = is_about_home
            || self.due.is_some()
            || self.requires.is_some()
            || self.task.is_some()
            || self.coded.is_some();
        if !has_rule && let Some(key) = OF_A_RULE.into_iter().find(|key| node.get(key).is_some()) {
            return Some((key, format!("{key} has no effect without due, requires or task.")));
        }
        if let Some((key, text)) = self.contradiction_about_carer() {
            return Some((key, text.to_owned()));
        }
        let is_child = self.about == Subject::Child;
        let has_long_rules = !self.rules.is_empty();
        let (key, text) = if self.when.is_some() && self.when == self.until {
            ("until", "until is the same as when, so the clause never applies.")
        } else if !has_rule && !has_long_rules && self.kind.is_none() && !self.examples.is_empty() {
            ("examples", "a clause without a rule has no examples.")
        } else if has_long_rules && self.topic.is_none() && !has_rule {
            ("rules", "rules in the long form need the clause's topic, such as checkpoint.")
        } else if self.clocks.is_some() && (self.effective_from.is_none() || self.clock().is_none())
        {
            (
                "clocks",
                "clocks needs effective_from, and a date under of or by. For a requirement, compare a date under when.",
            )
        } else if self.coded.is_some()
            && ["about", "per", "due", "requires", "task"].iter().any(|key| node.get(key).is_some())
        {
            ("coded", "a coded clause has no about, per, due, requires or task.")
        } else if is_about_home
            && ["about", "per", "due", "requires", "coded"]
                .iter()
                .any(|key| node.get(key).is_some())
        {
            ("long_term_home_needs", "this clause has no about, per, due, requires or coded.")
        } else if self.per.is_some() && !is_child && self.due.is_none() && self.requires.is_none() {
            ("per", "each booking or decision gets its task, so per has no effect.")
        } else if is_child && self.panel.is_some() && self.coded.is_none() {
            ("panel", "panel needs about: booking or about: decision.")
        } else if self.otherwise.is_some() && self.requires.is_none() {
            ("otherwise", "otherwise needs requires.")
        } else if self.since.is_some() && self.requires.is_none() && !is_about_home {
            ("since", "since needs requires.")
        } else if self.earlier.is_some() && (self.requires.is_none() || !is_child) {
            ("earlier", "earlier needs requires, in a clause about the child.")
        } else if self.earlier == Some(Earlier::Counted) && self.since.is_none() {
            ("earlier", "say from which day the work is due: add per, such as per: plan, or since.")
        } else if is_child && self.otherwise == Some(Otherwise::Refuse) {
            ("otherwise", "only a booking or a decision can be refused: add about.")
        } else if self.about == Subject::Decision && self.due.is_some() {
            ("due", "what is due after a decision is a task.")
        } else {
            return None;
        };
        Some((key, text.to_owned()))
    }

    /// A rule of this clause that applies if all of `when` hold.
    fn rule(&self, mut when: Vec<Value>) -> Value {
        let panel = self.panel.as_ref().map(|panel| json!({ "fact": "panel", "is": panel }));
        let concerns = panel.or_else(|| self.carer_test());
        when.extend(concerns.clone());
        json!({ "clauses": [self.id], "concerns": concerns, "when": all_of(when), "responsible": self.responsible })
    }
}

fn read_by<'a>(conditions: impl IntoIterator<Item = &'a Condition>) -> BTreeSet<FactName> {
    let mut facts = BTreeSet::new();
    conditions.into_iter().for_each(|condition| condition.facts(&mut facts));
    facts
}

/// Sets the keys of `long` in a rule.
fn replace(rule: &mut Value, long: &Map<String, Value>) {
    let Value::Object(keys) = rule else { return };
    for (key, value) in long {
        match (keys.get_mut(key), value) {
            (Some(Value::Object(mechanism)), Value::Object(long)) if key == "rule" => {
                mechanism.values_mut().for_each(|parameters| replace(parameters, long));
            }
            (_, Value::Null) => _ = keys.shift_remove(key),
            _ => _ = keys.insert(key.clone(), value.clone()),
        }
    }
}

pub(super) fn all_of(mut conditions: Vec<Value>) -> Option<Value> {
    if conditions.len() > 1 { Some(json!({ "all": conditions })) } else { conditions.pop() }
}

/// Sets the members of `more` in an object.
pub(super) fn extend(object: &mut Value, more: Value) {
    if let (Value::Object(members), Value::Object(more)) = (object, more) {
        members.extend(more);
    }
}
