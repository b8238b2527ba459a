//! Only the user of the service can open its files.

use std::fs::Permissions;
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _, chown};
use std::path::Path;

use permanence_api::auth::Role;
use reqwest::Method;
use rustix::fs::Mode;

use super::{below, succeeds};
use crate::support::Process;

fn mode(path: &Path) -> u32 {
    path.metadata().map_or(0, |about| about.permissions().mode() & 0o777)
}

fn assert_private(folder: &Path, expected: &[&str]) {
    let all = below(folder);
    let open: Vec<_> = all.iter().filter(|path| mode(path) & 0o077 != 0).collect();
    assert!(open.is_empty(), "{open:?}");
    for part in expected {
        assert!(all.iter().any(|path| path.to_string_lossy().contains(part)), "{part}: {all:?}");
    }
}

#[tokio::test]
async fn new_files_and_folders_are_private_with_the_usual_umask() {
    rustix::process::umask(Mode::from_raw_mode(0o022));
    let (home, files) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let (home, files) = (home.path(), files.path().to_str().unwrap());
    succeeds(home, &["migrate"], &[]);
    let server = Process::start(home, &[]);
    let case = server.create_case("a").await.expect(201).json();
    let path = format!("/cases/{}", case["id"].as_str().expect("an id"));
    server.ask(Role::HeadOfService, Method::GET, &path).send().await.expect(200);
    succeeds(home, &["backup", "backups/monday"], &[]);
    succeeds(home, &["invent", "--children", "40", "--files", files], &[]);
    succeeds(home, &["report", files, "--out", "overdue.csv"], &[]);
    assert_private(
        home,
        &["db-wal", "db-shm", "db.reads/derby", "monday/reads/derby", "key.pem", "overdue"],
    );
    assert!(!server.log().contains("chmod"), "{}", server.log());
    server.stop();

    for file in ["backups/monday/permanence.db", "data/permanence.db", "data/permanence.db.reads"] {
        std::fs::set_permissions(home.join(file), Permissions::from_mode(0o755)).unwrap();
    }
    succeeds(home, &["restore", "backups/monday", "--replace"], &[]);
    assert_private(&home.join("data"), &["db.replaced-", "reads.replaced-"]);
    succeeds(
        home,
        &["restore", "backups/monday"],
        &[("PERMANENCE__DATABASE__URL", "new/home/a.db")],
    );
    assert_private(&home.join("new"), &["home/a.db"]);
}

#[test]
fn a_mode_that_an_operator_has_set_stays_with_a_warning() {
    let home = tempfile::tempdir().unwrap();
    let file = home.path().join("data/permanence.db");
    succeeds(home.path(), &["migrate"], &[]);
    assert!(!succeeds(home.path(), &["config", "check"], &[]).contains("chmod"));
    std::fs::set_permissions(&file, Permissions::from_mode(0o640)).unwrap();
    let warning = format!("other users can open {} (mode 0640)", file.display());
    assert!(
        succeeds(home.path(), &["config", "check"], &[]).contains(&format!("warning {warning}"))
    );
    Process::start(home.path(), &[]).logs(&warning);
    assert_eq!(mode(&file), 0o640);
}

#[test]
fn a_restored_database_belongs_to_the_owner_of_its_folder() {
    let home = tempfile::tempdir().unwrap();
    let (home, folder) = (home.path(), home.path().join("service"));
    let owner = |path: &Path| path.metadata().unwrap().uid();
    succeeds(home, &["migrate"], &[]);
    succeeds(home, &["backup", "monday"], &[]);
    std::fs::create_dir(&folder).unwrap();
    // Only root can restore for another user.
    if owner(&folder) == 0 {
        chown(&folder, Some(4242), None).unwrap();
    }
    succeeds(home, &["restore", "monday"], &[("PERMANENCE__DATABASE__URL", "service/a.db")]);
    succeeds(home, &["config", "check"], &[("PERMANENCE__DATABASE__READS", "service/new/reads")]);
    for name in ["a.db", "a.db.reads", "new", "new/reads"] {
        assert_eq!(owner(&folder.join(name)), owner(&folder), "{name}");
    }
}
