//! A task reaches the person who is named, or its giver learns who has it instead.

use serde_json::{Value, json};

use super::{Office, Role, only, own};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{id, text};

/// A child of the team north, with a reviewing officer.
async fn staffed(database: &TestDatabase) -> (Office, super::Booked) {
    let office = Office::open(database, "derby").await;
    let it = office.booked("CH-1", json!({})).await;
    let clerk = office.clerk();
    for (user, name, role, team) in [
        ("officer", "Olive Reed", "independent_reviewing_officer", None),
        ("manager", "Mo Fenwick", "team_manager", Some("north")),
        ("far", "Sam South", "team_manager", Some("south")),
        ("worker", "Alex Moss", "social_worker", Some("north")),
        ("colleague", "Bo Heath", "social_worker", Some("north")),
    ] {
        clerk.person(user, name).set("roles", [role]).set("team", team).create().await;
    }
    clerk.person("unknown", "Kit Brook").create().await;
    let people =
        json!({ "people": [{ "role": "independent_reviewing_officer", "person": "officer" }] });
    clerk.patch(&format!("/cases/{}", it.case), people).ok().await;
    (office, it)
}

fn warning(task: &Value) -> &str {
    task["warnings"][0]["message"].as_str().unwrap_or_default()
}

on_both_databases!(
    async fn the_giver_of_a_task_is_warned_exactly_if_it_does_not_arrive(database: &TestDatabase) {
        let (office, it) = staffed(database).await;
        let manager = office.user("manager", Role::TeamManager);
        // The same words again would get another warning.
        let given = std::cell::Cell::new(0);
        let give = async |user: &str| {
            let words = format!("Ask aunt number {}.", given.replace(given.get() + 1));
            let action = json!({ "caseId": it.case, "description": words, "assigneeRef": user });
            manager.post("/actions", action).created().await
        };
        for (user, role, arrives) in [
            ("worker", Role::SocialWorker, true),
            ("manager", Role::TeamManager, true),
            ("officer", Role::IndependentReviewingOfficer, true),
            ("colleague", Role::SocialWorker, false),
            ("unknown", Role::SocialWorker, false),
        ] {
            let task = give(user).await;
            let tasks = own(&office.user(user, role), "other_action").await;
            assert_eq!(tasks.iter().any(|it| it["id"] == task["id"]), arrives, "{user}");
            assert_eq!(warning(&task).is_empty(), arrives, "{user}: {task}");
        }
        let task = give("colleague").await;
        assert_eq!(task["warnings"][0]["code"], "assignee_cannot_see_case");
        let expected = "Bo Heath cannot open this case, so they will not see the task. It is on the list of Alex Moss.";
        assert_eq!(warning(&task), expected);
        assert!(
            own(&office.worker(), "other_action").await.iter().any(|it| it["id"] == task["id"])
        );
        assert!(warning(&give("far").await).starts_with("Sam South cannot open"));

        // Cover is the way to hand work to a colleague.
        let worker = id(&manager.get("/people?reference=worker").items().await[0]);
        let cover = json!({ "coveredBy": "colleague", "coveredUntil": "2026-03-31" });
        manager.patch(&format!("/people/{worker}"), cover).ok().await;
        assert_eq!(warning(&give("colleague").await), "");
    }

    async fn a_task_of_the_policy_stays_with_its_post_until_it_is_handed_over_rightly(
        database: &TestDatabase,
    ) {
        let (office, it) = staffed(database).await;
        office.on("03-25");
        office.decide(&it.booking, "rejected", json!({})).await;
        let (manager, visit) = (
            office.user("manager", Role::TeamManager),
            only(&office.worker(), "visit_child").await,
        );
        let hand_over = async |user: &str| {
            manager
                .patch(&format!("/follow-ups/{}", id(&visit)), json!({ "assigneeRef": user }))
                .ok()
                .await
        };
        assert!(
            warning(&hand_over("colleague").await).ends_with("It is on the list of Alex Moss.")
        );
        only(&office.worker(), "visit_child").await;
        assert_eq!(hand_over("manager").await.get("warnings"), None);
        only(&manager, "visit_child").await;
    }

    async fn the_staff_of_a_case_are_those_who_can_open_it(database: &TestDatabase) {
        let (office, it) = staffed(database).await;
        let staff = async || {
            let all = office.worker().all(&format!("/cases/{}/staff", it.case)).await;
            all.iter()
                .map(|it| format!("{} {} {}", text(&it["name"]), text(&it["role"]), it["isCover"]))
                .collect::<Vec<_>>()
        };
        let worker = id(&office.clerk().get("/people?reference=worker").items().await[0]);
        let cover = json!({ "coveredBy": "colleague", "coveredUntil": "2026-03-31" });
        office.clerk().patch(&format!("/people/{worker}"), cover).ok().await;
        let all = [
            "Alex Moss social_worker false",
            "Bo Heath social_worker true",
            "Mo Fenwick team_manager false",
            "Olive Reed independent_reviewing_officer false",
        ];
        assert_eq!(staff().await, all);

        let restriction = json!({ "restricted": true, "reason": "Known to staff." });
        office.head().put(&format!("/cases/{}/restriction", it.case), restriction).ok().await;
        assert_eq!(staff().await, [all[0], all[3]]);
        let action =
            json!({ "caseId": it.case, "description": "Sign it.", "assigneeRef": "manager" });
        let task = office.worker().post("/actions", action).created().await;
        assert!(warning(&task).starts_with("Mo Fenwick cannot open"), "{task}");
    }

    async fn an_action_that_the_chair_types_is_the_social_workers(database: &TestDatabase) {
        let (office, it) = staffed(database).await;
        office.on("03-25");
        let actions = json!({ "actions": [{ "description": "Ask the aunt." }] });
        office.decide(&it.booking, "approved", actions).await;
        only(&office.worker(), "other_action").await;
        assert!(own(&office.clerk(), "other_action").await.is_empty());
    }
);
