//! The period in a question has a maximum length. Every period up to it is answered, and the error for a longer one
//! states it.

use chrono::{Days, NaiveDate};
use permanence_api::auth::Role;
use permanence_core::calendar::Period;
use serde_json::{Value, json};

use super::codes;
use crate::on_both_servers;
use crate::support::{Answered, Spec, TestApp};

const FROM: &str = "2000-01-03";

/// The day this many days after `FROM`.
fn after(days: i64) -> String {
    let from: NaiveDate = FROM.parse().expect("a day");
    let days = Days::new(u64::try_from(days).expect("a number of days"));
    from.checked_add_days(days).expect("a day").to_string()
}

async fn ask(app: &TestApp, council: &str, question: &str, facts: Value) -> Answered {
    let path = format!("/v1/councils/{council}/evaluations/{question}");
    let client = app.client(council, Role::CouncilOfficer);
    let body = json!({ "asOf": "2060-03-02", "facts": facts });
    client.post(&path, &body).await
}

fn too_long(answer: &Answered, pointer: &str) {
    let problem = answer.problem(422, "invalid");
    assert_eq!(answer.faults(), [(pointer.to_owned(), "too_long".to_owned())]);
    let limit = Period::MAX_DAYS.to_string();
    assert!(
        problem["errors"][0]["message"].as_str().is_some_and(|text| text.contains(&limit)),
        "{problem}"
    );
}

on_both_servers!(
    async fn the_longest_period_is_accepted_and_one_day_more_is_rejected(app: &TestApp) {
        for council in codes() {
            for question in ["sittings", "reports"] {
                let facts = |to: String| json!({ "from": FROM, "to": to });
                ask(app, &council, question, facts(after(Period::MAX_DAYS))).await.expect(200);
                too_long(
                    &ask(app, &council, question, facts(after(Period::MAX_DAYS + 1))).await,
                    "/facts/to",
                );
                too_long(
                    &ask(app, &council, question, json!({ "from": "0001-01-01" })).await,
                    "/facts/from",
                );
            }
        }
    }

    async fn a_comparison_has_the_same_limit(app: &TestApp) {
        let client = app.client("derby", Role::CouncilOfficer);
        let compare = async |to: String| {
            let facts = json!({ "from": FROM, "to": to });
            let body = json!({
                "asOf": "2060-03-02", "against": { "council": "dudley" }, "capabilities": ["reports"], "facts": facts
            });
            client.post("/comparisons", &body).await
        };
        compare(after(Period::MAX_DAYS)).await.expect(200);
        too_long(&compare(after(Period::MAX_DAYS + 1)).await, "/facts/to");
    }

    async fn dates_long_ago_do_not_cause_errors(app: &TestApp) {
        let facts = json!({ "weeksChecked": ["0001-01-01"], "weekStarting": "0001-01-01" });
        let known: Vec<&str> =
            facts.as_object().expect("facts").keys().map(String::as_str).collect();
        let client = app.client("dudley", Role::CouncilOfficer);
        for name in known {
            let body = json!({ "asOf": "9999-12-31", "facts": { name: facts[name] } });
            let path = "/v1/councils/dudley/evaluations/reports";
            let answer = client.post(path, &body).await;
            assert_eq!(answer.status, 200, "{name}: {}", answer.text);
        }
    }

    async fn sittings_are_created_within_the_limits_and_an_empty_result_is_explained(
        app: &TestApp,
    ) {
        let client = app.client("derby", Role::PanelAdministrator);
        let make = async |from: &str, to: &str| {
            let body = json!({ "from": from, "to": to });
            client.post("/sittings", &body).await
        };
        too_long(&make(FROM, &after(Period::MAX_DAYS + 1)).await, "/to");
        let many = make(FROM, &after(Period::MAX_DAYS)).await;
        let problem = many.problem(422, "invalid");
        assert_eq!(many.faults(), [("/to".to_owned(), "too_long".to_owned())]);
        assert!(problem["detail"].as_str().is_some_and(|text| text.contains("120")), "{problem}");
        let turned = make("2026-03-31", "2026-03-01").await;
        turned.problem(422, "invalid");
        assert_eq!(turned.faults(), [("/to".to_owned(), "out_of_order".to_owned())]);

        // The panel sits on the last Wednesday of the month, which is 25 March.
        let none = make("2026-03-01", "2026-03-24").await;
        let problem = none.problem(422, "rule_refused");
        assert_eq!(none.faults(), [("/to".to_owned(), "no_sitting_in_period".to_owned())]);
        let clauses = problem["errors"][0]["clauses"].as_array().expect("clauses");
        assert!(
            clauses.iter().any(|id| id.as_str().is_some_and(|id| id.starts_with("DER-"))),
            "{problem}"
        );
        let listed = client.get("/sittings").ok().await;
        assert_eq!(listed["items"], json!([]));

        let made = make("2026-03-01", "2026-03-25").await.expect(201).json();
        assert_eq!(made["made"][0]["heldOn"], "2026-03-25");
        let again = make("2026-03-01", "2026-03-25").await.expect(201).json();
        assert_eq!((&again["made"], &again["existing"]), (&json!([]), &json!(["2026-03-25"])));
    }
);

#[test]
fn the_specification_states_the_limits() {
    let spec = Spec::of_this_build();
    let schemas = &spec.document()["components"]["schemas"];
    let said = |schema: &str, member: &str| {
        let text = schemas[schema]["properties"][member]["description"].as_str();
        text.expect("a description").to_owned()
    };
    let days = Period::MAX_DAYS;
    let limit = format!("{},{:03} days", days / 1000, days % 1000);
    for (schema, member) in [("EvaluationRequest", "facts"), ("SittingCreate", "to")] {
        assert!(said(schema, member).contains(&limit), "{schema}.{member}");
    }
    assert!(said("SittingCreate", "to").contains("at most 120"));
}
