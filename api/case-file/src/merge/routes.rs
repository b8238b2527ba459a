//! Merging two cases, and undoing it. Permission: `cases.write`, with both cases within the caller's scope.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use permanence_api_macros::{dto, op};
use permanence_cases::routes::CasePath;
use permanence_http::auth::{Authz, scope};
use permanence_http::{Json, Path, Reply, Routes};
use permanence_service::ServiceError;
use permanence_service::external::record::ExternalRef;
use uuid::Uuid;

use super::details::IMPORT_PREFIX;
use super::record::{MergeOutcome, RecordKey};
use super::service::{self, CaseIdentifier, NewMerge};
use super::undo::undo;

pub fn configure(routes: &mut Routes) {
    routes.add(merge_cases).add(undo_case_merge);
}

/// Two cases of one child. Each is named either by its id, or by its id in another system.
#[dto(input)]
pub struct CaseMergeCreate {
    /// Id of the case that remains.
    pub case_id: Option<Uuid>,
    /// The case that remains, instead of `caseId`.
    #[rule(nested)]
    pub case_ref: Option<ExternalRef>,
    /// Id of the duplicate.
    pub duplicate_id: Option<Uuid>,
    /// The duplicate, instead of `duplicateId`.
    #[rule(nested)]
    pub duplicate_ref: Option<ExternalRef>,
    /// Reason for the merge, recorded in the history of both cases.
    #[rule(len(1, 2000))]
    #[schema(example = "The child was entered twice.")]
    pub reason: String,
    /// Whether to merge cases with different dates of birth. The remaining case keeps its own.
    #[serde(default)]
    #[schema(example = false)]
    pub confirm: bool,
}

/// The undo of a merge.
#[dto(input)]
pub struct CaseMergeUndo {
    /// Reason for undoing it, recorded in the history of both cases.
    #[rule(len(1, 2000))]
    #[schema(example = "They are twins.")]
    pub reason: String,
}

/// What a merge did, or what its undo gave back.
#[dto]
pub struct CaseMergeView {
    /// The case that remains.
    pub case_id: Uuid,
    /// The duplicate.
    #[case]
    pub duplicate_id: Uuid,
    /// Time of the merge.
    pub merged_at: DateTime<Utc>,
    /// The records that moved, by kind.
    #[rule(items(0, 50))]
    pub moved: Vec<MovedRecords>,
    /// The records that stayed with the duplicate, because the remaining case has the same, and those that belong to them.
    #[rule(items(0, 100000))]
    pub not_moved: Vec<UnmovedRecord>,
    /// The fields of the remaining case that were empty and got the duplicate's value.
    #[rule(items(0, 20))]
    #[schema(example = json!(["team"]))]
    pub filled: Vec<String>,
}

/// The moved records of one kind.
#[dto]
pub struct MovedRecords {
    /// Kind of record, as in the history.
    #[rule(len(1, 80))]
    #[schema(example = "care_event")]
    pub kind: String,
    /// Number of records.
    #[rule(range(1, 1000000))]
    #[schema(example = 12)]
    pub count: u32,
}

/// A record that stayed with the duplicate.
#[dto]
pub struct UnmovedRecord {
    /// Kind of record, as in the history.
    #[rule(len(1, 80))]
    #[schema(example = "case_fact")]
    pub kind: String,
    /// Id of the record; a fact and an imported list have a name instead.
    pub id: Option<Uuid>,
    /// Name of the fact or the list.
    #[rule(len(1, 200))]
    #[schema(example = "planContested")]
    pub name: Option<String>,
}

impl From<MergeOutcome> for CaseMergeView {
    fn from(MergeOutcome { case_id, duplicate_id, merge }: MergeOutcome) -> Self {
        // Grants and exclusions are not listed, because only callers who manage access may know of them.
        let is_shown = |item: &RecordKey| item.kind != "case_access";
        let mut counts: BTreeMap<String, u32> = BTreeMap::new();
        for item in merge.moved.into_iter().filter(is_shown) {
            *counts.entry(item.kind).or_default() += 1;
        }
        let unmoved =
            |RecordKey { kind, id, name }| UnmovedRecord { kind, id: id.map(Into::into), name };
        Self {
            case_id: case_id.into(),
            duplicate_id: duplicate_id.into(),
            merged_at: merge.at,
            moved: counts.into_iter().map(|(kind, count)| MovedRecords { kind, count }).collect(),
            not_moved: merge.left.into_iter().filter(is_shown).map(unmoved).collect(),
            filled: merge
                .filled
                .into_iter()
                .filter(|name| !name.starts_with(IMPORT_PREFIX))
                .collect(),
        }
    }
}

/// Merge two cases of one child
///
/// Moves the records of the duplicate to the remaining case, except those that it already has, and fills that case's empty
/// details. The duplicate's references and ids in other systems then find the remaining case. That case is restricted if either
/// case was, and open if either was. Access that was granted to a person carries over only if it was to a restricted case. An
/// exclusion or a hold on either case covers both. A double booking is deferred, and a double task is cancelled. Minutes and
/// issued letters keep their text. The longer retention period applies, but the duplicate's reason for closure is ignored.
///
/// The duplicate is closed, has `mergedIntoId`, and is in no weekly list, report or national export. It refuses changes and new
/// records with 409 `case_merged`, so undo the merge to correct its records.
///
/// Repeating the request changes nothing and returns the same merge. A 409 has one of these codes:
///
/// - `birth_differs`: the dates of birth differ, and you did not send `confirm`.
/// - `booked_twice`: a panel has already sat on both cases for the same request. Withdraw one of the two bookings.
/// - `case_merged`: the duplicate was merged into a third case.
///
/// While imported files still have both references, the duplicate's rows are not used, and no import closes the child's case
/// before they are 18.
///
/// If your system still has two records, use `caseId` and `duplicateId`. The remaining case then gets the care events that you
/// sync under both ids, and each sync warns with `case_merged`.
#[op(
    post "/v1/councils/{council}/case-merges",
    tag = "Cases",
    also(409),
    example({
        "caseRef": {"system": "case_system", "id": "4711"}, "duplicateRef": {"system": "case_system", "id": "4712"},
        "reason": "The child was entered twice."
    })
)]
async fn merge_cases(
    who: Authz<scope::CasesWrite>,
    body: Json<CaseMergeCreate>,
) -> Reply<Json<CaseMergeView>> {
    let who = who.without_sealed_cases();
    let body = body.0;
    let new = NewMerge {
        case: name("case", body.case_id, body.case_ref)?,
        duplicate: name("duplicate", body.duplicate_id, body.duplicate_ref)?,
        reason: body.reason,
        confirmed: body.confirm,
    };
    Ok(Json(service::merge(who.services(), &who.caller(), new).await?.into()))
}

fn name(
    stem: &str,
    id: Option<Uuid>,
    key: Option<ExternalRef>,
) -> Result<CaseIdentifier, ServiceError> {
    let message = format!("Send either `{stem}Id` or `{stem}Ref`.");
    let refusal = |code| ServiceError::invalid(format!("/{stem}Id"), code, message);
    match (id, key) {
        (Some(id), None) => Ok(CaseIdentifier::Id(id.into())),
        (None, Some(key)) => Ok(CaseIdentifier::External(key)),
        (None, None) => Err(refusal("required")),
        (Some(_), Some(_)) => Err(refusal("not_both")),
    }
}

/// Undo the merge of a duplicate
///
/// The duplicate gets its records, references, ids in other systems and status back. Records that were created since the merge
/// stay with the remaining case, unless they belong to a booking, a decision or a task that goes back. Both cases keep any
/// restriction and all exclusions. Facts get their earlier values. Details that the merge copied to the remaining case are
/// emptied, unless they were changed since.
///
/// A 409 has one of these codes:
///
/// - `not_merged`: the case is not a merged duplicate.
/// - `later_merge`: undo the later merge first.
/// - `decided_since`: a booking of the duplicate was decided after the merge. Withdraw that decision.
/// - `changed_since`: a record was edited after the merge. Change it back.
/// - `already_used`: another case now has one of the duplicate's external ids. Remove the id from that case.
///
/// After the undo, each case's history and export omit the other child's records, but the audit log keeps them. To remove those
/// records, request a redaction on the case of the child whom they are about: on the other case, it removes only that case's
/// copy. A pending redaction on either case must be decided first. If a user edited the merged case, a hold on that case also
/// stops removals on the other.
#[op(post "/v1/councils/{council}/cases/{caseId}/merge-undo", tag = "Cases", also(409))]
async fn undo_case_merge(
    who: Authz<scope::CasesWrite>,
    path: Path<CasePath>,
    body: Json<CaseMergeUndo>,
) -> Reply<Json<CaseMergeView>> {
    let who = who.without_sealed_cases();
    let (id, reason) = (path.case_id.into(), body.0.reason);
    Ok(Json(undo(who.services(), &who.caller(), id, reason).await?.into()))
}
