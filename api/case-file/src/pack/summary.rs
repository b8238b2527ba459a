//! The summary page about one child in the pack of a sitting: history, plan, findings and earlier decisions.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_cases::assessment::{add_new, is_problem};
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::facts::sheet::Sheet;
use permanence_core::Finding;
use permanence_core::care::{CodedValue as _, LegalStatus, Placement};
use permanence_core::care::{FactSource, Plan};
use permanence_core::contract::fact;
use permanence_core::evaluation::Severity;
use permanence_core::rulebook::Policy;
use permanence_drift::weekly::picture::picture;
use permanence_pages::{Block, Document, Text};
use permanence_panel::bookings::lists::AgendaItem;
use permanence_panel::decisions::record::{Decision, DecisionKind};
use permanence_panel::sittings::page::date_text;
use permanence_service::case_people::in_role;
use permanence_service::codes::{label, words};
use serde_json::Value;

/// The number of events in the history. The latest are shown.
const MAX_EVENTS: usize = 12;

const HISTORY: [(&str, &str); 4] = [
    ("became_looked_after_on", "Looked after since"),
    ("legal_status", "Legal status"),
    ("placement_type", "Placement"),
    ("placement_started_on", "In this placement since"),
];

const PLAN: [(&str, &str); 3] = [
    ("option", "Permanence option"),
    ("permanence_plan_on", "Date of the plan"),
    ("permanence_plan_updated_on", "Last updated"),
];

/// What the reader may read of one child.
pub(super) struct Summary<'a> {
    /// `None` without `cases.read` for the child.
    pub care: Option<Sheet<'a>>,
    pub findings: Vec<Finding>,
    pub decisions: Vec<Decision>,
}

impl Summary<'_> {
    pub fn page(&self, policy: &Policy, title: &str, item: &AgendaItem) -> Document {
        let mut page = Document { title: title.to_owned(), ..Document::default() };
        let about = [
            ("Request", Some(label(policy, item.listed.booking.request_type.as_str()))),
            ("Date of birth", item.case.date_of_birth.map(date_text)),
            ("Social worker", item.social_worker_name.clone()),
            ("Carers", self.care.as_ref().and_then(carers)),
        ];
        page.heading(1, title).paragraph(lines(about));
        match &self.care {
            Some(facts) => {
                history(&mut page, policy, facts);
                plan(&mut page, policy, facts);
            }
            None => {
                page.heading(2, "History and plan");
                page.paragraph("You may not read this child's care history.");
            }
        }
        let mut findings = Vec::new();
        let needs_action = |it: &&Finding| is_problem(it) && it.severity != Severity::Information;
        add_new(&mut findings, self.findings.iter().filter(needs_action));
        page.heading(2, "Findings").list(findings.iter().map(finding).collect());
        if findings.is_empty() {
            page.paragraph("The council's rules find no problem with this request.");
        }
        let rows =
            self.decisions.iter().map(|one| decision(policy, one, self.care.as_ref())).collect();
        page.heading(2, "Earlier decisions").table(&["Date", "Outcome", "Reasons"], rows);
        if self.decisions.is_empty() {
            page.paragraph("None are recorded.");
        }
        page
    }
}

/// The carers whom the case names, unless the child has moved since.
fn carers(facts: &Sheet<'_>) -> Option<String> {
    let placed_on = facts.day(fact::PLACEMENT_STARTED_ON);
    let named = in_role(&facts.child.case, "foster_carer", facts.as_of).into_iter();
    let names: Vec<String> =
        named.filter(|it| !it.is_former_carer(placed_on)).filter_map(|it| it.name).collect();
    (!names.is_empty()).then(|| names.join(", "))
}

/// A line for each value that is known.
fn lines<'a>(values: impl IntoIterator<Item = (&'a str, Option<String>)>) -> String {
    let line = |(name, value): (&str, Option<String>)| Some(format!("{name}: {}\n", value?));
    values.into_iter().filter_map(line).collect()
}

fn fact_lines(policy: &Policy, facts: &Sheet<'_>, wanted: &[(&str, &str)]) -> String {
    let value = |name: &str| {
        let text = &facts.value(name)?.to_text()?;
        Some(text.parse::<NaiveDate>().map_or_else(|_| label(policy, text), date_text))
    };
    lines(wanted.iter().map(|(name, title)| (*title, value(name))))
}

fn history(page: &mut Document, policy: &Policy, facts: &Sheet<'_>) {
    let known = fact_lines(policy, facts, &HISTORY);
    let mut shown: Vec<(NaiveDate, &CareEvent)> = facts
        .child
        .events
        .iter()
        .filter(|event| event.kind != "social_worker")
        .filter_map(|event| Some((event.started_on?, event)))
        .collect();
    shown.sort_by_key(|(day, _)| std::cmp::Reverse(*day));
    let row = |(day, event): &(NaiveDate, &CareEvent)| {
        let end = event.ended_on.map(|end| format!(" to {}", date_text(end))).unwrap_or_default();
        vec![format!("{}{end}", date_text(*day)).into(), event_text(policy, event).into()]
    };
    page.heading(2, "History").paragraph(known.as_str());
    let life = picture(&facts.timeline, facts.child.case.date_of_birth, facts.as_of);
    page.blocks.extend(life.map(Block::Timeline));
    page.table(&["Date", "Event"], shown.iter().take(MAX_EVENTS).map(row).collect());
    if shown.len() > MAX_EVENTS {
        page.paragraph(format!("These are the latest {MAX_EVENTS} of {} events.", shown.len()));
    } else if shown.is_empty() && known.is_empty() {
        page.paragraph("No history is recorded.");
    }
}

fn event_text(policy: &Policy, event: &CareEvent) -> String {
    let text = |name: &str| event.details.get(name).and_then(Value::as_str);
    let status = text("legalStatus").and_then(|code| LegalStatus::parse(code).ok());
    let placement = text("placement").and_then(|code| Placement::parse(code).ok());
    let codes = [
        status.map(LegalStatus::fact),
        placement.and_then(|placement| placement.group().fact()),
        text("option"),
        text("assessment"),
    ];
    let labels = codes.into_iter().flatten().map(|code| label(policy, code));
    let details: Vec<String> = labels.chain(text("outcome").map(str::to_owned)).collect();
    let kind = match event.kind.as_str() {
        "placed_for_adoption" => "Decision to place for adoption".to_owned(),
        kind => words(kind),
    };
    if details.is_empty() { kind } else { format!("{kind}: {}", details.join("; ")) }
}

fn plan(page: &mut Document, policy: &Policy, facts: &Sheet<'_>) {
    let latest = facts.timeline.plan().and_then(Plan::event);
    let member = |name: &str| latest?.details.get(name);
    let codes = |name: &str| {
        let codes = member(name)?.as_array()?.iter().filter_map(Value::as_str);
        let labels: Vec<String> = codes.map(|code| label(policy, code)).collect();
        (!labels.is_empty()).then(|| labels.join(", "))
    };
    let timescale = member("timescale").and_then(Value::as_str).map(str::to_owned);
    let more = [
        ("Contingency", codes("contingency")),
        ("Orders sought", codes("orders")),
        ("Timescale", timescale),
    ];
    let text = fact_lines(policy, facts, &PLAN) + &lines(more);
    page.heading(2, "Plan");
    page.paragraph(if text.is_empty() { "No permanence plan is recorded." } else { &text });
}

fn finding(finding: &Finding) -> Text {
    match finding.clauses.as_slice() {
        [] => finding.message.as_str().into(),
        clauses => format!("{} ({})", finding.message, clauses.iter().join(", ")).into(),
    }
}

fn decision(policy: &Policy, decision: &Decision, care: Option<&Sheet<'_>>) -> Vec<Text> {
    let conditions = decision.conditions.iter().map(|text| ("Condition", Some(text.clone())));
    let urgency = ("Why it could not wait", decision.details.reason.clone());
    let more = lines(conditions.chain([("Timescale", decision.timescale.clone()), urgency]));
    let request = decision.facts.get("requestType").and_then(Value::as_str);
    let times = care.iter().flat_map(|sheet| sheet.timeline.times_in_care());
    let mut entries = times.flat_map(|time| &time.plans).flat_map(|plan| &plan.entries);
    let chosen = entries.find(|it| it.by == FactSource::Panel && it.on == decision.decided_on);
    let about = [("Request", request), ("Plan", chosen.and_then(|it| it.option.as_deref()))];
    let more =
        lines(about.map(|(name, code)| (name, code.map(|code| label(policy, code))))) + &more;
    let mut outcome = label(policy, decision.outcome.as_str());
    if decision.kind == DecisionKind::Urgent {
        let ratified =
            decision.ratified_on.map(|on| format!("\nRatified by the panel on {}", date_text(on)));
        let by = label(policy, &decision.decided_by);
        outcome = format!("Outside panel, by {by}: {outcome}{}", ratified.unwrap_or_default());
    }
    vec![
        date_text(decision.decided_on).into(),
        outcome.into(),
        format!("{}\n{more}", decision.rationale).into(),
    ]
}
