//! A recommendation is as complete as a decision.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Booked, MATCH, NEXT, Office, ROBIN, each, mend_word, omits, outcome_with, page, says};
use crate::databases::TestDatabase;
use crate::journeys::panel::refused;
use crate::on_both_databases;
use crate::support::id;

const REVIEW: &str = "connected_person_placement_review";

const TERMS: &str = "Two children of up to twelve years.";

/// Anytown's fostering panel, which only recommends.
pub(super) async fn fostering(database: &TestDatabase) -> Office {
    let office = Office::with(database, "anytown", "fostering_panel").await;
    let term = json!({
        "panel": "fostering_panel", "role": "social_worker", "name": "Sam Sample", "personRef": "sam",
        "fromOn": "2020-01-01", "qualifiedOn": "2015-01-01",
    });
    office.clerk().post("/members", term).created().await;
    office
}

/// Goes to the day of the sitting, with the quorum of the regulations.
pub(super) async fn sit(office: &Office) {
    office.sit().await;
    let member = |role: &str, user: Option<&str>| json!({ "role": role, "capacity": "member", "personRef": user });
    let mut present = vec![member("chair", Some("chair")), member("social_worker", Some("sam"))];
    present.extend(vec![member("independent_member", None); 3]);
    office.clerk().attend(&office.sitting, &json!({ "present": present })).await;
}

async fn submit_assessment(office: &Office, booked: &Booked) {
    let paper = json!({ "document": "form_f_assessment" });
    office.worker().post(&format!("{}/papers", booked.path), paper).created().await;
}

fn in_full() -> Value {
    let action = json!({ "description": "Fit a stair gate.", "responsibleRole": "social_worker", "dueOn": "2026-04-10" });
    json!({
        "facts": { "termsOfApproval": TERMS }, "actions": [action], "timescale": "Before the summer.",
        "consensus": "reached", "reviewOn": "2026-09-01", "carers": NEXT,
    })
}

#[tokio::test]
async fn a_recommendation_needs_the_papers_and_takes_all_that_a_decision_takes() {
    let office = fostering(&TestDatabase::sqlite()).await;
    let wren = office.booked("Wren", REVIEW, json!({})).await;
    sit(&office).await;
    let early = office.recommend(&wren, "approved", in_full()).await;
    refused(&early, "documents_required", "ANY-REPORT-01");

    submit_assessment(&office, &wren).await;
    let view = office.chair().get(&wren.path).ok().await;
    let forms = view["forms"].as_array().expect("forms");
    let form = forms.iter().find(|it| it["operation"] == "recordRecommendation").expect("a form");
    for field in ["actions", "timescale", "consensus", "reviewOn", "carers"] {
        assert!(form["schema"]["properties"][field].is_object(), "{field}: {form}");
    }
    let advice = office.recommend(&wren, "approved", in_full()).created().await;
    for field in ["facts", "timescale", "consensus", "reviewOn", "carers"] {
        assert_eq!(advice[field], in_full()[field], "{field}");
    }
    let action = office.task(&wren.case, "other_action").await;
    assert_eq!([&action["status"], &action["dueOn"]], ["open", "2026-04-10"]);
    for code in ["letter_to_carers", "letter_to_parents", "give_decision_orally"] {
        assert!(office.tasks(&wren.case, code).await.is_empty(), "{code} follows the decision");
    }
    let printed = page(&office.clerk(), &format!("{}/page", office.approve_minutes().await)).await;
    for words in [TERMS, "Fit a stair gate.", "Before the summer.", "Carers: Kit Fenwick and Sam"] {
        says(&printed, words);
    }
}

#[tokio::test]
async fn the_decision_keeps_the_carers_and_asks_for_no_approved_minutes_again() {
    let office = fostering(&TestDatabase::sqlite()).await;
    let wren = office.booked("Wren", REVIEW, json!({})).await;
    submit_assessment(&office, &wren).await;
    sit(&office).await;
    office.recommend(&wren, "approved", in_full()).created().await;
    let minutes = office.approve_minutes().await;
    let sent = json!({ "sentTo": ["fostering_agency_decision_maker"] });
    office.clerk().post(&format!("{minutes}/distribution"), sent).ok().await;

    office.on("03-30");
    let approval = outcome_with("approved", json!({}));
    let made = office.head().post(&format!("{}/decision", wren.path), approval).created().await;
    assert_eq!(made["carers"], json!(NEXT));
    let letter = office.letter(&office.task(&wren.case, "letter_to_carers").await).await;
    says(&letter, "Dear Kit Fenwick and Sam Fenwick");
    says(&letter, "Decided on 30 March 2026 by Harper Example");

    office.on("04-08");
    office.app.run_jobs().await.expect("the jobs run");
    let open = office.clerk().tasks("status=open").await;
    omits(&each(&open, "code").to_string(), "minutes");
    assert_eq!(office.task(&wren.case, "other_action").await["status"], "open");
    office.verify().await;
}

#[tokio::test]
async fn a_corrected_recommendation_keeps_its_tasks_and_the_decision_makers_deadline() {
    let office = fostering(&TestDatabase::sqlite()).await;
    let wren = office.booked("Wren", REVIEW, json!({})).await;
    submit_assessment(&office, &wren).await;
    sit(&office).await;
    let first = office.recommend(&wren, "approved", in_full()).created().await;
    let action = office.task(&wren.case, "other_action").await;
    office.act(&action, "completion", json!({ "note": "It is fitted." })).ok().await;
    let minutes = office.approve_minutes().await;
    let sent = json!({ "sentTo": ["fostering_agency_decision_maker"] });
    office.clerk().post(&format!("{minutes}/distribution"), sent).ok().await;

    office.on("03-27");
    let before = office.work(&wren.case).await;
    let second = office.correct(&wren, mend_word).await;
    for field in ["kind", "decidedOn", "facts", "timescale", "reviewOn", "carers", "summary"] {
        assert_eq!(second[field], first[field], "{field}");
    }
    let mut work = office.work(&wren.case).await;
    work.remove(&id(&office.task(&wren.case, "correct_minutes").await));
    assert_eq!(work, before);
    assert_eq!(office.read(&wren.path).await["booking"]["standing"], "awaiting_decision");
    office.verify().await;
}

on_both_databases!(
    async fn a_recommendation_for_siblings_is_recorded_for_all_or_none(database: &TestDatabase) {
        let office = fostering(database).await;
        let wren = office.booked("Wren", REVIEW, json!({ "about": "present_carers" })).await;
        let apart = json!({ "withBookingId": wren.id, "sameCarers": false, "carers": NEXT });
        let ash = office.booked("Ash", REVIEW, apart).await;
        submit_assessment(&office, &wren).await;
        sit(&office).await;
        let mut both = in_full();
        (both["forSiblings"], both["carers"]) = (json!(true), Value::Null);

        office.recommend(&wren, "approved", both.clone()).await.expect(422);
        assert!(office.clerk().all("/decisions?kind=recommendation").await.is_empty());
        assert!(office.tasks(&wren.case, "other_action").await.is_empty());

        submit_assessment(&office, &ash).await;
        office.recommend(&wren, "approved", both).created().await;
        for (child, carers) in [(wren, json!([ROBIN])), (ash, json!(NEXT))] {
            let path = format!("/decisions?kind=recommendation&caseId={}", child.case);
            assert_eq!(each(&office.clerk().all(&path).await, "carers"), json!([carers]));
            assert_eq!(office.read(&child.path).await["booking"]["standing"], "awaiting_decision");
            assert_eq!(office.task(&child.case, "other_action").await["status"], "open");
        }
        office.verify().await;
    }

    async fn one_request_adjourns_the_siblings_who_are_still_to_be_heard(database: &TestDatabase) {
        let office = Office::with(database, "anytown", "permanence_panel").await;
        let (wren, ash) = office.siblings(MATCH).await;
        let together = json!({ "withBookingId": wren.id });
        let lark = office.booked("Lark", MATCH, together).await;
        office.booked("Linnet", MATCH, json!({})).await;
        office.sit().await;
        office.decide(&lark, "agreed", json!({})).await;
        let statuses = async || {
            let mut all = office.clerk().all("/bookings").await;
            all.sort_by_key(id);
            each(&all, "status")
        };
        let path = format!("{}/adjournment", wren.path);
        let body = json!({ "reason": "The carer was taken ill.", "forSiblings": true });

        let chair = office.app.user("anytown", "chair", Role::PanelChair, &[]);
        chair.post(&path, &body).if_match("\"v99\"").await.expect(412);
        assert_eq!(statuses().await, json!(["listed", "listed", "decided", "listed"]));

        office.chair().post(&path, &body).ok().await;
        assert_eq!(statuses().await, json!(["deferred", "deferred", "decided", "listed"]));
        assert_eq!(office.read(&ash.path).await["adjournments"][0]["reason"], body["reason"]);
        office.verify().await;
    }
);

#[tokio::test]
async fn a_recommendation_is_offered_and_accepted_only_where_someone_else_decides() {
    let hearings = [
        ("east-riding", "special_guardianship_application", "recommend_support", true),
        ("east-riding", "special_guardianship_support", "advice_given", false),
        ("derby", MATCH, "approved", false),
    ];
    for (council, request, outcome, is_taken) in hearings {
        let office = Office::open(council).await;
        let wren = office.booked("Wren", request, json!({})).await;
        office.sit().await;

        let offered = office.chair().get(&wren.path).ok().await["booking"]["operations"].take();
        assert_eq!(offered.to_string().contains("recordRecommendation"), is_taken, "{request}");
        let answer = office.recommend(&wren, outcome, json!({})).await;
        let statuses: &[u16] = if is_taken { &[201] } else { &[409, 422] };
        assert!(statuses.contains(&answer.status), "{request}: {}", answer.text);
        assert_eq!(office.tasks(&wren.case, "obtain_decision").await.len(), usize::from(is_taken));
    }
}
