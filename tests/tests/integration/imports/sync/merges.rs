//! Syncs of cases that users or the system have merged.

use super::*;
use crate::on_both_servers;

/// Two records of one child: one of an earlier time in care, and one of the present. Their events have the same ids.
fn two_records() -> [Value; 2] {
    let mut earlier = child(1);
    earlier["careEvents"] = json!([ended(episode("1", "2023-01-09"), "2024-01-08", "E4A")]);
    [earlier, child(2)]
}

async fn merge_here(app: &TestApp, case: &Value, duplicate: &Value) {
    let body = json!({ "caseId": case, "duplicateId": duplicate, "reason": "One child.", "confirm": true });
    head(app).post("/case-merges", &body).await.expect(200);
}

on_both_servers!(
    async fn a_merge_by_a_user_keeps_the_events_of_both_records(app: &TestApp) {
        let mut both = two_records();
        let made = send(app, json!({ "cases": both })).await;
        merge_here(app, &made[0]["caseId"], &made[1]["caseId"]).await;
        both[1]["careEvents"][1]["startedOn"] = "2025-10-21".into();
        both[1]["team"] = "south".into();
        for changed in [1, 0] {
            let results = send(app, json!({ "cases": both })).await;
            assert_eq!([issues(&results[0]), issues(&results[1])], [["case_merged id"]; 2]);
            assert_eq!(
                (&results[1]["caseId"], &results[1]["eventsChanged"]),
                (&made[0]["caseId"], &json!(changed))
            );
            assert_eq!(
                overdue_reviews(app, &made[0]["caseId"]).await,
                ["statutory_second_review_overdue"]
            );
        }
        let before = feed_length(app).await;
        send(app, json!({ "cases": both })).await;
        assert_eq!((feed_length(app).await, events(app, &made[0]).await.len()), (before, 3));

        // The system merges them the other way round, and drops the earlier episode.
        let [kept, gone] = ["2", "1"].map(|id| json!({ "system": "lcs", "id": id }));
        let body = json!({ "caseRef": kept, "duplicateRef": gone, "reason": "Merged there." });
        system(app).post("/case-merges", &body).await.expect(200);
        let result = sync(app, &both[1]).await;
        assert_eq!((&result["eventsWithdrawn"], &result["eventsCreated"]), (&json!(1), &json!(0)));
        assert_eq!(head(app).get(&case_path(&result)).ok().await["team"], "south");
        assert_eq!(sync(app, &both[0]).await["status"], "refused");
    }

    async fn an_undo_takes_back_what_was_synced_under_the_duplicates_id(app: &TestApp) {
        import_return(app).await;
        let other = head(app).get("/cases").ok().await["items"][0].clone();
        let other_events = events(app, &json!({ "caseId": other["id"] })).await;
        let mut child = child(1);
        let made = sync(app, &child).await;
        merge_here(app, &other["id"], &made["caseId"]).await;
        child["socialWorker"] = "sw-5".into();
        child["careEvents"][0] = ended(episode("1", "2025-10-01"), "2026-02-02", "E4A");
        child["careEvents"].as_array_mut().unwrap().push(review("2", "2026-01-12"));
        assert_eq!(sync(app, &child).await["caseId"], other["id"]);
        let undo = format!("{}/merge-undo", case_path(&made));
        head(app).post(&undo, json!({ "reason": "Two children." })).await.expect(200);

        let again = sync(app, &child).await;
        let case = head(app).get(&case_path(&again)).ok().await;
        assert_eq!(
            [&case["id"], &case["socialWorker"], &case["status"]],
            [&made["caseId"], &json!("sw-5"), &json!("closed")]
        );
        assert_eq!(events(app, &again).await.len(), 3);
        let result = json!({ "caseId": other["id"] });
        let after = head(app).get(&case_path(&result)).ok().await;
        for member in ["reference", "givenName", "socialWorker", "team", "status", "externalRefs"] {
            assert_eq!(after[member], other[member], "{member}");
        }
        assert_eq!(events(app, &result).await, other_events);
    }
);
