//! Varies a story: each booking's sitting is moved, and a sibling joins its item. The story must give the same results.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{Days, NaiveDate};
use permanence_core::contract::record::day;
use permanence_http::auth::Role;
use permanence_http::openapi::{list, text};
use reqwest::Method;
use reqwest::header::{CONTENT_TYPE, IF_MATCH};
use serde_json::{Map, Value, json};

use super::operations::API;
use super::play::widen;
use super::records::FOLLOW_UP;
use super::script::{Act, Step};
use super::stage::{Response, Stage};
use super::step::{Call, Person, TEAM};

/// The operation whose stories are varied.
pub(super) const BOOK: &str = "createBooking";

/// What a story does for its children, and this run for their siblings as well.
const REPEATED: [&str; 15] = [
    "createCase",
    "closeCase",
    "createCareEvent",
    "putCaseFact",
    "submitForm",
    BOOK,
    "submitPaperwork",
    "submitPapers",
    "recordLegalAdvice",
    "moveBooking",
    "deferBooking",
    "withdrawBooking",
    "recordRecommendation",
    "recordDecision",
    "recordUrgentDecision",
];

pub(super) fn has_booking(steps: &[Step]) -> bool {
    steps.iter().any(|step| matches!(&step.act, Act::Call(call) if call.operation.id == BOOK))
}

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
    ) -> Result<(), String> {
        let id = call.operation.id.as_str();
        if call.operation.returns == FOLLOW_UP && call.operation.method == Method::POST {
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
            members.extend((id == BOOK).then(|| ("sameCarers".to_owned(), true.into())));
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
        let of_sibling = Map::from_iter([("caseId".to_owned(), json!(sibling))]);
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

/// Postpones the sitting of a new booking by a day, and brings it forward again. The booking has to stay as it was.
pub(super) async fn move_sitting(stage: &Stage, booked: &Response) -> Result<(), String> {
    let person = administrator();
    let member = |name: &str| booked.json.get("booking").and_then(|it| it.get(name)).cloned();
    let held_on: Option<NaiveDate> = booked.json.get("heldOn").and_then(day);
    let later = held_on.filter(|it| *it >= stage.today()).map(|it| it + Days::new(1));
    let mut members = Map::new();
    members.insert("bookingId".to_owned(), member("id").into());
    members.insert("sittingId".to_owned(), member("sittingId").into());
    let before = state(&send(stage, &person, "getBooking", &members).await?);
    for day in later.into_iter().chain(later.and(held_on)) {
        let mut change = members.clone();
        change.insert("heldOn".to_owned(), json!(day));
        change.insert("reason".to_owned(), "The chair is away.".into());
        let moved = send(stage, &person, "updateSitting", &change).await?;
        // The panel sits on that day too, or this sitting has been held.
        if moved.status == 409 && Some(day) == later {
            return Ok(());
        }
        if !moved.is_success() {
            return Err(format!("the sitting cannot move to {day}: {}", moved.text));
        }
        let now = state(&send(stage, &person, "getBooking", &members).await?);
        let new: Vec<&String> = now.difference(&before).collect();
        if !new.is_empty() {
            return Err(format!("after its sitting has moved to {day}, it has {new:?}"));
        }
    }
    Ok(())
}

/// The status of a booking, and the codes of its findings.
fn state(booking: &Response) -> BTreeSet<String> {
    let codes = list(booking.json.get("findings")).filter_map(|it| text(it, "code"));
    let status = booking.json.pointer("/booking/status").and_then(Value::as_str);
    codes.chain(status).map(str::to_owned).collect()
}

fn administrator() -> Person {
    let role = Role::PanelAdministrator;
    Person { role, subject: role.as_str().to_owned(), team: TEAM.to_owned() }
}

async fn send(
    stage: &Stage,
    person: &Person,
    operation: &str,
    members: &Map<String, Value>,
) -> Result<Response, String> {
    let operation = API.operations.get(operation).ok_or("an operation is missing")?;
    let mut url = stage.url(&operation.path, members);
    widen(&mut url, operation);
    if let Some(case) =
        members.get("caseId").and_then(Value::as_str).filter(|_| operation.id == "listTasks")
    {
        url.query_pairs_mut().append_pair("caseId", case);
    }
    let mut request = stage.request(person, operation.method.clone(), url)?;
    if let Some(media) = &operation.sends {
        let mut body = members.clone();
        body.retain(|name, _| operation.in_body.contains(name));
        request = request.header(CONTENT_TYPE, media.as_str()).body(json!(body).to_string());
    }
    if operation.method != Method::GET && operation.if_match == Some(true) {
        request = request.header(IF_MATCH, "*");
    }
    Response::to(request).await
}
