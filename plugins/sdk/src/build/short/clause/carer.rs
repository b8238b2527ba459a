//! Expands a short-format clause about a carer. Carers are not on the weekly list, so a deadline reaches staff as a task.

use permanence_core::contract::fact;
use serde_json::{Value, json};

use super::{Expansion, ShortClause, Subject, extend};
use crate::build::short::due::Deadline;
use crate::build::yaml::Node;

/// The result that keeps the task open.
const OUTSTANDING: &str = "outstanding";

impl ShortClause {
    /// The condition that a case is a carer's, if the clause is about one.
    pub(super) fn carer_test(&self) -> Option<Value> {
        (self.about == Subject::Carer)
            .then(|| json!({ "fact": fact::CARER_CASE_OPENED_ON, "absent": false }))
    }

    pub(super) fn contradiction_about_carer(&self) -> Option<(&'static str, &'static str)> {
        if self.about != Subject::Carer {
            return None;
        }
        Some(match &self.task {
            _ if self.per.is_some() => ("per", "a carer has no spans. Name the date under of."),
            _ if self.panel.is_some() => {
                ("panel", "panel needs about: booking or about: decision.")
            }
            _ if self.after_care.is_some() => ("after_care", "a carer is never in care."),
            _ if self.requires.is_some() => (
                "requires",
                "no list would show this for a carer. Write due, or about: booking or about: decision.",
            ),
            None => (
                "about",
                "a carer is on no weekly list, so name the task for staff, such as task: { do: review_approval }.",
            ),
            Some(task) if self.due.is_some() && task.has_clock() => {
                ("task", "due gives this task its date, so the task has only do.")
            }
            Some(_) => return None,
        })
    }
}

impl Expansion<'_> {
    /// Defines the fact that only a carer's case has.
    pub(super) fn define_carer(&mut self, source: &Node) {
        let opened = json!({ "type": "date", "means": "When a carer's case was entered." });
        self.implied_fact(fact::CARER_CASE_OPENED_ON, Node::from_json(opened, &source.at));
    }

    /// The `creates` of a carer's deadline: a task that is open until the deadline is met.
    ///
    /// Its occasion is the latest of these days: the case was entered, the clock started, the work was done, or a deadline came. So a
    /// deadline that passed before the case was entered has a task, and a task that staff close too early comes back on the due date.
    pub(super) fn task_of_carer(
        &mut self,
        clause: &ShortClause,
        deadline: &mut Deadline,
        source: &Node,
    ) -> Option<Value> {
        let task = clause.task.as_ref().filter(|_| clause.about == Subject::Carer)?;
        self.new_codes.push(("actions", task.r#do.clone()));
        extend(deadline.parameters.get_mut("returns")?, json!({ OUTSTANDING: OUTSTANDING }));
        let done = &deadline.met.counting;
        let mut members: Vec<String> = done.iter().filter_map(|it| self.day_of(it)).collect();
        members.retain(|it| it != "date");
        members.push("date".to_owned());
        let last = json!({ "last": members, "of": done, "if_unknown": "ignore" });
        let last = self.step(last, source);
        let mut days = vec![json!(fact::CARER_CASE_OPENED_ON), json!(last)];
        let period = deadline.parameters.get("then_every").filter(|it| !it.is_null());
        let next = period.map(|period| json!({ "fact": last, "offset": period }));
        for start in deadline.parameters.get("from")?.as_array()?.iter().chain(&next) {
            let (day, offset) = (start.get("fact")?, start.get("offset")?);
            let due = json!({ "date": day, "offset": offset, "if_unknown": "ignore" });
            days.extend((!days.contains(day)).then(|| day.clone()));
            days.push(json!(self.step(due, source)));
        }
        let has_come = json!({ "member": "date", "on_or_before": "as_of" });
        let latest =
            json!({ "last": "date", "of": days, "where": [has_come], "if_unknown": "ignore" });
        let occasion = self.step(latest, source);
        Some(json!({
            "kind": "action", "code": task.r#do, "due": "due_on", "if_given": OUTSTANDING, "occasion": occasion,
        }))
    }
}
