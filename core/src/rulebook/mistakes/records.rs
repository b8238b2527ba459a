//! Finds entries under `recorded` in a rulebook that ask for a value which no record can have.

use serde_json::{Map, Value};

use super::Checker;
use super::types::{Need, TypedFact};
use crate::care::{CodedValue, EndReason, EpisodeStart, LegalStatus, Placement, Provider};
use crate::code::{Code, FactName};
use crate::condition::Literal;
use crate::contract::record::{CARE_EVENT_KINDS, DATE, RecordKind};
use crate::facts::FactType;
use crate::rulebook::{Recorded, recorded};

pub(super) fn check(found: &mut Checker<'_>) {
    for (index, entry) in found.rulebook.recorded.iter().enumerate() {
        found.at(format!("recorded {}", index + 1));
        if found.has_mistake(&found.place) {
            continue;
        }
        found.needs("since", Need::Day, &entry.since);
        for (name, values) in entry.only.iter().chain(&entry.unless) {
            each(values).for_each(|value| member(entry, name, value, found));
        }
        if let Some(fact) = entry.fact.as_ref().and_then(|name| found.typed(name.as_str())) {
            let texts = entry.value.iter().flat_map(each).filter(|value| value.is_string());
            texts.for_each(|value| of_fact(&fact, value, found));
            entry.members.keys().for_each(|name| _ = found.member(&fact, name.as_str()));
        }
    }
}

/// The items of a list, or a single value, without null.
fn each(value: &Value) -> impl Iterator<Item = &Value> {
    recorded::each(value).iter().filter(|value| !value.is_null())
}

/// A record must be able to have the value under this member.
fn member<'a>(entry: &Recorded, name: &'a FactName, value: &Value, found: &mut Checker<'a>) {
    let (kind, name) = (entry.from, name.as_str());
    if name != DATE && !kind.members().contains(&name) {
        match kind {
            RecordKind::Form | RecordKind::TrackerEntry => field(entry, name, value, found),
            _ => found.typed(name).iter().for_each(|fact| of_fact(fact, value, found)),
        }
        return;
    }
    let form = match name {
        "postponed"
        | "favourable"
        | "outside_panel"
        | "history"
        | "dropped"
        | "this_booking"
        | "by_former_foster_carer"
        | "lives_with_child" => &FactType::Boolean,
        DATE | "panel_date" | "accepted_until" => &FactType::Date,
        _ if name.ends_with("_on") => &FactType::Date,
        _ => &FactType::Text,
    };
    let (FactType::Text, Some(word)) = (form, value.as_str()) else {
        return of_fact(&TypedFact::new(name, form), value, found);
    };
    match (kind, name) {
        (_, "decided_by" | "approved_by" | "given_by" | "added_by" | "sent_to" | "attended") => {
            found.parties([word]);
        }
        (_, "document") => found.listed("documents", [word]),
        (_, "option" | "contingency") => found.listed("options", [word]),
        (_, "orders") => found.listed("orders", [word]),
        (_, "start") => of_return::<EpisodeStart>(word, found),
        (_, "end") => of_return::<EndReason>(word, found),
        (_, "legal_status") => of_return::<LegalStatus>(word, found),
        (_, "placement") => of_return::<Placement>(word, found),
        (_, "provider") => of_return::<Provider>(word, found),
        (_, "clauses") => {
            // The ids of the law's clauses have a different prefix from the council's.
            let ids = found.rulebook.clauses.iter().map(|clause| clause.id.as_str());
            if ids.clone().any(|id| id.split('-').next() == word.split('-').next()) {
                found.all_among([word], "a clause of this edition", ids);
            }
        }
        (RecordKind::CareEvent, "kind") => {
            found.all_among([word], "a kind of care event", CARE_EVENT_KINDS);
        }
        (RecordKind::Booking, "status") => {
            found.all_among([word], "a status of a booking that counts", ["listed", "decided"]);
        }
        (RecordKind::LegalAdvice, "kind") => found.listed("legal_advice", [word]),
        (RecordKind::FollowUp, "kind") => {
            let kinds = ["action", "letter", "record", "distribution", "notice"];
            found.all_among([word], "a kind of follow-up", kinds);
        }
        (RecordKind::FollowUp, "code") => found.task_code(word),
        _ => found.not_misspelt(word, &[]),
    }
}

fn of_return<T: CodedValue>(word: &str, found: &mut Checker<'_>) {
    let hint = format!("Write the code that the return has under {}", T::COLUMN);
    let codes = T::ALL.iter().map(|value| value.code());
    found.among(word, "a code of the statutory return", codes, &hint);
}

fn of_fact<'a>(fact: &TypedFact<'a>, value: &Value, found: &mut Checker<'a>) {
    match serde_json::from_value(value.clone()) {
        // A member that is not set counts as `false`, so any record can match.
        Ok(Literal::Boolean(false)) | Err(_) => {}
        Ok(Literal::Code(code)) if fact.can_be(Need::Entries) && fact.can_be(Need::Codes) => {
            found.code(code.as_str(), fact.name, &found.codes_within(fact));
        }
        Ok(_) if fact.can_be(Need::Entries) => {}
        Ok(literal) => found.literal(fact, &literal),
    }
}

/// A field of a form or a tracker must be able to have the value, by the schema of one that the entry selects.
fn field<'a>(entry: &Recorded, name: &'a str, value: &Value, found: &mut Checker<'a>) {
    let rulebook = found.rulebook;
    let (key, all): (_, Vec<(&Code, &Map<String, Value>)>) = match entry.from {
        RecordKind::Form => {
            ("form", rulebook.forms.iter().map(|it| (&it.code, &it.schema)).collect())
        }
        _ => ("tracker", rulebook.trackers.iter().map(|it| (&it.code, &it.schema)).collect()),
    };
    let is_selected = |code: &Code| {
        entry.only.get(key).is_none_or(|wanted| each(wanted).any(|it| it == code.as_str()))
    };
    let wire = crate::code::camel(name);
    let schemas = all.into_iter().filter(|(code, _)| is_selected(code));
    let fields = schemas.filter_map(|(_, schema)| schema.get("properties")?.get(&wire));
    let fields: Vec<&Value> = fields.map(|field| field.get("items").unwrap_or(field)).collect();
    let lists: Option<Vec<_>> = fields.iter().map(|it| it.get("enum")?.as_array()).collect();
    let all_are = |kind: &str| fields.iter().all(|it| it.get("type").is_some_and(|it| it == kind));
    if fields.is_empty() {
        let text = format!("{name} is not a field of this {key}. Name the {key} that has it.");
        found.about(name, text);
    } else if let Some((lists, word)) = lists.zip(value.as_str()) {
        let choices = lists.into_iter().flatten().filter_map(Value::as_str);
        found.all_among([word], &format!("a value of the field {name}"), choices);
    } else if all_are("boolean") {
        of_fact(&TypedFact::new(name, &FactType::Boolean), value, found);
    } else if all_are("integer") {
        of_fact(&TypedFact::new(name, &FactType::Integer), value, found);
    } else if all_are("string") && !value.is_string() {
        of_fact(&TypedFact::new(name, &FactType::Text), value, found);
    }
}
