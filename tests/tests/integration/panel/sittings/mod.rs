//! Sittings as a panel administrator plans them, by the rules of each council.

mod changes;
mod places;
mod races;
mod seasons;
mod waiting;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{booking, case};
use crate::support::{Answered, Callers, Day};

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
        day.by(Role::PanelAdministrator).booking(&case, sitting, self.request_type).request().await
    }

    /// Creates a sitting with these settings and returns its id.
    async fn sitting(&self, day: &Day, held_on: &str, settings: Value) -> String {
        let sitting = day.by(Role::PanelAdministrator).sitting(held_on);
        sitting.set("panel", self.panel).with(settings).id().await
    }
}

/// Changes a sitting at its current version.
async fn edit(day: &Day, sitting: &str, body: &Value) -> Answered {
    day.by(Role::PanelAdministrator).edit(&format!("/sittings/{sitting}"), body).await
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
