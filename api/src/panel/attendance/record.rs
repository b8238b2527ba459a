//! The attendance record of one person at a sitting.

use permanence_core::panel;
pub use permanence_core::panel::{Apology, Capacity};

use crate::store::ids::RecordIds;

/// A person's attendance at a sitting.
pub type Attendance = panel::Attendance<RecordIds>;

/// An interest that a person declared in an item.
pub type Interest = panel::Interest<RecordIds>;
