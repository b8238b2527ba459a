//! Two cases of one child are merged, and parted again.

mod access;
mod imports;
mod owners;
mod records;

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Answered, Client, NOW, TestApp, councils, id};

const A_WEEK_LATER: &str = "2026-03-09T09:30:00Z";

/// The service at one moment, and the council.
struct Office(TestApp, &'static str);

impl Office {
    async fn at(database: &TestDatabase, now: &str) -> Self {
        Self(TestApp::with(database.clone(), councils(), now, &[]).await, "derby")
    }

    /// A person who changes any version.
    fn user(&self, (subject, role): (&str, Role)) -> Client {
        self.0.user(self.1, subject, role, &[]).any_version()
    }

    fn head(&self) -> Client {
        self.user(("head", Role::HeadOfService))
    }

    fn system(&self) -> Client {
        self.user(("system", Role::IntegrationClient))
    }

    async fn list(&self, path: &str) -> Vec<Value> {
        let mark = if path.contains('?') { '&' } else { '?' };
        self.head().get(&format!("{path}{mark}limit=200")).items().await
    }

    /// Creates a case with this reference, which is also its id in the case system.
    async fn case(&self, reference: &str, mut body: Value) -> String {
        body["reference"] = json!(reference);
        id(&self.system().request(Method::PUT, &external(reference)).json(&body).ok().await)
    }

    async fn merge(&self, case: &str, duplicate: &str) -> Answered {
        let body = json!({ "caseId": case, "duplicateId": duplicate, "reason": "Entered twice." });
        self.head().post("/case-merges", body).await
    }

    async fn undo(&self, duplicate: &str) -> Answered {
        let path = format!("/cases/{duplicate}/merge-undo");
        self.head().post(&path, json!({ "reason": "They are twins." })).await
    }

    async fn review(&self, case: &str, day: &str) -> String {
        let body = json!({ "kind": "review", "startedOn": day });
        id(&self.head().post(&format!("/cases/{case}/care-events"), body).created().await)
    }

    /// The kind and the first day of each care event that is not withdrawn.
    async fn care(&self, case: &str) -> Vec<String> {
        let entries = self.list(&format!("/cases/{case}/timeline?kind=care_event")).await;
        entries.iter().map(|it| format!("{} {}", text(&it["code"]), text(&it["dayOn"]))).collect()
    }

    async fn feed(&self) -> Vec<Value> {
        self.system().get("/events?limit=200").items().await
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("{value} is no text"))
}

fn external(id: &str) -> String {
    format!("/external/case_system/cases/{id}")
}

fn key(id: &str) -> Value {
    json!({ "system": "case_system", "id": id })
}

#[track_caller]
fn refused(answer: Answered, status: u16, pointer: &str, code: &str) {
    assert_eq!(answer.expect(status).faults(), [(pointer.to_owned(), code.to_owned())]);
}

/// A case without its time of change.
fn content(mut case: Value) -> Value {
    case["updatedAt"].take();
    case["etag"].take();
    case
}

/// Lists do not work out the retention.
fn as_listed(mut case: Value) -> Value {
    case["retention"].take();
    case.as_object_mut().unwrap().shift_remove("notOffered");
    case
}

on_both_databases!(
    async fn a_system_merges_by_its_own_ids_and_may_repeat_it(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        let case = day.case("A", json!({ "givenName": "Wren", "team": "north" })).await;
        let twin = json!({ "givenName": "Ren", "familyName": "Finch", "team": "south" });
        let duplicate = day.case("B", twin).await;
        let before =
            [day.head().get(&external("A")).ok().await, day.head().get(&external("B")).ok().await];
        let body = json!({ "caseRef": key("A"), "duplicateRef": key("B"), "reason": "One child." });
        let merge = async || day.system().post("/case-merges", body.clone()).await;
        let (first, racing) = tokio::join!(merge(), merge());
        let first = first.expect(200).json();
        assert_eq!(racing.expect(200).json(), first);
        assert_eq!((&first["caseId"], &first["filled"]), (&json!(case), &json!(["familyName"])));

        let feed = day.feed().await;
        let merged = feed.iter().filter(|it| it["data"]["operation"] == "mergeCases");
        let merged: Vec<&str> = merged.map(|it| text(&it["subject"])).collect();
        assert_eq!(merged, [&duplicate, &case]);
        assert_eq!(merge().await.expect(200).json(), first);
        assert_eq!(day.case("B", json!({})).await, case);
        assert_eq!(day.feed().await, feed);

        let found = day.head().get(&external("B")).ok().await;
        assert_eq!(found["externalRefs"], json!([key("A"), key("B")]));
        let names = ["reference", "givenName", "familyName", "team"].map(|it| text(&found[it]));
        assert_eq!(names, ["A", "Wren", "Finch", "north"]);
        assert_eq!(found["duplicateIds"], json!([duplicate]));
        assert_eq!(day.list("/cases?reference=B").await, [as_listed(found)]);
        let path = format!("/cases/{duplicate}");
        let closed = day.head().get(&path).ok().await;
        assert_eq!((&closed["status"], &closed["mergedIntoId"]), (&json!("closed"), &json!(case)));
        day.head().person("aunt", "Hollis Invented").create().await;
        for (method, rest, body) in [
            (Method::PATCH, "", json!({ "team": "west" })),
            (Method::POST, "/reopening", json!({ "reason": "Back." })),
            (Method::POST, "/care-events", json!({ "kind": "review", "startedOn": "2025-01-06" })),
            (Method::PUT, "/facts/planContested", json!({ "value": true })),
            (
                Method::POST,
                "/access",
                json!({ "person": "aunt", "reason": "Kin.", "excluded": true }),
            ),
        ] {
            let mut request = day.head().request(method, &format!("{path}{rest}")).json(&body);
            // A new fact has no version.
            if !rest.starts_with("/facts/") {
                request = request.if_match("*");
            }
            refused(request.await, 409, "", "case_merged");
        }

        let day = Office::at(database, A_WEEK_LATER).await;
        day.undo(&duplicate).await.expect(200);
        let after =
            [day.head().get(&external("A")).ok().await, day.head().get(&external("B")).ok().await];
        assert_eq!(after.map(content), before.map(content));
        assert_eq!(id(&day.list("/cases?reference=B").await[0]), duplicate);
        refused(day.undo(&duplicate).await, 409, "", "not_merged");
    }

    async fn doubtful_requests_are_refused(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        let case = day.case("A", json!({ "dateOfBirth": "2017-05-04" })).await;
        let duplicate = day.case("B", json!({ "dateOfBirth": "2017-04-05" })).await;
        refused(day.merge(&case, &case).await, 422, "/duplicateId", "same_case");
        refused(day.merge(&case, &duplicate).await, 409, "/confirm", "birth_differs");
        let send = async |mut body: Value| {
            (body["caseId"], body["reason"]) = (json!(case), json!("One child."));
            day.head().post("/case-merges", body).await
        };
        refused(send(json!({})).await, 422, "/duplicateId", "required");
        refused(send(json!({ "duplicateRef": key("X") })).await, 422, "/duplicateRef", "not_found");
        let both = json!({ "duplicateId": duplicate, "duplicateRef": key("B") });
        refused(send(both).await, 422, "/duplicateId", "not_both");
        send(json!({ "duplicateId": duplicate, "confirm": true })).await.expect(200);
        assert_eq!(day.head().get(&external("B")).ok().await["dateOfBirth"], "2017-05-04");
        let third = day.case("C", json!({})).await;
        refused(day.merge(&third, &duplicate).await, 409, "/duplicateId", "case_merged");
    }

    async fn a_chain_is_undone_from_its_end(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        let mut cases = Vec::new();
        for (reference, held_on) in [("A", "2025-01-06"), ("B", "2025-02-06"), ("C", "2025-03-06")]
        {
            let case = day.case(reference, json!({})).await;
            day.review(&case, held_on).await;
            cases.push(case);
        }
        let [a, b, c] = &cases[..] else { panic!("three cases") };
        day.head()
            .put(&format!("/cases/{c}/closure"), json!({ "reason": "Home." }))
            .await
            .expect(200);
        day.merge(b, a).await.expect(200);
        day.merge(c, b).await.expect(200);
        assert_eq!(day.merge(b, a).await.expect(200).json()["caseId"], json!(c));
        let found = day.head().get(&external("A")).ok().await;
        assert_eq!((&id(&found), &found["status"]), (c, &json!("open")));
        assert_eq!(day.list("/cases?reference=A").await, [as_listed(found)]);
        assert_eq!(day.care(c).await.len(), 3);
        let history = day.list(&format!("/cases/{c}/history")).await;
        assert_eq!(history.iter().filter(|it| it["operation"] == "createCareEvent").count(), 3);

        refused(day.undo(a).await, 409, "", "later_merge");
        day.undo(b).await.expect(200);
        assert_eq!(&id(&day.head().get(&external("A")).ok().await), b);
        day.undo(a).await.expect(200);
        for (case, month) in cases.iter().zip(1..) {
            assert_eq!(day.care(case).await, [format!("review 2025-0{month}-06")]);
        }
        assert_eq!(day.head().get(&external("C")).ok().await["closedReason"], "Home.");
    }
);

#[test]
fn every_table_with_a_case_is_merged() {
    let api = concat!(env!("CARGO_MANIFEST_DIR"), "/../api");
    let merged = std::fs::read_to_string(format!("{api}/case-file/src/tables/mod.rs")).unwrap();
    let mut others = Vec::new();
    for file in std::fs::read_dir(format!("{api}/store/src/schema")).unwrap() {
        let schema = std::fs::read_to_string(file.unwrap().path()).unwrap();
        for table in schema.split("diesel::table!").filter(|it| it.contains("case_id ->")) {
            let (before, _) = table.split_once(" (council").unwrap();
            let name = before.split_whitespace().last().unwrap();
            others.extend((!merged.contains(&format!(" in {name}("))).then(|| name.to_owned()));
        }
    }
    others.sort();
    assert_eq!(
        others,
        ["audit_events", "import_issues", "redactions"],
        "add the table to api/case-file/src/tables, and move its records in api/case-file/src/merge"
    );
}
