//! Names are stored only on request, and every way to import has the options.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Council, Extract, extract};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Process, wait_until};

fn names(case: &Value) -> Value {
    json!([case["givenName"], case["familyName"]])
}

on_both_databases!(
    async fn names_are_stored_on_request_and_those_of_users_stay(database: &TestDatabase) {
        let council = Council::on(database).await;
        assert_eq!(names(&council.case("S1").await), json!([null, null]));
        council.edit(&council.path("S2").await, json!({ "givenName": "Ashley" })).await;

        let report = council.send(extract().files(2), &["complete", "storeNames"]).await;
        assert_eq!(report.import["result"]["casesUpdated"], 4);
        assert_eq!(report.line("correction_kept")["column"], "givenName");
        assert!(!report.import.to_string().contains("PERS_SURNAME"));
        assert_eq!(names(&council.case("S2").await), json!(["Ashley", "Madeup"]));
        assert_eq!(names(&council.case("S4").await), json!([null, "Example"]));
        let board = council.list("/exceptions?").await;
        let row = board.iter().find(|row| row["reference"] == "S2").unwrap();
        assert_eq!([&row["familyName"], &row["socialWorker"]], ["Madeup", "worker-2"], "{row}");

        let renamed = extract().replace("Testwood", "Testfield").replace("Fern", &"F".repeat(201));
        council.partial(&renamed, 3).await;
        assert_eq!(names(&council.case("S1").await), json!(["Wren", "Testwood"]));
        council.send(renamed.files(4), &["storeNames"]).await.line("name_not_usable");
        assert_eq!(names(&council.case("S1").await), json!(["Wren", "Testfield"]));
        assert_eq!(names(&council.case("S3").await), json!(["Fern", "Sample"]));
    }
);

#[tokio::test]
async fn the_kind_is_kept_and_an_option_without_use_is_reported() {
    let council = Council::empty(&TestDatabase::sqlite(), &[]).await;
    let content = "CHILD,DECOM,RNE,LS,PLACE,DEC,REC\nS1,2025-12-01,S,V2,U6,,\n";
    let files = vec![json!({ "name": "episodes.csv", "content": content })];
    for kind in ["ssda903", "ssd", "annex_a", "csc_api"] {
        let body = json!({ "kind": kind, "dryRun": true, "files": files });
        let system = council.by(Role::IntegrationClient);
        let import = system.follow(&system.post("/imports", body).await.expect(202)).await;
        assert!(import["finishedAt"].is_string(), "{import}");
        assert_eq!(import["kind"], kind);
    }
    let report = council.send(files, &["complete", "storeNames"]).await.expect([1, 0, 0]);
    report.line("complete_not_used");
    report.line("names_not_in_files");
}

#[tokio::test]
async fn a_watched_folder_declares_its_extracts() {
    let folder = tempfile::tempdir().unwrap();
    extract().write(&folder.path().join("2026-03-10"));
    let folders = format!(
        r#"[{{ council = "bradford", path = "{}", complete = true, store_names = true }}]"#,
        folder.path().display()
    );
    let settings = [
        ("PERMANENCE__IMPORTS__FOLDERS", folders.as_str()),
        ("PERMANENCE__IMPORTS__LOOK_EVERY_SECONDS", "1"),
    ];
    let council = Council::empty(&TestDatabase::sqlite(), &settings).await;
    wait_until(60, async || {
        let imports = council.list("/imports?status=succeeded&").await;
        imports.first().map(drop).ok_or_else(|| "there is no import".to_owned())
    })
    .await;
    assert_eq!(council.overdue("S4", 10).await, ["first_review_overdue certain"]);
    assert_eq!(council.case("S1").await["givenName"], "Wren");
}

#[tokio::test]
async fn the_command_sends_the_options_in_its_form() {
    let home = tempfile::tempdir().unwrap();
    let server = Process::start(home.path(), &[]);
    let token = server.token(Role::IntegrationClient);
    let import = |extract: &Extract, flag: &str| {
        extract.write(&home.path().join("extract"));
        let arguments = [
            "import",
            "--council",
            "derby",
            "--url",
            server.url(),
            "--token",
            &token,
            flag,
            "extract",
        ];
        let output = Process::command(home.path(), &arguments, &[]).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap()
    };
    import(&extract(), "--store-names");
    let cases =
        server.ask(Role::HeadOfService, reqwest::Method::GET, "/cases?reference=S1").send().await;
    assert_eq!(cases.json()["items"][0]["givenName"], "Wren");
    let printed = import(&extract().without(&["r11"]), "--complete");
    assert!(printed.contains("0 created, 0 changed, 1 withdrawn"), "{printed}");
    let is_old =
        |flag| import(&extract(), flag).starts_with("These files were already imported at 20");
    assert_eq!(
        ["--again", "--again", "--store-names", "--store-names"].map(is_old),
        [false, false, false, true]
    );
}
