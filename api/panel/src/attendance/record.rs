//! The attendance record of one person at a sitting.

use permanence_core::panel;
pub use permanence_core::panel::{Apology, Capacity};
use permanence_service::records::RecordIds;

pub use permanence_service::records::Attendance;

pub type Interest = panel::Interest<RecordIds>;
