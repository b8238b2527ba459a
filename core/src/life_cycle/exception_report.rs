//! The life cycle of an exception report: open until everyone who has to sign it has done so.

use super::{LifeCycle, Row};

/// State of an exception report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ExceptionReportState {
    /// Signatures are missing.
    AwaitingSignatures,
    /// All required signatures are present.
    SignedOff,
    /// The policy requires no signatures.
    NoSignatureRule,
}

/// What can happen to an exception report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ExceptionReportMove {
    /// One person signs, and others still have to.
    Sign,
    /// The last required person signs.
    SignOff,
    /// The policy requires no signatures.
    Waive,
}

const NOT_SIGNED_OFF: &[ExceptionReportState] =
    &[ExceptionReportState::AwaitingSignatures, ExceptionReportState::NoSignatureRule];

impl LifeCycle for ExceptionReportState {
    type Move = ExceptionReportMove;

    const FIRST: Self = Self::AwaitingSignatures;

    const TABLE: &'static [Row<Self>] = &[
        (ExceptionReportMove::Sign, NOT_SIGNED_OFF, Self::AwaitingSignatures),
        (ExceptionReportMove::SignOff, NOT_SIGNED_OFF, Self::SignedOff),
        (ExceptionReportMove::Waive, NOT_SIGNED_OFF, Self::NoSignatureRule),
    ];
}
