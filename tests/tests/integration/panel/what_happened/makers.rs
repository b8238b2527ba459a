//! A recommendation and the decision on it each have their own day and maker, in the same words everywhere.

use serde_json::{Value, json};

use super::{
    Booked, MATCH, Office, correct, each, mend_word, note, omits, outcome_with, page, says,
};
use crate::support::text;

const RECOMMENDED: &str = "Recommended on 25 March 2026 by the panel";

/// Checks where a request stands in each list of bookings.
async fn stands(office: &Office, booked: &Booked, standing: &str) {
    let records = [
        office.read(&booked.path).await["booking"].take(),
        office.read("/bookings").await["items"][0].take(),
        office.read(&format!("/cases/{}/overview", booked.case)).await["bookings"][0].take(),
        office.agenda().await[0].take(),
        office.timeline(&booked.case, "booking").await.remove(0),
    ];
    assert_eq!(each(&records, "standing"), Value::from(vec![standing; 5]));
}

/// Checks the summary of a decision in each place that has it.
async fn is_summarised(office: &Office, made: &Value, summary: &str) {
    let (case, kind) = (text(&made["caseId"]), text(&made["kind"]));
    let listed = office.clerk().all(&format!("/decisions?caseId={case}&kind={kind}")).await;
    let history = office.timeline(&case, "decision").await;
    let records = [
        office.decision(made).await,
        listed.into_iter().find(|it| it["id"] == made["id"]).expect("it is listed"),
        history.into_iter().find(|it| it["subjectId"] == made["id"]).expect("it is in the history"),
    ];
    assert_eq!(each(&records, "summary"), Value::from(vec![summary; 3]));
}

/// The panel recommends on 25 March, and the head of service decides against it two days later.
async fn overruled(office: &Office, wren: &Booked, outcomes: [&str; 2], words: [&str; 2]) {
    stands(office, wren, "awaiting_panel").await;
    office.sit().await;
    let advice = office.recommend(wren, outcomes[0], json!({})).created().await;
    stands(office, wren, "awaiting_decision").await;
    assert_eq!(office.decision(&advice).await["standing"], "awaiting_decision");
    let minutes = office.approve_minutes().await;
    assert_eq!(office.read(&minutes).await["entries"][0]["laterDecision"], Value::Null);
    let hearing = office.head().get(&format!("{}/hearing", wren.path)).ok().await;
    says(&hearing["decidedByOthers"].to_string(), &format!("\"{}\"", outcomes[1]));

    office.on("03-27");
    let refusal = outcome_with(outcomes[1], json!({}));
    let made = office.head().post(&format!("{}/decision", wren.path), refusal).created().await;
    let [label, post] = words;
    let sentence = format!("Decided on 27 March 2026 by Harper Example, {post}");
    let summary = format!("Decision: {label}. {sentence}.");
    stands(office, wren, "decided").await;
    is_summarised(office, &made, &summary).await;
    let read = office.decision(&made).await;
    assert_eq!(
        ["decidedOn", "decidedByName", "outcomeLabel", "standing"].map(|it| text(&read[it])),
        ["2026-03-27", "Harper Example", label, "decided"]
    );
    says(&note(&read), &sentence);
    let advice = office.decision(&advice).await;
    assert_eq!([&advice["decidedOn"], &advice["standing"]], ["2026-03-25", "decided"]);
    says(&text(&advice["summary"]), RECOMMENDED);
    says(&note(&advice), RECOMMENDED);

    assert_eq!(office.read(&minutes).await["entries"][0]["laterDecision"], summary);
    let extract = page(&office.clerk(), &format!("{minutes}/page?caseId={}", wren.case)).await;
    says(&extract, RECOMMENDED);
    says(&extract, &sentence);
}

#[tokio::test]
async fn the_refusal_of_dudleys_head_of_service_is_not_the_panels() {
    let office = Office::open("dudley").await;
    let wren = office.booked("Wren", MATCH, json!({})).await;
    let plan = json!({ "option": "permanent_fostering" });
    let plan = json!({ "kind": "permanence_plan", "startedOn": "2023-07-01", "details": plan });
    office.record(&wren.case, plan).await;
    office.record(&wren.case, json!({ "kind": "review", "startedOn": "2026-02-02" })).await;
    overruled(&office, &wren, ["ratified", "refused"], ["Refused", "Head of service"]).await;

    let overview = format!("/cases/{}/overview", wren.case);
    for path in [overview.as_str(), "/overdue-children?list=tracker"] {
        let steps = office.head().get(path).await.expect(200).text;
        says(&steps, "Decided on 27 March 2026 by Harper Example, Head of service");
        omits(&steps, "The panel did not agree");
    }
}

#[tokio::test]
async fn east_ridings_request_waits_until_the_head_has_decided() {
    let office = Office::open("east-riding").await;
    let wren = office.booked("Wren", "special_guardianship_application", json!({})).await;
    let words = ["Not supported", "Head of children's social care"];
    overruled(&office, &wren, ["recommend_support", "not_supported"], words).await;
}

#[tokio::test]
async fn a_recommendation_that_is_sent_as_a_decision_waits_for_the_head_too() {
    let office = Office::open("east-riding").await;
    let wren = office.booked("Wren", "special_guardianship_application", json!({})).await;
    office.sit().await;
    let advice = office.decide(&wren, "recommend_support", json!({})).await;

    stands(&office, &wren, "awaiting_decision").await;
    says(&text(&office.decision(&advice).await["summary"]), RECOMMENDED);
}

#[tokio::test]
async fn the_administrator_records_and_corrects_the_heads_refusal_as_the_heads() {
    let office = Office::open("dudley").await;
    let wren = office.booked("Wren", MATCH, json!({})).await;
    office.sit().await;
    office.recommend(&wren, "ratified", json!({})).created().await;

    office.on("03-27");
    let mut refusal = outcome_with("refused", json!({ "onBehalfOf": "Harper Example" }));
    let made = office.clerk().post(&format!("{}/decision", wren.path), &refusal).created().await;
    let summary = "Decision: Refused. Decided on 27 March 2026 by Harper Example, Head of service.";
    assert_eq!([&made["decidedBy"], &made["summary"]], ["head_of_service", summary]);

    office.on("03-30");
    mend_word(&mut refusal);
    let corrected = correct(&office.clerk(), &made, refusal).await;
    is_summarised(&office, &corrected, summary).await;
    let minutes = office.approve_minutes().await;
    let item = office.read(&minutes).await["entries"][0].take();
    assert_eq!(item["decision"]["summary"], summary);
    assert_eq!(item["laterDecision"], Value::Null);
    says(&text(&item["recommendation"]["summary"]), RECOMMENDED);
}

#[tokio::test]
async fn the_hearing_says_why_a_match_that_the_panel_opposes_cannot_be_ratified() {
    let office = Office::open("dudley").await;
    let wren = office.booked("Wren", MATCH, json!({})).await;
    office.sit().await;
    office.recommend(&wren, "refused", json!({})).created().await;

    let hearing = office.head().get(&format!("{}/hearing", wren.path)).ok().await;
    let obstacles = hearing["obstacles"].as_array().expect("obstacles");
    assert_eq!(each(obstacles, "outcome"), json!(["ratified"]), "{hearing}");
    says(&text(&obstacles[0]["message"]), "only if the panel has recommended it");
}

#[tokio::test]
async fn the_panels_own_decision_has_one_sentence_in_the_minutes_the_note_and_the_letter() {
    let office = Office::open("anytown").await;
    let wren = office.booked("Wren", MATCH, json!({})).await;
    office.on("03-27");
    let made = office.decide(&wren, "not_agreed", json!({})).await;
    let minutes = office.approve_minutes().await;

    let sentence = "Decided on 25 March 2026 by the panel";
    stands(&office, &wren, "decided").await;
    is_summarised(&office, &made, &format!("Decision: Not agreed. {sentence}.")).await;
    says(&note(&office.decision(&made).await), sentence);
    says(&page(&office.clerk(), &format!("{minutes}/page")).await, sentence);
    says(&office.letter(&office.task(&wren.case, "letter_to_carers").await).await, sentence);
}
