//! The lists of days on which a panel heard a child.

use permanence_core::Code;
use permanence_core::contract::fact;
use permanence_core::scope::{Scope, Scoped};
use permanence_core::vocabulary::Vocabulary;
use serde_json::json;

use super::Expansion;
use super::met::MAX_NAME;
use crate::build::short::clause::extend;
use crate::build::yaml::Node;

pub(super) const HEARD: &str = "heard";
pub(super) const AGREED: &str = "agreed";

/// Some of a panel's hearings.
pub(in crate::build::short) struct Hearings {
    /// [`HEARD`] or [`AGREED`].
    pub kind: &'static str,
    pub panel: Code,
    /// The types of request; empty for all.
    pub types: Vec<Code>,
}

/// How far back a list of hearings goes.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::build::short) enum Reach {
    InCare,
    AlsoBeforeCare,
    Ever,
}

impl Expansion<'_> {
    /// Defines the facts on a panel's hearings that the rulebook can name.
    pub(in crate::build::short) fn hearings_of(&mut self, panel: &Code, source: &Node) {
        for kind in [HEARD, AGREED] {
            self.hearings(
                &Hearings { kind, panel: panel.clone(), types: Vec::new() },
                Reach::InCare,
                source,
            );
            let files = self.files;
            let named = ["clauses", "facts", "derived", "rules"]
                .into_iter()
                .flat_map(|key| files.iter().filter_map(move |file| file.get(key)));
            for node in named.flat_map(Node::all) {
                if let Some(hearings) =
                    node.word().and_then(|word| self.of_panel(word, kind, panel))
                {
                    self.hearings(&hearings, Reach::InCare, node);
                }
            }
        }
    }

    /// The hearings that a name such as `agreed_at_PANEL_for_TYPE` stands for.
    pub(in crate::build::short) fn hearings_named(&self, name: &str) -> Option<Hearings> {
        let panels =
            self.files.iter().filter_map(|file| file.get("panels")).flat_map(Node::entries);
        let mut panels = panels.filter_map(|(code, _)| code.typed::<Code>().ok());
        panels.find_map(|panel| {
            [HEARD, AGREED].into_iter().find_map(|kind| self.of_panel(name, kind, &panel))
        })
    }

    fn of_panel(&self, name: &str, kind: &'static str, panel: &Code) -> Option<Hearings> {
        let types =
            match name.strip_prefix(kind)?.strip_prefix("_at_")?.strip_prefix(panel.as_str())? {
                "" => Vec::new(),
                rest => vec![
                    Code::new(rest.strip_prefix("_for_")?).ok().filter(|it| self.is_request(it))?,
                ],
            };
        Some(Hearings { kind, panel: panel.clone(), types })
    }

    fn is_request(&self, code: &Code) -> bool {
        let shared = Vocabulary::shared();
        let lists =
            [shared.lists().get("request_types"), self.draft.rulebook.codes.get("request_types")];
        lists.into_iter().flatten().any(|list| list.codes.contains_key(code))
    }

    pub(in crate::build::short) fn scope_of_request(&self, request: &Code) -> Option<Scope> {
        self.own_scope(request)
            .or_else(|| Vocabulary::shared().scope(Scoped::Requests, request.as_str()))
    }

    fn own_scope(&self, request: &Code) -> Option<Scope> {
        let stated = self.files.iter().filter_map(|file| file.get("scopes")?.get("requests"));
        let has_it =
            |names: &Node| names.all().iter().any(|it| it.word() == Some(request.as_str()));
        stated.flat_map(Node::entries).find(|(_, names)| has_it(names))?.0.typed().ok()
    }

    /// Defines the fact with the days of these hearings, and returns its name.
    pub(in crate::build::short) fn hearings(
        &mut self,
        hearings: &Hearings,
        reach: Reach,
        source: &Node,
    ) -> String {
        let Hearings { kind, panel, types } = hearings;
        let mut name = format!("{kind}_at_{panel}");
        let mut means =
            format!("The days on which the {} {kind} the case", panel.label().to_lowercase());
        let mut only = match *kind {
            AGREED => json!({ "panel": panel, "outside_panel": false, "favourable": true }),
            _ => json!({ "panel": panel, "outside_panel": false, "postponed": false }),
        };
        if !types.is_empty() {
            let words: Vec<&str> = types.iter().map(Code::as_str).collect();
            name = format!("{name}_for_{}", words.join("_or_"));
            means = format!("{means} for {}", words.join(" or ").replace('_', " "));
            extend(&mut only, json!({ "request_type": types }));
        }
        let (ending, words) = match reach {
            Reach::InCare => ("", ""),
            Reach::AlsoBeforeCare => ("_also_before_care", ", also before the admission"),
            Reach::Ever => ("_ever", ""),
        };
        if name.len() + ending.len() > MAX_NAME {
            name = format!("{kind}_at_panel_{}", self.new_facts.len() + 1);
        }
        name.push_str(ending);
        let list = json!({ "type": { "list": "date" }, "means": format!("{means}{words}.") });
        if self.implied_fact(&name, Node::from_json(list, &source.at)) {
            // A scope that the council gives to the request replaces the period of care.
            let has_scope = types.iter().any(|it| self.own_scope(it).is_some());
            let since =
                (reach == Reach::InCare && !has_scope).then_some(fact::BECAME_LOOKED_AFTER_ON);
            for from in ["decision", "recommendation"] {
                // The decision may go against the recommendation.
                if from == "recommendation" && *kind == AGREED {
                    extend(&mut only, json!({ "decision_on": null }));
                }
                let entry = json!({ "fact": name, "from": from, "where": only, "since": since, "take": "all", "member": "panel_date" });
                self.push("recorded", entry, source);
            }
        }
        name
    }
}
