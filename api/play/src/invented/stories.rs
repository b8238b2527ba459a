//! The stories of the invented children, and how many children follow each.
//!
//! Dates are counted back from the last day that the returns cover, so an overdue child is overdue on that day. The
//! name of a story says which time limit it is about.

use chrono::{Months, NaiveDate};
use permanence_core::care::{EndReason, Placement};
use serde_json::{Map, Value, json};

use super::builder::LifeBuilder;
use super::chance::Chance;
use super::life::Life;
use super::{InventOptions, Invented, OtherFacts, Planted, after, before};

macro_rules! stories {
    ($($(#[$doc:meta])* $name:ident = $code:literal, $share:literal;)+) => {
        /// The story of an invented child in care.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Story { $($(#[$doc])* $name,)+ }

        impl Story {
            pub const ALL: &'static [Self] = &[$(Self::$name,)+];

            #[must_use]
            pub const fn code(self) -> &'static str {
                match self { $(Self::$name => $code,)+ }
            }

            /// How many children in a thousand follow the story.
            const fn share(self) -> u32 {
                match self { $(Self::$name => $share,)+ }
            }
        }
    };
}

stories! {
    /// A placement order 27 to 38 weeks ago, still with foster carers.
    PlacementOrderWaiting = "placement_order_waiting", 18;
    /// A placement order 42 to 80 weeks ago, still with foster carers.
    PlacementOrderWaitingLong = "placement_order_waiting_long", 12;
    /// A placement order over a year ago, and adoption is no longer the plan.
    PlacementOrderPlanChanged = "placement_order_plan_changed", 6;
    /// A placement order less than 26 weeks ago.
    PlacementOrderRecent = "placement_order_recent", 16;
    /// With adopters for 27 to 38 weeks, no application submitted to the court.
    AdoptiveNoApplication = "adoptive_no_application", 8;
    /// With adopters for over 40 weeks, no application submitted to the court.
    AdoptiveNoApplicationLong = "adoptive_no_application_long", 5;
    /// With adopters for over 26 weeks, and the application has been submitted.
    AdoptiveApplied = "adoptive_applied", 8;
    /// With adopters for less than 26 weeks.
    AdoptiveRecent = "adoptive_recent", 12;
    /// With a relative or friend for over a year, without an order.
    ConnectedOverAYear = "connected_over_a_year", 75;
    /// With a relative or friend for less than a year.
    ConnectedRecent = "connected_recent", 85;
    /// With the same foster carers for over two years; special guardianship was never explored.
    SameCarersOverTwoYears = "same_carers_over_two_years", 95;
    /// As [`Self::SameCarersOverTwoYears`], but since long before the first imported return.
    SameCarersSinceBeforeReturns = "same_carers_since_before_returns", 40;
    /// With the same foster carers for over two years and matched; special guardianship was explored.
    SettledLongTerm = "settled_long_term", 130;
    /// With foster carers for less than two years.
    FosteredRecently = "fostered_recently", 180;
    /// In care for over a year without a permanence plan.
    NoPlanAtSecondReview = "no_plan_at_second_review", 30;
    /// With parents under a care order for over a year.
    WithParentsOverAYear = "with_parents_over_a_year", 24;
    /// With parents under a care order for less than a year.
    WithParentsRecent = "with_parents_recent", 36;
    /// In a children's home for 7 to 11 months.
    ResidentialOverSixMonths = "residential_over_six_months", 40;
    /// In a children's home for over a year.
    ResidentialOverAYear = "residential_over_a_year", 35;
    /// In a children's home for less than six months.
    ResidentialRecent = "residential_recent", 35;
    /// Accommodated by agreement; the letter before proceedings was sent over four months ago.
    LetterOverFourMonths = "letter_over_four_months", 12;
    /// As [`Self::LetterOverFourMonths`], but less than four months ago.
    LetterRecent = "letter_recent", 14;
    /// The carers asked over twelve weeks ago to be assessed as special guardians, and the assessment is not finished.
    GuardianAssessmentOverdue = "guardian_assessment_overdue", 14;
    /// Sixteen or over, in supported accommodation.
    SupportedAccommodation = "supported_accommodation", 70;
}

/// The stories for a number of children, in fixed shares. Children that remain after rounding get
/// [`Story::FosteredRecently`].
pub(super) fn in_care(children: u32) -> Vec<Story> {
    let total = usize::try_from(children).unwrap_or(0);
    let mut stories: Vec<Story> = Story::ALL
        .iter()
        .flat_map(|story| {
            let count = (story.share() * children + 500) / 1000;
            // Each story occurs at least once, so that a small council also has every kind of delay.
            std::iter::repeat_n(*story, usize::try_from(count.max(1)).unwrap_or(1))
        })
        .collect();
    stories.truncate(total);
    stories.resize(total, Story::FosteredRecently);
    stories
}

/// Generates a child in care, and adds its story and its facts to `invented`.
pub(super) fn invent_child(
    story: Story,
    mut builder: LifeBuilder<'_>,
    invented: &mut Invented,
) -> Life {
    let (mut life, began_on) = builder.live(story);
    life.review_until(builder.as_of, builder.chance);
    let shown_on = if story == Story::SameCarersSinceBeforeReturns {
        first_shown(&life, builder.covered_from)
    } else {
        began_on
    };
    builder.plan(story, &life);
    let LifeBuilder { reference: child, facts, .. } = builder;
    invented.planted.push(Planted { child: child.clone(), story, began_on, shown_on });
    invented.facts.extend((!facts.is_empty()).then_some(OtherFacts { child, facts }));
    life
}

/// The first day of the earliest episode that the returns contain.
fn first_shown(life: &Life, covered_from: NaiveDate) -> NaiveDate {
    life.episodes
        .iter()
        .find(|episode| episode.ended_on.is_none_or(|end| end >= covered_from))
        .map_or(covered_from, |episode| episode.started_on)
}

impl LifeBuilder<'_> {
    fn live(&mut self, story: Story) -> (Life, NaiveDate) {
        match story {
            Story::PlacementOrderWaiting => self.waiting(27, 38),
            Story::PlacementOrderWaitingLong => self.waiting(42, 80),
            Story::PlacementOrderRecent => self.waiting(4, 24),
            Story::PlacementOrderPlanChanged => {
                let order = self.months_ago(13, 20);
                let mut life = self.as_far_as_placement_order(order);
                life.decide_on_adoption(before(order, 30), Some(after(order, 150)));
                self.fact("option", json!("permanent_fostering"));
                (life, order)
            }
            Story::AdoptiveNoApplication => self.without_application(27, 38),
            Story::AdoptiveNoApplicationLong => self.without_application(42, 60),
            Story::AdoptiveApplied => {
                let placed = self.weeks_ago(30, 50);
                let lodged = after(placed, self.chance.between(80, 150));
                self.fact("adoption_application_lodged_on", json!(lodged));
                (self.adoptive(placed), placed)
            }
            Story::AdoptiveRecent => self.without_application(3, 24),
            Story::ConnectedOverAYear => self.connected(13, 40),
            Story::ConnectedRecent => self.connected(1, 11),
            Story::SameCarersOverTwoYears => self.fostered(25, 40, false),
            Story::NoPlanAtSecondReview => self.fostered(13, 22, false),
            Story::FosteredRecently => self.fostered(1, 22, false),
            Story::SettledLongTerm => self.fostered(26, 44, true),
            Story::SameCarersSinceBeforeReturns => self.fostered_for_ages(),
            Story::WithParentsOverAYear => self.with_parents(13, 30),
            Story::WithParentsRecent => self.with_parents(1, 11),
            Story::ResidentialOverSixMonths => self.residential(7, 11),
            Story::ResidentialOverAYear => self.residential(13, 36),
            Story::ResidentialRecent => self.residential(1, 5),
            Story::LetterOverFourMonths => self.letter(5, 9),
            Story::LetterRecent => self.letter(1, 3),
            Story::GuardianAssessmentOverdue => self.guardians(),
            Story::SupportedAccommodation => self.supported(),
        }
    }

    /// With adopters for `low` to `high` weeks, who have not applied for an order.
    fn without_application(&mut self, low: u64, high: u64) -> (Life, NaiveDate) {
        let placed = self.weeks_ago(low, high);
        self.fact("adoption_application_lodged_on", Value::Null);
        (self.adoptive(placed), placed)
    }

    /// Adds the permanence plan, which a return does not contain: made in time, or missing.
    fn plan(&mut self, story: Story, life: &Life) {
        let Some(second) = life.second_review() else {
            return;
        };
        let planned = (story != Story::NoPlanAtSecondReview).then(|| before(second, 14));
        self.fact("permanence_plan_on", json!(planned));
        if story == Story::SettledLongTerm {
            // Every review since then has discussed it.
            let explored =
                self.facts.get("special_guardianship_explored_on").and_then(Value::as_str);
            let review = |on: &NaiveDate| {
                let heard = explored.is_some_and(|day| *day <= *on.to_string());
                let discussed: &[&str] = if heard { &["special_guardianship"] } else { &[] };
                json!({ "reviewOn": on, "discussed": discussed })
            };
            self.fact("reviews", life.reviews.iter().map(review).collect());
        }
    }
}

/// Generates the story of a child who left care within the years that the returns cover.
pub(super) fn left_care(reference: String, options: &InventOptions, chance: &mut Chance) -> Life {
    let (from, until) = (options.covered_from(), before(options.as_of, 30));
    let span = u64::try_from((until - from).num_days()).unwrap_or(0);
    let left = after(from, chance.between(10, span.max(11)));
    let mut builder =
        LifeBuilder { reference, as_of: left, covered_from: from, chance, facts: Map::new() };
    let (mut life, reason) = match builder.chance.between(1, 10) {
        1 | 2 => {
            let placed = builder.weeks_ago(28, 50);
            (builder.adoptive(placed), EndReason::AdoptedConsentDispensed)
        }
        3 | 4 => (builder.connected(7, 20).0, EndReason::GuardianshipFormerCarerRelative),
        5..=8 => (builder.fostered(3, 20, false).0, EndReason::HomePlanned),
        _ => {
            let (mut life, _) = builder.supported();
            life.born = left.checked_sub_months(Months::new(18 * 12)).unwrap_or(life.born);
            // The code for supported accommodation exists only since 2024.
            if let Some(only) = life.episodes.last_mut() {
                only.placement = Some(Placement::ChildrensHome);
            }
            (life, EndReason::IndependentSupported)
        }
    };
    life.leaves(left, reason);
    life.review_until(left, builder.chance);
    life
}
