//! The commands of the program do what they promise, and their exit status matches the result.

use std::path::Path;
use std::process::{Command, Output};

use permanence_api::auth::Role;

use crate::on_both_databases;
use crate::support::{Day, library};

/// The program with the councils of this build, started in a folder of its own.
fn permanence(home: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(library("permanence"));
    let plugins = library("permanence");
    command
        .args(arguments)
        .current_dir(home)
        .env("PERMANENCE__MODE", "development")
        .env("PERMANENCE__PLUGINS__FOLDER", plugins.parent().expect("a folder"));
    command
}

async fn run(mut command: Command) -> Output {
    let run = tokio::task::spawn_blocking(move || command.output());
    run.await.expect("the thread ends").expect("the program starts")
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn demo_creates_data_shows_the_drift_and_prints_how_to_use_it() {
    let home = tempfile::tempdir().expect("a folder");
    let mut command =
        permanence(home.path(), &["demo", "--once", "--children", "24", "--port", "0"]);
    command.arg("--folder").arg(home.path().join("demo"));
    let output = run(command).await;
    let said = text(&output.stdout);
    assert!(output.status.success(), "{said}{}", text(&output.stderr));
    assert!(home.path().join("demo/permanence.db").exists());
    for council in crate::support::councils().iter() {
        let name = &council.policy().council.name;
        assert!(said.contains(name.as_str()), "{name} is not in {said}");
    }
    assert!(said.contains("wait too long") && said.contains("On a placement order for"), "{said}");
    assert!(said.contains("/docs") && said.contains("Bearer"), "{said}");
    let log = text(&output.stderr);
    assert!(!log.contains("webhook not delivered"), "{log}");
}

#[tokio::test]
async fn a_configured_bank_holiday_applies_to_coded_rules() {
    let home = tempfile::tempdir().expect("a folder");
    let settings = [
        ("PERMANENCE__PLUGINS__LIBRARIES", &*crate::support::pinned("dudley")),
        ("PERMANENCE__CALENDAR__ADDED_BANK_HOLIDAYS", r#"["2027-06-14"]"#),
    ];
    let server = crate::support::Process::start(home.path(), &settings);
    // The library's code chooses the Monday, with a calendar of its own.
    let question = serde_json::json!({ "asOf": "2027-06-04", "facts": { "becameLookedAfterOn": "2027-06-03" } });
    let ask = server.ask_at(
        "dudley",
        Role::HeadOfService,
        reqwest::Method::POST,
        "/clauses/DUD-BOOKING-01/evaluations",
    );
    let answer = ask.json(&question).ok().await;
    assert!(answer["results"]["ruledOut"].to_string().contains("bank_holiday"), "{answer}");
}

#[tokio::test]
async fn a_configured_bank_holiday_applies_to_due_dates() {
    let home = tempfile::tempdir().expect("a folder");
    // The second review is due on Friday 4 June 2027.
    let child = r#"{"council": "east-riding", "asOf": "2027-03-01", "facts": {"becameLookedAfterOn": "2027-02-04"}}"#;
    let file = home.path().join("children.ndjson");
    std::fs::write(&file, child).expect("a file");
    let falls_on_a_holiday = async |added: &str| {
        let mut command = permanence(home.path(), &["evaluate"]);
        command.arg(&file).env("PERMANENCE__CALENDAR__ADDED_BANK_HOLIDAYS", added);
        let output = run(command).await;
        assert!(output.status.success(), "{}", text(&output.stderr));
        let judged: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
        // If the due dates of two clauses differ, each clause has its own result.
        let results = &judged["checkpoints"]["results"];
        let own = &results["byClause"]["ERY-DEADLINE-01"]["nonWorkingDay"];
        match own.is_null() {
            true => results["nonWorkingDay"].clone(),
            false => own.clone(),
        }
    };
    assert_eq!(falls_on_a_holiday("[]").await, false);
    assert_eq!(falls_on_a_holiday(r#"["2027-06-04"]"#).await, true);

    let mut command = permanence(home.path(), &["evaluate"]);
    command.env("PERMANENCE__CALENDAR__ADDED_BANK_HOLIDAYS", r#"["4 June"]"#);
    let refused = run(command).await;
    assert!(!refused.status.success());
    let complaint = text(&refused.stderr);
    assert!(complaint.contains("`calendar.added_bank_holidays`"), "{complaint}");
}

on_both_databases!(
    async fn import_sends_a_return_and_prints_the_result(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let home = tempfile::tempdir().expect("a folder");
        let folder = home.path().join("returns");
        std::fs::create_dir_all(folder.join("2024-25")).expect("a folder");
        let reviews = folder.join("2024-25/reviews.csv");
        std::fs::write(
            folder.join("header.csv"),
            "CHILD,SEX,DOB,ETHNIC\r\nA1,F,04/05/2017,WBRI\r\n",
        )
        .expect("a file");
        std::fs::write(
            &reviews,
            "CHILD,DOB,REVIEW,REVIEW_CODE\r\nA1,04/05/2017,12/11/2024,PN1\r\n",
        )
        .expect("a file");
        std::fs::write(folder.join("~$Annex A.xlsx"), "lock").expect("a file");
        let token = day.token(Role::IntegrationClient);
        let send = |token: &str| {
            let mut command = permanence(home.path(), &["import", "--council", "derby"]);
            command.args(["--url", day.app.address(), "--token", token]).arg(&folder);
            run(command)
        };
        let output = send(&token).await;
        let said = text(&output.stdout);
        assert!(output.status.success(), "{said}{}", text(&output.stderr));
        let table = "2024-25/reviews.csv: reviews of 2024-25 (from its dates), 1 row read, 1 used";
        assert!(said.contains(table), "{said}");
        assert!(said.contains("Rows: 2 read, 2 used, 0 not used."), "{said}");
        assert!(said.contains("Cases: 1 created, 0 changed, 0 closed, 0 reopened."), "{said}");

        std::fs::write(&reviews, "CHILD,DOB,REVIEW,REVIEW_CODE\r\nA1,04/05/2017,12/11/2024,PN1\r\nA1,04/05/2017,99/99/2024,PN1\r\n").expect("a file");
        let output = send(&token).await;
        let said = text(&output.stdout);
        assert!(said.contains("2024-25/reviews.csv row 3 REVIEW: [166]"), "{said}");
        assert_eq!(
            output.status.code(),
            Some(3),
            "a row of a child was not used: {}",
            text(&output.stderr)
        );

        std::fs::remove_file(folder.join("header.csv")).expect("a file");
        std::fs::write(&reviews, "Name,Next step\r\nWren,Visit\r\n").expect("a file");
        assert_eq!(send(&token).await.status.code(), Some(1), "nothing was imported");

        let refused = send("no token").await;
        assert!(!refused.status.success(), "{}", text(&refused.stdout));
        assert!(!text(&refused.stderr).is_empty());
    }

    async fn jobs_run_for_every_council_and_an_unknown_council_is_an_error(
        database: &TestDatabase,
    ) {
        let home = tempfile::tempdir().expect("a folder");
        let jobs = |council: Option<&str>| {
            let mut command = permanence(home.path(), &["jobs", "run", "--as-of", "2026-03-11"]);
            command
                .env("PERMANENCE__DATABASE__URL", database.url())
                .env("PERMANENCE__DATABASE__READS", home.path().join("reads"));
            command.args(council.into_iter().flat_map(|code| ["--council", code]));
            run(command)
        };
        let output = jobs(None).await;
        let said = text(&output.stdout);
        assert!(output.status.success(), "{said}{}", text(&output.stderr));
        let councils = crate::support::councils();
        assert_eq!(said.lines().count(), councils.iter().count(), "{said}");
        for council in councils.iter() {
            assert!(said.contains(&format!("{}: 0 notices", council.code())), "{said}");
        }
        let unknown = jobs(Some("nowhere")).await;
        assert!(!unknown.status.success());
        assert!(
            text(&unknown.stderr).contains("no council with this code is loaded"),
            "{}",
            text(&unknown.stderr)
        );
    }
);
