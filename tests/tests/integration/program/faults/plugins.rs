//! Faults of councils' plugins.

use std::path::Path;
use std::time::Duration;

use permanence_api::auth::Role;
use permanence_api::plugins::problem::LoadCode;
use permanence_api::plugins::{Councils, PluginsConfig, Source, load};
use serde_json::json;

use crate::databases::TestDatabase;
use crate::host::workshop::*;
use crate::on_both_databases;
use crate::support::{Callers, Day, TestApp};

/// A busy machine gives the check of a library little processor time. Only that time counts, so no council is lost.
#[test]
fn a_slow_start_loses_no_council() {
    let waits = "struct timespec long_wait = {1, 500000000}; nanosleep(&long_wait, 0);";
    let library = c_plugin_that_starts_with("slow", waits);
    let mut settings = settings(&[&library]);
    settings.probe_processor_seconds = 1;
    council(&settings);
}

#[test]
fn an_endless_loop_at_the_start_is_ended_by_its_processor_time() {
    let library = c_plugin_that_starts_with("loops", "for (volatile int n = 0;; n++) {}");
    let mut settings = settings(&[&library]);
    settings.probe_processor_seconds = 1;
    let refused = refusals(&settings);
    assert_eq!(refused[0].problems[0].code, LoadCode::TimedOut);
    assert_eq!(
        refused[0].problems[0].message,
        "it did not finish within 1 seconds of processor time; it has an endless loop"
    );
}

/// An upgrade that replaced only the libraries, or only their list, is found before anything runs.
#[test]
fn a_library_that_does_not_match_its_list_is_refused_until_both_are_replaced() {
    let folder = protected_folder();
    let home = folder.path().canonicalize().unwrap();
    let (library, list) = (home.join("libanytown.so"), home.join("plugins.toml"));
    // A new file, not new content: the old one is still loaded.
    let install = |from: &Path| {
        let _ = std::fs::remove_file(&library);
        std::fs::copy(from, &library).unwrap()
    };
    let write_list = |sha256| {
        let entry = "[[plugins.libraries]]\ncouncil = 'anytown'\nfile = 'libanytown.so'";
        std::fs::write(&list, format!("{entry}\nsha256 = '{sha256}'\n")).unwrap();
    };
    let start = || {
        let config =
            PluginsConfig { list: list.clone(), probe_program: program(), ..Default::default() };
        load(&config.settings(true).unwrap())
    };
    let (old, new) = (c_plugin(&[]), c_plugin(&["SERIAL"]));
    install(&old);
    write_list(digest(&old));
    assert!(start().unwrap().councils.get("anytown").is_some());

    install(&new);
    let refused = start().unwrap_err().refused;
    assert_eq!(refused[0].problems[0].code, LoadCode::DigestMismatch);
    assert_eq!(refused[0].file, library.display().to_string());

    write_list(digest(&new));
    assert!(start().unwrap().councils.get("anytown").is_some());
}

/// A folder with the good plugin, and one that does not load.
fn one_of_two() -> Councils {
    let folder = protected_folder();
    for (name, from) in
        [("anytown", c_plugin(&[])), ("otherton", c_plugin(&["ABORT_IN_CONSTRUCTOR"]))]
    {
        let to = folder.path().join(format!("libpermanence_council_{name}.so"));
        std::fs::copy(from, to).unwrap();
    }
    let mut settings = settings(&[]);
    settings.source = Source::Folder(folder.path().to_owned());
    load(&settings).unwrap().councils
}

async fn day(database: &TestDatabase, councils: fn() -> Councils) -> Day {
    let councils = tokio::task::spawn_blocking(councils).await.expect("the plugins load");
    let app = TestApp::with(database.clone(), councils, "2026-03-02T09:30:00Z", &[]).await;
    Day { app, council: "anytown" }
}

on_both_databases!(
    async fn a_council_that_did_not_load_is_listed_and_the_others_are_served(
        database: &TestDatabase,
    ) {
        let councils = tokio::task::spawn_blocking(one_of_two).await.expect("the plugins load");
        let missing = councils.missing();
        assert_eq!(missing.len(), 1);
        assert!(missing[0].file.ends_with("libpermanence_council_otherton.so"), "{missing:?}");
        assert_eq!(missing[0].problems[0].code, LoadCode::Crashed);
        let day = day(database, one_of_two).await;
        day.get(Role::HeadOfService, "/cases").await.expect(200);
        let other = day.app.mint(
            "test",
            &["anytown", "otherton", "nowhere"],
            &[Role::HeadOfService],
            &[],
            3600,
        );
        // All its operations are unavailable, also those that need no policy.
        for path in ["", "/clauses", "/cases", "/sittings"] {
            let get = async |council: &str| {
                day.app.get(&format!("/v1/councils/{council}{path}")).token(&other).send().await
            };
            let answer = get("otherton").await;
            answer.problem(503, "council_unavailable");
            assert_eq!(answer.header("retry-after"), "60");
            get("nowhere").await.problem(404, "not_found");
        }
        let listed = day.app.get("/v1/councils").token(&other).ok().await;
        assert_eq!(
            (&listed["items"][0]["code"], &listed["missing"]),
            (&json!("anytown"), &json!(["otherton"]))
        );
        let health = day.app.get("/health/ready").ok().await;
        let missing = json!(["libpermanence_council_otherton", "otherton"]);
        assert_eq!(health, json!({ "status": "degraded", "missing": missing }));
    }

    async fn calls_that_never_return_leave_the_rest_of_the_council_in_service(
        database: &TestDatabase,
    ) {
        let stuck = || {
            let mut settings = settings(&[&c_plugin(&[])]);
            settings.pool.budget = Duration::from_millis(200);
            std::iter::once(council(&settings)).collect::<Councils>()
        };
        let day = day(database, stuck).await;
        let ask = async |clause: &str| {
            let path = format!("/clauses/{clause}/evaluations");
            day.post(Role::CouncilOfficer, &path, json!({ "facts": {} })).await
        };
        ask("ANY-GOOD-01").await.expect(200);
        // More calls than the plugin has threads: none of them may hold up a request. On a busy machine a call can run out
        // of time before it reaches the plugin, and is then no fault of the plugin.
        let mut health = json!(null);
        for _ in 0..50 {
            ask("ANY-NEVER-01").await.problem(503, "plugin_failed");
            health = day.app.get("/health/ready").ok().await;
            if health["status"] == "degraded" {
                break;
            }
        }
        assert_eq!(health["status"], "degraded");
        day.get(Role::HeadOfService, "/cases").await.expect(200);
        day.get(Role::HeadOfService, "/clauses/ANY-NEVER-01").await.expect(200);
    }
);
