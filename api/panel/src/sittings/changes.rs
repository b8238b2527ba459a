//! Changing, moving and cancelling a sitting, with the effect on its bookings.

use std::slice::from_ref;

use chrono::{NaiveDate, NaiveTime};
use permanence_core::Code;
use permanence_core::panel::SessionSettings;
use permanence_service::codes::known_code;
use permanence_service::{Admits, CouncilContext, ServiceError, current};
use permanence_store::StoreError;
use permanence_store::ids::SittingId;

use super::calendar::{WithoutStart, clash_in_txn};
use super::deadlines::{SittingDraft, anchor_on_record, is_off_pattern, judge};
use super::dependents::{due_days, follow_date_in_txn, keep_due_days_in_txn, shift_slots_in_txn};
use super::ratifications::{ChangedSittings, follow_calendar_in_txn};
use super::record::{Sitting, SittingStatus};
use super::reinstatement::defer_in_txn;
use super::service::get;
use super::store::sitting_lock_in_txn;
use super::store_days::sitting_day_add_in_txn;
use super::waiting::fill_places_in_txn;
use super::warnings::of_day;
use crate::unusual::{IfUnusual, Unusual};

/// Changes to a sitting: `None` keeps a field, `Some(None)` clears it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SittingChanges {
    pub held_on: Option<NaiveDate>,
    pub starts_at: Option<Option<NaiveTime>>,
    pub ends_at: Option<Option<NaiveTime>>,
    /// Maximum number of cases.
    pub capacity: Option<Option<u16>>,
    /// Length of a slot in minutes where the session has none of its own.
    pub slot_minutes: Option<Option<u16>>,
    /// Sessions with new settings; the others keep theirs.
    pub sessions: Vec<SessionSettings>,
    pub chair_role: Option<Option<Code>>,
    pub location: Option<Option<String>>,
    pub cancelled: bool,
    pub reason: Option<String>,
    pub if_unusual: IfUnusual,
}

/// Updates, moves or cancels a sitting.
///
/// What depends on the date or the times moves with the sitting: its deadlines, the due dates of open tasks, and the
/// slots of its bookings. The bookings of a cancelled sitting are deferred. Each change has its own audit event.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Invalid`] for an unknown role or session, or
/// times that contradict each other or the bookings; [`ServiceError::Conflict`] if the sitting is over or already
/// cancelled; [`ServiceError::ConflictAt`] if the panel already sits at that time.
pub async fn update(
    context: &CouncilContext,
    id: SittingId,
    admits: Admits,
    changes: SittingChanges,
) -> Result<(Sitting, Vec<Unusual>), ServiceError> {
    let before = current(Some(get(context, id).await?), &admits)?;
    changeable(&before)?;
    let mut after = before.clone();
    changes.clone().apply(&mut after);
    let policy = context.policy(after.held_on)?;
    let panel = policy.panel(Some(after.panel.as_str()));
    let sits = panel.map(|panel| panel.sits);
    if after.held_on != before.held_on {
        context.panel_at("/heldOn", after.held_on, Some(after.panel.as_str()))?;
    }
    let timed = changes.starts_at.is_some() || changes.ends_at.is_some();
    let timed = timed || !changes.sessions.is_empty();
    if timed {
        after.set_sessions(&changes.sessions, panel)?;
    }
    if let Some(Some(role)) = &changes.chair_role {
        known_code(policy, "roles", "/chairRole", role)?;
    }
    if let Some(panel) = panel {
        let anchor = anchor_on_record(context, panel, after.held_on).await?;
        let draft = SittingDraft { held_on: after.held_on, starts_at: after.starts_at, anchor };
        after.off_pattern = is_off_pattern(panel, &draft);
        let deadlines = judge(context, panel, from_ref(&draft)).await?.pop().unwrap_or_default();
        after.deadlines = serde_json::to_value(deadlines).map_err(StoreError::from)?;
    }
    let cancelled = after.status == SittingStatus::Cancelled;
    let moved = after.held_on != before.held_on;
    let warning = of_day("/heldOn", after.held_on, context.services.today());
    let warnings = Vec::from_iter(warning.filter(|_| moved && !cancelled));
    Unusual::check(&warnings, changes.if_unusual)?;
    let due = match moved && !cancelled {
        true => due_days(context, &after).await?,
        false => Vec::new(),
    };
    let why = changes.reason;
    let (work, context) = (context.work(), context.clone());
    work.write(async move |unit| {
        if !cancelled && (moved || timed) {
            let untimed = if moved { WithoutStart::Overlaps } else { WithoutStart::Fits };
            if let Some(other) = clash_in_txn(unit, &after, untimed).await? {
                return Err(day_taken(moved, other));
            }
        }
        sitting_lock_in_txn(unit.tx, unit.council, id).await?;
        let changed = unit.update(after, why.clone()).await?;
        sitting_day_add_in_txn(unit.tx, unit.council, &changed).await?;
        if cancelled || moved {
            let (before, after) = (from_ref(&before), from_ref(&changed));
            follow_calendar_in_txn(unit, ChangedSittings { sits, before, after }, why.clone())
                .await?;
        }
        if cancelled {
            defer_in_txn(unit, &changed, why).await?;
        } else if moved || timed {
            shift_slots_in_txn(unit, &before, &changed, why.clone()).await?;
            keep_due_days_in_txn(unit, due, why).await?;
        }
        if moved && !cancelled {
            follow_date_in_txn(unit, &context, &before, &changed).await?;
        }
        // More time or a larger capacity has room for those who wait.
        fill_places_in_txn(unit, id).await?;
        Ok((changed, warnings))
    })
    .await
}

fn day_taken(moved: bool, other: SittingId) -> ServiceError {
    let member = if moved { "/heldOn" } else { "/startTime" };
    let message = format!(
        "The panel already has sitting {other} at this time. Two sittings on one day need start times, and must not overlap."
    );
    ServiceError::conflict_at(member, "day_taken", message)
}

impl SittingChanges {
    fn apply(self, sitting: &mut Sitting) {
        if let Some(day) = self.held_on.filter(|day| *day != sitting.held_on) {
            sitting.moved_from = Some(sitting.held_on);
            sitting.held_on = day;
        }
        sitting.starts_at = self.starts_at.unwrap_or(sitting.starts_at);
        sitting.ends_at = self.ends_at.unwrap_or(sitting.ends_at);
        sitting.capacity = self.capacity.unwrap_or(sitting.capacity);
        sitting.slot_minutes = self.slot_minutes.unwrap_or(sitting.slot_minutes);
        sitting.chair_role = self.chair_role.unwrap_or(sitting.chair_role.take());
        sitting.location = self.location.unwrap_or(sitting.location.take());
        if self.cancelled {
            sitting.status = SittingStatus::Cancelled;
        }
        if self.reason.is_some() {
            sitting.off_pattern_reason = self.reason;
        }
    }
}

pub(super) fn changeable(sitting: &Sitting) -> Result<(), ServiceError> {
    if sitting.status != SittingStatus::Scheduled {
        return Err(ServiceError::Conflict(
            "The sitting is over or cancelled and cannot be changed.".into(),
        ));
    }
    Ok(())
}
