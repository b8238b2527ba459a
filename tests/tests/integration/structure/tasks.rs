//! Only the engine and users write tasks, the kinds of task have no IO, and no new list forgets the seal on adoption records.

use super::{Source, assert_finds, assert_none, server_sources};

/// Code that builds a task's row, changes one of its fields, or writes it.
const WRITES: [&str; 13] = [
    "task_create_in_txn(",
    "task_update_in_txn(",
    "insert_into(follow_ups",
    "update(follow_ups",
    "= Task {",
    "(Task {",
    ".status = TaskState::",
    "TaskMove::Complete)?",
    ".due_key =",
    ".assignee_id = person",
    ".set_details(",
    ".complete_by_record(",
    ".forget_completion(",
];

/// The files that may have such code, and why.
const WRITERS: [(&str, &str); 12] = [
    ("panel/src/tasks/engine.rs", "the engine"),
    ("panel/src/tasks/store.rs", "the queries"),
    ("panel/src/tasks/upgraded.rs", "the audit events of a migration"),
    ("panel/src/tasks/own.rs", "a user creates an action"),
    ("panel/src/tasks/management.rs", "a user changes, cancels or escalates a task"),
    ("panel/src/tasks/completion.rs", "a user completes a task"),
    ("panel/src/tasks/reopening.rs", "a user opens a task again"),
    ("panel/src/tasks/approval.rs", "a user approves minutes"),
    ("panel/src/tasks/siblings.rs", "a user's completion counts for a sibling"),
    ("panel/src/tasks/corrections.rs", "a user's completion counts for a corrected decision"),
    ("panel/src/letters/issuing.rs", "a user drafts or issues a letter"),
    ("imports/src/tables/", "a user imports actions"),
];

/// The lists that cut a page without the seal, and why nothing sealed is in them.
const WHOLE_PAGES: [(&str, &str); 12] = [
    ("service/src/pages.rs", "the function"),
    ("service/src/access/sealed.rs", "the seal"),
    ("service/src/audit/service.rs", "the whole of a sealed case is hidden from the log"),
    ("case-file/src/history/service.rs", "the same; the timeline is sealed as it is loaded"),
    ("case-file/src/facts/known.rs", "a fact applies today, and its note is sealed"),
    ("panel/src/task_lists/service.rs", "each batch is sealed as it is loaded"),
    ("cases/src/service.rs", "cases"),
    ("cases/src/protections/holds/service.rs", "a hold covers sealed records too"),
    ("cases/src/protections/access/service.rs", "grants"),
    ("cases/src/retention/service.rs", "a disposal covers sealed records too"),
    ("events/src/webhooks/service.rs", "deliveries"),
    ("imports/src/", "imports and their issues"),
];

fn uses(files: &[Source], code: &[&str], allowed: &[(&str, &str)]) -> Vec<String> {
    let is_allowed = |file: &&Source| allowed.iter().any(|it| file.path[4..].starts_with(it.0));
    let mut found = Vec::new();
    for file in files.iter().filter(|it| !is_allowed(it)) {
        for (number, line) in file.code_lines() {
            let used = code.iter().filter(|it| line.contains(**it));
            found.extend(used.map(|it| format!("{}:{number}: has `{it}`", file.path)));
        }
    }
    found
}

#[test]
fn only_the_engine_and_users_write_tasks() {
    assert_none(&uses(&server_sources(), &WRITES, &WRITERS));
}

#[test]
fn another_writer_of_tasks_is_found() {
    let code = "task.status = TaskState::Cancelled;\nunit.update(task, None).await?;";
    let file = Source::planted("api/panel/src/mail/unsent.rs", code);
    assert_finds(&uses(&[file], &WRITES, &WRITERS), "unsent.rs:1");
}

#[test]
fn the_kinds_of_task_have_no_io() {
    let mut kinds = server_sources();
    kinds.retain(|it| it.path.contains("/due_work/children/kinds/"));
    assert!(kinds.len() > 8, "the kinds have moved");
    assert_none(&uses(&kinds, &["async ", "CouncilContext", "permanence_store::Conn"], &[]));
}

#[test]
fn a_page_of_records_is_cut_by_the_seal() {
    assert_none(&uses(&server_sources(), &["whole_page("], &WHOLE_PAGES));
}
