//! Parses the body of a sync leniently, so that one child's bad data does not fail the request.
//! An invalid value is left out and reported. If an event or a child cannot do without that value, it is left out too.

use chrono::Datelike as _;
use permanence_cases::care_events::history::EPISODE;
use permanence_cases::care_events::kinds::{CareEventKind, faults};
use permanence_cases::care_events::remarks::{self, Cause};
use permanence_cases::care_events::service::NewCareEvent;
use permanence_cases::care_events::views_details::members;
use permanence_core::identifier::{self, owned_id};
use permanence_core::vocabulary::Vocabulary;
use permanence_http::problem::{FieldError, Problem};
use permanence_http::{PartReader, Partial, Reply};
use permanence_returns::report::Action;
use permanence_service::Fault;
use permanence_service::case_people;
use serde::de::DeserializeOwned;
use serde_json::Value;
use utoipa::ToSchema;
use validator::Validate;

use super::cells;
use super::record::{ALL, DETAILS, ENDED, SentChild, SyncIssue};
use super::routes::{CareEventSync, CaseSync, CasesSync};

const MAX_CHILDREN: usize = 500;
const MAX_EVENTS: usize = 2000;
const MAX_ID: usize = 200;
const REQUIRED: &str = "This field is required.";
/// A day before this year is a typing error.
const FIRST_YEAR: i32 = 1950;

/// Parses a request into its options and its children.
pub(super) fn read(
    body: Partial<CasesSync>,
    vocabulary: &Vocabulary,
) -> Reply<(CasesSync, Vec<SentChild>)> {
    let mut body = match body {
        Partial::Invalid(body) => body,
        Partial::Valid(mut body) => {
            let children = body.cases.drain(..).map(|case| child_of(case, Vec::new(), vocabulary));
            let children = children.collect::<Reply<_>>()?;
            return Ok((body, children));
        }
    };
    let cases = take_list(&mut body, "cases", MAX_CHILDREN);
    let [of_request, of_case, of_event] = <[PartReader; 3]>::default();
    let (options, mut children) = (of_request.read(&body)?, Vec::new());
    for (index, mut case) in cases.into_iter().enumerate() {
        cells::read_fields(&mut case);
        let (mut unread, has_reference) = fill_placeholders(&mut case);
        let (place, events) =
            (format!("/cases/{index}"), take_list(&mut case, "careEvents", MAX_EVENTS));
        let id = id_of(&case).unwrap_or_else(|| place.clone());
        let reference = case.get("reference").and_then(Value::as_str).map(str::to_owned);
        let (case, errors) = without_errors::<CaseSync>(&of_case, case, &place)?;
        let issues = errors.iter().map(|it| SyncIssue::refusal(&it.code, member(it), &it.message));
        let Some(mut case) = case else {
            children.push(SentChild {
                sent_id: id,
                unusable_reference: reference,
                refusals: issues.collect(),
                ..SentChild::default()
            });
            continue;
        };
        unread.extend(issues.map(|it| it.with(Action::ValueNotUsed)));
        let mut lacks_open_episode = false;
        for (index, mut event) in events.into_iter().enumerate() {
            cells::read_fields(&mut event);
            let is_open = event.get(ENDED).is_none_or(Value::is_null);
            let (id, kind) =
                (id_of(&event).map(owned_id), event.get("kind").and_then(Value::as_str));
            let kind = kind.and_then(CareEventKind::parse).map_or("careEvents", |it| it.as_str());
            let (event, errors) =
                without_errors(&of_event, event, &format!("{place}/careEvents/{index}"))?;
            unread.extend(
                errors.iter().map(|it| of_member(kind, id.as_deref(), it, event.is_some())),
            );
            lacks_open_episode |= kind == EPISODE && is_open && event.is_none();
            case.care_events.extend::<Option<CareEventSync>>(event);
        }
        let mut child = child_of(case, unread, vocabulary)?;
        child.lacks_open_episode |= lacks_open_episode;
        if !has_reference {
            child.reference.clear();
        }
        children.push(child);
    }
    Ok((options, children))
}

/// Fills in placeholders for a missing reference or list of events, so that the rest of the child passes validation.
/// Returns the issues for these, and whether the child had a reference.
fn fill_placeholders(case: &mut Value) -> (Vec<SyncIssue>, bool) {
    let Value::Object(members) = case else { return (Vec::new(), false) };
    let has_reference = members.get("reference").is_some_and(|it| !it.is_null());
    let mut issues = Vec::new();
    if !has_reference {
        members.insert("reference".to_owned(), "-".into());
        issues.push(missing("reference", REQUIRED));
    }
    if !members.get("careEvents").is_some_and(Value::is_array) {
        members.insert("careEvents".to_owned(), Value::Array(Vec::new()));
        issues.push(missing(&format!("careEvents.{ALL}"), "The list of care events is required."));
    }
    (issues, has_reference)
}

fn missing(member: &str, message: &str) -> SyncIssue {
    SyncIssue::refusal("missing_member", member, message).with(Action::ValueNotUsed)
}

/// Takes the entries out of the list `name`. A list with over `most` entries stays, so that validation reports it.
fn take_list(holder: &mut Value, name: &str, most: usize) -> Vec<Value> {
    let list = holder.get_mut(name).and_then(Value::as_array_mut);
    list.filter(|it| it.len() <= most).map(std::mem::take).unwrap_or_default()
}

fn id_of(part: &Value) -> Option<String> {
    let id = part.get("id")?.as_str().filter(|it| (1..=MAX_ID).contains(&it.len()));
    id.filter(|it| !it.contains('\0')).map(str::to_owned)
}

/// Parses a child or an event, dropping invalid fields until it passes.
/// Returns `None` if a required field is invalid, and the errors in either case.
///
/// # Errors
/// An unknown field fails the whole request. It is probably misspelt, and ignoring it would clear the field that was meant.
fn without_errors<T: DeserializeOwned + Validate + ToSchema>(
    reader: &PartReader,
    mut part: Value,
    place: &str,
) -> Reply<(Option<T>, Vec<FieldError>)> {
    let mut found: Vec<FieldError> = Vec::new();
    loop {
        let errors = match reader.read(&part) {
            Ok(read) => return Ok((Some(read), found)),
            Err(problem) => problem.errors,
        };
        let before = part.clone();
        for error in errors {
            if error.code == "unknown_member" {
                let pointer = format!("{place}{}", error.pointer);
                return Err(Problem::invalid(vec![FieldError { pointer, ..error }]));
            }
            let holder = if error.pointer.starts_with("/details/") { "/details" } else { "" };
            if let Some(Value::Object(members)) = part.pointer_mut(holder) {
                members.shift_remove(member(&error));
            }
            if found.iter().all(|it| member(it) != member(&error)) {
                found.push(error);
            }
        }
        if part == before {
            return Ok((None, found));
        }
    }
}

/// The name of the field that an error is about, in a case, an event or its details.
fn member(error: &FieldError) -> &str {
    let within = error.pointer.strip_prefix("/details/").or(error.pointer.strip_prefix('/'));
    within.and_then(|it| it.split('/').next()).unwrap_or("id")
}

fn of_member(kind: &str, id: Option<&str>, error: &FieldError, is_used: bool) -> SyncIssue {
    let action = if is_used { Action::ValueNotUsed } else { Action::RowNotUsed };
    let member = format!("{kind}.{}", member(error));
    SyncIssue::refusal(&error.code, &member, &error.message).with(action).about(id)
}

fn child_of(
    case: CaseSync,
    mut unread: Vec<SyncIssue>,
    vocabulary: &Vocabulary,
) -> Reply<SentChild> {
    let (mut events, mut lacks_open_episode) = (Vec::<(String, NewCareEvent)>::new(), false);
    let mut warnings = Vec::new();
    for CareEventSync { id, kind, started_on: sent_start, ended_on, details } in case.care_events {
        let id = owned_id(id);
        let started_on = sent_start.filter(|day| day.year() >= FIRST_YEAR);
        let (mut details, remarks) = members(kind, &details.unwrap_or_default(), vocabulary)?;
        for remark in remarks.iter().filter(|it| it.cause == Cause::NotUnderstood) {
            details.shift_remove(remark.member);
        }
        warnings.extend(remarks.into_iter().map(|it| SyncIssue::of_remark(kind, &id, it)));
        kind.drop_unset(&mut details);
        let ended_on = ended_on.and_then(cells::day);
        let mut new = NewCareEvent { kind, started_on, ended_on, details, source: None };
        let mut is_used = true;
        let whole = Some(format!("{}.{DETAILS}", kind.as_str()));
        let has_no_details =
            unread.iter().any(|it| it.member == whole && it.event.as_ref() == Some(&id));
        let mut faults = faults(kind, started_on, ended_on, &new.details);
        if kind == CareEventKind::Episode && ended_on.is_none() && new.details.contains_key("end") {
            faults.push(Fault::new(
                "/endedOn",
                "required",
                "An episode with `end` needs its last day.",
            ));
        }
        for fault in faults {
            let error = FieldError::body(fault.pointer, fault.code, fault.message);
            // An episode without its codes still shows that the child is in care.
            is_used &= error.code != "required"
                || (kind == CareEventKind::Episode && started_on.is_some());
            new.details.shift_remove(member(&error));
            new.ended_on = new.ended_on.filter(|_| error.pointer != "/endedOn");
            let issue = of_member(kind.as_str(), Some(&id), &error, is_used);
            match unread
                .iter_mut()
                .find(|it| (&it.member, &it.event) == (&issue.member, &issue.event))
            {
                Some(cause) => cause.action = issue.action,
                // The error about the details as a whole already explains this one.
                None if has_no_details => {}
                None => unread.push(issue),
            }
        }
        if is_used && started_on.is_none() && sent_start.and_then(cells::day).is_some() {
            let (member, message) = (
                format!("{}.startedOn", kind.as_str()),
                "The day is before 1950, so it was not stored.",
            );
            let issue = SyncIssue::warning("date_invalid", &member, message);
            warnings.push(issue.with(Action::ValueNotUsed).about(Some(&id)));
        }
        lacks_open_episode |= kind == CareEventKind::Episode && ended_on.is_none() && !is_used;
        match events.iter().find(|(other, it)| *other == id && it.kind == kind) {
            Some((_, first)) if *first != new => {
                let error = FieldError::body(
                    "/id",
                    "id_repeated",
                    "An earlier event of this kind has this id.",
                );
                unread.push(of_member(kind.as_str(), Some(&id), &error, false));
            }
            None if is_used => events.push((id, new)),
            _ => {}
        }
    }
    warnings.extend(without_effect(&events));
    let reference = identifier::bare(&case.reference);
    unread.extend(reference.is_empty().then(|| missing("reference", REQUIRED)));
    let people = [
        case.team_manager,
        case.reviewing_officer,
        case.lawyer,
        case.family_finder,
        case.supervising_social_worker,
        case.carers,
    ];
    let named = |((member, _), text): ((&'static str, &str), Option<String>)| {
        Some((member, case_people::tidy(&text.filter(|it| cells::id(it).is_some())?)?))
    };
    Ok(SentChild {
        people: case_people::COLUMNS.into_iter().zip(people).filter_map(named).collect(),
        sent_id: case.id,
        former_ids: case.former_ids.unwrap_or_default(),
        reference: identifier::reference(reference).to_owned(),
        given_name: case.given_name.as_deref().and_then(cells::name),
        family_name: case.family_name.as_deref().and_then(cells::name),
        date_of_birth: case.date_of_birth.and_then(cells::day),
        restricted: case.restricted,
        sex: case.sex.as_deref().and_then(cells::sex),
        social_worker: case.social_worker.as_deref().and_then(cells::id),
        team: case.team.as_deref().and_then(cells::id),
        service: case.service.as_deref().and_then(cells::id),
        events,
        unread,
        warnings,
        lacks_open_episode,
        ..SentChild::default()
    })
}

/// The warnings about values that are stored and change nothing.
fn without_effect(events: &[(String, NewCareEvent)]) -> impl Iterator<Item = SyncIssue> {
    let ends =
        events.iter().filter_map(|(_, it)| remarks::adopted_on(it.ended_on, it.details.get("end")));
    let adopted_on = ends.max();
    events.iter().filter_map(move |(id, it)| {
        let remark =
            remarks::without_effect(it.kind, it.started_on, it.ended_on, &it.details, adopted_on)?;
        Some(SyncIssue::of_remark(it.kind, id, remark))
    })
}
