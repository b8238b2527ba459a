//! Requests that the program sends. Those for this machine never go to a proxy, which would see their tokens and files.

use std::net::IpAddr;

use reqwest::{Client, ClientBuilder, Url};

/// A client for this address. It uses the proxy of the environment (`HTTPS_PROXY`), unless the address is on this machine.
pub fn client_for(address: &str) -> ClientBuilder {
    match is_local(address) {
        true => Client::builder().no_proxy(),
        false => Client::builder(),
    }
}

/// Whether the text is a URL on this machine.
pub fn is_local(address: &str) -> bool {
    Url::parse(address).is_ok_and(|url| is_loopback(&url))
}

/// Whether the address means this machine.
pub(crate) fn is_loopback(url: &Url) -> bool {
    let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']).trim_end_matches('.');
    match host.parse::<IpAddr>().map(|address| address.to_canonical()) {
        Ok(address) => address.is_loopback() || address.is_unspecified(),
        Err(_) => host == "localhost" || host.ends_with(".localhost"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_spelling_of_this_machine_is_recognised() {
        let is_local =
            |host| Url::parse(&format!("http://{host}:8080")).is_ok_and(|url| is_loopback(&url));
        for host in [
            "127.0.0.1",
            "127.8.9.1",
            "0x7f.1",
            "0.0.0.0",
            "[::1]",
            "[::]",
            "[::ffff:127.0.0.1]",
            "LOCALHOST",
            "localhost.",
            "panels.localhost",
        ] {
            assert!(is_local(host), "{host}");
        }
        for host in ["192.0.2.1", "[2001:db8::1]", "localhost.example", "notlocalhost"] {
            assert!(!is_local(host), "{host}");
        }
    }
}
