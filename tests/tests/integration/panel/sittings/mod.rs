//! Sittings as a panel administrator plans them, by the rules of each council.

mod changes;
mod places;
mod races;
mod seasons;
mod waiting;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{booking, case, id};
use crate::journeys::panel::Day;
use crate::support::Answered;

/// What a council's panel hears, and when it sits.
struct Panel {
    council: &'static str,
    panel: &'static str,
    request_type: &'static str,
    /// The first three days of its pattern after 2 March 2026; empty if it has none.
    days: &'static [&'static str],
    /// A sitting from which the pattern is counted.
    anchor: Option<&'static str>,
}

const PANELS: [Panel; 5] = [
    Panel {
        council: "bradford",
        panel: "permanence_panel",
        request_type: "permanent_fostering_match",
        days: &["2026-03-03", "2026-03-10", "2026-03-17"],
        anchor: None,
    },
    Panel {
        council: "derby",
        panel: "permanence_panel",
        request_type: "permanent_fostering_match",
        days: &["2026-03-25", "2026-04-29", "2026-05-27"],
        anchor: None,
    },
    Panel {
        council: "dudley",
        panel: "early_permanence_panel",
        request_type: "early_permanence_consideration",
        days: &["2026-03-02", "2026-03-09", "2026-03-16"],
        anchor: None,
    },
    Panel {
        council: "east-riding",
        panel: "permanence_panel",
        request_type: "special_guardianship_application",
        days: &[],
        anchor: None,
    },
    Panel {
        council: "somerset",
        panel: "permanence_panel",
        request_type: "permanent_fostering_match",
        days: &["2026-03-05", "2026-03-19", "2026-04-02"],
        anchor: Some("2026-01-08"),
    },
];

impl Panel {
    /// Creates a case and books it.
    async fn book(&self, day: &Day, reference: &str, sitting: &str) -> Answered {
        let case = case(day, reference).await;
        let body = booking(&case, sitting, self.request_type);
        day.post(Role::PanelAdministrator, "/bookings", &body).await
    }

    /// Creates a sitting with these settings and returns its id.
    async fn sitting(&self, day: &Day, held_on: &str, settings: Value) -> String {
        let mut body = json!({ "panel": self.panel, "heldOn": held_on });
        let (Value::Object(body), Value::Object(settings)) = (&mut body, settings) else {
            panic!("settings are an object")
        };
        body.extend(settings);
        let made = day.post(Role::PanelAdministrator, "/sittings", &json!(body)).await;
        id(&made.expect(201).json()["made"][0])
    }
}

/// Changes a sitting at its current version.
async fn patch(day: &Day, sitting: &str, body: &Value) -> Answered {
    let path = format!("/sittings/{sitting}");
    let read = day.get(Role::PanelAdministrator, &path).await.expect(200);
    let patch = day.app.patch(&day.path(&path)).token(&day.token(Role::PanelAdministrator));
    patch.if_match(read.etag()).merge_patch(body).send().await
}

/// Reinstates a cancelled sitting at its current version.
async fn reinstate(day: &Day, sitting: &str, reason: &str) -> Answered {
    let path = format!("/sittings/{sitting}");
    let body = json!({ "reason": reason });
    day.change(Role::PanelAdministrator, &path, &format!("{path}/reinstatement"), &body).await
}

/// The slot of a booking.
fn slot(view: &Value) -> (&str, &str) {
    let text = |member: &str| view["booking"][member].as_str().unwrap_or_default();
    (text("slotStartTime"), text("slotEndTime"))
}

/// Insists on a single error at this member.
fn named(answer: &Answered, status: u16, pointer: &str, code: &str) {
    assert_eq!(answer.status, status, "{}", answer.text);
    assert_eq!(answer.faults(), [(pointer.to_owned(), code.to_owned())], "{}", answer.text);
}
