//! An appointment or an attendance list that may have no effect gets a warning, and one that cannot be true is refused.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{CHAIR, Derby, attendance, heard};
use crate::on_both_databases;
use crate::support::{id, text};

const POST: &str = "iro_representative";

fn warnings(response: &Value) -> Vec<String> {
    response["warnings"].as_array().into_iter().flatten().map(|it| text(&it["code"])).collect()
}

fn term(person: Option<&str>, more: &Value) -> Value {
    let mut term =
        json!({ "role": POST, "name": person.unwrap_or("Toni Brook"), "personRef": person });
    term.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    term
}

on_both_databases!(
    async fn an_appointment_that_may_open_nothing_is_asked_about(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        day.clerk.sitting("2026-03-25").id().await;
        day.clerk.person("new", "Kit Harrow").create().await;
        day.clerk.person("worker", "Jo Marsh").set("roles", ["social_worker"]).create().await;
        day.clerk.person("leaver", "Sam Reed").set("leftOn", "2026-02-27").create().await;
        for person in ["member", "ended", "far", "incoming"] {
            day.clerk
                .person(person, "Ellis Example")
                .set("roles", ["head_of_service"])
                .create()
                .await;
        }
        for (person, more, expected) in [
            (Some("member"), json!({}), None),
            (None, json!({}), None),
            (None, json!({ "name": "toni brook" }), Some("listed_twice")),
            (Some("nobody"), json!({}), Some("person_unknown")),
            (Some("new"), json!({}), Some("roles_unknown")),
            (Some("worker"), json!({}), Some("no_panel_role")),
            (Some("leaver"), json!({}), Some("has_left")),
            (
                Some("ended"),
                json!({ "fromOn": "2025-01-06", "toOn": "2026-01-05" }),
                Some("unusual_term"),
            ),
            (Some("far"), json!({ "fromOn": "2062-03-02" }), Some("unusual_term")),
            (Some("incoming"), json!({ "fromOn": "2026-03-25" }), Some("unusual_term")),
        ] {
            let mut body = term(person, &more);
            body["refuseIfUnusual"] = json!(true);
            if expected.is_some() {
                let refused = day.clerk.post("/members", &body).await;
                assert_eq!(refused.faults(), [("/refuseIfUnusual".into(), "unusual".into())]);
                body["refuseIfUnusual"] = json!(false);
            }
            let saved = day.clerk.post("/members", &body).created().await;
            assert_eq!(warnings(&saved), Vec::from_iter(expected), "{body}");
            let note = json!({ "note": "Confirmed.", "refuseIfUnusual": true });
            day.clerk.patch(&format!("/members/{}", id(&saved)), note).ok().await;
        }
        assert_eq!(day.clerk.all("/members").await.len(), 10);
        let refused = day.clerk.post("/members", term(None, &json!({ "name": " " }))).await;
        assert_eq!(refused.faults(), [("/name".into(), "required".into())]);
    }

    async fn a_term_that_leaves_out_a_held_sitting_is_asked_about(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-01").await;
        let path = format!(
            "/members/{}",
            id(&day.clerk.post("/members", term(Some("member"), &json!({}))).created().await)
        );
        heard(database).await;
        let day = Derby::on(database, "2026-04-01").await;
        let end = |last: &str, stops: bool| {
            day.clerk.patch(&path, json!({ "toOn": last, "refuseIfUnusual": stops }))
        };
        end("2026-03-25", true).ok().await;
        end("2026-03-24", true).await.expect(422);
        assert_eq!(warnings(&end("2026-03-24", false).ok().await), ["term_omits_sitting"]);
        end("2026-03-31", true).ok().await;
    }

    async fn an_attendance_list_is_asked_about_once(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let path = format!("/sittings/{}/attendance", day.clerk.sitting("2026-03-25").id().await);
        for person in ["chair", "member"] {
            day.clerk
                .person(person, "Ellis Example")
                .set("roles", ["head_of_service"])
                .create()
                .await;
        }
        day.clerk.person("kit", "Kit Harrow").create().await;
        let mut list = attendance(&[]);
        list["refuseIfUnusual"] = json!(true);
        day.clerk.put(&path, &list).ok().await;
        list["apologies"] = json!([{ "role": POST, "personRef": "member" }]);
        assert_eq!(
            day.clerk.put(&path, &list).await.faults(),
            [("/apologies/0".into(), "not_both".into())]
        );

        let entry = |person| json!({ "role": POST, "capacity": "member", "personRef": person });
        let mut list = attendance(&["member", "kit", "nobody"].map(entry));
        let mut stopping = list.clone();
        stopping["refuseIfUnusual"] = json!(true);
        assert_eq!(day.clerk.put(&path, &stopping).await.faults().len(), 3);
        let saved = day.clerk.put(&path, &list).ok().await;
        assert_eq!(warnings(&saved), ["listed_twice", "roles_unknown", "person_unknown"]);
        day.clerk.put(&path, &stopping).ok().await;

        let session = &saved["sitting"]["sessions"][0]["session"];
        list["sessionChairs"] =
            json!([CHAIR, POST].map(|it| json!({ "session": session, "chair": it })));
        assert_eq!(
            day.clerk.put(&path, &list).await.faults(),
            [("/sessionChairs/1/session".into(), "repeated".into())]
        );
    }

    async fn an_incoming_chair_reads_beforehand_as_a_member_does(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let (case, sitting) =
            (day.child("Wren", json!({})).await, day.clerk.sitting("2026-03-25").id().await);
        let booking = day.book(&case, &sitting, json!({})).await;
        let mut ids = Vec::new();
        for (person, post) in [("chair", CHAIR), ("member", POST)] {
            let term = term(Some(person), &json!({ "role": post, "fromOn": "2026-03-25" }));
            ids.push(id(&day.clerk.post("/members", term).created().await));
        }
        for is_listed in [false, true] {
            if is_listed {
                day.clerk.attend(&sitting, &json!({ "present": [], "membersPresent": ids })).await;
            }
            for (person, role) in [("chair", Role::PanelChair), ("member", Role::PanelMember)] {
                let user = day.user(person, role);
                let agenda = user.get(&format!("/sittings/{sitting}/agenda")).ok().await;
                assert_eq!(agenda.to_string().contains(&case), is_listed, "{person}");
                let papers = user.get(&format!("/bookings/{booking}")).await;
                assert_eq!(papers.status == 200, is_listed, "{person}");
            }
        }
    }
);
