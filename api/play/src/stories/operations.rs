//! Reads from the API description how each operation is called, so that a story only has to name the operation.

use std::collections::BTreeMap;

use permanence_http::Configure;
use permanence_http::auth::Right;
use permanence_http::openapi::{document, list, members, text};
use reqwest::Method;
use serde_json::Value;

/// The operations of the API, as its description has them. Building this takes a moment, so a program builds it once.
pub struct Api {
    /// Registers these operations in a server.
    pub(super) routes: Configure,
    described: Value,
    pub(crate) operations: BTreeMap<String, Operation>,
}

pub(crate) struct Operation {
    pub id: String,
    pub method: Method,
    /// The path, with its parameters in braces.
    pub path: String,
    /// The names of the parameters in the path, apart from `council`.
    pub in_path: Vec<String>,
    pub in_query: Vec<String>,
    pub in_body: Vec<String>,
    /// The schema of the request body; null if it has none.
    body: Value,
    /// The ids that the body must have.
    pub ids_in_body: Vec<String>,
    /// The media type of the body, if it has one.
    pub sends: Option<String>,
    /// Whether `If-Match` is required; `None` if the operation does not take it.
    pub if_match: Option<bool>,
    /// The size of the largest page of a list.
    pub max_limit: Option<u64>,
    /// The name of the schema of its response; empty if that is not JSON.
    pub returns: String,
    pub returns_html: bool,
    /// Whether it reads the policy alone, and no stored record.
    pub reads_only_policy: bool,
}

impl Api {
    #[must_use]
    pub fn new(routes: Configure) -> Self {
        let mut api = Self { routes, described: document(routes), operations: BTreeMap::new() };
        let mut operations = BTreeMap::new();
        for (path, methods) in members(api.described.get("paths")) {
            for (method, described) in members(Some(methods)) {
                if let Some(operation) = api.operation(path, method, described) {
                    operations.insert(operation.id.clone(), operation);
                }
            }
        }
        api.operations = operations;
        api
    }

    fn operation(&self, path: &str, method: &str, described: &Value) -> Option<Operation> {
        let parameters = || list(described.get("parameters"));
        let named = |name: &str| parameters().find(|it| text(it, "name") == Some(name));
        let names = |place: &str| -> Vec<String> {
            let there = parameters().filter(|it| text(it, "in") == Some(place));
            let names = there.filter_map(|it| text(it, "name"));
            names.filter(|name| *name != "council").map(str::to_owned).collect()
        };
        let body = members(described.pointer("/requestBody/content")).next();
        let schema = body.and_then(|(_, form)| form.get("schema")).map(|it| self.resolve(it).1);
        let required = list(schema.and_then(|it| it.get("required"))).filter_map(Value::as_str);
        let properties = members(schema.and_then(|it| it.get("properties")));
        let success = members(described.get("responses")).find(|(code, _)| code.starts_with('2'));
        let content = success.and_then(|(_, response)| response.get("content"));
        let json = members(content).find(|(media, _)| media.contains("json"));
        let returns = json.and_then(|(_, form)| form.get("schema")).map(|it| self.resolve(it).0);
        let right = described.pointer("/security/0/bearer/0").and_then(Value::as_str);
        Some(Operation {
            id: text(described, "operationId")?.to_owned(),
            method: Method::from_bytes(method.to_uppercase().as_bytes()).ok()?,
            path: path.to_owned(),
            in_path: names("path"),
            in_query: names("query"),
            in_body: properties.map(|(name, _)| name.clone()).collect(),
            body: schema.cloned().unwrap_or_default(),
            ids_in_body: required.filter(|name| name.ends_with("Id")).map(str::to_owned).collect(),
            sends: body.map(|(media, _)| media.clone()),
            if_match: named("If-Match").map(|it| it.get("required") == Some(&Value::Bool(true))),
            max_limit: named("limit").and_then(|it| it.pointer("/schema/maximum")?.as_u64()),
            returns: returns.unwrap_or_default().to_owned(),
            returns_html: members(content).any(|(media, _)| media.starts_with("text/html"))
                && members(content).all(|(media, _)| media != "application/json"),
            reads_only_policy: right == Some(Right::PolicyRead.as_str()),
        })
    }

    pub(super) fn schema(&self, name: &str) -> Option<&Value> {
        self.described.pointer("/components/schemas")?.get(name)
    }

    /// Follows a reference, alone or as one of several alternatives. Returns the name of the schema, which may be empty.
    pub(super) fn resolve<'a>(&'a self, schema: &'a Value) -> (&'a str, &'a Value) {
        let mut forms = std::iter::once(schema)
            .chain(list(schema.get("oneOf")))
            .chain(list(schema.get("anyOf")));
        let name = forms.find_map(|form| text(form, "$ref")?.rsplit('/').next());
        name.and_then(|name| Some((name, self.schema(name)?))).unwrap_or(("", schema))
    }

    /// Whether an operation's request body can have the member at a JSON pointer; `*` stands for any list item.
    pub(crate) fn takes(&self, operation: &Operation, pointer: &str) -> bool {
        let found = pointer.split('/').skip(1).try_fold(&operation.body, |schema, member| {
            let below = match member {
                "*" => schema.get("items")?,
                member => schema.get("properties")?.get(member)?,
            };
            Some(self.resolve(below).1)
        });
        found.is_some()
    }

    /// The path at which a client reads the record that an operation changes.
    pub(super) fn record_of<'a>(&self, operation: &'a Operation) -> Option<&'a str> {
        let path = operation.path.as_str();
        let to_last_id = path.rfind('}').and_then(|end| path.get(..=end));
        std::iter::once(path).chain(to_last_id).find(|path| {
            self.operations.values().any(|it| it.method == Method::GET && it.path == *path)
        })
    }
}

impl Operation {
    pub fn writes(&self) -> bool {
        self.method != Method::GET
    }

    /// The names that a step can give, in the path, the query or the body.
    pub fn members(&self) -> impl Iterator<Item = &str> {
        self.in_path.iter().chain(&self.in_query).chain(&self.in_body).map(String::as_str)
    }
}
