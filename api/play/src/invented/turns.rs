//! Builds an invented history step by step. The caller chooses each event, such as a changed plan, a breakdown or a return
//! to care.

use chrono::NaiveDate;
use permanence_core::care::{
    ADULT_AGE, AdoptionDecision, EndReason, Episode, LegalStatus, Placement,
};

use super::chance::Chance;
use super::life::Life;
use super::{InventOptions, InventedFile, lists, returns};

/// A permanence plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Plan {
    Home,
    Fostering,
    Guardianship,
    /// Includes the decision to place for adoption. The next plan reverses that, but revokes no order.
    Adoption,
}

/// Something that happens in a child's life.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Turn {
    /// Comes into care under section 20, for the first time or again.
    Enters,
    Review,
    Plan(Plan),
    InterimOrder,
    /// The proceedings end without an order, and the child stays in care under section 20.
    InterimOrderEnds,
    /// Also revokes a placement order.
    CareOrder,
    PlacementOrder,
    /// Moves to other carers, as planned.
    Moves(Placement),
    /// The foster carers become long-term carers.
    LongTermMatch,
    /// Is matched with adopters, and moves to them.
    PlacedForAdoption,
    /// The carers end the placement, and the child moves to foster carers.
    Breakdown,
    GoesHome,
    AdoptionOrder,
    GuardianshipOrder,
    LeavesAsAdult,
    /// Is remanded while under section 20.
    Remand,
    /// The remand ends with a sentence to custody.
    Sentenced,
    /// Another council takes over.
    Transfers,
    Dies,
    /// Has a short break in the night before, while living at home.
    ShortBreak,
}

impl Turn {
    /// The kinds that most lives do not have.
    pub const RARE: &[Self] = &[
        Self::InterimOrderEnds,
        Self::Remand,
        Self::Sentenced,
        Self::Transfers,
        Self::Dies,
        Self::ShortBreak,
    ];

    /// One of each other kind, with every plan and the usual placements.
    pub const ALL: &[Self] = &[
        Self::Enters,
        Self::Review,
        Self::Plan(Plan::Home),
        Self::Plan(Plan::Fostering),
        Self::Plan(Plan::Guardianship),
        Self::Plan(Plan::Adoption),
        Self::InterimOrder,
        Self::CareOrder,
        Self::PlacementOrder,
        Self::Moves(Placement::Foster),
        Self::Moves(Placement::Relative),
        Self::Moves(Placement::ChildrensHome),
        Self::Moves(Placement::Parents),
        Self::LongTermMatch,
        Self::PlacedForAdoption,
        Self::Breakdown,
        Self::GoesHome,
        Self::AdoptionOrder,
        Self::GuardianshipOrder,
        Self::LeavesAsAdult,
    ];
}

/// The age from which a child can be remanded to youth detention.
const REMAND_AGE: u32 = 12;

/// An invented child whose life goes on.
#[derive(Debug, Clone)]
pub struct InventedChild {
    life: Life,
    chance: Chance,
}

impl InventedChild {
    /// A child who has not been in care.
    #[must_use]
    pub fn new(reference: String, born: NaiveDate, seed: u64) -> Self {
        let mut chance = Chance::new(seed);
        Self { life: Life::new(reference, born, &mut chance), chance }
    }

    /// Whether a turn fits the life so far.
    #[must_use]
    pub fn can_take(&self, turn: Turn, day: NaiveDate) -> bool {
        use LegalStatus::{CareOrder, PlacementOrder, Section20};
        let is_adult = day.years_since(self.life.born) >= Some(ADULT_AGE);
        let Some(open) = self.life.episodes.last().filter(|last| last.ended_on.is_none()) else {
            let has_died = self.life.episodes.iter().any(|it| it.end == Some(EndReason::Died));
            let first_day = match turn {
                Turn::Enters => Some(day),
                Turn::ShortBreak => day.pred_opt(),
                _ => None,
            };
            return !is_adult && !has_died && first_day > self.life.left_on();
        };
        let under = |status: LegalStatus| open.legal_status == Some(status);
        let lives = |placement: Placement| open.placement == Some(placement);
        let has = |plan: Plan| self.life.plan == Some(words(plan));
        match turn {
            _ if day <= open.started_on => false,
            _ if is_adult => turn == Turn::LeavesAsAdult,
            Turn::Review | Turn::Dies => true,
            _ if under(LegalStatus::Remand) => turn == Turn::Sentenced,
            Turn::Breakdown => true,
            _ if lives(Placement::AdoptiveOrder) => turn == Turn::AdoptionOrder,
            Turn::Enters | Turn::AdoptionOrder | Turn::LeavesAsAdult => false,
            Turn::Sentenced | Turn::ShortBreak => false,
            Turn::Remand => {
                under(Section20)
                    && !has(Plan::Adoption)
                    && day.years_since(self.life.born) >= Some(REMAND_AGE)
            }
            Turn::Transfers => !has(Plan::Adoption),
            Turn::Plan(plan) => !has(plan),
            Turn::InterimOrder => under(Section20),
            Turn::InterimOrderEnds => under(LegalStatus::InterimCareOrder),
            Turn::CareOrder if under(PlacementOrder) => !has(Plan::Adoption),
            Turn::CareOrder => !under(CareOrder),
            Turn::PlacementOrder => has(Plan::Adoption) && self.life.placement_order_on().is_none(),
            Turn::Moves(Placement::Parents) => under(CareOrder) && !lives(Placement::Parents),
            Turn::Moves(_) => true,
            Turn::LongTermMatch => has(Plan::Fostering) && lives(Placement::Foster),
            Turn::PlacedForAdoption => has(Plan::Adoption) && under(PlacementOrder),
            Turn::GoesHome => !has(Plan::Adoption) && !under(PlacementOrder),
            Turn::GuardianshipOrder => has(Plan::Guardianship),
        }
    }

    /// Takes a turn. Returns `false`, and changes nothing, if it does not fit.
    pub fn take(&mut self, turn: Turn, day: NaiveDate) -> bool {
        if !self.can_take(turn, day) {
            return false;
        }
        let Self { life, chance } = self;
        match turn {
            Turn::Enters => life.enters(day, LegalStatus::Section20, Placement::Foster, chance),
            Turn::Review => life.reviews.push(day),
            Turn::Plan(plan) => {
                life.reverse_adoption_decision(day);
                life.plan = Some(words(plan));
                if plan == Plan::Adoption {
                    life.decide_on_adoption(day, None);
                }
            }
            Turn::InterimOrder => life.changes_status(day, LegalStatus::InterimCareOrder),
            Turn::InterimOrderEnds => life.changes_status(day, LegalStatus::Section20),
            Turn::CareOrder => life.changes_status(day, LegalStatus::CareOrder),
            Turn::PlacementOrder => life.changes_status(day, LegalStatus::PlacementOrder),
            Turn::Moves(placement) => life.moves(day, placement, chance),
            Turn::LongTermMatch => life.becomes(day, Placement::FosterLongTerm),
            Turn::PlacedForAdoption => {
                life.matched_on = Some(day);
                life.moves(day, Placement::AdoptiveOrder, chance);
            }
            Turn::Breakdown => life.breaks_down(day, chance),
            Turn::GoesHome => life.leaves(day, EndReason::HomePlanned),
            Turn::AdoptionOrder => life.leaves(day, EndReason::AdoptedUnopposed),
            Turn::GuardianshipOrder => life.leaves(day, EndReason::GuardianshipOtherRelative),
            Turn::LeavesAsAdult => life.leaves(day, EndReason::IndependentSupported),
            Turn::Remand => life.changes_status(day, LegalStatus::Remand),
            Turn::Sentenced => life.leaves(day, EndReason::Custody),
            Turn::Transfers => life.leaves(day, EndReason::OtherCouncil),
            Turn::Dies => life.leaves(day, EndReason::Died),
            Turn::ShortBreak => {
                let first_day = day.pred_opt().unwrap_or(day);
                life.enters(first_day, LegalStatus::ShortBreaksEach, Placement::Foster, chance);
                life.leaves(day, EndReason::HomePlanned);
            }
        }
        true
    }

    /// Sets the team and the worker that list 8 shows.
    pub fn allocate(&mut self, team: String, worker: String) {
        self.life.allocation = Some((team, worker));
    }

    #[must_use]
    pub fn episodes(&self) -> &[Episode] {
        &self.life.episodes
    }

    #[must_use]
    pub fn adoption_decisions(&self) -> &[AdoptionDecision] {
        &self.life.adoption_decisions
    }

    /// The returns of these children for some collection years up to a day, and lists 8 and 10 of that day.
    #[must_use]
    pub fn files(children: Vec<Self>, as_of: NaiveDate, years: u32) -> Vec<InventedFile> {
        let lives: Vec<Life> = children.into_iter().map(|child| child.life).collect();
        let options = InventOptions { years, ..InventOptions::new(0, as_of) };
        let mut files = returns::write(&lives, &options);
        files.extend(lists::write(&lives, &options, &mut Chance::new(options.seed)));
        files
    }
}

/// A plan in the words of Annex A.
const fn words(plan: Plan) -> &'static str {
    match plan {
        Plan::Home => "Return to family",
        Plan::Fostering => "Long-term fostering",
        Plan::Guardianship => "Special guardianship",
        Plan::Adoption => "Adoption",
    }
}
