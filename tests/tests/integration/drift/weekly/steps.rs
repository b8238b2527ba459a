//! A row's step follows the work that is under way, reads the same everywhere, and shows nothing that its reader may not see.

use permanence_api::auth::Role::{
    self, HeadOfService, IntegrationClient, PanelAdministrator, PanelChair, SocialWorker,
    TeamManager,
};
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Day, TestApp, councils, text, tutorial};

const AT_HOME: &str = "placed_with_parents_over_12_months";
const NOT_HEARD: &str = "must_be_heard_at_panel";
const MATCH: &str = "permanent_fostering_match";

async fn on(database: &TestDatabase, council: &'static str, day: &str) -> Day {
    let now = format!("{day}T17:00:00Z");
    let app = TestApp::with(database.clone(), councils(), &now, &[]).await;
    Day { app, council }
}

async fn child(day: &Day) -> String {
    let known =
        json!({ "dateOfBirth": "2017-05-04", "team": "north", "service": "locality_fieldwork" });
    day.by(SocialWorker).case("CH-1").with(known).id().await
}

async fn add_episode(day: &Day, case: &str, started_on: &str, placement: &str) {
    let details =
        json!({ "start": "S", "legalStatus": "C2", "placement": placement, "provider": "PR1" });
    let body = json!({ "kind": "episode", "startedOn": started_on, "details": details });
    day.post(SocialWorker, &format!("/cases/{case}/care-events"), body).created().await;
}

async fn book(day: &Day, case: &str, held_on: &str, request: &str) -> (String, String) {
    let sitting =
        day.by(PanelAdministrator).sitting(held_on).set("reason", "An extra one.").id().await;
    let booking = day.by(SocialWorker).booking(case, &sitting, request).id().await;
    (sitting, booking)
}

/// The reason with this code on one of the lists.
async fn row(day: &Day, reader: Role, list: &str, code: &str) -> Value {
    let rows = day.get(reader, &format!("/overdue-children?list={list}")).items().await;
    let mut reasons = rows
        .iter()
        .flat_map(|it| [&it["reason"]].into_iter().chain(it["furtherReasons"].as_array().unwrap()));
    reasons.find(|it| it["code"] == code).cloned().unwrap_or_default()
}

/// The step of an overdue row, which the findings and the overview must have too.
async fn step(day: &Day, reader: Role, case: &str, code: &str) -> Value {
    let row = row(day, reader, "overdue", code).await;
    let step = &row["step"];
    assert_eq!(row["nextStep"], step["text"]);
    let listed = day.get(reader, "/exceptions").items().await;
    let overview = day.get(reader, &format!("/cases/{case}/overview")).ok().await;
    for findings in [&listed, overview["exceptions"].as_array().unwrap()] {
        let own = findings.iter().find(|it| it["finding"]["code"] == code).unwrap();
        assert_eq!(own["step"], *step);
        assert_eq!(own["finding"]["nextStep"], step["text"]);
        assert_eq!(own["requestTypes"], row["requestTypes"]);
    }
    step.clone()
}

fn summary(step: &Value) -> String {
    ["kind", "operation", "responsibleRole"].map(|it| step[it].as_str().unwrap_or("-")).join(" ")
}

on_both_databases!(
    async fn a_step_follows_an_exception_report_to_the_panel(database: &TestDatabase) {
        let day = on(database, "bradford", "2026-03-02").await;
        let case = child(&day).await;
        add_episode(&day, &case, "2024-11-04", "P1").await;
        let now = async |day: &Day| step(day, TeamManager, &case, AT_HOME).await;
        assert_eq!(summary(&now(&day).await), "write_report createExceptionReport social_worker");

        let reports = format!("/cases/{case}/exception-reports");
        let mut body = json!({ "code": now(&day).await["findingCode"], "reasons": "The home is not ready.", "plan": "Apply in May." });
        let written = day.post(SocialWorker, &reports, &body).created().await;
        let report = format!("/exception-reports/{}", text(&written["id"]));
        for signer in [SocialWorker, TeamManager] {
            let step = now(&day).await;
            let post = signer.as_str();
            assert_eq!(summary(&step), format!("sign_report signOffExceptionReport {post}"));
            assert_eq!(step["exceptionReportId"], written["id"]);
            let signatures = format!("{report}/signatures");
            day.change(signer, &report, &signatures, &json!({ "role": post })).await.expect(200);
        }
        let to_book = now(&day).await;
        assert_eq!(summary(&to_book), "book createBooking social_worker");
        let (sitting, booking) =
            book(&day, &case, "2026-03-24", &text(&to_book["requestTypes"][0])).await;
        let waiting = now(&day).await;
        assert_eq!(summary(&waiting), "wait_for_panel - social_worker");
        assert_eq!([&waiting["bookingId"], &waiting["on"]], [booking.as_str(), "2026-03-24"]);
        assert_eq!(row(&day, TeamManager, "overdue", AT_HOME).await["requestTypes"], json!([]));

        let day = on(database, "bradford", "2026-03-25").await;
        assert_eq!(summary(&now(&day).await), "record_decision recordDecision panel_administrator");
        let members = ["head_of_service", "social_work_service_manager", "court_consultant"];
        let present = members.map(|it| json!({ "role": it, "capacity": "member" }));
        day.by(PanelAdministrator)
            .attend(&sitting, &json!({ "chair": "head_of_service", "present": present }))
            .await;
        let booking = format!("/bookings/{booking}");
        let outcome =
            day.get(PanelAdministrator, &booking).ok().await["outcomes"][0]["code"].clone();
        let decision = json!({ "outcome": outcome, "rationale": "The plan is sound.", "consensus": "reached", "onBehalfOf": "Robin Example" });
        day.change(PanelAdministrator, &booking, &format!("{booking}/decision"), &decision)
            .await
            .expect(201);

        let day = on(database, "bradford", "2026-04-01").await;
        assert_eq!(summary(&now(&day).await), "accept_delay createExceptionReport team_manager");
        // The report is now a paper of that sitting.
        let why = json!({ "reason": "It has a mistake." });
        day.change(TeamManager, &report, &format!("{report}/withdrawal"), &why).await.expect(409);
        body["acceptedUntil"] = json!("2026-06-01");
        day.post(TeamManager, &reports, &body).created().await;
        assert_eq!(row(&day, TeamManager, "overdue", AT_HOME).await, Value::Null);
        let accepted = &row(&day, TeamManager, "accepted", AT_HOME).await["step"];
        assert_eq!([&accepted["kind"], &accepted["on"]], ["look_again", "2026-06-01"]);
    }

    async fn a_chair_is_not_told_of_a_booking_on_another_panel(database: &TestDatabase) {
        let day = on(database, "dudley", "2026-03-02").await;
        let clerk = day.by(PanelAdministrator);
        for (panel, chair) in
            [("early_permanence_panel", "test-panel_chair"), ("fostering_panel", "other-chair")]
        {
            let term = json!({ "panel": panel, "role": "panel_chair", "personRef": chair, "name": "Robin Example" });
            clerk.post("/members", term).created().await;
        }
        let case = child(&day).await;
        add_episode(&day, &case, "2023-06-05", "U6").await;
        let plan = json!({ "kind": "permanence_plan", "startedOn": "2026-02-02", "details": { "option": "permanent_fostering" } });
        day.post(SocialWorker, &format!("/cases/{case}/care-events"), plan).created().await;
        let step = async |reader| {
            day.get(reader, "/overdue-children?list=tracker").items().await[0]["reason"]["step"]
                .take()
        };
        let sitting = clerk.sitting("2026-03-25").set("panel", "fostering_panel").id().await;
        let booking = day.by(SocialWorker).booking(&case, &sitting, MATCH).id().await;
        assert_eq!(step(SocialWorker).await["bookingId"], booking);

        day.get(PanelChair, &format!("/bookings/{booking}")).await.expect(404);
        assert!(step(PanelChair).await["text"].is_string());
        for path in
            ["/exceptions", "/overdue-children?list=tracker", "/overdue-children?pageOne=true"]
        {
            let shown = day.get(PanelChair, path).await.expect(200).text;
            assert!(!shown.contains(&booking) && !shown.contains("the child is booked"), "{shown}");
        }
    }

    async fn a_step_leaves_out_a_booking_from_before_an_adoption(database: &TestDatabase) {
        let sync = async |day: &Day, worker: &str, events: &[&Value]| {
            let child = json!({ "id": "1", "reference": "CH-1", "dateOfBirth": "2017-05-04", "socialWorker": worker, "careEvents": events });
            let synced = day
                .post(IntegrationClient, "/external/lcs/cases", json!({ "cases": [child] }))
                .ok()
                .await;
            synced["results"][0]["caseId"].clone()
        };
        let episode = |on: &str| json!({ "id": on, "kind": "episode", "startedOn": on, "details": { "start": "S", "legalStatus": "C2", "placement": "U4" } });
        let mut first = episode("2025-06-02");
        let day = on(database, "derby", "2026-01-05").await;
        let case = text(&sync(&day, "first-worker", &[&first]).await);
        let clerk = day.by(PanelAdministrator).any_version();
        let sitting = clerk.sitting("2026-01-28").id().await;
        let booking = clerk.booking(&case, &sitting, MATCH).id().await;
        for document in [
            "updated_single_assessment",
            "child_chronology",
            "last_statutory_review_minutes",
            "agency_ssw_report",
        ] {
            clerk
                .post(&format!("/bookings/{booking}/papers"), json!({ "document": document }))
                .success()
                .await;
        }

        let day = on(database, "derby", "2026-02-10").await;
        first["endedOn"] = json!("2026-02-10");
        first["details"]["end"] = json!("E11");
        sync(&day, "first-worker", &[&first]).await;
        let head = day.by(HeadOfService).any_version();
        let restriction = json!({ "restricted": true, "reason": "The child is adopted." });
        head.put(&format!("/cases/{case}/restriction"), restriction).ok().await;
        let grant = json!({ "person": "test-head_of_service", "reason": "To oversee the case." });
        head.post(&format!("/cases/{case}/access"), grant).created().await;

        let day = on(database, "derby", "2026-06-01").await;
        sync(&day, "test-social_worker", &[&first, &episode("2026-05-04")]).await;
        assert_eq!(step(&day, HeadOfService, &case, NOT_HEARD).await["bookingId"], booking);
        day.get(SocialWorker, &format!("/bookings/{booking}")).await.expect(404);
        let step = step(&day, SocialWorker, &case, NOT_HEARD).await;
        assert_eq!([&step["kind"], &step["bookingId"]], [&json!("book"), &Value::Null]);
    }

    async fn the_worker_of_a_restricted_child_asks_for_a_signature(database: &TestDatabase) {
        let day = on(database, "bradford", "2026-03-02").await;
        let case = child(&day).await;
        add_episode(&day, &case, "2024-09-02", "P1").await;
        let report =
            json!({ "code": AT_HOME, "reasons": "The order is needed.", "plan": "Review it." });
        day.post(SocialWorker, &format!("/cases/{case}/exception-reports"), report).created().await;
        let own = step(&day, SocialWorker, &case, AT_HOME).await;
        let report = format!("/exception-reports/{}", text(&own["exceptionReportId"]));
        let (signatures, post) =
            (format!("{report}/signatures"), json!({ "role": "social_worker" }));
        day.change(SocialWorker, &report, &signatures, &post).await.expect(200);
        let open = step(&day, SocialWorker, &case, AT_HOME).await;
        assert_eq!(summary(&open), "sign_report signOffExceptionReport team_manager");

        let restriction = json!({ "restricted": true, "reason": "A relative works here." });
        let head = day.by(HeadOfService).any_version();
        head.put(&format!("/cases/{case}/restriction"), restriction).ok().await;
        let step = step(&day, SocialWorker, &case, AT_HOME).await;
        assert_eq!(summary(&step), "ask_colleague signOffExceptionReport social_worker");
        assert_eq!(step["colleagueRole"], "team_manager");
        assert_eq!(step["exceptionReportId"], open["exceptionReportId"]);
        assert!(text(&step["text"]).contains("Ask the team manager to do this."), "{step}");
    }

    async fn a_panel_that_only_recommends_records_that_first(database: &TestDatabase) {
        let day = on(database, "dudley", "2026-03-02").await;
        let case = child(&day).await;
        add_episode(&day, &case, "2023-09-04", "U6").await;
        let plan = json!({ "kind": "permanence_plan", "startedOn": "2024-01-08", "details": { "option": "permanent_fostering" } });
        day.post(SocialWorker, &format!("/cases/{case}/care-events"), plan).created().await;
        let sitting = day
            .by(PanelAdministrator)
            .sitting("2026-03-18")
            .set("panel", "fostering_panel")
            .id()
            .await;
        let booking = day.by(SocialWorker).booking(&case, &sitting, MATCH).id().await;
        let summary_on = async |day: &Day| {
            let rows = day.get(HeadOfService, "/overdue-children?list=tracker").items().await;
            summary(&rows[0]["reason"]["step"])
        };

        let day = on(database, "dudley", "2026-03-19").await;
        assert_eq!(
            summary_on(&day).await,
            "record_recommendation recordRecommendation panel_administrator"
        );
        let advice = json!({ "outcome": "ratified", "rationale": "It suits the child.", "onBehalfOf": "Robin Example" });
        let booking = format!("/bookings/{booking}");
        day.change(PanelAdministrator, &booking, &format!("{booking}/recommendation"), &advice)
            .await
            .expect(201);
        assert!(summary_on(&day).await.starts_with("wait_for_panel"));

        let day = on(database, "dudley", "2026-03-26").await;
        assert_eq!(summary_on(&day).await, "record_decision recordDecision panel_administrator");
        let mut decision = advice;
        decision["decidedBy"] = json!("head_of_service");
        day.change(PanelAdministrator, &booking, &format!("{booking}/decision"), &decision)
            .await
            .expect(201);
        assert!(summary_on(&day).await.starts_with("record_event"));
    }

    async fn a_request_that_was_left_open_names_the_operation_that_ends_it(
        database: &TestDatabase,
    ) {
        const OVERDUE: &str = "postponed_request_overdue";
        let day = on(database, "derby", "2026-03-02").await;
        let case = child(&day).await;
        let (_, id) = book(&day, &case, "2026-03-25", MATCH).await;
        let booking = format!("/bookings/{id}");
        day.by(PanelAdministrator).sitting("2026-04-29").id().await;
        let last = day.by(PanelAdministrator).sitting("2026-05-27").id().await;
        let why = json!({ "reason": "The carers are away." });
        day.change(HeadOfService, &booking, &format!("{booking}/deferral"), &why).await.expect(200);

        let day = on(database, "derby", "2026-05-04").await;
        let deferred = step(&day, HeadOfService, &case, OVERDUE).await;
        assert_eq!(summary(&deferred), "complete_task listTasks panel_administrator");
        let tasks = day.get(PanelAdministrator, "/tasks?mine=true").items().await;
        let codes = deferred["taskCodes"].as_array().unwrap();
        let task = tasks.iter().find(|it| codes.contains(&it["followUp"]["code"])).unwrap();
        assert_eq!(
            (&task["nextOperation"], &task["followUp"]["bookingId"]),
            (&json!("moveBooking"), &json!(id))
        );
        let to = json!({ "sittingId": last, "reason": "They are back." });
        day.change(PanelAdministrator, &booking, &format!("{booking}/relocation"), &to)
            .await
            .expect(200);
        assert_eq!(row(&day, HeadOfService, "overdue", OVERDUE).await, Value::Null);
        for paper in day.get(SocialWorker, &booking).ok().await["checklist"].as_array().unwrap() {
            let paper = json!({ "document": text(&paper["document"]).split('|').next() });
            day.post(SocialWorker, &format!("{booking}/papers"), paper).created().await;
        }

        let day = on(database, "derby", "2026-09-01").await;
        let unheard = step(&day, HeadOfService, &case, OVERDUE).await;
        assert_eq!(summary(&unheard), "record_decision recordDecision panel_administrator");
        let outcome = json!({ "outcome": "deferred", "rationale": "A report is missing.", "onBehalfOf": "Robin Example" });
        day.change(PanelAdministrator, &booking, &format!("{booking}/decision"), &outcome)
            .await
            .expect(201);
        let postponed = step(&day, HeadOfService, &case, OVERDUE).await;
        assert_eq!(summary(&postponed), "book createBooking social_worker");
        assert_eq!(postponed["requestTypes"], json!([MATCH]));
        book(&day, &case, "2026-09-30", MATCH).await;
        assert_eq!(row(&day, HeadOfService, "overdue", OVERDUE).await, Value::Null);
    }

    async fn a_clause_that_any_hearing_meets_offers_the_panels_requests(database: &TestDatabase) {
        const UNHEARD: &str = "not_heard_at_permanence_panel";
        let on = async |day: &str| {
            let now = format!("{day}T17:00:00Z");
            Day {
                app: TestApp::with(database.clone(), tutorial(), &now, &[]).await,
                council: "anytown",
            }
        };
        let day = on("2026-05-05").await;
        let case = child(&day).await;
        for (start, from, to) in [
            ("S", "2026-04-06", Some("2026-04-20")),
            ("P", "2026-04-20", Some("2026-05-04")),
            ("P", "2026-05-04", None),
        ] {
            let details = json!({ "start": start, "legalStatus": "C2", "placement": "U6", "end": to.map(|_| "X1") });
            let body =
                json!({ "kind": "episode", "startedOn": from, "endedOn": to, "details": details });
            day.post(SocialWorker, &format!("/cases/{case}/care-events"), body).created().await;
        }

        let day = on("2026-06-22").await;
        let open = step(&day, SocialWorker, &case, UNHEARD).await;
        assert_eq!(summary(&open), "book createBooking social_worker");
        let (_, booking) = book(&day, &case, "2026-07-21", &text(&open["requestTypes"][0])).await;
        let booked = step(&day, SocialWorker, &case, UNHEARD).await;
        assert_eq!(
            (&booked["kind"], &booked["bookingId"]),
            (&json!("wait_for_panel"), &json!(booking))
        );
    }

    async fn a_child_who_lives_at_home_is_asked_about_by_a_label(database: &TestDatabase) {
        let day = on(database, "bradford", "2026-03-02").await;
        let case = child(&day).await;
        let step = &row(&day, SocialWorker, "missing_data", "time_in_care").await["step"];
        assert_eq!(step["facts"], json!([{ "name": "lookedAfter", "label": "Looked after" }]));
        assert!(text(&step["text"]).contains("answer no under \"Looked after\""), "{step}");
        day.by(SocialWorker).fact(&case, "lookedAfter", false).ok().await;
        assert_eq!(row(&day, SocialWorker, "missing_data", "time_in_care").await, Value::Null);
    }
);

#[tokio::test]
async fn an_assessment_that_a_rule_waits_for_is_among_the_kinds_to_choose_from() {
    let kinds = async |day: &Day| {
        let lists = day.by(SocialWorker).all("/codes").await;
        let list = lists.into_iter().find(|it| it["name"] == "assessments").unwrap();
        list["codes"].as_array().unwrap().iter().map(|it| text(&it["code"])).collect::<Vec<_>>()
    };
    for (council, some) in
        [("bradford", ["parenting", "risk"]), ("derby", ["viability", "fostering"])]
    {
        let all = kinds(&on(&TestDatabase::sqlite(), council, "2026-03-02").await).await;
        for kind in some {
            assert_eq!(all.iter().filter(|it| it.starts_with(kind)).count(), 1, "{kind}: {all:?}");
        }
    }
    let day = on(&TestDatabase::sqlite(), "east-riding", "2026-03-02").await;
    let case = child(&day).await;
    add_episode(&day, &case, "2025-11-03", "U6").await;
    let code = "single_assessment_overdue";
    assert_eq!(step(&day, SocialWorker, &case, code).await["eventKinds"], json!(["assessment"]));
    let kind = kinds(&day).await.into_iter().find(|it| it.starts_with("single")).unwrap();
    let event = json!({ "kind": "assessment", "startedOn": "2026-03-02", "details": { "assessment": kind } });
    day.post(SocialWorker, &format!("/cases/{case}/care-events"), event).created().await;
    assert_eq!(row(&day, SocialWorker, "overdue", code).await, Value::Null);
}
