//! Workers book children on the sitting that the server offers, and hand in papers and forms.

use chrono::Datelike as _;
use permanence_tests::support::filled_on;
use serde_json::{Value, json};

use super::{Attempt, Pilot, Problem, Refusal};
use crate::driver::server::{day, items, text};
use crate::fault::Outcome;
use crate::model::staff::Person::{self, Administrator, Worker};

impl Pilot {
    /// The bookings of a case that wait for their sitting.
    pub(super) async fn listed(&self, case_id: &Value) -> Outcome<Vec<Value>> {
        let path = format!("/bookings?caseId={}&status=listed", text(case_id));
        self.server.list(Administrator, &path).await
    }

    async fn next_free(&self, person: Person, request: &str) -> Outcome<Value> {
        let path = format!("/next-free-sitting?requestType={request}");
        Ok(self.server.get(person, &path).allowing(&[403, 404]).await?.json()["sitting"].take())
    }

    pub(super) async fn book(
        &mut self,
        person: Person,
        case_id: &Value,
        request: &str,
    ) -> Outcome<Attempt> {
        let sitting = self.next_free(person, request).await?;
        let mut body = json!({ "caseId": case_id, "sittingId": sitting["id"], "requestType": request, "requestedBy": "social_worker" });
        let path = format!("/cases/{}/booking-form?requestType={request}", text(case_id));
        let form = self.server.get(person, &path).allowing(&[403, 404, 422]).await?.json();
        // The worker confirms the present carers, and names them if the case does not.
        if form["schema"]["properties"]["carers"].is_object() {
            body["carers"] = match items(&form["presentCarers"]) {
                [] => json!(["Robin Heath"]),
                present => json!(present),
            };
        }
        let response =
            self.server.post(person, "/bookings", body).allowing(&[403, 404, 409, 422]).await?;
        Ok(self.in_time(Refusal::or_body(person, &response), "createBooking"))
    }

    pub(super) async fn move_booking(&mut self, person: Person, booking: &str) -> Outcome<Attempt> {
        let read = self.server.get(person, booking).send().await?;
        let sitting = self.next_free(person, text(&read["booking"]["requestType"])).await?;
        let body = json!({ "sittingId": sitting["id"], "reason": "It was not heard." });
        let moved = self.attempt(person, &format!("{booking}/relocation"), body).await?;
        Ok(self.in_time(moved, "moveBooking"))
    }

    /// A place on a sitting is of no use once its papers are late.
    fn in_time(&mut self, placed: Attempt, operation: &str) -> Attempt {
        if let Ok(view) = &placed {
            self.report
                .used
                .insert(format!("{operation} {}", text(&view["booking"]["requestType"])));
            let is_past = |it: &Value| {
                text(&it["name"]).starts_with("paperworkDue") && day(&it["on"]) < Some(self.today)
            };
            if view["booking"]["status"] == "removed_from_list"
                || items(&view["dates"]).iter().any(is_past)
            {
                let example = format!("on {}, it offers {}", self.today, view["heldOn"]);
                self.report.add(
                    Problem::Impossible,
                    "getNextFreeSitting",
                    text(&view["booking"]["id"]),
                    example,
                );
            }
        }
        placed
    }

    /// Submits the papers that are missing, with all their subjects and without another person's approval.
    pub(super) async fn hand_in(&mut self, person: Person, booking: &str) -> Outcome<Attempt> {
        let mut last = Ok(self.server.get(person, booking).send().await?);
        // A paper can make the policy ask for another.
        for _ in 0..30 {
            let Ok(view) = &last else { break };
            let is_missing = |it: &&Value| it["required"] == true && it["status"] == "missing";
            let Some(entry) = items(&view["checklist"]).iter().find(is_missing) else { break };
            let form = &entry["schema"]["properties"];
            let paper = json!({ "document": text(&entry["document"]).split('|').next(), "contents": choices(&form["contents"]) });
            let response = self
                .server
                .post(person, &format!("{booking}/papers"), paper)
                .allowing(&[403, 409, 422])
                .await?;
            last = Refusal::or_body(person, &response);
            if last.is_ok() {
                last = Ok(self.server.get(person, booking).send().await?);
            }
        }
        Ok(last)
    }

    /// Gives the approval of a post to the papers that a task names.
    pub(super) async fn approve_papers(
        &self,
        person: Person,
        booking: &str,
        task: &Value,
    ) -> Outcome<Attempt> {
        let mut last = Ok(Value::Null);
        for document in items(&task["details"]["documents"]) {
            let body = json!({ "document": document, "approvals": [task["responsibleRole"]] });
            let response = self
                .server
                .post(person, &format!("{booking}/papers"), body)
                .allowing(&[403, 404, 409, 422])
                .await?;
            last = last.and(Refusal::or_body(person, &response));
        }
        Ok(last)
    }

    /// A booking whose papers are all there, and are still not accepted, needs a task among the open ones.
    pub(super) async fn check_approvals(&mut self, open: &[Value]) -> Outcome {
        for booking in self.server.list(Administrator, "/bookings?status=listed").await? {
            let id = text(&booking["id"]);
            let view = self.server.get(Administrator, &format!("/bookings/{id}")).send().await?;
            let lacks_approval =
                items(&view["findings"]).iter().any(|it| it["code"] == "approval_missing");
            let awaits = (lacks_approval || view["papersComplete"] == false)
                && day(&view["heldOn"]) > Some(self.today);
            if awaits
                && !open.iter().any(|it| {
                    it["followUp"]["bookingId"] == id && it["nextOperation"] == "submitPaperwork"
                })
            {
                self.report.add(Problem::NoOneIsAsked, "approval", id, &view["checklist"]);
            }
        }
        Ok(())
    }

    /// The work that no list asks for: two requests and a form each week, of each type in turn.
    pub(super) async fn make_requests(&mut self) -> Outcome {
        let week = self.today.iso_week().week() as usize;
        let types: Vec<String> = self
            .office
            .panels
            .iter()
            .flat_map(|it| &it.request_types)
            .map(ToString::to_string)
            .collect();
        let closed = self.server.list(Administrator, "/cases?status=closed").await?;
        let is_open = |id: &str| closed.iter().all(|it| it["id"] != id);
        let in_care =
            self.system.children.iter().filter(|it| it.is_in_care() && is_open(&it.case_id));
        let cases: Vec<(Value, Person)> =
            in_care.map(|it| (json!(it.case_id), Worker(it.worker))).collect();
        for request in types.iter().cycle().skip(2 * week).take(2) {
            // Every tenth child waits for a match with their foster carers.
            let is_match = request == "permanent_fostering_match";
            let place =
                if is_match { 10 * self.random.below(3) } else { self.random.below(cases.len()) };
            let Some((case_id, worker)) = cases.get(place) else { continue };
            if self.listed(case_id).await?.is_empty() {
                let booked = self.book(*worker, case_id, request).await?;
                self.expect("createBooking", booked);
            }
        }
        if week.is_multiple_of(2) {
            self.decide_urgently().await?;
        }
        let forms = self.server.list(Administrator, "/forms?about=case").await?;
        if let Some(form) = forms.iter().cycle().nth(week) {
            let (case_id, worker) = self.random.one_of(&cases);
            let form =
                self.server.get(*worker, &format!("/forms/{}", text(&form["code"]))).send().await?;
            let body = json!({ "form": form["code"], "content": filled_on(&self.today.to_string(), &form["schema"], true) });
            let path = format!("/cases/{}/form-submissions", text(case_id));
            // A form can have the signatures of several posts, which only the administrator may enter together.
            let response =
                self.server.post(Administrator, &path, body).allowing(&[403, 409, 422]).await?;
            self.expect("submitForm", Refusal::or_body(Administrator, &response));
        }
        Ok(())
    }

    /// The administrator records that a booked request could not wait, if the policy lets one of the usual posts decide it.
    async fn decide_urgently(&mut self) -> Outcome {
        let listed = self.server.list(Administrator, "/bookings?status=listed").await?;
        let Some(booking) = listed.last() else { return Ok(()) };
        let view = self
            .server
            .get(Administrator, &format!("/bookings/{}", text(&booking["id"])))
            .send()
            .await?;
        let outcome = items(&view["outcomes"]).iter().find(|it| it["favourable"] == true);
        let Some(outcome) = outcome else { return Ok(()) };
        for post in ["head_of_service", "deputy_director_children_and_families"] {
            let body = json!({
                "caseId": booking["caseId"], "requestType": booking["requestType"], "outcome": outcome["code"],
                "rationale": "It suits the child.", "reason": "The court sits first.", "timescale": "This month.",
                "decidedBy": post, "onBehalfOf": "Robin Example",
                "carers": booking.get("carers").filter(|it| !items(it).is_empty()),
            });
            let response = self
                .server
                .post(Administrator, "/urgent-decisions", body)
                .allowing(&[403, 422])
                .await?;
            let attempt = Refusal::or_body(Administrator, &response);
            let is_unknown_post = response.text.contains("unknown_code");
            if is_unknown_post || self.expect("recordUrgentDecision", attempt).is_some() {
                break;
            }
        }
        Ok(())
    }

    /// Notes the result of an operation that only the policy may refuse.
    pub(super) fn expect(&mut self, operation: &str, attempt: Attempt) -> Option<Value> {
        match &attempt {
            Ok(_) => _ = self.report.used.insert(operation.to_owned()),
            Err(refusal) if refusal.is_by_rule => {}
            Err(refusal) => {
                self.report.add(
                    Problem::Impossible,
                    operation,
                    &format!("{operation} {}", self.today),
                    &refusal.why,
                );
            }
        }
        attempt.ok()
    }
}

/// The codes that a list in a form offers.
fn choices(list: &Value) -> Vec<Value> {
    let named = items(&list["items"]["oneOf"]).iter().map(|it| it["const"].clone());
    named.chain(items(&list["items"]["enum"]).iter().cloned()).collect()
}
