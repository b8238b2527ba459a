//! The template for a new plugin: a crate that builds and passes its tests, with a declarative rule and a coded rule.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use permanence_core::CouncilCode;

/// The files of the template, by their path in the new crate. Words in double braces are replaced.
const FILES: [(&str, &str); 13] = [
    ("Cargo.toml", include_str!("../../../../plugins/sdk/template/Cargo.toml.txt")),
    ("README.md", include_str!("../../../../plugins/sdk/template/README.md.txt")),
    ("build.rs", include_str!("../../../../plugins/sdk/template/build.rs.txt")),
    ("src/lib.rs", include_str!("../../../../plugins/sdk/template/lib.rs.txt")),
    (
        "src/rules/quarter_of_year.rs",
        include_str!("../../../../plugins/sdk/template/quarter_of_year.rs.txt"),
    ),
    ("rulebook/council.yaml", include_str!("../../../../plugins/sdk/template/council.yaml.txt")),
    ("rulebook/clauses.yaml", include_str!("../../../../plugins/sdk/template/clauses.yaml.txt")),
    (
        "rulebook/checkpoints.yaml",
        include_str!("../../../../plugins/sdk/template/checkpoints.yaml.txt"),
    ),
    ("register.csv", include_str!("../../../../plugins/sdk/template/register.csv.txt")),
    ("cases/clauses.yaml", include_str!("../../../../plugins/sdk/template/cases.yaml.txt")),
    (
        "stories/permanence_plan.yaml",
        include_str!("../../../../plugins/sdk/template/story.yaml.txt"),
    ),
    ("tests/register.rs", include_str!("../../../../plugins/sdk/template/register.rs.txt")),
    ("POLICY.md", include_str!("../../../../plugins/sdk/template/POLICY.md.txt")),
];

/// Creates a plugin for a council in a new folder.
pub fn write(council: &CouncilCode, folder: &Path, sdk: Option<&Path>) -> io::Result<()> {
    if folder.exists() {
        return Err(io::Error::other(format!("{} already exists", folder.display())));
    }
    let sdk = match sdk {
        Some(sdk) => sdk.canonicalize()?,
        None => sdk_of_this_checkout()?,
    };
    for (name, text) in FILES {
        let path = folder.join(name);
        if let Some(parent) = path.parent() {
            fs::create_dir_all(parent)?;
        }
        fs::write(path, fill_in(text, council, &sdk))?;
    }
    Ok(())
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
        .replace("{{CLAUSES}}", &words.concat().to_uppercase())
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
