//! Lists the code that each wording of a legal status was given, so that an analyst can check it once.

use std::collections::BTreeMap;

use permanence_core::care::{CodedValue, LegalStatus};

use crate::annex_a::{is_worded, quotable};

/// Maximum number of distinct texts that are listed, and maximum length of each. A case system has a few dozen texts.
const MAX_TEXTS: usize = 500;
const MAX_CHARACTERS: usize = 100;

/// A text without its unusual words, and its code; `None` if it is not a status of a child in care.
pub(crate) type Wording = (String, Option<&'static str>);

/// The number of rows with each text.
#[derive(Debug, Default)]
pub(crate) struct Wordings(BTreeMap<Wording, u32>);

impl Wordings {
    pub(crate) fn add(&mut self, text: &str, status: Option<LegalStatus>) {
        if !is_worded(text) {
            return;
        }
        let key = (text.chars().take(MAX_CHARACTERS).collect(), status.map(CodedValue::code));
        if self.0.len() < MAX_TEXTS || self.0.contains_key(&key) {
            *self.0.entry(key).or_default() += 1;
        }
    }

    pub(crate) fn quotable(&self) -> BTreeMap<Wording, u32> {
        let mut all: BTreeMap<Wording, u32> = BTreeMap::new();
        for ((text, code), rows) in &self.0 {
            *all.entry((quotable(text), *code)).or_default() += rows;
        }
        all
    }
}
