//! Works out which fields a PATCH request clears. `docs/api.md` has the rules.
//!
//! A field is cleared by null, by false if it is a boolean, or by its name in the list `clear`. The generated C# client also
//! sends null or false for fields that were never set, so these values cannot always be trusted.

mod nulls;

use serde_json::{Map, Value, json};

use crate::Reply;
use crate::faults::escape;
use crate::problem::{FieldError, Problem};

/// The members of one type of patch, as JSON pointers in which `*` is any name or index.
#[derive(Debug, Clone, Copy)]
pub struct Members {
    /// The members that can be cleared.
    pub clearable: &'static [&'static str],
    /// The clearable members that are cleared with false instead of null.
    pub booleans: &'static [&'static str],
    /// The clearable members inside a free-form object. Every client sends null there only on purpose.
    pub open: &'static [&'static str],
    /// The members that the C# client always sends, by which it can be recognised. Needed only if every nullable member of the
    /// patch can be cleared.
    pub generated: &'static [&'static str],
}

impl Members {
    pub const NONE: Self = Self { clearable: &[], booleans: &[], open: &[], generated: &[] };
}

/// The body of a patch as it arrived.
pub(super) struct PatchBody {
    body: Value,
    members: Members,
    /// Whether the `User-Agent` is that of the C# client.
    is_csharp: bool,
}

impl PatchBody {
    pub(super) fn new(body: Value, members: Members, is_csharp: bool) -> Self {
        Self { body, members, is_csharp }
    }

    fn clear(&self) -> Option<&Vec<Value>> {
        self.body.get("clear").and_then(Value::as_array)
    }

    /// Adds null or false to the patch for each name in the list `clear`.
    fn with_cleared(&self, mut patch: Value) -> Reply<Value> {
        let Members { clearable, booleans, open, .. } = self.members;
        for (index, name) in self.clear().into_iter().flatten().enumerate() {
            let pointer = format!("/{}", name.as_str().unwrap_or_default().trim_start_matches('/'));
            if !is_among(&pointer, clearable) && !is_among(&pointer, open) {
                return Err(not_clearable(index, clearable.iter().chain(open)));
            }
            if self.body.pointer(&pointer).is_some_and(|value| !is_blank(value)) {
                return Err(has_value(index));
            }
            let (holder, name) = parent(&pointer);
            let Some(holder) = object_at(&mut patch, holder) else {
                let message = "The request has no entry at this position.";
                return Err(refusal(index, "not_found", message));
            };
            let blank = if is_among(&pointer, booleans) { json!(false) } else { Value::Null };
            holder.insert(unescape(name), blank);
        }
        Ok(patch)
    }

    fn without_blanks(&self) -> Value {
        self.without(is_blank)
    }

    fn without(&self, is_unset: fn(&Value) -> bool) -> Value {
        let mut patch = self.body.clone();
        for (pointer, _) in self.leaves().into_iter().filter(|(_, value)| is_unset(value)) {
            let (holder, name) = parent(&pointer);
            if let Some(Value::Object(members)) = patch.pointer_mut(holder) {
                members.remove(&unescape(name));
            }
        }
        patch
    }

    /// The members of the body with their pointers. An object that has clearable members is replaced by those members.
    fn leaves(&self) -> Vec<(String, &Value)> {
        let clearable = self.members.clearable;
        let (mut found, mut holders) = (Vec::new(), vec![(String::new(), &self.body)]);
        while let Some((holder, value)) = holders.pop() {
            let members = value.as_object().into_iter().flatten().map(|(it, of)| (escape(it), of));
            let entries = value.as_array().into_iter().flatten().enumerate();
            for (name, value) in members.chain(entries.map(|(at, of)| (at.to_string(), of))) {
                let pointer = format!("{holder}/{name}");
                let holds = |it: &&str| depth(it) > depth(&pointer) && begins_alike(&pointer, it);
                if !value.is_null() && clearable.iter().any(holds) {
                    holders.push((pointer, value));
                } else if holder.is_empty() || is_among(&pointer, clearable) {
                    found.push((pointer, value));
                }
            }
        }
        found
    }
}

/// Checks the member `clear` of a request that creates or updates a record. `members` has the name of each member that can be
/// cleared, and whether the request has a value for it.
pub fn cleared(names: Option<&[String]>, members: &[(&str, bool)]) -> Reply<Vec<String>> {
    let check = |(index, name): (usize, &String)| {
        let name = name.trim_start_matches('/');
        match members.iter().find(|(known, _)| *known == name) {
            None => Err(not_clearable(index, members.iter().map(|(known, _)| known))),
            Some((_, true)) => Err(has_value(index)),
            Some((_, false)) => Ok(name.to_owned()),
        }
    };
    names.unwrap_or_default().iter().enumerate().map(check).collect()
}

fn not_clearable<'a>(index: usize, known: impl Iterator<Item = &'a &'a str>) -> Problem {
    let known: Vec<&str> = known.map(|name| name.trim_start_matches('/')).collect();
    let message = format!("Only these fields can be cleared: {}.", known.join(", "));
    refusal(index, "invalid_value", &message)
}

fn has_value(index: usize) -> Problem {
    refusal(index, "contradiction", "The request also has a value for this field.")
}

fn refusal(index: usize, code: &str, message: &str) -> Problem {
    Problem::invalid(vec![FieldError::body(format!("/clear/{index}"), code, message)])
}

fn is_blank(value: &Value) -> bool {
    matches!(value, Value::Null | Value::Bool(false))
}

fn is_among(pointer: &str, patterns: &[&str]) -> bool {
    patterns.iter().any(|it| depth(it) == depth(pointer) && begins_alike(pointer, it))
}

fn begins_alike(pointer: &str, pattern: &str) -> bool {
    pointer.split('/').zip(pattern.split('/')).all(|(name, wanted)| wanted == "*" || wanted == name)
}

fn depth(pointer: &str) -> usize {
    pointer.matches('/').count()
}

/// Splits a JSON pointer into the pointer of the parent and the name of the member.
fn parent(pointer: &str) -> (&str, &str) {
    pointer.rsplit_once('/').unwrap_or_default()
}

fn unescape(name: &str) -> String {
    name.replace("~1", "/").replace("~0", "~")
}

/// The object at a pointer. If it is a member of the patch itself, it is added if necessary.
fn object_at<'a>(patch: &'a mut Value, pointer: &str) -> Option<&'a mut Map<String, Value>> {
    if depth(pointer) == 1 {
        patch.as_object_mut()?.entry(parent(pointer).1).or_insert_with(|| json!({}));
    }
    patch.pointer_mut(pointer)?.as_object_mut()
}
