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
    /// A time that its owner moves, in seconds since 1970, for stories.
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_date_is_that_of_london() {
        let moment = DateTime::from_timestamp(1_782_860_400, 0).map(Clock::Fixed);
        // 2026-06-30 23:00 UTC is 1 July in British Summer Time.
        assert_eq!(moment.map(|clock| clock.today().to_string()), Some("2026-07-01".to_owned()));
    }
}
