//! Changes of the log itself by the owner of the database.

use super::*;
use crate::on_both_servers;

const HEAD_AT_3: &str =
    "UPDATE audit_heads SET seq = 3, hash = (SELECT hash FROM audit_events WHERE seq = 3)";

on_both_servers!(
    async fn a_checkpoint_shows_a_cut_end_with_a_matching_head(app: &TestApp) {
        let (home, database) = (tempfile::tempdir().unwrap(), app.database());
        create_cases(app, 0..5).await;
        let before = chain(app, "").await;
        keep(home.path(), &before);
        let said = succeeds(home.path(), database, &["verify"]).await;
        assert_eq!(said, "derby: the audit log is intact, 5 events\n");
        database.unguard().await;
        let cut =
            "DELETE FROM audit_events WHERE seq > 3; DELETE FROM cases WHERE reference > 'V-2'";
        database.run(&format!("{cut}; {HEAD_AT_3}")).await;

        succeeds(home.path(), database, &["verify"]).await;
        let said = fails(home.path(), database, WITH_KEPT, "lies beyond the end").await;
        assert!(!said.contains("intact"), "{said}");
        let now = chain(app, &since(&before)).await;
        assert_eq!(
            (&now["intact"], &now["checkpointStatus"]),
            (&json!(false), &json!("beyond_end"))
        );
        assert_eq!(now["checkpoint"], Value::Null);
    }

    async fn a_checkpoint_shows_that_all_events_were_written_again(app: &TestApp) {
        let (home, database) = (tempfile::tempdir().unwrap(), app.database());
        create_cases(app, 0..3).await;
        let before = chain(app, "").await;
        keep(home.path(), &before);
        database.unguard().await;
        database.run("DELETE FROM audit_events; DELETE FROM audit_heads; DELETE FROM cases").await;
        fails(home.path(), database, WITH_KEPT, "derby: has a checkpoint, but is not in the").await;
        create_cases(app, 0..4).await;

        succeeds(home.path(), database, &["verify"]).await;
        fails(home.path(), database, WITH_KEPT, "is not in the audit log").await;
        fails(home.path(), database, &["verify", "--continue", "kept"], "is not in the audit")
            .await;
        let now = chain(app, &format!("{}&fromCheckpoint=true", since(&before))).await;
        assert_eq!((&now["intact"], &now["checkpointStatus"]), (&json!(false), &json!("differs")));
    }

    async fn a_head_that_was_moved_back_or_removed_is_found(app: &TestApp) {
        let (home, database) = (tempfile::tempdir().unwrap(), app.database());
        create_cases(app, 0..5).await;
        for (change, first) in [(HEAD_AT_3, 4), ("DELETE FROM audit_heads", 1)] {
            database.run(change).await;
            let text = format!("was moved back: the events from {first} lie beyond it");
            fails(home.path(), database, &["verify"], &text).await;
            let now = chain(app, "").await;
            assert_eq!((&now["intact"], &now["brokenAtSeq"]), (&json!(false), &json!(first)));
        }
        database.unguard().await;
        database.run("DELETE FROM audit_events").await;
        let said = fails(home.path(), database, &["verify"], "derby: cases ").await;
        assert_eq!(said.matches("is not in the audit log").count(), 5, "{said}");
    }

    async fn a_verification_continues_from_its_last_checkpoint(app: &TestApp) {
        let (home, database) = (tempfile::tempdir().unwrap(), app.database());
        let daily = ["verify", "--continue", "verified"];
        create_cases(app, 0..4).await;
        let before = chain(app, "").await;
        let said = succeeds(home.path(), database, &daily).await;
        assert!(said.contains("is intact, 4 events"), "{said}");
        let said = succeeds(home.path(), database, &daily).await;
        assert!(said.contains("is intact from event 4, no new events"), "{said}");
        create_cases(app, 4..6).await;
        database.unguard().await;
        database.run("UPDATE audit_events SET actor = 'other' WHERE seq = 2").await;

        // The earlier events are not read.
        let said = succeeds(home.path(), database, &daily).await;
        assert!(said.contains("is intact from event 4, 3 events"), "{said}");
        let now = chain(app, &format!("{}&fromCheckpoint=true", since(&before))).await;
        assert_eq!((&now["intact"], &now["goodCount"]), (&json!(true), &json!(3)));
        assert_eq!(chain(app, &since(&before)).await["brokenAtSeq"], 2);

        create_cases(app, 6..8).await;
        database.run("UPDATE audit_events SET actor = 'other' WHERE seq = 7").await;
        fails(home.path(), database, &daily, "event 7 of the audit log is missing or").await;
        let file = std::fs::read_to_string(home.path().join("verified")).unwrap();
        assert_eq!(file.lines().count(), 2, "{file}");
    }
);
