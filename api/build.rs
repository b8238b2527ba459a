//! Puts the SDK into the program for `permanence plugin new`, and sets the options of the linker.

use std::collections::BTreeMap;
use std::error::Error;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use flate2::Compression;
use flate2::write::ZlibEncoder;
use toml::{Table, Value};

type Outcome<T> = Result<T, Box<dyn Error>>;

/// The crates of the SDK, each with its folder in the repository.
const CRATES: [(&str, &str); 3] = [
    ("permanence-core", "core"),
    ("permanence-plugin-abi", "plugins/abi"),
    ("permanence-plugin", "plugins/sdk"),
];

fn main() -> Outcome<()> {
    println!("cargo::rerun-if-changed=build.rs");
    if reads_packed_relocations() {
        println!("cargo::rustc-link-arg-bins=-Wl,-z,pack-relative-relocs");
    }
    // Windows would give the main thread 1 MiB of stack, and the commands are tested with the 8 MiB of Linux.
    if env::var("TARGET")?.ends_with("windows-gnu") {
        println!("cargo::rustc-link-arg-bins=-Wl,--stack,{}", 8 << 20);
    }
    // The archive has each name and each text, followed by a zero byte.
    let mut archive = ZlibEncoder::new(Vec::new(), Compression::best());
    for (name, text) in sdk(&Path::new(&env::var("CARGO_MANIFEST_DIR")?).join(".."))? {
        if text.contains('\0') {
            return Err(format!("{name} is not a text").into());
        }
        write!(archive, "{name}\0{text}\0")?;
    }
    Ok(fs::write(PathBuf::from(env::var("OUT_DIR")?).join("sdk.z"), archive.finish()?)?)
}

/// The files of the SDK by their names in the archive.
fn sdk(root: &Path) -> Outcome<BTreeMap<String, String>> {
    let mut files = BTreeMap::new();
    for name in ["Cargo.lock", "LICENSE"] {
        add(&root.join(name), name, &mut files)?;
    }
    let workspace = manifest(root)?.remove("workspace").ok_or("there is no workspace")?;
    for (name, folder) in CRATES {
        let folder = root.join(folder);
        for entry in names_in(&folder)? {
            if !["tests", "target", "Cargo.toml"].contains(&entry.as_str()) {
                add(&folder.join(&entry), &format!("{name}/{entry}"), &mut files)?;
            }
        }
        let alone = standing_alone(manifest(&folder)?, &workspace)?;
        files.insert(format!("{name}/Cargo.toml"), alone.to_string());
    }
    Ok(files)
}

fn add(path: &Path, name: &str, files: &mut BTreeMap<String, String>) -> Outcome<()> {
    if !path.is_dir() {
        files.insert(name.to_owned(), read(path)?);
        return Ok(());
    }
    println!("cargo::rerun-if-changed={}", path.display());
    let mut entries = names_in(path)?.into_iter();
    entries.try_for_each(|entry| add(&path.join(&entry), &format!("{name}/{entry}"), files))
}

/// The entries of a folder, without the hidden ones.
fn names_in(folder: &Path) -> Outcome<Vec<String>> {
    let name = |entry: fs::DirEntry| entry.file_name().to_string_lossy().into_owned();
    let names: Result<Vec<String>, _> = fs::read_dir(folder)?.map(|it| it.map(name)).collect();
    Ok(names?.into_iter().filter(|name| !name.starts_with('.')).collect())
}

fn read(path: &Path) -> Outcome<String> {
    println!("cargo::rerun-if-changed={}", path.display());
    Ok(fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))?)
}

fn manifest(folder: &Path) -> Outcome<Table> {
    Ok(read(&folder.join("Cargo.toml"))?.parse()?)
}

/// A manifest with what it inherits from the workspace, and without what only its tests need.
fn standing_alone(mut manifest: Table, workspace: &Value) -> Outcome<Table> {
    manifest.remove("dev-dependencies");
    manifest.remove("lints");
    for (section, shared) in [
        ("package", "package"),
        ("dependencies", "dependencies"),
        ("build-dependencies", "dependencies"),
    ] {
        let entries = manifest.get_mut(section).and_then(Value::as_table_mut);
        for (name, entry) in entries.into_iter().flatten() {
            let Some(own) = entry.as_table_mut() else { continue };
            if own.remove("workspace").is_none() {
                continue;
            }
            let inherited = workspace.get(shared).and_then(|all| all.get(name));
            match inherited.ok_or(format!("the workspace has no {name}"))?.clone() {
                value if section == "package" => *entry = value,
                Value::Table(inherited) => inherit(own, inherited, name),
                version => _ = own.insert("version".to_owned(), version),
            }
        }
    }
    Ok(manifest)
}

/// Adds the workspace's entry for a dependency to a crate's own.
fn inherit(own: &mut Table, inherited: Table, name: &str) {
    for (key, value) in inherited {
        match (own.get_mut(&key), value) {
            (Some(Value::Array(features)), Value::Array(more)) => features.extend(more),
            _ if key == "path" => _ = own.insert(key, format!("../{name}").into()),
            (_, value) => _ = own.insert(key, value),
        }
    }
}

/// Whether the program is built for this machine, and its C library reads the short form of the addresses that it corrects at each
/// start. The long form has more than a megabyte.
fn reads_packed_relocations() -> bool {
    let minor = || {
        let said = Command::new("getconf").arg("GNU_LIBC_VERSION").output().ok()?.stdout;
        str::from_utf8(&said).ok()?.trim().strip_prefix("glibc 2.")?.parse::<u32>().ok()
    };
    env::var("HOST") == env::var("TARGET") && minor().is_some_and(|minor| minor >= 36)
}
