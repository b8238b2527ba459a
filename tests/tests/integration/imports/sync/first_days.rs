//! In a council's first months, a child's unknown progress is asked for, and the council's own earlier work is not.

use super::pilot::{Pilot, Way, held, plan, stay, with};
use super::*;
use crate::databases::TestDatabase;
use crate::imports::texts;
use crate::support::{compiled, id, text, tutorial};

const FIRST_DAY: &str = "2026-09-07";
const APPLICATION: &str = "adoptionApplicationLodgedOn";
const NONE: [&str; 0] = [];

async fn start(council: &'static str) -> Pilot {
    let code = council.to_uppercase().replace('-', "_");
    let name = format!("PERMANENCE__COUNCILS__{code}__STEPS_TRACKED_FROM");
    Pilot::on(&TestDatabase::sqlite(), council, FIRST_DAY, &[(&name, FIRST_DAY)]).await
}

async fn state(pilot: &Pilot, reference: &str, fact: &str, value: Value) {
    let (clerk, case) = (pilot.by(Role::PanelAdministrator), pilot.case(reference).await);
    let mut answer = clerk.fact(&id(&case), fact, &value).await;
    if answer.status == 428 {
        let path = format!("/cases/{}/facts/{fact}", id(&case));
        answer = clerk.put(&path, json!({ "value": value })).await;
    }
    assert!(answer.status < 300, "{}", answer.text);
}

async fn on_application(pilot: &Pilot, list: &str, reference: &str) -> Option<Value> {
    let reasons = pilot.reasons(list, reference).await;
    reasons.into_iter().find(|it| it["matter"] == "adoption_application")
}

fn with_adopters(reference: &str, since: &str) -> Value {
    let fostered = ended(stay("2025-09-01", "S E1 U6"), since, "X1");
    let events = [fostered, stay(since, "P E1 A6"), plan("2025-09-01", "adoption")];
    with(reference, &[&events[..], &[held("2026-08-24")]].concat())
}

#[tokio::test]
async fn staff_are_asked_whether_adopters_have_applied() {
    for council in ["bradford", "somerset"] {
        for way in [Way::Sync, Way::Hand] {
            let pilot = start(council).await;
            let children =
                [with_adopters("EARLY", "2026-02-02"), with_adopters("LATER", "2026-05-04")];
            for child in &children {
                pilot.deliver(way, child).await;
            }
            let row = on_application(&pilot, "missing_data", "EARLY").await.unwrap();
            assert_eq!(row["missing"], json!([APPLICATION]), "{council} {way:?}");
            assert_eq!(on_application(&pilot, "missing_data", "LATER").await, None);

            // By now Bradford's second limit has passed for one child, and the first limit for the other.
            pilot.move_to("2026-11-16");
            if way == Way::Sync {
                pilot.sync(&children).await;
            }
            for name in ["EARLY", "LATER"] {
                assert_eq!(
                    on_application(&pilot, "overdue", name).await,
                    None,
                    "{council} {way:?}"
                );
                let row = on_application(&pilot, "missing_data", name).await.unwrap();
                assert_eq!(row["missing"], json!([APPLICATION]));
            }

            state(&pilot, "EARLY", APPLICATION, Value::Null).await;
            let row = on_application(&pilot, "overdue", "EARLY").await.unwrap();
            assert_eq!(row["certainty"], "certain");
            assert_eq!(row["step"]["facts"][0]["name"], APPLICATION, "{row}");

            for name in ["EARLY", "LATER"] {
                state(&pilot, name, APPLICATION, json!("2026-10-05")).await;
                for list in ["overdue", "missing_data"] {
                    assert_eq!(on_application(&pilot, list, name).await, None);
                }
            }
        }
    }
}

#[tokio::test]
async fn a_report_on_the_application_needs_no_answer_first() {
    let pilot = start("bradford").await;
    pilot.sync(&[with_adopters("EARLY", "2026-02-02")]).await;
    let row = on_application(&pilot, "missing_data", "EARLY").await.unwrap();
    let path = pilot.path("EARLY").await + "/exception-reports";
    let body = json!({ "code": row["code"], "reasons": "The adopters wait for a medical report.", "plan": "Ask for it again." });
    pilot.by(Role::PanelAdministrator).post(&path, body).created().await;
}

#[tokio::test]
async fn a_short_rulebook_names_unknown_progress_and_counts_earlier_work() {
    let rulebook = "format: 2
council: { code: anytown, name: Anytown Council, gss: E06000099 }
edition: { id: '1', title: Procedure }
clauses:
- id: ANY-01
  says: Adopters apply within {within}.
  due: { within: 6 calendar_months, of: placed_for_adoption_on, met_by: adoption_application_lodged_on }
- id: ANY-03
  says: A placement order follows a plan for adoption within {within}.
  when: { fact: option, is: adoption }
  due: { within: 6 calendar_months, of: option_chosen_on, met_by: placement_order_on }
- { id: ANY-04, says: An order needs a match., when: { fact: legal_status, is: placement_order }, requires: { fact: matched_on, recorded: true } }
- { id: ANY-02, says: Each plan has a meeting., per: plan, requires: { fact: planning_meetings, recorded: true }, earlier: counted }
";
    let settings = [("PERMANENCE__COUNCILS__ANYTOWN__STEPS_TRACKED_FROM", FIRST_DAY)];
    let councils = compiled("anytown", rulebook);
    let app =
        TestApp::with(TestDatabase::sqlite(), councils, "2026-09-14T09:00:00Z", &settings).await;
    let new = with("NEW", &[stay("2026-09-01", "S C2 U6"), plan("2026-09-08", "return_home")]);
    let waits = with("WAITS", &[stay("2025-09-01", "S C2 U6"), plan("2025-10-01", "adoption")]);
    let body = json!({ "cases": [with_adopters("EARLY", "2026-02-02"), new, waits], "completeKinds": ["review", "permanence_plan"] });
    app.client("anytown", Role::IntegrationClient).post("/external/lcs/cases", body).ok().await;
    let head = app.client("anytown", Role::HeadOfService);
    for (list, expected) in [
        ("overdue", &["NEW ANY-02", "WAITS ANY-03"][..]),
        ("missing_data", &["EARLY ANY-01", "EARLY ANY-04"]),
    ] {
        let mut found = Vec::new();
        for row in head.all(&format!("/overdue-children?list={list}")).await {
            for reason in
                [&row["reason"]].into_iter().chain(row["furtherReasons"].as_array().unwrap())
            {
                let [reference, clause] = [&row["reference"], &reason["clauses"][0]].map(text);
                found.extend(clause.starts_with("ANY").then(|| format!("{reference} {clause}")));
            }
        }
        found.sort();
        assert_eq!(found, expected);
    }
}

#[tokio::test]
async fn a_final_order_ends_proceedings_that_were_extended() {
    let pilot = start("derby").await;
    let interim = stay("2026-01-05", "S C1 U6");
    let life = |reference: &str, episodes: &[Value]| {
        with(
            reference,
            &[episodes, &[held("2026-08-24"), plan("2026-02-02", "return_home")]].concat(),
        )
    };
    let names = ["CARE", "PLACEMENT", "ISSUED", "NO-END", "RUNS"];
    pilot.sync(&names.map(|name| life(name, std::slice::from_ref(&interim)))).await;
    for name in names {
        state(&pilot, name, "proceedingsExtendedTo", json!("2026-10-02")).await;
    }
    state(&pilot, "ISSUED", "proceedingsIssuedOn", json!("2026-01-02")).await;
    state(&pilot, "NO-END", "proceedingsConcludedOn", Value::Null).await;

    pilot.move_to("2026-10-12");
    let then = |name: &str, codes: &str| {
        life(name, &[ended(interim.clone(), "2026-09-21", "X1"), stay("2026-09-21", codes)])
    };
    let mut children =
        vec![then("PLACEMENT", "L E1 U6"), life("RUNS", std::slice::from_ref(&interim))];
    children.extend(["CARE", "ISSUED", "NO-END"].map(|name| then(name, "L C2 U6")));
    pilot.sync(&children).await;
    for name in names {
        let mut reasons = pilot.reasons("overdue", name).await;
        reasons.extend(pilot.reasons("missing_data", name).await);
        let is_late = reasons.iter().any(|it| it["matter"] == "care_proceedings");
        assert_eq!(is_late, name == "RUNS", "{name}: {reasons:?}");
    }
}

#[tokio::test]
async fn east_riding_asks_for_its_own_paper_only_on_a_new_plan() {
    let pilot = start("east-riding").await;
    let life = |reference: &str, plans: &[Value]| {
        let reviews = ["2019-03-20", "2019-06-10", "2026-08-24"].map(held);
        with(reference, &[&[stay("2019-03-04", "S C2 U4")], &reviews[..], plans].concat())
    };
    let old = plan("2019-06-10", "permanent_fostering");
    let names = ["SETTLED", "RENEWED", "CHANGED"];
    pilot.sync(&names.map(|name| life(name, std::slice::from_ref(&old)))).await;
    for name in names {
        assert_eq!(pilot.codes("overdue", name).await, NONE);
        assert_eq!(pilot.codes("missing_data", name).await, NONE);
    }

    pilot.move_to("2026-09-21");
    let next = |name: &str, option: &str| life(name, &[old.clone(), plan("2026-09-14", option)]);
    let settled = life("SETTLED", std::slice::from_ref(&old));
    pilot
        .sync(&[settled, next("RENEWED", "permanent_fostering"), next("CHANGED", "adoption")])
        .await;
    assert_eq!(pilot.codes("overdue", "SETTLED").await, NONE);
    assert_eq!(pilot.codes("overdue", "RENEWED").await, NONE);
    let codes = pilot.codes("overdue", "CHANGED").await;
    assert!(codes.contains(&"adoption_referral_form_missing".to_owned()), "{codes:?}");
    for code in ["consultation_incomplete", "adoption_team_not_consulted"] {
        assert!(!codes.contains(&code.to_owned()), "{codes:?}");
    }
}

#[tokio::test]
async fn an_assessment_is_overdue_only_if_the_sync_has_every_assessment() {
    let pilot = start("east-riding").await;
    pilot.move_to("2026-11-02");
    let children = [with("WREN", &[stay(FIRST_DAY, "S C1 U6"), held("2026-09-21")])];
    pilot.sync(&children).await;
    assert_eq!(pilot.codes("overdue", "WREN").await, NONE);
    assert_eq!(pilot.codes("missing_data", "WREN").await, NONE);
    let kinds = ["review", "permanence_plan", "assessment"];
    pilot.post(json!({ "cases": children, "completeKinds": kinds })).await;
    assert_eq!(pilot.codes("overdue", "WREN").await, ["single_assessment_overdue"]);
}

fn waiting(matched_on: Option<&str>) -> Value {
    let decided = json!({ "id": "1", "kind": "placed_for_adoption", "startedOn": "2025-08-04", "details": { "matchedOn": matched_on } });
    with(
        "WAITS",
        &[
            stay("2025-08-20", "S E1 U6"),
            held("2026-08-24"),
            plan("2025-08-20", "adoption"),
            decided,
        ],
    )
}

#[tokio::test]
async fn a_match_from_the_case_system_replaces_the_answer_that_there_is_none() {
    let pilot = start("somerset").await;
    pilot.sync(&[waiting(None)]).await;
    state(&pilot, "WAITS", "matchedOn", Value::Null).await;
    assert_eq!(pilot.codes("overdue", "WAITS").await, ["no_match_within_six_months"]);

    // The match is typed in late, so its day is before that answer.
    pilot.move_to("2026-09-14");
    pilot.sync(&[waiting(Some("2026-09-03"))]).await;
    assert_eq!(pilot.codes("overdue", "WAITS").await, NONE);
}

#[tokio::test]
async fn a_match_in_ssd_tables_replaces_that_answer_too() {
    let pilot = start("somerset").await;
    let import = async |matched_on: &str| {
        let permanence = format!(
            "perm_person_id,perm_adm_decision_date,perm_placement_order_date,perm_matched_date,perm_decision_reversed_date\n\
            S1,2025-08-04,2025-08-20,{matched_on},\n"
        );
        let episodes = "clae_cla_episode_id,clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,\
            clae_cla_episode_ceased_date\ne1,S1,c1,2025-08-20,S,\n";
        let statuses = "lega_person_id,lega_legal_status,lega_legal_status_start_date,lega_legal_status_end_date\nS1,E1,2025-08-20,\n";
        let person = "pers_person_id,pers_sex,pers_dob\nS1,F,2023-06-11\n";
        let files = [
            ("person.csv", person),
            ("episodes.csv", episodes),
            ("statuses.csv", statuses),
            ("permanence.csv", &permanence),
        ];
        pilot.import(&files).await;
        pilot.reason("overdue", "S1", "no_match_within_six_months").await.is_some()
    };
    assert!(import("").await);
    state(&pilot, "S1", "matchedOn", Value::Null).await;
    pilot.move_to("2026-09-14");
    assert!(!import("2026-09-03").await);
}

#[tokio::test]
async fn a_delay_under_the_policy_leaves_the_question_of_the_law() {
    let pilot = start("bradford").await;
    pilot.sync(&[waiting(None)]).await;
    let question = ["statutory_placement_delay_not_reviewed"];
    assert_eq!(pilot.codes("missing_data", "WAITS").await, question);
    let body = json!({
        "code": "placement_order_not_placed_over_26_weeks", "reasons": "A family is being assessed.",
        "plan": "Go to the adoption panel.", "acceptedUntil": "2027-01-04"
    });
    let path = pilot.path("WAITS").await + "/exception-reports";
    pilot.by(Role::HeadOfService).post(&path, body).created().await;
    assert_eq!(pilot.codes("overdue", "WAITS").await, NONE);
    assert_eq!(pilot.codes("missing_data", "WAITS").await, question);
}

#[tokio::test]
async fn the_laws_row_names_its_fact_although_the_policy_asks_for_a_booking() {
    let pilot = start("bradford").await;
    pilot.sync(&[waiting(None)]).await;
    state(&pilot, "WAITS", "placementDelayReviewedOn", Value::Null).await;
    let rows = pilot.reasons("overdue", "WAITS").await;
    assert_eq!(rows[0]["step"]["facts"][0]["name"], "placementDelayReviewedOn");
    state(&pilot, "WAITS", "placementDelayReviewedOn", json!(FIRST_DAY)).await;
    assert_eq!(pilot.codes("overdue", "WAITS").await, ["placement_order_not_placed_over_26_weeks"]);
}

#[tokio::test]
async fn dudley_gives_a_new_plan_no_task_that_was_due_years_ago() {
    let pilot = start("dudley").await;
    pilot.move_to("2026-10-01");
    let reviews = ["2021-02-01", "2021-04-21", "2026-08-24"].map(held);
    let plans =
        [plan("2021-04-21", "permanent_fostering"), plan("2026-10-01", "special_guardianship")];
    pilot
        .sync(&[with("OLD", &[&[stay("2021-01-11", "S C2 U3")], &reviews[..], &plans].concat())])
        .await;
    let tasks = pilot.by(Role::HeadOfService).all("/tasks").await;
    let own = tasks.iter().filter(|it| it["reference"] == "OLD");
    let days: Vec<&str> = own.filter_map(|it| it["followUp"]["dueOn"].as_str()).collect();
    assert_eq!(days.iter().min(), Some(&"2026-10-08"), "{tasks:?}");
}

/// The tutorial's council on one of its days.
async fn in_anytown(database: &TestDatabase, day: &str) -> TestApp {
    let settings = [("PERMANENCE__COUNCILS__ANYTOWN__STEPS_TRACKED_FROM", FIRST_DAY)];
    TestApp::with(database.clone(), tutorial(), &format!("{day}T09:00:00Z"), &settings).await
}

async fn listed(app: &TestApp, list: &str, clause: &str) -> Vec<String> {
    let head = app.client("anytown", Role::HeadOfService);
    let mut rows = head.all(&format!("/overdue-children?list={list}")).await;
    rows.retain(|row| {
        let mut reasons =
            [&row["reason"]].into_iter().chain(row["furtherReasons"].as_array().unwrap());
        reasons.any(|it| it["clauses"].as_array().unwrap().contains(&json!(clause)))
    });
    let mut references: Vec<String> = rows.iter().map(|row| text(&row["reference"])).collect();
    references.sort();
    references
}

#[tokio::test]
async fn a_repeating_meeting_is_first_due_a_whole_period_after_the_first_day() {
    let database = TestDatabase::sqlite();
    let cases =
        [with("OLD", &[stay("2025-01-06", "S C2 U6")]), with("NEW", &[stay(FIRST_DAY, "S C2 U6")])];
    for (day, late) in [("2026-10-19", &["NEW"][..]), ("2026-10-20", &["NEW", "OLD"])] {
        let app = in_anytown(&database, day).await;
        let system = app.client("anytown", Role::IntegrationClient);
        system.post("/external/lcs/cases", json!({ "cases": cases })).ok().await;
        assert_eq!(listed(&app, "overdue", "ANY-MEETING-01").await, late, "{day}");
    }
}

#[tokio::test]
async fn with_ssd_tables_only_a_plan_that_changes_has_a_deadline() {
    let database = TestDatabase::sqlite();
    let nights = [
        (FIRST_DAY, [("2025-03-03", "LTFOST18"), ("2025-03-03", "RETURNEV")], &[][..]),
        ("2026-10-05", [("2026-10-01", "LTFOST18"), ("2026-10-01", "LTFOST18")], &[]),
        ("2027-04-05", [("2026-10-01", "LTFOST18"), ("2026-10-01", "LTFOST18")], &["S2"]),
    ];
    for (day, plans, overdue) in nights {
        let row =
            |(child, (on, tick))| format!("{child},{on},,\"{{\"\"{tick}\"\": \"\"Y\"\"}}\"\n");
        let plans: String = ["S1", "S2"].into_iter().zip(plans).map(row).collect();
        let plans = format!(
            "lacp_person_id,lacp_cla_care_plan_start_date,lacp_cla_care_plan_end_date,lacp_cla_care_plan_json\n{plans}"
        );
        let episodes = "clae_cla_episode_id,clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,\
            clae_cla_episode_ceased_date\ne1,S1,c1,2025-01-06,S,\ne2,S2,c2,2025-01-06,S,\n";
        let files = texts(&[
            (
                &format!("{day}/person.csv"),
                "pers_person_id,pers_sex,pers_dob\nS1,F,2018-06-11\nS2,M,2017-03-02\n",
            ),
            (&format!("{day}/episodes.csv"), episodes),
            (&format!("{day}/plans.csv"), &plans),
        ]);
        let app = in_anytown(&database, day).await;
        let body = json!({ "kind": "ssd", "complete": true, "files": files });
        app.client("anytown", Role::IntegrationClient).import(&body).await;
        assert_eq!(listed(&app, "missing_data", "ANY-FOSTERING-01").await, [""; 0], "{day}");
        assert_eq!(listed(&app, "overdue", "ANY-FOSTERING-01").await, overdue, "{day}");
    }
}
