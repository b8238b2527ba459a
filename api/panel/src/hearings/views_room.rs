//! Builds the form for `recordAttendanceAtItem`, with the people who are already in the room ticked.

use itertools::Itertools as _;
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Value, json};

use super::room::{Attendee, Room};
use crate::attendance::workers;
use crate::offers::schemas::{object, text, tick};
use crate::sittings::views_forms::attending;

pub(super) async fn schema(context: &CouncilContext, room: &Room) -> Result<Value, ServiceError> {
    let sitting = &room.attended.sitting;
    let policy = context.policy(sitting.held_on)?;
    let panel = context.panel(sitting.held_on, Some(sitting.panel.as_str()))?;
    let choice = |attendee: &Attendee| {
        let post = label(policy, attendee.model.role.as_str());
        json!({ "const": attendee.id, "title": attendee.name.iter().chain([&post]).join(", ") })
    };
    let person = json!({ "type": "string", "oneOf": room.offered().map(choice).collect_vec() });
    let here = room.offered().filter(|it| it.is_at(&room.item)).map(|it| it.id).collect_vec();
    let present = json!({
        "description": "A member who arrives or leaves here does so for the later items too. Earlier items do not change.",
        "type": "array", "items": person, "uniqueItems": true, "default": here,
    });
    let declared = room.offered().flat_map(|one| {
        let own = one.interests().into_iter().filter(|it| it.booking_id == room.booking_id);
        own.map(|it| json!({ "attendeeId": one.id, "interest": it.interest, "standsDown": it.stands_down }))
    });
    let interest = [
        ("attendeeId", "Who declares it", person),
        ("interest", "Interest", text(2000)),
        ("standsDown", "Stands down for this item", tick()),
    ];
    let interest = object(interest, &["attendeeId", "interest", "standsDown"]);
    let interests =
        json!({ "type": "array", "items": interest, "default": declared.collect_vec() });
    let role = policy.dictionary().choice(&attending(policy, panel));
    let guest =
        object([("name", "Name", text(200)), ("role", "Attends as", role)], &["name", "role"]);
    let mut expected = room.workers.clone();
    expected.retain(|it| !it.is_on(&room.attended.attendance));
    let expected = workers::ticks(context, policy, sitting, &expected).await?;
    let has_people = room.offered().next().is_some();
    let fields = [
        has_people.then_some(("present", "In the room", present)),
        expected.map(|it| ("workersPresent", "Workers who have come for this item", it)),
        Some(("guests", "Guests", json!({ "type": "array", "items": guest }))),
        has_people.then_some(("interests", "Interests", interests)),
    ];
    Ok(object(fields.into_iter().flatten(), if has_people { &["present"] } else { &[] }))
}
