//! The known tables: those of the return, and those of the other sources.

use permanence_core::care::FactSource;
use serde::{Deserialize, Serialize};

macro_rules! tables {
    ($($(#[$doc:meta])* $table:ident = $name:literal,)+ ; $($(#[$about:meta])* $own:ident = $word:literal,)+) => {
        /// A table that is identified by its columns.
        #[derive(
            Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
        )]
        pub enum Table {
            $($(#[$doc])* #[serde(rename = $name)] $table,)+
            $($(#[$about])* #[serde(rename = $word)] $own,)+
        }

        impl Table {
            /// Every table of the returns and lists.
            pub const ALL: &'static [Self] = &[$(Self::$table,)+];
            /// The [plain](crate::plain) tables of a council's own spreadsheets.
            pub const PLAIN: &'static [Self] = &[$(Self::$own,)+];

            /// The name of the table in reports.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(Self::$table => $name,)+ $(Self::$own => $word,)+ }
            }
        }
    };
}

tables! {
    /// One row per child.
    Header = "header",
    /// Episodes of care.
    Episodes = "episodes",
    /// Statutory reviews.
    Reviews = "reviews",
    /// Unaccompanied children seeking asylum.
    Uasc = "uasc",
    /// Health and convictions of children who have been in care for a year; not stored.
    Oc2 = "oc2",
    /// Care leavers; not stored.
    Oc3 = "oc3",
    /// Children adopted in the year.
    Ad1 = "ad1",
    /// Decisions that a child should be placed for adoption.
    PlacedForAdoption = "placed_for_adoption",
    /// Permanence before the current period of care.
    PreviousPermanence = "previous_permanence",
    /// Periods missing from care.
    Missing = "missing",
    /// Social workers.
    SocialWorkers = "social_workers",
    /// Deprivation of liberty orders.
    LibertyOrders = "liberty_orders",
    /// Annex A: contacts; not stored, like the next six.
    AnnexAList1 = "annex_a_list_1",
    /// Annex A: early help.
    AnnexAList2 = "annex_a_list_2",
    /// Annex A: referrals.
    AnnexAList3 = "annex_a_list_3",
    /// Annex A: assessments.
    AnnexAList4 = "annex_a_list_4",
    /// Annex A: section 47 enquiries.
    AnnexAList5 = "annex_a_list_5",
    /// Annex A: children in need.
    AnnexAList6 = "annex_a_list_6",
    /// Annex A: child protection plans.
    AnnexAList7 = "annex_a_list_7",
    /// Annex A: looked-after children.
    AnnexAList8 = "annex_a_list_8",
    /// Annex A: care leavers; not stored.
    AnnexAList9 = "annex_a_list_9",
    /// Annex A: children with a decision to place them for adoption.
    AnnexAList10 = "annex_a_list_10",
    /// Annex A: adopters; not stored.
    AnnexAList11 = "annex_a_list_11",
    /// SSD: identity of the children.
    SsdPerson = "ssd_person",
    /// SSD: episodes of care.
    SsdClaEpisodes = "ssd_cla_episodes",
    /// SSD: legal statuses.
    SsdLegalStatus = "ssd_legal_status",
    /// SSD: placements.
    SsdClaPlacement = "ssd_cla_placement",
    /// SSD: statutory reviews.
    SsdClaReviews = "ssd_cla_reviews",
    /// SSD: steps to adoption or another order.
    SsdPermanence = "ssd_permanence",
    /// SSD: care plans.
    SsdClaCarePlan = "ssd_cla_care_plan",
    /// SSD: permanence before the current period of care.
    SsdClaPreviousPermanence = "ssd_cla_previous_permanence",
    /// SSD: periods missing from care.
    SsdMissing = "ssd_missing",
    /// SSD: professionals who work with the children.
    SsdInvolvements = "ssd_involvements",
    /// SSD: assessments of the children's needs.
    SsdCinAssessments = "ssd_cin_assessments",
    /// SSD: the families that people belong to.
    SsdFamily = "ssd_family",
    /// CSC API: identity of the children.
    CscChildren = "csc_children",
    /// CSC API: placements of looked-after children.
    CscPlacements = "csc_placements",
    /// CSC API: adoptions.
    CscAdoptions = "csc_adoptions",
    /// CSC API: social workers.
    CscWorkers = "csc_workers",
    ;
    /// A council's members of staff.
    Staff = "staff",
    /// The worker and team of each child.
    Allocations = "allocations",
    /// Facts about children.
    Facts = "facts",
    /// Past decisions.
    Decisions = "decisions",
    /// Open actions.
    Actions = "actions",
    /// The records that the case system restricts.
    RestrictedRecords = "restricted_records",
}

impl Table {
    /// The table with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        let mut tables = Self::ALL.iter().copied();
        tables.find(|table| table.name() == name)
    }

    /// The source that the table belongs to.
    #[must_use]
    pub fn source(self) -> FactSource {
        match self.name() {
            name if name.starts_with("annex_") => FactSource::AnnexA,
            name if name.starts_with("ssd_") => FactSource::Ssd,
            name if name.starts_with("csc_") => FactSource::CscApi,
            _ if Self::PLAIN.contains(&self) => FactSource::Api,
            _ => FactSource::Ssda903,
        }
    }

    /// Whether a case is created for a child who is only in this table. A review or decision about a child whom no
    /// return names has a mistyped reference, or belongs to an existing case.
    #[must_use]
    pub const fn opens_case(self) -> bool {
        matches!(
            self,
            Self::Header
                | Self::Episodes
                | Self::AnnexAList8
                | Self::AnnexAList10
                | Self::SsdClaEpisodes
                | Self::CscPlacements
        )
    }
}
