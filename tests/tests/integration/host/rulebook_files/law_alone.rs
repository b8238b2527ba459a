//! A council without a clause, a panel or a rule has the law of England.

use std::collections::BTreeSet;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Home, THREE_LINES, text};
use crate::on_both_databases;
use crate::support::{Callers, Spec, wait_until};

/// Writes the return and the Annex A lists of an invented council. Returns the children whose review is overdue.
fn returns(home: &Home) -> BTreeSet<String> {
    let overdue = home.succeeds("invent --files returns --children 60 --as-of 2026-03-02", &[]);
    let reviews = overdue.lines().filter(|line| line.contains("review"));
    let references: BTreeSet<_> =
        reviews.map(|line| line.split(',').next().unwrap().to_owned()).collect();
    assert!(!references.is_empty(), "{overdue}");
    references
}

on_both_databases!(
    async fn it_imports_its_files_and_every_read_answers(database: &TestDatabase) {
        let home = Home::new();
        let overdue = returns(&home);
        home.write("anytown.yaml", THREE_LINES);
        home.list(&["{ file = 'anytown.yaml' }"]);
        let server = home.serve(database, &[]);
        let files = std::fs::read_dir(home.path("returns")).unwrap().map(|file| {
            let path = file.unwrap().path();
            json!({ "name": path.file_name().unwrap().to_str(), "content": std::fs::read_to_string(&path).unwrap() })
        });
        let body = json!({ "kind": "ssda903", "files": files.collect::<Vec<_>>() });
        let import =
            server.post(Role::IntegrationClient, "/imports", body).await.expect(202).json();
        let import = text(&import["id"]);
        wait_until(120, async || {
            let state = server.get(Role::IntegrationClient, &format!("/imports/{import}")).await;
            (state.json()["status"] == "succeeded").then_some(()).ok_or(state.text)
        })
        .await;

        let list = server.read("/overdue-children?limit=200").await;
        let rows = list["items"].as_array().unwrap();
        let listed: BTreeSet<String> =
            rows.iter().map(|row| text(&row["reference"]).to_owned()).collect();
        assert!(listed.is_superset(&overdue), "{listed:?} {overdue:?}");
        assert!(rows.iter().all(|row| text(&row["reason"]["clauses"][0]).starts_with("ENG-")));
        let case = text(&rows[0]["caseId"]);
        let checkpoints = server.read(&format!("/cases/{case}/checkpoints")).await;
        assert!(checkpoints.to_string().contains("ENG-REVIEW"), "{checkpoints}");
        assert!(!server.read("/exceptions").await["items"].as_array().unwrap().is_empty());

        let spec = Spec::of_this_build();
        let reads = spec.operations().into_iter().filter(|it| it.method == "GET");
        let mut faults = Vec::new();
        let mut count = 0;
        for read in reads {
            let Some(path) = read.path.strip_prefix("/v1/councils/{council}") else { continue };
            let path = path.replace("{caseId}", case).replace("{importId}", import);
            let paths = match path.contains("{report}") {
                true => {
                    let reports = server.read("/reports").await;
                    let codes = reports["items"].as_array().unwrap().iter();
                    codes.map(|it| path.replace("{report}", text(&it["code"]))).collect()
                }
                false => vec![path],
            };
            let parameters = read.said["parameters"].as_array().into_iter().flatten();
            let required = parameters.filter(|it| it["in"] == "query" && it["required"] == true);
            let query: Vec<String> = required.map(example).collect();
            for path in paths.iter().filter(|path| !path.contains('{') && !path.ends_with("/undo"))
            {
                let path = format!("{path}?{}", query.join("&"));
                let mut answer = server.get(Role::HeadOfService, &path).await;
                for role in Role::ALL {
                    if answer.status == 403 {
                        answer = server.get(*role, &path).await;
                    }
                }
                count += 1;
                if read.id == "getNextFreeSitting" {
                    assert!(answer.expect(400).text.contains("No panel hears"));
                } else if answer.status != 200 {
                    faults.push(format!("{path}: {}", answer.text));
                } else if answer.header("content-type") == "application/json" {
                    faults.extend(
                        spec.faults(&read, 200, &answer.json())
                            .iter()
                            .map(|it| format!("{path}: {it}")),
                    );
                }
            }
        }
        assert!(faults.is_empty() && count > 40, "{count} reads\n{}", faults.join("\n"));

        for (role, path, body) in [
            (Role::PanelAdministrator, "/sittings", json!({ "heldOn": "2026-03-09" })),
            (
                Role::PanelAdministrator,
                "/members",
                json!({ "role": "iro_manager", "name": "Pip Fable", "fromOn": "2026-03-02" }),
            ),
        ] {
            let refused = server.post(role, path, body).await.expect(422);
            assert!(refused.text.contains("has no panel. "), "{path}: {}", refused.text);
        }
    }
);

fn example(parameter: &Value) -> String {
    let example = [&parameter["example"], &parameter["schema"]["examples"][0]]
        .into_iter()
        .find_map(Value::as_str);
    format!("{}={}", text(&parameter["name"]), example.unwrap_or("2026-03-02"))
}

#[test]
fn a_report_needs_no_council() {
    let home = Home::new();
    let overdue = returns(&home);
    home.write("anytown.yaml", THREE_LINES);
    // The settings of a configured council do not stand in the way.
    let other = [("PERMANENCE__COUNCILS__OTHERTON__STEPS_TRACKED_FROM", "2026-01-01")];
    let report = |more: &str, title: &str| {
        let printed = home
            .succeeds(&format!("report returns --as-of 2026-03-02 --out week.csv{more}"), &other);
        assert!(printed.starts_with(title), "{printed}");
        std::fs::read_to_string(home.path("week.csv")).unwrap()
    };
    let law = report("", "Law of England. ");
    assert!(overdue.iter().all(|child| law.contains(child)), "{law}");
    assert_eq!(report(" --rulebook anytown.yaml", "Anytown Council. "), law);
    home.fails(
        "report returns --out week.csv --rulebook anytown.yaml --council otherton",
        &[],
        "choose one of: anytown",
    );
}
