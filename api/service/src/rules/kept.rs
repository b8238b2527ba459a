//! Keeps each activated rulebook in the database, so that the digest of a decision leads to the rules that judged it.

use std::sync::Arc;

use permanence_core::CouncilCode;
use permanence_host::plugins::{Council, Councils, Digest, PluginIdentity, from_archive};
use permanence_store::audit::record::Actor;
use permanence_store::{Conn, StoreError, Tx};
use serde::Serialize;

use super::dropped::dropped;
use super::store::{rulebook_activate_in_txn, rulebook_get, rulebook_last};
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

/// Records the rules with which a server starts. Unlike a reload, a start accepts rules that drop something, with a warning.
pub async fn record_start(services: &Services) -> Result<(), ServiceError> {
    for new in services.councils.iter() {
        let Some(last) = last_digest(services, new.code()).await? else { continue };
        // Rules that this version cannot read must not prevent the start.
        if last != new.plugin().digest
            && let Ok(Some(old)) = council_at(services, new.code(), last).await
        {
            for what in dropped(services, &old, new).await? {
                tracing::warn!(target: LOG_TARGET, council = %new.code(), "the new rulebook drops {what}");
            }
        }
    }
    record(services, &services.councils).await
}

/// Stores the rulebooks that differ from the last ones of their councils, each with an audit event, in one transaction.
pub(super) async fn record(services: &Services, councils: &Councils) -> Result<(), ServiceError> {
    let mut changed = Vec::new();
    for council in councils.iter() {
        if last_digest(services, council.code()).await? != Some(council.plugin().digest) {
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
                let caller = Caller {
                    actor: Actor { id: "system:rules".to_owned(), role: None },
                    operation: "activateRulebook",
                    ..Caller::of_jobs(council.code())
                };
                let subject = Subject { kind: "rulebook", id, version, case_id: None };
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
    let code = code.clone();
    let read = async move |conn: &mut Conn| rulebook_get(conn, &code, &digest.to_string()).await;
    let Some((id, version, document)) = services.store.list(read).await? else { return Ok(None) };
    let parse = move || from_archive(&document, PluginIdentity { id, version, digest }).ok();
    let council = tokio::task::spawn_blocking(parse).await.ok().flatten();
    Ok(Some(Arc::new(council.ok_or(StoreError::Corrupt("a kept rulebook cannot be read"))?)))
}

async fn last_digest(
    services: &Services,
    code: &CouncilCode,
) -> Result<Option<Digest>, StoreError> {
    let read = async |conn: &mut Conn| rulebook_last(conn, code).await;
    let last = services.store.read::<_, StoreError, _>(read).await?;
    Ok(last.and_then(|(digest, _)| digest.parse().ok()))
}
