//! The retention of a case, and what the records show of an adoption or a death.

use chrono::NaiveDate;
use permanence_core::care::EndReason;
use permanence_core::code::camel;
use permanence_core::contract::fact::ADOPTION_ORDER_ON;
use permanence_core::retention::{Adopted, Life, Period, RetentionSettings};
use serde::Deserialize;
use serde_json::Value;

use crate::care_events::history::{ADOPTION, EPISODE};
use crate::merged::duplicates;
use crate::record::Case;

/// The kinds of [`Sign`] that are not care events.
pub(super) const FACT: &str = "fact";
pub(super) const LIST: &str = "list";
pub(super) const FORM: &str = "form";
pub(super) const HOLD: &str = "hold";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Retention {
    pub life: Life,
    pub period: Period,
    /// Whether a hold on the case or on the council is in force.
    pub on_hold: bool,
}

/// A record that may show or contradict an adoption or a death, or a hold.
#[derive(Debug, Clone)]
pub(super) struct Sign {
    pub(super) kind: String,
    pub(super) started_on: Option<NaiveDate>,
    pub(super) ended_on: Option<NaiveDate>,
    pub(super) content: Value,
}

impl Sign {
    fn end(&self) -> Option<EndReason> {
        EndReason::deserialize(self.content.get("end").filter(|_| self.kind == EPISODE)?).ok()
    }

    fn adopted(&self) -> Option<Adopted> {
        let day = match self.kind.as_str() {
            // The date of this event is that of the council's decision.
            ADOPTION => return Some(Adopted::Undated),
            EPISODE if self.end()?.is_adoption() => {
                return Some(self.ended_on.map_or(Adopted::Undated, Adopted::On));
            }
            FACT => &self.content,
            FORM => self.content.get(camel(ADOPTION_ORDER_ON))?,
            LIST => {
                let is_order =
                    |fact: &&Value| fact.get("name").is_some_and(|it| it == ADOPTION_ORDER_ON);
                self.content.as_array()?.iter().find(is_order)?.get("value")?
            }
            _ => return None,
        };
        NaiveDate::deserialize(day).ok().map(Adopted::On)
    }
}

/// The signs are those of the case and of its duplicates. If they disagree, the longest period counts.
pub(super) fn life(case: &Case, signs: &[&Sign], settings: RetentionSettings) -> Life {
    let episodes = signs.iter().filter(|sign| sign.kind == EPISODE);
    let has_end = episodes
        .max_by_key(|it| (it.started_on, it.end().is_some()))
        .and_then(|it| it.end())
        .is_some();
    let by_reason = (is_closed_as_adopted(case) && !has_end).then_some(Adopted::Undated);
    let last = signs.iter().filter_map(|sign| sign.adopted()).chain(by_reason).max();
    let day = last.and_then(Adopted::day);
    // An adoption that began after the last known order is another one, and an order before the birth has a wrong day.
    let is_unknown =
        signs.iter().any(|it| it.adopted() == Some(Adopted::Undated) && it.started_on > day)
            || day.is_some_and(|day| Some(day) < case.date_of_birth);
    let adopted = if is_unknown { Some(Adopted::Undated) } else { last };
    let deaths = signs.iter().filter(|sign| sign.end() == Some(EndReason::Died));
    // `ENDS` makes the same test within one case.
    let is_last = |day: &NaiveDate| {
        let is_later = |it: &&Sign| {
            it.started_on > Some(*day) || (it.kind == EPISODE && it.ended_on > Some(*day))
        };
        !signs.iter().any(is_later)
    };
    let died_on = deaths.filter_map(|sign| sign.ended_on).max().filter(is_last);
    let born = |born_on| Life { born_on, died_on, adopted };
    let end = |life: Life| life.period(settings).until.unwrap_or(NaiveDate::MAX);
    let others = duplicates(case).into_iter().filter_map(|it| it.date_of_birth).map(Some).map(born);
    others.fold(
        born(case.date_of_birth),
        |longest, it| if end(it) > end(longest) { it } else { longest },
    )
}

pub(super) fn is_closed_as_adopted(case: &Case) -> bool {
    case.closed_reason.as_deref().is_some_and(names_adoption)
}

/// Whether a reason for closure says that the child was adopted, and nothing else.
fn names_adoption(reason: &str) -> bool {
    let reason = reason.to_lowercase();
    let words = reason.split(|it: char| !it.is_alphanumeric());
    let words: Vec<&str> = words.filter(|it| !["", "the", "child", "was"].contains(it)).collect();
    matches!(
        words.as_slice(),
        ["adopted" | "adoption" | "e11" | "e12"]
            | ["adoption", "order"]
            | ["adoption", "order", "made" | "granted"]
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reason_names_an_adoption_only_if_it_says_nothing_else() {
        for reason in ["Adopted.", "adoption", "adoption_order", "The child was adopted.", "E12"] {
            assert!(names_adoption(reason), "{reason}");
        }
        for reason in
            ["Not adopted.", "Adoption order refused", "Sister was adopted; he went home", ""]
        {
            assert!(!names_adoption(reason), "{reason}");
        }
    }
}
