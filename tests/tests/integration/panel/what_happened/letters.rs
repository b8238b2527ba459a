//! The letter about a match goes to the carers whom the panel heard.

use permanence_api::auth::Role;
use permanence_api::store::migrations;
use serde_json::{Value, json};

use super::{MATCH, NEXT, Office, ROBIN, note, omits, page, says};
use crate::databases::TestDatabase;
use crate::journeys::panel::{codes, refused};
use crate::support::{TestApp, councils, id, releases};

/// Each council with its favourable outcome, and the code of its letter to the carers.
const WRITERS: [(&str, &str, &str); 2] =
    [("derby", "approved", "decision_letter"), ("anytown", "agreed", "letter_to_carers")];

#[tokio::test]
async fn every_document_of_a_match_with_the_next_carers_names_them() {
    for (council, outcome, code) in WRITERS {
        let office = Office::open(council).await;
        let next = json!({ "about": "next_carers", "carers": NEXT });
        let wren = office.booked("Wren", MATCH, next).await;
        office.sit().await;
        let made = office.decision(&office.decide(&wren, outcome, json!({})).await).await;
        let minutes = office.approve_minutes().await;

        let minuted = office.read(&minutes).await["entries"][0]["decision"].take();
        for record in [&made, &made["caseNote"], &minuted] {
            assert_eq!(record["carers"], json!(NEXT), "{record}");
        }
        let printed = page(&office.clerk(), &format!("{minutes}/page")).await;
        for text in [note(&made), printed, office.agenda_page().await] {
            says(&text, "Carers: Kit Fenwick and Sam Fenwick");
            omits(&text, ROBIN);
        }
        let letter = office.letter(&office.task(&wren.case, code).await).await;
        says(&letter, "Dear Kit Fenwick and Sam Fenwick");
        omits(&letter, ROBIN);
    }
}

#[tokio::test]
async fn an_unsent_letter_does_not_follow_the_child_to_a_new_carer() {
    for (council, outcome, code) in WRITERS {
        let office = Office::open(council).await;
        let wren = office.booked("Wren", MATCH, json!({})).await;
        office.sit().await;
        let made = office.decide(&wren, outcome, json!({})).await;

        office.move_child(&wren.case, "03-26", NEXT[0]).await;
        let letter = office.task(&wren.case, code).await;
        office.send(&letter).ok().await;
        let sent = office.letter(&letter).await;
        says(&sent, "Dear Robin Heath");
        omits(&sent, "Fenwick");
        assert_eq!(office.decision(&made).await["carers"], json!([ROBIN]));
    }
}

#[tokio::test]
async fn a_decision_can_name_other_carers_than_its_booking() {
    let office = Office::open("anytown").await;
    let wren = office.booked("Wren", MATCH, json!({})).await;
    office.sit().await;
    let made = office.decide(&wren, "agreed", json!({ "carers": [ROBIN, "Jo Heath"] })).await;

    assert_eq!(made["carers"], json!([ROBIN, "Jo Heath"]));
    assert_eq!(office.agenda().await[0]["carers"], made["carers"]);
    let letter = office.letter(&office.task(&wren.case, "letter_to_carers").await).await;
    says(&letter, "Dear Robin Heath and Jo Heath");
    let letter = office.letter(&office.task(&wren.case, "letter_to_parents").await).await;
    says(&letter, "Dear Sir or Madam");
    says(&letter, "Carers: Robin Heath and Jo Heath");
}

#[tokio::test]
async fn without_carers_a_letter_has_no_addressee_until_staff_give_one() {
    let office = Office::open("derby").await;
    let episode = json!({
        "clae_person_id": "SSD1", "clae_cla_id": "1", "clae_cla_episode_start_date": "2025-04-02",
        "clae_cla_episode_start_reason": "S", "clae_cla_episode_ceased_date": null,
    });
    let tables = json!({ "ssd_cla_episodes": [episode] }).to_string();
    let system = office.app.client("derby", Role::IntegrationClient);
    system.import_files(json!([{ "name": "ssd 2026-03-01.json", "content": tables }])).await;
    let imported = id(&office.clerk().find_case("SSD1").await);
    let named = json!({ "givenName": "Ash", "socialWorker": "worker", "team": "north" });
    office.head().patch(&format!("/cases/{imported}"), named).ok().await;
    let children = [
        office.book(&imported, MATCH, json!({})).await,
        office.booked("Wren", MATCH, json!({ "about": "next_carers" })).await,
    ];

    office.sit().await;
    for child in children {
        let view = office.read(&child.path).await;
        assert!(codes(&view["findings"]).contains(&"carers_not_named"), "{view}");
        assert_eq!(office.decide(&child, "approved", json!({})).await["carers"], json!([]));
        let letter = office.task(&child.case, "decision_letter").await;
        let unaddressed = office.letter(&letter).await;
        says(&unaddressed, "Dear carers");
        omits(&unaddressed, ROBIN);
        refused(&office.send(&letter).await, "letter_field_missing", "DER-LETTER-02");

        office.draft(&letter, json!({ "facts": { "addresseeNames": NEXT } })).await;
        office.send(&letter).ok().await;
        says(&office.letter(&letter).await, "Dear Kit Fenwick and Sam Fenwick");
    }
}

#[tokio::test]
async fn a_joint_letter_prints_as_it_was_sent_after_the_children_have_moved() {
    let office = Office::open("derby").await;
    let (wren, ash) = office.siblings(MATCH).await;
    office.sit().await;
    office.decide(&wren, "approved", json!({ "forSiblings": true })).await;
    let letter = office.task(&wren.case, "decision_letter").await;
    office.send(&letter).ok().await;
    let sent = office.letter(&letter).await;
    says(&sent, "Dear Robin Heath");
    says(&sent, "Wren Example and Ash Example");

    office.move_child(&wren.case, "03-30", NEXT[0]).await;
    office.move_child(&ash.case, "03-30", NEXT[0]).await;
    for child in [wren, ash] {
        assert_eq!(office.letter(&office.task(&child.case, "decision_letter").await).await, sent);
    }
}

#[tokio::test]
async fn the_matches_of_release_1_4_have_no_carers_and_keep_their_sent_letters() {
    let database = TestDatabase::empty_sqlite();
    database.run(&releases::dump("01c0ec76.sqlite")).await;
    migrations::run(database.url()).expect("the migrations are applied");
    let app = TestApp::with(database, councils(), "2026-04-30T09:00:00Z", &[]).await;
    let head = app.client("derby", Role::HeadOfService).any_version();
    let clerk = app.client("derby", Role::PanelAdministrator).any_version();
    for list in ["/bookings", "/decisions"] {
        let stored = head.all(list).await;
        assert!(
            stored.len() > 2 && stored.iter().all(|it| it["carers"] == json!([])),
            "{stored:?}"
        );
    }
    let printed = async |reference: &str, status: &str| {
        let case = id(&head.find_case(reference).await);
        let letter = head.tasks(&format!("caseId={case}&kind=letter&status={status}")).await;
        page(&head, &format!("/letters/{}/page", id(&letter[0]))).await
    };
    let sent = printed("CH-101", "completed").await;

    let template = json!({ "text": "Dear {{ letter.addressee }}." });
    clerk.put("/letter-templates/decision_letter", template).ok().await;
    let case = id(&head.find_case("CH-8001").await);
    let people = json!({ "people": [{ "role": "foster_carer", "name": NEXT[0] }] });
    head.patch(&format!("/cases/{case}"), people).ok().await;
    // The attendance list says that this carer came for the item.
    says(&printed("CH-8001", "open").await, "Dear Robin Heath.");
    says(&sent, "Decision about Wren Example Invented text for rationale.");
    assert_eq!(printed("CH-101", "completed").await, sent);

    let case = id(&head.find_case("CH-8004").await);
    let stored: Value = head.all(&format!("/bookings?caseId={case}")).await.remove(0);
    let path = format!("/bookings/{}/carers", id(&stored));
    let view = clerk.put(&path, json!({ "carers": NEXT })).ok().await;
    assert_eq!(view["booking"]["carers"], json!(NEXT));
}
