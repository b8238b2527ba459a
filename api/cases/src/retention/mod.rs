//! How long each case is kept, and the sealing of adopted children's cases.
//!
//! The retention period is computed from the current records and never stored, so imports, corrections and merges need
//! no code for it. Unfiltered lists of cases leave it out, because it would need every care event of a page.

pub mod record;
pub mod sealing;
pub mod service;
pub mod start;
pub mod views;

pub use crate::protections::holds::service::{has_any_hold, is_on_hold};
pub use crate::protections::holds::store::hold_in_force;
pub use record::Retention;
pub use service::kept_until;
