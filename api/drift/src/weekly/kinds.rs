//! The kinds of list that the weekly list consists of, and their labels.

use permanence_api_macros::dto;
use strum::VariantArray;

/// A list of children.
#[dto(code)]
#[derive(VariantArray)]
pub enum ListKind {
    /// A time limit is known to have run out.
    Overdue,
    /// A time limit ends within `weeks`, or has just ended after the last day of the data.
    DueSoon,
    /// A matter is overdue that was neither overdue nor accepted on the day `since`.
    New,
    /// A matter that was overdue on the day `since` has ended.
    Resolved,
    /// A delay is accepted until a review date.
    Accepted,
    /// The records do not show whether a time limit was met.
    MissingData,
    /// The children of `questions` whom the newest complete file or a running sync has dropped.
    NotInFiles,
    /// Every child in care, by stage. Within a stage, the child who has been in it longest comes first.
    Tracker,
    /// A warning of drift applies. The child who has waited for the largest part of their life comes first.
    WaitingLongest,
    /// The record probably has a gap, such as no plan beside a long-term placement, or years with one carer and no long-term code.
    Questions,
    /// A legal duty is overdue. A duty that is probably a gap in the record is on `questions` instead.
    Breaches,
    /// Every child in care, with their reasons on all lists. A child without any has their stage as the reason.
    InCare,
    /// Those of them who wait for a permanent home.
    NoPermanentHome,
    /// The caller's work: each child with the reasons whose step is for the caller, and then the caller's other overdue children.
    ToDo,
}

impl ListKind {
    /// Its name for readers, short enough for a sheet of a workbook.
    pub(super) const fn label(self) -> &'static str {
        match self {
            Self::Overdue => "Overdue",
            Self::DueSoon => "Due soon",
            Self::New => "Newly overdue",
            Self::Resolved => "Resolved",
            Self::Accepted => "Delay accepted",
            Self::MissingData => "Missing data",
            Self::NotInFiles => "No longer in the data",
            Self::Tracker => "Children by stage",
            Self::WaitingLongest => "Waiting too long",
            Self::Questions => "Questions",
            Self::Breaches => "Breaches of the law",
            Self::InCare => "Children in care",
            Self::NoPermanentHome => "No permanent home",
            Self::ToDo => "My next steps",
        }
    }

    /// Whether its rows are picked from those of other lists for each request, the gravest first.
    pub(super) const fn is_combined(self) -> bool {
        matches!(self, Self::Breaches | Self::InCare | Self::NoPermanentHome | Self::ToDo)
    }
}
