//! Minutes as a page to print and to send.

use permanence_core::rulebook::Policy;
use permanence_pages::{Document, Text};
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};

use super::record::{MinutesDecision, MinutesItem, MinutesPerson, MinutesStatus};
use super::service::Shown;
use crate::decisions::record::DecisionKind;
use crate::sittings::page::{day_text, opened};
use crate::sittings::record::Sitting;

/// The main part of minutes, or the part with restricted cases and privileged text.
pub(crate) fn minutes(
    context: &CouncilContext,
    sitting: &Sitting,
    shown: &Shown,
    restricted: bool,
) -> Result<Document, ServiceError> {
    let policy = context.policy(sitting.held_on)?;
    let kind = if restricted { "Restricted minutes" } else { "Minutes" };
    let mut document = opened(context, policy, sitting, kind);
    document.paragraph(standing(shown));
    if let Some(note) = &shown.minutes.details.on_behalf {
        document.paragraph(note.sentence(policy));
    }
    let content = &shown.minutes.content;
    if !restricted {
        if let Some(chair) = &content.chair {
            document.paragraph(format!("Chair: {}", label(policy, chair.as_str())));
        }
        let is_here = |id| items(shown, false).any(|item| item.booking_id == id);
        let mut present = content.present.clone();
        present.retain(|person| person.booking_id.is_none_or(is_here));
        people(&mut document, policy, "Present", &present);
        people(&mut document, policy, "Apologies", &content.apologies);
        document.paragraph(content.opening.clone().unwrap_or_default());
    }
    let mut count = 0;
    for item in items(shown, restricted) {
        let is_restricted = shown.restricted.contains(&item.case_id);
        count += 1;
        let title = format!("{count}. {} ({})", item.child_name, item.reference);
        document.heading(2, title);
        if is_restricted {
            let mut present = content.present.clone();
            present.retain(|person| person.booking_id == Some(item.booking_id));
            people(&mut document, policy, "Present for this case", &present);
        }
        if is_restricted || !restricted {
            case(&mut document, policy, item);
        }
        if let Some(text) = &item.privileged {
            document.heading(3, "Legally privileged").paragraph(text.clone());
        }
    }
    if count == 0 {
        document.paragraph("No cases.");
    }
    if let Some(closing) = content.closing.as_ref().filter(|_| !restricted) {
        document.heading(2, "Other business").paragraph(closing.clone());
    }
    Ok(document)
}

/// Whether the text is final.
fn standing(shown: &Shown) -> Text {
    let minutes = &shown.minutes;
    let text = match (minutes.status, minutes.approved_on, &minutes.approved_by) {
        (MinutesStatus::Superseded, ..) => "Replaced by a corrected revision".to_owned(),
        (_, Some(on), Some(by)) => format!("Approved by {by} on {}", day_text(on)),
        _ => "Draft, not approved by the chair".to_owned(),
    };
    let revision = minutes.revision;
    Text::bold(&if revision > 1 { format!("{text} (revision {revision})") } else { text })
}

fn people(document: &mut Document, policy: &Policy, title: &str, people: &[MinutesPerson]) {
    let line = |person: &MinutesPerson| {
        let role = label(policy, person.role.as_str());
        match &person.name {
            Some(name) => format!("{name}, {role}").into(),
            None => role.into(),
        }
    };
    if !people.is_empty() {
        document.heading(2, title).list(people.iter().map(line).collect());
    }
}

fn case(document: &mut Document, policy: &Policy, item: &MinutesItem) {
    document.paragraph(format!("Request: {}", label(policy, item.request_type.as_str())));
    if !item.interests.is_empty() {
        document.heading(3, "Interests");
        document.list(item.interests.iter().map(|line| line.as_str().into()).collect());
    }
    if let Some(text) = &item.discussion {
        document.heading(3, "Discussion").paragraph(text.clone());
    }
    match (&item.decision, &item.postponed) {
        (Some(made), _) => decision(document, policy, made),
        (None, Some(reason)) => {
            document.heading(3, "Postponed").paragraph(reason.clone());
        }
        (None, None) => {
            document.paragraph("No decision is recorded.");
        }
    }
}

fn decision(document: &mut Document, policy: &Policy, made: &MinutesDecision) {
    let title = match made.kind {
        DecisionKind::Recommendation => "Recommendation",
        _ => "Decision",
    };
    document
        .heading(3, title)
        .paragraph(Text::bold(&label(policy, made.outcome.as_str())))
        .paragraph(made.rationale.clone());
    for note in &made.on_behalf {
        document.paragraph(note.sentence(policy));
    }
    if let Some(timescale) = &made.timescale {
        document.paragraph(format!("Timescale: {timescale}"));
    }
    if !made.conditions.is_empty() {
        document.heading(3, "Conditions");
        document.list(made.conditions.iter().map(|line| line.as_str().into()).collect());
    }
    let views = made.member_views.iter().map(|view| {
        let role = label(policy, view.role.as_str());
        let dissents = if view.dissents { " (dissents)" } else { "" };
        format!("{role}{dissents}: {}", view.view.as_deref().unwrap_or("no further comment")).into()
    });
    let views: Vec<Text> = views.collect();
    if !views.is_empty() {
        document.heading(3, "Views of the members").list(views);
    }
    let rows = made.actions.iter().map(|action| {
        let what = label(policy, action.action.as_str());
        let what = match &action.description {
            Some(text) => format!("{what}\n{text}"),
            None => what,
        };
        let who = action.responsible_role.as_ref().map(|role| label(policy, role.as_str()));
        let due = action.due_on.map(|day| day.format("%-d %B %Y").to_string());
        vec![what.into(), who.unwrap_or_default().into(), due.unwrap_or_default().into()]
    });
    let rows: Vec<Vec<Text>> = rows.collect();
    if !rows.is_empty() {
        document.heading(3, "Actions").table(&["Action", "Responsible", "Due"], rows);
    }
}

/// The items in the main part of minutes, or in the restricted one.
pub(super) fn items(shown: &Shown, restricted: bool) -> impl Iterator<Item = &MinutesItem> {
    shown.minutes.content.items.iter().filter(move |item| {
        shown.restricted.contains(&item.case_id) == restricted
            || (restricted && item.privileged.is_some())
    })
}
