//! The carers' names are protected like the rest of a child's record, and adopters' names reach no one else.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Booked, MATCH, NEXT, Office, ROBIN, each, episode, mend_word, omits, page, says};
use crate::on_both_databases;
use crate::reports::redactions::{redact, stored};
use crate::support::id;

const ADOPTION: &str = "adoption_match";

fn with_next_carers() -> Value {
    json!({ "about": "next_carers", "carers": NEXT })
}

/// Takes a match with [`NEXT`] through a decision, a sent letter, a correction and minutes, whose path it returns.
async fn everywhere(office: &Office) -> (Booked, String) {
    let wren = office.booked("Wren", MATCH, with_next_carers()).await;
    office.sit().await;
    office.decide(&wren, "agreed", json!({})).await;
    office.send(&office.task(&wren.case, "letter_to_carers").await).ok().await;
    office.correct(&wren, mend_word).await;
    (wren, office.approve_minutes().await)
}

#[tokio::test]
async fn adopters_are_named_only_in_their_own_letter() {
    let office = Office::open("anytown").await;
    let wren = office.booked("Wren", ADOPTION, with_next_carers()).await;
    office.sit().await;
    office.decide(&wren, "agreed", json!({})).await;

    let own = office.letter(&office.task(&wren.case, "letter_to_adopters").await).await;
    says(&own, "Dear Kit Fenwick and Sam Fenwick");
    let to_parents = office.task(&wren.case, "letter_to_parents").await;
    omits(&office.letter(&to_parents).await, "Fenwick");

    let template = json!({ "text": "The carers: {{ decision.carers }}." });
    let clerk = office.app.client("anytown", Role::PanelAdministrator);
    clerk.put("/letter-templates/letter_to_parents", template).success().await;
    office.act(&to_parents, "completion", json!({ "sentTo": ["parent"] })).ok().await;
    let sent = office.letter(&to_parents).await;
    says(&sent, "The carers:");
    omits(&sent, "Fenwick");
}

#[tokio::test]
async fn adopters_are_not_in_the_minute_or_the_file_of_a_sibling() {
    let office = Office::open("anytown").await;
    let wren = office.booked("Wren", ADOPTION, with_next_carers()).await;
    let apart = json!({ "withBookingId": wren.id, "sameCarers": false });
    let ash = office.booked("Ash", MATCH, apart).await;
    office.sit().await;
    office.decide(&wren, "agreed", json!({})).await;
    office.decide(&ash, "agreed", json!({})).await;
    let minutes = office.approve_minutes().await;

    let own = page(&office.clerk(), &format!("{minutes}/page?caseId={}", wren.case)).await;
    says(&own, "Carers: Kit Fenwick and Sam Fenwick");
    let of_ash = [
        page(&office.clerk(), &format!("{minutes}/page?caseId={}", ash.case)).await,
        office.read(&format!("{minutes}?caseId={}", ash.case)).await.to_string(),
        office.read(&ash.path).await.to_string(),
        office.letter(&office.task(&ash.case, "letter_to_carers").await).await,
        office.head().get(&format!("/cases/{}/export", ash.case)).ok().await.to_string(),
    ];
    for text in of_ash {
        says(&text, ROBIN);
        omits(&text, "Fenwick");
    }
}

#[tokio::test]
async fn a_member_who_can_no_longer_open_the_case_reads_no_carers() {
    let office = Office::open("anytown").await;
    let term = json!({
        "panel": "permanence_panel", "role": "iro_manager", "name": "Morgan Vale", "personRef": "member", "fromOn": "2025-01-01",
    });
    office.clerk().post("/members", term).created().await;
    let case = office.child("Wren").await;
    let urgent = json!({
        "caseId": case, "requestType": ADOPTION, "outcome": "agreed", "rationale": "A good match.",
        "reason": "The court sits on Friday.", "carers": NEXT,
    });
    office.head().post("/urgent-decisions", urgent).created().await;
    let wren = office.book(&case, ADOPTION, with_next_carers()).await;
    office.sit().await;
    office.decide(&wren, "agreed", json!({})).await;
    let minutes = office.approve_minutes().await;
    let member = office.user("member", Role::PanelMember);
    let agenda = format!("/sittings/{}/agenda", office.sitting);
    let read = async || {
        let mut all = Vec::new();
        for path in [&wren.path, &agenda, &minutes] {
            all.push(member.get(path).await.expect(200).text);
        }
        for path in [&agenda, &minutes] {
            all.push(page(&member, &format!("{path}/page")).await);
        }
        all
    };
    read().await.iter().for_each(|text| says(text, "Kit Fenwick"));

    office.on("06-01");
    member.get(&format!("/cases/{case}")).await.expect(404);
    for text in read().await {
        says(&text, "Wren");
        omits(&text, "Fenwick");
    }
    omits(&member.get(&format!("{}/hearing", wren.path)).await.text, "Fenwick");
}

#[tokio::test]
async fn the_seal_hides_the_adopters_after_a_return_to_care() {
    let office = Office::open("anytown").await;
    let wren = office.booked("Wren", ADOPTION, with_next_carers()).await;
    office.sit().await;
    office.decide(&wren, "agreed", json!({})).await;
    office.correct(&wren, mend_word).await;
    let case = format!("/cases/{}", wren.case);

    office.on("06-01");
    let first = office.read(&format!("{case}/care-events")).await["items"][0].take();
    let adopted = json!({ "endedOn": "2026-06-01", "details": { "end": "E11" } });
    office.worker().patch(&format!("{case}/care-events/{}", id(&first)), adopted).ok().await;
    office.on("11-02");
    office.record(&wren.case, episode("2026-11-02", "S")).await;
    let grant = |person: &str| {
        let body = json!({ "person": person, "reason": "For the work on the case." });
        office.head().post(&format!("{case}/access"), body)
    };
    grant("clerk").created().await;
    office.clerk().patch(&case, json!({ "socialWorker": "second" })).ok().await;

    let second = office.user("second", Role::SocialWorker);
    let form = format!("/booking-form?requestType={ADOPTION}");
    let parts = ["", "/overview", "/timeline", "/facts", &form].map(|it| format!("{case}{it}"));
    let lists = ["/bookings", "/decisions?status=in_force&status=withdrawn", "/tasks"];
    for path in parts.iter().map(String::as_str).chain(lists) {
        omits(&second.get(path).await.expect(200).text, "Fenwick");
    }
    second.get(&wren.path).await.expect(404);
    grant("second").created().await;
    assert_eq!(second.get(&wren.path).ok().await["booking"]["carers"], json!(NEXT));
}

#[tokio::test]
async fn the_childs_copy_marks_the_carers_as_other_people() {
    let office = Office::open("anytown").await;
    let wren = office.booked("Wren", MATCH, with_next_carers()).await;
    let copy = async |query: &str| {
        page(&office.head(), &format!("/cases/{}/export/page{query}", wren.case)).await
    };
    says(&copy("").await, "Kit Fenwick");
    omits(&copy("?leaveOut=marked").await, "Fenwick");

    office.sit().await;
    office.decide(&wren, "agreed", json!({ "carers": ["Jo Marsh"] })).await;
    office.approve_minutes().await;
    says(&copy("?leaveOut=restricted").await, "Jo Marsh");
    let data = format!("/cases/{}/export?leaveOut=marked", wren.case);
    for text in [copy("?leaveOut=marked").await, office.head().get(&data).await.expect(200).text] {
        omits(&text, "Marsh");
        omits(&text, "Fenwick");
    }
}

#[tokio::test]
async fn a_merge_and_its_undoing_keep_the_carers_with_the_booking() {
    let office = Office::open("anytown").await;
    let kept = office.worker().case("CH-2").set("team", "north").id().await;
    let (wren, _) = everywhere(&office).await;
    let carers = async |list: &str, case: &str| {
        each(&office.clerk().all(&format!("/{list}?caseId={case}")).await, "carers")
    };

    let merge = json!({ "caseId": kept, "duplicateId": wren.case, "reason": "One child." });
    office.clerk().post("/case-merges", merge).success().await;
    for list in ["bookings", "decisions"] {
        assert_eq!(carers(list, &kept).await, json!([NEXT]));
    }
    says(&office.letter(&office.task(&kept, "letter_to_parents").await).await, "Kit Fenwick");

    let undo = format!("/cases/{}/merge-undo", wren.case);
    office.head().post(&undo, json!({ "reason": "They are twins." })).success().await;
    for list in ["bookings", "decisions"] {
        assert_eq!(carers(list, &wren.case).await, json!([NEXT]));
        assert_eq!(carers(list, &kept).await, json!([]));
    }
    office.verify().await;
}

on_both_databases!(
    async fn redaction_and_disposal_leave_no_copy_of_the_names(database: &TestDatabase) {
        let office = Office::with(database, "anytown", "permanence_panel").await;
        let (wren, minutes) = everywhere(&office).await;

        let name = json!({ "caseId": wren.case, "scope": "text", "text": NEXT[0], "reason": "wrong_child" });
        assert_eq!(redact(&office.app, "anytown", &name).await["remaining"], json!([]));
        assert!(!stored(database).await.contains("kit fenwick"));
        says(&page(&office.clerk(), &format!("{minutes}/page")).await, NEXT[1]);

        let closure = format!("/cases/{}/closure", wren.case);
        office.head().put(&closure, json!({ "reason": "Entered by mistake." })).ok().await;
        let case = json!({ "caseId": wren.case, "scope": "case", "reason": "legal_obligation" });
        redact(&office.app, "anytown", &case).await;
        assert!(!stored(database).await.contains("fenwick"));
        office.verify().await;
    }
);
