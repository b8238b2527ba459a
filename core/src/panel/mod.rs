//! The records of a panel, from a sitting to what follows from its decisions, and the rules that hold for every council.
//!
//! Records are generic over their ids. The store's ids are diesel types, on which this crate must not depend, and a second set
//! would need a conversion in every query.

mod attendance;
mod booking;
mod booking_details;
mod carer;
mod decision;
mod decision_details;
pub mod details;
mod due;
mod hours;
mod members;
mod on_behalf;
pub mod places;
mod sitting;
mod standing;
mod task;
mod task_details;

pub use attendance::{
    Absence, Apology, Attendance, AttendanceDetails, Capacity, Interest, SentApologies, Substitute,
};
pub use booking::{ABOUT, Booking, BookingStatus, WAITING, about_in};
pub use booking_details::{Adjournment, BookingDetails, Maintained, SiblingCarers, Target};
pub use carer::{Carer, are_same_carers};
pub use decision::{Decision, DecisionKind, DecisionStatus, MemberView};
pub use decision_details::{DecisionDetails, Ratification, RatificationState, Withdrawal};
pub use due::{Assessment, Due, Notice, SITTING_OVER};
pub use hours::{Hours, SessionSettings, sessions_of};
pub use on_behalf::{OnBehalf, Recorder};
pub use sitting::{Sitting, SittingDetails, SittingSession, SittingStatus};
pub use standing::{DecisionBrief, RequestStanding, UrgentDecision};
pub use task::{FollowUpKind, FollowUpStatus, Task, TaskState};
pub use task_details::{DraftedLetter, Escalation, Marks, TaskDetails};
