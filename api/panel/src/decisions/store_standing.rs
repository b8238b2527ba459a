//! Queries that show where a request stands: whether its decision only recommends, and whether an urgent decision awaits ratification.

use std::collections::HashSet;

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_core::contract::code::task::OBTAIN_DECISION;
use permanence_service::records::UrgentDecision;
use permanence_store::ids::{CaseId, DecisionId};
use permanence_store::schema::{decisions, follow_ups};
use permanence_store::{Conn, Row as _, StoreError, load};

use super::record::{Decision, DecisionKind};
use super::store::DecisionRow;

/// Those of these decisions that the policy takes as recommendations, because it asks for another decision with them.
pub async fn only_recommending(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[DecisionId],
) -> Result<HashSet<DecisionId>, StoreError> {
    if ids.is_empty() {
        return Ok(HashSet::new());
    }
    let tasks = follow_ups::table
        .filter(follow_ups::council.eq(council.as_str()))
        .filter(follow_ups::decision_id.eq_any(ids))
        .filter(follow_ups::code.eq(OBTAIN_DECISION));
    let found: Vec<Option<DecisionId>> = load!(conn, tasks.select(follow_ups::decision_id))?;
    Ok(found.into_iter().flatten().collect())
}

/// The urgent decisions on these cases that need the panel's ratification, or have had it.
pub async fn urgent_decisions(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<UrgentDecision>, StoreError> {
    if cases.is_empty() {
        return Ok(Vec::new());
    }
    let urgent = decisions::table
        .filter(decisions::council.eq(council.as_str()))
        .filter(decisions::case_id.eq_any(cases))
        .filter(decisions::kind.eq(DecisionKind::Urgent.as_str()))
        .filter(decisions::withdrawn_on.is_null());
    let all = load!(conn, urgent.select(DecisionRow::as_select())).map(DecisionRow::records)?;
    let read = |decision: &Decision| {
        UrgentDecision::new(decision.id, decision.case_id, decision.brief(false), &decision.details)
    };
    Ok(all.iter().filter_map(read).collect())
}
