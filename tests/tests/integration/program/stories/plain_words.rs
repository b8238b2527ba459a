//! What staff read has no name of a field and no code, and the titles of a child's tasks differ.

use std::collections::{BTreeMap, BTreeSet};

use permanence_api::auth::Role;
use permanence_api::routes::API;
use permanence_api::stories::{self, Book};
use permanence_core::statute;
use serde_json::{Value, json};

use super::{assert_pass, books};
use crate::databases::TestDatabase;
use crate::support::plain_words::code_in;
use crate::support::{Callers as _, NOW, Sandbox, TestApp, councils, text};

/// The steps that list the rows, then the closed tasks, and last the open ones as staff see them.
const LISTS: &str = "- head_of_service listOverdueChildren: { list: overdue }
- head_of_service listOverdueChildren: { list: due_soon }
- head_of_service listOverdueChildren: { list: missing_data }
- head_of_service listOverdueChildren: { list: questions }
- head_of_service listOverdueChildren: { list: waiting_longest }
- head_of_service listOverdueChildren: { list: tracker }
- head_of_service listTasks: { status: [completed, cancelled], limit: 200 }
- head_of_service listTasks: { limit: 200 }
";

/// The words with which a title can begin.
const FIRST_WORDS: &str = "Add Agree Allocate Appoint Approve Arrange Ask Assess Book Bring Carry Change Check Complete Confirm
    Consider Correct Decide Discuss E-mail Enter Fill Find Get Give Go Hold Inform Invite Look Move Obtain Offer Pass Present Provide Put
    Recommend Record Refer Report Restrict Review Say Search Send Sign Submit Talk Tell Update Visit Withdraw Write";

/// What is wrong with the texts of the tasks in one list.
fn faults(tasks: &[Value]) -> BTreeSet<String> {
    let mut faults = BTreeSet::new();
    let mut open = BTreeSet::new();
    for row in tasks {
        let task = &row["followUp"];
        let title = text(&row["title"]);
        let description = task["details"]["description"].as_str().unwrap_or_default();
        let codes = code_in(&title).into_iter().chain(code_in(description));
        faults.extend(codes.map(|it| format!("{}: has {it}", task["code"])));
        let is_about_task = task["details"]["followUpId"].is_string();
        let is_typed = task["details"]["setByPanel"] == true || task["code"] == "other_action";
        // This notice has no step but its sending.
        let only_informs = task["code"] == "papers_deadline_kept";
        let first = title.split(' ').next();
        let is_instruction = FIRST_WORDS.split_whitespace().any(|it| Some(it) == first);
        if !(is_instruction || is_about_task || is_typed || only_informs) {
            faults.insert(format!("is not an instruction: {title}"));
        }
        if task["status"] == "open" || task["status"] == "overdue" {
            let is_new = open.insert((task["caseId"].to_string(), title.clone()));
            faults.extend((!is_new).then(|| format!("is there twice: {title}")));
        }
    }
    faults
}

/// Collects the texts of the findings, rows, steps and offers in a response.
fn add_sentences(value: &Value, all: &mut BTreeSet<String>) {
    let Some(members) = value.as_object() else {
        value.as_array().into_iter().flatten().for_each(|it| add_sentences(it, all));
        return;
    };
    let is_for_staff = |name: &str| match name {
        "message" => value["clauses"].get(0).is_some() || value.get("step").is_some(),
        "text" => value.get("isOutside").is_some(),
        "reason" => value.get("operation").is_some(),
        // Without a message it is the result of a rule, which is for programs.
        _ => name == "nextStep" && value.get("message").is_some(),
    };
    for (name, member) in members {
        all.extend(member.as_str().filter(|_| is_for_staff(name)).map(str::to_owned));
        add_sentences(member, all);
    }
}

fn with_codes(sentences: &BTreeSet<String>) -> impl Iterator<Item = String> {
    sentences.iter().filter_map(|it| Some(format!("has {}: {it}", code_in(it)?)))
}

/// Each story ends with the lists of its rows and its tasks.
fn with_lists(book: Book) -> Book {
    let mut files = BTreeMap::new();
    for (name, story) in &book.files {
        let steps: Vec<&str> = story.lines().filter(|it| !it.starts_with("title:")).collect();
        if steps.len() < story.lines().count() {
            let listing = format!("title: Tasks\nsteps:\n- include: {name}\n{LISTS}");
            files.insert(format!("{name}_tasks"), listing);
        }
        files.insert(name.clone(), steps.join("\n"));
    }
    Book { files, ..book }
}

#[test]
#[ignore = "takes minutes: run ./test --release"]
fn every_story_has_plain_sentences_and_different_titles() {
    let books: Vec<Book> = books().into_iter().map(with_lists).collect();
    let reports = stories::run_with_variations(&API, &books, true, &|_, _| false).unwrap();
    assert_pass(&books, &reports);
    let mut found = BTreeSet::new();
    for (book, report) in books.iter().zip(&reports) {
        let mut count = 0;
        let mut sentences = BTreeSet::new();
        for outcome in &report.outcomes {
            // A refusal names the field or the codes that the calling program must send.
            let bodies =
                outcome.transcript.lines().filter_map(|it| it.strip_prefix("  20")?.get(2..));
            for body in bodies.filter_map(|it| serde_json::from_str::<Value>(it).ok()) {
                add_sentences(&body, &mut sentences);
            }
            let responses = outcome.transcript.lines().filter_map(|it| it.strip_prefix("  200 "));
            let pages =
                responses.rev().take(2).map(|it| serde_json::from_str::<Value>(it).unwrap());
            let tasks: Vec<Value> =
                pages.flat_map(|it| it["items"].as_array().unwrap().clone()).collect();
            count += tasks.len();
            let place = format!("{}, {}", book.council.code(), outcome.story);
            found.extend(faults(&tasks).iter().map(|it| format!("{place}: {it}")));
        }
        assert!(count > 20, "{} has {count} tasks", book.council.code());
        assert!(sentences.len() > 50, "{} has {sentences:#?}", book.council.code());
        found.extend(with_codes(&sentences));
    }
    // This story records the same urgent decision more than once on one day.
    found.retain(|it| !it.starts_with("bradford, early_permanence_tasks: is there twice"));
    // This refusal is also among the findings of a check, and names the codes that a program may send.
    found.retain(|it| !it.contains("does not have this option for permanence. Allowed: "));
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn no_rule_that_can_list_a_child_has_a_code_in_its_sentences() {
    let today = "2026-10-01".parse().unwrap();
    let all = councils();
    let policies = all.iter().map(|it| it.policy().on(today).unwrap()).chain(statute::on(today));
    let rules = policies.flat_map(|it| &it.rulebook.rules).filter(|it| it.next_step.is_some());
    let texts = rules.flat_map(|it| it.message.iter().chain(&it.next_step));
    // The server fills in a name in braces.
    let filled = |it: &String| it.split(['{', '}']).step_by(2).collect::<String>();
    let sentences: BTreeSet<String> = texts.map(filled).collect();
    assert!(sentences.len() > 100, "{sentences:#?}");
    assert_eq!(with_codes(&sentences).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn the_rules_of_a_clause_that_have_different_steps_have_different_messages() {
    let today = "2026-10-01".parse().unwrap();
    for council in councils().iter() {
        let mut seen = BTreeMap::new();
        let rules = &council.policy().on(today).unwrap().rulebook.rules;
        for rule in rules.iter().filter(|it| it.next_step.is_some() && it.message.is_some()) {
            let step = (&rule.book_as, rule.recorded_in());
            let earlier = seen.insert((&rule.clauses, &rule.matter, &rule.message), step.clone());
            assert!(earlier.is_none_or(|it| it == step), "{:?}", rule.clauses);
        }
    }
}

#[tokio::test]
#[ignore = "takes minutes: run ./test --release"]
async fn the_tasks_of_every_sandbox_have_plain_and_different_titles() {
    let mut titles = BTreeSet::new();
    for council in councils().iter().map(|it| it.code().to_string()) {
        let home = tempfile::tempdir().unwrap();
        let sandbox = Sandbox::start(home.path(), &["--council", &council, "--with-work"]).await;
        for days in [1, 20] {
            sandbox.control("clock", &json!({ "days": days })).ok().await;
            let tasks = sandbox.by(Role::HeadOfService).all("/tasks?limit=200").await;
            assert!(!tasks.is_empty(), "{council}");
            assert_eq!(faults(&tasks), BTreeSet::new(), "{council}");
            titles.extend(tasks.iter().map(|it| text(&it["title"])));
        }
    }
    for title in ["Write the minutes of 25 February", "Overdue: Write the minutes of 25 February"] {
        assert!(titles.contains(title), "{titles:#?}");
    }
}

/// Collects the titles and the labels in a response.
fn add_labels(value: &Value, all: &mut BTreeSet<String>) {
    value.as_array().into_iter().flatten().for_each(|it| add_labels(it, all));
    for (name, member) in value.as_object().into_iter().flatten() {
        all.extend(
            member.as_str().filter(|_| name == "title" || name == "label").map(String::from),
        );
        add_labels(member, all);
    }
}

#[tokio::test]
async fn the_facts_and_forms_of_every_council_have_plain_labels() {
    let database = TestDatabase::sqlite();
    let app = TestApp::with(database, councils(), NOW, &[]).await;
    let mut found = BTreeSet::new();
    for council in councils().iter().map(|it| it.code().to_string()) {
        let worker = app.client(&council, Role::SocialWorker);
        let mut facts = worker.all("/facts?limit=200").await;
        facts.retain(|it| it["isForStaff"] == true);
        assert!(facts.len() > 20, "{council}");
        let mut seen = BTreeSet::new();
        for label in facts.iter().map(|it| text(&it["label"])) {
            // One word, such as "Order", does not say what to enter.
            let is_clear = label.contains(' ') && seen.insert(label.clone());
            found.extend((!is_clear).then(|| format!("{council}: {label} is unclear")));
        }
        let mut labels = BTreeSet::new();
        add_labels(&json!([facts, worker.all("/forms?limit=200").await]), &mut labels);
        found.extend(with_codes(&labels).map(|it| format!("{council} {it}")));
    }
    assert!(found.is_empty(), "{found:#?}");
}
