//! Finds every citation of a clause in a response. A story's `finds`, `gives` and `refused` are checked against them.

use std::collections::BTreeSet;

use permanence_http::openapi::{list, members, text};
use serde_json::{Map, Value};

/// What a response cites.
#[derive(Default)]
pub(super) struct Citations {
    pub all: Vec<Citation>,
    /// Every member of every record in the response, whether or not it cites anything.
    pub places: BTreeSet<RecordField>,
}

/// The id of a record, and the name of one of its members.
pub(super) type RecordField = (String, String);

/// A finding, an error or a result in a response, with the clause that it cites.
#[derive(Clone)]
pub(super) struct Citation {
    pub clause: String,
    pub kind: CitationKind,
    pub value: Value,
    /// The case that it is about, if the response says so.
    pub child: Option<String>,
    pub place: Option<RecordField>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CitationKind {
    /// A finding that is known to hold.
    Finding,
    /// A finding that cannot be known.
    Doubt,
    /// The reason for a refusal.
    Error,
    /// A task, a date, a figure or the results of a clause.
    Result,
}

impl Citation {
    /// Whether this is a flag or a block. A story must then also show how it ends.
    pub fn needs_clearing(&self) -> bool {
        self.kind != CitationKind::Result
            && !matches!(text(&self.value, "effect"), Some("create_action" | "reason"))
    }
}

impl Citations {
    pub fn of(response: &Value) -> Self {
        let mut citations = Self::default();
        citations.walk(response, None, None);
        citations
    }

    pub fn of_clause<'a>(&'a self, clause: &'a str) -> impl Iterator<Item = &'a Citation> {
        self.all.iter().filter(move |cited| cited.clause == clause)
    }

    fn walk(&mut self, value: &Value, child: Option<&str>, place: Option<&RecordField>) {
        for entry in list(Some(value)) {
            self.walk(entry, child, place);
        }
        let child = text_of_record(value, "caseId").or(child);
        let listed = list(value.get("clauses")).chain(value.get("clause"));
        let direct = listed.filter_map(Value::as_str).map(|id| (id, kind(value), value.clone()));
        let results = results(value).into_iter().map(|(id, own)| (id, CitationKind::Result, own));
        for (clause, kind, value) in direct.chain(results) {
            let (child, place) = (child.map(str::to_owned), place.cloned());
            self.all.push(Citation { clause: clause.to_owned(), kind, value, child, place });
        }
        let id = text_of_record(value, "id");
        for (name, member) in members(Some(value)) {
            let here: Option<RecordField> = id.map(|id| (id.to_owned(), name.clone()));
            self.places.extend(here.clone());
            if !WRITTEN_BY_CALLERS.contains(&name.as_str()) {
                self.walk(member, child, here.as_ref().or(place));
            }
        }
    }
}

/// Members that return what a caller sent, so that a story could put a citation there itself.
const WRITTEN_BY_CALLERS: [&str; 2] = ["content", "value"];

/// A text member of a record. It is also looked up in the first member, where a view such as `BookingView` has its record.
pub(super) fn text_of_record<'a>(value: &'a Value, member: &str) -> Option<&'a str> {
    text(value, member).or_else(|| text(members(Some(value)).next()?.1, member))
}

fn kind(value: &Value) -> CitationKind {
    match text(value, "certainty") {
        Some("cannot_be_known") => CitationKind::Doubt,
        Some(_) => CitationKind::Finding,
        None if value.get("effect").is_some() => CitationKind::Finding,
        None if value.get("pointer").is_some() || value.get("in").is_some() => CitationKind::Error,
        None => CitationKind::Result,
    }
}

/// The results of each clause. They are under `byClause`; without that member, `because` names the clauses of each result.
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
