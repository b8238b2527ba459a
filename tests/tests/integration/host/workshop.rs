//! Builds the plugins for the tests.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, LazyLock, Mutex, OnceLock};
use std::time::Duration;

use permanence_api::plugins::file::Trust;
use permanence_api::plugins::problem::{LoadCode, LoadProblem, RefusedLibrary};
use permanence_api::plugins::{
    BreakerLimits, Council, Digest, LoadSettings, Loaded, PinnedLibrary, PoolLimits, Source, load,
};
use rustix::fs::Mode;
use tempfile::TempDir;

use crate::support;

/// The built plugins, by name. Each is built once.
type Built = BTreeMap<String, Arc<OnceLock<PathBuf>>>;

static WORKSHOP: LazyLock<TempDir> = LazyLock::new(protected_folder);
static BUILT: Mutex<Built> = Mutex::new(BTreeMap::new());

/// A temporary folder that the server trusts, with everything that is created in it, whatever the umask of the user is.
pub fn protected_folder() -> TempDir {
    rustix::process::umask(Mode::from_raw_mode(0o022));
    tempfile::tempdir().unwrap()
}

/// Builds `plugin.c`. A macro such as `WRONG_MAGIC` adds one fault; without macros the plugin is correct.
pub fn c_plugin(macros: &[&str]) -> PathBuf {
    c_plugin_with(macros, &rulebook())
}

/// As [`c_plugin`], with another rulebook.
pub fn c_plugin_with(macros: &[&str], rulebook: &str) -> PathBuf {
    let name = format!(
        "{}_{:.8}",
        macros.join("_").to_lowercase(),
        Digest::of(rulebook.as_bytes()).to_string()
    );
    let cell = Arc::clone(BUILT.lock().unwrap().entry(name.clone()).or_default());
    cell.get_or_init(|| compile(&name, macros, rulebook, &[])).clone()
}

/// The correct plugin with code that runs while the library is being loaded.
pub fn c_plugin_that_starts_with(name: &str, code: &str) -> PathBuf {
    let source = WORKSHOP.path().join(format!("{name}.c"));
    let text = format!(
        "#include <time.h>\n#include <unistd.h>\n\
         __attribute__((constructor)) static void first(void) {{ {code} }}\n"
    );
    std::fs::write(&source, text).unwrap();
    compile(name, &[], &rulebook(), &[source])
}

/// A plugin written with the SDK, from `bad-plugins/`.
pub fn rust_plugin(name: &str) -> PathBuf {
    support::library(&format!("examples/lib{name}.so"))
}

/// The rulebook of these plugins.
pub fn rulebook() -> String {
    std::fs::read_to_string(bad_plugins().join("anytown.json")).unwrap()
}

/// The `permanence` program, which loads libraries in a separate process first.
pub fn program() -> PathBuf {
    support::library("permanence")
}

/// Settings for these libraries: short time limits, files of the current user are trusted, and unsafe permissions are
/// an error, except in the build folder, whose permissions the tests do not choose.
pub fn settings(libraries: &[&Path]) -> LoadSettings {
    let pin = |file: &&Path| PinnedLibrary { file: file.to_path_buf(), sha256: digest(file) };
    let source = Source::Pinned(libraries.iter().map(pin).collect());
    let only_warn = libraries.iter().any(|file| file.starts_with(support::build_folder()));
    LoadSettings {
        trust: Trust { only_warn, ..Trust::development() },
        pool: PoolLimits {
            threads: 2,
            lost_threads: 2,
            queue: 16,
            budget: Duration::from_millis(1_500),
        },
        breaker: BreakerLimits { faults: 3, rest: Duration::from_secs(3_600) },
        ..LoadSettings::new(source, false, program())
    }
}

/// Loads the single library in the settings and returns its council.
pub fn council(settings: &LoadSettings) -> Arc<Council> {
    let Loaded { councils, refused } = load(settings).expect("the library loads");
    assert!(refused.is_empty());
    Arc::clone(councils.get("anytown").expect("the council of the rulebook"))
}

/// The problems of a library that does not load.
#[track_caller]
pub fn refusal(library: &Path) -> Vec<LoadProblem> {
    refusals(&settings(&[library])).remove(0).problems
}

/// The problems of libraries that do not load.
#[track_caller]
pub fn refusals(settings: &LoadSettings) -> Vec<RefusedLibrary> {
    load(settings).expect_err("libraries that are refused").refused
}

/// Asserts that a library is rejected with exactly this problem.
#[track_caller]
pub fn assert_refused(library: &Path, code: LoadCode, message: &str) {
    assert_eq!(refusal(library), [LoadProblem::new(code, message)]);
}

pub fn digest(file: &Path) -> Digest {
    std::fs::read(file).map_or(Digest::of(b""), |bytes| Digest::of(&bytes))
}

fn compile(name: &str, macros: &[&str], rulebook: &str, more: &[PathBuf]) -> PathBuf {
    let folder = WORKSHOP.path();
    let library = folder.join(format!("libpermanence_council_{name}.so"));
    let literal = folder.join(format!("{name}.inc"));
    std::fs::write(&literal, as_c_literal(rulebook)).unwrap();
    let output = Command::new("cc")
        .args([
            "-std=gnu11",
            "-Wall",
            "-Wno-unused",
            "-Werror",
            "-fPIC",
            "-shared",
            "-fvisibility=default",
            "-I",
        ])
        .arg(bad_plugins().join("../../plugins/abi/include"))
        .arg(format!("-DRULEBOOK_FILE=\"{}\"", literal.display()))
        .args(macros.iter().map(|name| format!("-D{name}")))
        .arg(bad_plugins().join("plugin.c"))
        .args(more)
        .arg("-o")
        .arg(&library)
        .output()
        .expect("a C compiler, which linking Rust needs too");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    library
}

fn as_c_literal(text: &str) -> String {
    let escaped = text.replace('\\', r"\\").replace('"', r#"\""#).replace('\n', "\\n\"\n\"");
    format!("\"{escaped}\"")
}

fn bad_plugins() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("bad-plugins")
}
