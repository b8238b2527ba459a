//! An exception report stores a copy of its finding, and is signed off by the roles that the council's rules name.

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::json;

use crate::http::anytown::{anytown, history, open, user};
use crate::on_both_databases;
use crate::support::Spec;

/// Creates a case of a child who came into care on this day.
async fn looked_after(app: &crate::support::TestApp, reference: &str, since: &str) -> String {
    let case = open(app, reference).await;
    let caller = user(app, "case-system", Role::IntegrationClient);
    let body = json!({ "value": since });
    caller.put(&format!("/cases/{case}/facts/becameLookedAfterOn"), body).await.expect(200);
    case
}

on_both_databases!(
    async fn a_report_is_created_and_signed_by_the_required_roles(database: &TestDatabase) {
        let app = anytown(database).await;
        let spec = Spec::of_this_build();
        let case = looked_after(&app, "CH-1", "2025-09-01").await;
        let caller = user(&app, "sw-1", Role::SocialWorker);
        let create = spec.operation("createExceptionReport");
        let body = create.body_example().expect("an example");
        let made =
            caller.post(&format!("/cases/{case}/exception-reports"), &body).await.expect(201);
        let report = made.json();
        assert_eq!(spec.faults(&create, 201, &report), Vec::<String>::new());
        assert_eq!(
            (&report["clauses"], &report["edition"], &report["asOf"]),
            (&json!(["ANY-EXCEPTION-01"]), &json!("1"), &json!("2026-03-02"))
        );
        assert_eq!(
            (&report["finding"]["code"], &report["reasons"]),
            (&json!("permanence_plan_missing"), &body["reasons"])
        );
        assert_eq!(report["status"], "awaiting_signatures");
        assert_eq!(report["signOff"]["missing"], json!(["social_worker", "team_manager"]));

        let place = made.header("location").to_owned();
        let sign = |tag: &str, body: serde_json::Value| {
            caller.post(&format!("{place}/signatures"), &body).if_match(tag).send()
        };
        let signing = spec.operation("signOffExceptionReport");
        let first =
            sign(made.etag(), signing.body_example().expect("an example")).await.expect(200);
        assert_eq!(spec.faults(&signing, 200, &first.json()), Vec::<String>::new());
        assert_eq!(
            (&first.json()["status"], &first.json()["signOff"]["missing"]),
            (&json!("awaiting_signatures"), &json!(["team_manager"]))
        );
        assert_eq!(first.json()["signOff"]["clauses"], json!(["ANY-EXCEPTION-09"]));
        sign(first.etag(), json!({ "role": "social_worker" })).await.problem(409, "conflict");
        sign(made.etag(), json!({ "role": "team_manager" })).await.problem(412, "version_conflict");
        let clerk = app.user("anytown", "pa-1", Role::PanelAdministrator, &[]);
        let second =
            clerk.request(Method::POST, &format!("{place}/signatures")).if_match(first.etag());
        let body = json!({ "role": "team_manager", "name": "Kit Harrow", "signedAt": "2026-03-02T09:00:00Z" });
        let second = second.json(&body).send().await.expect(200);
        assert_eq!(second.json()["signatures"][1]["onBehalf"][0]["recordedBy"]["id"], "pa-1");
        assert_eq!(
            (&second.json()["status"], &second.json()["signOff"]["missing"]),
            (&json!("signed_off"), &json!([]))
        );
        assert_eq!(second.json()["signOff"]["results"]["readyForPanel"], true);
        sign(second.etag(), json!({ "role": "team_manager" })).await.problem(409, "conflict");
        assert_eq!(caller.get(&place).ok().await, second.json());

        let list = |status: &str| format!("/exception-reports?caseId={case}&status={status}");
        let mut listed = second.json();
        listed.as_object_mut().unwrap().shift_remove("notOffered").expect("one report has it");
        assert_eq!(caller.get(&list("signed_off")).ok().await["items"], json!([listed]));
        assert_eq!(caller.get(&list("awaiting_signatures")).ok().await["items"], json!([]));
        let done = history(&app, &case).await;
        assert_eq!(
            done[..3],
            ["signOffExceptionReport", "signOffExceptionReport", "createExceptionReport"]
        );
        // The stored finding does not change, even if the facts of the case do.
        let path = format!("/cases/{case}/facts/becameLookedAfterOn");
        let body = json!({ "value": "2026-02-01" });
        caller.put(&path, body).if_match("*").await.expect(200);
        assert_eq!(caller.get(&place).ok().await["finding"], report["finding"]);
    }

    async fn a_report_requires_a_current_finding(database: &TestDatabase) {
        let app = anytown(database).await;
        let caller = user(&app, "sw-1", Role::SocialWorker);
        let report = json!({ "code": "permanence_plan_missing", "reasons": "x", "plan": "y" });
        // For a child in care since 2 November the four months end on 3 March, so the plan is not overdue yet.
        let in_time = looked_after(&app, "CH-1", "2025-11-02").await;
        let refused = caller.post(&format!("/cases/{in_time}/exception-reports"), &report).await;
        assert_eq!(
            (refused.status, refused.faults()),
            (422, vec![("/code".to_owned(), "no_such_finding".to_owned())])
        );
        let late = looked_after(&app, "CH-2", "2025-11-01").await;
        let place = format!("/cases/{late}/exception-reports");
        let other = json!({ "code": "permanence_plan_missing", "clause": "ANY-EXCEPTION-09", "reasons": "x", "plan": "y" });
        assert_eq!(caller.post(&place, &other).await.faults()[0].1, "no_such_finding");
        let made = caller.post(&place, &report).await.expect(201);
        let sign = |body: serde_json::Value| {
            caller
                .post(&format!("{}/signatures", made.header("location")), &body)
                .if_match("*")
                .send()
        };
        assert_eq!(
            sign(json!({ "role": "no_such_role" })).await.faults(),
            [("/role".to_owned(), "unknown_code".to_owned())]
        );
        let early =
            sign(json!({ "role": "social_worker", "signedAt": "2026-03-02T09:31:00Z" })).await;
        assert_eq!(early.faults(), [("/signedAt".to_owned(), "in_the_future".to_owned())]);
        let stranger = app.user("anytown", "sw-2", Role::SocialWorker, &[]);
        stranger.post(&place, &report).await.problem(404, "not_found");
        stranger.get(made.header("location")).await.problem(404, "not_found");
        assert_eq!(stranger.get("/exception-reports").ok().await["items"], json!([]));
    }
);
