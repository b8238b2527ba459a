//! What docs/integration.md says about events.

use permanence_service::audit::kinds::in_feed;
use serde_json::json;

use super::Heard;
use super::case_system::MANUAL;
use crate::support::text;

#[test]
fn the_manual_lists_every_kind_of_event() {
    let section = MANUAL.split("\n### ").find(|it| it.starts_with("Kinds of event"));
    let rows = section.expect("the section").lines().filter_map(|it| it.strip_prefix("| `"));
    let cells = rows.filter_map(|it| it.split("` |").next());
    let mut documented: Vec<&str> = cells.flat_map(|it| it.split("`, `")).collect();
    let mut real: Vec<&str> = in_feed().map(|(name, _)| name).collect();
    documented.sort_unstable();
    real.sort_unstable();
    assert_eq!(documented, real);
}

#[tokio::test]
async fn the_path_of_an_event_tells_an_approval_of_minutes_from_an_edit() {
    let Heard { office, wren, .. } = Heard::at("bradford").await;
    let (system, minutes) = (office.system(), office.begin_minutes().await);
    let latest = async || {
        let event = system.all("/events?since=0&recordKind=minutes").await.pop().expect("an event");
        let mut read = system.get(&text(&event["data"]["path"])).ok().await;
        json!([event["type"], event["data"]["recordVersion"], read["minutes"]["approvedOn"].take()])
    };
    assert_eq!(latest().await, json!(["permanence.minutes.created", 1, null]));
    office.write(&minutes, &wren, "Wren came to the panel.").await;
    assert_eq!(latest().await, json!(["permanence.minutes.changed", 2, null]));
    office.approve(&minutes).await;
    assert_eq!(latest().await, json!(["permanence.minutes.changed", 3, "2026-03-25"]));
}
