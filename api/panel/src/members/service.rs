//! Panel members: who holds which post, and for which term.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::rejection::with_choices;
use permanence_core::rulebook::Panel;
use permanence_service::{
    Admits, CouncilContext, Creation, Fault, Idempotent, ServiceError, Unit, audited, current,
};
use permanence_store::ids::PanelMemberId;

use super::record::{MemberFilter, PanelMember};
use super::store::{panel_member_get, panel_member_list, panel_member_list_of_person};
use super::warnings::{on_term, stop_on};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Appointment {
    /// Panel. Default: the council's first panel.
    pub panel: Option<Code>,
    /// Post, a role code.
    pub role: Code,
    pub name: String,
    /// The council's id for the person.
    pub person_ref: Option<String>,
    /// Post whose holder the person substitutes for.
    pub substitute_for: Option<Code>,
    /// First day of the term. Default: today.
    pub from_on: Option<NaiveDate>,
    /// Last day of the term.
    pub to_on: Option<NaiveDate>,
    pub note: Option<String>,
    pub independent: Option<bool>,
    pub qualified_on: Option<NaiveDate>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MemberChange {
    pub name: Option<String>,
    /// The council's id for the person.
    pub person_ref: Option<Option<String>>,
    /// First day of the term.
    pub from_on: Option<NaiveDate>,
    /// Last day of the term.
    pub to_on: Option<Option<NaiveDate>>,
    pub note: Option<Option<String>>,
    pub independent: Option<bool>,
    pub qualified_on: Option<Option<NaiveDate>>,
}

/// Appoints a person to a post on a panel.
/// `confirmed` is an error if the client asked to be stopped on warnings; it is returned only after all other checks pass.
///
/// # Errors
/// [`ServiceError::Invalid`] if the council's policy does not have the panel or the post, or if the term ends before it
/// starts.
pub async fn appoint(
    context: &CouncilContext,
    new: Appointment,
    confirmed: Result<(), ServiceError>,
    once: Idempotent<PanelMember>,
) -> Result<Creation<PanelMember>, ServiceError> {
    let work = context.work();
    let planned = plan(context, new, work.now);
    work.create(once, async move |unit| {
        let member = planned?;
        refuse_second_term(unit, &member, None).await?;
        confirmed?;
        unit.create(&member, None).await?;
        Ok(member)
    })
    .await
}

pub(super) fn plan(
    context: &CouncilContext,
    new: Appointment,
    now: DateTime<Utc>,
) -> Result<PanelMember, ServiceError> {
    let from_on = new.from_on.unwrap_or_else(|| context.services.today());
    // The posts are those of the policy on the first day of the term.
    let panel = context.panel(from_on, new.panel.as_ref().map(Code::as_str))?;
    let mut faults = Vec::new();
    faults.extend(no_post(panel, "/role", &new.role));
    if let Some(role) = &new.substitute_for {
        faults.extend(no_post(panel, "/substituteFor", role));
    }
    faults.extend(no_name(Some(&new.name)));
    faults.extend(ends_early(from_on, new.to_on));
    faults.extend(not_yet_qualified(context, new.qualified_on));
    if !faults.is_empty() {
        return Err(ServiceError::Invalid(faults));
    }
    Ok(PanelMember {
        id: PanelMemberId::generate(),
        panel: panel.code.clone(),
        role: new.role,
        name: new.name,
        person_ref: new.person_ref,
        substitute_for: new.substitute_for,
        from_on,
        to_on: new.to_on,
        note: new.note,
        independent: new.independent,
        qualified_on: new.qualified_on,
        version: 1,
        created_at: now,
        updated_at: now,
    })
}

fn no_post(panel: &Panel, pointer: &str, role: &Code) -> Option<Fault> {
    // Every panel needs an appointed chair, also if none of its members' posts chairs it.
    let mut chairs = panel.chair.iter().chain(panel.sessions.iter().flat_map(|it| &it.chair));
    let has_chair = chairs.any(|chair| panel.members.iter().any(|post| post.role == *chair));
    let there = panel.members.iter().any(|post| post.role == *role)
        || (*role == *PANEL_CHAIR && !has_chair);
    let posts = panel.members.iter().map(|it| it.role.as_str());
    let posts = posts.chain((!has_chair).then_some(PANEL_CHAIR));
    let message = with_choices("The panel does not have this post.", posts);
    (!there).then(|| Fault::new(pointer, "unknown_code", message))
}

fn no_name(name: Option<&String>) -> Option<Fault> {
    let is_blank = name.is_some_and(|it| it.trim().is_empty());
    is_blank.then(|| Fault::new("/name", "required", "Give the member's name."))
}

fn ends_early(from_on: NaiveDate, to_on: Option<NaiveDate>) -> Option<Fault> {
    let early = to_on.is_some_and(|to_on| to_on < from_on);
    early.then(|| {
        Fault::new("/toOn", "before_its_start", "The last day of the term is before its first day.")
    })
}

fn not_yet_qualified(context: &CouncilContext, on: Option<NaiveDate>) -> Option<Fault> {
    let message = "The day of qualifying must not be in the future.";
    let is_ahead = on.is_some_and(|on| on > context.services.today());
    is_ahead.then(|| Fault::new("/qualifiedOn", "in_the_future", message))
}

pub async fn get(context: &CouncilContext, id: PanelMemberId) -> Result<PanelMember, ServiceError> {
    let found = context.read(async |conn, council| panel_member_get(conn, council, id).await);
    found.await?.ok_or(ServiceError::NotFound)
}

/// Lists members. Also returns the cursor of the next page, if there is one.
pub async fn list(
    context: &CouncilContext,
    filter: MemberFilter,
    after: Option<PanelMemberId>,
    limit: u16,
) -> Result<(Vec<PanelMember>, Option<PanelMemberId>), ServiceError> {
    let key = |member: &PanelMember| member.id;
    let page = context.work().page(limit, key, async move |conn, caller, rows| {
        panel_member_list(conn, &caller.council, &filter, after, rows).await
    });
    page.await
}

/// Updates a term of office, for example to end it or to correct a mistake.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Invalid`] if the term ends before it starts.
pub async fn update(
    context: &CouncilContext,
    id: PanelMemberId,
    admits: Admits,
    change: MemberChange,
    stops_on_warnings: bool,
) -> Result<(PanelMember, Vec<RecordWarning>), ServiceError> {
    let fault = not_yet_qualified(context, change.qualified_on.flatten());
    if let Some(fault) = fault.or_else(|| no_name(change.name.as_ref())) {
        return Err(ServiceError::Invalid(vec![fault]));
    }
    let stored = get(context, id).await?;
    let warnings =
        on_term(context, &changed(stored.clone(), change.clone()), Some(&stored)).await?;
    let confirmed = stop_on(&warnings, stops_on_warnings);
    let write = context.work().write(async move |unit| {
        let before = current(panel_member_get(unit.tx, unit.council, id).await?, &admits)?;
        let after = changed(before.clone(), change);
        if let Some(fault) = ends_early(after.from_on, after.to_on) {
            return Err(ServiceError::Invalid(vec![fault]));
        }
        if after == before {
            return Ok(before);
        }
        refuse_second_term(unit, &after, Some(&before)).await?;
        confirmed?;
        unit.update(after, None).await
    });
    Ok((write.await?, warnings))
}

/// Refuses a term on whose days the person has that post already. Terms that overlapped `before` can still be corrected.
async fn refuse_second_term(
    unit: &mut Unit<'_>,
    term: &PanelMember,
    before: Option<&PanelMember>,
) -> Result<(), ServiceError> {
    let Some(person) = &term.person_ref else { return Ok(()) };
    let others = panel_member_list_of_person(unit.tx, unit.council, person).await?;
    let is_new_repeat =
        |other: &PanelMember| repeats(term, other) && !before.is_some_and(|it| repeats(it, other));
    let message = "This person has this post on some of these days already. Change that appointment instead, or begin after its last day.";
    match others.iter().any(is_new_repeat) {
        true => Err(ServiceError::invalid("/fromOn", "already_exists", message)),
        false => Ok(()),
    }
}

fn repeats(term: &PanelMember, other: &PanelMember) -> bool {
    term.person_ref == other.person_ref && term.shares_post_with(other)
}

fn changed(member: PanelMember, change: MemberChange) -> PanelMember {
    PanelMember {
        name: change.name.unwrap_or(member.name),
        person_ref: change.person_ref.unwrap_or(member.person_ref),
        from_on: change.from_on.unwrap_or(member.from_on),
        to_on: change.to_on.unwrap_or(member.to_on),
        note: change.note.unwrap_or(member.note),
        independent: change.independent.or(member.independent),
        qualified_on: change.qualified_on.unwrap_or(member.qualified_on),
        ..member
    }
}

audited!(PanelMember as PANEL_MEMBER);
