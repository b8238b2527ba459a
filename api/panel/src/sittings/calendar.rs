//! Checks a panel's calendar when sittings are created or moved: which days already have or had a sitting, and whether two sittings on one day overlap.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_core::{Code, CouncilCode};
use permanence_service::{ServiceError, Unit};
use permanence_store::ids::SittingId;
use permanence_store::{Conn, StoreError};

use super::record::{Sitting, SittingFilter, SittingPage, SittingStatus};
use super::store::{sitting_get, sitting_list};
use super::store_days::{sitting_day_list, sitting_days_lock_in_txn};

const MAX_PER_DAY: i64 = 20;

/// Returns what became of the sittings that were planned for these days. A day without an entry never had one.
pub(crate) async fn known_days(
    unit: &mut Unit<'_>,
    panel: &Code,
    days: &[NaiveDate],
) -> Result<BTreeMap<NaiveDate, Sitting>, ServiceError> {
    let mut known: BTreeMap<NaiveDate, Sitting> = BTreeMap::new();
    let (Some(first), Some(last)) = (days.iter().min(), days.iter().max()) else {
        return Ok(known);
    };
    for (day, id) in sitting_day_list(unit.tx, unit.council, panel, *first, *last).await? {
        if !days.contains(&day) {
            continue;
        }
        let Some(sitting) = sitting_get(unit.tx, unit.council, id).await? else { continue };
        // A sitting that takes place on the day is preferred to one that was moved away or cancelled.
        let rank = |sitting: &Sitting| (!takes_place(sitting), sitting.held_on != day);
        if known.get(&day).is_none_or(|other| rank(&sitting) < rank(other)) {
            known.insert(day, sitting);
        }
    }
    Ok(known)
}

/// How a sitting without a start time compares with another one on the same day.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum WithoutStart {
    /// The sitting takes the whole day.
    Overlaps,
    /// The sitting overlaps nothing, so that its missing time can be added later.
    Fits,
}

/// Locks the panel's calendar, and returns a sitting of the same day that would overlap this one.
///
/// Two sittings fit into one day if both have a start time, and the first ends before the second starts.
pub(crate) async fn clash_in_txn(
    unit: &mut Unit<'_>,
    sitting: &Sitting,
    untimed: WithoutStart,
) -> Result<Option<SittingId>, ServiceError> {
    sitting_days_lock_in_txn(unit.tx, unit.council, &sitting.panel).await?;
    Ok(clash(unit.tx, unit.council, sitting, untimed).await?)
}

/// As [`clash_in_txn`], without the lock.
pub(super) async fn clash(
    conn: &mut Conn,
    council: &CouncilCode,
    sitting: &Sitting,
    untimed: WithoutStart,
) -> Result<Option<SittingId>, StoreError> {
    let filter = SittingFilter {
        from: Some(sitting.held_on),
        to: Some(sitting.held_on),
        panel: Some(sitting.panel.clone()),
        status: vec![SittingStatus::Scheduled, SittingStatus::Held],
    };
    let page = SittingPage { descending: false, after: None, limit: MAX_PER_DAY };
    let same_day = sitting_list(conn, council, &filter, page).await?;
    let full = i64::try_from(same_day.len()).is_ok_and(|count| count >= MAX_PER_DAY);
    let mut others = same_day.iter().filter(|other| other.id != sitting.id);
    Ok(others.find(|other| full || overlap(sitting, other, untimed)).map(|other| other.id))
}

fn takes_place(sitting: &Sitting) -> bool {
    matches!(sitting.status, SittingStatus::Scheduled | SittingStatus::Held)
}

fn overlap(sitting: &Sitting, other: &Sitting, untimed: WithoutStart) -> bool {
    let (Some(start), Some(other_start)) = (sitting.starts_at, other.starts_at) else {
        return untimed == WithoutStart::Overlaps;
    };
    let ends_by = |end: Option<chrono::NaiveTime>, start| end.is_none_or(|end| end <= start);
    match start.cmp(&other_start) {
        std::cmp::Ordering::Equal => true,
        std::cmp::Ordering::Less => !ends_by(sitting.ends_at, other_start),
        std::cmp::Ordering::Greater => !ends_by(other.ends_at, start),
    }
}
