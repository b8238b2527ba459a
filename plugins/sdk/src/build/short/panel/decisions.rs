//! Expands the keys of a short-format panel about its decisions and what follows them: `outcomes`, `urgent`, `minutes` and
//! `recommends`.

use permanence_core::Code;
use permanence_core::calendar::Offset;
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use super::{Many, PanelClause, Writer, extend, period};
use crate::build::yaml::Node;

/// Decisions outside panel, in an emergency.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Urgent {
    /// The only roles that may take one. Default: any role.
    #[serde(default)]
    decided_by: Many<Code>,
    /// When it comes back to this panel.
    ratified: Option<Ratified>,
}

/// When a decision outside panel comes back to the panel.
#[derive(Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Ratified {
    /// The administrator has the task to book it onto the panel's first sitting after the day of the decision.
    NextSitting,
}

/// The administrator's tasks for the minutes on each child.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Minutes {
    /// They are approved and sent this long after the sitting, such as `5 working_days`.
    within: Offset,
    /// The roles that receive them.
    #[serde(default)]
    to: Many<Code>,
}

/// The decision that follows a panel's recommendation. No member of the panel may take it.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Recommendation")]
pub(super) struct Recommends {
    /// The role that decides.
    pub to: Code,
    /// It decides this long after the recommendation and the approved minutes were sent to it.
    within: Option<Offset>,
    /// The social worker has the task to give the decision orally this long after it.
    notice_orally: Option<Offset>,
    /// The administrator has the task to send it in writing this long after it.
    notice_in_writing: Option<Offset>,
}

impl Recommends {
    pub fn periods(&self) -> [(&'static str, Option<Offset>); 3] {
        [
            ("within", self.within),
            ("notice_orally", self.notice_orally),
            ("notice_in_writing", self.notice_in_writing),
        ]
    }
}

impl Writer<'_, '_> {
    pub(super) fn outcomes(&mut self) {
        let outcomes = &*self.panel.outcomes;
        if !outcomes.is_empty() {
            let says =
                format!("{} has these outcomes: {}.", self.the_panel, self.words(outcomes, "or"));
            let id = self.clause(PanelClause::Outcomes, "decision", says);
            let list =
                json!({ "fact": "outcome", "allowed": outcomes, "error": "outcome_not_allowed" });
            self.rule("outcomes", &id, json!({ "rule": { "closed_list": list } }));
        }
    }

    pub(super) fn urgent(&mut self) {
        let Some(Urgent { decided_by, ratified }) = &self.panel.urgent else { return };
        if !decided_by.is_empty() {
            let roles = self.words(decided_by.iter(), "or the");
            let says = format!("In an emergency only the {roles} may decide outside panel.");
            let id = self.clause(PanelClause::Urgent, "urgent_decision", says);
            self.rule("urgent", &id, only_by(decided_by));
        }
        if let Some(Ratified::NextSitting) = ratified {
            let says = format!(
                "{} ratifies a decision outside panel at its next sitting.",
                self.the_panel
            );
            let id = self.clause(PanelClause::Ratification, "urgent_decision", says);
            let target = json!({ "earliest": { "after": "decided_on" }, "returns": { "target": "ratification_due_on" } });
            let rule = json!({
                "responsible": "panel_administrator",
                "creates": { "kind": "action", "code": "ratify_urgent_decision", "due": "ratification_due_on" },
                "rule": { "target_sitting": target },
            });
            self.rule("urgent", &id, rule);
        }
    }

    pub(super) fn minutes(&mut self) {
        let Some(Minutes { within, to }) = &self.panel.minutes else { return };
        let Some(within) = self.to.positive(Some(*within), self.source("minutes")) else { return };
        let sent = if to.is_empty() {
            String::new()
        } else {
            format!(" and sent to the {}", self.words(to.iter(), "and the"))
        };
        let says =
            format!("The minutes are approved{sent} within {} of the sitting.", period(within));
        let id = self.clause(PanelClause::Minutes, "minutes", says);
        let when = json!([{ "not": { "fact": "decided_outside_panel", "is": true } }]);
        let task = |kind: &str, due: &str| {
            json!({
                "when": when,
                "responsible": "panel_administrator",
                "creates": { "kind": kind, "code": "minutes", "due": due },
                "rule": { "due_date": { "from": [{ "fact": "panel_date", "offset": within }], "returns": { "due": due } } },
            })
        };
        self.rule("minutes", &id, task("record", "minutes_due_on"));
        if !to.is_empty() {
            self.rule("minutes", &id, task("distribution", "distribution_due_on"));
            let returns = json!({ "recipients": "recipients", "missing": "missing_recipients" });
            let recipients = json!({ "to": **to, "sent": "sent_to", "returns": returns });
            let rule = json!({ "when": when, "rule": { "recipients": recipients } });
            self.rule("minutes", &id, rule);
        }
    }

    pub(super) fn recommends(&mut self) {
        let Some(recommends) = &self.panel.recommends else { return };
        let (to, source) = (&recommends.to, self.source("recommends"));
        let [within, orally, in_writing] =
            recommends.periods().map(|(_, it)| self.to.positive(it, source));
        let role = self.words([to], "or");
        let says = format!(
            "{} only recommends. The {role} decides, and is not a member of the panel.",
            self.the_panel
        );
        let mut clauses = vec![self.clause(PanelClause::Recommendation, "decision", says)];
        clauses.iter().for_each(|id| self.only_after_recommendation(id, to));
        if let Some(within) = within {
            let says = format!(
                "The {role} decides within {} of receiving the recommendation with the final minutes.",
                period(within)
            );
            let id = self.clause(PanelClause::Decision, "deadline", says.clone());
            let since = format!("{}_decision_awaited_since", self.code);
            let fact = json!({ "type": "date", "means": "When the decision maker received a recommendation that has no decision yet." });
            self.to.implied_fact(&since, Node::from_json(fact, &source.at));
            let only = json!({ "panel": self.code, "decision_on": null });
            let recorded = json!({
                "fact": since, "from": "recommendation", "where": only, "take": "first", "member": "minutes_received_on", "or_none": true,
            });
            self.to.push("recorded", recorded, source);
            let due = json!({
                "from": [{ "fact": since, "offset": within }], "flag": "agency_decision_overdue", "returns": { "due": "due_on", "status": "status" },
            });
            // The rule is about the child, so it has no condition on the panel.
            let rule = json!({
                "clauses": [id], "also": ["exceptions"], "when": { "fact": since, "known": true }, "responsible": to, "message": says,
                "next_step": "Decide on the panel's recommendation, and record the decision.", "rule": { "due_date": due },
            });
            self.to.push("rules", rule, source);
            clauses.push(id);
        }
        self.notices(to, orally, in_writing);
        let long = json!({ "to": [to], "within": within, "clauses": clauses });
        extend(&mut self.long, json!({ "recommends": long }));
    }

    fn only_after_recommendation(&mut self, id: &str, to: &Code) {
        let outcomes =
            self.vocabulary.lists().get("outcomes").into_iter().flat_map(|list| &list.codes);
        let postponing =
            outcomes.filter(|(_, entry)| entry.group.as_ref().is_some_and(|it| it == "postponed"));
        let postponing: Vec<&Code> = postponing.map(|(code, _)| code).collect();
        let when = json!({ "when": [{ "not": { "fact": "outcome", "one_of": postponing } }] });
        let requirements = json!([
            { "reason": "recommendation_missing", "requires": { "fact": "recommended_on", "known": true } },
            { "reason": "decided_by_panel_member", "requires": { "not": { "fact": "decided_by_member", "is": true } } },
        ]);
        let first =
            json!({ "rule": { "requirements": { "effect": "block", "all": requirements } } });
        for mut rule in [only_by(std::slice::from_ref(to)), first] {
            extend(&mut rule, when.clone());
            self.rule("recommends", id, rule);
        }
    }

    fn notices(&mut self, to: &Code, orally: Option<Offset>, in_writing: Option<Offset>) {
        let notices = [
            (orally, "orally", "give_decision_orally", "social_worker"),
            (in_writing, "in writing", "send_decision_letter", "panel_administrator"),
        ];
        let notices = notices.into_iter().filter_map(|(within, how, action, role)| {
            let due = json!({ "after": { "fact": "decided_on", "offset": within? } });
            let action = json!({ "action": action, "responsible": role, "responsible_assumed": true, "due": due });
            Some((format!("{how} within {}", period(within?)), action))
        });
        let (words, actions): (Vec<String>, Vec<Value>) = notices.unzip();
        if !actions.is_empty() {
            let says = format!("The decision is given {}.", words.join(", and "));
            let id = self.clause(PanelClause::Notice, "action", says);
            let rule = json!({
                "when": [{ "fact": "decided_by", "is": to }],
                "creates": { "kind": "action" },
                "rule": { "create_actions": { "actions": actions } },
            });
            self.rule("recommends", &id, rule);
        }
    }
}

/// A rule that refuses a decision by any other role.
fn only_by(roles: &[Code]) -> Value {
    let needed = json!({ "fact": "outcome", "known": true });
    let list = json!({ "fact": "decided_by", "allowed": roles, "needed_when": needed, "error": "decision_maker_not_authorised" });
    json!({ "rule": { "closed_list": list } })
}
