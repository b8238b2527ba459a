//! The readers of a case. Permission: `audit.read`.

use std::collections::BTreeSet;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::{dto, op};
use permanence_cases::routes::CasePath;
use permanence_core::calendar::london;
use permanence_core::rulebook::Policy;
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::{About, Listing, Page, Path, Query, Reply, Routes};
use permanence_panel::people::names::Names;
use permanence_service::codes::label;

use super::service::{self, ReaderAction, Visit};

pub fn configure(routes: &mut Routes) {
    routes.add(list_case_readers);
}

/// Page of the readers of a case.
#[dto(query, paged)]
pub struct ListCaseReaders {}

/// What one person did with a child's records on one day.
#[dto]
pub struct CaseReaderView {
    /// The person's name, or `The system` for its own work. It is the user id if no person has that id, or if you may not read
    /// the council's people (`panel.read`).
    #[rule(len(1, 255))]
    #[schema(example = "Rowan Ashdown")]
    pub who: String,
    /// The role in which they acted, in words.
    #[rule(len(1, 200))]
    #[schema(example = "Social worker")]
    pub position: Option<String>,
    /// What they did.
    pub action: ReaderAction,
    /// The day, in local time.
    pub day: NaiveDate,
    /// The local time of their first such request on that day.
    #[rule(len(5, 5))]
    #[schema(example = "09:05")]
    pub first: String,
    /// The local time of the last one.
    #[rule(len(5, 5))]
    #[schema(example = "14:30")]
    pub last: String,
    /// The user id, which is the `sub` claim of their token.
    #[rule(len(1, 255))]
    #[schema(example = "sw-104")]
    pub user: String,
}

impl CaseReaderView {
    fn of(visit: Visit, names: &Names, policy: &Policy) -> Self {
        let time = |at: DateTime<Utc>| london::local(at).format("%H:%M").to_string();
        let user = visit.actor.id;
        let is_system = user.starts_with("job:") || user.starts_with("system:");
        let name = names.by_reference(&user).or(is_system.then_some("The system"));
        Self {
            who: name.unwrap_or(&user).to_owned(),
            position: visit.actor.role.map(|role| label(policy, &role)),
            action: visit.action,
            day: london::local(visit.first_at).date(),
            first: time(visit.first_at),
            last: time(visit.last_at),
            user,
        }
    }
}

/// List who read or changed a child's records
///
/// Returns one item for each person, role, day and action, newest first. It covers the duplicate cases that were merged into this
/// one. `listAuditEvents` has the single requests.
#[op(get "/v1/councils/{council}/cases/{caseId}/readers", tag = "Audit")]
async fn list_case_readers(
    who: Authz<scope::AuditRead>,
    path: Path<CasePath>,
    query: Query<ListCaseReaders>,
    listing: Listing,
) -> Reply<About<Page<CaseReaderView>>> {
    let (after, context, case_id) = (listing.after(&query.0)?, who.context()?, path.case_id.into());
    let visits = service::visits(&context, case_id).await?;
    let newest_first = |it: &Visit| (-it.first_at.timestamp_micros(), -it.seq);
    let Page { items, next_cursor, more } =
        listing.sorted(visits, after, query.limit, newest_first)?;
    let mut names = Names::default();
    if !who.reach_of(Right::PanelRead).is_none() {
        let users: BTreeSet<String> = items.iter().map(|it| it.actor.id.clone()).collect();
        names = Names::load(&context, [], [], users).await?;
    }
    let policy = context.policy(context.services.today())?;
    let items = items.into_iter().map(|it| CaseReaderView::of(it, &names, policy)).collect();
    Ok(About::cases([case_id], Page { items, next_cursor, more }))
}
