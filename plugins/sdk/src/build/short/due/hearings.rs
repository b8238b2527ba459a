//! Defines the facts that list the days on which a panel heard a child, for deadlines in the short format that a hearing meets.

use permanence_core::contract::fact;
use permanence_core::contract::hearings::HearingFact;
use permanence_core::scope::{Scope, Scoped};
use permanence_core::vocabulary::Vocabulary;
use permanence_core::{Code, FactName};
use serde_json::{Value, json};

use super::Expansion;
use super::met::MAX_NAME;
use crate::build::short::clause::extend;
use crate::build::yaml::Node;

pub(super) const HEARD: &str = "heard";
pub(super) const AGREED: &str = "agreed";

/// A selection of one panel's hearings, by outcome and type of request.
#[derive(Clone, PartialEq)]
pub(in crate::build::short) struct Hearings {
    /// [`HEARD`] or [`AGREED`].
    pub kind: &'static str,
    pub panel: Code,
    /// The types of request; empty for all.
    pub types: Vec<Code>,
}

impl Hearings {
    pub fn is_agreement(&self) -> bool {
        self.kind == AGREED
    }

    /// The entries of `recorded` that give a fact from these hearings.
    fn entries(&self, name: &str, since: Option<&str>, take: &str) -> [Value; 2] {
        ["decision", "recommendation"].map(|from| {
            let mut only = json!({ "panel": self.panel, "outside_panel": false });
            extend(&mut only, if self.is_agreement() { json!({ "favourable": true }) } else { json!({ "postponed": false }) });
            if !self.types.is_empty() {
                extend(&mut only, json!({ "request_type": self.types }));
            }
            // A favourable recommendation is not an agreement, because the decision may go against it.
            if from == "recommendation" && self.is_agreement() {
                extend(&mut only, json!({ "decision_on": null }));
            }
            json!({ "fact": name, "from": from, "where": only, "since": since, "take": take, "member": "panel_date" })
        })
    }
}

/// How far back a list of hearings goes.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::build::short) enum Reach {
    InCare,
    AlsoBeforeCare,
    Ever,
}

impl Expansion<'_> {
    /// Defines the facts on a panel's hearings that the rulebook names. With `always`, it also defines the facts for hearings of
    /// any type of request.
    pub(in crate::build::short) fn hearings_of(
        &mut self,
        panel: &Code,
        always: bool,
        source: &Node,
    ) {
        for kind in [HEARD, AGREED] {
            if always {
                self.hearings(
                    &Hearings { kind, panel: panel.clone(), types: Vec::new() },
                    Reach::InCare,
                    source,
                );
            }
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
        if !types.is_empty() {
            let words: Vec<&str> = types.iter().map(Code::as_str).collect();
            name = format!("{name}_for_{}", words.join("_or_"));
            means = format!("{means} for {}", words.join(" or ").replace('_', " "));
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
            for entry in hearings.entries(&name, since, "all") {
                self.push("recorded", entry, source);
            }
        }
        name
    }

    /// Whether every type of request of these hearings is a match, which ends when the child leaves its carers.
    pub(in crate::build::short) fn are_matches(&self, hearings: &Hearings) -> bool {
        let is_match = |it: &Code| self.scope_of_request(it).is_some_and(Scope::follows_carers);
        !hearings.types.is_empty() && hearings.types.iter().all(is_match)
    }

    /// Defines a fact about hearings that only the server can supply, unless another clause already has, and returns its name.
    /// `start` is the fact with the first day of the span.
    pub(in crate::build::short) fn stored_hearings(
        &mut self,
        hearings: &Hearings,
        hearing_fact: HearingFact,
        start: Option<&FactName>,
        source: &Node,
    ) -> String {
        let key = (hearings.clone(), hearing_fact, start.cloned());
        if let Some((_, name)) = self.of_hearings.iter().find(|it| it.0 == key) {
            return name.clone();
        }
        let name = self.own_hearings(hearings, hearing_fact, start, source);
        self.of_hearings.push((key, name.clone()));
        name
    }

    /// Like [`Self::stored_hearings`], but the fact is not shared with other clauses.
    pub(super) fn own_hearings(
        &mut self,
        hearings: &Hearings,
        hearing_fact: HearingFact,
        start: Option<&FactName>,
        source: &Node,
    ) -> String {
        let name = hearing_fact.name(hearings.is_agreement(), self.new_facts.len() + 1);
        let (kind, take) = if hearing_fact.is_day() {
            (json!("date"), "last")
        } else {
            (json!({ "list": "date" }), "all")
        };
        let fact =
            json!({ "type": kind, "means": "The server's reading of the hearings for a clause." });
        self.implied_fact(&name, Node::from_json(fact, &source.at));
        for entry in hearings.entries(&name, start.map(FactName::as_str), take) {
            self.push("recorded", entry, source);
        }
        name
    }
}
