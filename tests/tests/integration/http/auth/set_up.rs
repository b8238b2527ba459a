//! The examples for identity providers in the documentation work with the tokens that these providers issue.

use std::sync::Arc;

use jsonwebtoken::Algorithm;
use permanence_api::auth::{Authenticator, Principal, Role};
use permanence_api::config::Config;
use serde_json::{Value, json};

use super::provider::{Provider, SigningKey, now};

const PAGE: &str = include_str!("../../../../../docs/deployment.md");
const ENTRA: &str = "https://login.microsoftonline.com/aaaabbbb-0000-cccc-1111-dddd2222eeee/v2.0";
const KEYCLOAK: &str = "https://login.example.org/realms/anytown";

/// The configuration examples of the section on identity providers.
fn examples() -> Vec<&'static str> {
    let section = PAGE.split("\n## ").find(|part| part.starts_with("Identity providers\n"));
    let blocks = section.expect("the section").split("```toml\n").skip(1);
    blocks.map(|rest| rest.split_once("```").expect("the end of the block").0).collect()
}

fn load(example: &str, mode: &str) -> Config {
    let file = tempfile::NamedTempFile::new().expect("a file");
    std::fs::write(file.path(), example).expect("a file");
    let mode = ("PERMANENCE__MODE".to_owned(), mode.to_owned());
    Config::load(Some(file.path()), std::iter::once(mode)).expect("the example is right")
}

/// Checks a token of the provider with the example for this issuer; the provider runs on loopback instead.
async fn caller(issuer: &str, edit: (&str, &str), claims: &Value) -> Arc<Principal> {
    checked(issuer, edit, claims).await.expect("the token is accepted")
}

/// The same for a token that may be refused; then the status is returned.
async fn checked(issuer: &str, edit: (&str, &str), claims: &Value) -> Result<Arc<Principal>, u16> {
    let key = SigningKey::new("key-1", Algorithm::RS256);
    let provider = Provider::start(&[&key]);
    let example = examples().into_iter().find(|example| example.contains(issuer));
    let example = example.expect("an example for this issuer");
    assert!(example.contains(edit.0), "{} is not in the example", edit.0);
    let example = example.replace(issuer, provider.address()).replace(edit.0, edit.1);
    let config = load(&example, "development");
    let auth = Authenticator::new(&config.auth, &config.limits, None);
    let mut claims = claims.clone();
    claims["iss"] = json!(provider.address());
    for (name, moment) in [("iat", now()), ("nbf", now()), ("exp", now() + 300)] {
        claims[name] = json!(moment);
    }
    let checked = auth.authenticate(&key.sign_with(&claims, |_| ())).await;
    checked.map(|(caller, _)| caller).map_err(|problem| problem.code.status())
}

/// The claims of an access token of Microsoft Entra ID, version 2.0.
fn entra() -> Value {
    json!({
        "aud": "00001111-aaaa-2222-bbbb-3333cccc4444", "tid": "aaaabbbb-0000-cccc-1111-dddd2222eeee",
        "azp": "11112222-bbbb-3333-cccc-4444dddd5555", "azpacr": "0", "ver": "2.0", "scp": "access",
        "oid": "22223333-cccc-4444-dddd-5555eeee6666", "sub": "HKZpfaHyWadeOouYlitjrI-KffTm222X5rrV3xDqfKQ",
        "name": "Trillian McMillan", "preferred_username": "trillian@example.org",
        "roles": ["Permanence.TeamManager", "team-north", "ChildrenInCare1"],
        "aio": "AXQAi/8IAAAA", "rh": "I", "uti": "fqiBqXLPj0eQa82S",
    })
}

#[test]
fn every_example_is_a_valid_configuration() {
    let examples = examples();
    assert_eq!(examples.len(), 2);
    for example in examples {
        assert_eq!(load(example, "production").auth.issuers.len(), 1);
    }
}

#[test]
fn every_example_maps_all_roles() {
    for example in examples() {
        let mapped = load(example, "production").auth.issuers.remove(0).roles;
        for role in Role::ALL {
            assert!(mapped.values().any(|it| it == role), "{role:?} is not in {example}");
        }
    }
}

#[tokio::test]
async fn a_token_of_entra_id_gives_the_caller_roles_and_teams() {
    let caller = caller(ENTRA, ("", ""), &entra()).await;
    assert_eq!(caller.subject, "22223333-cccc-4444-dddd-5555eeee6666");
    assert!(caller.roles.iter().eq([&Role::TeamManager]));
    assert!(caller.teams.contains("team-north") && caller.teams.contains("Children in Care 1"));
    assert!(caller.councils.iter().map(|council| council.as_str()).eq(["anytown"]));
}

#[tokio::test]
async fn teams_of_entra_id_can_be_groups() {
    let mut claims = entra();
    claims["groups"] = json!(["33334444-dddd-5555-eeee-6666ffff7777"]);
    let edit = ("teams_claim = \"roles\"", "teams_claim = \"groups\"");
    let caller = caller(ENTRA, edit, &claims).await;
    assert!(caller.teams.iter().eq(["Children in Care 2"]));
}

#[tokio::test]
async fn the_token_of_a_case_system_has_no_person() {
    let mut claims = entra();
    for name in ["name", "preferred_username", "scp"] {
        claims.as_object_mut().expect("claims").remove(name);
    }
    claims["roles"] = json!(["Permanence.CaseSystem"]);
    claims["sub"] = claims["oid"].clone();
    let caller = caller(ENTRA, ("", ""), &claims).await;
    assert!(caller.roles.iter().eq([&Role::IntegrationClient]));
}

#[tokio::test]
async fn a_token_of_keycloak_gives_the_caller_roles_and_teams() {
    let claims = json!({
        "jti": "onrtac:0f1b", "aud": ["permanence", "account"], "typ": "Bearer", "azp": "permanence-test", "sid": "5a1c",
        "sub": "f3a0f7c2-5b0e-4d8e-9d55-0c7a3d1e2b4f", "acr": "1", "scope": "openid profile email",
        "realm_access": {"roles": ["offline_access", "default-roles-anytown"]},
        "resource_access": {"permanence": {"roles": ["team_manager"]}, "account": {"roles": ["view-profile"]}},
        "groups": ["north"], "preferred_username": "trillian", "email": "trillian@example.org",
    });
    let caller = caller(KEYCLOAK, ("", ""), &claims).await;
    assert_eq!(caller.subject, "f3a0f7c2-5b0e-4d8e-9d55-0c7a3d1e2b4f");
    assert!(caller.roles.iter().eq([&Role::TeamManager]));
    assert!(caller.teams.iter().eq(["north"]));
}

#[tokio::test]
async fn the_token_of_a_user_needs_the_scope_if_one_is_configured() {
    for (scopes, refusal) in [
        (json!("read access"), None),
        (json!(["access"]), None),
        (json!("access.other"), Some(401)),
        (json!(null), Some(401)),
    ] {
        let mut claims = entra();
        claims["scp"] = scopes;
        assert_eq!(checked(ENTRA, ("", ""), &claims).await.err(), refusal, "{}", claims["scp"]);
    }
    let mut claims = entra();
    claims["scp"] = json!("other");
    caller(ENTRA, ("required_scope", "# required_scope"), &claims).await;
}

#[tokio::test]
async fn an_id_token_is_refused_without_any_setting() {
    for (claim, id, access) in [("typ", "ID", "Bearer"), ("token_use", "id", "access")] {
        let mut claims = json!({ "aud": "permanence", "sub": "f3a0f7c2" });
        claims[claim] = json!(id);
        assert_eq!(checked(KEYCLOAK, ("", ""), &claims).await.err(), Some(401), "{claim}");
        claims[claim] = json!(access);
        caller(KEYCLOAK, ("", ""), &claims).await;
    }
}
