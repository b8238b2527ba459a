//! The tables of both databases.
//!
//! A test compares them with the actual columns of a migrated database, for both.

mod children;
mod panels;
mod retention;
mod service;

pub use children::{
    care_events, case_access, case_facts, cases, exception_reports, form_submissions, source_facts,
    tracker_entries,
};
pub use panels::{
    attendance, bookings, decisions, file_chunks, file_uploads, follow_ups, issued_letters,
    legal_advice, letter_templates, minutes, panel_members, paperwork, people, sitting_days,
    sittings,
};
pub use retention::{
    holds, log_decisions, log_openings, log_periods, lost_protections, redactions,
};
pub use service::{
    audit_events, audit_heads, calendar_feeds, cursor_keys, external_refs, first_days,
    idempotency_keys, import_chunks, import_issues, import_undos, imports, job_runs, read_journals,
    review_senders, rulebooks, webhook_deliveries, webhook_states, webhooks,
};

diesel::allow_tables_to_appear_in_same_query!(
    cases,
    care_events,
    case_facts,
    source_facts,
    sittings,
    sitting_days,
    bookings,
    paperwork,
    attendance,
    legal_advice,
    decisions,
    follow_ups,
    imports,
    import_issues,
    import_chunks,
    import_undos,
    job_runs,
    audit_heads,
    audit_events,
    read_journals,
    idempotency_keys,
    form_submissions,
    panel_members,
    tracker_entries,
    exception_reports,
    people,
    minutes,
    letter_templates,
    issued_letters,
    case_access,
    webhooks,
    webhook_states,
    webhook_deliveries,
    calendar_feeds,
    external_refs,
    holds,
    redactions,
);
