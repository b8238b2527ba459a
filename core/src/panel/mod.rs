//! The records of a panel, from a sitting to what follows from its decisions, and the rules that hold for every council.
//!
//! Records are generic over their ids. The store's ids are diesel types, on which this crate must not depend, and a second set
//! would need a conversion in every query.

mod attendance;
mod booking;
mod decision;
mod decision_details;
pub mod details;
mod due;
mod follow_up;
mod follow_up_details;
mod hours;
pub mod places;
mod sitting;

pub use attendance::{Absence, Apology, Attendance, AttendanceDetails, Capacity, Interest};
pub use booking::{
    Adjournment, Booking, BookingDetails, BookingStatus, Maintained, Target, WAITING,
};
pub use decision::{Decision, DecisionKind, DecisionStatus, MemberView};
pub use decision_details::{
    DecisionDetails, Ratification, RatificationState, Recorder, Withdrawal,
};
pub use due::{Assessment, Due, Notice, SITTING_OVER};
pub use follow_up::{FollowUp, FollowUpKind, FollowUpState, FollowUpStatus};
pub use follow_up_details::{DraftedLetter, Escalation, FollowUpDetails};
pub use hours::{Hours, SessionSettings, sessions_of};
pub use sitting::{Sitting, SittingDetails, SittingSession, SittingStatus};
