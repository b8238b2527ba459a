//! Checks whether clients of an older API specification still work with a newer one. It compares the meaning, not the
//! text.
//!
//! The server must still accept everything that it accepted, and return everything that it returned. Additions are
//! allowed.

use std::collections::BTreeSet;

use serde_json::Value;

/// Who reads a value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Reader {
    /// The server may accept more than before.
    Server,
    /// The client may receive more members than before, but not fewer.
    Client,
}

/// Lists what a client of `old` would miss in `new`.
pub fn broken(old: &Value, new: &Value) -> Vec<String> {
    let mut comparison = Comparison { old, new, open: BTreeSet::new(), found: BTreeSet::new() };
    for (path, methods) in members(&old["paths"]) {
        for (method, was) in members(methods) {
            let is = &new["paths"][path][method];
            let at = format!("{} {path}", method.to_uppercase());
            if is.is_null() {
                comparison.say(&at, "is gone");
            } else {
                comparison.operation(&at, was, is);
            }
        }
    }
    comparison.found.into_iter().collect()
}

struct Comparison<'a> {
    old: &'a Value,
    new: &'a Value,
    /// Schemas whose comparison has started: some contain themselves.
    open: BTreeSet<(String, String, bool)>,
    found: BTreeSet<String>,
}

fn members(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn texts(value: &Value) -> BTreeSet<&str> {
    match value {
        Value::String(text) => BTreeSet::from([text.as_str()]),
        _ => items(value).filter_map(Value::as_str).collect(),
    }
}

/// The only variant beside null, if there is one.
fn nullable(schema: &Value) -> Option<&Value> {
    let variants: Vec<&Value> =
        items(&schema["oneOf"]).filter(|one| one["type"] != "null").collect();
    let has_null = items(&schema["oneOf"]).any(|one| one["type"] == "null");
    (has_null && variants.len() == 1).then(|| variants[0])
}

fn resolved<'a>(document: &'a Value, value: &'a Value) -> &'a Value {
    match value["$ref"].as_str() {
        Some(place) => {
            document.pointer(place.trim_start_matches('#')).expect("the reference leads somewhere")
        }
        None => value,
    }
}

/// Words in backquotes that look like codes.
fn codes(answer: &Value) -> BTreeSet<&str> {
    let text = answer["description"].as_str().unwrap_or_default();
    let is_code = |word: &&str| word.bytes().all(|b| b.is_ascii_lowercase() || b == b'_');
    text.split('`').skip(1).step_by(2).filter(is_code).collect()
}

impl<'a> Comparison<'a> {
    fn say(&mut self, at: &str, what: &str) {
        self.found.insert(format!("{at}: {what}"));
    }

    fn operation(&mut self, at: &str, was: &'a Value, is: &'a Value) {
        if was["operationId"] != is["operationId"] {
            self.say(at, "has another operationId");
        }
        let same =
            |one: &&Value, other: &Value| one["name"] == other["name"] && one["in"] == other["in"];
        for parameter in items(&was["parameters"]) {
            let at = format!("{at}, parameter {}", parameter["name"]);
            match items(&is["parameters"]).find(|other| same(other, parameter)) {
                Some(now) => self.schema(&at, &parameter["schema"], &now["schema"], Reader::Server),
                None => self.say(&at, "is gone"),
            }
        }
        for parameter in items(&is["parameters"]).filter(|now| now["required"] == true) {
            let before = items(&was["parameters"]).find(|other| same(other, parameter));
            if before.is_none_or(|before| before["required"] != true) {
                self.say(at, &format!("requires the parameter {}", parameter["name"]));
            }
        }
        self.content(at, &was["requestBody"], &is["requestBody"], Reader::Server);
        for (status, answer) in members(&was["responses"]) {
            let at = format!("{at}, {status}");
            let now = resolved(self.new, &is["responses"][status]);
            if now.is_null() {
                self.say(&at, "is gone");
                continue;
            }
            let before = resolved(self.old, answer);
            self.codes(&at, before, now);
            for (header, _) in members(&before["headers"]) {
                if now["headers"][header].is_null() {
                    self.say(&at, &format!("has no header {header}"));
                }
            }
            self.content(&at, before, now, Reader::Client);
        }
    }

    /// The problem codes that a response names in its description.
    fn codes(&mut self, at: &str, was: &Value, is: &Value) {
        let now = codes(is);
        for code in codes(was).difference(&now) {
            self.say(at, &format!("has no code {code}"));
        }
    }

    fn content(&mut self, at: &str, was: &'a Value, is: &'a Value, reader: Reader) {
        for (kind, body) in members(&was["content"]) {
            let now = &is["content"][kind];
            if now.is_null() {
                self.say(at, &format!("has no {kind}"));
            } else {
                self.schema(at, &body["schema"], &now["schema"], reader);
                let mut columns = items(&body["x-columns"]).enumerate();
                if let Some((_, name)) =
                    columns.find(|(place, name)| now["x-columns"][*place] != **name)
                {
                    self.say(at, &format!("moves the column {name}; see APPENDED in table.rs"));
                }
            }
        }
    }

    fn schema(&mut self, at: &str, was: &'a Value, is: &'a Value, reader: Reader) {
        let names = (was["$ref"].as_str(), is["$ref"].as_str());
        if let (Some(was), Some(is)) = names {
            let pair = (was.to_owned(), is.to_owned(), reader == Reader::Server);
            if !self.open.insert(pair) {
                return;
            }
        }
        let (was, is) = (resolved(self.old, was), resolved(self.new, is));
        // A value or null is written as two variants, or as two types.
        if let Some(was) = nullable(was)
            && texts(&is["type"]).contains("null")
        {
            let mut now = is.clone();
            now["type"] = texts(&is["type"]).into_iter().find(|kind| *kind != "null").into();
            return self.values(at, resolved(self.old, was), &now, reader);
        }
        self.values(at, was, is, reader);
        let required = |schema: &'a Value| texts(&schema["required"]);
        let (before, now) = (required(was), required(is));
        let (lost, word) = match reader {
            Reader::Server => (now.difference(&before).copied().collect::<Vec<_>>(), "requires"),
            Reader::Client => (before.difference(&now).copied().collect(), "may leave out"),
        };
        for name in lost {
            self.say(at, &format!("{word} {name}"));
        }
        for (name, member) in members(&was["properties"]) {
            let at = format!("{at}/{name}");
            match &is["properties"][name] {
                Value::Null => self.say(&at, "is gone"),
                now => self.schema(&at, member, now, reader),
            }
        }
        for part in ["items", "additionalProperties"] {
            if was[part].is_object() && is[part].is_object() {
                self.schema(&format!("{at}/{part}"), &was[part], &is[part], reader);
            }
        }
        for (place, variant) in items(&was["oneOf"]).enumerate() {
            match items(&is["oneOf"]).nth(place) {
                Some(now) => self.schema(at, variant, now, reader),
                None => self.say(at, "has a variant less"),
            }
        }
    }

    /// Types, codes and limits.
    fn values(&mut self, at: &str, was: &Value, is: &Value, reader: Reader) {
        let (before, now) = (texts(&was["type"]), texts(&is["type"]));
        let fits = match reader {
            _ if before.is_empty() || now.is_empty() => {
                before.is_empty() || reader == Reader::Server
            }
            Reader::Server => before.is_subset(&now),
            Reader::Client => now.is_subset(&before),
        };
        if !fits {
            self.say(at, "has another type");
        }
        let (codes, now) = (texts(&was["enum"]), texts(&is["enum"]));
        if !now.is_empty()
            && (!codes.is_subset(&now) || (codes.is_empty() && reader == Reader::Server))
        {
            self.say(at, "has codes less");
        }
        if reader == Reader::Client {
            return;
        }
        for (limit, may_rise) in [
            ("maxLength", true),
            ("maxItems", true),
            ("maximum", true),
            ("minLength", false),
            ("minItems", false),
            ("minimum", false),
        ] {
            let (before, now) = (was[limit].as_f64(), is[limit].as_f64());
            let is_narrower = match (before, now) {
                (_, None) => false,
                (None, Some(now)) => may_rise || now > 0.0,
                (Some(before), Some(now)) => {
                    (may_rise && now < before) || (!may_rise && now > before)
                }
            };
            if is_narrower {
                self.say(at, &format!("has a narrower {limit}"));
            }
        }
        if !is["pattern"].is_null() && is["pattern"] != was["pattern"] {
            self.say(at, "has another pattern");
        }
        if is["additionalProperties"] == false && was["additionalProperties"] != false {
            self.say(at, "refuses other members");
        }
    }
}
