//! Somerset's tracking questions are part of the item and of the child's minute.

use serde_json::{Value, json};

use super::{MATCH, NONE, PANEL, TRACKING, listed, path_of, timescale};
use crate::on_both_databases;
use crate::panel::what_happened::{Booked, Office, omits, page, says};
use crate::support::{id, text};

const FORM: &str = "permanence_tracking";
const CHILDREN: [&str; 8] = ["Alder", "Birch", "Cedar", "Fern", "Hazel", "Lark", "Teal", "Wren"];

async fn form(office: &Office, child: &Booked) -> Value {
    office.read(&format!("{}/hearing", child.path)).await["itemForms"][0].clone()
}

fn answers(comment: &str) -> Value {
    json!({ "panelDate": "2026-03-25", "siblingAssessmentNeeded": { "answer": "yes", "comment": comment } })
}

async fn fill_in(office: &Office, child: &Booked, comment: &str) {
    let body = json!({ "form": FORM, "bookingId": child.id, "content": answers(comment) });
    office.clerk().post(&format!("/cases/{}/form-submissions", child.case), body).created().await;
}

async fn to_fill_in(office: &Office) -> Vec<Value> {
    office.clerk().all("/tasks?code=fill_in_item_form").await
}

on_both_databases!(
    async fn a_meeting_tracks_eight_children(database: &TestDatabase) {
        let office = Office::with(database, "somerset", PANEL).await;
        let mut children = Vec::new();
        for name in CHILDREN {
            children.push((name, office.booked(name, TRACKING, json!({})).await));
        }
        office.sit().await;
        for (name, child) in &children {
            let empty = form(&office, child).await;
            assert_eq!((&empty["form"], &empty["submission"]), (&json!(FORM), &Value::Null));
            assert_eq!(empty["schema"]["properties"]["panelDate"]["default"], "2026-03-25");
            if *name != "Wren" {
                fill_in(&office, child, &format!("{name} has a brother.")).await;
                assert!(form(&office, child).await["submission"]["id"].is_string());
            }
            office.decide(child, "ratified", timescale()).await;
        }

        let tasks = to_fill_in(&office).await;
        assert_eq!(listed(&tasks), ["Wren fill_in_item_form"]);
        assert_eq!(tasks[0]["nextOperation"], "submitForm");
        assert_eq!(tasks[0]["followUp"]["details"]["formCode"], FORM);
        let minutes = office.begin_minutes().await;
        office.on("03-27");
        fill_in(&office, &children[7].1, "Wren has a brother.").await;
        assert_eq!(listed(&to_fill_in(&office).await), NONE);

        let approved = office.approve(&minutes).await;
        for (place, (name, child)) in children.iter().enumerate() {
            let answers = &approved["entries"][place]["forms"][0]["answers"];
            let unanswered = json!({ "question": "Has a permanence planning meeting taken place?", "answer": "Not answered" });
            assert_eq!(answers[0], unanswered);
            assert_eq!(answers[5]["question"], "Is a sibling assessment needed?");
            assert_eq!(answers[5]["answer"], format!("Yes\nComment: {name} has a brother."));
            let path = path_of(&office.to_file(child, "minutes").await);
            let minute = page(&office.clerk(), &path).await;
            says(&minute, &format!("{name} has a brother."));
            assert_eq!(minute.matches("has a brother").count(), 1, "{minute}");
        }
        office.verify().await;
    }
);

#[tokio::test]
async fn a_form_that_changes_after_the_approval_asks_for_a_correction_of_that_childs_minute() {
    let office = Office::open("somerset").await;
    let wren = office.booked("Wren", TRACKING, json!({})).await;
    let ash = office.booked("Ash", TRACKING, json!({})).await;
    office.sit().await;
    for child in [&wren, &ash] {
        fill_in(&office, child, "There is a brother.").await;
        office.decide(child, "ratified", timescale()).await;
    }
    let minutes = office.approve_minutes().await;
    office.file_all().await;

    office.on("03-27");
    let path = format!("/form-submissions/{}", id(&form(&office, &wren).await["submission"]));
    office.clerk().patch(&path, json!({ "content": answers("There is a sister.") })).ok().await;
    assert!(office.is_out_of_date(&minutes).await);
    omits(&office.read(&minutes).await.to_string(), "sister");

    let corrected = office.begin_minutes().await;
    office.approve(&corrected).await;
    assert!(!office.is_out_of_date(&corrected).await);
    assert_eq!(listed(&office.unfiled().await), ["Wren add_minutes_to_child_file"]);
    let path = path_of(&office.to_file(&wren, "minutes").await);
    says(&page(&office.clerk(), &path).await, "There is a sister.");
}

#[tokio::test]
async fn a_form_belongs_to_one_hearing_of_its_own_type_of_request() {
    let mut office = Office::open("somerset").await;
    let wren = office.booked("Wren", TRACKING, json!({})).await;
    let ash = office.booked("Ash", MATCH, json!({})).await;
    office.sit().await;
    assert_eq!(form(&office, &ash).await, Value::Null);
    // From the child's page, without the booking.
    let body = json!({ "form": FORM, "content": answers("There is a brother.") });
    office.clerk().post(&format!("/cases/{}/form-submissions", wren.case), body).created().await;
    says(&form(&office, &wren).await["submission"].to_string(), "There is a brother.");
    office.decide(&wren, "ratified", timescale()).await;
    assert_eq!(listed(&to_fill_in(&office).await), NONE);

    office.sitting = office.call_sitting("06-25").await;
    let again = office.book(&wren.case, TRACKING, json!({})).await;
    office.on("06-25");
    assert_eq!(form(&office, &again).await["submission"], Value::Null);
    office.decide(&again, "ratified", timescale()).await;
    let tasks = to_fill_in(&office).await;
    assert_eq!(listed(&tasks), ["Wren fill_in_item_form"]);
    assert_eq!(text(&tasks[0]["followUp"]["bookingId"]), again.id);
}
