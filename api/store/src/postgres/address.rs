//! Parses the URL of a PostgreSQL server. The driver reads most of it; the TLS options, which the driver does not support, are
//! read here.

use std::path::PathBuf;

use percent_encoding::percent_decode_str;
use tokio_postgres::Config;
use tokio_postgres::config::Host;

use crate::StoreError;

/// How a connection is encrypted, and what is checked; the names and their meaning are those of `libpq`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::EnumString)]
#[strum(serialize_all = "kebab-case")]
pub enum TlsMode {
    /// Never encrypted.
    Disable,
    /// Encrypted only if the server insists.
    Allow,
    /// Encrypted if the server supports it. Nothing is checked, so this does not protect from an active attacker.
    Prefer,
    /// Encrypted, without a check of the certificate unless there is a file of trusted authorities.
    Require,
    /// Encrypted, and the certificate is signed by a trusted authority.
    VerifyCa,
    /// As `VerifyCa`, and the certificate is for this host name.
    VerifyFull,
}

/// The authorities that may sign the certificate of the server.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Roots {
    System,
    /// Those in a PEM file.
    File(PathBuf),
}

/// A parsed URL. It has no `Debug`, because it contains the password.
pub struct Address {
    pub(super) config: Config,
    pub mode: TlsMode,
    pub roots: Option<Roots>,
    /// Whether the connection leaves this machine.
    pub(super) is_remote: bool,
}

impl Address {
    /// Parses a URL.
    ///
    /// # Errors
    ///
    /// If the URL or one of its options is invalid. The message never contains a part of the URL.
    pub fn parse(url: &str) -> Result<Self, StoreError> {
        let (base, query) = url.split_once('?').unwrap_or((url, ""));
        let (mut mode, mut roots, mut others) = (None, None, Vec::new());
        for option in query.split('&').filter(|option| !option.is_empty()) {
            match option.split_once('=') {
                Some(("sslmode", value)) => mode = Some(parse_mode(value)?),
                Some(("sslrootcert", value)) if !value.is_empty() => {
                    roots = Some(parse_roots(value))
                }
                Some(("sslrootcert", _)) => {}
                _ => others.push(option),
            }
        }
        let url = if others.is_empty() {
            base.to_owned()
        } else {
            format!("{base}?{}", others.join("&"))
        };
        let mut config: Config = url.parse().map_err(|fault| invalid(&explain(&fault)))?;
        let is_misread = |host: &Host| matches!(host, Host::Tcp(name) if name.contains('@'));
        if config.get_hosts().iter().any(is_misread) {
            return Err(invalid("it has more than one `@`: write `%40` for one in a password"));
        }
        if config.get_hosts().is_empty() {
            // The driver needs a host name for TLS, so an address that is given as `hostaddr` also becomes the host.
            for address in config.get_hostaddrs().to_vec() {
                config.host(address.to_string());
            }
        }
        let is_remote = if config.get_hostaddrs().is_empty() {
            config.get_hosts().iter().any(is_remote)
        } else {
            config.get_hostaddrs().iter().any(|address| !address.is_loopback())
        };
        let mode = match (mode, &roots) {
            (Some(mode), _) => mode,
            (None, Some(Roots::System)) => TlsMode::VerifyFull,
            // On the same machine, encryption protects nothing and costs time, so it is used only if the server insists.
            (None, _) if !is_remote => TlsMode::Allow,
            (None, _) => TlsMode::VerifyFull,
        };
        let mode = match (mode, &roots) {
            (TlsMode::VerifyFull, _) => mode,
            (_, Some(Roots::System)) => {
                return Err(invalid("`sslrootcert=system` works only with `sslmode=verify-full`"));
            }
            (TlsMode::VerifyCa, None) => {
                return Err(invalid(
                    "`sslmode=verify-ca` needs `sslrootcert` with the file of the authority",
                ));
            }
            (TlsMode::Require, Some(Roots::File(_))) => TlsMode::VerifyCa,
            _ => mode,
        };
        // A server does not encrypt connections through a socket file.
        let is_file = |host: &Host| !matches!(host, Host::Tcp(_));
        let is_local_file = config.get_hosts().iter().all(is_file);
        let mode = if is_local_file { TlsMode::Disable } else { mode };
        Ok(Self { config, mode, roots, is_remote })
    }
}

fn parse_mode(value: &str) -> Result<TlsMode, StoreError> {
    let why = "`sslmode` is one of `disable`, `allow`, `prefer`, `require`, `verify-ca` and `verify-full`";
    value.parse().map_err(|_| invalid(why))
}

fn parse_roots(value: &str) -> Roots {
    match percent_decode_str(value).decode_utf8_lossy().into_owned() {
        system if system == "system" => Roots::System,
        file => Roots::File(PathBuf::from(file)),
    }
}

fn is_remote(host: &Host) -> bool {
    let is_local = |name: &str| {
        name.parse::<std::net::IpAddr>().is_ok_and(|address| address.is_loopback())
            || name.eq_ignore_ascii_case("localhost")
    };
    matches!(host, Host::Tcp(name) if !is_local(name))
}

/// The message of a parse error. Its cause names the invalid option but not the value, so it is safe to show.
fn explain(fault: &tokio_postgres::Error) -> String {
    std::error::Error::source(fault).map_or_else(|| fault.to_string(), ToString::to_string)
}

fn invalid(why: &str) -> StoreError {
    StoreError::unavailable(format!("`database.url` is invalid: {why}"))
}
