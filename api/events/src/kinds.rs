//! The URL of the record that an event is about, and suggestions for misspelt kinds of event.

use permanence_core::facts::closest_word;
use permanence_service::audit::kinds::{find, in_feed};
use permanence_store::audit::record::AuditEvent;
use serde_json::Value;

/// The path of an event's record below its council's URL. A record without its own path gets that of its case, or an empty one.
pub(crate) fn path(event: &AuditEvent) -> String {
    let feed = find(&event.subject_kind).and_then(|kind| kind.feed);
    let own = feed.and_then(|feed| filled(feed.path, event));
    own.or_else(|| filled("/cases/{caseId}", event)).unwrap_or_default()
}

fn filled(path: &str, event: &AuditEvent) -> Option<String> {
    let part = |part: &str| match part.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')) {
        None => Some(part.to_owned()),
        Some("id") => event.subject_id.map(|id| id.to_string()),
        Some("caseId") => event.case_id.map(|id| id.to_string()),
        Some(member) => {
            let record: Value = serde_json::from_str(event.document.as_deref()?).ok()?;
            record.get(member)?.as_str().map(str::to_owned)
        }
    };
    Some(path.split('/').map(part).collect::<Option<Vec<_>>>()?.join("/"))
}

/// The kind of record that was probably meant by an unknown name: a similar one, one that begins with the name, or the longest one that the name contains.
pub(crate) fn nearest(unknown: &str) -> Option<&'static str> {
    let names: Vec<&'static str> = in_feed().map(|(name, _)| name).collect();
    let lower = unknown.to_lowercase();
    let stem = Some(lower.trim_end_matches('s')).filter(|stem| stem.len() > 2);
    let begun =
        || names.iter().copied().find(|name| stem.is_some_and(|stem| name.starts_with(stem)));
    let within =
        || names.iter().copied().filter(|name| lower.contains(name)).max_by_key(|name| name.len());
    closest_word(unknown, &names).or_else(begun).or_else(within)
}
