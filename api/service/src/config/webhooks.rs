//! The settings for webhooks: the hosts to which they may deliver, the proxy, and the retries.

use reqwest::Url;
use serde::Deserialize;

use super::{ConfigError, require};

/// The entry of `allowed_hosts` for all public addresses.
const ANY_PUBLIC: &str = "*";

/// Delivery of changes to other systems.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Webhooks {
    /// Whether private, loopback and link-local addresses are allowed, and addresses without TLS.
    pub allow_private_addresses: bool,
    /// If not empty, the only hosts that receive deliveries; they may be private.
    pub allowed_hosts: Vec<String>,
    /// URL of the proxy for deliveries; empty for none.
    pub proxy: String,
    /// Hosts that are reached without the proxy.
    pub no_proxy: Vec<String>,
    /// Seconds for a receiver to answer.
    pub timeout_seconds: u64,
    /// Seconds between the attempts to deliver a change.
    pub retry_after_seconds: Vec<u32>,
}

impl Webhooks {
    /// Whether `allowed_hosts` has the scheme, host and port of this address.
    pub fn lists(&self, url: &Url) -> bool {
        contains(&self.allowed_hosts, url)
    }

    /// Whether hosts that are not listed may receive deliveries.
    pub fn allows_other_hosts(&self) -> bool {
        self.allowed_hosts.is_empty() || self.allowed_hosts.iter().any(|host| host == ANY_PUBLIC)
    }

    /// Whether a delivery to this address goes through the proxy.
    pub fn uses_proxy(&self, url: &Url) -> bool {
        !self.proxy.is_empty()
            && !crate::outbound::is_loopback(url)
            && !contains(&self.no_proxy, url)
    }

    pub fn check(&self) -> Result<(), ConfigError> {
        const HOST: &str = "a host is a name or an address without a path or a wildcard, such as `systems.example.org`, `systems.example.org:8443` or `http://10.0.0.7:8080`";
        require(self.timeout_seconds > 0, "webhooks.timeout_seconds", "must be at least 1")?;
        let is_host = |host: &String| origin(host).is_some();
        let are_hosts = self.allowed_hosts.iter().all(|host| host == ANY_PUBLIC || is_host(host));
        require(are_hosts, "webhooks.allowed_hosts", HOST)?;
        require(self.no_proxy.iter().all(is_host), "webhooks.no_proxy", HOST)?;
        let is_proxy = Url::parse(&self.proxy).is_ok_and(|url| is_server(&url));
        let cause = "must be a URL without a path, such as `http://proxy.example.org:3128`";
        require(self.proxy.is_empty() || is_proxy, "webhooks.proxy", cause)
    }
}

fn contains(hosts: &[String], url: &Url) -> bool {
    hosts.iter().filter_map(|host| origin(host)).any(|host| host.origin() == url.origin())
}

/// An entry of a list of hosts; without a scheme it means `https`.
fn origin(host: &str) -> Option<Url> {
    let scheme = if host.contains("://") { "" } else { "https://" };
    let url = Url::parse(&format!("{scheme}{host}")).ok()?;
    let is_plain = !host.contains(['*', '@']) && !url.host_str()?.starts_with('.');
    (is_plain && is_server(&url)).then_some(url)
}

fn is_server(url: &Url) -> bool {
    ["http", "https"].contains(&url.scheme())
        && url.path() == "/"
        && url.query().is_none()
        && url.fragment().is_none()
}

#[cfg(test)]
mod tests {
    use crate::config::Config;

    #[test]
    fn a_wrong_host_or_proxy_is_refused_without_repeating_it() {
        for (key, value) in [
            ("allowed_hosts", r#"["systems.example/secret"]"#),
            ("allowed_hosts", r#"["*.secret.example"]"#),
            ("allowed_hosts", r#"["ftp://secret.example"]"#),
            ("no_proxy", r#"[".secret.example"]"#),
            ("proxy", "secret.example:3128"),
            ("proxy", "socks5://me:secret@proxy.example"),
        ] {
            let name = format!("PERMANENCE__WEBHOOKS__{}", key.to_uppercase());
            let loaded = Config::load(None, std::iter::once((name, value.to_owned())));
            let error = loaded.err().map(|error| error.to_string()).unwrap_or_default();
            assert!(error.contains(&format!("`webhooks.{key}`")), "{value}: {error}");
            assert!(!error.contains("secret"), "{error}");
        }
    }
}
