//! The templates for a new rulebook, and for a new plugin: that rulebook with one coded rule and its tests.

use std::fs;
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};

use flate2::read::ZlibDecoder;
use permanence_core::CouncilCode;

/// The files of the template, by their path in the new crate. Words in double braces are replaced.
const FILES: [(&str, &str); 9] = [
    ("Cargo.toml", include_str!("../../../../plugins/sdk/template/Cargo.toml.txt")),
    ("README.md", include_str!("../../../../plugins/sdk/template/README.md.txt")),
    ("build.rs", include_str!("../../../../plugins/sdk/template/build.rs.txt")),
    ("src/lib.rs", include_str!("../../../../plugins/sdk/template/lib.rs.txt")),
    ("src/rules.rs", include_str!("../../../../plugins/sdk/template/rules.rs.txt")),
    ("rulebook/coded.yaml", include_str!("../../../../plugins/sdk/template/coded.yaml.txt")),
    ("stories/quorum.yaml", include_str!("../../../../plugins/sdk/template/story.yaml.txt")),
    ("tests/examples.rs", include_str!("../../../../plugins/sdk/template/examples.rs.txt")),
    ("rulebook/council.yaml", RULEBOOK),
];
const RULEBOOK: &str = include_str!("../../../../plugins/sdk/template/council.yaml.txt");
const LAW_ONLY: &str = include_str!("../../../../plugins/sdk/template/law.yaml.txt");

/// The folder of a new plugin that has the SDK, and the crate in it that the plugin uses.
const SDK_FOLDER: &str = "sdk";
const SDK_CRATE: &str = "sdk/permanence-plugin";

/// A small rulebook to start from.
pub fn rulebook(council: &CouncilCode) -> String {
    fill_in(RULEBOOK, council, Path::new(""))
}

/// A rulebook that a council can use as it is: the law, and one panel without rules of its own.
pub fn law_only(council: &CouncilCode) -> String {
    fill_in(LAW_ONLY, council, Path::new(""))
}

/// Creates a plugin for a council in a new folder. It uses the SDK at a path, by default that of this checkout.
pub fn write(council: &CouncilCode, folder: &Path, sdk: Option<&Path>) -> io::Result<()> {
    let sdk = match sdk {
        Some(sdk) => sdk.canonicalize().map_err(|error| {
            io::Error::new(error.kind(), format!("the SDK at {}: {error}", sdk.display()))
        })?,
        None => sdk_of_this_checkout()?,
    };
    write_crate(council, folder, &sdk)
}

/// Creates a plugin with its own copy of the SDK, from the archive that `api/build.rs` makes.
pub fn write_with_sdk(council: &CouncilCode, folder: &Path, archive: &[u8]) -> io::Result<()> {
    write_crate(council, folder, Path::new(SDK_CRATE))?;
    let mut files = String::new();
    ZlibDecoder::new(archive).read_to_string(&mut files)?;
    let mut parts = files.split('\0');
    while let Some((name, text)) = parts.next().zip(parts.next()) {
        // The SDK's `Cargo.lock` becomes that of the whole plugin.
        let within = if name == "Cargo.lock" { "" } else { SDK_FOLDER };
        write_file(&folder.join(within).join(name), text)?;
    }
    Ok(())
}

fn write_crate(council: &CouncilCode, folder: &Path, sdk: &Path) -> io::Result<()> {
    if folder.exists() {
        return Err(io::Error::other(format!("{} already exists", folder.display())));
    }
    for (name, text) in FILES {
        write_file(&folder.join(name), &fill_in(text, council, sdk))?;
    }
    Ok(())
}

fn write_file(path: &Path, text: &str) -> io::Result<()> {
    let written =
        path.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::write(path, text));
    written.map_err(|error| io::Error::new(error.kind(), format!("{}: {error}", path.display())))
}

fn fill_in(text: &str, council: &CouncilCode, sdk: &Path) -> String {
    let code = council.as_str();
    let words: Vec<String> = code.split('-').map(capitalised).collect();
    let place = words.join(" ");
    text.replace("{{sdk}}", &sdk.display().to_string())
        .replace("{{code}}", code)
        .replace("{{file}}", &code.replace('-', "_"))
        .replace("{{name}}", &format!("{place} Council"))
        .replace("{{place}}", &place)
        .replace("{{Type}}", &words.concat())
        .replace("{{CLAUSES}}", &words.concat().to_uppercase().chars().take(3).collect::<String>())
}

fn capitalised(word: &str) -> String {
    let mut letters = word.chars();
    letters.next().map(|first| first.to_uppercase().chain(letters).collect()).unwrap_or_default()
}

/// The SDK in the checkout that this program was built from.
fn sdk_of_this_checkout() -> io::Result<PathBuf> {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../plugins/sdk").canonicalize().map_err(|_| {
        io::Error::other("the SDK was not found next to this program's source code; give the path of the crate permanence-plugin with --sdk")
    })
}
