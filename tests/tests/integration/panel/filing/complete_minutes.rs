//! The minutes say when an item had no quorum, and who stood down for each sibling.

use serde_json::{Value, json};

use super::{MATCH, PANEL, timescale};
use crate::on_both_databases;
use crate::panel::what_happened::{Booked, Office, each, omits, page, says};

const NO_QUORUM: &str = "The panel had no quorum for this item.";

/// Bradford's members. The last, Indy Fenn, stands down for a child.
async fn sit(office: &Office, others: &[&str], child: &Booked) {
    office.clerk().person("indy", "Indy Fenn").create().await;
    office.on("03-25");
    let member = |role: &&str| json!({ "role": role, "capacity": "member" });
    let mut present: Vec<Value> = others.iter().map(member).collect();
    let interest =
        json!({ "bookingId": child.id, "interest": "Taught the child.", "standsDown": true });
    present.push(json!({ "role": "iro_manager", "capacity": "member", "personRef": "indy", "interests": [interest] }));
    office.clerk().attend(&office.sitting, &json!({ "present": present })).await;
}

async fn minute(office: &Office, minutes: &str, child: &Booked) -> String {
    page(&office.clerk(), &format!("{minutes}/page?caseId={}", child.case)).await
}

async fn entries(office: &Office, minutes: &str) -> Vec<Value> {
    office.read(minutes).await["entries"].as_array().expect("entries").clone()
}

on_both_databases!(
    async fn an_item_without_a_quorum_says_so(database: &TestDatabase) {
        let office = Office::with(database, "bradford", PANEL).await;
        let wren = office.booked("Wren", MATCH, json!({})).await;
        let ash = office.booked("Ash", MATCH, json!({})).await;
        sit(&office, &["head_of_service", "social_work_service_manager"], &ash).await;
        office.decide(&wren, "approved", timescale()).await;
        office.decide(&ash, "deferred", json!({})).await;
        let minutes = office.approve_minutes().await;

        assert_eq!(each(&entries(&office, &minutes).await, "lacksQuorum"), json!([false, true]));
        says(&minute(&office, &minutes, &ash).await, NO_QUORUM);
        omits(&minute(&office, &minutes, &wren).await, NO_QUORUM);
        let whole = page(&office.clerk(), &format!("{minutes}/page")).await;
        assert_eq!(whole.matches(NO_QUORUM).count(), 1, "{whole}");
    }
);

#[tokio::test]
async fn a_siblings_minute_has_who_stood_down_but_not_their_interest() {
    let office = Office::open("bradford").await;
    let (wren, ash) = office.siblings(MATCH).await;
    let others = ["head_of_service", "social_work_service_manager", "court_consultant"];
    sit(&office, &others, &wren).await;
    for (child, names) in [(&wren, json!([])), (&ash, json!(["Indy Fenn"]))] {
        let hearing = office.read(&format!("{}/hearing", child.path)).await;
        assert_eq!(hearing["stoodDownWithSibling"], names);
    }
    let both = json!({ "timescale": "2026-06-30", "forSiblings": true });
    office.decide(&wren, "approved", both).await;
    let minutes = office.approve_minutes().await;

    let expected = json!([
        ["Indy Fenn: Taught the child. Stood down for this case."],
        ["Indy Fenn: Stood down for this case."]
    ]);
    assert_eq!(each(&entries(&office, &minutes).await, "interests"), expected);
    let own = minute(&office, &minutes, &ash).await;
    says(&own, "Indy Fenn: Stood down for this case.");
    omits(&own, "Taught");
    let whole = page(&office.clerk(), &format!("{minutes}/page")).await;
    assert_eq!(whole.matches("Stood down for this case.").count(), 1, "{whole}");
}
