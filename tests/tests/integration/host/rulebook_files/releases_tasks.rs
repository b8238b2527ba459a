//! The rulebooks that `rulebook new` of 1.4.0 wrote, with and without `--law-only`, give the tasks that they gave then.
//!
//! `NAME.tasks.json` has some days of work. Each has its requests, and all tasks that 1.4.0 listed at its end.
//! `$NAME` is the id of a record that an earlier request created.

use std::collections::BTreeMap;
use std::fs::read_to_string;

use permanence_api::auth::Role;
use serde::Deserialize;
use serde_json::Value;

use super::{Home, of_release, text};
use crate::databases::TestDatabase;
use crate::support::Callers;

#[derive(Deserialize)]
struct Day {
    time: String,
    requests: Vec<Request>,
    tasks: Vec<Value>,
}

#[derive(Deserialize)]
struct Request {
    role: String,
    line: String,
    body: Value,
    /// The names of ids, each with its pointer in the response.
    keeps: BTreeMap<String, String>,
}

/// What does not depend on the run, with names in place of ids.
fn comparable(task: &Value, ids: &BTreeMap<String, String>) -> Value {
    let mut kept = task["followUp"].clone();
    let members = kept.as_object_mut().unwrap();
    members.retain(|name, _| {
        ["kind", "code", "responsibleRole", "dueOn", "status", "clauses", "details"]
            .into_iter()
            .chain(["caseId", "bookingId", "sittingId", "decisionId"])
            .any(|it| it == name)
    });
    members.extend(["title", "nextOperation"].map(|name| (name.to_owned(), task[name].clone())));
    // A notice of an overdue task also has that task's code and due date.
    kept["details"].as_object_mut().unwrap().remove("followUpId");
    let named = ids.iter().fold(kept.to_string(), |all, (name, id)| all.replace(id, name));
    serde_json::from_str(&named).unwrap()
}

async fn gives_the_same_tasks(rulebook: &str, extension: &str) {
    let read = |extension: &str| {
        read_to_string(of_release(&format!("rulebooks/{rulebook}.{extension}"))).unwrap()
    };
    let (home, database) = (Home::new(), TestDatabase::sqlite());
    home.write(&format!("anytown.{extension}"), read(extension));
    home.list(&[&format!("{{ file = 'anytown.{extension}' }}")]);
    let mut ids = BTreeMap::<String, String>::new();
    // The task to appoint a chair no longer says that the role alone gives the papers.
    let recorded = read("tasks.json").replace(
        "everyone who signs in as a panel chair can read its papers and minutes, and no chair of it can read the weekly list",
        "no chair can read its papers before a sitting",
    );
    for day in serde_json::from_str::<Vec<Day>>(&recorded).unwrap() {
        let settings = [
            ("PERMANENCE__CLOCK__FIXED", day.time.as_str()),
            ("PERMANENCE__JOBS__RUN_EVERY_MINUTES", "0"),
        ];
        let server = home.serve(&database, &settings);
        for request in day.requests {
            let filled =
                |text: String| ids.iter().fold(text, |all, (name, id)| all.replace(name, id));
            let body: Value = serde_json::from_str(&filled(request.body.to_string())).unwrap();
            let role = *Role::ALL.iter().find(|it| it.as_str() == request.role).unwrap();
            let response =
                server.by(role).any_version().step(&filled(request.line), body).success().await;
            for (name, at) in request.keeps {
                ids.insert(name, text(response.pointer(&at).unwrap()).to_owned());
            }
        }
        let all = "/tasks?status=open&status=completed&status=cancelled";
        let tasks = server.by(Role::PanelAdministrator).all(all).await;
        let mut now: Vec<_> = tasks.iter().map(|task| comparable(task, &ids)).collect();
        for task in &day.tasks {
            let place = now.iter().position(|it| it == task);
            now.remove(place.unwrap_or_else(|| panic!("{}: {task} is not in {now:#?}", day.time)));
        }
        assert!(now.is_empty(), "{}: these tasks are new: {now:#?}", day.time);
    }
}

#[tokio::test]
async fn the_source_of_a_new_rulebook() {
    gives_the_same_tasks("new", "yaml").await;
}

#[tokio::test]
async fn the_built_file_of_a_new_rulebook() {
    gives_the_same_tasks("new", "rulebook.json").await;
}

#[tokio::test]
async fn the_source_with_only_the_law() {
    gives_the_same_tasks("law-only", "yaml").await;
}

#[tokio::test]
async fn the_built_file_with_only_the_law() {
    gives_the_same_tasks("law-only", "rulebook.json").await;
}
