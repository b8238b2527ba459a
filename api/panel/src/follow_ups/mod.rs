//! Follow-ups: actions, letters, records, distribution and notices.

pub mod approval;
mod assignees;
pub mod completion;
pub(crate) mod corrections;
pub mod creation;
pub mod distribution;
pub(crate) mod engine;
pub(crate) mod for_post;
pub(crate) mod household;
pub(crate) mod instruction;
pub(crate) mod judgement;
pub mod management;
pub(crate) mod marks;
pub(crate) mod minutes_steps;
pub(crate) mod of_council;
pub mod own;
pub(crate) mod owner;
pub mod record;
pub mod reopening;
pub mod routes;
pub mod routes_completion;
pub mod routes_management;
pub mod routes_notices;
mod routes_staff;
pub mod service;
pub(crate) mod siblings;
pub(crate) mod staff;
pub(crate) mod stand_ins;
pub mod store;
pub(crate) mod store_job_runs;
pub mod upgraded;
pub mod views;

pub use crate::letters::issuing as letters;
