//! Helpers for the printed pages about a sitting, such as its agenda and minutes: the heading, and dates and times in words.

use chrono::{DateTime, NaiveDate, NaiveTime};
use itertools::Itertools as _;
use permanence_core::calendar::london;
use permanence_core::rulebook::Policy;
use permanence_pages::Document;
use permanence_service::CouncilContext;
use permanence_service::codes::label;

use super::record::Sitting;

pub(crate) const INCOMPLETE: &str =
    "This copy is incomplete: it leaves out cases that are hidden from its reader.";

/// A date as people write it, such as `Wednesday 25 March 2026`.
#[must_use]
pub fn day_text(day: NaiveDate) -> String {
    day.format("%A %-d %B %Y").to_string()
}

/// A date without its weekday, such as `25 March 2026`.
pub fn date_text(day: NaiveDate) -> String {
    day.format("%-d %B %Y").to_string()
}

/// A text that is only a date or a moment, in words; `None` for any other text.
pub(crate) fn in_words(text: &str) -> Option<String> {
    if let Ok(moment) = DateTime::parse_from_rfc3339(text) {
        return Some(london::local(moment.to_utc()).format("%-d %B %Y, %H:%M").to_string());
    }
    text.trim().parse().ok().map(date_text)
}

/// Times as people write them, such as `13:30 to 14:00`.
#[must_use]
pub fn hours_text(from: Option<NaiveTime>, to: Option<NaiveTime>) -> Option<String> {
    let time = |time: NaiveTime| time.format("%H:%M").to_string();
    match (from, to) {
        (Some(from), Some(to)) => Some(format!("{} to {}", time(from), time(to))),
        (Some(from), None) => Some(format!("from {}", time(from))),
        (None, Some(to)) => Some(format!("until {}", time(to))),
        (None, None) => None,
    }
}

/// Begins a document about a sitting: its heading, and where and when it takes place.
pub fn opened(
    context: &CouncilContext,
    policy: &Policy,
    sitting: &Sitting,
    kind: &str,
) -> Document {
    let panel = label(policy, sitting.panel.as_str());
    let day = day_text(sitting.held_on);
    let mut document = Document {
        title: format!("{kind}: {panel}, {day}"),
        footer: format!("Confidential. {}, {panel}, {day}", context.council.policy().council.name),
        blocks: Vec::new(),
    };
    let hours = hours_text(sitting.starts_at, sitting.ends_at);
    let when = [Some(day), hours, sitting.location.clone()];
    document
        .heading(1, format!("{panel}: {}", kind.to_lowercase()))
        .paragraph(when.into_iter().flatten().join(", "));
    document
}
