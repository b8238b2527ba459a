//! A step that calls the API: who calls which operation, and what the story expects.

use chrono::NaiveDate;
use permanence_core::rulebook::Policy;
use permanence_core::{ClauseId, statute};
use permanence_http::auth::Role;
use permanence_http::openapi::members;
use serde_json::{Map, Value, json};

use super::compare::{plain, says_something, unknown};
use super::fair;
use super::operations::{Api, Operation};

/// The team of every person and every child, unless a story names another.
pub(super) const TEAM: &str = "team";

const KEYS: [&str; 10] =
    ["name", "status", "finds", "refused", "gives", "clears", "has", "lacks", "says", "omits"];

#[derive(Clone)]
pub(super) struct Call {
    /// `ROLE OPERATION`, as the story has it.
    pub label: String,
    pub person: Person,
    pub operation: &'static Operation,
    pub members: Map<String, Value>,
    pub name: Option<String>,
    pub status: Option<u64>,
    pub finds: Vec<Claim>,
    pub refused: Vec<Claim>,
    pub gives: Vec<Claim>,
    pub clears: Vec<ClauseId>,
    pub has: Option<Value>,
    pub lacks: Option<Value>,
    pub says: Vec<Value>,
    pub omits: Vec<Value>,
}

/// A person with one role.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Person {
    pub role: Role,
    pub subject: String,
    pub team: String,
}

/// An entry of `finds`, `refused` or `gives`: the response must cite this clause in an object with these members.
#[derive(Clone)]
pub(super) struct Claim {
    pub clause: ClauseId,
    pub members: Value,
}

impl Call {
    pub fn read(
        api: &'static Api,
        keys: &Map<String, Value>,
        policy: &Policy,
    ) -> Result<Self, String> {
        let heading = keys.iter().find_map(|(key, given)| Some((key, key.split_once(' ')?, given)));
        if let Some(key) = keys.keys().find(|key| {
            !KEYS.contains(&key.as_str()) && heading.is_none_or(|(label, _, _)| label != *key)
        }) {
            return Err(unknown("key", key, KEYS.into_iter().chain(["day", "include"])));
        }
        let (label, (person, operation), given) =
            heading.ok_or("a step needs a role and an operation: `social_worker createCase:`")?;
        let Some(operation) = api.operations.get(operation.trim()) else {
            return Err(unknown_operation(api, operation.trim()));
        };
        fair::operation(operation)?;
        let clears = several(keys.get("clears"));
        let status = keys.get("status").map(|it| it.as_u64().ok_or("`status` takes a number"));
        let call = Self {
            label: label.clone(),
            person: Person::read(person)?,
            operation,
            members: fields_of_step(operation, given)?,
            name: keys.get("name").map(plain),
            status: status.transpose()?,
            finds: claims(keys, "finds", policy)?,
            refused: claims(keys, "refused", policy)?,
            gives: claims(keys, "gives", policy)?,
            clears: clears.iter().map(|id| clause(&plain(id), policy)).collect::<Result<_, _>>()?,
            has: part(api, keys, "has", operation)?,
            lacks: part(api, keys, "lacks", operation)?,
            says: several(keys.get("says")),
            omits: several(keys.get("omits")),
        };
        let claims = call.finds.len() + call.gives.len() + call.clears.len();
        if claims > 0 && operation.reads_only_policy {
            return Err(format!("{} reads no stored record, so it proves no clause", operation.id));
        }
        if claims > 0 && call.expects_failure() {
            return Err("`finds`, `gives` and `clears` need a request that succeeds".to_owned());
        }
        Ok(call)
    }

    pub fn expects_failure(&self) -> bool {
        !self.refused.is_empty() || self.status.is_some_and(|status| status >= 300)
    }
}

impl Person {
    /// Reads `ROLE`, `ROLE/SUBJECT` or either with `@TEAM`.
    fn read(text: &str) -> Result<Self, String> {
        let (who, team) = text.split_once('@').unwrap_or((text, TEAM));
        let (role, subject) = who.split_once('/').unwrap_or((who, who));
        let Some(role) = Role::parse(role) else {
            return Err(unknown("role", role, Role::ALL.iter().map(|role| role.as_str())));
        };
        Ok(Self { role, subject: subject.to_owned(), team: team.to_owned() })
    }
}

/// Says what to call in place of an operation that the API does not have.
fn unknown_operation(api: &Api, id: &str) -> String {
    let instead = match id {
        "listActions" | "listLetters" | "listRecords" | "listDistribution" | "listNotices" => {
            "`listTasks` with `kind`, and with `status` for closed tasks; each item has its record under `followUp`"
        }
        "completeAction"
        | "completeActions"
        | "issueLetter"
        | "completeRecord"
        | "completeDistribution"
        | "completeNotice" => "`completeTask` with `followUpId`",
        "submitPapers" => "`submitPaperwork` for each paper",
        "recordAttendanceLists" => "`recordAttendance` for each sitting",
        _ => return unknown("operation", id, api.operations.keys().map(String::as_str)),
    };
    format!("the operation `{id}` no longer exists: use {instead}")
}

fn fields_of_step(operation: &Operation, given: &Value) -> Result<Map<String, Value>, String> {
    let given = match given {
        Value::Null => Map::new(),
        Value::Object(given) => given.clone(),
        _ => return Err(format!("{} takes fields in braces: {{ name: value }}", operation.id)),
    };
    if let Some(name) = given.keys().find(|name| operation.members().all(|it| it != name.as_str()))
    {
        let mistake = unknown(&format!("field of {}", operation.id), name, operation.members());
        return Err(match KEYS.contains(&name.as_str()) {
            true => format!("{mistake} (as a key of the step, `{name}` stands below the role)"),
            false => mistake,
        });
    }
    Ok(given)
}

/// Reads `{ CLAUSE: code }`, `{ CLAUSE: { member: value } }`, or a list of either for one clause.
fn claims(keys: &Map<String, Value>, key: &str, policy: &Policy) -> Result<Vec<Claim>, String> {
    let mut claims = Vec::new();
    if keys.get(key).is_some_and(|by_clause| !by_clause.is_object()) {
        return Err(format!(
            "`{key}` takes clauses, each with a code or fields: {{ CLAUSE: code }}"
        ));
    }
    for (id, wanted) in members(keys.get(key)) {
        let clause = clause(id, policy)?;
        let all = several(Some(wanted));
        if all.is_empty() {
            return Err(format!("`{key}` needs a code or fields for {id}"));
        }
        for one in all {
            let wanted = if one.is_object() { one } else { json!({ "code": one }) };
            let is_stated = match key {
                "gives" => members(Some(&wanted))
                    .any(|(name, value)| !name.starts_with("clause") && says_something(value)),
                _ => wanted.get("code").is_some_and(says_something),
            };
            if !is_stated {
                let what = if key == "gives" { "a value that is not empty" } else { "a code" };
                return Err(format!("`{key}` needs {what} for {id}"));
            }
            claims.push(Claim { clause: clause.clone(), members: wanted });
        }
    }
    Ok(claims)
}

/// A clause of the council, or a provision of the law.
fn clause(id: &str, policy: &Policy) -> Result<ClauseId, String> {
    let law: Option<&Policy> = statute::on(NaiveDate::MAX);
    let mut all = std::iter::once(policy).chain(law).flat_map(|it| &it.rulebook.clauses);
    all.find(|clause| clause.id.as_str() == id).map(|clause| clause.id.clone()).ok_or_else(|| {
        unknown("clause", id, policy.rulebook.clauses.iter().map(|clause| clause.id.as_str()))
    })
}

/// Reads `has` or `lacks`. The names of the members are checked here, because `lacks` would pass with a misspelt name.
fn part(
    api: &Api,
    keys: &Map<String, Value>,
    key: &str,
    operation: &Operation,
) -> Result<Option<Value>, String> {
    let Some(part) = keys.get(key) else { return Ok(None) };
    if !part.is_object() {
        return Err(format!("`{key}` takes fields of the response: {{ name: value }}"));
    }
    if operation.returns.is_empty() {
        return Err(format!("{} returns no JSON: use `says` or `omits`", operation.id));
    }
    let is_problem = keys.contains_key("refused") || keys.contains_key("status");
    if let Some(schema) = api.schema(&operation.returns).filter(|_| !is_problem) {
        check_members(api, part, schema)?;
    }
    Ok(Some(part.clone()))
}

/// Checks that the schema has every member of `part`.
fn check_members(api: &Api, part: &Value, schema: &Value) -> Result<(), String> {
    let (_, schema) = api.resolve(schema);
    if let (Value::Array(entries), Some(schema)) = (part, schema.get("items")) {
        return entries.iter().try_for_each(|entry| check_members(api, entry, schema));
    }
    let Some(known) = schema.get("properties").and_then(Value::as_object) else { return Ok(()) };
    for (name, below) in members(Some(part)) {
        match known.get(name) {
            Some(schema) => check_members(api, below, schema)?,
            None if known.is_empty() => {}
            None => {
                let known = known.keys().map(String::as_str);
                return Err(unknown("field of the response", name, known));
            }
        }
    }
    Ok(())
}

/// One value, or the entries of a list.
pub(super) fn several(value: Option<&Value>) -> Vec<Value> {
    match value {
        None => Vec::new(),
        Some(Value::Array(entries)) => entries.clone(),
        Some(one) => vec![one.clone()],
    }
}
