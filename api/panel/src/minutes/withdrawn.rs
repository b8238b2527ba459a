//! Adds notes to minutes about what has happened to their decisions since they were copied: a correction, a withdrawal, or the decision on a recommendation.
//! The notes are computed on each read, because approved minutes never change.

use permanence_service::Caller;
use permanence_store::{ALL_ROWS, Conn, StoreError};

use super::record::{Minutes, MinutesDecision};
use crate::decisions::record::{
    Decision, DecisionFilter, DecisionKind, DecisionPage, DecisionStatus,
};
use crate::decisions::store_list::decision_list;

pub(super) async fn mark(
    conn: &mut Conn,
    caller: &Caller,
    minutes: &mut Minutes,
) -> Result<(), StoreError> {
    let filter = DecisionFilter {
        sitting_id: Some(minutes.sitting_id),
        kind: vec![DecisionKind::Panel, DecisionKind::Chair, DecisionKind::Recommendation],
        status: vec![DecisionStatus::InForce, DecisionStatus::Withdrawn],
        ..DecisionFilter::default()
    };
    let page = DecisionPage { descending: false, after: None, limit: ALL_ROWS };
    let all = decision_list(conn, &caller.council, &caller.scope, &filter, page).await?;
    let drafted_at = minutes.created_at;
    // Minutes from earlier releases do not name the decision that they copied.
    let is_copy = |made: &MinutesDecision, of: &Decision| match made.decision_id {
        Some(id) => id == of.id,
        None => {
            (made.kind, &made.outcome, &made.rationale) == (of.kind, &of.outcome, &of.rationale)
                && of.withdrawn_on.is_some()
                && of.updated_at > drafted_at
        }
    };
    for item in &mut minutes.content.items {
        let booking_id = Some(item.booking_id);
        for made in item.decision.iter_mut().chain(&mut item.recommendation) {
            let mut found = all.iter().find(|it| it.booking_id == booking_id && is_copy(made, it));
            for _ in &all {
                let why = found.and_then(|it| it.details.withdrawal.as_ref());
                let Some(why) = why.filter(|it| it.keeps_outcome) else { break };
                made.corrected_on = found.and_then(|it| it.withdrawn_on);
                found = all.iter().find(|it| Some(it.id) == why.corrected_by);
            }
            made.withdrawn_on = found.and_then(|it| it.withdrawn_on);
        }
        let is_open =
            item.decision.as_ref().is_some_and(|it| it.kind == DecisionKind::Recommendation);
        let later = all.iter().find(|it| {
            it.booking_id == booking_id
                && it.withdrawn_on.is_none()
                && it.details.recommendation_id.is_some()
        });
        item.later_decision = later.filter(|_| is_open).map(|it| it.brief(false));
    }
    Ok(())
}
