//! Tokens from the configured issuers are accepted with exactly the claims that they contain; all other tokens are
//! rejected.

use jsonwebtoken::{Algorithm, EncodingKey, Header};
use serde_json::{Value, json};

use super::provider::{Answers, Provider, SigningKey, now};
use crate::databases::TestDatabase;
use crate::support::{NOW, TestApp, councils};

/// Every token with an unknown key causes a refresh.
const NO_PAUSE: [(&str, &str); 1] = [("PERMANENCE__AUTH__REFRESH_PAUSE_SECONDS", "0")];

/// The status of a request with this token: 200 if it is accepted.
async fn status(app: &TestApp, token: &str) -> u16 {
    app.get("/v1/councils").token(token).send().await.status
}

#[tokio::test]
async fn each_algorithm_is_accepted_with_a_matching_key() {
    let keys = [
        SigningKey::new("rsa", Algorithm::RS256),
        SigningKey::new("ec", Algorithm::ES256),
        SigningKey::new("ed", Algorithm::EdDSA),
    ];
    let provider = Provider::start(&keys.each_ref());
    let app = provider.trusted(&[]).await;
    for key in &keys {
        assert_eq!(status(&app, &key.sign(&provider.claims())).await, 200, "{}", key.id);
        assert_eq!(
            status(&app, &key.sign_with(&provider.claims(), |_| ())).await,
            200,
            "{}",
            key.id
        );
    }
    assert_eq!(provider.asked(), 1, "the keys are fetched once");
}

#[tokio::test]
async fn a_token_with_a_wrong_claim_is_rejected() {
    let key = SigningKey::new("ec", Algorithm::ES256);
    let provider = Provider::start(&[&key]);
    let app = provider.trusted(&[]).await;
    let with = |name: &str, value: Value| {
        let mut claims = provider.claims();
        claims[name] = value;
        claims
    };
    let refused = [
        with("aud", json!("somebody-else")),
        with("iss", json!("https://elsewhere.example")),
        with("exp", json!(now() - 60)),
        with("exp", Value::Null),
        with("nbf", json!(now() + 3600)),
        with("tid", json!("t-2")),
        with("oid", Value::Null),
        with("cnf", json!({"jkt": "x"})),
    ];
    for claims in refused {
        assert_eq!(status(&app, &key.sign(&claims)).await, 401, "{claims}");
    }
    let logout = |header: &mut Header| header.typ = Some("logout+jwt".to_owned());
    assert_eq!(status(&app, &key.sign_with(&provider.claims(), logout)).await, 401);
    let overflowing = with("roles", json!([]));
    let overflowing = {
        let mut claims = overflowing;
        claims["_claim_names"] = json!({"groups": "src1"});
        claims
    };
    let answer = app.get("/v1/councils").token(&key.sign(&overflowing)).send().await;
    assert!(
        answer.problem(401, "unauthorized")["detail"].as_str().expect("text").contains("app roles")
    );
    assert_eq!(status(&app, &key.sign(&with("roles", json!(["Somebody.Else"])))).await, 403);
}

#[tokio::test]
async fn a_key_is_valid_only_for_its_own_algorithm_and_issuer() {
    let (ours, strangers) =
        (SigningKey::new("a", Algorithm::ES256), SigningKey::new("a", Algorithm::ES256));
    let provider = Provider::start(&[&ours]);
    let app = provider.trusted(&[]).await;
    assert_eq!(status(&app, &strangers.sign(&provider.claims())).await, 401);
    // The public key must not be accepted as a shared secret.
    let secret = serde_json::to_vec(&ours.public()).expect("a key");
    let mut header = Header::new(Algorithm::HS256);
    header.kid = Some("a".to_owned());
    let confused = jsonwebtoken::encode(
        &header,
        &provider.claims(),
        &EncodingKey::from_secret(&secret).unwrap(),
    )
    .expect("a token");
    assert_eq!(status(&app, &confused).await, 401);
    // A token that is signed with the development key is accepted for its own issuer.
    let development =
        app.mint("person-1", &["anytown"], &[permanence_api::auth::Role::CouncilOfficer], &[], 600);
    assert_eq!(status(&app, &development).await, 200, "the development key is its own issuer");
}

#[tokio::test]
async fn keys_can_be_rotated_and_a_withdrawn_key_is_rejected() {
    let (first, second) =
        (SigningKey::new("one", Algorithm::ES256), SigningKey::new("two", Algorithm::ES256));
    let provider = Provider::start(&[&first]);
    let app = provider.trusted(&NO_PAUSE).await;
    let old = first.sign(&provider.claims());
    assert_eq!(status(&app, &old).await, 200);
    provider.publish(&[&second]);
    assert_eq!(status(&app, &second.sign(&provider.claims())).await, 200);
    assert_eq!(status(&app, &old).await, 401, "the token was valid before its key was withdrawn");
}

#[tokio::test]
async fn unknown_keys_do_not_cause_repeated_requests_to_the_issuer() {
    let (ours, unknown) =
        (SigningKey::new("one", Algorithm::ES256), SigningKey::new("two", Algorithm::ES256));
    let provider = Provider::start(&[&ours]);
    let app = provider.trusted(&[]).await;
    assert_eq!(status(&app, &ours.sign(&provider.claims())).await, 200);
    for _ in 0..5 {
        assert_eq!(status(&app, &unknown.sign(&provider.claims())).await, 401);
    }
    assert_eq!(provider.asked(), 2, "the issuer is asked once about an unknown key");
    for number in 0..200 {
        let named = |header: &mut Header| header.kid = Some(format!("other-{number}"));
        let answer = status(&app, &unknown.sign_with(&provider.claims(), named)).await;
        assert!([401, 503].contains(&answer), "{answer}");
    }
    assert!(provider.asked() <= 6, "{} requests", provider.asked());
    assert_eq!(status(&app, &ours.sign(&provider.claims())).await, 200);
}

#[tokio::test]
async fn if_an_issuer_is_down_only_keys_that_were_fetched_before_are_accepted() {
    let key = SigningKey::new("one", Algorithm::ES256);
    let provider = Provider::start(&[&key]);
    provider.answer(Answers::Nothing);
    let app = provider.trusted(&NO_PAUSE).await;
    let answer = app.get("/v1/councils").token(&key.sign(&provider.claims())).send().await;
    answer.problem(503, "unavailable");
    provider.publish(&[&key]);
    assert_eq!(status(&app, &key.sign(&provider.claims())).await, 200);
    provider.answer(Answers::Nothing);
    let again = key.sign(&{
        let mut claims = provider.claims();
        claims["jti"] = json!("another");
        claims
    });
    assert_eq!(status(&app, &again).await, 200);
}

#[tokio::test]
async fn a_caller_over_the_rate_limit_gets_429_with_retry_after() {
    let settings = [
        ("PERMANENCE__LIMITS__REQUESTS_PER_SECOND", "1"),
        ("PERMANENCE__LIMITS__BURST", "3"),
        ("PERMANENCE__LIMITS__CLIENTS", "{ busy = { requests_per_second = 50, burst = 500 } }"),
    ];
    let app = TestApp::with(TestDatabase::sqlite(), councils(), NOW, &settings).await;
    let officer = [permanence_api::auth::Role::CouncilOfficer];
    let (eager, calm) =
        (app.mint("eager", &[], &officer, &[], 600), app.mint("calm", &[], &officer, &[], 600));
    let mut last = app.get("/v1/councils").token(&eager).send().await;
    assert_eq!(last.header("ratelimit-policy"), "\"caller\";q=3;w=3");
    assert_eq!(last.header("ratelimit"), "\"caller\";r=2;t=1");
    for _ in 0..10 {
        last = app.get("/v1/councils").token(&eager).send().await;
    }
    last.problem(429, "too_many_requests");
    assert_eq!(last.header("retry-after"), "1");
    assert!(last.header("ratelimit").starts_with("\"caller\";r=0;"));
    let busy = app.mint("busy", &[], &officer, &[], 600);
    let busy = app.get("/v1/councils").token(&busy).send().await;
    assert_eq!(busy.header("ratelimit-policy"), "\"caller\";q=500;w=10");
    assert_eq!(status(&app, &calm).await, 200);
}
