//! Expands the key `task` of a short-format clause into a rule that creates the task.

use permanence_core::calendar::Offset;
use permanence_core::{Code, FactName};
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use super::{Expansion, ShortClause, Subject, extend};
use crate::build::short::due::backwards;
use crate::build::yaml::Node;

/// A task on a person's to-do list. They complete it there.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Task {
    /// A code for what is to be done, such as `write_to_parents`. It may be new.
    pub r#do: Code,
    /// It is due this long after `of`.
    within: Option<Offset>,
    /// It is due this long before `of`.
    before: Option<Offset>,
    /// The date to count from. For a child or a carer it starts the task. Default: the first day of the span under `per`, or the day of the sitting or the decision.
    pub of: Option<FactName>,
}

impl Task {
    pub(super) const fn has_clock(&self) -> bool {
        self.within.is_some() || self.before.is_some() || self.of.is_some()
    }
}

impl Expansion<'_> {
    pub(super) fn task(&mut self, clause: &ShortClause, task: &Task, node: &Node) -> Option<Value> {
        let source = node.get("task").unwrap_or(node);
        let offset = self
            .positive(task.within, source)
            .or(self.positive(task.before, source).map(backwards));
        let of = match (&task.of, clause.about) {
            _ if task.within.is_some() && task.before.is_some() => {
                Err("a task has within or before, not both.")
            }
            (Some(of), _) => Ok(of.as_str()),
            (None, Subject::Booking) => Ok("panel_date"),
            (None, Subject::Decision) => Ok("decided_on"),
            (None, Subject::Carer) => {
                Err("a task for a carer needs of: the date that starts it. Or give the clause due.")
            }
            (None, Subject::Child) => {
                Err("a task for a child needs of: the date that starts it. Or give the clause per.")
            }
        };
        let of = of.map_err(|text| self.draft.report.error(&source.at, text)).ok()?;
        self.new_codes.push(("actions", task.r#do.clone()));
        let mut when = self.conditions(clause);
        let creates = match clause.about {
            Subject::Child | Subject::Carer => json!({ "kind": "action", "occasion": of }),
            _ => json!({ "kind": "action" }),
        };
        when.push(match clause.about {
            Subject::Decision => json!({ "fact": "outcome", "known": true }),
            _ => json!({ "fact": of, "known": true }),
        });
        let due = offset.map(|offset| json!({ "after": { "fact": of, "offset": offset } }));
        let action = json!({ "action": task.r#do, "responsible": clause.responsible, "due": due });
        let mut rule = clause.rule(when);
        let more = json!({
            "also": if clause.about == Subject::Decision { &["follow_up"][..] } else { &[] },
            "creates": creates,
            "rule": { "create_actions": { "actions": [action] } },
        });
        extend(&mut rule, more);
        Some(rule)
    }
}
