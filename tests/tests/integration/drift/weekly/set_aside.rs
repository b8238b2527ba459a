//! The rules that are set aside have every accepted delay, today and over a past period.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::managers::{case, each, first_week, listed};
use super::on;
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Day, id, text};

/// Accepts the first reason of a child's row. Returns the report's id, and the clauses of all reasons that it accepts.
async fn accept(day: &Day, reference: &str, list: &str, until: &str) -> (String, Vec<String>) {
    let row = async |list: &str| {
        let rows = day.by(Role::HeadOfService).all(&format!("/overdue-children?list={list}")).await;
        rows.into_iter().find(|it| it["reference"] == reference).unwrap()
    };
    let late = row(list).await;
    let report = json!({ "code": late["reason"]["code"], "reasons": "No home is free.", "plan": "Search.", "acceptedUntil": until });
    let path = format!("/cases/{}/exception-reports", text(&late["caseId"]));
    let report = day.post(Role::HeadOfService, &path, report).created().await;
    let accepted = row("accepted").await;
    let reasons = each(&accepted["furtherReasons"]).chain([&accepted["reason"]]);
    let mut clauses: Vec<String> = reasons.flat_map(|it| each(&it["clauses"])).map(text).collect();
    clauses.sort();
    (id(&report), clauses)
}

async fn set_aside(day: &Day, role: Role, query: &str) -> Vec<Value> {
    let summary = day.get(role, &format!("/exceptions/summary?{query}")).ok().await;
    each(&summary["setAside"]).cloned().collect()
}

/// A clause for each accepted delay.
async fn accepted(day: &Day, role: Role, query: &str) -> Vec<String> {
    let mut all = Vec::new();
    for it in set_aside(day, role, query).await {
        all.extend((0..it["accepted"].as_u64().unwrap()).map(|_| text(&it["clause"])));
    }
    all.sort();
    all
}

on_both_databases!(
    async fn a_long_wait_counts_while_it_is_accepted_and_in_its_period(database: &TestDatabase) {
        let day = first_week(database).await;
        let (_, clauses) = accept(&day, "M3", "waiting_longest", "2026-03-20").await;
        assert!(clauses.len() == 2 && clauses.contains(&"PRACTICE-TIME-IN-CARE".to_owned()));
        assert_eq!(accepted(&day, Role::HeadOfService, "").await, clauses);
        for it in set_aside(&day, Role::HeadOfService, "").await {
            assert!(it["basis"] == "practice" && it["says"].is_string(), "{it}");
        }

        let day = on(database, "2026-04-06").await;
        let head = async |query: &str| accepted(&day, Role::HeadOfService, query).await;
        assert_eq!(head("").await, [""; 0]);
        assert_eq!(head("periodFrom=2026-03-02&periodTo=2026-03-02").await, clauses);
        assert_eq!(head("periodFrom=2026-03-03").await, [""; 0]);
        assert_eq!(head("periodTo=2026-03-01").await, [""; 0]);
        let all = set_aside(&day, Role::HeadOfService, "periodTo=2026-04-06").await;
        assert!(all.iter().all(|it| it["overdue"].as_u64() > Some(0)), "{all:?}");

        accept(&day, "M3", "waiting_longest", "2026-05-01").await;
        assert_eq!(head("periodFrom=2026-01-01").await, clauses, "a renewal is the same delay");
        let reversed = "/exceptions/summary?periodFrom=2026-04-01&periodTo=2026-03-01";
        day.get(Role::HeadOfService, reversed).await.expect(400);
    }

    async fn a_period_has_closed_cases_but_no_mistake_and_no_hidden_child(database: &TestDatabase) {
        let day = first_week(database).await;
        let (_, of_review) = accept(&day, "M1", "overdue", "2026-03-20").await;
        let (mistake, _) = accept(&day, "M2", "breaches", "2026-03-20").await;
        let head = day.by(Role::HeadOfService).any_version();
        let reason = json!({ "reason": "It was for another child." });
        head.post(&format!("/exception-reports/{mistake}/withdrawal"), reason).ok().await;
        accept(&day, "M3", "waiting_longest", "2026-03-20").await;
        let restriction = json!({ "restricted": true, "reason": "Known to staff." });
        head.put(&format!("/cases/{}/restriction", case(&day, "M3").await), restriction).ok().await;

        let day = on(database, "2026-04-06").await;
        let (head, child) = (day.by(Role::HeadOfService).any_version(), case(&day, "M1").await);
        let closure = json!({ "reason": "Another council has taken over." });
        head.put(&format!("/cases/{child}/closure"), closure).ok().await;
        let period = "periodFrom=2026-03-01&periodTo=2026-03-31";
        assert_eq!(accepted(&day, Role::PanelAdministrator, period).await, of_review);
        assert_eq!(accepted(&day, Role::TeamManager, period).await, of_review);
        day.get(Role::CouncilOfficer, &format!("/exceptions/summary?{period}")).await.expect(400);
        let rounded = set_aside(&day, Role::CouncilOfficer, "periodFrom=2026-01-01").await;
        assert!(!rounded.is_empty() && rounded.iter().all(|it| it["accepted"] == 5), "{rounded:?}");
    }
);

#[tokio::test]
async fn a_delay_whose_acceptance_ran_out_is_not_newly_overdue() {
    let database = &TestDatabase::sqlite();
    accept(&first_week(database).await, "M1", "overdue", "2026-03-05").await;
    let day = on(database, "2026-03-09").await;
    let head = day.by(Role::HeadOfService);
    let changed = async |kind: &str| {
        let rows = head.all(&format!("/weekly-changes?kind={kind}")).await;
        rows.iter().map(|it| text(&it["reference"])).collect::<Vec<_>>()
    };
    assert_eq!(changed("acceptance_ended").await, ["M1"]);
    assert_eq!(listed(&head, "list=new").await, changed("newly_overdue").await);
    let rows = head.all("/overdue-children?since=2026-03-02").await;
    assert_eq!(rows.iter().find(|it| it["reference"] == "M1").unwrap()["isNew"], false);
}
