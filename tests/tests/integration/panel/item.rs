//! One case at a sitting: interests, apologies, adjournment, brothers and sisters, and what is recorded for the chair.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{MATCH_PAPERS, attend, book, booking, case, submit};
use crate::databases::TestDatabase;
use crate::journeys::panel::{follow_ups, refused};
use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, id};

const MATCH: &str = "permanent_fostering_match";

/// Bookings of new cases on an extra sitting of Bradford's panel on 24 March, and the service on that day.
async fn on_the_day(database: &TestDatabase, references: &[&str]) -> (Day, String, Vec<String>) {
    let before = Day::at(database, "bradford", "2026-03-02T09:30:00Z").await;
    let body = json!({ "heldOn": "2026-03-24", "startTime": "13:00", "reason": "An extra one." });
    let made = before.post(Role::PanelAdministrator, "/sittings", &body).created().await;
    let sitting = id(&made["made"][0]);
    let mut items = Vec::new();
    for reference in references {
        let body = booking(&case(&before, reference).await, &sitting, MATCH);
        items.push(id(&book(&before, &body).await));
    }
    drop(before);
    (Day::at(database, "bradford", "2026-03-24T15:00:00Z").await, sitting, items)
}

fn member(role: &str) -> Value {
    json!({ "role": role, "capacity": "member" })
}

async fn decide(day: &Day, role: Role, item: &str, more: Value) -> Answered {
    let mut body = json!({ "outcome": "approved", "rationale": "It meets the child's needs.", "consensus": "reached" });
    let (Value::Object(body), Value::Object(more)) = (&mut body, more) else { unreachable!() };
    body.extend(more);
    let path = format!("/bookings/{item}");
    day.change(role, &path, &format!("{path}/decision"), &json!(body)).await
}

on_both_databases!(
    async fn who_stands_down_does_not_count_for_that_case(database: &TestDatabase) {
        let (day, sitting, items) = on_the_day(database, &["CH-1", "CH-2"]).await;
        let mut lawyer = member("iro_manager");
        lawyer["interests"] =
            json!([{ "bookingId": items[0], "interest": "Knows the carers.", "standsDown": true }]);
        let list = json!({
            "chair": "head_of_service",
            "present": [member("head_of_service"), member("through_care_service_manager"), lawyer],
            "apologies": [{ "role": "court_consultant", "reason": "On leave." }]
        });
        let view = attend(&day, &sitting, &list).await;
        assert_eq!(view["apologies"][0]["role"], "court_consultant");
        assert_eq!(view["quorum"][0]["state"], "quorate", "{view}");
        let lost = |item: &str| {
            let all = view["bookingQuorum"].as_array().expect("a list");
            all.iter().find(|one| one["bookingId"] == item).expect("the booking")["lost"].clone()
        };
        assert_eq!((lost(&items[0]), lost(&items[1])), (json!(true), json!(false)));
        let wrong = decide(&day, Role::PanelChair, &items[0], json!({})).await;
        refused(&wrong, "fewer_than_three_members", "BRA-QUORUM-01");
        decide(&day, Role::PanelChair, &items[1], json!({})).await.expect(201);

        let elsewhere = json!({ "present": [{ "role": "iro_manager", "capacity": "member",
            "interests": [{ "bookingId": sitting, "interest": "None.", "standsDown": false }] }] });
        let etag = day
            .get(Role::PanelAdministrator, &format!("/sittings/{sitting}"))
            .await
            .etag()
            .to_owned();
        let path = format!("/sittings/{sitting}/attendance");
        let request = day.put(Role::PanelAdministrator, &path, &elsewhere);
        let wrong = request.if_match(&etag).await;
        assert_eq!(
            wrong.faults(),
            [("/present/0/interests/0/bookingId".to_owned(), "not_found".to_owned())]
        );
    }

    async fn a_corrected_attendance_corrects_the_quorum_of_decisions(database: &TestDatabase) {
        let (day, sitting, items) = on_the_day(database, &["CH-1", "CH-2"]).await;
        let three = ["head_of_service", "through_care_service_manager", "iro_manager"].map(member);
        attend(&day, &sitting, &json!({ "chair": "head_of_service", "present": three })).await;
        let made = decide(&day, Role::PanelChair, &items[0], json!({})).await.expect(201).json();
        assert_eq!(made["quorum"], "quorate");
        decide(&day, Role::PanelChair, &items[1], json!({ "outcome": "deferred" }))
            .await
            .expect(201);

        let reason = "One member had left before the panel began.";
        attend(
            &day,
            &sitting,
            &json!({ "chair": "head_of_service", "present": three[..2], "reason": reason }),
        )
        .await;
        let path = format!("/decisions/{}", id(&made));
        let seen = async || day.get(Role::PanelChair, &path).ok().await;
        let open =
            async || day.by(Role::PanelChair).tasks("code=confirm_decision&status=open").await;
        assert_eq!(seen().await["quorum"], "not_quorate");
        let actions = open().await;
        assert_eq!(actions.len(), 1, "a postponement needs no quorum: {actions:?}");
        assert_eq!(actions[0]["decisionId"], made["id"]);
        assert!(
            actions[0]["clauses"].as_array().expect("clauses").contains(&json!("BRA-QUORUM-01")),
            "{actions:?}"
        );
        let history =
            format!("/cases/{}/history?limit=200", made["caseId"].as_str().expect("a case"));
        let history = day.get(Role::HeadOfService, &history).ok().await;
        let why = |kind: &str| {
            let changes = history["items"].as_array().expect("changes");
            changes.iter().find(|one| one["subjectKind"] == kind).expect("a change")["why"].clone()
        };
        assert_eq!((why("decision"), why("attendance")), (json!(reason), json!(reason)));

        attend(
            &day,
            &sitting,
            &json!({ "chair": "head_of_service", "present": three, "reason": "They were there." }),
        )
        .await;
        assert_eq!((seen().await["quorum"].clone(), open().await.len()), (json!("quorate"), 0));
    }

    async fn an_adjourned_case_keeps_what_was_heard(database: &TestDatabase) {
        let (day, _, items) = on_the_day(database, &["CH-1"]).await;
        let path = format!("/bookings/{}", items[0]);
        let body = json!({ "reason": "The carers' report has to be read first.", "heard": "The plan was presented." });
        let view = day
            .change(Role::PanelAdministrator, &path, &format!("{path}/adjournment"), &body)
            .await
            .expect(200)
            .json();
        assert_eq!(view["booking"]["status"], "deferred");
        let adjourned = &view["adjournments"][0];
        assert_eq!(
            (&adjourned["adjournedOn"], &adjourned["heard"]),
            (&json!("2026-03-24"), &body["heard"])
        );
        let next = json!({ "heldOn": "2026-03-31", "startTime": "13:00" });
        let next =
            id(&day.post(Role::PanelAdministrator, "/sittings", &next).created().await["made"][0]);
        let to = json!({ "sittingId": next, "reason": "To go on with it." });
        let view = day
            .change(Role::PanelAdministrator, &path, &format!("{path}/relocation"), &to)
            .await
            .expect(200)
            .json();
        assert_eq!(
            (&view["booking"]["status"], &view["adjournments"][0]["heard"]),
            (&json!("listed"), &body["heard"])
        );
        // A sitting that has not begun cannot adjourn anything.
        day.change(Role::PanelAdministrator, &path, &format!("{path}/adjournment"), &body)
            .await
            .problem(409, "conflict");
    }

    async fn siblings_are_one_item_with_a_decision_each(database: &TestDatabase) {
        let before = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sitting = json!({ "heldOn": "2026-03-25", "startTime": "13:00", "endTime": "13:30", "slotMinutes": 30 });
        let sitting = id(&before
            .post(Role::PanelAdministrator, "/sittings", &sitting)
            .created()
            .await["made"][0]);
        let first = book(&before, &booking(&case(&before, "CH-1").await, &sitting, MATCH)).await;
        let mut body = booking(&case(&before, "CH-2").await, &sitting, MATCH);
        before.post(Role::PanelAdministrator, "/bookings", &body).await.problem(409, "conflict");
        body["withBookingId"] = first["id"].clone();
        let second = book(&before, &body).await;
        assert_eq!(second["slotStartTime"], first["slotStartTime"]);
        assert!(second["itemId"].is_string(), "{second}");
        let first =
            before.get(Role::PanelAdministrator, &format!("/bookings/{}", id(&first))).ok().await;
        assert_eq!(first["booking"]["itemId"], second["itemId"]);
        for item in [id(&first["booking"]), id(&second)] {
            submit(&before, &item, &MATCH_PAPERS).await;
        }
        drop(before);

        let day = Day::at(database, "derby", "2026-03-25T15:00:00Z").await;
        let item = id(&first["booking"]);
        let made = decide(&day, Role::PanelChair, &item, json!({ "forSiblings": true })).await;
        let made = made.expect(201).json();
        let all = day.get(Role::PanelChair, &format!("/decisions?sittingId={sitting}")).ok().await;
        let all = all["items"].as_array().expect("decisions").clone();
        assert_eq!(all.len(), 2, "{all:?}");
        let references: Vec<&Value> = all.iter().map(|one| &one["child"]["reference"]).collect();
        assert!(
            references.contains(&&json!("CH-1")) && references.contains(&&json!("CH-2")),
            "{references:?}"
        );
        // Each decision is corrected alone.
        let path = format!("/decisions/{}", id(&made));
        let body = json!({ "reason": "Only one of them.", "decision": {
            "outcome": "rejected", "rationale": "The carers withdrew.", "forSiblings": true } });
        let wrong = day.change(Role::PanelChair, &path, &format!("{path}/correction"), &body).await;
        assert_eq!(
            wrong.faults(),
            [("/decision/forSiblings".to_owned(), "not_allowed".to_owned())]
        );
    }

    async fn a_decision_for_siblings_passes_over_a_restricted_one(database: &TestDatabase) {
        let before = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sitting = before
            .post(Role::PanelAdministrator, "/sittings", json!({ "heldOn": "2026-03-25" }))
            .await;
        let sitting = id(&sitting.expect(201).json()["made"][0]);
        let open =
            id(&book(&before, &booking(&case(&before, "CH-1").await, &sitting, MATCH)).await);
        let child = case(&before, "CH-2").await;
        let mut body = booking(&child, &sitting, MATCH);
        body["withBookingId"] = json!(open);
        let hidden = id(&book(&before, &body).await);
        for item in [&open, &hidden] {
            submit(&before, item, &MATCH_PAPERS).await;
        }
        let path = format!("/cases/{child}/restriction");
        let body = json!({ "restricted": true, "reason": "A colleague's niece." });
        before.put(Role::HeadOfService, &path, body).if_match("*").await.expect(200);
        drop(before);

        let day = Day::at(database, "derby", "2026-03-25T15:00:00Z").await;
        decide(&day, Role::PanelChair, &open, json!({ "forSiblings": true })).await.expect(201);
        let sibling = day.get(Role::SocialWorker, &format!("/bookings/{hidden}")).ok().await;
        assert_eq!(sibling["booking"]["status"], "listed");
    }

    async fn the_administrator_records_what_the_panel_decided(database: &TestDatabase) {
        let (day, sitting, items) = on_the_day(database, &["CH-1"]).await;
        let there = ["head_of_service", "through_care_service_manager", "iro_manager"].map(member);
        attend(&day, &sitting, &json!({ "chair": "head_of_service", "present": there })).await;
        let me = json!({ "reference": "test-panel_administrator", "name": "Ellis Marlow", "kind": "staff" });
        day.post(Role::PanelAdministrator, "/people", &me).await.expect(201);

        let wrong = decide(&day, Role::PanelAdministrator, &items[0], json!({})).await;
        assert_eq!(wrong.faults(), [("/onBehalfOf".to_owned(), "required".to_owned())]);
        let early = json!({ "onBehalfOf": "Rowan Ashdown", "reviewOn": "2026-03-23" });
        let wrong = decide(&day, Role::PanelAdministrator, &items[0], early).await;
        assert_eq!(wrong.faults(), [("/reviewOn".to_owned(), "out_of_order".to_owned())]);
        let more = json!({ "onBehalfOf": "Rowan Ashdown", "reviewOn": "2026-09-24" });
        let made = decide(&day, Role::PanelAdministrator, &items[0], more).await.expect(201).json();
        assert_eq!(made["onBehalfOf"], "Rowan Ashdown");
        assert_eq!(
            made["recordedBy"],
            json!({ "id": "test-panel_administrator", "role": "panel_administrator", "name": "Ellis Marlow" })
        );
        let review =
            follow_ups(&made, "action").into_iter().find(|one| one["code"] == "review_decision");
        assert_eq!(review.expect("an action")["dueOn"], "2026-09-24");
        assert_eq!(made["operations"], json!([]), "an administrator cannot withdraw it: {made}");
    }

    async fn a_postponed_case_is_heard_again_with_its_papers(database: &TestDatabase) {
        let before = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sittings = before.make_sittings("2026-03-01", "2026-04-30").await;
        let child = case(&before, "CH-1").await;
        let item = id(&book(&before, &booking(&child, &sittings[0].1, MATCH)).await);
        submit(&before, &item, &MATCH_PAPERS).await;
        drop(before);
        let day = Day::at(database, "derby", "2026-03-25T15:00:00Z").await;
        let mut body = booking(&child, &sittings[1].1, MATCH);
        body["continuesId"] = json!(item);
        let early = day.post(Role::PanelAdministrator, "/bookings", &body).await;
        assert_eq!(
            early.faults(),
            [("/continuesId".to_owned(), "not_postponed".to_owned())],
            "{}",
            early.text
        );
        let first = decide(&day, Role::PanelChair, &item, json!({ "outcome": "deferred" }))
            .await
            .expect(201)
            .json();
        let view = day.post(Role::PanelAdministrator, "/bookings", &body).created().await;
        assert_eq!(
            (&view["papersComplete"], &view["booking"]["continuesId"]),
            (&json!(true), &json!(item)),
            "{view}"
        );
        assert_eq!(view["papers"].as_array().map(Vec::len), Some(4));
        let next = id(&view["booking"]);
        drop(day);
        let later = Day::at(database, "derby", "2026-04-29T15:00:00Z").await;
        let made = decide(&later, Role::PanelChair, &next, json!({})).await.expect(201).json();
        assert_eq!(made["previousDecisionId"], first["id"]);
    }

    async fn a_paper_on_the_wrong_child_moves_to_the_right_one(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sittings = day.make_sittings("2026-03-01", "2026-03-31").await;
        let mut items = Vec::new();
        for reference in ["CH-1", "CH-2"] {
            items.push(id(&book(
                &day,
                &booking(&case(&day, reference).await, &sittings[0].1, MATCH),
            )
            .await));
        }
        submit(&day, &items[0], &["child_chronology"]).await;
        let read = async |item: &str| {
            day.get(Role::PanelAdministrator, &format!("/bookings/{item}")).ok().await
        };
        let paper = read(&items[0]).await["papers"][0].clone();
        let body = json!({ "reason": "It is about another child.", "rightBookingId": items[1] });
        let withdraw = async |body: &Value| {
            let path = format!("/papers/{}/withdrawal", id(&paper));
            let request = day.post(Role::PanelAdministrator, &path, body);
            request.if_match(paper["etag"].as_str().expect("a version")).await
        };
        let view = withdraw(&body).await.expect(200).json();
        assert_eq!(view["papers"], json!([]), "{view}");
        let other = read(&items[1]).await;
        assert_eq!(
            (&other["papers"][0]["document"], &other["papers"][0]["receivedAt"]),
            (&paper["document"], &paper["receivedAt"])
        );
        assert_ne!(withdraw(&body).await.status, 200, "it is withdrawn once");
    }
);
