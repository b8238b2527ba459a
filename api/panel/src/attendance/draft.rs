//! Edits a sitting's attendance list for `apologies.rs`: adds or removes one member's apologies or substitute, and leaves all other entries as they are.

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_core::panel::Substitute;
use permanence_service::{ServiceError, Unit};
use permanence_store::ids::{AttendanceId, SittingId};
use permanence_store::{Conn, StoreError};

use super::record::{Apology, Attendance, Capacity};
use super::saving::store_in_txn;
use super::scope::absent;
use super::service::{Present, entry};
use super::store::attendance_list_of_sitting;
use super::typed_names::{apology_name, name_apologies};
use crate::members::record::PanelMember;
use crate::sittings::record::Sitting;
use crate::sittings::store::sitting_get;

/// A sitting with its attendance list and apologies, while they are being edited.
#[derive(Debug, Clone)]
pub(super) struct DraftAttendance {
    pub(super) sitting: Sitting,
    pub(super) list: Vec<Attendance>,
    /// Each apology, with the name that was typed for it.
    apologies: Vec<(Apology, Option<String>)>,
    pub(super) is_changed: bool,
}

impl DraftAttendance {
    /// Loads the sitting before its list, so that the sitting's version later shows whether the list has changed.
    pub(super) async fn load(
        conn: &mut Conn,
        council: &CouncilCode,
        id: SittingId,
    ) -> Result<Self, ServiceError> {
        let sitting = sitting_get(conn, council, id).await?.ok_or(ServiceError::NotFound)?;
        let list = attendance_list_of_sitting(conn, council, id).await?;
        Ok(Self::new(sitting, list))
    }

    pub(super) fn new(sitting: Sitting, list: Vec<Attendance>) -> Self {
        let apologies = sitting.apologies().into_iter().enumerate();
        let apologies = apologies.map(|(place, it)| (it, apology_name(&sitting, place))).collect();
        Self { sitting, list, apologies, is_changed: false }
    }

    pub(super) fn has_apologies(&self, person: &str) -> bool {
        self.apologies.iter().any(|(it, _)| it.person_ref.as_deref() == Some(person))
    }

    pub(super) fn has_substitute(&self, substitute: &Substitute) -> bool {
        self.list.iter().any(|it| is_seat_of(substitute, it))
    }

    /// Takes the holder of these appointments off the list, and records their apologies.
    /// Their reason is left out, so that it does not reach the minutes.
    pub(super) fn excuse(&mut self, terms: &[PanelMember]) -> Result<(), StoreError> {
        for term in terms {
            self.take_off(|it| {
                it.person_ref == term.person_ref || it.member_id() == Some(term.id)
            })?;
            let is_own = |apology: &Apology| {
                apology.person_ref == term.person_ref && apology.role == term.role
            };
            if !self.apologies.iter().any(|(it, _)| is_own(it)) {
                let (role, person_ref) = (term.role.clone(), term.person_ref.clone());
                self.apologies
                    .push((Apology { role, person_ref, reason: None }, Some(term.name.clone())));
                self.is_changed = true;
            }
        }
        Ok(())
    }

    pub(super) fn remove_apologies(&mut self, person: &str) {
        self.is_changed |= self.has_apologies(person);
        self.apologies.retain(|(it, _)| it.person_ref.as_deref() != Some(person));
    }

    /// Adds a substitute to the list, unless they are on it already.
    pub(super) fn seat(&mut self, substitute: &Substitute, now: DateTime<Utc>) {
        if self.has_substitute(substitute) {
            return;
        }
        let post = &substitute.substitute_for;
        let present = Present {
            person_ref: Some(substitute.person_ref.clone()),
            substitute_for: Some(post.clone()),
            ..Present::new(post.clone(), Capacity::Substitute)
        };
        self.list.push(entry(&present, self.sitting.id, now));
        self.is_changed = true;
    }

    pub(super) fn unseat(&mut self, substitute: &Substitute) -> Result<(), StoreError> {
        self.take_off(|it| is_seat_of(substitute, it))
    }

    /// Stores the list if it was edited.
    ///
    /// # Errors
    /// [`ServiceError::Stale`] if the sitting has changed since it was read.
    pub(super) async fn store_in_txn(mut self, unit: &mut Unit<'_>) -> Result<(), ServiceError> {
        if !self.is_changed {
            return Ok(());
        }
        let (apologies, names): (Vec<_>, Vec<_>) = self.apologies.into_iter().unzip();
        let edited = self.sitting.edit_details(|details| {
            details.apologies = apologies;
            name_apologies(details, &names);
        });
        edited.map_err(StoreError::from)?;
        // New ids keep the order of the list.
        // They also let a decision that is being recorded notice that the list has changed.
        for entry in &mut self.list {
            entry.id = AttendanceId::generate();
        }
        store_in_txn(unit, self.sitting, &self.list, None).await.map(drop)
    }

    /// Takes the matching people off the list.
    /// Their declared interests stay, or a person who stood down for a child would regain access to that child.
    fn take_off(&mut self, is_theirs: impl Fn(&Attendance) -> bool) -> Result<(), StoreError> {
        let gone: Vec<_> =
            self.list.extract_if(.., |it| !it.is_absent() && is_theirs(it)).collect();
        for old in &gone {
            for interest in old.interests() {
                self.list.push(absent(old, interest)?);
            }
        }
        self.is_changed |= !gone.is_empty();
        Ok(())
    }
}

fn is_seat_of(substitute: &Substitute, entry: &Attendance) -> bool {
    entry.capacity == Capacity::Substitute
        && entry.person_ref.as_ref() == Some(&substitute.person_ref)
        && entry.substitute_for.as_ref() == Some(&substitute.substitute_for)
}
