//! Works out which records of an adopted child are *sealed*: those from before the adoption.
//!
//! This matters when the child returns to care. Their new workers can open the restricted case through their posts, but reading
//! the sealed records needs a grant of access.
//!
//! The seal is derived from the audit log. If it used the current records, anyone who can correct the adoption could lift it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::contract::fact::BECAME_LOOKED_AFTER_ON;
use permanence_core::retention::Adopted;
use permanence_store::StoreError;
use permanence_store::audit::record::{AuditEvent, CaseEvent};
use permanence_store::ids::{AnyId, CaseId};
use serde_json::Value;

use super::readers::Access;
use crate::Audited;
use crate::audit::kinds::{CARE_EVENT, CASE, CASE_FACT};
use crate::pages::whole_page;
use crate::signs::{EPISODE, Sign, day_in};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sealed {
    pub case_id: CaseId,
    order_on: NaiveDate,
    pub records: BTreeSet<AnyId>,
    /// The sittings that heard the child before the adoption, and their minutes. Other children's records share these.
    pub(super) shared: BTreeSet<AnyId>,
    /// The notes of the facts that were set before the adoption. Only the notes are sealed, because a value that still applies is
    /// needed for today's work.
    pub(super) notes: BTreeSet<String>,
}

impl Sealed {
    /// Whether a request for this record would show sealed content.
    #[must_use]
    pub fn covers(&self, id: AnyId) -> bool {
        self.records.contains(&id) || self.shared.contains(&id)
    }
}

/// The records that are sealed for a caller. `None` means that they have not been loaded, and then every record counts as sealed.
#[derive(Debug, Clone)]
pub struct Seal(Option<Arc<[Sealed]>>);

impl Seal {
    /// Seals nothing. For work that shows no records to a caller, or must cover all of them: the task engine, holds and
    /// disposals.
    #[must_use]
    pub fn nothing() -> Self {
        Self::from(Vec::new())
    }

    #[must_use]
    pub const fn unknown() -> Self {
        Self(None)
    }

    /// Adds further sealed records.
    pub(super) fn and(&self, more: &[Sealed]) -> Self {
        match &self.0 {
            Some(all) if !more.is_empty() => [all, more].concat().into(),
            _ => self.clone(),
        }
    }

    #[must_use]
    pub fn hides(&self, id: AnyId) -> bool {
        self.any(|it| it.records.contains(&id))
    }

    /// Whether the note of a fact is sealed.
    #[must_use]
    pub fn hides_note(&self, case_id: CaseId, note: &str) -> bool {
        self.any(|it| it.case_id == case_id && it.notes.contains(note))
    }

    /// The day of the adoption order, if the case has sealed records.
    #[must_use]
    pub fn up_to(&self, case_id: CaseId) -> Option<NaiveDate> {
        let Some(all) = &self.0 else { return Some(NaiveDate::MAX) };
        all.iter().find(|it| it.case_id == case_id).map(|it| it.order_on)
    }

    /// Cuts a page as [`whole_page`] does, and then leaves out the sealed records. The cursor is unchanged, so the page may be
    /// short.
    pub fn page<R: Audited, K>(
        &self,
        found: Vec<R>,
        limit: u16,
        key: impl FnOnce(&R) -> K,
    ) -> (Vec<R>, Option<K>) {
        let (mut rows, next) = whole_page(found, limit, key);
        rows.retain(|it| !self.hides(it.subject().id));
        (rows, next)
    }

    pub(crate) const fn is_known(&self) -> bool {
        self.0.is_some()
    }

    fn any(&self, is_it: impl Fn(&Sealed) -> bool) -> bool {
        self.0.as_ref().is_none_or(|all| all.iter().any(is_it))
    }
}

impl From<Vec<Sealed>> for Seal {
    fn from(all: Vec<Sealed>) -> Self {
        Self(Some(all.into()))
    }
}

/// How much of a restricted case a post on it lets a person see. `log` is the case's audit events, oldest first.
pub(super) fn by_post(
    case_id: CaseId,
    is_open: bool,
    log: Vec<CaseEvent>,
    today: NaiveDate,
) -> Result<Access, StoreError> {
    let mut versions = Vec::new();
    for CaseEvent { event, .. } in log {
        let record: Value = serde_json::from_str(event.document.as_deref().unwrap_or("null"))?;
        versions.push((event, record));
    }
    Ok(match adoption(&versions, today) {
        None => Access::Whole,
        Some(Adopted::On(day)) if is_open => Access::Without(up_to(day, case_id, &versions)),
        // The adopted child has not returned to care, or the adoption has no date from which to tell which records are sealed.
        Some(_) => Access::Hidden,
    })
}

/// The latest adoption that the records have shown since the case was restricted.
fn adoption(versions: &[(AuditEvent, Value)], today: NaiveDate) -> Option<Adopted> {
    let (mut shown, mut latest, mut is_restricted) = (BTreeMap::new(), None, false);
    for (event, record) in versions {
        let adopted = Sign::of_record(&event.subject_kind, record).and_then(|it| it.adopted());
        let adopted = adopted.filter(|it| it.day() <= Some(today));
        shown.insert(event.subject_id, adopted);
        latest = match event.restriction() {
            Some(true) if !is_restricted => shown.values().copied().max().flatten(),
            _ => latest.max(adopted),
        };
        is_restricted = event.restriction().unwrap_or(is_restricted);
    }
    latest
}

/// The records to seal: those dated up to the adoption order, those entered before the child's return to care was recorded, and
/// later tasks about any of them.
fn up_to(order_on: NaiveDate, case_id: CaseId, versions: &[(AuditEvent, Value)]) -> Sealed {
    let (mut records, mut shared, mut notes) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    let mut is_back = false;
    for (event, record) in versions {
        let (kind, text) = (&event.subject_kind, |name: &str| record.get(name)?.as_str());
        is_back |= listed_start(record) > Some(order_on);
        let Some(id) = event.subject_id.filter(|_| kind != CASE.name) else { continue };
        if kind == CARE_EVENT.name && day_in(record, "startedOn") > Some(order_on) {
            is_back |= text("kind") == Some(EPISODE);
            records.remove(&id);
        } else if kind == CASE_FACT.name {
            notes.extend(text("note").filter(|_| !is_back).map(str::to_owned));
        } else if !is_back
            || kind == CARE_EVENT.name
            || day_in(record, "decidedOn").is_some_and(|on| on <= order_on)
        {
            records.insert(id);
            shared.extend(text("sittingId").and_then(|it| it.parse::<AnyId>().ok()));
        } else if subject_of_task(record).is_some_and(|it| records.contains(&it)) {
            records.insert(id);
        }
    }
    Sealed { case_id, order_on, records, shared, notes }
}

/// The record that a task or a notice is about, and whose content it would reveal: another task, or else its decision, or else
/// its booking.
fn subject_of_task(record: &Value) -> Option<AnyId> {
    record.get("dueKey")?;
    let mut named = ["/details/followUpId", "/decisionId", "/bookingId"].into_iter();
    named.find_map(|pointer| record.pointer(pointer)?.as_str())?.parse().ok()
}

/// The day on which care began according to an imported list of children. The matching episode may arrive months later, with the
/// next return.
fn listed_start(record: &Value) -> Option<NaiveDate> {
    let mut facts = record.get("facts")?.as_array()?.iter();
    day_in(
        facts.find(|it| it.get("name").is_some_and(|name| name == BECAME_LOOKED_AFTER_ON))?,
        "value",
    )
}
