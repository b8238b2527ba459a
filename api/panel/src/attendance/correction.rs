//! Updates recorded decisions after a correction of the attendance list, which can change whether the panel was quorate for them.

use permanence_cases::assessment::add_new;
use permanence_core::contract::Quorum;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::{Answer, ClauseId, Code, Finding};
use permanence_service::codes::postpones;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::{ALL_ROWS, CaseScope, StoreError};
use serde::Deserialize as _;
use serde_json::{Value, json};

use super::quorum::quorum;
use super::record::Attendance;
use crate::bookings::store::booking_list_of_sitting;
use crate::decisions::record::{Decision, DecisionFilter, DecisionPage};
use crate::decisions::store_list::decision_list;
use crate::sittings::record::Sitting;
use crate::tasks::engine::of_decision_in_txn;
use crate::tasks::record::{FollowUpKind, Plan, Verdict};
use crate::tasks::service::{Draft, Origin};

/// Code of the action to confirm or withdraw a decision that was made without a quorum.
const CONFIRM: &str = "confirm_decision";

/// A decision with the corrected answer on its quorum.
#[derive(Debug, Clone)]
pub(super) struct CorrectedQuorum {
    decision: Decision,
    answer: Answer,
    /// Whether the decision required a quorum that the panel did not have; `None` if only the findings differ.
    is_void: Option<bool>,
    chair: Option<Code>,
}

impl CorrectedQuorum {
    pub(super) fn loses_quorum(&self) -> bool {
        self.is_void == Some(true) && Quorum::of_stored(&self.decision.quorum).allows_decisions()
    }
}

/// The decisions at a sitting for which a new attendance list changes the quorum, or a finding on it.
pub(super) async fn corrected(
    context: &CouncilContext,
    sitting: &Sitting,
    attendance: &[Attendance],
) -> Result<Vec<CorrectedQuorum>, ServiceError> {
    let id = sitting.id;
    let (decisions, bookings) = context
        .work()
        .list(async move |conn, caller| {
            let filter = DecisionFilter { sitting_id: Some(id), ..DecisionFilter::default() };
            let page = DecisionPage { descending: false, after: None, limit: ALL_ROWS };
            let decisions =
                decision_list(conn, &caller.council, &CaseScope::all(), &filter, page).await?;
            let bookings = booking_list_of_sitting(conn, &caller.council, id).await?;
            Ok::<_, StoreError>((decisions, bookings))
        })
        .await?;
    if decisions.is_empty() {
        return Ok(Vec::new());
    }
    let (_, items) = quorum(context, sitting, attendance, &bookings).await?;
    let mut all = Vec::new();
    for decision in decisions {
        let item = items.iter().find(|item| Some(item.booking_id) == decision.booking_id);
        let Some(item) = item else { continue };
        let now = Quorum::of(&item.answer);
        let policy = context.policy(decision.decided_on)?;
        let is_void = (Quorum::of_stored(&decision.quorum) != now)
            .then(|| !now.allows_decisions() && !postpones(policy, &decision.outcome));
        let (old, new) = (findings_in(decision.quorum.get("findings")), &item.answer.findings);
        if is_void.is_some()
            || !old.iter().map(topic).eq(new.iter().filter(|it| is_of_rule(it)).map(topic))
        {
            let chair = sitting.chaired_by(item.session.as_ref());
            all.push(CorrectedQuorum { decision, answer: item.answer.clone(), is_void, chair });
        }
    }
    Ok(all)
}

/// The stored findings that cite a clause of the policy.
fn findings_in(stored: Option<&Value>) -> Vec<Finding> {
    let all = stored.and_then(|it| Vec::<Finding>::deserialize(it).ok()).unwrap_or_default();
    all.into_iter().filter(is_of_rule).collect()
}

fn is_of_rule(finding: &Finding) -> bool {
    !finding.clauses.is_empty()
}

fn topic(finding: &Finding) -> (&Code, &[ClauseId]) {
    (&finding.code, &finding.clauses)
}

/// Stores the corrected quorum of a decision. If the panel was not quorate, its chair has to confirm or withdraw the decision.
pub(super) async fn correct_in_txn(
    unit: &mut Unit<'_>,
    one: CorrectedQuorum,
    why: Option<String>,
) -> Result<(), ServiceError> {
    let CorrectedQuorum { mut decision, answer, is_void, chair } = one;
    let old = findings_in(decision.quorum.get("findings"));
    let mut findings = Vec::<Finding>::deserialize(&decision.findings).map_err(StoreError::from)?;
    findings.retain(|it| old.iter().all(|old| topic(old) != topic(it)));
    add_new(&mut findings, answer.findings.iter().filter(|it| is_of_rule(it)));
    decision.findings = json!(findings);
    decision.details.chair = chair;
    decision.quorum = serde_json::to_value(&answer).map_err(StoreError::from)?;
    let decision = unit.update(decision, why).await?;
    let Some(is_void) = is_void else { return Ok(()) };
    let confirm = Code::new(CONFIRM).ok().filter(|_| is_void).map(|code| Draft {
        kind: FollowUpKind::Action,
        code,
        responsible_role: Code::new(PANEL_CHAIR).ok(),
        due_on: None,
        clauses: Quorum::clauses(&answer),
        details: Default::default(),
    });
    let replace = |plan: &mut Plan| {
        plan.judge(|it, _| (it.code == *CONFIRM).then(|| Verdict::cancel("attendance_corrected")));
        plan.add(confirm.map(|it| it.wanted(Origin::from(&decision))));
    };
    of_decision_in_txn(unit, decision.id, replace).await
}
