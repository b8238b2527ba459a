//! Repeats an approved redaction in a database that was restored from a backup, and so has the removed data again.
//! The redaction comes from the destruction log, which is kept outside the database.

use permanence_cases::merged::{merged_into, with_duplicates};
use permanence_cases::store::case_get;
use permanence_panel::papers::store::paper_get;
use permanence_service::{ServiceError, Unit};
use permanence_store::audit::redaction::audit_lock_in_txn;
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::ids::CaseId;
use permanence_store::keyed::{Create as _, Update as _};
use permanence_store::{ALL_ROWS, CaseScope};

use super::apply;
use super::gather::gather;
use super::log::Entry;
use super::person::gather_person;
use super::record::{Redaction, RedactionFilter, RedactionStatus, Target};
use super::restore::Outcome;
use super::service::carry_out;
use super::store::{redaction_get, redaction_list};

/// Repeats one redaction. Holds and retention periods do not stop it, because the data was already destroyed once.
///
/// # Errors
/// [`ServiceError::ConflictAt`] if the records must be corrected first, as they were before the redaction;
/// or if the data should be there and is not found, unless it `may_be_missing`.
pub(super) async fn redact(
    unit: &mut Unit<'_>,
    entry: Entry,
    may_be_missing: bool,
) -> Result<Outcome, ServiceError> {
    let mut redaction = Redaction { fingerprint: entry.fingerprint, ..entry.redaction };
    audit_lock_in_txn(unit.tx, unit.council).await?;
    let known = redaction_get(unit.tx, unit.council, redaction.id).await?;
    if known.as_ref().is_some_and(|known| known.status == RedactionStatus::Approved) {
        return Ok(Outcome::Before);
    }
    let (cases, has_case) = cases_of(unit, &redaction).await?;
    let mut all = match redaction.target.person() {
        Some(id) => gather_person(unit.tx, unit.council, id).await?,
        None => gather(unit.tx, unit.council, cases.clone()).await?,
    };
    for id in redaction.removed.wrong_papers.iter().filter(|_| !may_be_missing) {
        let paper = paper_get(unit.tx, unit.council, (*id.as_uuid()).into()).await?;
        if paper.is_some() && all.moves.iter().all(|it| it.wrong.0 != *id) {
            let message = format!(
                "The paper {id} is with the wrong child here. Move it again with `rightBookingId`, or remove it with a redaction."
            );
            return Err(ServiceError::conflict_at("", "not_withdrawn", message));
        }
    }
    let mut text = None;
    if let (Target::Text, Some(fingerprint)) = (redaction.target, &redaction.fingerprint) {
        text = all.keys().iter().find_map(|key| all.text_with(key, fingerprint));
    }
    if redaction.target != Target::Text || text.is_some() {
        all.plan(redaction.target, text.as_deref().unwrap_or_default())?;
    }
    let is_found = !all.affected().is_empty();
    if !is_found && has_case && !may_be_missing && !is_newer(unit, &redaction).await? {
        let message = format!(
            "The case exists, but the data was not found. Have the case checked, and then run `permanence redactions apply` with `--accept-missing {}`.",
            redaction.id
        );
        return Err(ServiceError::conflict_at("", "not_found", message));
    }
    if has_case {
        reject_others(unit, &redaction, cases).await?;
    }
    let rows = carry_out(unit, &mut redaction, all).await?;
    if let Some(known) = known {
        redaction.version = known.version;
        let stored = redaction.update(unit.tx, unit.council, unit.now).await?;
        redaction = stored.ok_or(ServiceError::Stale)?;
    } else {
        redaction.create(unit.tx, unit.council).await?;
    }
    apply::log(unit, &redaction, &rows).await?;
    Ok(if is_found { Outcome::Now } else { Outcome::NothingFound })
}

/// The cases that an entry covered, and whether the database has any of them.
async fn cases_of(
    unit: &mut Unit<'_>,
    of: &Redaction,
) -> Result<(Vec<CaseId>, bool), ServiceError> {
    let (named, mut has_case) = (of.cases(), false);
    for id in &named {
        let Some(case) = case_get(unit.tx, unit.council, &CaseScope::all(), *id).await? else {
            continue;
        };
        let is_foreign = |id: &CaseId| !named.contains(id);
        if merged_into(&case).iter().chain(&with_duplicates(&case)).any(is_foreign) {
            let message = "The case is merged with another one here. Undo that merge first.";
            return Err(ServiceError::conflict_at("", "case_merged", message));
        }
        has_case = true;
    }
    Ok((named, has_case))
}

/// Whether the data is known to have been entered after the backup.
async fn is_newer(unit: &mut Unit<'_>, redaction: &Redaction) -> Result<bool, ServiceError> {
    let Some(first) = redaction.removed.first_position else { return Ok(false) };
    let (all, before) = (AuditFilter::default(), Some(first.saturating_sub(1)));
    let next = audit_list(unit.tx, unit.council, &all, before, false, 1).await?;
    Ok(next.first().is_none_or(|event| event.seq != first))
}

/// Rejects the other pending redactions of these cases, which hold a copy of their text.
/// None was pending when this one was approved, so the restore has lost their rejection.
async fn reject_others(
    unit: &mut Unit<'_>,
    approved: &Redaction,
    cases: Vec<CaseId>,
) -> Result<(), ServiceError> {
    let pending = RedactionFilter { status: Some(RedactionStatus::Pending), cases, hidden: vec![] };
    let pending = redaction_list(unit.tx, unit.council, &pending, None, ALL_ROWS).await?;
    for mut other in pending.into_iter().filter(|other| other.id != approved.id) {
        other.decide(RedactionStatus::Rejected, &unit.caller.actor.id, unit.now);
        unit.update(other, None).await?;
    }
    Ok(())
}
