//! The URL of a PostgreSQL server. No connection is opened.

use std::path::PathBuf;

use permanence_store::postgres::address::{Address, Roots, TlsMode};

fn mode(url: &str) -> (TlsMode, Option<Roots>) {
    let address = Address::parse(url).unwrap_or_else(|fault| panic!("{url}: {fault}"));
    (address.mode, address.roots)
}

fn refusal(url: &str) -> String {
    Address::parse(url).err().map(|fault| fault.to_string()).unwrap_or_default()
}

#[test]
fn every_mode_of_libpq_is_accepted_with_its_meaning() {
    let host = "postgres://u:secret@db.example.org/p";
    let file = Some(Roots::File(PathBuf::from("/etc/a+b c.pem")));
    let at = "sslrootcert=/etc/a+b%20c.pem";
    assert_eq!(mode(host), (TlsMode::VerifyFull, None));
    assert_eq!(mode(&format!("{host}?sslmode=prefer")), (TlsMode::Prefer, None));
    assert_eq!(mode(&format!("{host}?sslmode=disable")), (TlsMode::Disable, None));
    assert_eq!(mode(&format!("{host}?sslmode=require")), (TlsMode::Require, None));
    assert_eq!(mode(&format!("{host}?{at}&sslmode=require")), (TlsMode::VerifyCa, file.clone()));
    assert_eq!(mode(&format!("{host}?sslmode=verify-ca&{at}")), (TlsMode::VerifyCa, file.clone()));
    assert_eq!(mode(&format!("{host}?sslmode=verify-full&{at}")), (TlsMode::VerifyFull, file));
    let system = (TlsMode::VerifyFull, Some(Roots::System));
    assert_eq!(mode(&format!("{host}?connect_timeout=3&sslrootcert=system")), system);
}

#[test]
fn a_server_on_this_machine_is_not_encrypted_unless_it_insists() {
    for host in ["localhost", "127.0.0.1:5433", "[::1]"] {
        assert_eq!(mode(&format!("postgres://u@{host}/p")).0, TlsMode::Allow, "{host}");
    }
    assert_eq!(mode("postgres://u@%2Frun%2Fpostgresql/p?sslmode=require").0, TlsMode::Disable);
}

#[test]
fn an_invalid_url_is_explained_without_a_part_of_it() {
    let host = "postgres://u:secret@db.example.org/p";
    for (url, why) in [
        (format!("{host}?sslmode=secret"), "`sslmode` is one of"),
        (format!("{host}?sslmode=verify-ca"), "needs `sslrootcert`"),
        (format!("{host}?sslmode=require&sslrootcert=system"), "verify-full"),
        (format!("{host}?sslcrl=secret"), "sslcrl"),
        (format!("{host}?connect_timeout=secret"), "connect_timeout"),
        ("postgres://u:sec@ret@db.example.org/p".to_owned(), "%40"),
    ] {
        let said = refusal(&url);
        assert!(said.contains(why), "{said}");
        assert!(
            !said.contains("secret") && !said.contains("ret@") && !said.contains("example"),
            "{said}"
        );
    }
}
