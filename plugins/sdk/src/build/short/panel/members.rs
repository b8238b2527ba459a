//! The people on a panel.

use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use serde_json::{Value, json};

use super::{Part, Writer, extend};
use crate::joined;

impl Writer<'_, '_> {
    pub(super) fn members(&mut self) {
        let panel = self.panel;
        // A role that is listed twice under `members` has two seats.
        let mut roles: Vec<&Code> = panel.chair.iter().collect();
        roles.retain(|role| !panel.members.contains(role));
        roles.extend(panel.members.iter());
        let needed = panel.quorum.iter().flat_map(|need| need.of.iter().chain(&need.each_of));
        for role in needed.chain(panel.sessions.values().flat_map(|it| it.chair.iter())) {
            if !roles.is_empty() && !roles.contains(&role) {
                roles.push(role);
            }
        }
        if roles.is_empty() {
            return;
        }
        let members = self.words(roles.iter().copied(), "and");
        let mut says = format!("{} has these members: {members}.", self.the_panel);
        if !panel.chair.is_empty() {
            let chairs = self.words(panel.chair.iter(), "or the");
            says = format!("{says} It is chaired by the {chairs}.");
        }
        let held_in = json!([{ "posts": { "panel": self.code, "roles": roles } }]);
        let long =
            json!({ "topic": "membership", "kind": "data", "says": says, "held_in": held_in });
        let id = self.clause_with(Part::Members, long);
        let posts: Vec<Value> =
            roles.iter().map(|role| json!({ "role": role, "clauses": [id] })).collect();
        extend(&mut self.long, json!({ "chair": *panel.chair, "members": posts }));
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
        for (subject, roles, when) in chairs {
            let says = format!("{subject} must be chaired by the {}.", self.words(roles, "or the"));
            let id = self.clause(Part::Chaired, "chair", says.clone());
            // The general role of a chair does not say which post its holder has.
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
        let id = self.clause(Part::Chair, "chair", says);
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
            let id = self.clause(Part::Quorum, "quorum", says);
            self.rule("quorum", &id, json!({ "rule": { "quorum": { "needs": needs } } }));
        }
    }

    pub(super) fn attendance(&mut self) {
        let needs = &*self.panel.should_attend;
        if !needs.is_empty() {
            let words = joined(needs.iter().map(|need| need.words(&self.vocabulary)), "; ");
            let says = format!("{} needs {words}.", self.the_panel);
            let (id, flag) =
                (self.clause(Part::Attendance, "quorum", says), "needed_member_missing");
            self.to.new_codes.extend(Code::new(flag).ok().map(|flag| ("flags", flag)));
            let quorum = json!({ "needs": needs, "flag": flag });
            self.rule("should_attend", &id, json!({ "rule": { "quorum": quorum } }));
        }
    }
}
