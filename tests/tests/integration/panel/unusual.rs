//! What is unusual but can be meant is saved with a warning, or refused for a client that wants to ask its user first.

use permanence_api::auth::Role::{HeadOfService, PanelAdministrator, SocialWorker};
use serde_json::{Value, json};

use crate::on_both_databases;
use crate::support::{Callers as _, Day, NOW, id};

const MATCH: &str = "permanent_fostering_match";
const SUPPORT: &str = "special_guardianship_support";

fn asking(mut body: Value) -> Value {
    body["refuseIfUnusual"] = json!(true);
    body
}

fn unusual(pointer: &str) -> [(String, String); 1] {
    [(pointer.to_owned(), "unusual".to_owned())]
}

fn warnings(saved: &Value) -> Vec<&str> {
    saved["warnings"]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(|it| it["code"].as_str())
        .collect()
}

async fn sitting(day: &Day, on: &str) -> String {
    let body = asking(json!({ "heldOn": on }));
    id(&day.post(PanelAdministrator, "/sittings", body).created().await["made"][0])
}

fn booking(case: &str, sitting: &str, kind: &str) -> Value {
    json!({ "caseId": case, "sittingId": sitting, "requestType": kind })
}

on_both_databases!(
    async fn a_sitting_in_the_past_or_far_ahead(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let clerk = day.by(PanelAdministrator).any_version();
        let path = format!("/sittings/{}", sitting(&day, "2026-03-25").await);
        for on in ["2025-12-17", "2062-03-25"] {
            let body = asking(json!({ "heldOn": on }));
            assert_eq!(clerk.post("/sittings", &body).await.faults(), unusual("/heldOn"));
            assert_eq!(clerk.patch(&path, &body).await.faults(), unusual("/heldOn"));
        }
        let season = json!({ "from": "2026-02-01", "to": "2026-04-30" });
        assert_eq!(
            clerk.post("/sittings", asking(season.clone())).await.faults(),
            unusual("/from")
        );
        assert_eq!(clerk.get("/sittings").items().await.len(), 1);
        let made = clerk.post("/sittings", &season).created().await;
        assert_eq!(warnings(&made), ["sitting_in_past"]);
        clerk.post("/sittings", asking(season)).created().await;

        let moved = clerk.patch(&path, json!({ "heldOn": "2026-02-02" })).ok().await;
        assert_eq!(warnings(&moved), ["sitting_in_past"]);
        for change in [json!({ "location": "Room 2" }), json!({ "heldOn": "2026-03-26" })] {
            clerk.patch(&path, asking(change)).ok().await;
        }
    }

    async fn a_second_booking_and_one_before_the_birth(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let (clerk, worker) = (day.by(PanelAdministrator).any_version(), day.by(SocialWorker));
        let (march, april) = (sitting(&day, "2026-03-25").await, sitting(&day, "2026-04-29").await);
        let case = worker.case("CH-1").set("socialWorker", "test-social_worker").id().await;
        let first = worker.post("/bookings", asking(booking(&case, &march, MATCH))).created().await;
        assert_eq!(first.get("warnings"), None);
        worker.post("/bookings", asking(booking(&case, &april, SUPPORT))).created().await;

        let again = booking(&case, &april, MATCH);
        let refused = worker.post("/bookings", asking(again.clone())).await;
        assert_eq!(refused.faults(), unusual("/sittingId"));
        assert!(refused.text.contains("already booked for this request on 25 March 2026"));
        let second = worker.post("/bookings", again).created().await;
        assert_eq!(warnings(&second), ["request_booked_twice"]);

        let path = format!("/bookings/{}/relocation", id(&first));
        let to =
            asking(json!({ "sittingId": sitting(&day, "2026-05-27").await, "reason": "Later." }));
        assert_eq!(clerk.post(&path, &to).await.faults(), unusual("/sittingId"));
        let withdrawal = format!("/bookings/{}/withdrawal", id(&second));
        clerk.post(&withdrawal, json!({ "reason": "Booked twice." })).ok().await;
        clerk.post(&path, &to).ok().await;

        let baby = clerk.case("CH-2").set("dateOfBirth", "2026-02-25").id().await;
        let past = clerk.post("/sittings", json!({ "heldOn": "2026-01-28" })).created().await;
        let early = booking(&baby, &id(&past["made"][0]), MATCH);
        assert_eq!(
            clerk.post("/bookings", asking(early.clone())).await.faults(),
            unusual("/sittingId")
        );
        assert_eq!(warnings(&clerk.post("/bookings", early).created().await), ["before_birth"]);
    }

    async fn siblings_whom_no_record_links(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let (clerk, march) = (day.by(PanelAdministrator), sitting(&day, "2026-03-25").await);
        let first = clerk.booking(&clerk.case("CH-1").id().await, &march, MATCH).id().await;
        let with = |case: &str| {
            let mut body = booking(case, &march, MATCH);
            body["withBookingId"] = json!(first);
            body
        };
        let (lark, pip) = (clerk.case("CH-2").id().await, clerk.case("CH-3").id().await);
        let refused = clerk.post("/bookings", asking(with(&lark))).await;
        assert_eq!(refused.faults(), unusual("/withBookingId"));
        let link = json!({ "kind": "sibling", "startedOn": "2026-01-05", "details": { "person": "CH-1" } });
        clerk.post(&format!("/cases/{lark}/care-events"), link).created().await;
        clerk.post("/bookings", asking(with(&lark))).created().await;
        let saved = clerk.post("/bookings", with(&pip)).created().await;
        assert_eq!(warnings(&saved), ["siblings_not_linked"]);
    }

    async fn times_that_overlap_another_session_or_leave_their_own(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let clerk = day.by(PanelAdministrator).any_version();
        let march = sitting(&day, "2026-03-25").await;
        let one = clerk.booking(&clerk.case("CH-1").id().await, &march, MATCH).id().await;
        let other = clerk.booking(&clerk.case("CH-2").id().await, &march, SUPPORT);
        let other = other.set("session", "sgo_morning").id().await;
        let path = format!("/sittings/{march}/agenda/times");
        let slot = |id: &str, from: &str, to: &str| json!({ "bookingId": id, "slotStartTime": from, "slotEndTime": to });
        let apart =
            json!({ "entries": [slot(&one, "10:00", "10:30"), slot(&other, "10:30", "11:00")] });
        clerk.put(&path, asking(apart)).ok().await;
        for (from, to, code) in
            [("10:10", "10:40", "times_overlap"), ("14:30", "15:00", "outside_session")]
        {
            let times = json!({ "entries": [slot(&other, from, to)] });
            let refused = clerk.put(&path, asking(times.clone())).await;
            assert_eq!(refused.faults(), unusual("/entries/0/slotStartTime"));
            assert_eq!(warnings(&clerk.put(&path, times).ok().await), [code]);
        }
    }

    async fn a_decision_outside_panel_before_the_birth(database: &TestDatabase) {
        let day = Day::at(database, "east-riding", NOW).await;
        let head = day.by(HeadOfService);
        let baby = head.case("CH-1").set("dateOfBirth", "2026-02-25").id().await;
        let form = format!("/cases/{baby}/urgent-decision-form?requestType={SUPPORT}");
        let schema = head.get(&form).ok().await["outcomes"][0]["schema"].take();
        let mut body = crate::support::filled_on("2026-03-02", &schema, false);
        body["decidedOn"] = json!("2025-02-20");
        let refused = head.post("/urgent-decisions", &body).await;
        assert_eq!(refused.faults(), [("/decidedOn".to_owned(), "out_of_order".to_owned())]);
        body["decidedOn"] = json!("2026-02-20");
        let refused = head.post("/urgent-decisions", asking(body.clone())).await;
        assert_eq!(refused.faults(), unusual("/decidedOn"));
        assert!(
            head.post("/urgent-decisions", body).await.expect(201).text.contains("before_birth")
        );
    }
);
