//! A bad value loses only itself, or its event.

use super::*;
use crate::on_both_servers;

async fn gaps(app: &TestApp) -> usize {
    let listed = head(app).all("/overdue-children?list=missing_data").await;
    listed.iter().filter(|it| it.to_string().contains("value_not_used")).count()
}

on_both_servers!(
    async fn a_new_child_is_stored_without_the_bad_value(app: &TestApp) {
        add_workers(app).await;
        let mut all: Vec<Value> = (0..7).map(child).collect();
        let old = ended(episode("0", "2019-01-07"), "2019-03-04", "E4");
        all[0]["careEvents"].as_array_mut().unwrap().push(old);
        all[1]["dateOfBirth"] = "".into();
        all[2]["careEvents"][1]["startedOn"] = "2025-10-20T00:00:00".into();
        all[3]["careEvents"][0]["details"]["placement"] = 6.into();
        all[4]["careEvents"][1]["startedOn"] = "10/11/2025".into();
        all[5]["careEvents"][1]["kind"] = "visit".into();
        all[6]["reference"] = "".into();
        let answer = system(app).post("/external/lcs/cases", json!({ "cases": all })).ok().await;
        assert_eq!(answer["notUsed"], 5);
        let results = answer["results"].as_array().unwrap();
        let row =
            |it: &Value| json!([it["status"], it["eventsCreated"], it["issues"][0]["member"]]);
        let expected = json!([
            ["created", 3, "episode.end"],
            ["created", 2, null],
            ["created", 2, null],
            ["created", 2, "episode.placement"],
            ["created", 1, "review.startedOn"],
            ["created", 1, "careEvents.kind"],
            ["refused", 0, "reference"],
        ]);
        assert_eq!(results.iter().map(row).collect::<Value>(), expected);
        for result in &results[..4] {
            assert_eq!(
                overdue_reviews(app, &result["caseId"]).await,
                ["statutory_second_review_overdue"]
            );
        }
        assert_eq!(overdue_reviews(app, &results[4]["caseId"]).await, [""; 0]);
        assert_eq!(gaps(app).await, 4);
        send(app, json!({ "cases": (0..7).map(child).collect::<Vec<_>>() })).await;
        assert_eq!(gaps(app).await, 0);
    }

    async fn a_value_that_hides_the_truth_makes_no_review_overdue(app: &TestApp) {
        let mut all: Vec<Value> = (0..3).map(child).collect();
        all[0]["careEvents"][0] = ended(episode("1", "2025-10-01"), "10/11/2025", "E4A");
        all[1]["careEvents"][0]["details"]["end"] = "E4A".into();
        all[2]["careEvents"][1]["startedOn"] = "0025-10-20".into();
        for result in send(app, json!({ "cases": all })).await {
            assert_eq!(overdue_reviews(app, &result["caseId"]).await, [""; 0], "{result}");
        }
        assert_eq!(gaps(app).await, 3);
    }

    async fn a_value_with_one_meaning_is_read(app: &TestApp) {
        let made = sync(app, &child(1)).await;
        let mut child = child(1);
        (child["id"], child["careEvents"][1]["id"]) = (1.into(), 1.into());
        child["socialWorker"] = "sw-1  ".into();
        child["careEvents"][1]["startedOn"] = "2025-10-19T23:30:00Z".into();
        let result = sync(app, &child).await;
        assert_eq!((&result["status"], issues(&result)), (&json!("unchanged"), vec![]));
        (child["reference"], child["team"]) = ("".into(), "south".into());
        assert_eq!(issues(&sync(app, &child).await), ["missing_member reference"]);
        let case = head(app).get(&case_path(&made)).ok().await;
        assert_eq!([&case["reference"], &case["team"]], ["CH-1", "south"]);
    }

    async fn one_review_from_two_systems_counts_once(app: &TestApp) {
        let made = sync(app, &child(1)).await;
        let mut other = child(1);
        other["careEvents"] = json!([review("9", "2025-10-21")]);
        system(app).post("/external/iro/cases", json!({ "cases": [other] })).ok().await;
        assert_eq!(
            overdue_reviews(app, &made["caseId"]).await,
            ["statutory_second_review_overdue"]
        );
    }

    async fn a_list_in_place_of_an_object_is_reported(app: &TestApp) {
        let mut all = [child(0), child(1), json!([])];
        (all[0]["careEvents"][1], all[1]["careEvents"][1]["details"]) = (json!([]), json!([]));
        let answer = system(app).post("/external/lcs/cases", json!({ "cases": all })).ok().await;
        let results = answer["results"].as_array().unwrap().iter();
        let rows = results.map(|it| json!([it["status"], it["issues"][0]["rule"]]));
        let expected = ["created", "created", "refused"].map(|status| [status, "wrong_type"]);
        assert_eq!(rows.collect::<Value>(), json!(expected));
    }

    async fn a_bad_value_leaves_the_stored_one(app: &TestApp) {
        let mut child = child(1);
        let made = sync(app, &child).await;
        let before = events(app, &made).await;
        (child["dateOfBirth"], child["team"]) = ("11/06/2018".into(), "south".into());
        child["careEvents"][0]["details"]["legalStatus"] = "C9".into();
        child["careEvents"][1]["startedOn"] = "".into();
        assert_eq!(issues(&sync(app, &child).await).len(), 3);
        assert_eq!(sync(app, &child).await["status"], "unchanged");
        assert_eq!(events(app, &made).await, before);
        let case = head(app).get(&case_path(&made)).ok().await;
        assert_eq!([&case["dateOfBirth"], &case["team"]], ["2018-06-11", "south"]);
    }

    async fn corrected_dates_and_a_former_id_keep_the_case(app: &TestApp) {
        let mut child = child(1);
        let made = sync(app, &child).await;
        (child["dateOfBirth"], child["careEvents"][0]["startedOn"]) =
            ("2017-02-03".into(), "2025-09-29".into());
        assert_eq!(sync(app, &child).await["status"], "changed");
        (child["id"], child["formerIds"]) = ("2".into(), json!(["1"]));
        for status in ["changed", "unchanged"] {
            let result = sync(app, &child).await;
            assert_eq!(
                (&result["status"], &result["caseId"], issues(&result)),
                (&json!(status), &made["caseId"], vec![])
            );
        }
        assert_eq!(events(app, &made).await.len(), 2);
    }

    async fn only_the_loss_in_doubt_is_held_back(app: &TestApp) {
        let mut all: Vec<Value> = (0..25).map(child).collect();
        all.iter_mut().skip(12).for_each(|it| it["socialWorker"] = "sw-2".into());
        send(app, json!({ "cases": all })).await;
        // One worker leaves, and then a query loses the column.
        for (at, count, status, worker) in
            [(0, 12, "changed", Value::Null), (12, 25, "held_back", json!("sw-2"))]
        {
            all.iter_mut().take(count).for_each(|it| it["socialWorker"] = Value::Null);
            all[at]["careEvents"].as_array_mut().unwrap().push(review("2", "2026-01-12"));
            let result = send(app, json!({ "cases": all })).await.remove(at);
            assert_eq!((&result["status"], &result["eventsCreated"]), (&json!(status), &json!(1)));
            assert_eq!(head(app).get(&case_path(&result)).ok().await["socialWorker"], worker);
        }
    }

    async fn the_people_of_a_case_follow_the_sync(app: &TestApp) {
        let mut sent = child(1);
        (sent["familyFinder"], sent["carers"]) = (json!("ff-1"), json!("Robin Heath;Sam Heath"));
        let path = case_path(&sync(app, &sent).await);
        let people = head(app).get(&path).ok().await["people"].take();
        let names: Vec<&Value> = people.as_array().unwrap().iter().map(|it| &it["name"]).collect();
        assert_eq!(json!(names), json!([null, null, "Robin Heath", "Sam Heath"]));
        let finder = app.user("derby", "ff-1", Role::SocialWorker, &[]);
        finder.get(&path).await.expect(200);
        sent["familyFinder"] = json!("ff-2");
        sync(app, &sent).await;
        finder.get(&path).await.expect(404);
    }
);
