//! Expands the key `long_term_home_needs`: the rule that a long-term foster home needs a panel's agreement. Many policies have
//! this rule, and it is easy to get wrong by hand.

use permanence_core::Code;
use permanence_core::contract::fact;
use permanence_core::rulebook::ProcessStep;
use permanence_core::scope::Scope;
use serde_json::{Value, json};

use super::{Expansion, ShortClause, extend};
use crate::build::yaml::Node;

/// The type of request whose agreement the server supplies as [`APPROVED_ON`].
const MATCH: &str = "permanent_fostering_match";
const APPROVED_ON: &str = "match_approved_on";

const FLAG: &str = "match_not_approved";
const MESSAGE: &str =
    "The placement is recorded as long-term fostering, and the panel has not agreed the match.";
const NEXT_STEP: &str = "Book the match onto the panel.";

impl Expansion<'_> {
    /// The rule; `None` if the clause does not have `long_term_home_needs`.
    pub(super) fn long_term_home(&mut self, clause: &ShortClause, node: &Node) -> Option<Value> {
        let requests = clause.long_term_home_needs.as_ref()?;
        let source = node.get("long_term_home_needs").unwrap_or(node);
        if requests.is_empty() {
            let text = "long_term_home_needs names no type of request, so no panel could agree.";
            self.draft.report.error(&source.at, text);
            return None;
        }
        let mut agreed = vec![APPROVED_ON.to_owned()];
        for request in requests.iter().filter(|it| **it != *MATCH) {
            agreed.push(self.agreement(request, source));
        }
        let since = match &clause.since {
            Some(fact) => fact.to_string(),
            None => {
                // An Annex A list does not show when the code of a placement changed.
                let days = [fact::LONG_TERM_SINCE, fact::PLACEMENT_STARTED_ON];
                self.step(json!({ "first_of": days, "if_unknown": "ignore" }), source)
            }
        };
        let mut when = self.conditions(clause);
        when.extend([
            json!({ "fact": fact::MATCHED, "is": true }),
            json!({ "fact": fact::REQUEST_TYPE, "absent": true }),
            // Imported files do not show what a panel decided.
            json!({ "any": [
                { "fact": fact::RECORDS_KNOWN_TO, "absent": true },
                { "fact": ProcessStep::TRACKED_FROM, "known": true },
            ] }),
        ]);
        let flag = clause.flag.clone().or_else(|| Code::new(FLAG).ok());
        let mut rule = self.finding_rule(clause, flag.clone(), when.clone());
        let requires = json!({ "fact": agreed, "recorded": true });
        let more = json!({
            "concerns": { "all": when },
            "if_unknown": "ignore",
            "step": ProcessStep::Once,
            "message": clause.message.as_deref().unwrap_or(MESSAGE).trim(),
            "next_step": clause.next_step.as_deref().unwrap_or(NEXT_STEP),
            "book_as": if clause.book_as.is_empty() { &requests[..] } else { &clause.book_as[..] },
            "rule": { "must_be_recorded": { "requires": requires, "flag": flag, "since": since } },
        });
        extend(&mut rule, more);
        Some(rule)
    }

    /// Defines the day on which a panel agreed a request about the long-term carers, and returns the fact's name.
    fn agreement(&mut self, request: &Code, source: &Node) -> String {
        let name = format!("agreed_at_any_panel_for_{request}");
        let fact = json!({
            "type": "date",
            "scope": Scope::LongTermPlacement,
            "means": "When a panel agreed this type of request for the present long-term carers.",
        });
        if self.implied_fact(&name, Node::from_json(fact, &source.at)) {
            let only =
                json!({ "request_type": request, "favourable": true, "outside_panel": false });
            let entry =
                json!({ "fact": name, "from": "decision", "where": only, "member": "date" });
            self.push("recorded", entry, source);
        }
        name
    }
}
