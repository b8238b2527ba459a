//! Marks the decisions in minutes that were withdrawn after the minutes copied them.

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
        status: vec![DecisionStatus::Withdrawn],
        ..DecisionFilter::default()
    };
    let page = DecisionPage { descending: false, after: None, limit: ALL_ROWS };
    let withdrawn = decision_list(conn, &caller.council, &caller.scope, &filter, page).await?;
    let drafted_at = minutes.created_at;
    // Minutes of earlier versions do not name the decision that they copied.
    let is_copy = |made: &MinutesDecision, of: &Decision| match made.decision_id {
        Some(id) => id == of.id,
        None => {
            (made.kind, &made.outcome, &made.rationale) == (of.kind, &of.outcome, &of.rationale)
                && of.updated_at > drafted_at
        }
    };
    for item in &mut minutes.content.items {
        let booking_id = Some(item.booking_id);
        for made in item.decision.iter_mut().chain(&mut item.recommendation) {
            let found =
                withdrawn.iter().find(|it| it.booking_id == booking_id && is_copy(made, it));
            made.withdrawn_on = found.and_then(|it| it.withdrawn_on);
        }
    }
    Ok(())
}
