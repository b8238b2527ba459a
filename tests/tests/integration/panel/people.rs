//! People have their own work: it is given to them, they are reminded of it, and it can be escalated and cancelled.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::case;
use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, id};

async fn change(day: &Day, one: &Value, path: &str, body: &Value) -> Answered {
    let (at, clerk) = (format!("/follow-ups/{}{path}", id(one)), day.by(Role::PanelAdministrator));
    let request = if path.is_empty() { clerk.patch(&at, body) } else { clerk.post(&at, body) };
    request.if_match(one["etag"].as_str().expect("a version")).await
}

on_both_databases!(
    async fn an_action_is_given_to_a_person_who_finds_it(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let person = json!({ "reference": "test-social_worker", "name": "Rowan Ashdown", "kind": "staff", "roles": ["social_worker"], "team": "north" });
        let made = day.post(Role::PanelAdministrator, "/people", &person).created().await;
        let twice = day.post(Role::PanelAdministrator, "/people", &person).await;
        assert_eq!(twice.problem(409, "already_exists")["errors"][0]["pointer"], "/reference");
        let wrong = json!({ "name": "Nobody", "kind": "staff", "roles": ["caretaker"] });
        let wrong = day.post(Role::PanelAdministrator, "/people", &wrong).await;
        assert_eq!(
            wrong.faults(),
            [("/roles/0".to_owned(), "unknown_code".to_owned())],
            "{}",
            wrong.text
        );

        let child = case(&day, "CH-1").await;
        let body = json!({ "caseId": child, "requestType": "special_guardianship_support", "decidedBy": "head_of_service",
            "outcome": "approved", "rationale": "The carers cannot wait for the panel.", "reason": "The carers move this week." });
        day.post(Role::HeadOfService, "/urgent-decisions", &body).await.expect(201);
        let mine = async |role| {
            let page = day.get(role, "/tasks?mine=true&limit=200").ok().await;
            page["items"].as_array().expect("tasks").clone()
        };
        let before = mine(Role::SocialWorker).await;
        let page = day.get(Role::PanelAdministrator, "/tasks?limit=200").ok().await;
        let all = page["items"].as_array().expect("tasks");
        let is_free = |task: &&Value| {
            task["followUp"]["kind"] == "action"
                && task["followUp"]["caseId"] == child.as_str()
                && task["followUp"]["responsibleRole"] != "social_worker"
                && task["followUp"]["code"] != "ratify_urgent_decision"
        };
        let task = all.iter().find(is_free).expect("an action of another role")["followUp"].clone();
        let given = json!({ "assigneeRef": "test-social_worker", "remindOn": "2026-03-04" });
        let task = change(&day, &task, "", &given).await.expect(200).json();
        assert_eq!(
            (&task["assigneeId"], &task["assigneeName"]),
            (&made["id"], &json!("Rowan Ashdown"))
        );
        let now = mine(Role::SocialWorker).await;
        assert_eq!(now.len(), before.len() + 1);
        assert!(now.iter().any(|one| one["followUp"]["id"] == task["id"]));
        let task = change(&day, &task, "", &json!({ "dueOn": "2027-01-01" })).await;
        let task = task.expect(200).json();
        assert_eq!(task["dueOn"], "2027-01-01", "the policy gives this action no date");
        let dated = all.iter().find(|it| it["followUp"]["dueOn"].is_string()).expect("a due date");
        let by_policy =
            change(&day, &dated["followUp"], "", &json!({ "dueOn": "2027-01-01" })).await;
        assert_eq!(by_policy.faults(), [("/dueOn".to_owned(), "set_by_policy".to_owned())]);
        let unknown = change(&day, &task, "", &json!({ "assigneeRef": "nobody" })).await;
        assert_eq!(unknown.faults(), [("/assigneeRef".to_owned(), "not_found".to_owned())]);
        drop(day);

        let later = Day::at(database, "derby", "2026-03-04T09:30:00Z").await;
        let notices = async || later.by(Role::PanelAdministrator).tasks("kind=notice").await;
        let reminders =
            |all: &[Value]| all.iter().filter(|one| one["code"] == "follow_up_reminder").count();
        assert_eq!((reminders(&notices().await), reminders(&notices().await)), (1, 1), "once");
        let why = json!({ "to": "head_of_service", "reason": "The team has no one for it." });
        let task = change(&later, &task, "/escalation", &why).await.expect(200).json();
        assert_eq!(task["details"]["escalations"][0]["to"], "head_of_service");
        assert!(
            notices().await.iter().any(
                |one| one["code"] == "escalated" && one["responsibleRole"] == "head_of_service"
            )
        );
        let gone =
            change(&later, &task, "/cancellation", &json!({ "reason": "No longer needed." }))
                .await
                .expect(200)
                .json();
        assert_eq!(gone["status"], "cancelled");
        assert!(
            !notices()
                .await
                .iter()
                .any(|one| one["status"] == "open" && one["details"]["followUpId"] == task["id"])
        );
        let wrong = change(&later, &gone, "/escalation", &why).await;
        wrong.problem(409, "conflict");
    }
);
