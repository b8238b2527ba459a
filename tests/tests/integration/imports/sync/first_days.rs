//! In a council's first months, a child's unknown progress is asked for, and the council's own earlier work is not.

use super::pilot::{Pilot, Way, held, plan, stay, with};
use super::*;
use crate::databases::TestDatabase;
use crate::support::{compiled, id};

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
            assert!(row["nextStep"].as_str().unwrap().contains(APPLICATION), "{row}");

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
    for (list, expected) in
        [("overdue", &["NEW ANY-02", "WAITS ANY-03"][..]), ("missing_data", &["EARLY ANY-01"])]
    {
        let mut found = Vec::new();
        for row in head.all(&format!("/overdue-children?list={list}")).await {
            for reason in
                [&row["reason"]].into_iter().chain(row["furtherReasons"].as_array().unwrap())
            {
                let [reference, clause] =
                    [&row["reference"], &reason["clauses"][0]].map(crate::support::text);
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
async fn east_riding_asks_for_consultation_only_on_a_new_plan() {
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
    for code in ["consultation_incomplete", "adoption_team_not_consulted"] {
        assert!(codes.contains(&code.to_owned()), "{codes:?}");
    }
}
