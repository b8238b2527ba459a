//! Converts stored forms, panel records and tracker entries to the generic records that a rulebook can select.
//!
//! `store_stated.rs` reads the rows and passes them to [`RecordCollector`]. The results end up in `Child::stated`.

use std::collections::{HashMap, HashSet};

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::contract::fact;
use permanence_core::contract::record::{
    DECISION_ON, FIRST_SAVED_ON, HISTORY, MINUTES_RECEIVED_ON, Record, RecordKind, day,
};
use permanence_core::contract::record::{DROPPED, UPGRADED};
use permanence_core::panel::{BookingStatus, DecisionDetails, DecisionKind, TaskDetails};
use permanence_core::panel::{DecisionBrief, UrgentDecision};
use permanence_core::panel::{RatificationState, TaskState};
use permanence_service::fact_sheet::local_day;
use permanence_service::records::RecordIds;
use permanence_store::columns::code;
use permanence_store::ids::{BookingId, CaseId};
use permanence_store::{Document, Moment, StoreError};
use serde::Deserialize as _;
use serde_json::{Map, Value};

use super::paper_text::approvals_in_force;
use super::stated::{
    BookingWithSitting, Outcome, PanelOrFormRecord, RulebookRecord, SubmittedForm,
};
use super::store_excerpts::{
    Advice, Booking, Decision, FollowUp, Form, Paper, Report, TrackerEntry,
};

/// The facts of a booking or a decision that say what it is about.
const SUBJECT: [&str; 2] = ["hearingAbout", fact::OPTION];

/// Collects the converted records of several cases. Add bookings before the records that belong to them.
#[derive(Default)]
pub(super) struct RecordCollector {
    all: Vec<(CaseId, PanelOrFormRecord)>,
    bookings: HashMap<BookingId, BookingWithSitting>,
    /// The values of [`SUBJECT`] for each booking.
    subjects: HashMap<BookingId, [Option<Value>; 2]>,
    /// The bookings that are listed or decided.
    placed: HashSet<BookingId>,
    /// The earliest due date among the open tasks that the panel set on a booking.
    tasks_due: HashMap<BookingId, NaiveDate>,
}

impl RecordCollector {
    pub(super) fn forms(&mut self, forms: Vec<Form>) {
        // If a form was submitted twice, the copies that were edited afterwards count; if none was, the last copy
        // counts.
        let first = |it: &Form| (it.case_id, it.repeats_id.unwrap_or(it.id));
        let changed = forms.iter().filter(|it| it.version > 1);
        let counted: HashMap<_, _> =
            forms.iter().chain(changed).map(|it| (first(it), it.id)).collect();
        let counts = |it: &Form| it.version > 1 || counted.get(&first(it)) == Some(&it.id);
        for Form { case_id, updated_at: at, form, content, created_at, .. } in
            forms.into_iter().filter(counts)
        {
            let content = object(content);
            let record = Record::new(RecordKind::Form, local_day(at.utc()))
                .with("form", form)
                .with(FIRST_SAVED_ON, local_day(created_at.utc()));
            self.record(case_id, None, at, record.with_content(content.clone()));
            self.all
                .push((case_id, PanelOrFormRecord::Form(SubmittedForm { at: at.utc(), content })));
        }
    }

    pub(super) fn bookings(&mut self, bookings: Vec<Booking>) -> Result<(), StoreError> {
        for booking in bookings {
            let Booking { id, case_id, booked_on, held_on, updated_at: at, .. } = booking;
            let status = BookingStatus::from_code(&booking.status)
                .ok_or(StoreError::Corrupt("the status of a booking"))?;
            let (request_type, panel) = (code(booking.request_type)?, code(booking.panel)?);
            let heard =
                BookingWithSitting { id, request_type, panel, booked_on, held_on, at: at.utc() };
            self.bookings.insert(id, heard.clone());
            self.subjects.insert(id, SUBJECT.map(|name| booking.facts.0.get(name).cloned()));
            if matches!(status, BookingStatus::Listed | BookingStatus::Decided) {
                let record = Record::new(RecordKind::Booking, booked_on).with("status", status);
                self.record(case_id, Some(id), at, record.with_content(object(booking.facts)));
                self.placed.insert(id);
                self.all.push((case_id, PanelOrFormRecord::Booking(heard)));
            }
        }
        Ok(())
    }

    pub(super) fn decisions(
        &mut self,
        decisions: Vec<(Decision, DecisionDetails<RecordIds>)>,
    ) -> Result<(), StoreError> {
        let made = decisions.iter().filter(|(it, _)| !it.recommends);
        let decided: HashMap<BookingId, NaiveDate> =
            made.filter_map(|(it, _)| Some((it.booking_id?, it.decided_on))).collect();
        for (decision, details) in decisions {
            let Decision { case_id, booking_id, recommends, decided_on, .. } = decision;
            let outside_panel = decision.kind == DecisionKind::Urgent.as_str();
            let brief = DecisionBrief {
                kind: DecisionKind::from_code(&decision.kind).unwrap_or(DecisionKind::Panel),
                outcome: code(decision.outcome.clone())?,
                decided_on,
                decided_by_name: details.name_in(&decision.decided_by),
                decided_by: decision.decided_by.clone(),
            };
            if outside_panel
                && let Some(it) = UrgentDecision::new(decision.id, case_id, brief.clone(), &details)
            {
                self.all.push((
                    case_id,
                    PanelOrFormRecord::Urgent(Box::new(it), decision.updated_at.utc()),
                ));
            }
            let is_ratified = details
                .ratification
                .as_ref()
                .is_some_and(|it| it.state == RatificationState::Ratified);
            if details.needs_panel && !is_ratified {
                continue;
            }
            // A recommendation awaits a decision only while its booking is listed or decided.
            let recommended = booking_id.filter(|id| recommends && self.placed.contains(id));
            let kind = if recommends { RecordKind::Recommendation } else { RecordKind::Decision };
            let history = details.history;
            let panel = details.panel.filter(|_| history);
            let record = Record::new(kind, decided_on)
                .with(HISTORY, history)
                .with("panel", &panel)
                .with("panel_date", history.then_some(decided_on))
                .with("outcome", &decision.outcome)
                .with("outside_panel", outside_panel)
                .with("decided_by", decision.decided_by)
                .with("review_on", details.review_on)
                .with("timescale", decision.timescale)
                .with(MINUTES_RECEIVED_ON, recommended.and(details.minutes_received_on))
                .with(DECISION_ON, recommended.and_then(|id| decided.get(&id)))
                .with("request_type", &details.request_type)
                .with(UPGRADED, decision.upgraded.then_some(true))
                .with_content(details.facts.unwrap_or_default());
            let [about, option] =
                booking_id.and_then(|id| self.subjects.get(&id)).cloned().unwrap_or_default();
            let [own, own_option] = SUBJECT.map(|name| record.members.get(name).cloned());
            let about =
                [own, about, own_option, option].into_iter().flatten().find(Value::is_string);
            let record = record.with(fact::HEARING_ABOUT, about);
            self.record(case_id, booking_id, decision.updated_at, record);
            if !recommends {
                let outcome = Outcome {
                    booking_id,
                    outside_panel,
                    brief,
                    request_type: details.request_type,
                    history,
                    panel,
                    at: decision.updated_at.utc(),
                };
                self.all.push((case_id, PanelOrFormRecord::Decision(outcome)));
            }
        }
        Ok(())
    }

    /// Adds the papers, which must be sorted oldest first.
    pub(super) fn papers(&mut self, papers: Vec<Paper>) {
        let in_force = approvals(&papers);
        for (paper, approvals) in papers.into_iter().zip(in_force) {
            let record = Record::new(RecordKind::Paper, local_day(paper.received_at.utc()))
                .with("document", paper.document)
                .with("approved_by", approvals)
                .with("contents", paper.contents.0);
            self.record(paper.case_id, Some(paper.booking_id), paper.updated_at, record);
        }
    }

    /// Adds legal advice. Its text and the reason for giving it remotely are privileged. They are left out, so that
    /// the conditions of a draft rulebook cannot probe them.
    pub(super) fn advice(&mut self, advice: Vec<Advice>) {
        for Advice { case_id, updated_at, booking_id, given_by, given_on, details } in advice {
            let record = Record::new(RecordKind::LegalAdvice, given_on).with("given_by", given_by);
            let mut content = object(details);
            content.retain(|name, _| matches!(name.as_str(), "kind" | "confirmedOn"));
            self.record(case_id, booking_id, updated_at, record.with_content(content));
        }
    }

    /// Adds completed tasks, tasks that a person dropped, and approvals of minutes. Notes the due dates of open tasks.
    pub(super) fn tasks(&mut self, tasks: Vec<FollowUp>) {
        for task in tasks {
            let FollowUp { case_id, booking_id, completed_on, updated_at: at, .. } = task;
            let details: TaskDetails<RecordIds> = task.details.read().unwrap_or_default();
            if task.status == TaskState::Cancelled.as_str() {
                // Only a task that a person cancelled counts as dropped. The server cancels tasks that are not needed
                // any more.
                if details.cancelled_by.is_some() {
                    let record = Record::new(RecordKind::FollowUp, local_day(at.utc()))
                        .with("kind", task.kind)
                        .with("code", task.code)
                        .with(DROPPED, true);
                    self.record(case_id, booking_id, at, record);
                }
                continue;
            }
            if let (Some(true), None, Some(booking), Some(due_on)) =
                (details.set_by_panel, completed_on, booking_id, task.due_on)
            {
                let earliest = self.tasks_due.entry(booking).or_insert(due_on);
                *earliest = due_on.min(*earliest);
            }
            if let Some(on) = details.approved_by_chair_on {
                self.record(case_id, booking_id, at, Record::new(RecordKind::MinutesApproval, on));
            }
            if let Some(on) = completed_on {
                let record = Record::new(RecordKind::FollowUp, on)
                    .with("kind", task.kind)
                    .with("code", task.code)
                    .with("sent_to", details.sent_to)
                    .with_content(details.draft.map(|draft| draft.facts).unwrap_or_default());
                self.record(case_id, booking_id, at, record);
            }
        }
    }

    pub(super) fn tracker_entries(&mut self, entries: Vec<TrackerEntry>) {
        for entry in entries {
            let TrackerEntry { case_id, updated_at, .. } = entry;
            for record in tracker_records(entry) {
                self.record(case_id, None, updated_at, record);
            }
        }
    }

    pub(super) fn reports(&mut self, reports: Vec<Report>) {
        for report in reports.into_iter().filter(|it| it.withdrawal.is_none()) {
            let all = report.signatures.0.as_array().into_iter().flatten();
            let valid = all.filter(|it| it.get("setAside") != Some(&Value::Bool(true)));
            let signed_by: Vec<&Value> = valid.clone().filter_map(|it| it.get("role")).collect();
            let day_of = |it: &Value| it.get("signedAt")?.as_str()?.parse().ok().map(local_day);
            let days: std::collections::BTreeMap<&str, _> =
                valid.filter_map(|it| it.get("role")?.as_str().zip(day_of(it))).collect();
            let is_signed_off = report.status == "signed_off";
            let record = Record::new(RecordKind::ExceptionReport, report.as_of)
                .with("code", report.code)
                .with("clauses", report.clauses.0)
                .with("accepted_until", report.accepted_until)
                .with("approved_by", signed_by)
                .with("id", report.id)
                .with("awaits", report.sign_off.0.pointer("/missing/0").filter(|_| !is_signed_off))
                .with("signed_off_on", days.values().max().filter(|_| is_signed_off))
                .with("signed", days.iter().collect::<Vec<_>>());
            self.record(report.case_id, None, report.updated_at, record);
        }
    }

    /// Returns all records, after adding to each decision the due date of its next open task.
    pub(super) fn with_open_tasks(mut self) -> Vec<(CaseId, PanelOrFormRecord)> {
        for (_, stated) in &mut self.all {
            if let PanelOrFormRecord::Record(named) = stated
                && named.record.kind == RecordKind::Decision
                && let Some(due_on) = named.booking_id.and_then(|id| self.tasks_due.get(&id))
            {
                named.record = named.record.clone().with("open_action_due_on", *due_on);
            }
        }
        self.all
    }

    /// Adds a record, with the request type, panel and sitting date of its booking.
    fn record(
        &mut self,
        case: CaseId,
        booking_id: Option<BookingId>,
        at: Moment,
        mut record: Record,
    ) {
        if let Some(booking) = booking_id.and_then(|id| self.bookings.get(&id)) {
            record = record
                .with("request_type", &booking.request_type)
                .with("panel", &booking.panel)
                .with("panel_date", booking.held_on);
        }
        self.all.push((
            case,
            PanelOrFormRecord::Record(RulebookRecord { booking_id, record, at: at.utc() }),
        ));
    }
}

pub(super) fn object(document: Document) -> Map<String, Value> {
    match document.0 {
        Value::Object(members) => members,
        _ => Map::new(),
    }
}

/// The feedback and the moves of an entry, and then the entry itself.
pub(super) fn tracker_records(entry: TrackerEntry) -> Vec<Record> {
    let new = |kind, on| Record::new(kind, on).with("tracker", &entry.tracker);
    let feedback = dated(&entry.feedback.0, "givenOn").map(|(on, given)| {
        new(RecordKind::TrackerFeedback, on)
            .with("section", &entry.section)
            .with("given_by", given.get("givenBy"))
    });
    let moves = dated(&entry.moves.0, "movedOn").map(|(on, moved)| {
        new(RecordKind::TrackerMove, on)
            .with("from_section", moved.get("fromSection"))
            .with("to_section", moved.get("toSection"))
            .with("meeting_on", moved.get("meetingOn"))
    });
    // A move replaces `joined_on` with the day on which the child joined the new section.
    let joined_on = entry.joined_on.min(local_day(entry.created_at.utc()));
    let days = dated(&entry.moves.0, "movedOn").map(|(on, _)| on);
    let record = new(RecordKind::TrackerEntry, days.fold(joined_on, NaiveDate::min))
        .with("section", &entry.section)
        .with("added_by", entry.added_by)
        .with("left_on", entry.left_on)
        .with_content(object(entry.content));
    feedback.chain(moves).chain([record]).collect()
}

/// The items of a stored list, each with the day under `member`.
fn dated<'a>(list: &'a Value, member: &'a str) -> impl Iterator<Item = (NaiveDate, &'a Value)> {
    let items = list.as_array().into_iter().flatten();
    items.filter_map(move |item| Some((day(item.get(member)?)?, item)))
}

/// The approvals that count for each paper. A paper that was added after the decision, such as a signed copy, does not
/// invalidate the approvals of earlier papers.
fn approvals(papers: &[Paper]) -> Vec<Vec<Code>> {
    let read = |it: &Paper| Vec::<Code>::deserialize(&it.approvals.0).unwrap_or_default();
    let all = papers.iter().map(|it| (it, read(it))).collect_vec();
    let before_decision =
        all.iter().enumerate().filter(|(_, it)| it.0.details.0.get("afterDecision").is_none());
    let of_type = before_decision.into_group_map_by(|(_, it)| (it.0.case_id, &it.0.document));
    let in_force = all.iter().enumerate().map(|(place, (paper, own))| {
        let same = of_type.get(&(paper.case_id, &paper.document)).into_iter().flatten();
        let later = same.filter(|it| it.0 > place);
        let later = later.map(|(_, it)| (&it.0.details.0, it.1.as_slice())).collect_vec();
        approvals_in_force(&paper.details.0, own, &later)
    });
    in_force.collect()
}
