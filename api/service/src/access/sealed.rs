//! Seals the records up to an adoption. Reading them needs a grant of access; a post on the child's restricted case is not
//! enough.
//!
//! The seal is derived from the audit log. If it used the current records, anyone who can correct the adoption could lift
//! it.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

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
use crate::signs::{EPISODE, Sign, day_in};

tokio::task_local! {
    /// The records that are sealed for the caller of the running request. The released type of a scope covers only whole cases.
    static OF_REQUEST: RefCell<Vec<Sealed>>;
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sealed {
    pub case_id: CaseId,
    order_on: NaiveDate,
    pub records: BTreeSet<AnyId>,
    /// The sittings that heard the child then, and their minutes.
    pub(super) shared: BTreeSet<AnyId>,
    /// The notes of the facts that were set then. A value that still applies is needed for today's work.
    pub(super) notes: BTreeSet<String>,
}

impl Sealed {
    /// Whether a request for this record would show sealed content.
    #[must_use]
    pub fn covers(&self, id: AnyId) -> bool {
        self.records.contains(&id) || self.shared.contains(&id)
    }
}

/// Runs a request, for which [`withhold`] can then name sealed records.
pub async fn withholding<T>(request: impl Future<Output = T>) -> T {
    OF_REQUEST.scope(RefCell::default(), request).await
}

/// Keeps these records from the rest of the running request. Returns false outside a request.
#[must_use]
pub fn withhold(sealed: &[Sealed]) -> bool {
    OF_REQUEST.try_with(|all| all.borrow_mut().extend_from_slice(sealed)).is_ok()
}

/// Whether a record is sealed for the caller. Ask on the task of the request, and not inside a query or a transaction, which can
/// run on another. Jobs and commands have no caller from whom anything is sealed.
#[must_use]
pub fn is_sealed(id: AnyId) -> bool {
    any_of_request(|it| it.records.contains(&id))
}

/// The same for the note of a fact.
#[must_use]
pub fn is_sealed_note(case_id: CaseId, note: &str) -> bool {
    any_of_request(|it| it.case_id == case_id && it.notes.contains(note))
}

/// The day of the adoption order, if the case has records that are sealed for the caller.
#[must_use]
pub fn sealed_up_to(case_id: CaseId) -> Option<NaiveDate> {
    OF_REQUEST
        .try_with(|all| Some(all.borrow().iter().find(|it| it.case_id == case_id)?.order_on))
        .ok()?
}

/// A loaded page without the sealed records. Its cursor stays, so the page may be short.
#[must_use]
pub fn unsealed<R: Audited, K>((mut rows, next): (Vec<R>, K)) -> (Vec<R>, K) {
    rows.retain(|it| !is_sealed(it.subject().id));
    (rows, next)
}

fn any_of_request(is_it: impl Fn(&Sealed) -> bool) -> bool {
    OF_REQUEST.try_with(|all| all.borrow().iter().any(is_it)).unwrap_or(false)
}

/// What a post gives on a restricted case with these changes, which are oldest first.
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
        // The child has not returned, or nothing says which records are sealed.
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

/// The records that are dated up to the order, or were entered before the next time in care was.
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
        }
    }
    Sealed { case_id, order_on, records, shared, notes }
}

/// The start of care that an imported list shows. Its episode may come months later, with the next return.
fn listed_start(record: &Value) -> Option<NaiveDate> {
    let mut facts = record.get("facts")?.as_array()?.iter();
    day_in(
        facts.find(|it| it.get("name").is_some_and(|name| name == BECAME_LOOKED_AFTER_ON))?,
        "value",
    )
}
