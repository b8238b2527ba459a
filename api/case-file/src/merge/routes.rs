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

use super::details::MARK;
use super::record::{Item, Outcome};
use super::service::{self, Name, NewMerge};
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

impl From<Outcome> for CaseMergeView {
    fn from(Outcome { case_id, duplicate_id, merge }: Outcome) -> Self {
        // Only those who manage access may know of it.
        let is_shown = |item: &Item| item.kind != "case_access";
        let mut counts: BTreeMap<String, u32> = BTreeMap::new();
        for item in merge.moved.into_iter().filter(is_shown) {
            *counts.entry(item.kind).or_default() += 1;
        }
        let unmoved =
            |Item { kind, id, name }| UnmovedRecord { kind, id: id.map(Into::into), name };
        Self {
            case_id: case_id.into(),
            duplicate_id: duplicate_id.into(),
            merged_at: merge.at,
            moved: counts.into_iter().map(|(kind, count)| MovedRecords { kind, count }).collect(),
            not_moved: merge.left.into_iter().filter(is_shown).map(unmoved).collect(),
            filled: merge.filled.into_iter().filter(|name| !name.starts_with(MARK)).collect(),
        }
    }
}

/// Merge two cases of one child
///
/// The records of the duplicate move to the remaining case, except those that it already has. Its empty details are filled, and
/// the duplicate's references and ids in other systems find it from now on. It is restricted if either case was, and open if
/// either was. The duplicate is closed, has `mergedIntoId`, and refuses changes and new records with 409 `case_merged`.
/// Repeating the request changes nothing and returns the same merge. A 409 has the code `birth_differs` if the dates of birth
/// differ without `confirm`, `booked_twice` if a panel has already sat on both cases for the same request, or `case_merged` if
/// the duplicate was merged into a third case.
///
/// After a merge, the longer retention period applies, but the duplicate's reason for closure is ignored. To correct the
/// duplicate's records, undo the merge. A hold on either case covers both.
///
/// An exclusion or a hold on either case covers both. Access that was granted to a person carries over only if it was to a
/// restricted case. A double booking is deferred, and a double task is cancelled. After `booked_twice`, withdraw one of the two
/// bookings. Minutes and issued letters keep their text. The duplicate is in no weekly list, report or national export.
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

fn name(stem: &str, id: Option<Uuid>, key: Option<ExternalRef>) -> Result<Name, ServiceError> {
    let message = format!("Send either `{stem}Id` or `{stem}Ref`.");
    let refusal = |code| ServiceError::invalid(format!("/{stem}Id"), code, message);
    match (id, key) {
        (Some(id), None) => Ok(Name::Id(id.into())),
        (None, Some(key)) => Ok(Name::External(key)),
        (None, None) => Err(refusal("required")),
        (Some(_), Some(_)) => Err(refusal("not_both")),
    }
}

/// Undo the merge of a duplicate
///
/// The duplicate gets its records, references, ids in other systems and status back. Records that were created since stay with
/// the remaining case, unless they belong to a booking, a decision or a follow-up that goes back. Both cases keep any restriction
/// and all exclusions. A 409 has the code `not_merged`; `later_merge` if a later merge must be undone first; `decided_since` if
/// a booking of the duplicate was decided since; or `changed_since` or `already_used` if a record or an id cannot go back.
///
/// After `decided_since`, withdraw that decision. After `already_used`, remove the external id from the case that has it now.
/// After `changed_since`, change the edited record back.
///
/// Facts get their earlier values. Details that the merge copied to the remaining case are emptied, unless they were changed
/// since.
///
/// Each case's history and export then omit the other child's records, but the audit log keeps them. To remove those records,
/// request a redaction on the case of the child whom they are about: on the other case, it removes only that case's copy. A
/// pending redaction on either case must be decided first. If a user edited the merged case, a hold on that case also stops
/// removals on the other.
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
