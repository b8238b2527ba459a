//! Cover for leave: a colleague has a person's unrestricted cases, posts and tasks until a day.

use chrono::{Months, NaiveDate};
use itertools::Itertools as _;
use permanence_cases::users::{PERSON_UNKNOWN, user_id};
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_core::{Code, Effect, Finding};
use permanence_service::access::chairs::ChairPosts;
use permanence_service::access::store_cover::opens_a_case;
use permanence_service::case_people::{COLUMNS, is_same_post};
use permanence_service::codes::label;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::StoreError;

use super::record::Person;
use super::store_users::roles_used;
use crate::members::store::panel_member_list_of_person;

const WITHOUT_EFFECT: &str = "cover_without_effect";

const FOR_CHAIR: &str = "Cover does not pass on the work of a chair. Appoint the colleague as a deputy chair for the time of the leave, or list them as chair in a sitting's attendance.";
const FOR_MEMBER: &str = "Cover does not pass on a seat on a panel. Appoint the colleague as a substitute, or add them to a sitting's attendance.";
const FOR_MANAGER: &str = "Cover opens only the cases that name this person. If they manage a team, give their record the role `team_manager` and that `team`.";
const LONGEST: Months = Months::new(12);

/// `None` keeps a field, and `Some(None)` clears it.
#[derive(Debug, Clone, Default)]
pub(super) struct CoverChanges {
    pub(super) by: Option<Option<String>>,
    pub(super) until: Option<Option<NaiveDate>>,
}

impl CoverChanges {
    /// Whether it differs from the record. A client may send back what it has read.
    pub(super) fn changes(&self, person: &Person) -> bool {
        self.by.as_ref().is_some_and(|it| *it != person.covered_by)
            || self.until.is_some_and(|it| it != person.covered_until)
    }

    /// Clearing either field ends the cover.
    pub(super) async fn apply_in_txn(
        self,
        unit: &mut Unit<'_>,
        person: &mut Person,
    ) -> Result<(), ServiceError> {
        if !self.changes(person) {
            return Ok(());
        }
        let (before, today) =
            ((person.covered_by.take(), person.covered_until.take()), local_day(unit.now));
        if self.by == Some(None) || (self.by.is_none() && self.until == Some(None)) {
            return Ok(());
        }
        let refused = |pointer, code, message| Err(ServiceError::invalid(pointer, code, message));
        let Some(text) = self.by.flatten().or(before.0) else {
            return refused("/coveredBy", "required", "Name the colleague who covers.");
        };
        let until = match self.until.unwrap_or(before.1) {
            None => return refused("/coveredUntil", "required", "Cover needs a last day."),
            Some(day) if day < today => {
                return refused(
                    "/coveredUntil",
                    "in_the_past",
                    "The last day must not be in the past. To end cover now, clear `coveredBy`.",
                );
            }
            day if day > today.checked_add_months(LONGEST) => {
                return refused(
                    "/coveredUntil",
                    "in_the_future",
                    "Cover lasts for at most a year. For longer, reallocate the cases.",
                );
            }
            day => day,
        };
        match user_id(unit.tx, unit.council, &text, today).await? {
            None => refused(
                "/coveredBy",
                PERSON_UNKNOWN,
                "No user has this id, email address or name, or several do. Give the user id of a recorded person.",
            ),
            _ if person.reference.is_none() => refused(
                "/reference",
                "required",
                "Without a user id this person has no cases to cover.",
            ),
            by if by == person.reference => {
                refused("/coveredBy", "contradiction", "A person cannot cover for themselves.")
            }
            by => {
                (person.covered_by, person.covered_until) = (by, until);
                Ok(())
            }
        }
    }
}

/// A warning for each kind of a person's work that their cover does not pass on, with what to do instead.
pub(super) async fn warnings(
    context: &CouncilContext,
    person: &Person,
) -> Result<Vec<Finding>, ServiceError> {
    let today = context.services.today();
    let Some(cover) = person.cover().filter(|it| today <= it.until) else { return Ok(Vec::new()) };
    let (absent, as_of) = (cover.absent.clone(), context.services.today());
    let read = context.work().list(async move |conn, caller| {
        let terms = panel_member_list_of_person(conn, &caller.council, &absent).await?;
        let has_cases = opens_a_case(conn, &caller.council, &absent, as_of).await?;
        Ok::<_, StoreError>((terms, roles_used(conn, &caller.council, &absent).await?, has_cases))
    });
    let (mut terms, used, has_cases) = read.await?;
    terms.retain(|it| it.from_on <= cover.until && it.to_on.is_none_or(|to| today <= to));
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
    let finding = |message: String| {
        Some(Finding::new(Code::new(WITHOUT_EFFECT).ok()?, Effect::Flag, message))
    };
    Ok(messages.into_iter().unique().filter_map(finding).collect())
}
