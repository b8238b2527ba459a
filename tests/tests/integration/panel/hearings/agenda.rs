//! The order and the times of an agenda are set at once.

use permanence_api::auth::Role::{DataProtectionOfficer, SocialWorker};
use serde_json::{Value, json};

use super::Panel;
use crate::on_both_databases;
use crate::support::{Answered, Callers as _, text};

async fn set(panel: &Panel, times: &[(usize, &str, &str)]) -> Answered {
    let entry = |(item, start, end): &(usize, &str, &str)| json!({ "bookingId": panel.bookings[*item], "slotStartTime": start, "slotEndTime": end });
    let body = json!({ "entries": times.iter().map(entry).collect::<Value>() });
    panel.clerk().put(&format!("/sittings/{}/agenda/times", panel.sitting), body).await
}

fn order(agenda: &Value) -> Vec<String> {
    let line = |it: &Value| {
        format!("{} {} {}", it["number"], text(&it["givenName"]), text(&it["slotStartTime"]))
    };
    agenda["entries"].as_array().expect("entries").iter().map(line).collect()
}

on_both_databases!(
    async fn items_change_places_in_one_request_or_not_at_all(database: &TestDatabase) {
        let panel = Panel::new(database).await;
        set(&panel, &[(0, "10:00", "10:30"), (1, "10:30", "11:00"), (2, "11:00", "11:30")])
            .await
            .expect(200);
        let swapped =
            set(&panel, &[(3, "10:00", "10:30"), (0, "10:30", "11:00"), (1, "11:00", "11:30")])
                .await;
        let expected = ["1 Wren 10:00", "1 Lark 10:00", "2 Ash 10:30", "3 Birch 11:00"];
        assert_eq!(order(&swapped.expect(200).json()), expected);

        let clash = set(&panel, &[(2, "09:00", "09:30"), (0, "10:45", "11:15")]).await.expect(409);
        assert_eq!(
            clash.faults(),
            [("/entries/1/slotStartTime".to_owned(), "slot_taken".to_owned())]
        );
        let twice = set(&panel, &[(2, "09:00", "09:30"), (3, "09:30", "10:00")]).await.expect(422);
        assert_eq!(twice.faults(), [("/entries/1/bookingId".to_owned(), "given_twice".to_owned())]);
        panel.room(0, &[0, 1, 2], json!({})).await.expect(200);
        panel.decide(0, json!({})).await;
        let decided = set(&panel, &[(0, "12:00", "12:30")]).await.expect(422);
        assert_eq!(decided.faults()[0].1, "not_movable");
        let agenda = format!("/sittings/{}/agenda", panel.sitting);
        assert_eq!(order(&panel.day.get(SocialWorker, &agenda).ok().await), expected);
        let chain =
            panel.day.get(DataProtectionOfficer, "/audit-chain?compareRecords=true").ok().await;
        assert_eq!(chain["intact"], true, "{chain}");
    }
);
