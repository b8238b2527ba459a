//! The one measure of drift: a child's time in care without a permanent home.
//!
//! It is the sum over all times in care since any adoption. A permanent home stops it, and nothing sets it back. Its limit
//! follows the age at which the wait began, so that a birthday takes no child off a list.

use chrono::{Months, NaiveDate, TimeDelta};

use super::course::{Course, SETTLING};
use super::{Progress, Stage, length};
use crate::calendar::Offset;
use crate::care::{EndReason, Home, LegalStatus, Placement, PlacementGroup, Status, TimeInCare};

/// Below this age, years with one foster carer are drift and not a missing code.
const SCHOOL_AGE: u32 = 5;

/// A home that ended sooner than this was not permanent. Otherwise a series of breakdowns would leave no wait at all.
const LASTING: Months = Months::new(24);

/// Whether a child in care still waits for a permanent home.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WaitState {
    /// The child has no permanent home.
    Waiting,
    /// The child has lived with one foster carer for years, and the placement is not coded as long-term.
    Unconfirmed,
    /// The young person prepares for independence, and is counted apart.
    Independent,
    /// The child lives with adopters, a parent or long-term carers, or has settled in the planned residential care.
    HasHome,
}

/// A child's time in care without a permanent home.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Wait {
    /// Whether it still runs.
    pub state: WaitState,
    /// Its length.
    pub days: i64,
    /// Its length in words, with "at least" or "up to" if the records do not show all of it.
    pub words: String,
    /// The number of times in care that it adds up.
    pub times: usize,
    /// The last day within the limit for the child's age; `None` unless the child waits and the limit is on.
    pub due_on: Option<NaiveDate>,
    /// The days of the wait that may have been spent in a long-term home that was not coded as one. They do not move a child up a
    /// list.
    pub doubtful_days: i64,
    /// The day on which the wait would have begun if it had been unbroken.
    pub(super) since: NaiveDate,
    /// The day after which the wait is late: `due_on`, or the earlier day on which a finished stage of it passed its own limit.
    /// After the loss of a home, the day before the loss.
    pub(super) late_after: Option<NaiveDate>,
    /// The day from which a new home counts, for a child who is past the limit and has lost one before.
    pub home_counts_from: Option<NaiveDate>,
}

impl Wait {
    /// Works out a child's wait. `limit` returns the period of a warning by its name, unless that warning is turned off.
    pub(super) fn of(
        progress: &Progress,
        child: &Course<'_>,
        limit: impl Fn(&str) -> Option<Offset>,
    ) -> Self {
        let mut state = state(progress, child, limit("same_carer"));
        let all = child.timeline.times_in_care();
        let times = all.rsplit(|it| it.end.is_some_and(EndReason::is_adoption)).next();
        let earlier: Vec<&TimeInCare> =
            times.into_iter().flatten().filter(|it| it.ended_on.is_some()).collect();
        let whole = limit("time_in_care");
        let days_until = |day: NaiveDate| days(progress, child, &earlier, day);
        let began_on = began_on(progress, child, &earlier);
        let due_after = |days: i64| {
            let since = child.as_of - TimeDelta::days(days);
            due_on(whole?, child.age_on(began_on.min(since)), since)
        };
        let mut days = days_until(progress.home_since.unwrap_or(child.as_of));
        let has_lost_one = progress.present.lost_on.is_some() || !earlier.is_empty();
        let home_counts_from =
            child.with_carers_since().and_then(|on| on.checked_add_months(SETTLING));
        let home_counts_from = home_counts_from.filter(|from| {
            let is_late = due_after(days).is_some_and(|due| due < child.as_of);
            state == WaitState::HasHome && has_lost_one && is_late && *from > child.as_of
        });
        if home_counts_from.is_some() {
            (state, days) = (WaitState::Waiting, days_until(child.as_of));
        }
        let since = child.as_of - TimeDelta::days(days);
        let due_on = due_after(days).filter(|_| state == WaitState::Waiting);
        let late_after = due_on.map(|due| slow_step(child, &limit).map_or(due, |it| it.min(due)));
        let before_loss = progress.unreviewed_loss_on.and_then(|on| on.pred_opt());
        Self {
            state,
            days,
            doubtful_days: limit("same_carer").map_or(0, |it| doubtful_days(child, it)),
            words: format!("{}{}", bound(child, &earlier), length(since, child.as_of)),
            times: earlier.len() + 1,
            due_on,
            since,
            late_after: before_loss.or(late_after),
            home_counts_from,
        }
    }
}

/// The length of the wait up to a day of this time in care.
fn days(progress: &Progress, child: &Course<'_>, earlier: &[&TimeInCare], to: NaiveDate) -> i64 {
    let first_day = progress.in_care_since.unwrap_or(child.as_of);
    let before = earlier.iter().map(|time| {
        let end = time.ended_on.unwrap_or(first_day).min(first_day);
        days_without_home(Some(time), time.started_on, end)
    });
    let at_home = former_home(progress, child);
    let at_home = at_home.map_or(0, |(from, to)| (to - from.max(first_day)).num_days().max(0));
    let now = days_without_home(child.timeline.in_care(), first_day, to);
    before.sum::<i64>() + now.saturating_sub(at_home).max(0)
}

/// The period for which the present long-term placement was a permanent home, if the child waits again there.
fn former_home(progress: &Progress, child: &Course<'_>) -> Option<(NaiveDate, NaiveDate)> {
    let period = child.long_term_since().max(child.placed_on()).zip(progress.since);
    period.filter(|_| child.is_long_term() && progress.home_since.is_none())
}

/// The first day that counts for the wait.
fn began_on(progress: &Progress, child: &Course<'_>, earlier: &[&TimeInCare]) -> NaiveDate {
    let after_homes = |time: Option<&TimeInCare>, from: NaiveDate, last| {
        let homes = lasting_homes(time).chain(last);
        homes.fold(from, |day, (start, end)| if start <= day { day.max(end) } else { day })
    };
    let before = earlier.iter().find_map(|time| {
        let day = after_homes(Some(time), time.started_on, None);
        (Some(day) < time.ended_on).then_some(day)
    });
    before.unwrap_or_else(|| {
        let first_day = progress.in_care_since.unwrap_or(child.as_of);
        after_homes(child.timeline.in_care(), first_day, former_home(progress, child))
    })
}

/// The last day within the limit for a wait that began at an age, and would have begun on `since` without its breaks.
fn due_on(limit: Offset, age: Option<u32>, since: NaiveDate) -> Option<NaiveDate> {
    let quarters = match age.unwrap_or(0) {
        ..SCHOOL_AGE => 2,
        SCHOOL_AGE..=10 => 3,
        _ => 4,
    };
    Some(since + (limit.from(since)? - since) * quarters / 4)
}

fn state(progress: &Progress, child: &Course<'_>, same_carer: Option<Offset>) -> WaitState {
    // For a younger child, a parallel plan means that another home is still being sought.
    let is_open = child.plans_order_for_carers() == Some(false) && child.age() <= Some(10);
    let may_stay = (child.option().is_none() && !is_open)
        || child.plans(&["permanent_fostering", "family_and_friends"]);
    let years_on = child.placed_on().zip(same_carer).and_then(|(on, limit)| limit.from(on));
    let is_unconfirmed = may_stay
        && child.is_fostered()
        && !child.is_refused()
        && !child.has_placement_order()
        && child.plans_order_for_carers() != Some(true)
        && child.age() >= Some(SCHOOL_AGE)
        && years_on.is_some_and(|day| day < child.as_of);
    match progress.stage {
        _ if progress.home_since.is_some() => WaitState::HasHome,
        Stage::PreparingForIndependence => WaitState::Independent,
        Stage::LookingForFamily | Stage::PlanNotKnown | Stage::Matched if is_unconfirmed => {
            WaitState::Unconfirmed
        }
        _ => WaitState::Waiting,
    }
}

/// The days of a period, less those in permanent homes that have ended.
fn days_without_home(time: Option<&TimeInCare>, from: NaiveDate, to: NaiveDate) -> i64 {
    let homes = lasting_homes(time);
    let at_home: i64 =
        homes.map(|(start, end)| (end.min(to) - start.max(from)).num_days().max(0)).sum();
    ((to - from).num_days() - at_home).max(0)
}

/// The periods in permanent homes that have ended, the earliest first.
fn lasting_homes(time: Option<&TimeInCare>) -> impl Iterator<Item = (NaiveDate, NaiveDate)> {
    time.into_iter().flat_map(|time| time.placements.iter().filter_map(|it| lasting(time, it)))
}

/// The period for which an earlier placement was a permanent home.
fn lasting(time: &TimeInCare, home: &Home) -> Option<(NaiveDate, NaiveDate)> {
    let end = home.ended_on?;
    let is_family = matches!(home.group, Some(PlacementGroup::Adoptive | PlacementGroup::Parents));
    let has_lasted = home.started_on.checked_add_months(LASTING)? <= end;
    let mut episodes =
        time.episodes.iter().filter(|it| (home.started_on..end).contains(&it.started_on));
    let coded = episodes.find(|episode| {
        episode.placement.map(Placement::group) == home.group
            && (is_family || episode.placement == home.code)
    });
    ((is_family || home.is_long_term) && has_lasted)
        .then(|| (coded.map_or(home.started_on, |it| it.started_on), end))
}

/// The days that may have been in a long-term home without its code: the time beyond `limit` with each earlier foster carer, and
/// the time before the first placement on record.
fn doubtful_days(child: &Course<'_>, limit: Offset) -> i64 {
    let Some(time) = child.timeline.in_care().filter(|_| !child.has_placement_order()) else {
        return 0;
    };
    let fostered = time.placements.iter().filter(|it| it.is_foster_care() && !it.is_long_term);
    let unknown = time.placements.first().map(|first| (time.started_on, first.started_on));
    let periods = fostered.filter_map(|it| Some((it.started_on, it.ended_on?))).chain(unknown);
    let periods = periods.filter(|(_, end)| child.age_on(*end) >= Some(SCHOOL_AGE));
    periods.filter_map(|(start, end)| Some((end - limit.from(start)?).num_days().max(0))).sum()
}

/// The first day on which proceedings or section 20 passed their limit, if they have ended without a permanent home.
fn slow_step(child: &Course<'_>, limit: &impl Fn(&str) -> Option<Offset>) -> Option<NaiveDate> {
    let admitted_at = child.in_care_since().and_then(|on| child.age_on(on)).unwrap_or(0);
    let late_after = |status: &Status| {
        let limit = match (status.status, admitted_at) {
            (LegalStatus::InterimCareOrder, _) => limit("proceedings"),
            (LegalStatus::Section20, ..SCHOOL_AGE) => {
                limit("section_20_young").or(limit("section_20"))
            }
            (LegalStatus::Section20, SCHOOL_AGE..=15) => limit("section_20"),
            _ => None,
        };
        let due = limit?.from(status.started_on)?;
        (due < status.ended_on? && Some(due) > child.home_lost_on()).then_some(due)
    };
    child.timeline.in_care()?.legal_statuses.iter().filter_map(late_after).min()
}

/// The words "at least" or "up to" for the length of the wait, if the records do not show all of it.
fn bound(child: &Course<'_>, earlier: &[&TimeInCare]) -> &'static str {
    let time = child.timeline.in_care();
    let first_home = time.and_then(|it| it.placements.first()).map(|it| it.started_on);
    if time.iter().chain(earlier).any(|it| it.may_be_earlier) {
        "at least "
    } else if child.is_only_listed() || first_home > child.in_care_since() {
        "up to "
    } else {
        ""
    }
}
