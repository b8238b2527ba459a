//! Minutes as a page to print and to send.

use permanence_core::contract::code::OTHER_ACTION;
use permanence_core::rulebook::Policy;
use permanence_pages::{Document, Text};
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};

use super::facts;
use super::presence::{Seat, joint_interests};
use super::record::{MinutesDecision, MinutesItem, MinutesPerson, MinutesStatus};
use super::service::VisibleMinutes;
use crate::attendance::record::Capacity;
use crate::bookings::carers;
use crate::decisions::record::DecisionKind;
use crate::posts::record::on_behalf_sentence;
use crate::sittings::page::{INCOMPLETE, date_text, day_text, in_words, opened};
use crate::sittings::record::Sitting;
use crate::wording::{Wording, carers_line, to_ratify};

/// The main part of minutes, or the part with restricted cases and privileged text.
pub(crate) fn minutes(
    context: &CouncilContext,
    sitting: &Sitting,
    shown: &VisibleMinutes,
    is_complete: bool,
    restricted: bool,
    is_extract: bool,
) -> Result<Document, ServiceError> {
    let policy = context.policy(sitting.held_on)?;
    let kind = if restricted { "Restricted minutes" } else { "Minutes" };
    let mut document = opened(context, policy, sitting, kind);
    document.paragraph(standing(shown, is_extract));
    if is_extract && shown.minutes.status == MinutesStatus::Superseded {
        document.paragraph("The minutes of this sitting have a later revision, which need not have changed this part.");
    }
    if !is_complete && !is_extract {
        document.paragraph(INCOMPLETE);
    }
    if let Some(note) = &shown.minutes.details.on_behalf {
        document.paragraph(on_behalf_sentence(policy, note, None));
    }
    let content = &shown.minutes.content;
    if content.is_approved_by_successor {
        document.paragraph(
            "The panel's present chair approved these minutes in place of the chair of this sitting.",
        );
    }
    if let Some(item) = content.items.first().filter(|_| is_extract) {
        document.paragraph(format!("Extract for {} ({})", item.child_name, item.reference));
    }
    // One chair for all items is named at the top; otherwise each item names its own.
    let first = items(shown, restricted).next().and_then(|item| item.chair.as_ref());
    let has_one_chair = !restricted && items(shown, false).all(|item| item.chair.as_ref() == first);
    if !restricted {
        let planned = || content.chair.as_ref().map(|role| label(policy, role.as_str()));
        // An item with a number and no chair is one at which the planned chair was away.
        let is_planned = items(shown, false).all(|item| item.number.is_none());
        let chair =
            first.map(|chair| named(policy, chair)).or_else(|| planned().filter(|_| is_planned));
        if let Some(chair) = chair.filter(|_| has_one_chair) {
            document.paragraph(format!("Chair: {chair}"));
        }
        let seats = content.seats(&items(shown, false).cloned().collect::<Vec<_>>());
        let line = |Seat { person, note }: Seat| {
            let note = note.map(|it| format!(" ({it})")).unwrap_or_default();
            Text::from(format!("{}{note}", named(policy, &person)))
        };
        if !seats.is_empty() {
            document.heading(2, "Present").list(seats.into_iter().map(line).collect());
        }
        people(&mut document, policy, "Apologies", &content.apologies);
        if let Some(opening) = &content.opening {
            document.heading(2, "Opening").paragraph(opening.clone());
        }
    }
    let all: Vec<&MinutesItem> = items(shown, restricted).collect();
    let is_restricted = |item: &MinutesItem| shown.restricted.contains(&item.case_id);
    // Someone who came for a restricted child is not named under an open sibling.
    let mut open = content.clone();
    open.retain_present(|id, _| {
        !content.items.iter().any(|it| it.booking_id == id && is_restricted(it))
    });
    let is_one_item = |item: &&MinutesItem, next: &&MinutesItem| {
        item.is_heard_with(next)
            && !restricted
            && (&item.request_type, &item.about) == (&next.request_type, &next.about)
    };
    let mut number = 0;
    for together in all.chunk_by(is_one_item) {
        let Some(first) = together.first() else { continue };
        number = first.number.unwrap_or(number + 1);
        let child = |item: &&MinutesItem| format!("{} ({})", item.child_name, item.reference);
        let children: Vec<String> = together.iter().map(child).collect();
        document.heading(2, format!("{number}. {}", children.join(" and ")));
        if is_restricted(first) {
            let mut present = content.present_for(std::slice::from_ref(first));
            present.retain(|person| person.booking_id.is_some());
            people(&mut document, policy, "Present for this case", &present);
        }
        if is_restricted(first) || !restricted {
            let cases: Vec<MinutesItem> = together.iter().copied().cloned().collect();
            let visitors = if restricted { Vec::new() } else { open.visitors(&cases) };
            heard(&mut document, policy, together, !has_one_chair, &visitors);
        }
        for text in together.iter().filter_map(|item| item.privileged.clone()) {
            document.heading(3, "Legally privileged").paragraph(text);
        }
    }
    if all.is_empty() {
        document.paragraph("No cases.");
    }
    if let Some(closing) = content.closing.as_ref().filter(|_| !restricted) {
        document.heading(2, "Other business").paragraph(closing.clone());
    }
    Ok(document)
}

/// The line that says whether the minutes are a draft, approved or replaced.
/// An extract keeps its approval, because a later revision need not change that child's part.
fn standing(shown: &VisibleMinutes, is_extract: bool) -> Text {
    let minutes = &shown.minutes;
    let is_for_chair = minutes.details.on_behalf.as_ref().is_some_and(|note| !note.permitted);
    let text = match (minutes.status, minutes.approved_on, &minutes.approved_by) {
        (MinutesStatus::Superseded, ..) if !is_extract => {
            "Replaced by a corrected revision".to_owned()
        }
        (_, Some(on), Some(_)) if is_for_chair => {
            format!("Approved on behalf of the chair on {}", day_text(on))
        }
        (_, Some(on), Some(by)) => {
            // If the approver has no record, this is their user id, which is not printed. An id has no spaces.
            let by = if by.contains(' ') { by } else { "the chair" };
            format!("Approved by {by} on {}", day_text(on))
        }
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
        // A person who was entered for each of two siblings has one line.
        let is_repeated = |(place, one): &(usize, &MinutesPerson)| {
            let is_same = |it: &MinutesPerson| named(policy, it) == named(policy, one);
            one.name.is_some() && people.iter().take(*place).any(is_same)
        };
        let once = people.iter().enumerate().filter(|it| !is_repeated(it));
        let lines = once.map(|(_, person)| Text::from(named(policy, person)));
        document.heading(2, title).list(lines.collect());
    }
}

/// An item, with the discussion once and a decision for each child.
fn heard(
    document: &mut Document,
    policy: &Policy,
    together: &[&MinutesItem],
    names_chair: bool,
    visitors: &[MinutesPerson],
) {
    let Some(first) = together.first() else { return };
    let mut lines = vec![format!("Request: {}", label(policy, first.request_type.as_str()))];
    lines.extend(first.about.as_ref().map(|it| format!("About: {}", label(policy, it.as_str()))));
    lines.extend(first.starts_at.map(|time| format!("Time: {}", time.format("%H:%M"))));
    let chair = first.chair.as_ref().filter(|_| names_chair);
    lines.extend(chair.map(|chair| format!("Chair: {}", named(policy, chair))));
    // Guests are not labelled as observers, because they may have spoken.
    let visitor = |it: &MinutesPerson| {
        let capacity = it.capacity.filter(|it| *it != Capacity::Observer);
        named(policy, &MinutesPerson { capacity, ..it.clone() })
    };
    let visitors: Vec<String> = visitors.iter().map(visitor).collect();
    lines.extend((!visitors.is_empty()).then(|| format!("Also present: {}", visitors.join("; "))));
    document.paragraph(lines.join("\n"));
    if together.iter().any(|it| it.lacks_quorum) {
        document.paragraph(Text::bold("The panel had no quorum for this item."));
    }
    let interests: Vec<Text> = joint_interests(together).into_iter().map(Text::from).collect();
    if !interests.is_empty() {
        document.heading(3, "Interests").list(interests);
    }
    let whose = |item: &MinutesItem| match together.len() {
        1 => String::new(),
        _ => format!(": {}", item.child_name),
    };
    let is_shared = together.iter().all(|item| item.discussion == first.discussion);
    for item in together.iter().take(if is_shared { 1 } else { together.len() }) {
        if let Some(text) = &item.discussion {
            let whose = if is_shared { String::new() } else { whose(item) };
            document.heading(3, format!("Discussion{whose}")).paragraph(text.clone());
        }
    }
    for item in together {
        for form in &item.forms {
            let rows = form.answers(policy).into_iter().map(|it| vec![it.0.into(), it.1.into()]);
            document.heading(3, format!("{}{}", form.title(policy), whose(item)));
            document.table(&["Question", "Answer"], rows.collect());
        }
        if let Some(urgent) = &item.urgent_decision {
            document.heading(3, format!("Decision outside panel{}", whose(item)));
            document.paragraph(to_ratify(policy, &urgent.brief, urgent.reason.as_deref()));
        }
        if let Some(later) = &item.later_decision {
            let summary = Wording::new(later, policy.dictionary().vocabulary()).summary;
            document.paragraph(Text::bold(&format!("Note added later. {summary}")));
        }
        for made in item.recommendation.iter().chain(&item.decision) {
            decision(document, policy, made, &whose(item));
        }
        if let Some(reason) = &item.postponed {
            document.heading(3, format!("Postponed{}", whose(item)));
            document.paragraph(format!("Reason: {}", label(policy, reason)));
        } else if item.decision.is_none() {
            document.paragraph(format!("No decision is recorded{}.", whose(item)));
        }
    }
}

fn decision(document: &mut Document, policy: &Policy, made: &MinutesDecision, whose: &str) {
    let title =
        if made.kind == DecisionKind::Recommendation { "Recommendation" } else { "Decision" };
    document.heading(3, format!("{title}{whose}"));
    let what = title.to_lowercase();
    let note = match (made.withdrawn_on.map(date_text), made.corrected_on.map(date_text)) {
        (Some(on), _) => Some(format!("this {what} was withdrawn on {on}.")),
        (None, Some(on)) => {
            Some(format!("this {what} was corrected on {on}. Its outcome is the same."))
        }
        (None, None) => None,
    };
    if let Some(note) = note {
        document.paragraph(Text::bold(&format!("Note added later: {note}")));
    }
    document
        .paragraph(Text::bold(&label(policy, made.outcome.as_str())))
        .paragraph(format!("Reasons: {}", made.rationale));
    let mut lines = Vec::from_iter(carers_line(&carers::names(&made.carers)));
    lines.extend(made.brief().map(|it| Wording::new(&it, policy.dictionary().vocabulary()).made));
    for note in &made.on_behalf {
        let holder = made.decided_by.as_ref().filter(|it| it.role == note.post);
        lines.push(on_behalf_sentence(policy, note, holder.and_then(|it| it.name.as_deref())));
    }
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
    let columns: &[&str] = match made.actions.iter().any(|it| it.due_on.is_some()) {
        true => &["Action", "Responsible", "Due"],
        false => &["Action", "Responsible"],
    };
    let rows = made.actions.iter().map(|action| {
        let what = label(policy, action.action.as_str());
        let what = match &action.description {
            Some(text) if action.action == *OTHER_ACTION => text.clone(),
            Some(text) => format!("{what}\n{text}"),
            None => what,
        };
        let who = action.responsible_role.as_ref().map(|role| label(policy, role.as_str()));
        let who = who.as_deref().unwrap_or("Not named").into();
        let due = action.due_on.map(date_text).unwrap_or_default().into();
        [what.into(), who, due].into_iter().take(columns.len()).collect()
    });
    let rows: Vec<Vec<Text>> = rows.collect();
    if !rows.is_empty() {
        document.heading(3, "Actions").table(columns, rows);
    }
}

/// The items in the main part of minutes, or in the restricted one.
pub(super) fn items(
    shown: &VisibleMinutes,
    restricted: bool,
) -> impl Iterator<Item = &MinutesItem> {
    shown.minutes.content.items.iter().filter(move |item| {
        shown.restricted.contains(&item.case_id) == restricted
            || (restricted && item.privileged.is_some())
    })
}
