//! The work of staff for a panel, in its order: the chair, the sitting, bookings, papers, attendance, decisions and minutes.
//!
//! Each step takes records as the API returned them.

use std::iter::once;

use permanence_core::contract::code::PANEL_CHAIR;
use permanence_http::openapi::{list, text};
use permanence_pages::{Document, pdf};
use permanence_service::codes::words;
use reqwest::Method;
use serde_json::{Value, json};

use super::{Accepted, Staff, is_set, path_of, refused, with_fields};
use crate::Failure;
use crate::remote::{Refused, unless_refused};

impl Staff {
    /// Appoints one person to chair every panel, in the first post of a chair that the panel accepts. `term` has the person
    /// and the first day.
    pub async fn appoint_chair(&self, term: &Value) -> Result<(), Failure> {
        let council = self.get("").await?;
        for panel in list(council.get("panels")) {
            let sessions = once(panel).chain(list(panel.get("sessions")));
            let posts = sessions.flat_map(|it| list(it.get("chair"))).filter_map(Value::as_str);
            let terms = posts
                .chain([PANEL_CHAIR])
                .map(|post| with_fields(json!({ "panel": panel.get("code"), "role": post }), term));
            unless_refused(self.first_accepted(Method::POST, "/members", terms).await)?;
        }
        Ok(())
    }

    /// Creates one sitting from the first of these bodies that the policy accepts, and returns the sitting.
    pub async fn call_sitting(
        &self,
        bodies: impl IntoIterator<Item = Value>,
    ) -> Result<Value, Failure> {
        let created = self.first_accepted(Method::POST, "/sittings", bodies).await?.response;
        created.pointer("/made/0").cloned().ok_or_else(|| refused("the sitting exists already"))
    }

    /// Books a case with the first of these requests that the policy accepts. Each request has at least a `requestType`.
    pub async fn book(
        &self,
        case_id: &str,
        sitting: &Value,
        requests: impl IntoIterator<Item = Value>,
    ) -> Result<Accepted, Failure> {
        let booking = json!({ "caseId": case_id, "sittingId": sitting.get("id") });
        let bodies = requests.into_iter().map(|request| with_fields(booking.clone(), &request));
        self.first_accepted(Method::POST, "/bookings", bodies).await
    }

    /// Submits the paper for one entry of a booking's checklist: the entry's form, and these further fields.
    pub async fn submit_paper(
        &self,
        booking: &Value,
        entry: &Value,
        fields: &Value,
    ) -> Result<Accepted, Failure> {
        let path = format!("{}/papers", path_of("bookings", booking));
        self.first_accepted(Method::POST, &path, [with_fields(self.fill_form(entry), fields)]).await
    }

    /// Gives the latest paper of a booking an invented PDF file, and returns the id of the paper.
    pub async fn attach_file(&self, booking: &Value) -> Result<Value, Failure> {
        let Some(paper) = list(booking.get("papers")).last() else { return Ok(Value::Null) };
        let file = invented_pdf(words(text(paper, "document").unwrap_or_default()))?;
        let path = self.full_path(&format!("{}/file", path_of("papers", paper)));
        self.remote.upload(&path, file).await?;
        Ok(json!(paper.get("id")))
    }

    /// Records who was at a sitting. It tries each list of people in `attendances` until the panel is quorate, and keeps the
    /// last list otherwise. The chair is the first role in `chairs` that the policy accepts; null leaves that to the server.
    pub async fn record_attendance(
        &self,
        sitting: &Value,
        attendances: &[Value],
        chairs: &[Value],
    ) -> Result<Accepted, Failure> {
        let path = format!("{}/attendance", path_of("sittings", sitting));
        let mut recorded = Err(refused("no one is present"));
        for present in attendances {
            let bodies = chairs.iter().map(|chair| json!({ "present": present, "chair": chair }));
            match self.first_accepted(Method::PUT, &path, bodies).await {
                Ok(accepted) if is_quorate(&accepted.response) => return Ok(accepted),
                Ok(accepted) => recorded = Ok(accepted),
                Err(failure) if failure.is::<Refused>() => recorded = recorded.or(Err(failure)),
                Err(failure) => return Err(failure),
            }
        }
        recorded
    }

    /// Records a decision from the form of an outcome that the booking offers, with these further fields.
    ///
    /// It takes the first outcome whose flag `kind` is set, such as `favourable`, or else the first of all. If the outcome
    /// needs a recommendation, that is recorded first.
    pub async fn decide(
        &self,
        booking: &Value,
        kind: &str,
        fields: &Value,
    ) -> Result<Accepted, Failure> {
        let path = path_of("bookings", booking);
        let booking = self.get(&path).await?;
        let outcomes = || list(booking.get("outcomes"));
        let outcome = outcomes().find(|it| is_set(it, kind)).or_else(|| outcomes().next());
        let outcome = outcome.ok_or_else(|| refused("the policy offers no outcome"))?;
        let decision = with_fields(self.fill_form(outcome), fields);
        if is_set(outcome, "recommendationFirst") {
            let shared = ["outcome", "rationale", "onBehalfOf"].into_iter();
            let body = shared.map(|name| (name, json!(decision.get(name)))).collect();
            self.send(Method::POST, &format!("{path}/recommendation"), &body).await?;
        }
        self.first_accepted(Method::POST, &format!("{path}/decision"), [decision]).await
    }

    pub async fn draft_minutes(&self, sitting: &Value) -> Result<Value, Failure> {
        let path = format!("{}/minutes", path_of("sittings", sitting));
        self.send(Method::POST, &path, &json!({})).await
    }
}

fn is_quorate(attendance: &Value) -> bool {
    list(attendance.get("quorum")).all(|answer| text(answer, "state") != Some("not_quorate"))
}

fn invented_pdf(title: String) -> Result<Vec<u8>, Failure> {
    let mut document =
        Document { title: title.clone(), footer: "Invented".into(), blocks: Vec::new() };
    document
        .heading(1, title)
        .paragraph("This paper is invented for the demo. It describes no real child.")
        .heading(2, "Summary")
        .paragraph("The child is settled with their carers, and wants to stay with them.");
    Ok(pdf(&document)?)
}
