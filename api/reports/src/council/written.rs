//! Collects the texts that people wrote for a report: its submitted forms, and the feedback on those sections of a tracker that share a clause with it.

use std::collections::HashSet;

use chrono::NaiveDate;
use permanence_core::calendar::Period;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::contract::record::day;
use permanence_core::rulebook::{About, Policy, Report, Tracker, TrackerSection};
use permanence_core::{ClauseId, Code};
use permanence_panel::duties::done::council_forms;
use permanence_panel::forms::record::FormSubmission;
use permanence_panel::trackers::record::{EntryFilter, TrackerEntry};
use permanence_panel::trackers::store::tracker_entry_list;
use permanence_service::codes::label;
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use permanence_store::{ALL_ROWS, CaseScope};
use serde_json::{Map, Value};

use super::figures::{Figure, Group, Note};

fn form_codes(policy: &Policy, code: &str, clauses: &[ClauseId]) -> Vec<Code> {
    let own = policy.rulebook.forms.iter().filter(|form| {
        let is_its = form.code == *code || form.clauses.iter().any(|id| clauses.contains(id));
        is_its && form.about == About::Council
    });
    own.map(|form| form.code.clone()).collect()
}

pub(super) fn has_form(policy: &Policy, report: &Report) -> bool {
    !form_codes(policy, report.code.as_str(), &report.clauses).is_empty()
}

pub(super) fn has_feedback(policy: &Policy, report: &Report) -> bool {
    policy.rulebook.trackers.iter().flat_map(|it| &it.sections).any(|it| is_about(report, it))
}

fn is_about(report: &Report, section: &TrackerSection) -> bool {
    section.clauses.iter().any(|id| report.clauses.contains(id))
}

/// The submitted forms of a report, each with its day, up to the end of a period.
pub(super) async fn forms(
    context: &CouncilContext,
    policy: &Policy,
    code: &str,
    clauses: &[ClauseId],
    period: Period,
) -> Result<Vec<(NaiveDate, FormSubmission)>, ServiceError> {
    let forms = form_codes(policy, code, clauses);
    if forms.is_empty() {
        return Ok(Vec::new());
    }
    let work = context.work();
    let found = work
        .list(async move |conn, caller| council_forms(conn, &caller.council, forms).await)
        .await?;
    // The earliest date in a form's answers is the day of the report. Without one, the day of its submission is used.
    let dated = found.into_iter().map(|form| {
        let first = form.content.values().filter_map(day).min();
        (first.unwrap_or_else(|| local_day(form.created_at)), form)
    });
    let mut all: Vec<(NaiveDate, FormSubmission)> =
        dated.filter(|(on, _)| *on <= period.to).collect();
    all.sort_by_key(|(on, _)| *on);
    Ok(all)
}

/// The texts of the forms of a period.
pub(super) fn of_forms(
    report: &Report,
    forms: &[(NaiveDate, FormSubmission)],
    period: Period,
) -> Vec<Note> {
    let mut notes = Vec::new();
    for (on, form) in forms.iter().filter(|(on, _)| period.contains(*on)) {
        notes.extend(indicated(report, &form.content).map(|(subject, text)| Note {
            subject: subject.to_owned(),
            written_on: *on,
            written_by: None,
            case_id: None,
            text: text.to_owned(),
        }));
    }
    notes
}

/// The figures and the texts of the feedback that a report is about.
pub(super) async fn feedback(
    context: &CouncilContext,
    policy: &Policy,
    report: &Report,
    counted: &HashSet<CaseId>,
    period: Period,
) -> Result<(Vec<Group>, Vec<Note>), ServiceError> {
    let mut sections: Vec<(&Tracker, &TrackerSection)> = Vec::new();
    for tracker in &policy.rulebook.trackers {
        sections.extend(
            tracker.sections.iter().filter(|it| is_about(report, it)).map(|it| (tracker, it)),
        );
    }
    if sections.is_empty() {
        return Ok((Vec::new(), Vec::new()));
    }
    let work = context.work();
    let mut entries = work
        .list(async move |conn, caller| {
            let (all, filter) =
                (CaseScope::all(), EntryFilter { left: true, ..EntryFilter::default() });
            tracker_entry_list(conn, &caller.council, &all, &filter, None, ALL_ROWS).await
        })
        .await?;
    entries.retain(|entry| counted.contains(&entry.case_id));
    let (mut with, mut without, mut notes) = (Vec::new(), Vec::new(), Vec::new());
    for (tracker, section) in sections {
        let (mut reported, mut waiting) = (Vec::new(), Vec::new());
        for entry in entries.iter().filter(|entry| entry.tracker == tracker.code) {
            let is_here = |on: NaiveDate| section_on(entry, on) == Some(&section.code);
            let mut own = of_entry(policy, report, entry, &section.title);
            own.retain(|note| period.contains(note.written_on) && is_here(note.written_on));
            if !own.is_empty() {
                reported.push(entry.case_id);
            } else if is_here(period.to) && is_listed(entry, period.to) {
                waiting.push(entry.case_id);
            }
            notes.extend(own);
        }
        let figure = |prefix: &str, cases| {
            Figure::of_children(format!("{prefix}.{}", section.code), section.title.clone(), cases)
        };
        with.push(figure("withFeedback", reported));
        without.push(figure("withoutFeedback", waiting));
    }
    let group = |title: &str, figures: Vec<Figure>| Group {
        clauses: report.clauses.clone(),
        ..Group::new(title, figures)
    };
    let groups = vec![
        group("Children with feedback in the period", with),
        group("Children without feedback in the period", without),
    ];
    Ok((groups, notes))
}

/// The notes from a tracker entry: its feedback, and those of its fields that are indicators of the report.
fn of_entry(policy: &Policy, report: &Report, entry: &TrackerEntry, section: &str) -> Vec<Note> {
    let note = |written_on: NaiveDate, by: Option<&Code>, text: String| Note {
        subject: section.to_owned(),
        written_on,
        written_by: by.map(|role| label(policy, role.as_str())),
        case_id: Some(entry.case_id),
        text,
    };
    let given =
        entry.feedback.iter().map(|it| note(it.given_on, Some(&it.given_by), it.text.clone()));
    let on = entry.content.get(&camel(fact::LAST_FEEDBACK_ON)).and_then(day);
    let on = on.unwrap_or_else(|| local_day(entry.updated_at));
    let fields = indicated(report, &entry.content);
    given.chain(fields.map(|(what, text)| note(on, None, format!("{what}: {text}")))).collect()
}

/// The section of an entry on a day; on the day of a move, the one that the child left.
fn section_on(entry: &TrackerEntry, on: NaiveDate) -> Option<&Code> {
    let next = entry.moves.iter().find(|moved| moved.moved_on >= on);
    next.map_or(entry.section.as_ref(), |moved| moved.from_section.as_ref())
}

fn is_listed(entry: &TrackerEntry, on: NaiveDate) -> bool {
    // A move replaces `joined_on` with the day on which the child joined the new section.
    let moves = entry.moves.iter().flat_map(|moved| [moved.moved_on, local_day(entry.created_at)]);
    moves.fold(entry.joined_on, NaiveDate::min) <= on && entry.left_on.is_none_or(|left| left > on)
}

/// The answers in a form or tracker entry that are indicators of a report, each with its label.
fn indicated<'a>(
    report: &'a Report,
    content: &'a Map<String, Value>,
) -> impl Iterator<Item = (&'a str, &'a str)> {
    report.indicators.iter().filter_map(move |(code, means)| {
        let means = report.labels.get(code).unwrap_or(means);
        Some((means.as_str(), content.get(&camel(code.as_str()))?.as_str()?))
    })
}
