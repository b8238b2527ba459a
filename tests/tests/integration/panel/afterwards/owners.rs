//! Each task is on the list of a person who can do it.

use serde_json::json;

use super::{MATCH_PAPERS, Office, Role, act, only, own};
use crate::on_both_databases;
use crate::support::id;

on_both_databases!(
    async fn the_administrator_has_the_task_of_a_person_who_cannot_do_it(database: &TestDatabase) {
        let office = Office::open(database, "derby").await;
        let it = office.booked("CH-1", json!({})).await;
        office.on("03-25");
        let (clerk, case) = (office.clerk(), format!("/cases/{}", it.case));
        clerk.person("agency", "Toni Brook").create().await;
        clerk
            .patch(
                &case,
                json!({ "people": [{ "role": "supervising_social_worker", "person": "agency" }] }),
            )
            .ok()
            .await;
        office.decide(&it.booking, "rejected", json!({})).await;
        let talk = only(&clerk, "ssw_discuss_outcome_with_carer").await;
        assert!(own(&clerk, "visit_child").await.is_empty());

        // Once she works here, it is hers alone.
        let reminder = json!({ "remindOn": "2026-04-01" });
        office
            .user("agency", Role::SocialWorker)
            .patch(&format!("/follow-ups/{}", id(&talk)), reminder)
            .ok()
            .await;
        assert!(own(&clerk, "ssw_discuss_outcome_with_carer").await.is_empty());

        let outsider = clerk.person("advocate", "Kit Fenwick").set("kind", "other").id().await;
        let visit = only(&office.worker(), "visit_child").await;
        clerk
            .patch(&format!("/follow-ups/{}", id(&visit)), json!({ "assigneeId": outsider }))
            .ok()
            .await;
        only(&clerk, "visit_child").await;

        clerk.person("worker", "Alex Moss").set("leftOn", "2026-03-24").create().await;
        only(&clerk, "urgent_care_planning").await;
        clerk.patch(&case, json!({ "socialWorker": "A name from a file" })).ok().await;
        act(&clerk, &only(&clerk, "urgent_care_planning").await, "completion", json!({})).await;
    }

    async fn a_letter_belongs_to_the_chair_of_its_item_until_they_leave(database: &TestDatabase) {
        let office = Office::open(database, "derby").await;
        let it = office.booked("CH-1", json!({})).await;
        office.on("03-25");
        let post = "head_of_service_specialist_services";
        let list = json!({ "chair": post, "present": [{ "role": post, "capacity": "member", "personRef": "chair" }] });
        office.clerk().attend(&office.sittings[0], &list).await;
        office.decide(&it.booking, "approved", json!({})).await;
        only(&office.chair(), "decision_letter").await;
        let term = json!({ "role": post, "name": "Kit Harrow", "personRef": "other" });
        office.clerk().post("/members", term).created().await;
        let others = [office.user("other", Role::PanelChair), office.clerk()];
        for other in &others {
            assert!(own(other, "decision_letter").await.is_empty());
        }

        office.clerk().person("chair", "Rowan Ashdown").set("leftOn", "2026-03-24").create().await;
        for other in &others {
            only(other, "decision_letter").await;
        }
    }

    async fn missing_papers_are_a_task_that_follows_the_sitting_and_a_sibling(
        database: &TestDatabase,
    ) {
        let office = Office::open(database, "derby").await;
        let first = office.booked("CH-1", json!({ "papers": MATCH_PAPERS[..3] })).await;
        let task = only(&office.worker(), "submit_missing_papers").await;
        assert_eq!(task["details"]["missingDocuments"], json!(["agency_ssw_report"]));
        assert_eq!(task["dueOn"], "2026-03-18");

        let moved = json!({ "heldOn": "2026-04-01", "reason": "The room is taken." });
        office.clerk().patch(&format!("/sittings/{}", office.sittings[0]), moved).ok().await;
        assert_eq!(only(&office.worker(), "submit_missing_papers").await["dueOn"], "2026-03-25");

        let with = json!({ "papers": MATCH_PAPERS[..3], "withBookingId": first.booking, "sameCarers": true });
        let second = office.booked("CH-2", with).await;
        for _ in 0..2 {
            assert_eq!(own(&office.worker(), "submit_missing_papers").await.len(), 2);
        }
        office
            .worker()
            .post(
                &format!("/bookings/{}/papers", second.booking),
                json!({ "document": "agency_ssw_report" }),
            )
            .created()
            .await;
        assert!(own(&office.worker(), "submit_missing_papers").await.is_empty());
    }

    async fn work_in_another_role_does_not_hide_that_a_reader_is_a_manager(
        database: &TestDatabase,
    ) {
        let office = Office::open(database, "east-riding").await;
        let head = office.head();
        let case = head.case("CH-1").id().await;
        let restriction = json!({ "restricted": true, "reason": "A relative works here." });
        head.put(&format!("/cases/{case}/restriction"), restriction).ok().await;
        head.post(
            &format!("/cases/{case}/access"),
            json!({ "person": "head", "reason": "She leads the work." }),
        )
        .success()
        .await;
        for number in 0..25 {
            office
                .user("head", Role::PanelAdministrator)
                .case(&format!("CH-1{number}"))
                .create()
                .await;
        }
        assert!(own(&head, "give_case_access").await.is_empty());
    }
);
