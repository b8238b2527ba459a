//! The usual ways through care for the children of a well-run council, each within the time limits.

use std::ops::RangeInclusive;

use chrono::{Months, NaiveDate};
use permanence_core::care::{CollectionYear, EndReason, LegalStatus, Placement};

use super::{days_between, reviews};
use crate::invented::chance::Chance;
use crate::invented::life::Life;
use crate::invented::{after, before};

pub(super) const FOSTERING: &str = "Long-term fostering";
pub(super) const ADOPTION: &str = "Adoption";
pub(super) const GUARDIANSHIP: &str = "SGO/CAO";
pub(super) const HOME: &str = "Return to family";
pub(super) const RESIDENTIAL: &str = "Long-term residential placement";
pub(super) const SUPPORTED: &str = "Supported living in the community";

/// The greatest age of a child in care, in days: some weeks short of 18 years.
const MAX_AGE: u64 = 6_520;

/// Invents one child's way through care, counting back from a last day.
pub(super) struct LifePath {
    pub(super) reference: String,
    /// The last day of the history.
    pub(super) until: NaiveDate,
    pub(super) chance: Chance,
}

impl LifePath {
    /// A child who is in care on the last day.
    pub(super) fn in_care(&mut self) -> Life {
        let mut life = match self.chance.between(1, 100) {
            1..=12 => self.fostered(0, 175),
            13..=28 => self.fostered(176, 700),
            29..=56 => self.settled(Placement::Foster, Placement::FosterLongTerm),
            57..=67 => self.settled(Placement::Relative, Placement::RelativeLongTerm),
            68..=72 => self.with_relatives(5, 355),
            73..=76 => self.with_parents(10, 355),
            77..=85 => self.residential(),
            86..=93 => self.accommodated(),
            94..=96 => {
                let order = self.days_ago(5, 170);
                self.placement_order(order)
            }
            97..=99 => {
                let placed = self.days_ago(5, 230);
                self.with_adopters(placed)
            }
            _ => self.remanded(),
        };
        reviews::hold(&mut life, self.until, &mut self.chance);
        if life.reviews.is_empty() {
            life.plan = None;
        }
        life
    }

    /// A child who leaves care on the last day.
    pub(super) fn left_care(&mut self) -> Life {
        let (mut life, reason) = match self.chance.between(1, 100) {
            1..=12 => {
                let placed = self.days_ago(150, 270);
                (self.with_adopters(placed), EndReason::AdoptedConsentDispensed)
            }
            13..=28 => (self.with_relatives(120, 350), EndReason::GuardianshipFormerCarerRelative),
            29..=56 => {
                (Life { plan: Some(HOME), ..self.fostered(20, 500) }, EndReason::HomePlanned)
            }
            57..=65 => (self.with_parents(150, 350), EndReason::HomePlanned),
            66..=68 => (self.remanded(), EndReason::RemandEnded),
            _ => {
                let born = self.until.checked_sub_months(Months::new(18 * 12)).unwrap_or_default();
                let life = Life { born, is_care_leaver: true, ..self.accommodated() };
                (life, EndReason::IndependentSupported)
            }
        };
        reviews::hold(&mut life, self.until, &mut self.chance);
        life.leaves(self.until, reason);
        life
    }

    pub(super) fn days_ago(&mut self, low: u64, high: u64) -> NaiveDate {
        before(self.until, self.chance.between(low, high))
    }

    /// A child who comes into care at an age in this range of years, and is under 18 on the last day.
    pub(super) fn begin(
        &mut self,
        day: NaiveDate,
        ages: RangeInclusive<u64>,
        status: LegalStatus,
        placement: Placement,
        plan: Option<&'static str>,
    ) -> Life {
        let (young, old) = ages.into_inner();
        let oldest = MAX_AGE.saturating_sub(days_between(day, self.until)).min(old * 366);
        let born = before(day, self.chance.between((young * 366 + 3).min(oldest), oldest));
        let mut life = Life::new(self.reference.clone(), born, &mut self.chance);
        life.enters(day, status, placement, &mut self.chance);
        Life { plan, ..life }
    }

    /// Care proceedings that end with a care order within 26 weeks.
    fn proceedings(
        &mut self,
        day: NaiveDate,
        young: u64,
        with: Placement,
        plan: &'static str,
    ) -> Life {
        let mut life = self.begin(day, young..=15, LegalStatus::InterimCareOrder, with, Some(plan));
        let order = reviews::working_day(after(day, self.chance.between(140, 177)));
        if order < self.until {
            life.changes_status(order, LegalStatus::CareOrder);
        }
        life
    }

    pub(super) fn fostered(&mut self, low: u64, high: u64) -> Life {
        let day = self.days_ago(low, high);
        let plan = self.chance.pick(&[FOSTERING, FOSTERING, HOME], FOSTERING);
        let young = if plan == HOME { 0 } else { 5 };
        let mut life = self.proceedings(day, young, Placement::Foster, plan);
        let moved = after(day, self.chance.between(190, 900));
        if moved < self.until {
            life.moves(moved, Placement::Foster, &mut self.chance);
        }
        life
    }

    /// In care for up to twelve years, with carers who became long-term carers in the first.
    fn settled(&mut self, first: Placement, long_term: Placement) -> Life {
        let longest = self.chance.pick(&[1_800, 4_400], 1_800);
        let day = self.days_ago(400, longest);
        let mut life = self.proceedings(day, 3, first, FOSTERING);
        life.becomes(after(day, self.chance.between(220, 350)), long_term);
        life
    }

    pub(super) fn with_relatives(&mut self, low: u64, high: u64) -> Life {
        let day = self.days_ago(low, high);
        self.proceedings(day, 0, Placement::Relative, GUARDIANSHIP)
    }

    pub(super) fn with_parents(&mut self, low: u64, high: u64) -> Life {
        let home = self.days_ago(low, high);
        let day = before(home, self.chance.between(200, 600));
        let mut life = self.proceedings(day, 0, Placement::Foster, HOME);
        life.moves(home, Placement::Parents, &mut self.chance);
        life
    }

    fn residential(&mut self) -> Life {
        let moved = self.days_ago(10, 900);
        let day = before(moved, self.chance.between(200, 700));
        let mut life = self.proceedings(day, 10, Placement::Foster, RESIDENTIAL);
        life.moves(moved, Placement::ChildrensHome, &mut self.chance);
        life
    }

    pub(super) fn accommodated(&mut self) -> Life {
        let day = self.days_ago(10, 600);
        // The code for supported accommodation exists only since 2024.
        let has_code = CollectionYear::holding(day).first_year() >= 2024;
        let home =
            if has_code { Placement::SupportedAccommodation } else { Placement::ChildrensHome };
        self.begin(day, 16..=18, LegalStatus::Section20, home, Some(SUPPORTED))
    }

    /// A child who is in care only because of a remand needs no permanence plan.
    fn remanded(&mut self) -> Life {
        let day = self.days_ago(30, 180);
        self.begin(day, 15..=18, LegalStatus::Remand, Placement::Prison, None)
    }

    pub(super) fn placement_order(&mut self, order: NaiveDate) -> Life {
        let day = before(order, self.chance.between(150, 177));
        let mut life = self.begin(
            day,
            0..=3,
            LegalStatus::InterimCareOrder,
            Placement::Foster,
            Some(ADOPTION),
        );
        life.decide_on_adoption(before(order, self.chance.between(15, 30)), None);
        life.changes_status(order, LegalStatus::PlacementOrder);
        life
    }

    pub(super) fn with_adopters(&mut self, placed: NaiveDate) -> Life {
        let order = before(placed, self.chance.between(70, 170));
        let mut life = self.placement_order(order);
        life.matched_on = Some(before(placed, self.chance.between(14, 28)));
        life.moves(placed, Placement::AdoptiveOrder, &mut self.chance);
        life
    }
}
