//! Decisions of panels, and urgent decisions outside panel.

pub(crate) mod authority;
mod awaited;
mod continued;
pub(crate) mod decision_maker;
pub(crate) mod hearing;
pub mod history;
pub mod judgement;
pub(crate) mod outcomes;
mod preparation;
pub mod ratification;
pub mod recommendation;
pub mod record;
pub mod recorder;
pub mod requests;
pub mod routes;
pub mod routes_recommendation;
pub mod routes_urgent;
pub mod routes_withdrawal;
pub mod service;
pub mod store;
pub mod store_list;
pub mod urgent;
pub mod views;
mod views_note;
pub(crate) mod views_status;
pub mod withdrawal;
