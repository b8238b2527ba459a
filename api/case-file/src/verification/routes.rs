//! The verification of the audit log. Permission: `audit.read`.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::Problem;
use permanence_http::{Json, Query, Reply, Routes};
use permanence_service::ServiceError;
use permanence_service::audit::checkpoint::{Checkpoint, CheckpointMatch};
use uuid::Uuid;

use super::record::{Difference, RowFault};
use super::service::{self, VerifyOptions};

/// Number of differences in a response.
const LISTED: usize = 100;

pub fn configure(routes: &mut Routes) {
    routes.add(verify_audit_chain);
}

/// What is verified.
#[dto(query)]
pub struct VerifyAuditChain {
    /// Hash of a checkpoint that must be in the audit log, such as an earlier `headHash`.
    #[rule(len(64, 64))]
    #[schema(example = "2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae")]
    pub checkpoint_hash: Option<String>,
    /// Position of that checkpoint. Without it the whole audit log is searched for the hash.
    #[schema(minimum = 1, example = 4711)]
    pub checkpoint_seq: Option<i64>,
    /// Leave out the events before that checkpoint. If it is not in the audit log, all are verified.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub from_checkpoint: bool,
    /// Also compare each record with its last event. This reads all changes, records and files of the council.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub compare_records: bool,
}

/// What the audit log has in the place of a checkpoint.
#[dto(code)]
pub enum CheckpointStatus {
    /// Its event.
    Matches,
    /// Another event, or none: the audit log was written again.
    Differs,
    /// The audit log ends before it: events were removed, or the database was restored and has had no change since.
    BeyondEnd,
    /// The gap before an event of the type `recovery`: a restore or a failover has lost its event.
    LostInRecovery,
}

/// A row that differs from the audit log.
#[dto(from(difference: &Difference))]
pub struct RowDifference {
    /// Table of the database.
    #[rule(len(1, 80))]
    #[schema(example = "decisions")]
    pub table: String,
    /// Id of the record in the audit log. For `attendance` it is that of the sitting, for `issued_letters` that of the letter,
    /// and for `external_refs` that of the record to which the row leads.
    pub id: Uuid,
    /// How it differs.
    pub fault: RowFault,
}

/// Result of verifying the audit log.
#[dto]
pub struct AuditChainView {
    /// Whether no event is missing or altered. Also false if a checkpoint was sent and is not in the audit log, or if records
    /// were compared and one differs.
    pub intact: bool,
    /// Number of valid events from the start of the audit log, or from the checkpoint with `fromCheckpoint`.
    #[schema(minimum = 0, example = 4711)]
    pub good_count: i64,
    /// Position of the first missing or altered event; null if there is none.
    #[schema(minimum = 1, example = 4712)]
    pub broken_at_seq: Option<i64>,
    /// Hash of the last valid event, in hexadecimal. Store it elsewhere to compare it with later results.
    #[rule(len(64, 64))]
    #[schema(example = "2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae")]
    pub head_hash: Option<String>,
    /// Position of the last valid event.
    #[schema(minimum = 1, example = 4711)]
    pub head_seq: Option<i64>,
    /// The last event as a line for `permanence verify --checkpoint`; null unless `intact`.
    #[rule(len(1, 300))]
    #[schema(
        example = "permanence-checkpoint anytown 4711 2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae 2026-03-02T09:30:00Z"
    )]
    pub checkpoint: Option<String>,
    /// Number of valid events whose content a redaction has changed.
    #[schema(minimum = 0, example = 0)]
    pub redacted_count: i64,
    /// Result for `checkpointHash`; null without it.
    pub checkpoint_status: Option<CheckpointStatus>,
    /// Number of records that were compared; null without `compareRecords`, or if the audit log is broken.
    #[schema(minimum = 0, example = 1250)]
    pub compared_count: Option<u64>,
    /// Number of records whose privileged text or issued letter was not compared, because an older version stored it without a
    /// digest. Null if no records were compared.
    #[schema(minimum = 0, example = 0)]
    pub without_digest_count: Option<u64>,
    /// The first 100 rows that differ from the audit log. `permanence verify` lists all.
    #[rule(items(0, 100))]
    pub differences: Vec<RowDifference>,
}

/// Verify the audit log
///
/// Recomputes every hash of the council's audit log. If an event was altered outside the server, the first event that does not
/// match is reported. To detect a log that was cut short or rewritten, you need a checkpoint: keep `headSeq` and `headHash`
/// elsewhere, and send them the next time. With `fromCheckpoint` only the events since then are read.
#[op(get "/v1/councils/{council}/audit-chain", tag = "Audit")]
async fn verify_audit_chain(
    who: Authz<scope::AuditRead>,
    query: Query<VerifyAuditChain>,
) -> Reply<Json<AuditChainView>> {
    let (services, council) = (who.services(), who.caller().council);
    let sent = query.checkpoint_hash.as_ref().map(|hash| Checkpoint {
        period: None,
        redactions: 0,
        council: council.clone(),
        position: query.checkpoint_seq,
        hash: hash.to_ascii_lowercase(),
        at: None,
    });
    if sent.is_none() && (query.checkpoint_seq.is_some() || query.from_checkpoint) {
        let message = "`checkpointSeq` and `fromCheckpoint` need the hash of the checkpoint.";
        return Err(Problem::bad_query("/checkpointHash", "required", message));
    }
    if sent.as_ref().is_some_and(|it| !it.hash.bytes().all(|digit| digit.is_ascii_hexdigit())) {
        let message = "The hash must have 64 hexadecimal digits.";
        return Err(Problem::bad_query("/checkpointHash", "pattern", message));
    }
    if query.checkpoint_seq.is_some_and(|seq| seq < 1) {
        return Err(Problem::bad_query(
            "/checkpointSeq",
            "range",
            "The position must be at least 1.",
        ));
    }
    let options = VerifyOptions {
        checkpoints: sent.iter().cloned().collect(),
        from: sent.clone().filter(|_| query.from_checkpoint),
        records: query.compare_records,
    };
    let verified = service::verify(&services.store, &council, options).await;
    let verified = verified.map_err(ServiceError::from)?;
    let (intact, head) = (verified.is_intact(), verified.chain.head.as_ref());
    let status = match verified.unmet.first().map(|(_, found)| found) {
        None | Some(CheckpointMatch::Event(_)) => CheckpointStatus::Matches,
        Some(CheckpointMatch::Other) => CheckpointStatus::Differs,
        Some(CheckpointMatch::End) => CheckpointStatus::BeyondEnd,
        Some(CheckpointMatch::Gap { .. }) => CheckpointStatus::LostInRecovery,
    };
    let differences = verified.records.iter().flat_map(|records| &records.differences).take(LISTED);
    Ok(Json(AuditChainView {
        intact,
        good_count: verified.chain.good,
        broken_at_seq: verified.chain.broken_at,
        head_hash: head.map(|head| hex::encode(&head.hash)),
        head_seq: head.map(|head| head.seq),
        checkpoint: head
            .filter(|_| intact)
            .map(|head| Checkpoint::of(&council, head, services.now()).to_string()),
        redacted_count: verified.chain.redacted,
        checkpoint_status: sent.map(|_| status),
        compared_count: verified.records.as_ref().map(|records| records.count),
        without_digest_count: verified.records.as_ref().map(|records| records.without_digest),
        differences: differences.map(RowDifference::from).collect(),
    }))
}
