//! What imports note in the details of a case, and how new the child's imported records are.

use std::collections::BTreeMap;
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::care::Teller;
use permanence_returns::format::Table;
use permanence_returns::{Behind, reconcile};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use crate::care_events::history as kind;
use crate::care_events::record::CareEvent;
use crate::child::Child;
use crate::record::Case;

/// Member of a case's details.
const IMPORTED: &str = "imported";

/// What the next import needs to know about a case.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Imported {
    #[serde(skip_serializing_if = "Behind::is_empty")]
    pub known_to: Behind,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub team: Option<Allocated>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub social_worker: Option<Allocated>,
    /// References that users replaced, oldest first. The sources may still use them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub former_references: Vec<String>,
    /// The other id of a child whose case an SSD extract created. The returns may have this one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other_reference: Option<String>,
}

/// The team or worker according to the sources. If the case has another one, a user set it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Allocated {
    pub value: Option<String>,
    pub table: Table,
    pub on: NaiveDate,
}

impl Imported {
    pub fn of(case: &Case) -> Self {
        case.details.get(IMPORTED).and_then(|it| Self::deserialize(it).ok()).unwrap_or_default()
    }

    pub fn write(&self, case: &mut Case) {
        if !case.details.is_object() {
            case.details = Value::Object(Map::new());
        }
        let Value::Object(details) = &mut case.details else { return };
        if *self == Self::default() {
            details.shift_remove(IMPORTED);
        } else {
            details.insert(IMPORTED.to_owned(), json!(self));
        }
    }
}

/// Whether an import created the case, so that a later import can change the child's details.
pub fn is_imported(case: &Case) -> bool {
    Teller::of(&case.source) != Teller::Api
}

/// Remembers the reference that a user replaced, so that the next import does not create a second case with it.
pub(super) fn keep_reference(case: &mut Case, former: &str) {
    if case.reference == former || !is_imported(case) {
        return;
    }
    let mut imported = Imported::of(case);
    match imported.former_references.iter().position(|it| *it == case.reference) {
        Some(place) => imported.former_references.truncate(place),
        None => imported.former_references.push(former.to_owned()),
    }
    imported.write(case);
}

impl Child {
    /// Gives the stored records the last day on which their source still had them, and limits the council's coverage to
    /// the days that are known for this child. Imports do not rewrite a record only to change this day.
    #[must_use]
    pub fn dated(mut self) -> Self {
        let (behind, council) = (Imported::of(&self.case).known_to, &self.coverage);
        let mut together: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for list in self.listed.iter_mut().filter(|list| !list.is_undone()) {
            let written = json!(list.known_on);
            list.known_on = behind.known_on(&list.list, list.known_on, council);
            for fact in
                list.facts.iter_mut().filter(|it| it.is_day_of_list() && it.value == written)
            {
                fact.value = json!(list.known_on);
            }
            let lists = together.entry((list.source, list.known_on)).or_default();
            lists.push((list.list.as_str(), &mut list.facts));
        }
        together.into_values().for_each(reconcile);
        for event in &mut self.events {
            if let Some(table) = table_of(event)
                && let Some(day) = event.details.pointer_mut("/source/knownOn")
                && let Some(written) = day.as_str().and_then(|day| day.parse().ok())
            {
                *day = json!(behind.known_on(table.name(), written, council));
            }
        }
        self.coverage = Arc::new(behind.coverage(council));
        self
    }
}

/// The table of an extract from which an event was imported.
fn table_of(event: &CareEvent) -> Option<Table> {
    let source = Some(Teller::of(&event.source)).filter(|source| *source != Teller::Ssda903)?;
    let table = match event.kind.as_str() {
        kind::EPISODE => Table::Episodes,
        kind::REVIEW => Table::Reviews,
        kind::PLACED_FOR_ADOPTION => Table::PlacedForAdoption,
        kind::PREVIOUS_PERMANENCE => Table::PreviousPermanence,
        kind::MISSING => Table::Missing,
        kind::SOCIAL_WORKER => Table::SocialWorkers,
        _ => return None,
    };
    table.in_source(source)
}
