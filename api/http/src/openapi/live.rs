//! Replaces the examples in the API description with ids and values from the server's demonstration data, so that readers can try
//! them as they are.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use serde_json::{Map, Value, json};

use super::{list, list_mut, text};

/// Examples that replace those in the API description, so that readers can send them as they are.
#[derive(Debug, Clone, Default)]
pub struct LiveExamples(Arc<Mutex<Vec<CouncilExamples>>>);

/// The example values that are valid for one council on this server.
#[derive(Debug, Default)]
pub struct CouncilExamples {
    /// Values by the name of a parameter or member.
    values: BTreeMap<String, Value>,
    /// Values for one operation only, by its id.
    own: BTreeMap<String, BTreeMap<String, Value>>,
    /// Bodies by the id of the operation.
    bodies: BTreeMap<String, Value>,
}

impl LiveExamples {
    /// Sets the examples. Each operation gets them from the council that has the most, or from another one if that council does
    /// not have what the operation needs.
    pub fn replace_with(&self, mut councils: Vec<CouncilExamples>) {
        councils.sort_by_key(|council| std::cmp::Reverse(council.count()));
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = councils;
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).is_empty()
    }

    /// Replaces the examples in a description.
    pub fn apply(&self, document: &mut Value) {
        let councils = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        for operation in super::operations_mut(document) {
            let id = text(operation, "operationId").unwrap_or_default().to_owned();
            let has_body = councils.iter().any(|council| council.bodies.contains_key(&id));
            let is_complete = |council: &&CouncilExamples| {
                (!has_body || council.bodies.contains_key(&id)) && council.has_path(&id, operation)
            };
            if let Some(council) = councils.iter().find(is_complete).or(councils.first()) {
                council.complete_operation(&id, operation);
            }
        }
    }
}

impl CouncilExamples {
    /// Sets the value of parameters and members with this name, unless they already have one. Null is ignored.
    pub fn value(&mut self, name: &str, value: &Value) {
        if !value.is_null() {
            self.values.entry(name.to_owned()).or_insert_with(|| value.clone());
        }
    }

    /// Sets the value of a parameter or member of one operation.
    pub fn own(&mut self, operation: &str, name: &str, value: &Value) {
        let own = self.own.entry(operation.to_owned()).or_default();
        own.insert(name.to_owned(), value.clone());
    }

    pub fn body(&mut self, operation: &str, body: Value) {
        self.bodies.insert(operation.to_owned(), body);
    }

    #[must_use]
    pub fn body_of(&self, operation: &str) -> Option<&Value> {
        self.bodies.get(operation)
    }

    fn count(&self) -> usize {
        self.values.len() + self.own.len() + self.bodies.len()
    }

    fn get(&self, operation: &str, name: &str) -> Option<&Value> {
        self.own.get(operation).and_then(|own| own.get(name)).or_else(|| self.values.get(name))
    }

    /// Whether each parameter in the path of an operation has a value.
    fn has_path(&self, id: &str, operation: &Value) -> bool {
        list(operation.get("parameters"))
            .filter(|parameter| text(parameter, "in") == Some("path"))
            .all(|parameter| self.get(id, text(parameter, "name").unwrap_or_default()).is_some())
    }

    fn complete_operation(&self, id: &str, operation: &mut Value) {
        for parameter in list_mut(operation.get_mut("parameters")).filter_map(Value::as_object_mut)
        {
            self.complete_parameter(id, parameter);
        }
        let contents = operation.pointer_mut("/requestBody/content").and_then(Value::as_object_mut);
        let json = contents.into_iter().flatten().filter(|(kind, _)| kind.ends_with("json"));
        for example in json.filter_map(|(_, content)| content.get_mut("example")) {
            match self.bodies.get(id) {
                Some(body) => *example = body.clone(),
                None => self.complete(id, example),
            }
        }
    }

    fn complete_parameter(&self, id: &str, parameter: &mut Map<String, Value>) {
        let name = parameter.get("name").and_then(Value::as_str).unwrap_or_default().to_owned();
        let is_required = parameter.get("required") == Some(&Value::Bool(true));
        let value = match name.as_str() {
            // `*` matches any version, which is safe because a demonstration has only one user.
            "If-Match" => Some(json!("*")),
            _ => self.get(id, &name).filter(|_| is_required).cloned(),
        };
        if !is_required || value.is_some() {
            parameter.remove("example");
            let schema = parameter.get_mut("schema").and_then(Value::as_object_mut);
            if let Some(schema) = schema {
                schema.remove("examples");
                schema.remove("example");
            }
        }
        if let Some(value) = value {
            parameter.insert("example".to_owned(), value);
        }
    }

    fn complete(&self, id: &str, example: &mut Value) {
        match example {
            Value::Object(members) => {
                for (name, member) in members {
                    match self.get(id, name) {
                        Some(value) if !member.is_null() => *member = value.clone(),
                        _ => self.complete(id, member),
                    }
                }
            }
            Value::Array(values) => values.iter_mut().for_each(|value| self.complete(id, value)),
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn operation(id: &str, council: &str, case: &str) -> Value {
        json!({
            "operationId": id,
            "parameters": [
                { "name": "council", "in": "path", "required": true, "example": council, "schema": {} },
                { "name": "caseId", "in": "path", "required": true, "example": case, "schema": {} },
                { "name": "status", "in": "query", "required": false, "schema": {} },
            ],
            "requestBody": { "content": { "application/json": { "example": { "caseId": case, "withId": null } } } },
        })
    }

    /// The description of an operation after its examples were replaced.
    fn applied(examples: &LiveExamples, id: &str) -> Value {
        let mut document =
            json!({ "paths": { "/bookings": { "post": operation(id, "anytown", "x") } } });
        examples.apply(&mut document);
        document["paths"]["/bookings"]["post"].take()
    }

    #[test]
    fn examples_become_those_of_the_server() {
        let examples = LiveExamples::default();
        assert!(examples.is_empty());
        let (mut first, mut second) = (CouncilExamples::default(), CouncilExamples::default());
        for (name, value) in [("council", "first"), ("caseId", "1"), ("withId", "2")] {
            first.value(name, &json!(value));
        }
        first.value("caseId", &json!("later"));
        first.own("close", "caseId", &json!("3"));
        second.value("council", &json!("second"));
        second.value("caseId", &json!("4"));
        second.body("ratify", json!({ "caseId": "4", "withId": null }));
        examples.replace_with(vec![second, first]);
        assert_eq!(applied(&examples, "book"), operation("book", "first", "1"));
        assert_eq!(applied(&examples, "close"), operation("close", "first", "3"));
        assert_eq!(applied(&examples, "ratify"), operation("ratify", "second", "4"));
    }

    #[test]
    fn a_council_without_the_record_gives_no_example() {
        let (mut rich, mut poor) = (CouncilExamples::default(), CouncilExamples::default());
        for name in ["council", "letterId", "actionId"] {
            rich.value(name, &json!("rich"));
        }
        poor.value("council", &json!("poor"));
        poor.value("caseId", &json!("5"));
        let examples = LiveExamples::default();
        examples.replace_with(vec![poor, rich]);
        assert_eq!(applied(&examples, "book"), operation("book", "poor", "5"));
    }
}
