//! Adds a child to the trackers that follow decisions, when a decision on them is recorded.
//! A tracker is a list of children that a meeting monitors.

use permanence_cases::store::case_lock_in_txn;
use permanence_core::Code;
use permanence_service::judged_by::JudgedBy;
use permanence_service::{CouncilContext, ServiceError, Unit, audited};
use permanence_store::{ALL_ROWS, CaseScope};

use super::record::{EntryFilter, TrackerEntry};
use super::store::tracker_entry_list;
use crate::decisions::record::Decision;

/// The trackers of today's policy that follow decisions.
#[derive(Clone)]
pub(crate) struct DecisionTrackers {
    trackers: Vec<Code>,
    judged_by: JudgedBy,
}

impl DecisionTrackers {
    pub(crate) fn of(context: &CouncilContext) -> Result<Self, ServiceError> {
        let policy = context.policy(context.services.today())?;
        let following = policy.rulebook.trackers.iter().filter(|it| it.follows_decisions);
        let trackers = following.map(|it| it.code.clone()).collect();
        Ok(Self { trackers, judged_by: context.judged_by(policy) })
    }

    /// Gives the child an empty entry on each tracker where none would show the decision.
    pub(crate) async fn join_in_txn(
        &self,
        unit: &mut Unit<'_>,
        decision: &Decision,
    ) -> Result<(), ServiceError> {
        if self.trackers.is_empty() {
            return Ok(());
        }
        // The case is locked because no unique index prevents a second entry on a tracker without sections.
        case_lock_in_txn(unit.tx, unit.council, decision.case_id).await?;
        let (case_id, all) = (decision.case_id, CaseScope::all());
        let filter = EntryFilter { case_id: Some(case_id), left: true, ..EntryFilter::default() };
        let own = tracker_entry_list(unit.tx, unit.council, &all, &filter, None, ALL_ROWS).await?;
        for tracker in &self.trackers {
            let mut on_it = own.iter().filter(|it| it.tracker == *tracker);
            if on_it.any(|it| it.left_on.is_none_or(|on| on > decision.decided_on)) {
                continue;
            }
            let blank =
                TrackerEntry::blank(tracker.clone(), case_id, self.judged_by.clone(), unit.now);
            let entry = TrackerEntry { joined_on: decision.decided_on, ..blank };
            unit.create(&entry, None).await?;
        }
        Ok(())
    }
}

audited!(TrackerEntry as TRACKER_ENTRY, case_id);
