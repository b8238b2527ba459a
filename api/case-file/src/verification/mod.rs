//! Verifies a council's audit log: its chain, checkpoints that were kept elsewhere, and the records against their last events.
//!
//! Not compared, by table:
//!
//! - `audit_events`: `import_id`, by which an undo finds the changes of its import.
//! - `attendance`: versions and times, and the list of a sitting without bookings.
//! - `external_refs`: a missing id of a paper, and which of the papers that share an id has its row.
//! - `form_submissions`: `repeats_id`.
//! - `issued_letters`, `file_chunks`: the earlier issues of a letter, `issued_at`, and content that no record names.
//! - `imports`, `import_undos`: all but an import's kind, `dry_run`, digest, author and time, and that an undo exists.
//! - `redactions`: the text of a request, its fingerprint, and the time of overwriting.
//! - `webhooks`, `calendar_feeds`: the keys, and the times of a webhook.
//! - any: columns that only serve searches.
//! - `audit_reads`, `audit_read_cases`, `sitting_days`: all, as they serve searches, such as that for the reads of a case.
//! - `cursor_keys`, `file_uploads`, `first_days`, `idempotency_keys`, `import_chunks`, `import_issues`, `job_runs`,
//!   `read_journals`, `log_decisions`, `log_openings`, `log_periods`, `lost_protections`, `review_senders`, `rulebooks`,
//!   `webhook_deliveries`, `webhook_states`: all.
//!
//! A record and its event are compared as the same Rust type, so both get the same defaults for newer fields. Nothing is
//! locked: a record that changes meanwhile is left to the next run.

mod attendance;
mod links;
pub mod record;
mod records;
pub mod routes;
pub mod service;
mod store;
