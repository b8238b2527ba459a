//! The worker writes an exception report and signs it. Each further signature comes on a later day.

use serde_json::{Value, json};

use super::office::name;
use super::{Attempt, Pilot, Problem};
use crate::driver::server::{items, text};
use crate::fault::Outcome;
use crate::model::staff::Person::{self, Administrator, Head};

impl Pilot {
    pub(super) async fn write_report(
        &mut self,
        writer: Person,
        case_id: &Value,
        code: &Value,
    ) -> Outcome<Attempt> {
        let body =
            json!({ "code": code, "reasons": "The carers asked for time.", "plan": "Meet them." });
        let path = format!("/cases/{}/exception-reports", text(case_id));
        let written = self.attempt(writer, &path, body).await?;
        match &written {
            Ok(report) if items(&report["signOff"]["missing"]).contains(&json!(writer.post())) => {
                self.sign(writer, text(&report["id"]), writer.post()).await
            }
            _ => Ok(written),
        }
    }

    /// Signs for the post that the report awaits.
    pub(super) async fn sign_next(&mut self, person: Person, report: &str) -> Outcome<Attempt> {
        let view = self.server.get(person, &format!("/exception-reports/{report}")).send().await?;
        self.sign(person, report, text(&view["signOff"]["missing"][0])).await
    }

    /// Signs for a post. The administrator gives the name of its holder.
    pub(super) async fn sign(
        &mut self,
        person: Person,
        report: &str,
        post: &str,
    ) -> Outcome<Attempt> {
        let holder =
            if person == Administrator { "Robin Example".to_owned() } else { name(person) };
        let path = format!("/exception-reports/{report}/signatures");
        let signed = self.attempt(person, &path, json!({ "role": post, "name": holder })).await?;
        if let Ok(view) = &signed {
            self.report.used.insert("signOffExceptionReport".to_owned());
            if items(&view["signOff"]["missing"]).contains(&json!(post)) {
                self.report.add(
                    Problem::Stays,
                    "signature",
                    report,
                    format!("{post} has signed, and is missing"),
                );
            }
        }
        Ok(signed)
    }

    /// Each report that awaits a signature needs a task among the open ones. Without one, a colleague asks the holder.
    pub(super) async fn check_signatures(&mut self, open: &[Value]) -> Outcome {
        for report in
            self.server.list(Head, "/exception-reports?status=awaiting_signatures").await?
        {
            let (id, post) = (text(&report["id"]), &report["signOff"]["missing"][0]);
            let is_asked = open.iter().map(|it| &it["followUp"]).any(|task| {
                // A post gets the reports on one child one after the other.
                task["code"] == "sign_exception_report"
                    && task["caseId"] == report["caseId"]
                    && task["responsibleRole"] == *post
            });
            let is_in_care = self.system.child(&report["caseId"]).is_some_and(|it| it.is_in_care());
            let Some(holder) = self.holder(post, &report["caseId"]) else { continue };
            // An accepted delay needs no signature.
            let is_needed = is_in_care && report["acceptedUntil"].is_null();
            if is_needed && !is_asked && self.taken.insert(format!("{id} {post}")) {
                self.report.add(Problem::NoOneIsAsked, "signature", id, text(post));
                self.sign(holder, id, text(post)).await?.ok();
            }
        }
        Ok(())
    }
}
