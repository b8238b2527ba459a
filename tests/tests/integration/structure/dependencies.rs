//! Dependencies between the crates: `core` and the ABI have none, the SDK depends on both, a council on `core` and the SDK,
//! the loader on `core`, `os` and the ABI, the server's subjects on each other in one direction, and no crate depends on a council.

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

use serde_json::Value;

use super::{assert_finds, assert_none, root};

/// Crates that would bring IO, an async runtime, a clock of its own or a database into the domain.
const NOT_IN_CORE: &[&str] = &[
    "actix",
    "async",
    "axum",
    "diesel",
    "futures",
    "hyper",
    "libloading",
    "libsqlite3-sys",
    "mio",
    "postgres",
    "reqwest",
    "rusqlite",
    "rustix",
    "socket2",
    "sqlx",
    "tempfile",
    "tokio",
    "ureq",
];

/// Crates that would bring HTTP or a database into the loader.
const NOT_IN_HOST: &[&str] = &["actix", "diesel", "libsqlite3-sys", "postgres", "tokio-postgres"];

/// What the crates of the server build on.
const BASE: [&str; 7] = ["core", "api-macros", "os", "host", "pages", "returns", "store"];

/// The crates of the server, level by level. Each may depend on those of the levels before it.
const LEVELS: [&[&str]; 8] = [
    &["service"],
    &["http"],
    &["policy", "cases"],
    &["panel"],
    &["events", "imports", "drift"],
    &["case-file", "reports"],
    &["play"],
    &["api"],
];

/// The workspace crates that a crate may name in its manifest.
fn allowed(name: &str) -> Option<Vec<String>> {
    let short = name.strip_prefix("permanence-")?;
    if short == "tests" {
        let all = BASE.iter().chain(LEVELS.into_iter().flatten()).chain(&["plugin", "plugin-abi"]);
        return Some(all.map(|name| format!("permanence-{name}")).collect());
    }
    let Some(level) = LEVELS.iter().position(|level| level.contains(&short)) else {
        return Some(allowed_outside_server(name)?.iter().map(ToString::to_string).collect());
    };
    let below = BASE.iter().chain(LEVELS.into_iter().take(level).flatten());
    // The program reads rulebook files with the same code as a plugin's build.
    let sdk = (short == "api").then_some(&"plugin");
    Some(below.chain(sdk).map(|name| format!("permanence-{name}")).collect())
}

fn allowed_outside_server(name: &str) -> Option<&'static [&'static str]> {
    Some(match name {
        "permanence-core"
        | "permanence-plugin-abi"
        | "permanence-api-macros"
        | "permanence-os"
        | "permanence-pages" => &[],
        "permanence-plugin" => &["permanence-core", "permanence-plugin-abi"],
        "permanence-host" => &["permanence-core", "permanence-os", "permanence-plugin-abi"],
        "permanence-store" => &["permanence-core", "permanence-os"],
        "permanence-returns" | "permanence-same-features" => &["permanence-core"],
        council if council.starts_with("permanence-council-") => {
            &["permanence-core", "permanence-plugin"]
        }
        _ => return None,
    })
}

/// What depends on what, by crate name.
struct Tree {
    /// The crates of this repository, each with all workspace crates in its manifest.
    members: BTreeMap<String, BTreeSet<String>>,
    /// For each crate that is built here, what it links or runs at build time; without dev-dependencies.
    links: BTreeMap<String, BTreeSet<String>>,
}

impl Tree {
    fn read() -> Self {
        let rustc =
            Command::new("rustc").arg("-vV").current_dir(root()).output().expect("rustc runs");
        let host = String::from_utf8(rustc.stdout).unwrap();
        let host = host
            .lines()
            .find_map(|line| line.strip_prefix("host: "))
            .expect("rustc names its host")
            .to_owned();
        let cargo = std::env::var("CARGO").unwrap_or_else(|_| "cargo".to_owned());
        // Crates of other platforms were never fetched, and a closed machine could not fetch them now.
        let output = Command::new(cargo)
            .args(["metadata", "--locked", "--format-version", "1", "--filter-platform", &host])
            .current_dir(root())
            .output()
            .expect("cargo runs");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        Self::parse(&serde_json::from_slice(&output.stdout).unwrap())
    }

    fn parse(metadata: &Value) -> Self {
        let text = |value: &Value| value.as_str().unwrap().to_owned();
        let names: BTreeMap<String, String> =
            list(&metadata["packages"]).map(|p| (text(&p["id"]), text(&p["name"]))).collect();
        let member_ids: BTreeSet<String> = list(&metadata["workspace_members"]).map(text).collect();
        let member_names: BTreeSet<&String> = member_ids.iter().map(|id| &names[id]).collect();
        let members = list(&metadata["packages"])
            .filter(|p| member_ids.contains(&text(&p["id"])))
            .map(|p| {
                let named = list(&p["dependencies"]).map(|d| text(&d["name"]));
                (text(&p["name"]), named.filter(|n| member_names.contains(n)).collect())
            })
            .collect();
        let mut links: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for node in list(&metadata["resolve"]["nodes"]) {
            let to = links.entry(names[&text(&node["id"])].clone()).or_default();
            let package = list(&metadata["packages"]).find(|it| it["id"] == node["id"]).unwrap();
            for dep in list(&node["deps"]) {
                let name = &names[&text(&dep["pkg"])];
                if list(&dep["dep_kinds"]).any(|kind| kind["kind"] != "dev")
                    && is_turned_on(package, &node["features"], name)
                {
                    to.insert(name.clone());
                }
            }
        }
        Self { members, links }
    }

    /// All that `name` links, directly or not.
    fn closure(&self, name: &str) -> BTreeSet<&str> {
        let mut seen = BTreeSet::new();
        let mut open = vec![name];
        while let Some(next) = open.pop() {
            for to in self.links.get(next).into_iter().flatten() {
                if seen.insert(to.as_str()) {
                    open.push(to);
                }
            }
        }
        seen
    }

    fn wrong_dependencies(&self) -> Vec<String> {
        let mut found = Vec::new();
        for (member, named) in &self.members {
            match allowed(member) {
                None => found.push(format!(
                    "{member} is not listed: add to this test what it may depend on"
                )),
                Some(may) => found.extend(
                    named
                        .iter()
                        .filter(|to| !may.contains(to))
                        .map(|to| format!("{member} depends on {to}")),
                ),
            }
        }
        found
    }

    fn wrong_in_core(&self) -> Vec<String> {
        self.wrong_links("permanence-core", NOT_IN_CORE)
    }

    fn wrong_links(&self, member: &str, forbidden: &[&str]) -> Vec<String> {
        self.closure(member)
            .into_iter()
            .filter(|name| {
                forbidden.iter().any(|no| name == no || name.starts_with(&format!("{no}-")))
            })
            .map(|name| format!("{member} links {name}"))
            .collect()
    }
}

/// Whether a package with these features uses a dependency. Cargo also lists an optional one that is only named as `NAME?/FEATURE`.
fn is_turned_on(package: &Value, features: &Value, name: &str) -> bool {
    let wanted = list(features).flat_map(|it| list(&package["features"][it.as_str().unwrap()]));
    let wanted: Vec<&str> = wanted.filter_map(Value::as_str).collect();
    list(&package["dependencies"]).filter(|it| it["name"] == name && it["kind"] != "dev").any(
        |it| {
            let name = it["rename"].as_str().unwrap_or(name);
            let turns_on = |value: &&str| {
                value.strip_prefix("dep:").or_else(|| Some(value.split_once('/')?.0)) == Some(name)
            };
            it["optional"] != true || wanted.iter().any(turns_on)
        },
    )
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn tree(members: &[(&str, &[&str])], links: &[(&str, &[&str])]) -> Tree {
    let own = |pairs: &[(&str, &[&str])]| {
        pairs
            .iter()
            .map(|(from, to)| {
                ((*from).to_owned(), to.iter().map(|name| (*name).to_owned()).collect())
            })
            .collect()
    };
    Tree { members: own(members), links: own(links) }
}

#[test]
fn crates_depend_only_on_what_they_may() {
    let tree = Tree::read();
    assert!(tree.members.len() >= 8, "the tree was not read: {:?}", tree.members.keys());
    assert_none(&tree.wrong_dependencies());
}

#[test]
fn a_dependency_on_a_council_is_found() {
    let tree = tree(&[("permanence-api", &["permanence-core", "permanence-council-anytown"])], &[]);
    assert_finds(
        &tree.wrong_dependencies(),
        "permanence-api depends on permanence-council-anytown",
    );
}

#[test]
fn a_dependency_that_points_upwards_is_found() {
    let tree = tree(&[("permanence-cases", &["permanence-http", "permanence-panel"])], &[]);
    assert_finds(&tree.wrong_dependencies(), "permanence-cases depends on permanence-panel");
}

#[test]
fn a_dependency_of_core_is_found() {
    let tree = tree(&[("permanence-core", &["permanence-plugin-abi"])], &[]);
    assert_finds(&tree.wrong_dependencies(), "permanence-core depends on permanence-plugin-abi");
}

#[test]
fn a_crate_that_is_not_listed_is_found() {
    assert_finds(
        &tree(&[("permanence-utils", &[])], &[]).wrong_dependencies(),
        "permanence-utils is not listed",
    );
}

#[test]
fn core_links_no_io() {
    let tree = Tree::read();
    assert!(tree.closure("permanence-core").contains("serde"), "the links of core were not read");
    assert_none(&tree.wrong_in_core());
}

#[test]
fn the_loader_links_no_server_and_no_database() {
    let tree = Tree::read();
    assert!(tree.closure("permanence-host").contains("libloading"), "its links were not read");
    assert_none(&tree.wrong_links("permanence-host", NOT_IN_HOST));
}

#[test]
fn io_behind_a_harmless_crate_is_found() {
    let tree =
        tree(&[], &[("permanence-core", &["dates"]), ("dates", &["tokio-postgres", "tokiolike"])]);
    assert_finds(&tree.wrong_in_core(), "permanence-core links tokio-postgres");
}

/// A dev-dependency is not linked, and neither is an optional dependency that no feature turns on.
#[test]
fn the_reader_tells_kinds_of_dependencies_apart() {
    let metadata = serde_json::json!({
        "workspace_members": ["core 1"],
        "packages": [
            {"id": "core 1", "name": "permanence-core", "features": {"std": ["dep:mio", "diesel?/std"]},
                "dependencies": [{"name": "tokio"}, {"name": "mio", "optional": true}, {"name": "diesel", "optional": true}]},
            {"id": "diesel 1", "name": "diesel", "dependencies": []},
            {"id": "tokio 1", "name": "tokio", "dependencies": []},
            {"id": "mio 1", "name": "mio", "dependencies": []}
        ],
        "resolve": {"nodes": [{"id": "core 1", "features": ["std"], "deps": [
            {"pkg": "diesel 1", "dep_kinds": [{"kind": null}]},
            {"pkg": "tokio 1", "dep_kinds": [{"kind": "dev"}]},
            {"pkg": "mio 1", "dep_kinds": [{"kind": "dev"}, {"kind": null}]}
        ]}]}
    });
    assert_finds(&Tree::parse(&metadata).wrong_in_core(), "permanence-core links mio");
}
