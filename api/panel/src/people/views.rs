//! A person as the API returns them, with what the caller may change.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_core::Finding;
use permanence_http::auth::{Right, Role};
use permanence_http::{ETag, Operations, Tagged};
use permanence_service::CouncilContext;
use permanence_service::external::record::ExternalRef;
use uuid::Uuid;

use super::cover::LeaveCover;
use super::record::{Person, PersonKind};

/// A person whom records refer to.
#[dto(from(person: &Person))]
pub struct PersonView {
    /// Unique id.
    pub id: Uuid,
    /// Id of the person in the council's own systems; for a user, the `sub` claim of their tokens.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub reference: Option<String>,
    /// Name.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub name: String,
    /// Kind of person.
    pub kind: PersonKind,
    /// Roles.
    #[rule(items(0, 20))]
    #[schema(example = json!(["social_worker"]))]
    pub roles: Vec<String>,
    /// Team.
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
    /// Last day in the role; null while the person is active.
    pub left_on: Option<NaiveDate>,
    /// Ids of the person in other systems.
    #[rule(items(0, 1000))]
    pub external_refs: Vec<ExternalRef>,
    /// Whether the person gets one email a day instead of each by itself.
    pub daily_summary: bool,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["updatePerson"]))]
    #[value(operations(true))]
    pub operations: Operations,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Version, to send as `If-Match` when changing the person.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(person.version).into())]
    pub etag: String,
    /// The user id of the colleague who covers for the person's leave now, or did last.
    #[rule(len(1, 200))]
    #[schema(example = "sw-105")]
    #[value(None)]
    pub covered_by: Option<String>,
    /// Last day of that cover.
    #[value(None)]
    pub covered_until: Option<NaiveDate>,
    /// The covers that run today or later, in order.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    #[value(Vec::new())]
    pub covers: Vec<LeaveCover>,
    /// Warnings about a change; empty when the person is only read.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    #[value(Vec::new())]
    pub findings: Vec<Finding>,
}

pub(super) fn is_own(context: &CouncilContext, person: &Person) -> bool {
    person.reference.as_ref() == Some(&context.caller.actor.id)
}

pub(super) fn is_manager_of(context: &CouncilContext, person: &Person) -> bool {
    person.team.as_ref().is_some_and(|team| context.caller.scope.teams.contains(team))
}

/// Whether the caller may manage people. A chair may do so only while in office.
pub(super) fn manages_people(context: &CouncilContext) -> bool {
    let rights = context.caller.rights;
    rights.has(Right::PanelManage)
        && (rights.has_role(Role::PanelAdministrator)
            || context.caller.access.chairing.as_ref().is_none_or(|it| it.is_in_office()))
}

pub(super) fn view(context: &CouncilContext, person: &Person) -> PersonView {
    let may_change =
        manages_people(context) || is_own(context, person) || is_manager_of(context, person);
    let today = context.services.today();
    let (covered_by, covered_until) = person.begun_cover(today).map(|it| (it.by, it.until)).unzip();
    PersonView {
        operations: operations(may_change),
        covered_by,
        covered_until,
        covers: LeaveCover::all(person, today),
        ..PersonView::from(person)
    }
}

fn operations(may_change: bool) -> Operations {
    Operations::of([("updatePerson", Right::PanelRead, may_change)])
}

pub(super) fn shown(context: &CouncilContext, person: &Person) -> Tagged<PersonView> {
    Tagged::new(view(context, person), person.version)
}
