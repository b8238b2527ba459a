//! The variations of a story in which staff are slow: a day passes before a step, and a booking is made when its papers are already late.

use chrono::{Days, NaiveDate};
use permanence_core::contract::record::day;
use permanence_http::openapi::{list, text};
use serde_json::{Map, Value, json};

use super::{BOOK, administrator, send, send_successfully, with};
use crate::stories::script::{Action, StoryStep};
use crate::stories::stage::Stage;
use crate::stories::step::Call;

/// The steps that follow another person's, and so are often taken on a later day.
pub(super) const LATER: [&str; 13] = [
    "signOffExceptionReport",
    "submitPaperwork",
    "recordLegalAdvice",
    "overridePaperworkRemoval",
    "recordRecommendation",
    "recordDecision",
    "ratifyUrgentDecision",
    "correctDecision",
    "withdrawDecision",
    "draftMinutes",
    "approveSittingMinutes",
    "distributeMinutes",
    "completeTask",
];

/// Moves the clock by a day, if the steps `ahead` and the open tasks leave time for that. Returns whether it did.
pub(super) async fn pass(stage: &Stage, ahead: &[StoryStep]) -> Result<bool, String> {
    let (today, tomorrow) = (stage.today().to_string(), stage.now() + Days::new(1));
    let needs_today =
        |call: &Call| call.operation.id == BOOK || json!(call.members).to_string().contains(&today);
    let is_fixed = ahead.iter().find_map(|step| match &step.action {
        Action::Day(next) => Some(next.date_naive() <= tomorrow.date_naive()),
        Action::Call(call) => needs_today(call).then_some(true),
        Action::With(_) => None,
    });
    if is_fixed == Some(true) {
        return Ok(false);
    }
    let tasks = send_successfully(stage, &administrator(), "listTasks", &Map::new()).await?.json;
    let mut due = list(tasks.get("items")).filter_map(|it| day(it.pointer("/followUp/dueOn")?));
    let has_time = due.all(|on| on != stage.today());
    if has_time {
        stage.move_to(tomorrow);
    }
    Ok(has_time)
}

/// Whether an expected field or value depends on the day of a step.
pub(super) fn is_dated(name: &str, value: &Value) -> bool {
    name.to_lowercase().contains("days") || day(value).is_some() || value == "overdue"
}

/// Books the child on an extra sitting tomorrow, then withdraws the booking and cancels the sitting. Returns the id of that booking.
///
/// If its papers were due before today, the server must not offer the sitting, and must ask for what the booking lacks.
pub(super) async fn book_late(
    stage: &Stage,
    call: &Call,
    members: &Map<String, Value>,
) -> Result<Option<String>, String> {
    let (person, tomorrow): (_, NaiveDate) = (administrator(), stage.today() + Days::new(1));
    let own = send_successfully(stage, &person, "getSitting", members).await?.json;
    let extra = json!({ "panel": own.pointer("/sitting/panel"), "heldOn": tomorrow, "reason": "An extra sitting." });
    let made = send(stage, &person, "createSitting", &with(&Map::new(), &extra)).await?.json;
    let Some(id) = made.pointer("/made/0/id") else { return Ok(None) };
    let request = json!({ "caseId": members.get("caseId"), "requestType": members.get("requestType"), "sittingId": id });
    let request = with(&Map::new(), &request);
    let offered = send(stage, &call.person, "getNextFreeSitting", &request).await?.json;
    let booked = send(stage, &call.person, BOOK, &request).await?.json;
    let booking = booked.pointer("/booking/id").and_then(Value::as_str);
    let undo =
        with(&request, &json!({ "bookingId": booking, "reason": "The papers would be late." }));
    if booking.is_some() {
        let is_past = |it: &Value| {
            text(it, "name") == Some("paperworkDueOn")
                && it.get("on").and_then(day) < Some(stage.today())
        };
        if list(booked.get("dates")).any(is_past) && offered.pointer("/sitting/id") == Some(id) {
            return Err("getNextFreeSitting offers a sitting whose papers are late".to_owned());
        }
        let tasks = send_successfully(stage, &person, "listTasks", &request).await?.json;
        let is_own =
            |it: &Value| it.pointer("/followUp/bookingId").and_then(Value::as_str) == booking;
        if booked.get("papersComplete") == Some(&json!(false))
            && !list(tasks.get("items")).any(is_own)
        {
            return Err("no task asks for the papers of a late booking".to_owned());
        }
        send_successfully(stage, &call.person, "withdrawBooking", &undo).await?;
    }
    send_successfully(
        stage,
        &person,
        "updateSitting",
        &with(&undo, &json!({ "status": "cancelled" })),
    )
    .await?;
    Ok(booking.map(str::to_owned))
}
