//! A submitted form as a page, with the labels of its schema.

use permanence_core::rulebook::Policy;
use permanence_pages::{Document, Text};
use permanence_service::codes::words;
use serde_json::Value;

use super::record::FormSubmission;
use crate::minutes::facts::text;

/// Adds the answers in the order of the form, then those that this edition does not ask for, and last the open questions.
pub fn add_answers(page: &mut Document, policy: &Policy, submission: &FormSubmission) {
    let form = policy.rulebook.forms.iter().find(|form| form.code == submission.form);
    let mut fields: Vec<(&str, &Value)> = form.into_iter().flat_map(|form| form.fields()).collect();
    let is_other = |name: &&String| fields.iter().all(|(own, _)| own != name);
    let others: Vec<&String> = submission.content.keys().filter(is_other).collect();
    fields.extend(others.into_iter().map(|name| (name.as_str(), &Value::Null)));
    let mut unanswered: Vec<Text> = Vec::new();
    for (name, schema) in fields {
        let label = ["title", "description"].iter().find_map(|it| schema.get(it)?.as_str());
        let label = label.map_or_else(|| words(name), str::to_owned);
        match submission.content.get(name) {
            Some(value) => {
                page.heading(3, label).paragraph(text(policy, value, "\n"));
            }
            None => unanswered.push(label.into()),
        }
    }
    if !unanswered.is_empty() {
        page.heading(3, "Not answered").list(unanswered);
    }
}
