//! The clock: the only source of the current time and date.

use std::sync::atomic::{AtomicI64, Ordering};

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::calendar::london;

#[derive(Debug, Clone, Copy, Default)]
pub enum Clock {
    #[default]
    System,
    /// A fixed time, for tests and demos.
    Fixed(DateTime<Utc>),
    /// A time that can be moved forward while the server runs, in seconds since 1970. Stories use it to simulate the passing of
    /// days.
    Moved(&'static AtomicI64),
}

impl Clock {
    #[expect(clippy::disallowed_methods, reason = "the only place that reads the system clock")]
    pub fn now(&self) -> DateTime<Utc> {
        match self {
            Self::System => Utc::now(),
            Self::Fixed(moment) => *moment,
            Self::Moved(seconds) => {
                DateTime::from_timestamp(seconds.load(Ordering::SeqCst), 0).unwrap_or_default()
            }
        }
    }

    /// The current date in England.
    pub fn today(&self) -> NaiveDate {
        london::local(self.now()).date()
    }
}
