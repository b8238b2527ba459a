//! Combines a council's rulebook file with its library: the file has the rules, and the library runs only the coded ones.
//!
//! The operator lists both in the configuration, and they are matched by their council's code. A rulebook never names a library,
//! so editing a rulebook cannot make the server run code. The library gets a new instance for each version of the file, because
//! its code reads the file's values and editions.

use std::sync::Arc;

use itertools::Itertools as _;
use permanence_core::mechanism::Coded;

use super::check;
use super::council::{Council, PluginIdentity};
use super::digest::Digest;
use super::handle::Handle;
use super::load::LoadSettings;
use super::manifest::Manifest;
use super::problem::LoadProblem;
use super::rulebook::{bad, coded_rules};

const LOG_TARGET: &str = "permanence_api::plugins::pair";

/// The council with the rules of a file and the code of a library.
///
/// # Errors
///
/// If the library cannot answer each coded rule of the file.
pub fn with_library(
    mut file: Council,
    library: Arc<Council>,
    settings: &LoadSettings,
) -> Result<Council, Vec<LoadProblem>> {
    let lacking = coded_rules(file.policy()).filter_map(|rule| missing_support(rule, &library));
    let problems: Vec<LoadProblem> = lacking.unique().map(bad).collect();
    if !problems.is_empty() {
        return Err(problems);
    }
    let (rules, code) = (file.plugin().digest, library.plugin().digest);
    let needs_code = coded_rules(file.policy()).next().is_some();
    if let Some(mapped) = library.handle().filter(|_| needs_code).map(Handle::library) {
        if !Manifest::read(mapped.manifest())?.accepts.iter().any(|it| it == "rulebook") {
            return Err(bad("the council's library answers only for its own rulebook; build it with a newer SDK").into());
        }
        let document = Some(file.document());
        let instance = mapped.create(document)?;
        check::coded_rules(&instance, file.policy())?;
        // Decisions store this digest, so it must identify both the rulebook and the library.
        let digest = Digest::of(format!("{rules}{code}").as_bytes());
        let plugin = PluginIdentity { digest, ..library.plugin().clone() };
        let handle =
            Handle::new(&plugin.id, mapped, document, instance, settings.pool, settings.breaker);
        file = file.with_code(plugin, handle);
    }
    tracing::info!(
        target: LOG_TARGET,
        council = %file.code(),
        sha256 = %file.plugin().digest,
        rulebook = %rules,
        library = %code,
        "a rulebook file replaces the rules of the library"
    );
    file.replaced = Some(library);
    Ok(file)
}

/// Why the library cannot run a coded rule of the rulebook: it has no such rule, or its code reads facts that the rulebook does
/// not declare. Such facts would not be sent, and the code would treat them as unknown.
fn missing_support(rule: &Coded, library: &Council) -> Option<String> {
    let name = &rule.name;
    let own = coded_rules(library.policy()).filter(|own| own.name == *name);
    let unsent = own.map(|own| own.reads.iter().filter(|it| !rule.reads.contains(it)).join(", "));
    match unsent.min_by_key(String::len) {
        None => Some(format!("the council's library has no code for its rule {name}")),
        Some(facts) if facts.is_empty() => None,
        Some(facts) => {
            Some(format!("the code of its rule {name} also reads {facts}; add that under reads"))
        }
    }
}
