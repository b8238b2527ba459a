//! Inferred follow-ups, only for rulebooks whose rules do not state them under `creates`.
//!
//! Such rulebooks are in libraries of earlier versions. The topic of a clause and the names of its results decide which
//! follow-up a rule creates. If one rule of a rulebook states a follow-up, nothing is inferred for any of them.

use chrono::NaiveDate;
use serde_json::{Map, Value};

use super::follow_ups::roles;
use crate::code::{ClauseId, Code, snake};
use crate::contract::Output;
use crate::contract::code::{RATIFY, REMOVED_FROM_LIST as REMOVED};
use crate::evaluation::{Answer, Capability, Effect, Finding, FollowUp, FollowUpKind, add};
use crate::rulebook::{Clause, Policy};

/// Results with the day of a notice, and the notice's code.
const NOTICES: [(&str, &str); 3] = [
    ("reminderOn", "reminder"),
    ("bookingEmailOn", "booking_email"),
    ("sendToChairOn", "papers_to_chair"),
];

/// Whether a result of this name is true only if all rules return true: `complete`, `paperworkComplete`.
pub(super) fn needs_every_yes(name: &str) -> bool {
    name.ends_with("omplete")
}

pub(super) fn follow_ups(
    policy: &Policy,
    capability: Option<Capability>,
    answer: &Answer,
) -> Vec<FollowUp> {
    let findings = answer.findings.iter();
    let created = findings.filter(|finding| finding.effect == Effect::CreateAction);
    let mut all: Vec<FollowUp> = created.map(|finding| of_finding(policy, finding)).collect();
    match capability {
        Some(Capability::FollowUp) => all.extend(of_results(policy, answer)),
        Some(Capability::Paperwork) => all.extend(removal(answer)),
        Some(Capability::Booking) => {}
        Some(Capability::Decision | Capability::UrgentDecision) => {
            all.extend(ratification(policy, answer));
            return all;
        }
        _ => return all,
    }
    all.extend(notices(answer));
    all
}

fn of_finding(policy: &Policy, finding: &Finding) -> FollowUp {
    let clause = finding.clauses.first().and_then(|id| policy.clause(id));
    let kind = match clause.map(|clause| clause.topic.as_str()) {
        Some("letter") => FollowUpKind::Letter,
        Some("record" | "minutes") => FollowUpKind::Record,
        Some("distribution") => FollowUpKind::Distribution,
        _ => FollowUpKind::Action,
    };
    FollowUp::of_finding(kind, finding)
}

/// Letters, records and distributions that an answer implies without a finding.
fn of_results(policy: &Policy, answer: &Answer) -> Vec<FollowUp> {
    let no_letter = answer.findings.iter().any(|finding| finding.code == *"letter_not_applicable");
    let no_minutes = answer.results.get("minutesRequired") == Some(&Value::Bool(false));
    let mut all = Vec::new();
    for (id, results) in answer.results_by_clause() {
        let Some(clause) = policy.clause(&id) else { continue };
        let copies = results.contains_key("to") || results.contains_key("cc");
        let topic = clause.topic.as_str();
        let (kind, code) = match topic {
            "letter" if !no_letter => (FollowUpKind::Letter, Some("decision_letter".to_owned())),
            "distribution" if copies && !no_letter => {
                (FollowUpKind::Letter, Some("decision_letter".to_owned()))
            }
            "minutes" if !no_minutes => (FollowUpKind::Record, Some("minutes".to_owned())),
            "record" => (FollowUpKind::Record, thing(&results).or_else(|| target(clause))),
            "distribution" if !copies && !no_minutes && speaks(&results) => {
                (FollowUpKind::Distribution, Some("minutes".to_owned()))
            }
            _ => continue,
        };
        let Some(code) = code.and_then(|code| Code::new(code).ok()) else {
            continue;
        };
        let minute_taker = answer.results.get("minuteTaker").and_then(Value::as_str);
        let responsible = minute_taker.filter(|_| topic == "minutes");
        let one = FollowUp {
            responsible_role: responsible
                .and_then(|role| Code::new(role).ok())
                .or_else(|| responsible_role(policy, &id)),
            due_on: due(&results),
            details: results,
            ..FollowUp::new(kind, code, vec![id])
        };
        add(&mut all, one);
    }
    all
}

/// The action that brings a decision made outside panel back to the panel, from the clauses on retrospective items.
fn ratification(policy: &Policy, answer: &Answer) -> Option<FollowUp> {
    let mut all = Vec::new();
    for (id, results) in answer.results_by_clause() {
        let topic = policy.clause(&id).map(|clause| clause.topic.as_str());
        let returns = results.contains_key("targetPanelOn")
            || results.get("ratificationRequired") == Some(&Value::Bool(true));
        if topic == Some("retrospective") && returns {
            let due = results.get("targetPanelOn").and_then(Value::as_str);
            let one = FollowUp {
                responsible_role: responsible_role(policy, &id),
                due_on: due.and_then(|day| day.parse().ok()),
                ..FollowUp::new(FollowUpKind::Action, Code::new(RATIFY).ok()?, vec![id])
            };
            add(&mut all, one);
        }
    }
    all.pop()
}

/// Whether results have a due date or a recipient.
fn speaks(results: &Map<String, Value>) -> bool {
    let mut named = ["recipients", "missingRecipients"].iter();
    due(results).is_some()
        || named.any(|name| {
            results.get(*name).and_then(Value::as_array).is_some_and(|list| !list.is_empty())
        })
}

/// The first due day of some results, in the order of their names.
fn due(results: &Map<String, Value>) -> Option<NaiveDate> {
    let mut days = results.iter().filter(|(name, _)| name.ends_with("DueOn"));
    days.find_map(|(_, value)| value.as_str()?.parse().ok())
}

/// The item that is due, from the name of its due date: `summaryDueOn` is about a `summary`.
fn thing(results: &Map<String, Value>) -> Option<String> {
    let name = results.iter().find(|(name, value)| name.ends_with("DueOn") && value.is_string())?.0;
    name.strip_suffix("DueOn").map(snake)
}

/// The target of the record, as stated by the clause.
fn target(clause: &Clause) -> Option<String> {
    clause.values.get("target").and_then(Value::as_str).map(str::to_owned)
}

/// Notices, from the names of the results with their dates; the same clause lists the recipients under `sentTo`.
fn notices(answer: &Answer) -> Vec<FollowUp> {
    let mut all: Vec<FollowUp> = Vec::new();
    for (id, results) in answer.results_by_clause() {
        for (name, code) in NOTICES {
            let day = results.get(name).and_then(Value::as_str).and_then(|day| day.parse().ok());
            let (Some(due), Ok(code)) = (day, Code::new(code)) else { continue };
            let one = FollowUp {
                due_on: Some(due),
                to: results.get("sentTo").map(roles).unwrap_or_default(),
                details: results.clone(),
                ..FollowUp::new(FollowUpKind::Notice, code, vec![id.clone()])
            };
            match all.iter_mut().find(|known| known.code == one.code && known.due_on == one.due_on)
            {
                Some(known) => known.merge(one),
                None => all.push(one),
            }
        }
    }
    all
}

/// The notice that a case was removed from the list of its sitting.
fn removal(answer: &Answer) -> Option<FollowUp> {
    let says_so = |results: &Map<String, Value>| {
        results.get(Output::ItemStatus.name()).and_then(Value::as_str) == Some(REMOVED)
    };
    if !says_so(&answer.results) {
        return None;
    }
    let mut by_clause = answer.results_by_clause();
    by_clause.retain(|_, results| says_so(results));
    let own: Vec<ClauseId> = by_clause.into_keys().collect();
    Some(FollowUp {
        to: answer.results.get("notifications").map(roles).unwrap_or_default(),
        removes_from_list: true,
        ..FollowUp::new(FollowUpKind::Notice, Code::new(REMOVED).ok()?, own)
    })
}

/// The role responsible for the follow-up of a clause: that of its rules, otherwise the one in its values.
fn responsible_role(policy: &Policy, clause: &ClauseId) -> Option<Code> {
    let by_rule = policy.rules_of(clause).find_map(|rule| rule.responsible.clone());
    by_rule.or_else(|| {
        let entry = policy.clause(clause)?;
        ["by", "sent_by", "taken_by", "minute_taker", "entered_by"]
            .iter()
            .find_map(|name| Code::new(entry.values.get(*name)?.as_str()?).ok())
    })
}
