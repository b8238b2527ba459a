//! A deadline on a carer's case reaches staff as a task.

use super::*;
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::compiled;

const RULEBOOK: &str = "
format: 2
council: { code: anytown, name: Anytown Council, gss: E06000099 }
codes: { request_types: { carer_review: { label: Review of a carer, group: carers } } }
panels: { carers_panel: { hears: carer_review, outcomes: [agreed, not_agreed, deferred] } }
facts:
  exempted_on: { type: date, means: When an exemption began. }
  carer_approved_on: { type: date, means: When the carer was approved. }
  home_checked_on: { type: date, means: The last check of the home. }
clauses:
  - id: ANY-01
    says: The panel reviews an exemption within {within}.
    about: carer
    due: { within: 6 calendar_months, of: exempted_on, met_by: { heard_at: carers_panel, for: carer_review } }
    task: { do: review_exemption }
    responsible: social_worker
  - id: ANY-02
    says: The home is checked every {then_every}.
    about: carer
    due: { within: 1 years, of: carer_approved_on, then_every: 1 years, met_by: home_checked_on }
    task: { do: check_home }
    responsible: social_worker
";

/// The server on one day.
struct Office(TestApp);

impl Office {
    async fn on(database: &TestDatabase, day: &str) -> Self {
        let (rules, now) = (compiled("anytown", RULEBOOK), format!("{day}T09:00:00Z"));
        Self(TestApp::with(database.clone(), rules, &now, &[]).await)
    }

    fn worker(&self) -> Client {
        self.0.user("anytown", "sw-1", Role::SocialWorker, &[])
    }

    /// The due dates of the worker's open tasks with this code.
    async fn due(&self, code: &str) -> Vec<String> {
        let tasks = self.worker().tasks(&format!("status=open&kind=action&code={code}")).await;
        tasks.iter().map(|it| text(&it["dueOn"])).collect()
    }

    async fn complete(&self, code: &str) {
        let task = self.worker().tasks(&format!("status=open&code={code}")).await.remove(0);
        self.worker().complete(&task, json!({})).success().await;
    }
}

on_both_databases!(
    async fn an_exemption_has_a_task_until_its_hearing(database: &TestDatabase) {
        let first = Office::on(database, "2026-03-02").await;
        let worker = first.worker();
        let (carer, other) =
            (adult(&worker, "FC-1", Some("carer")).await, worker.case("CH-1").id().await);
        assert_eq!(first.due("review_exemption").await, [""; 0]);
        for case in [&carer, &other] {
            worker.fact(case, "exemptedOn", "2026-02-10").success().await;
        }
        assert_eq!(first.due("review_exemption").await, ["2026-08-10"]);

        let late = Office::on(database, "2026-08-12").await;
        let overdue = late.worker().all("/tasks?overdue=true&kind=action").await;
        assert!(
            matches!(&overdue[..], [one] if one["followUp"]["caseId"] == *carer),
            "{overdue:?}"
        );
        assert_eq!(listed(&late.0.client("anytown", Role::HeadOfService)).await, ["CH-1"]);
        let clerk = late.0.client("anytown", Role::PanelAdministrator);
        let sitting = clerk.sitting("2026-08-20").id().await;
        let booking = clerk.booking(&carer, &sitting, "carer_review").id().await;

        let heard = Office::on(database, "2026-08-20").await;
        let clerk = heard.0.client("anytown", Role::PanelAdministrator).any_version();
        let decision = json!({ "outcome": "agreed", "rationale": "They cope well.", "onBehalfOf": "Harper Example" });
        assert_eq!(heard.due("review_exemption").await, ["2026-08-10"]);
        clerk.post(&format!("/bookings/{booking}/decision"), decision).created().await;
        assert_eq!(heard.due("review_exemption").await, [""; 0]);
    }

    async fn a_deadline_from_before_the_case_has_a_task(database: &TestDatabase) {
        let office = Office::on(database, "2026-03-02").await;
        let carer = adult(&office.worker(), "FC-1", Some("carer")).await;
        office.worker().fact(&carer, "exemptedOn", "2025-01-10").success().await;
        assert_eq!(office.due("review_exemption").await, ["2025-07-10"]);

        // The year was mistyped.
        office.worker().fact(&carer, "exemptedOn", "2026-01-10").if_match("*").success().await;
        assert_eq!(office.due("review_exemption").await, ["2026-07-10"]);
    }

    async fn a_task_that_is_closed_too_early_comes_back_in_each_round(database: &TestDatabase) {
        let first = Office::on(database, "2026-03-02").await;
        let carer = adult(&first.worker(), "FC-1", Some("carer")).await;
        first.worker().fact(&carer, "carerApprovedOn", "2025-06-02").success().await;
        first.complete("check_home").await;
        assert_eq!(Office::on(database, "2026-06-01").await.due("check_home").await, [""; 0]);
        assert_eq!(
            Office::on(database, "2026-06-02").await.due("check_home").await,
            ["2026-06-02"]
        );

        // The worker completes the task, and only then enters the day of the check.
        let checked = Office::on(database, "2026-06-12").await;
        checked.complete("check_home").await;
        checked.worker().fact(&carer, "homeCheckedOn", "2026-06-10").success().await;
        let next = Office::on(database, "2027-06-10").await;
        assert_eq!(next.due("check_home").await, ["2027-06-10"]);
        next.worker().fact(&carer, "homeCheckedOn", "2027-06-10").if_match("*").success().await;
        assert_eq!(next.due("check_home").await, ["2028-06-10"]);
    }
);
