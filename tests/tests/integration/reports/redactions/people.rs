//! Erasing a member of staff or a carer.

use super::*;
use crate::on_both_databases;

on_both_databases!(
    async fn two_people_erase_a_person_with_every_earlier_value(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let person =
            server.by(HEAD).person("4711", "Odile Quaver").set("email", "quaver@example.org");
        let person = person.set("externalRefs", json!([{ "system": "hr", "id": "quaver-1" }]));
        let person = id(&person.request().key("odile").await.expect(201));
        let path = format!("/people/{person}");
        server.correct(&path, json!({ "name": "Odile Minim" })).await;
        let feed = json!({ "personId": person, "description": "For Odile Minim" });
        server.by(ADMINISTRATOR).post("/calendar-feeds", feed).created().await;
        server.child("4711").await;

        let ask = || server.by(OFFICER).post("/redactions", of_person(&person)).key("once");
        let asked = ask().await.expect(201);
        assert_eq!(asked.json()["preview"]["reference"], "Odile Minim");
        assert_eq!(ask().created().await, asked.json());
        assert_eq!(server.request(&of_person(&person)).await.faults()[0].1, "already_pending");
        assert_eq!(
            server.decide(OFFICER, &id(&asked), "approved").await.faults()[0].1,
            "same_person"
        );
        let hold = server.hold(None).await;
        assert_eq!(server.decide(HEAD, &id(&asked), "approved").await.faults()[0].1, "on_hold");
        server.release(&hold).await;
        let other = server.by(HEAD).person("4712", "Ivo Crotchet").id().await;
        server.redact(&of_person(&other)).await;
        let done = server.decide(HEAD, &id(&asked), "approved").await.expect(200).json();

        assert_eq!((&done["recordId"], &done["deletedCount"]), (&json!(person), &json!(2)));
        server.by(HEAD).get(&path).await.expect(404);
        let left = stored(database).await;
        assert!(!left.contains("odile") && !left.contains("quaver"));
        let feed = server.by(Role::IntegrationClient).get("/events?limit=200").await.text;
        assert!(
            feed.contains("permanence.person.removed") && !feed.contains("00000000-"),
            "{feed}"
        );
        assert_eq!(
            server.by(OFFICER).get("/audit-chain?compareRecords=true").ok().await["intact"],
            true
        );
        assert_eq!(
            server.request(&of_person(&person)).await.expect(422).faults()[0].0,
            "/recordId"
        );
    }

    async fn a_person_stays_while_a_record_or_its_history_names_them(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let worker = server.by(HEAD).person("sw-7", "Odile Quaver").id().await;
        let aunt = server.by(HEAD).person("c-1", "Zillah Quibble").set("kind", "carer").id().await;
        let twice = server.by(HEAD).person("c-2", "Zillah Quibble").id().await;
        let early = id(&server.request(&of_person(&worker)).await.expect(201));
        let (case, _) = server.child("CH-1").await;
        for worker in ["sw-7", "sw-77"] {
            server.correct(&format!("/cases/{case}"), json!({ "socialWorker": worker })).await;
        }
        server.redact(&of_person(&twice)).await;

        for (refusal, kinds) in [
            (server.decide(HEAD, &early, "approved").await, "the person: `case`."),
            (server.request(&of_person(&aunt)).await, "the person: `care_event`."),
        ] {
            assert_eq!(refusal.faults()[0].1, "still_named");
            assert!(refusal.text.contains(kinds), "{}", refusal.text);
        }
        server.close(&case).await;
        server.redact(&of_case(&case, "legal_obligation")).await;
        server.decide(HEAD, &early, "approved").await.expect(200);
        server.redact(&of_person(&aunt)).await;
        assert_eq!(server.by(HEAD).all("/people").await, Vec::<Value>::new());
    }
);

#[tokio::test]
async fn the_log_erases_a_person_again_after_a_restore() {
    let home = tempfile::tempdir().expect("a folder");
    let settings = [("PERMANENCE__DATABASE__CHECKPOINTS", "elsewhere")];
    let run = |arguments: &[&str]| {
        let done = Process::command(home.path(), arguments, &settings).output().expect("it starts");
        assert!(done.status.success(), "{done:?}");
    };
    let server = Process::start(home.path(), &settings);
    let person = server.by(HEAD).person("sw-7", "Odile Quaver").id().await;
    run(&["backup", "copy"]);
    server.redact(&of_person(&person)).await;
    server.kill();
    std::fs::remove_dir_all(home.path().join("data")).expect("the disk is lost");

    run(&["restore", "copy"]);
    run(&["redactions", "review", "elsewhere/derby.destruction.jsonl", "--apply", "all"]);
    run(&["verify"]);
    assert!(
        ["data", "elsewhere"].iter().all(|it| !bytes_in(&home.path().join(it)).contains("quaver"))
    );
}
