//! The measures of the monthly trend, such as children in care and the median wait for a permanent home, with their codes, labels and units.

use permanence_api_macros::dto;
use permanence_core::care::{EndReason, PlacementGroup};

/// The way by which a child reached a permanent home.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Route {
    Parents,
    LongTermFostering,
    SpecialGuardianship,
    ChildArrangements,
    Adoption,
}

/// One line of the trend. A route of `None` means all routes together.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Measure {
    InCare,
    WithoutHomeAfterOneYear,
    WithoutHomeAfterTwoYears,
    HomeUnconfirmed,
    ReachedHome(Option<Route>),
    TimeToHome(Option<Route>),
    ReviewsInTime,
    PlanBySecondReview,
    ManyPlacements,
    SameCarer,
}

/// The unit of a measure.
#[dto(code)]
pub enum TrendUnit {
    /// A number of children.
    Children,
    /// A median time, in days.
    Days,
    /// A share.
    Percent,
}

impl Route {
    pub const ALL: [Self; 5] = [
        Self::Parents,
        Self::LongTermFostering,
        Self::SpecialGuardianship,
        Self::ChildArrangements,
        Self::Adoption,
    ];

    /// The route of a child who has a permanent home and is still in care.
    pub fn of_placement(placement: PlacementGroup) -> Option<Self> {
        match placement {
            PlacementGroup::Adoptive => Some(Self::Adoption),
            PlacementGroup::Parents => Some(Self::Parents),
            PlacementGroup::Foster | PlacementGroup::ConnectedPerson => {
                Some(Self::LongTermFostering)
            }
            _ => None,
        }
    }

    /// The route of a child who left care, if it was for a permanent home.
    pub fn of_end(end: EndReason) -> Option<Self> {
        match end {
            EndReason::HomePlanned | EndReason::HomeUnplanned => Some(Self::Parents),
            EndReason::ChildArrangementsOrder => Some(Self::ChildArrangements),
            _ if end.is_special_guardianship() => Some(Self::SpecialGuardianship),
            _ => end.is_adoption().then_some(Self::Adoption),
        }
    }

    const fn code_and_label(self) -> (&'static str, &'static str) {
        match self {
            Self::Parents => ("parents", "Went home to a parent"),
            Self::LongTermFostering => ("long_term_fostering", "Long-term fostering"),
            Self::SpecialGuardianship => ("special_guardianship", "Special guardianship"),
            Self::ChildArrangements => ("child_arrangements", "Child arrangements order"),
            Self::Adoption => ("adoption", "Placed for adoption"),
        }
    }
}

impl Measure {
    /// Every measure, in the order of the report.
    pub fn all() -> Vec<Self> {
        let in_care = [
            Self::InCare,
            Self::WithoutHomeAfterOneYear,
            Self::WithoutHomeAfterTwoYears,
            Self::HomeUnconfirmed,
        ];
        let routes = std::iter::once(None).chain(Route::ALL.map(Some));
        let homes = routes.flat_map(|route| [Self::ReachedHome(route), Self::TimeToHome(route)]);
        let practice =
            [Self::ReviewsInTime, Self::PlanBySecondReview, Self::ManyPlacements, Self::SameCarer];
        in_care.into_iter().chain(homes).chain(practice).collect()
    }

    pub fn code(self) -> String {
        match self {
            Self::InCare => "in_care",
            Self::WithoutHomeAfterOneYear => "without_home_after_one_year",
            Self::WithoutHomeAfterTwoYears => "without_home_after_two_years",
            Self::HomeUnconfirmed => "home_unconfirmed",
            Self::ReachedHome(None) => "reached_home",
            Self::TimeToHome(None) => "days_to_home",
            Self::ReachedHome(Some(route)) => {
                return format!("reached_{}", route.code_and_label().0);
            }
            Self::TimeToHome(Some(route)) => {
                return format!("days_to_{}", route.code_and_label().0);
            }
            Self::ReviewsInTime => "reviews_in_time",
            Self::PlanBySecondReview => "plan_by_second_review",
            Self::ManyPlacements => "s1",
            Self::SameCarer => "s2",
        }
        .to_owned()
    }

    pub fn label(self) -> String {
        match self {
            Self::InCare => "Children in care",
            Self::WithoutHomeAfterOneYear => "No permanent home after one year",
            Self::WithoutHomeAfterTwoYears => "No permanent home after two years",
            Self::HomeUnconfirmed => "Years with one carer, not recorded as long-term",
            Self::ReachedHome(None) => "Reached a permanent home",
            Self::TimeToHome(None) => "Median wait for a permanent home",
            Self::ReachedHome(Some(route)) => route.code_and_label().1,
            Self::TimeToHome(Some(route)) => {
                return format!("{}: median wait", route.code_and_label().1);
            }
            Self::ReviewsInTime => "Reviews in time",
            Self::PlanBySecondReview => "Plan by the second review",
            Self::ManyPlacements => "Three or more placements in a year",
            Self::SameCarer => "Long in care, with one carer for two years",
        }
        .to_owned()
    }

    /// The heading under which the measure is shown.
    pub const fn group(self) -> &'static str {
        match self {
            Self::InCare
            | Self::WithoutHomeAfterOneYear
            | Self::WithoutHomeAfterTwoYears
            | Self::HomeUnconfirmed => "At the end of each month",
            Self::ReachedHome(_) | Self::TimeToHome(_) => {
                "Permanent homes in the twelve months up to each month"
            }
            _ => "Reviews and plans over twelve months, and stability",
        }
    }

    pub const fn unit(self) -> TrendUnit {
        match self {
            Self::TimeToHome(_) => TrendUnit::Days,
            Self::ReviewsInTime
            | Self::PlanBySecondReview
            | Self::ManyPlacements
            | Self::SameCarer => TrendUnit::Percent,
            _ => TrendUnit::Children,
        }
    }

    /// Whether the measure adds up the events of twelve months, as opposed to counting children on one day.
    pub const fn is_of_year(self) -> bool {
        matches!(
            self,
            Self::ReachedHome(_)
                | Self::TimeToHome(_)
                | Self::ReviewsInTime
                | Self::PlanBySecondReview
        )
    }

    /// Whether a higher value is better for children; `None` if that depends on how many children come into care.
    pub const fn is_higher_better(self) -> Option<bool> {
        match self {
            Self::InCare | Self::ReachedHome(_) => None,
            Self::ReviewsInTime | Self::PlanBySecondReview | Self::SameCarer => Some(true),
            _ => Some(false),
        }
    }
}
