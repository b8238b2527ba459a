//! Attaches an uploaded file to a paper as its next version, and checks who may read the file.

use std::slice::from_ref;

use permanence_service::external::record::ABSENT;
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{FileId, PaperId};

use super::changed_text::{bookings_with, others_in_txn, withdraw_approvals_in_txn};
use super::content::{ReceivedFile, discard};
use super::record::{Paper, PaperFile};
use super::service::changeable;
use super::store::paper_get;
use super::store_files::file_upload_end_in_txn;
use crate::bookings::additions::current_in_txn;
use crate::bookings::item::Item;
use crate::bookings::record::Booking;
use crate::bookings::service::load_as_stored;
use crate::legal_advice::service::is_readable;
use crate::posts::privilege::Privilege;
use crate::sittings::store::sitting_lock_in_txn;

const LOG_TARGET: &str = "permanence_api::papers";

/// Maximum number of versions of the file of one paper.
const MAX_VERSIONS: u32 = 100;

/// A paper with its item, if that is within the caller's scope.
pub(super) async fn load(
    context: &CouncilContext,
    id: PaperId,
) -> Result<(Paper, Item), ServiceError> {
    let found = context.read(async |conn, council| paper_get(conn, council, id).await);
    let paper = found.await?.ok_or(ServiceError::NotFound)?;
    let item = load_as_stored(context, paper.booking_id).await?;
    Ok((paper, item))
}

/// Whether a caller who sees a paper may read its file.
pub async fn may_read(
    context: &CouncilContext,
    privilege: &Privilege,
    paper: &Paper,
) -> Result<bool, ServiceError> {
    match &privilege.scope {
        _ if !paper.is_privileged() => Ok(true),
        Some(scope) => is_readable(context, scope, paper.case_id).await,
        None => Ok(false),
    }
}

/// Adds a version to the file of a paper, unless the latest one has this content.
/// Replacing a file removes the paper's approvals.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the paper takes no more files.
pub(super) async fn upload(
    context: &CouncilContext,
    id: PaperId,
    admits: Option<Admits>,
    mut arrived: ReceivedFile,
) -> Result<(Paper, Booking), ServiceError> {
    let (paper, item) = load(context, id).await?;
    let booking = item.booking.clone();
    let Some(version) = next_version(&paper, &booking, admits.as_ref(), &arrived.sha256)? else {
        return Ok((paper, booking));
    };
    let sharing = bookings_with(context, &item, &paper).await?;
    let file = PaperFile {
        id: FileId::generate(),
        version,
        file_type: arrived.file_type,
        size: arrived.size,
        sha256: arrived.sha256.clone(),
        uploaded_at: context.services.now(),
        unreadable: arrived.unreadable,
    };
    let (store, council, file_id) = (&context.services.store, &context.caller.council, file.id);
    let attached = match arrived.store(store, council, file_id, id).await {
        Ok(()) => attach(context, id, booking, sharing, admits, file).await,
        Err(fault) => Err(fault.into()),
    };
    let is_taken = |(paper, _): &(Paper, Booking)| paper.file().is_some_and(|it| it.id == file_id);
    if !attached.as_ref().is_ok_and(is_taken)
        && let Err(fault) = discard(store, council, file_id).await
    {
        let error = &fault as &dyn std::error::Error;
        tracing::warn!(target: LOG_TARGET, error, "unused file not removed; the jobs remove it later");
    }
    attached
}

/// Gives a paper a stored file. Both the paper and its booking can have changed while the file was stored.
async fn attach(
    context: &CouncilContext,
    id: PaperId,
    before: Booking,
    sharing: Vec<Booking>,
    admits: Option<Admits>,
    file: PaperFile,
) -> Result<(Paper, Booking), ServiceError> {
    let work = context.work();
    work.write(async move |unit| {
        sitting_lock_in_txn(unit.tx, unit.council, before.sitting_id).await?;
        let booking = current_in_txn(unit, before.id).await?;
        let mut paper =
            paper_get(unit.tx, unit.council, id).await?.ok_or(ServiceError::NotFound)?;
        let Some(version) = next_version(&paper, &booking, admits.as_ref(), &file.sha256)? else {
            return Ok((paper, booking));
        };
        if !file_upload_end_in_txn(unit.tx, unit.council, file.id).await? {
            return Err(ServiceError::Conflict("The upload took too long. Send it again.".into()));
        }
        let others = others_in_txn(unit, &paper, &sharing).await?;
        // If this paper only records an approval of another paper, a different file invalidates that approval.
        let approves_other_file = others.iter().any(|other| {
            paper.is_approval_among(from_ref(other))
                && other.file().is_some_and(|it| it.sha256 != file.sha256)
        });
        if paper.file().is_some() || approves_other_file {
            withdraw_approvals_in_txn(unit, &paper, &others).await?;
            paper.clear_approvals()?;
        }
        let file = PaperFile { version, uploaded_at: unit.now, ..file };
        paper.edit_details(|details| details.files.push(file)).map_err(StoreError::from)?;
        Ok((unit.update(paper, None).await?, booking))
    })
    .await
}

/// The version that a file with this digest gets; `None` if it is the latest one.
fn next_version(
    paper: &Paper,
    booking: &Booking,
    admits: Option<&Admits>,
    sha256: &str,
) -> Result<Option<u32>, ServiceError> {
    let latest = paper.file();
    if admits.is_some_and(|admits| !(admits(paper.version) || (latest.is_none() && admits(ABSENT))))
    {
        return Err(ServiceError::Stale);
    }
    if paper.withdrawn_on.is_some() {
        return Err(ServiceError::Conflict("The paper is withdrawn.".into()));
    }
    if latest.as_ref().is_some_and(|file| file.sha256 == sha256) {
        return Ok(None);
    }
    changeable(paper, booking)?;
    match latest.map_or(0, |file| file.version) {
        MAX_VERSIONS.. => Err(ServiceError::Conflict(format!(
            "The file has {MAX_VERSIONS} versions, which is the limit. Submit a new paper."
        ))),
        version => Ok(Some(version + 1)),
    }
}
