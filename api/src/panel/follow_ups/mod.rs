//! Follow-ups: actions, letters, records, distribution and notices.

pub mod approval;
pub(crate) mod cancellation;
pub mod completion;
pub mod creation;
pub(crate) mod judgement;
pub mod letters;
pub mod management;
pub(crate) mod overdue;
pub mod record;
pub mod reopening;
pub(crate) mod routes;
pub(crate) mod routes_completion;
pub(crate) mod routes_management;
pub(crate) mod routes_notices;
pub mod service;
pub mod store;
pub(crate) mod upgraded;
pub(crate) mod views;
