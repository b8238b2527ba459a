//! The variations of a story in which the child gets a new social worker, or spends a week in hospital.

use std::collections::BTreeMap;

use chrono::Days;
use permanence_core::contract::record::day;
use permanence_http::auth::Role;
use permanence_http::openapi::{list, text};
use serde_json::{Map, Value, json};

use super::{EVENT, administrator, send_successfully, with};
use crate::stories::stage::{Response, Stage};
use crate::stories::step::Call;

/// The story's social worker, with their record among the people if they have one.
#[derive(Default)]
pub(super) struct Worker(Option<Map<String, Value>>);

impl Worker {
    /// Lets a step that names the social worker name the current worker instead.
    pub fn redirect(&mut self, stage: &Stage, call: &Call, members: &mut Map<String, Value>) {
        for name in ["reference", "socialWorker"] {
            if members.get(name).is_some_and(|it| it == Role::SocialWorker.as_str()) {
                members.insert(name.to_owned(), stage.worker().into());
                if call.operation.id == "createPerson" {
                    self.0 = Some(members.clone());
                }
            }
        }
    }

    /// Gives the cases of the story's social worker to a new one, who then takes that person's steps.
    pub async fn change(&self, stage: &Stage) -> Result<(), String> {
        let (former, person) = (stage.worker(), administrator());
        stage.replace_worker();
        if let Some(record) = &self.0 {
            send_successfully(
                stage,
                &person,
                "createPerson",
                &with(record, &json!({ "reference": stage.worker() })),
            )
            .await?;
        }
        let all = send_successfully(stage, &person, "listCases", &Map::new()).await?;
        for case in
            list(all.json.get("items")).filter(|it| text(it, "socialWorker") == Some(&former))
        {
            let change = json!({ "caseId": case.get("id"), "socialWorker": stage.worker() });
            send_successfully(stage, &person, "updateCase", &with(&Map::new(), &change)).await?;
        }
        Ok(())
    }
}

/// A week in hospital from each placement that has lasted long enough.
#[derive(Default)]
pub(super) struct Hospital {
    /// The requests for the open episodes that have had no stay, by id.
    waiting: BTreeMap<String, Map<String, Value>>,
    /// The id of the episode after each stay, by the id of the episode before it.
    after: BTreeMap<String, Value>,
}

impl Hospital {
    pub fn note(&mut self, sent: &Map<String, Value>, made: &Response) {
        if sent.get("kind").is_some_and(|it| it == "episode") && !sent.contains_key("endedOn") {
            self.waiting.extend(text(&made.json, "id").map(|id| (id.to_owned(), sent.clone())));
        }
    }

    /// Lets a step that changes an episode change the child's current episode instead.
    pub fn redirect(&mut self, members: &mut Map<String, Value>) {
        let Some(id) = members.get("careEventId").and_then(Value::as_str) else { return };
        self.waiting.remove(id);
        if let Some(present) = self.after.get(id) {
            members.insert("careEventId".to_owned(), present.clone());
        }
    }

    pub async fn admit(&mut self, stage: &Stage) -> Result<(), String> {
        for (id, sent) in self.waiting.clone() {
            let [from, to] = [2, 9]
                .map(|days| sent.get("startedOn").and_then(day).map(|it| it + Days::new(days)));
            if to >= Some(stage.today()) {
                continue;
            }
            let (person, home) =
                (administrator(), with(&Map::new(), sent.get("details").unwrap_or(&Value::Null)));
            let end = json!({ "caseId": sent.get("caseId"), "careEventId": id, "endedOn": from, "details": { "end": "X1" } });
            send_successfully(stage, &person, "updateCareEvent", &with(&Map::new(), &end)).await?;
            let ward = json!({ "start": "P", "legalStatus": home.get("legalStatus"), "placement": "T1", "end": "X1" });
            send_successfully(
                stage,
                &person,
                EVENT,
                &with(&sent, &json!({ "startedOn": from, "endedOn": to, "details": ward })),
            )
            .await?;
            let back = json!({ "startedOn": to, "details": with(&home, &json!({ "start": "P" })) });
            let back = send_successfully(stage, &person, EVENT, &with(&sent, &back)).await?;
            self.waiting.remove(&id);
            self.after.insert(id, back.json.get("id").cloned().into());
        }
        Ok(())
    }
}
