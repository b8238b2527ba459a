//! The crates below this one, under the names by which the tests import them.

pub use permanence_case_file as case_file;
pub use permanence_cases as cases;
pub use permanence_drift as drift;
pub use permanence_events as events;
pub use permanence_host::{batch, json_schema, plugins};
pub use permanence_http as http;
pub use permanence_http::{app, auth, openapi, problem};
pub use permanence_imports as imports;
pub use permanence_panel as panel;
pub use permanence_play::{invented as demo, stories};
pub use permanence_policy as policy;
pub use permanence_reports as reports;
pub use permanence_returns as returns;
pub use permanence_service as service;
pub use permanence_service::{config, external};
pub use permanence_store as store;
pub use permanence_store::{causes, clock, on};

pub use crate::server::build_server;
