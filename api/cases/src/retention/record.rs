//! The retention of a case, and what the records show of an adoption or a death.

use chrono::NaiveDate;
use permanence_core::care::EndReason;
use permanence_core::code::camel;
use permanence_core::contract::fact::ADOPTION_ORDER_ON;
use permanence_core::retention::{Adopted, Life, Period};
use serde::Deserialize;
use serde_json::Value;

use crate::care_events::history::{ADOPTION, EPISODE};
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

/// A record that may show an adoption or a death, or a hold.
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

/// If sources disagree, the latest day counts, so that the record is kept long enough.
pub(super) fn life(case: &Case, signs: &[Sign]) -> Life {
    let by_reason = case.closed_reason.as_deref().filter(|it| names_adoption(it));
    let all = signs.iter().filter_map(Sign::adopted).chain(by_reason.map(|_| Adopted::Undated));
    let last = all.max();
    // An adoption that began after the last known order is another one.
    let is_later = |sign: &Sign| {
        sign.adopted() == Some(Adopted::Undated) && sign.started_on > last.and_then(Adopted::day)
    };
    let deaths = signs.iter().filter(|sign| sign.end() == Some(EndReason::Died));
    Life {
        born_on: case.date_of_birth,
        died_on: deaths.filter_map(|sign| sign.ended_on).max(),
        adopted: if signs.iter().any(is_later) { Some(Adopted::Undated) } else { last },
    }
}

/// Whether a reason for closure says that the child was adopted.
fn names_adoption(reason: &str) -> bool {
    let reason = reason.to_lowercase();
    let words: Vec<&str> =
        reason.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    let is_denied = |word: &&str| ["no", "not", "never"].contains(word);
    let order = words.windows(2).position(|pair| pair == ["adoption", "order"]);
    let at = words.iter().position(|word| ["adopted", "e11", "e12"].contains(word)).or(order);
    words == ["adoption"]
        || at.is_some_and(|at| !words.iter().take(at).rev().take(3).any(is_denied))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reason_names_an_adoption_unless_it_denies_it() {
        for reason in ["Adopted.", "adoption", "adoption_order", "Adopted, not opposed", "E12"] {
            assert!(names_adoption(reason), "{reason}");
        }
        for reason in ["Will not be adopted.", "No adoption order", "Adoption plan ended", ""] {
            assert!(!names_adoption(reason), "{reason}");
        }
    }
}
