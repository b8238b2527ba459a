//! Expands the keys of a short-format panel about its people: the chair, the members, the quorum and who should attend.

use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use serde_json::{Value, json};

use super::{Either, PanelClause, Writer, extend};
use crate::build::yaml::Node;
use crate::joined;

impl Writer<'_, '_> {
    pub(super) fn members(&mut self) {
        let panel = self.panel;
        let own = panel.members.iter().map(|member| match member {
            Either::Word(role) => role,
            Either::Map(post) => &post.role,
        });
        // A role that is listed twice under `members` has two seats.
        let mut roles: Vec<&Code> = panel.chair.iter().collect();
        roles.retain(|role| own.clone().all(|it| it != *role));
        roles.extend(own);
        let needed = panel.quorum.iter().flat_map(|need| need.of.iter().chain(&need.each_of));
        for role in needed.chain(panel.sessions.values().flat_map(|it| it.chair.iter())) {
            if !roles.is_empty() && !roles.contains(&role) {
                roles.push(role);
            }
        }
        if roles.is_empty() {
            return;
        }
        let id = (!self.is_stated()).then(|| self.members_clause(&roles));
        let post = |role: &&Code| {
            let stated = panel.members.iter().find_map(|member| match member {
                Either::Map(post) if post.role == **role => Some(json!(post)),
                _ => None,
            });
            let clause = || id.clone().or_else(|| self.own_clause_on(role));
            stated.unwrap_or_else(|| json!({ "role": role, "clauses": Vec::from_iter(clause()) }))
        };
        let posts: Vec<Value> = roles.iter().map(post).collect();
        extend(&mut self.long, json!({ "chair": *panel.chair, "members": posts }));
    }

    fn members_clause(&mut self, roles: &[&Code]) -> String {
        let members = self.words(roles.iter().copied(), "and");
        let mut says = format!("{} has these members: {members}.", self.the_panel);
        if !self.panel.chair.is_empty() {
            let chairs = self.words(self.panel.chair.iter(), "or the");
            says = format!("{says} It is chaired by the {chairs}.");
        }
        let held_in = json!([{ "posts": { "panel": self.code, "roles": roles } }]);
        let long =
            json!({ "topic": "membership", "kind": "data", "says": says, "held_in": held_in });
        self.clause_with(PanelClause::Members, long)
    }

    /// The rulebook's clause that lists a post of this panel, or else its first clause that lists any.
    fn own_clause_on(&self, role: &Code) -> Option<String> {
        let clauses = self.to.files.iter().filter_map(|it| it.get("clauses")).flat_map(Node::items);
        let listing = |word: &Code| {
            clauses.clone().find(|clause| {
                let held = clause.get("held_in").map(Node::items).unwrap_or_default();
                held.iter().filter_map(|it| it.get("posts")).any(|posts| {
                    let has =
                        |code: &Code| posts.all().iter().any(|it| it.word() == Some(code.as_str()));
                    has(&self.code) && has(word)
                })
            })
        };
        let own = listing(role).or_else(|| listing(&self.code)).and_then(|it| it.get("id")?.word());
        own.map(str::to_owned).or_else(|| self.panel.stated_in.first().map(ToString::to_string))
    }

    /// Checks the chair of each session that names one, and otherwise that of the panel.
    pub(super) fn chaired(&mut self) {
        let panel = self.panel;
        let sessions = panel.sessions.iter().filter(|(_, it)| !it.chair.is_empty());
        let (mut chairs, mut others) =
            (Vec::new(), vec![json!({ "fact": "present", "recorded": true })]);
        for (code, session) in sessions {
            let is_it = json!({ "fact": "session", "is": code });
            others.push(json!({ "not": is_it }));
            let when = vec![is_it, json!({ "fact": "present", "recorded": true })];
            let subject = format!("The session \"{}\"", self.vocabulary.label(code));
            chairs.push((subject, &*session.chair, when));
        }
        chairs.extend(
            (!panel.chair.is_empty()).then(|| (self.the_panel.clone(), &*panel.chair, others)),
        );
        chairs.retain(|_| !self.is_stated());
        for (subject, roles, when) in chairs {
            let says = format!("{subject} must be chaired by the {}.", self.words(roles, "or the"));
            let id = self.clause(PanelClause::Chaired, "chair", says.clone());
            // The general role `chair` does not say which post its holder has.
            let is_unnamed = json!({ "any": [{ "fact": "chair", "recorded": false }, { "fact": "chair", "is": PANEL_CHAIR }] });
            let is_there = json!({ "any": [{ "fact": "present", "has": roles }, { "fact": "present", "has": PANEL_CHAIR }] });
            let requires = json!({ "any": [{ "fact": "chair", "is": roles }, { "all": [is_unnamed, is_there] }] });
            let check = json!({ "must_be_recorded": { "requires": requires, "flag": "chair_not_as_policy" } });
            let rule =
                json!({ "also": ["decision"], "when": when, "message": says, "rule": check });
            self.rule("chair", &id, rule);
        }
    }

    pub(super) fn chair(&mut self) {
        if !self.panel.independent_chair {
            return;
        }
        let Some(chair) = self.panel.chair.first() else {
            let source = self.source("independent_chair");
            return self.to.draft.report.error(&source.at, "independent_chair needs chair.");
        };
        let says = format!("{} has an independent chair.", self.the_panel);
        let id = self.clause(PanelClause::Chair, "chair", says);
        let flag = "chair_not_independent";
        self.to.new_codes.extend(Code::new(flag).ok().map(|flag| ("flags", flag)));
        let quorum = json!({ "needs": [{ "of": [chair], "independent": true }], "flag": flag });
        let when = json!([{ "fact": "present", "contains": chair }]);
        self.rule("chair", &id, json!({ "when": when, "rule": { "quorum": quorum } }));
    }

    pub(super) fn quorum(&mut self) {
        let needs = &*self.panel.quorum;
        if !needs.is_empty() {
            let words = joined(needs.iter().map(|need| need.words(&self.vocabulary)), "; ");
            let says = format!("{} decides only with {words}.", self.the_panel);
            let id = self.clause(PanelClause::Quorum, "quorum", says);
            self.rule("quorum", &id, json!({ "rule": { "quorum": { "needs": needs } } }));
        }
    }

    pub(super) fn attendance(&mut self) {
        let needs = &*self.panel.should_attend;
        if !needs.is_empty() {
            let words = joined(needs.iter().map(|need| need.words(&self.vocabulary)), "; ");
            let says = format!("{} needs {words}.", self.the_panel);
            let (id, flag) =
                (self.clause(PanelClause::Attendance, "quorum", says), "needed_member_missing");
            self.to.new_codes.extend(Code::new(flag).ok().map(|flag| ("flags", flag)));
            let quorum = json!({ "needs": needs, "flag": flag });
            self.rule("should_attend", &id, json!({ "rule": { "quorum": quorum } }));
        }
    }
}
