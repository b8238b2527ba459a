//! Operations that another one replaces. They work for another twelve months, and their responses say so.

use actix_web::http::header::{HeaderMap, HeaderName, HeaderValue};
use chrono::{Months, NaiveDate, NaiveTime};

/// Header with the day since which an operation is deprecated (RFC 9745).
const SINCE: HeaderName = HeaderName::from_static("deprecation");

/// Header with the day from which on it may be missing (RFC 8594).
const UNTIL: HeaderName = HeaderName::from_static("sunset");

/// How long a deprecated operation works.
const KEPT: Months = Months::new(12);

/// The day since which an operation is deprecated.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Deprecated(pub &'static str);

impl Deprecated {
    fn days(self) -> Option<(NaiveDate, NaiveDate)> {
        let since: NaiveDate = self.0.parse().ok()?;
        Some((since, since.checked_add_months(KEPT)?))
    }

    /// The sentence for the description of the operation.
    #[must_use]
    pub fn sentence(self) -> String {
        let until = self.days().map(|(_, until)| until.to_string()).unwrap_or_default();
        format!("Deprecated since {}; it works until {until} at least.", self.0)
    }

    /// Adds the headers to a response.
    pub(super) fn stamp(self, headers: &mut HeaderMap) {
        let Some((since, until)) = self.days() else { return };
        let since = format!("@{}", since.and_time(NaiveTime::MIN).and_utc().timestamp());
        let until = until.format("%a, %d %b %Y 00:00:00 GMT").to_string();
        for (name, value) in [(SINCE, since), (UNTIL, until)] {
            if let Ok(value) = HeaderValue::from_str(&value) {
                headers.insert(name, value);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_response_says_until_when_the_operation_works() {
        let mut headers = HeaderMap::new();
        Deprecated("2026-12-22").stamp(&mut headers);
        let value = |name| headers.get(name).and_then(|value| value.to_str().ok());
        assert_eq!(value(SINCE), Some("@1797897600"));
        assert_eq!(value(UNTIL), Some("Wed, 22 Dec 2027 00:00:00 GMT"));
    }
}
