//! What the service knows about the caller.

use permanence_api::auth::Role;
use serde_json::json;

use crate::databases::TestDatabase;
use crate::support::TestApp;

#[tokio::test]
async fn a_caller_reads_their_own_roles_and_permissions() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let token = app.mint("sw-7", &["derby", "bradford"], &[Role::TeamManager], &["north"], 60);
    let me = app.get("/v1/me").token(&token).ok().await;
    assert_eq!(
        (&me["subject"], &me["councils"], &me["roles"], &me["teams"]),
        (
            &json!("sw-7"),
            &json!(["bradford", "derby"]),
            &json!(["team_manager"]),
            &json!(["north"])
        )
    );
    let cases = |permission: &str| {
        let all = me["permissions"].as_array().unwrap().iter();
        all.filter(|it| it["permission"] == permission).map(|it| it["cases"].clone()).next()
    };
    assert_eq!(cases("policy.read"), Some(json!(["all"])));
    assert_eq!(cases("cases.read"), Some(json!(["own", "team"])));
    assert_eq!(cases("audit.read"), None);
    app.get("/v1/me").send().await.problem(401, "unauthorized");
}
