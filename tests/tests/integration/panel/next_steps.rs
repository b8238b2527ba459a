//! Whatever waits for a next step is on somebody's to-do list, and leaves it when that step is recorded.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{MATCH_PAPERS, attend, book, booking, case, submit};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

const ADMINISTRATOR: Role = Role::PanelAdministrator;

/// A sitting on 25 March with one item, and a later sitting.
struct Listed {
    case: String,
    sitting: String,
    later: String,
    /// Path of the booking.
    item: String,
}

async fn listed(database: &TestDatabase, council: &'static str) -> Listed {
    let day = Day::at(database, council, "2026-03-02T09:30:00Z").await;
    let (panel, request_type) = match council {
        "dudley" => ("early_permanence_panel", "early_permanence_consideration"),
        "east-riding" => ("permanence_panel", "special_guardianship_application"),
        "somerset" => ("permanence_panel", "placement_move"),
        _ => ("permanence_panel", "permanent_fostering_match"),
    };
    let sitting_on = async |held_on: &str| {
        let body = json!({ "panel": panel, "heldOn": held_on, "reason": "An extra one." });
        id(&day.post(ADMINISTRATOR, "/sittings", &body).created().await["made"][0])
    };
    let (sitting, later) = (sitting_on("2026-03-25").await, sitting_on("2026-06-24").await);
    let case = case(&day, "CH-1").await;
    let item = id(&book(&day, &booking(&case, &sitting, request_type)).await);
    if council == "derby" {
        submit(&day, &item, &MATCH_PAPERS).await;
    }
    Listed { case, sitting, later, item: format!("/bookings/{item}") }
}

/// The tasks with this code on a role's own list.
async fn own(day: &Day, role: Role, code: &str) -> Vec<Value> {
    let page = day.get(role, "/tasks?mine=true&limit=200").ok().await;
    let all = page["items"].as_array().expect("tasks").iter();
    all.filter(|task| task["followUp"]["code"] == code).cloned().collect()
}

/// Posts to the path below a record, at its current version.
async fn act(day: &Day, role: Role, record: &str, what: &str, body: Value) -> Value {
    let answer = day.change(role, record, &format!("{record}/{what}"), &body).await;
    assert!(answer.status == 200 || answer.status == 201, "{what}: {}", answer.text);
    answer.json()
}

/// The same for a task, at the version that its record has.
async fn act_on(day: &Day, one: &Value, what: &str, body: Value) -> Value {
    let request = day.post(ADMINISTRATOR, &format!("/follow-ups/{}/{what}", id(one)), &body);
    request.if_match(one["etag"].as_str().expect("a tag")).ok().await
}

/// The first task that matches these filters, or null.
async fn first(day: &Day, filters: &str) -> Value {
    day.by(ADMINISTRATOR).tasks(filters).await.into_iter().next().unwrap_or_default()
}

async fn decide(day: &Day, it: &Listed, outcome: &str) -> Value {
    let body = json!({ "outcome": outcome, "rationale": "The panel weighed the reports." });
    act(day, Role::PanelChair, &it.item, "decision", body).await
}

async fn approve_minutes(day: &Day, it: &Listed, body: Value) {
    let drafts = format!("/sittings/{}/minutes", it.sitting);
    let draft = day.post(ADMINISTRATOR, &drafts, &body).created().await;
    let path = format!("/minutes/{}", id(&draft["minutes"]));
    act(day, Role::PanelChair, &path, "approval", json!({})).await;
}

async fn issue_letter(day: &Day) -> Value {
    let letter = first(day, "kind=letter&status=open").await;
    let facts = json!({ "childName": "Wren", "addresseeNames": ["Ash"], "panelChairName": "Rowan Ashdown" });
    let put = day
        .put(ADMINISTRATOR, &format!("/letters/{}/draft", id(&letter)), json!({ "facts": facts }))
        .if_match("*");
    let letter = put.ok().await;
    act_on(day, &letter, "completion", json!({ "sentTo": ["foster_carer"] })).await
}

fn why() -> Value {
    json!({ "reason": "It was recorded by mistake." })
}

on_both_databases!(
    async fn an_item_that_was_not_reached_is_a_task_until_it_is_moved(database: &TestDatabase) {
        for council in ["bradford", "derby", "dudley", "east-riding", "somerset"] {
            let it = listed(database, council).await;
            let day = Day::at(database, council, "2026-05-25T09:00:00Z").await;
            let tasks = own(&day, ADMINISTRATOR, "move_item_not_reached").await;
            assert_eq!(tasks.len(), 1, "{council}");
            assert_eq!(tasks[0]["operation"], "moveBooking");
            assert_eq!(tasks[0]["followUp"]["dueOn"], "2026-04-01");
            assert_eq!(own(&day, ADMINISTRATOR, "move_item_not_reached").await, tasks, "once");
            let to = json!({ "sittingId": it.later, "reason": "There was no time." });
            act(&day, ADMINISTRATOR, &it.item, "relocation", to).await;
            assert_eq!(
                first(&day, "kind=action&code=move_item_not_reached&status=open").await,
                Value::Null
            );
            assert_eq!(own(&day, ADMINISTRATOR, "overdue").await, Vec::<Value>::new(), "{council}");
        }
    }

    async fn a_cancelled_sitting_is_told_and_its_items_need_another(database: &TestDatabase) {
        let it = listed(database, "somerset").await;
        let day = Day::at(database, "somerset", "2026-03-20T09:00:00Z").await;
        assert!(own(&day, Role::SocialWorker, "booking_email").await.is_empty());
        let mails = own(&day, ADMINISTRATOR, "booking_email").await;
        act_on(&day, &mails[0]["followUp"], "completion", json!({})).await;
        act_on(&day, &mails[1]["followUp"], "cancellation", why()).await;
        assert!(own(&day, ADMINISTRATOR, "booking_email").await.is_empty(), "it stays cancelled");

        let sitting = format!("/sittings/{}", it.sitting);
        let cancelled = json!({ "status": "cancelled", "reason": "Snow." });
        day.patch(ADMINISTRATOR, &sitting, cancelled).if_match("*").ok().await;
        for code in ["sitting_cancelled", "find_new_sitting"] {
            assert_eq!(own(&day, ADMINISTRATOR, code).await.len(), 1, "{code}");
        }
        act(&day, ADMINISTRATOR, &sitting, "reinstatement", why()).await;
        for code in ["sitting_cancelled", "find_new_sitting"] {
            assert!(own(&day, ADMINISTRATOR, code).await.is_empty(), "{code}");
        }
    }

    async fn a_closed_case_leaves_the_agenda_until_it_is_reopened(database: &TestDatabase) {
        let it = listed(database, "bradford").await;
        let day = Day::at(database, "bradford", "2026-03-03T09:00:00Z").await;
        let case = format!("/cases/{}", it.case);
        let path = format!("{case}/closure");
        day.put(Role::HeadOfService, &path, why()).if_match("*").await.expect(200);
        let agenda = day.get(ADMINISTRATOR, &format!("/sittings/{}/agenda", it.sitting)).await;
        assert_eq!(agenda.expect(200).json()["entries"], json!([]));
        assert!(own(&day, ADMINISTRATOR, "find_new_sitting").await.is_empty());
        act(&day, Role::SocialWorker, &case, "reopening", why()).await;
        assert_eq!(own(&day, ADMINISTRATOR, "find_new_sitting").await.len(), 1);
    }

    async fn a_letter_completes_its_action_and_a_withdrawal_asks_to_correct_it(
        database: &TestDatabase,
    ) {
        let it = listed(database, "derby").await;
        let day = Day::at(database, "derby", "2026-03-26T09:00:00Z").await;
        let made = decide(&day, &it, "approved").await;
        // The letter stands for the action to send it.
        let to_send = async || {
            assert!(own(&day, Role::PanelChair, "send_decision_letter").await.is_empty());
            let open = day.by(ADMINISTRATOR).tasks("code=send_decision_letter&status=open").await;
            let letters = own(&day, Role::PanelChair, "decision_letter").await.len();
            assert_eq!(open.len(), letters);
            letters
        };
        assert!(own(&day, ADMINISTRATOR, "reminder").await.is_empty(), "it comes too late");
        let letter = issue_letter(&day).await;
        let action = first(&day, "kind=action&code=send_decision_letter").await;
        assert_eq!(action["completedOn"], "2026-03-26", "{action}");
        act_on(&day, &letter, "reopening", why()).await;
        assert_eq!(to_send().await, 1);
        issue_letter(&day).await;
        assert_eq!(to_send().await, 0);
        approve_minutes(&day, &it, json!({})).await;
        assert_eq!(first(&day, "kind=record&code=minutes").await["status"], "completed_on_time");

        act(&day, Role::PanelChair, &format!("/decisions/{}", id(&made)), "withdrawal", why())
            .await;
        let told = own(&day, ADMINISTRATOR, "tell_of_withdrawn_decision").await;
        assert_eq!(told[0]["followUp"]["details"]["recipients"], json!(["foster_carer"]));
        decide(&day, &it, "rejected").await;
        assert_eq!(to_send().await, 1, "the first letter is about another decision");
        assert_eq!(own(&day, ADMINISTRATOR, "correct_minutes").await.len(), 1);
        approve_minutes(&day, &it, why()).await;
        assert!(own(&day, ADMINISTRATOR, "correct_minutes").await.is_empty());
    }

    async fn a_task_follows_the_child_to_the_next_social_worker(database: &TestDatabase) {
        let it = listed(database, "derby").await;
        let day = Day::at(database, "derby", "2026-03-26T09:00:00Z").await;
        let mut people = Vec::new();
        for (reference, name) in [("test-social_worker", "Rowan Ashdown"), ("sw-2", "Robin Teasel")]
        {
            let body = json!({ "reference": reference, "name": name, "kind": "staff" });
            people.push(id(&day.post(ADMINISTRATOR, "/people", &body).created().await));
        }
        decide(&day, &it, "approved").await;
        let visit = async || first(&day, "kind=action&code=visit_child").await;
        let given = json!({ "assigneeId": people[0] });
        day.patch(ADMINISTRATOR, &format!("/follow-ups/{}", id(&visit().await)), given)
            .if_match("*")
            .ok()
            .await;
        let case = format!("/cases/{}", it.case);
        day.patch(Role::HeadOfService, &case, json!({ "socialWorker": "sw-2" }))
            .if_match("*")
            .ok()
            .await;
        assert_eq!(visit().await["assigneeName"], "Robin Teasel");

        let left = json!({ "leftOn": "2026-03-25" });
        day.patch(ADMINISTRATOR, &format!("/people/{}", people[1]), left).if_match("*").ok().await;
        assert_eq!(visit().await["assigneeId"], Value::Null);
        assert_eq!(own(&day, Role::TeamManager, "allocate_social_worker").await.len(), 1);
        let back = json!({ "socialWorker": "test-social_worker" });
        day.patch(Role::HeadOfService, &case, back).if_match("*").ok().await;
        assert!(own(&day, Role::TeamManager, "allocate_social_worker").await.is_empty());
        assert_eq!(own(&day, Role::SocialWorker, "visit_child").await.len(), 1);
    }

    async fn a_sitting_without_a_decision_needs_its_minutes(database: &TestDatabase) {
        let it = listed(database, "somerset").await;
        let day = Day::at(database, "somerset", "2026-03-26T09:00:00Z").await;
        let there = json!({ "present": [{ "role": "social_worker", "capacity": "presenter" }] });
        attend(&day, &it.sitting, &there).await;
        let tasks = own(&day, ADMINISTRATOR, "minutes").await;
        assert_eq!(tasks.len(), 1, "{tasks:?}");
        assert!(tasks[0]["followUp"]["clauses"].to_string().contains("SOM-MINUTES-01"));
        act(&day, ADMINISTRATOR, &it.item, "adjournment", why()).await;
        approve_minutes(&day, &it, json!({})).await;
        assert!(own(&day, ADMINISTRATOR, "minutes").await.is_empty());
    }
);

#[tokio::test]
async fn the_first_list_of_a_day_has_the_same_tasks_as_the_second() {
    let database = TestDatabase::sqlite();
    listed(&database, "dudley").await;
    let day = Day::at(&database, "dudley", "2026-03-02T10:00:00Z").await;
    let leaver = json!({ "reference": "test-social_worker", "name": "Sam Invented", "kind": "staff", "leftOn": "2026-03-10" });
    day.post(ADMINISTRATOR, "/people", leaver).created().await;
    day.get(ADMINISTRATOR, "/tasks").ok().await;
    drop(day);
    let day = Day::at(&database, "dudley", "2026-03-26T09:30:00Z").await;
    let first = day.get(Role::TeamManager, "/tasks").ok().await;
    assert_ne!(first["items"], json!([]));
    day.get(ADMINISTRATOR, "/tasks").ok().await;
    assert_eq!(first["items"], day.get(Role::TeamManager, "/tasks").ok().await["items"]);
}
