//! Every kind of record moves, none counts twice, and all go back.

use std::collections::BTreeSet;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{A_WEEK_LATER, Office, refused, text};
use crate::on_both_databases;
use crate::support::{NOW, id};

const PAPERS: [&str; 4] = [
    "updated_single_assessment",
    "child_chronology",
    "last_statutory_review_minutes",
    "agency_ssw_report",
];
const SITTING_DAY: &str = "2026-03-25T15:00:00Z";
const ADVICE: &str = "The order allows it.";

async fn child(day: &Office, reference: &str) -> String {
    let case = day.case(reference, json!({ "dateOfBirth": "2017-05-04" })).await;
    let episode = json!({
        "kind": "episode", "startedOn": "2025-01-06", "details": { "start": "S", "legalStatus": "C2", "placement": "U6" }
    });
    day.head().post(&format!("/cases/{case}/care-events"), episode).created().await;
    case
}

async fn sitting(day: &Office) -> String {
    day.head().sitting("2026-03-25").set("panel", "permanence_panel").id().await
}

/// Books a case with all its papers.
async fn book(day: &Office, case: &str, sitting: &str) -> String {
    let booking = day.head().booking(case, sitting, "permanent_fostering_match").id().await;
    for document in PAPERS {
        let paper = json!({ "document": document, "submittedBy": "social_worker" });
        day.head().post(&format!("/bookings/{booking}/papers"), paper).created().await;
    }
    booking
}

async fn decide(day: &Office, sitting: &str, booking: &str) -> String {
    let present = json!({ "present": [
        { "role": "head_of_service", "capacity": "member" },
        { "role": "team_manager", "capacity": "member" },
        { "role": "social_worker", "capacity": "presenter" },
    ] });
    day.head().put(&format!("/sittings/{sitting}/attendance"), present).await.expect(200);
    let body = json!({ "outcome": "approved", "rationale": "The child is settled.", "decidedBy": "head_of_service" });
    id(&day.head().post(&format!("/bookings/{booking}/decision"), body).created().await)
}

async fn track(day: &Office, case: &str) {
    day.head().fact(case, "shobpaDecisionOn", json!("2026-02-02")).await.expect(200);
    let entry = json!({ "tracker": "sgo_tracker", "addedBy": "team_manager" });
    day.head().post(&format!("/cases/{case}/tracker-entries"), entry).created().await;
}

/// The kinds and ids of the records in the export of a case, without those of its duplicates.
async fn held(day: &Office, case: &str) -> BTreeSet<(String, String)> {
    let export = day.head().get(&format!("/cases/{case}/export")).ok().await;
    let records = export["records"].as_array().expect("records").iter();
    let own = records.filter(|it| it["document"]["caseId"] == case && it["kind"] != "case_fact");
    own.map(|it| (text(&it["kind"]).to_owned(), id(it))).collect()
}

/// The names of the facts that users set.
async fn stated(day: &Office, case: &str) -> Vec<String> {
    let facts = day.list(&format!("/cases/{case}/facts")).await;
    let stated = facts.iter().filter(|it| it["knownOn"].is_null());
    stated.map(|it| text(&it["name"]).to_owned()).collect()
}

fn kinds(records: &Value) -> Vec<&str> {
    records.as_array().expect("a list").iter().map(|it| text(&it["kind"])).collect()
}

on_both_databases!(
    async fn every_kind_of_record_moves_and_goes_back(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        let (case, duplicate) = (day.case("A", json!({})).await, child(&day, "B").await);
        let report = json!({
            "code": "statutory_first_review_overdue", "reasons": "The officer was ill.", "plan": "Next week."
        });
        day.head().fact(&duplicate, "firstStatutoryReviewOn", Value::Null).await.expect(200);
        day.head().post(&format!("/cases/{duplicate}/exception-reports"), report).created().await;
        track(&day, &duplicate).await;
        let form = json!({ "form": "agency_ssw_report", "content": {} });
        day.head()
            .post(&format!("/cases/{duplicate}/form-submissions"), form.clone())
            .created()
            .await;
        let sitting = sitting(&day).await;
        let booking = book(&day, &duplicate, &sitting).await;
        let (lawyer, path) =
            (("lawyer", Role::LegalAdviser), format!("/bookings/{booking}/legal-advice"));
        let advice = json!({ "givenBy": "local_authority_lawyer", "advice": ADVICE });
        day.user(lawyer).post(&path, advice).await.expect(201);
        let day = Office::at(database, SITTING_DAY).await;
        decide(&day, &sitting, &booking).await;
        let minutes = id(&day
            .head()
            .post(&format!("/sittings/{sitting}/minutes"), json!({}))
            .created()
            .await["minutes"]);
        let (own, before) = (held(&day, &case).await, held(&day, &duplicate).await);
        let facts = stated(&day, &duplicate).await;
        assert_eq!(facts, ["firstStatutoryReviewOn", "shobpaDecisionOn"]);

        let day = Office::at(database, "2026-03-25T16:00:00Z").await;
        let merged = day.merge(&case, &duplicate).await.expect(200).json();
        assert_eq!(merged["notMoved"], json!([]));
        for kind in [
            "booking",
            "care_event",
            "case_fact",
            "decision",
            "exception_report",
            "form_submission",
            "legal_advice",
            "letter",
            "paperwork",
            "tracker_entry",
        ] {
            assert!(kinds(&merged["moved"]).contains(&kind), "{kind}: {merged}");
        }
        assert_eq!(held(&day, &case).await, &own | &before);
        assert_eq!(held(&day, &duplicate).await, BTreeSet::new());
        assert_eq!(stated(&day, &case).await, facts);
        day.head().get(&format!("/minutes/{minutes}/page?caseId={case}")).await.expect(200);
        assert!(
            day.head()
                .get(&format!("/cases/{case}/export"))
                .ok()
                .await
                .to_string()
                .contains(ADVICE)
        );
        let history = json!(day.list(&format!("/cases/{case}/history")).await).to_string();
        assert!(history.contains("recordDecision") && !history.contains(ADVICE));
        let earlier = day.head().get(&format!("/cases/{case}/as-of?at={A_WEEK_LATER}")).ok().await;
        assert_eq!(id(&earlier["records"][0]), case);
        let earlier = kinds(&earlier["records"]);
        assert!(earlier.contains(&"booking") && !earlier.contains(&"decision"), "{earlier:?}");
        let again = day.head().post(&format!("/cases/{duplicate}/form-submissions"), form).await;
        refused(again, 409, "", "case_merged");

        let day = Office::at(database, "2026-04-01T09:00:00Z").await;
        let review = day.review(&case, "2026-03-30").await;
        day.undo(&duplicate).await.expect(200);
        assert_eq!(held(&day, &case).await, &own | &[("care_event".to_owned(), review)].into());
        let back = held(&day, &duplicate).await;
        let (lost, added): (Vec<_>, Vec<_>) =
            (before.difference(&back).collect(), back.difference(&before).collect());
        assert!(
            lost.is_empty()
                && added.iter().all(|(kind, _)| ["notice", "action"].contains(&kind.as_str())),
            "{lost:?} {added:?}"
        );
        assert_eq!(stated(&day, &duplicate).await, facts);
        assert_eq!(stated(&day, &case).await, [""; 0]);
        assert!(
            !day.head()
                .get(&format!("/cases/{case}/export"))
                .ok()
                .await
                .to_string()
                .contains(&booking)
        );
        let chain = day.user(("auditor", Role::Auditor)).get("/audit-chain").await;
        assert_eq!(chain.expect(200).json()["intact"], true);
    }

    async fn what_both_cases_have_counts_once(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        let (case, duplicate) = (child(&day, "A").await, child(&day, "B").await);
        let sitting = sitting(&day).await;
        let mut bookings = Vec::new();
        for (one, is_contested) in [(&case, true), (&duplicate, false)] {
            day.head().fact(one, "planContested", json!(is_contested)).await.expect(200);
            day.head().fact(one, "formalRequestReceivedOn", json!("2026-02-23")).await.expect(200);
            bookings.push(book(&day, one, &sitting).await);
        }
        let tasks =
            async || day.head().tasks("code=allocate_sgo_assessment&status=open").await.len();
        assert_eq!(tasks().await, 2);

        let merged = day.merge(&case, &duplicate).await.expect(200).json();
        let left: BTreeSet<&str> = kinds(&merged["notMoved"]).into_iter().collect();
        assert_eq!(left, ["action", "booking", "care_event", "case_fact", "paperwork"].into());
        assert_eq!(tasks().await, 1);
        assert_eq!(day.care(&case).await, ["episode 2025-01-06"]);
        let listed = day.list(&format!("/bookings?sittingId={sitting}&status=listed")).await;
        assert_eq!(listed.iter().map(id).collect::<Vec<_>>(), bookings[..1]);
        let contested = async |case: &str| {
            day.head().get(&format!("/cases/{case}/facts/planContested")).ok().await["value"]
                .clone()
        };
        assert_eq!(contested(&case).await, true);
        assert!(
            day.head()
                .get(&format!("/cases/{case}/export"))
                .ok()
                .await
                .to_string()
                .contains(&bookings[1])
        );

        day.undo(&duplicate).await.expect(200);
        assert_eq!((tasks().await, contested(&duplicate).await), (2, json!(false)));
        let back = json!({ "sittingId": sitting, "reason": "They are twins." });
        day.head().post(&format!("/bookings/{}/relocation", bookings[1]), back).await.expect(200);
    }

    async fn a_child_is_on_a_tracker_once(database: &TestDatabase) {
        let day = Office(Office::at(database, NOW).await.0, "bradford");
        let (case, duplicate) = (child(&day, "A").await, child(&day, "B").await);
        for one in [&case, &duplicate] {
            let entry = json!({ "tracker": "permanence_tracker", "section": "residential" });
            day.head().post(&format!("/cases/{one}/tracker-entries"), entry).created().await;
        }
        let tracked = async || {
            let entries = day.list("/tracker-entries").await;
            entries.iter().filter(|it| it["leftOn"].is_null()).count()
        };
        let merged = day.merge(&case, &duplicate).await.expect(200).json();
        assert!(kinds(&merged["notMoved"]).contains(&"tracker_entry"), "{merged}");
        assert_eq!(tracked().await, 1);
        day.undo(&duplicate).await.expect(200);
        assert_eq!(tracked().await, 2);
    }

    async fn a_decision_is_never_set_aside_or_given_to_another_child(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        let (case, duplicate) = (child(&day, "A").await, child(&day, "B").await);
        let sitting = sitting(&day).await;
        let (own, booking) =
            (book(&day, &case, &sitting).await, book(&day, &duplicate, &sitting).await);
        let day = Office::at(database, SITTING_DAY).await;
        let withdraw = async |path: String| {
            let reason = json!({ "reason": "A mistake." });
            day.head().post(&format!("{path}/withdrawal"), reason).await.expect(200);
        };
        let decision = decide(&day, &sitting, &booking).await;
        refused(day.merge(&case, &duplicate).await, 409, "", "booked_twice");
        withdraw(format!("/bookings/{own}")).await;
        day.merge(&case, &duplicate).await.expect(200);

        withdraw(format!("/decisions/{decision}")).await;
        let second = decide(&day, &sitting, &booking).await;
        refused(day.undo(&duplicate).await, 409, "", "decided_since");
        let read = async || day.head().get(&format!("/cases/{duplicate}")).ok().await;
        assert_eq!(read().await["notOffered"][0]["operation"], "undoCaseMerge");
        withdraw(format!("/decisions/{second}")).await;
        assert_eq!(read().await["operations"], json!(["undoCaseMerge"]));
        day.undo(&duplicate).await.expect(200);
        assert_eq!(
            day.head().get(&format!("/decisions/{second}")).ok().await["caseId"],
            json!(duplicate)
        );
    }
);
