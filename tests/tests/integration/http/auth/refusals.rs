//! The log and the response say why a token or a caller was refused, and neither identifies a person.

use jsonwebtoken::{Algorithm, Header};
use serde_json::{Value, json};

use super::process::Served;
use super::provider::{Provider, SigningKey, now};
use crate::support::TestApp;

/// The claims of a good token with these changes.
fn with(provider: &Provider, changes: &Value) -> Value {
    let mut claims = provider.claims();
    for (name, value) in changes.as_object().expect("changes") {
        claims[name] = value.clone();
    }
    claims
}

#[tokio::test]
async fn the_log_and_the_response_name_the_failed_check() {
    let (key, other) =
        (SigningKey::new("key-1", Algorithm::ES256), SigningKey::new("key-1", Algorithm::ES256));
    let provider = Provider::start(&[&key]);
    let issuers = provider.issuers().replace("\"RS256\", ", "");
    let served = Served::start(&[("PERMANENCE__AUTH__ISSUERS", &issuers)]).await;
    let sign = |changes: Value| key.sign(&with(&provider, &changes));
    let rsa = SigningKey::new("key-1", Algorithm::RS256);
    let named = |header: &mut Header| header.kid = Some("key-2".to_owned());
    let critical = |header: &mut Header| header.crit = Some(vec!["b64".to_owned()]);
    let v1 = "https://sts.example.org/t-1/";
    for (token, check, found, said) in [
        (sign(json!({"aud": "api://other"})), "audience", "api://other", "audience"),
        (sign(json!({"aud": ["a", "b"]})), "audience", "a,b", "audience"),
        (sign(json!({"exp": now() - 95})), "expiry", " seconds ago", "expired"),
        (sign(json!({"nbf": now() + 3600})), "not_before", "in 3", "not valid yet"),
        (sign(json!({"iss": v1})), "issuer", v1, "issuer"),
        (sign(json!({"tid": "t-2"})), "tenant", "t-2", "tenant"),
        (sign(json!({"oid": null})), "subject", "oid", "identify"),
        (sign(json!({"cnf": {}})), "client_key", "", "bound"),
        (other.sign(&provider.claims()), "signature", "", "signature"),
        (rsa.sign(&provider.claims()), "algorithm", "RS256", "algorithm"),
        (key.sign_with(&provider.claims(), named), "key", "", "key"),
        (key.sign_with(&provider.claims(), critical), "crit", "", "crit"),
        ("opaque".to_owned(), "format", "", "JWT"),
    ] {
        let before = served.log().len();
        let answer = served.councils(&token).await;
        let problem = answer.problem(401, "unauthorized");
        let detail = problem["detail"].as_str().expect("text");
        assert!(detail.contains(said), "{check}: {detail}");
        let id = answer.header("x-request-id").to_owned();
        served.logged(&format!("request_id=\"{id}\"}}: permanence_api::http::edge")).await;
        let log = served.log()[before..].join("\n");
        assert!(log.contains(&format!("token refused check=\"{check}\"")), "{check}: {log}");
        assert!(found.is_empty() || log.contains(found), "{check}: {log}");
        for part in token.split('.').chain(["person-1", "pairwise"]) {
            assert!(!log.contains(part), "the log contains a part of the token: {log}");
        }
    }
    let line = served.logged("check=\"audience\"").await;
    let issuer = format!("issuer=\"{}\" key=\"key-1\"", provider.address());
    assert!(line.contains(&issuer), "{line}");
    let unmapped = sign(json!({"roles": ["Somebody.Else"]}));
    served.councils(&unmapped).await.problem(403, "forbidden");
    let line = served.logged("no role of the caller is mapped").await;
    assert!(line.contains("claim=\"roles\"") && !line.contains("Somebody"), "{line}");
}

#[tokio::test]
async fn a_text_that_may_name_a_person_is_not_logged() {
    let key = SigningKey::new("key-1", Algorithm::ES256);
    let provider = Provider::start(&[&key]);
    let served = Served::start(&[("PERMANENCE__AUTH__ISSUERS", &provider.issuers())]).await;
    let named = |header: &mut Header| header.kid = Some("arthur.dent@example.org".to_owned());
    let claims = with(&provider, &json!({"iss": "Arthur Dent"}));
    served.councils(&key.sign_with(&claims, named)).await.problem(401, "unauthorized");
    let line = served.logged("token refused").await;
    assert!(line.contains("(not shown)") && !line.to_lowercase().contains("dent"), "{line}");
}

/// The detail of a refusal.
async fn detail(app: &TestApp, token: &str, path: &str, status: u16, code: &str) -> String {
    let answer = app.get(path).token(token).send().await;
    answer.problem(status, code)["detail"].as_str().expect("text").to_owned()
}

#[tokio::test]
async fn a_caller_without_a_mapped_role_is_told_apart_from_one_without_the_permission() {
    let key = SigningKey::new("key-1", Algorithm::ES256);
    let provider = Provider::start(&[&key]);
    let app = provider.trusted(&[]).await;
    let cases = "/v1/councils/anytown/cases";
    for roles in [json!(["Somebody.Else"]), json!([]), json!(null)] {
        let token = key.sign(&with(&provider, &json!({ "roles": roles })));
        let said = detail(&app, &token, cases, 403, "forbidden").await;
        assert!(said.contains("gives you no role"), "{said}");
    }
    let officer = key.sign(&provider.claims());
    let said = detail(&app, &officer, cases, 403, "forbidden").await;
    assert!(said.contains("cases.read"), "{said}");
}

#[tokio::test]
async fn a_caller_whose_teams_were_left_out_of_the_token_is_refused() {
    let key = SigningKey::new("key-1", Algorithm::ES256);
    let provider = Provider::start(&[&key]);
    let app = provider.trusted(&[]).await;
    let councils = "/v1/councils";
    let named = json!({"_claim_names": {"groups": "src1"}, "_claim_sources": {"src1": {}}});
    for overage in [named, json!({"hasgroups": true})] {
        let mut claims = with(&provider, &overage);
        let officer = key.sign(&claims);
        app.get(councils).token(&officer).send().await.expect(200);
        claims["roles"] = json!(["Permanence.Manager"]);
        let said = detail(&app, &key.sign(&claims), councils, 401, "unauthorized").await;
        assert!(said.contains("too many groups"), "{said}");
        // A token that lists the groups is complete, whatever else was left out.
        claims["groups"] = json!(["north"]);
        app.get(councils).token(&key.sign(&claims)).send().await.expect(200);
    }
}
