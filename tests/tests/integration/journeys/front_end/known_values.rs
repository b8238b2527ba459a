//! A form does not ask for what the server knows, and does not answer for the user.

use permanence_api::auth::Role::{IntegrationClient, PanelAdministrator, PanelChair, SocialWorker};
use reqwest::Method;
use serde_json::{Value, json};

use super::council_codes;
use super::desk::{Desk, items};
use super::whole_panel::{form, unchanged};
use crate::databases::TestDatabase;
use crate::support::{Answered, Callers as _, id, text};

/// The fields at the top of a form that have only one value, with that value. No other field is read-only.
fn fixed(schema: &Value) -> Value {
    let mut found = json!({});
    for (name, field) in schema["properties"].as_object().expect("fields") {
        let choices = items(&field["oneOf"]).map(|it| &it["const"]);
        let choices: Vec<&Value> =
            choices.chain(items(&field["enum"])).chain(field.get("const")).collect();
        let is_required = items(&schema["required"]).any(|it| it == name);
        let is_fixed = is_required && choices.len() == 1 && !choices[0].is_boolean();
        assert_eq!(field["readOnly"] == true, is_fixed, "{name} in {schema}");
        if is_fixed {
            assert_eq!(field["default"], *choices[0], "{name} in {schema}");
            found[name] = choices[0].clone();
        }
    }
    found
}

async fn attend(desk: &Desk, sitting: &str, list: &Value) -> Answered {
    let path = format!("/sittings/{sitting}/attendance");
    desk.day
        .by(PanelAdministrator)
        .request(Method::PUT, &path)
        .if_match("*")
        .json(list)
        .send()
        .await
}

fn offered_members(schema: &Value) -> Vec<Value> {
    let choices = items(&schema["properties"]["membersPresent"]["items"]["oneOf"]);
    choices.map(|it| it["const"].clone()).collect()
}

#[tokio::test]
async fn a_field_with_one_value_is_filled_in() {
    let mut papers = 0;
    for council in council_codes() {
        let database = TestDatabase::sqlite();
        let desk = Desk::before(&database, council).await;
        let (panel, request_type) = desk.types_of_request().await.remove(0);
        let sitting = desk.sitting(&panel, 0).await;
        let path = format!("/sittings/{sitting}");
        for (role, must_say_who) in [(SocialWorker, false), (IntegrationClient, true)] {
            let schema = form(&desk.get(role, &path).await, "createBooking").expect("a form");
            assert_eq!(fixed(&schema)["sittingId"], sitting);
            assert_eq!(items(&schema["required"]).any(|it| it == "requestedBy"), must_say_who);
        }
        let booking = desk.book(&sitting, &request_type).await;
        for entry in items(&desk.get(SocialWorker, &booking).await["checklist"]) {
            if !text(&entry["document"]).contains('|') {
                assert_eq!(fixed(&entry["schema"]), json!({ "document": entry["document"] }));
                let paper = unchanged(&entry["schema"]);
                desk.post(SocialWorker, &format!("{booking}/papers"), &paper).await;
                papers += 1;
            }
        }

        let desk = desk.after(&database).await;
        desk.attend(&panel, &sitting).await;
        let question = json!({ "facts": { "requestType": request_type } });
        let answer = desk.post(PanelChair, "/evaluations/decision", &question).await;
        let view = desk.get(PanelAdministrator, &booking).await;
        for outcome in items(&view["outcomes"]).chain(items(&answer["outcomes"])) {
            assert_eq!(fixed(&outcome["schema"])["outcome"], outcome["code"]);
        }
        let mut others: Vec<Value> = items(&view["forms"]).cloned().collect();
        others.extend(desk.all("/tracker-sections").await);
        for listed in desk.all("/forms").await {
            others.push(desk.get(SocialWorker, &format!("/forms/{}", text(&listed["code"]))).await);
        }
        for other in others {
            fixed(&other["schema"]);
        }
    }
    assert!(papers >= 5, "{papers} papers");
}

#[tokio::test]
async fn the_attendance_form_offers_the_members_and_records_only_those_who_are_ticked() {
    let database = TestDatabase::sqlite();
    let desk = Desk::before(&database, "derby").await;
    let (panel, _) = desk.types_of_request().await.remove(0);
    let posts = &panel["posts"];
    let mut members: Vec<Value> = Vec::new();
    for appointment in [
        json!({ "name": "Rowan Invented", "role": posts[0], "personRef": "p-1" }),
        json!({ "name": "Kit Invented", "role": posts[1], "personRef": "p-2" }),
        json!({ "name": "Jo Invented", "role": posts[2], "personRef": "p-3", "substituteFor": posts[2] }),
        json!({ "name": "Wren Invented", "role": posts[3], "toOn": "2026-03-31" }),
    ] {
        members.push(json!(id(&desk.post(PanelAdministrator, "/members", &appointment).await)));
    }
    let sitting = desk.sitting(&panel, 0).await;
    let desk = desk.after(&database).await;
    let form_of = |view: &Value| form(view, "recordAttendance").expect("a form");
    let present = |view: &Value| -> Vec<Value> {
        items(&view["attendance"])
            .map(|it| json!([it["personRef"], it["capacity"], it["mode"]]))
            .collect()
    };

    let first = form_of(&desk.get(PanelAdministrator, &format!("/sittings/{sitting}")).await);
    assert_eq!(offered_members(&first), members[..3], "the fourth has left");
    let mut list = unchanged(&first);
    let nobody = attend(&desk, &sitting, &list).await.expect(200).json();
    assert_eq!(nobody["attendance"], json!([]));

    list["membersPresent"] = json!([members[0]]);
    let one = attend(&desk, &sitting, &list).await.expect(200).json();
    assert_eq!(present(&one), [json!(["p-1", "member", null])]);

    // A correction begins with the list, and offers the other members.
    let second = form_of(&one);
    assert_eq!(offered_members(&second), members[1..3]);
    let mut list = unchanged(&second);
    list["present"][0]["mode"] = json!("remote");
    list["membersPresent"] = json!([members[0], members[2], members[2]]);
    let two = attend(&desk, &sitting, &list).await.expect(200).json();
    assert_eq!(
        present(&two),
        [json!(["p-1", "member", "remote"]), json!(["p-3", "substitute", null])]
    );

    for (wrong, code) in [(&members[3], "not_in_office"), (&json!(sitting), "not_found")] {
        list["membersPresent"] = json!([members[1], wrong]);
        let refused = attend(&desk, &sitting, &list).await.expect(422);
        assert_eq!(refused.faults(), [("/membersPresent/1".to_owned(), code.to_owned())]);
    }
}
