//! The list of conflicts. Permission: `cases.read`, within the caller's scope.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::{Listing, Page, Query, Reply, Routes};
use serde_json::Value;
use uuid::Uuid;

use super::service::{self, Conflict, Difference};

pub fn configure(routes: &mut Routes) {
    routes.add(list_conflicts);
}

/// Filters for conflicts.
#[dto(query, paged)]
pub struct ListConflicts {
    /// Only those of this case.
    pub case_id: Option<Uuid>,
}

/// A value that was entered here, and that the case system or the files do not have.
#[dto]
pub struct ConflictView {
    /// Id of the case.
    pub case_id: Uuid,
    /// The council's reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Id of the care event; null for a field of the case.
    pub care_event_id: Option<Uuid>,
    /// The field of the case, `facts.` with the name of a fact, or the kind of care event with its field. A kind alone means that only one side has the event.
    #[rule(len(1, 200))]
    #[schema(example = "review.startedOn")]
    pub member: String,
    /// The value here, which applies; for a whole event, its day.
    #[rule(len(0, 4000))]
    #[schema(example = "2025-10-21")]
    pub value: Option<String>,
    /// The system of a sync, the kind of import, or `files`.
    #[rule(len(1, 80))]
    #[schema(example = "case_system")]
    pub source: String,
    /// The value of the source.
    #[rule(len(0, 4000))]
    #[schema(example = "2025-10-20")]
    pub source_value: Option<String>,
}

/// List conflicts with the sources
///
/// Returns each edit that overrides a sync or a file, with both values, for the cases within the caller's scope. To resolve
/// one, correct the source, or enter `sourceValue` here with `updateCase`, `updateCareEvent`, `closeCase` or `reopenCase`.
///
/// An episode that a user entered and the sync lacks is a conflict too, and counts until the conflict is resolved. The same
/// applies to any care event of a kind that the sync lists in `completeKinds`.
///
/// Some edits always stay: a user's note on a care event, and the completion or cancellation of a task. If a user created the
/// case, returns and Annex A lists never replace its name, date of birth or sex. Once a user has corrected a care event, the
/// same wrong value is ignored in other files too.
#[op(get "/v1/councils/{council}/conflicts", tag = "Integration")]
async fn list_conflicts(
    who: Authz<scope::CasesRead>,
    query: Query<ListConflicts>,
    listing: Listing,
) -> Reply<Page<ConflictView>> {
    let who = who.without_sealed_cases();
    let (after, only) = (listing.after(&query.0)?, query.case_id.map(Into::into));
    let (found, next) =
        service::list(who.services(), &who.caller(), only, after, query.limit).await?;
    listing.complete(who.sees_all()).page(found.into_iter().map(ConflictView::from), next)
}

impl From<Conflict> for ConflictView {
    fn from(Conflict { case_id, reference, difference, .. }: Conflict) -> Self {
        let Difference { event, member, source, values } = difference;
        let [value, source_value] = values.map(|value| match value {
            Value::Null => None,
            Value::String(text) => Some(text),
            other => Some(other.to_string()),
        });
        let (case_id, care_event_id) = (case_id.into(), event.map(Uuid::from));
        Self { case_id, reference, care_event_id, member, value, source, source_value }
    }
}
