//! What an operator does with an installed program: write its councils for production, and try it on an own database.
//! `.ci/install` installs the whole package on a clean machine image.

use std::path::Path;
use std::process::{Command, Output};

use crate::on_both_databases;
use crate::support::{councils, library};

fn permanence(home: &Path, arguments: &[&str], variables: &[(&str, &str)]) -> Output {
    let mut command = Command::new(library("permanence"));
    command.args(arguments).current_dir(home).envs(variables.iter().copied());
    command.output().expect("the program starts")
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

#[test]
fn the_version_names_the_database_format() {
    let printed = text(&permanence(Path::new("."), &["--version"], &[]).stdout);
    let migrations = Path::new(env!("CARGO_MANIFEST_DIR")).join("../migrations/sqlite");
    assert_eq!(
        (printed, migrations.read_dir().unwrap().count()),
        (format!("permanence {} (database format 30)\n", env!("CARGO_PKG_VERSION")), 35),
        "a new migration needs a new `migrations::FORMAT`"
    );
}

#[test]
fn exported_councils_load_from_their_list() {
    let folder = tempfile::tempdir().unwrap();
    let home = folder.path().canonicalize().unwrap();
    // The second run replaces the files of the first, as an upgrade does.
    for _ in 0..2 {
        let written = permanence(&home, &["plugin", "export", "plugins"], &[]);
        assert!(written.status.success(), "{}", text(&written.stderr));
    }
    let list = home.join("plugins/plugins.toml").display().to_string();
    let coverage = |wanted: &str| {
        let variables = [
            ("PERMANENCE__PLUGINS__LIST", list.as_str()),
            ("PERMANENCE__PLUGINS__COUNCILS", wanted),
        ];
        permanence(&home, &["coverage", "--no-stories"], &variables)
    };
    let all = text(&coverage("[]").stdout);
    let known = councils();
    for council in known.iter() {
        assert!(all.contains(council.code().as_str()), "{} is not in {all}", council.code());
    }
    let first = known.iter().next().unwrap().code().as_str();
    let one = text(&coverage(&format!("[{first:?}]")).stdout);
    assert_eq!(one.lines().count(), 3, "a heading, one council and the total: {one}");
    let refused = coverage("['nowhere']");
    assert!(!refused.status.success());
    let complaint = text(&refused.stderr);
    assert!(complaint.contains("`plugins.councils`") && complaint.contains(first), "{complaint}");
}

on_both_databases!(
    async fn the_demo_fills_an_empty_database_and_refuses_one_with_cases(database: &TestDatabase) {
        let url = database.url().to_owned();
        let run = tokio::task::spawn_blocking(move || {
            let folder = tempfile::tempdir().unwrap();
            let plugins = folder.path().join("plugins");
            std::fs::create_dir(&plugins).unwrap();
            // One council is enough. Its library has the name of its plugin.
            let known = councils();
            let id = known.iter().next().unwrap().plugin().id.replace('-', "_");
            let name = format!("lib{id}.so");
            std::fs::copy(library(&name), plugins.join(&name)).unwrap();
            let variables = [("PERMANENCE__PLUGINS__FOLDER", plugins.to_str().unwrap())];
            let demo = [
                "demo",
                "--once",
                "--children",
                "24",
                "--port",
                "0",
                "--folder",
                ".",
                "--database",
                &url,
            ];
            (
                permanence(folder.path(), &demo, &variables),
                permanence(folder.path(), &demo, &variables),
            )
        });
        let (first, second) = run.await.unwrap();
        assert!(first.status.success(), "{}", text(&first.stderr));
        assert!(text(&first.stdout).contains("export TOKEN="), "{}", text(&first.stdout));
        assert!(!text(&first.stdout).contains("postgres://"), "a URL can contain a password");
        assert!(!second.status.success());
        assert!(text(&second.stderr).contains("has cases already"), "{}", text(&second.stderr));
        assert_ne!(database.lines("SELECT count(*) || '' AS line FROM cases").await, ["0"]);
    }
);
