//! Reads a permanence plan from any source: a published spelling, the ticks of the SSD's care plan, or other words.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use chrono::NaiveDate;
use itertools::Itertools as _;
use serde::Deserialize;
use serde_json::{Map, Value};

use crate::list_facts::Facts;

/// Maximum number of distinct texts that an import lists, and maximum length of each.
const MAX_TEXTS: usize = 5_000;
const MAX_CHARACTERS: usize = 400;
/// The words that say that several plans are pursued on purpose.
const PARALLEL: [&str; 3] = ["parallel", "concurrent", "twin track"];

// The published spellings of plans. A test fails if the file cannot be parsed, so the default is never used.
static SPELLINGS: LazyLock<Spellings> =
    LazyLock::new(|| toml::from_str(include_str!("spellings.toml")).unwrap_or_default());

#[derive(Default, Deserialize)]
struct Spellings {
    doubts: Vec<String>,
    published: BTreeMap<String, Vec<String>>,
    phrases: BTreeMap<String, Vec<String>>,
}

/// What a text says about the plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PlanReading {
    /// The code of one permanence option.
    Option(&'static str),
    /// Special guardianship or child arrangements.
    OrderForCarers,
    /// There is a plan, but not one option.
    Open,
    NoPlan,
    /// The text is understood, and says nothing about permanence.
    Silent,
    /// The words fit no plan or several, or may deny one.
    NotUnderstood,
}

/// One distinct text of a plan in the files. It is not stored, because people type anything.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlanText {
    pub text: String,
    pub reading: PlanReading,
    /// Whether it was looked up exactly, and not read from its phrases.
    pub is_published: bool,
    pub rows: u32,
}

/// The texts that an import has read.
#[derive(Debug, Default)]
pub(crate) struct PlanTexts(BTreeMap<String, PlanText>);

impl PlanTexts {
    /// Reads and counts a text. Also returns whether it is a published spelling.
    pub(crate) fn read(&mut self, text: &str) -> (PlanReading, bool) {
        let (reading, is_published) = read(text);
        let text: String = text.chars().take(MAX_CHARACTERS).collect();
        if self.0.len() < MAX_TEXTS || self.0.contains_key(&text) {
            self.0
                .entry(text.clone())
                .or_insert(PlanText { text, reading, is_published, rows: 0 })
                .rows += 1;
        }
        (reading, is_published)
    }

    /// All texts: first those that an analyst should check, and then by frequency.
    pub(crate) fn all(&self) -> Vec<PlanText> {
        self.0.values().cloned().sorted_by_key(|it| (it.is_published, Reverse(it.rows))).collect()
    }
}

impl PlanReading {
    /// The option under which [`Self::OrderForCarers`] is stored.
    pub const ORDER_FOR_CARERS: &str = "special_guardianship_or_child_arrangements";
    /// The option under which [`Self::Open`] is stored.
    pub const OPEN: &str = "other";

    /// Adds the facts of a plan that applies from a day.
    pub(crate) fn add_to(self, facts: &mut Facts, from: Option<NaiveDate>) {
        let (name, value) = match self {
            Self::Option(option) => ("option", Value::from(option)),
            Self::OrderForCarers => ("plan_is_order_for_carers", true.into()),
            Self::Open => ("plan_is_order_for_carers", false.into()),
            Self::NoPlan => return facts.since(from, "has_permanence_plan", false),
            Self::Silent | Self::NotUnderstood => return,
        };
        facts.since(from, "has_permanence_plan", true);
        facts.since(from, name, value);
    }

    fn of_key(key: &'static str) -> Self {
        match key {
            "order_for_carers" => Self::OrderForCarers,
            "open" => Self::Open,
            "none" => Self::NoPlan,
            "temporary" => Self::Silent,
            option => Self::Option(option),
        }
    }
}

pub(crate) fn read(text: &str) -> (PlanReading, bool) {
    // A cut-off JSON object of ticks still names every plan, so it must not be read by its words.
    if text.contains(['{', '}']) {
        return ticked(text).map_or((PlanReading::NotUnderstood, false), |it| (it, true));
    }
    published(text)
        .filter(|_| !text.contains('?'))
        .map_or_else(|| (by_phrases(text), false), |key| (PlanReading::of_key(key), true))
}

fn plain(text: &str) -> String {
    let mut words =
        text.split(|c: char| !c.is_alphanumeric()).filter(|it| !it.is_empty()).peekable();
    words.next_if(|letter| letter.len() == 1);
    words.join(" ").to_lowercase()
}

fn published(text: &str) -> Option<&'static str> {
    let text = plain(text);
    SPELLINGS.published.iter().find(|(_, all)| all.contains(&text)).map(|(key, _)| key.as_str())
}

/// Whether a text is a form of plans on which nothing is ticked.
pub(crate) fn is_unticked(text: &str) -> bool {
    answers(text).is_some_and(|it| !it.values().any(is_ticked))
}

fn answers(text: &str) -> Option<Map<String, Value>> {
    serde_json::from_str(text.trim().trim_matches(['[', ']'])).ok()
}

fn ticked(text: &str) -> Option<PlanReading> {
    let answers = answers(text)?;
    let ticked = answers.iter().filter(|(_, answer)| is_ticked(answer));
    let keys: BTreeSet<&str> = ticked.clone().filter_map(|(code, _)| published(code)).collect();
    match keys.iter().filter(|key| **key != "open").exactly_one() {
        Ok(key) => Some(PlanReading::of_key(key)),
        Err(_) if keys.is_empty() => (ticked.count() == 0).then_some(PlanReading::Silent),
        Err(_) => Some(PlanReading::Open),
    }
}

fn is_ticked(answer: &Value) -> bool {
    match answer {
        Value::Bool(answer) => *answer,
        Value::String(text) => {
            let text = text.trim().to_ascii_uppercase();
            !matches!(text.as_str(), "" | "N" | "NO" | "0" | "FALSE" | "F" | "NULL" | "N/A" | "-")
        }
        Value::Number(number) => number.as_i64() != Some(0),
        _ => false,
    }
}

fn by_phrases(text: &str) -> PlanReading {
    let (mut rest, mut keys) = (format!(" {} ", plain(text)), BTreeSet::new());
    let phrases =
        SPELLINGS.phrases.iter().flat_map(|(key, all)| all.iter().map(move |it| (key, it)));
    for (key, phrase) in phrases.sorted_by_key(|(_, phrase)| Reverse(phrase.len())) {
        let phrase = format!(" {phrase} ");
        if rest.contains(&phrase) {
            rest = rest.replace(&phrase, " | ");
            keys.insert(key.as_str());
        }
    }
    let has = |word: &str| rest.contains(&format!(" {word} "));
    // In "SGO to relatives" the relatives are the carers, and not a second plan.
    if keys.len() > 1
        && ["to", "with", "by"].into_iter().any(has)
        && !has("or")
        && !keys.contains("return_home")
    {
        keys.remove("family_and_friends");
    }
    match keys.into_iter().collect_vec().as_slice() {
        ["none"] => PlanReading::NoPlan,
        _ if text.contains('?') || SPELLINGS.doubts.iter().any(|it| has(it)) => {
            PlanReading::NotUnderstood
        }
        _ if PARALLEL.into_iter().any(has) => PlanReading::Open,
        ["child_arrangements", "special_guardianship"] => PlanReading::OrderForCarers,
        [key] if !has("or") || *key == "family_and_friends" => PlanReading::of_key(key),
        _ => PlanReading::NotUnderstood,
    }
}

#[cfg(test)]
mod tests;
