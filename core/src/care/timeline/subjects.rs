//! Finds the plan or the carers that a panel's hearing was about. The hearing stops counting when that plan ends or the child
//! leaves those carers.

use chrono::NaiveDate;

use super::plans::is_adoption_option;
use super::{Home, Plan, Timeline};
use crate::contract::fact;
use crate::contract::record::Record;
use crate::scope::Scope;

/// What a booking or a decision says that it is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum About<'a> {
    /// The record does not say. It is then about the plan in force, or else the first plan. A match is about the present carers,
    /// or the next ones if the child moves soon.
    Unsaid,
    /// The plan with this option: the one in force, or else the next.
    Plan(&'a str),
    /// The carers with whom the child lives on that day.
    PresentCarers,
    /// The carers to whom the child moves next.
    NextCarers,
}

impl<'a> About<'a> {
    /// Reads a value of the fact `hearing_about`.
    pub fn from_code(code: &'a str) -> Self {
        match code {
            "present_carers" => Self::PresentCarers,
            "next_carers" => Self::NextCarers,
            option => Self::Plan(option),
        }
    }

    /// Reads the fact `hearing_about` of a record, or else its `option`.
    pub fn of(record: &'a Record) -> Self {
        let said = record.text("hearingAbout").or_else(|| record.text(fact::OPTION));
        said.map_or(Self::Unsaid, Self::from_code)
    }
}

/// Whether two permanence options count as the same plan.
pub fn is_same_plan(one: &str, other: &str) -> bool {
    one == other || (is_adoption_option(one) && is_adoption_option(other))
}

impl Timeline {
    /// The day on which a record of this scope and day stopped counting, taking into account which carers it says it is about.
    pub fn ended_on(&self, scope: Scope, day: NaiveDate, about: About<'_>) -> Option<NaiveDate> {
        let end = |scope: Scope, day: NaiveDate| self.end_of(scope, day).map(|end| end.on);
        let from = match about {
            _ if scope != Scope::Placement && !scope.follows_carers() => return end(scope, day),
            About::Unsaid | About::Plan(_) => return end(scope, day),
            About::PresentCarers => day,
            About::NextCarers => match self.next_home(day) {
                None => return end(Scope::TimeInCare, day),
                // The matched carers are not a children's home, or carers found after a breakdown, unless the placement's code
                // says so.
                Some(home)
                    if (home.follows_breakdown || !home.may_become(scope))
                        && scope.follows_carers()
                        && !home.scopes().contains(&scope) =>
                {
                    return Some(home.started_on);
                }
                Some(home) => home.started_on,
            },
        };
        let ends = [end(Scope::TimeInCare, day), end(scope, from), end(Scope::Placement, from)];
        ends.into_iter().flatten().min()
    }

    /// The first placement that began on a day or later.
    pub(crate) fn next_home(&self, day: NaiveDate) -> Option<&Home> {
        self.times.iter().flat_map(|time| &time.placements).find(|it| it.started_on >= day)
    }

    /// The plan that was in force on a day.
    pub(crate) fn plan_on(&self, day: NaiveDate) -> Option<&Plan> {
        let begun = self.plans().iter().rfind(|plan| plan.started_on <= day);
        begun.filter(|plan| plan.ended_on.is_none_or(|end| day < end))
    }

    /// Whether a hearing on a day, which may name an option, was about the plan that applies now.
    pub(crate) fn is_about_plan(&self, day: NaiveDate, option: Option<&str>) -> bool {
        let fits = |plan: &&Plan| option.zip(plan.option()).is_none_or(|(a, b)| is_same_plan(a, b));
        let next = self.plans().iter().find(|plan| plan.started_on > day);
        let meant = self.plan_on(day).filter(fits).or_else(|| next.filter(fits));
        !self.is_before_latest_care(day)
            && meant.zip(self.plan()).is_some_and(|(meant, own)| std::ptr::eq(meant, own))
    }

    /// The last day of the present time in care on which the child left adopters or long-term carers for other ones.
    pub fn home_lost_on(&self) -> Option<NaiveDate> {
        let is_permanent =
            |home: &Home| home.is_long_term || home.scopes().contains(&Scope::AdoptivePlacement);
        let homes = &self.in_care()?.placements;
        let mut moves = homes.iter().zip(homes.iter().skip(1));
        moves
            .rfind(|(left, next)| is_permanent(left) && !is_permanent(next))
            .map(|it| it.1.started_on)
    }
}
