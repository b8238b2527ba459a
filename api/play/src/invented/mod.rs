//! Generates returns of invented children, for demonstrations and tests.
//!
//! [`invent`] creates the care histories of one council from a seed. Each child follows one [`Story`]. The histories
//! are written as the files that a council would send, and [`Planted`] lists which delays they contain. Information
//! that a return cannot contain (letters, assessments, plans) is returned separately, to be recorded through the API.
//! The module depends on no council and no rulebook: each policy decides which findings follow from a story.
//!
//! [`well_run()`] creates a council with few delays, which is known from its files alone, and [`like_england()`] an ordinary one.
//! An [`InventedChild`] follows no story: its caller chooses each [`Turn`].

mod builder;
mod chance;
mod facts;
mod life;
mod lists;
mod names;
mod returns;
mod stories;
mod turns;
mod well_run;

use chrono::{Days, Months, NaiveDate};
use permanence_core::care::CollectionYear;
use serde_json::{Map, Value};

use chance::Chance;
pub use facts::facts_of_children;
pub(crate) use names::invented_names;
pub use stories::Story;
pub use turns::{InventedChild, Plan, Turn};
pub use well_run::{
    Delay, LikeEngland, OverdueChild, WellRun, like_england, like_england_earlier, well_run,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct InventOptions {
    /// The same seed generates the same children.
    pub seed: u64,
    /// Number of children who are looked after on `as_of`.
    pub children: u32,
    /// The last day that the returns cover.
    pub as_of: NaiveDate,
    /// Number of collection years, including the one that contains `as_of`.
    pub years: u32,
}

impl InventOptions {
    /// Five years up to this day.
    #[must_use]
    pub const fn new(children: u32, as_of: NaiveDate) -> Self {
        Self { seed: 1, children, as_of, years: 5 }
    }

    /// The first day that the returns cover.
    #[must_use]
    pub fn covered_from(&self) -> NaiveDate {
        let last = CollectionYear::holding(self.as_of).first_year();
        let years = i32::try_from(self.years.clamp(1, 15)).unwrap_or(1);
        CollectionYear::starting(last - years + 1).first_day()
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InventedFile {
    pub name: String,
    pub text: String,
    pub year: CollectionYear,
}

/// The story of a child, known before any rule is evaluated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Planted {
    pub child: String,
    pub story: Story,
    /// The day on which the story's time limit starts.
    pub began_on: NaiveDate,
    /// The same day as the returns show it. It is later if the returns do not reach back far enough.
    pub shown_on: NaiveDate,
}

/// Facts about a child that a return cannot contain, by their names in snake case.
#[derive(Debug, Clone, PartialEq)]
pub struct OtherFacts {
    pub child: String,
    pub facts: Map<String, Value>,
}

#[derive(Debug, Clone, Default, PartialEq)]
pub struct Invented {
    pub files: Vec<InventedFile>,
    /// Every child in care on the day, with its story, including the children without a delay.
    pub planted: Vec<Planted>,
    /// Facts that the files cannot contain.
    pub facts: Vec<OtherFacts>,
}

#[must_use]
pub fn invent(options: &InventOptions) -> Invented {
    let mut chance = Chance::new(options.seed);
    let mut lives = Vec::new();
    let mut invented = Invented::default();
    for (number, story) in (1..).zip(stories::in_care(options.children)) {
        let builder = builder::LifeBuilder {
            reference: reference(options.seed, number),
            as_of: options.as_of,
            covered_from: options.covered_from(),
            chance: &mut chance.fork(),
            facts: Map::new(),
        };
        lives.push(stories::invent_child(story, builder, &mut invented));
    }
    // About a tenth of a council's children leave each year.
    let left = options.children / 10 * options.years.saturating_sub(1);
    for number in 0..left {
        let mut own = chance.fork();
        let reference = reference(options.seed, options.children + 1 + number);
        lives.push(stories::left_care(reference, options, &mut own));
    }
    invented.files = returns::write(&lives, options);
    invented
}

/// Seven digits, some with leading zeros. The order of the references does not reveal the stories.
fn reference(seed: u64, number: u32) -> String {
    // The factor is coprime to ten million, so different numbers give different references.
    let mixed = (u64::from(number) * 7_368_787 + seed % 10_000_000 * 104_729) % 10_000_000;
    format!("{mixed:07}")
}

fn before(day: NaiveDate, days: u64) -> NaiveDate {
    day.checked_sub_days(Days::new(days)).unwrap_or(day)
}

fn after(day: NaiveDate, days: u64) -> NaiveDate {
    day.checked_add_days(Days::new(days)).unwrap_or(day)
}

fn months_after(day: NaiveDate, months: u32) -> NaiveDate {
    day.checked_add_months(Months::new(months)).unwrap_or(day)
}

#[cfg(test)]
mod tests;
