//! In strict mode a null clears its field, or the patch is refused.

use super::*;
use crate::support::{NOW, councils};

async fn strict(database: &TestDatabase) -> (TestApp, User) {
    let app =
        TestApp::with(database.clone(), councils(), NOW, &[("PERMANENCE__STRICT", "true")]).await;
    let administrator = User(app.client("derby", Role::PanelAdministrator));
    (app, administrator)
}

on_both_databases!(
    async fn a_null_clears_whatever_else_the_patch_has(database: &TestDatabase) {
        let (_app, user) = strict(database).await;
        let ended = json!({ "socialWorker": null, "team": null });
        let form = with(
            child("CH-3"),
            &json!({ "sex": null, "service": null, "externalRefs": [], "why": "Left." }),
        );
        for (reference, patch) in [
            ("CH-0", ended.clone()),
            ("CH-1", with(ended.clone(), &json!({ "clear": [] }))),
            ("CH-2", json!({ "socialWorker": null, "clear": ["team"] })),
            ("CH-3", with(form, &ended)),
        ] {
            let case = user.create("/cases", &child(reference)).await;
            assert_eq!(user.changes(BROWSER, &case, &patch).await, ended, "{patch}");
            assert_eq!(user.changes(BROWSER, &case, &patch).await, json!({}), "{patch}");
        }
    }

    async fn no_patch_of_the_csharp_client_erases_what_it_has_not_set(database: &TestDatabase) {
        let (_app, user) = strict(database).await;
        let case = user.create("/cases", &child("CH-1")).await;
        let patch = csharp("CaseUpdate", json!({ "team": "south" }));
        for unset in [json!({}), json!({ "clear": null })] {
            assert_eq!(
                user.refusal(CSHARP, &case, &with(patch.clone(), &unset)).await,
                "/clear required"
            );
        }
        let explicit = with(patch.clone(), &json!({ "clear": ["socialWorker"] }));
        for body in [&patch, &explicit] {
            let faults = user.refusal("case-system/2.1", &case, body).await;
            assert_eq!(faults, "/externalRefs invalid_value, /why invalid_value");
        }
        assert_eq!(
            user.changes(CSHARP, &case, &explicit).await,
            json!({ "socialWorker": null, "team": "south" })
        );
    }
);

#[tokio::test]
async fn the_csharp_client_under_another_name_does_not_erase_minutes() {
    let (_app, user) = strict(&TestDatabase::sqlite()).await;
    let patch = csharp("MinutesUpdate", json!({ "clear": [] }));
    let answer = user
        .patch_from("case-system/2.1", "/minutes/01980f0e-8a70-7c55-9d36-1b1f5a8f0c11", &patch)
        .await;
    assert_eq!(answer.expect(422).json()["errors"][0]["code"], "contradiction");
}
