//! Sittings, bookings with their papers, and minutes.

use permanence_http::openapi::set;
use permanence_service::codes::words;
use reqwest::Method;
use serde_json::{Value, json};

use super::{EXTERNAL, Panel, at, text};
use crate::cli::Failure;
use crate::cli::demo::children::invented_paper;

impl Panel<'_> {
    /// A sitting in four weeks with a case that has all its papers, and what the examples need of other sittings.
    pub(super) async fn agenda(&self, case: &str, next: Option<&str>) -> Result<(), Failure> {
        let Some(sitting) = self.sitting(28).await? else { return Ok(()) };
        self.value("sittingId", at(&sitting, "/id"));
        if let Some(made) = self.booked(case, &sitting).await? {
            self.value("bookingId", at(&made, "/booking/id"));
            let booked = at(&made, "/booking");
            let body = |case: &str| {
                json!({
                    "caseId": case, "sittingId": booked["sittingId"], "requestType": booked["requestType"],
                    "requestedBy": booked["requestedBy"],
                })
            };
            self.body("putExternalBooking", body(case));
            self.body("createBooking", body(next.unwrap_or(case)));
            // Not every panel's first request is about carers.
            self.body("setBookingCarers", json!({ "carers": [] }));
        }
        for operation in ["deferBooking", "withdrawBooking", "moveBooking"] {
            let Some(case) = self.spare() else { break };
            if let Some(made) = self.book(&case, &sitting, &json!([])).await? {
                self.own(operation, "bookingId", at(&made, "/booking/id"));
            }
        }
        self.other_sittings().await
    }

    /// Creates a sitting on the first free day of a week that begins at this distance from today.
    pub(super) async fn sitting(&self, after: i64) -> Result<Option<Value>, Failure> {
        for days in after..after + 7 {
            if let Some(made) = self.post("/sittings", json!({ "heldOn": self.day(days) })).await? {
                return Ok(made.pointer("/made/0").cloned());
            }
        }
        Ok(None)
    }

    /// Sittings that can be moved, reinstated and changed.
    async fn other_sittings(&self) -> Result<(), Failure> {
        self.body("createSitting", json!({ "heldOn": self.day(119) }));
        if let Some(target) = self.sitting(84).await? {
            let reason = "The carers asked for more time.";
            self.body("moveBooking", json!({ "sittingId": at(&target, "/id"), "reason": reason }));
        }
        if let Some(changed) = self.sitting(91).await? {
            self.own("updateSitting", "sittingId", at(&changed, "/id"));
            self.body("updateSitting", json!({ "location": "Committee room 2" }));
        }
        if let (Some(sitting), Some(case)) = (self.sitting(105).await?, self.spare())
            && let Some(made) = self.book(&case, &sitting, &json!([])).await?
        {
            let booking = at(&made, "/booking");
            let start = booking["slotStartTime"].as_str().unwrap_or("10:00");
            let entry = json!({ "bookingId": booking["id"], "slotStartTime": start });
            self.own("setAgendaTimes", "sittingId", at(&sitting, "/id"));
            self.body("setAgendaTimes", json!({ "entries": [entry] }));
            let guest = json!({ "name": "Robin Heath", "role": "foster_carer" });
            self.own("recordAttendanceAtItem", "bookingId", &booking["id"]);
            self.body("recordAttendanceAtItem", json!({ "guests": [guest] }));
        }
        if let Some(cancelled) = self.sitting(98).await? {
            let path = format!("{}/sittings/{}", self.base, text(&cancelled, "/id"));
            let body = json!({ "status": "cancelled", "reason": "The room is flooded." });
            if self.remote.attempt(Method::PATCH, &path, &body).await?.is_some() {
                self.own("reinstateSitting", "sittingId", at(&cancelled, "/id"));
            }
        }
        Ok(())
    }

    /// Past sittings, whose minutes can be drafted, changed, sent back, approved and distributed.
    pub(super) async fn minutes(&self) -> Result<(), Failure> {
        if let Some(sitting) = self.sitting(-7).await? {
            self.own("draftMinutes", "sittingId", at(&sitting, "/id"));
        }
        let day = self.as_of;
        self.body(
            "updateMinutes",
            json!({ "opening": "The minutes of the last meeting were agreed." }),
        );
        self.body("approveSittingMinutes", json!({ "approvedOn": day }));
        let operations =
            ["updateMinutes", "approveSittingMinutes", "distributeMinutes", "sendMinutesBack"];
        for (operation, days) in operations.into_iter().zip([-14, -21, -28, -35]) {
            let Some(sitting) = self.sitting(days).await? else { continue };
            let path = format!("/sittings/{}/minutes", text(&sitting, "/id"));
            let Some(draft) = self.post(&path, json!({})).await? else { continue };
            if operation == "distributeMinutes" {
                let path = format!("/minutes/{}/approval", text(&draft, "/minutes/id"));
                self.post(&path, json!({ "approvedOn": day })).await?;
            }
            self.own(operation, "minutesId", at(&draft, "/minutes/id"));
        }
        Ok(())
    }

    pub(super) async fn book(
        &self,
        case: &str,
        sitting: &Value,
        external: &Value,
    ) -> Result<Option<Value>, Failure> {
        let (roles, kinds) = (self.codes("roles"), self.codes("request_types"));
        let pairs =
            roles.iter().take(3).flat_map(|role| kinds.iter().map(move |kind| (role, kind)));
        let body = |kind: &Value, role: &Value| {
            json!({
                "caseId": case, "sittingId": sitting["id"], "requestType": kind, "requestedBy": role, "externalRefs": external,
            })
        };
        let known = self.body_of("createBooking");
        let known = known.iter().map(|known| body(&known["requestType"], &known["requestedBy"]));
        let bodies = known.chain(pairs.map(|(role, kind)| body(&json!(kind), &json!(role))));
        self.first("createBooking", Method::POST, "/bookings", bodies).await
    }

    /// Gives the latest paper of a booking an invented PDF file, and returns the id of the paper.
    async fn file(&self, booking: &Value) -> Result<Value, Failure> {
        let papers = at(booking, "/papers").as_array();
        let Some(paper) = papers.and_then(|all| all.last()) else { return Ok(Value::Null) };
        let content = invented_paper(words(&text(paper, "/document")))?;
        self.remote
            .upload(&format!("{}/papers/{}/file", self.base, text(paper, "/id")), content)
            .await?;
        Ok(at(paper, "/id").clone())
    }

    /// A paper with a file that no other example withdraws, and one with a link.
    async fn paper_to_read(&self, booking: &str) -> Result<(), Failure> {
        let path = format!("{booking}/papers");
        if let Some(with) = self.post(&path, json!({ "document": "life_story_work" })).await? {
            let paper = self.file(&with).await?;
            self.own("uploadPaperFile", "paperId", &paper);
            self.own("downloadPaperFile", "paperId", &paper);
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
        for entry in made.get("checklist").and_then(Value::as_array).into_iter().flatten() {
            let document = text(entry, "/document");
            let document = document.split('|').next().unwrap_or_default();
            let body = json!({
                "document": document, "receivedAt": format!("{received}T09:00:00Z"), "submittedBy": roles.first(),
                "externalRefs": external,
            });
            let papers = format!("{path}/papers");
            let sent = self.first("submitPaperwork", Method::POST, &papers, [body]).await?;
            if let Some(with) = sent {
                self.value("paperId", at(&with, "/papers/0/id"));
                self.file(&with).await?;
            }
        }
        self.paper_to_read(&path).await?;
        let advice = std::iter::once(json!("local_authority_lawyer"))
            .chain(roles.iter().map(|role| json!(role)))
            .map(|role| json!({ "givenBy": role, "advice": "The plan can go to panel." }));
        let path = format!("{path}/legal-advice");
        self.first("recordLegalAdvice", Method::POST, &path, advice).await?;
        if let Some(mut paper) = self.body_of("submitPaperwork") {
            set(&mut paper, "bookingId", at(&made, "/booking/id").clone());
            self.body("putExternalPaper", paper);
        }
        Ok(Some(made))
    }
}
