//! Requests for this machine never go to a proxy; webhooks use the configured one, and say why a delivery failed.
//!
//! Every proxy and receiver is a mock on loopback. Names under `.invalid` exist only for the mock proxy.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::mpsc::{Receiver as Incoming, channel};

use jsonwebtoken::Algorithm;
use permanence_api::auth::Role;
use reqwest::Method;
use rustls::pki_types::PrivateKeyDer;
use serde_json::{Value, json};

use crate::http::auth::provider::{Provider, SigningKey};
use crate::support::receiver::Receiver;
use crate::support::{Answered, Process, wait_until};

/// A server that handles each connection like this.
fn mock(mut handle: impl FnMut(TcpStream) + Send + 'static) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let address = listener.local_addr().expect("an address");
    std::thread::spawn(move || listener.incoming().map_while(Result::ok).for_each(&mut handle));
    address
}

/// A proxy that passes nothing on: it refuses tunnels and accepts other requests itself. Also returns their heads.
fn proxy() -> (SocketAddr, Incoming<String>) {
    let (sender, heads) = channel();
    let address = mock(move |mut stream| {
        let lines = BufReader::new(&stream).lines().map_while(Result::ok);
        let head = lines.take_while(|line| !line.is_empty()).collect::<Vec<_>>().join("\n");
        let status = if head.starts_with("CONNECT") { 403 } else { 204 };
        let _ = sender.send(head);
        let _ = write!(stream, "HTTP/1.1 {status} Answer\r\nconnection: close\r\n\r\n");
        let _ = stream.read_to_end(&mut Vec::new());
    });
    (address, heads)
}

/// A receiver whose certificate no authority has signed.
fn self_signed() -> SocketAddr {
    let own = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).expect("a certificate");
    let key = PrivateKeyDer::Pkcs8(own.signing_key.serialize_der().into());
    let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
    let config = rustls::ServerConfig::builder_with_provider(provider);
    let config = config.with_safe_default_protocol_versions().expect("TLS").with_no_client_auth();
    let config =
        Arc::new(config.with_single_cert(vec![own.cert.der().clone()], key).expect("a key"));
    mock(move |mut stream| {
        let mut tls = rustls::ServerConnection::new(Arc::clone(&config)).expect("a connection");
        let _ = tls.complete_io(&mut stream);
    })
}

fn environment(proxy: &str) -> Vec<(&'static str, &str)> {
    let names = ["HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY"];
    names
        .map(|name| (name, proxy))
        .into_iter()
        .chain([("NO_PROXY", ""), ("no_proxy", "")])
        .collect()
}

async fn register(server: &Process, url: &str) -> Answered {
    server
        .ask(Role::IntegrationClient, Method::POST, "/webhooks")
        .json(&json!({ "url": url }))
        .send()
        .await
}

/// Registers a webhook and returns its first delivery, which is the event of its own creation.
async fn first_delivery(server: &Process, url: &str) -> Value {
    let registered = register(server, url).await.expect(201).json();
    let path =
        format!("/webhooks/{}/deliveries", registered["webhook"]["id"].as_str().expect("an id"));
    wait_until(40, async || {
        let page = server.ask(Role::IntegrationClient, Method::GET, &path).send().await.json();
        page["items"].get(0).cloned().ok_or_else(|| format!("{url}: {}", server.log()))
    })
    .await
}

#[tokio::test]
async fn requests_for_this_machine_never_go_to_the_proxy_of_the_environment() {
    let (home, (proxy, heads)) = (tempfile::tempdir().expect("a folder"), proxy());
    let key = SigningKey::new("key-1", Algorithm::ES256);
    let (provider, receiver) = (Provider::start(&[&key]), Receiver::start(&[]));
    let (proxy, issuers) =
        (format!("http://{proxy}"), provider.issuers().replace("anytown", "derby"));
    let mut settings = environment(&proxy);
    settings.push(("PERMANENCE__AUTH__ISSUERS", &issuers));
    settings.push(("PERMANENCE__WEBHOOKS__ALLOW_PRIVATE_ADDRESSES", "true"));
    let server = Process::start(home.path(), &settings);

    server.ask_with(&key.sign(&provider.claims()), Method::GET, "").send().await.expect(200);
    assert_eq!(first_delivery(&server, receiver.address()).await["status"], "delivered");
    std::fs::write(home.path().join("header.csv"), "CHILD,SEX,DOB\n42,1,24/05/2017\n")
        .expect("a file");
    let token = server.token(Role::IntegrationClient);
    for url in [server.url().to_owned(), server.url().replace("127.0.0.1", "localhost")] {
        let arguments =
            ["import", "--council", "derby", "--url", &url, "--token", &token, "header.csv"];
        let done =
            Process::command(home.path(), &arguments, &settings).output().expect("it starts");
        assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
    }
    assert_eq!(heads.try_iter().collect::<Vec<_>>(), [""; 0]);

    let arguments = [
        "import",
        "--council",
        "derby",
        "--url",
        "http://panels.invalid",
        "--token",
        "t",
        "header.csv",
    ];
    Process::command(home.path(), &arguments, &settings).output().expect("it starts");
    assert!(
        heads.try_recv().is_ok_and(|head| head.contains(" http://panels.invalid/")),
        "other hosts use it"
    );
}

#[tokio::test]
async fn webhooks_use_the_configured_proxy_and_only_the_allowed_hosts() {
    let (home, (proxy, heads)) = (tempfile::tempdir().expect("a folder"), proxy());
    let (listed, other) = (Receiver::start(&[]), Receiver::start(&[]));
    let hosts = json!([
        "http://systems.invalid",
        "systems.invalid",
        listed.address().trim_end_matches("/hook")
    ]);
    let server = Process::start(
        home.path(),
        &[
            ("PERMANENCE__WEBHOOKS__PROXY", &format!("http://panel:invented@{proxy}")),
            ("PERMANENCE__WEBHOOKS__ALLOWED_HOSTS", &hosts.to_string()),
        ],
    );
    let refused = register(&server, other.address()).await;
    assert_eq!(refused.faults(), [("/url".to_owned(), "host_not_allowed".to_owned())]);
    assert_eq!(first_delivery(&server, listed.address()).await["status"], "delivered");
    assert!(heads.try_recv().is_err(), "loopback is reached directly");

    assert_eq!(first_delivery(&server, "http://systems.invalid/hook").await["status"], "delivered");
    let head = heads.try_recv().expect("a request");
    assert!(head.starts_with("POST http://systems.invalid/hook "), "{head}");
    assert!(head.contains("proxy-authorization: Basic cGFuZWw6aW52ZW50ZWQ="), "{head}");
    let failed = first_delivery(&server, "https://systems.invalid/hook").await;
    assert_eq!([&failed["problem"], &failed["cause"]], ["not_reached", "proxy"]);
    server.logs("webhook not delivered");
    assert!(!server.log().contains("invented"), "{}", server.log());
}

#[tokio::test]
async fn a_failed_delivery_says_why() {
    // A port that is bound but does not listen refuses connections, and no other test can get it.
    let closed = tokio::net::TcpSocket::new_v4().expect("a socket");
    closed.bind(([127, 0, 0, 1], 0).into()).expect("a port");
    let plain = mock(|mut stream| {
        let _ = stream.write_all(b"This is neither TLS nor HTTP.\r\n\r\n");
        let _ = stream.read_to_end(&mut Vec::new());
    });
    let hosts = [
        (format!("http://{}", closed.local_addr().expect("an address")), "connection"),
        (format!("https://{}", self_signed()), "certificate"),
        (format!("https://{plain}"), "tls"),
        (format!("http://{plain}"), "no_response"),
    ];
    let allowed: Vec<&str> = hosts.iter().map(|(host, _)| host.as_str()).chain(["*"]).collect();
    let (home, allowed) = (tempfile::tempdir().expect("a folder"), json!(allowed).to_string());
    let server = Process::start(home.path(), &[("PERMANENCE__WEBHOOKS__ALLOWED_HOSTS", &allowed)]);
    for (host, cause) in &hosts {
        let failed = first_delivery(&server, &format!("{host}/hook?key=invented")).await;
        assert_eq!(
            [&failed["problem"], &failed["cause"]],
            ["not_reached", *cause],
            "{}",
            server.log()
        );
    }
    let failed = first_delivery(&server, &format!("https://localhost:{}/hook", plain.port())).await;
    assert_eq!(
        [&failed["problem"], &failed["cause"]],
        [&json!("address_not_allowed"), &Value::Null]
    );
    server.logs("invalid peer certificate");
    assert!(!server.log().contains("invented"), "{}", server.log());
}
