//! A member sends their own apologies, and their substitute gets one sitting once the administrator agrees.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{CHAIR, Derby, appoint, tasks};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Client, id};

const POST: &str = "iro_representative";
const AGREE: &str = "agree_apologies";

/// Wren is booked for 25 March, and Ash for 29 April. Ellis is a member, and Kit is not.
struct Panel {
    sitting: String,
    path: String,
    booking: String,
    cases: [String; 2],
}

impl Panel {
    async fn on_2_march(database: &TestDatabase) -> (Derby, Self) {
        let day = Derby::on(database, "2026-03-02").await;
        let cases = [day.child("Wren", json!({})).await, day.child("Ash", json!({})).await];
        let sitting = day.clerk.sitting("2026-03-25").id().await;
        let booking = day.book(&cases[0], &sitting, json!({})).await;
        day.report_on_carers(&cases[0], "Robin Heath").await;
        day.book(&cases[1], &day.clerk.sitting("2026-04-29").id().await, json!({})).await;
        day.clerk.person("kit", "Kit Harrow").create().await;
        let term = json!({ "role": POST, "name": "Ellis Example", "personRef": "ellis" });
        day.clerk.post("/members", term).created().await;
        (day, Self { path: format!("/sittings/{sitting}/apologies"), sitting, booking, cases })
    }

    /// Ellis proposes Kit. Returns the path of the task.
    async fn send(&self, day: &Derby) -> String {
        let body = json!({ "reason": "I am in hospital.", "substituteRef": "kit" });
        format!("/follow-ups/{}", id(&member(day, "ellis").post(&self.path, body).created().await))
    }

    async fn read(&self, user: &Client) -> Value {
        user.get(&format!("/sittings/{}", self.sitting)).ok().await
    }

    /// Whether Kit opens Wren, Ash and Wren's papers.
    async fn shown_to_kit(&self, day: &Derby) -> Vec<bool> {
        let cases = self.cases.iter().map(|it| format!("/cases/{it}"));
        let mut shown = Vec::new();
        for path in cases.chain([format!("/bookings/{}", self.booking)]) {
            shown.push(member(day, "kit").get(&path).await.status == 200);
        }
        shown
    }
}

fn member(day: &Derby, person: &str) -> Client {
    day.user(person, Role::PanelMember)
}

async fn agree(day: &Derby, task: &str) {
    day.clerk.post(&format!("{task}/completion"), json!({ "note": "Get well." })).ok().await;
}

async fn asked(user: &Client) -> Vec<Value> {
    let all = user.all("/tasks?asked=true&status=open&status=completed&status=cancelled").await;
    all.into_iter().map(|mut it| it["followUp"].take()).collect()
}

on_both_databases!(
    async fn a_substitute_alone_on_the_list_unseats_no_member(database: &TestDatabase) {
        let (day, panel) = Panel::on_2_march(database).await;
        let term = json!({ "role": POST, "name": "Robin Sample", "personRef": "robin" });
        day.clerk.post("/members", term).created().await;
        agree(&day, &panel.send(&day).await).await;

        let day = Derby::on(database, "2026-03-25").await;
        let booking = format!("/bookings/{}", panel.booking);
        let deferral = json!({ "outcome": "deferred", "rationale": "The carers are ill." });
        let chair = day.user("chair", Role::PanelChair);
        appoint(&day, "chair", "2026-01-05", None).await;
        chair.post(&format!("{booking}/decision"), deferral).created().await;
        assert_eq!(panel.read(&day.clerk).await["sitting"]["status"], "held");
        for person in ["robin", "kit"] {
            member(&day, person).get(&booking).await.expect(200);
        }

        // A list with a member is the attendance, and Robin was not there.
        let day = Derby::on(database, "2026-03-26").await;
        day.attend(&panel.sitting, &[]).await;
        member(&day, "robin").get(&booking).await.expect(404);
    }

    async fn a_substitute_gets_one_sitting_once_it_is_agreed(database: &TestDatabase) {
        let (day, panel) = Panel::on_2_march(database).await;
        assert_eq!(
            panel.read(&member(&day, "ellis")).await["sitting"]["operations"],
            json!(["sendApologies"])
        );
        let task = panel.send(&day).await;
        assert_eq!(tasks(&day.clerk, AGREE).await[0]["details"]["askedBy"], "ellis");
        let shown = day.clerk.get(&task.replace("follow-ups", "tasks")).ok().await;
        assert_eq!(
            shown["title"],
            "Agree or refuse a member's apologies (panel of 25 March, from Ellis Example, with Kit Harrow as substitute)"
        );
        assert_eq!(shown["followUp"]["warnings"][0]["code"], "roles_unknown");
        assert_eq!(panel.shown_to_kit(&day).await, [false; 3]);
        assert_eq!(panel.read(&day.clerk).await["apologies"], json!([]));

        let day = Derby::on(database, "2026-03-04").await;
        agree(&day, &task).await;
        assert_eq!(panel.shown_to_kit(&day).await, [true, false, true]);
        let sitting = panel.read(&member(&day, "kit")).await;
        assert_eq!(sitting["sitting"]["status"], "scheduled");
        assert_eq!(sitting["apologies"][0]["name"], "Ellis Example");
        assert_eq!(sitting["attendance"][0]["substituteFor"], POST);
        assert!(!sitting.to_string().contains("hospital"), "{sitting}");
        assert_eq!(asked(&member(&day, "ellis")).await[0]["note"], "Get well.");

        let day = Derby::on(database, "2026-03-20").await;
        member(&day, "ellis").delete(&panel.path).await.expect(204);
        assert_eq!(panel.shown_to_kit(&day).await, [false; 3]);
        let sitting = panel.read(&day.clerk).await;
        assert_eq!([&sitting["apologies"], &sitting["attendance"]], [&json!([]); 2]);
        assert_eq!(
            asked(&member(&day, "ellis")).await[0]["details"]["apologies"]["withdrawnOn"],
            "2026-03-20"
        );
        assert_eq!(tasks(&day.clerk, "check_attendance").await.len(), 1);
        day.clerk
            .post(&format!("{task}/reopening"), json!({ "reason": "A slip." }))
            .await
            .expect(409);
        member(&day, "ellis").delete(&panel.path).await.expect(409);
    }

    async fn an_answer_has_its_reason_and_can_be_undone(database: &TestDatabase) {
        let (day, panel) = Panel::on_2_march(database).await;
        let (ellis, task) = (member(&day, "ellis"), panel.send(&day).await);
        assert_eq!(ellis.post(&panel.path, json!({})).await.status, 409);
        day.clerk
            .post(&format!("{task}/cancellation"), json!({ "reason": "Kit is new." }))
            .ok()
            .await;
        assert_eq!(asked(&ellis).await[0]["details"]["cancelledBecause"], "Kit is new.");

        let task = panel.send(&day).await;
        agree(&day, &task).await;
        day.clerk.post(&format!("{task}/reopening"), json!({ "reason": "A slip." })).ok().await;
        assert_eq!(panel.shown_to_kit(&day).await, [false; 3]);
        assert_eq!(panel.read(&day.clerk).await["apologies"], json!([]));

        // Apologies that are not agreed leave no work behind.
        ellis.delete(&panel.path).await.expect(204);
        assert!(
            day.clerk.all(&format!("/tasks?code={AGREE}&code=check_attendance")).await.is_empty()
        );

        // The substitute can follow later.
        agree(
            &day,
            &format!("/follow-ups/{}", id(&ellis.post(&panel.path, json!({})).created().await)),
        )
        .await;
        agree(&day, &panel.send(&day).await).await;
        assert_eq!(panel.read(&day.clerk).await["apologies"].as_array().unwrap().len(), 1);
        assert_eq!(panel.shown_to_kit(&day).await, [true, false, true]);
    }

    async fn only_the_member_asks_and_only_those_who_record_attendance_answer(
        database: &TestDatabase,
    ) {
        let (day, panel) = Panel::on_2_march(database).await;
        let (ellis, kit) = (member(&day, "ellis"), member(&day, "kit"));
        assert_eq!(
            kit.post(&panel.path, json!({})).await.faults(),
            [(String::new(), "not_in_office".into())]
        );
        day.clerk.person("carer", "Robin Heath").set("kind", "carer").create().await;
        day.clerk.person("leaver", "Jo Marsh").set("leftOn", "2026-03-24").create().await;
        for (person, code) in [
            ("ellis", "same_person"),
            ("nobody", "not_found"),
            ("carer", "not_found"),
            ("leaver", "has_left"),
        ] {
            let refused = ellis.post(&panel.path, json!({ "substituteRef": person })).await;
            assert_eq!(refused.faults(), [("/substituteRef".into(), code.into())]);
        }
        let task = panel.send(&day).await;
        assert_eq!(ellis.get(&task).ok().await["operations"], json!([]));
        kit.get(&task).await.expect(404);
        assert!(asked(&kit).await.is_empty() && kit.all("/tasks").await.is_empty());
        let others = [Role::IntegrationClient, Role::IndependentReviewingOfficer, Role::PanelChair];
        let own = [Role::PanelMember, Role::TeamManager].map(|it| day.user("ellis", it));
        for user in others.map(|it| day.user("other", it)).iter().chain(&own) {
            for (step, body) in
                [("completion", json!({})), ("cancellation", json!({ "reason": "No." }))]
            {
                let status = user.post(&format!("{task}/{step}"), body).await.status;
                assert!([403, 404, 422].contains(&status), "{step}: {status}");
            }
        }
        kit.delete(&panel.path).await.expect(409);
        assert_eq!(tasks(&day.clerk, AGREE).await.len(), 1);
        assert_eq!(panel.shown_to_kit(&day).await, [false; 3]);

        let day = Derby::on(database, "2026-03-25").await;
        day.attend(&panel.sitting, &[]).await;
        day.clerk.post(&format!("{task}/completion"), json!({})).await.expect(409);
        member(&day, "ellis").delete(&panel.path).await.expect(409);
    }

    async fn apologies_keep_other_entries_and_a_standing_down(database: &TestDatabase) {
        let (day, panel) = Panel::on_2_march(database).await;
        appoint(&day, "chair", "2026-01-01", None).await;
        let interest = json!({ "bookingId": panel.booking, "interest": "Knows the carers.", "standsDown": true });
        let present = json!([
            { "role": CHAIR, "capacity": "member", "personRef": "chair" },
            { "role": POST, "capacity": "member", "personRef": "ellis", "interests": [interest] },
        ]);
        day.clerk.attend(&panel.sitting, &json!({ "present": present })).await;
        day.restrict(&panel.cases[0]).await;
        agree(&day, &panel.send(&day).await).await;
        assert_eq!(panel.shown_to_kit(&day).await, [false; 3]);
        let sitting = panel.read(&day.clerk).await;
        let listed = sitting["attendance"].as_array().unwrap().iter().map(|it| &it["personRef"]);
        assert_eq!(listed.collect::<Vec<_>>(), ["chair", "kit"]);

        let body = json!({ "restricted": false, "reason": "It was a mistake." });
        day.head.put(&format!("/cases/{}/restriction", panel.cases[0]), body).ok().await;
        assert_eq!(panel.shown_to_kit(&day).await, [true, false, true]);
        member(&day, "ellis").delete(&panel.path).await.expect(204);
        member(&day, "ellis").get(&format!("/cases/{}", panel.cases[0])).await.expect(404);
    }
);
