//! Puts the councils' libraries into the program, compressed.
//!
//! `cargo install` copies a program and nothing else, and without councils the program could answer nothing. So this script builds
//! the libraries in a folder of its own. It finds their crates by their common prefix and names no council.
//! They are not linked in, because these councils would then work differently from all others.
//!
//! `PERMANENCE_EMBED_COUNCILS` changes this:
//!
//! - `no` leaves the libraries out. `.cargo/config.toml` sets it for work in a checkout, where they lie beside the program;
//!   `cargo install --git` does not read that file.
//! - A folder: the libraries in it are taken as they are, and nothing is built.

use std::env;
use std::error::Error;
use std::fmt::Write as _;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

use flate2::Compression;
use flate2::write::ZlibEncoder;

const VARIABLE: &str = "PERMANENCE_EMBED_COUNCILS";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rerun-if-env-changed={VARIABLE}");
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let libraries = match env::var(VARIABLE).unwrap_or_default().as_str() {
        "no" => Vec::new(),
        "" | "yes" => libraries(&build(&out)?)?,
        folder => libraries(Path::new(folder))?,
    };
    let mut code = String::from("&[\n");
    for library in libraries {
        let name =
            library.file_name().and_then(|name| name.to_str()).ok_or("a name is not text")?;
        let packed = out.join(name).with_extension("z");
        pack(&library, &packed)?;
        writeln!(
            code,
            "EmbeddedLibrary {{ name: {name:?}, packed: include_bytes!({packed:?}) }},"
        )?;
    }
    code.push_str("]\n");
    Ok(fs::write(out.join("embedded_libraries.rs"), code)?)
}

/// Builds the libraries and returns their folder.
fn build(out: &Path) -> Result<PathBuf, Box<dyn Error>> {
    let root = Path::new(&env::var("CARGO_MANIFEST_DIR")?).join("../..");
    for part in ["plugins", "core", "Cargo.toml", "Cargo.lock"] {
        println!("cargo::rerun-if-changed={}", root.join(part).display());
    }
    let (profile, folder) = match env::var("PROFILE")?.as_str() {
        "release" => ("councils", "councils"),
        _ => ("dev", "debug"),
    };
    // With `--target`, Cargo cannot reuse the crates that it compiled for build scripts. So the option is passed only if the
    // program itself is built with it.
    let target = Some(env::var("TARGET")?).filter(|it| out.iter().any(|part| part == it.as_str()));
    // The build of this program holds the lock of its own target folder, so the libraries need another one.
    let built = out.join("councils");
    let status = Command::new(env::var("CARGO")?)
        .args(["build", "--locked", "--package", "permanence-council-*", "--profile", profile])
        .args(target.iter().flat_map(|target| ["--target", target]))
        .arg("--target-dir")
        .arg(&built)
        .arg("--manifest-path")
        .arg(root.join("Cargo.toml"))
        .status()?;
    if !status.success() {
        return Err(format!("the councils' libraries could not be built ({status})").into());
    }
    Ok(built.join(target.unwrap_or_default()).join(folder))
}

/// The councils' libraries in a folder, sorted by name.
fn libraries(folder: &Path) -> Result<Vec<PathBuf>, Box<dyn Error>> {
    let failed = |error| format!("{VARIABLE}: {} cannot be read: {error}", folder.display());
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).map_err(failed)? {
        let path = entry?.path();
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        let is_library = name.ends_with(".so") || name.ends_with(".dylib");
        if name.starts_with("libpermanence_council_") && is_library {
            println!("cargo::rerun-if-changed={}", path.display());
            found.push(path);
        }
    }
    if found.is_empty() {
        return Err(format!("there is no council's library in {}", folder.display()).into());
    }
    found.sort();
    Ok(found)
}

fn pack(from: &Path, to: &Path) -> io::Result<()> {
    let mut packer = ZlibEncoder::new(File::create(to)?, Compression::default());
    io::copy(&mut File::open(from)?, &mut packer)?;
    packer.finish()?.sync_all()
}
