//! Decides which tasks there should be, without IO.
//!
//! Each kind of task is a function from records to a list of [`WantedTask`]s. A [`Plan`] compares these with the stored tasks,
//! and returns the difference for the server to write.

mod cause;
mod closing;
pub mod duties;
pub mod of_booking;
pub mod of_task;
mod plan;
mod wanted;

pub use cause::Cause;
pub use closing::{Closer, NO_DAY, SERVER};
pub use plan::{Changes, NO_LONGER_NEEDED, Plan, Verdict};
pub use wanted::{A_WEEK, ComesBack, WantedTask};
