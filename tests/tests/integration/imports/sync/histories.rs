//! What a sync creates, corrects and withdraws, and the findings that follow.

use super::*;
use crate::on_both_servers;

const SECOND: [&str; 1] = ["statutory_second_review_overdue"];

on_both_servers!(
    async fn corrections_and_deletions_change_the_findings(app: &TestApp) {
        let mut child = child(1);
        let dry = send(app, json!({ "dryRun": true, "cases": [child] })).await.remove(0);
        assert_eq!((&dry["status"], &dry["caseId"]), (&json!("created"), &Value::Null));
        let before = feed_length(app).await;
        let made = sync(app, &child).await;
        assert_eq!((&made["status"], &made["eventsCreated"]), (&json!("created"), &json!(2)));
        assert_eq!(overdue_reviews(app, &made["caseId"]).await, SECOND);
        let first = events(app, &made).await;
        assert_eq!(first[1]["externalRefs"], json!([{ "system": "lcs", "id": "1" }]));
        assert_eq!(sync(app, &child).await["status"], "unchanged");
        assert_eq!(feed_length(app).await, before + 3);

        child["careEvents"][1]["startedOn"] = "2026-01-20".into();
        assert_eq!(sync(app, &child).await["eventsChanged"], 1);
        let review = events(app, &made).await.remove(1);
        assert_eq!((&review["id"], &review["startedOn"]), (&first[1]["id"], &json!("2026-01-20")));
        assert!(!overdue_reviews(app, &made["caseId"]).await.contains(&SECOND[0].to_owned()));

        let deleted = child["careEvents"].as_array_mut().unwrap().remove(1);
        assert_eq!(sync(app, &child).await["eventsWithdrawn"], 1);
        assert_eq!(overdue_reviews(app, &made["caseId"]).await, ["statutory_first_review_overdue"]);
        send(app, json!({ "completeKinds": [], "cases": [child] })).await;
        assert_eq!(overdue_reviews(app, &made["caseId"]).await, [""; 0]);

        child["careEvents"].as_array_mut().unwrap().push(deleted);
        sync(app, &child).await;
        assert_eq!(events(app, &made).await[1]["id"], first[1]["id"]);
    }

    async fn an_allocation_ends_and_a_leaver_returns(app: &TestApp) {
        let mut child = child(1);
        let body = json!({ "reference": "CH-1", "socialWorker": "sw-1" });
        system(app).put("/external/lcs/cases/1", body).await.expect(200);
        child["socialWorker"] = Value::Null;
        let path = case_path(&sync(app, &child).await);
        let worker = app.user("derby", "sw-1", Role::SocialWorker, &[]);
        let read = async || worker.get(&path).await.status;
        assert_eq!(read().await, 404);
        child["socialWorker"] = "sw-1".into();
        sync(app, &child).await;
        assert_eq!(read().await, 200);

        child["socialWorker"] = "".into();
        child["careEvents"][0] = ended(episode("1", "2025-10-01"), "2026-01-09", "E4A");
        assert_eq!(issues(&sync(app, &child).await), ["left_care null"]);
        assert_eq!(read().await, 404);
        assert_eq!(head(app).get(&path).ok().await["closedOn"], "2026-01-09");
        assert_eq!(sync(app, &child).await["status"], "unchanged");
        child["careEvents"].as_array_mut().unwrap().push(episode("2", "2026-02-02"));
        assert_eq!(issues(&sync(app, &child).await), ["in_care_again null"]);
        assert_eq!(head(app).get(&path).ok().await["status"], "open");
    }

    async fn an_event_that_is_recorded_twice_counts_once(app: &TestApp) {
        let case = system(app)
            .post("/cases", json!({ "reference": "CH-1", "dateOfBirth": "2018-06-11" }))
            .await;
        let case = case.expect(201).json()["id"].clone();
        let path = format!("/cases/{}/care-events", case.as_str().unwrap());
        let [mut episode, mut review] = [episode("1", "2025-10-01"), review("1", "2025-10-20")];
        for event in [&mut episode, &mut review] {
            event.as_object_mut().unwrap().remove("id");
            for _ in 0..2 {
                system(app).post(&path, &*event).await.expect(201);
            }
        }
        assert_eq!(overdue_reviews(app, &case).await, SECOND);

        review["externalRefs"] = json!([{ "system": "lcs", "id": "1" }]);
        let made = system(app).post(&path, &review).created().await;
        assert_eq!(made["externalRefs"], review["externalRefs"]);
        let again = system(app).post(&path, &review).await;
        assert_eq!(again.faults(), [("/externalRefs/0".to_owned(), "already_used".to_owned())]);
        let synced = sync(app, &child(1)).await;
        assert_eq!((&synced["caseId"], &synced["eventsCreated"]), (&case, &json!(0)));
        assert_eq!(overdue_reviews(app, &case).await, SECOND);
    }

    async fn a_synced_history_replaces_that_of_the_return(app: &TestApp) {
        import_return(app).await;
        let mut child = child(1);
        (child["reference"], child["dateOfBirth"]) = ("504".into(), "2018-06-12".into());
        assert_eq!(issues(&sync(app, &child).await), ["child_other_birth dateOfBirth"]);
        child["dateOfBirth"] = "2018-06-11".into();
        sync(app, &child).await;
        child["dateOfBirth"] = "2018-06-12".into();
        let synced = sync(app, &child).await;
        for _ in 0..2 {
            let cases = head(app).get("/cases").ok().await;
            let [case] = &cases["items"].as_array().unwrap()[..] else { panic!("{cases}") };
            assert_eq!(
                (&case["reference"], &case["dateOfBirth"]),
                (&json!("000504"), &json!("2018-06-12"))
            );
            assert_eq!(overdue_reviews(app, &synced["caseId"]).await, SECOND);
            import_return(app).await;
            assert_eq!(sync(app, &child).await["status"], "unchanged");
        }
    }

    async fn an_upsert_finds_a_reference_as_an_import_does(app: &TestApp) {
        import_return(app).await;
        let put = async |id: &str, body: Value| {
            let path = format!("/external/{id}");
            system(app).put(&path, &body).ok().await["id"].clone()
        };
        let imported = head(app).get("/cases").ok().await["items"][0]["id"].clone();
        assert_ne!(
            put("lcs/cases/2", json!({ "reference": "0504", "dateOfBirth": "2011-01-01" })).await,
            imported
        );
        assert_eq!(put("lcs/cases/1", json!({ "reference": "504" })).await, imported);
    }
);
