//! Finds the changes in a child's life since the earlier list: an admission, a move, or a new legal status, plan or
//! match.

use chrono::{Months, NaiveDate};
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::weekly::{Difference, Practice, PresentCircumstances, WaitState, long_date};

use super::{Change, ChangeKind, Comparison};
use crate::weekly::words::home;

/// A child who is new in the records, but came into care longer ago than this, was only missing from them.
const ENTERED_WITHIN: Months = Months::new(3);

impl<'a> Comparison<'a, '_> {
    pub(super) fn of_child(&self) -> Vec<Change<'a>> {
        let Some(now) = self.child.tracked.present() else { return Vec::new() };
        if let Some(on) = self.admitted_on() {
            let on = long_date(on);
            let lost = self.child.tracked.earlier_order.map(|order| {
                self.change(ChangeKind::HomeLost, format!("Back in care on {on}, after {order}."))
            });
            let admitted = self.change(ChangeKind::Admitted, format!("On {on}."));
            return lost.into_iter().chain([admitted]).collect();
        }
        let found_home =
            self.has_found_home().then(|| self.change(ChangeKind::Home, home(self.child)));
        // The change "permanent home" already implies a move and a match.
        let is_said = |it: &&Difference| {
            found_home.is_some() && matches!(it, Difference::Carers | Difference::Matched)
        };
        let others = self.differences.iter().filter(|it| !is_said(it));
        let others = others.filter_map(|it| self.of_difference(*it, now)).collect_vec();
        others.into_iter().chain(found_home).collect()
    }

    fn admitted_on(&self) -> Option<NaiveDate> {
        let on = self.child.tracked.progress.as_ref()?.in_care_since?;
        let after = match self.before.circumstances {
            Some(_) => self.since,
            None if self.has_all => self.since.checked_sub_months(ENTERED_WITHIN)?,
            None => self.known_to,
        };
        (on > after).then_some(on)
    }

    pub(super) fn has_found_home(&self) -> bool {
        let has = |difference| self.differences.contains(&difference);
        let was_known = self.before.circumstances.is_some()
            || self.before.matters.iter().any(|it| it.name.is_some());
        let is_new = has(Difference::Carers) || has(Difference::Matched);
        self.child.tracked.state() == Some(WaitState::HasHome)
            && !self.before.has_home
            && !has(Difference::HomeLost)
            && (was_known || is_new)
    }

    fn of_difference(
        &self,
        difference: Difference,
        now: &PresentCircumstances,
    ) -> Option<Change<'a>> {
        let (then, values) = (self.before.circumstances.as_ref(), &now.circumstances);
        let label = |code: &Code| self.policy.dictionary().vocabulary().label(code);
        let from_to = |then: Option<&Code>, now: Option<&Code>| {
            let was = then.map(|it| format!(" Before: {}.", label(it))).unwrap_or_default();
            Some(format!("{}.{was}", label(now?)))
        };
        let placement = self.child.situation.placement.as_ref();
        let placement = placement.map(|it| format!(" Now: {}.", label(it))).unwrap_or_default();
        Some(match difference {
            Difference::HomeLost => {
                let words = format!("The home ended on {}.{placement}", long_date(now.lost_on?));
                let row =
                    self.child.tracked.waiting.iter().find(|it| it.matter == Practice::WHOLE_WAIT);
                Change { new: row, ..self.change(ChangeKind::HomeLost, words) }
            }
            Difference::Carers => self.change(
                ChangeKind::Moved,
                format!("On {}.{placement}", long_date(values.placed_on?)),
            ),
            Difference::LegalStatus => {
                let was = then.and_then(|it| it.legal_status.as_ref());
                self.change(ChangeKind::LegalStatus, from_to(was, values.legal_status.as_ref())?)
            }
            Difference::Plan => {
                let was = then.and_then(|it| it.plan.as_ref());
                self.change(ChangeKind::Plan, from_to(was, values.plan.as_ref())?)
            }
            Difference::Matched => {
                let is_adoption = self.child.tracked.progress.as_ref()?.is_for_adoption;
                let carers = if is_adoption { "adopters" } else { "long-term carers" };
                let on = long_date(values.matched_on?);
                self.change(ChangeKind::Matched, format!("Matched with {carers} on {on}."))
            }
            Difference::MatchEnded => {
                let on = long_date(then?.matched_on?);
                self.change(
                    ChangeKind::MatchEnded,
                    format!("The records no longer have the match of {on}."),
                )
            }
        })
    }
}
