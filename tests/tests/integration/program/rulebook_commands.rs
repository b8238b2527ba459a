//! An officer writes, checks and builds a rulebook with the program alone.

use std::any::Any;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;

use permanence_api::auth::Role;
use permanence_api::plugins::{Digest, from_document};
use permanence_api::routes::API;
use permanence_api::stories::{self, Book};
use tempfile::tempdir;

use crate::databases::TestDatabase;
use crate::imports::texts;
use crate::support::{TestApp, library};

fn docs() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs")
}

/// The output of a command, or its error.
fn run(folder: &Path, line: &str) -> Result<String, String> {
    let mut command = Command::new(library("permanence"));
    let output =
        command.current_dir(folder).arg("rulebook").args(line.split(' ')).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    if output.status.success() { Ok(text(output.stdout)) } else { Err(text(output.stderr)) }
}

fn edit(file: &Path, old: &str, new: &str) {
    let text = fs::read_to_string(file).unwrap();
    assert!(text.contains(old), "{old}");
    fs::write(file, text.replacen(old, new, 1)).unwrap();
}

#[test]
fn a_new_rulebook_passes_its_check_and_is_built() {
    let folder = tempdir().unwrap();
    let run = |line| run(folder.path(), line);
    run("new north-anytown").unwrap();
    assert!(run("new north-anytown").unwrap_err().contains("north-anytown.yaml"));
    let checked = run("check north-anytown.yaml --details").unwrap();
    for words in [
        "North Anytown Council",
        "NOR-PLAN-01",
        "acts: weekly list",
        "panel records: heard_at_permanence_panel",
    ] {
        assert!(checked.contains(words), "{words} is not in {checked}");
    }
    assert!(!checked.contains("warning"), "{checked}");
    let built = run("build north-anytown.yaml").unwrap();
    let bytes = fs::read(folder.path().join("north-anytown.rulebook.json")).unwrap();
    assert!(built.contains(&format!("sha256 = \"{}\"", Digest::of(&bytes))), "{built}");
}

#[test]
fn one_edit_changes_the_rule_the_text_and_the_page() {
    let folder = tempdir().unwrap();
    let run = |line| run(folder.path(), line);
    run("new anytown").unwrap();
    edit(
        &folder.path().join("anytown.yaml"),
        "within: 4 calendar_months",
        "within: 3 calendar_months",
    );
    let says = "The panel hears each child within 3 calendar months of coming into care.";
    let rule = run("explain anytown.yaml ANY-PLAN-01").unwrap();
    assert!(rule.contains("offset: 3 calendar_months") && !rule.contains("4 calendar"), "{rule}");
    assert!(run("check anytown.yaml").unwrap().contains(says));
    assert!(run("explain anytown.yaml --page").unwrap().contains(says));
}

#[test]
fn a_mistake_or_a_failed_example_builds_nothing() {
    for (old, new, words) in [
        ("responsible: team_manager", "responsible: team_manger", "Did you mean team_manager?"),
        (
            "within: 10 working_days",
            "within: 15 working_days",
            "due_on is 2026-03-23, expected 2026-03-16",
        ),
    ] {
        let folder = tempdir().unwrap();
        run(folder.path(), "new anytown").unwrap();
        edit(&folder.path().join("anytown.yaml"), old, new);
        let error = run(folder.path(), "build anytown.yaml").unwrap_err();
        assert!(error.contains("anytown.yaml, line ") && error.contains(words), "{error}");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    }
}

/// The blocks of a page that belong in `file`.
fn blocks(page: &str, file: &str) -> Vec<String> {
    let page = fs::read_to_string(docs().join(page)).unwrap();
    let start = format!("```yaml {file}\n");
    page.split(&start).skip(1).map(|block| block.split("```").next().unwrap().to_owned()).collect()
}

#[test]
fn the_blocks_of_the_tutorial_are_a_rulebook_without_mistakes() {
    let folder = tempdir().unwrap();
    let file = folder.path().join("anytown.yaml");
    let mut text = String::new();
    for block in blocks("rulebook.md", "anytown.yaml") {
        text.push_str(&block);
        fs::write(&file, &text).unwrap();
        permanence_plugin::build::compile(&file).unwrap();
    }
    text.extend(blocks("rulebook-guide.md", "anytown.yaml"));
    text.push_str("stories: stories\n");
    fs::write(&file, text).unwrap();
    let story = "stories/meeting.yaml";
    fs::create_dir(folder.path().join("stories")).unwrap();
    fs::write(folder.path().join(story), blocks("rulebook-guide.md", story).concat()).unwrap();
    let checked = run(folder.path(), "check anytown.yaml").unwrap();
    assert!(checked.contains("ANY-MOVES-01: After 2 moves in 12 calendar months"), "{checked}");
    assert!(!checked.contains("warning"), "{checked}");
    let page = fs::read_to_string(docs().join("rulebook.md")).unwrap();
    let shown = page.split("```").find_map(|block| block.strip_prefix("text\n")).unwrap();
    assert!(checked.contains(shown), "{checked}");
}

#[test]
fn the_example_councils_are_short_and_their_stories_pass() {
    for council in ["fellside", "spiretown"] {
        let examples = docs().join("examples");
        let checked = run(&examples, &format!("check {council}.yaml --quiet")).unwrap();
        assert!(checked.contains("stories passed") && !checked.contains(" 0 stories"), "{checked}");
        let lines =
            fs::read_to_string(examples.join(format!("{council}.yaml"))).unwrap().lines().count();
        assert!(lines <= 150, "{council} has {lines} lines");
    }
}

#[test]
fn the_other_keys_of_the_short_format_act_on_stored_records() {
    let checked = run(&docs(), "check ../tests/data/policies/short/anytown.yaml --quiet").unwrap();
    assert!(checked.contains("3 stories passed"), "{checked}");
}

#[test]
fn conditions_and_deadlines_agree_on_what_a_hearing_is_about() {
    let checked =
        run(&docs(), "check ../tests/data/policies/subjects/anytown.yaml --quiet").unwrap();
    assert!(checked.contains("2 stories passed"), "{checked}");
}

#[test]
#[ignore = "needs PostgreSQL: run ./test --all"]
fn the_stories_of_the_short_format_pass_on_postgres() {
    let files = [
        "examples/fellside.yaml",
        "examples/spiretown.yaml",
        "../tests/data/policies/short/anytown.yaml",
        "../tests/data/policies/spans/anytown.yaml",
        "../tests/data/policies/hearings/anytown.yaml",
        "../plugins/sdk/example/anytown.yaml",
    ];
    let books = files.map(|file| {
        let document = permanence_plugin::build::compile(&docs().join(file)).unwrap();
        Book::of(&Arc::new(from_document(&document).unwrap()))
    });
    let database = || -> Result<(String, Box<dyn Any>), String> {
        let database = TestDatabase::postgres();
        Ok((database.url().to_owned(), Box::new(database)))
    };
    for report in stories::run_on_databases(&API, &books, false, &database).unwrap() {
        let failures: Vec<_> =
            report.outcomes.iter().filter_map(|it| it.failure.as_ref()).collect();
        assert!(!report.outcomes.is_empty() && failures.is_empty(), "{failures:#?}");
    }
}

#[test]
fn the_examples_of_the_reference_act_without_a_warning() {
    let checked = run(&docs(), "check ../plugins/sdk/example/anytown.yaml --quiet").unwrap();
    assert!(checked.contains("3 stories passed") && !checked.contains("warning"), "{checked}");
}

/// Each clause of that file says what its warning must contain, or that it is fine.
#[test]
#[ignore = "takes long: run ./test --release"]
fn a_trial_tells_clauses_that_cannot_act_from_those_for_rare_cases() {
    let checked = run(&docs(), "check ../tests/data/policies/tried.yaml --details").unwrap();
    let clauses: Vec<_> = checked
        .lines()
        .filter(|it| it.starts_with("TRY-"))
        .filter_map(|it| it.split_once(": "))
        .collect();
    assert!(clauses.len() > 10 && !checked.contains("CHAIRED: it"), "{checked}");
    for (id, says) in clauses {
        let warning = checked
            .lines()
            .find(|it| it.contains("tried.yaml, line ") && it.contains(&format!(": clause {id}:")));
        assert!(warning.unwrap_or("fine").contains(says), "{id}: {warning:?}");
    }
    for words in [
        "of 100 invented children: fired for ",
        "for example, on ",
        "from SSDA903 returns alone: TRY-RETURNS, TRY-REVIEW, TRY-NEXT.",
    ] {
        assert!(checked.contains(words), "{words} is not in {checked}");
    }
}

#[test]
fn only_the_records_of_its_span_meet_a_clause() {
    let checked = run(&docs(), "check ../tests/data/policies/spans/anytown.yaml --quiet").unwrap();
    assert!(checked.contains("5 stories passed") && !checked.contains("warning"), "{checked}");
}

#[test]
fn a_hearing_counts_for_what_it_is_about() {
    let checked = run(&docs(), "check ../tests/data/policies/hearings/anytown.yaml").unwrap();
    assert!(checked.contains("12 stories passed") && !checked.contains("warning"), "{checked}");
    let row = checked.lines().find(|it| it.starts_with("ANY-YEAR ")).unwrap();
    assert!(row.contains("not due     due again"), "{checked}");
}

#[test]
fn an_example_that_counts_a_hearing_from_before_its_span_fails() {
    let folder = tempdir().unwrap();
    let text = fs::read_to_string(docs().join("../tests/data/policies/hearings/anytown.yaml"));
    let text = text.unwrap().replace("stories: stories\n", "");
    let text = text.replace("status: overdue, due_on", "status: completed_on_time, due_on");
    fs::write(folder.path().join("anytown.yaml"), text).unwrap();
    let said = run(folder.path(), "check anytown.yaml --quiet").unwrap_err();
    assert!(said.contains("status is overdue, expected completed_on_time"), "{said}");
}

#[test]
#[ignore = "takes long: run ./test --release"]
fn the_included_rulebooks_get_no_warning() {
    let folder = tempdir().unwrap();
    fs::write(folder.path().join("story.yaml"), "title: A day\nsteps: [{ day: 2026-03-02 }]")
        .unwrap();
    for council in ["bradford", "derby", "dudley", "east-riding", "somerset"] {
        let line = format!(
            "check ../plugins/{council}/rulebook --quiet --stories {}",
            folder.path().display()
        );
        let checked = run(&docs(), &line).unwrap();
        assert!(!checked.contains("warning"), "{checked}");
    }
}

#[test]
fn a_child_without_a_plan_has_no_option() {
    let checked = run(&docs(), "check ../tests/data/policies/plans/anytown.yaml --quiet").unwrap();
    assert!(checked.contains("1 story passed") && !checked.contains("warning"), "{checked}");
}

#[tokio::test]
async fn a_listed_plan_without_its_day_puts_the_child_under_missing_data() {
    let file = docs().join("../tests/data/policies/plans/anytown.yaml");
    let council = from_document(&permanence_plugin::build::compile(&file).unwrap()).unwrap();
    // A plan of the council's first day would only be counted.
    council.track_steps_from("2025-01-01".parse().unwrap());
    let councils = std::iter::once(Arc::new(council)).collect();
    let app = TestApp::with(TestDatabase::sqlite(), councils, "2026-03-02T09:00:00Z", &[]).await;
    let list = "Child Unique ID,Date Started to be Looked After,Child's Legal Status,What is the permanence plan for this child?,\
        Start Date of Most Recent Placement,Placement Type,Date of Latest Statutory Review,Date Ceased to be Looked After\n\
        CH1,2025-01-06,C2,Long-term fostering,2025-01-06,U6,2026-02-02,\n";
    let by = |role| app.user("anytown", "user", role, &[]);
    by(Role::IntegrationClient).import_files(texts(&[("list 8 2026-03-02.csv", list)])).await;
    let missing =
        by(Role::HeadOfService).get("/overdue-children?list=missing_data").ok().await["items"]
            .to_string();
    assert!(missing.contains("ANY-MEETING-02") && missing.contains("optionChosenOn"), "{missing}");
}

#[test]
fn check_names_a_senior_posts_task_until_it_is_a_signature() {
    let folder = tempdir().unwrap();
    let check = |task: &str, post: &str, more: &str| {
        let text = format!(
            "format: 2\ncouncil: {{ code: anytown, name: Anytown Council, gss: E00000000 }}\n{more}\nclauses:\n  \
            - {{ id: ANY-FUNDING-01, says: Funding is agreed., per: placement, task: {{ do: {task} }}, responsible: {post} }}\n"
        );
        fs::write(folder.path().join("anytown.yaml"), text).unwrap();
        run(folder.path(), "check anytown.yaml --quiet").unwrap()
    };
    let remedy = "codes: { actions: { agree_funding: { group: signatures } } }";
    let open = check("agree_funding", "head_of_service", "");
    assert!(open.contains("agree_funding (head_of_service)") && open.contains(remedy), "{open}");
    for checked in [
        check("agree_funding", "head_of_service", remedy),
        check("approve_funding", "head_of_service", ""),
        check("agree_funding", "social_worker", ""),
    ] {
        assert!(!checked.contains("senior post"), "{checked}");
    }
}

#[test]
fn the_next_step_of_a_new_rulebook_leaves_the_recording_to_the_server() {
    let folder = tempdir().unwrap();
    run(folder.path(), "new anytown").unwrap();
    let text = fs::read_to_string(folder.path().join("anytown.yaml")).unwrap();
    assert!(text.contains("next_step: Hold the planning meeting.\n"), "{text}");
}
