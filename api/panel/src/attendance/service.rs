//! Recording the attendance at a sitting, and checking the quorum.

use std::collections::HashMap;

use permanence_cases::views_warnings::RecordWarning;
use permanence_core::contract::fact;
use permanence_core::panel::AttendanceDetails;
use permanence_core::rejection::with_choices;
use permanence_core::{Answer, Code, Facts};
use permanence_service::codes::known_code;
use permanence_service::records::RecordIds;
use permanence_service::{Admits, CouncilContext, Fault, ServiceError, current};
use permanence_store::ALL_ROWS;
use permanence_store::ids::{AttendanceId, BookingId, PanelMemberId, SittingId};
use permanence_store::{Conn, StoreError};
use serde_json::{Map, Value, json};

use super::quorum::{ItemQuorum, quorum};
use super::record::{Apology, Attendance, Capacity, Interest};
use super::saving::{admit, late_seat, save};
use super::scope::VisibleBookings;
use super::store::attendance_list_of_sitting;
use super::typed_names::{guests_without_child, name_apologies, name_guest};
use super::warnings::{SittingList, present_and_absent, warnings};
use crate::bookings::record::Booking;
use crate::bookings::store::booking_list_of_sitting;
use crate::due_work::{DueWorkFor, Extent, catch_up};
use crate::members::record::MemberFilter;
use crate::members::store::{panel_member_get, panel_member_list};
use crate::members::warnings::stop_on;
use crate::people::names::attendee_names;
use crate::sittings::record::{Sitting, SittingStatus};
use crate::sittings::service::get as sitting;

/// One person in a request to record attendance.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Present {
    pub role: Code,
    pub capacity: Capacity,
    pub mode: Option<Code>,
    pub person_ref: Option<String>,
    pub member_id: Option<PanelMemberId>,
    pub substitute_for: Option<Code>,
    pub grade: Option<String>,
    pub member_grade: Option<String>,
    /// Id of the only booking that the person attends for; `None` for all.
    pub booking_id: Option<BookingId>,
    pub interests: Vec<Interest>,
}

impl Present {
    /// A person who is known only by their post, and attends the whole sitting.
    pub(crate) fn new(role: Code, capacity: Capacity) -> Self {
        Self {
            role,
            capacity,
            mode: None,
            person_ref: None,
            member_id: None,
            substitute_for: None,
            grade: None,
            member_grade: None,
            booking_id: None,
            interests: Vec::new(),
        }
    }
}

/// The attendance of a sitting, as a request states it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AttendanceList {
    pub present: Vec<Present>,
    pub chair: Option<Code>,
    /// Roles that chair single sessions, where they differ from the chair of the sitting.
    pub session_chairs: Vec<(Code, Code)>,
    pub apologies: Vec<Apology>,
    pub reason: Option<String>,
}

/// The parts of a request to record attendance that are not in the list itself.
#[derive(Debug, Default)]
pub(crate) struct ListOptions {
    /// The typed name of each person who is present, in the order of the list.
    pub(crate) guest_names: Vec<Option<String>>,
    /// The typed name of each person who sent apologies, in the order of the apologies.
    pub(crate) apology_names: Vec<Option<String>>,
    /// Whether to refuse a list with which a recorded decision loses its quorum.
    pub(crate) keeps_quorum: bool,
    pub(crate) stops_on_warnings: bool,
}

/// A sitting with its attendance and the policy's answers on the quorum.
#[derive(Debug, Clone)]
pub struct SittingAttendance {
    pub sitting: Sitting,
    pub attendance: Vec<Attendance>,
    /// The answers on the quorum: one per session with bookings, or a single one if there are no sessions.
    pub quorum: Vec<(Option<Code>, Answer)>,
    /// The answer for each item that is heard.
    pub items: Vec<ItemQuorum>,
    pub names: HashMap<AttendanceId, String>,
    /// The bookings whose interests and attendees the caller may see.
    pub visible: VisibleBookings,
}

impl SittingAttendance {
    pub(super) async fn new(
        context: &CouncilContext,
        sitting: Sitting,
        attendance: Vec<Attendance>,
        bookings: &[Booking],
    ) -> Result<Self, ServiceError> {
        let (quorum, items) = quorum(context, &sitting, &attendance, bookings).await?;
        let names = attendee_names(context, &attendance).await?;
        let read = async |conn: &mut Conn| {
            VisibleBookings::of(conn, &context.caller, bookings, &attendance).await
        };
        let visible = context.services.store.read(read).await?;
        Ok(Self { sitting, attendance, quorum, items, names, visible })
    }
}

/// Replaces the attendance list of a sitting. From the day of the sitting on, this marks it as held. Decisions that were already
/// recorded get the corrected quorum.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the sitting is cancelled or
/// skipped; [`ServiceError::Invalid`] for an unknown role, member or booking; [`ServiceError::Refused`] if the policy
/// forbids a substitute.
pub(crate) async fn record(
    context: &CouncilContext,
    id: SittingId,
    admits: Admits,
    list: AttendanceList,
    options: ListOptions,
) -> Result<(SittingAttendance, Vec<RecordWarning>), ServiceError> {
    let before = current(Some(sitting(context, id).await?), &admits)?;
    takes_attendance(&before)?;
    check(context, &before, &list)?;
    let now = context.services.now();
    catch_up(context, DueWorkFor::Sitting(id), Extent::Status).await?;
    let mut attendance: Vec<Attendance> =
        list.present.iter().map(|one| entry(one, id, now)).collect();
    for (entry, name) in attendance.iter_mut().zip(options.guest_names) {
        name_guest(entry, name)?;
    }
    let mut after = before.clone();
    after
        .edit_details(|details| {
            details.chair.clone_from(&list.chair);
            details.chairs = list.session_chairs.iter().cloned().collect();
            details.apologies.clone_from(&list.apologies);
            name_apologies(details, &options.apology_names);
        })
        .map_err(StoreError::from)?;
    admit(context, &mut after, &attendance).await?;
    // These reads need no lock: the sitting's version changes with its list, and the transaction checks that version.
    let complete = async |conn: &mut Conn| {
        let council = &context.caller.council;
        let stored = attendance_list_of_sitting(conn, council, id).await?;
        let bookings = booking_list_of_sitting(conn, council, id).await?;
        let visible = VisibleBookings::of(conn, &context.caller, &bookings, &stored).await?;
        let mut faults = unknown_bookings(&attendance, &visible);
        faults.extend(guests_without_child(context.policy(before.held_on)?, &attendance));
        faults.extend(members(conn, council, &before, &mut attendance).await?);
        let old = SittingList { sitting: &before, list: &stored };
        let new = SittingList { sitting: &after, list: &attendance };
        faults.extend(present_and_absent(old, new));
        let warnings = Box::pin(warnings(conn, context, old, new)).await?;
        visible.keep_hidden(&stored, &mut attendance)?;
        faults.extend(late_seat(conn, context, &before, &stored, &attendance).await?);
        if faults.is_empty() { Ok(warnings) } else { Err(ServiceError::Invalid(faults)) }
    };
    let warnings = context.services.store.read(complete).await?;
    stop_on(&warnings, options.stops_on_warnings)?;
    Ok((save(context, after, attendance, list.reason, options.keeps_quorum).await?, warnings))
}

/// An error for each booking that a person refers to and that is neither on the sitting nor on its stored list.
fn unknown_bookings(attendance: &[Attendance], visible: &VisibleBookings) -> Vec<Fault> {
    let mut faults = Vec::new();
    let mut check = |id: BookingId, pointer: String| {
        if !visible.has(id) {
            let message = "This booking is not on the sitting.";
            faults.push(Fault::new(pointer, "not_found", message));
        }
    };
    for (index, entry) in attendance.iter().enumerate() {
        if let Some(id) = entry.booking_id {
            check(id, format!("/present/{index}/bookingId"));
        }
        for (place, interest) in entry.interests().iter().enumerate() {
            let pointer = format!("/present/{index}/interests/{place}/bookingId");
            check(interest.booking_id, pointer);
        }
    }
    faults
}

/// Fills in the person of each panel member, and returns an error for each member who does not hold that post on the
/// day of the sitting.
async fn members(
    conn: &mut Conn,
    council: &permanence_core::CouncilCode,
    sitting: &Sitting,
    attendance: &mut [Attendance],
) -> Result<Vec<Fault>, ServiceError> {
    let mut faults = Vec::new();
    for (index, entry) in attendance.iter_mut().enumerate() {
        let Some(id) = entry.member_id() else {
            continue;
        };
        let pointer = format!("/present/{index}/memberId");
        match panel_member_get(conn, council, id).await? {
            Some(member) if member.panel == sitting.panel && member.role == entry.role => {
                if !member.includes(sitting.held_on) {
                    let message = "The member's term does not include the day of the sitting.";
                    faults.push(Fault::new(pointer, "not_in_office", message));
                }
                // An entry must not name two members, because both would get the sitting's papers.
                // A reference that no member has may be a second id of the same person.
                let both = entry.person_ref.as_ref().zip(member.person_ref.as_ref());
                if both.is_some_and(|(sent, own)| sent != own) {
                    let all =
                        panel_member_list(conn, council, &MemberFilter::default(), None, ALL_ROWS)
                            .await?;
                    if all.iter().any(|it| it.person_ref == entry.person_ref) {
                        let message = "This entry names two different members. Choose the person only once: as a member, or as one of the staff.";
                        faults.push(Fault::new(
                            format!("/present/{index}/personRef"),
                            "invalid_value",
                            message,
                        ));
                    }
                }
                entry.person_ref = entry.person_ref.take().or(member.person_ref);
            }
            _ => {
                let message = "The panel has no member with this id in this role.";
                faults.push(Fault::new(pointer, "not_found", message));
            }
        }
    }
    Ok(faults)
}

fn check(
    context: &CouncilContext,
    sitting: &Sitting,
    list: &AttendanceList,
) -> Result<(), ServiceError> {
    let policy = context.policy(sitting.held_on)?;
    for (index, one) in list.present.iter().enumerate() {
        known_code(policy, "roles", &format!("/present/{index}/role"), &one.role)?;
        if let Some(role) = &one.substitute_for {
            known_code(policy, "roles", &format!("/present/{index}/substituteFor"), role)?;
        }
        for (name, grade) in [("grade", &one.grade), ("memberGrade", &one.member_grade)] {
            if grade.is_none() {
                continue;
            }
            let entry = json!([{ "role": one.role, (name): grade }]);
            let asked = Map::from_iter([(fact::PRESENT.to_owned(), entry)]);
            if Facts::read(&asked, policy.dictionary()).is_err() {
                return Err(ServiceError::invalid(
                    format!("/present/{index}/{name}"),
                    "unknown_fact",
                    "The council's policy does not use grades.",
                ));
            }
        }
        if let Some(mode) = &one.mode {
            known_code(policy, "attendance_modes", &format!("/present/{index}/mode"), mode)?;
        }
    }
    if let Some(chair) = &list.chair {
        known_code(policy, "roles", "/chair", chair)?;
    }
    for (index, apology) in list.apologies.iter().enumerate() {
        known_code(policy, "roles", &format!("/apologies/{index}/role"), &apology.role)?;
    }
    for (index, (session, chair)) in list.session_chairs.iter().enumerate() {
        known_code(policy, "roles", &format!("/sessionChairs/{index}/chair"), chair)?;
        if list.session_chairs.iter().take(index).any(|it| it.0 == *session && it.1 != *chair) {
            let message = "This session has two chairs in the list. Remove one of them.";
            return Err(ServiceError::invalid(
                format!("/sessionChairs/{index}/session"),
                "repeated",
                message,
            ));
        }
        if !sitting.sessions.iter().any(|own| own.session == *session) {
            let pointer = format!("/sessionChairs/{index}/session");
            return Err(ServiceError::invalid(
                pointer,
                "unknown_code",
                with_choices(
                    "The sitting has no session with this code.",
                    sitting.sessions.iter().map(|it| &it.session),
                ),
            ));
        }
    }
    Ok(())
}

pub(crate) fn entry(
    one: &Present,
    sitting_id: SittingId,
    now: chrono::DateTime<chrono::Utc>,
) -> Attendance {
    let details = AttendanceDetails::<RecordIds> {
        grade: one.grade.clone(),
        member_grade: one.member_grade.clone(),
        member_id: one.member_id,
        interests: one.interests.clone(),
        absent: None,
        other: Map::new(),
    };
    Attendance {
        id: AttendanceId::generate(),
        sitting_id,
        booking_id: one.booking_id,
        role: one.role.clone(),
        mode: one.mode.clone(),
        capacity: one.capacity,
        person_ref: one.person_ref.clone(),
        substitute_for: one.substitute_for.clone(),
        details: json!(details),
        version: 1,
        created_at: now,
        updated_at: now,
    }
}

pub async fn of_sitting(
    context: &CouncilContext,
    id: SittingId,
) -> Result<SittingAttendance, ServiceError> {
    let sitting = sitting(context, id).await?;
    catch_up(context, DueWorkFor::Sitting(id), Extent::Status).await?;
    let read = context.read(async |conn, council| {
        let attendance = attendance_list_of_sitting(conn, council, id).await?;
        Ok((attendance, booking_list_of_sitting(conn, council, id).await?))
    });
    let (attendance, bookings) = read.await?;
    SittingAttendance::new(context, sitting, attendance, &bookings).await
}

/// The attendance for a booking, as a part of the history of its case.
#[must_use]
pub fn of_booking(sitting: SittingId, booking: BookingId, attendance: &[Attendance]) -> Value {
    let own = attendance.iter().filter_map(|entry| entry.limited_to(|id| id == booking));
    let (there, away): (Vec<Attendance>, Vec<Attendance>) =
        own.partition(|entry| entry.is_for(booking));
    let away = Some(away).filter(|away| !away.is_empty());
    json!({ "sittingId": sitting, "bookingId": booking, "attendance": there, "away": away })
}

pub(crate) fn takes_attendance(sitting: &Sitting) -> Result<(), ServiceError> {
    if matches!(sitting.status, SittingStatus::Cancelled | SittingStatus::Skipped) {
        return Err(ServiceError::Conflict("The sitting is cancelled or skipped.".into()));
    }
    Ok(())
}
