//! The configuration: typed, with a commented default file, read at startup.

mod calendar;
mod check;
mod councils;
mod layers;
mod mail;
mod removed;
mod serving;
mod teams;
mod webhooks;

use std::collections::BTreeMap;
use std::path::PathBuf;

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_host::plugins::PluginsConfig;
use permanence_store::Location;
use permanence_store::clock::Clock;
use serde::Deserialize;

use crate::rights::Role;

pub use councils::CouncilSettings;
pub use layers::DEFAULTS;
pub use mail::{Mail, MailRoute, MailTls, Password};
pub use teams::Teams;
pub use webhooks::Webhooks;

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Config {
    pub mode: Mode,
    /// Whether the database is a copy, which must reach nothing that the live server uses.
    #[serde(default)]
    pub copy: bool,
    pub server: Server,
    pub database: Database,
    pub backup: Backup,
    pub secrets: Secrets,
    pub plugins: PluginsConfig,
    /// Settings by the code of a council.
    pub councils: BTreeMap<String, CouncilSettings>,
    pub clock: ClockConfig,
    pub calendar: Calendar,
    pub imports: Imports,
    pub jobs: Jobs,
    pub webhooks: Webhooks,
    pub mail: Mail,
    pub cors: Cors,
    pub log: Log,
    pub auth: Auth,
    pub limits: Limits,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Mode {
    /// For real cases.
    Production,
    /// For local use and tests.
    Development,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Server {
    pub host: String,
    /// Port; 0 lets the operating system choose.
    pub port: u16,
    /// Port for metrics; 0 disables them.
    pub metrics_port: u16,
    /// Path under which a reverse proxy publishes the API; empty if it is the root.
    pub path_prefix: String,
    /// Time after which an idle connection is closed, in seconds.
    pub keep_alive_seconds: u64,
    pub workers: usize,
    /// Maximum size of a JSON body in bytes.
    pub body_limit: usize,
    /// Maximum size of a JSON body with files in bytes.
    pub upload_limit: usize,
    /// Maximum total size of the files in a form in bytes.
    pub form_limit: u64,
    /// Maximum size of the file of a paper in bytes.
    pub file_limit: u64,
    /// Time allowed for open requests to finish at shutdown, in seconds.
    pub shutdown_seconds: u64,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Database {
    /// Path of an SQLite file, or URL of a PostgreSQL server.
    pub url: String,
    /// URL with which migrations are applied; empty for the same.
    pub migration_url: String,
    /// Folder of the read journal; empty for the default.
    pub reads: String,
    /// Folder for the files of imports in progress; empty for the default.
    pub scratch: String,
    /// Folder for the destruction log and the checkpoints of the audit log; empty for the default.
    pub checkpoints: String,
}

impl Database {
    pub fn url_for_migrations(&self) -> &str {
        if self.migration_url.is_empty() { &self.url } else { &self.migration_url }
    }

    /// The folder of the read journal. By default it is next to the SQLite file.
    pub fn reads_folder(&self) -> PathBuf {
        if !self.reads.is_empty() {
            return PathBuf::from(&self.reads);
        }
        match Location::parse(&self.url) {
            Ok(Location::Sqlite(file)) => {
                let mut name = file.into_os_string();
                name.push(".reads");
                PathBuf::from(name)
            }
            _ => PathBuf::from("permanence.reads"),
        }
    }

    /// The folder of the destruction log. By default it is next to the read journal's folder, and named like it.
    ///
    /// It is not inside that folder, which a restore replaces.
    pub fn checkpoints_folder(&self) -> PathBuf {
        if !self.checkpoints.is_empty() {
            return PathBuf::from(&self.checkpoints);
        }
        let reads = self.reads_folder();
        let Some(name) = reads.file_name().map(|name| name.to_string_lossy()) else {
            return reads.join("checkpoints");
        };
        reads.with_file_name(match name.strip_suffix("reads") {
            Some(stem) => format!("{stem}checkpoints"),
            None => format!("{name}.checkpoints"),
        })
    }

    /// The folder for the files of imports. By default it is the parent of the read journal's folder.
    pub fn scratch_folder(&self) -> PathBuf {
        if !self.scratch.is_empty() {
            return PathBuf::from(&self.scratch);
        }
        match self.reads_folder().parent() {
            Some(parent) if !parent.as_os_str().is_empty() => parent.to_owned(),
            _ => PathBuf::from("."),
        }
    }
}

/// The recipients for whom `permanence backup` encrypts. If both fields are empty, backups are not encrypted.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Backup {
    /// Public keys of `age`.
    pub encrypt_to: Vec<String>,
    /// A file with further public keys.
    pub recipients_file: PathBuf,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Secrets {
    /// File with the keys that encrypt the secrets in the database; empty for none.
    pub key_file: PathBuf,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClockConfig {
    /// Fixed time of the clock; empty for the real time.
    pub fixed: String,
}

/// Changes to the built-in bank holidays.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Calendar {
    /// Additional bank holidays, as `2027-06-04`.
    pub added_bank_holidays: Vec<String>,
    /// Built-in bank holidays that were moved to another day.
    pub removed_bank_holidays: Vec<String>,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Imports {
    pub folders: Vec<ImportFolder>,
    /// Seconds between two scans of the folders.
    pub look_every_seconds: u64,
}

/// A folder whose files are imported automatically.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ImportFolder {
    pub council: CouncilCode,
    /// Path of the folder. The service deletes the files and writes reports there.
    pub path: PathBuf,
    /// Whether each SSD extract has all that the case system holds on the children in it, for the last six years.
    #[serde(default)]
    pub complete: bool,
    /// Whether the children's names in an SSD extract are stored.
    #[serde(default)]
    pub store_names: bool,
    /// `false` deletes the files even during a hold; `true` is refused.
    pub keep_files: Option<bool>,
    /// Days for which the reports stay in the folder. The default applies to no import from before version 2.0.
    pub keep_days: Option<u16>,
}

/// The scheduled work: reminders, removals from agendas, and overdue tasks.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Jobs {
    /// Minutes between two runs; 0 disables them.
    pub run_every_minutes: u64,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cors {
    pub origins: Vec<String>,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Log {
    pub format: LogFormat,
    pub filter: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LogFormat {
    Text,
    Json,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Auth {
    /// Audience that tokens must name.
    pub audience: String,
    pub development_key: PathBuf,
    /// Longest pause between two refreshes of an issuer's keys while tokens name unknown keys, in seconds.
    pub refresh_pause_seconds: u64,
    pub issuers: Vec<Issuer>,
}

/// A token issuer, such as an OpenID provider.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Issuer {
    /// Name of the issuer, as in the `iss` claim.
    pub issuer: String,
    /// URL of its keys; found by OpenID discovery if absent.
    pub jwks_url: Option<String>,
    pub algorithms: Vec<SigningAlgorithm>,
    /// Audience of its tokens, if it differs from the service's audience.
    pub audience: Option<String>,
    /// Required `tid` claim, for issuers that serve several tenants.
    pub tenant: Option<String>,
    /// Scope that the tokens of users must have in `scp` or `scope`.
    pub required_scope: Option<String>,
    /// Councils that its callers have access to, if tokens do not name them.
    #[serde(default)]
    pub councils: Vec<CouncilCode>,
    /// Claim with the councils. If `councils` is also set, the claim can only restrict it.
    pub councils_claim: Option<String>,
    /// Claim with the caller's permanent id.
    #[serde(default = "subject_claim")]
    pub subject_claim: String,
    #[serde(default = "roles_claim")]
    pub roles_claim: String,
    /// Maps the issuer's role names to roles. Names that are not listed are ignored.
    pub roles: BTreeMap<String, Role>,
    pub teams_claim: Option<String>,
    #[serde(default)]
    pub teams: Teams,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
pub enum SigningAlgorithm {
    RS256,
    /// ECDSA on P-256.
    ES256,
    EdDSA,
}

fn subject_claim() -> String {
    "sub".to_owned()
}

fn roles_claim() -> String {
    "roles".to_owned()
}

/// Rate limits for each caller.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Limits {
    /// Average number of requests per second; 0 disables the limit.
    pub requests_per_second: u32,
    /// Number of requests allowed in a burst.
    pub burst: u32,
    /// Limits of single callers, by the value of their issuer's `subject_claim`.
    pub clients: BTreeMap<String, CallerLimit>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CallerLimit {
    /// Average number of requests per second; 0 disables the limit.
    pub requests_per_second: u32,
    /// Number of requests allowed in a burst.
    pub burst: u32,
}

impl Limits {
    #[must_use]
    pub fn of(&self, caller: &str) -> CallerLimit {
        let general =
            CallerLimit { requests_per_second: self.requests_per_second, burst: self.burst };
        self.clients.get(caller).copied().unwrap_or(general)
    }
}

/// An error in the configuration, with the key or file that caused it.
#[derive(Debug, thiserror::Error)]
pub enum ConfigError {
    #[error(
        "cannot read the configuration file {path}: {cause}; check --config or PERMANENCE_CONFIG"
    )]
    Unreadable { path: PathBuf, cause: std::io::Error },
    #[error("{place} is not valid TOML: {cause}")]
    NotToml { place: String, cause: String },
    /// A key is unknown, missing or has the wrong type.
    #[error("configuration key `{key}`: {cause}")]
    Key { key: String, cause: String },
}

impl Config {
    pub fn is_development(&self) -> bool {
        self.mode == Mode::Development
    }

    /// The folder of the destruction log; `None` only for a copy, whose changes must not reach the live server.
    pub fn destruction_log(&self) -> Option<PathBuf> {
        (!self.copy).then(|| self.database.checkpoints_folder())
    }

    fn cut_off_from_live_server(&mut self) {
        if !self.database.reads.is_empty() {
            self.database.reads += "/copy";
        }
        self.imports.folders.clear();
        self.mail.url.clear();
    }

    pub fn clock(&self) -> Result<Clock, ConfigError> {
        if self.clock.fixed.is_empty() {
            return Ok(Clock::System);
        }
        DateTime::parse_from_rfc3339(&self.clock.fixed)
            .map(|moment| Clock::Fixed(moment.with_timezone(&Utc)))
            .map_err(|cause| bad("clock.fixed", cause))
    }
}

fn bad(key: &str, cause: impl ToString) -> ConfigError {
    ConfigError::Key { key: key.to_owned(), cause: cause.to_string() }
}

fn require(is_met: bool, key: &str, cause: &str) -> Result<(), ConfigError> {
    if is_met { Ok(()) } else { Err(bad(key, cause)) }
}

/// Issuer of tokens signed with the development key.
pub const DEVELOPMENT_ISSUER: &str = "urn:permanence:development";
