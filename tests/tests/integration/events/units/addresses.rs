//! The addresses that a webhook may have. Nothing is sent.

use permanence_events::webhooks::addresses::{check, is_public};
use permanence_service::config::Webhooks;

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
