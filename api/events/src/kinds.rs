//! The kinds of event, each with the address at which a follower reads what changed.

use permanence_core::facts::closest_word;
use permanence_store::audit::record::AuditEvent;
use serde_json::Value;

/// A kind of record whose changes are in the feed.
pub(crate) struct Kind {
    /// As in the audit log.
    pub name: &'static str,
    /// Below the council. `{id}` and `{caseId}` are those of the event; other names are members of the record.
    pub path: &'static str,
    pub about: &'static str,
}

const fn kind(name: &'static str, path: &'static str, about: &'static str) -> Kind {
    Kind { name, path, about }
}

/// All kinds. The role `integration_client` can read each address.
#[rustfmt::skip]
pub(crate) const KINDS: &[Kind] = &[
    kind("case", "/cases/{id}", "A case, also its allocation, closure, restriction or merge."),
    kind("care_event", "/cases/{caseId}/care-events/{id}", "An episode, a review or another event of a child's care."),
    kind("case_fact", "/cases/{caseId}/facts", "A fact that was set on a case, or withdrawn."),
    kind("source_facts", "/cases/{caseId}/facts", "The facts of an imported list about a case."),
    kind("hold", "/cases/{caseId}", "A hold on a case, or without `caseId` on the council. See `retention.onHold` of a case."),
    kind("form_submission", "/form-submissions/{id}", "A submitted form."),
    kind("exception_report", "/exception-reports/{id}", "A report on an overdue child."),
    kind("tracker_entry", "/tracker-entries/{id}", "A child's entry on a tracker."),
    kind("sitting", "/sittings/{id}", "A sitting."),
    kind("booking", "/bookings/{id}", "A booking."),
    kind("paperwork", "/bookings/{bookingId}", "A paper of a booking."),
    kind("legal_advice", "/bookings/{bookingId}", "Legal advice on a booking. Its text is privileged, and not at this address."),
    kind("attendance", "/sittings/{sittingId}", "The attendance for one booking, whose id is `recordId`."),
    kind("decision", "/decisions/{id}", "A decision or a recommendation. A withdrawal is a change. See `caseNote.effect`."),
    kind("minutes", "/minutes/{id}", "A revision of the minutes of a sitting."),
    kind("action", "/follow-ups/{id}", "An action."),
    kind("letter", "/follow-ups/{id}", "A letter to send."),
    kind("record", "/follow-ups/{id}", "A record to create in the case management system."),
    kind("distribution", "/follow-ups/{id}", "A document to distribute."),
    kind("notice", "/follow-ups/{id}", "A notice to send, such as a reminder."),
    kind("person", "/people/{id}", "A member of staff, a carer or another person."),
    kind("panel_member", "/members/{id}", "A term of office on a panel."),
    kind("letter_template", "/letter-templates/{code}", "The template of a letter."),
    kind("import", "/imports/{id}", "An import, or the request to undo it."),
    kind("calendar_feed", "/calendar-feeds", "A calendar feed. The list has those of others only for callers who manage panels."),
    kind("webhook", "/webhooks", "A webhook. One that was removed is no longer in the list."),
    kind("redaction", "", "Data was removed from the case in `caseId` or from its history. Remove it from your copies too."),
    kind("rulebook", "", "Other rules are in service."),
    kind("recovery", "", "The database was restored or failed over. See `lastKeptSequence`."),
    kind("emergency_access", "", "A person took access to a restricted case. It names no case: review it with `listCaseAccess`."),
];

/// The address of an event's record below its council. Without one of its own it is that of the case, or of the council.
pub(crate) fn path(event: &AuditEvent) -> String {
    let kind = KINDS.iter().find(|kind| kind.name == event.subject_kind);
    let own = kind.and_then(|kind| filled(kind.path, event));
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

/// The kind that was probably meant: a similar one, one that begins with the name, or the longest within it.
pub(crate) fn nearest(unknown: &str) -> Option<&'static str> {
    let names: Vec<&'static str> = KINDS.iter().map(|kind| kind.name).collect();
    let lower = unknown.to_lowercase();
    let stem = Some(lower.trim_end_matches('s')).filter(|stem| stem.len() > 2);
    let begun =
        || names.iter().copied().find(|name| stem.is_some_and(|stem| name.starts_with(stem)));
    let within =
        || names.iter().copied().filter(|name| lower.contains(name)).max_by_key(|name| name.len());
    closest_word(unknown, &names).or_else(begun).or_else(within)
}
