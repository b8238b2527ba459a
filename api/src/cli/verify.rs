//! `permanence verify`: checks the audit trail of every council in the database.

use std::io::Write;
use std::path::Path;

use permanence_service::audit::service::verify_chain;
use permanence_service::config::Config;
use permanence_store::audit::audit_councils;
use permanence_store::{Conn, Location, Store, StoreError};

use super::Failure;
use super::backup::explain;

/// The schema of the database is not that of this program.
#[derive(Debug, thiserror::Error)]
#[error("the audit trail was not verified: {0}")]
struct OtherVersion(String);

/// Verifies the audit trail of every council in the database.
///
/// # Errors
///
/// If events are missing or altered, or the database does not exist, has another version or cannot be used.
pub fn verify(config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    if let Location::Sqlite(file) = Location::parse(&config.database.url)?
        && !file.exists()
    {
        return Err(format!("there is no database at {}", file.display()).into());
    }
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(async {
        let store = match Store::connect(&config.database.url).await {
            Err(StoreError::SchemaBehind(why)) => return Err(Failure::from(OtherVersion(why))),
            other => other.map_err(|cause| explain("database", &cause))?,
        };
        let all = async |conn: &mut Conn| audit_councils(conn).await;
        let mut broken = 0;
        for council in store.read::<_, StoreError, _>(all).await? {
            let check = verify_chain(&store, &council).await?;
            match check.broken_at {
                None => {
                    writeln!(out, "{council}: the audit trail is intact, {} events", check.good)?
                }
                Some(at) => {
                    broken += 1;
                    writeln!(
                        out,
                        "{council}: event {at} of the audit trail is missing or altered"
                    )?;
                }
            }
        }
        match broken {
            0 => Ok(()),
            count => Err(format!("the audit trail of {count} council(s) is broken").into()),
        }
    })
}

/// Verifies the database that was just restored from the folder `_backup`.
pub(super) fn restored(
    _backup: &Path,
    config: &Config,
    out: &mut impl Write,
) -> Result<(), Failure> {
    // The backup of another version is restored all the same.
    verify(config, out).or_else(|failure| match failure.downcast::<OtherVersion>() {
        Ok(other) => Ok(writeln!(out, "The audit trail was not verified: {}.", other.0)?),
        Err(failure) => Err(failure),
    })
}
