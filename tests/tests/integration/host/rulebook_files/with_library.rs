//! A rulebook file has the rules, and the council's library answers the coded ones.

use std::fs;
use std::process::Command;

use permanence_api::auth::Role;
use permanence_api::plugins::Digest;
use serde_json::json;

use super::Home;
use crate::host::workshop;
use crate::on_both_databases;
use crate::support::{library, pinned};

/// Builds a copy of Dudley's rulebook in which the early panel's limit changes on 1 March.
fn dudley(home: &Home) -> String {
    let included = concat!(env!("CARGO_MANIFEST_DIR"), "/../plugins/dudley/rulebook");
    assert!(
        Command::new("cp").args(["-r", included]).arg(home.path("")).status().unwrap().success()
    );
    let text = fs::read_to_string(home.path("rulebook/booking.yaml")).unwrap();
    home.write(
        "rulebook/booking.yaml",
        text.replace("limit: 2 weeks", "limit: { initially: 2 weeks, 2026-03-01: 3 weeks }"),
    );
    permanence_plugin::build::compile(&home.path("rulebook")).unwrap()
}

on_both_databases!(
    async fn a_dated_limit_reaches_the_data_and_the_code_with_a_reload(database: &TestDatabase) {
        let (home, code) = (Home::new(), pinned("dudley"));
        let (code, built) = (code.trim_matches(['[', ']']), dudley(&home));
        home.list(&[code]);
        let server = home.serve(database, &[]);
        let head = server.0.client("dudley", Role::HeadOfService);
        // The result is missing unless the rule in data and the rule in code agree.
        let due_on = async |as_of: &str| {
            let question =
                json!({ "asOf": as_of, "facts": { "becameLookedAfterOn": "2026-02-19" } });
            let answer = head.post("/evaluations/booking", question).ok().await;
            assert!(
                answer["because"]["panelDueOn"].to_string().contains("DUD-BOOKING-01"),
                "{answer}"
            );
            answer["results"]["panelDueOn"].clone()
        };
        let reload = async |entries: &[&str], words: &str| {
            home.list(entries);
            let line = server.0.reload().await;
            assert!(line.contains(words), "{words}: {line}");
        };
        assert_eq!(due_on("2026-03-02").await, "2026-03-05");
        let rules = home.write("dudley.rulebook.json", &built);
        reload(&[code, &rules], "rules reloaded").await;

        reload(&[&rules], "it needs the council's library").await;
        let renamed =
            home.write("renamed.json", built.replace("first_open_monday", "first_open_friday"));
        reload(&[code, &renamed], "has no code for its rule first_open_friday").await;
        let blind = home.write("blind.json", built.replace(r#","early_panel_last_day","#, ","));
        reload(&[code, &blind], "also reads early_panel_last_day").await;
        let mut bytes = fs::read(library("libpermanence_council_dudley.so")).unwrap();
        let both = Digest::of(
            format!("{}{}", Digest::of(built.as_bytes()), Digest::of(&bytes)).as_bytes(),
        );
        bytes.push(0);
        fs::write(home.path("changed.so"), &bytes).unwrap();
        let changed = format!(
            "{{ file = {:?}, sha256 = '{}' }}",
            home.path("changed.so"),
            Digest::of(&bytes)
        );
        reload(&[&changed, &rules], "restart the server").await;
        assert_eq!(
            [due_on("2026-02-27").await, due_on("2026-03-02").await],
            ["2026-03-05", "2026-03-12"]
        );

        reload(&[code], "rules reloaded").await;
        assert_eq!(due_on("2026-03-02").await, "2026-03-05");
        let kept = head.get(&format!("?sha256={both}")).ok().await;
        assert_eq!(kept["rulebook"]["editions"][1]["edition"]["id"], "undated-from-2026-03-01");
    }
);

#[test]
fn a_library_that_would_ignore_the_file_is_refused() {
    let home = Home::new();
    home.write("anytown.json", workshop::rulebook());
    assert!(home.succeeds("plugin check anytown.json", &[]).contains("warning it has coded rules"));
    let command = "coverage --no-stories --rulebook anytown.json";
    home.fails(command, &[], "name it with --library");
    let command = format!("{command} --library {}", workshop::c_plugin(&[]).display());
    home.fails(&command, &[], "answers only for its own rulebook");
}
