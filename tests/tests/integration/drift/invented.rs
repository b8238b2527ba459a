//! Each delay that the generator puts into its returns gives a finding under the council's clause, from the day on
//! which the time limit started. No other child has that finding.

use std::collections::{BTreeMap, BTreeSet};

use permanence_api::auth::Role;
use permanence_api::demo::{InventOptions, Invented, Story, invent};
use permanence_core::code::camel;
use serde_json::{Value, json};

use crate::on_both_servers;
use crate::support::{Client, TestApp};

const TODAY: &str = "2026-03-02";

/// Imports an invented council's returns and records the additional facts.
async fn fill(app: &TestApp, council: &str) -> Invented {
    let invented = invent(&InventOptions::new(140, TODAY.parse().unwrap()));
    let caller = app.client(council, Role::IntegrationClient);
    let files: Vec<Value> = invented
        .files
        .iter()
        .map(|file| json!({ "name": file.name, "content": file.text }))
        .collect();
    let body = json!({ "kind": "ssda903", "files": files });
    let path = format!("/v1/councils/{council}/imports");
    let sent = caller.post(&path, &body).await.expect(202);
    let import = caller.follow(&sent).await;
    assert_eq!(import["status"], "succeeded");
    assert_eq!(
        (&import["result"]["errors"], &import["result"]["warnings"]),
        (&json!(0), &json!(0))
    );
    // The delays are older than this import, so its day would leave the council's own steps only counted.
    app.database().run("DELETE FROM first_days").await;
    let ids = ids(&caller).await;
    for other in &invented.facts {
        let case = &ids[&other.child];
        for (name, value) in &other.facts {
            let path = format!("/v1/councils/{council}/cases/{case}/facts/{}", camel(name));
            let said = caller.put(&path, json!({ "value": value })).await;
            assert!([200, 404].contains(&said.status), "{name}: {}", said.text);
        }
    }
    invented
}

async fn ids(caller: &Client) -> BTreeMap<String, String> {
    let mut ids = BTreeMap::new();
    for case in caller.all("/cases?limit=200").await {
        let text = |name: &str| case[name].as_str().unwrap().to_owned();
        ids.insert(text("reference"), text("id"));
    }
    ids
}

/// For each child with this finding: since when, and how certain that is.
async fn found(app: &TestApp, council: &str, code: &str) -> BTreeMap<String, (String, String)> {
    let caller = app.client(council, Role::HeadOfService);
    let path = format!("/v1/councils/{council}/exceptions?limit=200&code={code}");
    let mut found = BTreeMap::new();
    for item in caller.all(&path).await {
        let finding = &item["finding"];
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        if finding["certainty"] != "cannot_be_known" {
            let shown = (text(&finding["since"]), text(&finding["certainty"]));
            found.insert(text(&item["reference"]), shown);
        }
    }
    found
}

/// Asserts that exactly the children of these stories have the finding, each since the expected day.
async fn assert_named(
    app: &TestApp,
    council: &str,
    invented: &Invented,
    code: &str,
    stories: &[Story],
) {
    let found = found(app, council, code).await;
    let planted: Vec<_> =
        invented.planted.iter().filter(|planted| stories.contains(&planted.story)).collect();
    let wanted: BTreeSet<&String> = planted.iter().map(|planted| &planted.child).collect();
    let named: BTreeSet<&String> = found.keys().collect();
    assert_eq!(named, wanted, "{code}");
    assert!(!wanted.is_empty(), "{code}");
    for planted in planted {
        let certainty = if planted.began_on == planted.shown_on { "certain" } else { "at_least" };
        let expected = (planted.shown_on.to_string(), certainty.to_owned());
        assert_eq!(found[&planted.child], expected, "{code} {:?}", planted.story);
    }
}

on_both_servers!(
    async fn bradford_lists_the_overdue_children(app: &TestApp) {
        let invented = fill(app, "bradford").await;
        for (code, stories) in [
            (
                "placement_order_not_placed_over_26_weeks",
                &[Story::PlacementOrderWaiting, Story::PlacementOrderWaitingLong][..],
            ),
            ("tor_placement_order_over_40_weeks", &[Story::PlacementOrderWaitingLong]),
            ("placement_order_over_12_months", &[Story::PlacementOrderPlanChanged]),
            (
                "adoptive_placement_over_26_weeks",
                &[Story::AdoptiveNoApplication, Story::AdoptiveNoApplicationLong],
            ),
            ("tor_adoptive_placement_over_40_weeks", &[Story::AdoptiveNoApplicationLong]),
            ("plo_over_4_months", &[Story::LetterOverFourMonths]),
            ("placed_with_parents_over_12_months", &[Story::WithParentsOverAYear]),
        ] {
            assert_named(app, "bradford", &invented, code, stories).await;
        }
    }

    async fn derby_lists_the_overdue_children(app: &TestApp) {
        let invented = fill(app, "derby").await;
        for (code, stories) in [
            (
                "sgo_exploration_due",
                &[Story::SameCarersOverTwoYears, Story::SameCarersSinceBeforeReturns][..],
            ),
            ("connected_order_overdue", &[Story::ConnectedOverAYear]),
            ("sgo_assessment_overdue", &[Story::GuardianAssessmentOverdue]),
        ] {
            assert_named(app, "derby", &invented, code, stories).await;
        }
    }
);
