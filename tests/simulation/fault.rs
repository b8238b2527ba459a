//! What the invariants report.

use std::fmt;

use crate::model::step::Child;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Symptom {
    NoOpenCase,
    NoReader,
    HiddenByMistake,
    QuestionStays,
    QuietUnnoticed,
    OverdueNotListed,
    CertainButWrong,
    CertainBeyondData,
    RoutesDiffer,
    PastCounts,
    TaskOnNoList,
    TaskCannotBeCompleted,
    FindingStays,
    SignedForOther,
    OfferIsWrong,
    WorkNotPassedOn,
    Leak,
    AuthorityRaised,
    HoldIgnored,
    NotRestored,
    AuditBroken,
    BlamedForNoCopy,
    DueBeforeCause,
    PanelPassedOver,
    RecordsDisagree,
    CorrectionUndoes,
    StaleCache,
    /// A 5xx, or the refusal of a request that has to work. The run ends, because the model no longer describes the server.
    Failed,
}

impl Symptom {
    /// The number in `CONTRIBUTING.md`.
    pub fn invariant(self) -> u8 {
        match self {
            Self::NoOpenCase
            | Self::NoReader
            | Self::HiddenByMistake
            | Self::QuestionStays
            | Self::QuietUnnoticed => 1,
            Self::OverdueNotListed | Self::CertainButWrong | Self::CertainBeyondData => 2,
            Self::RoutesDiffer => 3,
            Self::PastCounts => 4,
            Self::TaskOnNoList
            | Self::TaskCannotBeCompleted
            | Self::FindingStays
            | Self::SignedForOther
            | Self::OfferIsWrong
            | Self::WorkNotPassedOn => 5,
            Self::Leak | Self::AuthorityRaised => 6,
            Self::HoldIgnored | Self::NotRestored | Self::AuditBroken | Self::Failed => 7,
            Self::BlamedForNoCopy | Self::DueBeforeCause | Self::PanelPassedOver => 8,
            Self::RecordsDisagree | Self::CorrectionUndoes => 9,
            Self::StaleCache => 10,
        }
    }

    pub fn of(
        self,
        child: impl Into<Option<Child>>,
        subject: &str,
        detail: impl ToString,
    ) -> Fault {
        Fault {
            symptom: self,
            child: child.into(),
            subject: subject.to_owned(),
            detail: detail.to_string(),
        }
    }
}

#[derive(Debug, Clone)]
pub struct Fault {
    pub symptom: Symptom,
    pub child: Option<Child>,
    /// What is wrong, without ids or dates: the matter of a finding, the code of a task, or a path.
    pub subject: String,
    pub detail: String,
}

impl Fault {
    pub fn is_like(&self, other: &Self) -> bool {
        self.symptom == other.symptom && self.subject == other.subject
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { symptom, child, subject, detail } = self;
        let child = child.map(|child| format!(", child {child:?}")).unwrap_or_default();
        write!(
            out,
            "invariant {}, {symptom:?}{child}, {subject}: {detail:.600}",
            symptom.invariant()
        )
    }
}

/// An error ends the run.
pub type Outcome<T = ()> = Result<T, Fault>;
