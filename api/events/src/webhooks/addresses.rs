//! Which addresses may receive changes. Without this check a caller could let the server send requests into its own network.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

use permanence_service::config::Webhooks;
use reqwest::Url;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};

/// Whether an address belongs to the public internet.
fn is_public(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => is_public_v4(address),
        IpAddr::V6(address) => is_public_v6(address),
    }
}

fn is_public_v4(address: Ipv4Addr) -> bool {
    let [a, b, c, _] = address.octets();
    let is_special = address.is_private()
        || address.is_loopback()
        || address.is_link_local()
        || address.is_broadcast()
        || address.is_documentation()
        || address.is_multicast();
    // This network, carrier networks, protocol assignments, benchmarks, and reserved addresses.
    let is_reserved = a == 0
        || (a == 100 && (64..128).contains(&b))
        || (a == 192 && b == 0 && c == 0)
        || (a == 198 && (18..20).contains(&b))
        || a >= 240;
    !is_special && !is_reserved
}

fn is_public_v6(address: Ipv6Addr) -> bool {
    let [a, b, c, d, .., y, z] = address.segments();
    let embedded = |high: u16, low: u16| {
        let ([one, two], [three, four]) = (high.to_be_bytes(), low.to_be_bytes());
        is_public_v4(Ipv4Addr::new(one, two, three, four))
    };
    if let Some(address) = address.to_ipv4_mapped() {
        return is_public_v4(address);
    }
    match (a, b) {
        // Translated (NAT64) and 6to4 addresses contain one of version 4.
        (0x64, 0xff9b) => c == 0 && d == 0 && embedded(y, z),
        (0x2002, high) => embedded(high, c),
        // Teredo, benchmarks and documentation.
        (0x2001, 0..0x200 | 0xdb8) | (0x3fff, 0..0x1000) => false,
        // Only this block is assigned for global use; private, link-local and multicast addresses are outside it.
        _ => a & 0xe000 == 0x2000,
    }
}

/// Why the name in an address cannot be used.
#[derive(Debug, thiserror::Error)]
pub(super) enum Unusable {
    #[error("the address is not public")]
    NotPublic,
    #[error("the name cannot be resolved")]
    Unknown(#[source] std::io::Error),
}

/// Resolves names. The connection uses exactly these addresses, so a name cannot change after the check.
#[derive(Debug, Clone, Copy)]
pub(super) struct Resolver {
    pub(super) allow_private: bool,
}

impl Resolver {
    /// The allowed addresses of a name; at least one.
    pub(super) async fn addresses(self, name: &str) -> Result<Vec<SocketAddr>, Unusable> {
        let found = tokio::net::lookup_host((name, 0)).await.map_err(Unusable::Unknown)?;
        let allowed: Vec<_> = found.filter(|it| self.allow_private || is_public(it.ip())).collect();
        if allowed.is_empty() { Err(Unusable::NotPublic) } else { Ok(allowed) }
    }
}

impl Resolve for Resolver {
    fn resolve(&self, name: Name) -> Resolving {
        let resolver = *self;
        Box::pin(async move {
            let addresses: Addrs = Box::new(resolver.addresses(name.as_str()).await?.into_iter());
            Ok(addresses)
        })
    }
}

/// Whether this address may be private, or without TLS.
pub(super) fn is_trusted(url: &Url, settings: &Webhooks) -> bool {
    settings.allow_private_addresses || settings.lists(url)
}

/// Checks the address of a webhook. A name in it is checked when it is resolved, at each delivery.
///
/// # Errors
///
/// Code and description of the fault.
pub(super) fn check(url: &str, settings: &Webhooks) -> Result<Url, (&'static str, &'static str)> {
    let url = Url::parse(url).map_err(|_| ("invalid_value", "This is not a URL."))?;
    if !settings.allows_other_hosts() && !settings.lists(&url) {
        let message =
            "The setting webhooks.allowed_hosts does not have this scheme, host and port.";
        return Err(("host_not_allowed", message));
    }
    let allow_private = is_trusted(&url, settings);
    let is_safe = url.scheme() == "https" || (allow_private && url.scheme() == "http");
    if !is_safe || url.host_str().is_none_or(str::is_empty) {
        return Err(("not_https", "The address must be an https:// URL."));
    }
    if !url.username().is_empty() || url.password().is_some() {
        let message = "The address must not contain a password. Deliveries are signed instead.";
        return Err(("has_password", message));
    }
    let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']);
    let is_refused = host.parse::<IpAddr>().is_ok_and(|address| !is_public(address));
    if is_refused && !allow_private {
        let message =
            "The address is private, loopback or link-local. The configuration does not allow it.";
        return Err(("private_address", message));
    }
    Ok(url)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_public_addresses_are_public() {
        let is_public = |text: &str| text.parse().is_ok_and(is_public);
        for text in [
            "10.1.2.3",
            "172.16.0.1",
            "192.168.1.1",
            "127.0.0.1",
            "169.254.1.1",
            "0.0.0.0",
            "100.64.0.1",
            "192.0.0.8",
            "198.18.0.1",
            "224.0.0.1",
            "255.255.255.255",
            "240.0.0.1",
            "192.0.2.1",
            "::1",
            "::",
            "fe80::1",
            "fd00::1",
            "ff02::1",
            "::ffff:10.0.0.1",
            "64:ff9b::a00:1",
            "2002:a00:1::",
            "2001:db8::1",
            "2001::1",
            "fec0::1",
        ] {
            assert!(!is_public(text), "{text}");
        }
        for text in [
            "8.8.8.8",
            "172.32.0.1",
            "100.128.0.1",
            "2a00:1450::1",
            "::ffff:8.8.8.8",
            "64:ff9b::808:808",
        ] {
            assert!(is_public(text), "{text}");
        }
    }

    fn checked(url: &str, allow_private: bool, hosts: &[&str]) -> Result<(), &'static str> {
        let settings = Webhooks {
            allow_private_addresses: allow_private,
            allowed_hosts: hosts.iter().map(|host| (*host).to_owned()).collect(),
            proxy: String::new(),
            no_proxy: Vec::new(),
            timeout_seconds: 1,
            retry_after_seconds: Vec::new(),
        };
        check(url, &settings).map(drop).map_err(|(code, _)| code)
    }

    #[test]
    fn a_listed_host_allows_only_its_scheme_and_port() {
        let hosts = ["Systems.example", "http://127.0.0.1:81", "*"];
        for (url, listed_only, with_public) in [
            ("https://systems.example:443/hook", Ok(()), Ok(())),
            ("http://127.0.0.1:81/hook", Ok(()), Ok(())),
            ("https://other.example/hook", Err("host_not_allowed"), Ok(())),
            ("http://systems.example/hook", Err("host_not_allowed"), Err("not_https")),
            ("https://127.0.0.1:81/hook", Err("host_not_allowed"), Err("private_address")),
            ("http://127.0.0.1:82/hook", Err("host_not_allowed"), Err("not_https")),
        ] {
            assert_eq!(checked(url, false, hosts.split_at(2).0), listed_only, "{url}");
            assert_eq!(checked(url, false, &hosts), with_public, "{url}");
        }
    }

    #[test]
    fn an_address_is_public_and_encrypted() {
        let code = |url: &str, allowed| checked(url, allowed, &[]);
        assert_eq!(code("https://systems.example/hook", false), Ok(()));
        assert_eq!(code("http://127.0.0.1:9/hook", true), Ok(()));
        for (url, wanted) in [
            ("http://systems.example/hook", "not_https"),
            ("ftp://systems.example/hook", "not_https"),
            ("https://me:word@systems.example", "has_password"),
            ("https://127.0.0.1/hook", "private_address"),
            ("https://[::1]/hook", "private_address"),
            ("https://0x7f.1/hook", "private_address"),
            ("hook", "invalid_value"),
        ] {
            assert_eq!(code(url, false), Err(wanted), "{url}");
        }
    }
}
