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

    /// The libraries that were rejected at the start, so that their councils are not served.
    ///
    /// Always empty in production mode, where a rejected library prevents the start.
    pub fn missing(&self) -> &[RefusedLibrary] {
        &self.missing
    }

    /// The councils that are not served because their libraries were rejected.
    pub fn not_loaded(&self) -> impl Iterator<Item = &CouncilCode> {
        self.not_loaded.iter()
    }

    /// Whether a council is not served because its library was rejected.
    pub fn is_not_loaded(&self, code: &CouncilCode) -> bool {
        self.not_loaded.contains(code)
    }

    /// Adds the libraries that were rejected.
    #[must_use]
    pub fn without(self, refused: Vec<RefusedLibrary>) -> Self {
        let codes = refused.iter().filter_map(|library| council_of(&library.file));
        // A council is still available if only a second library for it was rejected.
        let not_loaded = codes.filter(|code| !self.by_code.contains_key(code)).collect();
        Self { missing: refused.into(), not_loaded: Arc::new(not_loaded), ..self }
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
