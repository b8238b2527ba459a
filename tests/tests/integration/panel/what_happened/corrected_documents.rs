//! What a correction that keeps the outcome does to drafts, sent letters and approved minutes.

use serde_json::{Value, json};

use super::{Booked, MATCH, Office, mend_word, omits, page, says};
use crate::support::id;

const QUESTION: &str = "check_sent_letter";

/// Derby's approval of Wren's match, with its letter.
async fn approved() -> (Office, Booked, Value) {
    let office = Office::open("derby").await;
    let wren = office.booked("Wren", MATCH, json!({})).await;
    office.sit().await;
    office.decide(&wren, "approved", json!({})).await;
    let letter = office.task(&wren.case, "decision_letter").await;
    (office, wren, letter)
}

#[tokio::test]
async fn a_draft_stays_and_takes_the_corrected_words() {
    let (office, wren, letter) = approved().await;
    let names = json!({ "addresseeNames": ["Robin Heath", "Jo Heath"] });
    office.draft(&letter, json!({ "facts": names, "text": "Thank you for coming." })).await;

    office.on("03-26");
    let before = office.work(&wren.case).await;
    office.correct(&wren, mend_word).await;
    assert_eq!(office.work(&wren.case).await, before);
    office.send(&letter).ok().await;
    let sent = office.letter(&letter).await;
    for words in ["Dear Robin Heath and Jo Heath", "The child is settled.", "Thank you for coming."]
    {
        says(&sent, words);
    }
    omits(&sent, "withdrawn");
    assert!(office.tasks(&wren.case, QUESTION).await.is_empty());
}

#[tokio::test]
async fn the_writer_is_asked_once_about_a_sent_letter_whose_words_changed() {
    let (office, wren, letter) = approved().await;
    office.send(&letter).ok().await;
    let sent = office.letter(&letter).await;

    // The letter has no views of members.
    office.on("03-26");
    let before = office.work(&wren.case).await;
    let views =
        json!([{ "role": "iro_representative", "view": "A good match.", "dissents": false }]);
    office.correct(&wren, |it| it["memberViews"] = views).await;
    assert_eq!(office.work(&wren.case).await, before);
    assert_eq!(office.letter(&letter).await, sent);

    office.correct(&wren, mend_word).await;
    office.correct(&wren, |it| it["conditions"] = json!(["Contact goes on."])).await;
    let question = office.task(&wren.case, QUESTION).await;
    assert_eq!(question["details"]["letterId"], letter["id"]);
    assert_eq!(question["responsibleRole"], letter["responsibleRole"]);
    let mut work = office.work(&wren.case).await;
    assert_eq!(work.remove(&id(&question)).expect("the question")["status"], "open");
    assert_eq!(work, before);
    let printed = office.letter(&letter).await;
    says(&printed, "The child is setled.");
    omits(&printed, "withdrawn");

    office.on("03-27");
    office.act(&letter, "reopening", json!({ "reason": "To send it again." })).ok().await;
    office.send(&letter).ok().await;
    assert_eq!(office.task(&wren.case, QUESTION).await["completedOn"], "2026-03-27");
    let again = office.letter(&letter).await;
    for words in ["27 March 2026", "The child is settled.", "Contact goes on."] {
        says(&again, words);
    }
    office.verify().await;
}

#[tokio::test]
async fn a_writer_who_does_not_send_the_letter_again_is_not_asked_again() {
    let (office, wren, letter) = approved().await;
    office.send(&letter).ok().await;
    office.correct(&wren, mend_word).await;
    let question = office.task(&wren.case, QUESTION).await;
    office.act(&question, "completion", json!({ "note": "It is only a spelling." })).ok().await;

    office.on("04-20");
    let views =
        json!([{ "role": "iro_representative", "view": "A good match.", "dissents": false }]);
    office.correct(&wren, |it| it["memberViews"] = views).await;
    office.app.run_jobs().await.expect("the jobs run");
    assert_eq!(office.task(&wren.case, QUESTION).await["completedOn"], "2026-03-25");
    assert_eq!(office.task(&wren.case, "decision_letter").await["completedOn"], "2026-03-25");
}

#[tokio::test]
async fn approved_minutes_whose_words_changed_get_one_task_and_no_withdrawal() {
    let (office, wren, _) = approved().await;
    let minutes = office.approve_minutes().await;

    office.on("03-26");
    let before = office.work(&wren.case).await;
    office.correct(&wren, |_| {}).await;
    assert_eq!(office.work(&wren.case).await, before);

    office.correct(&wren, mend_word).await;
    office.correct(&wren, |it| it["conditions"] = json!(["Contact goes on."])).await;
    let task = office.task(&wren.case, "correct_minutes").await;
    let mut work = office.work(&wren.case).await;
    assert_eq!(work.remove(&id(&task)).expect("the task")["status"], "open");
    assert_eq!(work, before);
    let minuted = office.read(&minutes).await["entries"][0]["decision"].take();
    assert_eq!(
        [&minuted["correctedOn"], &minuted["rationale"]],
        ["2026-03-26", "The child is setled."]
    );
    assert_eq!(minuted["withdrawnOn"], Value::Null);
    let printed = page(&office.clerk(), &format!("{minutes}/page")).await;
    says(&printed, "corrected on 26 March 2026");
    omits(&printed, "withdrawn");

    let draft = format!("/sittings/{}/minutes", office.sitting);
    let revised = office.clerk().post(&draft, json!({ "reason": "A slip." })).created().await;
    let approval = format!("/minutes/{}/approval", id(&revised));
    let minuted =
        office.chair().post(&approval, json!({})).ok().await["entries"][0]["decision"].take();
    assert_eq!(minuted["rationale"], "The child is settled.");
    assert_eq!(minuted["correctedOn"], Value::Null);
    assert_eq!(office.task(&wren.case, "correct_minutes").await["completedOn"], "2026-03-26");
    office.verify().await;
}

#[tokio::test]
async fn a_correction_for_one_sibling_leaves_the_other_and_their_joint_letter() {
    let office = Office::open("derby").await;
    let (wren, ash) = office.siblings(MATCH).await;
    office.sit().await;
    office.decide(&wren, "approved", json!({ "forSiblings": true })).await;
    let letter = office.task(&wren.case, "decision_letter").await;
    office.send(&letter).ok().await;
    let sent = office.letter(&letter).await;

    office.on("03-26");
    let before = [office.work(&wren.case).await, office.work(&ash.case).await];
    office.correct(&wren, mend_word).await;
    let question = office.task(&wren.case, QUESTION).await;
    let mut after = [office.work(&wren.case).await, office.work(&ash.case).await];
    after[0].remove(&id(&question));
    assert_eq!(after, before);
    for child in [&wren, &ash] {
        let printed = office.letter(&office.task(&child.case, "decision_letter").await).await;
        says(&printed, &sent);
        omits(&printed, "withdrawn");
    }

    // One letter went out, so its writer has one question.
    office.correct(&ash, mend_word).await;
    assert_eq!(office.clerk().tasks(&format!("code={QUESTION}&status=open")).await.len(), 1);
    office.verify().await;
}

#[tokio::test]
async fn a_joint_letter_that_release_1_4_sent_prints_the_same_after_a_correction() {
    let office = Office::open("derby").await;
    let (wren, _) = office.siblings(MATCH).await;
    office.sit().await;
    office.decide(&wren, "approved", json!({ "forSiblings": true })).await;
    let letter = office.task(&wren.case, "decision_letter").await;
    office.send(&letter).ok().await;
    let sent = office.letter(&letter).await;
    // That release stored neither of these, and its recorded database has no such letter.
    for table in ["bookings", "decisions", "follow_ups"] {
        let details = "json_remove(details, '$.carers', '$.issuedFor')";
        office.app.database().run(&format!("UPDATE {table} SET details = {details}")).await;
    }
    assert_eq!(office.letter(&letter).await, sent);

    office.on("03-26");
    office.correct(&wren, mend_word).await;
    assert_eq!(office.letter(&letter).await, sent);
}
