//! A person's access to a restricted case.

use permanence_api_macros::dto;
use permanence_core::case::RestrictionCause;
pub use permanence_service::access::record::{CaseAccess, Grant, Loan};
use permanence_store::ids::CaseId;

/// Filter for a list of accesses; an empty member does not restrict the list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AccessFilter {
    pub case_id: Option<CaseId>,
    pub person: Option<String>,
    /// `true` for access that was taken in an emergency, `false` for access that was granted.
    pub emergency: Option<bool>,
    /// `true` for exclusions, `false` for access.
    pub excluded: Option<bool>,
    /// The cases to leave out.
    pub hidden: Vec<CaseId>,
}

/// Why a person can open a case.
#[dto(code)]
pub enum ReadingBasis {
    /// The case names them.
    Post,
    /// They attend a sitting that hears the case, or are appointed to its panel.
    Seat,
    /// They were given access to the restricted case.
    Grant,
    /// They took access in an emergency.
    Emergency,
    /// They have this role in the child's team.
    Team,
    /// They have this role, which covers every case.
    Role,
    /// They chair the panel or the sitting that hears the case, or have lately recorded a decision on it. It counts with the role
    /// `panel_chair`.
    Chair,
    /// They are a chair in office, and read the child's due dates, exception reports and row of the weekly list.
    WeeklyList,
    /// Their seat has ended. They still read the papers and minutes of that sitting.
    Papers,
    /// The case is lent to them.
    Loan,
    /// They cover for the holder of this post.
    Cover,
}

/// Why a case is restricted.
#[dto(code)]
pub enum CauseOfRestriction {
    /// A person restricted it here.
    Person,
    /// The case system restricts the record, as its list or its sync said.
    CaseSystem,
    /// An import created the case, and no good list of restricted records has cleared it yet.
    AwaitingList,
    /// The server sealed it after an adoption order.
    Adoption,
    /// The cause was not recorded, or a restore lost it.
    Unknown,
}

impl From<RestrictionCause> for CauseOfRestriction {
    fn from(cause: RestrictionCause) -> Self {
        match cause {
            RestrictionCause::Person => Self::Person,
            RestrictionCause::CaseSystem => Self::CaseSystem,
            RestrictionCause::AwaitingList => Self::AwaitingList,
            RestrictionCause::Adoption => Self::Adoption,
            RestrictionCause::Unknown => Self::Unknown,
        }
    }
}

/// What a loan allows, as far as the person's roles do.
#[dto(code)]
pub enum LoanKind {
    /// Reading the case and its records.
    Read,
    /// Also adding records and papers, as the other people of a case can.
    Write,
}

impl From<LoanKind> for Loan {
    fn from(kind: LoanKind) -> Self {
        if kind == LoanKind::Read { Self::Read } else { Self::Write }
    }
}

impl From<Loan> for LoanKind {
    fn from(loan: Loan) -> Self {
        if loan == Loan::Read { Self::Read } else { Self::Write }
    }
}
