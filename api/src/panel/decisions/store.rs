//! Stores the decisions of panels, chairs and authorised officers, with the policy that assessed them.
//!
//! Table `decisions`. Unique indexes prevent a second decision and a second recommendation on the same booking, unless the
//! first was withdrawn.

use chrono::NaiveDate;
use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::record::{Decision, DecisionKind};
use crate::store::columns::code;
use crate::store::conn::on;
use crate::store::ids::{BookingId, CaseId, DecisionId, SittingId};
use crate::store::keyed::{keep_changed, row_by_id};
use crate::store::prepared::Prepared;
use crate::store::schema::decisions;
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = decisions, treat_none_as_null = true, primary_key(council, id))]
pub(crate) struct DecisionRow {
    council: String,
    id: DecisionId,
    case_id: CaseId,
    booking_id: Option<BookingId>,
    sitting_id: Option<SittingId>,
    kind: String,
    outcome: String,
    rationale: String,
    conditions: Document,
    timescale: Option<String>,
    dissent: Document,
    consensus: Option<bool>,
    decided_by: String,
    decided_on: NaiveDate,
    ratified_on: Option<NaiveDate>,
    ratified_by: Option<String>,
    facts: Document,
    findings: Document,
    quorum: Document,
    details: Document,
    edition: String,
    plugin_id: String,
    plugin_version: String,
    plugin_digest: String,
    operation: String,
    request_hash: String,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
    withdrawn_on: Option<NaiveDate>,
    recommends: bool,
}

/// Inserts a new decision.
///
/// # Errors
/// [`StoreError::Duplicate`] if the booking is already decided, or any database error.
pub async fn decision_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    decision: &Decision,
) -> Result<(), StoreError> {
    let row = DecisionRow::of(council, decision)?;
    on!(tx, execute(Prepared(diesel::insert_into(decisions::table).values(&row))))?;
    Ok(())
}

/// Returns the decision with this id.
pub async fn decision_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: DecisionId,
) -> Result<Option<Decision>, StoreError> {
    let row = row_by_id!(conn, decisions, DecisionRow, council, id);
    row.map(Decision::try_from).transpose()
}

/// Updates a decision if its `version` is still the stored one. Returns it with its new version, or `None` if another
/// request changed it first.
pub async fn decision_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    decision: Decision,
) -> Result<Option<Decision>, StoreError> {
    let kept =
        keep_changed!(tx, decisions, council, decision => DecisionRow::of(council, &decision)?);
    Ok(kept)
}

impl DecisionRow {
    fn of(council: &CouncilCode, decision: &Decision) -> Result<Self, StoreError> {
        Ok(Self {
            council: council.to_string(),
            id: decision.id,
            case_id: decision.case_id,
            booking_id: decision.booking_id,
            sitting_id: decision.sitting_id,
            // The first format of the table has no kind for recommendations.
            kind: match decision.kind {
                DecisionKind::Recommendation => DecisionKind::Panel.as_str().to_owned(),
                kind => kind.as_str().to_owned(),
            },
            outcome: decision.outcome.to_string(),
            rationale: decision.rationale.clone(),
            conditions: Document::of(&decision.conditions)?,
            timescale: decision.timescale.clone(),
            dissent: Document::of(&decision.dissent)?,
            consensus: decision.consensus,
            decided_by: decision.decided_by.clone(),
            decided_on: decision.decided_on,
            ratified_on: decision.ratified_on,
            ratified_by: decision.ratified_by.clone(),
            facts: Document::of(&decision.facts)?,
            findings: Document::of(&decision.findings)?,
            quorum: Document::of(&decision.quorum)?,
            details: Document::of(&decision.details)?,
            edition: decision.edition.clone(),
            plugin_id: decision.plugin_id.clone(),
            plugin_version: decision.plugin_version.clone(),
            plugin_digest: decision.plugin_digest.clone(),
            operation: decision.operation.clone(),
            request_hash: decision.request_hash.clone(),
            version: decision.version,
            created_at: Moment::new(decision.created_at),
            updated_at: Moment::new(decision.updated_at),
            withdrawn_on: decision.withdrawn_on,
            recommends: decision.kind == DecisionKind::Recommendation,
        })
    }
}

impl TryFrom<DecisionRow> for Decision {
    type Error = StoreError;

    fn try_from(row: DecisionRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            case_id: row.case_id,
            booking_id: row.booking_id,
            sitting_id: row.sitting_id,
            kind: match row.recommends {
                true => DecisionKind::Recommendation,
                false => DecisionKind::from_code(&row.kind)
                    .ok_or(StoreError::Corrupt("a decision's kind"))?,
            },
            outcome: code(row.outcome)?,
            rationale: row.rationale,
            conditions: row.conditions.read()?,
            timescale: row.timescale,
            dissent: row.dissent.read()?,
            consensus: row.consensus,
            decided_by: row.decided_by,
            decided_on: row.decided_on,
            ratified_on: row.ratified_on,
            ratified_by: row.ratified_by,
            facts: row.facts.read()?,
            findings: row.findings.read()?,
            quorum: row.quorum.read()?,
            details: row.details.read()?,
            edition: row.edition,
            plugin_id: row.plugin_id,
            plugin_version: row.plugin_version,
            plugin_digest: row.plugin_digest,
            operation: row.operation,
            request_hash: row.request_hash,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
            withdrawn_on: row.withdrawn_on,
        })
    }
}
