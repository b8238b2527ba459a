//! Remembers the records in a story's responses, so that a later step can refer to one as `$name`, or leave out its id.

use std::collections::BTreeMap;

use itertools::Itertools as _;
use permanence_http::openapi::{list, members, text};
use serde_json::{Map, Value};

use super::compare::unknown;
use super::operations::{Api, Operation};
use super::stage::Response;

/// The name of the schema of tasks: actions, letters, records, distributions and notices.
pub(super) const TASK_SCHEMA: &str = "FollowUpView";

/// Length of a record's id; other systems' ids and people's subjects are also called `id`.
const ID_LENGTH: usize = 36;

pub(super) struct Records {
    api: &'static Api,
    /// In the order in which the story first saw them.
    seen: Vec<Record>,
    names: BTreeMap<String, NamedValue>,
}

struct Record {
    id: String,
    /// The name of its schema in lower case, without `View` or `Summary`.
    kind: String,
    /// The record as the latest response had it.
    value: Value,
}

struct NamedValue {
    /// The record that the step created or returned.
    record: Option<usize>,
    /// The response of the step, or the value under `with`.
    value: Value,
}

impl Records {
    pub fn new(api: &'static Api) -> Self {
        Self { api, seen: Vec::new(), names: BTreeMap::new() }
    }

    /// Notes the records in a response, and gives the response a name.
    pub fn learn(&mut self, operation: &Operation, response: &Response, name: Option<&str>) {
        let api = self.api;
        let (known, mut found) = (self.seen.len(), Vec::new());
        if let Some(schema) = api.schema(&operation.returns).filter(|_| response.is_success()) {
            self.walk(&response.json, &operation.returns, schema, &mut found);
        }
        let created = found.iter().find(|at| **at >= known && response.status == 201);
        if let Some(name) = name {
            let record = created.or(found.first()).copied();
            self.names.insert(name.to_owned(), NamedValue { record, value: response.json.clone() });
        }
    }

    fn walk(&mut self, value: &Value, name: &str, schema: &Value, found: &mut Vec<usize>) {
        if let Some(id) = text(value, "id").filter(|id| id.len() == ID_LENGTH && !name.is_empty()) {
            let kind = name.trim_end_matches("View").trim_end_matches("Summary").to_lowercase();
            let known = self.seen.iter().position(|it| it.id == id && it.kind == kind);
            found.push(known.unwrap_or(self.seen.len()));
            let record = Record { id: id.to_owned(), kind, value: value.clone() };
            match known.and_then(|at| self.seen.get_mut(at)) {
                Some(known) => *known = record,
                None => self.seen.push(record),
            }
        }
        let api = self.api;
        let entries = list(Some(value)).map(|entry| (entry, schema.get("items")));
        let properties = schema.get("properties");
        let members = members(Some(value))
            .map(|(name, member)| (member, properties.and_then(|all| all.get(name))));
        for (below, schema) in entries.chain(members) {
            if let Some((name, schema)) = schema.map(|schema| api.resolve(schema)) {
                self.walk(below, name, schema, found);
            }
        }
    }

    pub fn name_value(&mut self, name: &str, value: Value) {
        self.names.insert(name.to_owned(), NamedValue { record: None, value });
    }

    /// The id for a parameter such as `bookingId` that a step leaves out: that of the newest such record.
    pub fn latest(&self, parameter: &str) -> Option<&str> {
        let kind = parameter.strip_suffix("Id")?.to_lowercase();
        let task =
            self.newest_task(|it| kind == "followup" || text(it, "kind") == Some(kind.as_str()));
        let record = task.or_else(|| self.seen.iter().rfind(|it| it.kind.ends_with(&kind)));
        record.map(|record| record.id.as_str())
    }

    /// A member of a record as it was last seen.
    pub fn member(&self, id: &str, name: &str) -> Option<&str> {
        self.seen.iter().filter(|it| it.id == id).find_map(|it| text(&it.value, name))
    }

    /// The case that a record is, or is about.
    pub fn child_of<'a>(&'a self, id: &'a str) -> Option<&'a str> {
        let is_case = self.seen.iter().any(|it| it.id == id && it.kind == "case");
        if is_case { Some(id) } else { self.member(id, "caseId") }
    }

    /// Replaces each `$name` in a value, at any depth. `$$` stands for a dollar sign.
    pub fn fill(&self, value: &Value) -> Result<Value, String> {
        Ok(match value {
            Value::String(text) => match text.strip_prefix('$') {
                Some(rest) if rest.starts_with('$') => rest.into(),
                Some(path) => self.look_up(path)?,
                None => value.clone(),
            },
            Value::Array(entries) => {
                Value::Array(entries.iter().map(|it| self.fill(it)).collect::<Result<_, _>>()?)
            }
            Value::Object(members) => Value::Object(self.fill_members(members)?),
            _ => value.clone(),
        })
    }

    pub fn fill_members(&self, members: &Map<String, Value>) -> Result<Map<String, Value>, String> {
        members.iter().map(|(name, it)| Ok((name.clone(), self.fill(it)?))).collect()
    }

    /// The value of `name`, `name.member`, `code` or `name.code`, where `code` is that of a task.
    fn look_up(&self, path: &str) -> Result<Value, String> {
        let (name, rest) = path.split_once('.').unwrap_or((path, ""));
        let (record, value) = match self.names.get(name) {
            Some(named) => (named.record.and_then(|at| self.seen.get(at)), &named.value),
            None => match self.newest_task(|it| text(it, "code") == Some(name)) {
                Some(record) => (Some(record), &record.value),
                None => {
                    let codes = self.tasks().filter_map(|it| text(&it.value, "code"));
                    let known = self.names.keys().map(String::as_str).chain(codes);
                    return Err(unknown("name or follow-up", name, known.sorted().dedup()));
                }
            },
        };
        if rest.is_empty() {
            return Ok(record.map_or_else(|| value.clone(), |record| record.id.as_str().into()));
        }
        let pointer = format!("/{}", rest.replace('.', "/"));
        let member = record.and_then(|it| it.value.pointer(&pointer)).or(value.pointer(&pointer));
        let own = record.and_then(|record| {
            self.newest_task(|it| {
                let mut owners = members(Some(it)).filter_map(|(_, member)| member.as_str());
                text(it, "code") == Some(rest) && owners.any(|id| id == record.id)
            })
        });
        let found: Option<Value> = member.cloned().or(own.map(|it| it.id.as_str().into()));
        found.ok_or_else(|| {
            let known = members(Some(record.map_or(value, |it| &it.value)));
            unknown(&format!("field of ${name}"), rest, known.map(|(name, _)| name.as_str()))
        })
    }

    fn tasks(&self) -> impl Iterator<Item = &Record> {
        self.seen.iter().filter(|record| record.kind == "followup")
    }

    /// The newest open task that fits, or else the newest closed one.
    fn newest_task(&self, fits: impl Fn(&Value) -> bool) -> Option<&Record> {
        self.tasks().filter(|record| fits(&record.value)).max_by_key(|record| {
            let is_open = text(&record.value, "completedOn").is_none()
                && text(&record.value, "status") != Some("cancelled");
            // Ids begin with the time at which they were made.
            (is_open, record.id.clone())
        })
    }
}
