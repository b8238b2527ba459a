//! Figures on a council: its periodic reports and the national datasets.

pub mod audience;
mod children;
pub mod council;
pub mod datasets;
mod routes_audience;
pub mod trend;
