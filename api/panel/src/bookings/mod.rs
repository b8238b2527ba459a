//! Bookings of cases on sittings.

pub(crate) mod additions;
pub mod adjournment;
pub mod agenda_page;
pub(crate) mod approvals;
pub(crate) mod continuation;
pub(crate) mod due;
pub mod external;
pub mod item;
pub mod judgement;
pub mod lists;
mod loading;
pub mod moves;
pub(crate) mod offers;
pub mod record;
mod recorded_papers;
mod retrospective;
pub mod routes;
pub mod routes_external;
pub mod service;
pub(crate) mod siblings;
pub mod store;
mod store_items;
pub(crate) mod terms;
mod unknown_papers;
pub mod views;
pub mod views_checklist;
pub mod views_summary;
