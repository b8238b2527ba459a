//! The care event as the API returns it.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_core::Finding;
use permanence_core::care::Doubt;
use permanence_http::problem::Problem;
use permanence_http::{ETag, Operations};
use permanence_service::external::record::ExternalRef;
use permanence_service::rights::Right;
use permanence_store::ids::CareEventId;
use serde_json::Value;
use uuid::Uuid;

use super::kinds::CareEventKind;
use super::origin::SOURCE;
use super::record::CareEvent;
use super::remarks::Remark;
use super::views_details::CareEventDetails;
use crate::views_warnings::RecordWarning;

/// An event in a child's care history.
#[dto]
pub struct CareEventView {
    /// Unique id.
    pub id: Uuid,
    /// Id of the case.
    pub case_id: Uuid,
    /// Kind of event.
    pub kind: CareEventKind,
    /// Date of the event, or its first day.
    pub started_on: Option<NaiveDate>,
    /// Last day.
    pub ended_on: Option<NaiveDate>,
    /// Further fields, depending on the kind.
    pub details: CareEventDetails,
    /// Source of the event: `api`, the name given by the caller, or the kind of import.
    #[rule(len(1, 50))]
    #[schema(example = "ssda903")]
    pub source: String,
    /// Ids of the event in other systems.
    #[rule(items(0, 21))]
    pub external_refs: Vec<ExternalRef>,
    /// Date on which the event was found to be incorrect; a withdrawn event no longer counts.
    pub withdrawn_on: Option<NaiveDate>,
    /// In a list or an overview: false if it is withdrawn, or if another event or a newer source stands for it. Otherwise null.
    #[schema(example = true)]
    pub counts: Option<bool>,
    /// In the response to a change of a plan, a planning meeting or an assessment: what the council's rules on plans and routes
    /// find with it. Otherwise null.
    #[rule(items(0, 500))]
    #[schema(example = json!(null))]
    pub findings: Option<Vec<Finding>>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["updateCareEvent"]))]
    pub operations: Operations,
    /// Time of recording.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// In the response to a change of an episode, a review, a plan or a decision for adoption: the contradictions in the child's records.
    /// After a change of any event: the values that no rule can use. Otherwise null.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub warnings: Option<Vec<RecordWarning>>,
    /// Version, to send as `If-Match` when changing the event.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
}

impl CareEventView {
    /// The views of some events. `counting` has the ids of the events from which the child's facts are derived.
    pub fn list(events: &[CareEvent], counting: &[CareEventId]) -> Result<Vec<Self>, Problem> {
        events
            .iter()
            .map(|it| Ok(Self { counts: Some(counting.contains(&it.id)), ..Self::of(it)? }))
            .collect()
    }

    /// Converts an event for the response, without the position in the imported file (`source` in the details).
    pub fn of(event: &CareEvent) -> Result<Self, Problem> {
        let mut details = event.details.clone();
        if let Some(members) = details.as_object_mut() {
            members.remove(SOURCE);
        }
        Ok(Self {
            id: event.id.into(),
            case_id: event.case_id.into(),
            kind: serde_json::from_value(Value::from(event.kind.as_str()))
                .map_err(Problem::internal)?,
            started_on: event.started_on,
            ended_on: event.ended_on,
            details: serde_json::from_value(details).map_err(Problem::internal)?,
            source: event.source.clone(),
            external_refs: event.external_refs(),
            withdrawn_on: event.withdrawn_on,
            etag: ETag::version(event.version).into(),
            counts: None,
            findings: None,
            warnings: None,
            operations: Operations::of([("updateCareEvent", Right::CasesWrite, true)]),
            created_at: event.created_at,
            updated_at: event.updated_at,
        })
    }
}

/// The doubts about the child's records, and the remarks on the values of a request.
pub(super) fn warnings_of(
    doubts: Option<Vec<Doubt>>,
    remarks: &[Remark],
) -> Option<Vec<RecordWarning>> {
    let mut warnings = RecordWarning::list(doubts);
    for Remark { member, cause } in remarks {
        let (code, message, next_step) = cause.words();
        warnings.get_or_insert_default().push(RecordWarning {
            code: code.to_owned(),
            message: format!("`{member}`: {message}"),
            next_step: next_step.to_owned(),
        });
    }
    warnings
}
