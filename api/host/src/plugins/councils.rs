//! The councils on this server.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use permanence_core::CouncilCode;

use super::council::Council;
use super::problem::RefusedLibrary;
use super::source::council_of;

#[derive(Debug, Clone, Default)]
pub struct Councils {
    by_code: Arc<BTreeMap<CouncilCode, Arc<Council>>>,
    missing: Arc<[RefusedLibrary]>,
    not_loaded: Arc<BTreeSet<CouncilCode>>,
}

impl Councils {
    pub fn get(&self, code: &str) -> Option<&Arc<Council>> {
        self.by_code.get(code)
    }

    /// All councils, sorted by code.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &Arc<Council>> {
        self.by_code.values()
    }

    /// The libraries that were rejected at the start. Their councils are not on this server, although they should be.
    ///
    /// Always empty in production mode, where a server does not start without one of its councils.
    pub fn missing(&self) -> &[RefusedLibrary] {
        &self.missing
    }

    /// The councils that are not on this server although they should be, because their libraries were rejected.
    pub fn not_loaded(&self) -> impl Iterator<Item = &CouncilCode> {
        self.not_loaded.iter()
    }

    /// Whether a council is not on this server although it should be.
    pub fn is_not_loaded(&self, code: &CouncilCode) -> bool {
        self.not_loaded.contains(code)
    }

    /// Adds the libraries that were rejected.
    #[must_use]
    pub fn without(self, refused: Vec<RefusedLibrary>) -> Self {
        let codes = refused.iter().filter_map(|library| council_of(&library.file));
        // A second library of a council that is served does not make it unavailable.
        let not_loaded = codes.filter(|code| !self.by_code.contains_key(code)).collect();
        Self { missing: refused.into(), not_loaded: Arc::new(not_loaded), ..self }
    }

    /// The health and the digest of every council's plugin in the Prometheus text format.
    pub fn render_health(&self) -> String {
        let mut serving = String::from(
            "# HELP permanence_plugin_serving Whether a council's plugin is in service; 0 after repeated failures.\n\
             # TYPE permanence_plugin_serving gauge\n",
        );
        let mut lost = String::from(
            "# HELP permanence_plugin_lost_threads Threads stuck in plugin calls that never returned.\n\
             # TYPE permanence_plugin_lost_threads gauge\n",
        );
        let mut rules = String::from(
            "# HELP permanence_rulebook_info The SHA-256 of the library or rulebook file that is in service.\n\
             # TYPE permanence_rulebook_info gauge\n",
        );
        for council in self.iter() {
            let (code, health) = (council.code(), council.health());
            let (label, digest) = (format!("council=\"{code}\""), council.plugin().digest);
            serving +=
                &format!("permanence_plugin_serving{{{label}}} {}\n", u8::from(health.serving));
            lost += &format!("permanence_plugin_lost_threads{{{label}}} {}\n", health.lost_threads);
            rules += &format!("permanence_rulebook_info{{{label},sha256=\"{digest}\"}} 1\n");
        }
        serving + &lost + &rules
    }

    pub fn is_empty(&self) -> bool {
        self.by_code.is_empty()
    }
}

impl FromIterator<Arc<Council>> for Councils {
    fn from_iter<I: IntoIterator<Item = Arc<Council>>>(councils: I) -> Self {
        let by_code = |council: Arc<Council>| (council.code().clone(), council);
        Self { by_code: Arc::new(councils.into_iter().map(by_code).collect()), ..Self::default() }
    }
}
