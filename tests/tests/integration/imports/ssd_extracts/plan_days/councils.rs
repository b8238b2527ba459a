//! What the included rulebooks make of a pilot in which staff copy nothing from the case system.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{FIRST_DAY, FOSTERING, HOME, Pilot, RELATIVES};
use crate::databases::TestDatabase;
use crate::support::{Callers, own_councils, text};

const ADOPTION: &str = r#""{""ADOPTION"": ""Y""}""#;
const SUPPORTED_LIVING: &str = r#""{""SUPPLIV"": ""Y""}""#;
const OLD_PLAN: Option<(&str, &str)> = Some(("2025-11-03", HOME));
/// The extracts name no social worker, so this task comes with any of theirs.
const NO_WORKER: &str = "allocate_social_worker";

impl Pilot {
    async fn of(council: &'static str) -> Self {
        Self::start(&TestDatabase::sqlite(), own_councils(), council).await
    }

    /// The clauses of the council's own policy under which Wren is overdue.
    async fn overdue_in_policy(&self) -> Vec<String> {
        let rows = self.list("/overdue-children?list=overdue&").await;
        let own = rows.iter().filter(|row| row["reference"] == "WREN");
        let reasons = own.flat_map(|row| {
            [&row["reason"]].into_iter().chain(row["furtherReasons"].as_array().unwrap())
        });
        let of_policy = reasons.filter(|it| it["basis"] == "policy");
        let mut clauses: Vec<String> = of_policy.map(|it| text(&it["clauses"][0])).collect();
        clauses.sort();
        clauses
    }

    async fn open_tasks(&self, code: &str) -> Vec<Value> {
        self.list(&format!("/tasks?code={code}&")).await
    }
}

#[tokio::test]
async fn a_home_that_becomes_long_term_is_listed_where_the_policy_needs_a_panel() {
    for (council, clauses) in [
        ("bradford", &["BRA-ROUTE-03"][..]),
        ("derby", &["DER-ROUTE-04"]),
        ("dudley", &["DUD-DECISION-04"]),
        ("somerset", &["SOM-ROLE-02"]),
        ("east-riding", &[]),
    ] {
        let (mut pilot, row) = (Pilot::of(council).await, Some(("2025-11-03", FOSTERING)));
        pilot.next_placement = Some(("2026-02-02", "U4", false));
        pilot.night(FIRST_DAY, row).await;
        assert_eq!(pilot.overdue_in_policy().await, [""; 0], "{council}");
        pilot.night("2026-02-03", row).await;
        assert_eq!(pilot.overdue_in_policy().await, clauses, "{council}");
        assert_eq!(pilot.tasks().await, [""; 0], "{council}");

        let mut settled = Pilot::of(council).await;
        settled.next_placement = Some(("2026-01-04", "U4", false));
        settled.night(FIRST_DAY, row).await;
        settled.night("2026-02-03", row).await;
        assert_eq!(settled.overdue_in_policy().await, [""; 0], "{council}");
    }
}

#[tokio::test]
async fn somerset_asks_once_about_a_move_since_the_first_day() {
    for (on, tasks) in
        [("2026-01-04", &[][..]), ("2026-02-02", &[NO_WORKER, "book_placement_move"])]
    {
        let mut pilot = Pilot::of("somerset").await;
        pilot.next_placement = Some((on, "U6", true));
        for night in [FIRST_DAY, "2026-02-03", "2026-03-03"] {
            pilot.night(night, OLD_PLAN).await;
        }
        assert_eq!(pilot.tasks().await, tasks, "{on}");
        assert_eq!(pilot.overdue_in_policy().await, [""; 0], "{on}");
    }
}

#[tokio::test]
async fn bradford_asks_once_about_a_start_of_care_and_the_answer_starts_the_meetings() {
    let mut pilot = Pilot::of("bradford").await;
    pilot.entered_on = "2026-02-02";
    for night in [FIRST_DAY, "2026-02-03", "2026-02-20"] {
        pilot.night(night, None).await;
    }
    let asked = pilot.open_tasks("record_gateway_decision").await;
    assert_eq!(asked.len(), 1, "{asked:?}");
    assert_eq!(pilot.overdue_in_policy().await, [""; 0]);

    let content = json!({ "decidedOn": "2026-01-29", "decidedBy": "legal_gateway_panel", "ploThresholdMet": true });
    let path = format!("/cases/{}/form-submissions", pilot.case_id().await);
    let form = json!({ "form": "legal_gateway_decision", "content": content });
    pilot.post(Role::PanelAdministrator, &path, form).await.expect(201);
    assert!(pilot.open_tasks("record_gateway_decision").await.is_empty());
    assert_eq!(pilot.overdue_in_policy().await, ["BRA-MEETING-01"]);
}

#[tokio::test]
async fn dudley_asks_once_whether_a_new_plan_with_relatives_is_for_special_guardianship() {
    let (pilot, row) = (Pilot::of("dudley").await, Some(("2026-02-02", RELATIVES)));
    pilot.night(FIRST_DAY, OLD_PLAN).await;
    pilot.night("2026-02-03", row).await;
    assert_eq!(pilot.tasks().await, [NO_WORKER, "confirm_special_guardianship"]);
    assert_eq!(pilot.overdue_in_policy().await, [""; 0]);

    pilot.type_plan("2026-02-02", "special_guardianship").await;
    pilot.night("2026-02-04", Some(("2026-02-04", RELATIVES))).await;
    let tasks = pilot.tasks().await;
    assert!(tasks.iter().any(|it| it == "send_sgo_referral_form"), "{tasks:?}");
    assert!(!tasks.iter().any(|it| it == "confirm_special_guardianship"), "{tasks:?}");
}

#[tokio::test]
async fn in_east_riding_a_new_child_with_a_plan_is_overdue_only_for_the_councils_own_work() {
    for (plan, at_once, later) in [
        (FOSTERING, &[][..], &[][..]),
        (SUPPORTED_LIVING, &[], &[]),
        (ADOPTION, &["ERY-FORM-01"], &["ERY-DEADLINE-04", "ERY-FORM-01", "ERY-PAPERWORK-01"]),
    ] {
        let (mut pilot, row) = (Pilot::of("east-riding").await, Some(("2026-04-01", plan)));
        (pilot.entered_on, pilot.reviews) = ("2026-01-12", vec!["2026-01-30", "2026-04-01"]);
        pilot.night(FIRST_DAY, None).await;
        pilot.night("2026-03-31", None).await;
        pilot.night("2026-04-02", row).await;
        pilot.night("2026-06-01", row).await;
        assert_eq!(pilot.overdue_in_policy().await, at_once, "{plan}");
        pilot.night("2026-06-02", row).await;
        assert_eq!(pilot.overdue_in_policy().await, later, "{plan}");
    }
}
