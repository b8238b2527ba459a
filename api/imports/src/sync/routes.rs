//! The sync of children by their ids in another system. Permission: `imports.write`.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_cases::care_events::kinds::CareEventKind;
use permanence_cases::care_events::views_details::CareEventDetails;
use permanence_core::vocabulary::Vocabulary;
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::external::system_of;
use permanence_http::{Json, Partial, Path, Reply, Routes, off_worker};
use permanence_service::ServiceError;

use super::record::SyncRequest;
use super::routes_reading::read;
use super::service;
use super::views::SyncResults;

pub fn configure(routes: &mut Routes) {
    routes.add(sync_cases);
}

/// Path of another system.
#[dto(path)]
pub struct SystemPath {
    /// Code of your system, as in `externalRefs`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_.-]+$")]
    #[schema(example = "case_system")]
    pub system: String,
}

/// All that your system holds on some children.
#[dto(input)]
#[schema(example = json!({"completeKinds": ["review", "permanence_plan"], "cases": [{
    "id": "5230", "reference": "CH-25230", "givenName": "Linnet", "familyName": "Example", "dateOfBirth": "2018-06-11",
    "socialWorker": "sw-104", "team": "north",
    "careEvents": [
        {"id": "E-311", "kind": "episode", "startedOn": "2025-10-01",
         "details": {"start": "S", "legalStatus": "C2", "placement": "U6", "provider": "PR1"}},
        {"id": "R-902", "kind": "review", "startedOn": "2025-10-20"},
        {"id": "P-77", "kind": "permanence_plan", "startedOn": "2025-10-20", "details": {"option": "permanent_fostering"}}
    ]
}]}))]
pub struct CasesSync {
    /// Whether to return the results and store nothing.
    #[serde(default)]
    #[schema(example = false)]
    pub dry_run: bool,
    /// Whether to make changes that were held back. Send it only after a person has read the results without it.
    #[serde(default)]
    #[schema(example = false)]
    pub confirm: bool,
    /// The kinds of care event of which your system has every one, so that a missing one did not happen. It matters for `review`,
    /// `permanence_plan` and `placed_for_adoption`: a child is overdue only for a kind that is named here. Default: `review`
    /// once your system has sent a review for any child, and until then none.
    #[rule(items(0, 14))]
    pub complete_kinds: Option<Vec<CareEventKind>>,
    /// The children. Those who are not listed stay as they are.
    #[rule(items(0, 500), nested)]
    pub cases: Vec<CaseSync>,
    /// The day on which the data was taken from your system, not in the future. A child whose last sync had a later day stays as
    /// they are. Default: today, but then the loss of a whole time in care waits for `confirm`.
    #[schema(example = json!(null))]
    pub extracted_on: Option<NaiveDate>,
    /// Whether you send only the children who have changed. Those who were up to date after your last request then stay so. Set it
    /// also when you send one child again, or all the others are out of date until a full sync.
    #[serde(default)]
    #[schema(example = false)]
    pub changes_only: bool,
}

/// All that your system holds on one child. A field that you sent before and that is now absent, null or empty is cleared.
#[dto(both)]
pub struct CaseSync {
    /// Your id of the child. It must never change.
    #[rule(len(1, 200))]
    #[schema(example = "5230")]
    pub id: String,
    /// The council's reference for the case, as in its returns.
    #[rule(len(1, 100))]
    #[schema(example = "CH-25230")]
    pub reference: String,
    /// Given names.
    #[rule(len(0, 200))]
    #[schema(example = "Linnet")]
    pub given_name: Option<String>,
    /// Family name.
    #[rule(len(0, 200))]
    #[schema(example = "Example")]
    pub family_name: Option<String>,
    /// Date of birth.
    #[schema(example = "2018-06-11")]
    pub date_of_birth: Option<NaiveDate>,
    /// Sex as recorded by the council. A code of the statutory return is stored as `male`, `female` or `not_known`.
    #[rule(len(0, 50))]
    #[schema(example = "female")]
    pub sex: Option<String>,
    /// Social worker, by the `sub` claim of their tokens or another id of their person record.
    #[rule(len(0, 200))]
    #[schema(example = "sw-104")]
    pub social_worker: Option<String>,
    /// Team, as in the `teams` that `getMe` returns to its manager.
    #[rule(len(0, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
    /// Service responsible for the case.
    #[rule(len(0, 200))]
    #[schema(example = "children_in_care")]
    pub service: Option<String>,
    /// Every care event of the child. One that you sent before and that is not listed is withdrawn.
    #[rule(items(0, 2000), nested)]
    pub care_events: Vec<CareEventSync>,
    /// Your ids of the records that were merged into this one. If only one of them has a case, it becomes the child's.
    #[rule(items(0, 20))]
    #[schema(example = json!([]))]
    pub former_ids: Option<Vec<String>>,
    /// Team manager, by the `sub` claim of their tokens or another id of their person record.
    #[rule(len(0, 200))]
    #[schema(example = json!(null))]
    pub team_manager: Option<String>,
    /// Independent reviewing officer, by the `sub` claim of their tokens or another id of their person record.
    #[rule(len(0, 200))]
    #[schema(example = json!(null))]
    pub reviewing_officer: Option<String>,
    /// Lawyer, by the `sub` claim of their tokens or another id of their person record.
    #[rule(len(0, 200))]
    #[schema(example = json!(null))]
    pub lawyer: Option<String>,
    /// Family finder, by the `sub` claim of their tokens or another id of their person record.
    #[rule(len(0, 200))]
    #[schema(example = json!(null))]
    pub family_finder: Option<String>,
    /// The carers' supervising social worker, by the `sub` claim of their tokens or another id of their person record.
    #[rule(len(0, 200))]
    #[schema(example = json!(null))]
    pub supervising_social_worker: Option<String>,
    /// The carers, separated by semicolons. Each is a name, or an id of a person of the kind `carer`.
    #[rule(len(0, 1000))]
    #[schema(example = json!(null))]
    pub carers: Option<String>,
    /// Whether your system restricts the record. True restricts the case; only a person can lift that.
    #[schema(example = false)]
    pub restricted: Option<bool>,
}

/// A care event with your id.
#[dto(both)]
pub struct CareEventSync {
    /// Your id of the event, unique among the child's events of this kind.
    #[rule(len(1, 200))]
    #[schema(example = "R-902")]
    pub id: String,
    /// Kind of event.
    pub kind: CareEventKind,
    /// Date of the event, or its first day.
    pub started_on: Option<NaiveDate>,
    /// Last day. Absent while the event is ongoing.
    pub ended_on: Option<NaiveDate>,
    /// Further fields, depending on the kind.
    #[rule(nested)]
    pub details: Option<CareEventDetails>,
}

/// Sync children with your case system
///
/// Send all that your system holds on each child: details, allocation, and care events such as episodes and reviews. The server
/// finds each case by your id, or else by its reference as an import does. It creates, corrects and withdraws records, and closes
/// or reopens the case when the last episode says so. An edit by a user stays until you send another value.
///
/// Each child's records count as complete up to the day of their last extract, so send all children every night, or set
/// `changesOnly`. A child whom you leave out for 14 days gets a finding under `questions` on the weekly list.
///
/// An invalid value is skipped, alone or with its care event, and the rest is stored: read `notUsed`, `warnings` and each result.
/// If an unusual share of the children would lose records or leave care, those changes wait for `confirm`.
///
/// If `review` is not a complete kind, the reviews count as complete as far as your imported files have them, or up to
/// today once staff enter one.
///
/// A child is `refused` if their id or reference is missing, repeated or another child's, or if their case was merged or
/// disposed of. The whole request returns 422 only for an unknown field, or an error outside `cases`.
///
/// Values are read like the cells of a file. "Full care order" and "C2 - Full care order" are stored as `C2`, and the plan "Long term
/// fostering" as `permanent_fostering`. `NULL` means no value, and `9999-12-31` no date. A value with several meanings is never
/// guessed: `07/04/2025` could be in April or July. Each value that no rule can use has an issue.
///
/// Send a match with adopters as `details.matchedOn` on the event `placed_for_adoption`. Without it the match is unknown.
///
/// A change of staff counts from the day of the sync. To name yourself as staff, you need `cases.write` for the whole council.
///
/// If a child's latest time in care is no longer in your data and you send no `extractedOn`, the child is `held_back` with
/// `care_taken_back`. Send that child again with `extractedOn` or `confirm`.
#[op(post "/v1/councils/{council}/external/{system}/cases", tag = "Integration", also(409))]
async fn sync_cases(
    who: Authz<scope::ImportsWrite>,
    path: Path<SystemPath>,
    body: Partial<CasesSync>,
) -> Reply<Json<SyncResults>> {
    let (context, today) = (who.context(), who.services().today());
    // As in every operation, an invalid body is reported before an unknown council.
    let policy = context.as_ref().ok().and_then(|it| it.policy(today).ok());
    let lists = policy.map_or_else(Vocabulary::shared, |it| it.dictionary().vocabulary().clone());
    let (
        CasesSync { dry_run, confirm, complete_kinds, extracted_on, changes_only, .. },
        mut children,
    ) = off_worker(move || read(body, &lists)).await??;
    let system = system_of(&path.system)?;
    let vocabulary = context?.policy(today)?.dictionary().vocabulary().clone();
    if extracted_on.is_some_and(|day| day > today) {
        let message = "The day of the extract must not be in the future.";
        return Err(ServiceError::invalid("/extractedOn", "in_the_future", message).into());
    }
    let staff = service::name_users(who.services(), &who.caller(), &system, &mut children).await?;
    if !who.scope_of(Right::CasesWrite).all {
        children.iter_mut().for_each(|child| child.leave_out(&who.principal().subject));
    }
    let complete_kinds = match complete_kinds {
        Some(kinds) => kinds,
        None => service::default_kinds(who.services(), &who.caller(), &system, &children).await?,
    };
    let follows_recovery =
        service::follows_recovery(who.services(), &who.caller(), &system).await?;
    let has_many_behind = changes_only
        && service::has_many_behind(who.services(), &who.caller(), &system, &children).await?;
    let sent = Arc::new(SyncRequest {
        follows_recovery,
        has_many_behind,
        vocabulary,
        staff,
        system,
        extracted_on,
        day: extracted_on.unwrap_or(today),
        dry_run,
        confirm,
        changes_only,
        complete_kinds: complete_kinds.iter().map(|kind| kind.as_str().to_owned()).collect(),
        children,
    });
    let results = service::sync(who.services(), &who.caller(), &sent).await?;
    Ok(Json(SyncResults::of(&sent, results)))
}
