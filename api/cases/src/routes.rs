//! Cases. Permissions: `cases.read` and `cases.write`, within the caller's scope.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::{dto, op};
use permanence_core::identifier::spellings;
use permanence_http::auth::{Authz, scope};
use permanence_http::clearing::{Members, cleared};
use permanence_http::outcome::{admits, naming_duplicate, once};
use permanence_http::problem::Problem;
use permanence_http::{
    Changes, Clearable, Created, Idempotency, IfMatch, Json, Listing, Page, Patch, Path, Query,
    Reply, Routes, Tagged,
};
use permanence_service::external::record::ExternalRef;
use permanence_service::{Caller, ServiceError};

use crate::if_unusual::IfUnusual;
use crate::record::{Case, CaseKind, CaseStatus};
use crate::retention::service::{self as retention, RetentionFilter};
use crate::retention::views::tag;
use crate::service::{CaseChanges, CaseQuestion, NewCase};
use crate::store::Details;
use crate::store::{CaseCursor, CaseFilter, CaseSort};
use crate::views::{CaseOffers, CaseView};
use crate::views_people::{self, CasePersonEntry};
use crate::views_warnings::RecordWarning;
use crate::{service, unusual};

pub use crate::routes_path::CasePath;

pub fn configure(routes: &mut Routes) {
    routes.add(list_cases).add(create_case).add(update_case);
}

/// Filters and sort order of a list of cases.
#[dto(query, paged)]
pub struct ListCases {
    /// Only cases with this status. Repeat the parameter for several.
    #[rule(items(0, 2))]
    pub status: Vec<CaseStatus>,
    /// Only cases of this social worker. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["sw-104"]))]
    pub social_worker: Vec<String>,
    /// Only cases of this team. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["north"]))]
    pub team: Vec<String>,
    /// Only cases of this service. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["children_in_care"]))]
    pub service: Vec<String>,
    /// Only the case with this council reference, or the one into which that case was merged.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: Option<String>,
    /// Only cases changed at or after this time. A new or changed record, such as a booking, a paper or a decision, is a change of
    /// its case.
    pub updated_from_at: Option<DateTime<Utc>>,
    /// Only closed cases whose retention period has ended before this day, also those on hold. Merged duplicates are left out.
    #[schema(example = "2027-04-01")]
    pub disposal_due_on: Option<NaiveDate>,
    /// Only cases whose records show an adoption, or only the others. Merged duplicates are left out.
    pub adopted: Option<bool>,
    /// Only carers' cases, or only children's. A case without a `kind` counts as a child's.
    pub kind: Option<CaseKind>,
    /// Sort order; a leading minus reverses it. Default: `createdAt`.
    #[rule(len(1, 20), pattern = "^-?(createdAt|reference|familyName|updatedAt)$")]
    #[schema(example = "familyName")]
    pub sort: Option<String>,
}

/// A new case.
#[dto(input)]
pub struct CaseCreate {
    /// The council's reference for the case. It must be unique; imports match cases by it.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Given names.
    #[rule(len(1, 200))]
    #[schema(example = "Wren")]
    pub given_name: Option<String>,
    /// Family name.
    #[rule(len(1, 200))]
    #[schema(example = "Finch")]
    pub family_name: Option<String>,
    /// Date of birth.
    #[schema(example = "2017-05-04")]
    pub date_of_birth: Option<NaiveDate>,
    /// Sex as recorded by the council.
    #[rule(len(1, 50))]
    #[schema(example = "female")]
    pub sex: Option<String>,
    /// Social worker, by the id in the `sub` claim of their tokens.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub social_worker: Option<String>,
    /// Team, as in the `teams` that `getMe` returns to its manager.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
    /// Service responsible for the case.
    #[rule(len(1, 200))]
    #[schema(example = "children_in_care")]
    pub service: Option<String>,
    /// Ids of the case in other systems.
    #[serde(default)]
    #[rule(items(0, 20), nested)]
    pub external_refs: Vec<ExternalRef>,
    /// For `putExternalCase`: names of the fields to clear, such as `socialWorker`.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub clear: Option<Vec<String>>,
    /// The child's people, such as the reviewing officer and the carers; the list replaces the present one. Staff on it get
    /// the case as their own, its tasks for their role, and its mail. The social worker changes only if the list has one.
    #[rule(items(0, 50), nested)]
    #[schema(example = json!(null))]
    pub people: Option<Vec<CasePersonEntry>>,
    /// Whose case it is. A carer must be an adult.
    pub kind: Option<CaseKind>,
    /// Whether to refuse the request if it would have warnings, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false. `putExternalCase` ignores it.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

impl CaseCreate {
    pub(super) fn cleared(&self) -> Reply<Vec<String>> {
        let members = [
            ("givenName", self.given_name.is_some()),
            ("familyName", self.family_name.is_some()),
            ("dateOfBirth", self.date_of_birth.is_some()),
            ("sex", self.sex.is_some()),
            ("socialWorker", self.social_worker.is_some()),
            ("team", self.team.is_some()),
            ("service", self.service.is_some()),
            ("kind", self.kind.is_some()),
        ];
        cleared(self.clear.as_deref(), &members)
    }
}

/// Changes to a case.
#[dto(input)]
pub struct CaseUpdate {
    /// The council's reference for the case.
    #[rule(len(1, 100))]
    #[serde(default, deserialize_with = "permanence_http::given")]
    #[schema(example = "CH-20417", value_type = String, required = false)]
    pub reference: Option<String>,
    /// Given names.
    #[rule(len(1, 200))]
    #[schema(example = "Wren")]
    pub given_name: Patch<String>,
    /// Family name.
    #[rule(len(1, 200))]
    #[schema(example = "Finch")]
    pub family_name: Patch<String>,
    /// Date of birth.
    #[schema(example = "2017-05-04")]
    pub date_of_birth: Patch<NaiveDate>,
    /// Sex as recorded by the council.
    #[rule(len(1, 50))]
    #[schema(example = "female")]
    pub sex: Patch<String>,
    /// Social worker, by the id in the `sub` claim of their tokens.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub social_worker: Patch<String>,
    /// Team, as in the `teams` that `getMe` returns to its manager.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Patch<String>,
    /// Service responsible for the case.
    #[rule(len(1, 200))]
    #[schema(example = "children_in_care")]
    pub service: Patch<String>,
    /// Ids of the case in other systems; the list replaces the present one.
    #[rule(items(0, 20), nested)]
    pub external_refs: Option<Vec<ExternalRef>>,
    /// Reason for the change, recorded in the history; not a field of the case.
    #[rule(len(1, 2000))]
    #[schema(example = "The family moved.")]
    pub why: Option<String>,
    /// Names of the fields to clear, such as `socialWorker`.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub clear: Option<Vec<String>>,
    /// The child's people, such as the reviewing officer and the carers; the list replaces the present one. Staff on it get
    /// the case as their own, its tasks for their role, and its mail. The social worker changes only if the list has one.
    #[rule(items(0, 50), nested)]
    #[schema(example = json!(null))]
    pub people: Option<Vec<CasePersonEntry>>,
    /// Whose case it is. It cannot be `carer` if the case has records of a child in care.
    pub kind: Patch<CaseKind>,
    /// Whether to refuse the request if it would have warnings, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

impl Clearable for CaseUpdate {
    const MEMBERS: Members = Members {
        clearable: &[
            "/givenName",
            "/familyName",
            "/dateOfBirth",
            "/sex",
            "/socialWorker",
            "/team",
            "/service",
            "/kind",
        ],
        ..Members::NONE
    };
}

/// List cases
///
/// Returns the cases within the caller's scope: a social worker's own cases, those of a manager's teams, the cases on a
/// panel member's sittings, or all cases of the council. To find a child by name or date of birth use `searchCases`,
/// which keeps personal data out of URLs.
///
/// A case in the list has its `retention` only if you filter by `disposalDueOn` or `adopted`.
#[op(get "/v1/councils/{council}/cases", tag = "Cases")]
async fn list_cases(
    who: Authz<scope::CasesRead>,
    query: Query<ListCases>,
    listing: Listing,
) -> Reply<Page<CaseView>> {
    let (sort, descending) = order(query.sort.as_deref());
    let question = CaseQuestion {
        after: listing.after::<CaseCursor>(&query.0)?,
        filter: CaseFilter {
            status: query.status.clone(),
            kind: query.kind,
            social_worker: spellings(&query.social_worker),
            team: spellings(&query.team),
            service: spellings(&query.service),
            reference: query.reference.clone(),
            updated_from: query.updated_from_at,
            ..CaseFilter::default()
        },
        sort,
        descending,
        limit: query.limit,
    };
    let caller = who.caller();
    let offers = CaseOffers::of_list(who.services(), &caller);
    let wanted = RetentionFilter { due_on: query.disposal_due_on, adopted: query.adopted };
    if wanted != RetentionFilter::default() {
        let (cases, next) = retention::list(who.services(), &caller, question, wanted).await?;
        return listing.complete(who.sees_all()).page(
            cases.iter().map(|(case, it)| {
                CaseView::new(case, Some(it), &caller.access.seal).checked(case, &offers)
            }),
            next,
        );
    }
    let (cases, next) =
        service::list(who.services(), &caller, question, Vec::new(), None, Details::Shown).await?;
    listing.complete(who.sees_all()).page(
        cases.iter().map(|it| CaseView::new(it, None, &caller.access.seal).checked(it, &offers)),
        next,
    )
}

/// Create a case
///
/// Creates the record of one child. The council's reference must be unique. If another case has it, the response is 409, and
/// `Location` has that case's address if the caller may see it. A caller limited to their own cases becomes the case's social
/// worker, unless the request names another one; the case must then belong to one of the caller's teams.
///
/// A new case without a `team` gets the team in its social worker's record. If a child's case was disposed of and the child has
/// left care, imports and syncs create no case for them, unless you first create it here.
///
/// For a panel's request about a carer, create a case in the carer's name with the `kind` `carer`. It is on no list of children and
/// in no figure about them. Without `kind`, an adult's case counts as a carer's once it has bookings, all of them about a carer,
/// and no care events.
#[op(post "/v1/councils/{council}/cases", tag = "Cases", also(409))]
async fn create_case(
    who: Authz<scope::CasesWrite>,
    key: Idempotency,
    body: Json<CaseCreate>,
) -> Reply<Created<CaseView>> {
    let ask = IfUnusual::sent(body.refuse_if_unusual);
    let caller = who.caller();
    let (council, seal) = (caller.council.clone(), caller.access.seal.clone());
    let kept = retention::of_new_case(who.services(), &caller, body.date_of_birth).await?;
    let offers = CaseOffers::of_one(who.services(), &caller, None).await;
    body.cleared()?;
    let people =
        views_people::read(&who, body.people.as_deref(), body.social_worker.clone().map(Some))?;
    let new = NewCase::from(body.0);
    let warnings = Box::pin(unusual::of_new_case(&who.context()?, &new, &people)).await?;
    ask.check(&warnings)?;
    let answer = move |case: &Case| {
        let location = format!("/v1/councils/{council}/cases/{}", case.id);
        let mut view = CaseView::new(case, Some(&kept), &seal).checked(case, &offers);
        view.warnings = RecordWarning::joined(None, warnings.clone());
        Ok(Created::with_tag(view, location, &tag(case, &kept)))
    };
    let (once, created) = once(&key, &caller, answer);
    let made = service::create(who.services(), &caller, new, people, once).await;
    created(made.map_err(|error| with_location_of_duplicate(error, &caller))?)
}

/// Update a case
///
/// Applies a JSON merge patch: absent fields keep their value, null clears a field. Callers limited to their own
/// cases cannot reassign a case if that would end their access to it.
///
/// Staff in `people` who are not the child's social worker or manager cannot change the kind, date of birth, team,
/// service, staff or episodes of care. Nor can they withdraw a booking, or close, reopen or merge the case. They get
/// `post_not_held`.
///
/// Without `panel.manage`, you cannot add yourself to `people` in a post that your token lacks. A carer stays in `people` until
/// you remove them.
///
/// You can name the new carers' supervising social worker up to four weeks before a child moves. That worker keeps their access
/// after the move if you named them in place of the former one, or if the child had no foster carers.
#[op(patch "/v1/councils/{council}/cases/{caseId}", tag = "Cases", also(409))]
async fn update_case(
    who: Authz<scope::CasesWrite>,
    path: Path<CasePath>,
    version: IfMatch,
    body: Changes<CaseUpdate>,
) -> Reply<Tagged<CaseView>> {
    let ask = IfUnusual::sent(body.0.refuse_if_unusual);
    let (caller, id) = (who.caller(), path.case_id.into());
    let body = body.0;
    let (changes, why, admits) = (CaseChanges::from(&body), body.why, admits(version));
    let people = views_people::read(&who, body.people.as_deref(), changes.social_worker.clone())?;
    let warnings = Box::pin(unusual::of_change(&who.context()?, id, &changes, &people)).await?;
    ask.check(&warnings)?;
    let case = service::update(who.services(), &caller, id, admits, changes, people, why).await;
    let case = case.map_err(|error| with_location_of_duplicate(error, &caller))?;
    let mut view = CaseView::tagged(who.services(), &caller, &case).await?;
    view.body.warnings = RecordWarning::joined(None, warnings);
    Ok(view)
}

/// Converts an error; if another case has the reference, adds that case's address as `Location`.
pub(super) fn with_location_of_duplicate(error: ServiceError, caller: &Caller) -> Problem {
    let first = if let ServiceError::AlreadyExists(id) = error { id } else { None };
    naming_duplicate(error, "/reference", "Another case has this reference.")
        .naming(caller, "cases", first)
}

fn order(sort: Option<&str>) -> (CaseSort, bool) {
    let text = sort.unwrap_or("createdAt");
    let sort = match text.trim_start_matches('-') {
        "reference" => CaseSort::Reference,
        "familyName" => CaseSort::FamilyName,
        "updatedAt" => CaseSort::Updated,
        _ => CaseSort::Created,
    };
    (sort, text.starts_with('-'))
}

impl From<CaseCreate> for NewCase {
    fn from(body: CaseCreate) -> Self {
        Self {
            reference: body.reference,
            given_name: body.given_name,
            family_name: body.family_name,
            date_of_birth: body.date_of_birth,
            sex: body.sex,
            social_worker: body.social_worker,
            team: body.team,
            service: body.service,
            external_refs: body.external_refs,
            kind: body.kind,
        }
    }
}

impl From<&CaseUpdate> for CaseChanges {
    fn from(body: &CaseUpdate) -> Self {
        Self {
            reference: body.reference.clone(),
            given_name: body.given_name.clone().into_change(),
            family_name: body.family_name.clone().into_change(),
            date_of_birth: body.date_of_birth.into_change(),
            sex: body.sex.clone().into_change(),
            social_worker: body.social_worker.clone().into_change(),
            team: body.team.clone().into_change(),
            service: body.service.clone().into_change(),
            kind: body.kind.into_change(),
            external_refs: body.external_refs.clone(),
            external_key: None,
        }
    }
}
