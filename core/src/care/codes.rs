//! The code sets of the statutory return that a rule can depend on, as types.
//!
//! Each type is parsed from and written as the return's own code (`U1`, `E4A`), which every council, vendor and
//! regional tool uses. Codes that are no longer collected can still be read, because histories contain them.
//! Source: the children looked after return's technical specification (Department for Education, OGL v3).

use std::fmt;

use serde::{Deserialize, Serialize};

pub use end::{EndReason, Leaver};
pub use placement::{Placement, PlacementGroup};

/// A code that is not in its set.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("not a code of {set}")]
pub struct UnknownCareCode {
    /// Name of the column that the set belongs to.
    pub set: &'static str,
}

/// A value that is written as one code of the return.
pub trait CodedValue: Sized + Copy + 'static {
    /// Column of the return that holds it.
    const COLUMN: &'static str;
    /// Every value, in the order of the specification.
    const ALL: &'static [Self];

    /// The code.
    fn code(self) -> &'static str;

    /// Parses a code, ignoring case and surrounding blanks.
    fn parse(text: &str) -> Result<Self, UnknownCareCode> {
        let wanted = text.trim();
        Self::ALL
            .iter()
            .copied()
            .find(|value| value.code().eq_ignore_ascii_case(wanted))
            .ok_or(UnknownCareCode { set: Self::COLUMN })
    }
}

macro_rules! coded {
    ($(#[$doc:meta])* $name:ident, $column:literal, { $($(#[doc = $item:literal])* $variant:ident = $code:literal,)+ }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
        pub enum $name {
            $($(#[doc = $item])* #[serde(rename = $code)] $variant,)+
        }

        impl CodedValue for $name {
            const COLUMN: &'static str = $column;
            const ALL: &'static [Self] = &[$(Self::$variant,)+];

            fn code(self) -> &'static str {
                match self {
                    $(Self::$variant => $code,)+
                }
            }
        }

        impl $name {
            /// Each code with its meaning.
            pub const MEANINGS: &'static [(&'static str, &'static str)] = &[$(($code, concat!($($item),*)),)+];
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(self.code())
            }
        }
    };
}

mod end;
mod placement;

coded! {
    /// What changed when an episode began (`RNE`).
    EpisodeStart, "RNE", {
        /// The child began to be looked after.
        StartedCare = "S",
        /// The legal status alone.
        LegalStatus = "L",
        /// Placement and carer.
        PlacementAndCarer = "P",
        /// The placement, with the carer staying.
        PlacementSameCarer = "T",
        /// Legal status, placement and carer.
        AllThree = "B",
        /// Legal status and placement, with the carer staying.
        LegalStatusAndPlacementSameCarer = "U",
    }
}

impl EpisodeStart {
    /// Whether the child stayed with the same carer through this change.
    #[must_use]
    pub const fn keeps_carer(self) -> bool {
        matches!(
            self,
            Self::LegalStatus | Self::PlacementSameCarer | Self::LegalStatusAndPlacementSameCarer
        )
    }

    /// Whether the legal status is a new one.
    #[must_use]
    pub const fn changes_legal_status(self) -> bool {
        matches!(
            self,
            Self::StartedCare
                | Self::LegalStatus
                | Self::AllThree
                | Self::LegalStatusAndPlacementSameCarer
        )
    }
}

coded! {
    /// Legal status of a looked after child (`LS`).
    LegalStatus, "LS", {
        /// Interim care order.
        InterimCareOrder = "C1",
        /// Full care order.
        CareOrder = "C2",
        /// Freeing order, no longer made.
        FreeingOrder = "D1",
        // A care order may exist beside it without being recorded.
        /// Placement order.
        PlacementOrder = "E1",
        /// Accommodated by agreement under section 20.
        Section20 = "V2",
        /// Short breaks, each recorded.
        ShortBreaksEach = "V3",
        /// Short breaks, recorded as an agreement.
        ShortBreaksAgreement = "V4",
        /// On remand.
        Remand = "J1",
        /// Held under the Police and Criminal Evidence Act.
        PoliceDetention = "J2",
        /// Youth rehabilitation order with residence or intensive fostering.
        YouthRehabilitationOrder = "J3",
        /// Police protection.
        PoliceProtection = "L1",
        /// Emergency protection order.
        EmergencyProtectionOrder = "L2",
        /// Child assessment order.
        ChildAssessmentOrder = "L3",
    }
}

impl LegalStatus {
    /// Whether the child only has short breaks. The time limits of a permanence policy do not apply to such a child.
    #[must_use]
    pub const fn is_short_breaks(self) -> bool {
        matches!(self, Self::ShortBreaksEach | Self::ShortBreaksAgreement)
    }

    /// Whether it is a care order, or an order that stands in for one.
    #[must_use]
    pub const fn is_order(self) -> bool {
        matches!(
            self,
            Self::InterimCareOrder | Self::CareOrder | Self::FreeingOrder | Self::PlacementOrder
        )
    }

    /// The legal status as policies name it.
    #[must_use]
    pub const fn fact(self) -> &'static str {
        match self {
            Self::InterimCareOrder => "interim_care_order",
            Self::CareOrder => "care_order",
            Self::FreeingOrder => "freeing_order",
            Self::PlacementOrder => "placement_order",
            Self::Section20 => "section_20",
            Self::ShortBreaksEach | Self::ShortBreaksAgreement => "short_breaks",
            Self::Remand => "remand",
            Self::PoliceDetention => "police_detention",
            Self::YouthRehabilitationOrder => "youth_rehabilitation_order",
            Self::PoliceProtection => "police_protection",
            Self::EmergencyProtectionOrder => "emergency_protection_order",
            Self::ChildAssessmentOrder => "child_assessment_order",
        }
    }
}

coded! {
    /// Who provides a placement (`PLACE_PROVIDER`).
    Provider, "PLACE_PROVIDER", {
        /// Parents.
        Parents = "PR0",
        /// The council's own.
        Own = "PR1",
        /// Another council's.
        OtherCouncil = "PR2",
        /// Another public body's.
        OtherPublic = "PR3",
        /// Private.
        Private = "PR4",
        /// Voluntary.
        Voluntary = "PR5",
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn round_trip<T: CodedValue + PartialEq + fmt::Debug>() {
        for value in T::ALL {
            assert_eq!(T::parse(&format!(" {} ", value.code().to_lowercase())).unwrap(), *value);
        }
        let mut codes: Vec<_> = T::ALL.iter().map(|value| value.code()).collect();
        codes.sort_unstable();
        codes.dedup();
        assert_eq!(codes.len(), T::ALL.len(), "two values of {} share a code", T::COLUMN);
        assert!(T::parse("*DUMMY*").is_err());
    }

    #[test]
    fn every_code_is_parsed_back() {
        round_trip::<EpisodeStart>();
        round_trip::<LegalStatus>();
        round_trip::<Placement>();
        round_trip::<Provider>();
        round_trip::<EndReason>();
    }

    #[test]
    fn codes_are_serialised_as_in_the_return() {
        assert_eq!(serde_json::to_string(&EndReason::HomePlanned).unwrap(), "\"E4A\"");
        assert_eq!(
            serde_json::from_str::<Placement>("\"U1\"").unwrap(),
            Placement::RelativeLongTerm
        );
    }
}
