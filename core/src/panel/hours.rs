//! When a sitting and its sessions are open, how many items they hear, and how long a slot is.

use chrono::{NaiveTime, TimeDelta};

use super::{Sitting, SittingSession};
use crate::code::Code;
use crate::ids::Ids;
use crate::rejection::{Fault, Rejection};
use crate::rulebook::{Panel, Policy, Session};

pub(super) const NO_SUCH_SESSION: &str = "The sitting has no session with this code.";

/// Settings of one session. A member that is `None` has the value of the policy, or none.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SessionSettings {
    /// Code of the session.
    pub session: Code,
    /// Start time.
    pub starts_at: Option<NaiveTime>,
    /// End time.
    pub ends_at: Option<NaiveTime>,
    /// Maximum number of cases.
    pub capacity: Option<u16>,
    /// Length of a slot, in minutes.
    pub slot_minutes: Option<u16>,
}

/// The time of a sitting, or of one of its sessions, and the length of its slots.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Hours {
    /// The earliest slot that is filled automatically.
    pub first: Option<NaiveTime>,
    /// Start of the sitting: no slot begins earlier.
    opens_at: Option<NaiveTime>,
    /// End of the sitting or session: no slot ends later.
    pub closes_at: Option<NaiveTime>,
    /// Slots that are filled automatically start before this time.
    pub starts_before: Option<NaiveTime>,
    /// Length of a slot.
    pub slot: Option<TimeDelta>,
}

impl Hours {
    /// The hours of a session; without one, those of the whole sitting.
    pub fn of<I: Ids>(sitting: &Sitting<I>, session: Option<&SittingSession>) -> Self {
        let own = session.and_then(|session| session.ends_at);
        let minutes = session.and_then(|session| session.slot_minutes).or(sitting.slot_minutes);
        Self {
            first: session.and_then(|session| session.starts_at).max(sitting.starts_at),
            opens_at: sitting.starts_at,
            closes_at: own.into_iter().chain(sitting.ends_at).min(),
            starts_before: session.and_then(|session| session.starts_before),
            slot: minutes.map(|minutes| TimeDelta::minutes(minutes.into())),
        }
    }

    /// Rejects a slot outside these hours. `end_given` tells which member of the request is wrong.
    pub fn check(
        &self,
        start: NaiveTime,
        end: Option<NaiveTime>,
        end_given: bool,
    ) -> Result<(), Rejection> {
        let outside = |pointer: &str, message: String| {
            Err(Rejection::invalid(pointer, "outside_the_sitting", message))
        };
        if let Some(opens_at) = self.opens_at.filter(|opens_at| start < *opens_at) {
            let message = format!("The sitting starts at {}.", opens_at.format("%H:%M"));
            return outside("/slotStartTime", message);
        }
        let Some(closes_at) = self.closes_at else { return Ok(()) };
        let message = format!(
            "The slot must end by {}, when the sitting or session ends.",
            closes_at.format("%H:%M")
        );
        if start >= closes_at {
            return outside("/slotStartTime", message);
        }
        match end.filter(|end| *end > closes_at) {
            Some(_) if end_given => outside("/slotEndTime", message),
            Some(_) => outside("/slotStartTime", message),
            None => Ok(()),
        }
    }

    /// Whether slots can be filled automatically: their start and length are known.
    pub fn has_slots(&self) -> bool {
        self.first.is_some() && self.slot.is_some_and(|slot| slot > TimeDelta::zero())
    }

    /// Whether the last slot is known.
    pub fn ends(&self) -> bool {
        self.closes_at.or(self.starts_before).is_some()
    }

    /// All slots from the first to the last. Without an end time there are slots until midnight.
    pub fn slots(self) -> impl Iterator<Item = (NaiveTime, NaiveTime)> {
        let mut next = self.first.zip(self.slot.filter(|slot| *slot > TimeDelta::zero()));
        std::iter::from_fn(move || {
            let (start, slot) = next?;
            let (end, days) = start.overflowing_add_signed(slot);
            let fits = days == 0
                && self.closes_at.is_none_or(|closes_at| end <= closes_at)
                && self.starts_before.is_none_or(|before| start < before);
            next = fits.then_some((end, slot));
            fits.then_some((start, end))
        })
    }
}

/// The sessions of a panel as its policy describes them.
pub fn sessions_of(panel: &Panel) -> Vec<SittingSession> {
    let session = |session: &Session| SittingSession {
        session: session.code.clone(),
        request_types: session.request_types.clone(),
        services: session.services.clone(),
        chair_role: session.chair.first().cloned(),
        chair_assumed: session.chair_assumed,
        slot_minutes: session.slot_minutes,
        starts_at: session.starts_from,
        ends_at: None,
        starts_before: session.starts_before,
        capacity: None,
    };
    panel.sessions.iter().map(session).collect()
}

impl<I: Ids> Sitting<I> {
    /// Fills in, from the policy, the part of the day in which slots start, for sessions that were stored without it.
    pub fn know_parts_of_day(&mut self, policy: &Policy) {
        let usual = policy.panel(Some(self.panel.as_str())).map(sessions_of).unwrap_or_default();
        self.share_parts_of_day(&usual);
    }

    /// Copies the part of the day from the sessions in `usual` to the sessions that lack it.
    pub fn share_parts_of_day(&mut self, usual: &[SittingSession]) {
        for own in self.sessions.iter_mut().filter(|own| own.starts_before.is_none()) {
            let usual = usual.iter().find(|usual| usual.session == own.session);
            own.starts_before = usual.and_then(|usual| usual.starts_before);
        }
    }

    /// Applies the settings of sessions; a setting that is not given returns to the value of the policy.
    ///
    /// # Errors
    /// [`Rejection::Invalid`] with every unknown or repeated session, and every time that is out of order.
    pub fn set_sessions(
        &mut self,
        settings: &[SessionSettings],
        panel: Option<&Panel>,
    ) -> Result<(), Rejection> {
        let usual = panel.map(sessions_of).unwrap_or_default();
        let mut faults = Vec::new();
        for (index, set) in settings.iter().enumerate() {
            let pointer = format!("/sessions/{index}/session");
            let again = settings.iter().take(index).any(|other| other.session == set.session);
            let own = self.sessions.iter_mut().find(|own| own.session == set.session);
            let Some(own) = own.filter(|_| !again) else {
                faults.push(match again {
                    true => Fault::new(pointer, "repeated", "The session is listed twice."),
                    false => Fault::new(pointer, "unknown_code", NO_SUCH_SESSION),
                });
                continue;
            };
            let usual = usual.iter().find(|usual| usual.session == set.session);
            own.starts_at = set.starts_at.or(usual.and_then(|usual| usual.starts_at));
            own.ends_at = set.ends_at;
            own.capacity = set.capacity;
            own.slot_minutes = set.slot_minutes.or(usual.and_then(|usual| usual.slot_minutes));
        }
        faults.extend(self.wrong_hours(settings));
        if faults.is_empty() { Ok(()) } else { Err(Rejection::Invalid(faults)) }
    }

    /// A sitting or session that does not end after it starts, and sessions outside their sitting.
    fn wrong_hours(&self, settings: &[SessionSettings]) -> Vec<Fault> {
        let backwards = |start: Option<NaiveTime>, end: Option<NaiveTime>| {
            start.zip(end).is_some_and(|(start, end)| end <= start)
        };
        let mut faults = Vec::new();
        if backwards(self.starts_at, self.ends_at) {
            let message = "The sitting must end after it starts.";
            faults.push(Fault::new("/endTime", "out_of_order", message));
        }
        for (index, set) in settings.iter().enumerate() {
            let at = |member: &str| format!("/sessions/{index}/{member}");
            if backwards(set.starts_at, set.ends_at) {
                let message = "The session must end after it starts.";
                faults.push(Fault::new(at("endTime"), "out_of_order", message));
            } else if backwards(self.starts_at, set.ends_at) {
                let message = "The session ends before the sitting starts.";
                faults.push(Fault::new(at("endTime"), "outside_the_sitting", message));
            } else if backwards(set.starts_at, self.ends_at) {
                let message = "The session starts after the sitting ends.";
                faults.push(Fault::new(at("startTime"), "outside_the_sitting", message));
            }
        }
        faults
    }
}
