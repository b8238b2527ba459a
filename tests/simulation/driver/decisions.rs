//! Recommendations, decisions and their corrections. The ledger gets what was meant, if the server accepts it.

use chrono::Days;
use serde_json::{Value, json};

use super::Driver;
use super::offers::{BookingCall, cites_a_clause};
use super::server::{items, problem, text};
use crate::councils::Panel;
use crate::fault::{Outcome, Symptom};
use crate::invariants::corrections::TasksBeforeCorrection;
use crate::model::decisions::{DecisionVersion, Kind, WHY_URGENT};
use crate::model::life::invented_carers;
use crate::model::staff::Person::{Chair, Clerk, Head};
use crate::model::step::{Child, Slip, Verdict};
use crate::model::world::SEAT;

impl Driver {
    /// The chair records what the panel says. Once it has recommended, the word is the decision maker's.
    pub(super) async fn conclude(&mut self, child: Child, verdict: Verdict) -> Outcome {
        let Some(request) = self.request_of(child) else { return Ok(()) };
        let (panel, last) = (request.panel, self.records.ledger.last_word(&request.id));
        if let Some(advice) = last.filter(|it| it.kind == Kind::Recommendation).cloned() {
            return self.answer(&advice, verdict).await;
        }
        // In East Riding the outcome says that it only recommends, so either operation will do.
        let is_by_outcome = child == Child::A && panel.outcomes[0].starts_with("recommend");
        if panel.recommends_to.is_some() && !is_by_outcome {
            return self.recommend(child, verdict).await;
        }
        let kind = if is_by_outcome { Kind::Recommendation } else { Kind::Decision };
        let Some(made) = self.of_panel(child, kind, verdict) else { return Ok(()) };
        self.record(made, "recordDecision", "decision").await
    }

    pub(super) async fn recommend(&mut self, child: Child, verdict: Verdict) -> Outcome {
        let Some(made) = self.of_panel(child, Kind::Recommendation, verdict) else { return Ok(()) };
        self.record(made, "recordRecommendation", "recommendation").await
    }

    /// The decision maker answers the child's last recommendation.
    pub(super) async fn decide(&mut self, child: Child, verdict: Verdict) -> Outcome {
        let latest = self.records.ledger.latest(child);
        match latest.filter(|it| it.kind == Kind::Recommendation).cloned() {
            Some(advice) => self.answer(&advice, verdict).await,
            None => Ok(()),
        }
    }

    /// For B, the clerk does the typing.
    async fn answer(&mut self, advice: &DecisionVersion, verdict: Verdict) -> Outcome {
        let child = advice.child;
        let made = DecisionVersion {
            booking: advice.booking.clone(),
            carers: advice.carers.clone(),
            recorder: if child == Child::B { Clerk } else { Head },
            ..self.made_today(child, advice.panel, Kind::Decision, verdict)
        };
        self.record(made, "recordDecision", "decision").await
    }

    /// Call it once the sitting exists, and before the child is booked on it.
    pub(super) async fn decide_urgently(&mut self, child: Child, panel: &'static Panel) -> Outcome {
        let Some(maker) = &panel.urgently else { return Ok(()) };
        if self.records.ledger.unratified(child, panel).is_some() {
            return Ok(());
        }
        let made = DecisionVersion {
            carers: if panel.is_match() { self.present_carers(child) } else { Vec::new() },
            recorder: if maker.post == Head.post() { Head } else { Clerk },
            ..self.made_today(child, panel, Kind::Urgent, Verdict::For)
        };
        let mut body = body_of(&made);
        body["caseId"] = json!(self.records.cases[&child]);
        body["requestType"] = json!(panel.request);
        body["decidedBy"] = json!(maker.post);
        body["reason"] = json!(WHY_URGENT);
        if panel.is_match() {
            body["carers"] = json!(made.carers);
        }
        let answer = self.server.post(made.recorder, "/urgent-decisions", body).send().await?;
        let id = text(&answer["id"]);
        self.records.ledger.add(DecisionVersion { id: id.to_owned(), ..made });
        let path = format!("/tasks?decisionId={id}&code=ratify_urgent_decision");
        let tasks = self.server.list(Clerk, &path).await?;
        let offered: Vec<&Value> = tasks.iter().map(|it| &it["offeredSitting"]["heldOn"]).collect();
        // Other policies may take an item off the agenda if its papers are late.
        let notice = Days::new(if self.server.council.code == "somerset" { 0 } else { 20 });
        let next = self.world.stored.sitting.filter(|on| *on > self.world.today + notice);
        if next.is_some() && offered != [&json!(next)] {
            let detail = format!("{offered:?} in place of {next:?}");
            self.faults.push(Symptom::RecordsDisagree.of(child, "offeredSitting", detail));
        }
        Ok(())
    }

    /// Corrects the last thing that was recorded for the child.
    pub(super) async fn correct(&mut self, child: Child, slip: Slip) -> Outcome {
        let Some(old) = self.records.ledger.latest(child).cloned() else { return Ok(()) };
        let (today, mut new) = (self.world.today, old.clone());
        let number = self.records.ledger.made.len();
        match slip {
            Slip::Word => new.reasons = format!("It suits {}, version {number}.", child.marker()),
            Slip::Action => {
                new.actions.truncate(1);
                new.actions.push(format!("Hold meeting {number}."));
            }
            Slip::Outcome if old.verdict == Verdict::For => new.verdict = Verdict::Against,
            Slip::Outcome => new.verdict = Verdict::For,
            Slip::Carers if old.panel.is_match() => new.carers = invented_carers(child, today),
            Slip::Carers => return Ok(()),
        }
        let has_chair_gone = old.on + SEAT <= today || self.records.deputy_on.is_some();
        new.recorded_on = today;
        new.recorder = match old.recorder {
            Clerk if old.kind == Kind::Urgent => Clerk,
            Chair if !has_chair_gone => Chair,
            _ => Head,
        };
        let before = TasksBeforeCorrection::read(self, &old).await?;
        let is_sent_unnamed = old.carers.is_empty() && !before.sent_letters(&old).is_empty();
        new.was_sent_unnamed =
            new.has_outcome_of(&old) && (old.was_sent_unnamed || is_sent_unnamed);
        let mut decision = body_of(&new);
        // The screens say which action continues which. Other clients only send it again.
        if slip == Slip::Action && !old.actions.is_empty() {
            decision["actions"][0]["continuesId"] = before.action(&old.actions[0]);
        }
        if slip == Slip::Carers {
            decision["carers"] = json!(new.carers);
        }
        let path = format!("/decisions/{}", old.id);
        let body = json!({ "reason": "It was typed wrongly.", "decision": decision });
        let request = self.server.post(new.recorder, &format!("{path}/correction"), body);
        let response = request.changing(&path).await?.allowing(&[422]).await?;
        let answer = response.json();
        let Some(id) = answer["id"].as_str() else {
            // A policy may forbid the other outcome.
            let is_by_rule = items(&answer["errors"]).iter().any(cites_a_clause);
            return (is_by_rule && slip == Slip::Outcome)
                .then_some(())
                .ok_or_else(|| Symptom::Failed.of(child, "correctDecision", problem(&response)));
        };
        id.clone_into(&mut new.id);
        self.records.ledger.correct(&old.id, new.clone());
        let faults = before.compare(self, &old, &new).await?;
        self.faults.extend(faults);
        Ok(())
    }

    async fn record(
        &mut self,
        made: DecisionVersion,
        name: &'static str,
        end: &'static str,
    ) -> Outcome {
        let path = format!("/bookings/{}", made.booking.as_deref().expect("a booking"));
        let (person, body) = (made.recorder, body_of(&made));
        let call = BookingCall { person, operation: name, path_end: end, body };
        let answer = self.call(made.child, &path, call).await?;
        if let Some(id) = answer["id"].as_str() {
            self.records.ledger.add(DecisionVersion { id: id.to_owned(), ..made });
        }
        Ok(())
    }

    /// What the panel says about the child's booking on the next sitting.
    fn of_panel(&self, child: Child, kind: Kind, verdict: Verdict) -> Option<DecisionVersion> {
        let request = self.request_of(child)?;
        Some(DecisionVersion {
            booking: Some(request.id.clone()),
            carers: request.carers.clone(),
            actions: ["Visit the aunt.", "Ask the school."].map(str::to_owned).into(),
            ..self.made_today(child, request.panel, kind, verdict)
        })
    }

    fn made_today(
        &self,
        child: Child,
        panel: &'static Panel,
        kind: Kind,
        verdict: Verdict,
    ) -> DecisionVersion {
        DecisionVersion {
            id: String::new(),
            child,
            booking: None,
            panel,
            kind,
            verdict,
            on: self.world.today,
            carers: Vec::new(),
            reasons: format!("It is right for {}.", child.marker()),
            actions: Vec::new(),
            was_sent_unnamed: false,
            recorder: Chair,
            recorded_on: self.world.today,
            end: None,
            settled_by: None,
        }
    }
}

/// The body of a decision. It has no day, post or carers, because the server has to know them.
fn body_of(made: &DecisionVersion) -> Value {
    let mut body =
        json!({ "outcome": made.outcome(), "rationale": made.reasons, "timescale": "A month" });
    if !made.actions.is_empty() {
        body["actions"] = made.actions.iter().map(|it| json!({ "description": it })).collect();
    }
    if let Some(fact) = made.panel.confirms {
        body["facts"][fact] = json!(true);
    }
    if let Some(maker) = made.maker().filter(|_| made.recorder == Clerk) {
        body["onBehalfOf"] = json!(maker.name);
    }
    body
}
