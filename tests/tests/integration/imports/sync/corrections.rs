//! What users and other systems have entered stays until the system sends another value.

use super::*;
use crate::on_both_servers;

/// Each conflict with both values, from pages of one.
async fn conflicts(user: &Client) -> Value {
    let (mut found, mut query) = (Vec::new(), String::new());
    loop {
        let page = user.get(&format!("/conflicts?limit=1{query}")).ok().await;
        let items = page["items"].as_array().unwrap().iter();
        found.extend(items.map(|it| json!([it["member"], it["value"], it["sourceValue"]])));
        let Some(cursor) = page["nextCursor"].as_str() else { return found.into() };
        query = format!("&cursor={cursor}");
    }
}

on_both_servers!(
    async fn an_edit_ends_when_the_system_sends_another_value(app: &TestApp) {
        add_workers(app).await;
        let mut child = child(1);
        let made = sync(app, &child).await;
        let (path, review) = (case_path(&made), events(app, &made).await.remove(1));
        correct(app, &path, json!({ "socialWorker": "sw-2" })).await;
        let review = format!("{path}/care-events/{}", review["id"].as_str().unwrap());
        correct(app, &review, json!({ "withdrawnOn": "2026-03-02" })).await;
        sync(app, &child).await;
        let [cover, next] =
            ["sw-2", "sw-3"].map(|it| app.user("derby", it, Role::SocialWorker, &[]));
        assert_eq!(
            conflicts(&cover).await,
            json!([["socialWorker", "sw-2", "sw-1"], ["review", null, "2025-10-20"]])
        );
        assert_eq!(conflicts(&next).await, json!([]));
        (child["socialWorker"], child["careEvents"][1]["startedOn"]) =
            ("sw-3".into(), "2025-10-22".into());
        assert_eq!(issues(&sync(app, &child).await), [""; 0]);
        assert_eq!([cover.get(&path).await.status, next.get(&path).await.status], [404, 200]);
        assert_eq!(events(app, &made).await[1]["startedOn"], "2025-10-22");
        assert_eq!(conflicts(&next).await, json!([]));
    }

    async fn a_review_that_both_sides_enter_counts_once(app: &TestApp) {
        for (number, sent_first) in [(1, 1), (2, 2)] {
            let mut first = child(number);
            first["careEvents"].as_array_mut().unwrap().truncate(sent_first);
            let made = sync(app, &first).await;
            let review = json!({ "kind": "review", "startedOn": "2025-10-21" });
            head(app).post(&format!("{}/care-events", case_path(&made)), review).created().await;
            sync(app, &child(number)).await;
            assert_eq!(
                overdue_reviews(app, &made["caseId"]).await,
                ["statutory_second_review_overdue"]
            );
            let all = events(app, &made).await;
            let counting: Vec<_> =
                all.iter().filter(|it| it["counts"] == true).map(|it| &it["startedOn"]).collect();
            assert_eq!(counting, ["2025-10-01", "2025-10-20"]);
        }
    }

    async fn a_child_who_was_back_before_the_closure_opens_the_case(app: &TestApp) {
        let mut child = child(1);
        let path = case_path(&sync(app, &child).await);
        head(app)
            .put(&format!("{path}/closure"), json!({ "reason": "Went home." }))
            .if_match("*")
            .ok()
            .await;
        sync(app, &child).await;
        assert_eq!(conflicts(&head(app)).await, json!([["status", "closed", "open"]]));
        child["careEvents"] = json!([
            ended(episode("1", "2025-10-01"), "2026-02-20", "E4A"),
            episode("2", "2026-02-27")
        ]);
        sync(app, &child).await;
        assert_eq!(head(app).get(&path).ok().await["status"], "open");
    }

    async fn a_corrected_member_stays_until_the_system_has_it_too(app: &TestApp) {
        add_workers(app).await;
        let mut child = child(1);
        let path = case_path(&sync(app, &child).await);
        let refs = json!([{ "system": "lcs", "id": "1" }, { "system": "school", "id": "7" }]);
        correct(
            app,
            &path,
            json!({ "socialWorker": "sw-2", "service": "leaving_care", "externalRefs": refs }),
        )
        .await;
        child["team"] = "south".into();
        assert_eq!(issues(&sync(app, &child).await), ["correction_kept socialWorker"]);
        let case = head(app).get(&path).ok().await;
        assert_eq!(
            [&case["socialWorker"], &case["team"], &case["service"]],
            ["sw-2", "south", "leaving_care"]
        );
        assert_eq!(case["externalRefs"], refs);
        for worker in ["sw-2", "sw-3"] {
            child["socialWorker"] = worker.into();
            assert_eq!(issues(&sync(app, &child).await), [""; 0]);
            assert_eq!(head(app).get(&path).ok().await["socialWorker"], worker);
        }
    }

    async fn a_corrected_event_stays_until_the_system_has_it_too(app: &TestApp) {
        let mut child = child(1);
        let made = sync(app, &child).await;
        let stored = events(app, &made).await;
        let path = |event: &Value| {
            format!("{}/care-events/{}", case_path(&made), event["id"].as_str().unwrap())
        };
        correct(
            app,
            &path(&stored[0]),
            json!({ "details": { "placement": "U3", "note": "With an aunt." } }),
        )
        .await;
        correct(app, &path(&stored[1]), json!({ "withdrawnOn": "2026-03-02" })).await;
        child["careEvents"][0]["details"]["legalStatus"] = "C1".into();
        let result = sync(app, &child).await;
        assert_eq!(
            issues(&result),
            ["correction_kept episode.placement", "correction_kept review.withdrawnOn"]
        );
        assert_eq!(result["issues"][0]["eventId"], "1");
        assert_eq!(sync(app, &child).await["status"], "unchanged");
        child["careEvents"].as_array_mut().unwrap().pop();
        for placement in ["U3", "U1"] {
            child["careEvents"][0]["details"]["placement"] = placement.into();
            assert_eq!(issues(&sync(app, &child).await), [""; 0]);
            let [episode] = &events(app, &made).await[..] else { panic!() };
            let details = json!({ "start": "S", "legalStatus": "C1", "placement": placement, "note": "With an aunt." });
            assert_eq!(episode["details"], details);
        }
    }

    async fn a_closure_by_a_user_and_the_events_of_others_stay(app: &TestApp) {
        let made = sync(app, &child(1)).await;
        let path = case_path(&made);
        let meeting = json!({ "kind": "planning_meeting", "startedOn": "2025-11-03" });
        head(app).post(&format!("{path}/care-events"), &meeting).await.expect(201);
        let other = json!({ "cases": [{ "id": "x", "reference": "CH-1", "careEvents": [review("9", "2026-01-12")] }] });
        system(app).post("/external/reviews/cases", &other).await.expect(200);
        let place = format!("{path}/closure");
        let body = json!({ "reason": "left_care" });
        head(app).put(&place, body).if_match("*").await.expect(200);
        for _ in 0..2 {
            assert_eq!(issues(&sync(app, &child(1)).await), ["correction_kept status"]);
        }
        let case = head(app).get(&path).ok().await;
        assert_eq!([&case["status"], &case["givenName"]], ["closed", "Linnet"]);
        assert_eq!(events(app, &made).await.len(), 4);
    }

    async fn a_correction_from_before_the_first_sync_stays(app: &TestApp) {
        add_workers(app).await;
        import_return(app).await;
        let id = head(app).get("/cases").ok().await["items"][0]["id"].clone();
        let path = case_path(&json!({ "caseId": id }));
        correct(app, &path, json!({ "dateOfBirth": "2018-11-06" })).await;
        let mut child = child(1);
        child["reference"] = "000504".into();
        for _ in 0..2 {
            assert_eq!(issues(&sync(app, &child).await), ["correction_kept dateOfBirth"]);
        }
        assert_eq!(head(app).get(&path).ok().await["dateOfBirth"], "2018-11-06");
    }
);
