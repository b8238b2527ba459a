//! Stores the decisions of panels, chairs and authorised officers, with the policy that assessed them.
//!
//! Table `decisions`. Unique indexes prevent a second decision and a second recommendation on the same booking, unless the
//! first was withdrawn.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::DecisionId;
use permanence_store::schema::decisions;
use permanence_store::{Conn, Row as _, StoreError, load, row};

use super::record::{Decision, DecisionKind};

row! {
    DecisionRow(Decision) in decisions {
        key { id }
        fields {
            case_id, booking_id, sitting_id, outcome, rationale, conditions, timescale, dissent,
            consensus, decided_by, decided_on, ratified_on, ratified_by, facts, findings, quorum,
            edition, plugin_id, plugin_version, plugin_digest, operation, request_hash, version,
            created_at, updated_at, withdrawn_on, details,
        }
        write |decision| {
            kind: stored_kind(decision.kind).as_str().to_owned(),
            recommends: decision.kind == DecisionKind::Recommendation,
        }
        read { kind: kind_of(&kind, recommends)? }
    }
    create decision_create_in_txn;
    get decision_get(DecisionId);
    update decision_update_in_txn;
}

/// The column `kind` has no value for recommendations, so they are stored as `panel` with the flag `recommends`.
fn stored_kind(kind: DecisionKind) -> DecisionKind {
    if kind == DecisionKind::Recommendation { DecisionKind::Panel } else { kind }
}

fn kind_of(stored: &str, recommends: bool) -> Result<DecisionKind, StoreError> {
    let kind =
        recommends.then_some(DecisionKind::Recommendation).or(DecisionKind::from_code(stored));
    kind.ok_or(StoreError::Corrupt("a decision's kind"))
}

pub(crate) async fn decision_list_by_ids(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[DecisionId],
) -> Result<Vec<Decision>, StoreError> {
    let of_council = decisions::table.filter(decisions::council.eq(council.as_str()));
    let named = of_council.filter(decisions::id.eq_any(ids));
    load!(conn, named.select(DecisionRow::as_select())).map(DecisionRow::records)
}
