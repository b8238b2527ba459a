//! People whom records refer to. Permissions: `panel.read` and `panel.manage`.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_cases::if_unusual::IfUnusual;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::identifier::{owned_id, spellings};
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::clearing::{Members, cleared};
use permanence_http::outcome::{admits, once};
use permanence_http::problem::{Problem, ProblemCode};
use permanence_http::values::{codes, kept};
use permanence_http::{
    Changes, Clearable, Created, Idempotency, IfMatch, Json, Listing, Page, Patch, Path, Query,
    Reply, Routes, Tagged,
};
use permanence_service::access::chairs::check_authority;
use permanence_service::external::record::ExternalRef;
use uuid::Uuid;

use super::cover::{CoverChanges, LeaveCover};
use super::cover_warnings::warnings;
use super::record::{Person, PersonFilter, PersonKind};
use super::routes_duplicate::with_existing_person;
use super::service::{NewPerson, PersonChanges};
use super::views::{is_manager_of, is_own, manages_people, shown, view};
use super::{authority, service, unusual};

pub use super::views::PersonView;

pub fn configure(routes: &mut Routes) {
    routes.add(list_people).add(create_person).add(get_person).add(update_person);
}

/// Path of a person.
#[dto(path)]
pub struct PersonPath {
    /// Id of the person.
    pub person_id: Uuid,
}

/// Filters of a list of people.
#[dto(query, paged)]
pub struct ListPeople {
    /// Only the person with this id in the council's own systems.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub reference: Option<String>,
    /// Only people of this kind. Repeat the parameter for several.
    #[rule(items(0, 3))]
    pub kind: Vec<PersonKind>,
    /// Only people of this team. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["north"]))]
    pub team: Vec<String>,
    /// Whether to include people who have left.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub include_left: bool,
}

/// A new person.
#[dto(input)]
pub struct PersonCreate {
    /// Id of the person in the council's own systems; for a user, the `sub` claim of their tokens. It must be unique.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub reference: Option<String>,
    /// Name.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub name: String,
    /// Kind of person.
    pub kind: PersonKind,
    /// Roles, codes of the list `roles`.
    #[serde(default)]
    #[rule(items(0, 20))]
    #[schema(example = json!(["social_worker"]))]
    pub roles: Vec<String>,
    /// Team, as in the `teams` that `getMe` returns to its manager.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
    /// Email address.
    #[rule(len(3, 200))]
    #[schema(example = "rowan.ashdown@example.org")]
    pub email: Option<String>,
    /// Telephone number.
    #[rule(len(3, 50))]
    #[schema(example = "01632 960104")]
    pub phone: Option<String>,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "Works from Monday to Wednesday.")]
    pub note: Option<String>,
    /// Ids of the person in other systems.
    #[serde(default)]
    #[rule(items(0, 20), nested)]
    pub external_refs: Vec<ExternalRef>,
    /// Last day in the role.
    #[schema(example = json!(null))]
    pub left_on: Option<NaiveDate>,
    /// For `putExternalPerson`: names of the fields to clear, such as `leftOn`.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub clear: Option<Vec<String>>,
    /// Whether to refuse the request if it would have warnings, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false. `putExternalPerson` ignores it.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

impl PersonCreate {
    pub(super) fn cleared(&self) -> Reply<Vec<String>> {
        let members = [
            ("reference", self.reference.is_some()),
            ("roles", !self.roles.is_empty()),
            ("team", self.team.is_some()),
            ("email", self.email.is_some()),
            ("phone", self.phone.is_some()),
            ("note", self.note.is_some()),
            ("leftOn", self.left_on.is_some()),
        ];
        cleared(self.clear.as_deref(), &members)
    }
}

/// Changes to a person.
#[dto(input)]
pub struct PersonUpdate {
    /// Id of the person in the council's own systems.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub reference: Patch<String>,
    /// Name.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub name: Patch<String>,
    /// Roles, codes of the list `roles`.
    #[rule(items(0, 20))]
    #[schema(example = json!(["social_worker"]))]
    pub roles: Option<Vec<String>>,
    /// Team, as in the `teams` that `getMe` returns to its manager.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Patch<String>,
    /// Email address.
    #[rule(len(3, 200))]
    #[schema(example = "rowan.ashdown@example.org")]
    pub email: Patch<String>,
    /// Telephone number.
    #[rule(len(3, 50))]
    #[schema(example = "01632 960104")]
    pub phone: Patch<String>,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "Works from Monday to Wednesday.")]
    pub note: Patch<String>,
    /// Last day in the role.
    #[schema(example = "2026-09-30")]
    pub left_on: Patch<NaiveDate>,
    /// Ids of the person in other systems; the list replaces the present one.
    #[rule(items(0, 20), nested)]
    pub external_refs: Option<Vec<ExternalRef>>,
    /// Whether the person gets one email a day instead of each by itself. Calendar invitations are always sent at once.
    #[schema(example = true)]
    pub daily_summary: Option<bool>,
    /// Names of the fields to clear, such as `leftOn`.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub clear: Option<Vec<String>>,
    /// The colleague who covers for the person's leave from now on, by user id, email address or name.
    #[rule(len(1, 200))]
    #[schema(example = json!(null))]
    pub covered_by: Patch<String>,
    /// Last day of that cover.
    #[schema(example = json!(null))]
    pub covered_until: Patch<NaiveDate>,
    /// All covers that run today or later, in place of `coveredBy` and `coveredUntil`; the list replaces the present one.
    #[rule(items(0, 20), nested)]
    #[schema(example = json!(null))]
    pub covers: Option<Vec<LeaveCover>>,
    /// Whether to refuse the request if it would have warnings, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

impl Clearable for PersonUpdate {
    const MEMBERS: Members = Members {
        clearable: &[
            "/reference",
            "/team",
            "/email",
            "/phone",
            "/note",
            "/leftOn",
            "/dailySummary",
            "/coveredBy",
            "/coveredUntil",
        ],
        booleans: &["/dailySummary"],
        ..Members::NONE
    };
}

/// List people
///
/// Returns members of staff, carers and others in the order of their names. Records refer to people by `id`, or by
/// `reference`, the id in the council's own systems. Only people who have not left, unless `includeLeft` is set.
#[op(get "/v1/councils/{council}/people", tag = "People")]
async fn list_people(
    who: Authz<scope::PanelRead>,
    query: Query<ListPeople>,
    listing: Listing,
) -> Reply<Page<PersonView>> {
    let after = listing.after(&query.0)?;
    let context = who.context()?;
    let filter = PersonFilter {
        reference: query.reference.clone(),
        kind: query.kind.clone(),
        team: spellings(&query.team),
        active_on: (!query.include_left).then(|| context.services.today()),
    };
    let (found, next) = service::list(&context, filter, after, query.limit).await?;
    listing.page(found.iter().map(|person| view(&context, person)), next)
}

/// Create a person
///
/// Creates the record of a member of staff, a carer or a panel member. The reference must be unique; a second person with the
/// same one returns 409. For a user of this API it is the `sub` claim of their tokens, so that `listTasks` finds what is assigned
/// to them.
///
/// An `integration_client` gets no post from a person's record, a case or an appointment, because it could write those records
/// itself. A chair cannot set `reference`, `externalRefs`, `roles` or `leftOn`.
#[op(post "/v1/councils/{council}/people", tag = "People", also(409))]
async fn create_person(
    who: Authz<scope::PanelManage>,
    key: Idempotency,
    body: Json<PersonCreate>,
) -> Reply<Created<PersonView>> {
    let ask = IfUnusual::sent(body.refuse_if_unusual);
    let context = who.context()?;
    let council = context.caller.council.clone();
    body.cleared()?;
    let new = new_person(body.0)?;
    check_authority(&context, &authority::set_by(&new))?;
    let unusual = Box::pin(unusual::of_new(&context, &new)).await?;
    ask.check(&unusual)?;
    let answer = move |person: &Person| {
        let findings = unusual.iter().filter_map(RecordWarning::finding).collect();
        let location = format!("/v1/councils/{council}/people/{}", person.id);
        Ok(Created::new(PersonView { findings, ..person.into() }, location, person.version))
    };
    let (reference, (once, created)) = (new.reference.clone(), once(&key, &context.caller, answer));
    created(
        with_existing_person(&context, reference, service::create(&context, new, once).await)
            .await?,
    )
}

/// Converts the body of a request into a new person, and validates its codes.
pub(super) fn new_person(body: PersonCreate) -> Reply<NewPerson> {
    Ok(NewPerson {
        roles: codes("/roles", &body.roles)?,
        reference: body.reference,
        name: body.name,
        kind: body.kind,
        team: body.team,
        email: body.email,
        phone: body.phone,
        note: body.note,
        left_on: body.left_on,
        external_refs: body.external_refs,
    })
}

/// Get a person
///
/// Returns the current state of the person, with its version as `ETag`.
#[op(get "/v1/councils/{council}/people/{personId}", tag = "People")]
async fn get_person(
    who: Authz<scope::PanelRead>,
    path: Path<PersonPath>,
) -> Reply<Tagged<PersonView>> {
    let context = who.context()?;
    Ok(shown(&context, &service::get(&context, path.person_id.into()).await?))
}

/// Update a person
///
/// Applies a JSON merge patch: absent fields keep their value, null clears a field. A person who has left keeps their
/// records. This needs the permission `panel.manage`, except that people can set `dailySummary` in their own record.
/// A chair cannot change `reference`, `externalRefs`, `roles`, `leftOn`, or the `team` of a manager.
///
/// `coveredBy` and `coveredUntil` give a colleague the person's unrestricted cases, with their posts, tasks and mail, for example
/// during leave. The person, the manager of their team, the panel administrator and the head of service can set them. Cover lasts
/// for up to a year. To end it early, clear `coveredBy`. To arrange cover ahead, add it to `covers`. Work that cover does not pass
/// on, such as a chair's, gets the warning `cover_without_effect`.
///
/// With `dailySummary`, mail about a change to the person's calendar, or to one of their cases at a sitting, is still sent
/// separately from the summary.
#[op(patch "/v1/councils/{council}/people/{personId}", tag = "People", also(409))]
async fn update_person(
    who: Authz<scope::PanelRead>,
    path: Path<PersonPath>,
    version: IfMatch,
    body: Changes<PersonUpdate>,
) -> Reply<Tagged<PersonView>> {
    let ask = IfUnusual::sent(body.0.refuse_if_unusual);
    let (context, id) = (who.context()?, path.person_id.into());
    let body = body.0;
    let mut changes = PersonChanges {
        reference: body.reference.into_change(),
        name: kept("/name", body.name)?,
        roles: body.roles.map(|roles| codes("/roles", &roles)).transpose()?,
        team: body.team.into_change(),
        email: body.email.into_change(),
        phone: body.phone.into_change(),
        note: body.note.into_change(),
        left_on: body.left_on.into_change(),
        external_refs: body.external_refs,
        external_key: None,
        daily_summary: body.daily_summary,
    };
    let cover = CoverChanges {
        by: body.covered_by.into_change().map(|it| it.map(owned_id)),
        until: body.covered_until.into_change(),
        all: body.covers,
    };
    let (rights, forbidden) =
        (context.caller.rights, |detail| Problem::new(ProblemCode::Forbidden, detail));
    if !(manages_people(&context) && rights.has(Right::CasesWrite) && who.reach().council) {
        let person = service::get(&context, id).await?;
        let (is_own, is_manager) = (is_own(&context, &person), is_manager_of(&context, &person));
        let covers = cover.changes(&person, context.services.today());
        let is_at_work = is_own && !person.has_left(context.services.today());
        if covers && !(is_manager || (is_at_work && rights.has(Right::CasesWrite))) {
            return Err(forbidden(
                "Only the person, the manager of their team, the panel administrator or the head of service can arrange cover.",
            ));
        }
        if !manages_people(&context) {
            let detail = "You can change only the daily summary, in your own record. Ask the panel administrator for other changes.";
            let is_allowed = |own: &PersonChanges| {
                is_own
                    || (is_manager && own.daily_summary.is_none_or(|it| it == person.daily_summary))
            };
            changes =
                changes.only_own(&person).filter(is_allowed).ok_or_else(|| forbidden(detail))?;
        }
    }
    if rights.manages_only_as_chair() {
        let person = service::get(&context, id).await?;
        let changed = authority::changed_by(&changes, &person, &context.caller);
        check_authority(&context, &changed)?;
    }
    let unusual =
        unusual::of_team(&context, changes.team.as_ref().and_then(Option::as_ref)).await?;
    ask.check(&unusual)?;
    let (reference, sends_cover) = (changes.reference.clone().flatten(), cover.is_sent());
    let updated = service::update(&context, id, admits(version), changes, cover).await;
    let person = with_existing_person(&context, reference, updated).await?;
    let mut findings = if sends_cover { warnings(&context, &person).await? } else { Vec::new() };
    findings.extend(unusual.iter().filter_map(RecordWarning::finding));
    Ok(Tagged::new(PersonView { findings, ..view(&context, &person) }, person.version))
}
