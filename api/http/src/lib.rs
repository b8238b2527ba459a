//! HTTP building blocks shared by all operations: bodies, parameters, versions, pages, retries and middleware.
//!
//! This crate is internal to the server, and any release may change its public items. Only the paths of
//! `permanence_api` that `tests/tests/integration/structure/released_paths.rs` lists are stable.

// `#[op]` and `#[dto]` name this crate.
extern crate self as permanence_http;

pub mod app;
mod audited;
pub mod auth;
mod body;
mod body_errors;
pub mod clearing;
mod conditional;
mod cursor;
pub mod date_format;
mod deprecation;
mod description;
mod disclosure;
mod docs;
mod download;
mod duplicates;
mod endpoint;
pub mod external;
mod faults;
pub mod filters;
pub mod fixed_fields;
mod form;
pub mod health;
mod idempotency;
mod installation_metrics;
mod merge_patch;
pub mod metrics;
pub mod middleware;
pub mod openapi;
mod operations;
pub mod outcome;
mod outline;
mod page;
mod parameters;
mod partial;
mod patch;
mod plain_text;
mod printed;
pub mod problem;
mod published;
mod reference;
mod released;
mod request_checks;
mod request_id;
mod responses;
mod router;
pub mod server;
mod source_metrics;
mod table;
mod upload;
pub mod values;

pub use body::{BodyLimit, given};
pub use conditional::{ETag, IfMatch, MaybeMatch, PutCondition, RemovalCondition};
pub use deprecation::Deprecated;
pub use disclosure::{About, Discloses, Disclosure};
pub use download::Download;
pub use endpoint::{Configure, Endpoint, Routes, respond};
pub use faults::field_errors;
pub use form::{Form, FormLimit, FormParts, JsonOrForm, Part};
pub use idempotency::Idempotency;
pub use merge_patch::{Changes, Clearable, MERGE_PATCH_JSON};
pub use operations::{NotOffered, Operations, Permissions, Restrict, UnofferedOperation};
pub use page::{Listing, Page, PageRequest, default_limit, is_limit};
pub use parameters::{Path, Query};
pub use partial::{PartReader, Partial};
pub use patch::Patch;
pub use permanence_service::FromObject;
pub use printed::{Heading, Overview, Printed, Spreadsheet};
pub use published::PublicAddress;
pub use reference::{Group, Reference};
pub use released::MergePatch;
pub use request_checks::{accepts, check_entry, preferred};
pub use request_id::RequestId;
pub use responses::{Accepted, Created, Json, NoContent, Reply, StoredAnswer, Tagged};
pub use router::{Matched, Router};
pub use upload::off_worker;
pub use upload::{Upload, UploadLimit, UploadRoom};

// Released names.
#[doc(hidden)]
pub use self::{date_format as written, middleware as edge};
