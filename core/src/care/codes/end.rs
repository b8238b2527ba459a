//! The reasons for which an episode ends, and the conditions under which each can end a child's care.

use std::fmt;

use chrono::NaiveDate;
use serde::{Deserialize, Serialize};

use super::{CodedValue, LegalStatus, PlacementGroup};
use crate::care::ADULT_AGE;

/// A child on the last day in care. `None` means that the records do not show it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Leaver {
    /// The child's age on the day after, because care often ends on the eve of the 18th birthday.
    pub age: Option<u32>,
    /// The last legal status.
    pub legal_status: Option<LegalStatus>,
    /// Whether a care order is in force. It goes on during a remand.
    pub is_under_order: bool,
    /// The last placement that was not temporary.
    pub placement: Option<PlacementGroup>,
}

/// What a reason for leaving care requires. An empty list allows any value.
struct Conditions {
    least_age: u32,
    /// Whether a care order can end for this reason. A sentence and the end of a remand are not among the events in sections 39
    /// and 91 of the Children Act 1989. With any other reason, the order may have been discharged.
    can_end_order: bool,
    statuses: &'static [LegalStatus],
    placements: &'static [PlacementGroup],
}

impl Leaver {
    /// A child who left care on this day, from this legal status and placement.
    pub fn new(
        born: Option<NaiveDate>,
        left_on: NaiveDate,
        legal_status: Option<LegalStatus>,
        placement: Option<PlacementGroup>,
    ) -> Self {
        Self {
            age: born.and_then(|born| left_on.succ_opt()?.years_since(born)),
            legal_status,
            is_under_order: legal_status.is_some_and(LegalStatus::is_order),
            placement: placement.filter(|it| *it != PlacementGroup::Temporary),
        }
    }
}

coded! {
    /// Why an episode ended (`REC`).
    EndReason, "REC", {
        /// Another episode began on the same day.
        NextEpisode = "X1",
        /// Adopted, unopposed.
        AdoptedUnopposed = "E11",
        /// Adopted, the court dispensed with consent.
        AdoptedConsentDispensed = "E12",
        /// Died.
        Died = "E2",
        /// Another council took over.
        OtherCouncil = "E3",
        /// Went home as planned.
        HomePlanned = "E4A",
        /// Went home, not as planned.
        HomeUnplanned = "E4B",
        /// Went to live with a person who has no parental responsibility.
        OtherHome = "E13",
        /// Child arrangements order.
        ChildArrangementsOrder = "E41",
        /// Special guardianship to the former carer, until 2017-18.
        GuardianshipFormerCarer = "E43",
        /// Special guardianship to others, until 2017-18.
        GuardianshipOther = "E44",
        /// Special guardianship to the former carer, who is a relative or friend.
        GuardianshipFormerCarerRelative = "E45",
        /// Special guardianship to the former carer, who is not a relative or friend.
        GuardianshipFormerCarerUnrelated = "E46",
        /// Special guardianship to another carer, who is a relative or friend.
        GuardianshipOtherRelative = "E47",
        /// Special guardianship to another carer, who is not a relative or friend.
        GuardianshipOtherUnrelated = "E48",
        /// Independent living with support.
        IndependentSupported = "E5",
        /// Independent living without support.
        IndependentUnsupported = "E6",
        /// Residential care of adult services.
        AdultServices = "E7",
        /// Another reason.
        OtherReason = "E8",
        /// Sentenced to custody.
        Custody = "E9",
        /// Remand ended.
        RemandEnded = "E14",
        /// Found to be 18 or over.
        FoundAdult = "E15",
        /// Moved abroad.
        MovedAbroad = "E16",
        /// Stayed with the carers after 18.
        StayedPut = "E17",
    }
}

impl EndReason {
    /// Whether the child stopped being looked after.
    #[must_use]
    pub const fn ends_care(self) -> bool {
        !matches!(self, Self::NextEpisode)
    }

    /// Whether this child's care can have ended for this reason. A condition that the records cannot answer counts as met.
    #[must_use]
    pub fn fits(self, child: &Leaver) -> bool {
        let Conditions { least_age, can_end_order, statuses, placements } = self.conditions();
        child.age.is_none_or(|age| age >= least_age)
            && (can_end_order || !child.is_under_order)
            && is_among(child.legal_status, statuses)
            && is_among(child.placement, placements)
    }

    /// Whether it records an adoption order.
    #[must_use]
    pub const fn is_adoption(self) -> bool {
        matches!(self, Self::AdoptedUnopposed | Self::AdoptedConsentDispensed)
    }

    /// Whether it records a special guardianship order.
    #[must_use]
    pub const fn is_special_guardianship(self) -> bool {
        matches!(
            self,
            Self::GuardianshipFormerCarer
                | Self::GuardianshipOther
                | Self::GuardianshipFormerCarerRelative
                | Self::GuardianshipFormerCarerUnrelated
                | Self::GuardianshipOtherRelative
                | Self::GuardianshipOtherUnrelated
        )
    }

    /// What must be true of a child for care to end for this reason. The ages come from the return's checks 387, 389 and 460, and
    /// from the age of criminal responsibility. A child who is found to be an adult has a disputed date of birth, so only a young
    /// age rules that reason out.
    const fn conditions(self) -> Conditions {
        use LegalStatus::{PoliceDetention, Remand, YouthRehabilitationOrder};
        use PlacementGroup::{Adoptive, ConnectedPerson, Foster};
        const REMANDED: &[LegalStatus] = &[Remand, PoliceDetention, YouthRehabilitationOrder];
        let (least_age, can_end_order, statuses, placements): (_, _, &[_], &[_]) = match self {
            Self::AdoptedUnopposed | Self::AdoptedConsentDispensed => (0, true, &[], &[Adoptive]),
            Self::GuardianshipFormerCarer
            | Self::GuardianshipFormerCarerRelative
            | Self::GuardianshipFormerCarerUnrelated => (0, true, &[], &[Foster, ConnectedPerson]),
            Self::Custody => (10, false, &[], &[]),
            Self::RemandEnded => (10, false, REMANDED, &[]),
            Self::IndependentSupported | Self::IndependentUnsupported | Self::FoundAdult => {
                (14, true, &[], &[])
            }
            Self::AdultServices => (16, true, &[], &[]),
            Self::StayedPut => (ADULT_AGE, true, &[], &[]),
            _ => (0, true, &[], &[]),
        };
        Conditions { least_age, can_end_order, statuses, placements }
    }
}

fn is_among<T: PartialEq>(value: Option<T>, allowed: &[T]) -> bool {
    allowed.is_empty() || value.is_none_or(|value| allowed.contains(&value))
}
