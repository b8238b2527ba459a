//! A request that a sitting left undecided comes back, or is on the weekly list.

use serde_json::json;

use super::{Office, Role, act, only, own, why};
use crate::on_both_databases;
use crate::support::{id, text};

const OVERDUE: &str = "postponed_request_overdue";

on_both_databases!(
    async fn a_postponed_request_is_listed_in_every_council_until_it_is_ended(
        database: &TestDatabase,
    ) {
        for council in ["bradford", "derby", "dudley", "east-riding", "somerset"] {
            let office = Office::open(database, council).await;
            let (decided, adjourned) =
                (office.booked("CH-1", json!({})).await, office.booked("CH-2", json!({})).await);
            office.on("03-25");
            let facts = match council {
                "somerset" => {
                    json!({ "informationRequired": ["A health report"], "informationDueOn": "2026-04-10" })
                }
                _ => json!({}),
            };
            if council == "east-riding" {
                // This policy has no outcome that postpones.
                office
                    .chair()
                    .post(&format!("/bookings/{}/deferral", decided.booking), why())
                    .ok()
                    .await;
            } else {
                office.decide(&decided.booking, "deferred", json!({ "facts": facts })).await;
            }
            office
                .clerk()
                .post(&format!("/bookings/{}/adjournment", adjourned.booking), why())
                .ok()
                .await;
            office.on("04-29");
            assert!(office.findings(OVERDUE).await.is_empty(), "{council}");

            office.on("04-30");
            let listed = office.clerk().all("/overdue-children").await;
            assert_eq!(
                listed.iter().filter(|it| it.to_string().contains(OVERDUE)).count(),
                2,
                "{council}"
            );
            assert_eq!(office.findings(OVERDUE).await, ["2026-04-29"; 2], "{council}");

            for task in
                office.clerk().all("/tasks?code=book_case_again&code=find_new_sitting").await
            {
                act(&office.clerk(), &task["followUp"], "cancellation", why()).await;
            }
            assert!(office.findings(OVERDUE).await.is_empty(), "{council}");
            assert!(own(&office.worker(), "book_next_available_panel").await.is_empty());
        }
    }

    async fn a_cancelled_sitting_blames_nobody_and_only_a_booking_ends_the_wait(
        database: &TestDatabase,
    ) {
        let office = Office::open(database, "derby").await;
        let it = office.booked("CH-1", json!({})).await;
        office.on("03-25");
        office.decide(&it.booking, "deferred", json!({})).await;
        office.on("04-30");
        only(&office.worker(), "overdue").await;

        let cancelled = json!({ "status": "cancelled", "reason": "It did not sit." });
        office.clerk().patch(&format!("/sittings/{}", office.sittings[1]), cancelled).ok().await;
        let task = only(&office.worker(), "book_next_available_panel").await;
        assert_eq!(task["dueOn"], "2026-05-27");
        assert!(own(&office.worker(), "overdue").await.is_empty());
        assert!(own(&office.clerk(), "book_case_again").await.is_empty());
        assert!(office.findings(OVERDUE).await.is_empty());

        act(&office.worker(), &task, "completion", json!({})).await;
        office.on("05-28");
        assert_eq!(office.findings(OVERDUE).await, ["2026-05-27"]);
        let report = json!({ "code": OVERDUE, "reasons": "The carers are away.", "plan": "Book it for June." });
        office
            .head()
            .post(&format!("/cases/{}/exception-reports", it.case), report)
            .created()
            .await;
        let june = office.clerk().sitting("2026-06-24").id().await;
        let again = office.book(&it.case, 0, json!({ "sittingId": june })).await;
        assert!(office.findings(OVERDUE).await.is_empty());
        office.worker().post(&format!("/bookings/{again}/withdrawal"), why()).ok().await;
        assert_eq!(office.findings(OVERDUE).await, ["2026-05-27"]);
        only(&office.clerk(), "book_case_again").await;
    }

    async fn a_return_for_review_ratifies_and_is_one_task_until_it_is_heard(
        database: &TestDatabase,
    ) {
        let office = Office::open(database, "somerset").await;
        let it = office.booked("CH-1", json!({})).await;
        let post = "deputy_director_children_and_families";
        office.clerk().person("head", "Morgan Example").set("roles", [post]).create().await;
        let urgent = json!({ "caseId": it.case, "requestType": office.request, "decidedBy": post, "outcome": "ratified",
            "rationale": "The carer is ill.", "timescale": "2026-03-03" });
        let urgent = id(&office.head().post("/urgent-decisions", urgent).created().await);
        office.on("03-25");
        let review =
            json!({ "reviewOn": "2026-05-20", "facts": { "linkedOutcome": ["ratified"] } });
        office.decide(&it.booking, "return_for_review", review).await;
        let urgent = office.clerk().get(&format!("/decisions/{urgent}")).ok().await;
        assert_eq!(urgent["ratification"]["status"], "ratified");

        office.on("05-01");
        assert!(office.findings(OVERDUE).await.is_empty());
        only(&office.clerk(), "book_case_again").await;
        assert!(own(&office.clerk(), "review_decision").await.is_empty());
        let again = office.book(&it.case, 2, json!({})).await;
        office.on("05-27");
        let heard = office.decide(&again, "ratified", json!({ "timescale": "2026-06-30" })).await;
        assert!(
            office.clerk().all("/tasks?code=review_decision&code=book_case_again").await.is_empty()
        );

        office.chair().post(&format!("/decisions/{}/withdrawal", id(&heard)), why()).ok().await;
        only(&office.clerk(), "review_decision").await;
    }

    async fn a_move_ends_the_request_for_a_match_but_the_child_is_still_told(
        database: &TestDatabase,
    ) {
        let office = Office::open(database, "derby").await;
        let it = office.booked("CH-1", json!({})).await;
        office.on("03-25");
        office.decide(&it.booking, "deferred", json!({})).await;
        office.on("05-01");
        let episode = office.move_child(&it.case, "2026-03-31").await;
        assert_eq!(office.worker().all("/tasks?code=visit_child").await[0]["openDays"], 37);
        assert!(own(&office.worker(), "book_next_available_panel").await.is_empty());
        assert!(office.findings(OVERDUE).await.is_empty());

        office
            .worker()
            .patch(&episode, json!({ "withdrawnOn": "2026-05-01", "why": "Another child moved." }))
            .ok()
            .await;
        only(&office.worker(), "book_next_available_panel").await;
        assert_eq!(office.findings(OVERDUE).await, ["2026-04-29"]);
    }

    async fn a_correction_does_not_repeat_the_task_that_the_policy_makes_of_the_timescale(
        database: &TestDatabase,
    ) {
        let office = Office::open(database, "bradford").await;
        let it = office.booked("CH-1", json!({})).await;
        office.on("03-25");
        office.quorate(0).await;
        let actions = json!([{ "action": "update_care_plan", "responsibleRole": "social_worker" }]);
        let sent = json!({ "timescale": "2026-04-20", "actions": actions });
        office.decide(&it.booking, "actions_set", sent).await;

        let hearing = office.chair().get(&format!("/bookings/{}/hearing", it.booking)).ok().await;
        let mut decision = hearing["correction"]["recorded"].clone();
        let actions = decision["actions"].as_array().expect("actions");
        assert_eq!(
            actions.iter().map(|it| &it["action"]).collect::<Vec<_>>(),
            ["update_care_plan"]
        );
        decision["timescale"] = json!("2026-04-27");
        let path = format!("/decisions/{}/correction", text(&hearing["correction"]["decisionId"]));
        let body = json!({ "reason": "The wrong day.", "decision": decision });
        office.chair().post(&path, body).if_match("*").created().await;

        let task = only(&office.user("manager", Role::TeamManager), "carry_out_decision").await;
        assert_eq!(task["dueOn"], "2026-04-27");
    }

    async fn a_later_decision_does_not_hide_the_timescale_of_an_earlier_one(
        database: &TestDatabase,
    ) {
        let office = Office::open(database, "bradford").await;
        let it = office.booked("CH-1", json!({})).await;
        office.on("03-25");
        office.quorate(0).await;
        office.decide(&it.booking, "actions_set", json!({ "timescale": "2026-04-20" })).await;
        let again = office.book(&it.case, 1, json!({})).await;
        office.on("04-29");
        office.quorate(1).await;
        office.decide(&again, "actions_set", json!({ "timescale": "2026-05-10" })).await;
        office.on("05-15");
        let content = json!({ "decidedOn": "2026-04-29", "completedOn": "2026-05-08" });
        let entry = json!({ "tracker": "panel_decision_tracker", "content": content });
        office.clerk().post(&format!("/cases/{}/tracker-entries", it.case), entry).created().await;
        assert_eq!(office.findings("decision_not_carried_out").await, ["2026-04-20"]);

        let manager = office.user("manager", Role::TeamManager);
        act(&manager, &only(&manager, "carry_out_decision").await, "completion", json!({})).await;
        assert!(office.findings("decision_not_carried_out").await.is_empty());
    }
);
