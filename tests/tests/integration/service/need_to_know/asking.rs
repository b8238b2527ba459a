//! Staff ask each other with a task, and hear back.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::Derby;
use crate::on_both_databases;
use crate::support::{Client, id};

const OFFICER: Role = Role::IndependentReviewingOfficer;

/// All that a user has asked for.
async fn asked(user: &Client) -> Vec<Value> {
    let all = user.all("/tasks?asked=true&status=open&status=completed&status=cancelled").await;
    all.into_iter().map(|mut it| it["followUp"].take()).collect()
}

/// How many of a user's requests have news.
async fn news(user: &Client) -> u64 {
    let list = user.get("/overdue-children?list=to_do").ok().await;
    list["summary"]["requestsWithNews"].as_u64().expect("a number")
}

async fn in_care(day: &Derby, case: &str) {
    let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
    let episode = json!({ "kind": "episode", "startedOn": "2025-01-10", "details": details });
    day.clerk.post(&format!("/cases/{case}/care-events"), episode).created().await;
}

fn concern(case: &str) -> Value {
    json!({ "caseId": case, "description": "Why is this delay accepted?", "responsibleRole": "team_manager", "dueOn": "2026-03-09" })
}

on_both_databases!(
    async fn a_reviewing_officer_asks_only_about_their_own_children(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        day.clerk.person("officer", "Jo Marsh").create().await;
        let own =
            day.child("Wren", json!({ "team": "north", "reviewingOfficer": "officer" })).await;
        let other = day.child("Ash", json!({ "team": "north" })).await;
        let officer = day.user("officer", OFFICER);
        for (case, is_offered) in [(&own, true), (&other, false)] {
            let offers =
                officer.get(&format!("/cases/{case}")).ok().await["operations"].to_string();
            assert_eq!(offers.contains("createAction"), is_offered, "{offers}");
        }
        let refused = officer.post("/actions", concern(&other)).await;
        assert_eq!(refused.faults(), [("/caseId".into(), "post_not_held".into())]);
        let refused = officer.post("/actions", json!({ "description": "Book the room." })).await;
        assert_eq!(refused.faults(), [("/caseId".into(), "required".into())]);

        let path =
            format!("/follow-ups/{}", id(&officer.post("/actions", concern(&own)).created().await));
        officer.patch(&path, json!({ "dueOn": "2026-03-03" })).await.expect(403);
        let manager = day.app.user("derby", "manager", Role::TeamManager, &["north"]).any_version();
        let [task] = &manager.all("/tasks?mine=true&code=other_action").await[..] else {
            panic!("the manager has not exactly this task")
        };
        assert_eq!(task["followUp"]["details"]["askedBy"], "officer");
        let answer = json!({ "note": "The court hears it in April." });
        manager.post(&format!("{path}/completion"), &answer).ok().await;
        assert_eq!(asked(&officer).await[0]["note"], answer["note"]);
        assert!(
            asked(&manager).await.is_empty() && asked(&day.user("other", OFFICER)).await.is_empty()
        );
    }

    async fn the_asker_sees_why_a_task_is_put_off_dropped_or_back(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = day.child("Wren", json!({ "team": "north" })).await;
        let action =
            json!({ "caseId": case, "description": "Ask the aunt.", "dueOn": "2026-03-19" });
        let path =
            format!("/follow-ups/{}", id(&day.head.post("/actions", action).created().await));

        let day = Derby::on(database, "2026-03-20").await;
        let worker = day.worker("sw-Wren");
        let seen = async |names: [&str; 2]| {
            let details = asked(&day.head).await[0]["details"].take();
            json!(names.map(|it| &details[it]))
        };
        let delay = ["putOffFrom", "putOffBecause"];
        for (due, reason) in
            [("2026-04-01", "She is abroad."), ("2026-09-01", "She is still away.")]
        {
            worker.patch(&path, json!({ "dueOn": due, "reason": reason })).ok().await;
            assert_eq!(seen(delay).await, json!(["2026-03-19", reason]));
        }
        worker.patch(&path, json!({ "remindOn": "2026-08-03" })).ok().await;
        assert_eq!(seen(delay).await[0], "2026-03-19");
        // A date that the asker sets is no delay.
        day.head.patch(&path, json!({ "dueOn": "2026-05-01" })).ok().await;
        assert_eq!(seen(delay).await, json!([null, null]));

        worker.post(&format!("{path}/cancellation"), json!({ "reason": "No time." })).ok().await;
        assert_eq!(seen(["cancelledBy", "cancelledBecause"]).await, json!(["sw-Wren", "No time."]));
        day.head
            .post(&format!("{path}/reopening"), json!({ "reason": "It is needed." }))
            .ok()
            .await;
        assert_eq!(worker.get(&path).ok().await["details"]["reopenedBecause"], "It is needed.");
    }

    async fn an_officer_asks_from_a_row_and_takes_back_only_their_own(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        day.clerk.person("officer", "Jo Marsh").create().await;
        let own =
            day.child("Wren", json!({ "team": "north", "reviewingOfficer": "officer" })).await;
        let other = day.child("Ash", json!({ "team": "north" })).await;
        in_care(&day, &own).await;
        in_care(&day, &other).await;
        let officer = day.user("officer", OFFICER);
        let rows = officer.all("/overdue-children?list=in_care").await;
        let offering = rows.iter().filter(|it| it["operations"] == json!(["createAction"]));
        assert_eq!(
            (rows.len(), Vec::from_iter(offering.map(|it| &it["caseId"]))),
            (2, vec![&json!(own)])
        );

        let why = json!({ "reason": "I have the answer." });
        let theirs = id(&day.head.post("/actions", concern(&own)).created().await);
        let refused = officer.post(&format!("/follow-ups/{theirs}/cancellation"), &why).await;
        assert_eq!(refused.faults(), [(String::new(), "post_not_held".into())]);
        let request = officer.post("/actions", concern(&own)).created().await;
        assert_eq!(request["operations"], json!(["cancelFollowUp"]));
        assert_eq!(request["warnings"][0]["code"], "task_repeated");
        officer.post(&format!("/follow-ups/{}/cancellation", id(&request)), &why).ok().await;
        assert_eq!(news(&officer).await, 0);
        let rows = day.head.all("/overdue-children?list=in_care").await;
        assert!(rows.iter().all(|it| it["agreedAndDropped"] == json!([])));
    }

    async fn the_row_and_the_askers_work_show_what_slipped(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = day.child("Wren", json!({ "team": "north" })).await;
        in_care(&day, &case).await;
        let action =
            json!({ "caseId": case, "description": "Ask the aunt.", "dueOn": "2026-03-19" });
        let path =
            format!("/follow-ups/{}", id(&day.head.post("/actions", action).created().await));
        assert_eq!(news(&day.head).await, 0);

        let day = Derby::on(database, "2026-03-20").await;
        let worker = day.worker("sw-Wren");
        let row =
            async |day: &Derby| day.head.all("/overdue-children?list=in_care").await.remove(0);
        let later = json!({ "dueOn": "2062-09-01", "reason": "She is abroad." });
        assert_eq!(
            worker.patch(&path, later).ok().await["warnings"][0]["code"],
            "unusual_due_date"
        );
        let agreed = row(&day).await["agreed"].take();
        assert_eq!(
            json!([agreed["putOffFrom"], agreed["reason"]]),
            json!(["2026-03-19", "She is abroad."])
        );
        assert_eq!((news(&day.head).await, news(&worker).await), (1, 0));
        worker.post(&format!("{path}/cancellation"), json!({ "reason": "No time." })).ok().await;
        let dropped = row(&day).await["agreedAndDropped"][0].take();
        assert_eq!(
            json!([dropped["droppedOn"], dropped["reason"]]),
            json!(["2026-03-20", "No time."])
        );
        assert_eq!(day.head.all("/tasks?dropped=true").await.len(), 1);

        let day = Derby::on(database, "2026-05-01").await;
        assert_eq!((news(&day.head).await, &row(&day).await["agreedAndDropped"]), (0, &json!([])));
    }

    async fn a_manager_learns_that_a_task_is_dropped_although_another_asked(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = day.child("Wren", json!({ "team": "north" })).await;
        let dropped = async |day: &Derby, team: &str| {
            let manager = day.app.user("derby", "manager", Role::TeamManager, &[team]);
            manager.get("/overdue-children?list=to_do").ok().await["summary"]["tasksDropped"].take()
        };
        let mut paths = Vec::new();
        for (description, by) in
            [("Ask the uncle.", &day.head), ("Ask the aunt.", &day.worker("sw-Wren"))]
        {
            let action = json!({ "caseId": case, "description": description });
            let path =
                format!("/follow-ups/{}", id(&day.head.post("/actions", action).created().await));
            by.post(&format!("{path}/cancellation"), json!({ "reason": "No time." })).ok().await;
            paths.push(path);
        }
        // The head of service took the first one back.
        assert_eq!([dropped(&day, "north").await, dropped(&day, "south").await], [1, 0]);
        assert_eq!(dropped(&Derby::on(database, "2026-03-17").await, "north").await, 0);
        let reopening = format!("{}/reopening", paths[1]);
        day.head.post(&reopening, json!({ "reason": "It is needed." })).ok().await;
        assert_eq!(dropped(&day, "north").await, 0);
    }

    async fn a_request_about_a_booking_names_it_and_is_no_agreed_action(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let (case, other) = (day.child("Wren", json!({})).await, day.child("Ash", json!({})).await);
        in_care(&day, &case).await;
        let sitting = day.clerk.sitting("2026-03-25").id().await;
        let booking = day.book(&case, &sitting, json!({})).await;
        let request = |case: &str| json!({ "caseId": case, "aboutBookingId": booking, "description": "Keep it on.", "responsibleRole": "panel_chair" });
        let refused = day.head.post("/actions", request(&other)).await;
        assert_eq!(refused.faults(), [("/aboutBookingId".into(), "not_found".into())]);
        let task = day.head.post("/actions", request(&case)).created().await;
        assert_eq!(task["details"]["aboutBookingId"], booking);
        assert_eq!(day.head.all("/overdue-children?list=in_care").await[0]["agreed"], Value::Null);
    }

    async fn what_cannot_be_true_of_a_task_is_refused(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = day.child("Wren", json!({ "team": "north" })).await;
        day.clerk
            .patch(&format!("/cases/{case}"), json!({ "dateOfBirth": "2020-05-04" }))
            .ok()
            .await;
        let path = format!(
            "/follow-ups/{}",
            id(&day.head.post("/actions", concern(&case)).created().await)
        );
        let refused = day.head.patch(&path, json!({ "remindOn": "2026-03-01" })).await;
        assert_eq!(refused.faults(), [("/remindOn".into(), "in_the_past".into())]);
        let escalation = json!({ "to": "head_of_service", "reason": "It is late." });
        day.head.post(&format!("{path}/escalation"), &escalation).ok().await;
        for (step, body, pointer, code) in [
            ("escalation", escalation, "/to", "repeated"),
            ("cancellation", json!({ "reason": " " }), "/reason", "required"),
            ("completion", json!({ "completedOn": "2016-03-02" }), "/completedOn", "out_of_order"),
        ] {
            let refused = day.head.post(&format!("{path}/{step}"), body).await;
            assert_eq!(refused.faults(), [(pointer.into(), code.into())]);
        }
        // Work for a child can begin before their birth.
        let done = json!({ "completedOn": "2020-03-02" });
        day.head.post(&format!("{path}/completion"), done).ok().await;
    }
);
