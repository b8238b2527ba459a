//! Warns of papers whose type the council's policy does not know. They are accepted, because the list of types is open.
//! But a misspelt type would leave a required paper missing, and no one would see why.

use permanence_core::rulebook::Policy;
use permanence_core::{Code, Effect, Finding};
use serde_json::{Map, json};

use crate::papers::record::Paper;

/// The type for an extra paper that is not meant to count as a required one.
const OTHER: &str = "other";

/// Whether the list `documents` has a type, or a checklist of the policy names it.
pub(crate) fn is_known(policy: &Policy, document: &Code) -> bool {
    let dictionary = policy.dictionary();
    let list = Code::new("documents").ok().and_then(|name| dictionary.vocabulary().list(&name));
    // Every entry of a checklist is a fact too.
    list.is_some_and(|list| list.codes.contains_key(document))
        || dictionary.get(document.as_str()).is_some()
}

/// A warning about the papers of a booking whose type is not known.
pub(crate) fn warning(policy: &Policy, papers: &[Paper]) -> Option<Finding> {
    let types = papers.iter().map(|paper| &paper.document);
    let unknown: Vec<&Code> = types.filter(|it| **it != *OTHER && !is_known(policy, it)).collect();
    if unknown.is_empty() {
        return None;
    }
    let message =
        "The type of a paper is not in the list of documents, so it counts for no required paper.";
    Some(Finding {
        evidence: Map::from_iter([("documents".to_owned(), json!(unknown))]),
        next_step: Some("If the type is wrong, withdraw the paper and submit it again.".into()),
        ..Finding::new(Code::new("unknown_document").ok()?, Effect::Flag, message)
    })
}
