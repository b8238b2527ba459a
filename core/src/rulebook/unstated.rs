//! Refuses a rulebook whose rules create tasks without stating them under `creates`.
//!
//! Before 2.0, an edition without any `creates` got tasks from the topics of its clauses and the names of its results. Such an
//! edition would now lose them unnoticed. An edition that has no rule of those shapes needs no `creates`.

use super::mentioned::each_text;
use super::{Clause, Problem, Rule, Rulebook};
use crate::code::{ClauseId, FactName};
use crate::contract::code::{RATIFY, REMOVED_FROM_LIST};
use crate::evaluation::Capability;
use crate::mechanism::Mechanism;

/// Results with the day of a notice, and the notice's code.
const NOTICES: [(&str, &str); 3] = [
    ("reminder_on", "reminder"),
    ("booking_email_on", "booking_email"),
    ("send_to_chair_on", "papers_to_chair"),
];

/// Like [`mistakes`], with the edition added to each place.
pub(super) fn problems(rulebook: &Rulebook) -> impl Iterator<Item = Problem> {
    let edition = &rulebook.edition.id;
    let problem =
        move |(place, text)| Problem { place: format!("edition {edition}, {place}"), text };
    mistakes(rulebook).into_iter().map(problem)
}

/// The place of each rule that relies on inference, and what to write there.
pub(super) fn mistakes(rulebook: &Rulebook) -> Vec<(String, String)> {
    if rulebook.rules.iter().any(|rule| rule.creates.is_some()) {
        return Vec::new();
    }
    let shapes: Vec<Shape<'_>> = rulebook.rules.iter().map(|it| Shape::of(rulebook, it)).collect();
    let mut found = Vec::new();
    for (number, shape) in (1_usize..).zip(&shapes) {
        let Some(first) = shape.rule.clauses.first() else { continue };
        let place = format!("rule {number} ({first})");
        for keys in shape.tasks() {
            let text = format!(
                "tasks are not inferred from topics and the names of results. Add creates: {{ {keys} }} to this rule"
            );
            found.push((place.clone(), text));
        }
        for name in shape.uncombined(rulebook, shapes.iter().take(number - 1)) {
            let text = format!(
                "another rule also returns {name}. Add complete: [{name}] to this rule, so that it is true only if both say so"
            );
            found.push((place.clone(), text));
        }
    }
    found
}

/// A rule with its clauses, the capabilities that it answers and the names of its results.
struct Shape<'a> {
    rule: &'a Rule,
    clauses: Vec<&'a Clause>,
    capabilities: Vec<Capability>,
    results: Vec<FactName>,
}

impl<'a> Shape<'a> {
    fn of(rulebook: &'a Rulebook, rule: &'a Rule) -> Self {
        let cited = |id: &ClauseId| rulebook.clauses.iter().find(|clause| clause.id == *id);
        let clauses: Vec<&Clause> = rule.clauses.iter().filter_map(cited).collect();
        let own = clauses.iter().filter_map(|clause| clause.capability());
        let capabilities: Vec<Capability> = own.chain(rule.also.iter().copied()).collect();
        let mut results = rule.returns();
        results.extend(rule.fixed_results().map(|(name, _)| name.clone()));
        results.extend(rule.otherwise.keys().cloned());
        Self { rule, clauses, capabilities, results }
    }

    /// The `creates` that the rule would need for each task that earlier versions inferred.
    fn tasks(&self) -> Vec<String> {
        use Capability::{Booking, Decision, FollowUp, Paperwork, UrgentDecision};
        let mut tasks = Vec::new();
        if self.answers(&[FollowUp]) && !self.results.is_empty() {
            tasks.extend(self.clauses.iter().filter_map(|clause| self.task_of_topic(clause)));
        }
        if tasks.is_empty() {
            tasks.extend(self.kind_of_findings().map(|kind| format!("kind: {kind}")));
        }
        if self.answers(&[FollowUp, Paperwork, Booking]) {
            let to = if self.returns("sent_to") { ", to: sent_to" } else { "" };
            for (due, code) in NOTICES.into_iter().filter(|(due, _)| self.returns(due)) {
                tasks.push(format!("kind: notice, code: {code}, due: {due}, if_given: {due}{to}"));
            }
        }
        if self.answers(&[Paperwork])
            && self.returns("item_status")
            && self.can_say(REMOVED_FROM_LIST)
        {
            let to = if self.returns("notifications") { ", to: notifications" } else { "" };
            tasks.push(format!(
                "kind: notice, code: {REMOVED_FROM_LIST}, removes_from_list: true{to}, if_given: <a result that says so>"
            ));
        }
        if self.answers(&[Decision, UrgentDecision])
            && self.clauses.iter().any(|clause| clause.topic == "retrospective")
        {
            if self.returns("target_panel_on") {
                tasks.push(format!("kind: action, code: {RATIFY}, due: target_panel_on"));
            } else if self.returns("ratification_required") {
                tasks
                    .push(format!("kind: action, code: {RATIFY}, if_given: ratification_required"));
            }
        }
        tasks
    }

    /// The task that earlier versions inferred from the topic and the results of a clause.
    fn task_of_topic(&self, clause: &Clause) -> Option<String> {
        let due = self.results.iter().find_map(|name| name.as_str().strip_suffix("_due_on"));
        let has_recipients = self.returns("recipients") || self.returns("missing_recipients");
        let (kind, code) = match clause.topic.as_str() {
            "letter" => ("letter", "decision_letter"),
            "distribution" if self.returns("to") || self.returns("cc") => {
                ("letter", "decision_letter")
            }
            "distribution" if due.is_some() || has_recipients => ("distribution", "minutes"),
            "minutes" => ("record", "minutes"),
            "record" => ("record", due.or_else(|| clause.values.get("target")?.as_str())?),
            _ => return None,
        };
        let due = due.map(|it| format!(", due: {it}_due_on")).unwrap_or_default();
        Some(format!("kind: {kind}, code: {code}{due}"))
    }

    /// The kind that earlier versions gave the tasks among the rule's findings, from their topic; `None` if they were actions.
    fn kind_of_findings(&self) -> Option<&'static str> {
        let kind = match self.clauses.first()?.topic.as_str() {
            "letter" => "letter",
            "record" | "minutes" => "record",
            "distribution" => "distribution",
            _ => return None,
        };
        let creates = matches!(self.rule.rule, Mechanism::CreateActions(_));
        (creates || self.can_say("create_action")).then_some(kind)
    }

    /// The rule's results that earlier versions combined with another rule's because their names end in `complete`.
    fn uncombined<'b>(
        &'b self,
        rulebook: &'b Rulebook,
        earlier: impl Iterator<Item = &'b Self> + Clone,
    ) -> impl Iterator<Item = &'b FactName> {
        self.results.iter().filter(move |name| {
            let mut earlier = earlier.clone();
            name.as_str().ends_with("complete")
                && rulebook.combined().all(|(stated, _)| stated != *name)
                && earlier.any(|it| it.answers(&self.capabilities) && it.returns(name.as_str()))
        })
    }

    fn answers(&self, any: &[Capability]) -> bool {
        self.capabilities.iter().any(|own| any.contains(own))
    }

    fn returns(&self, result: &str) -> bool {
        self.results.iter().any(|own| *own == result)
    }

    /// Whether the rule can give this word. A coded rule can give any word.
    fn can_say(&self, word: &str) -> bool {
        let mut has = self.rule.rule.coded().is_some();
        if let Ok(rule) = serde_json::to_value(self.rule) {
            each_text(&rule, &mut |text: &str| has |= text == word);
        }
        has
    }
}
