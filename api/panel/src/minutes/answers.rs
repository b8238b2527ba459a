//! Turns a form that was filled in for an agenda item into questions and answers, as the minutes print them.

use permanence_core::code::{camel, snake};
use permanence_core::contract::fact;
use permanence_core::rulebook::Policy;
use permanence_service::codes::label;
use serde_json::Value;

use super::facts::text;
use super::record::MinutesForm;

impl MinutesForm {
    pub(super) fn title(&self, policy: &Policy) -> String {
        let known = policy.rulebook.forms.iter().find(|it| it.code == self.form);
        known.map_or_else(|| label(policy, self.form.as_str()), |it| it.title.clone())
    }

    /// Each question with its answer, in the order of the form. The minutes have the day of the sitting already.
    pub(super) fn answers(&self, policy: &Policy) -> Vec<(String, String)> {
        let known = policy.rulebook.forms.iter().find(|it| it.code == self.form);
        let fields: Vec<(&str, &Value)> = known.into_iter().flat_map(|it| it.fields()).collect();
        let others = self.content.keys().filter(|name| fields.iter().all(|it| it.0 != *name));
        let others: Vec<(&str, &Value)> = others.map(|it| (it.as_str(), &Value::Null)).collect();
        let row = |(name, field): (&str, &Value)| {
            let words = field.get("title").or(field.get("description")).and_then(Value::as_str);
            let question = words.map_or_else(|| label(policy, &snake(name)), str::to_owned);
            (question, answer(policy, field, self.content.get(name)))
        };
        let day = camel(fact::PANEL_DATE);
        fields.into_iter().chain(others).filter(|it| it.0 != day).map(row).collect()
    }
}

/// The text of one answer. If it has several parts, such as "yes" with a comment, all parts but the first are labelled.
fn answer(policy: &Policy, field: &Value, value: Option<&Value>) -> String {
    let Some(value) = value.filter(|it| !it.is_null()) else { return "Not answered".to_owned() };
    let names = field.get("properties").and_then(Value::as_object);
    let Some((names, parts)) = names.zip(value.as_object()) else {
        return text(policy, value, "\n");
    };
    let further = parts.keys().filter(|it| !names.contains_key(*it));
    let line = |(place, name): (usize, &String)| {
        let words = text(policy, parts.get(name)?, ", ");
        Some(if place == 0 { words } else { format!("{}: {words}", label(policy, &snake(name))) })
    };
    names.keys().chain(further).enumerate().filter_map(line).collect::<Vec<_>>().join("\n")
}
