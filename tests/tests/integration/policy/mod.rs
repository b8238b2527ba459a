//! A council's policy can be read and queried. Questions are validated, and the answers match the API
//! specification.

mod comparisons;
mod derived_facts;
mod editions;
mod periods;
mod shown;
mod statute;
mod statute_records;
mod statutory_duties;
pub(crate) mod worked_cases;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::on_both_servers;
use crate::support::{Spec, TestApp, councils};

/// The codes of the loaded councils. There must be several, or these tests would prove nothing.
fn codes() -> Vec<String> {
    let codes: Vec<String> = councils().iter().map(|council| council.code().to_string()).collect();
    assert!(codes.len() >= 2, "only {codes:?} are loaded");
    codes
}

/// The policy questions, as they appear in URL paths.
const CAPABILITIES: [&str; 13] = [
    "sittings",
    "quorum",
    "booking",
    "paperwork",
    "decision",
    "follow-up",
    "urgent-decision",
    "checkpoints",
    "exceptions",
    "routing",
    "tracking",
    "plan",
    "reports",
];

/// Every item of a list, page by page.
async fn all(app: &TestApp, token: &str, path: &str) -> Vec<Value> {
    let mut items = Vec::new();
    let mut next = path.to_owned();
    loop {
        let page = app.get(&next).token(token).send().await.expect(200);
        items.extend(page.json()["items"].as_array().expect("items").clone());
        match page.header("link").strip_prefix('<').and_then(|link| link.split_once('>')) {
            Some((link, _)) => next = link.to_owned(),
            None => return items,
        }
    }
}

on_both_servers!(
    async fn callers_see_only_their_own_council(app: &TestApp) {
        for code in codes() {
            let token = app.token(&code, Role::CouncilOfficer);
            let listed = all(app, &token, "/v1/councils").await;
            assert_eq!(listed.len(), 1);
            assert_eq!(listed[0]["code"], json!(code));
            let council =
                app.get(&format!("/v1/councils/{code}")).token(&token).send().await.expect(200);
            assert_eq!(
                council.json()["editions"][0]["id"].as_str().map(str::is_empty),
                Some(false)
            );
            let held = app
                .get(&format!("/v1/councils/{code}"))
                .token(&token)
                .header("if-none-match", council.etag());
            assert_eq!(held.send().await.expect(304).text, "");
        }
        let unknown = app.client("atlantis", Role::CouncilOfficer);
        unknown.get("/v1/councils/atlantis").await.problem(404, "not_found");
    }

    async fn a_policy_is_listed_completely_with_any_page_size(app: &TestApp) {
        let code = codes().remove(0);
        let token = app.token(&code, Role::CouncilOfficer);
        let large = all(app, &token, &format!("/v1/councils/{code}/clauses?limit=200")).await;
        let small = all(app, &token, &format!("/v1/councils/{code}/clauses?limit=7")).await;
        assert_eq!(large, small);
        let rules =
            all(app, &token, &format!("/v1/councils/{code}/clauses?kind=rule&limit=200")).await;
        assert!(!rules.is_empty() && rules.len() < large.len());
        assert!(rules.iter().all(|clause| clause["kind"] == "rule"));
        let lists = all(app, &token, &format!("/v1/councils/{code}/codes")).await;
        assert!(lists.iter().any(|list| list["name"] == "outcomes"));
    }

    async fn every_rule_answers_as_specified_and_cites_its_own_clause(app: &TestApp) {
        let spec = Spec::of_this_build();
        let (ask, read) = (spec.operation("evaluateClause"), spec.operation("getClause"));
        for code in codes() {
            let token = app.token(&code, Role::CouncilOfficer);
            let rules =
                all(app, &token, &format!("/v1/councils/{code}/clauses?kind=rule&limit=200")).await;
            for rule in rules {
                let id = rule["id"].as_str().expect("an id");
                let place = [("council", code.as_str()), ("clauseId", id)];
                let clause = app.get(&read.at(&place)).token(&token).ok().await;
                assert_eq!(spec.faults(&read, 200, &clause), Vec::<String>::new(), "{id}");
                let question = json!({"asOf": "2026-03-02", "facts": {}});
                let body = app.post(&ask.at(&place)).token(&token).json(&question).ok().await;
                assert_eq!(spec.faults(&ask, 200, &body), Vec::<String>::new(), "{id}");
                for finding in body["findings"].as_array().expect("findings") {
                    assert!(
                        finding["clauses"]
                            .as_array()
                            .is_some_and(|clauses| clauses.contains(&json!(id))),
                        "{id}: {finding}"
                    );
                }
            }
        }
    }

    async fn the_examples_of_the_specification_are_answered(app: &TestApp) {
        let spec = Spec::of_this_build();
        let code = codes().remove(0);
        let token = app.token(&code, Role::CouncilOfficer);
        let rules =
            all(app, &token, &format!("/v1/councils/{code}/clauses?kind=rule&limit=1")).await;
        let clause = rules[0]["id"].as_str().expect("an id");
        let stateless =
            |tag: &Value| ["Service", "Councils", "Policy"].iter().any(|known| tag == known);
        for operation in
            spec.operations().iter().filter(|operation| stateless(&operation.said["tags"][0]))
        {
            let path = operation.at(&[("council", &code), ("clauseId", clause)]);
            let method =
                reqwest::Method::from_bytes(operation.method.as_bytes()).expect("a method");
            let mut asked = app.ask(method, &path);
            if operation.scope.is_some() {
                asked = asked.token(&token);
            }
            if let Some(example) = operation.body_example() {
                asked = asked.json(&example);
            }
            let answer = asked.send().await.expect(200);
            assert_eq!(
                spec.faults(operation, 200, &answer.json()),
                Vec::<String>::new(),
                "{}",
                operation.id
            );
        }
    }

    async fn invalid_questions_are_rejected(app: &TestApp) {
        for code in codes() {
            let client = app.client(&code, Role::CouncilOfficer);
            let path = format!("/v1/councils/{code}/evaluations/exceptions");
            let cases = [
                (json!({"facts": {"xyz": 1}}), "/facts/xyz", "unknown_fact"),
                (
                    json!({"facts": {"becameLookedAfterOn": 7}}),
                    "/facts/becameLookedAfterOn",
                    "wrong_type",
                ),
                (
                    json!({"facts": {"becameLookedAfterOn": "2026-02-30"}}),
                    "/facts/becameLookedAfterOn",
                    "wrong_type",
                ),
                (json!({"facts": {}, "xyz": 1}), "/xyz", "unknown_member"),
                (json!({}), "/facts", "missing_member"),
                (json!({"facts": []}), "/facts", "wrong_type"),
                (json!({"facts": {}, "asOf": "soon"}), "/asOf", "invalid_value"),
                (json!({"facts": {}, "edition": "no such"}), "/edition", "unknown_edition"),
            ];
            for (question, pointer, fault) in cases {
                let answer = client.post(&path, &question).await;
                answer.problem(422, "invalid");
                assert_eq!(answer.faults(), [(pointer.to_owned(), fault.to_owned())], "{question}");
            }
            let many = json!({"facts": {"xyz": 1, "becameLookedAfterOn": 7}});
            assert_eq!(client.post(&path, &many).await.faults().len(), 2);
        }
    }

    async fn an_extreme_date_never_causes_a_server_error(app: &TestApp) {
        for code in codes() {
            let client = app.client(&code, Role::CouncilOfficer);
            for capability in CAPABILITIES {
                for day in ["0001-01-01", "1899-12-31", "2100-02-28", "9999-12-31"] {
                    let question = json!({"asOf": day, "facts": {"becameLookedAfterOn": day}});
                    let path = format!("/v1/councils/{code}/evaluations/{capability}");
                    let answer = client.post(&path, &question).await;
                    assert!(answer.status < 500, "{capability} on {day}: {}", answer.text);
                }
            }
        }
    }

    async fn a_clause_that_computes_nothing_cannot_be_evaluated(app: &TestApp) {
        let code = codes().remove(0);
        let token = app.token(&code, Role::CouncilOfficer);
        let shown =
            all(app, &token, &format!("/v1/councils/{code}/clauses?kind=text&limit=1")).await;
        let id = shown[0]["id"].as_str().expect("an id");
        let ask = |id: &str| {
            let path = format!("/v1/councils/{code}/clauses/{id}/evaluations");
            app.post(&path).token(&token).json(&json!({"facts": {}})).send()
        };
        ask(id).await.problem(409, "conflict");
        ask("NO-SUCH-01").await.problem(404, "not_found");
        ask("nonsense").await.problem(404, "not_found");
    }

    async fn the_example_of_each_evaluation_works_at_every_council(app: &TestApp) {
        let spec = Spec::of_this_build();
        let mut never_used = Vec::new();
        for capability in CAPABILITIES {
            let path = format!("/v1/councils/{{council}}/evaluations/{capability}");
            let operations = spec.operations();
            let operation =
                operations.iter().find(|known| known.path == path).expect("an operation");
            let example = operation.body_example().expect("an example");
            let mut unused_everywhere: Option<Vec<Value>> = None;
            for code in codes() {
                let client = app.client(&code, Role::CouncilOfficer);
                let asked = client.post(&operation.at(&[("council", &code)]), &example);
                let answer = asked.ok().await;
                let unused = answer["unusedFacts"].as_array().cloned().unwrap_or_default();
                unused_everywhere = Some(match unused_everywhere {
                    None => unused,
                    Some(known) => known.into_iter().filter(|fact| unused.contains(fact)).collect(),
                });
            }
            never_used.extend(
                unused_everywhere.into_iter().flatten().map(|fact| format!("{capability}: {fact}")),
            );
        }
        assert_eq!(never_used, Vec::<String>::new(), "facts that no council uses");
    }

    async fn an_answer_states_on_which_topics_the_policy_has_no_rules(app: &TestApp) {
        let spec = Spec::of_this_build();
        let mut silences = 0;
        for code in codes() {
            let client = app.client(&code, Role::CouncilOfficer);
            for (operation, capability) in [
                ("evaluateRouting", "routing"),
                ("evaluateTracking", "tracking"),
                ("evaluatePlan", "plan_check"),
                ("evaluateReports", "reports"),
            ] {
                let operation = spec.operation(operation);
                // A rule can serve a capability that is not the one of its clauses.
                let wanted = serde_json::from_value(json!(capability)).expect("a capability");
                let councils = councils();
                let council = councils.iter().find(|council| council.code().as_str() == code);
                let editions = council.expect("it is loaded").policy().editions();
                let has_rules = editions.iter().any(|policy| policy.rules(wanted).next().is_some());
                let example = operation.body_example().expect("an example");
                let asked = client.post(&operation.at(&[("council", &code)]), &example);
                let answer = asked.ok().await;
                assert_eq!(spec.faults(&operation, 200, &answer), Vec::<String>::new());
                let silent =
                    answer["silent"].as_array().expect("topics").contains(&json!(capability));
                let empty = answer["results"] == json!({}) && answer["findings"] == json!([]);
                if silent {
                    assert!(
                        !has_rules && empty,
                        "{code} has rules on {capability}, but reports none"
                    );
                    silences += 1;
                } else {
                    assert!(
                        has_rules || !empty,
                        "{code} has no rules on {capability}, but does not report it"
                    );
                }
            }
        }
        assert!(silences > 0, "every council has rules on every topic: this test proves nothing");
    }
);
