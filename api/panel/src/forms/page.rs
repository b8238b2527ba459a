//! A submitted form as a page, with the labels of its schema.

use permanence_core::rulebook::Policy;
use permanence_pages::Document;
use permanence_service::codes::words;
use serde_json::Value;

use super::record::FormSubmission;
use crate::minutes::facts::text;

/// Adds each question of the form in its order with the answer, and then the answers that this edition does not ask for.
pub fn add_answers(page: &mut Document, policy: &Policy, submission: &FormSubmission) {
    let form = policy.rulebook.forms.iter().find(|form| form.code == submission.form);
    let mut fields: Vec<(&str, &Value)> = form.into_iter().flat_map(|form| form.fields()).collect();
    let is_other = |name: &&String| fields.iter().all(|(own, _)| own != name);
    let others: Vec<&String> = submission.content.keys().filter(is_other).collect();
    fields.extend(others.into_iter().map(|name| (name.as_str(), &Value::Null)));
    for (name, schema) in fields {
        let label = ["title", "description"].iter().find_map(|it| schema.get(it)?.as_str());
        let answer = submission.content.get(name).map(|value| text(policy, value, "\n"));
        page.heading(3, label.map_or_else(|| words(name), str::to_owned));
        page.paragraph(answer.unwrap_or_else(|| "Not answered".to_owned()));
    }
}
