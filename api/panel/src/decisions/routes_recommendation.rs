//! Recommendations of panels. Permission: `panel.record`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::values::code;
use permanence_http::{Created, Idempotency, IfMatch, Json, Path, Reply, Routes};
use serde_json::Map;

use super::recommendation;
use super::routes::{member_views, record_once};
use super::service::NewDecision;
use super::views::{DecisionView, MemberViewRecord};
use crate::bookings::routes::BookingPath;
use crate::offers::decisions::Origin;

pub fn configure(routes: &mut Routes) {
    routes.add(record_recommendation);
}

/// What a panel recommends to the person who decides.
#[dto(input)]
pub struct RecommendationRecord {
    /// Recommended outcome, a code of the list `outcomes`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "approved")]
    pub outcome: String,
    /// Reasons for the recommendation.
    #[rule(len(1, 20000))]
    #[schema(example = "The carers meet the child's needs, and the child wants to stay.")]
    pub rationale: String,
    /// Conditions that the panel recommends.
    #[serde(default)]
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    pub conditions: Vec<String>,
    /// Views of the members.
    #[serde(default)]
    #[rule(items(0, 100), nested)]
    pub member_views: Vec<MemberViewRecord>,
    /// Date of the recommendation, not in the future and not before the sitting. Default: the date of the sitting.
    #[schema(example = "2026-02-25")]
    pub decided_on: Option<NaiveDate>,
    /// Name of the person who chaired the panel, if you record the recommendation for them. Required without the permission
    /// `panel.decide`.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub on_behalf_of: Option<String>,
}

impl RecommendationRecord {
    fn read(self) -> Reply<NewDecision> {
        Ok(NewDecision {
            outcome: code("/outcome", &self.outcome)?,
            rationale: self.rationale,
            conditions: self.conditions,
            timescale: None,
            consensus: None,
            member_views: member_views(self.member_views)?,
            chair_decision: None,
            decided_by: None,
            decided_on: self.decided_on,
            actions: Vec::new(),
            facts: Map::new(),
            on_behalf_of: self.on_behalf_of,
            review_on: None,
            for_siblings: false,
        })
    }
}

/// Record a recommendation
///
/// For councils where the panel recommends and another person decides. The panel must be quorate. The recommendation is a
/// record of its own of the kind `recommendation`; the booking stays `listed`, and `recordDecision` records the decision
/// that follows, which refers to it.
#[op(post "/v1/councils/{council}/bookings/{bookingId}/recommendation", tag = "Panel", also(409, 503))]
async fn record_recommendation(
    who: Authz<scope::PanelRecord>,
    path: Path<BookingPath>,
    version: IfMatch,
    key: Idempotency,
    body: Json<RecommendationRecord>,
) -> Reply<Created<DecisionView>> {
    let context = who.context()?;
    let (id, new) = (path.booking_id.into(), body.0.read()?);
    let record = |once| recommendation::recommend(&context, id, admits(version), new, once);
    record_once(&context, &key, Origin::Sitting(None), record).await
}
