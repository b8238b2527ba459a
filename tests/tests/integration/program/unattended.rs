//! A server that no one watches: its health check, secrets from files, and a clock that was left fixed.
//! `.ci/install-image` runs the container image itself.

use std::net::TcpListener;
use std::path::Path;

use permanence_api::auth::Role;
use permanence_api::config::Config;
use serde_json::json;

use crate::support::{FaultyDisk, NOW, Process, wait_until};

/// Runs a command, and returns all that it printed; as an error if it failed.
pub(super) fn run(
    home: &Path,
    arguments: &[&str],
    settings: &[(&str, &str)],
) -> Result<String, String> {
    let output = Process::command(home, arguments, settings).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    if output.status.success() { Ok(text) } else { Err(text) }
}

pub(super) fn free_port() -> String {
    TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port().to_string()
}

pub(super) async fn metric(port: &str, name: &str) -> u64 {
    let response = reqwest::get(format!("http://127.0.0.1:{port}/metrics")).await.unwrap();
    let text = response.text().await.unwrap();
    text.lines().find_map(|line| line.strip_prefix(name)).expect(&text).trim().parse().unwrap()
}

#[tokio::test]
async fn the_health_check_fails_while_the_server_is_not_ready() {
    let disk = FaultyDisk::new();
    let server = disk.serve();
    let port = server.url().rsplit_once(':').unwrap().1;
    let settings = [("PERMANENCE__SERVER__PORT", port), ("PERMANENCE__SERVER__HOST", "0.0.0.0")];
    assert_eq!(run(disk.home(), &["health"], &settings).unwrap(), "{\"status\":\"ok\"}\n");
    disk.fail("full");
    let error =
        wait_until(30, async || run(disk.home(), &["health"], &settings).map_or_else(Ok, Err))
            .await;
    assert!(error.contains("/health/ready returned 503"), "{error}");
    run(disk.home(), &["health", "--live"], &settings).unwrap();
}

#[test]
fn a_secret_is_read_from_a_file_as_it_is() {
    const NAME: &str = "PERMANENCE_FILE__DATABASE__URL";
    let file = tempfile::NamedTempFile::new().unwrap();
    let named = (NAME, file.path().to_str().unwrap());
    let url = |variables: &[(&str, &str)]| {
        let variables = variables.iter().map(|&(name, value)| (name.to_owned(), value.to_owned()));
        Config::load(None, variables).map(|it| it.database.url).map_err(|it| it.to_string())
    };
    assert!(url(&[named]).unwrap_err().contains("is empty"));
    for secret in ["12345", "'quoted'", "\"a\" # b\\n ", "postgres://a:b@host/name"] {
        std::fs::write(&file, format!("{secret}\r\n")).unwrap();
        assert_eq!(url(&[named]).unwrap(), secret);
    }
    assert!(url(&[named, ("PERMANENCE__DATABASE__URL", "a.db")]).unwrap_err().contains("not both"));
    let error = url(&[(NAME, "postgres://a:s3cret@host/name")]).unwrap_err();
    assert!(error.contains(NAME) && !error.contains("s3cret"), "{error}");
}

#[test]
fn a_copy_has_no_mail_and_watches_no_folder() {
    let variables = [
        ("PERMANENCE__COPY", "true"),
        ("PERMANENCE__MAIL__URL", "smtp://mail.example.org:587"),
        ("PERMANENCE__IMPORTS__FOLDERS", "[{ council = 'derby', path = 'inbox' }]"),
    ];
    let config =
        Config::load(None, variables.map(|(name, value)| (name.into(), value.into())).into_iter())
            .unwrap();
    assert!(!config.mail.is_on() && config.imports.folders.is_empty());
    assert!(config.destruction_log().is_none());
    assert!(config.copy_warning().is_some_and(|it| it.contains("`copy` is set")));
}

#[test]
fn a_fixed_clock_is_refused_in_production_unless_the_server_is_a_copy() {
    let home = tempfile::tempdir().unwrap();
    for (command, mode, fixed, copy, is_refused) in [
        (&["serve"][..], "production", NOW, "false", true),
        (&["jobs", "run"], "production", NOW, "false", true),
        (&["config", "check"], "production", NOW, "false", true),
        (&["config", "check"], "production", "", "false", false),
        (&["config", "check"], "development", NOW, "false", false),
        // It ends later, because it has no identity provider.
        (&["serve"], "production", NOW, "true", false),
    ] {
        let settings = [
            ("PERMANENCE__MODE", mode),
            ("PERMANENCE__CLOCK__FIXED", fixed),
            ("PERMANENCE__COPY", copy),
        ];
        let text = run(home.path(), command, &settings).unwrap_err();
        let refusal = "`clock.fixed`: production mode needs the real time";
        assert_eq!(text.contains(refusal), is_refused, "{command:?}: {text}");
    }
}

#[test]
fn the_destruction_log_is_beside_the_read_journal_by_default() {
    for (url, reads, expected) in [
        ("/data/panel.db", "", "/data/panel.db.checkpoints"),
        ("postgres://127.0.0.1/unused", "", "permanence.checkpoints"),
        // The folders of the package, also after a move to PostgreSQL.
        ("/data/panel.db", "/var/lib/permanence/reads", "/var/lib/permanence/checkpoints"),
        ("postgres://127.0.0.1/unused", "/data/panel.db.reads", "/data/panel.db.checkpoints"),
        ("panel.db", "/data/journal/", "/data/journal.checkpoints"),
    ] {
        let variables = [("URL", url), ("READS", reads), ("CHECKPOINTS", "")]
            .map(|(key, value)| (format!("PERMANENCE__DATABASE__{key}"), value.to_owned()));
        let config = Config::load(None, variables.into_iter()).unwrap();
        assert_eq!(config.destruction_log().unwrap(), Path::new(expected));
    }
}

#[tokio::test]
async fn the_metrics_show_a_fixed_clock() {
    for (fixed, expected) in [("", 0), (NOW, 1)] {
        let (home, port) = (tempfile::tempdir().unwrap(), free_port());
        let settings =
            [("PERMANENCE__SERVER__METRICS_PORT", &*port), ("PERMANENCE__CLOCK__FIXED", fixed)];
        let _server = Process::start(home.path(), &settings);
        assert_eq!(metric(&port, "permanence_clock_fixed").await, expected);
    }
}

#[tokio::test]
async fn the_metrics_have_the_last_day_of_each_source() {
    let (home, port) = (tempfile::tempdir().unwrap(), free_port());
    let settings =
        [("PERMANENCE__SERVER__METRICS_PORT", &*port), ("PERMANENCE__CLOCK__FIXED", NOW)];
    let server = Process::start(home.path(), &settings);
    let system = server.client("derby", Role::IntegrationClient);
    let list = "Child Unique ID,Date Started to be Looked After,Date Ceased to be Looked After\nCH-2,2025-10-01,\n";
    system.import_files([json!({ "name": "list 8 2026-01-05.csv", "content": list })]).await;
    let child = json!({ "id": "1", "reference": "CH-1", "careEvents": [] });
    system
        .post("/external/lcs/cases", json!({ "cases": [child], "extractedOn": "2026-01-12" }))
        .ok()
        .await;
    // A failed query sends no children.
    system.post("/external/lcs/cases", json!({ "cases": [] })).ok().await;
    for (labels, day) in [
        (r#"source="files",system="""#, "2026-01-05"),
        (r#"source="sync",system="lcs""#, "2026-01-12"),
    ] {
        let name =
            format!(r#"permanence_source_last_day_timestamp_seconds{{council="derby",{labels}}}"#);
        let seconds = i64::try_from(metric(&port, &name).await).unwrap();
        assert_eq!(
            chrono::DateTime::from_timestamp(seconds, 0).unwrap().date_naive().to_string(),
            day
        );
    }
}
