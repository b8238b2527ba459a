//! Finds mistakes in the entries of `recorded`, which would otherwise select no record and say nothing.

use serde_json::{Map, Value, json};

use super::{Recorded, Take, each, is_paper};
use crate::code::{Code, FactName};
use crate::contract::record::{DATE, RecordKind};
use crate::facts::{Dictionary, Facts};
use crate::rulebook::Rulebook;

/// The mistakes in one entry.
pub(in crate::rulebook) fn problems(
    entry: &Recorded,
    rulebook: &Rulebook,
    dictionary: &Dictionary,
) -> Vec<String> {
    let mut problems = Vec::new();
    let own_name = entry
        .fact
        .as_ref()
        .filter(|_| matches!(entry.take, Take::Last | Take::First | Take::All) && ways(entry) == 0);
    let filters = entry.only.keys().chain(entry.unless.keys()).chain(&entry.dated_by);
    for name in filters.chain(&entry.member).chain(entry.members.values()).chain(own_name) {
        if !has_member(entry.from, name, rulebook, dictionary) {
            let members = entry.from.members().join(", ");
            problems.push(format!("the record has no member {name}; it has {DATE}, {members}"));
        }
    }
    for (name, values) in entry.only.iter().chain(&entry.unless) {
        let Some(codes) = codes_of(name, entry.from, rulebook, dictionary) else { continue };
        let texts = each(values).iter().filter_map(Value::as_str);
        for text in texts.filter(|text| !codes.iter().any(|code| code.as_str() == *text)) {
            problems.push(format!("{text} is not a {name} of this edition"));
        }
    }
    for name in entry.fact.iter().chain(&entry.since) {
        if dictionary.get(name.as_str()).is_none() {
            problems.push(format!("it names the fact {name}, which no dictionary defines"));
        }
    }
    if let Some(paper) = entry.paper.as_ref().filter(|paper| !is_paper(paper, dictionary)) {
        problems.push(format!("{paper} is not in the code list documents"));
    }
    // A panel can set any listed action, and coded rules do not declare theirs.
    let actions = dictionary.vocabulary().lists().get("actions");
    for code in &entry.completes {
        let is_listed = actions.is_some_and(|list| list.codes.contains_key(code));
        let is_duty = rulebook.duties.iter().any(|duty| duty.code == *code);
        if !is_listed && !is_duty && !rulebook.rules.iter().any(|rule| rule.can_create(code)) {
            problems.push(format!("it completes {code}, which no rule creates and which is not in the code list actions"));
        }
    }
    if ways(entry) > 1 {
        problems.push("only one of member, members and value can be stated".to_owned());
    }
    match &entry.fact {
        None if entry.completes.is_empty() && entry.paper.is_none() => {
            problems.push("it needs fact or completes, or paper".into())
        }
        None if entry.since.is_some() => problems.push("since applies only to a fact".into()),
        None if entry.dated_by.is_some() => problems.push("dated_by applies only to a fact".into()),
        None => {}
        Some(name) => problems.extend(of_fact(entry, name, rulebook, dictionary)),
    }
    problems
}

/// The number of ways in which it states the value of a record.
fn ways(entry: &Recorded) -> usize {
    let stated = [entry.member.is_some(), !entry.members.is_empty(), entry.value.is_some()];
    stated.into_iter().filter(|is| *is).count()
}

fn of_fact(
    entry: &Recorded,
    name: &FactName,
    rulebook: &Rulebook,
    dictionary: &Dictionary,
) -> Option<String> {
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

fn has_member(
    kind: RecordKind,
    name: &FactName,
    rulebook: &Rulebook,
    dictionary: &Dictionary,
) -> bool {
    let wire = name.camel();
    let is_field = |(field, _): (&str, &Value)| field == wire;
    let of_content = match kind {
        RecordKind::Form => rulebook.forms.iter().any(|form| form.fields().any(is_field)),
        RecordKind::TrackerEntry => rulebook.trackers.iter().any(|it| it.fields().any(is_field)),
        _ => kind.has_facts() && dictionary.get(name.as_str()).is_some(),
    };
    *name == DATE || of_content || kind.members().contains(&name.as_str())
}

/// The codes that a member can have, if the edition lists them all.
fn codes_of<'a>(
    member: &FactName,
    kind: RecordKind,
    rulebook: &'a Rulebook,
    dictionary: &'a Dictionary,
) -> Option<Vec<&'a Code>> {
    let listed = |list: &str| {
        Some(dictionary.vocabulary().list(&Code::new(list).ok()?)?.codes.keys().collect())
    };
    let sections = rulebook.trackers.iter().flat_map(|tracker| &tracker.sections);
    match member.as_str() {
        name if !kind.members().contains(&name) || kind == RecordKind::CareEvent => None,
        "form" => Some(rulebook.forms.iter().map(|form| &form.code).collect()),
        "panel" => Some(rulebook.panels.iter().map(|panel| &panel.code).collect()),
        "tracker" => Some(rulebook.trackers.iter().map(|tracker| &tracker.code).collect()),
        "section" | "from_section" | "to_section" => Some(sections.map(|it| &it.code).collect()),
        "request_type" => listed("request_types"),
        "outcome" => listed("outcomes"),
        _ => None,
    }
}
