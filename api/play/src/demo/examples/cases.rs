//! The demo's records on cases: access, merges, redactions, facts, exception reports, trackers and forms.

use reqwest::Method;
use serde_json::{Value, json};

use super::Examples;
use crate::Failure;
use crate::demo::USER;
use crate::demo::json::{at, text};

impl Examples<'_> {
    /// Creates an exception report, tracker entries and forms for an overdue child, and the facts of another child.
    pub(super) async fn cases(&self, case: &str, finding: &Value) -> Result<(), Failure> {
        self.set_body("updateCase", json!({ "team": "south", "why": "The family moved." }));
        self.set_body(
            "setCaseRestriction",
            json!({ "restricted": false, "people": [], "reason": "The child's aunt no longer works here." }),
        );
        let path = format!("/cases/{case}/exception-reports");
        self.try_bodies("createExceptionReport", Method::POST, &path, [report_on(finding)]).await?;
        self.history(case).await?;
        self.trackers(case).await?;
        self.forms(case).await
    }

    /// Creates reports to sign off and to withdraw. They are about other children, because a new report replaces an unsigned one on the same finding.
    pub(super) async fn reports_to_change(
        &self,
        overdue: &[(String, Value)],
    ) -> Result<(), Failure> {
        let operations = ["signOffExceptionReport", "withdrawExceptionReport"];
        for (operation, (case, finding)) in operations.into_iter().zip(overdue.iter().skip(1).rev())
        {
            let path = format!("/cases/{case}/exception-reports");
            if let Some(report) = self.post(&path, report_on(finding)).await? {
                self.set_for(operation, "reportId", at(&report, "/id"));
            }
        }
        Ok(())
    }

    /// Prepares cases to close and to reopen, a case that the demo's user cannot see, and access that can be revoked.
    pub(super) async fn access(&self) -> Result<(), Failure> {
        if let Some(closed) = self.page("cases?status=closed").await?.first() {
            self.set_for("reopenCase", "caseId", &closed["id"]);
        }
        self.merges().await?;
        self.unusual_end().await?;
        self.redactions().await?;
        let Some(open) = self.spare() else { return Ok(()) };
        self.set_for("closeCase", "caseId", &json!(open));
        let body = json!({ "person": USER, "reason": "Takes over the case." });
        if let Some(given) = self.post(&format!("/cases/{open}/access"), body).await? {
            self.set_for("revokeCaseAccess", "accessId", at(&given, "/id"));
        }
        let hold = json!({ "caseId": open, "reason": "An inquiry has asked for the records." });
        self.set_body("createHold", hold.clone());
        if let Some(placed) = self.post("/holds", hold).await? {
            self.set_for("releaseHold", "holdId", at(&placed, "/id"));
        }
        let Some(hidden) = self.spare() else { return Ok(()) };
        let path = format!("/cases/{hidden}/restriction");
        let body = json!({ "restricted": true, "people": [], "reason": "The child's aunt works for the council." });
        if let Some(kept) = self.staff.try_send(Method::PUT, &path, &body).await? {
            self.set_for("takeEmergencyAccess", "reference", at(&kept, "/reference"));
        }
        Ok(())
    }

    /// Prepares two cases to merge, and a merge to undo. The cases are closed, so that no list of children has them.
    async fn merges(&self) -> Result<(), Failure> {
        let mut ids = Vec::new();
        for reference in ["TWICE-1", "TWICE-2", "TWICE-3", "TWICE-4"] {
            let Some(case) = self.post("/cases", json!({ "reference": reference })).await? else {
                return Ok(());
            };
            let id = text(&case, "/id");
            let path = format!("/cases/{id}/closure");
            self.staff.try_send(Method::PUT, &path, &json!({ "reason": "Not in care." })).await?;
            ids.push(id);
        }
        let merge = |case: Option<&String>, duplicate: Option<&String>| json!({ "caseId": case, "duplicateId": duplicate, "reason": "The child was entered twice." });
        self.set_body("mergeCases", merge(ids.first(), ids.get(1)));
        if let Some(merged) = self.post("/case-merges", merge(ids.get(2), ids.get(3))).await? {
            self.set_for("undoCaseMerge", "caseId", at(&merged, "/duplicateId"));
        }
        Ok(())
    }

    /// Creates a child who left care for a reason that is rare at their age. The record is confirmed already, so that the weekly list has no question.
    async fn unusual_end(&self) -> Result<(), Failure> {
        let child = json!({ "reference": "LEFT-1", "dateOfBirth": "2012-05-04" });
        let Some(case) = self.post("/cases", child).await? else { return Ok(()) };
        let details = json!({ "start": "S", "legalStatus": "V2", "placement": "U6", "end": "E7" });
        let episode = json!({ "kind": "episode", "startedOn": "2024-01-08", "endedOn": "2024-09-02", "details": details });
        let path = format!("/cases/{}", text(&case, "/id"));
        self.post(&format!("{path}/care-events"), episode).await?;
        let body = json!({ "code": "end_does_not_fit", "reason": "The health service took over his care early." });
        self.post(&format!("{path}/confirmation"), body.clone()).await?;
        self.set_for("confirmRecords", "caseId", at(&case, "/id"));
        self.set_body("confirmRecords", body);
        Ok(())
    }

    /// Prepares a text to redact, and a redaction to reject. None is approved: the demo has one user, and an approval needs two.
    async fn redactions(&self) -> Result<(), Failure> {
        let mut requests = Vec::new();
        for reference in ["WRONG-1", "WRONG-2"] {
            let Some(case) = self.post("/cases", json!({ "reference": reference })).await? else {
                return Ok(());
            };
            let path = format!("/cases/{}/closure", text(&case, "/id"));
            let closure = json!({ "reason": "Not in care. Her aunt spoke of the move." });
            self.staff.try_send(Method::PUT, &path, &closure).await?;
            requests.push(json!({
                "caseId": at(&case, "/id"), "scope": "text", "text": "Her aunt spoke of the move.", "reason": "wrong_child",
            }));
        }
        self.set_body("createRedaction", requests.pop().unwrap_or_default());
        if let Some(asked) = self.post("/redactions", requests.pop().unwrap_or_default()).await? {
            self.set_default("redactionId", at(&asked, "/id"));
        }
        Ok(())
    }

    /// Prepares a fact to change, a fact to withdraw, and a care event to withdraw. They belong to a child whose findings no example needs.
    async fn history(&self, first: &str) -> Result<(), Failure> {
        let cases = self.page("cases?status=open").await?;
        let Some(case) = cases.iter().map(|case| text(case, "/id")).find(|id| id != first) else {
            return Ok(());
        };
        self.set_for("createCareEvent", "caseId", &json!(case));
        for fact in ["complexNeeds", "planContested"] {
            let path = format!("/cases/{case}/facts/{fact}");
            self.staff.put_new(&path, &json!({ "value": false })).await?;
        }
        let facts = self.page(&format!("cases/{case}/facts")).await?;
        let mut stated = facts.iter().filter(|fact| super::offers(fact, "withdrawCaseFact"));
        if let Some(fact) = stated.next() {
            self.set_for("withdrawCaseFact", "caseId", &json!(case));
            self.set_for("withdrawCaseFact", "fact", &fact["name"]);
        }
        // A fact without a value can be set without its version.
        if let Some(fact) = stated.next() {
            let path = format!("/cases/{case}/facts/{}/withdrawal", text(fact, "/name"));
            self.post(&path, json!({ "reason": "It was set by mistake." })).await?;
            self.set_for("putCaseFact", "caseId", &json!(case));
            self.set_for("putCaseFact", "fact", &fact["name"]);
            let body =
                json!({ "value": fact["value"], "datedOn": self.as_of, "source": "case system" });
            self.set_body("putCaseFact", body);
        }
        if let Some(event) = self.page(&format!("cases/{case}/care-events")).await?.last() {
            self.set_for("updateCareEvent", "caseId", &json!(case));
            self.set_for("updateCareEvent", "careEventId", &event["id"]);
            let body = json!({ "withdrawnOn": self.as_of, "why": "Entered for the wrong child." });
            self.set_body("updateCareEvent", body);
        }
        Ok(())
    }

    /// Adds children to a tracker. It tries a transfer with one child, to find a body that the policy accepts for another.
    async fn trackers(&self, case: &str) -> Result<(), Failure> {
        let sections = self.staff.list("/tracker-sections").await?;
        let entries: Vec<Value> = sections
            .iter()
            .map(|section| {
                json!({ "tracker": section["tracker"], "section": section["section"], "addedBy": "team_manager" })
            })
            .collect();
        let cases = self.page("cases?status=open").await?;
        let others = cases.iter().map(|case| text(case, "/id")).filter(|id| id != case);
        let mut others = others.collect::<Vec<_>>().into_iter();
        let mut made = Vec::new();
        for case in std::iter::once(case.to_owned()).chain(others.by_ref().take(2)) {
            let known = self.body_of("recordTrackerEntry");
            let bodies = known.into_iter().chain(entries.clone());
            let path = format!("/cases/{case}/tracker-entries");
            made.extend(self.try_bodies("recordTrackerEntry", Method::POST, &path, bodies).await?);
        }
        if let Some(case) = others.next() {
            self.set_for("recordTrackerEntry", "caseId", &json!(case));
        }
        self.set_body(
            "updateTrackerEntry",
            json!({ "content": {}, "why": "After the tracker meeting." }),
        );
        let [first, tried, other, ..] = made.as_slice() else { return Ok(()) };
        self.set_default("entryId", &first["id"]);
        let reason = "The match was approved.";
        let moves = sections.iter().filter(|section| {
            section["tracker"] == tried["tracker"] && section["section"] != tried["section"]
        });
        let moves =
            moves.map(|section| json!({ "toSection": section["section"], "reason": reason }));
        let leaves = json!({ "leavesTracker": true, "reason": reason });
        let path = format!("/tracker-entries/{}/transfers", text(tried, "/id"));
        let bodies = moves.chain([leaves]);
        if self.try_bodies("transferTrackerEntry", Method::POST, &path, bodies).await?.is_some() {
            self.set_for("transferTrackerEntry", "entryId", &other["id"]);
        }
        Ok(())
    }

    async fn forms(&self, case: &str) -> Result<(), Failure> {
        let mut forms = Vec::new();
        for form in self.staff.list("/forms").await? {
            let code = text(&form, "/code");
            let content = self.staff.fill_form(&self.staff.get(&format!("/forms/{code}")).await?);
            forms.push(json!({ "form": code, "content": content }));
        }
        let path = format!("/cases/{case}/form-submissions");
        if let Some(sent) =
            self.try_bodies("submitForm", Method::POST, &path, forms.clone()).await?
        {
            self.set_default("submissionId", at(&sent, "/submission/id"));
            self.set_body(
                "updateFormSubmission",
                json!({ "content": {}, "why": "After the meeting." }),
            );
        }
        self.try_bodies("submitCouncilForm", Method::POST, "/form-submissions", forms).await?;
        Ok(())
    }
}

fn report_on(finding: &Value) -> Value {
    json!({
        "code": finding["code"], "clause": at(finding, "/clauses/0"), "reasons": "Two assessments came late.",
        "plan": "Both are due by the end of the month.",
    })
}
