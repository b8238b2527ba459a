//! Minutes as a page to print and to send.

use permanence_core::rulebook::Policy;
use permanence_pages::{Document, Text};
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};

use super::facts;
use super::record::{MinutesDecision, MinutesItem, MinutesPerson, MinutesStatus};
use super::service::Shown;
use crate::attendance::record::Capacity;
use crate::decisions::record::DecisionKind;
use crate::sittings::page::{date_text, day_text, in_words, opened};
use crate::sittings::record::Sitting;

/// The main part of minutes, or the part with restricted cases and privileged text.
pub(crate) fn minutes(
    context: &CouncilContext,
    sitting: &Sitting,
    shown: &Shown,
    restricted: bool,
    is_extract: bool,
) -> Result<Document, ServiceError> {
    let policy = context.policy(sitting.held_on)?;
    let kind = if restricted { "Restricted minutes" } else { "Minutes" };
    let mut document = opened(context, policy, sitting, kind);
    document.paragraph(standing(shown));
    if let Some(note) = &shown.minutes.details.on_behalf {
        document.paragraph(note.sentence(policy));
    }
    let content = &shown.minutes.content;
    if let Some(item) = content.items.first().filter(|_| is_extract) {
        document.paragraph(format!("Extract for {} ({})", item.child_name, item.reference));
    }
    // One chair for all items is named at the top; otherwise each item names its own.
    let first = items(shown, restricted).next().and_then(|item| item.chair.as_ref());
    let has_one_chair = !restricted && items(shown, false).all(|item| item.chair.as_ref() == first);
    if !restricted {
        let planned = || content.chair.as_ref().map(|role| label(policy, role.as_str()));
        let chair = first.map(|chair| named(policy, chair)).or_else(planned);
        if let Some(chair) = chair.filter(|_| has_one_chair) {
            document.paragraph(format!("Chair: {chair}"));
        }
        let is_here = |id| items(shown, false).any(|item| item.booking_id == id);
        let mut present = content.present.clone();
        present.retain(|person| person.booking_id.is_none_or(is_here));
        people(&mut document, policy, "Present", &present);
        people(&mut document, policy, "Apologies", &content.apologies);
        if let Some(opening) = &content.opening {
            document.heading(2, "Opening").paragraph(opening.clone());
        }
    }
    let mut count: u32 = 0;
    for item in items(shown, restricted) {
        let is_restricted = shown.restricted.contains(&item.case_id);
        count += 1;
        let number = item.number.unwrap_or(count);
        document.heading(2, format!("{number}. {} ({})", item.child_name, item.reference));
        if is_restricted {
            let mut present = content.present.clone();
            present.retain(|person| person.booking_id == Some(item.booking_id));
            people(&mut document, policy, "Present for this case", &present);
        }
        if is_restricted || !restricted {
            case(&mut document, policy, item, !has_one_chair);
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
    let is_for_chair = minutes.details.on_behalf.as_ref().is_some_and(|note| !note.permitted);
    let text = match (minutes.status, minutes.approved_on, &minutes.approved_by) {
        (MinutesStatus::Superseded, ..) => "Replaced by a corrected revision".to_owned(),
        (_, Some(on), Some(_)) if is_for_chair => {
            format!("Approved on behalf of the chair on {}", day_text(on))
        }
        (_, Some(on), Some(by)) => format!("Approved by {by} on {}", day_text(on)),
        _ => "Draft, not approved by the chair".to_owned(),
    };
    let revision = minutes.revision;
    Text::bold(&if revision > 1 { format!("{text} (revision {revision})") } else { text })
}

fn named(policy: &Policy, person: &MinutesPerson) -> String {
    let role = label(policy, person.role.as_str());
    let capacity = match person.capacity {
        Some(Capacity::Observer) => " (observer)",
        Some(Capacity::Presenter) => " (presenting)",
        Some(Capacity::Substitute) => " (substitute)",
        Some(Capacity::Member) | None => "",
    };
    match &person.name {
        Some(name) => format!("{name}, {role}{capacity}"),
        None => format!("{role}{capacity}"),
    }
}

fn people(document: &mut Document, policy: &Policy, title: &str, people: &[MinutesPerson]) {
    if !people.is_empty() {
        let lines = people.iter().map(|person| Text::from(named(policy, person)));
        document.heading(2, title).list(lines.collect());
    }
}

fn case(document: &mut Document, policy: &Policy, item: &MinutesItem, names_chair: bool) {
    let mut lines = vec![format!("Request: {}", label(policy, item.request_type.as_str()))];
    lines.extend(item.starts_at.map(|time| format!("Time: {}", time.format("%H:%M"))));
    let chair = item.chair.as_ref().filter(|_| names_chair);
    lines.extend(chair.map(|chair| format!("Chair: {}", named(policy, chair))));
    document.paragraph(lines.join("\n"));
    if !item.interests.is_empty() {
        document.heading(3, "Interests");
        document.list(item.interests.iter().map(|line| line.as_str().into()).collect());
    }
    if let Some(text) = &item.discussion {
        document.heading(3, "Discussion").paragraph(text.clone());
    }
    for made in item.recommendation.iter().chain(&item.decision) {
        decision(document, policy, made);
    }
    if let Some(reason) = &item.postponed {
        document.heading(3, "Postponed").paragraph(format!("Reason: {}", label(policy, reason)));
    } else if item.decision.is_none() {
        document.paragraph("No decision is recorded.");
    }
}

fn decision(document: &mut Document, policy: &Policy, made: &MinutesDecision) {
    let (title, verb) = match made.kind {
        DecisionKind::Recommendation => ("Recommendation", "Recommended"),
        _ => ("Decision", "Decided"),
    };
    document.heading(3, title);
    if let Some(on) = made.withdrawn_on {
        let (what, on) = (title.to_lowercase(), date_text(on));
        let note = format!("Note added later: this {what} was withdrawn on {on}.");
        document.paragraph(Text::bold(&note));
    }
    document
        .paragraph(Text::bold(&label(policy, made.outcome.as_str())))
        .paragraph(format!("Reasons: {}", made.rationale));
    let mut lines: Vec<String> = Vec::new();
    if let (Some(who), Some(on)) = (&made.decided_by, made.decided_on) {
        let who = if who.role == *"panel" { "the panel".to_owned() } else { named(policy, who) };
        lines.push(format!("{verb} on {} by {who}", date_text(on)));
    }
    lines.extend(made.on_behalf.iter().map(|note| note.sentence(policy)));
    if let Some(timescale) = &made.timescale {
        lines.push(format!("Timescale: {}", in_words(timescale).as_ref().unwrap_or(timescale)));
    }
    lines.extend(made.review_on.map(|on| format!("To be reviewed on {}", date_text(on))));
    document.paragraph(lines.join("\n"));
    document.table(&["Also recorded", "Details"], facts::rows(policy, &made.facts));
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
        let due = action.due_on.map_or_else(|| "No date set".to_owned(), date_text);
        vec![what.into(), who.as_deref().unwrap_or("Not named").into(), due.into()]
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
