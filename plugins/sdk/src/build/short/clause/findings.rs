//! Expands the keys `due` and `requires` of a short-format clause into the rules that raise its findings.

use permanence_core::condition::Condition;
use permanence_core::contract::fact;
use permanence_core::rulebook::ProcessStep;
use permanence_core::{Code, FactName};
use serde_json::{Value, json};

use super::{Due, Earlier, Expansion, Otherwise, ShortClause, Subject, extend, read_by};
use crate::build::yaml::Node;

/// The facts that a case system's plans give.
const OF_PLANS: [&str; 4] =
    [fact::HAS_PERMANENCE_PLAN, fact::OPTION, fact::OPTION_CHOSEN_ON, fact::PERMANENCE_PLAN_ON];

impl Expansion<'_> {
    pub(super) fn due_rule(
        &mut self,
        clause: &ShortClause,
        due: &Due,
        node: &Node,
    ) -> Option<Value> {
        let source = node.get("due").unwrap_or(node);
        let mut deadline = self.deadline(due, source)?;
        let flag = clause.flag.as_ref().unwrap_or(&deadline.met.flag).clone();
        let ends = self.ends(clause);
        let more = json!({ "flag": flag, "ends_when": (!ends.is_empty()).then(|| json!({ "any": ends })) });
        extend(&mut deadline.parameters, more);
        let creates = self.task_of_carer(clause, &mut deadline, source);
        let mut rule =
            self.finding_rule(clause, Some(flag), clause.when.iter().map(|it| json!(it)).collect());
        let more = json!({
            "step": deadline.step,
            "settled_by": deadline.settled_by,
            "certain_when": deadline.certain_when,
            "next_step": clause.next_step.clone().or(deadline.met.next_step),
            "book_as": if clause.book_as.is_empty() { &deadline.met.book_as[..] } else { &clause.book_as[..] },
            "rule": { "due_date": deadline.parameters },
        });
        extend(&mut rule, more);
        if let Some(creates) = creates {
            extend(&mut rule, json!({ "creates": creates, "next_step": clause.next_step }));
        }
        Some(rule)
    }

    pub(super) fn requirement(
        &mut self,
        clause: &ShortClause,
        requires: &Condition,
        node: &Node,
    ) -> Value {
        let first = read_by([requires]).into_iter().next();
        let name = first.as_ref().map_or("condition", |fact| fact.as_str().trim_end_matches("_on"));
        let flag = clause.flag.clone().or_else(|| Code::new(format!("{name}_required")).ok());
        let effect = if clause.otherwise == Some(Otherwise::Refuse) { "block" } else { "flag" };
        let of_span = clause.per.map(|per| self.required_in(per, requires, node));
        let mechanism = json!({ "must_be_recorded": { "requires": of_span.as_ref().unwrap_or(requires), "flag": flag, "effect": effect, "since": clause.since } });
        let mut rule = self.finding_rule(clause, flag, self.conditions(clause));
        let step = (clause.earlier == Some(Earlier::Counted)).then_some(ProcessStep::Once);
        extend(&mut rule, json!({ "rule": mechanism, "step": step }));
        // No import shows the council's own steps, so for them an empty list or a missing record proves nothing.
        let tests = node.get("requires").map(Node::all).unwrap_or_default();
        let needs_record = tests.iter().any(|test| test.get("recorded").is_some());
        let mut steps = read_by([requires]);
        steps.retain(|step| {
            self.is_own_step(step.as_str()) && (needs_record || self.recurs(step.as_str()))
        });
        if clause.about == Subject::Child && clause.long.is_empty() && !steps.is_empty() {
            let shown = json!({ "fact": steps, "recorded": true });
            extend(
                &mut rule,
                json!({ "settled_by": [self.tracking_day(node)], "certain_when": shown }),
            );
        }
        rule
    }

    /// Warns of a requirement that would list every child for work that was done before the council began to use this service.
    pub(super) fn ask_for_earlier(&mut self, clause: &ShortClause, node: &Node) {
        let is_own =
            |name: &FactName| self.is_own_step(name.as_str()) && !OF_PLANS.contains(&name.as_str());
        // If staff enter the day in this service, they also track the matter here, so no warning is needed.
        if clause.about == Subject::Child
            && clause.earlier.is_none()
            && read_by(&clause.requires).iter().any(is_own)
            && !clause.since.as_ref().is_some_and(is_own)
        {
            let text = "on your first day, this lists every child for whom the work was done before and is not recorded here. Add earlier: counted to only count them, or earlier: listed.";
            self.draft.report.warn(&node.get("requires").unwrap_or(node).at, text);
        }
    }

    /// What the rules with a finding have in common.
    pub(super) fn finding_rule(
        &mut self,
        clause: &ShortClause,
        flag: Option<Code>,
        when: Vec<Value>,
    ) -> Value {
        self.new_codes.extend(flag.map(|flag| ("flags", flag)));
        let mut rule = clause.rule(when);
        let more = json!({
            "also": if clause.about == Subject::Child { &["exceptions"][..] } else { &[] },
            "if_unknown": "report",
            "severity": clause.severity,
            "message": clause.message.as_ref().unwrap_or(&clause.says).trim(),
            "matter": clause.matter,
            "next_step": clause.next_step,
            "book_as": *clause.book_as,
        });
        extend(&mut rule, more);
        rule
    }
}
