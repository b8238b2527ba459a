//! Remembers the values that each import or sync last sent for the fields of a case. If the case has another value, a
//! user has edited it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

/// The beginning of the key of a system that syncs.
const SYNC: &str = "sync:";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Sender<'a> {
    /// Returns, lists, extracts and tables together.
    Files,
    /// The council's own table of allocations alone.
    Table,
    System(&'a str),
}

/// The values of one source, by the names of their fields in the API. `None` means that the source has cleared the field.
pub type Values = BTreeMap<String, Option<String>>;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct LastSent(BTreeMap<String, Values>);

impl Sender<'_> {
    fn key(self) -> String {
        match self {
            Self::Files => "files".to_owned(),
            Self::Table => "table".to_owned(),
            Self::System(system) => format!("{SYNC}{system}"),
        }
    }
}

impl LastSent {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// `None` if the source has never sent the field.
    pub fn get(&self, sender: Sender<'_>, field: &str) -> Option<Option<&String>> {
        self.0.get(&sender.key())?.get(field).map(Option::as_ref)
    }

    pub fn of(&self, sender: Sender<'_>) -> Values {
        self.0.get(&sender.key()).cloned().unwrap_or_default()
    }

    pub fn note(&mut self, sender: Sender<'_>, field: &str, value: Option<String>) {
        self.0.entry(sender.key()).or_default().insert(field.to_owned(), value);
    }

    pub fn forget(&mut self, sender: Sender<'_>, field: &str) {
        let mut values = self.of(sender);
        values.remove(field);
        self.replace(sender, values);
    }

    pub fn replace(&mut self, sender: Sender<'_>, values: Values) {
        self.0.insert(sender.key(), values);
        self.0.retain(|_, values| !values.is_empty());
    }
}

/// Converts the details of a case from the format of version 1.0.0 and earlier; `None` if they are current. Those
/// versions kept each source's values in a different place, and the audit log has such details for ever.
pub fn upgraded(details: &Value) -> Option<Value> {
    let old = details.get("imported")?.as_object()?;
    let mut systems = old.get("synced").and_then(Value::as_object).into_iter().flatten();
    if ["team", "socialWorker", "fromTable"].iter().all(|it| !old.contains_key(*it))
        && systems.all(|(_, sync)| sync.get("members").is_none())
    {
        return None;
    }
    let (mut imported, mut last, mut origins) = (old.clone(), LastSent::default(), Map::new());
    let text = |value: &Value| value.as_str().map(str::to_owned);
    for field in ["socialWorker", "team"] {
        let Some(Value::Object(mut origin)) = imported.shift_remove(field) else { continue };
        last.note(Sender::Files, field, origin.shift_remove("value").as_ref().and_then(text));
        origins.insert(field.to_owned(), origin.into());
    }
    if let Some(Value::Object(table)) = imported.shift_remove("fromTable") {
        table.iter().for_each(|(field, value)| last.note(Sender::Table, field, text(value)));
    }
    for (system, sync) in
        imported.get_mut("synced").and_then(Value::as_object_mut).into_iter().flatten()
    {
        let (sender, Some(sync)) = (Sender::System(system), sync.as_object_mut()) else { continue };
        let cleared = sync.shift_remove("cleared").unwrap_or_default();
        let cleared = cleared.as_array().into_iter().flatten().filter_map(Value::as_str);
        cleared.for_each(|field| last.note(sender, field, None));
        let Some(Value::Object(mut members)) = sync.shift_remove("members") else { continue };
        sync.insert("hasEpisodes".to_owned(), members.shift_remove("status").is_some().into());
        sync.extend(members.shift_remove("closedOn").map(|day| ("closedOn".to_owned(), day)));
        members.iter().for_each(|(field, value)| last.note(sender, field, text(value)));
    }
    imported
        .extend([("lastSent".to_owned(), json!(last)), ("allocatedBy".to_owned(), origins.into())]);
    let mut details = details.as_object()?.clone();
    details.insert("imported".to_owned(), imported.into());
    Some(details.into())
}
