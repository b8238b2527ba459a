//! The response to a request to create sittings.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_cases::views_warnings::RecordWarning;
use permanence_http::ETag;
use uuid::Uuid;

use super::creation::SittingsMade;
use super::record::{Sitting, SittingStatus};
use super::views::SittingView;
use crate::unusual::Unusual;

/// Result of a request to create sittings.
#[dto(from(result: &SittingsMade, today: NaiveDate))]
pub struct SittingsMadeView {
    /// Id of the first created sitting; null if none was created.
    #[value(result.made.first().map(|it| it.id.into()))]
    pub id: Option<Uuid>,
    /// Its version, to send as `If-Match`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(result.made.first().map(|it| ETag::version(it.version).into()))]
    pub etag: Option<String>,
    /// Created sittings, in date order.
    #[rule(items(0, 120))]
    #[value(result.made.iter().map(|sitting| SittingView::new(sitting, &[], today)).collect())]
    pub made: Vec<SittingView>,
    /// Dates that were left out because a sitting was already created for them. `known` says what became of each.
    #[rule(items(0, 120))]
    #[schema(example = json!([]))]
    #[value(result.known.iter().map(|(day, _)| *day).collect())]
    pub existing: Vec<NaiveDate>,
    /// The sittings of the dates in `existing`, also those that were moved or cancelled.
    #[rule(items(0, 120))]
    #[value(result.known.iter().map(|(day, sitting)| KnownSitting::new(sitting, *day)).collect())]
    pub known: Vec<KnownSitting>,
    /// Dates of the pattern that were left out because of a bank holiday.
    #[rule(items(0, 120))]
    #[schema(example = json!([]))]
    pub skipped: Vec<NaiveDate>,
    /// Clauses that say when the panel sits, and which dates are left out.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-FREQUENCY-01"]))]
    pub clauses: Vec<String>,
    /// What is unusual about the days; absent if nothing is.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 1000))]
    #[schema(example = json!([]))]
    #[value(Unusual::views(&result.warnings))]
    pub warnings: Option<Vec<RecordWarning>>,
}

/// The sitting that was already created for a date.
#[dto(from(sitting: &Sitting, planned_on: NaiveDate))]
pub struct KnownSitting {
    /// Date for which it was created.
    #[schema(example = "2026-03-25")]
    #[value(planned_on)]
    pub planned_on: NaiveDate,
    /// Id of the sitting.
    #[value(sitting.id.into())]
    pub sitting_id: Uuid,
    /// Its date now; another one than `plannedOn` if the sitting was moved.
    #[schema(example = "2026-03-26")]
    pub held_on: NaiveDate,
    /// Its status. A cancelled sitting can be reinstated.
    pub status: SittingStatus,
}
