//! Finds every place at which a response cites a clause.

use std::collections::BTreeSet;

use permanence_http::openapi::{list, members, text};
use serde_json::{Map, Value};

/// What a response cites.
#[derive(Default)]
pub(super) struct Citations {
    pub all: Vec<Cited>,
    /// Every member of every record in the response, whether or not it cites anything.
    pub places: BTreeSet<Place>,
}

/// The id of a record, and the member of it in which something stands.
pub(super) type Place = (String, String);

/// Something that cites a clause.
#[derive(Clone)]
pub(super) struct Cited {
    pub clause: String,
    pub sort: Sort,
    pub value: Value,
    /// The case that it is about, if the response says so.
    pub child: Option<String>,
    pub place: Option<Place>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Sort {
    /// A finding that is certain, or true at least.
    Finding,
    /// A finding that cannot be known.
    Doubt,
    /// The reason for a refusal.
    Error,
    /// A follow-up, a date, a figure or the results of a clause.
    Result,
}

impl Cited {
    /// Whether it shows that its clause can raise a flag or a block.
    pub fn needs_clearing(&self) -> bool {
        self.sort != Sort::Result
            && !matches!(text(&self.value, "effect"), Some("create_action" | "reason"))
    }
}

impl Citations {
    pub fn of(response: &Value) -> Self {
        let mut citations = Self::default();
        citations.walk(response, None, None);
        citations
    }

    pub fn of_clause<'a>(&'a self, clause: &'a str) -> impl Iterator<Item = &'a Cited> {
        self.all.iter().filter(move |cited| cited.clause == clause)
    }

    fn walk(&mut self, value: &Value, child: Option<&str>, place: Option<&Place>) {
        for entry in list(Some(value)) {
            self.walk(entry, child, place);
        }
        let child = own(value, "caseId").or(child);
        let listed = list(value.get("clauses")).chain(value.get("clause"));
        let direct = listed.filter_map(Value::as_str).map(|id| (id, sort(value), value.clone()));
        let results = results(value).into_iter().map(|(id, own)| (id, Sort::Result, own));
        for (clause, sort, value) in direct.chain(results) {
            let (child, place) = (child.map(str::to_owned), place.cloned());
            self.all.push(Cited { clause: clause.to_owned(), sort, value, child, place });
        }
        let id = own(value, "id");
        for (name, member) in members(Some(value)) {
            let here: Option<Place> = id.map(|id| (id.to_owned(), name.clone()));
            self.places.extend(here.clone());
            if !WRITTEN_BY_CALLERS.contains(&name.as_str()) {
                self.walk(member, child, here.as_ref().or(place));
            }
        }
    }
}

/// Members that return what a caller sent, so that a story could put a citation there itself.
const WRITTEN_BY_CALLERS: [&str; 2] = ["content", "value"];

/// A member of a record. A view such as that of a booking has its record as its first member.
pub(super) fn own<'a>(value: &'a Value, member: &str) -> Option<&'a str> {
    text(value, member).or_else(|| text(members(Some(value)).next()?.1, member))
}

fn sort(value: &Value) -> Sort {
    match text(value, "certainty") {
        Some("cannot_be_known") => Sort::Doubt,
        Some(_) => Sort::Finding,
        None if value.get("effect").is_some() => Sort::Finding,
        None if value.get("pointer").is_some() || value.get("in").is_some() => Sort::Error,
        None => Sort::Result,
    }
}

/// The results of each clause: those under `byClause`, or else those that `because` ascribes to it.
fn results(value: &Value) -> Vec<(&str, Value)> {
    let mut all: Vec<(&str, Value)> =
        members(value.get("byClause")).map(|(id, own)| (id.as_str(), own.clone())).collect();
    let Some(results) = value.get("results").filter(|it| it.get("byClause").is_none()) else {
        return all;
    };
    let because = || members(value.get("because"));
    let clauses: BTreeSet<&str> =
        because().flat_map(|(_, ids)| list(Some(ids))).filter_map(Value::as_str).collect();
    for clause in clauses {
        let own =
            because().filter(|(_, ids)| list(Some(ids)).any(|id| id.as_str() == Some(clause)));
        let own: Map<String, Value> =
            own.filter_map(|(name, _)| Some((name.clone(), results.get(name)?.clone()))).collect();
        all.push((clause, Value::Object(own)));
    }
    all
}
