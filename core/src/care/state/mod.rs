//! Whether a child is in care on a day. Everything that needs the answer gets it here.
//!
//! [`SourceState::of_history`] reads the episodes of one source. [`Evidence::state`] then decides between the sources, and compares
//! the result with the status of the case. Records that cannot all be true give a [`Doubt`], and never take a child out of care.
//! Rules get only facts, and [`Involvement::of`] reads the answer from those.

mod doubt;
mod episodes;
mod evidence;
mod involvement;
mod source;

use chrono::NaiveDate;

pub use doubt::Doubt;
pub use episodes::is_long_after;
pub(in crate::care) use episodes::{CleanedHistory, SERIES_ENDS_AFTER, is_between_breaks};
pub use evidence::Evidence;
pub use involvement::Involvement;
pub use source::SourceState;

/// Whether a child is in care on a day.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum CareState {
    /// No record shows care up to that day.
    #[default]
    NoRecord,
    /// The child is looked after.
    InCare,
    /// The child lives at home and has short breaks.
    ShortBreaks,
    /// The child left care on this day.
    Left(NaiveDate),
    /// A person has to check the records.
    InDoubt(Doubt),
}

impl CareState {
    /// The day on which the child left care, if that is certain.
    pub const fn left_on(self) -> Option<NaiveDate> {
        match self {
            Self::Left(day) => Some(day),
            _ => None,
        }
    }

    /// Why the state is in doubt.
    pub const fn doubt(self) -> Option<Doubt> {
        match self {
            Self::InDoubt(doubt) => Some(doubt),
            _ => None,
        }
    }

    /// Whether the child is in care, or may be.
    pub const fn may_be_in_care(self) -> bool {
        matches!(self, Self::InCare | Self::InDoubt(_))
    }
}

#[cfg(test)]
mod tests;
