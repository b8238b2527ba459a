//! The staff to whom a child's task can be given. Permission: `panel.read`, within the caller's scope.

use permanence_api_macros::{dto, op};
use permanence_cases::routes::CasePath;
use permanence_cases::service as cases;
use permanence_http::auth::{Authz, scope};
use permanence_http::{About, Listing, Page, Path, Query, Reply, Routes};
use uuid::Uuid;

use super::assignees::{Colleague, colleagues};

pub(super) fn configure(routes: &mut Routes) {
    routes.add(list_case_staff);
}

/// Paging of a case's staff.
#[dto(query, paged)]
pub struct ListCaseStaff {}

/// A member of staff who works on a case.
#[dto]
pub struct CaseStaffView {
    /// Id of the person, for a task's `assigneeId`.
    pub person_id: Uuid,
    /// Name.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub name: String,
    /// Their post for this child, a code of the list `roles`.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    pub role: String,
    /// Whether they have the post while they cover for a colleague's leave.
    pub is_cover: bool,
}

/// List the staff of a case
///
/// Returns the people to offer first for a task about the child: the social worker, the manager, the other staff whom the case
/// names, and those who cover for them. Each has a record as a person, is at work, and can open the case today.
#[op(get "/v1/councils/{council}/cases/{caseId}/staff", tag = "Panel")]
async fn list_case_staff(
    who: Authz<scope::PanelRead>,
    path: Path<CasePath>,
    query: Query<ListCaseStaff>,
    listing: Listing,
) -> Reply<About<Page<CaseStaffView>>> {
    let (context, after): (_, Option<usize>) = (who.context()?, listing.after(&query.0)?);
    let case = cases::get(&context.services, &context.caller, path.case_id.into()).await?;
    let view = |Colleague { person, post, is_cover }| CaseStaffView {
        person_id: person.id.into(),
        name: person.name,
        role: post,
        is_cover,
    };
    let all = Box::pin(colleagues(&context, &case)).await?;
    let (from, limit) = (after.unwrap_or_default(), usize::from(query.limit));
    let next = Some(from.saturating_add(limit)).filter(|it| *it < all.len());
    let page = listing.page(all.into_iter().skip(from).take(limit).map(view), next)?;
    Ok(About::cases([case.id], page))
}
