//! Faults of identity providers and clocks: callers whose tokens can be checked continue to work, the others are told to try again,
//! and they are served within seconds after the fault has ended.

use std::time::{Duration, Instant};

use jsonwebtoken::Algorithm;
use serde_json::json;

use crate::http::auth::process::Served;
use crate::http::auth::provider::{Answers, Provider, SigningKey, now};
use crate::support::{Answered, TestApp};

/// Time within which a caller is served again after a fault.
const SOON: Duration = Duration::from_secs(5);

fn key(id: &'static str) -> SigningKey {
    SigningKey::new(id, Algorithm::ES256)
}

async fn ask(app: &TestApp, token: &str) -> Answered {
    app.get("/v1/councils").token(token).send().await
}

/// Checks that the client is told to try again soon.
fn assert_passes(answer: &Answered) {
    answer.problem(503, "unavailable");
    let seconds: u64 = answer.header("retry-after").parse().expect("a number of seconds");
    assert!((1..=60).contains(&seconds), "{seconds}");
}

/// Repeats a request until it is served. Until then the client must be told to try again.
async fn assert_served_within(longest: Duration, request: impl AsyncFn() -> Answered) {
    let begun = Instant::now();
    loop {
        let answer = request().await;
        let waited = begun.elapsed();
        assert!(waited < longest, "after {waited:?}: {}", answer.text);
        if answer.status == 200 {
            return;
        }
        assert_passes(&answer);
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

/// Starts a server while the provider has this fault, ends the fault after a few requests, and checks that work begins.
async fn recovers_from(fault: Answers) {
    let key = key("one");
    let provider = Provider::start(&[&key]);
    provider.answer(fault);
    let app = provider.trusted(&[]).await;
    let token = key.sign(&provider.claims());
    let begun = Instant::now();
    // Long enough for the pauses between two attempts to reach their maximum.
    while begun.elapsed() < Duration::from_secs(6) {
        assert_passes(&ask(&app, &token).await);
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    assert!(provider.asked() < 10, "{} requests", provider.asked());
    provider.publish(&[&key]);
    assert_served_within(SOON, async || ask(&app, &token).await).await;
}

#[tokio::test]
async fn a_provider_that_is_down_when_the_server_starts() {
    recovers_from(Answers::Nothing).await;
}

#[tokio::test]
async fn a_provider_that_never_answers() {
    recovers_from(Answers::Never).await;
    // The fault also ends for a caller who is waiting already.
    let key = key("one");
    let provider = Provider::start(&[&key]);
    provider.answer(Answers::Never);
    let app = provider.trusted(&[]).await;
    let token = key.sign(&provider.claims());
    let ends = async {
        tokio::time::sleep(Duration::from_millis(300)).await;
        provider.publish(&[&key]);
    };
    tokio::join!(assert_served_within(SOON, async || ask(&app, &token).await), ends);
}

#[tokio::test]
async fn a_provider_that_answers_with_errors() {
    recovers_from(Answers::With(500, "{}")).await;
}

#[tokio::test]
async fn a_web_page_instead_of_the_keys() {
    recovers_from(Answers::With(200, "<html>Please sign in to the network.</html>")).await;
}

#[tokio::test]
async fn a_provider_that_goes_down_later() {
    let (known, new) = (key("one"), key("two"));
    let provider = Provider::start(&[&known]);
    let app = provider.trusted(&[]).await;
    ask(&app, &known.sign(&provider.claims())).await.expect(200);
    provider.answer(Answers::Nothing);
    for number in 0..5 {
        let mut claims = provider.claims();
        claims["jti"] = json!(number);
        ask(&app, &known.sign(&claims)).await.expect(200);
        assert_passes(&ask(&app, &new.sign(&claims)).await);
    }
    provider.publish(&[&known, &new]);
    let token = new.sign(&provider.claims());
    assert_served_within(SOON, async || ask(&app, &token).await).await;
}

#[tokio::test]
async fn keys_that_are_replaced_without_notice() {
    let mut old = key("zero");
    let provider = Provider::start(&[&old]);
    let app = provider.trusted(&[]).await;
    ask(&app, &old.sign(&provider.claims())).await.expect(200);
    for id in ["one", "two", "three"] {
        let new = key(id);
        provider.publish(&[&new]);
        let token = new.sign(&provider.claims());
        assert_served_within(SOON, async || ask(&app, &token).await).await;
        ask(&app, &old.sign(&provider.claims())).await.problem(401, "unauthorized");
        old = new;
    }
}

#[tokio::test]
async fn a_machine_without_ca_certificates() {
    let key = key("one");
    let provider = Provider::start(&[&key]);
    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("certificates.pem");
    std::fs::write(&file, "").expect("a file");
    let served = Served::start(&[
        ("PERMANENCE__AUTH__ISSUERS", &provider.issuers()),
        ("SSL_CERT_FILE", &file.display().to_string()),
        ("SSL_CERT_DIR", ""),
    ])
    .await;
    let line = served.logged("install the package `ca-certificates`").await;
    assert!(line.contains("ERROR") && line.contains(provider.address()), "{line}");
    let token = key.sign(&provider.claims());
    assert_passes(&served.councils(&token).await);
    let installed = rcgen::generate_simple_self_signed(["localhost".to_owned()]);
    std::fs::write(&file, installed.expect("a certificate").cert.pem()).expect("a file");
    assert_served_within(SOON, async || served.councils(&token).await).await;
}

#[tokio::test]
async fn a_provider_whose_clock_is_ahead() {
    let key = key("one");
    let provider = Provider::start(&[&key]);
    let app = provider.trusted(&[]).await;
    let issued = |seconds: u64| {
        let mut claims = provider.claims();
        claims["nbf"] = json!(now() + seconds);
        key.sign(&claims)
    };
    ask(&app, &issued(20)).await.expect(200);
    let early = ask(&app, &issued(90)).await;
    assert_passes(&early);
    assert!(early.text.contains("clocks"), "{}", early.text);
    let token = issued(33);
    assert_served_within(SOON, async || ask(&app, &token).await).await;
}

#[tokio::test]
async fn a_request_is_not_read_while_its_token_waits_for_the_provider() {
    let key = key("one");
    let provider = Provider::start(&[&key]);
    provider.answer(Answers::Never);
    let app = provider.trusted(&[]).await;
    let invalid = app.get("/v1/councils?colour=red").token(&key.sign(&provider.claims()));
    assert_passes(&invalid.send().await);
}
