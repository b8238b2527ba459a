//! The commands on the server's files name the path or the key that is wrong.

use super::{fails, run, succeeds};

#[test]
fn commands_name_the_path() {
    let home = tempfile::tempdir().unwrap();
    let home = &home.path().canonicalize().unwrap();
    let said = succeeds(home, &["migrate"], &[("PERMANENCE__DATABASE__URL", "data/permanence.db")]);
    let created = format!("Created a new, empty database: {}/data/permanence.db", home.display());
    assert!(said.contains(&created), "{said}");

    // Modes do not stop root, but a name that is too long and a loop of links do.
    let long = "x".repeat(250);
    fails(home, &["backup", &long], &[], &format!("{long} cannot be written"));
    fails(home, &["restore", "copy"], &[], "copy: No such file");
    std::fs::create_dir(home.join("copy")).unwrap();
    fails(home, &["restore", "copy"], &[], "copy is not a backup");
    std::os::unix::fs::symlink("permanence.db", home.join("copy/permanence.db")).unwrap();
    fails(home, &["restore", "copy"], &[], "copy/permanence.db: ");
    let postgres = [("PERMANENCE__DATABASE__URL", "postgres://localhost/unused")];
    fails(home, &["backup", "new"], &postgres, "docs/restoring.md");

    fails(home, &["redactions", "apply"], &[("PERMANENCE__COPY", "true")], "name the live log");
    fails(home, &["redactions", "apply", "copy"], &[], "copy has no destruction log");
    let said =
        succeeds(home, &["redactions", "apply"], &[("PERMANENCE__DATABASE__CHECKPOINTS", "new")]);
    assert!(said.contains("Warning: new has no destruction log"), "{said}");
}

#[test]
fn the_check_finds_an_unknown_council_and_a_misplaced_key() {
    let home = tempfile::tempdir().unwrap();
    let check = |text: &str| {
        std::fs::write(home.path().join("own.toml"), text).unwrap();
        run(home.path(), &["--config", "own.toml", "config", "check"], &[]).1
    };
    // A provider that closes each connection.
    let provider = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = provider.local_addr().unwrap();
    std::thread::spawn(move || provider.incoming().for_each(drop));
    let issuer = format!(
        "[[auth.issuers]]\nissuer = 'http://{address}'\nalgorithms = ['RS256']\n\
        councils = ['derby', 'anytown']\n[auth.issuers.roles]"
    );
    let said = check(&issuer);
    assert!(said.contains("warning `auth.issuers[0].councils` names anytown"), "{said}");
    assert!(!said.contains("names derby"), "{said}");
    for section in [issuer.as_str(), "[plugins]"] {
        let said = check(&format!("{section}\ncopy = true"));
        assert!(said.contains("put `copy` above all sections"), "{said}");
    }
}
