//! The manifest of a plugin: the JSON in which a library states its id, its version and what it needs from the server.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::problem::{LoadCode, LoadProblem};

const WIRE_VERSION: u32 = 1;

/// The operations that this server calls, with their versions.
const OPERATIONS: [(&str, u32); 2] = [("rulebook", 1), ("coded", 1)];

/// The manifest of a plugin. Unknown members are ignored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Manifest {
    pub id: String,
    pub version: String,
    pub wire: u32,
    pub operations: BTreeMap<String, u32>,
    /// Features that the server must support to use this plugin.
    #[serde(default)]
    pub requires: Vec<String>,
    /// Optional features of the server that the plugin supports.
    #[serde(default)]
    pub accepts: Vec<String>,
    /// Version of the SDK that the plugin was built with, if any.
    pub sdk: Option<String>,
    /// Compiler version that the plugin was built with, if known.
    pub rustc: Option<String>,
}

impl Manifest {
    /// Parses a manifest and checks that this server supports its requirements.
    pub fn read(bytes: &[u8]) -> Result<Self, Vec<LoadProblem>> {
        let manifest: Self = serde_json::from_slice(bytes)
            .map_err(|error| vec![problem(format!("its manifest cannot be read: {error}"))])?;
        let problems = manifest.problems();
        if problems.is_empty() { Ok(manifest) } else { Err(problems) }
    }

    fn problems(&self) -> Vec<LoadProblem> {
        let mut problems = Vec::new();
        for (what, text) in [("id", &self.id), ("version", &self.version)] {
            if text.is_empty() || text.len() > 120 || text.chars().any(char::is_control) {
                problems.push(problem(format!("its manifest has no valid {what}")));
            }
        }
        if self.wire != WIRE_VERSION {
            problems.push(problem(format!(
                "it uses version {} of the documents; this server supports version {WIRE_VERSION}",
                self.wire
            )));
        }
        for (name, version) in OPERATIONS {
            match self.operations.get(name) {
                Some(offered) if *offered == version => {}
                Some(offered) => problems.push(problem(format!(
                    "it provides version {offered} of the operation {name}; this server requires version {version}"
                ))),
                // A rulebook is required; coded rules are optional.
                None if name == "rulebook" => problems.push(problem("it does not provide the operation rulebook")),
                None => {}
            }
        }
        // Do not load a plugin with unknown requirements, because ignoring a threshold silently would be worse.
        for requirement in &self.requires {
            problems.push(problem(format!(
                "it requires {requirement:?}, which this server does not support"
            )));
        }
        problems
    }

    /// Whether the plugin has coded rules.
    pub fn answers_by_code(&self) -> bool {
        self.operations.contains_key("coded")
    }
}

fn problem(message: impl Into<String>) -> LoadProblem {
    LoadProblem::new(LoadCode::BadManifest, message)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn messages(json: &str) -> Vec<String> {
        Manifest::read(json.as_bytes())
            .unwrap_err()
            .into_iter()
            .map(|problem| problem.message)
            .collect()
    }

    #[test]
    fn unknown_members_are_ignored() {
        let json = r#"{"id":"anytown","version":"1.0.0","wire":1,"operations":{"rulebook":1,"later":3},"motto":"x"}"#;
        assert!(!Manifest::read(json.as_bytes()).unwrap().answers_by_code());
    }

    #[test]
    fn unknown_requirements_are_rejected() {
        let json = r#"{"id":"anytown","version":"1","wire":1,"operations":{"rulebook":1},"requires":["moons"]}"#;
        assert_eq!(messages(json), [r#"it requires "moons", which this server does not support"#]);
    }

    #[test]
    fn all_unsupported_entries_are_reported() {
        let json = r#"{"id":"","version":"1","wire":2,"operations":{"coded":9}}"#;
        assert_eq!(
            messages(json),
            [
                "its manifest has no valid id",
                "it uses version 2 of the documents; this server supports version 1",
                "it does not provide the operation rulebook",
                "it provides version 9 of the operation coded; this server requires version 1",
            ]
        );
    }
}
