//! The demo's coming and past sittings, with their bookings, papers and minutes.

use permanence_http::openapi::{list, set};
use reqwest::Method;
use serde_json::{Value, json};

use super::{EXTERNAL, Examples};
use crate::Failure;
use crate::demo::json::{at, text};
use crate::remote::unless_refused;

impl Examples<'_> {
    /// Creates a sitting in four weeks with a case that has all its papers, and the other coming sittings that the examples need.
    pub(super) async fn agenda(&self, case: &str, next: Option<&str>) -> Result<(), Failure> {
        let Some(sitting) = self.sitting(28).await? else { return Ok(()) };
        self.set_default("sittingId", at(&sitting, "/id"));
        if let Some(made) = self.booked(case, &sitting).await? {
            self.set_default("bookingId", at(&made, "/booking/id"));
            let booked = at(&made, "/booking");
            let body = |case: &str| {
                json!({
                    "caseId": case, "sittingId": booked["sittingId"], "requestType": booked["requestType"],
                    "requestedBy": booked["requestedBy"],
                })
            };
            self.set_body("putExternalBooking", body(case));
            self.set_body("createBooking", body(next.unwrap_or(case)));
            // Not every panel's first request is about carers.
            self.set_body("setBookingCarers", json!({ "carers": [] }));
        }
        for operation in ["deferBooking", "withdrawBooking", "moveBooking"] {
            let Some(case) = self.spare() else { break };
            if let Some(made) = self.book(&case, &sitting, &json!([])).await? {
                self.set_for(operation, "bookingId", at(&made, "/booking/id"));
            }
        }
        self.other_sittings().await
    }

    /// Creates a sitting on the first free day of a week that begins at this distance from today.
    pub(super) async fn sitting(&self, after: i64) -> Result<Option<Value>, Failure> {
        let bodies = (after..after + 7).map(|days| json!({ "heldOn": self.day(days) }));
        unless_refused(self.staff.call_sitting(bodies).await)
    }

    /// Creates sittings that can be moved, reinstated and changed.
    async fn other_sittings(&self) -> Result<(), Failure> {
        self.set_body("createSitting", json!({ "heldOn": self.day(119) }));
        if let Some(target) = self.sitting(84).await? {
            let reason = "The carers asked for more time.";
            self.set_body(
                "moveBooking",
                json!({ "sittingId": at(&target, "/id"), "reason": reason }),
            );
        }
        if let Some(changed) = self.sitting(91).await? {
            self.set_for("updateSitting", "sittingId", at(&changed, "/id"));
            self.set_body("updateSitting", json!({ "location": "Committee room 2" }));
        }
        if let (Some(sitting), Some(case)) = (self.sitting(105).await?, self.spare())
            && let Some(made) = self.book(&case, &sitting, &json!([])).await?
        {
            let booking = at(&made, "/booking");
            let start = booking["slotStartTime"].as_str().unwrap_or("10:00");
            let entry = json!({ "bookingId": booking["id"], "slotStartTime": start });
            self.set_for("setAgendaTimes", "sittingId", at(&sitting, "/id"));
            self.set_body("setAgendaTimes", json!({ "entries": [entry] }));
            let guest = json!({ "name": "Robin Heath", "role": "foster_carer" });
            self.set_for("recordAttendanceAtItem", "bookingId", &booking["id"]);
            self.set_body("recordAttendanceAtItem", json!({ "guests": [guest] }));
        }
        if let Some(cancelled) = self.sitting(98).await? {
            let path = format!("/sittings/{}", text(&cancelled, "/id"));
            let body = json!({ "status": "cancelled", "reason": "The room is flooded." });
            if self.staff.try_send(Method::PATCH, &path, &body).await?.is_some() {
                self.set_for("reinstateSitting", "sittingId", at(&cancelled, "/id"));
            }
        }
        Ok(())
    }

    /// Creates past sittings, whose minutes can be drafted, changed, sent back, approved and distributed.
    pub(super) async fn minutes(&self) -> Result<(), Failure> {
        if let Some(sitting) = self.sitting(-7).await? {
            self.set_for("draftMinutes", "sittingId", at(&sitting, "/id"));
        }
        let day = self.as_of;
        self.set_body(
            "updateMinutes",
            json!({ "opening": "The minutes of the last meeting were agreed." }),
        );
        self.set_body("approveSittingMinutes", json!({ "approvedOn": day }));
        let operations =
            ["updateMinutes", "approveSittingMinutes", "distributeMinutes", "sendMinutesBack"];
        for (operation, days) in operations.into_iter().zip([-14, -21, -28, -35]) {
            let Some(sitting) = self.sitting(days).await? else { continue };
            let Some(draft) = unless_refused(self.staff.draft_minutes(&sitting).await)? else {
                continue;
            };
            if operation == "distributeMinutes" {
                let path = format!("/minutes/{}/approval", text(&draft, "/minutes/id"));
                self.post(&path, json!({ "approvedOn": day })).await?;
            }
            self.set_for(operation, "minutesId", at(&draft, "/minutes/id"));
        }
        Ok(())
    }

    /// Books a case with the first type of request and role that the policy accepts. `external` has its ids in other systems.
    pub(super) async fn book(
        &self,
        case: &str,
        sitting: &Value,
        external: &Value,
    ) -> Result<Option<Value>, Failure> {
        let (roles, kinds) = (self.codes("roles"), self.codes("request_types"));
        let pairs =
            roles.iter().take(3).flat_map(|role| kinds.iter().map(move |kind| (role, kind)));
        let request = |kind: &Value, role: &Value| json!({ "requestType": kind, "requestedBy": role, "externalRefs": external });
        let known = self.body_of("createBooking");
        let known = known.iter().map(|known| request(&known["requestType"], &known["requestedBy"]));
        let requests = known.chain(pairs.map(|(role, kind)| request(&json!(kind), &json!(role))));
        self.remember("createBooking", self.staff.book(case, sitting, requests).await)
    }

    /// Submits a paper with a file, which no other example withdraws, and a paper with a link.
    async fn paper_to_read(&self, booking: &str) -> Result<(), Failure> {
        let path = format!("{booking}/papers");
        if let Some(with) = self.post(&path, json!({ "document": "life_story_work" })).await? {
            let paper = self.staff.attach_file(&with).await?;
            self.set_for("uploadPaperFile", "paperId", &paper);
            self.set_for("downloadPaperFile", "paperId", &paper);
        }
        let link = "https://documents.example.org/88121";
        self.post(&path, json!({ "document": "review_record", "link": link })).await?;
        Ok(())
    }

    /// Books a case with all its papers, each received in time, and with legal advice. Another system has ids for them.
    async fn booked(&self, case: &str, sitting: &Value) -> Result<Option<Value>, Failure> {
        let external = json!([{ "system": "case_system", "id": EXTERNAL }]);
        let Some(made) = self.book(case, sitting, &external).await? else { return Ok(None) };
        let path = format!("/bookings/{}", text(&made, "/booking/id"));
        let roles = self.codes("roles");
        let received = self.day(-28);
        let fields = json!({
            "receivedAt": format!("{received}T09:00:00Z"), "submittedBy": roles.first(), "externalRefs": external,
        });
        for entry in list(made.get("checklist")) {
            let submitted = self.staff.submit_paper(&made, entry, &fields).await;
            if let Some(with) = self.remember("submitPaperwork", submitted)? {
                self.set_default("paperId", at(&with, "/papers/0/id"));
                self.staff.attach_file(&with).await?;
            }
        }
        self.paper_to_read(&path).await?;
        let advice = std::iter::once(json!("local_authority_lawyer"))
            .chain(roles.iter().map(|role| json!(role)))
            .map(|role| json!({ "givenBy": role, "advice": "The plan can go to panel." }));
        let path = format!("{path}/legal-advice");
        self.try_bodies("recordLegalAdvice", Method::POST, &path, advice).await?;
        if let Some(mut paper) = self.body_of("submitPaperwork") {
            set(&mut paper, "bookingId", at(&made, "/booking/id").clone());
            self.set_body("putExternalPaper", paper);
        }
        Ok(Some(made))
    }
}
