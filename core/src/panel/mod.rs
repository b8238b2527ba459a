//! The records of a panel, from a sitting to what follows from its decisions, and the rules that hold for every council.

mod attendance;
mod booking;
mod decision;
mod due;
mod follow_up;
mod hours;
pub mod places;
mod sitting;

pub use attendance::{Apology, Attendance, Capacity, Interest};
pub use booking::{Booking, BookingStatus, WAITING};
pub use decision::{Decision, DecisionKind, DecisionStatus, MemberView};
pub use due::{Assessment, Due, Notice};
pub use follow_up::{FollowUp, FollowUpKind, FollowUpState, FollowUpStatus};
pub use hours::{Hours, SessionSettings, sessions_of};
pub use sitting::{Sitting, SittingSession, SittingStatus};
