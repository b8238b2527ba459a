//! Writes a list as CSV: one row for each item, and one column for each member of the item's schema.
//!
//! The columns come from the schema and not from the rows, so that every page has the same ones. The exception is an *open
//! object*, whose members the schema does not name: its members become further columns.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools as _;
use permanence_pages::{Cell, csv};
use serde_json::{Map, Value, json};
use utoipa::ToSchema;

/// Members that say what a client can do next, and nothing about the record.
const LEFT_OUT: [&str; 6] = ["etag", "operations", "notOffered", "nextOperation", "step", "signAs"];

/// For each type of item, the columns that are moved to the end, in this order. Some programs read a table by position, so a new
/// column must not shift the others.
const APPENDED: &[(&str, &str)] = &[
    ("BookingSummary", "heldOn"),
    ("BookingSummary", "about"),
    ("BookingSummary", "carers"),
    ("BookingSummary", "standing"),
    ("BookingSummary", "sittingStatus"),
    ("CareEventView", "counts"),
    ("CareEventView", "warnings"),
    ("CaseFactView", "warnings"),
    ("CaseView", "people"),
    ("CaseView", "warnings"),
    ("CaseView", "kind"),
    ("DecisionSummary", "requestType"),
    ("DecisionSummary", "rationale"),
    ("DecisionSummary", "carers"),
    ("DecisionSummary", "standing"),
    ("DecisionSummary", "decidedByName"),
    ("DecisionSummary", "outcomeLabel"),
    ("DecisionSummary", "summary"),
    ("ExceptionReportView", "writtenByName"),
    ("ExceptionReportView", "withdrawal.kind"),
    ("ExceptionReportView", "withdrawal.withdrawnOn"),
    ("ExceptionReportView", "withdrawal.withdrawnBy"),
    ("ExceptionReportView", "withdrawal.reason"),
    ("ExceptionReportView", "withdrawal.followUpId"),
    ("ExceptionReportView", "withdrawal.replacementId"),
    ("ExceptionReportView", "withdrawal"),
    ("FollowUpView", "warnings"),
    ("FollowUpView", "title"),
    ("ImportView", "endsDataFeed"),
    ("OverdueChild", "reason.list"),
    ("OverdueChild", "reason.title"),
    ("OverdueChild", "reason.overdueFor"),
    ("OverdueChild", "reason.acceptedIn"),
    ("OverdueChild", "reason.step.followUpId"),
    ("OverdueChild", "reason.acceptedEarlierIn"),
    ("OverdueChild", "agreed.putOffFrom"),
    ("OverdueChild", "agreed.droppedOn"),
    ("OverdueChild", "agreed.reason"),
    ("OverdueChild", "agreedAndDropped"),
    ("PersonView", "covers"),
    ("RedactionView", "preview.discussionLeftTo"),
    ("ReportDefinition", "usualPeriodTo"),
    ("ReportDefinition", "reasonFact"),
    ("TaskView", "schema"),
    ("TaskView", "openDays"),
    ("TaskView", "id"),
    ("TaskView", "title"),
    ("TaskView", "followUp.warnings"),
    ("TaskView", "followUp.title"),
    ("TaskView", "offeredSitting.id"),
    ("TaskView", "offeredSitting.heldOn"),
    ("TaskView", "offeredSitting"),
    ("TaskView", "filing.document"),
    ("TaskView", "filing.documentId"),
    ("TaskView", "filing.path"),
    ("TaskView", "filing.revision"),
    ("TaskView", "filing.on"),
    ("TaskView", "filing.owners"),
    ("TaskView", "filing.reference"),
    ("TaskView", "filing"),
];

/// Like [`APPENDED`], but these columns also come after those from open objects, such as `content.nextStep`.
const AFTER_MEMBERS: &[(&str, &str)] = &[
    ("TrackerEntryView", "decisions"),
    ("TrackerEntryView", "joinedByCondition"),
    ("TrackerEntryView", "noLongerFits"),
    ("TrackerEntryView", "fittingSections"),
    ("TrackerSectionView", "hasCondition"),
    ("TrackerSectionView", "noLongerFitting"),
    ("TrackerSectionView", "lastMeetingOn"),
    ("TrackerSectionView", "asOf"),
];

/// Maximum nesting of columns; it ends recursive schemas.
const MAX_DEPTH: usize = 8;

/// The columns that a list always has. The members of an object become columns such as `child.givenName`.
#[derive(Default)]
pub(super) struct Columns {
    names: Vec<String>,
    /// The columns that can hold an open object. Each contains the whole object as JSON.
    open: BTreeSet<String>,
    /// Objects that can be null or empty. Each keeps an empty column, which spreadsheets may refer to.
    absent: Vec<String>,
    /// The number of columns at the end that follow the members of open objects.
    after_members: usize,
}

impl Columns {
    pub(super) fn of<T: ToSchema>() -> Self {
        let mut schemas = vec![(T::name().into_owned(), T::schema())];
        T::schemas(&mut schemas);
        let schemas = schemas.into_iter().map(|(name, schema)| (name, json!(schema))).collect();
        let mut columns = Self::default();
        columns.add("", &json!(T::schema()), &schemas, 0);
        columns.names.append(&mut columns.absent);
        let item = T::name();
        columns.names.sort_by_key(|name| {
            let mut last = APPENDED.iter().chain(AFTER_MEMBERS);
            last.position(|it| it.0 == item && it.1 == name.as_str())
        });
        columns.after_members = AFTER_MEMBERS.iter().filter(|it| it.0 == item).count();
        columns
    }

    fn add(&mut self, name: &str, schema: &Value, schemas: &Map<String, Value>, depth: usize) {
        let parts = parts(schema, schemas);
        let members = parts.iter().filter_map(|part| part.get("properties")?.as_object());
        let members: Vec<_> = members.flatten().collect();
        if members.is_empty() || depth == MAX_DEPTH {
            let is_typed = parts.iter().any(|part| part.get("type").is_some_and(|it| it != "null"));
            if !is_typed || parts.iter().any(|part| has_type(part, "object")) {
                self.open.insert(name.to_owned());
            }
            self.names.push(name.to_owned());
            return;
        }
        let can_be_empty = parts.iter().all(|part| part.get("required").is_none());
        if depth > 0 && (can_be_empty || parts.iter().any(|part| has_type(part, "null"))) {
            self.absent.push(name.to_owned());
        }
        for (member, schema) in members {
            if !LEFT_OUT.contains(&member.as_str()) {
                self.add(&path(name, member), schema, schemas, depth + 1);
            }
        }
    }

    /// The names of the columns, in order.
    pub(super) fn names(&self) -> Vec<&str> {
        self.names.iter().map(String::as_str).unique().collect()
    }

    /// The names of the columns that hold an open object.
    pub(super) fn open(&self) -> Vec<&str> {
        self.open.iter().map(String::as_str).collect()
    }

    /// Writes items as CSV. Unless `only_fixed`, the members of the open objects in these items follow as further columns.
    pub(super) fn table(&self, items: &[Value], only_fixed: bool) -> Vec<u8> {
        let mut rows = Vec::new();
        for item in items {
            let mut row = BTreeMap::new();
            self.spread(String::new(), item, &mut row);
            rows.push(row);
        }
        let mut names = self.names();
        if !only_fixed {
            let found: BTreeSet<&str> =
                rows.iter().flat_map(BTreeMap::keys).map(String::as_str).collect();
            let further: Vec<&str> = found.into_iter().filter(|it| !names.contains(it)).collect();
            let place = names.len().saturating_sub(self.after_members);
            names.splice(place..place, further);
        }
        let line = |row: &BTreeMap<String, Cell>| {
            names.iter().map(|name| row.get(*name).cloned().unwrap_or(Cell::Empty)).collect()
        };
        csv(&names, rows.iter().map(line))
    }

    fn spread(&self, name: String, value: &Value, row: &mut BTreeMap<String, Cell>) {
        let members = value.as_object().filter(|members| !members.is_empty());
        for (member, value) in members.into_iter().flatten() {
            if !LEFT_OUT.contains(&member.as_str()) {
                self.spread(path(&name, member), value, row);
            }
        }
        if members.is_none() || self.open.contains(&name) {
            row.insert(name, cell(value));
        }
    }
}

fn path(name: &str, member: &str) -> String {
    if name.is_empty() { member.to_owned() } else { format!("{name}.{member}") }
}

/// A schema with those that it refers to or combines.
fn parts<'a>(schema: &'a Value, schemas: &'a Map<String, Value>) -> Vec<&'a Value> {
    let name = schema.get("$ref").and_then(Value::as_str).and_then(|it| it.rsplit('/').next());
    let combined = ["allOf", "oneOf", "anyOf"].into_iter();
    let combined = combined.filter_map(|kind| schema.get(kind)?.as_array()).flatten();
    let inner = combined.chain(name.and_then(|name| schemas.get(name)));
    inner.flat_map(|inner| parts(inner, schemas)).chain([schema]).collect()
}

pub(crate) fn has_type(schema: &Value, name: &str) -> bool {
    match schema.get("type") {
        Some(Value::Array(names)) => names.iter().any(|known| known == name),
        known => known.is_some_and(|known| known == name),
    }
}

fn cell(value: &Value) -> Cell {
    match value {
        Value::Null => Cell::Empty,
        Value::String(text) => Cell::from(text.as_str()),
        Value::Bool(_) | Value::Number(_) => Cell::Value(value.to_string()),
        Value::Array(values) if values.is_empty() => Cell::Empty,
        Value::Array(values) if values.iter().all(Value::is_string) => {
            Cell::Text(values.iter().filter_map(Value::as_str).join("; "))
        }
        Value::Object(members) if members.is_empty() => Cell::Empty,
        Value::Array(_) | Value::Object(_) => Cell::Text(value.to_string()),
    }
}
