//! A tracker that follows decisions has each of them, and no one copies any.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Booked, MATCH, Office, correct, each, mend_word, outcome_with, says};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Client, id, text};

const SHEET: &str = "panel_decision_tracker";
const ADVICE: &str = "obstacle_resolution";

/// Bradford on 25 March, when the panel has approved Wren's match.
async fn decided(database: &TestDatabase) -> (Office, Booked, Value) {
    let office = Office::with(database, "bradford", "permanence_panel").await;
    let wren = office.booked("Wren", MATCH, json!({})).await;
    office.sit().await;
    assert!(sheet(&office.clerk()).await.is_empty());
    let made = office.decide(&wren, "approved", json!({})).await;
    (office, wren, made)
}

async fn sheet(user: &Client) -> Vec<Value> {
    user.all(&format!("/tracker-entries?tracker={SHEET}")).await
}

async fn only_entry(office: &Office) -> Value {
    let mut all = sheet(&office.clerk()).await;
    assert_eq!(all.len(), 1, "{all:?}");
    all.remove(0)
}

fn shown(entry: &Value, member: &str) -> Value {
    each(entry["decisions"].as_array().expect("decisions"), member)
}

/// The panel hears the child again on 28 April.
async fn decide_again(office: &mut Office, case: &str) -> Value {
    office.sitting = office.call_sitting("04-28").await;
    let again = office.book(case, ADVICE, json!({})).await;
    office.on("04-28");
    let members = ["head_of_service", "social_work_service_manager", "court_consultant"];
    let present = members.map(|role| json!({ "role": role, "capacity": "member" }));
    office.clerk().attend(&office.sitting, &json!({ "present": present })).await;
    office.decide(&again, "actions_set", json!({})).await
}

/// The agency's decision maker endorses early permanence outside panel.
async fn endorse(office: &Office, case: &str, decided_on: &str) -> Value {
    let post = "fostering_agency_decision_maker";
    let more = json!({
        "caseId": case, "requestType": "early_permanence_consideration", "decidedBy": post, "decidedOn": decided_on,
    });
    let maker = office.user("maker", Role::HeadOfService);
    maker.post("/urgent-decisions", outcome_with("approved", more)).created().await
}

async fn appoint_maker(office: &Office) {
    let person = office.clerk().person("maker", "Morgan Vale");
    person.set("roles", ["fostering_agency_decision_maker"]).create().await;
}

on_both_databases!(
    async fn the_entry_follows_decisions_corrections_and_withdrawals(database: &TestDatabase) {
        let (mut office, wren, first) = decided(database).await;
        let entry = only_entry(&office).await;
        assert_eq!([&entry["caseId"], &entry["joinedOn"]], [wren.case.as_str(), "2026-03-25"]);
        assert_eq!(entry["content"], json!({}));
        let expected = json!([{
            "id": first["id"], "decidedOn": "2026-03-25", "requestType": MATCH, "outcome": "approved",
            "summary": first["summary"],
        }]);
        assert_eq!(entry["decisions"], expected);
        let path = format!("/tracker-entries/{}", id(&entry));
        assert_eq!(office.read(&path).await["decisions"], expected);
        let overview = office.read(&format!("/cases/{}/overview", wren.case)).await;
        assert_eq!(overview["trackerEntries"][0]["decisions"], expected);
        assert!(office.tasks(&wren.case, SHEET).await.is_empty());

        office.on("03-26");
        let note = json!({ "adherence": "The carers have been told." });
        office.clerk().patch(&path, json!({ "content": note })).ok().await;
        let mended = office.correct(&wren, mend_word).await;
        assert_eq!(shown(&only_entry(&office).await, "id"), json!([mended["id"]]));
        let deferred = correct(&office.chair(), &mended, outcome_with("deferred", json!({}))).await;
        let second = decide_again(&mut office, &wren.case).await;
        let entry = only_entry(&office).await;
        assert_eq!(shown(&entry, "id"), json!([deferred["id"], second["id"]]));
        assert_eq!(shown(&entry, "outcome"), json!(["deferred", "actions_set"]));
        assert_eq!(shown(&entry, "requestType"), json!([MATCH, ADVICE]));

        office.on("04-29");
        let withdrawal = format!("/decisions/{}/withdrawal", id(&second));
        office.chair().post(&withdrawal, json!({ "reason": "The wrong child." })).ok().await;
        let entry = only_entry(&office).await;
        assert_eq!(shown(&entry, "id"), json!([deferred["id"]]));
        assert_eq!(entry["content"], note);
        let table = office.clerk().get("/tracker-entries").header("accept", "text/csv");
        let table = table.await.expect(200).text;
        assert!(
            table
                .lines()
                .next()
                .is_some_and(|it| it.contains(",child,content.adherence,decisions,")),
            "{table}"
        );
        office.verify().await;
    }

    async fn a_program_that_enters_the_decision_fills_in_the_entry(database: &TestDatabase) {
        let (office, wren, made) = decided(database).await;
        let (blank, path) =
            (only_entry(&office).await, format!("/cases/{}/tracker-entries", wren.case));

        office.on("03-27");
        let content = json!({ "decision": "The match is approved.", "targetDate": "2026-04-30" });
        let body = json!({ "tracker": SHEET, "content": content });
        let filled = office.clerk().post(&path, &body).created().await;
        assert_eq!([&filled["id"], &filled["content"]], [&blank["id"], &content]);
        assert_eq!(filled["joinedOn"], "2026-03-25");
        assert_eq!(shown(&filled, "id"), json!([made["id"]]));
        assert_eq!(only_entry(&office).await["content"], content);

        // What someone has written is never replaced.
        let other = json!({ "decision": "Tell the school." });
        office.clerk().post(&path, json!({ "tracker": SHEET, "content": other })).created().await;
        assert_eq!(each(&sheet(&office.clerk()).await, "content"), json!([content, other]));
        office.verify().await;
    }

    async fn a_child_who_has_left_joins_again_with_the_next_decision(database: &TestDatabase) {
        let (mut office, wren, _) = decided(database).await;
        let path = format!("/tracker-entries/{}", id(&only_entry(&office).await));
        office.on("03-30");
        let left = json!({ "leavesTracker": true, "meetingOn": "2026-03-30", "facts": { "permanenceAchieved": true } });
        office.clerk().post(&format!("{path}/transfers"), left).ok().await;

        let mended = office.correct(&wren, mend_word).await;
        assert!(sheet(&office.clerk()).await.is_empty());
        let second = decide_again(&mut office, &wren.case).await;
        assert_eq!(shown(&only_entry(&office).await, "id"), json!([second["id"]]));
        assert_eq!(shown(&office.read(&path).await, "id"), json!([mended["id"]]));
    }

    async fn a_decision_that_is_recorded_late_is_on_the_entry(database: &TestDatabase) {
        let (office, wren, first) = decided(database).await;
        office.on("03-27");
        appoint_maker(&office).await;
        let earlier = endorse(&office, &wren.case, "2026-03-20").await;
        let entry = only_entry(&office).await;
        assert_eq!(shown(&entry, "id"), json!([earlier["id"], first["id"]]));
        says(&text(&entry["decisions"][0]["summary"]), "Decided outside panel on 20 March 2026");
    }

    async fn two_decisions_at_once_give_one_entry(database: &TestDatabase) {
        let office = Office::with(database, "bradford", "permanence_panel").await;
        let wren = office.booked("Wren", MATCH, json!({})).await;
        appoint_maker(&office).await;
        office.sit().await;
        tokio::join!(
            office.decide(&wren, "approved", json!({})),
            endorse(&office, &wren.case, "2026-03-25")
        );
        assert_eq!(shown(&only_entry(&office).await, "outcome"), json!(["approved", "approved"]));
    }

    async fn a_closed_case_does_not_prevent_the_decision(database: &TestDatabase) {
        let office = Office::with(database, "bradford", "permanence_panel").await;
        let wren = office.booked("Wren", MATCH, json!({})).await;
        office.sit().await;
        office.on("03-27");
        let closure = json!({ "closedOn": "2026-03-26", "reason": "Moved to another council." });
        office.head().put(&format!("/cases/{}/closure", wren.case), closure).ok().await;
        let made = office.decide(&wren, "approved", json!({})).await;
        assert_eq!(shown(&only_entry(&office).await, "id"), json!([made["id"]]));
    }

    async fn only_those_with_access_see_a_restricted_childs_entry(database: &TestDatabase) {
        let (office, wren, made) = decided(database).await;
        let path = format!("/tracker-entries/{}", id(&only_entry(&office).await));
        let restriction = json!({ "restricted": true, "reason": "A relative works here." });
        office.head().put(&format!("/cases/{}/restriction", wren.case), restriction).ok().await;

        let other = office.user("other", Role::HeadOfService);
        assert!(sheet(&other).await.is_empty());
        other.get(&path).await.expect(404);
        assert_eq!(shown(&office.worker().get(&path).ok().await, "id"), json!([made["id"]]));
    }
);
