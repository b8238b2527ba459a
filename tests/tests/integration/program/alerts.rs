//! One list of what is wrong: `config check` prints it, the jobs mail it, and the metrics have it.

use std::fs;
use std::time::{Duration, SystemTime};

use permanence_api::auth::Role;
use serde_json::json;
use tempfile::TempDir;

use super::unattended::{free_port, metric, run};
use crate::on_both_databases;
use crate::support::{NOW, Process, wait_until};

const CLOCK: &str = "PERMANENCE__CLOCK__FIXED";

/// A running server that mails into a folder.
struct Installation {
    home: TempDir,
    settings: Vec<(&'static str, String)>,
    server: Process,
}

impl Installation {
    fn new(more: &[(&'static str, &str)]) -> Self {
        let home = tempfile::tempdir().unwrap();
        let outbox = format!("file://{}/outbox", home.path().display());
        let usual = [
            (CLOCK, NOW),
            ("PERMANENCE__MAIL__URL", &*outbox),
            ("PERMANENCE__MAIL__FROM", "panels@anytown.example"),
            ("PERMANENCE__MAIL__FRONT_END", "https://panels.anytown.example"),
        ];
        let settings = [&usual, more].concat();
        let server = Process::start(home.path(), &settings);
        let settings = settings.into_iter().map(|(name, value)| (name, value.to_owned())).collect();
        Self { home, settings, server }
    }

    fn run(&self, arguments: &str, more: &[(&str, &str)]) -> Result<String, String> {
        let own = self.settings.iter().map(|(name, value)| (*name, value.as_str()));
        let settings: Vec<_> = own.chain(more.iter().copied()).collect();
        run(self.home.path(), &arguments.split(' ').collect::<Vec<_>>(), &settings)
    }

    /// The warnings of a check that must succeed.
    fn alerts(&self, more: &[(&str, &str)]) -> Vec<String> {
        let printed = self.run("config check", more).unwrap();
        let warnings = printed.lines().filter_map(|it| it.strip_prefix("warning "));
        // The test's own folders are open to other users.
        let alerts: Vec<_> =
            warnings.filter(|it| !it.contains("other users")).map(str::to_owned).collect();
        assert_eq!(alerts.is_empty(), printed.contains("ok      alerts: none"), "{printed}");
        alerts
    }

    #[track_caller]
    fn expect(&self, more: &[(&str, &str)], parts: &[&str]) {
        let alerts = self.alerts(more);
        let is_expected = alerts.len() == parts.len()
            && alerts.iter().zip(parts).all(|(it, part)| it.contains(part));
        assert!(is_expected, "{parts:?}: {alerts:#?}");
    }

    fn mails(&self) -> usize {
        let files = fs::read_dir(self.home.path().join("outbox")).into_iter().flatten();
        files
            .filter(|it| it.as_ref().unwrap().file_name().to_string_lossy().starts_with("alerts-"))
            .count()
    }
}

#[tokio::test]
async fn a_backup_and_a_disk_are_on_the_list_and_the_statuses_stay() {
    let port = free_port();
    let own = Installation::new(&[("PERMANENCE__SERVER__METRICS_PORT", &port)]);
    own.expect(&[], &["There is no backup yet"]);
    assert_eq!(metric(&port, r#"permanence_alert{code="backup_old",council=""}"#).await, 1);
    own.run("backup backups --keep 2", &[]).unwrap();
    own.expect(&[], &[]);
    fs::write(own.home.path().join("taken"), "").unwrap();
    own.run("backup taken/below --keep 2", &[]).unwrap_err();
    own.expect(&[], &["failed. Read the cause"]);
    assert_eq!(metric(&port, r#"permanence_alert{code="backup_failed",council=""}"#).await, 1);
    assert_eq!(own.server.get("/health/ready").await.text, r#"{"status":"ok"}"#);

    own.run("backup backups --keep 2", &[]).unwrap();
    own.expect(&[], &[]);
    let noted = own.home.path().join("data/permanence.db.reads/last-backup");
    let noted = fs::File::options().write(true).open(noted).unwrap();
    noted.set_modified(SystemTime::now() - Duration::from_secs(27 * 3600)).unwrap();
    own.expect(&[], &["The newest backup is from"]);
    own.expect(&[("PERMANENCE_MIN_FREE_PERCENT", "100")], &["The newest backup", "% free"]);
    let backups = own.home.path().canonicalize().unwrap().join("backups");
    assert!(metric(&port, &format!("permanence_disk_free_bytes{{folder={backups:?}}}")).await > 0);
    let refusal = own.run("config check", &[("PERMANENCE_MIN_FREE_PERCENT", "ten")]).unwrap_err();
    assert!(refusal.contains("PERMANENCE_MIN_FREE_PERCENT must be a number"), "{refusal}");
}

#[test]
fn the_operator_gets_one_mail_a_day_and_another_for_a_new_alert() {
    let own = Installation::new(&[("PERMANENCE__JOBS__RUN_EVERY_MINUTES", "0")]);
    let operator = ("PERMANENCE__MAIL__OPERATOR", "it@anytown.example");
    let jobs = |more: &[(&str, &str)]| own.run("jobs run", &[&[operator], more].concat()).unwrap();
    assert!(jobs(&[]).contains("alerts: 1, mailed to the operator"));
    assert!(jobs(&[]).contains("alerts: 1, already mailed today"));
    assert_eq!(own.mails(), 1);
    jobs(&[("PERMANENCE_MIN_FREE_PERCENT", "100")]);
    jobs(&[]);
    assert_eq!(own.mails(), 2);
    jobs(&[(CLOCK, "2026-03-03T00:10:00Z")]);
    assert_eq!(own.mails(), 3);

    own.run("backup backups --keep 2", &[]).unwrap();
    assert!(jobs(&[(CLOCK, "2026-03-04T00:10:00Z")]).contains("alerts: none"));
    assert_eq!(own.mails(), 3);
    let refusal = own.run("config check", &[(operator.0, "it at anytown")]).unwrap_err();
    assert!(refusal.contains("`mail.operator`: must be one address"), "{refusal}");
}

#[tokio::test]
async fn a_command_shows_what_only_the_server_knows() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("permanence.toml");
    let library = format!("[plugins]\nlibraries = {}\n", crate::support::pinned("derby"));
    fs::write(&file, &library).unwrap();
    let own = Installation::new(&[("PERMANENCE_CONFIG", file.to_str().unwrap())]);
    for (text, count) in [("[plugins", 1), (&*library, 0)] {
        fs::write(&file, text).unwrap();
        own.server.reload().await;
        fs::write(&file, &library).unwrap();
        wait_until(60, async || {
            let alerts = own.alerts(&[]);
            let failed = alerts.iter().filter(|it| it.contains("The last reload failed")).count();
            if failed == count { Ok(()) } else { Err(format!("{alerts:?}")) }
        })
        .await;
    }
}

on_both_databases!(
    async fn a_feed_that_stops_and_a_worker_or_team_that_no_one_has_are_listed(
        database: &TestDatabase,
    ) {
        let own = Installation::new(&[
            ("PERMANENCE__DATABASE__URL", database.url()),
            ("PERMANENCE__DATABASE__READS", "reads"),
        ]);
        // As an operator does who backs up by other means.
        fs::write(own.home.path().join("reads/last-backup"), "").unwrap();
        let system = own.server.client("derby", Role::IntegrationClient);
        let import = async |name: &str, content: &str| {
            system.import_files([json!({ "name": name, "content": content })]).await;
        };
        let list = "Child Unique ID,Date Started to be Looked After,Date Ceased to be Looked After,Allocated Team,Allocated Worker\n\
            CH-2,2025-10-01,,South,Sam Birch\n";
        import("staff.csv", "User ID,Name\nsw-1,Jo Hazel\n").await;
        import("list 8 2026-03-01.csv", list).await;
        own.expect(&[], &["Children whose worker is not among the staff: 1."]);
        import("staff.csv", "User ID,Name\nsw-2,Sam Birch\n").await;
        import("list 8 2026-03-02.csv", list).await;
        own.expect(&[(CLOCK, "2026-03-10T09:00:00Z")], &[]);
        own.expect(
            &[(CLOCK, "2026-03-11T09:00:00Z")],
            &["derby: The data from files ends on 2 March 2026."],
        );

        let child = json!({ "id": "1", "reference": "CH-1", "team": "North", "careEvents": [] });
        system
            .post("/external/lcs/cases", json!({ "cases": [child], "extractedOn": "2026-03-02" }))
            .ok()
            .await;
        own.expect(&[(CLOCK, "2026-03-03T23:00:00Z")], &[]);
        own.expect(&[(CLOCK, "2026-03-20T09:00:00Z")], &["the sync of lcs ends on 2 March 2026."]);

        // The provider is not there, so the check fails, and still has the list.
        let issuers = "[{ issuer = 'http://127.0.0.1:PORT', algorithms = ['RS256'], councils = ['derby'], roles = {}, \
            teams_claim = 'roles', teams = { N = 'North' } }]".replace("PORT", &free_port());
        let printed =
            own.run("config check", &[("PERMANENCE__AUTH__ISSUERS", &issuers)]).unwrap_err();
        assert!(
            printed.contains("No manager sees the children of these teams: \"South\"."),
            "{printed}"
        );
        assert!(!printed.contains("CH-2"), "{printed}");
    }
);

#[tokio::test]
async fn the_check_shows_the_first_day_and_warns_of_one_far_ahead() {
    const KEY: &str = "PERMANENCE__COUNCILS__DERBY__STEPS_TRACKED_FROM";
    let own = Installation::new(&[]);
    let check = |more: &[(&str, &str)]| own.run("config check", more).unwrap();
    assert!(check(&[]).contains("first day: derby, none until the first import of children"));
    let list = "Child Unique ID,Date Started to be Looked After,Date Ceased to be Looked After\nCH-2,2025-10-01,\n";
    let system = own.server.client("derby", Role::IntegrationClient);
    system.import_files([json!({ "name": "list 8 2026-03-01.csv", "content": list })]).await;
    assert!(
        check(&[(CLOCK, "2026-03-05T09:00:00Z")]).contains("first day: derby, 2026-03-02, stored")
    );
    for (day, is_far) in [("2026-04-02", false), ("2027-03-02", true)] {
        let printed = check(&[(KEY, day)]);
        assert!(
            printed.contains(&format!("first day: derby, {day}, from `councils.")),
            "{printed}"
        );
        assert_eq!(printed.contains("over a month ahead"), is_far, "{printed}");
    }
}
