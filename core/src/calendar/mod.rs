//! The calendar of policies: working days of England and Wales, offsets, sitting patterns and clock-time cut-offs.
//!
//! No function reads the clock: the day in question is always an argument. The only state is the process's setting of
//! [`proclaimed`] bank holidays.

pub mod bank_holidays;
pub mod cut_off;
mod day_sets;
pub mod london;
pub mod offset;
pub mod pattern;
pub mod period;
pub mod proclaimed;
pub mod working_days;

pub use cut_off::CutOff;
pub use day_sets::{MonthDays, WeekDays};
pub use offset::{Offset, Unit};
pub use pattern::{OnBankHoliday, Pattern, Weekday};
pub use period::Period;
