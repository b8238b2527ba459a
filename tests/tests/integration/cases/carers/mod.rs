//! A case can say that it is a carer's.

mod deadlines;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::on_both_servers;
use crate::support::{Client, TestApp, id, text};

fn head(app: &TestApp) -> Client {
    app.client("derby", Role::HeadOfService).any_version()
}

/// The case of someone who is 46.
async fn adult(client: &Client, reference: &str, kind: Option<&str>) -> String {
    let members = json!({ "dateOfBirth": "1980-01-01", "socialWorker": "sw-1", "kind": kind });
    client.case(reference).with(members).id().await
}

fn episode() -> Value {
    json!({ "kind": "episode", "startedOn": "2025-10-01", "details": { "start": "S", "legalStatus": "C2", "placement": "U6" } })
}

async fn references(client: &Client, path: &str) -> Vec<String> {
    let mut all: Vec<_> = client.all(path).await.iter().map(|it| text(&it["reference"])).collect();
    all.sort();
    all
}

/// The cases on any list of children.
async fn listed(client: &Client) -> Vec<String> {
    let mut all = Vec::new();
    for list in ["overdue", "due_soon", "missing_data", "questions", "tracker"] {
        all.extend(references(client, &format!("/overdue-children?list={list}")).await);
    }
    all.sort();
    all.dedup();
    all
}

fn contradiction() -> Vec<(String, String)> {
    vec![("/kind".to_owned(), "contradicts".to_owned())]
}

on_both_servers!(
    async fn the_kind_is_stored_changed_cleared_and_filtered(app: &TestApp) {
        let head = head(app);
        let path = format!("/cases/{}", adult(&head, "FC-1", Some("carer")).await);
        head.case("CH-1").set("kind", "child").create().await;
        assert_eq!(head.case("CH-2").create().await["kind"], Value::Null);
        assert_eq!(head.get(&path).ok().await["kind"], "carer");
        assert_eq!(references(&head, "/cases?kind=carer").await, ["FC-1"]);
        assert_eq!(references(&head, "/cases?kind=child").await, ["CH-1", "CH-2"]);
        assert_eq!(head.find_case("FC-1").await["kind"], "carer");

        let (_, table) =
            head.get("/cases?kind=carer").header("accept", "text/csv").download().await;
        let table = String::from_utf8(table).unwrap();
        let last: Vec<_> = table.lines().filter_map(|it| it.rsplit(',').next()).collect();
        assert_eq!(last, ["kind", "carer"]);

        for (patch, kind) in [
            (json!({ "team": "north" }), json!("carer")),
            (json!({ "kind": null }), Value::Null),
            (json!({ "kind": "child" }), json!("child")),
            (json!({ "clear": ["kind"] }), Value::Null),
        ] {
            assert_eq!(head.patch(&path, patch).ok().await["kind"], kind);
        }
    }

    async fn a_case_system_keeps_the_kind_until_it_clears_it(app: &TestApp) {
        let system = app.client("derby", Role::IntegrationClient);
        for (body, kind) in [
            (json!({ "reference": "FC-1", "kind": "carer" }), json!("carer")),
            (json!({ "reference": "FC-1", "team": "north" }), json!("carer")),
            (json!({ "reference": "FC-1", "clear": ["kind"] }), Value::Null),
        ] {
            assert_eq!(system.put("/external/lcs/cases/77", body).success().await["kind"], kind);
        }
    }

    async fn an_applicant_is_on_no_list_of_children_and_in_no_figure(app: &TestApp) {
        let head = head(app);
        let case = adult(&head, "FC-1", None).await;
        let counted = async || head.get("/exceptions/summary").ok().await["cases"].clone();
        assert_eq!((listed(&head).await, counted().await), (vec!["FC-1".to_owned()], json!(1)));

        head.patch(&format!("/cases/{case}"), json!({ "kind": "carer" })).ok().await;
        assert_eq!((listed(&head).await, counted().await), (Vec::new(), json!(0)));
        assert!(head.all(&format!("/exceptions?caseId={case}")).await.is_empty());
        let overview = head.get(&format!("/cases/{case}/overview")).ok().await;
        assert_eq!(overview["case"]["kind"], "carer");

        head.patch(&format!("/cases/{case}"), json!({ "kind": null })).ok().await;
        assert_eq!(listed(&head).await, ["FC-1"]);
    }

    async fn a_child_cannot_become_a_carer(app: &TestApp) {
        let head = head(app);
        let young = json!({ "dateOfBirth": "2018-06-11", "kind": "carer" });
        assert_eq!(head.case("CH-1").with(young).request().await.faults(), contradiction());

        let child = format!("/cases/{}", head.case("CH-2").id().await);
        head.post(&format!("{child}/care-events"), episode()).created().await;
        assert_eq!(head.patch(&child, json!({ "kind": "carer" })).await.faults(), contradiction());

        let carer = format!("/cases/{}", adult(&head, "FC-1", Some("carer")).await);
        let events = format!("{carer}/care-events");
        assert_eq!(head.post(&events, episode()).await.faults(), contradiction());
        let born = json!({ "dateOfBirth": "2018-06-11" });
        assert_eq!(head.patch(&carer, born).await.faults(), contradiction());

        // The kind was the mistake.
        head.patch(&carer, json!({ "dateOfBirth": "2018-06-11", "kind": "child" })).ok().await;
        head.post(&events, episode()).created().await;
        assert_eq!(listed(&head).await, ["CH-2", "FC-1"]);
    }

    async fn an_answer_that_the_person_is_in_care_overrides_the_kind(app: &TestApp) {
        let head = head(app);
        let case = head.case("CH-1").set("kind", "carer").id().await;
        app.client("derby", Role::HeadOfService).fact(&case, "lookedAfter", true).success().await;
        assert_eq!(listed(&head).await, ["CH-1"]);
    }

    async fn a_sync_with_a_child_under_a_carers_reference_lists_the_child(app: &TestApp) {
        let (head, system) = (head(app), app.client("derby", Role::IntegrationClient));
        head.case("4711").set("kind", "carer").create().await;
        let sync = async |events: Value| {
            let cases = json!([{ "id": "1", "reference": "4711", "careEvents": events }]);
            system.post("/external/lcs/cases", json!({ "cases": cases })).ok().await.to_string()
        };
        assert!(!sync(json!([])).await.contains("carer_is_child"));
        assert_eq!(head.find_case("4711").await["kind"], "carer");

        let mut episode = episode();
        episode["id"] = "1".into();
        assert!(sync(json!([episode])).await.contains("carer_is_child"));
        assert_eq!(head.find_case("4711").await["kind"], "child");
        assert_eq!(listed(&head).await, ["4711"]);
    }

    async fn so_does_an_import_until_it_is_undone(app: &TestApp) {
        let (head, system) = (head(app), app.client("derby", Role::IntegrationClient));
        head.case("4711").set("kind", "carer").create().await;
        let episodes = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n4711,01/10/2025,S,C2,N1,U6,PR1,,\n";
        let files = [
            json!({ "name": "2026-03-02/header.csv", "content": "CHILD,SEX,DOB\n4711,F,11/06/2018\n" }),
            json!({ "name": "2026-03-02/episodes.csv", "content": episodes }),
        ];
        let import = system.import_files(files).await;
        let issues = system.all(&format!("/imports/{}/issues", id(&import))).await;
        assert!(issues.iter().any(|it| it["rule"] == "carer_is_child"), "{issues:?}");
        assert_eq!(listed(&head).await, ["4711"]);

        system.undo_import(&import, "They are two people.").await;
        assert_eq!(head.find_case("4711").await["kind"], "carer");
        assert_eq!(listed(&head).await, [""; 0]);
    }

    async fn a_merge_passes_the_kind_on_but_never_to_a_child(app: &TestApp) {
        let head = head(app);
        let (carer, unsaid) =
            (adult(&head, "FC-1", Some("carer")).await, adult(&head, "FC-2", None).await);
        let child = head.case("CH-1").id().await;
        head.post(&format!("/cases/{child}/care-events"), episode()).created().await;
        let merge = |case: &str, duplicate: &str| {
            let body = json!({ "caseId": case, "duplicateId": duplicate, "reason": "Entered twice.", "confirm": true });
            head.post("/case-merges", body)
        };
        for refused in [merge(&carer, &child).await, merge(&child, &carer).await] {
            let differs = ("/duplicateId".to_owned(), "kind_differs".to_owned());
            assert_eq!(refused.expect(409).faults(), [differs]);
        }
        assert_eq!(merge(&unsaid, &carer).success().await["filled"], json!(["kind"]));
        assert_eq!(head.get(&format!("/cases/{unsaid}")).ok().await["kind"], "carer");
        assert_eq!(listed(&head).await, ["CH-1"]);
    }
);
