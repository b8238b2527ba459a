//! A decision outside panel comes to the panel as one, and is not called ratified before that.

use serde_json::{Value, json};

use super::{
    Booked, MATCH, NEXT, Office, correct, mend_word, note, omits, outcome_with, page, says,
};
use crate::support::{id, text};

const MOVE: &str = "placement_move";
const RATIFY: &str = "ratify_urgent_decision";
const WHY: &str = "The carer is in hospital.";
const SENTENCE: &str = "Decided outside panel on 2 March 2026 by Harper Example";

/// Somerset on 2 March, when Wren's move is decided. The papers for the next sitting, on 5 March, were due last month.
async fn emergency() -> (Office, String, Value) {
    let mut office = Office::open("somerset").await;
    office.sitting = office.call_sitting("03-05").await;
    let case = office.child("Wren").await;
    let more =
        json!({ "caseId": case, "requestType": MOVE, "reason": WHY, "timescale": "2026-03-03" });
    let made = office.head().post("/urgent-decisions", outcome_with("ratified", more));
    let made = made.created().await;
    (office, case, made)
}

async fn hear(office: &Office, wren: &Booked, outcome: &str) -> Value {
    office.on("03-05");
    office.decide(wren, outcome, json!({ "timescale": "2026-03-31" })).await
}

#[tokio::test]
async fn the_task_and_the_form_offer_the_next_sitting_although_its_papers_are_due() {
    let (office, case, made) = emergency().await;
    let form = format!("/cases/{case}/booking-form?requestType={MOVE}");
    let task = format!("/tasks/{}", id(&office.task(&case, RATIFY).await));
    let offers = async || {
        let listed = office.read(&format!("/tasks?code={RATIFY}")).await["items"][0].take();
        [listed, office.read(&task).await, office.read(&form).await]
            .map(|mut it| it["offeredSitting"].take())
    };
    for offer in offers().await {
        assert_eq!([&offer["id"], &offer["heldOn"]], [office.sitting.as_str(), "2026-03-05"]);
    }
    assert_eq!(office.read(&form).await["urgentDecision"]["id"], made["id"]);
    let other = office.read(&format!("/cases/{case}/booking-form?requestType={MATCH}")).await;
    assert!(other["urgentDecision"].is_null() && other["offeredSitting"].is_null(), "{other}");

    let cancel = json!({ "status": "cancelled", "reason": "The room is flooded." });
    office.clerk().patch(&format!("/sittings/{}", office.sitting), cancel).ok().await;
    for offer in offers().await {
        assert_eq!(offer["heldOn"], "2026-03-25");
    }
}

#[tokio::test]
async fn the_agenda_the_item_and_the_minutes_say_who_decided_and_why() {
    let (office, case, made) = emergency().await;
    let read = office.decision(&made).await;
    assert_eq!([&read["outcomeLabel"], &read["standing"]], ["Agreed", "awaiting_ratification"]);
    for words in [text(&read["summary"]), note(&read)] {
        says(&words, SENTENCE);
        omits(&words, ": Ratified");
    }
    let wren = office.book(&case, MOVE, json!({})).await;
    office.booked("Ash", MOVE, json!({})).await;
    let is_shown = |record: &Value| {
        let urgent = &record["urgentDecision"];
        for field in ["id", "outcome", "decidedOn", "decidedBy", "decidedByName", "reason"] {
            assert!(!urgent[field].is_null() && urgent[field] == read[field], "{field}: {record}");
        }
        says(&text(&urgent["summary"]), SENTENCE);
    };
    let (view, agenda) = (office.read(&wren.path).await, office.agenda().await);
    is_shown(&view);
    is_shown(&agenda[0]);
    assert_eq!(agenda[1]["urgentDecision"], Value::Null);
    assert_eq!(view["booking"]["standing"], "awaiting_ratification");
    let printed = office.agenda_page().await;
    says(&printed, SENTENCE);
    says(&printed, WHY);

    hear(&office, &wren, "ratified").await;
    let minutes = office.approve_minutes().await;
    is_shown(&office.read(&minutes).await["entries"][0]);
    let printed = page(&office.clerk(), &format!("{minutes}/page?caseId={case}")).await;
    for words in [SENTENCE, WHY, "on 5 March 2026 by the panel"] {
        says(&printed, words);
    }
    let read = office.decision(&made).await;
    assert_eq!([&read["decidedOn"], &read["standing"]], ["2026-03-02", "decided"]);
}

#[tokio::test]
async fn an_urgent_decision_that_the_panel_refused_says_so() {
    let (office, case, made) = emergency().await;
    let wren = office.book(&case, MOVE, json!({})).await;
    hear(&office, &wren, "refused").await;

    let decisions = office.read(&format!("/cases/{case}/overview")).await["decisions"].take();
    let mut decisions = decisions.as_array().expect("decisions").iter();
    let urgent = decisions.find(|it| it["id"] == made["id"]).expect("the urgent decision");
    assert_eq!([&urgent["outcomeLabel"], &urgent["ratificationStatus"]], ["Agreed", "refused"]);
    let summary = text(&urgent["summary"]).to_lowercase();
    assert!(summary.contains("not ratif") || summary.contains("refused"), "{summary}");
}

#[tokio::test]
async fn a_corrected_urgent_decision_keeps_its_day_its_maker_and_its_tasks() {
    let office = Office::open("anytown").await;
    let case = office.child("Wren").await;
    let more = json!({ "caseId": case, "requestType": MATCH, "reason": WHY, "carers": NEXT });
    let first = office.head().post("/urgent-decisions", outcome_with("agreed", more));
    let first = first.created().await;
    let plan = office.task(&case, "update_care_plan").await;
    office.act(&plan, "completion", json!({})).ok().await;
    let letter = office.task(&case, "letter_to_carers").await;
    office.draft(&letter, json!({ "text": "We will ring you." })).await;
    let wren = office.book(&case, MATCH, json!({ "carers": NEXT })).await;

    office.on("03-04");
    let before = office.work(&case).await;
    let mut decision = json!({ "outcome": "agreed" });
    mend_word(&mut decision);
    let second = correct(&office.head(), &first, decision).await;
    for field in ["summary", "reason", "carers", "standing"] {
        assert_eq!(second[field], first[field], "{field}");
    }
    assert_eq!(office.work(&case).await, before);
    assert_eq!(office.read(&wren.path).await["urgentDecision"]["id"], second["id"]);
    let printed = office.letter(&letter).await;
    for words in ["Dear Kit Fenwick and Sam Fenwick", SENTENCE, "We will ring you."] {
        says(&printed, words);
    }

    office.sit().await;
    assert_eq!(office.decide(&wren, "agreed", json!({})).await["ratifies"], second["id"]);
    assert_eq!(office.task(&case, RATIFY).await["completedOn"], "2026-03-25");
    office.verify().await;
}

#[tokio::test]
async fn a_corrected_word_in_the_ratification_leaves_the_urgent_decision_ratified() {
    let (office, case, made) = emergency().await;
    let wren = office.book(&case, MOVE, json!({})).await;
    hear(&office, &wren, "ratified").await;

    office.on("03-09");
    let before = office.work(&case).await;
    let corrected = office.correct(&wren, mend_word).await;
    assert_eq!(corrected["ratifies"], made["id"]);
    let ratification = office.decision(&made).await["ratification"].take();
    assert_eq!([&ratification["status"], &ratification["ratifiedOn"]], ["ratified", "2026-03-05"]);
    assert_eq!(ratification["decisionId"], corrected["id"]);
    assert_eq!(office.work(&case).await, before);
    office.verify().await;
}
