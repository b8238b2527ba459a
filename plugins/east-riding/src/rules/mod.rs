//! Rules that data cannot express, one file for each.

pub(crate) mod after_adoption_panel;
pub(crate) mod consultees_told;
pub(crate) mod independence;
pub(crate) mod parents_views;
pub(crate) mod reviewing_officer_told;
