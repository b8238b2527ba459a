//! An invented council with England's proportions, in which 25 children drift among many ordinary waits.
//!
//! The shares follow "Children looked after in England including adoptions 2025" (Department for Education, Open Government
//! Licence v3): 67% fostered, 15% on interim orders, 6% on placement orders, 21% under section 20 and 7% with parents. Of the
//! fostered, 37% are coded as long-term. The ages and durations are guesses.

use std::ops::RangeInclusive;

use permanence_core::care::LegalStatus::{CareOrder, InterimCareOrder, PlacementOrder, Section20};
use permanence_core::care::Placement::{
    AdoptiveOrder, ChildrensHome, Foster, FosterLongTerm, Parents, Relative, RelativeLongTerm,
    SupportedAccommodation,
};
use permanence_core::care::{EndReason, LegalStatus, Placement};

use super::paths::{ADOPTION, FOSTERING, GUARDIANSHIP, HOME, LifePath, RESIDENTIAL, SUPPORTED};
use super::{council, days_between, reviews};
use crate::invented::life::Life;
use crate::invented::{InventOptions, InventedFile, after, before, lists};

/// A range of days or of years, from which a number is drawn.
type Between = RangeInclusive<u64>;

/// A kind of drift, its number of children, and the life of one.
type Drift = (&'static str, usize, fn(&mut LifePath) -> Life);

const DRIFT: [Drift; 12] = [
    ("no_adopters", 5, |it| it.for_adoption(480..=1_000)),
    ("long_proceedings", 3, |it| it.admitted(560..=800, 0..=1, InterimCareOrder, Foster, HOME)),
    ("young_under_section_20", 3, |it| it.admitted(600..=1_000, 0..=2, Section20, Foster, HOME)),
    ("baby_after_care_order", 2, |it| it.ordered(600..=900, 0..=1, Foster, FOSTERING)),
    ("never_went_home", 2, |it| it.ordered(1_000..=1_500, 2..=6, Foster, HOME)),
    ("young_in_childrens_home", 2, |it| {
        it.ordered(1_000..=1_400, 5..=7, ChildrensHome, RESIDENTIAL)
    }),
    ("no_order_for_relatives", 2, |it| it.ordered(1_000..=1_500, 0..=4, Relative, GUARDIANSHIP)),
    ("no_plan", 2, |it| Life { plan: None, ..it.ordered(500..=900, 4..=9, Foster, HOME) }),
    ("placement_order_not_revoked", 1, |it| {
        let mut life = Life { plan: Some(FOSTERING), ..it.for_adoption(900..=1_200) };
        life.reverse_adoption_decision(it.days_ago(300, 500));
        life
    }),
    ("many_moves", 1, |it| {
        let mut life = it.ordered(1_200..=1_500, 5..=8, Foster, FOSTERING);
        for days in [600, 300, 210, 120, 40] {
            life.breaks_down(before(it.until, days), &mut it.chance);
        }
        life
    }),
    ("third_time_in_care", 1, |it| {
        let mut life = it.admitted(950..=1_000, 0..=2, Section20, Foster, HOME);
        for (left, back) in [(700, 600), (280, 150)] {
            life.leaves(before(it.until, left), EndReason::HomePlanned);
            life.enters(before(it.until, back), Section20, Foster, &mut it.chance);
        }
        Life { plan: Some(HOME), ..life }
    }),
    ("unlawful_accommodation", 1, |it| {
        let mut life = it.admitted(400..=500, 13..=14, Section20, ChildrensHome, RESIDENTIAL);
        life.moves(it.days_ago(30, 90), SupportedAccommodation, &mut it.chance);
        life
    }),
];

/// The files of a council with England's proportions, and its drifting children.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LikeEngland {
    /// The returns of all years, and lists 8 and 10 of Annex A.
    pub files: Vec<InventedFile>,
    /// The reference of each drifting child, with the kind of drift: 25, or all children of a smaller council.
    pub drifting: Vec<(String, &'static str)>,
}

/// Generates a council whose files were drawn three days before `options.as_of`.
#[must_use]
pub fn like_england(options: &InventOptions) -> LikeEngland {
    like_england_earlier(options, 0)
}

/// The same council, with the files that it had some days earlier.
#[must_use]
pub fn like_england_earlier(options: &InventOptions, days: u64) -> LikeEngland {
    let mut kinds = DRIFT.iter().flat_map(|kind| std::iter::repeat_n(kind, kind.1));
    let (mut drifting, mut share, mut first) = (Vec::new(), 0, None::<Life>);
    let (files, _) = council(options, days, |path, _| {
        let Some((kind, _, life_of)) = kinds.next() else {
            // The step is coprime to 100, so every hundred children have exactly the shares.
            share = (share + 37) % 100;
            return path.ordinary(share);
        };
        let reference = path.reference.clone();
        drifting.push((reference.clone(), *kind));
        if let Some(sibling) = first.take() {
            return Life { reference, born: before(sibling.born, 800), ..sibling };
        }
        let mut life = life_of(path);
        reviews::hold(&mut life, path.until, &mut path.chance);
        if drifting.len() == 1 {
            (life.family, life.allocation) = (Some("F1".to_owned()), Some(lists::allocation(0)));
            first = Some(life.clone());
        }
        life
    });
    LikeEngland { files, drifting }
}

impl LifePath {
    /// The child at a place from 0 to 99 among England's children in care.
    fn ordinary(&mut self, share: u64) -> Life {
        let in_proceedings = 5..=self.chance.pick(&[250, 250, 480], 250);
        let (young, old) = self.chance.pick(&[(0, 1), (1, 8), (5, 15)], (0, 15));
        let ages = young..=old;
        let mut life = match share {
            0..8 => self.admitted(in_proceedings, ages, InterimCareOrder, Foster, HOME),
            8..12 => self.admitted(in_proceedings, ages, InterimCareOrder, Relative, GUARDIANSHIP),
            12..14 => self.admitted(in_proceedings, ages, InterimCareOrder, Parents, HOME),
            14 => self.admitted(in_proceedings, 11..=15, InterimCareOrder, ChildrensHome, HOME),
            15..18 => self.for_adoption(5..=260),
            18..20 => {
                let (mut life, placed) = (self.for_adoption(300..=450), self.days_ago(1, 230));
                life.matched_on = Some(before(placed, 21));
                life.moves(placed, AdoptiveOrder, &mut self.chance);
                life
            }
            20..32 => self.accommodated(),
            32..35 => self.admitted(5..=420, 6..=15, Section20, Foster, HOME),
            35..38 => self.admitted(30..=700, 15..=17, Section20, Foster, SUPPORTED),
            38..41 => self.admitted(30..=1_000, 12..=16, Section20, ChildrensHome, RESIDENTIAL),
            41..46 => self.with_parents(5, 900),
            46..55 => self.moved(450..=1_900, 10..=14, ChildrensHome, RESIDENTIAL),
            55..75 => self.long_term(Foster, FosterLongTerm),
            75..81 => self.long_term(Relative, RelativeLongTerm),
            81..88 => self.ordered(750..=4_400, 3..=11, Foster, FOSTERING),
            88..90 => self.ordered(750..=3_000, 3..=11, Relative, FOSTERING),
            90..97 => self.moved(420..=1_700, 5..=14, Foster, FOSTERING),
            _ => self.ordered(400..=750, 1..=12, Relative, GUARDIANSHIP),
        };
        // Some reviews are a few weeks late.
        let reviewed_to = if self.chance.once_in(12) { self.days_ago(20, 60) } else { self.until };
        reviews::hold(&mut life, reviewed_to, &mut self.chance);
        life
    }

    fn admitted(
        &mut self,
        days: Between,
        ages: Between,
        status: LegalStatus,
        placement: Placement,
        plan: &'static str,
    ) -> Life {
        let day = self.days_ago(*days.start(), *days.end());
        self.begin(day, ages, status, placement, Some(plan))
    }

    /// Under a care order, after proceedings of about 40 weeks.
    fn ordered(
        &mut self,
        days: Between,
        ages: Between,
        with: Placement,
        plan: &'static str,
    ) -> Life {
        let mut life = self.admitted(days, ages, InterimCareOrder, with, plan);
        life.changes_status(after(life.started_on(), self.chance.between(170, 395)), CareOrder);
        life
    }

    fn moved(&mut self, days: Between, ages: Between, to: Placement, plan: &'static str) -> Life {
        let mut life = self.ordered(days, ages, Foster, plan);
        let since_order = days_between(life.started_on(), self.until).saturating_sub(400);
        life.moves(self.days_ago(1, since_order), to, &mut self.chance);
        life
    }

    fn long_term(&mut self, first: Placement, coded: Placement) -> Life {
        let longest = self.chance.pick(&[1_800, 4_400], 1_800);
        let mut life = self.ordered(600..=longest, 3..=12, first, FOSTERING);
        life.becomes(
            after(life.started_on(), self.chance.between(400, 900)).min(self.until),
            coded,
        );
        life
    }

    /// On a placement order for this many days.
    fn for_adoption(&mut self, days: Between) -> Life {
        let order = self.days_ago(*days.start(), *days.end());
        let day = before(order, self.chance.between(170, 360));
        let mut life = self.begin(day, 0..=3, InterimCareOrder, Foster, Some(ADOPTION));
        life.decide_on_adoption(before(order, 25), None);
        life.changes_status(order, PlacementOrder);
        life
    }
}
