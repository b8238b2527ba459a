//! Where a database is, as the configuration names it.

use std::path::PathBuf;

use super::StoreError;
use super::moving::has_moved;

/// Names in the connection strings of database programs, such as `host=db password=…`.
const KEYWORDS: [&str; 10] = [
    "host", "hostaddr", "port", "dbname", "user", "password", "sslmode", "service", "server",
    "database",
];

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Location {
    Postgres(String),
    Sqlite(PathBuf),
}

/// The text names a server in a form that is not supported. As the name of a file it would show the password.
#[derive(Debug, thiserror::Error)]
#[error(
    "this is neither the path of an SQLite file nor a PostgreSQL URL. Write a server as \
    `postgres://user:password@host:port/name?sslmode=verify-full`, and `sqlite:` before a file that has such a name"
)]
pub struct UnknownForm;

impl Location {
    /// `postgres://…` and `postgresql://…` are servers; a file is a path, optionally prefixed with `sqlite:`.
    pub fn parse(url: &str) -> Result<Self, UnknownForm> {
        if url.starts_with("postgres://") || url.starts_with("postgresql://") {
            return Ok(Self::Postgres(url.to_owned()));
        }
        match url.strip_prefix("sqlite://").or_else(|| url.strip_prefix("sqlite:")) {
            Some(path) => Ok(Self::Sqlite(path.into())),
            None if url.contains("://") || has_keyword(url) => Err(UnknownForm),
            None => Ok(Self::Sqlite(url.into())),
        }
    }

    /// The message for an operator if there is no database at this location. It suggests creating a new one last, because a new
    /// database would not know which children are restricted.
    #[must_use]
    pub fn missing(&self) -> String {
        let place = match self {
            Self::Sqlite(file) => match has_moved(file) {
                Some(message) => return message,
                None => format!("the disk of {} is mounted", file.display()),
            },
            Self::Postgres(_) => "`database.url` is right".to_owned(),
        };
        format!(
            "the database is missing or has no tables; check that {place}, and that this command has the server's settings \
            (--config FILE, or `permanence-admin` in the package). If it is lost, restore a backup; see docs/restoring.md. For a \
            first installation, run `permanence migrate --new`"
        )
    }
}

impl From<UnknownForm> for StoreError {
    fn from(fault: UnknownForm) -> Self {
        Self::unavailable(fault)
    }
}

fn has_keyword(text: &str) -> bool {
    let is_separator = |letter: char| letter.is_whitespace() || ";\"'".contains(letter);
    let before_signs = text.rsplit('=').skip(1);
    let mut names = before_signs.filter_map(|part| part.trim_end().rsplit(is_separator).next());
    names.any(|name| KEYWORDS.iter().any(|keyword| keyword.eq_ignore_ascii_case(name)))
}
