//! The panels sit: all members attend, and the chair records a decision on each item.

use reqwest::Method;
use serde_json::{Value, json};

use super::{Attempt, Pilot, Refusal};
use crate::driver::server::{items, text};
use crate::fault::Outcome;
use crate::model::staff::Person::{self, Administrator, Lawyer};

impl Pilot {
    pub(super) async fn hold_sittings(&mut self) -> Outcome {
        let of_today = format!("/sittings?heldFrom={0}&heldTo={0}", self.today);
        for sitting in self.server.list(Administrator, &of_today).await? {
            let path = format!("/sittings/{}", text(&sitting["id"]));
            let panel = self.office.panels.iter().find(|it| sitting["panel"] == it.code.as_str());
            let members = self.office.members(panel.expect("a panel of the policy"));
            let seat = |(post, person): &(String, Person)| json!({ "role": post, "capacity": "member", "personRef": person.subject() });
            let presenters = ["social_worker", "team_manager"]
                .map(|post| json!({ "role": post, "capacity": "presenter" }));
            let mut present: Vec<Value> = members.iter().map(seat).chain(presenters).collect();
            present.extend(
                members.is_empty().then(|| json!({ "role": "panel_chair", "capacity": "member" })),
            );
            let chair = members
                .first()
                .map(|(post, _)| post)
                .filter(|_| items(&sitting["sessions"]).is_empty());
            let body = json!({ "present": present, "chair": chair });
            let attended = self
                .attempt_by_method(Method::PUT, Administrator, &format!("{path}/attendance"), body)
                .await?;
            self.expect("recordAttendance", attended);
            let listed = format!("/bookings?sittingId={}&status=listed", text(&sitting["id"]));
            for booking in self.server.list(Administrator, &listed).await? {
                // Now and then no one records the decision on the day.
                if self.random.below(8) == 0 {
                    continue;
                }
                let session = items(&sitting["sessions"])
                    .iter()
                    .find(|it| it["session"] == booking["session"]);
                let planned = session.and_then(|it| self.holder(&it["chairRole"], &Value::Null));
                // For a panel without posts, the administrator records what its chair has decided.
                let chair =
                    planned.or(members.first().map(|(_, person)| *person)).unwrap_or(Administrator);
                self.hear(chair, &format!("/bookings/{}", text(&booking["id"]))).await?;
            }
        }
        Ok(())
    }

    async fn hear(&mut self, chair: Person, booking: &str) -> Outcome {
        let advice = json!({ "givenBy": Lawyer.post(), "kind": "advice_at_meeting" });
        // The lawyer often leaves the typing to the administrator.
        let typist = *self.random.one_of(&[Lawyer, Administrator]);
        let response = self
            .server
            .post(typist, &format!("{booking}/legal-advice"), advice)
            .allowing(&[403, 404, 409, 422])
            .await?;
        self.expect("recordLegalAdvice", Refusal::or_body(typist, &response));
        let decided = self.decide(chair, booking).await?;
        self.expect("recordDecision", decided);
        Ok(())
    }

    /// Records the first outcome that needs a recommendation.
    pub(super) async fn recommend(&self, person: Person, booking: &str) -> Outcome<Attempt> {
        let view = self.server.get(person, booking).allowing(&[403, 404]).await?.json();
        let outcome = items(&view["outcomes"]).iter().find(|it| it["recommendationFirst"] == true);
        let advice = json!({
            "outcome": outcome.map(|it| &it["code"]), "rationale": "It suits the child.",
            "onBehalfOf": (person == Administrator).then_some("Robin Example"),
        });
        self.attempt(person, &format!("{booking}/recommendation"), advice).await
    }

    /// Records one of the outcomes that the booking offers: a favourable one, or sometimes one that postpones.
    pub(super) async fn decide(&mut self, person: Person, booking: &str) -> Outcome<Attempt> {
        let view = match Refusal::or_body(
            person,
            &self.server.get(person, booking).allowing(&[403, 404]).await?,
        ) {
            Ok(view) => view,
            refused => return Ok(refused),
        };
        let offered = items(&view["outcomes"])
            .iter()
            .filter(|it| items(&view["offeredOutcomes"]).contains(&it["code"]));
        let wanted = if self.random.below(6) == 0 { "postpones" } else { "favourable" };
        let Some(outcome) =
            offered.clone().find(|it| it[wanted] == true).or(offered.clone().next())
        else {
            let why = format!("{person:?} is offered no outcome: {}", view["notOffered"]);
            return Ok(Err(Refusal { why, is_by_rule: false }));
        };
        if outcome["recommendationFirst"] == true {
            let advice = json!({ "outcome": outcome["code"], "rationale": "It suits the child.", "onBehalfOf": (person == Administrator).then_some("Robin Example") });
            self.attempt(person, &format!("{booking}/recommendation"), advice).await?.ok();
        }
        let mut body = self.filled(&outcome["schema"]);
        if person == Administrator {
            body["onBehalfOf"] = json!("Robin Example");
        }
        let decided = self.attempt(person, &format!("{booking}/decision"), body).await?;
        if let Ok(made) = &decided
            && view["booking"]["requestType"] == "permanent_fostering_match"
        {
            let case = text(&made["caseId"]).to_owned();
            match outcome["favourable"] == true && made["standing"] == "decided" {
                true => self.matched.insert(case),
                false => self.matched.remove(&case),
            };
        }
        Ok(decided)
    }
}
