//! A null in a patch clears its field, or the patch is refused.

mod csharp;
mod upserts;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Answered, Client, Spec, TestApp, releases};

const DERBY: &str = "/v1/councils/derby";
const CSHARP: &str = "OpenAPI-Generator/1.0.0/csharp";
const BROWSER: &str = "Mozilla/5.0";

/// What the C# client of 1.4.0 sends for an object with these members: it adds null and false for those that were not set.
fn csharp(model: &str, mut set: Value) -> Value {
    static DESCRIPTION: std::sync::LazyLock<Value> =
        std::sync::LazyLock::new(releases::description);
    let members =
        DESCRIPTION["components"]["schemas"][model]["properties"].as_object().expect(model);
    for (name, member) in members {
        let unset = match member["type"].as_str() {
            Some("boolean") => json!(false),
            None if member["$ref"].is_null() => Value::Null,
            _ => continue,
        };
        set.as_object_mut().expect("an object").entry(name).or_insert(unset);
    }
    set
}

fn with(mut body: Value, more: &Value) -> Value {
    body.as_object_mut().expect("an object").extend(more.as_object().cloned().expect("an object"));
    body
}

/// One role at work in Derby.
struct User(Client);

impl User {
    /// Creates a record, and returns its address.
    async fn create(&self, path: &str, body: &Value) -> String {
        self.0.post(path, body).await.expect(201).header("location").replace(DERBY, "")
    }

    async fn patch_from(&self, agent: &str, path: &str, body: &Value) -> Answered {
        self.0.patch(path, body).if_match("*").header("user-agent", agent).await
    }

    /// The members that a patch changes, with their new values.
    async fn changes(&self, agent: &str, path: &str, body: &Value) -> Value {
        let before = self.0.get(path).ok().await;
        self.patch_from(agent, path, body).await.expect(200);
        let mut after = self.0.get(path).await.json();
        let members = after.as_object_mut().expect("an object");
        // `people` repeats the social worker.
        let follows = |name: &str| ["updatedAt", "etag", "people"].contains(&name);
        members.retain(|name, value| !follows(name) && before[name] != *value);
        after
    }

    /// The errors of a patch that is refused and changes nothing.
    async fn refusal(&self, agent: &str, path: &str, body: &Value) -> String {
        let before = self.0.get(path).ok().await;
        let mut faults = self.patch_from(agent, path, body).await.expect(422).faults();
        assert_eq!(self.0.get(path).await.json(), before);
        faults.sort();
        faults.iter().map(|(at, code)| format!("{at} {code}")).collect::<Vec<_>>().join(", ")
    }
}

async fn administrator(database: &TestDatabase) -> (TestApp, User) {
    let app = TestApp::on(database.clone()).await;
    let administrator = User(app.client("derby", Role::PanelAdministrator));
    (app, administrator)
}

fn child(reference: &str) -> Value {
    json!({ "reference": reference, "givenName": "Wren", "familyName": "Finch", "dateOfBirth": "2017-05-04",
        "socialWorker": "test-social_worker", "team": "north" })
}

on_both_databases!(
    async fn an_edit_form_ends_an_allocation(database: &TestDatabase) {
        let app = TestApp::on(database.clone()).await;
        let (head, worker) = (
            User(app.client("derby", Role::HeadOfService)),
            User(app.client("derby", Role::SocialWorker)),
        );
        let ended = json!({ "socialWorker": null, "team": null });
        let form = |reference| {
            with(with(child(reference), &ended), &json!({ "sex": null, "service": null }))
        };
        for (reference, more) in [
            ("CH-1", json!({})),
            ("CH-2", json!({ "why": "The worker has left." })),
            ("CH-3", json!({ "externalRefs": [] })),
        ] {
            let case = head.create("/cases", &child(reference)).await;
            worker.0.get(&case).await.expect(200);
            assert_eq!(head.changes(BROWSER, &case, &with(form(reference), &more)).await, ended);
            worker.0.get(&case).await.expect(404);
        }
    }

    async fn a_form_clears_its_empty_fields(database: &TestDatabase) {
        let app = TestApp::on(database.clone()).await;
        let admin = User(app.client("derby", Role::PanelAdministrator));
        let post = admin.0.get("").ok().await["panels"][0]["posts"][0].clone();
        let form = json!({ "name": "Rowan Ashdown", "personRef": "r-1", "fromOn": "2026-01-05", "toOn": null, "note": "Agency." });
        let member = admin
            .create("/members", &with(form.clone(), &json!({ "role": post, "toOn": "2027-01-04" })))
            .await;
        assert_eq!(admin.changes(BROWSER, &member, &form).await, json!({ "toOn": null }));
        let case = admin.create("/cases", &child("CH-1")).await;
        let mut form = with(
            child("CH-1"),
            &json!({ "sex": null, "service": null, "socialWorker": null, "why": "Left." }),
        );
        form.as_object_mut().unwrap().remove("reference");
        assert_eq!(admin.changes(BROWSER, &case, &form).await, json!({ "socialWorker": null }));
        assert_eq!(
            admin.refusal(BROWSER, &case, &json!({ "externalRefs": null })).await,
            "/externalRefs invalid_value"
        );
    }

    async fn a_null_clears_whatever_else_the_patch_has(database: &TestDatabase) {
        let (_app, user) = administrator(database).await;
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
);

#[tokio::test]
async fn minutes_keep_their_texts_unless_they_are_named() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let admin = User(app.client("derby", Role::PanelAdministrator));
    let case = admin.0.put("/external/lcs/cases/1", child("CH-1")).ok().await;
    let sitting = admin.0.post("/sittings", json!({ "heldOn": "2026-03-25" })).created().await["made"][0]["id"].as_str().expect("an id").to_owned();
    let booking = json!({ "caseId": case["id"], "sittingId": sitting, "requestType": "permanent_fostering_match",
        "requestedBy": "social_worker" });
    let booking =
        admin.0.put("/external/lcs/bookings/1", &booking).ok().await["booking"]["id"].clone();
    for document in [
        "updated_single_assessment",
        "child_chronology",
        "last_statutory_review_minutes",
        "agency_ssw_report",
    ] {
        let paper =
            json!({ "bookingId": booking, "document": document, "approvals": ["team_manager"] });
        admin.0.put(&format!("/external/lcs/papers/{document}"), &paper).ok().await;
    }
    let app = TestApp::with(
        app.database().clone(),
        crate::support::councils(),
        "2026-03-25T16:00:00Z",
        &[],
    )
    .await;
    let head = User(app.client("derby", Role::HeadOfService));
    let minutes = User(app.client("derby", Role::PanelAdministrator))
        .create(&format!("/sittings/{sitting}/minutes"), &json!({}))
        .await;
    let texts = json!({ "closing": "Closed.", "entries": [{ "bookingId": booking, "privileged": "Counsel agrees." }] });
    head.patch_from(BROWSER, &minutes, &texts).await.expect(200);
    let entry = |set| csharp("MinutesItemUpdate", with(set, &json!({ "bookingId": booking })));
    let entries = [entry(json!({ "discussion": "Settled." }))];
    let sent = csharp("MinutesUpdate", json!({ "entries": entries, "clear": [] }));
    let view = head.patch_from(CSHARP, &minutes, &sent).await.expect(200).json();
    let texts = json!([
        view["closing"],
        view["entries"][0]["discussion"],
        view["entries"][0]["privileged"]
    ]);
    assert_eq!(texts, json!(["Closed.", "Settled.", "Counsel agrees."]));
    let sent = json!({ "entries": [{ "bookingId": booking }], "clear": ["entries/0/privileged"] });
    let view = head.patch_from(BROWSER, &minutes, &sent).await.expect(200).json();
    assert_eq!(
        json!([view["entries"][0]["discussion"], view["entries"][0]["privileged"]]),
        json!(["Settled.", null])
    );
    let form = json!({ "opening": "Good morning.", "closing": null, "refresh": false });
    assert_eq!(
        head.patch_from(BROWSER, &minutes, &form).await.expect(200).json()["closing"],
        Value::Null
    );
}

/// A new member of a patch that can be null must be in `Clearable::MEMBERS`, or in this list.
#[tokio::test]
async fn every_patch_accepts_the_name_of_each_member_that_null_clears() {
    let not_cleared = "clear why reason externalRefs covers people roles recordKinds details content name fromOn heldOn status responsibleRole";
    let (app, spec) = (TestApp::on(TestDatabase::sqlite()).await, Spec::of_this_build());
    let token = app.mint("test", &["derby"], Role::ALL, &[], 3600);
    for operation in spec.operations().iter().filter(|operation| operation.method == "PATCH") {
        let body = &operation.said["requestBody"]["content"]["application/merge-patch+json"];
        let schema = body["schema"]["$ref"].as_str().expect("a reference").trim_start_matches('#');
        let members = &spec.document().pointer(schema).expect("a schema")["properties"];
        assert!(members["clear"].is_object(), "{}", operation.id);
        let nullable = members.as_object().expect("members").iter().filter(|(name, member)| {
            member["type"].is_array()
                && !not_cleared.split(' ').any(|known| known == *name)
                && (operation.id.as_str(), name.as_str()) != ("updateFollowUp", "description")
        });
        let names: Vec<&String> = nullable.map(|(name, _)| name).collect();
        let unknown = |part| {
            if str::starts_with(part, '{') { "01980f0e-8a70-7c55-9d36-1b1f5a8f0c11" } else { part }
        };
        let path = operation.path.replace("{council}", "derby");
        let path = path.split('/').map(unknown).collect::<Vec<_>>().join("/");
        let asked =
            app.patch(&path).token(&token).if_match("*").merge_patch(&json!({ "clear": names }));
        let answer = asked.send().await;
        assert_eq!(answer.status, 404, "{}: {}", operation.id, answer.text);
    }
}

#[tokio::test]
async fn every_client_gets_a_file_in_a_type_that_it_reads() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let case =
        User(app.client("derby", Role::HeadOfService)).create("/cases", &child("CH-1")).await;
    let page = Spec::of_this_build().operation("exportCasePage").path;
    let page = page.replace("{council}", "derby").replace("/cases/{caseId}", &case);
    for (client, accept, media_type) in [
        ("OpenAPI Generator for Python", "application/problem+json", "text/html"),
        ("Java", "text/html, application/pdf, text/plain, application/problem+json", "text/plain"),
        ("axios", "application/json, text/plain, */*", "text/html"),
        ("any", "text/plain", "text/plain"),
    ] {
        let asked = app.get(&page).token(&app.token("derby", Role::HeadOfService));
        let file = asked.header("accept", accept).send().await.expect(200);
        assert!(file.header("content-type").starts_with(media_type), "{client}");
        assert!(file.text.contains("Wren"), "{client}");
    }
}
