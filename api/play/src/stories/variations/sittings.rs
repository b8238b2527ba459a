//! The variations of a story that disturb a sitting or an item. Each disturbance is undone before the story goes on.

use std::collections::BTreeSet;

use chrono::{Days, NaiveDate};
use permanence_core::contract::record::day;
use permanence_http::auth::Role;
use permanence_http::openapi::{list, text};
use serde_json::{Map, Value, json};

use super::{ATTEND, administrator, person, send, send_successfully, with};
use crate::stories::cited::{CitationKind, Citations};
use crate::stories::stage::{Response, Stage};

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

/// The ids and the slot of a new booking, if it is listed on a sitting that is still to be held.
async fn place(
    stage: &Stage,
    booked: &Response,
) -> Result<Option<(Map<String, Value>, Value)>, String> {
    let booking = booked.json.get("booking").unwrap_or(&Value::Null);
    let names = ["sittingId", "session", "slotStartTime", "slotEndTime"];
    let mut place: Map<_, _> = names
        .iter()
        .filter_map(|name| Some(((*name).to_owned(), text(booking, name)?.into())))
        .collect();
    place =
        with(&place, &json!({ "bookingId": booking.get("id"), "reason": "The chair is away." }));
    let sitting = send_successfully(stage, &administrator(), "getSitting", &place).await?.json;
    let sitting = sitting.get("sitting").cloned().unwrap_or(sitting);
    let is_ahead = text(&sitting, "status") == Some("scheduled")
        && sitting.get("heldOn").and_then(day) >= Some(stage.today());
    Ok((is_ahead && text(booking, "status") == Some("listed")).then_some((place, sitting)))
}

/// Moves the item to an extra sitting, cancels that sitting, and moves the item back. Then it cancels and reinstates the
/// original sitting.
pub(super) async fn cancel(stage: &Stage, booked: &Response) -> Result<(), String> {
    let Some((place, sitting)) = place(stage, booked).await? else { return Ok(()) };
    let (person, cancelled) = (administrator(), json!({ "status": "cancelled" }));
    let held_on = sitting.get("heldOn").and_then(day).map(|it| it + Days::new(1));
    let extra = with(
        &place,
        &json!({ "panel": sitting.get("panel"), "heldOn": held_on, "startTime": sitting.get("startTime") }),
    );
    if let Some(id) =
        send(stage, &person, "createSitting", &extra).await?.json.pointer("/made/0/id")
    {
        let there = with(&place, &json!({ "sittingId": id }));
        let has_moved = send(stage, &person, "moveBooking", &there).await?.is_success();
        send_successfully(stage, &person, "updateSitting", &with(&there, &cancelled)).await?;
        if has_moved {
            send_successfully(stage, &person, "moveBooking", &place).await?;
        }
    }
    send_successfully(stage, &person, "updateSitting", &with(&place, &cancelled)).await?;
    send_successfully(stage, &person, "reinstateSitting", &place).await.map(drop)
}

/// The chair defers the item, and the administrator lists it again.
pub(super) async fn defer(stage: &Stage, booked: &Response) -> Result<(), String> {
    let Some((place, _)) = place(stage, booked).await? else { return Ok(()) };
    send_successfully(stage, &person(Role::PanelChair), "deferBooking", &place).await?;
    send_successfully(stage, &administrator(), "listTasks", &Map::new()).await?;
    send_successfully(stage, &administrator(), "moveBooking", &place).await.map(drop)
}

/// Replaces the last unnamed member of a list with a deputy. Where the policy wants members in person, both attend.
pub(super) async fn send_deputy(
    stage: &Stage,
    members: &mut Map<String, Value>,
) -> Result<(), String> {
    let present: Vec<Value> = list(members.get("present")).cloned().collect();
    let is_member = |it: &&Value| {
        text(it, "capacity") == Some("member")
            && it.get("role") != members.get("chair")
            && it.get("personRef").or(it.get("memberId")).is_none()
    };
    let Some(member) = present.iter().rfind(is_member) else { return Ok(()) };
    let plain = json!({ "role": "operations_manager_other", "capacity": "substitute", "substituteFor": member.get("role") });
    let graded =
        with(&with(&Map::new(), &plain), &json!({ "grade": "15", "memberGrade": "15" })).into();
    let findings = async |members: &Map<String, Value>| -> Result<_, String> {
        let response = send(stage, &administrator(), ATTEND, members).await?;
        if response.text.contains("fact_not_accepted") {
            return Err("the rulebook does not accept the attendance".to_owned());
        }
        let mut all = Citations::of(&response.json).all;
        all.retain(|it| it.kind != CitationKind::Result);
        Ok((response.status, all.into_iter().map(|it| it.value).collect::<Vec<_>>()))
    };
    let expected = findings(members).await?;
    for (deputy, stays) in [(&graded, false), (&plain, false), (&graded, true), (&plain, true)] {
        let all: Vec<&Value> =
            present.iter().filter(|it| stays || *it != member).chain([deputy]).collect();
        let varied = with(members, &json!({ "present": all }));
        if findings(&varied).await? == expected {
            *members = varied;
            break;
        }
    }
    Ok(())
}
