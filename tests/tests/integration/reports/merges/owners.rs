//! After an undone merge, nothing of one child stays with the other.

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use super::{A_WEEK_LATER, Office, refused, text};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Answered, Client, NOW, id};

impl Office {
    fn officer(&self) -> Client {
        self.user(("officer", Role::DataProtectionOfficer))
    }

    /// Syncs a child with so many reviews. Each of their texts has the name.
    async fn sync(&self, name: &str, reviews: u8) -> String {
        let review = |it: u8| json!({ "id": it.to_string(), "kind": "review", "startedOn": format!("2025-0{it}-0{}", name.len()), "details": { "note": format!("{name} spoke.") } });
        let events: Vec<Value> = (1..=reviews).map(review).collect();
        let child =
            json!({ "id": name, "reference": name, "givenName": name, "careEvents": events });
        let sent =
            self.system().post("/external/lcs/cases", json!({ "cases": [child] })).ok().await;
        text(&sent["results"][0]["caseId"]).to_owned()
    }

    /// All that can be read of a case, also as it was during the merge.
    async fn file(&self, case: &str) -> String {
        let mut all = json!(self.head().all(&format!("/cases/{case}/history")).await).to_string();
        for part in [
            "/history?limit=1",
            "/care-events",
            "/overview",
            "/export",
            "/as-of?at=2026-03-05T00:00:00Z",
        ] {
            all += &self.head().get(&format!("/cases/{case}{part}")).await.expect(200).text;
        }
        all
    }

    async fn ask(&self, case: &str, mut body: Value) -> Answered {
        (body["caseId"], body["reason"]) = (json!(case), json!("wrong_child"));
        self.officer().post("/redactions", body).await
    }

    async fn remove(&self, case: &str, body: Value) {
        let path =
            format!("/redactions/{}/decision", id(&self.ask(case, body).await.expect(201).json()));
        self.head().post(&path, json!({ "status": "approved" })).ok().await;
        let chain = self.officer().get("/audit-chain?compareRecords=true").ok().await;
        assert_eq!((&chain["intact"], &chain["differences"]), (&json!(true), &json!([])));
    }
}

/// Merges Bramble into Alder, and lets the sources of both go on.
async fn mixed(database: &TestDatabase) -> (Office, String, String) {
    let day = Office::at(database, NOW).await;
    let (alder, bramble) = (day.sync("Alder", 1).await, day.sync("Bramble", 1).await);
    let fact = day.head().request(Method::PUT, &format!("/cases/{bramble}/facts/planContested"));
    assert!(
        fact.json(&json!({ "value": true, "note": "By the aunt of Bramble." })).await.status < 300
    );
    day.merge(&alder, &bramble).await.expect(200);
    day.sync("Alder", 2).await;
    day.sync("Bramble", 3).await;
    (Office::at(database, A_WEEK_LATER).await, alder, bramble)
}

on_both_databases!(
    async fn each_child_has_only_their_own_records_and_history(database: &TestDatabase) {
        let (day, alder, bramble) = mixed(database).await;
        for _ in 0..2 {
            assert!(day.file(&alder).await.contains("aunt of Bramble"));
            day.undo(&bramble).await.expect(200);
            for (case, other, reviews) in [(&alder, "Bramble", 2), (&bramble, "Alder", 3)] {
                let file = day.file(case).await;
                assert!(!file.contains(other), "{other} in {file}");
                assert_eq!(day.care(case).await.len(), reviews);
            }
            day.merge(&alder, &bramble).await.expect(200);
        }
    }

    async fn a_removal_reaches_what_is_left_with_the_other_child(database: &TestDatabase) {
        let (day, alder, bramble) = mixed(database).await;
        day.undo(&bramble).await.expect(200);
        let event = id(&day.list(&format!("/cases/{bramble}/care-events")).await[0]);
        day.remove(&alder, json!({ "scope": "record", "recordId": event })).await;
        assert_eq!(day.care(&bramble).await.len(), 3);

        day.remove(&bramble, json!({ "scope": "text", "text": "the aunt" })).await;
        refused(
            day.ask(&alder, json!({ "scope": "text", "text": "the aunt" })).await,
            422,
            "/text",
            "not_found",
        );
        day.head()
            .put(&format!("/cases/{bramble}/closure"), json!({ "reason": "Home." }))
            .ok()
            .await;
        day.remove(&bramble, json!({ "scope": "case" })).await;
        refused(
            day.ask(&alder, json!({ "scope": "text", "text": "Bramble" })).await,
            422,
            "/text",
            "not_found",
        );
        assert_eq!(day.care(&alder).await.len(), 2);
        assert!(day.file(&alder).await.contains("Alder spoke."));
    }

    async fn edits_of_the_merged_case_keep_no_person_of_the_other_child(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        let [carer, manager] = [
            json!({ "role": "foster_carer", "name": "Bramble" }),
            json!({ "role": "team_manager", "person": "tm" }),
        ];
        let (case, other) =
            (day.case("A", json!({})).await, day.case("B", json!({ "people": [carer] })).await);
        day.merge(&case, &other).await.expect(200);
        day.head()
            .patch(&format!("/cases/{case}"), json!({ "people": [carer, manager] }))
            .ok()
            .await;
        day.undo(&other).await.expect(200);
        let file = day.file(&case).await;
        assert!(file.contains("team_manager") && !file.contains("Bramble"), "{file}");

        day.officer()
            .post("/holds", json!({ "caseId": case, "reason": "An inquiry." }))
            .created()
            .await;
        refused(
            day.ask(&other, json!({ "scope": "text", "text": "Bramble" })).await,
            409,
            "",
            "on_hold",
        );
    }

    async fn a_hold_on_both_children_outlasts_the_undo(database: &TestDatabase) {
        let (day, alder, bramble) = mixed(database).await;
        day.officer()
            .post("/holds", json!({ "caseId": alder, "reason": "An inquiry." }))
            .created()
            .await;
        day.undo(&bramble).await.expect(200);
        for case in [&alder, &bramble] {
            refused(
                day.ask(case, json!({ "scope": "text", "text": "spoke" })).await,
                409,
                "",
                "on_hold",
            );
        }
    }
);
