//! The use cases of redactions: one person asks for data to be removed and gets a preview, and a second person approves or rejects the request.

use std::collections::BTreeSet;

use itertools::Itertools as _;
use permanence_cases::disposed;
use permanence_cases::disposed::text::fingerprint;
use permanence_cases::merged::{Duplicate, MERGED_FROM, merged_into, with_duplicates};
use permanence_cases::owners::Owners;
use permanence_cases::retention::{hold_in_force, kept_until};
use permanence_cases::service::case_of;
use permanence_core::FactName;
use permanence_core::case::CaseStatus;
use permanence_service::records::Case;
use permanence_service::{Caller, Creation, Idempotent, ServiceError, Services, Unit};
use permanence_store::audit::redaction::{Changes, audit_lock_in_txn};
use permanence_store::ids::{AnyId, CaseId, RedactionId};
use permanence_store::keyed::Update as _;
use permanence_store::of_cases::distinct;
use permanence_store::{ALL_ROWS, Conn, StoreError};
use serde::Deserialize as _;
use serde_json::Value;

use super::gather::{GatheredPieces, gather};
use super::person::gather_person;
use super::piece::{About, PieceLocation};
use super::record::{
    Redaction, RedactionFilter, RedactionPreview, RedactionReason, RedactionStatus, Removed, Target,
};
use super::store::{import_is_running, redaction_get, redaction_list};
use super::{apply, log, unseen};
use crate::tables::Table;

/// What a request asks to remove.
#[derive(Clone)]
pub enum RequestedTarget {
    Text(String),
    Record(RecordName),
    EarlierVersions(RecordName),
    Case,
    Person(AnyId),
}

#[derive(Clone)]
pub enum RecordName {
    Id(AnyId),
    /// A fact is named by its name, because it has no id in the API.
    Fact(FactName),
}

/// A redaction, with its preview while it is pending and can be done.
pub type RedactionWithPreview = (Redaction, Option<RedactionPreview>);

pub async fn create(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    requested: RequestedTarget,
    reason: RedactionReason,
    once: Idempotent<RedactionWithPreview>,
) -> Result<Creation<RedactionWithPreview>, ServiceError> {
    let (work, services) = (services.work(caller), services.clone());
    work.create(once, async move |unit| {
        // No change may come between the preview and the event of the request.
        audit_lock_in_txn(unit.tx, unit.council).await?;
        let person = if let RequestedTarget::Person(id) = requested { Some(id) } else { None };
        let (case, all) = covered(unit.tx, unit.caller, case_id, person).await?;
        let (target, text) = match requested {
            RequestedTarget::Text(text) => (Target::Text, Some(text)),
            RequestedTarget::Record(named) => (all.target(&named, false)?, None),
            RequestedTarget::EarlierVersions(named) => (all.target(&named, true)?, None),
            RequestedTarget::Case => (Target::Case, None),
            RequestedTarget::Person(record_id) => (Target::Person { record_id }, None),
        };
        let redaction = Redaction {
            id: RedactionId::generate(),
            case_id,
            target,
            text,
            fingerprint: None,
            reason,
            status: RedactionStatus::Pending,
            requested_by: unit.caller.actor.id.clone(),
            decided_by: None,
            decided_at: None,
            removed: Removed::default(),
            overwritten_at: None,
            version: 1,
            created_at: unit.now,
            updated_at: unit.now,
        };
        refuse(unit.tx, &services, unit.caller, case.as_ref(), &redaction).await?;
        let preview =
            preview(unit.tx, &services, unit.caller, case.as_ref(), &redaction, all).await?;
        unit.create(&redaction, None).await?;
        Ok((redaction, Some(preview)))
    })
    .await
}

pub async fn get(
    services: &Services,
    caller: &Caller,
    id: RedactionId,
) -> Result<RedactionWithPreview, ServiceError> {
    let (work, services) = (services.work(caller), services.clone());
    work.list(async move |conn, caller| {
        let redaction = visible(conn, caller, id).await?;
        if redaction.status != RedactionStatus::Pending {
            return Ok((redaction, None));
        }
        let (case, all) =
            covered(conn, caller, redaction.case_id, redaction.target.person()).await?;
        match preview(conn, &services, caller, case.as_ref(), &redaction, all).await {
            Ok(preview) => Ok((redaction, Some(preview))),
            // The records have changed, so the redaction cannot be carried out. An attempt to approve it returns the reason.
            Err(ServiceError::ConflictAt(_) | ServiceError::Invalid(_)) => Ok((redaction, None)),
            Err(fault) => Err(fault),
        }
    })
    .await
}

pub async fn list(
    services: &Services,
    caller: &Caller,
    filter: RedactionFilter,
    after: Option<RedactionId>,
    limit: u16,
) -> Result<(Vec<Redaction>, Option<RedactionId>), ServiceError> {
    let filter = RedactionFilter { hidden: caller.scope.hidden.clone(), ..filter };
    let key = |redaction: &Redaction| redaction.id;
    let page = services.work(caller).page(limit, key, async move |conn, caller, rows| {
        redaction_list(conn, &caller.council, &filter, after, rows).await
    });
    page.await
}

/// Approves a redaction and carries it out, or rejects it. Repeating a decision changes nothing.
pub async fn decide(
    services: &Services,
    caller: &Caller,
    id: RedactionId,
    approve: bool,
) -> Result<Redaction, ServiceError> {
    let (work, within) = (services.work(caller), services.clone());
    let status = if approve { RedactionStatus::Approved } else { RedactionStatus::Rejected };
    work.write(async move |unit| {
        audit_lock_in_txn(unit.tx, unit.council).await?;
        let mut redaction = visible(unit.tx, unit.caller, id).await?;
        match redaction.status {
            RedactionStatus::Pending => {}
            decided if decided == status => return Ok(()),
            _ => return Err(conflict("already_decided", "The redaction is already decided.")),
        }
        let text = redaction.decide(status, &unit.caller.actor.id, unit.now);
        if !approve {
            return unit.update(redaction, None).await.map(drop);
        }
        if redaction.requested_by == unit.caller.actor.id {
            return Err(conflict("same_person", "Another person must approve your request."));
        }
        let (case, mut all) =
            covered(unit.tx, unit.caller, redaction.case_id, redaction.target.person()).await?;
        refuse(unit.tx, &within, unit.caller, case.as_ref(), &redaction).await?;
        let key = all.keys().into_iter().next().unwrap_or_default();
        let texts = all.plan(redaction.target, text.as_deref().unwrap_or_default())?;
        let fingerprints = |all: &BTreeSet<String>| {
            (!all.is_empty()).then(|| all.iter().map(|it| fingerprint(&key, it)).join(" "))
        };
        redaction.fingerprint = match (redaction.target, &case) {
            (Target::Case, Some(case)) => {
                Some(disposed::fingerprint(unit.tx, unit.council, case).await?)
            }
            (Target::Record { record_id }, _) => {
                let mut marks = all.source_marks(record_id);
                if !marks.is_empty() {
                    // The texts are recognised too, in case the source gives the record another id.
                    marks.extend(all.only_removed(texts));
                }
                fingerprints(&marks)
            }
            (Target::EarlierVersions { .. }, _) => fingerprints(&all.sent_names),
            _ => text.as_ref().map(|text| fingerprint(&key, text)),
        };
        all.refuse_plan(unit.tx, &within, unit.caller, redaction.target).await?;
        unseen::refuse(unit, id, &all).await?;
        let rows = carry_out(unit, &mut redaction, all).await?;
        let stored = redaction.update(unit.tx, unit.council, unit.now).await?;
        apply::log(unit, &stored.ok_or(ServiceError::Stale)?, &rows).await
    })
    .await?;
    if approve {
        log::finish(services, &caller.council).await;
    }
    services.store.read(async |conn: &mut Conn| visible(conn, caller, id).await).await
}

/// Stores the edited records, and notes in the redaction what was removed.
/// Returns the edited rows of the audit log, which the caller stores.
pub(super) async fn carry_out(
    unit: &mut Unit<'_>,
    redaction: &mut Redaction,
    mut all: GatheredPieces,
) -> Result<Vec<Changes>, ServiceError> {
    let (removed, rows) = apply::records(unit, &mut all).await?;
    let wrong_papers = all.moves_to_changed().iter().map(|it| it.wrong.0).collect();
    let duplicate_ids = all.cases.into_iter().filter(|id| *id != redaction.case_id).collect();
    let oldest = rows.iter().flat_map(|row| &row.events).map(|event| event.seq).min();
    let first_position = redaction.removed.first_position.or(oldest);
    redaction.removed = Removed { duplicate_ids, first_position, wrong_papers, ..removed };
    Ok(rows)
}

/// Loads what a redaction covers: a case with its pieces, or the pieces of a person.
async fn covered(
    conn: &mut Conn,
    caller: &Caller,
    case_id: CaseId,
    person: Option<AnyId>,
) -> Result<(Option<Case>, GatheredPieces), ServiceError> {
    if let Some(id) = person {
        return Ok((None, gather_person(conn, &caller.council, id).await?));
    }
    let case = case_of(conn, caller, case_id).await?;
    // A list of duplicates that cannot be read would count as none, and their data would stay.
    case.details
        .get(MERGED_FROM)
        .map(Vec::<Duplicate>::deserialize)
        .transpose()
        .map_err(StoreError::from)?;
    let all = gather(conn, &caller.council, with_duplicates(&case)).await?;
    Ok((Some(case), all))
}

/// Loads a redaction unless its case is hidden from the caller.
/// No other scope applies, because the permission always covers the whole council.
async fn visible(
    conn: &mut Conn,
    caller: &Caller,
    id: RedactionId,
) -> Result<Redaction, ServiceError> {
    let found = redaction_get(conn, &caller.council, id).await?;
    found.filter(|it| !caller.scope.hidden.contains(&it.case_id)).ok_or(ServiceError::NotFound)
}

/// Fails if a redaction is not allowed at present, for example during a hold or an import.
/// Both the request and its approval run these checks.
async fn refuse(
    conn: &mut Conn,
    services: &Services,
    caller: &Caller,
    case: Option<&Case>,
    redaction: &Redaction,
) -> Result<(), ServiceError> {
    let (council, today) = (&caller.council, services.today());
    let cases = case.map_or_else(|| vec![redaction.case_id], with_duplicates);
    if case.and_then(merged_into).is_some() {
        let message = "The case was merged into another one. Ask for the redaction of that case, which covers this one.";
        return Err(conflict("case_merged", message));
    }
    let owners = Owners::after_undo(conn, council, &cases).await?;
    let (shared, reached) = (owners.shared_hold(&cases, today), owners.with_mixed_edits(&cases));
    if let Some(hold) = hold_in_force(conn, council, &reached, today).await?.or(shared) {
        return Err(conflict("on_hold", &format!("The hold {hold} forbids removing any data.")));
    }
    // Another pending request holds a copy of its text, which this redaction would miss.
    // That includes requests from before an undone merge.
    let cases = distinct(owners.versions.iter().filter_map(|it| it.event.case_id).chain(cases));
    let pending = RedactionFilter { status: Some(RedactionStatus::Pending), cases, hidden: vec![] };
    let pending = redaction_list(conn, council, &pending, None, ALL_ROWS).await?;
    let mut pending = pending.iter().filter(|it| it.target.person() == redaction.target.person());
    if let Some(other) = pending.find(|other| other.id != redaction.id) {
        let message = format!("Approve or reject the redaction {} first.", other.id);
        return Err(conflict("already_pending", &message));
    }
    if import_is_running(conn, council).await? {
        let message = "An import is in progress, and its files may have the data. Try again when it has ended.";
        return Err(conflict("import_running", message));
    }
    let Some(case) = case else { return Ok(()) };
    if redaction.target == Target::Case && case.status != CaseStatus::Closed {
        return Err(conflict("case_open", "Close the case first."));
    }
    if redaction.reason == RedactionReason::RetentionEnded {
        let message = match kept_until(conn, services, council, case).await? {
            Some(last) if last < today => return Ok(()),
            Some(_) => "The case must still be kept: see its `retention`.",
            None => "A date is missing, so the case is kept without end: see its `retention`.",
        };
        return Err(ServiceError::conflict_at("/reason", "still_retained", message));
    }
    Ok(())
}

async fn preview(
    conn: &mut Conn,
    services: &Services,
    caller: &Caller,
    case: Option<&Case>,
    redaction: &Redaction,
    mut all: GatheredPieces,
) -> Result<RedactionPreview, ServiceError> {
    let siblings = all.heard_jointly().into_iter().filter(|_| redaction.target == Target::Case);
    let discussion_left_to =
        siblings.filter(|it| !caller.scope.hidden.contains(it)).map(Into::into).collect();
    let texts = all.plan(redaction.target, redaction.text.as_deref().unwrap_or_default())?;
    all.refuse_plan(conn, services, caller, redaction.target).await?;
    let (reference, retain_until) = match case {
        Some(case) => {
            (case.reference.clone(), kept_until(conn, services, &caller.council, case).await?)
        }
        None => (all.of_person("name").take(1).collect(), None),
    };
    Ok(RedactionPreview {
        reference,
        retain_until,
        text: redaction.text.clone(),
        records: all.affected(),
        remaining: all.remaining(&texts, &caller.scope.hidden),
        discussion_left_to,
    })
}

fn conflict(code: &str, message: &str) -> ServiceError {
    ServiceError::conflict_at("", code, message)
}

impl GatheredPieces {
    fn target(&self, named: &RecordName, earlier_versions: bool) -> Result<Target, ServiceError> {
        let (pointer, found) = match named {
            RecordName::Id(id) if self.is_left_behind(*id) => {
                return Ok(Target::Record { record_id: *id });
            }
            RecordName::Id(id) => ("/recordId", self.record(*id)),
            RecordName::Fact(name) => {
                let mut facts = self.pieces.iter().filter(|piece| {
                    piece.location == PieceLocation::Record(Table::Facts)
                        && piece.about == About::Child
                });
                let name = Some(name.as_str());
                ("/fact", facts.find(|it| it.document.get("name").and_then(Value::as_str) == name))
            }
        };
        let refused = |code, message| Err(ServiceError::invalid(pointer, code, message));
        let Some(record) = found else {
            return refused("not_found", "The case has no such record.");
        };
        let (record_id, before_version) = (record.id, record.version);
        match record.location {
            PieceLocation::Record(Table::Access | Table::Holds) => refused(
                "not_allowed",
                "Only a text can be removed from a record of access or a hold.",
            ),
            _ if earlier_versions => Ok(Target::EarlierVersions { record_id, before_version }),
            PieceLocation::Record(Table::Cases) => {
                refused("not_allowed", "Use the scope `case` to remove a whole case.")
            }
            _ => Ok(Target::Record { record_id }),
        }
    }

    /// Fails if the planned edits are empty, or reach data that must stay.
    async fn refuse_plan(
        &self,
        conn: &mut Conn,
        services: &Services,
        caller: &Caller,
        target: Target,
    ) -> Result<(), ServiceError> {
        self.refuse_empty(target)?;
        if !self.shared_with.is_empty()
            && let Some(hold) =
                hold_in_force(conn, &caller.council, &self.shared_with, services.today()).await?
        {
            let message = format!(
                "The hold {hold} forbids this: it would change a text in minutes that is also about a child on hold."
            );
            return Err(conflict("on_hold", &message));
        }
        match target.person() {
            Some(id) => self.refuse_named(conn, &caller.council, id).await,
            None => self.refuse_held_papers(conn, &caller.council, services.today()).await,
        }
    }

    fn refuse_empty(&self, target: Target) -> Result<(), ServiceError> {
        let (pointer, message) = match target {
            _ if !self.affected().is_empty() => return Ok(()),
            Target::Person { .. } => ("/recordId", "The council has no person with this id."),
            Target::Text => (
                "/text",
                "No free text of this case has these words. Copy them exactly. A code, a date or the content of a file can be removed only with its record.",
            ),
            _ => {
                ("/recordId", "The record has no earlier value, or no longer belongs to the case.")
            }
        };
        Err(ServiceError::invalid(pointer, "not_found", message))
    }
}
