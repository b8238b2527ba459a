//! The national measures of adoption and stability for one child. `docs/reports.md` has their definitions and sources.
//!
//! Where the records do not decide a measure, the answer is the reason, never an estimate.

use chrono::{Months, NaiveDate};

use super::codes::{EndReason, EpisodeStart, LegalStatus, PlacementGroup};
use super::facts::last_seen;
use super::homes::group;
use super::placements::is_with_foster_carer;
use super::spells::CareOnDay;
use super::{ADULT_AGE, CareHistory, Episode, Placements};
use crate::calendar::Period;

/// S1 counts the children with at least this many placements in a year.
const MANY_PLACEMENTS: usize = 3;
/// The stability measure S2 is about children under this age.
const UNDER_AGE: u32 = 16;
/// S2 is about children who have been in care for at least this long.
const IN_CARE: Months = Months::new(30);
/// S2 counts the children who have had the same carer for at least this long.
const SAME_CARER: Months = Months::new(24);

/// Why a measure has no value for a child.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Gap {
    /// A list shows the child in care, and no source has the episodes.
    NoEpisodes,
    /// The imported data does not cover the days in question.
    NotCovered,
    /// The records begin after the child came into care.
    StartOfCare,
    /// Moves may be missing, or the records do not show whether the carer changed.
    Moves,
    /// The date of birth is missing.
    DateOfBirth,
    /// No adoptive placement precedes the adoption order.
    NotPlaced,
    /// The foster carers adopted the child, but the episodes show a move to the adopters.
    FosterCarer,
    /// The child was adopted without a placement order. The definition leaves such children out.
    NoOrder,
    /// The day of the placement order is missing.
    DayOfOrder,
    /// The day of the match is missing.
    DayOfMatch,
}

/// The measures of a child who was adopted, in days.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Timeliness {
    /// A10: from entering care to moving in with the adopters, who may have fostered the child first.
    pub to_moving_in: Result<u64, Gap>,
    /// A2: from the placement order to the match; 0 if the match came first.
    pub to_match: Result<u64, Gap>,
}

/// The further measures of a child who was adopted, in days from entering care.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FromAdmission {
    /// A1: to the placement for adoption, also if the adopters fostered the child first.
    pub to_placement: Result<u64, Gap>,
    /// A20: to the placement order.
    pub to_order: Result<u64, Gap>,
}

/// The measures of a child who is looked after.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Stability {
    /// S1: whether the child had three or more placements in the last twelve months.
    pub has_many_placements: Result<bool, Gap>,
    /// S2: whether the child has had the same carer for two years. `None` for a child of 16 or more, or in care for less than
    /// two and a half years.
    pub has_same_carer: Option<Result<bool, Gap>>,
}

impl Timeliness {
    /// The measures of a child; `None` unless the child was adopted in the period. `matches` are the days of matches from other
    /// records, such as the fact `matched_on`. The first that fits the adoption is preferred to the match in the history.
    #[must_use]
    pub fn of(history: &CareHistory, period: Period, matches: &[NaiveDate]) -> Option<Self> {
        let standing = CareOnDay::on(history, period.to);
        let (episodes, adopted_on) = adoption(&standing, period)?;
        if episodes.iter().all(|episode| group(episode) != Some(PlacementGroup::Adoptive)) {
            return Some(Self { to_moving_in: Err(Gap::NotPlaced), to_match: Err(Gap::NotPlaced) });
        }
        let mut adoptions = history.adoptions.iter().rev();
        let adoption = adoptions.find(|it| it.decided_on.is_none_or(|on| on <= adopted_on));
        let was_fostered = adoption.is_some_and(|it| it.by_former_foster_carer == Some(true));
        let mut matches = matches.iter().copied().chain(adoption.and_then(|it| it.matched_on));
        let matched_on = matches.find(|on| *on <= adopted_on);
        let to_match = placement_order(&episodes)
            .and_then(|ordered_on| Ok(days(ordered_on, matched_on.ok_or(Gap::DayOfMatch)?)));
        Some(Self { to_moving_in: to_moving_in(&episodes, was_fostered), to_match })
    }
}

impl FromAdmission {
    /// The measures of a child; `None` unless the child was adopted in the period.
    #[must_use]
    pub fn of(history: &CareHistory, period: Period) -> Option<Self> {
        let (episodes, _) = adoption(&CareOnDay::on(history, period.to), period)?;
        let first = episodes.last().filter(|it| it.starts_care()).ok_or(Gap::StartOfCare);
        let to = |day: Result<NaiveDate, Gap>| Ok(days(first?.started_on, day?));
        Some(Self {
            to_placement: to(placed_on(&episodes)),
            to_order: to(placement_order(&episodes)),
        })
    }
}

/// The episodes of the time in care that ended with an adoption in the period, the latest first, and the day of the order.
fn adoption<'a>(standing: &CareOnDay<'a>, period: Period) -> Option<(Vec<&'a Episode>, NaiveDate)> {
    standing.episodes().iter().rev().find_map(|episode| {
        let on = episode.ended_on.filter(|on| period.contains(*on))?;
        episode.end.is_some_and(EndReason::is_adoption).then(|| (standing.period_to(episode), on))
    })
}

/// The first day of the adoptive placement with the last carers.
fn placed_on(latest_first: &[&Episode]) -> Result<NaiveDate, Gap> {
    let placements = Placements::of_period(latest_first, None);
    let moved_in = placements.stays.last().ok_or(Gap::NotPlaced)?.started_on;
    let mut with_them = latest_first.iter().filter(|it| it.started_on >= moved_in);
    let first = with_them.rfind(|it| group(it) == Some(PlacementGroup::Adoptive));
    let placed_on = first.ok_or(Gap::NotPlaced)?.started_on;
    placements.is_known_after(placed_on).then_some(placed_on).ok_or(Gap::Moves)
}

fn to_moving_in(latest_first: &[&Episode], was_fostered: bool) -> Result<u64, Gap> {
    let first = latest_first.last().filter(|it| it.starts_care()).ok_or(Gap::StartOfCare)?;
    let placements = Placements::of_period(latest_first, None);
    let is_adoptive = |it: super::Placement| it.group() == PlacementGroup::Adoptive;
    let last = placements.stays.last().filter(|stay| stay.placement.is_some_and(is_adoptive));
    let moved_in = last.ok_or(Gap::NotPlaced)?.started_on;
    if !placements.is_known_after(moved_in) {
        return Err(Gap::Moves);
    }
    let on_moving_in = latest_first.iter().rfind(|it| it.started_on == moved_in);
    let placement = on_moving_in.and_then(|it| it.placement).filter(|it| is_adoptive(*it));
    if placement.is_some_and(|it| was_fostered || is_with_foster_carer(it)) {
        return Err(Gap::FosterCarer);
    }
    Ok(days(first.started_on, moved_in))
}

/// The first day of the placement order under which a child was adopted.
fn placement_order(latest_first: &[&Episode]) -> Result<NaiveDate, Gap> {
    let is_order = |it| matches!(it, LegalStatus::PlacementOrder | LegalStatus::FreeingOrder);
    let run = latest_first.iter().take_while(|it| it.legal_status.is_some_and(is_order)).count();
    let mut from_first = latest_first.iter().skip(run.saturating_sub(1));
    let first = from_first.next().filter(|it| it.legal_status.is_some()).ok_or(Gap::DayOfOrder)?;
    let follows_other = from_first.next().is_some_and(|it| it.legal_status.is_some());
    if run == 0 {
        Err(Gap::NoOrder)
    } else if follows_other || first.start.is_some_and(EpisodeStart::changes_legal_status) {
        Ok(first.started_on)
    } else {
        Err(Gap::DayOfOrder)
    }
}

impl Stability {
    /// The measures of a child; `None` unless the child is looked after on the day. `known_to` is the last day of the history's
    /// source, if it has one.
    #[must_use]
    pub fn of(history: &CareHistory, day: NaiveDate, known_to: Option<NaiveDate>) -> Option<Self> {
        let (history, last_seen) = last_seen::known(history, day);
        let standing = CareOnDay::on(&history, day);
        let (care, episodes) = (standing.care()?, standing.period());
        let age = history.date_of_birth.and_then(|born| day.years_since(born));
        if age >= Some(ADULT_AGE) {
            return None;
        }
        // The last day before a period of this length that ends on the day in question.
        let before = |span: Months| day.succ_opt()?.checked_sub_months(span)?.pred_opt();
        let (year, long_ago, settled) =
            (before(Months::new(12))?, before(IN_CARE)?, before(SAME_CARER)?);
        let is_long = care.on.pred_opt() <= Some(long_ago);
        let may_count = age.is_none_or(|age| age < UNDER_AGE) && (is_long || care.may_be_earlier);
        let (coverage, years) = (&history.coverage, &history.coverage.episodes);
        let run = coverage.run_with(years, day);
        let has_ended = [known_to, last_seen].into_iter().flatten().any(|last| last < day);
        if has_ended || (run.is_none() && !years.is_empty()) {
            let gap = Err(Gap::NotCovered);
            return Some(Self {
                has_many_placements: gap,
                has_same_carer: may_count.then_some(gap),
            });
        }
        // An earlier period of care in the same year is missing from returns that begin later.
        let has_year = care.on.pred_opt() <= Some(year)
            || run.is_none_or(|run| run.from.pred_opt() <= Some(year));
        let has_many_placements = match has_many_placements(&standing, &episodes, year) {
            Ok(false) if !has_year => Err(Gap::NotCovered),
            other => other,
        };
        let has_same_carer = may_count.then(|| {
            age.ok_or(Gap::DateOfBirth)?;
            is_long.then_some(()).ok_or(Gap::StartOfCare)?;
            has_same_carer(&episodes, settled)
        });
        Some(Self { has_many_placements, has_same_carer })
    }
}

/// Counts the placements in which the child lived after a day, also those of earlier periods of care.
fn has_many_placements<'a>(
    standing: &CareOnDay<'a>,
    present: &[&'a Episode],
    after: NaiveDate,
) -> Result<bool, Gap> {
    // A placement does not include the day on which it ends.
    let reaches = |end: Option<NaiveDate>| end.is_none_or(|end| end.pred_opt() > Some(after));
    let (mut count, mut is_whole, mut episodes) = (0, true, present.to_vec());
    while let Some(first) = episodes.last().copied() {
        let placements = Placements::of_period(&episodes, None);
        count += placements.stays.iter().filter(|stay| reaches(stay.ended_on)).count();
        is_whole &= placements.is_known_after(after);
        let earlier = standing.episodes().iter().rfind(|it| it.started_on < first.started_on);
        let earlier = earlier.filter(|it| it.ended_on.is_some() && reaches(it.ended_on));
        episodes = earlier.filter(|_| is_whole).map_or_else(Vec::new, |it| standing.period_to(it));
    }
    let is_many = count >= MANY_PLACEMENTS;
    (is_many || is_whole).then_some(is_many).ok_or(Gap::Moves)
}

/// Whether the child has been with the present carer since the day after `before`.
fn has_same_carer(latest_first: &[&Episode], before: NaiveDate) -> Result<bool, Gap> {
    let placements = Placements::of_period(latest_first, None);
    let first_day = before.succ_opt().unwrap_or(before);
    if placements.moves().any(|on| on > first_day) {
        return Ok(false);
    }
    let is_there = placements.stays.last().is_some_and(|stay| stay.started_on <= first_day);
    (is_there && placements.is_known_after(first_day)).then_some(true).ok_or(Gap::Moves)
}

fn days(from: NaiveDate, to: NaiveDate) -> u64 {
    u64::try_from((to - from).num_days()).unwrap_or(0)
}
