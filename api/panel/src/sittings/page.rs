//! The agenda of a sitting as a page to print.

use chrono::{DateTime, NaiveDate, NaiveTime};
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::calendar::london;
use permanence_core::rulebook::Policy;
use permanence_pages::{Document, Text};
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};

use super::chair::chair_role;
use super::record::Sitting;
use crate::bookings::lists::AgendaItem;
use crate::papers::record::Paper;
use crate::papers::unknown::is_known;

pub(crate) const INCOMPLETE: &str =
    "This copy is incomplete: it leaves out cases that are hidden from its reader.";

/// A date as people write it, such as `Wednesday 25 March 2026`.
#[must_use]
pub fn day_text(day: NaiveDate) -> String {
    day.format("%A %-d %B %Y").to_string()
}

/// A date without its weekday, such as `25 March 2026`.
pub fn date_text(day: NaiveDate) -> String {
    day.format("%-d %B %Y").to_string()
}

/// A text that is only a date or a moment, in words; `None` for any other text.
pub(crate) fn in_words(text: &str) -> Option<String> {
    if let Ok(moment) = DateTime::parse_from_rfc3339(text) {
        return Some(london::local(moment.to_utc()).format("%-d %B %Y, %H:%M").to_string());
    }
    text.trim().parse().ok().map(date_text)
}

/// Times as people write them, such as `13:30 to 14:00`.
#[must_use]
pub fn hours_text(from: Option<NaiveTime>, to: Option<NaiveTime>) -> Option<String> {
    let time = |time: NaiveTime| time.format("%H:%M").to_string();
    match (from, to) {
        (Some(from), Some(to)) => Some(format!("{} to {}", time(from), time(to))),
        (Some(from), None) => Some(format!("from {}", time(from))),
        (None, Some(to)) => Some(format!("until {}", time(to))),
        (None, None) => None,
    }
}

/// Begins a document about a sitting: its heading, and where and when it takes place.
pub fn opened(
    context: &CouncilContext,
    policy: &Policy,
    sitting: &Sitting,
    kind: &str,
) -> Document {
    let panel = label(policy, sitting.panel.as_str());
    let day = day_text(sitting.held_on);
    let mut document = Document {
        title: format!("{kind}: {panel}, {day}"),
        footer: format!("Confidential. {}, {panel}, {day}", context.council.policy().council.name),
        blocks: Vec::new(),
    };
    let hours = hours_text(sitting.starts_at, sitting.ends_at);
    let when = [Some(day), hours, sitting.location.clone()];
    document
        .heading(1, format!("{panel}: {}", kind.to_lowercase()))
        .paragraph(when.into_iter().flatten().join(", "));
    document
}

pub fn agenda(
    context: &CouncilContext,
    sitting: &Sitting,
    entries: &[AgendaItem],
    is_complete: bool,
) -> Result<Document, ServiceError> {
    let policy = context.policy(sitting.held_on)?;
    let mut document = opened(context, policy, sitting, "Agenda");
    if !is_complete {
        document.paragraph(INCOMPLETE);
    }
    let chair = |document: &mut Document, session: Option<&Code>| {
        let post = chair_role(sitting, session).map(|chair| label(policy, chair.as_str()));
        // "Chair: Chair" says nothing.
        if let Some(post) = post.filter(|post| post != "Chair") {
            document.paragraph(format!("Chair: {post}"));
        }
    };
    if entries.is_empty() {
        chair(&mut document, None);
        document.paragraph("No cases are listed.");
    }
    // A session whose times alternate with those of another has its heading more than once.
    for run in
        entries.chunk_by(|one, next| one.listed.booking.session == next.listed.booking.session)
    {
        let session = run.first().and_then(|item| item.listed.booking.session.as_ref());
        if let Some(code) = session {
            document.heading(2, label(policy, code.as_str()));
        }
        chair(&mut document, session);
        let mut before: Option<u32> = None;
        let rows = run
            .iter()
            .map(|item| row(policy, item, before.replace(item.number) == Some(item.number)));
        document.table(&["Item", "Child", "Request", "Presented by", "Papers"], rows.collect());
    }
    Ok(document)
}

/// The row of a case. Brothers and sisters who are heard together share the number and the time of the first one.
fn row(policy: &Policy, item: &AgendaItem, is_with: bool) -> Vec<Text> {
    let booking = &item.listed.booking;
    let time = match is_with {
        true => "together".to_owned(),
        false => hours_text(booking.slot_starts_at, booking.slot_ends_at).unwrap_or_default(),
    };
    let presenters: Vec<String> = match item.presenters.as_slice() {
        [] => {
            let name = item.social_worker_name.clone();
            vec![name.unwrap_or_else(|| label(policy, "social_worker"))]
        }
        presenters => presenters
            .iter()
            .map(|(role, name)| match name {
                Some(name) => format!("{name} ({})", label(policy, role.as_str())),
                None => label(policy, role.as_str()),
            })
            .collect(),
    };
    let paper = |paper: &Paper| {
        let unknown = (!is_known(policy, &paper.document)).then(|| "unknown type".to_owned());
        let shared = (paper.case_id != booking.case_id).then(|| "shared".to_owned());
        let notes: Vec<String> =
            unknown.into_iter().chain(shared).chain(paper.reference()).collect();
        let name = label(policy, paper.document.as_str());
        if notes.is_empty() { name } else { format!("{name} ({})", notes.join(", ")) }
    };
    let mut papers: Vec<String> = item.received.iter().map(paper).collect();
    for (document, note) in &item.unconfirmed {
        let document = label(policy, document.as_str());
        papers.push(format!("Approval not confirmed: {document}. {}", note.sentence(policy)));
    }
    vec![
        Text::bold(&format!("{}\n{time}", item.number)),
        format!("{}\n{}", item.case.full_name(), item.case.reference).into(),
        label(policy, booking.request_type.as_str()).into(),
        presenters.join("\n").into(),
        if papers.is_empty() { "None yet".into() } else { papers.join("\n").into() },
    ]
}
