//! The trend: whether children reach a permanent home sooner than they did, month by month.

mod calculation;
mod child;
mod coverage;
mod measures;
mod months;
mod record;
pub mod routes;
mod shown;
mod table;
mod tally;
mod views;
