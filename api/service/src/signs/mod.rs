//! A *sign* is a record that can show that a child was adopted, died or moved: a care event, a stated fact, a row of an imported
//! list or a form.
//!
//! Retention, sealing and access depend on these events. Signs give all such records one form, so that they can be loaded for
//! many cases at once.

pub mod moves;
pub mod store;

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_core::care::EndReason;
use permanence_core::code::camel;
use permanence_core::contract::fact::ADOPTION_ORDER_ON;
use permanence_core::retention::Adopted;
use permanence_store::ids::CaseId;
use serde::Deserialize;
use serde_json::Value;

/// The kinds of [`Sign`] that are care events.
pub const EPISODE: &str = "episode";
pub const ADOPTION: &str = "adoption";

/// The kinds of [`Sign`] that are not care events.
pub const FACT: &str = "fact";
pub const LIST: &str = "list";
pub const FORM: &str = "form";
pub const HOLD: &str = "hold";

/// A record that may show or contradict an adoption or a death. Holds are loaded in the same form.
#[derive(Debug, Clone)]
pub struct Sign {
    pub kind: String,
    pub started_on: Option<NaiveDate>,
    pub ended_on: Option<NaiveDate>,
    pub content: Value,
}

/// Signs by their case. A hold on the whole council has the key `None`.
pub type Signs = HashMap<Option<CaseId>, Vec<Sign>>;

pub(crate) fn day_in(record: &Value, member: &str) -> Option<NaiveDate> {
    record.get(member)?.as_str()?.parse().ok()
}

impl Sign {
    /// Builds a sign from the JSON of a record in the audit log.
    pub fn of_record(kind: &str, record: &Value) -> Option<Self> {
        let (kind, content) = match kind {
            _ if day_in(record, "withdrawnOn").is_some() => return None,
            "care_event" => (record.get("kind")?.as_str()?, "details"),
            "case_fact" if record.get("name")? == ADOPTION_ORDER_ON => (FACT, "value"),
            "source_facts" => (LIST, "facts"),
            "form_submission" => (FORM, "content"),
            _ => return None,
        };
        let (started_on, ended_on) = (day_in(record, "startedOn"), day_in(record, "endedOn"));
        Some(Self {
            kind: kind.to_owned(),
            started_on,
            ended_on,
            content: record.get(content)?.clone(),
        })
    }

    pub fn end(&self) -> Option<EndReason> {
        EndReason::deserialize(self.content.get("end").filter(|_| self.kind == EPISODE)?).ok()
    }

    /// A date among the facts of an imported list.
    pub fn listed_day(&self, name: &str) -> Option<NaiveDate> {
        let mut facts = self.content.as_array().filter(|_| self.kind == LIST)?.iter();
        day_in(facts.find(|fact| fact.get("name").is_some_and(|it| it == name))?, "value")
    }

    pub fn adopted(&self) -> Option<Adopted> {
        let day = match self.kind.as_str() {
            // The date of this kind of event is that of the council's decision and not of the order.
            ADOPTION => return Some(Adopted::Undated),
            EPISODE if self.end()?.is_adoption() => {
                return Some(self.ended_on.map_or(Adopted::Undated, Adopted::On));
            }
            FACT => &self.content,
            FORM => self.content.get(camel(ADOPTION_ORDER_ON))?,
            LIST => return self.listed_day(ADOPTION_ORDER_ON).map(Adopted::On),
            _ => return None,
        };
        NaiveDate::deserialize(day).ok().map(Adopted::On)
    }
}
