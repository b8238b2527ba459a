//! `permanence migrate`: updates the database schema to this version.

use std::io::Write;

use permanence_host::plugins;
use permanence_panel::due_work::chairs;
use permanence_panel::tasks::upgraded;
use permanence_service::config::Config;
use permanence_store::causes::with_causes;
use permanence_store::clock::Clock;
use permanence_store::{Conn, Location, Moment, Store, StoreError, migrations};

use super::{Failure, rulebooks, runtime};

const APPOINT_CHAIRS: &str = "Ask the panel administrator to appoint them (`appointMember`), with the user ids with which they sign \
    in. The role panel_chair alone gives no papers, no weekly list and no decision.";

/// Applies pending migrations and prints one line for each. With nothing to do it only reads.
pub fn run(database: &str, out: &mut impl Write) -> Result<(), StoreError> {
    let new = match Location::parse(database)? {
        Location::Sqlite(file) if !file.exists() => Some(file),
        _ => None,
    };
    let applied = migrations::run(database)?;
    if applied.is_empty() {
        writeln!(out, "The database is up to date.")?;
    }
    for version in &applied {
        writeln!(out, "Applied {version}.")?;
    }
    // Another process may have been faster.
    if let Some(file) = new.filter(|_| !applied.is_empty()) {
        writeln!(out, "Created a new, empty database: {}", std::path::absolute(file)?.display())?;
    }
    match migrations::remove_old_traces(database) {
        Ok(false) => {}
        Ok(true) => {
            writeln!(out, "Rebuilt the database file, so that it has no traces of deleted data.")?
        }
        Err(cause) => writeln!(
            out,
            "Warning: the database file still has traces of deleted data, such as imported files ({}). Removing them needs \
            free space of its size both beside it and in the temporary folder. The next `permanence migrate` tries again.",
            with_causes(&cause)
        )?,
    }
    // The caller's thread may have a runtime already.
    let recorded = std::thread::scope(|scope| scope.spawn(|| record_changes(database)).join());
    match recorded.unwrap_or(Err(StoreError::Abandoned))? {
        0 => {}
        count => writeln!(out, "Recorded the change of {count} notice(s) in the audit log.")?,
    }
    Ok(())
}

/// Prints each panel without an appointed chair. The database is ready by then, so a fault here is only a warning.
pub(super) fn name_panels_without_chair(
    config: &Config,
    out: &mut impl Write,
) -> std::io::Result<()> {
    match panels_without_chair(config) {
        Ok(panels) if panels.is_empty() => Ok(()),
        Ok(panels) => {
            panels.iter().try_for_each(|panel| writeln!(out, "No appointed chair: {panel}"))?;
            writeln!(out, "{APPOINT_CHAIRS}")
        }
        Err(cause) => {
            writeln!(
                out,
                "Warning: the panels' chairs were not checked: {}",
                with_causes(cause.as_ref())
            )
        }
    }
}

fn panels_without_chair(config: &Config) -> Result<Vec<String>, Failure> {
    let councils = plugins::load(&rulebooks::settings(config, config.is_development())?)?.councils;
    let today = config.clock()?.today();
    runtime()?.block_on(async {
        let store = Store::connect(config.database.url_for_migrations()).await?;
        let mut found = Vec::new();
        for council in councils.iter() {
            let (code, Some(policy)) = (council.code(), council.policy().on(today)) else {
                continue;
            };
            let read = async |conn: &mut Conn| {
                chairs::panels_without_chair(conn, code, policy, today).await
            };
            let panels = store.read(read).await?;
            found.extend(panels.into_iter().map(|it| format!("{code}, panel {it}")));
        }
        Ok(found)
    })
}

/// Keeps a copy of an installation from migrating the live database, whose `migration_url` the copy may still have.
pub(super) fn refuse_other_database(config: &Config) -> Result<(), Failure> {
    let digest = |url: &str| Ok::<_, Failure>(Location::parse(url)?.digest()?);
    if config.copy && digest(&config.database.url)? != digest(config.database.url_for_migrations())?
    {
        return Err("`copy` is set, and `database.migration_url` names another server or database than `database.url`".into());
    }
    Ok(())
}

/// Adds to the audit log what migrations have changed in records.
fn record_changes(database: &str) -> Result<usize, StoreError> {
    runtime()?.block_on(async {
        let store = match Store::connect(database).await {
            // A newer version has migrated the database, and has done this too.
            Err(StoreError::SchemaBehind(_)) => return Ok(0),
            other => other?,
        };
        let recorded = upgraded::record_all(&store, Moment::new(Clock::System.now()).utc()).await;
        recorded.map_err(|cause| StoreError::unavailable(with_causes(&cause)))
    })
}
