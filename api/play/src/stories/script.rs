//! Reads the files of a council into stories, each with the steps that it includes.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use permanence_core::calendar::london;
use permanence_core::rulebook::CouncilPolicy;
use serde::Deserialize;
use serde_json::{Map, Value};
use serde_saphyr::Spanned;

use super::Book;
use super::compare::{plain, unknown};
use super::operations::Api;
use super::step::Call;

/// The time of a `day` step that has only a date.
const MIDDAY: &str = "T12:00";

/// Keeps files that include each other many times from filling the memory.
const MAX_STEPS: usize = 5_000;

const IF_STRICT: &str = "`if_strict` no longer exists, because the server is always strict: delete each step with \
    `if_strict: false`, and remove the line `if_strict: true` from the others";

pub(super) struct Story {
    pub name: String,
    /// The steps, or why they cannot be read.
    pub steps: Result<Vec<StoryStep>, String>,
}

pub(super) struct StoryStep {
    /// The step's file and line, for messages. In an included file, the file and line of the `include` come first.
    pub place: String,
    pub action: Action,
}

pub(super) enum Action {
    /// Moves the clock.
    Day(DateTime<Utc>),
    /// Gives names to values, for the steps of an included file.
    With(Map<String, Value>),
    Call(Box<Call>),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    title: Option<String>,
    steps: Vec<Spanned<Value>>,
}

type Files<'a> = BTreeMap<&'a str, Result<File, String>>;

/// The stories of a book. A file that is neither a story nor included in one counts as a story that cannot be read.
pub(super) fn read(api: &'static Api, book: &Book) -> Vec<Story> {
    let files: Files<'_> =
        book.files.iter().map(|(name, text)| (name.as_str(), parse(name, text))).collect();
    let is_included = |name: &str| {
        let mut steps = files.values().flatten().flat_map(|file| &file.steps);
        steps.any(|step| step.value.get("include").and_then(Value::as_str) == Some(name))
    };
    let mut stories = Vec::new();
    for (&name, file) in &files {
        if book.only.as_deref().is_some_and(|only| only != name) {
            continue;
        }
        let steps = match file {
            Err(failure) => Err(failure.clone()),
            Ok(file) if file.title.is_some() => {
                let policy = book.council.policy();
                let mut reader = StoryParser {
                    api,
                    files: &files,
                    policy,
                    open: Vec::new(),
                    now: None,
                    steps: Vec::new(),
                };
                reader.file(name, file, "").map(|()| reader.steps)
            }
            Ok(_) if book.only.is_none() && is_included(name) => continue,
            Ok(_) => Err(format!(
                "{name}.yaml: a file without a `title` runs only where a story includes it"
            )),
        };
        stories.push(Story { name: name.to_owned(), steps });
    }
    stories
}

fn parse(name: &str, text: &str) -> Result<File, String> {
    let options = serde_saphyr::options! {
        strict_booleans: true,
        reject_unsupported_tags: true,
    };
    serde_saphyr::from_str_with_options(text, options).map_err(|error| {
        let line = error.location().map_or(1, |location| location.line());
        format!("{name}.yaml:{line}: {}", error.without_snippet())
    })
}

/// The name and the content of a file that a step includes.
type Included<'a> = (&'a str, &'a File);

struct StoryParser<'a> {
    api: &'static Api,
    files: &'a Files<'a>,
    policy: &'a CouncilPolicy,
    /// The files that are being read, the story first.
    open: Vec<String>,
    now: Option<DateTime<Utc>>,
    steps: Vec<StoryStep>,
}

impl<'a> StoryParser<'a> {
    fn file(&mut self, name: &str, file: &File, within: &str) -> Result<(), String> {
        self.open.push(name.to_owned());
        for step in &file.steps {
            let place = format!("{within}{name}.yaml:{}", step.referenced.line());
            let here = |cause: String| format!("{place}: {cause}");
            let (action, included) = self.step(&step.value).map_err(here)?;
            self.steps.push(StoryStep { place: place.clone(), action });
            if let Some((name, file)) = included {
                self.file(name, file, &format!("{place}, in "))?;
            }
        }
        self.open.pop();
        Ok(())
    }

    /// Reads a step; for `include` it also returns the file whose steps follow.
    fn step(&mut self, step: &Value) -> Result<(Action, Option<Included<'a>>), String> {
        if self.steps.len() >= MAX_STEPS {
            return Err(format!("a story has at most {MAX_STEPS} steps"));
        }
        let Some(keys) = step.as_object() else {
            return Err("a step is `day: ...`, `include: ...` or `ROLE OPERATION:`".to_owned());
        };
        if keys.contains_key("if_strict") {
            return Err(IF_STRICT.to_owned());
        }
        if let Some(day) = keys.get("day") {
            only(keys, &["day"])?;
            return Ok((Action::Day(self.day(&plain(day))?), None));
        }
        if let Some(name) = keys.get("include") {
            only(keys, &["include", "with"])?;
            let with = match keys.get("with") {
                None => Map::new(),
                Some(Value::Object(with)) => with.clone(),
                Some(_) => return Err("`with` takes names with their values".to_owned()),
            };
            return Ok((Action::With(with), Some(self.included(&plain(name))?)));
        }
        let today = self.now.map(|now| london::local(now).date());
        let policy = today.and_then(|today| self.policy.on(today));
        let policy = policy.ok_or("a story begins with a day, such as `- day: 2026-01-05`")?;
        Ok((Action::Call(Box::new(Call::read(self.api, keys, policy)?)), None))
    }

    fn day(&mut self, text: &str) -> Result<DateTime<Utc>, String> {
        let local = london::parse(text).or_else(|| london::parse(&format!("{text}{MIDDAY}")));
        let local = local.ok_or("`day` takes a day or a time: 2026-01-05, or 2026-01-05T13:01")?;
        let moment = london::moment(local).to_utc();
        if let Some(now) = self.now.filter(|now| moment < *now) {
            return Err(format!("the clock cannot go back from {}", london::local(now)));
        }
        self.now = Some(moment);
        Ok(moment)
    }

    fn included(&self, name: &str) -> Result<(&'a str, &'a File), String> {
        let files: &'a Files<'a> = self.files;
        let Some((&name, file)) = files.get_key_value(name) else {
            return Err(unknown("file", name, files.keys().copied()));
        };
        if self.open.iter().any(|open| open == name) {
            return Err(format!("{name}.yaml includes itself"));
        }
        Ok((name, file.as_ref().map_err(String::clone)?))
    }
}

fn only(keys: &Map<String, Value>, allowed: &[&str]) -> Result<(), String> {
    match keys.keys().find(|key| !allowed.contains(&key.as_str())) {
        Some(key) => Err(unknown("key", key, allowed.iter().copied())),
        None => Ok(()),
    }
}
