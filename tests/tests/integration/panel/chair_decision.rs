//! `chairDecision` is the code of the outcome, also where no rule reads it.

use permanence_api::auth::Role;
use serde_json::json;

use crate::databases::TestDatabase;
use crate::support::{TestApp, compiled, text};

const RULEBOOK: &str = "
format: 2
council: { code: anytown, name: Anytown Council, gss: E06000099 }
panels: { permanence_panel: { hears: permanence_plan_tracking, outcomes: [agreed, not_agreed] } }
";

#[tokio::test]
async fn another_outcome_or_a_sentence_is_refused_with_advice() {
    let (database, rules) = (TestDatabase::sqlite(), compiled("anytown", RULEBOOK));
    let app = TestApp::with(database, rules, "2026-03-02T09:00:00Z", &[]).await;
    let clerk = app.client("anytown", Role::PanelAdministrator).any_version();
    let (case, sitting) = (clerk.case("CH-1").id().await, clerk.sitting("2026-03-02").id().await);
    let booking = clerk.booking(&case, &sitting, "permanence_plan_tracking").id().await;
    let decide = |chair: &str| {
        let body = json!({ "outcome": "agreed", "rationale": "It is sound.", "chairDecision": chair, "onBehalfOf": "Harper Example" });
        clerk.post(&format!("/bookings/{booking}/decision"), body)
    };

    let differs = ("/outcome".to_owned(), "chair_decision_differs".to_owned());
    assert_eq!(decide("not_agreed").await.expect(422).faults(), [differs]);
    for sentence in ["The chair agreed.".to_owned(), "The chair agreed. ".repeat(9)] {
        let problem = decide(&sentence).await.problem(422, "invalid");
        assert!(text(&problem["errors"][0]["message"]).contains("`rationale`"), "{problem}");
    }
    decide("agreed").created().await;
}
