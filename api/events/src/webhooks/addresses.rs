//! Checks the URLs of webhooks, and the IP addresses that they resolve to.
//! Without this, a caller could make the server send requests into its own private network.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

use permanence_service::config::Webhooks;
use reqwest::Url;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};

/// Whether an address belongs to the public internet.
pub fn is_public(address: IpAddr) -> bool {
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
        // NAT64 and 6to4 addresses embed an IPv4 address, which decides.
        (0x64, 0xff9b) => c == 0 && d == 0 && embedded(y, z),
        (0x2002, high) => embedded(high, c),
        // Teredo, benchmarks and documentation.
        (0x2001, 0..0x200 | 0xdb8) | (0x3fff, 0..0x1000) => false,
        // Only this block is assigned for global use; private, link-local and multicast addresses are outside it.
        _ => a & 0xe000 == 0x2000,
    }
}

/// Why the host name in a URL cannot be used.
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

/// Whether the settings allow this URL to have a private address, or to use plain HTTP.
pub(super) fn is_trusted(url: &Url, settings: &Webhooks) -> bool {
    settings.allow_private_addresses || settings.lists(url)
}

/// Checks the address of a webhook. A name in it is checked when it is resolved, at each delivery.
///
/// # Errors
///
/// Code and description of the fault.
pub fn check(url: &str, settings: &Webhooks) -> Result<Url, (&'static str, &'static str)> {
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
