//! `permanence backup --keep`, which the package's timer runs, and the metric of the newest backup.

use std::fs;
use std::path::{Path, PathBuf};

use super::unattended::{free_port, metric, run};
use crate::support::Process;

/// The example in the manual of age.
const PUBLIC_KEY: &str = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p";

fn installation() -> tempfile::TempDir {
    let home = tempfile::tempdir().unwrap();
    fs::create_dir(home.path().join("data")).unwrap();
    run(home.path(), &["migrate"], &[]).unwrap();
    home
}

/// Returns the path of the new backup.
fn back_up(home: &Path, folder: &Path, options: &[&str]) -> PathBuf {
    let printed =
        run(home, &[&["backup", folder.to_str().unwrap()], options].concat(), &[]).unwrap();
    printed.split_once(" to ").unwrap().1.split_once(" (").unwrap().0.into()
}

#[test]
fn only_the_oldest_of_its_own_backups_are_removed() {
    let (home, other) = (installation(), installation());
    let (home, folder) = (home.path(), home.path().join("backups"));
    let by_hand = back_up(home, &folder.join("permanence-20200101T000000Z"), &[]);
    let of_other = back_up(other.path(), &folder, &["--keep", "1"]);
    let elsewhere = back_up(home, &home.join("weekly"), &["--keep", "1"]);

    let first = back_up(home, &folder, &["--keep", "2", "--encrypt-to", PUBLIC_KEY]);
    let second = back_up(home, &folder, &["--keep", "2"]);
    assert!(first.is_file() && first.extension().unwrap() == "age");
    let third = back_up(home, &folder, &["--keep", "2"]);
    assert!(!first.exists() && second.exists());
    let fourth = back_up(home, &folder, &["--keep", "2"]);

    assert_eq!(folder.read_dir().unwrap().count(), 4);
    for kept in [by_hand, of_other, elsewhere, third, fourth] {
        assert!(kept.join("permanence.db").is_file(), "{}", kept.display());
    }
}

#[test]
fn a_failed_backup_removes_none_and_does_not_count() {
    let home = installation();
    let (home, folder) = (home.path(), home.path().join("backups"));
    let [first, second, killed] = [(); 3].map(|()| back_up(home, &folder, &["--keep", "3"]));
    fs::rename(&killed, killed.with_extension("unfinished")).unwrap();
    assert!(run(home, &["backup", "backups", "--keep", "0"], &[]).unwrap_err().contains("--keep"));

    let database = home.join("data/permanence.db");
    fs::write(&database, "not a database").unwrap();
    run(home, &["backup", "backups", "--keep", "1"], &[]).unwrap_err();
    assert!(first.exists() && second.exists());

    fs::copy(second.join("permanence.db"), database).unwrap();
    let third = back_up(home, &folder, &["--keep", "2"]);
    assert!(second.exists() && third.exists());
    assert_eq!(folder.read_dir().unwrap().count(), 2);
}

#[tokio::test]
async fn a_damaged_database_replaces_no_good_backup() {
    let home = tempfile::tempdir().unwrap();
    let (home, folder) = (home.path(), home.path().join("backups"));
    let server = Process::start(home, &[]);
    server.create_case("Damage-7").await.expect(201);
    server.stop();
    let good = back_up(home, &folder, &["--keep", "1"]);

    // One byte of the reference, which then differs from its index.
    let mut bytes = fs::read(good.join("permanence.db")).unwrap();
    let at = bytes.windows(8).position(|it| it == b"Damage-7").unwrap();
    bytes[at] = b'X';
    fs::write(home.join("data/permanence.db"), bytes).unwrap();
    let said = run(home, &["backup", "backups", "--keep", "1"], &[]).unwrap_err();
    assert!(said.contains("the database is damaged"), "{said}");
    assert!(good.exists() && folder.read_dir().unwrap().count() == 1);

    // No index has this value, so only the audit log shows the change.
    fs::copy(good.join("permanence.db"), home.join("data/permanence.db")).unwrap();
    let mut database = crate::databases::open_sqlite(home.join("data/permanence.db"));
    let change = "UPDATE cases SET given_name = 'Xren'";
    diesel::connection::SimpleConnection::batch_execute(&mut database, change).unwrap();
    let said = run(home, &["backup", "backups", "--keep", "1"], &[]).unwrap_err();
    assert!(said.contains("no older one was removed") && good.exists(), "{said}");
}

#[tokio::test]
async fn the_metric_has_the_time_of_the_newest_backup() {
    const NAME: &str = "permanence_backup_last_success_timestamp_seconds";
    let (home, port) = (tempfile::tempdir().unwrap(), free_port());
    let server = Process::start(home.path(), &[("PERMANENCE__SERVER__METRICS_PORT", &port)]);
    server.create_case("first").await.expect(201);
    run(home.path(), &["backup", "data/permanence.db/inside"], &[]).unwrap_err();
    assert_eq!(metric(&port, NAME).await, 0);

    let now = || std::time::UNIX_EPOCH.elapsed().unwrap().as_secs();
    // The clock of a file system can be a tick behind.
    let before = now() - 1;
    let backup = back_up(home.path(), Path::new("backups"), &["--keep", "1"]);
    let time = metric(&port, NAME).await;
    assert!((before..=now()).contains(&time), "{time}");

    let other = tempfile::tempdir().unwrap();
    let restored = run(other.path(), &["restore", backup.to_str().unwrap()], &[]).unwrap();
    assert!(restored.contains("the audit log is intact"), "{restored}");
}
