//! What the program does with the settings, options and panels of an installation of 1.4.0.

use std::fs;

use permanence_api::auth::Role;
use permanence_api::config::Config;
use serde_json::json;
use tempfile::tempdir;

use super::secrets::{fails, succeeds};
use crate::support::{Process, pinned};

#[tokio::test]
async fn a_server_starts_with_strict_true_and_with_any_access_strict() {
    let home = tempdir().unwrap();
    let file = home.path().join("own.toml");
    let starts = async |settings: &[(&str, &str)]| {
        let server = Process::start(home.path(), settings);
        // Without strict access, 1.4.0 showed a carer to every social worker.
        let carer = json!({ "name": "Robin Example", "kind": "carer" });
        let clerk = server.client("derby", Role::PanelAdministrator);
        let carer = clerk.post("/people", &carer).success().await;
        let path = format!("/people/{}", carer["id"].as_str().unwrap());
        server.client("derby", Role::SocialWorker).get(&path).await.expect(404);
        server.stop();
    };
    for text in ["strict = true", "[access]\nstrict = true", "[access]\nstrict = false"] {
        fs::write(&file, text).unwrap();
        let rules = pinned("derby");
        let file = file.to_str().unwrap();
        starts(&[("PERMANENCE_CONFIG", file), ("PERMANENCE__PLUGINS__LIBRARIES", &rules)]).await;
    }
    for variable in [
        ("PERMANENCE__STRICT", "true"),
        ("PERMANENCE__ACCESS__STRICT", "true"),
        ("PERMANENCE__ACCESS__STRICT", "false"),
    ] {
        starts(&[variable]).await;
    }
}

#[test]
fn strict_false_stops_the_program_with_the_reason_and_the_remedy() {
    let home = tempdir().unwrap();
    let home = home.path();
    fs::write(home.join("own.toml"), "strict = false").unwrap();
    for command in ["serve", "migrate"] {
        for said in [
            fails(home, &["--config", "own.toml", command], &[], "`strict"),
            fails(home, &[command], &[("PERMANENCE__STRICT", "false")], "`strict"),
        ] {
            assert!(
                said.contains("has one behaviour") && said.contains("Delete this key"),
                "{said}"
            );
        }
    }
    assert!(!home.join("data/permanence.db").exists());
}

#[test]
fn refuse_id_tokens_is_accepted_only_as_true() {
    let home = tempdir().unwrap();
    let (home, migrate) = (home.path(), ["--config", "own.toml", "migrate"]);
    let configure = |second: bool| {
        let issuers = [(1, true), (2, second)].map(|(port, value)| {
            format!(
                "[[auth.issuers]]\nissuer = 'http://127.0.0.1:{port}'\nalgorithms = ['RS256']\ncouncils = ['derby']\n\
                roles = {{}}\nrefuse_id_tokens = {value}\n"
            )
        });
        fs::write(home.join("own.toml"), issuers.concat()).unwrap();
    };
    configure(false);
    let said = fails(home, &migrate, &[], "`auth.issuers[1].refuse_id_tokens`");
    assert!(said.contains("send its access token"), "{said}");
    configure(true);
    succeeds(home, &migrate, &[]);
}

#[test]
fn keep_files_is_accepted_only_as_false() {
    let home = tempdir().unwrap();
    let (home, key) = (home.path(), "PERMANENCE__IMPORTS__FOLDERS");
    let folders =
        |value: bool| format!("[{{ council = 'derby', path = '.', keep_files = {value} }}]");
    let said =
        fails(home, &["migrate"], &[(key, &folders(true))], "`imports.folders[0].keep_files`");
    assert!(said.contains("Delete this key"), "{said}");
    succeeds(home, &["migrate"], &[(key, &folders(false))]);
}

#[test]
fn sealing_is_accepted_only_as_automatic() {
    let home = tempdir().unwrap();
    let (home, migrate) = (home.path(), ["--config", "own.toml", "migrate"]);
    let configure = |value: &str| {
        let text =
            format!("[councils.derby.retention]\nsealing = '{value}'\nyears_from_birth = 80");
        fs::write(home.join("own.toml"), text).unwrap();
    };
    let (key, variable) =
        ("`councils.derby.retention.sealing`", "PERMANENCE__COUNCILS__DERBY__RETENTION__SEALING");
    for value in ["propose", "off"] {
        configure(value);
        assert!(fails(home, &migrate, &[], key).contains("Delete this key"));
        fails(home, &["migrate"], &[(variable, value)], key);
    }
    configure("automatic");
    succeeds(home, &migrate, &[]);
    succeeds(home, &["migrate"], &[(variable, "automatic")]);
}

/// The file has the blocks of that version's `docs/pilot.md`, and its package added the variable.
#[test]
fn the_configuration_of_a_pilot_loads_unchanged() {
    let home = tempdir().unwrap();
    let text = include_str!("../../../released/01c0ec76/pilot.toml");
    // The watched folder must exist.
    let text = text.replace("/var/lib/permanence/import", home.path().to_str().unwrap());
    let file = home.path().join("own.toml");
    let load = |text: &str| {
        fs::write(&file, text).unwrap();
        let strict = ("PERMANENCE__STRICT".to_owned(), "true".to_owned());
        let config = Config::load(Some(&file), std::iter::once(strict)).unwrap();
        config.check_serving().unwrap();
        config.destruction_log().unwrap()
    };
    // Today's page lacks the key, and deleting it does not move the log.
    assert_eq!(load(&text), load(&text.replace("\ncheckpoints =", "\n# checkpoints =")));
}

#[test]
fn rulebook_check_accepts_the_option_strict_and_refuses_if_strict() {
    let home = tempdir().unwrap();
    let home = home.path();
    succeeds(home, &["rulebook", "new", "anytown"], &[]);
    let rulebook = fs::read_to_string(home.join("anytown.yaml")).unwrap();
    fs::write(home.join("anytown.yaml"), format!("{rulebook}\nstories: stories\n")).unwrap();
    fs::create_dir(home.join("stories")).unwrap();
    let story = "title: A case\nsteps:\n- day: 2026-01-05\n- social_worker createCase: { reference: CH-1 }\n";
    fs::write(home.join("stories/own.yaml"), story).unwrap();

    let check = ["rulebook", "check", "anytown.yaml"];
    let with_option = ["rulebook", "check", "anytown.yaml", "--strict"];
    assert_eq!(succeeds(home, &with_option, &[]), succeeds(home, &check, &[]));
    assert!(!succeeds(home, &["rulebook", "check", "--help"], &[]).contains("--strict"));

    for value in [true, false] {
        fs::write(home.join("stories/own.yaml"), format!("{story}  if_strict: {value}\n")).unwrap();
        let said = fails(home, &check, &[], "own.yaml:4: `if_strict` no longer exists");
        assert!(said.contains("delete each step with `if_strict: false`"), "{said}");
    }
}

#[tokio::test]
async fn migrate_prints_each_panel_without_an_appointed_chair() {
    const PANELS: [&str; 2] = ["early_permanence_panel", "fostering_panel"];
    let home = tempdir().unwrap();
    let settings = [("PERMANENCE__PLUGINS__LIBRARIES", &*pinned("dudley"))];
    let printed = || {
        let said = succeeds(home.path(), &["migrate"], &settings);
        PANELS.map(|panel| said.contains(&format!("No appointed chair: dudley, panel {panel}\n")))
    };
    let server = Process::start(home.path(), &settings);
    let clerk = server.client("dudley", Role::PanelAdministrator);
    assert_eq!(printed(), [true, true]);
    for (panel, left) in PANELS.into_iter().zip([[false, true], [false, false]]) {
        let chair = json!({ "panel": panel, "role": "panel_chair", "name": "Kit Example", "personRef": "chair-1" });
        clerk.post("/members", &chair).success().await;
        assert_eq!(printed(), left);
    }
}
