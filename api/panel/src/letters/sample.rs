//! Checks the template of a letter by filling it with invented values.

use permanence_core::rulebook::Policy;
use permanence_pages::{Block, check_names, fill};
use serde_json::{Value, json};

use super::text::{error_text, no_facts};

/// The errors in the letters that an edition of a rulebook brings.
#[must_use]
pub fn rulebook_errors(policy: &Policy) -> Vec<String> {
    let edition = &policy.rulebook.edition.id;
    let letters = policy.rulebook.letters.iter();
    letters
        .filter_map(|letter| {
            let error = filled(policy, &letter.template).err()?;
            Some(format!("edition {edition}, letter {}: {error}", letter.code))
        })
        .collect()
}

/// A template filled with invented values, or its first error with the line.
pub(super) fn filled(policy: &Policy, template: &str) -> Result<Vec<Block>, String> {
    // The template is filled twice: first without the optional values, then with them.
    fill(template, &values(policy, false)).map_err(|error| error_text(&error))?;
    fill(template, &values(policy, true)).map_err(|error| error_text(&error))
}

/// An error for the first unknown placeholder in a template, with its line.
/// It also looks in branches that the invented values skip.
pub(super) fn misspelt(policy: &Policy, template: &str) -> Option<String> {
    check_names(template, &values(policy, true)).err().map(|error| error_text(&error))
}

fn values(policy: &Policy, is_complete: bool) -> Value {
    let text = |text: &str| is_complete.then(|| text.to_owned());
    let list = |entry: Value| if is_complete { vec![entry] } else { Vec::new() };
    json!({
        "council": { "name": policy.council.name },
        "today": "2026-03-27",
        "child": {
            "name": "Wren Finch",
            "givenName": text("Wren"),
            "familyName": text("Finch"),
            "reference": "CH-20417",
        },
        "decision": {
            "panel": "Permanence panel",
            "heldOn": text("2026-03-25"),
            "requestType": text("Permanent fostering match"),
            "outcome": "Approved",
            "outcomeCode": "approved",
            "decidedOn": "2026-03-25",
            "decidedBy": "Panel",
            "made": text("Decided on 25 March 2026 by the panel."),
            "carers": text("Robin Heath and Sam Heath"),
            "rationale": "The carers meet the child's needs, and the child wants to stay.",
            "conditions": list(json!("Contact is reviewed in six months.")),
            "timescale": text("Before the summer."),
            "reviewOn": text("2026-08-26"),
            "chair": text("Rowan Ashdown"),
            "chairName": text("Rowan Ashdown"),
            "chairPost": text("Head of service"),
        },
        "letter": {
            "addressee": text("Robin Heath and Sam Heath"),
            "copies": list(json!({ "post": "Social worker", "name": "Alex Moss" })),
            "text": text("Thank you for coming to the panel."),
            "facts": no_facts(policy),
        },
    })
}
