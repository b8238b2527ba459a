//! What the server no longer uses, and keeps for the Rust paths of a release.

use std::sync::Arc;

use permanence_core::{Answer, Code};
use serde_json::Value;

use crate::{Answering, Creation, Idempotent};

impl<Released: 'static> Idempotent<Released> {
    /// The same key, for a use case that creates the live form of a released record.
    #[must_use]
    pub fn into_live<Live: Clone + Into<Released> + 'static>(self) -> Idempotent<Live> {
        let keyed = self.keyed.map(|(claim, scope, answer)| {
            let answer: Answering<Live> = Arc::new(move |live| answer(&live.clone().into()));
            (claim, scope, answer)
        });
        Idempotent { keyed, secrets: self.secrets }
    }
}

impl<Live> Creation<Live> {
    /// Converts a new record to its released form.
    pub fn into_released<Released: From<Live>>(self) -> Creation<Released> {
        match self {
            Self::New(live) => Creation::New(live.into()),
            Self::Again(first) => Creation::Again(first),
        }
    }
}

/// The list of codes under a name in an answer's results; `None` if the answer has no such result.
#[must_use]
pub fn listed_codes(answer: &Answer, name: &str) -> Option<Vec<Code>> {
    let list = answer.results.get(name)?.as_array()?;
    Some(list.iter().filter_map(Value::as_str).filter_map(|text| Code::new(text).ok()).collect())
}

/// The code under a name in an answer's results.
#[must_use]
pub fn given_code(answer: &Answer, name: &str) -> Option<Code> {
    answer.results.get(name).and_then(Value::as_str).and_then(|text| Code::new(text).ok())
}
