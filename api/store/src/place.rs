//! Tells a database from its copies by where it is.

use std::os::unix::fs::MetadataExt as _;
use std::time::UNIX_EPOCH;

use diesel::dsl::sql;
use diesel::sql_types::Text;
use sha2::{Digest as _, Sha256};

use crate::conn::on;
use crate::{Backend, Conn, Location, Store, StoreError};

const IN_POSTGRES: &str = "concat_ws(' ', inet_server_addr(), current_setting('port'), \
    (SELECT oid FROM pg_database WHERE datname = current_database()), '__continuity'::regclass::oid)";

impl Store {
    /// A digest that a restart keeps and a copy does not. Only an exact clone of the machine has the same one.
    pub async fn place(&self) -> Result<String, StoreError> {
        let place: String = match &self.backend {
            Backend::Pg(_) => {
                let query = diesel::select(sql::<Text>(IN_POSTGRES));
                self.read(async |conn: &mut Conn| {
                    Ok::<_, StoreError>(on!(conn, get_result(query))?)
                })
                .await?
            }
            Backend::Sqlite(pool) => {
                let (path, file) = (pool.path.canonicalize()?, pool.path.metadata()?);
                // A container has no id, and some file systems no time of creation.
                let machine = std::fs::read_to_string("/etc/machine-id").unwrap_or_default();
                let created = file.created().ok().and_then(|it| it.duration_since(UNIX_EPOCH).ok());
                let created = created.unwrap_or_default().as_nanos();
                format!("{machine} {} {} {created}", path.display(), file.ino())
            }
        };
        Ok(digest(&place))
    }
}

impl Location {
    /// A digest of the path, or of the server and the name without the user and the options. A restore keeps it.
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
