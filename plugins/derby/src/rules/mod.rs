//! Rules that data cannot express, one file for each.

pub(crate) mod annual_report;
pub(crate) mod decision_indicator;
pub(crate) mod delay_reason;
pub(crate) mod next_available_panel;
pub(crate) mod papers_complete;
pub(crate) mod removal_from_list;
pub(crate) mod return_to_list;
pub(crate) mod slot_length;
pub(crate) mod stability_indicator;
pub(crate) mod undecided_children;
