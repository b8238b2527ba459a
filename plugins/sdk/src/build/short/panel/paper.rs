//! Expands one entry of a short-format panel's checklist: a paper or a choice of papers, with the signatures that it needs and
//! its maximum age.

use std::collections::BTreeSet;

use permanence_core::Code;
use permanence_core::calendar::Offset;
use permanence_core::condition::Condition;
use permanence_core::contract::fact;
use permanence_core::vocabulary::Vocabulary;
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use super::{Many, Writer, all_of, extend, period};
use crate::build::short::due::backwards;
use crate::build::yaml::Node;

/// A paper with further conditions. Without them, write only its code.
#[derive(Clone, Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Paper {
    /// Its code in the list `documents`. Of several codes, one paper is enough.
    document: Many<Code>,
    /// It counts only if one of these roles has approved or signed it.
    #[serde(default)]
    approved_by: Many<Code>,
    /// It counts only if each of these roles has.
    #[serde(default)]
    approved_by_all: Many<Code>,
    /// It counts only if it is at most this old at the sitting, by its `writtenOn`, or else by its receipt.
    max_age: Option<Offset>,
    /// It is needed only if this is known to hold.
    when: Option<Condition>,
    /// It is on the checklist, but the papers are complete without it.
    #[serde(default)]
    pub optional: bool,
}

impl Paper {
    pub fn plain(code: &Code) -> Self {
        Self { document: Many(vec![code.clone()]), ..Self::default() }
    }
}

impl Writer<'_, '_> {
    /// The entry in the long form.
    pub(super) fn item(&mut self, request: &Code, paper: &Paper) -> Value {
        let codes: Vec<&str> = paper.document.iter().map(Code::as_str).collect();
        if Code::new(codes.join("|")).is_err() {
            let text = "document needs one or more codes, with fewer than 80 letters together.";
            self.to.draft.report.error(self.source("hears").line_of(codes.first().copied()), text);
        }
        let mut read = BTreeSet::new();
        paper.when.iter().for_each(|when| when.facts(&mut read));
        if let Some(later) = fact::OF_DECISION.iter().find(|name| read.contains(**name)) {
            let text =
                format!("papers are checked before the decision, so {later} is never known here.");
            self.to.draft.report.error(self.source("hears").line_of(Some(later)), text);
        }
        let roles = [&*paper.approved_by, &*paper.approved_by_all].concat();
        let of_request = paper.optional.then(|| json!({ "fact": "request_type", "is": request }));
        let is_detailed = paper.max_age.is_some() || !paper.approved_by_all.is_empty();
        let mut item = json!({
            "approval": (!roles.is_empty()).then(|| json!({ "by": roles })),
            "when": all_of(paper.when.iter().map(|it| json!(it)).chain(of_request).collect()),
            "met_when": is_detailed.then(|| json!({ "fact": self.count(paper), "at_least": 1 })),
        });
        match codes.as_slice() {
            [one] => extend(&mut item, json!({ "item": one })),
            several => extend(&mut item, json!({ "any_of": several })),
        }
        item
    }

    /// Defines the number of papers that meet all conditions of an entry, and returns the name of that fact.
    fn count(&mut self, paper: &Paper) -> String {
        let source = self.source("hears");
        let at = source.line_of(paper.document.first().map(Code::as_str));
        let node = |value: Value| Node::from_json(value, at);
        let mut only = vec![json!({ "member": fact::DOCUMENT, "is": *paper.document })];
        for (test, roles) in [("has", &*paper.approved_by), ("has_all", &*paper.approved_by_all)] {
            only.extend(
                (!roles.is_empty()).then(|| json!({ "member": fact::APPROVED_BY, test: roles })),
            );
        }
        if let Some(age) = self.to.positive(paper.max_age, source) {
            let oldest = json!({ "fact": fact::PANEL_DATE, "offset": backwards(age) });
            only.extend(
                [fact::WRITTEN_ON, fact::RECEIVED_ON]
                    .map(|day| json!({ "not": { "member": day, "before": oldest } })),
            );
            // Libraries built with 1.4.0 do not know this member, so the shared fact lacks it.
            if !self.to.draft.rulebook.facts.contains_key(fact::DOCUMENTS)
                && self.to.own_fact(fact::DOCUMENTS).is_none()
            {
                let mut papers = json!(Vocabulary::shared().facts().get(fact::DOCUMENTS));
                if let Some(members) = papers.pointer_mut("/type/entries/members") {
                    extend(members, json!({ fact::WRITTEN_ON: "date" }));
                }
                self.to.draft.define("facts", &node(json!(fact::DOCUMENTS)), &node(papers));
            }
        }
        let name = format!("papers_that_count_{}", self.to.draft.rulebook.derived.len() + 1);
        let means = format!("The papers that count as {}.", self.described(paper));
        let count = json!({ "means": means, "count": fact::DOCUMENTS, "where": only, "if_unknown": "ignore" });
        self.to.derive(&name, count, at);
        name
    }

    /// The entry in the text of its clause.
    pub(super) fn described(&self, paper: &Paper) -> String {
        let approved = |roles: &[Code], last: &str| {
            (!roles.is_empty()).then(|| format!("approved by the {}", self.words(roles, last)))
        };
        let notes = [
            approved(&paper.approved_by, "or the"),
            approved(&paper.approved_by_all, "and the"),
            paper.max_age.map(|age| format!("at most {} old", period(age))),
            paper.when.as_ref().map(|_| "in some cases".to_owned()),
            paper.optional.then(|| "optional".to_owned()),
        ];
        let name = self.words(paper.document.iter(), "or");
        notes.into_iter().flatten().fold(name, |text, note| format!("{text} ({note})"))
    }
}
