//! Reports are calculated from the records of any period. Who may not see the children does not see small numbers.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::panel::{MATCH_PAPERS, book, booking, case, submit};
use crate::support::{Callers, Day, id};

/// Seven children for whom Derby's panel decided on 25 March; the first one was turned down. All came into care in 2025, and
/// the last one moved in March.
async fn decided(database: &TestDatabase) -> Day {
    let before = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
    let sittings = before.make_sittings("2026-03-01", "2026-03-31").await;
    let mut items = Vec::new();
    for number in 1..=7 {
        let child = case(&before, &format!("CH-{number}")).await;
        let mut episode = json!({ "kind": "episode", "startedOn": "2025-06-10",
            "details": { "start": "S", "legalStatus": "C2", "placement": "U4" } });
        if number == 7 {
            episode["endedOn"] = "2026-03-01".into();
        }
        let events = format!("/cases/{child}/care-events");
        before.post(Role::HeadOfService, &events, &episode).await.expect(201);
        if number == 7 {
            let next = json!({ "kind": "episode", "startedOn": "2026-03-01",
                "details": { "start": "P", "legalStatus": "C2", "placement": "U4" } });
            before.post(Role::HeadOfService, &events, &next).await.expect(201);
        }
        let body = booking(&child, &sittings[0].1, "permanent_fostering_match");
        items.push(id(&book(&before, &body).await));
        submit(&before, &items[number - 1], &MATCH_PAPERS).await;
    }
    drop(before);
    let day = Day::at(database, "derby", "2026-04-01T16:00:00Z").await;
    for (index, item) in items.iter().enumerate() {
        let outcome = if index == 0 { "rejected" } else { "approved" };
        let body = json!({ "outcome": outcome, "rationale": "It is right for the child." });
        let path = format!("/bookings/{item}");
        day.change(Role::PanelChair, &path, &format!("{path}/decision"), &body).await.expect(201);
    }
    day
}

/// The figure with this code.
fn figure(report: &Value, code: &str) -> Value {
    let groups = report["groups"].as_array().expect("groups");
    let mut figures = groups.iter().flat_map(|group| group["figures"].as_array().expect("figures"));
    figures
        .find(|figure| figure["code"] == code)
        .unwrap_or_else(|| panic!("{code}: {report}"))
        .clone()
}

const PERIOD: &str = "periodFrom=2026-03-01&periodTo=2026-03-31";
const QUARTER: &str = "periodFrom=2026-01-01&periodTo=2026-03-31";

on_both_databases!(
    async fn the_activity_of_a_panel_is_counted(database: &TestDatabase) {
        let day = decided(database).await;
        let path = format!("/reports/panel_activity?{PERIOD}");
        let report = day.get(Role::HeadOfService, &format!("{path}&children=true")).ok().await;
        let count = |code: &str| figure(&report, code)["count"].clone();
        for (code, wanted) in [
            ("sittings_held", 1),
            ("bookings_decided", 7),
            ("outcome_approved", 6),
            ("outcome_rejected", 1),
            ("request_permanent_fostering_match", 7),
            ("children_began", 0),
            ("children_moved", 1),
            ("children_at_end", 7),
        ] {
            assert_eq!(count(code), wanted, "{code}: {report}");
        }
        let turned_down = figure(&report, "outcome_rejected");
        assert_eq!(turned_down["children"][0]["child"]["reference"], "CH-1");
        let other = day
            .get(
                Role::HeadOfService,
                "/reports/panel_activity?periodFrom=2026-01-01&periodTo=2026-02-28",
            )
            .ok()
            .await;
        assert_eq!(figure(&other, "bookings_decided")["count"], 0);
        let year = day
            .get(
                Role::HeadOfService,
                "/reports/panel_activity?periodFrom=2025-04-01&periodTo=2026-03-31",
            )
            .ok()
            .await;
        assert_eq!(figure(&year, "children_began")["count"], 7);

        // An analyst reads no case, and so gets rounded numbers for whole quarters.
        let analyst = format!("/reports/panel_activity?{QUARTER}&children=true");
        let analyst = day.get(Role::PerformanceAnalyst, &analyst).await.expect(200);
        let seen = analyst.json();
        assert_eq!(
            (
                &figure(&seen, "outcome_rejected")["count"],
                &figure(&seen, "outcome_approved")["count"]
            ),
            (&Value::Null, &Value::Null),
            "the larger number would give the small one away"
        );
        assert_eq!(figure(&seen, "bookings_decided")["count"], 10);
        assert_eq!(figure(&seen, "sittings_held")["count"], 1, "sittings are not children");
        assert!(!analyst.text.contains("CH-"), "{}", analyst.text);

        let table = day
            .get(Role::PerformanceAnalyst, &format!("/reports/panel_activity/table?{QUARTER}"))
            .await
            .expect(200);
        assert!(table.header("content-type").starts_with("text/csv"));
        assert!(table.text.contains("Cases on the agenda,Decided,10,"), "{}", table.text);
        let page = day
            .get(Role::PerformanceAnalyst, &format!("/reports/panel_activity/page?{QUARTER}"))
            .await
            .expect(200);
        assert!(
            page.text.contains("1 January 2026 to 31 March 2026") && !page.text.contains("CH-"),
            "{}",
            page.text
        );
        let wrong =
            day.get(Role::HeadOfService, "/reports/panel_activity?periodTo=2026-04-02").await;
        wrong.problem(400, "bad_query");
        assert_eq!(wrong.faults(), [("/periodTo".to_owned(), "in_the_future".to_owned())]);
        day.get(Role::HeadOfService, "/reports/no_such_report").await.problem(404, "not_found");
        day.get(Role::SocialWorker, &path).await.problem(403, "forbidden");
    }

    async fn the_reports_of_a_policy_are_calculated_by_its_rules(database: &TestDatabase) {
        let day = decided(database).await;
        let get = async |report: &str, period: &str| {
            day.get(Role::HeadOfService, &format!("/reports/{report}?{period}&children=true"))
                .ok()
                .await
        };
        let annual = get("annual_panel_report", "periodFrom=2025-04-01&periodTo=2026-03-31").await;
        let agreed = figure(&annual, "agreed.permanent_fostering_match");
        assert_eq!(
            (&agreed["count"], agreed["children"].as_array().map(Vec::len)),
            (&json!(6), Some(6)),
            "{annual}"
        );
        assert_eq!(annual["clauses"], json!(["DER-REPORT-01", "DER-REPORT-02"]));
        let monthly = get("decision_indicator", PERIOD).await;
        let with = figure(&monthly, "withDecision");
        assert_eq!(
            (&with["count"], &with["label"]),
            (&json!(6), &json!("Children in long-term care who have a permanence decision"))
        );
        let without = figure(&monthly, "withoutDecision");
        assert_eq!(
            (&without["count"], &without["children"][0]["child"]["reference"]),
            (&json!(1), &json!("CH-1")),
            "{monthly}"
        );
        let undecided =
            get("undecided_children", "periodFrom=2025-10-01&periodTo=2026-03-31").await;
        assert_eq!(figure(&undecided, "count")["count"], 1);
        assert_eq!(undecided["findings"][0]["code"], "rationale_missing", "{undecided}");
        let moves = get("stability_indicator", PERIOD).await;
        let moved = figure(&moves, "movesInMonth");
        assert_eq!(
            (&moved["count"], &moved["children"][0]["child"]["reference"]),
            (&json!(1), &json!("CH-7")),
            "{moves}"
        );
    }

    async fn every_report_of_every_council_can_be_calculated(database: &TestDatabase) {
        for council in ["bradford", "derby", "dudley", "east-riding", "somerset"] {
            let day = Day::at(database, council, "2026-04-01T16:00:00Z").await;
            case(&day, "CH-1").await;
            let all = day.get(Role::HeadOfService, "/reports?limit=200").ok().await;
            for report in all["items"].as_array().expect("reports") {
                let path = format!("/reports/{}", report["code"].as_str().expect("a code"));
                let said = day.get(Role::HeadOfService, &format!("{path}?{QUARTER}")).await;
                assert_eq!(said.status, 200, "{council} {path}: {}", said.text);
                day.get(Role::HeadOfService, &format!("{path}/page")).await.expect(200);
            }
        }
    }
);
