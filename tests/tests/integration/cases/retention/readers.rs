//! A restricted or sealed child always has a reader, or those who manage access have a task.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{CLIENT, Council, HEAD, episode};
use crate::on_both_databases;
use crate::support::{Callers, Client, id};

const EVERY_TASK: &str = "/tasks?status=open&status=completed&status=cancelled";

const CLERK: Role = Role::PanelAdministrator;

impl Council {
    fn worker(&self, subject: &str) -> Client {
        self.0.user("derby", subject, Role::SocialWorker, &[]).any_version()
    }

    async fn sync(&self, worker: &str, name: &str, mut events: Vec<Value>) -> Value {
        for (number, event) in events.iter_mut().enumerate() {
            event["id"] = json!(number.to_string());
        }
        let child = json!({ "id": "1", "reference": "CH-1", "familyName": name, "dateOfBirth": "2020-05-04", "socialWorker": worker, "careEvents": events });
        let body = json!({ "cases": [child], "completeKinds": ["review"] });
        self.post(CLIENT, "/external/lcs/cases", body).ok().await["results"][0]["caseId"].take()
    }

    async fn allocate(&self, worker: &str) -> String {
        let case = self.sync(worker, "Finch", vec![episode("2026-01-05", None)]).await;
        case.as_str().unwrap_or_default().to_owned()
    }

    /// The posts for which the head of service is asked to give access.
    async fn asked(&self) -> Value {
        let tasks = self.get(HEAD, "/tasks?mine=true").items().await;
        let Some(task) = tasks.iter().find(|it| it["followUp"]["code"] == "give_case_access")
        else {
            return json!([]);
        };
        assert_eq!(task["reference"], "CH-1");
        task["followUp"]["details"]["posts"].clone()
    }

    async fn grant(&self, case: &str, person: &str, excluded: bool) -> String {
        let body = json!({ "person": person, "excluded": excluded, "reason": "As agreed." });
        id(&self.post(HEAD, &format!("/cases/{case}/access"), body).created().await)
    }
}

on_both_databases!(
    async fn access_passes_to_the_next_worker(database: &TestDatabase) {
        let council = Council::new(database).await;
        let case = council.allocate("first").await;
        let path = format!("/cases/{case}");
        council.restrict(&case, true).await;
        for _ in 0..2 {
            council.allocate("second").await;
            council.worker("second").get(&format!("{path}/history")).await.expect(200);
            assert_eq!(
                council.get(HEAD, &format!("{path}/restriction")).ok().await["readers"],
                json!(["second"])
            );
        }
        let promoted = council.0.user("derby", "first", Role::IndependentReviewingOfficer, &[]);
        promoted.get(&path).await.expect(404);
        for list in
            ["/overdue-children", "/cases", "/cases?reference=NONE", "/exceptions", "/tasks"]
        {
            assert_eq!(council.get(CLERK, list).ok().await["complete"], false, "{list}");
            for worker in ["first", "second"] {
                assert_eq!(
                    council.worker(worker).get(list).ok().await["complete"],
                    Value::Null,
                    "{list}"
                );
            }
        }
        assert!(
            council
                .get(HEAD, "/overdue-children?pageOne=true")
                .await
                .text
                .contains("is incomplete")
        );
        council.allocate("test-integration_client").await;
        council.get(CLIENT, &path).await.expect(404);
    }

    async fn a_post_does_not_undo_a_decision_on_access(database: &TestDatabase) {
        let council = Council::new(database).await;
        let case = council.allocate("aunt").await;
        let path = format!("/cases/{case}");
        let body = json!({ "restricted": true, "people": [], "reason": "A relative." });
        council.put(HEAD, &format!("{path}/restriction"), body).ok().await;
        council.worker("aunt").get(&path).await.expect(404);
        assert_eq!(council.asked().await, json!(["social_worker"]));
        assert!(!council.get(HEAD, "/tasks").await.text.contains("Finch"));
        assert!(!council.get(CLERK, "/tasks").await.text.contains(&case));

        council.allocate("Sam Example").await;
        assert_eq!(council.asked().await, json!(["social_worker"]));
        council.by(HEAD).person("second", "Sam Example").id().await;
        council.allocate("second").await;
        assert_eq!(council.asked().await, json!([]));
        let revocation =
            format!("/case-access/{}/revocation", council.grant(&case, "second", false).await);
        council.post(HEAD, &revocation, json!({ "reason": "A neighbour." })).ok().await;
        council.worker("second").get(&path).await.expect(404);
        assert_eq!(council.asked().await, json!(["social_worker"]));

        council.restrict(&case, false).await;
        assert_eq!(council.asked().await, json!([]));
        council.grant(&case, "second", true).await;
        assert_eq!(council.asked().await, json!(["social_worker"]));
    }

    async fn a_hidden_item_is_a_task_and_makes_the_agenda_incomplete(database: &TestDatabase) {
        let council = Council::new(database).await;
        council.by(HEAD).person("first", "Sam Example").id().await;
        let case = council.allocate("first").await;
        let sitting = council.by(CLERK).sitting("2026-03-25").id().await;
        council.by(CLERK).booking(&case, &sitting, "special_guardianship_support").create().await;
        council.restrict(&case, true).await;
        let agenda = format!("/sittings/{sitting}/agenda");
        assert_eq!(council.get(CLERK, &agenda).ok().await["complete"], false);
        assert!(council.get(CLERK, &format!("{agenda}/page")).await.text.contains("is incomplete"));

        let later = Council::with(database, "2026-03-27T09:00:00Z", &[]).await;
        assert_eq!(later.asked().await, json!(["panel_administrator"]));
        later.grant(&case, "test-panel_administrator", false).await;
        assert_eq!(later.asked().await, json!([]));
        assert!(later.get(CLERK, "/tasks?mine=true").await.text.contains("CH-1"));
    }

    async fn a_later_notice_about_a_sealed_task_is_sealed_too(database: &TestDatabase) {
        let council = Council::with(database, "2025-03-03T09:00:00Z", &[]).await;
        let case = council.sync("first", "Finch", vec![episode("2024-01-10", None)]).await;
        let action = json!({ "caseId": case, "description": "Write to the birth family.", "dueOn": "2026-03-04" });
        let action = id(&council.post(CLERK, "/actions", action).created().await);
        let case = case.as_str().unwrap();

        let council = Council::with(database, "2026-03-02T09:00:00Z", &[]).await;
        let mut adoption = episode("2024-01-10", Some(("2025-06-02", "E11")));
        adoption["details"]["placement"] = json!("A6");
        council.sync("first", "Finch", vec![adoption.clone()]).await;
        council.restrict(case, true).await;
        council.sync("second", "Finch", vec![adoption, episode("2026-01-05", None)]).await;

        let council = Council::with(database, "2026-03-10T09:00:00Z", &[]).await;
        council.grant(case, "test-head_of_service", false).await;
        let path = format!("{EVERY_TASK}&kind=notice&caseId={case}");
        assert!(council.get(HEAD, &path).await.text.contains(&action), "there is no notice");
        let worker = council.worker("second");
        worker.get(&format!("/cases/{case}")).await.expect(200);
        for list in [path.as_str(), "/tasks"] {
            assert!(!worker.get(list).await.expect(200).text.contains(&action), "{list}");
        }
    }

    async fn work_after_a_return_that_only_a_list_shows_is_not_sealed(database: &TestDatabase) {
        let council = Council::with(database, "2025-07-01T09:00:00Z", &[]).await;
        let adopted = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\nCH1,10/01/2025,S,E1,N1,A6,PR1,02/06/2025,E11\n";
        council.by(CLIENT).import_files(crate::imports::texts(&[("episodes.csv", adopted)])).await;
        let case = council.get(HEAD, "/restricted-cases").items().await[0]["caseId"].clone();
        let case = case.as_str().unwrap();

        let council = Council::new(database).await;
        let list = "Child Unique ID,Date Started to be Looked After,Child's Legal Status,Allocated Worker,\
            Start Date of Most Recent Placement,Placement Type,Date of Latest Statutory Review,Date Ceased to be Looked After\n\
            CH1,2026-01-05,V2,second,2026-01-05,U6,,\n";
        council
            .by(CLIENT)
            .import_files(crate::imports::texts(&[("list 8 2026-03-01.csv", list)]))
            .await;
        let worker = council.worker("second");
        let action = worker
            .post("/actions", json!({ "caseId": case, "description": "Visit." }))
            .created()
            .await;
        worker.get(&format!("/follow-ups/{}", id(&action))).await.expect(200);
        assert!(worker.get(&format!("/cases/{case}/care-events")).items().await.is_empty());
    }

    async fn a_return_to_care_gives_readers_but_not_the_sealed_records(database: &TestDatabase) {
        let council = Council::with(database, "2025-03-03T09:00:00Z", &[]).await;
        let case = council.sync("first", "SEALED", vec![episode("2024-01-10", None)]).await;
        let case = case.as_str().unwrap();
        let path = format!("/cases/{case}");
        let sitting = council.by(CLERK).sitting("2025-03-26").id().await;
        let booking = council
            .by(CLERK)
            .booking(case, &sitting, "special_guardianship_support")
            .create()
            .await;
        let booking = id(&booking);
        let action = |text: &str| json!({ "caseId": case, "description": text, "dueOn": "2026-04-01", "responsibleRole": "social_worker" });
        let old = id(&council.post(CLERK, "/actions", action("SEALED visit")).created().await);
        let urgent = json!({ "caseId": case, "requestType": "special_guardianship_support", "outcome": "approved", "rationale": "SEALED reasons", "reason": "The court sits on Friday.", "timescale": "This week." });
        council.post(HEAD, "/urgent-decisions", urgent).created().await;

        let council = Council::new(database).await;
        let mut adoption = episode("2024-01-10", Some(("2025-06-02", "E11")));
        adoption["details"]["note"] = json!("SEALED address");
        council.sync("first", "Newname", vec![adoption.clone()]).await;
        council.restrict(case, true).await;
        let worker = council.worker("second");
        council.sync("second", "Newname", vec![adoption.clone()]).await;
        // An adoption from foster care is in doubt, so the case stays open. Its records are sealed all the same.
        let questions = worker.get("/overdue-children?list=questions").items().await;
        assert_eq!(questions[0]["reason"]["code"], "end_does_not_fit");
        assert!(worker.get(&format!("{path}/care-events")).items().await.is_empty());
        assert!(
            !worker
                .get(&format!("{path}/overview"))
                .await
                .expect(200)
                .text
                .contains("SEALED visit")
        );
        adoption["details"]["placement"] = json!("A6");
        council.sync("second", "Newname", vec![adoption.clone()]).await;
        worker.get(&path).await.expect(404);

        council.sync("second", "Newname", vec![adoption, episode("2026-01-05", None)]).await;
        assert_eq!(
            worker.get("/overdue-children").items().await[0]["reason"]["matter"],
            "statutory_review"
        );
        worker.post("/actions", action("New visit")).created().await;
        assert!(worker.get("/tasks?mine=true").await.text.contains("New visit"));
        assert_eq!(worker.get(&format!("{path}/care-events")).items().await.len(), 1);
        let parts = ["", "/overview", "/timeline", "/facts"].map(|part| format!("{path}{part}"));
        let lists = ["/tasks", EVERY_TASK, "/bookings", "/decisions"];
        for list in parts.iter().map(String::as_str).chain(lists) {
            let text = worker.get(list).await.expect(200).text;
            assert!(!text.contains("SEALED") && !text.contains(&old), "{list}: {text}");
        }
        assert!(
            !worker
                .get(EVERY_TASK)
                .header("accept", "text/csv")
                .await
                .expect(200)
                .text
                .contains("SEALED")
        );
        for record in [
            format!("/follow-ups/{old}"),
            format!("/bookings/{}", booking.replace('-', "%2D")),
            format!("/bookings/{booking}"),
        ] {
            worker.get(&record).await.expect(404);
        }
        // The source forgets the adoption.
        let recoded = episode("2024-01-10", Some(("2025-06-02", "E8")));
        council.sync("second", "Newname", vec![recoded, episode("2026-01-05", None)]).await;
        worker.get(&format!("{path}/history")).await.problem(403, "forbidden");
        council.grant(case, "second", false).await;
        assert!(worker.get(&format!("{path}/history?limit=200")).await.text.contains("SEALED"));
    }
);
