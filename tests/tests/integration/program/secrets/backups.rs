//! Backups that are encrypted with `age`.
#![allow(deprecated, reason = "the `age` of Debian has only keys of this kind")]

use std::path::Path;

use age::secrecy::ExposeSecret as _;
use age::x25519::Identity;
use permanence_api::auth::Role;
use reqwest::Method;

use super::{below, containing, fails, succeeds};
use crate::support::Process;

const CHILD: &str = "invented-child-4711";

/// Writes a private key to a file, and returns its public key.
fn new_key(home: &Path, name: &str) -> String {
    let key = Identity::generate();
    let text = format!("# invented\n{}\n", key.to_string().expose_secret());
    std::fs::write(home.join(name), text).expect("a file");
    key.to_public().to_string()
}

fn assert_no_plain_copy(home: &Path) {
    let is_left = |path: &&std::path::PathBuf| {
        let path = path.to_string_lossy();
        path.contains("plain-backup") || path.contains("unfinished")
    };
    assert_eq!(below(home).iter().find(is_left), None);
}

#[tokio::test]
async fn each_recipient_can_restore_a_backup_that_shows_nothing() {
    let home = tempfile::tempdir().expect("a folder");
    let home = home.path();
    let server = Process::start(home, &[]);
    let case = server.create_case(CHILD).await.expect(201).json();
    let path = format!("/cases/{}", case["id"].as_str().expect("an id"));
    server.ask(Role::HeadOfService, Method::GET, &path).send().await.expect(200);
    let [a, b, c, d] = ["a", "b", "c", "d"].map(|name| new_key(home, name));
    std::fs::write(home.join("recipients"), format!("# The officer\n\n{c}\r\n")).expect("a file");
    let configured = format!("['{d}']");
    let settings = [("PERMANENCE__BACKUP__ENCRYPT_TO", configured.as_str())];
    // What a killed backup has left.
    std::fs::create_dir_all(home.join("data/permanence-plain-backup-killed/reads"))
        .expect("a folder");
    let keys = ["--encrypt-to", &a, "--encrypt-to", &b, "--recipients-file", "recipients"];
    let said =
        succeeds(home, &[&["backup", "out/monday.age"], keys.as_slice()].concat(), &settings);
    assert!(said.contains("an encrypted file") && !said.contains("Warning"), "{said}");
    assert_eq!(below(&home.join("out")), [home.join("out/monday.age")]);
    assert!(containing(&home.join("out"), CHILD).is_empty());
    assert_no_plain_copy(home);
    fails(home, &["backup", "out/monday.age"], &settings, "needs a new file");
    assert!(succeeds(home, &["config", "check"], &settings).contains("backups: encrypted"));
    server.create_case("lost").await.expect(201);
    server.stop();

    for (key, folder) in [("a", "1"), ("b", "2"), ("c", "3"), ("d", "data")] {
        let url = format!("{folder}/permanence.db");
        let restore = ["restore", "out/monday.age", "--identity", key, "--replace"];
        let said = succeeds(home, &restore, &[("PERMANENCE__DATABASE__URL", &url)]);
        assert!(said.contains("from out/monday.age") && said.contains("intact"), "{said}");
    }
    assert_no_plain_copy(home);
    assert_eq!(below(&home.join("1/permanence.db.reads")).len(), 1);
    let server = Process::start(home, &[]);
    let cases =
        server.ask(Role::HeadOfService, Method::GET, "/cases").send().await.expect(200).text;
    assert!(cases.contains(CHILD) && !cases.contains("lost"), "{cases}");
}

#[test]
fn a_plain_backup_says_so_and_each_restore_keeps_what_it_replaces() {
    let home = tempfile::tempdir().expect("a folder");
    let home = home.path();
    succeeds(home, &["migrate"], &[]);
    let done = Process::command(home, &["backup", "monday.age"], &[]).output().expect("it runs");
    assert!(String::from_utf8_lossy(&done.stdout).contains("a plain folder"));
    assert!(String::from_utf8_lossy(&done.stderr).contains("monday.age is NOT encrypted"));
    for _ in 0..4 {
        succeeds(home, &["restore", "monday.age", "--replace"], &[]);
    }
    let kept = below(&home.join("data"));
    let kept = kept.iter().filter(|path| path.to_string_lossy().contains("db.replaced-"));
    assert_eq!(kept.count(), 4);
}

#[test]
fn a_backup_that_cannot_be_read_changes_nothing_and_says_why() {
    let home = tempfile::tempdir().expect("a folder");
    let home = home.path();
    let key = new_key(home, "key");
    new_key(home, "other");
    std::fs::write(home.join("public"), &key).expect("a file");
    succeeds(home, &["migrate"], &[]);
    succeeds(home, &["backup", "whole", "--encrypt-to", &key], &[]);
    let whole = std::fs::read(home.join("whole")).expect("a backup");
    let refused = |file: &str, identity: &[&str], why: &str| {
        let before = below(&home.join("data"));
        fails(home, &[&["restore", file, "--replace"], identity].concat(), &[], why);
        assert_eq!(below(&home.join("data")), before);
    };
    refused("whole", &[], "add --identity");
    refused("whole", &["--identity", "other"], "not encrypted for a key in other");
    refused("whole", &["--identity", "missing"], "--identity: missing cannot be used");
    refused("whole", &["--identity", "public"], "--identity: public cannot be used");
    refused("public", &["--identity", "key"], "nor a file of age");
    let mut changed = whole.clone();
    changed[whole.len() / 2] ^= 1;
    let cut = [0, 40, 200, whole.len() / 2, whole.len() - 1].map(|length| whole[..length].to_vec());
    for damaged in cut.into_iter().chain([changed]) {
        std::fs::write(home.join("damaged"), damaged).expect("a file");
        refused("damaged", &["--identity", "key"], "cut short or damaged");
    }
}

#[test]
fn a_backup_that_cannot_be_encrypted_leaves_nothing() {
    let home = tempfile::tempdir().expect("a folder");
    let home = home.path();
    let key = new_key(home, "private");
    std::fs::write(home.join("empty"), "# no key\n").expect("a file");
    succeeds(home, &["migrate"], &[]);
    for (option, value, why) in [
        ("--encrypt-to", &key[..30], "recipient 1 of --encrypt-to is not a public key"),
        ("--recipients-file", "private", "line 2 of the file of recipients private"),
        ("--recipients-file", "empty", "has no recipient"),
        ("--recipients-file", "missing", "cannot be read"),
    ] {
        let said = fails(home, &["backup", "out", option, value], &[], why);
        assert!(!said.contains("AGE-SECRET-KEY"), "{said}");
    }
    fails(
        home,
        &["config", "check"],
        &[("PERMANENCE__BACKUP__RECIPIENTS_FILE", "empty")],
        "failed  backups",
    );
    // This fails after the database has been copied.
    std::fs::create_dir_all(home.join("data/permanence.db.reads/folder.reads")).expect("a folder");
    fails(home, &["backup", "out", "--encrypt-to", &key], &[], "directory");
    assert!(!home.join("out").exists());
    assert_no_plain_copy(home);
}
