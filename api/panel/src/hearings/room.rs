//! Records who is in the room while one agenda item is heard.
//!
//! A sitting has one attendance list.
//! A person who arrives or leaves partway through gets a separate entry on it for each booking that they hear, so that the attendance of other items does not change.

use std::collections::BTreeSet;

use permanence_core::Code;
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_service::codes::known_code;
use permanence_service::{Admits, CouncilContext, ServiceError, current};
use permanence_store::ids::{AttendanceId, BookingId};
use permanence_store::{Conn, StoreError};
use uuid::Uuid;

use crate::attendance::record::{Attendance, Capacity, Interest, guest_name};
use crate::attendance::saving::{admit, late_seat, save};
use crate::attendance::scope::absent;
use crate::attendance::service::{Present, SittingAttendance, entry, of_sitting, takes_attendance};
use crate::attendance::terms::all_terms;
use crate::attendance::ticked::entry_of;
use crate::attendance::typed_names::name_guest;
use crate::attendance::workers::{Worker, ticked};
use crate::bookings::item::Item;
use crate::bookings::record::{Booking, BookingStatus, recommendation_of};
use crate::minutes::changes::follow_records;
use crate::sittings::order::numbers;
use crate::sittings::record::SittingStatus;

/// One person in one post, with all their entries on the list. A member who is not on the list has none.
pub(super) struct Attendee {
    /// The id of the member, or else that of the first entry.
    pub(super) id: Uuid,
    /// The data that all entries of this person share.
    pub(super) model: Attendance,
    pub(super) name: Option<String>,
    entries: Vec<Attendance>,
}

/// The attendance of a sitting, seen from one booking.
pub(super) struct Room {
    pub(super) attended: SittingAttendance,
    pub(super) booking_id: BookingId,
    /// This booking, and those of the siblings who are heard together with it.
    pub(super) item: Vec<BookingId>,
    attendees: Vec<Attendee>,
    /// The workers of the item's children.
    pub(super) workers: Vec<Worker>,
}

/// A request that states who is in the room, and which interests they declare.
pub(super) struct Change {
    pub(super) present: Vec<Uuid>,
    pub(super) workers: Vec<String>,
    pub(super) guests: Vec<(Code, String)>,
    pub(super) interests: Vec<(Uuid, Interest)>,
    pub(super) keeps_quorum: bool,
}

impl Attendee {
    fn attending(&self) -> impl Iterator<Item = &Attendance> {
        self.entries.iter().filter(|it| !it.is_absent())
    }

    /// Whether they come for the sitting, and not for single children.
    pub(super) fn sits(&self) -> bool {
        matches!(self.model.capacity, Capacity::Member | Capacity::Substitute)
            || self.attending().any(|it| it.booking_id.is_none())
    }

    pub(super) fn is_at(&self, bookings: &[BookingId]) -> bool {
        self.attending().any(|it| it.booking_id.is_none_or(|id| bookings.contains(&id)))
    }

    pub(super) fn interests(&self) -> Vec<Interest> {
        self.entries.iter().flat_map(Attendance::interests).collect()
    }

    fn has(&self, entry: &Attendance) -> bool {
        let own = &self.model;
        if let Some((one, other)) = own.member_id().zip(entry.member_id()) {
            return one == other;
        }
        let identity = |it: &Attendance| (it.role.clone(), it.person(), guest_name(it));
        let is_named = own.person().is_some() || guest_name(own).is_some();
        // Two entries without a name are two people if they are at the same item.
        let is_elsewhere = || {
            (own.capacity, own.member_id()) == (entry.capacity, entry.member_id())
                && entry.booking_id.is_some_and(|id| !self.is_at(&[id]))
        };
        identity(own) == identity(entry) && (is_named || is_elsewhere())
    }

    /// Their entries if they attend these bookings, or with `None` the whole sitting.
    fn entries_for(
        &self,
        bookings: Option<BTreeSet<BookingId>>,
        mut interests: Vec<Interest>,
    ) -> Result<Vec<Attendance>, StoreError> {
        let each: Vec<Option<BookingId>> =
            bookings.map_or(vec![None], |all| all.into_iter().map(Some).collect());
        let mut entries = Vec::new();
        for booking_id in each {
            let is_own = |it: &mut Interest| booking_id.is_none_or(|id| id == it.booking_id);
            let own = interests.extract_if(.., is_own).collect();
            let mut entry = Attendance { booking_id, ..self.model.clone() };
            entry.edit_details(|details| details.interests = own)?;
            entries.push(entry);
        }
        for interest in interests {
            entries.push(absent(&self.model, interest)?);
        }
        Ok(entries)
    }
}

impl Room {
    pub(super) async fn of(context: &CouncilContext, item: &Item) -> Result<Self, ServiceError> {
        let attended = of_sitting(context, item.sitting.id).await?;
        let (sitting, now) = (&attended.sitting, context.services.now());
        let mut attendees: Vec<Attendee> = Vec::new();
        let add = |attendees: &mut Vec<Attendee>, entry: &Attendance| match attendees
            .iter_mut()
            .find(|it| it.has(entry))
        {
            Some(known) => known.entries.push(entry.clone()),
            None => attendees.push(Attendee {
                id: entry.member_id().map_or(entry.id.into(), Uuid::from),
                model: entry.clone(),
                name: attended.names.get(&entry.id).cloned(),
                entries: vec![entry.clone()],
            }),
        };
        let (away, there): (Vec<_>, Vec<_>) =
            attended.attendance.iter().partition(|it| it.is_absent());
        for entry in there {
            add(&mut attendees, entry);
        }
        let terms = all_terms(context).await?;
        for member in
            terms.iter().filter(|it| it.panel == sitting.panel && it.includes(sitting.held_on))
        {
            let present = Present { person_ref: member.person_ref.clone(), ..entry_of(member) };
            let model = entry(&present, sitting.id, now);
            if attendees.iter().all(|it| !it.has(&model)) {
                let name = Some(member.name.clone());
                attendees.push(Attendee { id: member.id.into(), model, name, entries: Vec::new() });
            }
        }
        for entry in away {
            add(&mut attendees, entry);
        }
        let together = item.booking.item_among(&item.others);
        let mut workers = Worker::all(context, sitting, &attended.visible).await?;
        workers.retain(|it| together.contains(&it.booking_id));
        Ok(Self { attended, booking_id: item.booking.id, item: together, attendees, workers })
    }

    /// The bookings of the item that the caller sees.
    pub(super) fn seen(&self) -> Vec<BookingId> {
        self.item.iter().copied().filter(|id| self.attended.visible.has(*id)).collect()
    }

    /// The people whom the caller can tick on the form.
    /// A person who came only for a hidden child is left out, because their presence would reveal that child.
    pub(super) fn offered(&self) -> impl Iterator<Item = &Attendee> {
        let (seen, visible) = (self.seen(), &self.attended.visible);
        self.attendees.iter().filter(move |it| {
            let is_shown = |it: &Attendance| it.booking_id.is_none_or(|id| visible.has(id));
            match it.sits() {
                true => it.model.member_id().is_some() || it.attending().any(is_shown),
                false => it.is_at(&seen),
            }
        })
    }

    /// The whole list after a change.
    fn changed(&self, item: &Item, change: &Change) -> Result<Vec<Attendance>, StoreError> {
        let bookings: Vec<Booking> = item.others.iter().chain([&item.booking]).cloned().collect();
        let numbers = numbers(&item.sitting, &bookings);
        let is_ahead = |booking: &&Booking| {
            numbers.get(&booking.id) > numbers.get(&self.booking_id)
                && booking.status != BookingStatus::Decided
                && recommendation_of(booking).is_none()
        };
        let ahead = bookings.iter().filter(is_ahead).map(|it| it.id);
        let from_here: Vec<BookingId> = ahead.chain(self.item.iter().copied()).collect();
        // If no one is on the list yet, these people have been there from the start.
        // A substitute can be on it beforehand, from a member's apologies.
        let is_awaited = |attendee: &Attendee| {
            item.sitting.status == SittingStatus::Scheduled
                && attendee.model.capacity == Capacity::Substitute
        };
        let is_first = self
            .attendees
            .iter()
            .all(|it| !it.sits() || it.attending().count() == 0 || is_awaited(it));
        let (offered, seen): (Vec<Uuid>, _) =
            (self.offered().map(|it| it.id).collect(), self.seen());
        let mut list = Vec::new();
        for one in &self.attendees {
            let (mut interests, is_here) = (one.interests(), change.present.contains(&one.id));
            interests.retain(|it| it.booking_id != self.booking_id);
            interests
                .extend(change.interests.iter().filter(|it| it.0 == one.id).map(|it| it.1.clone()));
            let mut attends: Option<BTreeSet<BookingId>> =
                one.attending().map(|it| it.booking_id).collect();
            if !offered.contains(&one.id) {
                list.extend(one.entries.iter().cloned());
                continue;
            }
            if is_here != one.is_at(&self.item) {
                let mut own = attends.unwrap_or_else(|| numbers.keys().copied().collect());
                let affected = if one.sits() { &from_here } else { &seen };
                own.retain(|id| !affected.contains(id));
                own.extend(affected.iter().filter(|_| is_here));
                let has_all = bookings.iter().all(|it| !it.holds_place() || own.contains(&it.id));
                attends = (!(is_here && (is_first || has_all))).then_some(own);
            }
            list.extend(one.entries_for(attends, interests)?);
        }
        Ok(list)
    }
}

/// Records who is in the room at the item of a booking.
pub(super) async fn record(
    context: &CouncilContext,
    item: &Item,
    admits: &Admits,
    change: Change,
) -> Result<(), ServiceError> {
    let room = Room::of(context, item).await?;
    let mut sitting = current(Some(room.attended.sitting.clone()), admits)?;
    takes_attendance(&sitting)?;
    if !item.booking.holds_place() {
        return Err(ServiceError::Conflict("The booking is not on the agenda.".into()));
    }
    let present = change.present.iter().enumerate().map(|(at, id)| (format!("/present/{at}"), id));
    let declaring = change.interests.iter().enumerate();
    let declaring = declaring.map(|(at, it)| (format!("/interests/{at}/attendeeId"), &it.0));
    for (pointer, id) in present.chain(declaring) {
        if room.offered().all(|it| it.id != *id) {
            let message = "The form of this item has no person with this id.";
            return Err(ServiceError::invalid(pointer, "not_found", message));
        }
    }
    let (mut list, now) = (room.changed(item, &change)?, context.services.now());
    for worker in ticked(&room.workers, &change.workers)? {
        if !worker.is_on(&list) {
            list.push(entry(&worker.entry(), sitting.id, now));
        }
    }
    for (index, (role, name)) in change.guests.into_iter().enumerate() {
        known_code(
            context.policy(sitting.held_on)?,
            "roles",
            &format!("/guests/{index}/role"),
            &role,
        )?;
        let presents = role == *SOCIAL_WORKER || role == *TEAM_MANAGER;
        let capacity = if presents { Capacity::Presenter } else { Capacity::Observer };
        let guest = Present { booking_id: Some(room.booking_id), ..Present::new(role, capacity) };
        let mut guest = entry(&guest, sitting.id, now);
        name_guest(&mut guest, Some(name))?;
        list.push(guest);
    }
    // New ids keep the order of the list. They also let a decision that is being recorded notice that the list has changed.
    for entry in &mut list {
        entry.id = AttendanceId::generate();
    }
    admit(context, &mut sitting, &list).await?;
    let stored = &room.attended.attendance;
    let read = async |conn: &mut Conn| late_seat(conn, context, &sitting, stored, &list).await;
    if let Some(fault) = context.services.store.read(read).await? {
        return Err(ServiceError::invalid("/present", fault.code, fault.message));
    }
    let saved = save(context, sitting, list, None, change.keeps_quorum).await?;
    follow_records(context, saved.sitting.id).await;
    Ok(())
}
