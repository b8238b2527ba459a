//! The package's `permanence-export` and `permanence-import`, with a watched folder that keeps no files.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use permanence_api::auth::Role;
use rcgen::{CertificateParams, KeyPair};
use serde_json::json;
use tempfile::TempDir;

use super::sqlcmd::{self, TABLES, days_ago, fill_tables};
use crate::program::faults::postgres_cluster::Cluster;
use crate::support::{Process, text, wait_until};

const LOGIN: &str = "SSD_SERVER=sql\nSSD_DATABASE=reports\nSSD_USER=panels\nSSD_PASSWORD=s3cret\nSSD_SCHEMA=SSD_SCHEMA\n";
const QUERY: &str =
    "RESTRICTED_QUERY=SELECT id AS restricted_legacy_id FROM SSD_SCHEMA.restricted\n";

struct Pilot {
    home: TempDir,
    folders: String,
    /// The day on which the plans begin.
    first_day: String,
    server: Option<Process>,
}

impl Pilot {
    /// Four children, of whom 7002 is restricted.
    fn new() -> Self {
        let home = sqlcmd::home();
        let path = home.path().join("import");
        fs::create_dir(&path).unwrap();
        fill_tables(home.path(), 4);
        let folders = format!(
            "[{{ council = 'derby', path = {path:?}, complete = true, store_names = true, keep_files = false, keep_days = 30 }}]"
        );
        let mut pilot = Self { home, folders, first_day: days_ago(260).to_string(), server: None };
        pilot.restrict(&["7002"]);
        pilot.configure(&format!("{LOGIN}{QUERY}"));
        pilot.server = Some(Process::start(pilot.home.path(), &pilot.settings()));
        pilot
    }

    fn settings(&self) -> [(&str, &str); 3] {
        [
            ("PERMANENCE__IMPORTS__FOLDERS", &self.folders),
            ("PERMANENCE__IMPORTS__LOOK_EVERY_SECONDS", "1"),
            ("PERMANENCE__COUNCILS__DERBY__STEPS_TRACKED_FROM", &self.first_day),
        ]
    }

    fn path(&self, name: &str) -> PathBuf {
        self.home.path().join(name)
    }

    fn server(&self) -> &Process {
        self.server.as_ref().unwrap()
    }

    fn restrict(&self, ids: &[&str]) {
        let rows: String = ids.iter().map(|id| format!("{id}\n")).collect();
        fs::write(self.path("restricted"), format!("restricted_legacy_id\n--------\n{rows}"))
            .unwrap();
    }

    fn configure(&self, settings: &str) {
        let file = self.path("export.conf");
        fs::write(&file, format!("FOLDER={}\n{settings}", self.path("import").display())).unwrap();
        fs::set_permissions(file, fs::Permissions::from_mode(0o600)).unwrap();
    }

    fn edit(&self, table: &str, change: impl Fn(&str) -> String) {
        let file = self.path(&format!("ssd_{table}"));
        let lines: Vec<_> = fs::read_to_string(&file).unwrap().lines().map(change).collect();
        fs::write(file, lines.join("\n") + "\n").unwrap();
    }

    fn command(&self, script: &str, arguments: &[&str]) -> Command {
        let scripts = Path::new(env!("CARGO_MANIFEST_DIR")).join("../api/package");
        let path = format!("{}:{}", self.home.path().display(), std::env::var("PATH").unwrap());
        let mut command = Command::new(scripts.join(script));
        command.args(arguments).current_dir(&self.home).env("PATH", path);
        command.env("TABLES", self.home.path()).env("TMPDIR", self.path("exports"));
        let patience = if self.server.is_some() { "120" } else { "1" };
        command.env("PERMANENCE_IMPORT_TAKE_SECONDS", patience);
        command
    }

    /// Checks the exit status, and that only reports are left. Returns what the script printed.
    #[track_caller]
    fn run(&self, script: &str, arguments: &[&str], status: i32) -> String {
        let output = self.command(script, arguments).output().unwrap();
        let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert_eq!(output.status.code(), Some(status), "{printed}");
        let others = [
            "import",
            "exports",
            "-type",
            "f",
            "!",
            "-name",
            "report.txt",
            "!",
            "-name",
            ".expires",
        ];
        let left = Command::new("find").args(others).current_dir(&self.home).output().unwrap();
        assert_eq!(String::from_utf8(left.stdout).unwrap(), "");
        assert!(!printed.contains("s3cret") && !printed.contains("Madeup"), "{printed}");
        printed
    }

    #[track_caller]
    fn export(&self, options: &[&str], status: i32) -> String {
        self.run("permanence-export", &[&["--settings", "export.conf"], options].concat(), status)
    }

    #[track_caller]
    fn import(&self, arguments: &[&str], status: i32) -> String {
        self.run("permanence-import", &[&["--folder", "import"], arguments].concat(), status)
    }

    fn alerts(&self) -> Vec<String> {
        let output =
            Process::command(self.home.path(), &["config", "check"], &self.settings()).output();
        let printed = String::from_utf8(output.unwrap().stdout).unwrap();
        printed
            .lines()
            .filter_map(|it| Some(it.strip_prefix("warning derby: ")?.to_owned()))
            .collect()
    }

    async fn visible(&self) -> Vec<String> {
        let cases = self.server().client("derby", Role::PanelAdministrator).all("/cases").await;
        let mut references: Vec<_> = cases.iter().map(|it| text(&it["reference"])).collect();
        references.sort();
        references
    }
}

#[tokio::test]
async fn a_dry_run_stores_nothing_and_an_export_leaves_only_its_report_even_during_a_hold() {
    let pilot = Pilot::new();
    let officer = pilot.server().client("derby", Role::DataProtectionOfficer);
    officer.post("/holds", json!({ "reason": "An inquiry." })).created().await;
    let printed = pilot.export(&["--dry-run"], 0);
    for part in
        ["Cases: 4 created", "newly restricted: 1.", "dry run", "\"Full care order\" is read as C2"]
    {
        assert!(printed.contains(part), "{part}: {printed}");
    }
    assert!(pilot.visible().await.is_empty());

    assert!(pilot.export(&[], 0).contains("Cases: 4 created"));
    assert_eq!(pilot.visible().await, ["7001", "7003", "7004"]);
    assert_eq!(pilot.alerts(), [""; 0]);
    assert!(pilot.export(&[], 0).contains("Cases: 0 created"));
}

#[tokio::test]
async fn each_export_updates_the_weekly_list() {
    let pilot = Pilot::new();
    let head = pilot.server().client("derby", Role::HeadOfService);
    // The plan of the fourth child arrives a night later, and the policy then asks for its panel.
    for (planned, clause) in [(3, "ENG-PLAN-01"), (4, "DER-BOOKING-01")] {
        fill_tables(pilot.home.path(), planned);
        pilot.export(&[], 0);
        assert!(head.all("/overdue-children?list=missing_data").await.is_empty());
        let rows = head.all("/overdue-children").await;
        let rows =
            rows.iter().map(|it| [&it["reference"], &it["givenName"], &it["reason"]["clauses"][0]]);
        assert_eq!(Vec::from_iter(rows), [["7004", "Wren", clause]]);
        assert!(head.get("/overdue-children?pageOne=true").await.expect(200).text.contains("7004"));
    }

    // The manual names only facts that staff can set.
    let page = include_str!("../../../../../docs/integration.md");
    assert!(page.contains("overdue-children?pageOne=true"));
    let section = page.split("\n## ").nth(1).unwrap();
    let facts: Vec<_> = head.all("/facts").await.iter().map(|it| text(&it["name"])).collect();
    let named = section.split('`').filter(|it| it.ends_with("On") || it.ends_with("To"));
    let unknown: Vec<_> = named.filter(|it| !facts.iter().any(|fact| fact == it)).collect();
    assert!(unknown.is_empty(), "{unknown:?}");
}

#[tokio::test]
async fn a_failed_export_imports_nothing_and_is_an_alert_until_one_succeeds() {
    let mut pilot = Pilot::new();
    let fails = |pilot: &Pilot, cause: &str| {
        let printed = pilot.export(&[], 1);
        assert!(printed.contains(cause), "{cause}: {printed}");
        assert!(pilot.alerts()[0].contains("imported nothing"), "{:?}", pilot.alerts());
    };
    fs::write(pilot.path("ssd_department"), "dept_team_id\n------------\n").unwrap();
    fails(&pilot, "ssd_department is empty");
    fill_tables(pilot.home.path(), 4);
    fs::remove_file(pilot.path("restricted")).unwrap();
    fails(&pilot, "the query for restricted.csv failed");
    fs::write(pilot.path("restricted"), "person_id\n---\n7002\n").unwrap();
    fails(&pilot, "must return one column, named restricted_legacy_id");
    pilot.configure(LOGIN);
    fails(&pilot, "set RESTRICTED_QUERY");
    pilot.configure(&format!("{LOGIN}SSD_SECRET=s3cret\n"));
    fails(&pilot, "line 7 of export.conf is not a known setting");
    pilot.configure(&format!("{LOGIN}RESTRICTED_QUERY = 'none'\r\n"));
    fs::set_permissions(pilot.path("export.conf"), fs::Permissions::from_mode(0o640)).unwrap();
    fails(&pilot, "only root may read");
    assert!(pilot.visible().await.is_empty());

    fs::set_permissions(pilot.path("export.conf"), fs::Permissions::from_mode(0o600)).unwrap();
    pilot.export(&["--dry-run"], 0);
    assert_eq!(pilot.alerts().len(), 1);
    pilot.export(&[], 0);
    assert_eq!((pilot.visible().await.len(), pilot.alerts().len()), (4, 0));

    pilot.server.take().unwrap().stop();
    fails(&pilot, "the server did not take the files");
}

#[tokio::test]
async fn the_optional_tables_are_exported_if_the_database_has_them() {
    let pilot = Pilot::new();
    let head = pilot.server().client("derby", Role::HeadOfService);
    let siblings = async || {
        let rows = head.all("/overdue-children?list=in_care").await;
        let row = rows.iter().find(|it| it["reference"] == "7001").unwrap();
        let path = format!("/overdue-children?list=in_care&siblingOf={}", text(&row["caseId"]));
        head.all(&path).await.iter().map(|it| text(&it["reference"])).collect::<Vec<_>>()
    };
    assert!(pilot.export(&[], 0).contains("ssd_family cannot be read"));
    assert_eq!(siblings().await, [""; 0]);

    let family = "fami_person_id|fami_family_id\n---|---\n7001|55\n7003|55\n";
    fs::write(pilot.path("ssd_family"), family).unwrap();
    assert!(pilot.export(&[], 0).contains("ssd_family, 2 rows read, 2 used"));
    assert_eq!(siblings().await, ["7003"]);

    fs::remove_file(pilot.path("ssd_family")).unwrap();
    pilot.export(&[], 0);
    assert_eq!((siblings().await, pilot.alerts()), (vec!["7003".to_owned()], vec![]));
}

#[tokio::test]
async fn a_killed_export_is_an_alert_and_the_next_one_deletes_its_files() {
    let pilot = Pilot::new();
    // The last query waits for this pipe.
    fs::remove_file(pilot.path("restricted")).unwrap();
    assert!(Command::new("mkfifo").arg(pilot.path("restricted")).status().unwrap().success());
    let mut running =
        pilot.command("permanence-export", &["--settings", "export.conf"]).spawn().unwrap();
    let pipe = fs::File::create(pilot.path("restricted")).unwrap();
    assert_eq!(pilot.alerts(), [""; 0]);
    running.kill().unwrap();
    running.wait().unwrap();
    drop(pipe);
    // The shell of that query has the lock until it ends.
    wait_until(60, async || pilot.alerts().pop().ok_or_else(|| "no alert".to_owned())).await;
    assert_eq!(fs::read_dir(pilot.path("exports")).unwrap().count(), 1);

    fs::remove_file(pilot.path("restricted")).unwrap();
    pilot.restrict(&["7002"]);
    pilot.export(&[], 0);
    assert_eq!(pilot.alerts(), [""; 0]);
}

#[tokio::test]
async fn a_query_that_restricts_everyone_waits_for_a_confirmation() {
    let pilot = Pilot::new();
    pilot.restrict(&["7001", "7002", "7003"]);
    assert!(pilot.export(&[], 1).contains("would restrict 3 of 4 cases"));
    assert!(pilot.visible().await.is_empty());
    let alerts = pilot.alerts();
    assert!(
        alerts.len() == 1 && alerts[0].contains("3 of 4") && alerts[0].contains("--confirm"),
        "{alerts:?}"
    );
    pilot.export(&["--confirm"], 0);
    assert_eq!((pilot.visible().await, pilot.alerts()), (vec!["7004".to_owned()], vec![]));
}

#[tokio::test]
async fn a_refused_row_is_a_failure_and_names_only_an_unrestricted_child() {
    let pilot = Pilot::new();
    pilot.export(&[], 0);
    let end_before_start = |child: &str| {
        pilot.edit("cla_episodes", |row| match row.starts_with(&format!("1{child}|")) {
            true => row.replace("N1|NULL|NULL", "N1|2020-01-01 00:00:00.000|E8"),
            false => row.to_owned(),
        });
    };
    end_before_start("7002");
    let printed = pilot.export(&[], 3);
    assert!(printed.contains("error: case ") && !printed.contains("child 7002"), "{printed}");
    let alerts = pilot.alerts();
    assert!(alerts[0].contains("is incomplete") && alerts[0].contains("report.txt"), "{alerts:?}");

    // A good table of staff does not hide the night's failure.
    fs::write(pilot.path("staff.csv"), "User ID,Name\nworker-1,Sam Birch\n").unwrap();
    assert!(pilot.import(&["staff.csv"], 0).contains("0 errors, 0 warnings"));
    assert_eq!(pilot.alerts(), alerts);

    // The same with a token, whose holder cannot see the child.
    let tables: Vec<_> = TABLES.iter().map(|(name, ..)| format!("ssd_{name}")).collect();
    let token = pilot.server().token(Role::IntegrationClient);
    let arguments =
        ["import", "--council", "derby", "--url", pilot.server().url(), "--token", &token];
    let output =
        Process::command(pilot.home.path(), &arguments, &[]).args(tables).output().unwrap();
    let printed = String::from_utf8(output.stdout).unwrap();
    assert_eq!(output.status.code(), Some(3), "{printed}");
    assert!(
        printed.contains("because they are about restricted cases") && !printed.contains("7002"),
        "{printed}"
    );

    end_before_start("7003");
    assert!(pilot.export(&[], 3).contains("error: child 7003: "));
    fill_tables(pilot.home.path(), 4);
    pilot.export(&[], 0);
    assert_eq!(pilot.alerts(), [""; 0]);
}

#[tokio::test]
async fn files_are_imported_with_a_mapping_and_a_wrong_one_is_reported() {
    let pilot = Pilot::new();
    fs::write(pilot.path("my staff.csv"), "Login,Known as\nworker-1,Sam Birch\n").unwrap();
    assert!(pilot.import(&["my staff.csv"], 1).contains("Nothing was imported"));
    let import = |mapping: &str, status| {
        fs::write(pilot.path("mine.json"), mapping).unwrap();
        pilot.import(&["--mapping", "mine.json", "my staff.csv"], status)
    };
    let mapping = r#"[{"table": "staff", "columns": {"userId": "Login", "name": "Known as"}}]"#;
    assert!(import("[{", 1).contains("This is not JSON"));
    assert!(import(&mapping.replace("Login", "Logon"), 1).contains("/mapping/0/columns/userId"));
    assert!(import(mapping, 0).contains("staff, 1 row read, 1 used"));
    assert!(pilot.import(&["absent.csv"], 1).contains("absent.csv cannot be read"));
    assert!(pilot.import(&["--dry"], 2).contains("Usage:"));
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_tables_can_be_in_postgres_and_travel_encrypted() {
    let pilot = Pilot::new();
    let mut script = "CREATE SCHEMA ssd; CREATE TABLE ssd.ssd_department AS SELECT 'north' dept_team_id, 'North' dept_team_name;\n".to_owned();
    for (name, heading, _) in TABLES {
        let kind = |column: &str| if column.ends_with("_date") { "timestamp" } else { "text" };
        let columns: Vec<_> = heading.split('|').map(|it| format!("{it} {}", kind(it))).collect();
        let table = fs::read_to_string(pilot.path(&format!("ssd_{name}"))).unwrap();
        script += &format!(
            "CREATE TABLE ssd.ssd_{name} ({});\nCOPY ssd.ssd_{name} FROM STDIN (DELIMITER '|', NULL 'NULL');\n{}\\.\n",
            columns.join(", "),
            table.splitn(3, '\n').nth(2).unwrap()
        );
    }
    fs::write(pilot.path("tables.sql"), script).unwrap();

    let key = KeyPair::generate().unwrap();
    let certificate = CertificateParams::new(vec!["db.example.org".to_owned()]).unwrap();
    let (certificate, key) = (certificate.self_signed(&key).unwrap().pem(), key.serialize_pem());
    let encrypted = Cluster::start(
        "ssl = on\nssl_cert_file = 'server.pem'\nssl_key_file = 'server.key'",
        "hostssl all all 127.0.0.1/32 trust\n",
        &[("server.pem", certificate.as_str()), ("server.key", key.as_str())],
    );
    let plain = Cluster::start("", Cluster::TRUSTING, &[]);
    let trusting = "TRUST_ANY_CERTIFICATE=yes\n";
    for (cluster, mistake, why, remedy, cases) in [
        (&encrypted, "", "certificate verify failed", trusting, "Cases: 4 created"),
        (&plain, trusting, "does not support SSL", "ENCRYPT=no\n", "Cases: 0 created"),
    ] {
        let url = cluster.url();
        let arguments = ["--set=ON_ERROR_STOP=1", "--file=tables.sql", url.as_str()];
        let loaded =
            Command::new("psql").args(arguments).current_dir(&pilot.home).output().unwrap();
        assert!(loaded.status.success(), "{loaded:?}");
        let login = format!(
            "SSD_ENGINE=postgresql\nSSD_SERVER=127.0.0.1:{}\nSSD_DATABASE=postgres\nSSD_USER=permanence\nSSD_PASSWORD=s3cret\nSSD_SCHEMA=ssd\n\
            RESTRICTED_QUERY=SELECT pers_person_id AS restricted_person_id FROM ssd.ssd_person WHERE pers_person_id = '7004'\n",
            cluster.port()
        );
        pilot.configure(&format!("{login}{mistake}"));
        let printed = pilot.export(&[], 1);
        assert!(printed.contains(why), "{why}: {printed}");
        pilot.configure(&format!("{login}{remedy}"));
        assert!(pilot.export(&[], 0).contains(cases));
        assert_eq!(pilot.visible().await, ["7001", "7002", "7003"]);
    }
}
