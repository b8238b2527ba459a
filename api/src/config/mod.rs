//! The configuration: typed, with a commented default file, read once at startup.

mod calendar;
mod check;
mod councils;
mod layers;
mod serving;
mod webhooks;

use std::collections::BTreeMap;
use std::path::PathBuf;

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use serde::Deserialize;

use crate::auth::Role;
use crate::clock::Clock;
use crate::plugins::PluginsConfig;
use crate::store::Location;

pub use councils::CouncilSettings;
pub use layers::DEFAULTS;
pub use webhooks::Webhooks;

/// The configuration of the service.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Config {
    /// Operating mode.
    pub mode: Mode,
    /// HTTP server.
    pub server: Server,
    /// Database and data folders.
    pub database: Database,
    /// Council plugins to load.
    pub plugins: PluginsConfig,
    /// Settings by the code of a council.
    pub councils: BTreeMap<String, CouncilSettings>,
    /// The clock.
    pub clock: ClockConfig,
    /// Changes to the built-in bank holidays.
    pub calendar: Calendar,
    /// Imports from watched folders.
    pub imports: Imports,
    /// The daily work.
    pub jobs: Jobs,
    /// Delivery of changes to other systems.
    pub webhooks: Webhooks,
    /// Web origins allowed to use the API from a browser.
    pub cors: Cors,
    /// Logging.
    pub log: Log,
    /// Token issuers.
    pub auth: Auth,
    /// Who sees a child.
    pub access: Access,
    /// Rate limits.
    pub limits: Limits,
}

/// Operating mode.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Mode {
    /// For real cases.
    Production,
    /// For local use and tests.
    Development,
}

/// HTTP server.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Server {
    /// Address to listen on.
    pub host: String,
    /// Port; 0 lets the operating system choose.
    pub port: u16,
    /// Port for metrics; 0 disables them.
    pub metrics_port: u16,
    /// Path under which a reverse proxy publishes the API; empty if it is the root.
    pub path_prefix: String,
    /// Time after which an idle connection is closed, in seconds.
    pub keep_alive_seconds: u64,
    /// Number of threads that handle requests.
    pub workers: usize,
    /// Maximum size of a JSON body in bytes.
    pub body_limit: usize,
    /// Maximum size of a JSON body with files in bytes.
    pub upload_limit: usize,
    /// Maximum total size of the files in a form in bytes.
    pub form_limit: u64,
    /// Time allowed for open requests to finish at shutdown, in seconds.
    pub shutdown_seconds: u64,
}

/// Database and data folders.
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
}

impl Database {
    /// The URL with which migrations are applied.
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

/// The clock.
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

/// Imports from watched folders.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Imports {
    /// Folders whose files are imported automatically.
    pub folders: Vec<ImportFolder>,
    /// Seconds between two scans of the folders.
    pub look_every_seconds: u64,
}

/// A folder whose files are imported automatically.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ImportFolder {
    /// The council that the files belong to.
    pub council: CouncilCode,
    /// Path of the folder. The service moves the files and writes reports there.
    pub path: PathBuf,
}

/// The daily work: reminders, removals, overdue actions.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Jobs {
    /// Minutes between two runs; 0 disables them.
    pub run_every_minutes: u64,
}

/// Web origins allowed to use the API from a browser.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cors {
    /// Allowed origins.
    pub origins: Vec<String>,
}

/// Logging.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Log {
    /// Format of the log.
    pub format: LogFormat,
    /// Filter for log events.
    pub filter: String,
}

/// Format of the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LogFormat {
    /// Human-readable text.
    Text,
    /// JSON, for log processing.
    Json,
}

/// Token issuers.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Auth {
    /// Audience that tokens must name.
    pub audience: String,
    /// Path of the development key.
    pub development_key: PathBuf,
    /// Longest pause between two refreshes of an issuer's keys while tokens name unknown keys, in seconds.
    pub refresh_pause_seconds: u64,
    /// Accepted issuers.
    pub issuers: Vec<Issuer>,
}

/// A token issuer, such as an OpenID provider.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Issuer {
    /// Name of the issuer, as in the `iss` claim.
    pub issuer: String,
    /// URL of its keys; found by OpenID discovery if absent.
    #[serde(default)]
    pub jwks_url: Option<String>,
    /// Accepted signing algorithms.
    pub algorithms: Vec<SigningAlgorithm>,
    /// Audience of its tokens, if it differs from the service's audience.
    #[serde(default)]
    pub audience: Option<String>,
    /// Required `tid` claim, for issuers that serve several tenants.
    #[serde(default)]
    pub tenant: Option<String>,
    /// Scope that the tokens of users must have in `scp` or `scope`.
    #[serde(default)]
    pub required_scope: Option<String>,
    /// Whether tokens that call themselves ID tokens are refused; otherwise the log has a warning.
    #[serde(default)]
    pub refuse_id_tokens: bool,
    /// Councils that its callers have access to, if tokens do not name them.
    #[serde(default)]
    pub councils: Vec<CouncilCode>,
    /// Claim with the councils. If `councils` is also set, the claim can only restrict it.
    #[serde(default)]
    pub councils_claim: Option<String>,
    /// Claim with the caller's permanent id.
    #[serde(default = "subject_claim")]
    pub subject_claim: String,
    /// Claim with the roles.
    #[serde(default = "roles_claim")]
    pub roles_claim: String,
    /// Maps the issuer's role names to roles. Names that are not listed are ignored.
    pub roles: BTreeMap<String, Role>,
    /// Claim with the teams.
    #[serde(default)]
    pub teams_claim: Option<String>,
}

/// Signing algorithm of tokens.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
pub enum SigningAlgorithm {
    /// RSA.
    RS256,
    /// ECDSA on P-256.
    ES256,
    /// Ed25519.
    EdDSA,
}

fn subject_claim() -> String {
    "sub".to_owned()
}

fn roles_claim() -> String {
    "roles".to_owned()
}

/// Who sees a child.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Access {
    /// Whether the narrower rules of `docs/permissions.md` apply.
    pub strict: bool,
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

/// The rate limit of a single caller.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CallerLimit {
    /// Average number of requests per second; 0 disables the limit.
    pub requests_per_second: u32,
    /// Number of requests allowed in a burst.
    pub burst: u32,
}

impl Limits {
    /// The limit of a caller.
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
    /// The file cannot be read.
    #[error("cannot read the configuration file {path}: {cause}")]
    Unreadable {
        /// Path of the file.
        path: PathBuf,
        /// Cause of the error.
        cause: std::io::Error,
    },
    /// The file is not valid TOML.
    #[error("{place} is not valid TOML: {cause}")]
    NotToml {
        /// Name of the file.
        place: String,
        /// Cause of the error.
        cause: String,
    },
    /// A key is unknown, missing or has the wrong type.
    #[error("configuration key `{key}`: {cause}")]
    Key {
        /// Name of the key.
        key: String,
        /// Cause of the error.
        cause: String,
    },
}

impl Config {
    /// Whether the service runs in development mode.
    pub fn is_development(&self) -> bool {
        self.mode == Mode::Development
    }

    /// The configured clock.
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
