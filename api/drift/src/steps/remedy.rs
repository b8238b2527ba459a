//! Tells staff how to supply the data that a child's records lack, and where. The advice depends on where the records
//! come from: staff, a sync or imported files.

use chrono::NaiveDate;
use permanence_cases::care_events::kinds::CareEventKind::{self, Episode, PermanencePlan, Review};
use permanence_cases::facts::complete::{Completeness, CurrentSource, Source};
use permanence_cases::facts::sheet::Sheet;
use permanence_core::care::{CareState, Doubt, FactSource};
use permanence_core::code::snake;
use permanence_core::contract::fact;
use permanence_core::rulebook::ProcessStep;
use permanence_core::weekly::Reason;
use permanence_core::{FactName, Finding};
use permanence_returns::format::Table;

use super::place::RecordingPlace;

/// The code of the reason for a plan whose date is unknown.
pub(crate) const PLAN_DAY_UNKNOWN: &str = "plan_day_unknown";

/// The codes of the reasons for a child who has disappeared from the files, and from a sync.
pub(crate) const ABSENT: [&str; 2] = ["not_in_files", "not_in_sync"];

type Remedy = (&'static str, RecordingPlace);

const SYNC_PLANS: Remedy = (
    "Record the plan in the child's care history, or have the sync send every plan and declare the plans complete.",
    RecordingPlace::CareEvent(PermanencePlan),
);
const SYNC_REVIEWS: Remedy = (
    "Record the review in the child's care history, or have the sync send every review and declare the reviews complete.",
    RecordingPlace::CareEvent(Review),
);

/// The state of a child's sources, from which the advice on missing data is chosen.
#[derive(Clone, Copy)]
pub(crate) struct Remedies {
    complete: Completeness,
    /// Whether no record says that the first episode is the start of care.
    lacks_start: bool,
    /// Whether the end of the last episode is contradictory, so that newer files alone would not help.
    ends_in_doubt: bool,
    /// Whether an SSD extract has the child.
    is_in_ssd: bool,
    /// Whether the extracts that still come have the table of assessments.
    has_assessments: bool,
    /// Whether the child has disappeared from the source, so that newer data alone would not help.
    pub is_absent: bool,
    /// Whether a feed has sent nothing of the child for so long that the council may have ended it.
    pub has_quiet_feed: bool,
}

/// The data to supply for a finding that cannot be decided.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Supply {
    /// Where to begin.
    pub place: RecordingPlace,
    /// What to do about the facts that come from records.
    pub sentences: Vec<&'static str>,
    /// The facts that staff have to set directly on the case.
    pub facts: Vec<FactName>,
}

impl Remedies {
    pub(crate) fn of(sheet: &Sheet<'_>, care: CareState) -> Self {
        use Doubt::{EndDoesNotFit, EndWithoutReason, NextEpisodeMissing};
        let ends_in_doubt =
            matches!(care.doubt(), Some(EndDoesNotFit | EndWithoutReason | NextEpisodeMissing));
        let lacks_start = sheet.timeline.in_care().is_some_and(|time| time.may_be_earlier);
        let is_in_ssd = sheet.accounts.iter().any(|it| it.by == FactSource::Ssd);
        Self {
            complete: sheet.complete,
            lacks_start,
            ends_in_doubt,
            is_in_ssd,
            has_assessments: sheet.complete.is_fed
                && sheet.child.listed.iter().any(|it| it.list == Table::SsdCinAssessments.name()),
            is_absent: false,
            has_quiet_feed: false,
        }
    }

    /// Where to record an event: in the case system if files or a sync bring all events of its kind, otherwise on this
    /// server.
    pub(super) fn place_of(self, kind: CareEventKind) -> RecordingPlace {
        let current = match kind {
            Episode | CareEventKind::PlacedForAdoption => Some(self.complete.episodes),
            Review => self.complete.reviews,
            PermanencePlan => self.complete.plans,
            CareEventKind::Assessment if self.has_assessments => Some(self.complete.episodes),
            _ => None,
        };
        match current.map(|it| it.source) {
            Some(Source::Sync | Source::Files) => RecordingPlace::CaseSystem(Some(kind)),
            Some(Source::Staff) | None => RecordingPlace::CareEvent(kind),
        }
    }

    /// What to supply for a reason; `None` if the reason names no missing fact.
    pub(super) fn of_reason(self, reason: &Reason) -> Option<Supply> {
        let mut first = None;
        let mut sentences = Vec::new();
        let mut facts = Vec::new();
        // `TRACKED_FROM` is a setting of the server, so staff cannot supply it on a case.
        for name in reason.missing.iter().filter(|it| snake(it) != ProcessStep::TRACKED_FROM) {
            match self.remedy(name, reason.known_to) {
                Some((sentence, place)) => {
                    first.get_or_insert(place);
                    sentences.extend((!sentences.contains(&sentence)).then_some(sentence));
                }
                None => facts.extend(FactName::new(snake(name)).ok()),
            }
        }
        let by_name = (!facts.is_empty()).then(|| RecordingPlace::Facts(facts.clone()));
        Some(Supply { place: first.or(by_name)?, sentences, facts })
    }

    /// The advice for one missing fact; `None` if staff have to set it directly on the case.
    fn remedy(self, name: &str, known_to: Option<NaiveDate>) -> Option<Remedy> {
        if name == Finding::NEWER_DATA {
            return Some(self.for_newer_data(known_to));
        }
        let in_episode = |here, there| match self.place_of(Episode) {
            place @ RecordingPlace::CareEvent(_) => (here, place),
            place => (there, place),
        };
        Some(match snake(name).as_str() {
            fact::REVIEWS | fact::FIRST_STATUTORY_REVIEW_ON | fact::SECOND_STATUTORY_REVIEW_ON => {
                self.for_reviews()
            }
            fact::OPTION_CHOSEN_ON => self.for_dated_plan(),
            fact::PERMANENCE_PLAN_ON | fact::HAS_PERMANENCE_PLAN | fact::OPTION => self.for_plan(),
            fact::DATE_OF_BIRTH => ("Record the date of birth on the case.", RecordingPlace::Case),
            "legal_status" => in_episode(
                "Give the present episode its legal status in the child's care history.",
                "Give the present episode its legal status in the case system.",
            ),
            fact::PLACEMENT_TYPE => in_episode(
                "Give the present episode its placement in the child's care history.",
                "Give the present episode its placement in the case system.",
            ),
            _ => return None,
        })
    }

    fn for_newer_data(self, known_to: Option<NaiveDate>) -> Remedy {
        let Completeness { episodes, reviews, plans, .. } = self.complete;
        let ends_with_plans = !is_synced(plans) && plans.and_then(|it| it.to) == known_to;
        match episodes.source {
            _ if self.is_absent => (
                "Have the case system send this child again. If they are not in care, close the case.",
                RecordingPlace::Feed,
            ),
            Source::Sync if self.has_quiet_feed && known_to >= episodes.to => (
                "Have the case system send this child in its sync. If the sync has stopped for good, ask your IT service to end the data feed.",
                RecordingPlace::Feed,
            ),
            Source::Sync if known_to >= episodes.to => {
                ("Have the case system send this child in its sync.", RecordingPlace::Feed)
            }
            Source::Sync if ends_with_plans || is_synced(reviews) => SYNC_PLANS,
            Source::Sync => SYNC_REVIEWS,
            _ if self.ends_in_doubt => (
                "Correct the end of the last episode in the case system, and have the files imported again.",
                RecordingPlace::CaseSystem(Some(Episode)),
            ),
            _ if self.has_quiet_feed => (
                "Have newer files imported. If the extracts have stopped for good, ask your IT service to end the data feed.",
                RecordingPlace::Feed,
            ),
            _ => ("Have newer files imported.", RecordingPlace::Feed),
        }
    }

    fn for_reviews(self) -> Remedy {
        let sentence = match self.complete.episodes.source {
            Source::Files if self.lacks_start => {
                "Record the review in the child's care history, or import Annex A list 8 or the return that has the start of care."
            }
            Source::Files => {
                "Record the review in the child's care history, or import Annex A list 8 or the reviews of earlier returns."
            }
            _ if self.lacks_start => {
                "Record the review in the child's care history. Or mark the episode with which care began as the start of care, and add it if it is missing."
            }
            Source::Sync if !is_synced(self.complete.reviews) => return SYNC_REVIEWS,
            _ => "Record the earlier reviews of this time in care in the child's care history.",
        };
        (sentence, RecordingPlace::CareEvent(Review))
    }

    fn for_plan(self) -> Remedy {
        let plans = self.complete.plans;
        let sentence = match self.complete.episodes.source {
            Source::Files if plans.is_none() && self.is_in_ssd => {
                "Record the plan in the child's care history. Or import a complete SSD extract whose table of care plans has this child's permanence plan, and check its report."
            }
            Source::Files if plans.is_none() => {
                "Record the plan in the child's care history, or import Annex A list 8 with this child's permanence plan."
            }
            Source::Sync if !is_synced(plans) => return SYNC_PLANS,
            _ => return self.for_dated_plan(),
        };
        (sentence, RecordingPlace::CareEvent(PermanencePlan))
    }

    /// The advice for a plan without a date. Files supply that date only if the plan appeared between two extracts.
    fn for_dated_plan(self) -> Remedy {
        match is_synced(self.complete.plans) {
            true => (
                "Record the plan with its day and its option in the case system.",
                RecordingPlace::CaseSystem(Some(PermanencePlan)),
            ),
            false => (
                "Record the plan with its day and its option in the child's care history.",
                RecordingPlace::CareEvent(PermanencePlan),
            ),
        }
    }
}

fn is_synced(kind: Option<CurrentSource>) -> bool {
    kind.is_some_and(|it| it.source == Source::Sync)
}

/// The advice for a missing legal status or placement, which every episode should have.
pub(crate) fn remedy_of_episode(name: &str) -> Option<&'static str> {
    match name {
        "legal_status" => Some("Give the present episode its legal status."),
        fact::PLACEMENT_TYPE => Some("Give the present episode its placement."),
        _ => None,
    }
}
