//! Recommendations of panels. Permission: `panel.record`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::{Created, Idempotency, IfMatch, Json, Path, Reply, Routes};
use serde_json::{Map, Value};

use super::recommendation;
use super::routes::{DecisionRecord, record_and_respond};
use super::service::NewDecision;
use super::views::{ActionSet, Consensus, DecisionView, MemberViewRecord};
use crate::bookings::routes::BookingPath;
use crate::offers::decisions::DecisionOrigin;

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
    /// Timescale: a date, or a text.
    #[rule(len(1, 500))]
    #[schema(example = json!(null))]
    pub timescale: Option<String>,
    /// Whether the members agreed. If a member dissents, `not_reached` is recorded.
    #[schema(example = json!(null))]
    pub consensus: Option<Consensus>,
    /// Actions set by the panel. They become tasks at once; the policy's own tasks follow from the decision.
    #[rule(items(0, 50), nested)]
    #[schema(example = json!(null))]
    pub actions: Option<Vec<ActionSet>>,
    /// Further facts, such as the terms of an approval, named as in the council's fact dictionary.
    #[schema(value_type = Option<Object>, example = json!(null))]
    pub facts: Option<Map<String, Value>>,
    /// Date on which the matter is reviewed. It adds the task `review_decision`.
    #[schema(example = json!(null))]
    pub review_on: Option<NaiveDate>,
    /// The carers whom it is about, by name or by the reference of a person of the kind `carer`. Default: those of the booking.
    #[rule(items(0, 6))]
    #[schema(example = json!(null))]
    pub carers: Option<Vec<String>>,
    /// Whether it also applies to the brothers and sisters who are heard together with the child, and have no recommendation yet.
    /// Each gets one of their own, or the response is an error and none is recorded. Cases outside your scope get none.
    #[schema(example = false)]
    pub for_siblings: Option<bool>,
}

impl RecommendationRecord {
    fn read(self) -> Reply<NewDecision> {
        DecisionRecord {
            outcome: self.outcome,
            rationale: self.rationale,
            conditions: self.conditions,
            timescale: self.timescale,
            consensus: self.consensus,
            member_views: self.member_views,
            chair_decision: None,
            decided_by: None,
            decided_on: self.decided_on,
            actions: self.actions.unwrap_or_default(),
            facts: self.facts.unwrap_or_default(),
            on_behalf_of: self.on_behalf_of,
            review_on: self.review_on,
            for_siblings: self.for_siblings,
            carers: self.carers,
        }
        .read()
    }
}

/// Record a recommendation
///
/// For a request that another person decides; if the panel itself decides it, the response is 409. The panel must be quorate, and
/// must have the papers that the policy demands for that outcome. The recommendation is a record of its own of the kind
/// `recommendation`; the booking stays `listed`, and `recordDecision` records the decision that follows, which refers to it.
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
    record_and_respond(&context, &key, DecisionOrigin::Sitting(None), record).await
}
