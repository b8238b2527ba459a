//! Keeps each activated rulebook in the database, so that the digest of a decision leads to the rules that judged it.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_host::plugins::{Council, Councils, Digest, PluginIdentity, from_archive};
use permanence_store::{Conn, Store, StoreError, Tx};
use serde::Serialize;

use super::dropped::dropped;
use super::store::{rulebook_activate_in_txn, rulebook_get, rulebook_last};
use crate::audit::kinds::RULEBOOK;
use crate::{Caller, ServiceError, Services, Subject};

const LOG_TARGET: &str = "permanence_api::rules::kept";

/// The document of the audit event.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Activation<'a> {
    plugin: &'a str,
    plugin_version: &'a str,
    sha256: Digest,
    previous_sha256: Option<String>,
}

/// Records the rules with which a server starts. If they lack a code that open records use, this only warns, whereas a reload
/// fails.
pub async fn record_start(services: &Services) -> Result<(), ServiceError> {
    let dropped = dropped_since_last(&services.store, services.today(), &services.councils).await?;
    for (council, what) in dropped {
        tracing::warn!(target: LOG_TARGET, %council, "the new rulebook drops {what}");
    }
    record(services, &services.councils).await
}

/// The codes and facts that open records use and these councils' rules lack, although the rules that were last in service had
/// them.
pub async fn dropped_since_last(
    store: &Store,
    today: NaiveDate,
    councils: &Councils,
) -> Result<Vec<(CouncilCode, String)>, ServiceError> {
    let mut found = Vec::new();
    for new in councils.iter() {
        let Some(last) = last_digest(store, new.code()).await? else { continue };
        // Rules that this version cannot read must not prevent the start.
        if last != new.plugin().digest
            && let Ok(Some(old)) = archived(store, new.code(), last).await
        {
            let lost = dropped(store, today, &old, new).await?;
            found.extend(lost.into_iter().map(|what| (new.code().clone(), what)));
        }
    }
    Ok(found)
}

/// Stores the rulebooks that differ from the last ones of their councils, each with an audit event, in one transaction.
pub(super) async fn record(services: &Services, councils: &Councils) -> Result<(), ServiceError> {
    let mut changed = Vec::new();
    for council in councils.iter() {
        if last_digest(&services.store, council.code()).await? != Some(council.plugin().digest) {
            changed.push(Arc::clone(council));
        }
    }
    if changed.is_empty() {
        return Ok(());
    }
    let now = services.now();
    let write = async move |tx: &mut Tx| {
        for council in &changed {
            let PluginIdentity { id: plugin, version: plugin_version, digest } = council.plugin();
            let (previous_sha256, position) = rulebook_last(tx, council.code()).await?.unzip();
            if previous_sha256 == Some(digest.to_string()) {
                continue;
            }
            let position = position.unwrap_or_default() + 1;
            if let Some((id, version)) = rulebook_activate_in_txn(tx, council, position).await? {
                let caller =
                    Caller::of_background(council.code(), "system:rules", "activateRulebook");
                let subject = Subject { kind: RULEBOOK.name, id, version, case_id: None };
                let event = Activation { plugin, plugin_version, sha256: *digest, previous_sha256 };
                caller.record_as(tx, now, subject, &event, None)?;
            }
        }
        Ok::<_, ServiceError>(())
    };
    services.store.write(write).await
}

/// A council with the rules that had this digest; `None` if none are kept. Earlier rules are for reading, not for evaluating.
pub async fn council_at(
    services: &Services,
    code: &CouncilCode,
    digest: Digest,
) -> Result<Option<Arc<Council>>, ServiceError> {
    let active = services.councils.get(code.as_str());
    if let Some(active) = active.filter(|active| active.plugin().digest == digest) {
        return Ok(Some(Arc::clone(active)));
    }
    archived(&services.store, code, digest).await
}

async fn archived(
    store: &Store,
    code: &CouncilCode,
    digest: Digest,
) -> Result<Option<Arc<Council>>, ServiceError> {
    let code = code.clone();
    let read = async move |conn: &mut Conn| rulebook_get(conn, &code, &digest.to_string()).await;
    let Some((id, version, document)) = store.list(read).await? else { return Ok(None) };
    let parse = move || from_archive(&document, PluginIdentity { id, version, digest }).ok();
    let council = tokio::task::spawn_blocking(parse).await.ok().flatten();
    Ok(Some(Arc::new(council.ok_or(StoreError::Corrupt("a kept rulebook cannot be read"))?)))
}

async fn last_digest(store: &Store, code: &CouncilCode) -> Result<Option<Digest>, StoreError> {
    let read = async |conn: &mut Conn| rulebook_last(conn, code).await;
    let last = store.read::<_, StoreError, _>(read).await?;
    Ok(last.and_then(|(digest, _)| digest.parse().ok()))
}
