//! The program and the libraries that the tests start and load.

use std::path::PathBuf;
use std::process::Command;
use std::sync::LazyLock;

/// The folder that cargo builds into.
pub fn build_folder() -> PathBuf {
    let test = std::env::current_exe().expect("this test has a path");
    let folder = test.ancestors().find(|it| it.join(".cargo-lock").exists());
    folder.expect("it lies below target/<profile>").to_owned()
}

/// A file that the workspace's build makes, such as the program or a council's library.
pub fn library(name: &str) -> PathBuf {
    static BUILT: LazyLock<Result<(), String>> = LazyLock::new(build);
    if let Err(said) = &*BUILT {
        panic!("the workspace does not build:\n{said}");
    }
    let path = build_folder().join(name);
    assert!(path.exists(), "{name} has not been built: run `./test build`");
    path
}

/// `cargo test` does not put the program and the plugins into the build folder, and does not replace old ones.
fn build() -> Result<(), String> {
    // `./test` has built them, and so must whoever starts the tests without cargo.
    let is_built = std::env::var("PERMANENCE_BUILT").is_ok_and(|built| built == "yes");
    let Some(cargo) = std::env::var_os("CARGO").filter(|_| !is_built) else { return Ok(()) };
    let folder = build_folder();
    let profile = folder.file_name().filter(|name| *name != "debug").unwrap_or("dev".as_ref());
    // With the examples, dependencies have the same features as for the tests, and are not compiled again.
    let output = Command::new(cargo)
        .args(["build", "--workspace", "--lib", "--bins", "--examples", "--profile"])
        .arg(profile)
        .arg("--target-dir")
        .arg(folder.parent().expect("the target folder"))
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .output()
        .expect("cargo runs");
    if output.status.success() {
        Ok(())
    } else {
        Err(String::from_utf8_lossy(&output.stderr).into_owned())
    }
}
