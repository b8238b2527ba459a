//! Tasks: the actions, letters, records, distributions and notices that staff have to do.
//! The API and the database also call them tasks.
//!
//! This folder creates, changes and completes single tasks.
//! `due_work` decides which tasks should exist, and `task_lists` builds the to-do list.

pub mod approval;
mod assignees;
pub(crate) mod carried_over;
pub mod completion;
pub(crate) mod corrections;
pub mod creation;
pub mod distribution;
pub(crate) mod engine;
pub(crate) mod filing;
pub(crate) mod for_post;
pub(crate) mod household;
pub(crate) mod instruction;
pub(crate) mod judgement;
pub mod management;
pub(crate) mod minutes_steps;
pub(crate) mod of_council;
pub mod own;
pub(crate) mod owner;
mod owner_accounts;
pub mod plausibility;
pub mod record;
pub mod reopening;
pub mod requests;
pub mod routes;
pub mod routes_management;
mod routes_staff;
pub mod service;
pub(crate) mod siblings;
pub(crate) mod staff;
pub(crate) mod stand_ins;
pub mod store;
pub(crate) mod store_job_runs;
mod store_owner;
pub mod upgraded;
pub mod views;
