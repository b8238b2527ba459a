//! A restore brings removed data back, and the destruction log removes it again.

use std::os::unix::fs::{MetadataExt as _, chown};

use super::*;

#[tokio::test]
async fn the_log_removes_again_what_a_backup_brought_back() {
    let home = tempfile::tempdir().expect("a folder");
    let settings = [("PERMANENCE__DATABASE__CHECKPOINTS", "elsewhere")];
    let run = |arguments: &[&str]| {
        let done = Process::command(home.path(), arguments, &settings).output().expect("it starts");
        let said = String::from_utf8_lossy(&[done.stdout, done.stderr].concat()).into_owned();
        (done.status.success(), said)
    };
    let server = Process::start(home.path(), &settings);
    let ((noted, _), (gone, _)) = (server.child("CH-1").await, server.child("GONE-1").await);
    let (third, event) = server.child("CH-3").await;
    server.close(&gone).await;
    let pending = id(&server.request(&of_text(&noted, "Zillah Quibble")).await.expect(201));
    assert!(run(&["backup", "copy"]).0);

    server.decide(HEAD, &pending, "approved").await.expect(200);
    server.redact(&of_case(&gone, "wrong_child")).await;
    let record =
        json!({ "caseId": third, "scope": "record", "recordId": event, "reason": "wrong_child" });
    server.redact(&record).await;
    let (later, _) = server.child("CH-4").await;
    server.redact(&of_text(&later, NOTE)).await;
    let log = "elsewhere/derby.destruction.jsonl";
    let kept = std::fs::read_to_string(home.path().join(log)).expect("the log");
    assert_eq!(run(&["redactions", "export"]).1.lines().count(), 4);
    assert!(kept.lines().count() >= 5 && !kept.contains("Quibble") && !kept.contains("GONE"));

    server.kill();
    std::fs::remove_dir_all(home.path().join("data")).expect("the disk is lost");
    let (is_restored, said) = run(&["restore", "copy"]);
    assert!(is_restored && said.contains("`permanence redactions review`"), "{said}");
    assert!(bytes_in(&home.path().join("data")).contains("quibble"));

    std::fs::write(home.path().join(log), kept.replacen("\n{", "\n", 1)).expect("a damaged line");
    for command in ["verify", "serve"] {
        let (is_done, said) = run(&[command]);
        assert!(!is_done && said.contains("line 2 is damaged, so removed data"), "{said}");
    }
    std::fs::write(home.path().join(log), &kept).expect("the whole log");

    std::fs::write(home.path().join("damaged"), "{\"council\": \"Quib\n").expect("a file");
    let (is_done, said) = run(&["redactions", "apply", "damaged", log]);
    assert!(!is_done && said.contains("damaged, line 1: NOT APPLIED"), "{said}");
    assert_eq!(said.matches("so it waits").count(), 4, "{said}");
    assert!(bytes_in(&home.path().join("data")).contains("quibble"));
    let said = site::confirm_all(&[log], |arguments, _| run(arguments).1);
    assert_eq!(
        (said.matches(": applied").count(), said.matches("nothing to remove").count()),
        (3, 1)
    );
    let left = bytes_in(&home.path().join("data"));
    assert!(
        !left.contains("quibble")
            && !left.contains("gone-1")
            && left.contains("her aunt [removed] spoke")
    );

    for command in [
        &["redactions", "apply", log][..],
        &["redactions", "apply", "elsewhere"],
        &["redactions", "apply"],
    ] {
        let (is_done, said) = run(command);
        assert!(is_done && said.matches("already applied").count() == 4, "{said}");
    }
    let (is_intact, said) = run(&["verify"]);
    assert!(is_intact, "{said}");

    Process::start(home.path(), &settings).kill();

    // Only root can work in another user's folder.
    let owner = |name: &str| home.path().join(name).metadata().expect("it exists").uid();
    if owner(".") == 0 {
        chown(home.path(), Some(4242), None).expect("root may do that");
    }
    std::fs::remove_dir_all(home.path().join("elsewhere")).expect("the folder is lost");
    let (is_done, said) = run(&["jobs", "run"]);
    assert!(is_done, "{said}");
    assert_eq!([owner("elsewhere"), owner(log)], [owner("."); 2]);

    std::fs::remove_file(home.path().join(log)).expect("the log");
    std::fs::create_dir(home.path().join(log)).expect("a log that cannot be read");
    let (is_done, said) = run(&["serve"]);
    assert!(!is_done && said.contains(log) && !said.contains("--repair"), "{said}");
}

#[tokio::test]
async fn a_restriction_that_is_brought_back_admits_no_former_worker() {
    let home = tempfile::tempdir().expect("a folder");
    let settings = [("PERMANENCE__DATABASE__CHECKPOINTS", "elsewhere")];
    let run = |arguments: &[&str]| {
        let done = Process::command(home.path(), arguments, &settings).output().expect("it starts");
        assert!(done.status.success(), "{done:?}");
    };
    let server = Process::start(home.path(), &settings);
    let path = format!("/cases/{}", server.child("CH-1").await.0);
    server.correct(&path, json!({ "socialWorker": "former" })).await;
    run(&["backup", "copy"]);
    server.correct(&path, json!({ "socialWorker": "next" })).await;
    let (path, body) = (
        path + "/restriction",
        json!({ "restricted": true, "people": ["next"], "reason": "A relative." }),
    );
    let version = server.by(HEAD).version(&path).await;
    server.by(HEAD).put(&path, body).if_match(&version).ok().await;
    server.kill();
    std::fs::remove_dir_all(home.path().join("data")).expect("the disk is lost");

    run(&["restore", "copy"]);
    let server = Process::start(home.path(), &settings);
    assert_eq!(server.by(HEAD).get(&path).ok().await["readers"], json!(["next"]));
    run(&["verify"]);
}
