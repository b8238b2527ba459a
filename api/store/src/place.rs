//! Computes digests of where a database is located. The destruction log uses them to tell a database from its copies.

use std::path::Path;
use std::time::UNIX_EPOCH;

use diesel::dsl::sql;
use diesel::sql_types::Text;
use permanence_os::{files, machine};
use sha2::{Digest as _, Sha256};

use crate::conn::on;
use crate::{Backend, Conn, Location, Store, StoreError};

const SERVER_AND_NAME: &str =
    "concat_ws(' ', inet_server_addr(), current_setting('port'), current_database())";
const OBJECT_IDS: &str = "concat_ws(' ', (SELECT oid FROM pg_database WHERE datname = current_database()), '__continuity'::regclass::oid)";

impl Store {
    /// Returns two digests. The *address* stays the same if a backup is restored under the same name; the *place* changes then,
    /// and only survives a restart. An exact clone of the machine has the same two.
    pub async fn address_and_place(&self) -> Result<(String, String), StoreError> {
        let (address, object): (String, String) = match &self.backend {
            Backend::Pg(_) => {
                let query = diesel::select((sql::<Text>(SERVER_AND_NAME), sql::<Text>(OBJECT_IDS)));
                self.read(async |conn: &mut Conn| {
                    Ok::<_, StoreError>(on!(conn, get_result(query))?)
                })
                .await?
            }
            Backend::Sqlite(pool) => {
                let file = pool.path.metadata()?;
                // Some file systems have no time of creation.
                let created = file.created().ok().and_then(|it| it.duration_since(UNIX_EPOCH).ok());
                (
                    address_of(&pool.path)?,
                    format!(
                        "{} {}",
                        files::id_at(&pool.path)?.number,
                        created.unwrap_or_default().as_nanos()
                    ),
                )
            }
        };
        Ok((digest(&address), digest(&(address + &object))))
    }
}

/// A digest of a file's machine and path.
pub fn address_of(file: &Path) -> std::io::Result<String> {
    Ok(digest(&format!("{} {}", machine::id(), file.canonicalize()?.display())))
}

impl Location {
    /// A digest of the file's path, or of the PostgreSQL server and database name without the user and the options. A restore
    /// does not change it.
    pub fn digest(&self) -> std::io::Result<String> {
        Ok(match self {
            Self::Sqlite(path) => digest(&std::path::absolute(path)?.to_string_lossy()),
            Self::Postgres(url) => {
                let address = url.split_once('?').map_or(url.as_str(), |(address, _)| address);
                digest(address.rsplit_once('@').map_or(address, |(_, server)| server))
            }
        })
    }
}

fn digest(text: &str) -> String {
    hex::encode(Sha256::digest(text)).chars().take(16).collect()
}
