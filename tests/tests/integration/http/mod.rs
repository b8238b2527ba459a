//! The HTTP API: conventions for all endpoints, and the records of cases and councils.

pub(crate) mod anytown;
mod bodies;
mod cases;
mod connections;
mod conventions;
mod cursors;
mod docs_page;
mod exception_reports;
mod filters;
mod forms;
mod members;
mod replays;
mod reverse_proxy;
mod trackers;
