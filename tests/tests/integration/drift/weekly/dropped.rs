//! Dropping a task is a way out that can be undone, and the owner of the policy sees how often staff take it.

use permanence_api::auth::Role::{
    self, CouncilOfficer, HeadOfService, PanelAdministrator, SocialWorker, TeamManager,
};
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, TestApp, councils, id, text};

const FEE_TASK: &str = "request_fee_reduction";
const FEE_ROW: &str = "fee_reduction_not_requested";

async fn on(database: &TestDatabase, council: &'static str, day: &str) -> Day {
    let now = format!("{day}T17:00:00Z");
    let app = TestApp::with(database.clone(), councils(), &now, &[]).await;
    Day { app, council }
}

/// A child of Dudley whose match with an agency's carers is booked.
async fn with_agency(day: &Day, reference: &str, team: &str, sitting: &str) -> String {
    let clerk = day.by(PanelAdministrator);
    let known = json!({ "dateOfBirth": "2017-05-04", "team": team });
    let case = clerk.case(reference).with(known).id().await;
    let episode =
        json!({ "start": "S", "legalStatus": "C2", "placement": "U6", "provider": "PR4" });
    let plan = json!({ "option": "permanent_fostering" });
    for (kind, details) in [("episode", episode), ("permanence_plan", plan)] {
        let event = json!({ "kind": kind, "startedOn": "2026-02-16", "details": details });
        clerk.post(&format!("/cases/{case}/care-events"), event).created().await;
    }
    clerk.booking(&case, sitting, "permanent_fostering_match").create().await;
    case
}

async fn fostering_panel(day: &Day) -> String {
    day.by(PanelAdministrator).sitting("2026-04-14").set("panel", "fostering_panel").id().await
}

async fn open_task(day: &Day, case: &str, code: &str) -> Option<String> {
    let path = format!("/tasks?caseId={case}&code={code}");
    day.get(PanelAdministrator, &path).items().await.first().map(id)
}

async fn act(day: &Day, role: Role, task: &str, what: &str) -> Answered {
    let body = json!({ "reason": "A contract fixes the fee." });
    day.by(role).any_version().post(&format!("/follow-ups/{task}/{what}"), body).await
}

async fn fee_step(day: &Day, case: &str) -> Value {
    let rows = day.get(HeadOfService, "/overdue-children").items().await;
    let own = rows.iter().filter(|it| it["caseId"] == case);
    let mut reasons = own
        .flat_map(|it| [&it["reason"]].into_iter().chain(it["furtherReasons"].as_array().unwrap()));
    reasons.find(|it| it["code"] == FEE_ROW).map(|it| it["step"].clone()).unwrap_or_default()
}

async fn set_aside(day: &Day, role: Role) -> Vec<Value> {
    let summary = day.get(role, "/exceptions/summary").ok().await;
    summary["setAside"].as_array().unwrap().clone()
}

on_both_databases!(
    async fn a_row_says_that_its_task_was_dropped_and_the_task_can_be_reopened(
        database: &TestDatabase,
    ) {
        let day = on(database, "dudley", "2026-03-02").await;
        let case = with_agency(&day, "CH-1", "north", &fostering_panel(&day).await).await;
        let task = open_task(&day, &case, FEE_TASK).await.unwrap();
        assert_eq!(fee_step(&day, &case).await["kind"], "complete_task");
        act(&day, HeadOfService, &task, "cancellation").await.expect(200);

        let day = on(database, "dudley", "2026-03-16").await;
        let step = fee_step(&day, &case).await;
        let fields = ["kind", "operation", "followUpId", "responsibleRole", "canAcceptDelay"];
        assert_eq!(
            json!(fields.map(|it| &step[it])),
            json!(["reopen_task", "reopenFollowUp", task, "team_manager", true])
        );
        let words = text(&step["text"]);
        assert!(words.starts_with("The task for this was dropped on 2 March 2026."), "{words}");
        assert!(!words.contains("contract"), "the reason stays on the task: {words}");
        let facts = day.get(TeamManager, &format!("/cases/{case}/overview")).ok().await;
        assert!(!facts["facts"].to_string().contains("feeReductionRequestedOn"));

        let reopened = act(&day, TeamManager, &task, "reopening").await.expect(200).json();
        assert!(reopened["details"].get("cancelledBy").is_none(), "{reopened}");
        assert_eq!(fee_step(&day, &case).await["kind"], "complete_task");
        assert!(set_aside(&day, HeadOfService).await.is_empty());

        let day = on(database, "dudley", "2026-03-17").await;
        assert_eq!(open_task(&day, &case, FEE_TASK).await, Some(task.clone()));
        let completion = format!("/follow-ups/{task}/completion");
        day.by(PanelAdministrator).any_version().post(&completion, json!({})).ok().await;
        assert_eq!(fee_step(&day, &case).await, Value::Null);
    }

    async fn exact_numbers_count_only_the_children_whom_the_reader_may_see(
        database: &TestDatabase,
    ) {
        let day = on(database, "dudley", "2026-03-02").await;
        let sitting = fostering_panel(&day).await;
        with_agency(&day, "CH-1", "north", &sitting).await;
        let hidden = with_agency(&day, "CH-2", "north", &sitting).await;
        let restrict = async |day: &Day, restricted: bool| {
            let body = json!({ "restricted": restricted, "reason": "A parent works here." });
            let path = format!("/cases/{hidden}/restriction");
            day.by(HeadOfService).any_version().put(&path, body).ok().await;
        };
        let check = async |day: &Day, children: usize| {
            for role in [PanelAdministrator, Role::DataAnalyst, Role::IndependentReviewingOfficer] {
                let summary = day.get(role, "/exceptions/summary").ok().await;
                let numbers = ["cases", "casesWithFindings", "complete", "rounded"];
                assert_eq!(
                    json!(numbers.map(|it| &summary[it])),
                    json!([children, children, children == 2, false])
                );
                assert_eq!(summary["children"]["overdue"], children);
                let findings = day.by(role).all("/exceptions").await;
                let clauses = findings.iter().flat_map(|it| it["finding"]["clauses"].as_array());
                let counts = summary["byClause"].as_array().unwrap().iter();
                let counts = counts
                    .flat_map(|it| ["certain", "atLeast", "cannotBeKnown"].map(|name| &it[name]));
                let counted: u64 = counts.filter_map(Value::as_u64).sum();
                assert_eq!(json!(counted), json!(clauses.flatten().count()), "{role:?}");
            }
        };
        restrict(&day, true).await;

        let day = on(database, "dudley", "2026-03-16").await;
        check(&day, 1).await;
        let rounded = day.get(CouncilOfficer, "/exceptions/summary").ok().await;
        assert_eq!(json!([rounded["cases"], rounded["complete"]]), json!([5, true]));
        restrict(&day, false).await;
        check(&on(database, "dudley", "2026-03-17").await, 2).await;
    }

    async fn each_reader_counts_the_rules_that_are_set_aside_for_their_own_children(
        database: &TestDatabase,
    ) {
        let day = on(database, "dudley", "2026-03-02").await;
        let (sitting, mut cases) = (fostering_panel(&day).await, Vec::new());
        for (reference, team) in [("CH-1", "north"), ("CH-2", "south"), ("CH-3", "north")] {
            let case = with_agency(&day, reference, team, &sitting).await;
            let task = open_task(&day, &case, FEE_TASK).await.unwrap();
            act(&day, HeadOfService, &task, "cancellation").await.expect(200);
            cases.push(case);
        }
        let other = open_task(&day, &cases[0], "explore_sgo_and_transfer_with_carer").await;
        act(&day, HeadOfService, &other.unwrap(), "cancellation").await.expect(200);

        let day = on(database, "dudley", "2026-03-09").await;
        let accepted = json!({ "code": FEE_ROW, "reasons": "A contract fixes the fee.", "plan": "None.", "acceptedUntil": "2026-09-01" });
        day.post(TeamManager, &format!("/cases/{}/exception-reports", cases[0]), accepted)
            .created()
            .await;
        // The tasks are steps of the route's clause, and the row is that of the clause on fees.
        let counts = async |role: Role| {
            let all = set_aside(&day, role).await;
            json!(
                all.iter()
                    .map(|it| json!([it["clause"], it["accepted"], it["dropped"]]))
                    .collect::<Vec<_>>()
            )
        };
        assert_eq!(
            counts(HeadOfService).await,
            json!([["DUD-ROUTE-06", 0, 4], ["DUD-ACTION-05", 1, 0]])
        );
        let in_period = async |query: &str| {
            let summary =
                day.get(HeadOfService, &format!("/exceptions/summary?{query}")).ok().await;
            let all = summary["setAside"].as_array().unwrap().iter();
            json!(
                all.map(|it| [&it["clause"], &it["accepted"], &it["dropped"]]).collect::<Vec<_>>()
            )
        };
        assert_eq!(in_period("periodTo=2026-03-08").await, json!([["DUD-ROUTE-06", 0, 4]]));
        assert_eq!(in_period("periodFrom=2026-03-03").await, json!([["DUD-ACTION-05", 1, 0]]));
        let fees = set_aside(&day, HeadOfService).await.remove(1);
        assert!(text(&fees["says"]).contains("lower fee") && fees["overdue"] == 2, "{fees}");
        assert_eq!(
            counts(TeamManager).await,
            json!([["DUD-ROUTE-06", 0, 3], ["DUD-ACTION-05", 1, 0]])
        );
        assert_eq!(
            counts(CouncilOfficer).await,
            json!([["DUD-ACTION-05", 5, 0], ["DUD-ROUTE-06", 0, 5]])
        );

        let restriction = json!({ "restricted": true, "reason": "A parent works here." });
        let head = day.by(HeadOfService).any_version();
        head.put(&format!("/cases/{}/restriction", cases[2]), restriction).ok().await;
        assert_eq!(counts(TeamManager).await[0], json!(["DUD-ROUTE-06", 0, 2]));
        let route = set_aside(&day, HeadOfService).await.remove(0);
        let tasks = route["tasks"].as_array().unwrap().iter();
        assert_eq!(
            json!(tasks.map(|it| [&it["code"], &it["dropped"]]).collect::<Vec<_>>()),
            json!([["explore_sgo_and_transfer_with_carer", 1], [FEE_TASK, 2]])
        );
    }
);

#[tokio::test]
async fn a_task_that_the_server_cancelled_cannot_be_reopened() {
    let day = on(&TestDatabase::sqlite(), "dudley", "2026-03-02").await;
    let case = with_agency(&day, "CH-1", "north", &fostering_panel(&day).await).await;
    let task = open_task(&day, &case, FEE_TASK).await.unwrap();
    let closure = json!({ "reason": "It is another child's case." });
    day.by(HeadOfService).any_version().put(&format!("/cases/{case}/closure"), closure).ok().await;
    assert_eq!(open_task(&day, &case, FEE_TASK).await, None);
    let refused = act(&day, HeadOfService, &task, "reopening").await.problem(409, "conflict");
    assert!(text(&refused["detail"]).contains("the server cancelled it"), "{refused}");
    assert!(set_aside(&day, HeadOfService).await.is_empty());
}

#[tokio::test]
async fn only_the_head_of_service_drops_a_letter_and_a_withdrawn_decision_keeps_it_dropped() {
    let database = TestDatabase::sqlite();
    let day = Day::at(&database, "derby", "2026-03-02T09:30:00Z").await;
    let clerk = day.by(PanelAdministrator);
    let (case, sitting) =
        (day.by(SocialWorker).case("CH-1").id().await, clerk.sitting("2026-03-25").id().await);
    let booking = clerk.booking(&case, &sitting, "permanent_fostering_match").id().await;
    crate::panel::submit(&day, &booking, &crate::panel::MATCH_PAPERS).await;

    let day = Day::at(&database, "derby", "2026-03-25T15:00:00Z").await;
    let present = [json!({ "role": "head_of_service_specialist_services", "capacity": "member" })];
    day.by(PanelAdministrator).attend(&sitting, &json!({ "present": present })).await;
    let head = day.by(HeadOfService).any_version();
    let rejection =
        json!({ "outcome": "rejected", "rationale": "The carers cannot keep Wren safe." });
    let decision = head.post(&format!("/bookings/{booking}/decision"), rejection).created().await;
    let tasks = decision["followUps"].as_array().unwrap();
    let letter = id(tasks.iter().find(|it| it["kind"] == "letter").unwrap());
    let offers = async |role: Role, operation: &str| {
        let task = day.get(role, &format!("/tasks/{letter}")).ok().await;
        task["followUp"]["operations"].as_array().unwrap().contains(&json!(operation))
    };

    assert!(!offers(PanelAdministrator, "cancelFollowUp").await);
    let refused =
        act(&day, PanelAdministrator, &letter, "cancellation").await.problem(409, "conflict");
    assert!(text(&refused["detail"]).contains("head of service"), "{refused}");
    assert!(offers(HeadOfService, "cancelFollowUp").await);
    act(&day, HeadOfService, &letter, "cancellation").await.expect(200);
    assert!(offers(PanelAdministrator, "reopenFollowUp").await);
    // The letter stands for the policy's action to send it.
    let action = tasks.iter().find(|it| it["code"] == "send_decision_letter").unwrap();
    let status =
        async || head.get(&format!("/follow-ups/{}", id(action))).ok().await["status"].take();
    assert_eq!(status().await, "cancelled");
    act(&day, PanelAdministrator, &letter, "reopening").await.expect(200);
    assert_eq!(status().await, "open");
    act(&day, HeadOfService, &letter, "cancellation").await.expect(200);
    for minutes in tasks.iter().filter(|it| it["code"] == "minutes") {
        act(&day, HeadOfService, &id(minutes), "cancellation").await.expect(409);
    }

    let withdrawal = format!("/decisions/{}/withdrawal", id(&decision));
    head.post(&withdrawal, json!({ "reason": "It was about another child." })).ok().await;
    assert!(!offers(HeadOfService, "reopenFollowUp").await);
    act(&day, HeadOfService, &letter, "reopening").await.expect(409);
    assert!(set_aside(&day, HeadOfService).await.is_empty());
}

#[tokio::test]
async fn the_overview_has_the_titles_of_the_tasks() {
    let day = on(&TestDatabase::sqlite(), "dudley", "2026-03-02").await;
    let case = with_agency(&day, "CH-1", "north", &fostering_panel(&day).await).await;
    let titles = |tasks: &[Value]| tasks.iter().map(|it| text(&it["title"])).collect::<Vec<_>>();
    let listed = day.get(PanelAdministrator, &format!("/tasks?caseId={case}")).items().await;
    let overview = day.get(PanelAdministrator, &format!("/cases/{case}/overview")).ok().await;
    assert!(listed.len() > 1);
    assert_eq!(titles(overview["tasks"].as_array().unwrap()), titles(&listed));
}
