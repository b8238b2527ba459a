//! Drafting minutes from the records of a sitting: attendance, decisions and actions.

use std::collections::HashMap;

use permanence_cases::record::Case;
use permanence_cases::store::case_list_by_ids;
use permanence_core::contract::code::task::{CHECK_SENT_LETTER, OBTAIN_DECISION};
use permanence_core::contract::code::{PANEL, PANEL_CHAIR};
use permanence_core::rulebook::Policy;
use permanence_core::{Code, CouncilCode};
use permanence_service::records::UrgentDecision;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{AttendanceId, BookingId, CaseId, DecisionId, SittingId};
use permanence_store::{Conn, StoreError};

use super::facts;
use super::presence::interests;
use super::record::{
    Minutes, MinutesAction, MinutesContent, MinutesDecision, MinutesForm, MinutesItem,
    MinutesPerson, MinutesStatus, MinutesUrgentDecision,
};
use crate::attendance::quorum::without_quorum;
use crate::attendance::record::Attendance;
use crate::attendance::store::attendance_list_of_sitting;
use crate::attendance::typed_names::apology_name;
use crate::bookings::item_forms::filled_in;
use crate::bookings::lists::decisions_of;
use crate::bookings::record::about_in;
use crate::bookings::record::{Booking, BookingStatus, is_deferred_by_closure, recommendation_of};
use crate::bookings::store::booking_list_of_sitting;
use crate::decisions::record::{Decision, DecisionKind, on_behalf_of};
use crate::decisions::store::decision_get;
use crate::decisions::store_standing::urgent_decisions;
use crate::due_work::{DueWorkFor, Extent, catch_up};
use crate::forms::record::FormSubmission;
use crate::people::names::{Names, attendee_names};
use crate::posts::chair::chair_of;
use crate::sittings::order::numbers;
use crate::sittings::record::{Sitting, chair_role};
use crate::sittings::service::get as sitting;
use crate::tasks::record::{FollowUpKind, Task, TaskState};
use crate::tasks::store::task_list_of_decision;

/// A decision or recommendation with its tasks.
type DecisionAndTasks = (Decision, Vec<Task>);

/// An item with what the panel decided and recommended on it.
struct HeardItem {
    number: u32,
    /// The bookings that are heard together.
    item: Vec<BookingId>,
    booking: Booking,
    decision: Option<DecisionAndTasks>,
    recommendation: Option<DecisionAndTasks>,
    urgent: Option<UrgentDecision>,
    forms: Vec<FormSubmission>,
}

/// The sitting with those who attended, and their names.
struct AttendanceRecords {
    sitting: Sitting,
    attendance: Vec<Attendance>,
    names: HashMap<AttendanceId, String>,
    /// The items that too few members heard.
    without_quorum: Vec<BookingId>,
}

/// Updates a draft with the current attendance, decisions and actions. Approved minutes are returned unchanged.
///
/// An item that has moved to another sitting stays in the draft if it was postponed here, or has typed text.
pub(super) async fn up_to_date(
    context: &CouncilContext,
    mut minutes: Minutes,
) -> Result<Minutes, ServiceError> {
    if minutes.status != MinutesStatus::Draft {
        return Ok(minutes);
    }
    let content = Box::pin(drafted(context, minutes.sitting_id, Some(&minutes.content))).await?;
    let stored = std::mem::replace(&mut minutes.content, content);
    let items = &mut minutes.content.items;
    for old in stored.items {
        match items.iter_mut().find(|it| it.booking_id == old.booking_id) {
            Some(new) => new.earlier_wordings = old.earlier_wordings,
            None if old.has_text() || old.postponed.is_some() => {
                items.push(MinutesItem {
                    number: None,
                    decision: None,
                    recommendation: None,
                    ..old
                });
            }
            None => {}
        }
    }
    Ok(minutes)
}

/// Returns the content of a sitting's minutes. Typed text of an earlier draft is kept.
pub(super) async fn drafted(
    context: &CouncilContext,
    id: SittingId,
    before: Option<&MinutesContent>,
) -> Result<MinutesContent, ServiceError> {
    let sitting = sitting(context, id).await?;
    catch_up(context, DueWorkFor::Sitting(id), Extent::Status).await?;
    let read = context.read(async |conn, council| {
        let attendance = attendance_list_of_sitting(conn, council, id).await?;
        Ok((attendance, booking_list_of_sitting(conn, council, id).await?))
    });
    let (attendance, bookings) = read.await?;
    let without_quorum = without_quorum(context, &sitting, &attendance, &bookings).await?;
    let names = attendee_names(context, &attendance).await?;
    let attended = AttendanceRecords { sitting, attendance, names, without_quorum };
    let (mut heard, cases) = heard(context, &attended.sitting, bookings).await?;
    let sitting = &attended.sitting;
    heard.sort_by_key(|heard| (heard.number, heard.booking.id));
    let policy = context.policy(sitting.held_on)?;
    let items = heard.into_iter().filter_map(|heard| {
        let (case, id) = (cases.get(&heard.booking.case_id)?, heard.booking.id);
        let known =
            before.and_then(|before| before.items.iter().find(|item| item.booking_id == id));
        let is_minuted =
            known.is_some_and(MinutesItem::has_text) || !had_left(&heard, case, sitting);
        is_minuted.then(|| item(policy, &attended, case, heard, known))
    });
    let present =
        attended.attendance.iter().filter(|entry| !entry.is_absent()).map(|entry| MinutesPerson {
            booking_id: entry.booking_id,
            capacity: Some(entry.capacity),
            role: entry.role.clone(),
            name: attended.names.get(&entry.id).cloned(),
        });
    let references = sitting.apologies().into_iter().filter_map(|one| one.person_ref);
    // `onBehalfOf` can be a user id.
    let mut items: Vec<MinutesItem> = items.collect();
    let made = items.iter_mut().flat_map(|it| it.decision.iter_mut().chain(&mut it.recommendation));
    let deciders: Vec<&mut String> =
        made.filter_map(|it| it.decided_by.as_mut()?.name.as_mut()).collect();
    let references: Vec<String> =
        references.chain(deciders.iter().map(|it| (**it).clone())).collect();
    let away = Names::load(context, [], [], references).await?;
    for name in deciders {
        *name = away.by_reference(name).unwrap_or(name).to_owned();
    }
    let apologies = sitting.apologies().into_iter().enumerate().map(|(place, one)| {
        let known = || one.person_ref.and_then(|who| away.by_reference(&who).map(str::to_owned));
        let name = apology_name(sitting, place).or_else(known);
        MinutesPerson { role: one.role, name, booking_id: None, capacity: None }
    });
    Ok(MinutesContent {
        chair: post_in_chair(policy, &attended),
        present: present.collect(),
        apologies: apologies.collect(),
        opening: before.and_then(|before| before.opening.clone()),
        items,
        closing: before.and_then(|before| before.closing.clone()),
        is_approved_by_successor: false,
    })
}

/// Whether the case was closed before the panel came to it.
fn had_left(heard: &HeardItem, case: &Case, sitting: &Sitting) -> bool {
    let was_closed = case.closed_on.is_some_and(|on| on < sitting.held_on);
    heard.decision.is_none()
        && heard.recommendation.is_none()
        && (was_closed || is_deferred_by_closure(&heard.booking))
}

/// Loads the bookings that the panel heard or postponed, including those outside the caller's scope.
async fn heard(
    context: &CouncilContext,
    sitting: &Sitting,
    bookings: Vec<Booking>,
) -> Result<(Vec<HeardItem>, HashMap<CaseId, Case>), ServiceError> {
    let policy = context.policy(sitting.held_on)?;
    context
        .read(async |conn, council| {
            let numbers = numbers(sitting, &bookings);
            let ids: Vec<CaseId> = bookings.iter().map(|booking| booking.case_id).collect();
            let cases = case_list_by_ids(conn, council, &ids).await?;
            let decisions = decisions_of(conn, council, &bookings).await?;
            let urgent = urgent_decisions(conn, council, &ids).await?;
            let mut heard: Vec<HeardItem> = Vec::with_capacity(bookings.len());
            for booking in bookings.iter().cloned() {
                let Some(&number) = numbers.get(&booking.id) else { continue };
                let decision_id = decisions.get(&booking.id).copied();
                let urgent = UrgentDecision::of_booking(
                    urgent.iter(),
                    &booking,
                    decision_id,
                    sitting.held_on,
                )
                .cloned();
                let decision = load_made(conn, council, decision_id).await?;
                let recommendation = load_made(conn, council, recommendation_of(&booking)).await?;
                let item = booking.item_among(&bookings);
                let forms = filled_in(conn, council, policy, &booking, sitting.held_on).await?;
                heard.push(HeardItem {
                    number,
                    item,
                    booking,
                    decision,
                    recommendation,
                    urgent,
                    forms,
                });
            }
            let cases: HashMap<CaseId, Case> =
                cases.into_iter().map(|case| (case.id, case)).collect();
            Ok::<_, StoreError>((heard, cases))
        })
        .await
}

async fn load_made(
    conn: &mut Conn,
    council: &CouncilCode,
    id: Option<DecisionId>,
) -> Result<Option<DecisionAndTasks>, StoreError> {
    let Some(id) = id else { return Ok(None) };
    let tasks = task_list_of_decision(conn, council, id).await?;
    Ok(decision_get(conn, council, id).await?.map(|decision| (decision, tasks)))
}

/// The post that chaired a sitting.
/// With several sessions, or only the general role `panel_chair` on the list, the planned post is used.
fn post_in_chair(policy: &Policy, attended: &AttendanceRecords) -> Option<Code> {
    let AttendanceRecords { sitting, attendance, names, .. } = attended;
    let there: Vec<&Attendance> = attendance.iter().filter(|it| !it.is_absent()).collect();
    let found = chair_of(policy, sitting, None, &there, names).map(|(post, _)| post);
    found
        .filter(|it| sitting.sessions.len() <= 1 && *it != *PANEL_CHAIR)
        .or_else(|| chair_role(sitting, None))
}

fn item(
    policy: &Policy,
    attended: &AttendanceRecords,
    case: &Case,
    heard: HeardItem,
    known: Option<&MinutesItem>,
) -> MinutesItem {
    let booking = &heard.booking;
    let there = Attendance::of_item(&attended.attendance, &heard.item);
    let chair =
        chair_of(policy, &attended.sitting, booking.session.as_ref(), &there, &attended.names);
    // The planned chair did not chair an item for which they left or stood down.
    let is_away = |post: &Code| {
        attended.attendance.iter().any(|it| it.role == *post)
            && there.iter().all(|it| it.role != *post)
    };
    let chair = chair.filter(|(post, _)| !is_away(post));
    let chair =
        chair.map(|(role, name)| MinutesPerson { role, name, booking_id: None, capacity: None });
    let sent =
        heard.decision.as_ref().and_then(|it| it.0.details.facts.clone()).unwrap_or_default();
    let about = about_in(&sent, &booking.facts);
    let minuted =
        |(decision, tasks): DecisionAndTasks| made(policy, decision, &tasks, chair.as_ref());
    let mut recommendation = heard.recommendation.map(minuted);
    let decision = heard.decision.map(minuted).or_else(|| recommendation.take());
    let adjourned = booking.details.adjournments.clone();
    let here = adjourned.into_iter().rfind(|one| one.sitting_id == booking.sitting_id);
    let typed = known.and_then(|known| known.discussion.clone());
    let deferred = booking.status == BookingStatus::Deferred;
    MinutesItem {
        number: Some(heard.number),
        chair,
        booking_id: booking.id,
        case_id: case.id,
        reference: case.reference.clone(),
        child_name: case.full_name(),
        request_type: booking.request_type.clone(),
        starts_at: booking.slot_starts_at,
        interests: interests(
            policy,
            &attended.attendance,
            &attended.names,
            booking.id,
            &heard.item,
        ),
        discussion: typed.or_else(|| here.and_then(|one| one.heard)),
        decision,
        recommendation,
        postponed: booking.status_reason.clone().filter(|_| deferred),
        privileged: known.and_then(|known| known.privileged.clone()),
        about,
        discussed_with: known.and_then(|known| known.discussed_with),
        urgent_decision: heard.urgent.map(|it| MinutesUrgentDecision {
            decision_id: it.id,
            brief: it.brief,
            reason: it.reason,
        }),
        later_decision: None,
        lacks_quorum: attended.without_quorum.contains(&booking.id),
        forms: heard
            .forms
            .into_iter()
            .map(|it| MinutesForm { form: it.form, content: it.content })
            .collect(),
        earlier_wordings: Vec::new(),
    }
}

/// A decision as minutes and case notes have it: without legal advice and cancelled actions.
pub(crate) fn made(
    policy: &Policy,
    decision: Decision,
    tasks: &[Task],
    chair: Option<&MinutesPerson>,
) -> MinutesDecision {
    let is_open = |task: &&Task| {
        task.kind == FollowUpKind::Action
            && task.status != TaskState::Cancelled
            && task.code != *CHECK_SENT_LETTER
    };
    let action = |task: &Task| MinutesAction {
        action: task.code.clone(),
        description: task.details.description.clone(),
        responsible_role: task.responsible_role.clone(),
        due_on: task.due_on,
    };
    // A decision that requires another decision is minuted as a recommendation.
    let is_awaited = tasks.iter().any(|it| it.code == *OBTAIN_DECISION);
    let details = &decision.details;
    let mut sent = details.facts.clone().unwrap_or_default();
    sent.retain(|_, value| value.as_str() != Some(decision.rationale.as_str()));
    MinutesDecision {
        decision_id: Some(decision.id),
        withdrawn_on: None,
        corrected_on: None,
        carers: details.carers.clone(),
        decided_by: decider(&decision, chair),
        decided_on: Some(decision.decided_on),
        review_on: details.review_on,
        facts: facts::minuted(policy, sent),
        kind: if is_awaited { DecisionKind::Recommendation } else { decision.kind },
        on_behalf: details.on_behalf.clone(),
        outcome: decision.outcome,
        rationale: decision.rationale,
        conditions: decision.conditions,
        timescale: decision.timescale,
        member_views: decision.dissent,
        actions: tasks.iter().filter(is_open).map(action).collect(),
    }
}

/// The role that decided, with the name of the person if a record gives it.
fn decider(decision: &Decision, chair: Option<&MinutesPerson>) -> Option<MinutesPerson> {
    let role = Code::new(decision.decided_by.as_str()).ok()?;
    let chair = chair.filter(|chair| chair.role == role || role == *PANEL_CHAIR);
    // The name beside a decision of the whole panel is that of the person for whom it was recorded.
    let name = match role == *PANEL {
        true => on_behalf_of(decision),
        false => decision.details.name_in(role.as_str()),
    };
    // If the request wrongly named the child's social worker, the page explains that in a note and prints no name here.
    let is_misnamed = decision.details.on_behalf.iter().any(|note| note.names_worker);
    let name = name.or_else(|| chair?.name.clone()).filter(|_| !is_misnamed);
    Some(MinutesPerson { role, name, booking_id: None, capacity: None })
}
