//! Operations that another one replaces. They keep working, and their responses name the successor.

use actix_web::http::header::{HeaderMap, HeaderName, HeaderValue};
use chrono::{NaiveDate, NaiveTime};

/// Header with the day since which an operation is deprecated (RFC 9745).
const SINCE: HeaderName = HeaderName::from_static("deprecation");

/// Header with the id of the successor. It is not a `Link`, because clients follow that header as the next page of a list.
const SUCCESSOR: HeaderName = HeaderName::from_static("successor-operation");

/// The day since which an operation is deprecated, and the id of its successor: `2026-12-30 for listTasks`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Deprecated(pub &'static str);

impl Deprecated {
    fn since(self) -> &'static str {
        self.0.split(' ').next().unwrap_or_default()
    }

    pub(crate) fn successor(self) -> Option<&'static str> {
        self.0.split_once(" for ").map(|(_, id)| id)
    }

    /// The sentence for the description of the operation.
    #[must_use]
    pub fn sentence(self) -> String {
        let advice = self.successor().map(|id| format!(": use `{id}`")).unwrap_or_default();
        format!("Deprecated since {}{advice}. This operation keeps working.", self.since())
    }

    /// Adds the headers to a response.
    pub(super) fn stamp(self, headers: &mut HeaderMap) {
        let day = self.since().parse::<NaiveDate>().ok();
        let since =
            day.map(|day| format!("@{}", day.and_time(NaiveTime::MIN).and_utc().timestamp()));
        for (name, value) in [(SINCE, since.as_deref()), (SUCCESSOR, self.successor())] {
            if let Some(Ok(value)) = value.map(HeaderValue::from_str) {
                headers.insert(name, value);
            }
        }
    }
}
