//! Updates the sync day of the children whom a `changesOnly` request leaves out.
//!
//! The sync day says how current a case is. A child who was up to date after the system's last request gets the day of this one.
//! A child who has missed a change keeps an older day until they are sent again, because the system will not repeat that change.

use std::collections::HashSet;

use chrono::{DateTime, NaiveDate, Utc};
use itertools::Itertools as _;
use permanence_cases::imported::details_of;
use permanence_cases::record::Case;
use permanence_cases::store::{case_list_by_ids, case_update_in_txn};
use permanence_cases::store_synced::open_sync_days;
use permanence_core::identifier::{self, is_same_reference};
use permanence_service::{Caller, ServiceError};
use permanence_store::Tx;
use permanence_store::ids::CaseId;

use super::record::{SentChild, SyncRequest};
use super::store::sync_day_set_in_txn;
use crate::work::synced::ComparedChild;

pub(super) struct UnsentChildren {
    system: String,
    day: NaiveDate,
    /// Whether any child of the request was used.
    /// A request without one suggests a failed query, so no other child counts as up to date.
    has_used_child: bool,
    follows_recovery: bool,
    /// The cases whose changes in this request were not used. Children who matched no case are in `lost_references`.
    lost: HashSet<CaseId>,
    lost_references: Vec<String>,
}

impl UnsentChildren {
    pub(super) fn of(sent: &SyncRequest, children: &[Option<ComparedChild>]) -> Self {
        let (mut lost, mut lost_references) = (HashSet::new(), Vec::new());
        for (child, given) in children.iter().zip(&sent.children) {
            match child.as_ref().filter(|it| it.is_lost).map(|it| it.case_id) {
                Some(Some(case)) => drop(lost.insert(case)),
                Some(None) => lost_references
                    .push(given.unusable_reference.as_ref().unwrap_or(&given.reference).clone()),
                None => {}
            }
        }
        Self {
            system: sent.system.clone(),
            day: sent.day,
            has_used_child: children.iter().flatten().any(|it| it.is_current),
            follows_recovery: sent.follows_recovery,
            lost,
            lost_references,
        }
    }

    /// Updates the sync days of the children who were not sent, and returns whether any changed.
    /// Call it before the sent children get their day.
    pub(super) async fn renew_in_txn(
        &self,
        tx: &mut Tx,
        caller: &Caller,
        now: DateTime<Utc>,
    ) -> Result<bool, ServiceError> {
        let (council, system) = (&caller.council, self.system.as_str());
        let days = open_sync_days(tx, council).await?;
        let Some(&last) = days.values().filter_map(|own| own.get(system)).max() else {
            return Ok(false);
        };
        let loses_all = self.follows_recovery && self.has_used_child;
        let renews = self.has_used_child && last < self.day;
        if !(renews || loses_all) && self.lost.is_empty() && self.lost_references.is_empty() {
            return Ok(false);
        }
        let current = days.iter().filter(|(_, own)| own.get(system) == Some(&last));
        let current: Vec<CaseId> = current.map(|(case, _)| *case).collect();
        let (mut behind, mut renewed) = (Vec::new(), Vec::new());
        for case in case_list_by_ids(tx, council, &current).await? {
            let is_named = |reference: &String| is_same_reference(reference, &case.reference);
            if loses_all
                || self.lost.contains(&case.id)
                || self.lost_references.iter().any(is_named)
            {
                behind.push(case.id);
            } else if renews {
                let has_successor =
                    days.get(&case.id).is_some_and(|own| own.values().any(|day| *day > last));
                let id = case.id;
                renewed.extend(
                    self.resume_in_txn(tx, caller, case, has_successor, now).await?.then_some(id),
                );
            }
        }
        let before = last.pred_opt().unwrap_or(last);
        let has_lost = sync_day_set_in_txn(tx, council, system, &behind, before).await?;
        Ok(sync_day_set_in_txn(tx, council, system, &renewed, self.day).await? || has_lost)
    }

    /// Returns whether a case that was not sent can count as up to date.
    /// If files took the case over while the system sent no change for it, the sync becomes its source again.
    async fn resume_in_txn(
        &self,
        tx: &mut Tx,
        caller: &Caller,
        mut case: Case,
        has_successor: bool,
        now: DateTime<Utc>,
    ) -> Result<bool, ServiceError> {
        let mut details = details_of(&case)?;
        let Some(last) = details.imported.synced.get_mut(&self.system) else { return Ok(false) };
        if last.review_booked_on.is_some_and(|on| on <= self.day)
            || (last.has_stopped && has_successor)
        {
            return Ok(false);
        }
        if std::mem::take(&mut last.has_stopped) {
            details.write(&mut case.details);
            case.updated_at = now;
            let case =
                case_update_in_txn(tx, &caller.council, case).await?.ok_or(ServiceError::Stale)?;
            caller.record(tx, now, &case, Some("The sync has resumed.".to_owned()))?;
        }
        Ok(true)
    }
}

/// Whether more than one of a system's cases, and over a quarter, are out of date and not among these children.
/// At that share, the task `restore_sync` would be raised after two weeks.
pub(super) fn has_many_behind(
    days: &[(CaseId, String, Option<NaiveDate>)],
    children: &[SentChild],
) -> bool {
    let last = days.iter().filter_map(|(.., day)| *day).max();
    let sent: HashSet<&str> = children.iter().map(|it| identifier::id(&it.sent_id)).collect();
    let current =
        days.iter().filter(|(_, id, day)| *day == last || sent.contains(identifier::id(id)));
    let all = days.iter().map(|(case, ..)| case).unique().count();
    let behind = all - current.map(|(case, ..)| case).unique().count();
    behind > 1 && behind * 4 > all
}
