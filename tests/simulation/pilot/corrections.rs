//! A decision has a wrong word now and then, and a letter with that word may have gone out.

use chrono::Datelike as _;
use serde_json::{Value, json};

use super::{Attempt, Pilot};
use crate::driver::server::text;
use crate::fault::Outcome;
use crate::model::staff::Person::{self, Head};

impl Pilot {
    /// The head of service corrects a decision in the form of its hearing: one whose letter is sent, if there is one.
    pub(super) async fn correct_a_word(&mut self) -> Outcome {
        let sent = self.server.tasks(Head, "kind=letter&status=completed").await?;
        let all =
            self.server.list(Head, "/decisions?status=in_force&kind=panel&kind=chair").await?;
        let has_letter = |it: &&Value| sent.iter().any(|letter| letter["decisionId"] == it["id"]);
        let Some(decision) = all.iter().find(has_letter).or(all.first()) else { return Ok(()) };
        let path = format!("/bookings/{}/hearing", text(&decision["bookingId"]));
        let mut form = self.server.get(Head, &path).send().await?["correction"].take();
        if form.is_null() {
            return Ok(());
        }
        form["recorded"]["rationale"] = json!(format!("It suits the child, on {}.", self.today));
        let body = json!({ "reason": "A word was wrong.", "decision": form["recorded"] });
        let path = format!("/decisions/{}/correction", text(&form["decisionId"]));
        let corrected = self.attempt(Head, &path, body).await?;
        self.expect("correctDecision", corrected);
        Ok(())
    }

    /// In one week the writer sends the letter again, and in the next they leave it as it was.
    pub(super) async fn check_letter(&mut self, owner: Person, row: &Value) -> Outcome<Attempt> {
        if self.today.iso_week().week().is_multiple_of(2) {
            return self.complete(owner, row).await;
        }
        let id = &row["followUp"]["details"]["letterId"];
        if let Err(refusal) = self.reopen(owner, id).await? {
            return Ok(Err(refusal));
        }
        let letter = self.server.get(owner, &format!("/tasks/{}", text(id))).send().await?;
        self.complete(owner, &letter).await
    }
}
