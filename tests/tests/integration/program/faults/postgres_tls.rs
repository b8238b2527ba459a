//! Encrypted connections to PostgreSQL: which servers are trusted, and what the error says about the others.

use permanence_api::store::{Store, StoreError, migrations};
use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, IsCa, KeyPair};

use super::postgres_cluster::Cluster;
use crate::support::Process;

/// A server that accepts only encrypted connections with a password, as managed servers do.
const INSISTING: &str = "local all all trust\nhostssl all all 127.0.0.1/32 scram-sha-256\n";

/// An authority, and the certificate and key of a server that it signed.
struct Certificates {
    authority: String,
    certificate: String,
    key: String,
}

fn certificates(host: &str) -> Certificates {
    let mut params = CertificateParams::new(Vec::new()).expect("parameters");
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let issuer = CertifiedIssuer::self_signed(params, KeyPair::generate().expect("a key"));
    let issuer = issuer.expect("an authority");
    let key = KeyPair::generate().expect("a key");
    let server = CertificateParams::new(vec![host.to_owned()]).expect("parameters");
    let server = server.signed_by(&key, &issuer).expect("a certificate");
    Certificates { authority: issuer.pem(), certificate: server.pem(), key: key.serialize_pem() }
}

fn insisting(host: &str) -> (Cluster, tempfile::TempDir) {
    let made = certificates(host);
    let settings = "ssl = on\nssl_cert_file = 'server.pem'\nssl_key_file = 'server.key'";
    let files = [("server.pem", made.certificate.as_str()), ("server.key", made.key.as_str())];
    let cluster = Cluster::start(settings, INSISTING, &files);
    let folder = tempfile::tempdir().expect("a temporary folder");
    std::fs::write(folder.path().join("ca.pem"), &made.authority).expect("a file");
    std::fs::write(folder.path().join("other.pem"), certificates(host).authority).expect("a file");
    let socket = cluster.socket();
    let port = cluster.port().to_string();
    let password = "ALTER ROLE permanence PASSWORD 'a-secret'";
    cluster.program(
        "psql",
        &["-h", &socket, "-p", &port, "-U", "permanence", "-d", "postgres", "-c", password],
    );
    (cluster, folder)
}

/// Why a URL is not accepted. Neither the server's log nor ours may contain the password.
async fn refusal(url: &str) -> String {
    let why = match Store::connect(url).await {
        Err(StoreError::Unavailable(why)) => why,
        Err(other) => panic!("a different error: {other}"),
        Ok(_) => panic!("the connection was accepted"),
    };
    let migrating = migrations::run(url).expect_err("the connection is refused").to_string();
    assert!(migrating.contains(&why), "{why}: {migrating}");
    assert!(!why.contains("secret") && !why.contains("postgres://"), "{why}");
    why
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_server_that_insists_on_tls_is_used_with_every_mode_that_encrypts() {
    let (cluster, folder) = insisting("db.example.org");
    // The name is only compared with the certificate; the connection stays on this machine.
    let place = format!("db.example.org:{}/postgres?hostaddr=127.0.0.1", cluster.port());
    let url = format!("postgres://permanence:a-secret@{place}");
    let authority = format!("sslrootcert={}", folder.path().join("ca.pem").display());
    migrations::run(&format!("{url}&sslmode=verify-full&{authority}"))
        .expect("the migrations apply");
    for options in [
        "".to_owned(),
        "&sslmode=prefer".to_owned(),
        "&sslmode=require".to_owned(),
        "&sslmode=require&channel_binding=require".to_owned(),
        format!("&sslmode=verify-ca&{authority}"),
        format!("&{authority}&sslmode=verify-full&application_name=permanence"),
    ] {
        let store = Store::connect(&format!("{url}{options}")).await;
        let store = store.unwrap_or_else(|fault| panic!("{options}: {fault}"));
        store.check().await.expect("the database answers");
    }
    let local = format!("postgres://permanence:a-secret@127.0.0.1:{}/postgres", cluster.port());
    assert!(Store::connect(&local).await.is_ok(), "a server on this machine may insist too");

    let other = format!("sslrootcert={}", folder.path().join("other.pem").display());
    for (url, why) in [
        (format!("{url}&sslmode=disable"), "without encryption"),
        (format!("{url}&sslmode=verify-ca&{other}"), "no trusted authority"),
        (format!("{url}&sslmode=verify-full&{other}"), "no trusted authority"),
        (format!("{url}&sslmode=verify-full&sslrootcert=/nowhere/ca.pem"), "cannot be read"),
        (format!("{local}?sslmode=verify-full&{authority}"), "another host name"),
        (url.replace("a-secret", "another-secret"), "the password is wrong"),
        (url.replace(":a-secret", ""), "the password is missing"),
        (url.replace("/postgres?", "/missing?"), "the database does not exist"),
    ] {
        let said = refusal(&url).await;
        assert!(said.contains(why), "{why}: {said}");
    }
    let store = Store::connect(&format!("{local}?sslmode=verify-ca&{authority}")).await;
    assert!(store.is_ok(), "this mode does not compare the name");
}

#[test]
#[ignore = "needs PostgreSQL: run ./test --all"]
fn a_server_on_another_machine_is_verified_unless_the_url_has_another_mode() {
    let home = tempfile::tempdir().expect("a temporary folder");
    let migrate = |cluster: &Cluster, options: &str| {
        // This address is not a loopback address, but Linux connects it to the test's own server.
        let place = format!("db.example.org:{}/postgres?hostaddr=0.0.0.0", cluster.port());
        let url = format!("postgres://permanence:a-secret@{place}{options}");
        let settings = [("PERMANENCE__DATABASE__URL", url.as_str())];
        let output = Process::command(home.path(), &["migrate"], &settings).output();
        let output = output.expect("it starts");
        let said = String::from_utf8_lossy(&output.stderr).into_owned();
        if output.status.success() { Ok(()) } else { Err(said) }
    };
    let plain = Cluster::start("", Cluster::TRUSTING, &[]);
    let (encrypted, folder) = insisting("db.example.org");
    let authority = format!("&sslrootcert={}", folder.path().join("ca.pem").display());
    for (cluster, why, remedy) in [
        (&plain, "does not support encryption", "&sslmode=disable"),
        (&encrypted, "no trusted authority", authority.as_str()),
    ] {
        let said = migrate(cluster, "").expect_err("the connection is refused");
        assert!(said.contains(why), "{why}: {said}");
        assert_eq!(migrate(cluster, remedy), Ok(()));
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_server_that_cannot_be_used_is_explained_without_its_url() {
    let cluster = Cluster::start("", "host all all 127.0.0.1/32 trust\n", &[]);
    let url = cluster.url();
    for (url, why) in [
        (format!("{url}?sslmode=require"), "does not support encryption"),
        (url.replace("permanence@", "nobody@"), "the role does not exist"),
        (url.replace("/postgres", "/missing"), "the database does not exist"),
    ] {
        let said = refusal(&url).await;
        assert!(said.contains(why), "{why}: {said}");
    }
    cluster.crash();
    assert!(refusal(&url).await.contains("nothing accepts connections"));
}
