//! Attendance follows the room.

use permanence_api::auth::Role::{DataProtectionOfficer, HeadOfService, PanelAdministrator};
use serde_json::{Value, json};

use super::Panel;
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers as _, id};

const ALL: [usize; 3] = [0, 1, 2];

async fn is_intact(panel: &Panel) -> bool {
    let chain = panel.day.get(DataProtectionOfficer, "/audit-chain?compareRecords=true").ok().await;
    chain["intact"] == true
}

on_both_databases!(
    async fn a_member_who_leaves_takes_no_quorum_from_earlier_decisions(database: &TestDatabase) {
        let panel = Panel::new(database).await;
        panel.room(0, &ALL, json!({})).await.expect(200);
        let first = format!("/decisions/{}", id(&panel.decide(0, json!({})).await));
        let left = panel.room(1, &[0, 1], json!({ "keepQuorum": true })).await.expect(200).json();
        assert_eq!(left["quorum"]["state"], "not_quorate");
        assert_eq!(panel.hearing(3).await["quorum"]["state"], "not_quorate");
        assert_eq!(panel.clerk().get(&first).ok().await["quorum"], "quorate");
        let minutes = panel.minutes().await;
        let page = panel.page(&format!("{minutes}/page")).await;
        assert!(page.contains("(left before item 2)"), "{page}");
        assert_eq!(page.matches("Indy Fenn").count(), 1, "{page}");
        let extract = panel.page(&format!("{minutes}/page?caseId={}", panel.cases[1])).await;
        assert!(!extract.contains("Indy Fenn") && extract.contains("Sasha Moor"), "{extract}");

        // She comes back for the siblings.
        panel.room(2, &ALL, json!({})).await.expect(200);
        assert_eq!(panel.hearing(3).await["quorum"]["state"], "quorate");
        let seats = panel.clerk().get(&minutes).ok().await["presentForSitting"].take();
        assert_eq!(seats[2]["note"], "away for item 2");

        // To say that she missed the first item is a correction, which needs a second request.
        let refused = panel.room(0, &[0, 1], json!({ "keepQuorum": true })).await.expect(409);
        assert_eq!(refused.faults(), [("/keepQuorum".to_owned(), "not_quorate".to_owned())]);
        let whole =
            json!({ "present": [], "membersPresent": panel.members[..2], "keepQuorum": true });
        panel
            .clerk()
            .put(&format!("/sittings/{}/attendance", panel.sitting), whole)
            .await
            .expect(409);
        assert_eq!(panel.clerk().get(&first).ok().await["quorum"], "quorate");
        panel.room(0, &[0, 1], json!({})).await.expect(200);
        assert_eq!(panel.clerk().get(&first).ok().await["quorum"], "not_quorate");
        let seats = panel.clerk().get(&minutes).ok().await["presentForSitting"].take();
        assert_eq!(seats[2], Value::Null, "she has left for the later items too");
        panel.room(1, &ALL, json!({})).await.expect(200);
        let seats = panel.clerk().get(&minutes).ok().await["presentForSitting"].take();
        assert_eq!(seats[2]["note"], "arrived after item 1");
        assert!(is_intact(&panel).await);
    }

    async fn a_guest_is_named_only_in_their_childs_minute_and_can_be_redacted(
        database: &TestDatabase,
    ) {
        let panel = Panel::new(database).await;
        let visitors = json!({
            "workersPresent": ["test-social_worker"],
            "guests": [{ "name": "Robin Heath", "role": "foster_carer" }, { "name": "jo", "role": "parent" }],
        });
        panel.room(0, &ALL, visitors).await.expect(200);
        let minutes = panel.minutes().await;
        let of = |case: usize| format!("{minutes}/page?caseId={}", panel.cases[case]);
        let (own, other) = (panel.page(&of(0)).await, panel.page(&of(1)).await);
        for name in ["Robin Heath, Foster carer", "Rowan Ashdown, Social worker (presenting)"] {
            assert!(own.contains(name) && !other.contains(name), "{name}: {own} {other}");
        }

        // A correction of the whole list begins with the names.
        let sitting = format!("/sittings/{}", panel.sitting);
        let forms = panel.clerk().get(&sitting).ok().await["forms"].take();
        let list = json!({ "present": forms[1]["schema"]["properties"]["present"]["default"] });
        let again = panel.clerk().put(&format!("{sitting}/attendance"), list).ok().await;
        assert_eq!(again["attendance"][4]["name"], "Robin Heath");

        let approval = json!({ "onBehalfOf": "Harper Vale" });
        panel.clerk().post(&format!("{minutes}/approval"), approval).success().await;
        let request = json!({ "caseId": panel.cases[0], "scope": "text", "text": "Robin Heath", "reason": "entered_in_error" });
        let asked =
            id(&panel.day.post(DataProtectionOfficer, "/redactions", request).created().await);
        let path = format!("/redactions/{asked}/decision");
        panel.day.post(HeadOfService, &path, json!({ "status": "approved" })).ok().await;
        let history = format!("/cases/{}/history?limit=200", panel.cases[0]);
        for path in [&sitting, &minutes, &history] {
            let text = panel.day.get(HeadOfService, path).await.expect(200).text;
            assert!(!text.contains("Robin Heath") && text.contains("[removed]"), "{path}: {text}");
        }
        assert!(is_intact(&panel).await);
    }
);

#[tokio::test]
async fn the_chair_is_never_someone_who_stood_down() {
    let panel = Panel::new(&TestDatabase::sqlite()).await;
    let interest = json!({ "attendeeId": panel.members[0], "interest": "Knows the carers.", "standsDown": true });
    let hearing = panel.room(0, &ALL, json!({ "interests": [interest] })).await.expect(200).json();
    assert_eq!(hearing["chairName"], "Sasha Moor");
    assert_eq!(
        hearing["forms"][0]["schema"]["properties"]["interests"]["default"],
        json!([interest])
    );
    assert_eq!(panel.hearing(1).await["chairName"], "Harper Vale");

    let later = panel.clerk().sitting("2026-03-16").id().await;
    let again = panel.clerk().booking(&panel.cases[0], &later, "placement_move").id().await;
    panel.clerk().attend(&later, &json!({ "present": [], "membersPresent": panel.members })).await;
    let hearing = panel.clerk().get(&format!("/bookings/{again}/hearing")).ok().await;
    assert_eq!(hearing["stoodDownBefore"][0]["name"], "Harper Vale");
    assert_eq!(hearing["chairName"], "Sasha Moor");
}

#[tokio::test]
async fn a_member_who_leaves_stays_on_a_hidden_childs_earlier_item() {
    let panel = Panel::new(&TestDatabase::sqlite()).await;
    let guests = json!({ "guests": [{ "name": "Robin Heath", "role": "foster_carer" }] });
    panel.room(0, &ALL, guests).await.expect(200);
    panel.decide(0, json!({})).await;
    let restriction = json!({ "restricted": true, "reason": "A colleague's child." });
    let head = panel.day.by(HeadOfService).any_version();
    head.put(&format!("/cases/{}/restriction", panel.cases[0]), restriction).success().await;
    panel.clerk().get(&panel.path(0, "hearing")).await.expect(404);
    let left = panel.room(1, &[0, 1], json!({ "keepQuorum": true })).await.expect(200);
    assert!(
        !left.text.contains("Robin Heath") && !left.text.contains(&panel.bookings[0]),
        "{}",
        left.text
    );
}

#[tokio::test]
async fn the_list_of_a_sitting_has_workers_for_their_own_children_and_named_apologies() {
    let panel = Panel::new(&TestDatabase::sqlite()).await;
    let path = format!("/sittings/{}/attendance", panel.sitting);
    let mut list = json!({
        "present": [], "membersPresent": panel.members[..2], "membersApologising": [panel.members[1]],
        "workersPresent": ["test-social_worker"], "apologies": [{ "role": "professional", "name": "Toni Brook" }],
    });
    let refused = panel.clerk().put(&path, &list).await.expect(422);
    assert_eq!(refused.faults(), [("/membersApologising/0".to_owned(), "not_both".to_owned())]);
    list["membersApologising"] = json!([panel.members[2]]);
    let saved = panel.clerk().put(&path, &list).ok().await;
    let only =
        saved["attendance"].as_array().expect("a list").iter().map(|it| it["bookingId"].clone());
    assert_eq!(only.skip(2).collect::<Value>(), json!(panel.bookings));
    let minutes = panel.clerk().get(&panel.minutes().await).ok().await;
    assert_eq!(
        [&minutes["apologies"][0]["name"], &minutes["apologies"][1]["name"]],
        ["Toni Brook", "Indy Fenn"]
    );
    assert_eq!(
        minutes["entries"][3]["alsoPresent"],
        json!([{ "role": "social_worker", "name": "Rowan Ashdown" }])
    );

    let stranger = json!({ "present": [panel.cases[0]] });
    let request =
        panel.day.put(PanelAdministrator, &panel.path(0, "attendance"), stranger).if_match("*");
    assert_eq!(request.await.faults(), [("/present/0".to_owned(), "not_found".to_owned())]);
}

#[tokio::test]
async fn a_worker_who_has_left_is_not_offered_as_a_presenter() {
    let panel = Panel::new(&TestDatabase::sqlite()).await;
    let worker = panel.clerk().get("/people?reference=test-social_worker").items().await.remove(0);
    let offered_after = async |last_day: &str| {
        let path = format!("/people/{}", id(&worker));
        panel.clerk().patch(&path, json!({ "leftOn": last_day })).ok().await;
        let sitting = panel.clerk().get(&format!("/sittings/{}", panel.sitting)).ok().await;
        [sitting, panel.hearing(0).await]
            .map(|it| it["forms"].to_string().contains("Rowan Ashdown"))
    };
    assert_eq!(offered_after("2026-03-01").await, [false, false]);
    assert_eq!(offered_after("2026-03-02").await, [true, true], "the sitting is on their last day");
}

#[tokio::test]
async fn a_hearing_says_beforehand_what_the_policy_would_refuse() {
    let mut panel = Panel::new(&TestDatabase::sqlite()).await;
    let (case, sitting) = (&panel.cases[0], &panel.sitting);
    let booking = panel.clerk().booking(case, sitting, "permanent_fostering_match").id().await;
    panel.bookings.push(booking);
    let obstacles = panel.room(4, &ALL, json!({})).await.json()["obstacles"].take();
    assert_eq!((&obstacles[0]["outcome"], &obstacles[1]), (&json!("agreed"), &Value::Null));
    let worker = json!({ "workersPresent": ["test-social_worker"] });
    assert_eq!(panel.room(4, &ALL, worker).await.json()["obstacles"], json!([]));
    panel.decide(4, json!({})).await;
}
