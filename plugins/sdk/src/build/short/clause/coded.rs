//! Expands a short-format clause whose rule is a typed function of a plugin. The clause's subject decides what the rule reads and
//! returns.

use permanence_core::Code;
use permanence_core::contract::{Output, fact};
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use super::{Expansion, ShortClause, extend};
use crate::build::yaml::Node;
use crate::typed::{Appointment, Attendance, Child, Sitting, Subject as _};

/// The subject of a rule in code, with the rule's name. That name is also the code of its flag.
#[derive(Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "TypedRule")]
pub(super) enum Coded {
    /// Whether an appointment to the clause's panel fits the policy.
    Membership(Code),
    /// Whether that panel may decide.
    Quorum(Code),
    /// Whether it may sit on a day.
    Frequency(Code),
    /// When a child joins the weekly list.
    Threshold(Code),
}

impl Coded {
    pub fn topic(&self) -> &'static str {
        match self {
            Self::Membership(_) => "membership",
            Self::Quorum(_) => "quorum",
            Self::Frequency(_) => "frequency",
            Self::Threshold(_) => "checkpoint",
        }
    }
}

impl Expansion<'_> {
    pub(super) fn coded(
        &mut self,
        clause: &ShortClause,
        coded: &Coded,
        node: &Node,
    ) -> Option<Value> {
        let source = node.get("coded").unwrap_or(node);
        let (name, reads) = match coded {
            Coded::Membership(name) => (name, Appointment::READS),
            Coded::Quorum(name) => (name, Attendance::READS),
            Coded::Frequency(name) => (name, Sitting::READS),
            Coded::Threshold(name) => (name, Child::READS),
        };
        let mut reads: Vec<String> = reads.iter().map(ToString::to_string).collect();
        let mut rule = match (coded, &clause.panel) {
            _ if clause.flag.is_some() => {
                return self.refuse(source, "the name of a coded rule is its flag. Remove flag.");
            }
            (Coded::Threshold(_), None) => self.finding_rule(clause, None, self.conditions(clause)),
            (Coded::Threshold(_), Some(_)) => {
                return self.refuse(source, "a threshold is about a child. Remove panel.");
            }
            (_, None) => return self.refuse(source, "this coded rule needs the clause's panel."),
            _ if clause.until.is_some() => {
                return self.refuse(source, "until is about a child. Write when.");
            }
            (_, Some(_)) => clause.rule(clause.when.iter().map(|it| json!(it)).collect()),
        };
        if let (Coded::Membership(_), Some(panel)) = (coded, &clause.panel) {
            let entries = json!({ "entries": { "key": fact::ROLE, "list": "roles", "members": { "name": "text", "appointed_on": "date" } } });
            let members = fact::members_of(panel);
            for (name, means) in [
                (fact::APPOINTMENTS, "The appointment that is checked."),
                (members.as_str(), "The members in office."),
            ] {
                self.implied_fact(
                    name,
                    Node::from_json(json!({ "type": entries, "means": means }), &source.at),
                );
            }
            reads.push(members);
        }
        if clause.panel.is_some() {
            extend(&mut rule, json!({ "message": clause.message, "severity": clause.severity }));
        }
        let returns =
            Vec::from_iter(matches!(coded, Coded::Quorum(_)).then(|| Output::Quorate.name()));
        self.new_codes.extend(returns.is_empty().then(|| ("flags", name.clone())));
        extend(
            &mut rule,
            json!({ "complete": returns, "rule": { "coded": { "name": name, "reads": reads, "returns": returns } } }),
        );
        Some(rule)
    }
}
