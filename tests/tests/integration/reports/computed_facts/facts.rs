//! Rules on age, moves, meetings, reviews and panels fire for stored children.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Anytown, COUNCIL};
use crate::on_both_databases;
use crate::support::Callers;

const NOW: &str = "2026-04-20T09:00:00Z";
const CLERK: Role = Role::IntegrationClient;

fn policy() -> Value {
    let due = |anchor: &str, offset: &str| json!({ "from": [{ "fact": anchor, "offset": offset }], "flag": "plan_missing" });
    let mut meetings = due("became_looked_after_on", "10 working_days");
    meetings["met_by"] = json!(["planning_meetings"]);
    meetings["ends_when"] = json!({ "fact": "permanence_achieved", "is": true });
    let heard =
        json!({ "requires": { "fact": "heard_on_moves", "known": true }, "flag": "plan_missing" });
    let rules = [
        (
            "MOVES",
            json!({ "fact": "recent_moves", "at_least": 2 }),
            json!({ "must_be_recorded": heard }),
        ),
        ("MEETING", json!({ "fact": "age", "at_most": 13 }), json!({ "due_date": meetings })),
        (
            "PLACEMENTS",
            json!({ "fact": "placements", "at_least": 3 }),
            json!({ "due_date": due("placement_started_on", "4 weeks") }),
        ),
        (
            "REVIEW",
            json!({ "fact": "legal_status", "is": "section_20" }),
            json!({ "due_date": due("first_statutory_review_on", "1 weeks") }),
        ),
        (
            "DECISION",
            json!({ "fact": "recommended_on", "known": true }),
            json!({ "due_date": due("recommended_on", "7 working_days") }),
        ),
    ];
    let id = |name: &str| format!("ANY-{name}-01");
    let clauses = rules.iter().map(|(name, ..)| {
        json!({ "id": id(name), "at": "1", "topic": "exception", "kind": "rule", "says": "A rule." })
    });
    let clauses: Vec<Value> = clauses.collect();
    let rules = rules.map(|(name, when, rule)| {
        json!({ "clauses": [id(name)], "when": when, "rule": rule, "if_unknown": "report" })
    });
    let mut panels = ["stability_panel", "gateway_panel"].map(|code| {
        json!({ "code": code, "clauses": [id("MOVES")], "sits": "as_called", "on_bank_holiday": "keep",
            "papers": "not_said", "request_types": ["permanent_fostering_match"] })
    });
    panels[1]["recommends"] = json!({ "to": ["head_of_service"] });
    let derived = json!({
        "recent_moves": { "count": "placement_moves",
            "where": [{ "member": "moved_on", "within_last": "12 calendar_months" }] },
        "heard_on_moves": { "last": "decided_on", "of": "panel_decisions",
            "where": [{ "member": "forum", "is": "stability_panel" }] },
    });
    json!({ "clauses": clauses, "rules": rules, "panels": panels, "derived": derived })
}

impl Anytown {
    /// A child with episodes, each with its first day and the code of its start.
    async fn child(&self, reference: &str, episodes: &[(&str, Option<&str>)]) -> String {
        let case = json!({ "reference": reference, "dateOfBirth": "2019-04-02" });
        let id = self.create(CLERK, "/cases", case).await;
        for (at, (from, start)) in episodes.iter().enumerate() {
            let details = json!({ "start": start, "legalStatus": "V2", "placement": "U6" });
            let ended_on = episodes.get(at + 1).map(|next| next.0);
            self.event(&id, json!({ "kind": "episode", "startedOn": from, "endedOn": ended_on, "details": details })).await;
        }
        id
    }

    async fn event(&self, case: &str, event: Value) {
        self.create(CLERK, &format!("/cases/{case}/care-events"), event).await;
    }

    /// Enters a hearing of today, with its decision or recommendation.
    async fn hear(&self, case: &str, panel: &str, record: &str) {
        let sitting = json!({ "panel": panel, "heldOn": &NOW[..10] });
        let sitting = self.create(Role::PanelAdministrator, "/sittings", sitting).await;
        let booking = json!({ "caseId": case, "sittingId": sitting, "requestType": "permanent_fostering_match" });
        let booking = self.create(Role::PanelAdministrator, "/bookings", booking).await;
        let outcome = json!({ "outcome": "approved", "rationale": "The child is settled." });
        self.create(Role::PanelChair, &format!("/bookings/{booking}/{record}"), outcome).await;
    }

    /// The council's own clauses under which a child is listed on a day; `?` marks what cannot be known.
    async fn listed(&self, reference: &str, day: &str) -> String {
        let page =
            self.get(Role::HeadOfService, &format!("/exceptions?limit=200&asOf={day}")).ok().await;
        let items = page["items"].as_array().unwrap().iter();
        let own = items.filter(|item| item["reference"] == reference).filter_map(|item| {
            let finding = &item["finding"];
            let clause =
                finding["clauses"][0].as_str()?.strip_prefix("ANY-")?.strip_suffix("-01")?;
            Some(format!(
                "{clause}{}",
                if finding["certainty"] == "cannot_be_known" { "?" } else { "" }
            ))
        });
        let mut clauses: Vec<String> = own.collect();
        clauses.sort();
        clauses.join(" ")
    }

    async fn fact(&self, case: &str, name: &str) -> Option<Value> {
        let page =
            self.get(Role::HeadOfService, &format!("/cases/{case}/facts?limit=200")).ok().await;
        let mut facts = page["items"].as_array().unwrap().iter();
        facts.find(|fact| fact["name"] == name).map(|fact| fact["value"].clone())
    }
}

on_both_databases!(
    async fn the_rules_follow_a_child_who_is_entered_through_the_api(database: &TestDatabase) {
        let anytown = Anytown::with(database, policy(), NOW).await;
        let starts =
            [("2025-01-06", "S"), ("2025-06-02", "P"), ("2025-08-01", "T"), ("2025-11-03", "P")];
        let wren = anytown.child("WREN", &starts.map(|(day, start)| (day, Some(start)))).await;
        let moves = json!([{ "movedOn": "2025-06-02" }, { "movedOn": "2025-11-03" }]);
        assert_eq!(anytown.fact(&wren, "placementMoves").await, Some(moves));
        assert_eq!(anytown.fact(&wren, "firstStatutoryReviewOn").await, Some(json!(null)));
        assert_eq!(anytown.listed("WREN", "2026-03-02").await, "MEETING MOVES PLACEMENTS");
        assert_eq!(anytown.listed("WREN", "2026-06-15").await, "MEETING PLACEMENTS");

        anytown
            .event(&wren, json!({ "kind": "planning_meeting", "startedOn": "2025-01-15" }))
            .await;
        anytown.event(&wren, json!({ "kind": "review", "startedOn": "2025-01-27" })).await;
        anytown.hear(&wren, "gateway_panel", "recommendation").await;
        assert_eq!(anytown.listed("WREN", "2026-04-29").await, "MOVES PLACEMENTS REVIEW");
        anytown.hear(&wren, "stability_panel", "decision").await;
        assert_eq!(anytown.listed("WREN", "2026-04-30").await, "DECISION PLACEMENTS REVIEW");
    }

    async fn moves_before_the_records_cannot_be_known(database: &TestDatabase) {
        let anytown = Anytown::with(database, policy(), NOW).await;
        anytown.child("AT-HOME", &[]).await;
        assert_eq!(anytown.listed("AT-HOME", "2026-03-02").await, "");
        for (reference, start) in [("ASH", None), ("LINDEN", Some("S"))] {
            let episodes = [("2025-10-01", start), ("2025-12-01", Some("P"))];
            let id = anytown.child(reference, &episodes).await;
            let path = format!("{COUNCIL}/cases/{id}/facts/becameLookedAfterOn");
            let put = anytown.0.put(&path).token(&anytown.0.token("anytown", CLERK));
            assert!(put.json(&json!({ "value": "2023-05-01" })).send().await.status < 300);
            assert_eq!(anytown.listed(reference, "2026-03-02").await, "MEETING MOVES? PLACEMENTS?");
            assert_eq!(anytown.listed(reference, "2026-10-15").await, "MEETING PLACEMENTS?");
        }
    }

    async fn the_rules_follow_imported_children(database: &TestDatabase) {
        let anytown = Anytown::with(database, policy(), NOW).await;
        let episodes = "
            MOVED   2019-01-01 2025-01-06 S C2 U6 SC900001 2025-06-02 X1
            MOVED   2019-01-01 2025-06-02 P C2 U6 SC900002 2025-11-03 X1
            MOVED   2019-01-01 2025-11-03 P C2 K2 SC900003
            MATCHED 2019-01-01 2024-01-08 S C2 U6 SC900001 2026-03-31 X1
            MATCHED 2019-01-01 2026-03-31 T C2 U4 SC900001
            OLDER   2010-01-01 2024-01-08 S C2 U6 SC900001";
        anytown.import(&[2025], episodes, &[]).await;
        assert_eq!(anytown.listed("MOVED", "2026-03-02").await, "MEETING MOVES PLACEMENTS");
        assert_eq!(anytown.listed("MATCHED", "2026-03-02").await, "MEETING");
        assert_eq!(anytown.listed("MATCHED", "2026-04-20").await, "");
        assert_eq!(anytown.listed("OLDER", "2026-03-02").await, "");
    }
);
