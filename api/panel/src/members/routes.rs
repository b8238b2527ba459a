//! Panel members. Permissions: `panel.read` and `panel.manage`.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::{dto, op};
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::Code;
use permanence_core::Finding;
use permanence_core::identifier::owned_id;
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::clearing::Members;
use permanence_http::filters::Filters;
use permanence_http::outcome::{admits, once};
use permanence_http::values::{code, kept, optional_code};
use permanence_http::{
    Changes, Clearable, Created, ETag, Idempotency, IfMatch, Json, Listing, Operations, Page,
    Patch, Path, Query, Reply, Routes, Tagged,
};
use permanence_service::ServiceError;
use permanence_service::access::chairs::check_authority;
use uuid::Uuid;

use super::record::{MemberFilter, PanelMember};
use super::service;
use super::service::{Appointment, MemberChange};
use super::warnings::{on_term, stop_on};
use crate::duties::findings::on_members;

pub fn configure(routes: &mut Routes) {
    routes.add(list_members).add(appoint_member).add(get_member).add(update_member);
}

/// Path of a panel member.
#[dto(path)]
pub struct MemberPath {
    /// Id of the member.
    pub member_id: Uuid,
}

/// Filters of a list of members.
#[dto(query, paged)]
pub struct ListMembers {
    /// Only members of this panel.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanence_panel")]
    pub panel: Option<String>,
    /// Only members in this post. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["panel_chair"]))]
    pub role: Vec<String>,
    /// Only members in office on this date.
    pub on: Option<NaiveDate>,
}

/// An appointment to a panel.
#[dto(input)]
pub struct MemberAppoint {
    /// Panel. Default: the council's first panel.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = json!(null))]
    pub panel: Option<String>,
    /// Post, a code; the panel must have this post.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "panel_chair")]
    pub role: String,
    /// Name of the member of staff.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub name: String,
    /// The council's id for the person.
    #[rule(len(1, 200))]
    #[schema(example = "p-311")]
    pub person_ref: Option<String>,
    /// Post whose holder the person substitutes for.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = json!(null))]
    pub substitute_for: Option<String>,
    /// First day of the term. Default: today.
    #[schema(example = "2026-03-02")]
    pub from_on: Option<NaiveDate>,
    /// Last day of the term. Absent: open-ended.
    #[schema(example = "2027-03-01")]
    pub to_on: Option<NaiveDate>,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "Until the post is filled.")]
    pub note: Option<String>,
    /// Whether the person is independent of the council's service, for a quorum that asks for this.
    #[schema(example = true)]
    pub independent: Option<bool>,
    /// Day on which the person qualified, for a quorum that asks for years of experience. Give a later day to leave out a career break.
    #[schema(example = "2015-07-01")]
    pub qualified_on: Option<NaiveDate>,
    /// Whether to refuse the request if it has `warnings`, so that the user can be asked first. The 422 then has an error with the
    /// code `unusual` for each. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

/// Changes to a term of office.
#[dto(input)]
pub struct MemberUpdate {
    /// Name of the member of staff.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub name: Patch<String>,
    /// The council's id for the person.
    #[rule(len(1, 200))]
    #[schema(example = "p-311")]
    pub person_ref: Patch<String>,
    /// First day of the term.
    #[schema(example = "2026-03-02")]
    pub from_on: Patch<NaiveDate>,
    /// Last day of the term; null makes it open-ended.
    #[schema(example = "2026-09-30")]
    pub to_on: Patch<NaiveDate>,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "Left the council.")]
    pub note: Patch<String>,
    /// Whether the person is independent of the council's service, for a quorum that asks for this.
    #[schema(example = true)]
    pub independent: Option<bool>,
    /// Day on which the person qualified, for a quorum that asks for years of experience. Give a later day to leave out a career break.
    #[schema(example = "2015-07-01")]
    pub qualified_on: Patch<NaiveDate>,
    /// Names of the fields to clear, such as `toOn`; `independent` becomes false.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub clear: Option<Vec<String>>,
    /// Whether to refuse the request if it has `warnings`, so that the user can be asked first. The 422 then has an error with the
    /// code `unusual` for each. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

impl Clearable for MemberUpdate {
    const MEMBERS: Members = Members {
        clearable: &["/personRef", "/toOn", "/note", "/independent", "/qualifiedOn"],
        booleans: &["/independent"],
        ..Members::NONE
    };
}

/// A member of a panel.
#[dto(from(member: &PanelMember, findings: Vec<Finding>))]
pub struct MemberView {
    /// Id of the member.
    pub id: Uuid,
    /// Panel.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_panel")]
    pub panel: String,
    /// Post, a code.
    #[rule(len(1, 80))]
    #[schema(example = "panel_chair")]
    pub role: String,
    /// Name of the member of staff.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub name: String,
    /// The council's id for the person.
    #[rule(len(1, 200))]
    #[schema(example = "p-311")]
    pub person_ref: Option<String>,
    /// Post whose holder the person substitutes for.
    #[rule(len(1, 80))]
    #[schema(example = "panel_chair")]
    pub substitute_for: Option<String>,
    /// First day of the term.
    pub from_on: NaiveDate,
    /// Last day of the term; null if it is open-ended.
    pub to_on: Option<NaiveDate>,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "Until the post is filled.")]
    pub note: Option<String>,
    /// Whether the person is independent of the council's service; absent if it is not recorded.
    pub independent: Option<bool>,
    /// Day from which the person's years of experience count; null if it is not recorded.
    pub qualified_on: Option<NaiveDate>,
    /// Findings of the policy on this appointment and on who else is in office, as the records are today; none after the term.
    #[rule(items(0, 200))]
    #[value(findings)]
    pub findings: Vec<Finding>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["updateMember"]))]
    #[value(Operations::of([("updateMember", Right::PanelManage, true)]))]
    pub operations: Operations,
    /// Time of recording.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Version, to send as `If-Match` when changing the member.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(member.version).into())]
    pub etag: String,
    /// What is unusual about a new or changed appointment. Only in the response to that request, and only if there is anything.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 5))]
    #[value(None)]
    pub warnings: Option<Vec<RecordWarning>>,
}

impl MemberView {
    fn warning(self, all: Vec<RecordWarning>) -> Self {
        Self { warnings: Some(all).filter(|all| !all.is_empty()), ..self }
    }
}

/// List panel members
///
/// Returns all appointments, past ones included, in the order in which they were recorded. With `on`, returns only the
/// members in office on that date.
#[op(get "/v1/councils/{council}/members", tag = "Panel", also(503))]
async fn list_members(
    who: Authz<scope::PanelRead>,
    query: Query<ListMembers>,
    listing: Listing,
) -> Reply<Page<MemberView>> {
    let after = listing.after(&query.0)?;
    let context = who.context()?;
    let mut named = Filters::of_records(&context.council);
    let filter = MemberFilter {
        panel: named.panel("panel", query.panel.as_ref()),
        roles: named.codes("role", &query.role, "roles"),
        on: query.on,
    };
    named.check()?;
    let (found, next) = service::list(&context, filter, after, query.limit).await?;
    let findings = on_members(&context, &found).await?;
    listing.page(found.iter().zip(findings).map(|(one, found)| MemberView::new(one, found)), next)
}

/// Appoint a panel member
///
/// Appoints a member of staff to a post on a panel, or as substitute for the holder of a post. The council's policy
/// defines the posts; a post that the panel does not have returns 422.
///
/// `independent` applies only to this panel. `qualifiedOn` applies to all the person's appointments, and experience counts up
/// to the day of the sitting. A chair cannot appoint themselves, or a chair.
///
/// An appointment gives no role. `warnings` says if the person is unknown, has left or is not known to have a panel role, if a
/// member of that name has the post, or if the term has ended, or begins in more than a year or on the day of a sitting.
#[op(post "/v1/councils/{council}/members", tag = "Panel", also(409, 503))]
async fn appoint_member(
    who: Authz<scope::PanelManage>,
    key: Idempotency,
    body: Json<MemberAppoint>,
) -> Reply<Created<MemberView>> {
    let context = who.context()?;
    let body = body.0;
    if who.chairing().is_some() {
        let panel = context.panel(context.services.today(), body.panel.as_deref())?;
        refuse_to_chair(&who, &panel.code, &body.role)?;
    }
    let new = Appointment {
        panel: optional_code("/panel", body.panel.as_ref())?,
        role: code("/role", &body.role)?,
        name: body.name,
        person_ref: body.person_ref.map(owned_id),
        substitute_for: optional_code("/substituteFor", body.substitute_for.as_ref())?,
        from_on: body.from_on,
        to_on: body.to_on,
        note: body.note,
        independent: body.independent,
        qualified_on: body.qualified_on,
    };
    let is_own = new.person_ref.as_ref() == Some(&context.caller.actor.id);
    check_authority(&context, is_own.then_some("/personRef").as_slice())?;
    // The response is stored with the appointment for repeated requests, so its findings are computed first.
    // Errors are ignored here, because `appoint` reports them.
    let planned: Vec<PanelMember> =
        service::plan(&context, new.clone(), context.work().now).into_iter().collect();
    let findings = on_members(&context, &planned).await?.concat();
    let warnings = match planned.first() {
        Some(term) => on_term(&context, term, None).await?,
        None => Vec::new(),
    };
    let confirmed = stop_on(&warnings, body.refuse_if_unusual.unwrap_or_default());
    let council = context.caller.council.clone();
    let answer = move |member: &PanelMember| {
        let location = format!("/v1/councils/{council}/members/{}", member.id);
        let view = MemberView::new(member, findings.clone()).warning(warnings.clone());
        Ok(Created::new(view, location, member.version))
    };
    let (once, created) = once(&key, &context.caller, answer);
    created(service::appoint(&context, new, confirmed, once).await?)
}

/// Get a panel member
///
/// Returns the current state of the term of office, with its version as `ETag`.
#[op(get "/v1/councils/{council}/members/{memberId}", tag = "Panel", also(503))]
async fn get_member(
    who: Authz<scope::PanelRead>,
    path: Path<MemberPath>,
) -> Reply<Tagged<MemberView>> {
    let context = who.context()?;
    let member = service::get(&context, path.member_id.into()).await?;
    let findings = on_members(&context, std::slice::from_ref(&member)).await?.concat();
    Ok(Tagged::new(MemberView::new(&member, findings), member.version))
}

/// Update a panel member's term
///
/// Applies a JSON merge patch, for example to end the term or to correct a mistake. The panel and the post cannot be
/// changed; create a new appointment instead.
///
/// If you correct `independent` or `qualifiedOn`, the quorum of a sitting changes at once. Recorded decisions keep their quorum
/// until you record the attendance again. `warnings` is as for `appointMember`, and also names a held sitting that the member
/// attended and the term now leaves out.
#[op(patch "/v1/councils/{council}/members/{memberId}", tag = "Panel", also(503))]
async fn update_member(
    who: Authz<scope::PanelManage>,
    path: Path<MemberPath>,
    version: IfMatch,
    body: Changes<MemberUpdate>,
) -> Reply<Tagged<MemberView>> {
    let (context, id) = (who.context()?, path.member_id.into());
    let body = body.0;
    if who.chairing().is_some() {
        let member = service::get(&context, id).await?;
        refuse_to_chair(&who, &member.panel, member.role.as_str())?;
    }
    let change = MemberChange {
        name: kept("/name", body.name)?,
        person_ref: body.person_ref.into_change().map(|it| it.map(owned_id)),
        from_on: kept("/fromOn", body.from_on)?,
        to_on: body.to_on.into_change(),
        note: body.note.into_change(),
        independent: body.independent,
        qualified_on: body.qualified_on.into_change(),
    };
    if context.caller.rights.manages_only_as_chair() {
        let member = service::get(&context, id).await?;
        let field = own_appointment(&member, &change, &context.caller.actor.id);
        check_authority(&context, field.as_slice())?;
    }
    let stops = body.refuse_if_unusual.unwrap_or_default();
    let (member, warnings) = service::update(&context, id, admits(version), change, stops).await?;
    let findings = on_members(&context, std::slice::from_ref(&member)).await?.concat();
    Ok(Tagged::new(MemberView::new(&member, findings).warning(warnings), member.version))
}

/// The field by which a change would give the caller an appointment, or extend their own.
fn own_appointment(member: &PanelMember, change: &MemberChange, me: &str) -> Option<&'static str> {
    let person = change.person_ref.as_ref().unwrap_or(&member.person_ref);
    let is_later =
        |to: Option<NaiveDate>| member.to_on.is_some_and(|old| to.is_none_or(|it| it > old));
    let fields = [
        ("/personRef", *person != member.person_ref),
        ("/fromOn", change.from_on.is_some_and(|it| it < member.from_on)),
        ("/toOn", change.to_on.is_some_and(is_later)),
    ];
    fields.into_iter().find(|it| it.1 && person.as_deref() == Some(me)).map(|it| it.0)
}

/// A chair manages only the other members of their own panels, or they could widen their own access.
fn refuse_to_chair(
    who: &Authz<scope::PanelManage>,
    panel: &Code,
    post: &str,
) -> Result<(), ServiceError> {
    who.chairing().map_or(Ok(()), |it| it.require_panel(panel))?;
    if who.services().chair_posts(who.council()).has(panel.as_str(), post) {
        let message = "Only the panel administrator or the head of service can appoint a chair, or change their term.";
        return Err(ServiceError::invalid("", "post_not_held", message));
    }
    Ok(())
}
