//! The script that councils copied from the manual of 1.3.0 still turns Liquidlogic's tables into the weekly list.

use std::path::Path;
use std::process::{Command, Output};

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::sqlcmd::{self, fill_tables};
use crate::support::{Process, build_folder, text};

const PAGE: &str = include_str!("../../../../../docs/integration.md");
const SCRIPT: &str = include_str!("../../../../released/7cf1a27a-permanence-ssd.sh");

fn run(server: &Process, home: &Path) -> Output {
    let script = SCRIPT
        .replace("/opt/mssql-tools18/bin:", "")
        .replace("/usr/local/sbin/permanence-token", "printenv TOKEN")
        .replace("http://127.0.0.1:8080", "$URL");
    let folders = [home.display().to_string(), build_folder().display().to_string()];
    Command::new("bash")
        .args(["-c", script.as_str()])
        .env("PATH", format!("{}:{}", folders.join(":"), std::env::var("PATH").unwrap()))
        .env("TZ", "UTC")
        .env("TABLES", home)
        .env("TMPDIR", home.join("exports"))
        .env("URL", server.url())
        .env("TOKEN", server.token(Role::IntegrationClient))
        .output()
        .unwrap()
}

#[tokio::test]
async fn the_released_script_keeps_the_list_and_fails_aloud() {
    let home = sqlcmd::home();
    let home = home.path();
    let server = Process::start(home, &[]);
    let head = server.client("derby", Role::HeadOfService);
    let night = async |status: i32| {
        let output = run(&server, home);
        assert_eq!(output.status.code(), Some(status), "{output:?}");
        assert_eq!(std::fs::read_dir(home.join("exports")).unwrap().count(), 0);
        assert!(head.all("/overdue-children?list=missing_data").await.is_empty());
        let row =
            |it: &Value| json!([it["reference"], it["givenName"], it["reason"]["clauses"][0]]);
        head.all("/overdue-children").await.iter().map(row).collect::<Vec<_>>()
    };

    fill_tables(home, 3);
    assert_eq!(night(0).await, [json!(["7004", "Wren", "ENG-PLAN-01"])]);
    assert!(PAGE.contains("overdue-children?pageOne=true"));
    let page = head.get("/overdue-children?pageOne=true").send().await.expect(200);
    assert!(page.text.contains("7004"));

    // The plan arrives, and the policy asks for its panel.
    let unbooked = [json!(["7004", "Wren", "DER-BOOKING-01"])];
    fill_tables(home, 4);
    assert_eq!(night(0).await, unbooked);

    // The table of plans was not filled, and then it is gone.
    fill_tables(home, 0);
    assert_eq!(night(3).await, unbooked);
    std::fs::remove_file(home.join("ssd_cla_care_plan")).unwrap();
    assert_eq!(night(1).await, unbooked);

    // The page names only facts that staff can set.
    let section = PAGE.split("\n## ").nth(1).unwrap();
    let facts: Vec<_> = head.all("/facts").await.iter().map(|it| text(&it["name"])).collect();
    let named = section.split('`').filter(|it| it.ends_with("On") || it.ends_with("To"));
    let unknown: Vec<_> = named.filter(|it| !facts.iter().any(|fact| fact == it)).collect();
    assert!(unknown.is_empty(), "{unknown:?}");
}
