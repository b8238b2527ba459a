//! A child's timeline as the API returns it.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_cases::facts::complete::{CurrentSource, Source};
use permanence_cases::facts::sheet::Sheet;
use permanence_core::care::{CodedValue as _, Episode, Home, Plan, TimeInCare};
use permanence_service::access::sealed::Seal;

use super::views_moves::CareMove;

/// A child's times in care from all sources. Rules see only the records of the spans that have not ended.
#[dto]
pub struct CareTimeline {
    /// Oldest first. Short breaks are no time in care.
    #[rule(items(0, 1000))]
    pub times_in_care: Vec<TimeInCareView>,
    /// The plans since the last time in care, or of a child who has not been in care.
    #[rule(items(0, 1000))]
    pub plans_outside_care: Vec<CareSpan>,
    /// Whether staff keep the episodes and reviews here. What is not recorded then counts as not done.
    pub kept_here: bool,
    /// The last day up to which the episodes are complete.
    pub episodes_complete_to: Option<NaiveDate>,
    /// The same for reviews.
    pub reviews_complete_to: Option<NaiveDate>,
    /// The same for plans.
    pub plans_complete_to: Option<NaiveDate>,
    /// The same for the council's own steps, such as meetings and applications.
    pub steps_complete_to: Option<NaiveDate>,
    /// The changes of carers, oldest first. A move is two episodes: staff record it here if `keptHere`, and otherwise in the case system.
    #[rule(items(0, 1000))]
    pub moves: Vec<CareMove>,
}

/// An unbroken time in care. Each list is in order of date.
#[dto(from(time: &TimeInCare))]
pub struct TimeInCareView {
    /// First day on record.
    pub started_on: NaiveDate,
    /// Whether it may have begun before the records do.
    pub may_be_earlier: bool,
    /// Day on which the child left care.
    pub ended_on: Option<NaiveDate>,
    /// Its episodes, each once.
    #[rule(items(0, 1000))]
    pub episodes: Vec<CareEpisodeView>,
    /// One for each carer, with the type of placement.
    #[rule(items(0, 1000))]
    #[value(time.placements.iter().map(placement).collect())]
    pub placements: Vec<CareSpan>,
    /// Its legal statuses.
    #[rule(items(0, 1000))]
    #[value(legal_statuses(time))]
    pub legal_statuses: Vec<CareSpan>,
    /// Its plans, with the permanence option.
    #[rule(items(0, 1000))]
    #[value(plans(&time.plans, time.ended_on))]
    pub plans: Vec<CareSpan>,
    /// The days of its statutory reviews, each once.
    #[rule(items(0, 1000))]
    pub reviews: Vec<NaiveDate>,
}

/// A placement, a legal status or a plan.
#[dto]
pub struct CareSpan {
    /// First day on record.
    pub started_on: NaiveDate,
    /// Day on which it ended.
    pub ended_on: Option<NaiveDate>,
    /// Its value of the fact `placementType`, `legalStatus` or `option`.
    #[rule(len(1, 80))]
    #[schema(example = "foster_placement")]
    pub code: Option<String>,
}

/// An episode, with the codes of the statutory return.
#[dto(from(episode: &Episode))]
pub struct CareEpisodeView {
    /// First day.
    pub started_on: NaiveDate,
    /// Last day.
    pub ended_on: Option<NaiveDate>,
    /// Legal status.
    #[rule(len(1, 10))]
    #[schema(example = "C2")]
    #[value(episode.legal_status.map(|it| it.code().to_owned()))]
    pub legal_status: Option<String>,
    /// Placement.
    #[rule(len(1, 10))]
    #[schema(example = "U6")]
    #[value(episode.placement.map(|it| it.code().to_owned()))]
    pub placement: Option<String>,
    /// Why it ended.
    #[rule(len(1, 10))]
    #[schema(example = "X1")]
    #[value(episode.end.map(|it| it.code().to_owned()))]
    pub end: Option<String>,
}

impl CareTimeline {
    pub(super) fn of(sheet: &Sheet<'_>, seal: &Seal, has_tracking_day: bool) -> Self {
        let (timeline, complete) = (&sheet.timeline, sheet.complete);
        let last_day = |kind: Option<CurrentSource>| Some(kind?.to.unwrap_or(sheet.as_of));
        let has_steps = has_tracking_day
            || sheet.child.first_day.is_some()
            || complete.episodes.source != Source::Files;
        Self {
            times_in_care: timeline.times_in_care().iter().map(TimeInCareView::from).collect(),
            plans_outside_care: plans(timeline.plans_outside_care(), None),
            kept_here: complete.is_kept_here(),
            episodes_complete_to: last_day(Some(complete.episodes)),
            reviews_complete_to: last_day(complete.reviews),
            plans_complete_to: last_day(complete.plans),
            steps_complete_to: has_steps.then_some(sheet.as_of),
            moves: CareMove::all(sheet, seal),
        }
    }
}

fn placement(home: &Home) -> CareSpan {
    span(home.started_on, home.ended_on, home.group.and_then(|group| group.fact()))
}

fn legal_statuses(time: &TimeInCare) -> Vec<CareSpan> {
    let statuses = time.legal_statuses.iter();
    statuses.map(|it| span(it.started_on, it.ended_on, Some(it.status.fact()))).collect()
}

fn plans(plans: &[Plan], left_on: Option<NaiveDate>) -> Vec<CareSpan> {
    plans.iter().map(|it| span(it.started_on, it.ended_on.or(left_on), it.option())).collect()
}

fn span(started_on: NaiveDate, ended_on: Option<NaiveDate>, code: Option<&str>) -> CareSpan {
    CareSpan { started_on, ended_on, code: code.map(str::to_owned) }
}
