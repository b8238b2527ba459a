//! An issuer's teams are translated, and a manager is warned if their teams match no case.

use jsonwebtoken::Algorithm;
use permanence_api::auth::Role;
use permanence_api::config::Config;
use serde_json::{Value, json};

use super::provider::{Provider, SigningKey};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Client, NOW, Process, TestApp, councils, text};

const GROUP: &str = "33334444-dddd-5555-eeee-6666ffff7777";
const TEAM: &str = "Children in Care 1";

/// An entry of `auth.issuers` for Derby, with further keys.
fn issuer(address: &str, more: &str) -> String {
    let roles = "roles = { Manager = 'team_manager' }";
    format!(
        "{{ issuer = '{address}', algorithms = ['EdDSA'], councils = ['derby'], {roles}, {more} }}"
    )
}

async fn warnings(caller: &Client) -> Vec<Value> {
    caller.get("/v1/me").ok().await["warnings"].as_array().expect("warnings").clone()
}

#[tokio::test]
async fn a_manager_sees_the_children_of_a_translated_team() {
    let key = SigningKey::new("key-1", Algorithm::EdDSA);
    let [by_role, by_group, plain] = [(); 3].map(|()| Provider::start(&[&key]));
    let table = format!("teams = {{ Care1 = '{TEAM}', {GROUP} = ' {TEAM} ', '{TEAM}' = 'south' }}");
    let issuers = [
        issuer(by_role.address(), &format!("teams_claim = 'roles', {table}")),
        issuer(by_group.address(), &format!("teams_claim = 'groups', {table}")),
        issuer(plain.address(), "teams_claim = 'groups'"),
    ];
    let issuers = format!("[{}]", issuers.join(", "));
    let settings = [("PERMANENCE__MODE", "development"), ("PERMANENCE__AUTH__ISSUERS", &issuers)];
    let app = TestApp::with(TestDatabase::sqlite(), councils(), NOW, &settings).await;
    let head = app.client("derby", Role::HeadOfService);
    for (reference, team) in [("CH-1", TEAM), ("CH-2", "north"), ("CH-3", "south")] {
        head.case(reference).set("team", team).create().await;
    }

    for (provider, claim, values, teams, children) in [
        (&by_role, "roles", vec!["Manager", "Care1"], vec![TEAM, "Manager"], vec!["CH-1"]),
        (&by_group, "groups", vec![GROUP], vec![TEAM], vec!["CH-1"]),
        // Two values stand for one team, and one without an entry stays.
        (
            &by_group,
            "groups",
            vec![GROUP, "Care1", "north"],
            vec![TEAM, "north"],
            vec!["CH-1", "CH-2"],
        ),
        (&by_group, "groups", vec!["care1"], vec!["care1"], vec![]),
        // A table applies only to its own issuer.
        (&plain, "groups", vec![GROUP], vec![GROUP], vec![]),
    ] {
        let mut claims = provider.claims();
        claims["roles"] = json!(["Manager"]);
        claims[claim] = json!(values);
        let manager = app.client_with("derby", &key.sign_with(&claims, |_| ()));
        assert_eq!(manager.get("/v1/me").ok().await["teams"], json!(teams));
        let seen = manager.all("/cases").await;
        let seen: Vec<String> = seen.iter().map(|it| text(&it["reference"])).collect();
        assert_eq!(seen, children, "{values:?}");
        assert_eq!(warnings(&manager).await.len(), usize::from(children.is_empty()), "{values:?}");
    }
}

#[test]
fn a_wrong_table_is_refused_with_its_key() {
    let too_long = format!("teams_claim = 'groups', teams = {{ a = '{}' }}", "x".repeat(201));
    for (more, key, cause) in [
        ("teams = { a = 'north' }", "teams", "set `teams_claim` too"),
        ("teams_claim = 'groups', teams = ['north']", "teams", "expected a map"),
        ("teams_claim = 'groups', teams = { a = 1 }", "teams.a", "one team"),
        ("teams_claim = 'groups', teams = { a = ['north'] }", "teams.a", "one team"),
        ("teams_claim = 'groups', teams = { a = ' ' }", "teams.a", "1 to 200"),
        (too_long.as_str(), "teams.a", "1 to 200"),
        ("teams_claim = 'groups', teams = { Team.North = 'north' }", "teams.Team", "a dot"),
    ] {
        let first = issuer("https://one.invalid", "teams = {}");
        let issuers = format!("[{first}, {}]", issuer("https://two.invalid", more));
        let variable = ("PERMANENCE__AUTH__ISSUERS".to_owned(), issuers);
        let error = Config::load(None, std::iter::once(variable)).expect_err(more).to_string();
        assert!(error.contains(&format!("`auth.issuers[1].{key}`")), "{more}: {error}");
        assert!(error.contains(cause), "{more}: {error}");
    }
}

#[tokio::test]
async fn the_check_of_the_configuration_warns_of_a_team_that_no_case_has() {
    let (home, key) = (tempfile::tempdir().unwrap(), SigningKey::new("key-1", Algorithm::EdDSA));
    let provider = Provider::start(&[&key]);
    let table =
        format!("teams_claim = 'roles', teams = {{ a = '{TEAM}', b = 'Children in Care' }}");
    let issuers = format!("[{}]", issuer(provider.address(), &table));
    let check = || {
        let settings = [("PERMANENCE__AUTH__ISSUERS", issuers.as_str())];
        let output = Process::command(home.path(), &["config", "check"], &settings).output();
        let printed = String::from_utf8(output.expect("it starts").stdout).expect("text");
        assert!(printed.contains("ok      database"), "{printed}");
        printed.lines().filter(|it| it.contains(".teams`")).map(str::to_owned).collect::<Vec<_>>()
    };
    let server = Process::start(home.path(), &[]);
    assert_eq!(check(), [""; 0]);

    server.client("derby", Role::HeadOfService).case("CH-1").set("team", TEAM).create().await;
    let warning = r#"warning `auth.issuers[0].teams` names "Children in Care", but no open case has that team"#;
    assert_eq!(check(), [warning]);
}

on_both_databases!(
    async fn a_manager_is_warned_while_their_teams_show_no_child(database: &TestDatabase) {
        let app = TestApp::on(database.clone()).await;
        let head = app.client("derby", Role::HeadOfService).any_version();
        let manager = app.user("derby", "tm-1", Role::TeamManager, &["north"]);
        head.case("CH-1").set("team", TEAM).create().await;
        let warned = warnings(&manager).await;
        assert_eq!((warned.len(), &warned[0]["code"]), (1, &json!("teams_without_children")));
        assert!(text(&warned[0]["nextStep"]).contains("[auth.issuers.teams]"), "{warned:?}");
        assert!(!manager.get("/v1/me").await.text.contains(TEAM));
        let without_team = warnings(&app.user("derby", "tm-2", Role::TeamManager, &[])).await;
        assert_eq!(without_team[0]["message"], "Your token names no team.");
        for role in [Role::SocialWorker, Role::HeadOfService] {
            assert!(warnings(&app.user("derby", "other", role, &["north"])).await.is_empty());
        }

        let case = head.case("CH-2").set("team", "north").id().await;
        assert!(warnings(&manager).await.is_empty());
        let token = app.mint("tm-3", &["bradford", "derby"], &[Role::TeamManager], &["north"], 60);
        assert!(warnings(&app.client_with("derby", &token)).await.is_empty());

        // A child who is hidden from the manager gives the same response as no child.
        let restrict = async |restricted: bool| {
            let body = json!({ "restricted": restricted, "reason": "A colleague's niece." });
            head.put(&format!("/cases/{case}/restriction"), body).success().await;
        };
        restrict(true).await;
        assert_eq!(warnings(&manager).await, warned);
        restrict(false).await;
        head.person("tm-1", "Hollis Invented").create().await;
        let exclusion = json!({ "person": "tm-1", "excluded": true, "reason": "A neighbour." });
        head.post(&format!("/cases/{case}/access"), exclusion).created().await;
        assert_eq!(warnings(&manager).await, warned);

        let colleague = app.user("derby", "tm-4", Role::TeamManager, &["north"]);
        assert!(warnings(&colleague).await.is_empty());
        let closure = json!({ "closedOn": "2026-01-05", "reason": "Opened by mistake." });
        head.put(&format!("/cases/{case}/closure"), closure).success().await;
        assert_eq!(warnings(&colleague).await, warned);
    }
);
