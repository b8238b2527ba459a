//! Detects syncs that have gone quiet: a case system that has not sent some children lately, or has stopped
//! altogether. The weekly list and the tasks use this to report either single children or the whole sync.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_store::coverage::import_coverage;
use permanence_store::ids::CaseId;
use permanence_store::of_cases::CASES;
use permanence_store::{Conn, StoreError};

use crate::imported::details_of;
use crate::store::case_list_by_ids;
use crate::store_synced::{open_case_count, open_sync_days};

/// The number of days without data after which a source is quiet.
pub const QUIET_AFTER: i64 = 14;

/// The state of a council's syncs on one day. A sync whose feed the council has ended does not count as failed.
#[derive(Debug, Default)]
pub struct Syncs {
    pub systems: BTreeMap<String, SyncState>,
    /// Whether the running syncs send most of the open cases, so that they should have the others too.
    sends_most: bool,
}

/// What one system has sent of the open cases.
#[derive(Debug, Clone, Copy, Default)]
pub struct SyncState {
    pub last_day: NaiveDate,
    pub has_stopped: bool,
    /// The number of cases that the system has ever sent.
    pub cases: usize,
    /// How many of those cases no system has sent lately.
    unsent: usize,
    /// How many of those cases the system has not sent lately, although it is still the source of their episodes.
    pub left_out: usize,
}

/// Whether a source with this last day is quiet on a later day.
pub fn is_quiet(last: NaiveDate, day: NaiveDate) -> bool {
    (day - last).num_days() >= QUIET_AFTER
}

impl Syncs {
    pub async fn load(
        conn: &mut Conn,
        council: &CouncilCode,
        today: NaiveDate,
    ) -> Result<Self, StoreError> {
        let days = open_sync_days(conn, council).await?;
        let (mut systems, mut sent) = (BTreeMap::<String, SyncState>::new(), 0);
        for own in days.values() {
            let is_sent = own.values().any(|day| !is_quiet(*day, today));
            sent += usize::from(is_sent);
            for (system, day) in own {
                let state = systems.entry(system.clone()).or_default();
                state.last_day = state.last_day.max(*day);
                state.has_stopped = is_quiet(state.last_day, today);
                state.cases += 1;
                state.unsent += usize::from(!is_sent);
            }
        }
        for (system, state) in systems.iter_mut().filter(|(_, state)| !state.has_stopped) {
            let old = days
                .iter()
                .filter(|(_, own)| own.get(system).is_some_and(|day| is_quiet(*day, today)));
            let ids: Vec<CaseId> = old.map(|(case, _)| *case).collect();
            for some in ids.chunks(CASES) {
                for case in case_list_by_ids(conn, council, some).await? {
                    let last = details_of(&case)?.imported.synced.remove(system);
                    state.left_out +=
                        usize::from(last.is_some_and(|it| it.has_episodes && !it.has_stopped));
                }
            }
        }
        if systems.values().any(SyncState::has_failed) {
            let ends_on = import_coverage(conn, council).await?.feed_ends_on;
            systems.retain(|_, state| Some(state.last_day) > ends_on);
        }
        let sends_most = sent > 0 && sent * 2 > open_case_count(conn, council).await?;
        Ok(Self { systems, sends_most })
    }

    /// Whether any system is still sending.
    pub fn is_running(&self) -> bool {
        self.systems.values().any(|it| !it.has_stopped)
    }

    /// Whether a child's absence from this system's sync (with `None`, from all syncs) is significant. It is not if
    /// the sync has failed, which has one task for all its children, or if no sync is expected to send the child.
    pub(crate) fn is_reliable(&self, system: Option<&str>) -> bool {
        system.map_or(self.sends_most, |system| {
            self.systems.get(system).is_some_and(|it| !it.has_stopped && !it.has_failed())
        })
    }
}

impl SyncState {
    /// Whether the sync has stopped without a successor, or leaves out several children who are over a quarter of its
    /// cases.
    pub const fn has_failed(&self) -> bool {
        if self.has_stopped {
            self.unsent > 0
        } else {
            self.left_out > 1 && self.left_out * 4 > self.cases
        }
    }
}
