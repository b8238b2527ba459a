//! Decides which entries of a list can meet a short-format deadline: not the entry that started the deadline, and none from
//! before it started.

use permanence_core::FactName;
use permanence_core::calendar::{Offset, Unit};
use permanence_core::contract::fact;
use permanence_core::facts::FactType;
use serde_json::json;

use super::{Due, Expansion, Hearings, backwards};
use crate::build::short::per::{Per, Window};
use crate::build::yaml::Node;

const PREPARES_ADMISSION: Offset = Offset { amount: 6, unit: Unit::CalendarMonths };
pub(in crate::build::short) const NUMBERED_REVIEWS: [&str; 2] =
    [fact::FIRST_STATUTORY_REVIEW_ON, fact::SECOND_STATUTORY_REVIEW_ON];

/// The panel and the types of request in the name of a list of hearings.
fn hearing(name: &str) -> Option<(&str, &str)> {
    let rest = name.strip_prefix("heard_at_").or(name.strip_prefix("agreed_at_"))?;
    Some(rest.split_once("_for_").unwrap_or((rest, "")))
}

impl Expansion<'_> {
    /// The fact that meets a deadline, or a derived one with only those of its days that count.
    pub(super) fn counting(
        &mut self,
        whole: &str,
        hearings: Option<&Hearings>,
        due: &Due,
        anchor: &FactName,
        source: &Node,
    ) -> String {
        let beforehand = self.positive(due.beforehand.map(|it| it.0), source);
        // A hearing that is due by the admission must take place before it.
        let is_before_care = *anchor == fact::BECAME_LOOKED_AFTER_ON
            && hearings.is_some()
            && due.earlier_counts.is_none()
            && (due.within.is_none() || beforehand.is_some());
        let due_after = due.within.or(due.before.map(backwards)).filter(|_| due.starts_with_span());
        let is_by_first_day = due.starts_with_span() && due.within.is_none() && due.after.is_none();
        let window = match due.per {
            Some(per) => Some(Window { per, beforehand, due_after, is_by_first_day }),
            None => is_before_care.then(|| Window {
                per: Per::TimeInCare,
                beforehand: beforehand.or(Some(PREPARES_ADMISSION)),
                due_after,
                is_by_first_day,
            }),
        };
        let met = match (window, hearings) {
            (Some(window), Some(hearings)) => self.hearings_in(window, hearings, source),
            (Some(window), None) => self.days_in(window, whole, source),
            (None, _) => whole.to_owned(),
        };
        let members = self.type_of(&met).map(|kind| kind.members()).unwrap_or_default();
        let day = members
            .iter()
            .find(|(_, kind)| **kind == FactType::Date)
            .map_or("date", |it| it.0.as_str());
        let is_next_review = due.per.is_some()
            && whole == fact::REVIEWS
            && NUMBERED_REVIEWS.contains(&anchor.as_str());
        let only = match beforehand {
            _ if due.after.is_some() => {
                json!({ "member": day, "on_or_after": { "fact": anchor, "offset": due.after } })
            }
            _ if due.starts_with_span() => return met,
            Some(period) => {
                json!({ "member": day, "on_or_after": { "fact": anchor, "offset": backwards(period) } })
            }
            None if due.within.is_some()
                && due.earlier_counts != Some(true)
                && (is_next_review || self.starts(whole, anchor)) =>
            {
                json!({ "member": day, "after": anchor })
            }
            None => return met,
        };
        let name = format!("days_that_count_{}", self.draft.rulebook.derived.len() + 1);
        let days = json!({ "means": format!("The days of {whole} that can meet a deadline."), "all": day, "of": met, "where": [only] });
        self.derive(&name, days, &source.at);
        name
    }

    /// Whether the date to count from is itself the day of an entry of this list.
    fn starts(&self, met: &str, anchor: &FactName) -> bool {
        let Some(derived) = self.own_fact(anchor.as_str()).filter(|it| it.get("offset").is_none())
        else {
            return false;
        };
        let Some(list) = derived.get("of").and_then(Node::word) else { return false };
        match (hearing(met), hearing(list)) {
            (Some((panel, types)), Some((same, own))) => {
                panel == same && (types.is_empty() || types.contains(own))
            }
            (Some((_, types)), None) if list == fact::PANEL_DECISIONS => {
                let mut words = derived.all().into_iter().filter_map(Node::word);
                types.is_empty() || words.any(|word| types.split("_or_").any(|one| one == word))
            }
            _ => met == list,
        }
    }
}
