//! Expands the keys `hears` and `papers` of a short-format panel: the types of request that it hears, and the papers that they
//! need.

use std::collections::BTreeMap;

use chrono::NaiveTime;
use permanence_core::Code;
use permanence_core::calendar::{CutOff, Offset, Weekday};
use permanence_core::contract::fact;
use permanence_core::mechanism::Mechanism;
use permanence_core::rulebook::PapersDue;
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use super::{Either, Expansion, PanelClause, Paper, Writer, extend, is_longer, listed, period};
use crate::build::short::due::backwards;
use crate::build::yaml::Node;

/// When the papers of a booking are due: `before` or `by`.
#[derive(Default, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Papers {
    /// By the end of the day this long before the sitting, such as `5 working_days`.
    before: Option<Offset>,
    /// By the last such time before the sitting, such as `tuesday 12:00`. In the long form, it has the keys of a cut-off.
    by: Option<Either<String, CutOff>>,
    /// What happens if a required paper is late. Default: `flag`.
    if_late: Option<IfLate>,
    /// The administrator has the task to send them to the members this long before the sitting.
    pub to_members: Option<Offset>,
}

/// What happens to a booking whose papers are late.
#[derive(Clone, Copy, PartialEq, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum IfLate {
    /// It has a finding, and stays on the list.
    Flag,
    /// It is removed from the list, with a notice to the social worker and the team manager.
    RemoveFromList,
}

impl Writer<'_, '_> {
    /// The types of request, each with its papers.
    fn requests(&self) -> Vec<(Code, Vec<Paper>)> {
        let paper = |paper: &Either<Code, Paper>| match paper {
            Either::Word(code) => Paper::plain(code),
            Either::Map(paper) => paper.clone(),
        };
        let requests = self.panel.hears.iter().flat_map(|entry| match entry {
            Either::Word(request) => vec![(request.clone(), Vec::new())],
            Either::Map(requests) => requests
                .iter()
                .map(|(request, papers)| (request.clone(), papers.iter().map(paper).collect()))
                .collect(),
        });
        requests.collect()
    }

    pub(super) fn hears(&mut self) {
        let types: Vec<Code> = self.requests().into_iter().map(|(request, _)| request).collect();
        extend(&mut self.long, json!({ "request_types": types }));
        if !types.is_empty() && !self.is_stated() {
            let says =
                format!("{} hears these requests: {}.", self.the_panel, self.words(&types, "and"));
            let id = self.clause(PanelClause::Hears, "route", says);
            let list = json!({
                "fact": "request_type", "allowed": types, "error": "request_type_not_panel_business", "returns": { "in_list": "in_remit" },
            });
            self.rule("hears", &id, json!({ "rule": { "closed_list": list } }));
        }
    }

    pub(super) fn papers(&mut self) {
        let checklist = self.checklist();
        let (papers, source) = (&self.panel.papers, self.source("papers"));
        let before = self.to.positive(papers.before, source);
        if before.zip(papers.to_members).is_some_and(|(due, sent)| is_longer(sent, due)) {
            let text = "the papers would go to the members before they are due. Make before at least as long as to_members.";
            self.to.draft.report.warn(source.line_of(Some("before")), text);
        }
        let due = match (before, &papers.by) {
            _ if self.is_stated() && papers.if_late.is_some() => self.to.refuse(
                source,
                "if_late has no effect: your own clauses say what happens to late papers.",
            ),
            (Some(before), None) => Some((
                json!({ "on": backwards(before) }),
                format!("{} before the sitting", period(before)),
            )),
            (None, Some(Either::Word(by))) => self.cut_off(by, source),
            (None, Some(Either::Map(at))) if self.is_stated() => {
                Some((json!({ "at": at }), String::new()))
            }
            (None, Some(_)) => {
                self.to.refuse(source, "by is a weekday and a time, such as tuesday 12:00.")
            }
            (Some(_), Some(_)) => self.to.refuse(source, "papers are due before or by, not both."),
            (None, None) if papers.if_late.is_some() => {
                self.to.refuse(source, "if_late needs before or by.")
            }
            (None, None) => None,
        };
        let long = due.as_ref().map_or(json!("not_said"), |(long, _)| long.clone());
        extend(&mut self.long, json!({ "papers": long }));
        if let Some((long, when)) = due.filter(|_| !self.is_stated()) {
            self.deadline(&long, &when, checklist);
        }
        if let Some(before) = self.to.positive(papers.to_members, source) {
            let says = format!(
                "The administrator sends the papers to the members {} before the sitting.",
                period(before)
            );
            let id = self.clause(PanelClause::Distribution, "booking", says);
            let from = json!([{ "fact": "panel_date", "offset": backwards(before) }]);
            let rule = json!({
                "responsible": "panel_administrator",
                "creates": { "kind": "action", "code": "send_papers_to_members", "due": "send_papers_on" },
                "rule": { "due_date": { "from": from, "not_before": "booked_on", "returns": { "due": "send_papers_on" } } },
            });
            self.rule("papers", &id, rule);
        }
    }

    /// Writes the checklist of papers, and returns the id of its clause if any request needs a paper.
    fn checklist(&mut self) -> Option<String> {
        let mut requests = self.requests();
        requests.retain(|(_, papers)| !papers.is_empty());
        if requests.is_empty() {
            return None;
        }
        let (mut required, mut optional, mut says) = (BTreeMap::new(), Vec::new(), Vec::new());
        for (request, papers) in &requests {
            let own: &mut Vec<Value> = required.entry(request).or_default();
            for paper in papers {
                let list = if paper.optional { &mut optional } else { &mut *own };
                list.push(self.item(request, paper));
            }
            let words = listed(papers.iter().map(|paper| self.described(paper)), "and");
            says.push(format!("Papers for {}: {words}.", self.words([request], "and")));
        }
        if self.is_stated() {
            let text = "this panel has stated_in, so its deadline does not apply to the papers under hears. Add them to the list in your own clause on papers instead.";
            self.to.draft.report.warn(&self.source("hears").at, text);
        }
        let id = self.clause(PanelClause::Papers, "paperwork", says.join(" "));
        let lists = json!({ "required_by": { "fact": "request_type", "lists": required }, "optional": optional });
        self.rule("hears", &id, checklist(lists));
        Some(id)
    }

    fn cut_off(&mut self, by: &str, source: &Node) -> Option<(Value, String)> {
        let (day, time) = by.split_once(' ').unwrap_or((by, ""));
        let at = source.line_of(Some(by));
        let weekday: Weekday = self.to.draft.report.read(&Node::from_json(day.into(), at))?;
        let Ok(time) = time.trim().parse::<NaiveTime>() else {
            self.to.draft.report.error(at, "by is a weekday and a time, such as tuesday 12:00.");
            return None;
        };
        let long = json!({ "at": { "weekday": weekday, "time": time, "same_week": true } });
        Some((long, format!("by {} on the {weekday:?} before the sitting", time.format("%H:%M"))))
    }

    fn deadline(&mut self, due: &Value, when: &str, checklist_clause: Option<String>) {
        let removes = self.panel.papers.if_late == Some(IfLate::RemoveFromList);
        let then = if removes {
            "A case whose papers are late is removed from the list"
        } else {
            "Late papers are flagged"
        };
        let id = self.clause(
            PanelClause::Deadline,
            "paperwork",
            format!("Papers are due {when}. {then}."),
        );
        let date = match due.get("at") {
            Some(at) => {
                json!({ "cut_off": { "sitting": "panel_date", "at": at, "returns": { "due_at": "paperwork_due_at" } } })
            }
            None => {
                let from = json!([{ "fact": "panel_date", "offset": due.get("on") }]);
                json!({ "due_date": { "from": from, "returns": { "due": "paperwork_due_on" } } })
            }
        };
        self.rule("papers", &id, json!({ "rule": date }));
        if checklist_clause.is_none() && removes {
            let text =
                "remove_from_list needs a paper that can be late: name the papers under hears.";
            self.to.draft.report.error(self.source("papers").line_of(Some("if_late")), text);
        }
        if checklist_clause.is_none() {
            // Without a checklist the papers would never be complete.
            self.rule("papers", &id, checklist(json!({})));
        }
        let late = json!({
            "sitting": "panel_date",
            "papers": "documents",
            "required_by": [checklist_clause.as_ref().unwrap_or(&id)],
            "only_required": true,
            "flag": "paperwork_late",
            "returns": "papers_late",
        });
        let mut rule = json!({ "responsible": "social_worker", "rule": { "late_papers": late } });
        if removes {
            let notice = json!({
                "kind": "notice", "code": "removed_from_list", "if_given": "papers_late", "to": "notify", "removes_from_list": true,
            });
            extend(
                &mut rule,
                json!({ "states": { "notify": ["social_worker", "team_manager"] }, "creates": notice }),
            );
        }
        self.rule("papers", &id, rule);
    }
}

fn checklist(mut lists: Value) -> Value {
    let returns = json!({ "required": "required_documents", "missing": "missing_documents", "optional_missing": "optional_missing" });
    extend(&mut lists, json!({ "given": ["documents"], "returns": returns }));
    json!({ "rule": { "checklist": lists } })
}

impl Expansion<'_> {
    /// Warns of a panel under `stated_in` whose deadline for papers no rule has.
    pub(in crate::build::short) fn check_stated_deadlines(&mut self) {
        let rulebook = &self.draft.rulebook;
        let has_rule = |papers: PapersDue| {
            rulebook.rules.iter().any(|rule| match (papers, &rule.rule) {
                (PapersDue::At(at), Mechanism::CutOff(it)) => it.at == at,
                (PapersDue::On(offset), Mechanism::DueDate(it)) => {
                    it.from.iter().any(|it| it.fact == fact::PANEL_DATE && it.offset == offset)
                }
                _ => false,
            })
        };
        let panels = self.files.iter().filter_map(|it| it.get("panels")).flat_map(Node::entries);
        for (code, entry) in panels.filter(|it| it.1.get("stated_in").is_some()) {
            let panel = rulebook.panels.iter().find(|it| code.word() == Some(it.code.as_str()));
            if let Some(papers) = entry.get("papers")
                && panel.is_some_and(|it| it.papers != PapersDue::NotSaid && !has_rule(it.papers))
            {
                let text = "this panel has stated_in, so only your own rules enforce its deadline, and none has this one. Change their at or offset too.";
                self.draft.report.warn(&papers.at, text);
            }
        }
    }
}
