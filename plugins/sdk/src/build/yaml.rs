//! A YAML file as a tree in which every word has its line.
//!
//! Deserialising straight into types would report one error at a time, and named values could not be substituted.

mod error;
mod syntax;
mod typed;

use std::fmt;
use std::path::Path;
use std::sync::Arc;

use serde::Deserialize;
use serde::de::{Deserializer, MapAccess, SeqAccess, Visitor};
use serde_json::Value;
use serde_saphyr::Spanned;

pub(super) use error::{Error, suggestion};
pub(super) use syntax::cut_texts;

use super::problem::RulebookProblem;

/// Maximum nesting of lists and entries.
const MAX_DEPTH: usize = 40;
/// Maximum number of words in one file.
const MAX_WORDS: usize = 250_000;

/// A line of a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct At {
    pub file: Arc<Path>,
    pub line: u64,
}

#[derive(Debug, Clone)]
pub(super) struct Node {
    pub at: At,
    pub content: Content,
}

#[derive(Debug, Clone)]
pub(super) enum Content {
    /// A value, and how it was written: `3.10` is a number, and also the name of a section.
    Word(Value, String),
    List(Vec<Node>),
    Map(Vec<(Node, Node)>),
}

impl At {
    pub fn problem(&self, text: impl Into<String>) -> RulebookProblem {
        RulebookProblem::new(&self.file, Some(self.line), text)
    }
}

impl Node {
    pub fn parse(file: &Path, text: &str) -> Result<Self, RulebookProblem> {
        // Pasted text often has no-break spaces, which an error message could not show, so they are read as spaces.
        let text = &text.replace('\u{a0}', " ");
        let options = serde_saphyr::options! {
            strict_booleans: true,
            tag_policy: serde_saphyr::TagPolicy::RejectUnsupported,
            budget: serde_saphyr::budget! { max_depth: MAX_DEPTH, max_nodes: MAX_WORDS },
        };
        match serde_saphyr::from_str_with_options(text, options) {
            Ok(raw) => Ok(Self::of(raw, &file.into(), text)),
            Err(error) => Err(syntax::problem(file, text, &error)),
        }
    }

    fn of(raw: Spanned<Raw>, file: &Arc<Path>, source: &str) -> Self {
        let of = |raw| Self::of(raw, file, source);
        let content = match raw.value {
            Raw::List(items) => Content::List(items.into_iter().map(of).collect()),
            Raw::Map(entries) => {
                Content::Map(entries.into_iter().map(|(key, value)| (of(key), of(value))).collect())
            }
            Raw::Word(Value::Number(number)) => {
                let span = raw.defined.span();
                let written =
                    span.byte_offset().zip(span.byte_len()).and_then(|(start, length)| {
                        source.get(
                            usize::try_from(start).ok()?..usize::try_from(start + length).ok()?,
                        )
                    });
                let text = written.map_or_else(|| number.to_string(), str::to_owned);
                Content::Word(Value::Number(number), text)
            }
            Raw::Word(value) => Content::word(value),
        };
        Self { at: At { file: Arc::clone(file), line: raw.defined.line().max(1) }, content }
    }

    /// A tree for something that was not written in a file, but follows from this line.
    pub fn from_json(value: Value, at: &At) -> Self {
        let of = |value: Value| Self::from_json(value, at);
        let content = match value {
            Value::Array(items) => Content::List(items.into_iter().map(of).collect()),
            Value::Object(members) => Content::Map(
                members.into_iter().map(|(key, value)| (of(key.into()), of(value))).collect(),
            ),
            word => Content::word(word),
        };
        Self { at: at.clone(), content }
    }

    /// The text of a single word.
    pub fn word(&self) -> Option<&str> {
        match &self.content {
            Content::Word(_, text) => Some(text),
            _ => None,
        }
    }

    pub fn is_null(&self) -> bool {
        matches!(self.content, Content::Word(Value::Null, _))
    }

    /// The keys and values of a map.
    pub fn entries(&self) -> &[(Node, Node)] {
        match &self.content {
            Content::Map(entries) => entries,
            _ => &[],
        }
    }

    /// The items of a list.
    pub fn items(&self) -> &[Node] {
        match &self.content {
            Content::List(items) => items,
            _ => &[],
        }
    }

    pub fn get(&self, key: &str) -> Option<&Node> {
        self.entries().iter().find(|(own, _)| own.word() == Some(key)).map(|(_, value)| value)
    }

    pub fn get_mut(&mut self, key: &str) -> Option<&mut Node> {
        let Content::Map(entries) = &mut self.content else { return None };
        entries.iter_mut().find(|(own, _)| own.word() == Some(key)).map(|(_, value)| value)
    }

    /// Adds an entry to a map that lacks this key.
    pub fn set_default(&mut self, key: &str, value: Node) {
        if self.get(key).is_none()
            && let Content::Map(entries) = &mut self.content
        {
            entries.push((Self::from_json(key.into(), &value.at), value));
        }
    }

    pub fn remove(&mut self, key: &str) -> Option<Node> {
        let Content::Map(entries) = &mut self.content else { return None };
        let index = entries.iter().position(|(own, _)| own.word() == Some(key))?;
        Some(entries.remove(index).1)
    }

    /// This node and all below it, with the keys of maps, in the order of the file.
    pub fn all(&self) -> Vec<&Node> {
        let (mut all, mut waiting) = (Vec::new(), vec![self]);
        while let Some(node) = waiting.pop() {
            all.push(node);
            waiting.extend(node.items().iter().rev());
            waiting.extend(node.entries().iter().rev().flat_map(|(key, value)| [value, key]));
        }
        all
    }

    /// The line of a word in this entry, or else of the entry.
    pub fn line_of(&self, word: Option<&str>) -> &At {
        let all = self.all();
        let find = |is: &dyn Fn(&str, &str) -> bool| {
            all.iter().find(|node| node.word().zip(word).is_some_and(|(own, word)| is(own, word)))
        };
        let found =
            find(&|own, word| own == word).or_else(|| find(&|own, word| own.contains(word)));
        found.map_or(&self.at, |node| &node.at)
    }
}

impl Content {
    pub fn word(value: Value) -> Self {
        let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        Self::Word(value, text)
    }
}

enum Raw {
    Word(Value),
    List(Vec<Spanned<Raw>>),
    Map(Vec<(Spanned<Raw>, Spanned<Raw>)>),
}

impl<'de> Deserialize<'de> for Raw {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(RawVisitor)
    }
}

struct RawVisitor;

impl<'de> Visitor<'de> for RawVisitor {
    type Value = Raw;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a word, a list or a map")
    }

    fn visit_unit<E>(self) -> Result<Raw, E> {
        Ok(Raw::Word(Value::Null))
    }

    fn visit_bool<E>(self, value: bool) -> Result<Raw, E> {
        Ok(Raw::Word(value.into()))
    }

    fn visit_i64<E>(self, value: i64) -> Result<Raw, E> {
        Ok(Raw::Word(value.into()))
    }

    fn visit_u64<E>(self, value: u64) -> Result<Raw, E> {
        Ok(Raw::Word(value.into()))
    }

    fn visit_f64<E>(self, value: f64) -> Result<Raw, E> {
        Ok(Raw::Word(value.into()))
    }

    fn visit_str<E>(self, value: &str) -> Result<Raw, E> {
        Ok(Raw::Word(value.into()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Raw, A::Error> {
        let items = std::iter::from_fn(|| list.next_element().transpose());
        items.collect::<Result<_, _>>().map(Raw::List)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Raw, A::Error> {
        let entries = std::iter::from_fn(|| map.next_entry().transpose());
        entries.collect::<Result<_, _>>().map(Raw::Map)
    }
}
