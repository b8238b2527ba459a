//! In an empty folder and without a configuration, the program says what to type.

use std::path::Path;
use std::process::{Command, Output};

use tokio::net::TcpSocket;

use crate::support::{library, pinned};

const DEVELOPMENT: (&str, &str) = ("PERMANENCE__MODE", "development");
const EXPORT: &str = "`export PERMANENCE__MODE=development`";

fn run(program: &Path, home: &Path, line: &str, settings: &[(&str, &str)]) -> Output {
    let mut command = Command::new(program);
    command.args(line.split(' ')).current_dir(home).envs(settings.iter().copied());
    command.output().expect("the program starts")
}

fn printed(output: &Output) -> String {
    [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes)).concat()
}

#[track_caller]
fn succeeds(home: &Path, line: &str, settings: &[(&str, &str)]) -> String {
    let output = run(&library("permanence"), home, line, settings);
    assert!(output.status.success(), "{line}: {}", printed(&output));
    printed(&output)
}

#[track_caller]
fn advises(home: &Path, line: &str, settings: &[(&str, &str)], hint: &str) {
    let output = run(&library("permanence"), home, line, settings);
    let text = printed(&output);
    assert_eq!(output.status.code(), Some(1), "{line}: {text}");
    assert!(text.contains(hint), "{line}: {hint} is not in {text}");
}

#[test]
fn the_help_begins_with_sandbox_demo_report_and_serve() {
    let help = succeeds(Path::new("."), "--help", &[]);
    let commands = help.lines().skip_while(|line| *line != "Commands:").skip(1);
    let names: Vec<_> = commands.filter_map(|line| line.split_whitespace().next()).collect();
    assert!(names.starts_with(&["sandbox", "demo", "report", "serve"]), "{help}");
}

#[test]
fn a_command_that_lacks_a_token_says_how_to_get_one() {
    let home = tempfile::tempdir().expect("a folder");
    succeeds(home.path(), "rulebook new anytown", &[]);
    for line in ["import returns --council derby", "rulebook compare anytown.yaml"] {
        let output = run(&library("permanence"), home.path(), line, &[]);
        let text = printed(&output);
        assert_eq!(output.status.code(), Some(2), "{line}: {text}");
        assert!(text.contains("`permanence token`"), "{line}: {text}");
    }
}

#[test]
fn a_command_that_lacks_a_setting_or_a_file_says_what_to_type() {
    let home = tempfile::tempdir().expect("a folder");
    for (line, hint) in [
        ("serve", "`permanence sandbox`"),
        ("serve", EXPORT),
        ("serve", "`permanence plugin export "),
        ("serve --config lost.toml", "PERMANENCE_CONFIG"),
        ("token --council derby --role auditor", EXPORT),
        ("config check", "failed  plugins: no council is configured. For an installed service"),
        ("backup copy", "`permanence migrate --new`"),
        ("checkpoint", "`permanence migrate --new`"),
        ("verify", "`permanence migrate --new`"),
        ("redactions export", "`permanence migrate --new`"),
        ("verify --checkpoint kept", "`permanence checkpoint`"),
        ("restore copy", "`permanence backup`"),
        ("secrets discard-lost", "`openssl rand -hex 32`"),
        ("report returns --out week.html", "`permanence invent "),
        ("report . --out week.html", "`permanence invent "),
        ("report . --out week.html --since week.html", "leave out --since"),
        ("rulebook check anytown.yaml", "`permanence rulebook new anytown`"),
        ("openapi --check", "--file"),
    ] {
        advises(home.path(), line, &[], hint);
    }
}

#[test]
fn the_hints_lead_to_a_development_server() {
    let home = tempfile::tempdir().expect("a folder");
    let derby = pinned("derby");
    let council = ("PERMANENCE__PLUGINS__LIBRARIES", derby.as_str());
    advises(home.path(), "serve", &[council], "`[[auth.issuers]]`");
    advises(home.path(), "jobs run", &[], "`permanence migrate --new`");
    succeeds(home.path(), "migrate", &[]);
    advises(home.path(), "jobs run", &[], EXPORT);

    let settings = [DEVELOPMENT, council];
    succeeds(home.path(), "token --council derby --role auditor", &settings);
    succeeds(home.path(), "config check", &settings);
    for line in ["jobs run --council nowhere", "coverage --council nowhere"] {
        advises(home.path(), line, &settings, "choose one of: derby");
    }
    advises(home.path(), "evaluate lost.ndjson", &settings, "`permanence invent ");
}

#[test]
fn a_program_without_councils_says_how_to_get_them() {
    // A hard link needs the same file system, and is quicker than a copy.
    let home = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).expect("a folder");
    let alone = home.path().join("permanence");
    std::fs::hard_link(library("permanence"), &alone).expect("a link");
    let child = r#"{"council": "derby", "facts": {}}"#;
    std::fs::write(home.path().join("children.ndjson"), child).expect("a file");
    succeeds(home.path(), "migrate", &[]);
    for line in [
        "config check",
        "coverage",
        "evaluate children.ndjson",
        "invent",
        "jobs run",
        "report . --council derby --out week.html",
    ] {
        let output = run(&alone, home.path(), line, &[DEVELOPMENT]);
        let text = printed(&output);
        assert_eq!(output.status.code(), Some(1), "{line}: {text}");
        assert!(text.contains("`cargo install --git`"), "{line}: {text}");
    }
    let empty = [("PERMANENCE__PLUGINS__FOLDER", ".")];
    advises(home.path(), "invent", &empty, "`permanence plugin export FOLDER`");
}

#[tokio::test]
async fn import_without_a_server_says_how_to_name_one() {
    let home = tempfile::tempdir().expect("a folder");
    std::fs::write(home.path().join("header.csv"), "CHILD,SEX,DOB\n").expect("a file");
    // The port is reserved, but accepts no connection.
    let socket = TcpSocket::new_v4().expect("a socket");
    socket.bind(([127, 0, 0, 1], 0).into()).expect("a port");
    let address = socket.local_addr().expect("an address");
    let line = format!("import --council derby --token unused --url http://{address} header.csv");
    advises(home.path(), &line, &[], "--url or PERMANENCE_URL");
}
