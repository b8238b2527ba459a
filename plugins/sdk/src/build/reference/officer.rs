//! Generates the reference of rulebook keys for council officers (`docs/rulebook-reference.md`). It has only the keys that the
//! example rulebook uses, each with its value there as an example.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::Path;

use permanence_core::contract::Origin;
use permanence_core::vocabulary::Vocabulary;
use serde_json::{Value, json};

use super::{cell, choices, each_member, list, properties, type_of_fact, typed};
use crate::build::yaml::{Content, Node};
use crate::joined;

/// A longer example is cut after its first entry.
const MAX_EXAMPLE: usize = 56;
/// A key with more choices does not list them.
const MAX_CHOICES: usize = 5;

/// The keys of one type, each with its example and the types below it.
type Keys<'a> = BTreeMap<&'a str, (&'a Node, Vec<&'a str>)>;

/// The officer's reference as Markdown: the keys, the facts that the server supplies, and the shared codes.
#[must_use]
pub fn reference() -> String {
    let parse = |text: &str| Node::parse(Path::new(""), text).ok();
    // A test of this crate compares the generated page, so a mistake in the example cannot go unnoticed.
    let example = parse(include_str!("../../../example/anytown.yaml"));
    let Some((example, page)) = example.zip(parse(include_str!("officer.yaml"))) else {
        return String::new();
    };
    let words = |key: &str| page.get(key).into_iter().flat_map(Node::all).filter_map(Node::word);
    let schema = typed();
    let mut used = UsedTypes { schema: &schema, titles: page.get("titles"), types: Vec::new() };
    used.note("Rulebook", &schema, &example);
    let mut text: String = words("head").collect();
    used.types.iter().for_each(|(name, schema, keys)| used.section(name, schema, keys, &mut text));

    text.extend(words("before_facts"));
    let (shared, mut by_origin) = (Vocabulary::shared(), BTreeMap::<String, String>::new());
    for (name, fact) in words("facts").filter_map(|name| shared.facts().get_key_value(name)) {
        let rows = by_origin.entry(Origin::of_shared(name.as_str()).to_string()).or_default();
        let kind = type_of_fact(&json!(fact.kind));
        let _ = writeln!(rows, "- `{name}` ({}): {}", kind.trim_end_matches(", "), fact.means);
    }
    text.extend(by_origin.iter().map(|(origin, rows)| format!("\nFrom {origin}:\n\n{rows}")));

    text.extend(words("before_codes"));
    for (name, list) in words("codes").filter_map(|name| shared.lists().get_key_value(name)) {
        let codes = list.codes.iter().map(|(code, entry)| match &entry.group {
            Some(group) if name == "outcomes" => format!("{code} ({group})"),
            _ => code.to_string(),
        });
        let _ = writeln!(text, "\n`{name}`: {}", joined(codes, ", "));
    }
    text
}

/// The types of the schema that the example uses, in its order.
struct UsedTypes<'a> {
    schema: &'a Value,
    titles: Option<&'a Node>,
    types: Vec<(&'a str, &'a Value, Keys<'a>)>,
}

impl<'a> UsedTypes<'a> {
    /// The forms that a schema allows, each with the name of its type.
    fn forms(&self, name: &'a str, schema: &'a Value) -> Vec<(&'a str, &'a Value)> {
        if let Some(path) = schema.get("$ref").and_then(Value::as_str) {
            let named =
                path.rsplit('/').next().zip(self.schema.pointer(path.trim_start_matches('#')));
            return named.map(|(name, it)| self.forms(name, it)).unwrap_or_default();
        }
        let forms = choices(schema).iter().chain(list(schema, "allOf"));
        forms.flat_map(|form| self.forms(name, form)).chain([(name, schema)]).collect()
    }

    /// Notes the keys of an entry and of those below it, and returns the types of the outermost.
    fn note(&mut self, name: &'a str, schema: &'a Value, node: &'a Node) -> Vec<&'a str> {
        let mut found = Vec::new();
        for (name, form) in self.forms(name, schema) {
            let each = each_member(form);
            let items = node.items().iter().filter_map(|it| Some((form.get("items")?, it)));
            let named = node.entries().iter().filter_map(|(_, it)| Some((each?, it)));
            found.extend(items.chain(named).flat_map(|(schema, it)| self.note(name, schema, it)));
            let key_of = |(key, value): &'a (Node, Node)| {
                Some((properties(form)?.get_key_value(key.word()?)?, value))
            };
            let entries: Option<Vec<_>> = node.entries().iter().map(key_of).collect();
            for ((key, schema), value) in entries.into_iter().flatten() {
                if self.types.iter().all(|it| it.0 != name) {
                    self.types.push((name, form, Keys::new()));
                }
                let below = self.note(name, schema, value);
                if let Some((.., keys)) = self.types.iter_mut().find(|it| it.0 == name) {
                    keys.entry(key.as_str()).or_insert((value, Vec::new())).1.extend(below);
                }
                found.push(name);
            }
        }
        found
    }

    fn title(&self, name: &'a str) -> &'a str {
        self.titles.and_then(|it| it.get(name)?.word()).unwrap_or(name)
    }

    fn section(&self, name: &'a str, schema: &'a Value, keys: &Keys<'a>, text: &mut String) {
        let _ = write!(text, "\n## {}\n\n{}\n\n", self.title(name), meaning(schema));
        for (key, entry) in properties(schema).into_iter().flatten() {
            let Some((example, below)) = keys.get(key.as_str()) else { continue };
            let required =
                if list(schema, "required").contains(&json!(key)) { " (required)" } else { "" };
            let _ = write!(text, "- `{key}: {}`{required} {}", shortened(example), meaning(entry));
            let forms = self.forms(name, entry);
            let words =
                forms.iter().filter_map(|(_, it)| Some((it.get("const")?.as_str()?, meaning(it))));
            if words.clone().count() <= MAX_CHOICES {
                text.extend(words.map(|(word, means)| format!(" `{word}`: {means}")));
            }
            for (other, ..) in self.types.iter().filter(|it| it.0 != name && below.contains(&it.0))
            {
                let title = self.title(other);
                let _ = write!(text, " [{title}](#{})", title.to_lowercase().replace(' ', "-"));
            }
            text.push('\n');
        }
    }
}

/// The first paragraph of a description. Further ones are for plugin authors.
fn meaning(schema: &Value) -> String {
    let description = schema.get("description").and_then(Value::as_str).unwrap_or_default();
    cell(description.split("\n\n").next().unwrap_or_default())
}

fn shortened(node: &Node) -> String {
    let whole = on_one_line(node);
    match (node.entries().first(), node.items().first()) {
        _ if whole.len() <= MAX_EXAMPLE => whole,
        (Some((key, value)), _) => format!("{{ {}: {}, … }}", on_one_line(key), shortened(value)),
        (_, Some(item)) => format!("[{}, …]", shortened(item)),
        _ => whole,
    }
}

fn on_one_line(node: &Node) -> String {
    let pair =
        |(key, value): &(Node, Node)| format!("{}: {}", on_one_line(key), on_one_line(value));
    match &node.content {
        Content::Word(_, word) => word.clone(),
        Content::List(items) => {
            format!("[{}]", joined(items.iter().map(on_one_line), ", "))
        }
        Content::Map(entries) => {
            format!("{{ {} }}", joined(entries.iter().map(pair), ", "))
        }
    }
}
