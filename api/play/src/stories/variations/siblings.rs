//! The variations of a story in which each child has a sibling, who is booked on the same agenda item.

use std::collections::BTreeMap;

use permanence_http::openapi::{list, text};
use reqwest::Method;
use serde_json::{Map, Value};

use super::{BOOK, administrator, send};
use crate::stories::records::TASK_SCHEMA;
use crate::stories::stage::{Response, Stage};
use crate::stories::step::Call;

/// The operations that are repeated for the sibling.
const REPEATED: [&str; 14] = [
    "createCase",
    "closeCase",
    "createCareEvent",
    "putCaseFact",
    "submitForm",
    BOOK,
    "submitPaperwork",
    "recordLegalAdvice",
    "moveBooking",
    "deferBooking",
    "withdrawBooking",
    "recordRecommendation",
    "recordDecision",
    "recordUrgentDecision",
];

/// The id of the sibling's record for each case and booking of the story.
#[derive(Default)]
pub(super) struct Siblings(BTreeMap<String, String>);

impl Siblings {
    /// Repeats a step that has succeeded for the sibling. What the step left out, the sibling lacks too.
    pub async fn repeat(
        &mut self,
        stage: &Stage,
        call: &Call,
        sent: &Map<String, Value>,
        response: &Response,
        same_carers: bool,
    ) -> Result<(), String> {
        let id = call.operation.id.as_str();
        if call.operation.returns == TASK_SCHEMA && call.operation.method == Method::POST {
            return self.repeat_for_task(stage, call, sent, &response.json).await;
        }
        let mut members = self.swapped(sent);
        if !REPEATED.contains(&id) || (id != "createCase" && members == *sent) {
            return Ok(());
        }
        let made = made_by(id, response);
        if id == "createCase" {
            let reference = sent.get("reference").and_then(Value::as_str).unwrap_or_default();
            members.insert("reference".to_owned(), format!("{reference}-S").into());
            members.insert("givenName".to_owned(), format!("Sibling {}", self.0.len()).into());
            members.retain(|name, _| !["upn", "externalRefs"].contains(&name.as_str()));
        } else if id == BOOK || id == "moveBooking" {
            members.retain(|name, _| !name.starts_with("slot") && name != "session");
            members.insert(
                "withBookingId".to_owned(),
                response.json.pointer("/booking/id").cloned().into(),
            );
            members.extend((id == BOOK).then(|| ("sameCarers".to_owned(), same_carers.into())));
        }
        let repeated = send(stage, &call.person, id, &members).await?;
        if let Some(made) = made {
            let twin = made_by(id, &repeated);
            let twin = twin.ok_or_else(|| format!("the sibling is refused: {}", repeated.text))?;
            self.0.insert(made.to_owned(), twin.to_owned());
        }
        Ok(())
    }

    /// Does the same to the sibling's open task of this kind and code. A task that they share has been completed already.
    async fn repeat_for_task(
        &self,
        stage: &Stage,
        call: &Call,
        sent: &Map<String, Value>,
        task: &Value,
    ) -> Result<(), String> {
        let sibling = text(task, "caseId").and_then(|id| self.0.get(id));
        let (Some(sibling), Some(parameter)) = (sibling, call.operation.in_path.last()) else {
            return Ok(());
        };
        let of_sibling = Map::from_iter([("caseId".to_owned(), sibling.as_str().into())]);
        let open = send(stage, &administrator(), "listTasks", &of_sibling).await?;
        let is_same = |it: &&Value| {
            ["kind", "code"].iter().all(|name| it.get(name) == task.get(name))
                && text(it, "caseId") == Some(sibling)
        };
        let open = list(open.json.get("items")).filter_map(|it| it.get("followUp"));
        if let Some(id) = open.filter(is_same).find_map(|it| it.get("id")) {
            let mut members = self.swapped(sent);
            members.insert(parameter.clone(), id.clone());
            send(stage, &call.person, &call.operation.id, &members).await?;
        }
        Ok(())
    }

    /// The members with the ids of the siblings' records.
    fn swapped(&self, members: &Map<String, Value>) -> Map<String, Value> {
        members.iter().map(|(name, it)| (name.clone(), self.swapped_in(it))).collect()
    }

    fn swapped_in(&self, value: &Value) -> Value {
        match value {
            Value::String(id) => self.0.get(id).unwrap_or(id).as_str().into(),
            Value::Array(all) => all.iter().map(|it| self.swapped_in(it)).collect(),
            Value::Object(members) => self.swapped(members).into(),
            _ => value.clone(),
        }
    }

    /// Hides another record from the story, as the siblings' records are hidden.
    pub fn hide(&mut self, id: String) {
        self.0.insert(id.clone(), id);
    }

    /// Removes the entries of lists that are about a sibling.
    pub fn hide_in(&self, value: &mut Value) {
        match value {
            Value::Array(all) => {
                all.retain(|entry| !self.is_about_one(entry));
                all.iter_mut().for_each(|entry| self.hide_in(entry));
            }
            Value::Object(members) => members.values_mut().for_each(|it| self.hide_in(it)),
            _ => {}
        }
    }

    fn is_about_one(&self, entry: &Value) -> bool {
        let ids = ["/id", "/caseId", "/bookingId", "/booking/id", "/followUp/caseId"];
        let mut ids = ids.iter().filter_map(|place| entry.pointer(place)?.as_str());
        ids.any(|id| self.0.values().any(|twin| twin == id))
    }
}

/// The id of the case or booking that an operation has created.
fn made_by<'a>(operation: &str, response: &'a Response) -> Option<&'a str> {
    match operation {
        "createCase" => text(&response.json, "id"),
        BOOK => response.json.pointer("/booking/id")?.as_str(),
        _ => None,
    }
}
