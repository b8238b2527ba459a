//! Warns of the work that cover for leave does not pass on to the colleague, such as chairing or a seat on a panel.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_core::{Code, CouncilCode, Effect, Finding};
use permanence_service::access::chairs::ChairPosts;
use permanence_service::access::cover::CoverPeriod;
use permanence_service::access::store_cover::opens_a_case;
use permanence_service::case_people::{COLUMNS, is_same_post};
use permanence_service::codes::label;
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::{Conn, StoreError};

use super::cover::can_cover;
use super::record::Person;
use super::store::person_find_by_reference;
use super::store_users::roles_used;
use crate::members::store::panel_member_list_of_person;

const WITHOUT_EFFECT: &str = "cover_without_effect";

const FOR_CHAIR: &str = "Cover does not pass on the work of a chair. Appoint the colleague as a deputy chair for the time of the leave, or list them as chair in a sitting's attendance.";
const FOR_MEMBER: &str = "Cover does not pass on a seat on a panel. Appoint the colleague as a substitute, or add them to a sitting's attendance.";
const FOR_MANAGER: &str = "Cover opens only the cases that name this person. If they manage a team, give their record the role of team manager and that team.";

/// A warning for each kind of a person's work that their cover does not pass on, with what to do instead, and for each colleague
/// who may be unable to take it.
pub(super) async fn warnings(
    context: &CouncilContext,
    person: &Person,
) -> Result<Vec<Finding>, ServiceError> {
    let today = context.services.today();
    let mut covers = person.covers();
    covers.retain(|it| today <= it.period.until);
    let (Some(cover), Some(last)) = (covers.first(), covers.last()) else { return Ok(Vec::new()) };
    let (absent, first_day) = (cover.absent.clone(), cover.period.from.unwrap_or(today).max(today));
    let periods = covers.iter().map(|it| it.period.clone()).collect_vec();
    let read = context.work().list(async move |conn, caller| {
        let council = &caller.council;
        let terms = panel_member_list_of_person(conn, council, &absent).await?;
        let has_cases = opens_a_case(conn, council, &absent, first_day).await?;
        let mut doubts = Vec::new();
        for period in &periods {
            doubts.extend(doubt_about_colleague(conn, council, period, today).await?);
        }
        Ok::<_, StoreError>((terms, roles_used(conn, council, &absent).await?, has_cases, doubts))
    });
    let (mut terms, used, has_cases, doubts) = read.await?;
    terms.retain(|it| it.from_on <= last.period.until && it.to_on.is_none_or(|to| first_day <= to));
    let policy = context.policy(today)?;
    let chairs = ChairPosts::of(policy);
    let mut messages = Vec::new();
    for term in &terms {
        let is_chair = chairs.has(term.panel.as_str(), term.role.as_str());
        messages.push(if is_chair { FOR_CHAIR } else { FOR_MEMBER }.to_owned());
    }
    let recorded = person.roles.iter().map(Code::as_str);
    for post in recorded.chain(used.iter().map(|it| it.as_str())) {
        let mut of_cases = COLUMNS.iter().map(|it| it.1).chain([SOCIAL_WORKER]);
        if ChairPosts::is_general(post) {
            messages.push(FOR_CHAIR.to_owned());
        } else if post == Role::PanelMember.as_str() {
            messages.push(FOR_MEMBER.to_owned());
        } else if !of_cases.any(|it| is_same_post(it, post)) {
            messages.push(format!(
                "Cover passes on only the posts that a case or a team gives, and not this one: {}. Give the colleague that post or role for the time of the leave.",
                label(policy, post)
            ));
        }
    }
    let is_manager =
        person.roles.iter().any(|it| *it == *TEAM_MANAGER) || used.contains(&Role::TeamManager);
    let has_no_post = person.roles.is_empty() && messages.is_empty() && !has_cases;
    if cover.team.is_none() && (is_manager || has_no_post) {
        messages.push(FOR_MANAGER.to_owned());
    }
    messages.extend(doubts);
    let finding = |message: String| {
        Some(Finding::new(Code::new(WITHOUT_EFFECT).ok()?, Effect::Flag, message))
    };
    Ok(messages.into_iter().unique().filter_map(finding).collect())
}

async fn doubt_about_colleague(
    conn: &mut Conn,
    council: &CouncilCode,
    period: &CoverPeriod,
    today: NaiveDate,
) -> Result<Option<String>, StoreError> {
    let Some(colleague) = person_find_by_reference(conn, council, &period.by).await? else {
        return Ok(None);
    };
    let is_away = |own: &CoverPeriod| today <= own.until && own.overlaps(period);
    let doubt = if colleague.left_on.is_some_and(|last| last < period.until) {
        "leaves before this cover ends. Choose someone else for the remaining days."
    } else if colleague.cover_periods().iter().any(is_away) {
        "is on leave for some of these days, and their own cover does not get these children. Choose someone else for those days."
    } else if !can_cover(Some(&colleague), &roles_used(conn, council, &period.by).await?) {
        "is not known to be a social worker or a manager. They get the children only if they sign in as one."
    } else {
        return Ok(None);
    };
    Ok(Some(format!("{} {doubt}", colleague.name)))
}
