//! The agenda of a sitting as a page to print.

use chrono::NaiveTime;
use permanence_core::Code;
use permanence_core::rulebook::Policy;
use permanence_pages::{Document, Text};
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};

use super::carers_left::warning;
use super::lists::AgendaItem;
use super::unknown_papers::is_known;
use crate::papers::record::Paper;
use crate::posts::record::on_behalf_sentence;
use crate::sittings::page::{INCOMPLETE, hours_text, opened};
use crate::sittings::record::{Sitting, chair_role};
use crate::wording::{carers_line, to_ratify};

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
        // A post that is only called "Chair" would print as "Chair: Chair".
        if let Some(post) = post.filter(|post| post != "Chair") {
            document.paragraph(format!("Chair: {post}"));
        }
    };
    if entries.is_empty() {
        chair(&mut document, None);
        document.paragraph("No cases are listed.");
    }
    // The items without a time come last.
    let rest_from = entries.iter().filter_map(|it| it.listed.booking.slot_ends_at).max();
    let rest_from = rest_from.or(sitting.starts_at.filter(|_| !sitting.sessions.is_empty()));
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
        let rows = run.iter().map(|item| {
            row(policy, item, rest_from, before.replace(item.number) == Some(item.number))
        });
        document.table(&["Item", "Child", "Request", "Presented by", "Papers"], rows.collect());
    }
    Ok(document)
}

/// The row of a case. Brothers and sisters who are heard together share the number and the time of the first one.
fn row(
    policy: &Policy,
    item: &AgendaItem,
    rest_from: Option<NaiveTime>,
    is_with: bool,
) -> Vec<Text> {
    let booking = &item.listed.booking;
    let time = match is_with {
        true => "together".to_owned(),
        false => hours_text(booking.slot_starts_at, booking.slot_ends_at)
            .or_else(|| rest_from.map(|time| format!("from {}", time.format("%H:%M"))))
            .unwrap_or_default(),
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
    let mut papers: Vec<String> = item
        .received
        .iter()
        .filter(|it| !it.is_approval_among(&item.received))
        .map(paper)
        .collect();
    for (document, note) in &item.unconfirmed {
        let document = label(policy, document.as_str());
        papers.push(format!(
            "Approval not confirmed: {document}. {}",
            on_behalf_sentence(policy, note, None)
        ));
    }
    let mut request = label(policy, booking.request_type.as_str());
    request.extend(booking.about().map(|it| format!("\nAbout: {}", label(policy, it.as_str()))));
    request.extend(carers_line(&item.carers).map(|line| format!("\n{line}")));
    let urgent = item.urgent.as_ref().map(|it| to_ratify(policy, &it.brief, it.reason.as_deref()));
    request.extend(urgent.map(|lines| format!("\n{lines}")));
    request.extend(item.carers_left_on.map(|on| format!("\n{}", warning(on))));
    vec![
        Text::bold(&format!("{}\n{time}", item.number)),
        format!("{}\n{}", item.case.full_name(), item.case.reference).into(),
        request.into(),
        presenters.join("\n").into(),
        if papers.is_empty() { "None yet".into() } else { papers.join("\n").into() },
    ]
}
