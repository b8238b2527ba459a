//! Figures on a council: its periodic reports and the national datasets.

pub mod council;
pub mod datasets;
