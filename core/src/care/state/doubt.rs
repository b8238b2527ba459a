//! The contradictions that a child's care records can have, such as a closed case whose child is still in care. Each has a code,
//! a message and the next step that would resolve it.

/// A contradiction in a child's records.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Doubt {
    /// The case is closed, but the records have the child in care.
    ClosedInCare,
    /// The child's care is recorded as starting in the future.
    StartsInFuture,
    /// The records show the child in care, but the fact `lookedAfter` overrides them.
    DeniedByFact,
    /// The last episode ends the child's care, but an earlier one has no end.
    NeverEnded,
    /// The last episode has ended without a reason, so the child may still be in care.
    EndWithoutReason,
    /// The last episode ends with a change (`X1`), but no episode follows.
    NextEpisodeMissing,
    /// The reason for leaving care does not fit the child's age, legal status or placement.
    EndDoesNotFit,
    /// Short breaks follow a care order without an end of care. They count as temporary stays.
    BreakUnderOrder,
    /// A statutory review is recorded after the child left care.
    ReviewAfterEnd,
    /// The case system no longer sends the child's latest time in care. Its extract may be old.
    TakenBack,
    /// The child seems to have left care, but another source has them in care.
    InCareElsewhere,
    /// The episodes have the child in care, but a newer source says that they have left.
    LeftElsewhere,
    /// The case was reopened or kept open, but the records say that the child has left care.
    KeptOpen,
    /// An episode begins before the previous one has ended.
    Overlap,
    /// An episode ends the child's care, but the next one continues it.
    EndBeforeChange,
    /// Two reviews are at most a week apart. They count as one.
    ReviewsTooClose,
    /// A review is dated outside every time in care, and does not count.
    ReviewOutsideCare,
    /// A plan or a decision for adoption is dated outside every time in care.
    PlanOutsideCare,
    /// A plan, a decision for adoption or a time missing from care is recorded after the child left care.
    RecordAfterEnd,
    /// The child seems to have left care, but a row about them was refused.
    RowRefused,
    /// The child lives with adopters, but no record shows that adoption is the plan.
    AdoptionNotDecided,
    /// The case system has a later placement or legal status than the child's open episode.
    EpisodeOutOfDate,
    /// A plan, a decision for adoption or a match was recorded before its day, and does not count.
    PlanInFuture,
    /// The child's present time in care begins before their birth.
    CareBeforeBirth,
}

impl Doubt {
    /// The doubts that a manager can dismiss by confirming the records, which are unusual but can be right. The other doubts mean
    /// that data is missing.
    pub const CONFIRMABLE: &[Self] = &[
        Self::EndDoesNotFit,
        Self::ReviewAfterEnd,
        Self::RecordAfterEnd,
        Self::Overlap,
        Self::EndBeforeChange,
        Self::ReviewsTooClose,
        Self::ReviewOutsideCare,
        Self::PlanOutsideCare,
    ];

    /// The doubt with this code, if a manager can confirm its records.
    pub fn confirmable(code: &str) -> Option<Self> {
        Self::CONFIRMABLE.iter().copied().find(|it| it.code() == code)
    }

    /// Whether the doubt is about an end of care that is recorded with its day and its reason.
    pub const fn is_about_recorded_end(self) -> bool {
        matches!(self, Self::EndDoesNotFit | Self::ReviewAfterEnd | Self::RecordAfterEnd)
    }

    /// Its code in warnings and lists.
    pub const fn code(self) -> &'static str {
        self.texts().0
    }

    /// The contradiction, as a sentence.
    pub const fn message(self) -> &'static str {
        self.texts().1
    }

    /// What staff should do to resolve the doubt, as a sentence.
    pub const fn next_step(self) -> &'static str {
        self.texts().2
    }

    /// Whether the doubt is about whether the child is in care, or since when. Every time limit depends on that.
    pub const fn is_about_care(self) -> bool {
        !matches!(
            self,
            Self::ReviewsTooClose
                | Self::ReviewOutsideCare
                | Self::PlanOutsideCare
                | Self::AdoptionNotDecided
                | Self::EpisodeOutOfDate
                | Self::PlanInFuture
                | Self::CareBeforeBirth
        )
    }

    const fn texts(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::ClosedInCare => (
                "closed_while_in_care",
                "The case is closed, but the records have the child in care.",
                "Reopen the case, or record the end of care where the episodes are kept.",
            ),
            Self::StartsInFuture => (
                "care_starts_in_future",
                "The child's care is recorded as starting in the future.",
                "If the child is already in care, correct the date.",
            ),
            Self::DeniedByFact => (
                "care_denied_by_fact",
                "The records show the child in care, but an answer on the case says otherwise.",
                "If the child has left care, record the end of care. Otherwise correct or withdraw the answer.",
            ),
            Self::NeverEnded => (
                "episode_never_ended",
                "The last episode ends the child's care, but an earlier one has no end.",
                "Correct the dates of the episodes.",
            ),
            Self::EndWithoutReason => (
                "time_in_care",
                "The last episode has ended without a reason, so the child may still be in care.",
                "Record the reason for leaving care, or the next episode.",
            ),
            Self::NextEpisodeMissing => (
                "next_episode_missing",
                "The last episode ends with a change, but no episode follows.",
                "Record the next episode, or the reason for leaving care.",
            ),
            Self::EndDoesNotFit => (
                "end_does_not_fit",
                "The reason for leaving care does not fit the child's age, legal status or placement.",
                "Correct the reason, the date of birth or the last episode. A care order goes on during custody, so continue the episodes under it.",
            ),
            Self::BreakUnderOrder => (
                "short_break_under_order",
                "Short breaks follow a care order without an end of care. They count as temporary stays.",
                "Record the stay under the order. If the order has ended, record the reason for leaving care.",
            ),
            Self::ReviewAfterEnd => (
                "review_after_end_of_care",
                "A statutory review is recorded after the child left care.",
                "Correct the episodes, or correct or withdraw the review.",
            ),
            Self::TakenBack => (
                "care_taken_back",
                "The case system no longer sends the child's latest time in care. Its extract may be old.",
                "Have the sync give the day of its extract or confirm it, or withdraw the episodes.",
            ),
            Self::InCareElsewhere => (
                "reopened_without_care",
                "The child seems to have left care, but another source has them in care.",
                "Correct the source that is wrong.",
            ),
            Self::LeftElsewhere => (
                "left_in_newer_source",
                "The episodes have the child in care, but a newer source says that they have left.",
                "Record the end of care, or correct that source.",
            ),
            Self::KeptOpen => (
                "reopened_without_care",
                "The case was reopened or kept open, but the records say that the child has left care.",
                "Record or correct the current episode, or close the case.",
            ),
            Self::Overlap => (
                "episodes_overlap",
                "An episode begins before the previous one has ended.",
                "Correct the dates, or withdraw the episode that was entered twice.",
            ),
            Self::EndBeforeChange => (
                "end_before_change",
                "An episode ends the child's care, but the next one continues it.",
                "Correct the reason for the end, or the start of the next episode.",
            ),
            Self::ReviewsTooClose => (
                "reviews_within_a_week",
                "Two reviews are at most a week apart. They count as one.",
                "Correct the date, or withdraw the review that was entered twice.",
            ),
            Self::ReviewOutsideCare => (
                "review_outside_care",
                "A review is dated outside every time in care, and does not count.",
                "Correct its date, or record that time in care.",
            ),
            Self::PlanOutsideCare => (
                "plan_outside_care",
                "A plan or a decision for adoption is dated outside every time in care.",
                "Correct its date, or record that time in care.",
            ),
            Self::RecordAfterEnd => (
                "record_after_end_of_care",
                "A plan, a decision for adoption or a time missing from care is recorded after the child left care.",
                "Correct the episodes, or correct or withdraw that record.",
            ),
            Self::RowRefused => (
                "reopened_without_care",
                "The child seems to have left care, but a row about them was refused. It may be a return to care.",
                "Correct the row that the import reports, and import the file again.",
            ),
            Self::AdoptionNotDecided => (
                "adoption_not_decided",
                "The child is recorded as living with adopters, but has no placement order, and no decision or plan for adoption.",
                "Correct the placement, or record the order or the decision for adoption.",
            ),
            Self::EpisodeOutOfDate => (
                "episode_out_of_date",
                "The case system has a new placement or legal status for the child, but no episode begins with it. It has not been checked.",
                "Begin an episode with the change, or correct the placement or the legal status.",
            ),
            Self::PlanInFuture => (
                "plan_in_future",
                "A plan, a decision for adoption or a match was recorded before its day had come, and does not count.",
                "Correct its date, or withdraw it. If it did take place on that day, add a note to it that says so.",
            ),
            Self::CareBeforeBirth => (
                "care_before_birth",
                "The child's care is recorded as starting before their birth.",
                "Correct the date of birth, or the first day of the episode.",
            ),
        }
    }
}
