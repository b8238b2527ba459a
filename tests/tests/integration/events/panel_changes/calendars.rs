//! A calendar shows when papers are due, and follows moves and cancellations.

use std::collections::BTreeMap;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{ADMINISTRATOR, Council};
use crate::on_both_databases;
use crate::support::{Callers, NOW, id};

/// The properties of an entry by their names, with any parameters.
type Entry = BTreeMap<String, String>;

/// A program that subscribes to a calendar.
struct Subscriber {
    path: String,
    text: String,
    /// Every entry that it has seen, by its id.
    entries: BTreeMap<String, Entry>,
}

impl Subscriber {
    async fn new(council: &Council, role: Role, feed: Value) -> Self {
        let path = council.post(role, "/calendar-feeds", feed).success().await["path"].clone();
        let path = path.as_str().expect("a path").to_owned();
        let mut new = Self { path, text: String::new(), entries: BTreeMap::new() };
        new.refresh(council).await;
        new
    }

    async fn of_worker(council: &Council) -> Self {
        let person =
            json!({ "reference": "test-social_worker", "name": "Rowan Ashdown", "kind": "staff" });
        council.post(ADMINISTRATOR, "/people", person).success().await;
        Self::new(council, Role::SocialWorker, json!({})).await
    }

    /// Reads the calendar again, and checks what holds for each.
    async fn refresh(&mut self, council: &Council) {
        self.text = council.app.get(&self.path).send().await.expect(200).text;
        let text = self.text.replace("\r\n ", "");
        for hidden in ["CLASS:", "CH-", "Wren", "Finch"] {
            assert!(!text.contains(hidden), "{hidden}: {text}");
        }
        let mut ids = Vec::new();
        for part in text.split("BEGIN:VEVENT\r\n").skip(1) {
            let lines = part.lines().take_while(|line| *line != "END:VEVENT");
            let pairs = lines.map(|line| line.split_once(':').expect("a property"));
            let entry: Entry =
                pairs.map(|(name, value)| (name.to_owned(), value.replace("\\,", ","))).collect();
            let uid = entry["UID"].replace("@permanence", "");
            assert!(!ids.contains(&uid), "{uid} is there twice");
            assert_eq!(entry["STATUS"] == "CANCELLED", entry["SUMMARY"].starts_with("Cancelled: "));
            if let Some(known) = self.entries.insert(uid.clone(), entry.clone()) {
                let sequence = |entry: &Entry| entry["SEQUENCE"].parse::<i32>().expect("a number");
                assert!(
                    known == entry || sequence(&entry) > sequence(&known),
                    "{known:?} became {entry:?}"
                );
            }
            ids.push(uid);
        }
    }

    #[track_caller]
    fn has(&self, id: &str, wanted: &[(&str, &str)]) {
        assert!(
            self.text.replace("\r\n ", "").contains(&format!("UID:{id}@")),
            "{id}: {}",
            self.text
        );
        for (name, value) in wanted {
            assert_eq!(
                self.entries[id].get(*name).map(String::as_str),
                Some(*value),
                "{}",
                self.text
            );
        }
    }
}

const MATCH: &str = "permanent_fostering_match";

on_both_databases!(
    async fn a_worker_follows_a_booking_through_moves_and_cancellations(database: &TestDatabase) {
        let council = Council::at(database, "bradford", NOW).await;
        let mut worker = Subscriber::of_worker(&council).await;
        assert!(
            worker.entries.is_empty()
                && worker.text.ends_with("END:VTIMEZONE\r\nEND:VCALENDAR\r\n"),
            "{}",
            worker.text
        );
        let (march, april) = (
            council.sitting("2026-03-24", "Room 2").await,
            council.sitting("2026-04-21", "Town Hall").await,
        );
        let mut panel =
            Subscriber::new(&council, ADMINISTRATOR, json!({ "panel": march["panel"] })).await;
        let booking = council.book(&council.case("CH-1").await, &march, MATCH).await;
        let (slot, papers) = (&id(&booking), &format!("{}-papers", id(&booking)));
        worker.refresh(&council).await;
        worker.has(slot, &[("DTSTART", "20260324T130000Z"), ("LOCATION", "Room 2")]);
        let title = "Paperwork due at 13:00 (Permanence panel: one of your cases, 24 March)";
        worker.has(papers, &[("DTSTART", "20260319T130000Z"), ("SUMMARY", title)]);
        let due = panel.entries.iter().find(|(id, entry)| {
            id.contains("paperworkDueAt") && entry["SUMMARY"].contains("24 March")
        });
        let due = &due.unwrap_or_else(|| panic!("{}", panel.text)).0.clone();
        panel.has(due, &[("DTSTART", "20260319T130000Z")]);

        // Into summer time. The sitting gets a higher version than the one to which the booking moves next.
        let first = format!("/sittings/{}", id(&march));
        for change in [
            json!({ "location": "Room 3" }),
            json!({ "location": "Room 4" }),
            json!({ "heldOn": "2026-04-07", "reason": "Wren asked." }),
        ] {
            council.by(ADMINISTRATOR).patch_json(&first, change).success().await;
            worker.refresh(&council).await;
            panel.refresh(&council).await;
        }
        let moved = ("DESCRIPTION", "The sitting was moved from 24 March.");
        worker.has(slot, &[("DTSTART", "20260407T120000Z"), ("LOCATION", "Room 4"), moved]);
        worker.has(papers, &[("DTSTART", "20260402T120000Z")]);
        panel.has(due, &[("DTSTART", "20260402T120000Z")]);

        let mut act = async |path: String, mut body: Value, title: &str| {
            body["reason"] = json!("Wren Finch is ill.");
            match body["status"].is_string() {
                true => council.by(ADMINISTRATOR).patch_json(&path, body).success().await,
                false => council.post(Role::HeadOfService, &path, body).success().await,
            };
            worker.refresh(&council).await;
            panel.refresh(&council).await;
            worker.has(
                slot,
                &[("SUMMARY", title), ("DTSTART", "20260421T120000Z"), ("LOCATION", "Town Hall")],
            );
            worker.has(
                papers,
                &[("STATUS", &worker.entries[slot]["STATUS"]), ("DTSTART", "20260416T120000Z")],
            );
        };
        let (item, second) = (format!("/bookings/{slot}"), format!("/sittings/{}", id(&april)));
        let listed = "Permanence panel: one of your cases";
        act(format!("{item}/relocation"), json!({ "sittingId": april["id"] }), listed).await;
        act(second.clone(), json!({ "status": "cancelled" }), &format!("Cancelled: {listed}"))
            .await;
        act(format!("{second}/reinstatement"), json!({}), listed).await;
        act(format!("{item}/deferral"), json!({}), &format!("Cancelled: {listed} (deferred)"))
            .await;
        act(format!("{item}/relocation"), json!({ "sittingId": april["id"] }), listed).await;
        act(format!("{item}/withdrawal"), json!({}), &format!("Cancelled: {listed} (withdrawn)"))
            .await;
        let left = format!("Cancelled: {listed} (moved to 21 April)");
        worker.has(
            &format!("{slot}-{}", id(&march)),
            &[("SUMMARY", &left), ("DTSTART", "20260407T120000Z")],
        );
    }

    async fn a_booking_without_papers_is_cancelled_although_no_job_has_run(
        database: &TestDatabase,
    ) {
        let council = Council::at(database, "derby", NOW).await;
        let mut worker = Subscriber::of_worker(&council).await;
        let sitting = council.sitting("2026-03-25", "Room 2").await;
        let booking = council.book(&council.case("CH-1").await, &sitting, MATCH).await;
        worker.refresh(&council).await;
        worker.has(&format!("{}-papers", id(&booking)), &[("DTSTART;VALUE=DATE", "20260318")]);
        worker.refresh(&Council::at(database, "derby", "2026-03-24T09:00:00Z").await).await;
        let title = "Cancelled: Permanence panel: one of your cases (papers missing)";
        worker.has(&id(&booking), &[("SUMMARY", title)]);
    }

    async fn a_booking_on_the_waiting_list_is_not_confirmed(database: &TestDatabase) {
        let council = Council::at(database, "derby", NOW).await;
        let mut worker = Subscriber::of_worker(&council).await;
        let sitting = council.sitting("2026-03-25", "Room 2").await;
        council
            .by(ADMINISTRATOR)
            .patch_json(&format!("/sittings/{}", id(&sitting)), json!({ "capacity": 1 }))
            .success()
            .await;
        let first = council.book(&council.case("CH-1").await, &sitting, MATCH).await;
        let waits = json!({ "caseId": council.case("CH-2").await["id"], "sittingId": sitting["id"], "requestType": MATCH,
            "requestedBy": "social_worker", "waitIfFull": true });
        let waits = council.post(ADMINISTRATOR, "/bookings", waits).success().await;
        worker.refresh(&council).await;
        worker.has(&id(&waits["booking"]), &[("STATUS", "TENTATIVE")]);
        let path = format!("/bookings/{}/withdrawal", id(&first));
        council.post(ADMINISTRATOR, &path, json!({ "reason": "Not needed." })).success().await;
        worker.refresh(&council).await;
        worker.has(&id(&waits["booking"]), &[("STATUS", "CONFIRMED")]);
    }
);
