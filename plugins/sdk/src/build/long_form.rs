//! Writes an edition as YAML in the long form, so that an author can see what the short format was expanded into.

use std::path::Path;

use permanence_core::ClauseId;
use permanence_core::rulebook::Policy;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};

use super::yaml::{At, Node};

/// The whole edition, or one clause with its rules.
///
/// # Errors
/// If the text cannot be written as YAML.
pub fn long_form(policy: &Policy, only: Option<&ClauseId>) -> Result<String, String> {
    let book = &policy.rulebook;
    let mut file = Map::new();
    if only.is_none() {
        file.insert("council".to_owned(), json!(policy.council));
        file.extend(json!(book).as_object().cloned().unwrap_or_default());
        file.shift_remove("examples");
        file.insert("panels".to_owned(), book.panels.iter().map(without_defaults).collect());
        file.insert("recorded".to_owned(), book.recorded.iter().map(without_defaults).collect());
    }
    let clauses = book.clauses.iter().filter(|clause| only.is_none_or(|id| clause.id == *id));
    let rules = book.rules.iter().filter(|rule| only.is_none_or(|id| rule.clauses.contains(id)));
    file.insert("clauses".to_owned(), clauses.map(without_defaults).collect());
    file.insert("rules".to_owned(), rules.map(without_defaults).collect());
    file.retain(|_, value| !is_empty(value));
    serde_saphyr::to_string(&file).map_err(|error| error.to_string())
}

fn is_empty(value: &Value) -> bool {
    [Value::Null, json!(false), json!([]), json!({})].contains(value)
}

/// An entry without the empty keys that it does not need to be read again.
fn without_defaults<T: Serialize + DeserializeOwned + PartialEq>(entry: &T) -> Value {
    let at = At { file: Path::new("").into(), line: 0 };
    let mut kept = json!(entry);
    let mut keys = Vec::new();
    innermost_first(&kept, "", &mut keys);
    for (parent, key) in keys {
        let mut shorter = kept.clone();
        let removed =
            shorter.pointer_mut(&parent).and_then(|it| it.as_object_mut()?.shift_remove(&key));
        if removed.is_some_and(|value| is_empty(&value))
            && Node::from_json(shorter.clone(), &at).typed::<T>().is_ok_and(|read| read == *entry)
        {
            kept = shorter;
        }
    }
    kept
}

/// Each key with the JSON pointer of its object.
fn innermost_first(value: &Value, pointer: &str, keys: &mut Vec<(String, String)>) {
    for (index, item) in value.as_array().into_iter().flatten().enumerate() {
        innermost_first(item, &format!("{pointer}/{index}"), keys);
    }
    for (key, member) in value.as_object().into_iter().flatten() {
        innermost_first(member, &format!("{pointer}/{key}"), keys);
        keys.push((pointer.to_owned(), key.clone()));
    }
}
