//! `permanence rulebook compare`, and the rulebooks of the councils' libraries as drafts.

use std::path::Path;
use std::process::{Command, Output};

use super::*;
use crate::support::{councils, library};

fn permanence(folder: &Path, arguments: &[&str]) -> Output {
    let mut command = Command::new(library("permanence"));
    command.current_dir(folder).env_remove("PERMANENCE_TOKEN").args(arguments).output().unwrap()
}

fn printed(output: Output) -> String {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

fn invent_returns(folder: &Path) {
    let arguments = ["invent", "--children", "60", "--as-of", "2026-03-02", "--files", "returns"];
    printed(permanence(folder, &arguments));
}

#[tokio::test]
async fn the_command_prints_what_a_service_answers() {
    let (app, _) = anytown(&TestDatabase::sqlite(), &[]).await;
    let (folder, token) = (tempfile::tempdir().unwrap(), app.token("anytown", Role::HeadOfService));
    let compare = |draft: Value, more: &[&str]| {
        std::fs::write(folder.path().join("draft.json"), draft.to_string()).unwrap();
        let usual =
            ["rulebook", "compare", "draft.json", "--url", app.address(), "--token", &token];
        permanence(folder.path(), &[&usual, more].concat())
    };
    let mut draft = rulebook("8 weeks");
    add(&mut draft, "ANY-MATCH-01", "deadline", deadline("matched_on", "2 weeks"));
    let report = printed(compare(draft.clone(), &[]));
    for lines in [
        "  overdue: 3 instead of 1\n",
        "Join the list of overdue children\n  CH-2: ANY-DRIFT-01\n  CH-3: ANY-DRIFT-01\n",
        "  2 children newly overdue\n    CH-2: due 16 February 2026 instead of 16 March 2026\n",
        "Clauses that apply to no child\n  ANY-MATCH-01: no child has matched_on\n",
    ] {
        assert!(report.contains(lines), "{lines}{report}");
    }
    let whole: Value = serde_json::from_str(&printed(compare(draft.clone(), &["--json"]))).unwrap();
    assert_eq!(whole["draft"], changes(&app, &draft).await);
    add(&mut draft, "ANY-WRONG-01", "deadline", deadline("first_mistake", "2 weeks"));
    add(&mut draft, "ANY-WRONG-02", "deadline", deadline("second_mistake", "2 weeks"));
    let refused = compare(draft, &[]);
    let said = String::from_utf8_lossy(&refused.stderr);
    assert_eq!(refused.status.code(), Some(1));
    assert!(said.contains("first_mistake") && said.contains("second_mistake"), "{said}");
}

#[test]
fn two_files_are_compared_on_returns_without_a_service() {
    let folder = tempfile::tempdir().unwrap();
    invent_returns(folder.path());
    let active = "format: 2\ncouncil: { code: anytown, name: Anytown Council, gss: E00000000 }\n\
        edition: { id: '1', title: Permanence procedure }\n";
    std::fs::write(folder.path().join("active.yaml"), active).unwrap();
    let mut draft = rulebook("8 weeks");
    add(&mut draft, "ANY-CARE-01", "exception", deadline("became_looked_after_on", "1 years"));
    std::fs::write(folder.path().join("draft.json"), draft.to_string()).unwrap();
    let arguments =
        "rulebook compare draft.json returns --against active.yaml --as-of 2026-03-02 --json";
    let answer = printed(permanence(folder.path(), &arguments.split(' ').collect::<Vec<_>>()));
    let found = &serde_json::from_str::<Value>(&answer).unwrap()["draft"];
    let joining = found["joining"].as_array().unwrap();
    assert!(
        !joining.is_empty() && joining.iter().all(|it| it["clauses"] == json!(["ANY-CARE-01"]))
    );
    let number = |side: &str| usize::try_from(found["overdue"][side].as_u64().unwrap()).unwrap();
    assert_eq!(number("draft"), number("active") + joining.len());
    assert_eq!(each(&found["silent"], "clause"), ["ANY-DRIFT-01"]);
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn the_active_rules_of_each_council_change_nothing() {
    let (app, folder) = (TestApp::on(TestDatabase::sqlite()).await, tempfile::tempdir().unwrap());
    invent_returns(folder.path());
    let mut with_code = 0;
    for council in councils().iter() {
        let code = council.code().as_str();
        let (client, head) =
            (app.token(code, Role::IntegrationClient), app.token(code, Role::HeadOfService));
        let import =
            ["import", "returns", "--council", code, "--url", app.address(), "--token", &client];
        printed(permanence(folder.path(), &import));
        let compare = async |draft: &Value| {
            let post = app.post(&format!("/v1/councils/{code}/comparisons")).token(&head);
            post.json(&request(draft)).ok().await["draft"].take()
        };
        let mut draft: Value = serde_json::from_str(council.document()).unwrap();
        let found = compare(&draft).await;
        for (list, name) in
            [("overdue", "overdue"), ("due_soon", "dueSoon"), ("missing_data", "missingData")]
        {
            let path = format!("/v1/councils/{code}/overdue-children?list={list}&limit=200");
            let page = app.get(&path).token(&head).ok().await;
            let listed = u32::try_from(page["items"].as_array().unwrap().len()).unwrap();
            assert_eq!(found[name], counts(listed, listed), "{code} {list}");
        }
        assert_ne!(found["overdue"], counts(0, 0), "{code}");
        assert_eq!((&found["joining"], &found["leaving"]), (&json!([]), &json!([])), "{code}");
        for clause in found["clauses"].as_array().unwrap() {
            let unknown = &clause["cannotBeKnown"];
            assert!(
                clause["children"] == json!([]) && unknown["active"] == unknown["draft"],
                "{clause}"
            );
        }
        assert!(
            found["silent"].as_array().unwrap().iter().all(|it| it["isNew"] == false),
            "{code}"
        );
        let reasons = each(&found["notCompared"], "reason");
        assert!(reasons.iter().all(|it| *it == "coded"), "{code}: {reasons:?}");
        // The library is not asked for rules that it does not have.
        for rule in draft["editions"][0]["rules"].as_array_mut().unwrap() {
            if let Some(Value::String(name)) = rule.pointer_mut("/rule/coded/name") {
                name.push_str("_new");
            }
        }
        let renamed = compare(&draft).await;
        let changed = each(&renamed["notCompared"], "reason");
        assert_eq!(changed.iter().filter(|it| **it == "changed_code").count(), reasons.len());
        with_code += reasons.len();
    }
    assert!(with_code > 0);
}
