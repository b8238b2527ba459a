//! Finds mistakes in the entries under `recorded`. Without this check, such an entry would silently select no record.

use serde_json::{Map, Value, json};

use super::{Recorded, Take, each};
use crate::code::{FactName, snake};
use crate::contract::record::{DATE, RecordKind};
use crate::facts::{Dictionary, Facts};
use crate::rulebook::Rulebook;
use crate::rulebook::mistakes::Checker;

/// Finds the mistakes in one entry.
pub(in crate::rulebook) fn check(entry: &Recorded, found: &mut Checker<'_>) {
    let (rulebook, dictionary) = (found.rulebook, found.dictionary);
    entry.fact.iter().chain(&entry.since).for_each(|name| found.fact(name));
    let own_name = entry
        .fact
        .as_ref()
        .filter(|_| matches!(entry.take, Take::Last | Take::First | Take::All) && ways(entry) == 0);
    let filters = entry.only.keys().chain(entry.unless.keys()).chain(&entry.dated_by);
    for name in filters.chain(&entry.member).chain(entry.members.values()).chain(own_name) {
        if !has_member(entry.from, name, found) {
            let hint = format!("Choose from {DATE}, {}", entry.from.members().join(", "));
            let members = members(entry.from, rulebook, dictionary);
            found.unknown(name, "a member of the record", &members, &hint);
        }
    }
    for (name, values) in entry.only.iter().chain(&entry.unless) {
        let texts = each(values).iter().filter_map(Value::as_str);
        let own =
            entry.from != RecordKind::CareEvent && entry.from.members().contains(&name.as_str());
        let sections = rulebook.trackers.iter().flat_map(|tracker| &tracker.sections);
        match name.as_str() {
            _ if !own => {}
            "form" => found.all_among(texts, "a form", rulebook.forms.iter().map(|it| &it.code)),
            "panel" => texts.for_each(|panel| found.panel(panel)),
            "tracker" => {
                found.all_among(texts, "a tracker", rulebook.trackers.iter().map(|it| &it.code));
            }
            "section" | "from_section" | "to_section" => {
                found.all_among(texts, "a section of a tracker", sections.map(|it| &it.code));
            }
            "request_type" => found.listed("request_types", texts),
            "outcome" => found.listed("outcomes", texts),
            _ => {}
        }
    }
    found.listed("documents", &entry.paper);
    entry.completes.iter().for_each(|code| found.task_code(code));
    if ways(entry) > 1 {
        found.report("only one of member, members and value can be stated");
    }
    match &entry.fact {
        None if entry.completes.is_empty() && entry.paper.is_none() => {
            found.report("it needs fact or completes, or paper")
        }
        None if entry.since.is_some() => found.about("since", "since applies only to a fact"),
        None if entry.dated_by.is_some() && entry.completes.is_empty() => {
            found.about("dated_by", "dated_by applies only to a fact or to completes")
        }
        None => {}
        Some(name) => {
            if let Some(text) = of_fact(entry, name, found) {
                found.report(text);
            }
        }
    }
}

/// The number of ways in which it states the value of a record.
fn ways(entry: &Recorded) -> usize {
    let stated = [entry.member.is_some(), !entry.members.is_empty(), entry.value.is_some()];
    stated.into_iter().filter(|is| *is).count()
}

fn of_fact(entry: &Recorded, name: &FactName, found: &Checker<'_>) -> Option<String> {
    let (rulebook, dictionary) = (found.rulebook, found.dictionary);
    let first = rulebook.recorded.iter().find(|other| other.fact == entry.fact)?;
    if (first.take, first.or_none) != (entry.take, entry.or_none) {
        return Some(format!("all entries for {name} need the same take and or_none"));
    }
    let date = entry.member.as_ref().filter(|member| **member == DATE).map(|_| json!("2025-01-31"));
    let sample = match entry.take {
        Take::Any => json!(true),
        Take::Count => json!(1),
        Take::All => each(&entry.value.clone().or(date)?).iter().cloned().collect(),
        Take::Last | Take::First => entry.value.clone().or(date)?,
    };
    dictionary.get(name.as_str())?;
    let read = Facts::read(&Map::from_iter([(name.camel(), sample.clone())]), dictionary);
    read.is_err().then(|| format!("it gives a value such as {sample}, which {name} cannot have"))
}

fn has_member(kind: RecordKind, name: &FactName, found: &Checker<'_>) -> bool {
    let (rulebook, dictionary) = (found.rulebook, found.dictionary);
    let wire = name.camel();
    let is_field = |(field, _): (&str, &Value)| field == wire;
    let of_content = match kind {
        RecordKind::Form => rulebook.forms.iter().any(|form| form.fields().any(is_field)),
        RecordKind::TrackerEntry => rulebook.trackers.iter().any(|it| it.fields().any(is_field)),
        _ => kind.has_facts() && dictionary.get(name.as_str()).is_some(),
    };
    *name == DATE || of_content || kind.members().contains(&name.as_str())
}

/// All member names that a record of this kind can have; see [`has_member`].
fn members(kind: RecordKind, rulebook: &Rulebook, dictionary: &Dictionary) -> Vec<String> {
    let field = |(name, _): (&str, &Value)| snake(name);
    let of_content: Vec<String> = match kind {
        RecordKind::Form => rulebook.forms.iter().flat_map(|it| it.fields()).map(field).collect(),
        RecordKind::TrackerEntry => {
            rulebook.trackers.iter().flat_map(|it| it.fields()).map(field).collect()
        }
        _ if kind.has_facts() => dictionary.iter().map(|(name, _)| name.to_string()).collect(),
        _ => Vec::new(),
    };
    kind.members().into_iter().chain([DATE]).map(str::to_owned).chain(of_content).collect()
}
