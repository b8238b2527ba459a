//! The decisions that the entries of a tracker show. They are read each time, so they follow corrections and withdrawals.

use permanence_core::Code;
use permanence_panel::decisions::history::is_history;
use permanence_panel::decisions::record::Decision;
use permanence_panel::decisions::requests::Requests;
use permanence_panel::decisions::store_list::decisions_in_force;
use permanence_panel::trackers::record::TrackerEntry;
use permanence_panel::wording::Wording;
use permanence_service::access::sealed::Seal;
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};

/// Maximum number of decisions that an entry shows.
const MAX_DECISIONS: usize = 200;

/// A decision in force, with a sentence that summarises it.
pub struct FollowedDecision {
    pub(super) decision: Decision,
    pub(super) request_type: Option<String>,
    pub(super) summary: String,
}

/// The decisions on the children of some entries, oldest first.
#[derive(Default)]
pub struct FollowedDecisions {
    trackers: Vec<Code>,
    all: Vec<FollowedDecision>,
}

impl FollowedDecisions {
    /// Loads the decisions for some entries. `reader` is the caller under the permission to read decisions; without
    /// it, nothing is loaded.
    pub async fn load(
        reader: Option<&CouncilContext>,
        entries: &[TrackerEntry],
    ) -> Result<Self, ServiceError> {
        Self::of_children(reader, entries.iter().map(|it| (&it.tracker, it.case_id)).collect())
            .await
    }

    /// Loads the decisions for children, each given with the code of their tracker.
    pub(super) async fn of_children(
        reader: Option<&CouncilContext>,
        children: Vec<(&Code, CaseId)>,
    ) -> Result<Self, ServiceError> {
        let Some(context) = reader else { return Ok(Self::default()) };
        let policy = context.policy(context.services.today())?;
        let following = policy.rulebook.trackers.iter().filter(|it| it.follows_decisions);
        let trackers: Vec<Code> = following.map(|it| it.code.clone()).collect();
        let cases: Vec<CaseId> =
            children.iter().filter(|it| trackers.contains(it.0)).map(|it| it.1).collect();
        if cases.is_empty() {
            return Ok(Self::default());
        }
        let read = async move |conn: &mut Conn, caller: &Caller, seal: &Seal| {
            let mut all = decisions_in_force(conn, &caller.council, &caller.scope, &cases).await?;
            all.retain(|it| !seal.hides(it.id.untyped()));
            let requests = Requests::read(conn, &caller.council, &all).await?;
            Ok::<_, StoreError>((all, requests))
        };
        let (all, requests) = context.work().shown(read).await?;
        let decided = all.into_iter().filter(|it| !requests.only_recommends(it));
        let followed = |decision: Decision| FollowedDecision {
            request_type: requests.request_type(&decision),
            summary: Wording::of(context, &decision, false).summary,
            decision,
        };
        Ok(Self { trackers, all: decided.map(followed).collect() })
    }

    /// The decisions from the child's time on the tracker: the latest [`MAX_DECISIONS`], oldest first.
    pub(super) fn of(&self, entry: &TrackerEntry) -> Vec<&FollowedDecision> {
        if !self.trackers.contains(&entry.tracker) {
            return Vec::new();
        }
        let own = self.all.iter().filter(|it| shows(entry, &it.decision));
        let mut latest: Vec<&FollowedDecision> = own.rev().take(MAX_DECISIONS).collect();
        latest.reverse();
        latest
    }
}

/// Whether an entry shows a decision. One that was recorded after the child joined is shown even if it is dated
/// earlier.
fn shows(entry: &TrackerEntry, decision: &Decision) -> bool {
    let is_recorded_since = !is_history(decision) && decision.created_at >= entry.created_at;
    decision.case_id == entry.case_id
        && (decision.decided_on >= entry.joined_on || is_recorded_since)
        && entry.left_on.is_none_or(|on| decision.decided_on <= on)
}
