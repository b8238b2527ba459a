//! A manager learns that a case is off the agenda, and the chair can put it back although its time was given away.

use permanence_api::auth::Role::{HeadOfService, PanelAdministrator, TeamManager};
use serde_json::{Value, json};

use super::{MATCH_PAPERS, submit};
use crate::on_both_databases;
use crate::support::{Callers as _, Day, NOW, id};

const MATCH: &str = "permanent_fostering_match";

fn choices<'a>(form: &'a Value, field: &str) -> Vec<&'a Value> {
    let all = form["schema"]["properties"][field]["oneOf"].as_array().expect("choices");
    all.iter().map(|it| &it["const"]).collect()
}

on_both_databases!(
    async fn siblings_return_to_the_next_free_slot(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let clerk = day.by(PanelAdministrator);
        let sitting = json!({ "heldOn": "2026-03-25", "startTime": "10:00", "slotMinutes": 30 });
        let sitting = id(&clerk.post("/sittings", sitting).created().await["made"][0]);
        let book = async |reference: &str, with: Option<&str>| {
            let case = clerk.case(reference).set("team", "north").id().await;
            clerk.booking(&case, &sitting, MATCH).set("withBookingId", with).id().await
        };
        let wren = book("CH-1", None).await;
        let (lark, ash) = (book("CH-2", Some(&wren)).await, book("CH-3", None).await);
        submit(&day, &ash, &MATCH_PAPERS).await;

        let day = Day::at(database, "derby", "2026-03-19T09:00:00Z").await;
        let (clerk, head) =
            (day.by(PanelAdministrator).any_version(), day.by(HeadOfService).any_version());
        let manager = day.app.user("derby", "tm-1", TeamManager, &["north"]);
        let told =
            async || manager.get("/tasks?mine=true&code=check_case_off_agenda").items().await.len();
        assert_eq!(told().await, 2);
        let before =
            head.get(&format!("/bookings/{wren}")).ok().await["booking"]["slotStartTime"].take();
        let times = json!({ "entries": [{ "bookingId": ash, "slotStartTime": before }] });
        clerk.put(&format!("/sittings/{sitting}/agenda/times"), times).ok().await;

        let shown = clerk.get(&format!("/bookings/{wren}")).ok().await;
        assert!(!shown["findings"].to_string().contains("slot_overlap"), "{}", shown["findings"]);
        let forms = shown["forms"].as_array().expect("forms");
        let form =
            forms.iter().find(|it| it["operation"] == "overridePaperworkRemoval").expect("a form");
        assert_eq!(choices(form, "requestedBy"), ["team_manager"]);
        let posts = choices(form, "decidedBy");
        assert!((1..=2).contains(&posts.len()), "{posts:?}");

        let put_back = async |booking: &str, post: &Value| {
            let body = json!({ "requestedBy": "team_manager", "decidedBy": post, "reason": "It cannot wait." });
            clerk.post(&format!("/bookings/{booking}/removal-override"), body).ok().await
        };
        let first = put_back(&wren, posts[0]).await;
        let slot = &first["booking"]["slotStartTime"];
        assert!(slot.is_string() && *slot != before, "{slot}");
        assert_eq!(first["warnings"][0]["code"], "sibling_off_agenda");
        assert_eq!(told().await, 1);
        let second = put_back(&lark, posts[posts.len() - 1]).await;
        assert_eq!((&second["booking"]["slotStartTime"], second.get("warnings")), (slot, None));
        assert_eq!(told().await, 0);
    }
);
