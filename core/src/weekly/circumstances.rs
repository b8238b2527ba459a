//! A child's carers, legal status, plan and match, and how they differ from those of an earlier day.
//!
//! The weekly list reports such a difference as news, and it can end a delay that a manager has accepted.

use chrono::{Days, Months, NaiveDate};
use serde::{Deserialize, Serialize};

use super::course::{Course, LEGAL_STATUS, MATCH_APPROVED_ON};
use crate::care::{Home, is_same_plan};
use crate::contract::fact;
use crate::{Code, FactValue};

/// Staff enter a move or a match within this time. If an older date changes, that is a correction and not a new event.
const ENTERED_WITHIN: Months = Months::new(3);
/// A date that changes by no more than this is a correction and not a new event.
const CORRECTION: Days = Days::new(7);

/// What is compared between two days. `None` means that the records do not show it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Circumstances {
    /// The day of the move to the present carers. A temporary stay or another code for the same carers does not change it.
    pub placed_on: Option<NaiveDate>,
    /// The legal status.
    pub legal_status: Option<Code>,
    /// The option of the plan, or `special_guardianship_or_child_arrangements`, `other_plan` or `no_plan`.
    pub plan: Option<Code>,
    /// The day of the match with adopters or long-term carers.
    pub matched_on: Option<NaiveDate>,
    /// The first day and the type of the latest placement that was meant to last.
    pub lasting_home: Option<(NaiveDate, Code)>,
}

/// How a child's circumstances have changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Difference {
    /// The child has lost a permanent home, and has other carers.
    HomeLost,
    /// The child has other carers.
    Carers,
    /// The child has another legal status.
    LegalStatus,
    /// The child has another plan, or a first one.
    Plan,
    /// The child has a new match.
    Matched,
    /// The match has ended before the move.
    MatchEnded,
}

/// Today's circumstances, with the days on which they began.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PresentCircumstances {
    /// The values.
    pub circumstances: Circumstances,
    /// The day on which the child last lost a permanent home.
    pub lost_on: Option<NaiveDate>,
    status_since: Option<NaiveDate>,
    planned_on: Option<NaiveDate>,
    is_known_unmatched: bool,
}

impl PresentCircumstances {
    pub(super) fn of(child: &Course<'_>) -> Self {
        let plan = match (child.option(), child.has_plan()) {
            (Some(option), _) => Some(option),
            _ if child.is_for_adoption() => Some("adoption"),
            _ if child.plans_order_for_carers() == Some(true) => Some(ORDER_FOR_CARERS),
            (None, has_plan) => has_plan.map(|it| if it { "other_plan" } else { "no_plan" }),
        };
        let of_match = if child.is_for_adoption() { fact::MATCHED_ON } else { MATCH_APPROVED_ON };
        let coded_on = child.long_term_since().max(child.with_carers_since());
        let coded_on = coded_on.filter(|_| child.is_long_term() && !child.is_for_adoption());
        let kind = |home: &Home| Some((home.started_on, Code::new(home.group?.fact()?).ok()?));
        let circumstances = Circumstances {
            placed_on: child.with_carers_since(),
            legal_status: child.facts.code(LEGAL_STATUS).cloned(),
            plan: plan.and_then(|it| Code::new(it).ok()),
            matched_on: child.facts.date(of_match).or(coded_on),
            lasting_home: child.lasting_homes().next_back().and_then(kind),
        };
        Self {
            circumstances,
            lost_on: child.loss_on(),
            status_since: child.status_since(),
            planned_on: child.planned_on(),
            is_known_unmatched: child.facts.get(of_match) == Some(&FactValue::None)
                || child.is_refused(),
        }
    }

    /// What differs from the circumstances of an earlier day. Where those are not known, the dates of the records decide.
    pub fn since(&self, earlier: &Circumstances, day: NaiveDate) -> Vec<Difference> {
        let now = &self.circumstances;
        let is_recent = |on: Option<NaiveDate>| on > day.checked_sub_months(ENTERED_WITHIN);
        let is_later = |on: Option<NaiveDate>, then: Option<NaiveDate>| match then {
            Some(then) => {
                is_recent(on)
                    && (on > then.checked_add_days(CORRECTION) || on > Some(day.max(then)))
            }
            None => on > Some(day),
        };
        let differs = |now: &Option<Code>, then: &Option<Code>, since: Option<NaiveDate>| match then
        {
            Some(then) => now.as_ref().is_some_and(|now| !is_same(now.as_str(), then.as_str())),
            None => now.is_some() && since > Some(day),
        };
        let has_moved = is_later(now.placed_on, earlier.placed_on);
        let had_home = earlier.lasting_home.as_ref().map(|(since, _)| *since) >= earlier.placed_on;
        let has_lost = has_moved && had_home && is_later(self.lost_on, earlier.placed_on);
        let has_new_plan = differs(&now.plan, &earlier.plan, self.planned_on);
        let is_matched = match earlier.matched_on {
            None if earlier.legal_status.is_some() => is_recent(now.matched_on),
            Some(_) if now.matched_on == now.placed_on => false,
            then => is_later(now.matched_on, then),
        };
        let is_unmatched = self.is_known_unmatched && now.matched_on.is_none();
        let all = [
            (Difference::HomeLost, has_lost),
            (Difference::Carers, has_moved && !has_lost),
            (
                Difference::LegalStatus,
                differs(&now.legal_status, &earlier.legal_status, self.status_since),
            ),
            (Difference::Plan, has_new_plan),
            (Difference::Matched, is_matched),
            (
                Difference::MatchEnded,
                is_unmatched && earlier.matched_on.is_some() && !has_moved && !has_new_plan,
            ),
        ];
        all.into_iter().filter_map(|(difference, applies)| applies.then_some(difference)).collect()
    }

    /// The first difference that ends a delay which was accepted on that day.
    pub fn ends_acceptance(&self, accepted: &Circumstances, day: NaiveDate) -> Option<Difference> {
        self.since(accepted, day).into_iter().find(|it| it.ends_acceptance())
    }
}

impl Difference {
    /// Whether it ends an accepted delay.
    pub const fn ends_acceptance(self) -> bool {
        !matches!(self, Self::Matched)
    }
}

/// The code for a plan of special guardianship or child arrangements, which Annex A does not tell apart.
const ORDER_FOR_CARERS: &str = "special_guardianship_or_child_arrangements";

fn is_same(one: &str, other: &str) -> bool {
    let is_order = |it: &str| ["special_guardianship", "child_arrangements"].contains(&it);
    is_same_plan(one, other)
        || (one == ORDER_FOR_CARERS && is_order(other))
        || (other == ORDER_FOR_CARERS && is_order(one))
}
