//! The JSON Schema of a rulebook file, and the reference of the long form. Both are generated from the types.

mod officer;

use std::fmt::Write as _;

use permanence_core::contract::Origin;
use permanence_core::scope::{Scope, Scoped};
use permanence_core::vocabulary::Vocabulary;
use schemars::generate::SchemaSettings;
use serde_json::{Map, Value, json};

use super::short::{File, Per};
use crate::joined;
pub use officer::reference;

/// The JSON Schema of a rulebook file, for completion in an editor.
#[must_use]
pub fn schema() -> Value {
    let mut schema = typed();
    allow_short_forms(&mut schema);
    let shared = Vocabulary::shared();
    let mut facts: Vec<&str> = shared.facts().keys().map(|name| name.as_str()).collect();
    facts.retain(|name| !Origin::of_shared(name).is_by_hand());
    if let Some(Value::Object(name)) = schema.pointer_mut("/definitions/FactName") {
        // Editors offer examples as completions, and accept other names too.
        name.insert("examples".to_owned(), json!(facts));
    }
    schema
}

fn typed() -> Value {
    let mut generator = SchemaSettings::draft07().into_generator();
    let scope = json!({ "description": "Long form: in place of `per`, one of [the scopes](law.md#scopes). Default: `time_in_care`.", "allOf": [generator.subschema_for::<Scope>()] });
    let per = json!({ "description": "What it is for. After that, staff enter it again.", "allOf": [generator.subschema_for::<Per>()] });
    let mut schema = generator.into_root_schema_for::<File>().to_value();
    if let Some(Value::Object(keys)) = schema.pointer_mut("/definitions/FactDefinition/properties")
    {
        keys.insert("per".to_owned(), per);
        keys.insert("scope".to_owned(), scope);
    }
    if let Some(Value::Object(keys)) = schema.pointer_mut("/definitions/Recorded/properties") {
        let means = "In place of `fact`: several facts of the same records, each with its member or with keys of its own.";
        keys.insert("facts".to_owned(), json!({ "description": means, "type": "object" }));
    }
    // A rule under a clause implements that clause.
    if let Some(Value::Array(required)) = schema.pointer_mut("/definitions/Rule/required") {
        required.retain(|key| key != "clauses");
    }
    schema
}

/// Accepts the name of a value in place of a number or a list, and a number in place of a text.
fn allow_short_forms(schema: &mut Value) {
    match schema {
        Value::Array(items) => items.iter_mut().for_each(allow_short_forms),
        Value::Object(members) => {
            members.values_mut().for_each(allow_short_forms);
            let is_text = !members.contains_key("pattern");
            let Some(kind) = members.get_mut("type").filter(|kind| !kind.is_object()) else {
                return;
            };
            let mut kinds = kind.as_array().cloned().unwrap_or_else(|| vec![kind.clone()]);
            let has = |name: &str| kinds.iter().any(|kind| kind == name);
            let more = match (has("integer") || has("array"), has("string")) {
                (true, false) => "string",
                (false, true) if is_text => "number",
                _ => return,
            };
            kinds.push(more.into());
            *kind = kinds.into();
        }
        _ => {}
    }
}

/// The page for plugin authors as Markdown: every key of a rulebook, then the shared facts and codes.
#[must_use]
pub fn long_reference() -> String {
    let schema = typed();
    let mut page =
        Page { text: HEAD.to_owned(), schema: &schema, titles: Vec::new(), place: String::new() };
    page.section("Rulebook", &schema);
    // Writing a section can add further types to `titles`, so the list grows during the loop.
    for next in 0.. {
        let Some((name, title)) = page.titles.get(next).cloned() else { break };
        page.section(&title, page.definition(&name));
    }
    let (mut text, shared) = (page.text, Vocabulary::shared());
    text.push_str(FACTS);
    for (name, fact) in shared.facts() {
        let (kind, means) = (type_of_fact(&json!(fact.kind)), cell(&fact.means));
        let scope = shared.scope(Scoped::Facts, name.as_str()).unwrap_or_default().code();
        let from = Origin::of_shared(name.as_str());
        let _ = writeln!(text, "| `{name}` | {kind} | {scope} | {from} | {means} |");
    }
    text.push_str("\n## Shared codes\n\n| List | Codes |\n| --- | --- |\n");
    for (name, list) in shared.lists() {
        let codes = list.codes.iter().map(|(code, entry)| match &entry.group {
            Some(group) => format!("`{code}` ({group})"),
            None => format!("`{code}`"),
        });
        let _ = writeln!(text, "| `{name}` | {} |", cell(&joined(codes, ", ")));
    }
    text
}

const HEAD: &str = "# The long form of a rulebook\n\n\
    For plugin authors: every key that a rulebook can have, then all shared [facts](#shared-facts) and [codes](#shared-codes).\n\
    Officers need only [their reference](rulebook-reference.md). `permanence rulebook schema --reference --long` generates this page.\n\n\
    The officer's words are expanded into the long form, which `permanence rulebook explain` prints. Rules in the long form have none\n\
    of their defaults, and [the plugin reference](plugin-reference.md#results) says which results the server acts on.\n\
    For a named value, `-name` is its period before a date, and `name.amount` and `name.unit` are its parts.\n\n\
    A key in **bold** is required. A period is a whole number and one of `working_days`, `calendar_days`, `weeks`,\n\
    `calendar_months` and `years`. A date is written as `2026-03-31`.\n\n";

const FACTS: &str = "## Shared facts\n\n\
No record gives a fact that is *entered by hand*, unless your rulebook says so: staff set it by name, or send it with a request.\n\n\
| Fact | Type | Scope | From | Meaning |\n| --- | --- | --- | --- | --- |\n";

struct Page<'a> {
    text: String,
    schema: &'a Value,
    /// The types that were linked, with the titles of their sections.
    titles: Vec<(String, String)>,
    /// The title of the section that is being written.
    place: String,
}

impl<'a> Page<'a> {
    fn definition(&self, name: &str) -> &'a Value {
        self.schema.get("definitions").and_then(|all| all.get(name)).unwrap_or(&Value::Null)
    }

    fn section(&mut self, name: &str, schema: &Value) {
        name.clone_into(&mut self.place);
        let _ = write!(self.text, "## {name}\n\n");
        if let Some(description) = schema.get("description").and_then(Value::as_str) {
            let _ = write!(self.text, "{}\n\n", cell(description));
        }
        let (head, rows): (&str, String) = match choices(schema) {
            [] => ("Key", self.keys(schema).concat()),
            choices => ("One of", choices.iter().flat_map(|choice| self.choice(choice)).collect()),
        };
        let _ = write!(self.text, "| {head} | Takes | Meaning |\n| --- | --- | --- |\n{rows}\n");
    }

    fn keys(&mut self, schema: &Value) -> Vec<String> {
        let required = schema.get("required").and_then(Value::as_array);
        let row = |(key, entry): (&String, &Value)| {
            let bold =
                if required.is_some_and(|all| all.contains(&json!(key))) { "**" } else { "" };
            row(&format!("{bold}`{key}`{bold}"), &self.takes(entry), entry)
        };
        properties(schema).into_iter().flatten().map(row).collect()
    }

    fn choice(&mut self, choice: &Value) -> Vec<String> {
        let words = choice.get("const").map_or_else(|| list(choice, "enum"), std::slice::from_ref);
        match properties(choice).and_then(|keys| keys.iter().next().filter(|_| keys.len() == 1)) {
            Some((key, entry)) => vec![row(&format!("`{key}`"), &self.takes(entry), choice)],
            None if words.is_empty() => vec![row("", &self.takes(choice), choice)],
            None => words
                .iter()
                .filter_map(Value::as_str)
                .map(|word| row(&format!("`{word}`"), "", choice))
                .collect(),
        }
    }

    /// What a key takes, in words.
    fn takes(&mut self, schema: &Value) -> String {
        if let Some(name) =
            schema.get("$ref").and_then(Value::as_str).and_then(|it| it.rsplit('/').next())
        {
            return self.link(name);
        }
        let forms = [choices(schema), list(schema, "allOf")].concat();
        if !forms.is_empty() {
            let forms = forms.iter().map(|form| self.takes(form)).filter(|form| !form.is_empty());
            let mut forms: Vec<String> = forms.collect();
            forms.dedup();
            return match forms.as_slice() {
                [one, many] if *many == format!("list of {one}") => format!("one or a {many}"),
                _ => forms.join(", or "),
            };
        }
        if let Some(keys) = properties(schema) {
            let keys = keys.iter().map(|(key, entry)| format!("`{key}`: {}", self.takes(entry)));
            return joined(keys, "; ");
        }
        if let words @ [_, ..] = list(schema, "enum") {
            let words = words.iter().filter_map(Value::as_str).map(|word| format!("`{word}`"));
            return joined(words, ", ");
        }
        let kind =
            schema.get("type").and_then(|kind| kind.as_str().or_else(|| kind.get(0)?.as_str()));
        match (kind, each_member(schema)) {
            (Some("array"), _) => {
                format!("list of {}", self.takes(schema.get("items").unwrap_or(&Value::Null)))
            }
            (Some("object"), Some(each)) => format!("names, each with {}", self.takes(each)),
            (Some("string"), _) if schema.get("format").is_some_and(|it| it == "date") => {
                "date".to_owned()
            }
            (Some("string"), _) => "text".to_owned(),
            (Some("integer"), _) => "number".to_owned(),
            (Some("boolean"), _) => "true or false".to_owned(),
            (Some("null"), _) => String::new(),
            _ => "any value".to_owned(),
        }
    }

    fn link(&mut self, name: &str) -> String {
        let definition = self.definition(name);
        match name {
            "Offset" => return "period".to_owned(),
            "FactName" => return "name".to_owned(),
            "ClauseId" => return "clause id".to_owned(),
            "Code" | "CouncilCode" => return "code".to_owned(),
            _ if properties(definition).is_none() && choices(definition).is_empty() => {
                return self.takes(definition);
            }
            _ => {}
        }
        let known = self.titles.iter().find(|(known, _)| known == name);
        let title = known.map(|(_, title)| title.clone()).unwrap_or_else(|| {
            // Types of one name are numbered in the schema.
            let title = match name.trim_end_matches(|it: char| it.is_ascii_digit()) {
                "Spec" => "Condition".to_owned(),
                "Panel" if name != "Panel" => "Long panel".to_owned(),
                plain if plain != name || plain == "Returns" => {
                    format!("{plain} of {}", self.place)
                }
                plain => plain.to_owned(),
            };
            self.titles.push((name.to_owned(), title.clone()));
            title
        });
        format!("[{title}](#{})", title.to_lowercase().replace(' ', "-"))
    }
}

fn row(key: &str, takes: &str, described: &Value) -> String {
    let meaning = described.get("description").and_then(Value::as_str).unwrap_or_default();
    format!("| {key} | {takes} | {} |\n", cell(meaning))
}

/// A doc comment on one line, without the brackets of links to Rust items.
fn cell(text: &str) -> String {
    text.replace('\n', " ").replace('|', "\\|").replace("[`", "`").replace("`]", "`")
}

fn properties(schema: &Value) -> Option<&Map<String, Value>> {
    schema.get("properties")?.as_object()
}

/// The schema of each member of an object whose keys are names.
fn each_member(schema: &Value) -> Option<&Value> {
    let patterned =
        schema.get("patternProperties").and_then(|all| all.as_object()?.values().next());
    patterned.or(schema.get("additionalProperties"))
}

fn list<'a>(schema: &'a Value, key: &str) -> &'a [Value] {
    schema.get(key).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

fn choices(schema: &Value) -> &[Value] {
    match list(schema, "oneOf") {
        [] => list(schema, "anyOf"),
        choices => choices,
    }
}

fn type_of_fact(kind: &Value) -> String {
    let members = |members: &Value| {
        let names = members.as_object().into_iter().flatten().map(|(name, _)| format!("`{name}`"));
        joined(names, ", ")
    };
    match kind.as_object().and_then(|it| it.iter().next()).map(|(key, inner)| (key.as_str(), inner))
    {
        None => kind.as_str().unwrap_or_default().replace('_', " "),
        Some(("code", Value::String(list))) => format!("code of `{list}`"),
        Some(("code", _)) => "code".to_owned(),
        Some(("list", item)) => format!("list of {}", type_of_fact(item)),
        Some(("one_of", Value::Array(kinds))) => joined(kinds.iter().map(type_of_fact), " or "),
        Some(("record" | "tells", inner)) => format!("entries with {}", members(inner)),
        Some((_, inner)) => {
            let key = inner.get("key").and_then(Value::as_str).unwrap_or_default();
            format!(
                "list of entries with `{key}`, {}",
                members(inner.get("members").unwrap_or(&Value::Null))
            )
        }
    }
}
