//! A step that waits for a post is a task of its holder, and the child's row says how far the work has come.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{attend, case};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Client, Day, TestApp, id, own_councils, text};

const MATCH: &str = "permanent_fostering_match";

async fn own_tasks(user: &Client, code: &str) -> Vec<Value> {
    user.get(&format!("/tasks?mine=true&code={code}")).items().await
}

/// A child under a care order since January 2024, who has a plan.
async fn in_care(day: &Day, placement: &str, option: &str) -> String {
    let (child, worker) = (case(day, "CH-1").await, day.by(Role::SocialWorker));
    let episode = json!({ "start": "S", "legalStatus": "C2", "placement": placement });
    for (kind, details) in [("episode", episode), ("permanence_plan", json!({ "option": option }))]
    {
        let event = json!({ "kind": kind, "startedOn": "2024-01-08", "details": details });
        worker.post(&format!("/cases/{child}/care-events"), event).created().await;
    }
    child
}

async fn stage(day: &Day) -> String {
    text(&day.get(Role::SocialWorker, "/overdue-children?list=tracker").items().await[0]["stage"])
}

on_both_databases!(
    async fn an_exception_report_is_written_signed_and_booked_on_three_days(
        database: &TestDatabase,
    ) {
        const CODE: &str = "placed_with_parents_over_12_months";
        let step = async |day: &Day| {
            let row = day.get(Role::SocialWorker, "/overdue-children").items().await.remove(0);
            let mut all =
                [&row["reason"]].into_iter().chain(row["furtherReasons"].as_array().unwrap());
            let reason = all.find(|it| it["code"] == CODE).expect("the row stays");
            format!("{}: {}", text(&reason["responsibleRole"]), text(&reason["nextStep"]))
        };
        let day = Day::at(database, "bradford", "2026-03-02T09:30:00Z").await;
        let (child, worker) =
            (in_care(&day, "P1", "return_home").await, day.by(Role::SocialWorker));
        assert!(step(&day).await.starts_with("social_worker: Write an exception report"));
        let body =
            json!({ "code": CODE, "reasons": "The parents asked for time.", "plan": "Meet them." });
        let report =
            id(&worker.post(&format!("/cases/{child}/exception-reports"), body).created().await);
        let signatures = format!("/exception-reports/{report}/signatures");
        assert_eq!(own_tasks(&worker, "sign_exception_report").await.len(), 1);
        worker
            .clone()
            .any_version()
            .post(&signatures, json!({ "role": "social_worker" }))
            .ok()
            .await;
        assert!(own_tasks(&worker, "sign_exception_report").await.is_empty());

        let day = Day::at(database, "bradford", "2026-03-03T09:30:00Z").await;
        let manager = day.by(Role::TeamManager).any_version();
        assert_eq!(step(&day).await, "team_manager: Sign the exception report of 2 March 2026.");
        let task = own_tasks(&manager, "sign_exception_report").await.remove(0);
        assert_eq!(task["nextOperation"], "signOffExceptionReport");
        assert_eq!(task["followUp"]["details"]["exceptionReportId"], report);
        let signed = manager.post(&signatures, json!({ "role": "team_manager" })).ok().await;
        assert_eq!(signed["status"], "signed_off");
        assert!(own_tasks(&manager, "sign_exception_report").await.is_empty());

        let day = Day::at(database, "bradford", "2026-03-04T09:30:00Z").await;
        let worker = day.by(Role::SocialWorker);
        assert_eq!(
            step(&day).await,
            "social_worker: Book the exception report of 2 March 2026 on the panel."
        );
        assert_eq!(own_tasks(&worker, "book_exception_report").await.len(), 1);
        let sitting = day.by(Role::PanelAdministrator).sitting("2026-03-24").id().await;
        worker.booking(&child, &sitting, "exception_report").create().await;
        assert_eq!(
            step(&day).await,
            "social_worker: Wait for the panel on 24 March 2026: the child is booked."
        );
    }

    async fn the_manager_is_asked_to_approve_a_paper_and_it_stays_one_paper(
        database: &TestDatabase,
    ) {
        let day = Day::at(database, "bradford", "2026-03-02T09:30:00Z").await;
        let (child, worker) = (case(&day, "CH-1").await, day.by(Role::SocialWorker));
        let sitting = day.by(Role::PanelAdministrator).sitting("2026-03-24").id().await;
        let path = format!("/bookings/{}", worker.booking(&child, &sitting, MATCH).id().await);
        let document = worker.get(&path).ok().await["checklist"][0]["document"].take();
        let paper = json!({ "document": document, "reference": "DOC-1" });
        let view = worker.post(&format!("{path}/papers"), paper).created().await;
        assert_eq!(view["checklist"][0]["awaits"], "team_manager");

        let day = Day::at(database, "bradford", "2026-03-03T09:30:00Z").await;
        let manager = day.by(Role::TeamManager);
        let task = own_tasks(&manager, "approve_paper").await.remove(0);
        assert_eq!(task["followUp"]["details"]["documents"], json!([document]));
        assert_eq!(task["nextOperation"], "submitPaperwork");
        // A holder of the post whose role cannot submit papers approves by completing the task.
        let holder = json!({ "reference": "chair-2", "name": "Odile Quaver", "kind": "staff", "roles": ["team_manager"] });
        day.by(Role::HeadOfService).post("/people", holder).created().await;
        day.by(Role::PanelAdministrator).appoint_chair("chair-2").await;
        let chair = day.app.user("bradford", "chair-2", Role::PanelChair, &[]);
        assert_eq!(own_tasks(&chair, "approve_paper").await[0]["nextOperation"], "completeTask");
        let approval = json!({ "document": document, "approvals": ["team_manager"] });
        let view = manager.post(&format!("{path}/papers"), approval).created().await;
        assert_eq!(view["checklist"][0]["awaits"], Value::Null);
        let papers = view["papers"].as_array().unwrap().iter();
        let papers: Vec<Value> =
            papers.map(|it| json!([it["reference"], it["approvals"]])).collect();
        assert_eq!(papers, [json!(["DOC-1", ["team_manager"]])]);
        assert!(own_tasks(&manager, "approve_paper").await.is_empty());
    }
);

#[tokio::test]
async fn the_next_free_sitting_is_one_whose_papers_are_not_late() {
    let database = TestDatabase::sqlite();
    let day = Day::at(&database, "derby", "2026-03-02T09:30:00Z").await;
    day.make_sittings("2026-03-01", "2026-04-30").await;
    for (now, offered) in [("2026-03-18", "2026-03-25"), ("2026-03-19", "2026-04-29")] {
        let day = Day::at(&database, "derby", &format!("{now}T09:30:00Z")).await;
        let free = day.get(Role::SocialWorker, &format!("/next-free-sitting?requestType={MATCH}"));
        assert_eq!(free.ok().await["sitting"]["heldOn"], offered);
    }
}

#[tokio::test]
async fn the_administrator_records_that_the_chair_keeps_an_item() {
    let database = TestDatabase::sqlite();
    let day = Day::at(&database, "derby", "2026-03-02T09:30:00Z").await;
    let sitting = day.by(Role::PanelAdministrator).sitting("2026-03-25").id().await;
    let child = case(&day, "CH-1").await;
    let path = format!(
        "/bookings/{}",
        day.by(Role::SocialWorker).booking(&child, &sitting, MATCH).id().await
    );

    let day = Day::at(&database, "derby", "2026-03-19T09:30:00Z").await;
    let clerk = day.by(Role::PanelAdministrator).any_version();
    let offers = clerk.get(&path).ok().await["booking"]["operations"].take();
    assert!(offers.as_array().unwrap().contains(&json!("overridePaperworkRemoval")));
    let chair = "head_of_service_specialist_services";
    let body = json!({ "requestedBy": "team_manager", "decidedBy": chair, "reason": "The papers come on Friday." });
    let view = clerk.post(&format!("{path}/removal-override"), body).ok().await;
    assert_eq!(view["booking"]["status"], "listed");
    assert_eq!(view["onBehalf"][0]["post"], chair);
}

#[tokio::test]
async fn a_child_with_the_planned_relatives_is_not_looking_for_a_family() {
    for council in ["bradford", "east-riding"] {
        let day = Day::at(&TestDatabase::sqlite(), council, "2026-03-02T09:30:00Z").await;
        in_care(&day, "U3", "family_and_friends").await;
        assert_eq!(stage(&day).await, "waiting_for_order", "{council}");
    }
}

#[tokio::test]
async fn a_child_is_matched_until_the_decision_on_the_match_is_withdrawn() {
    let database = TestDatabase::sqlite();
    let day = Day::at(&database, "dudley", "2026-03-02T09:30:00Z").await;
    let child = in_care(&day, "U6", "permanent_fostering").await;
    let sitting =
        day.by(Role::PanelAdministrator).sitting("2026-03-24").set("panel", "fostering_panel");
    let sitting = sitting.id().await;
    let path = format!(
        "/bookings/{}",
        day.by(Role::SocialWorker).booking(&child, &sitting, MATCH).id().await
    );
    assert_eq!(stage(&day).await, "looking_for_family");

    let day = Day::at(&database, "dudley", "2026-03-24T15:00:00Z").await;
    attend(
        &day,
        &sitting,
        &json!({ "present": [{ "role": "panel_chair", "capacity": "member" }] }),
    )
    .await;
    let chair = day.by(Role::PanelChair).any_version();
    let view = chair.get(&path).ok().await;
    let outcome =
        view["outcomes"].as_array().unwrap().iter().find(|it| it["favourable"] == true).unwrap();
    if outcome["recommendationFirst"] == true {
        let advice = json!({ "outcome": outcome["code"], "rationale": "The child wants to stay." });
        chair.post(&format!("{path}/recommendation"), advice).created().await;
    }
    let body = crate::support::filled_on("2026-03-24", &outcome["schema"], false);
    let head = day.by(Role::HeadOfService).any_version();
    let made = id(&head.post(&format!("{path}/decision"), body).created().await);
    assert_eq!(stage(&day).await, "matched");
    head.post(&format!("/decisions/{made}/withdrawal"), json!({ "reason": "The wrong child." }))
        .ok()
        .await;
    assert_eq!(stage(&day).await, "looking_for_family");
}

#[tokio::test]
async fn the_weekly_page_has_the_name_of_the_worker() {
    let day = Day::at(&TestDatabase::sqlite(), "bradford", "2026-03-02T09:30:00Z").await;
    in_care(&day, "P1", "return_home").await;
    day.by(Role::PanelAdministrator).person("test-social_worker", "Rowan Invented").create().await;
    let page =
        day.get(Role::HeadOfService, "/overdue-children?pageOne=true").await.expect(200).text;
    assert!(page.contains("Rowan Invented") && !page.contains("test-social_worker"));
}

#[tokio::test]
async fn a_child_whose_worker_has_left_needs_a_new_one_without_any_other_task() {
    let database = TestDatabase::sqlite();
    let day = Day::at(&database, "east-riding", "2026-03-02T09:30:00Z").await;
    let child = case(&day, "CH-1").await;
    let worker = day.by(Role::PanelAdministrator).person("test-social_worker", "Rowan Invented");
    worker.set("leftOn", "2026-03-06").create().await;
    assert!(own_tasks(&day.by(Role::TeamManager), "allocate_social_worker").await.is_empty());

    let day = Day::at(&database, "east-riding", "2026-03-09T09:30:00Z").await;
    let manager = day.by(Role::TeamManager).any_version();
    assert_eq!(own_tasks(&manager, "allocate_social_worker").await.len(), 1);
    manager.patch(&format!("/cases/{child}"), json!({ "socialWorker": "sw-2" })).ok().await;
    assert!(own_tasks(&manager, "allocate_social_worker").await.is_empty());
}

#[tokio::test]
async fn a_late_approval_is_no_second_paper_on_the_agenda() {
    let database = TestDatabase::sqlite();
    let day = Day::at(&database, "bradford", "2026-03-16T09:30:00Z").await;
    let (child, worker) = (case(&day, "CH-1").await, day.by(Role::SocialWorker));
    let sitting = day.by(Role::PanelAdministrator).sitting("2026-03-24").id().await;
    let path = format!("/bookings/{}", worker.booking(&child, &sitting, MATCH).id().await);
    let document = worker.get(&path).ok().await["checklist"][0]["document"].take();
    worker.post(&format!("{path}/papers"), json!({ "document": document })).created().await;
    let agenda = format!("/sittings/{sitting}/agenda/page");
    let before = day.get(Role::PanelAdministrator, &agenda).await.expect(200).text;

    let day = Day::at(&database, "bradford", "2026-03-23T09:30:00Z").await;
    let approval = json!({ "document": document, "approvals": ["team_manager"] });
    day.by(Role::TeamManager).post(&format!("{path}/papers"), approval).created().await;
    assert_eq!(day.get(Role::PanelAdministrator, &agenda).await.expect(200).text, before);
}

#[tokio::test]
async fn a_row_asks_for_the_decision_of_an_item_that_has_none() {
    let database = TestDatabase::sqlite();
    let steps =
        async |day: &Day| day.get(Role::SocialWorker, "/overdue-children").ok().await.to_string();
    let day = Day::at(&database, "bradford", "2026-03-02T09:30:00Z").await;
    let child = in_care(&day, "U6", "permanent_fostering").await;
    let discharge = json!({ "value": "2026-02-23" });
    let worker = day.by(Role::SocialWorker);
    worker
        .put(&format!("/cases/{child}/facts/dischargeApplicationIssuedOn"), discharge)
        .success()
        .await;
    let sitting = day.by(Role::PanelAdministrator).sitting("2026-03-24").id().await;
    let booking = worker.booking(&child, &sitting, "care_order_discharge").id().await;

    let day = Day::at(&database, "bradford", "2026-03-25T09:30:00Z").await;
    let listed = steps(&day).await;
    assert!(listed.contains("Record the decision of the panel on 24 March 2026"), "{listed}");
    let present = ["head_of_service", "social_work_service_manager", "court_consultant"]
        .map(|role| json!({ "role": role, "capacity": "member" }));
    attend(&day, &sitting, &json!({ "chair": "head_of_service", "present": present })).await;
    let decision = json!({ "outcome": "approved", "rationale": "The family has done well.", "consensus": "reached" });
    let chair = day.by(Role::PanelChair).any_version();
    chair.post(&format!("/bookings/{booking}/decision"), decision).created().await;
    assert!(!steps(&day).await.contains("Record the decision"));
}

#[tokio::test]
async fn a_sync_warns_of_a_plan_whose_option_is_unknown() {
    let day = Day::at(&TestDatabase::sqlite(), "bradford", "2026-03-02T09:30:00Z").await;
    let events = json!([
        { "id": "1", "kind": "episode", "startedOn": "2025-01-06", "details": { "start": "S", "legalStatus": "C2", "placement": "U6" } },
        { "id": "2", "kind": "permanence_plan", "startedOn": "2025-04-10", "details": { "option": "ltf" } },
    ]);
    let child = json!({ "id": "1", "reference": "CH-1", "dateOfBirth": "2016-01-05", "careEvents": events });
    let system = day.by(Role::IntegrationClient);
    let synced = system.post("/external/lcs/cases", json!({ "cases": [child] })).ok().await;
    let issues = synced["results"][0]["issues"].as_array().unwrap();
    assert!(issues.iter().any(|it| it["rule"] == "code_unknown"), "{synced}");
    let row =
        day.get(Role::HeadOfService, "/overdue-children?list=tracker").items().await.remove(0);
    assert!(
        text(&row["reason"]["nextStep"]).starts_with("Correct the option of the plan"),
        "{row}"
    );
}

#[tokio::test]
async fn a_warning_asks_for_the_panel_and_a_new_code_does_not_replace_it() {
    let (database, tracked) = (TestDatabase::sqlite(), "2026-03-02");
    let on = async |day: &str| {
        let settings = [("PERMANENCE__COUNCILS__BRADFORD__STEPS_TRACKED_FROM", tracked)];
        TestApp::with(database.clone(), own_councils(), &format!("{day}T09:30:00Z"), &settings)
            .await
    };
    let sync = async |app: &TestApp, episodes: Value| {
        let mut events = episodes.as_array().unwrap().clone();
        events.push(json!({ "id": "p", "kind": "permanence_plan", "startedOn": "2024-02-05", "details": { "option": "permanent_fostering" } }));
        let child = json!({ "id": "1", "reference": "CH-1", "dateOfBirth": "2015-04-05", "careEvents": events });
        let system = app.client("bradford", Role::IntegrationClient);
        system.post("/external/lcs/cases", json!({ "cases": [child] })).ok().await;
    };
    let list = async |app: &TestApp, name: &str| {
        let head = app.client("bradford", Role::HeadOfService);
        head.get(&format!("/overdue-children?list={name}")).ok().await["items"].to_string()
    };
    let mut first = json!({ "id": "1", "kind": "episode", "startedOn": "2024-01-08", "details": { "start": "S", "legalStatus": "C2", "placement": "U6" } });
    let app = on("2026-03-02").await;
    sync(&app, json!([first])).await;
    assert!(
        list(&app, "questions").await.contains("Book the match with these carers on the panel")
    );

    let app = on("2026-03-23").await;
    (first["endedOn"], first["details"]["end"]) = (json!("2026-03-16"), json!("X1"));
    let second = json!({ "id": "2", "kind": "episode", "startedOn": "2026-03-16", "details": { "start": "T", "legalStatus": "C2", "placement": "U4" } });
    sync(&app, json!([first, second])).await;
    assert!(list(&app, "overdue").await.contains("match_not_approved"));
}
