//! Rules that data cannot express, one file for each.

pub(crate) mod filing;
