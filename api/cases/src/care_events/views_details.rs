//! The details of a care event, and the merge patch that changes them.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::vocabulary::Vocabulary;
use permanence_http::clearing::Members;
use permanence_http::problem::{Problem, RequestPart};
use permanence_http::{Clearable, Patch, field_errors};
use permanence_service::{Fault, ServiceError};
use serde_json::{Map, Value};
use validator::Validate as _;

use super::kinds::{CareEventKind, member_pointer};
use super::origin::SOURCE;
use super::record::CareEvent;
use super::remarks::{Cause, Remark};
use super::values;

/// A date whose day, or day and month, may be unknown.
#[dto(both)]
pub struct PartialDate {
    /// Year.
    #[rule(range(1900, 2200))]
    #[schema(example = 2019)]
    pub year: i32,
    /// Month, if known.
    #[rule(range(1, 12))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 3)]
    pub month: Option<u32>,
    /// Day, if known; requires the month.
    #[rule(range(1, 31))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 14)]
    pub day: Option<u32>,
}

/// Details of a care event. The kind of event determines which fields are allowed; any other field is rejected,
/// unless it is null or false. A description, such as "Full care order", is stored and returned as its code.
#[dto(both)]
#[derive(Default)]
pub struct CareEventDetails {
    /// Episode: reason for the new episode, a code or description of the statutory return (RNE).
    #[rule(len(1, 500))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "S")]
    pub start: Option<String>,
    /// Episode: legal status, a code or description of the statutory return (LS).
    #[rule(len(1, 500))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "C2")]
    pub legal_status: Option<String>,
    /// Episode: type of placement, a code or description of the statutory return (PLACE).
    #[rule(len(1, 500))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "U6")]
    pub placement: Option<String>,
    /// Episode: provider of the placement, a code or description of the statutory return (PLACE_PROVIDER).
    #[rule(len(1, 500))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "PR1")]
    pub provider: Option<String>,
    /// Episode: reason why the episode ended, a code or description of the statutory return (REC).
    #[rule(len(1, 500))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "X1")]
    pub end: Option<String>,
    /// Episode: reason for the change of placement, a code or description of the statutory return (REASON_PLACE_CHANGE).
    #[rule(len(1, 500))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "CARPL")]
    pub placement_change: Option<String>,
    /// Episode: category of need, a code or description of the statutory return (CIN).
    #[rule(len(1, 500))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "N1")]
    pub need: Option<String>,
    /// Episode: Ofsted's unique reference number of the provision (URN).
    #[rule(len(1, 20))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "SC000001")]
    pub provision: Option<String>,
    /// Episode: short code that distinguishes the homes of one child; it does not reveal the address.
    #[rule(len(1, 10))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "3f")]
    pub home: Option<String>,
    /// Review: how the child took part, a code or description of the statutory return.
    #[rule(len(1, 500))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "PN1")]
    pub participation: Option<String>,
    /// Placed for adoption: reason for the reversal of the decision, a code or description of the statutory return.
    #[rule(len(1, 500))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "RD1")]
    pub reversal_reason: Option<String>,
    /// Placed for adoption: date of the match with adopters. On an adoption it is only history.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub matched_on: Option<NaiveDate>,
    /// Adoption: whether the adopters were the child's foster carers before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by_former_foster_carer: Option<bool>,
    /// Plan: a code of the list `options`, or a wording such as "Long term fostering". Previous permanence: a code or description
    /// of the statutory return (PREV_PERM).
    #[rule(len(1, 1000))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "permanent_fostering")]
    pub option: Option<String>,
    /// Previous permanence: date of the order, as far as it is known.
    #[rule(nested)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ordered: Option<PartialDate>,
    /// Missing, social worker, liberty order: kind of period. The first two have a code or description of the statutory return
    /// (MISSING, SW_REASON).
    #[rule(len(1, 500))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "M")]
    pub kind: Option<String>,
    /// Plan: contingency options, as codes or wordings.
    #[rule(items(0, 20))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = json!(["special_guardianship"]))]
    pub contingency: Option<Vec<String>>,
    /// Plan: orders sought, as codes.
    #[rule(items(0, 20))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = json!(["care_order"]))]
    pub orders: Option<Vec<String>>,
    /// Plan: time by which permanence is to be achieved.
    #[rule(len(1, 500))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "within six months")]
    pub timescale: Option<String>,
    /// Meeting: roles that attended, as codes.
    #[rule(items(0, 50))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = json!(["social_worker", "team_manager"]))]
    pub attended: Option<Vec<String>>,
    /// Meeting or assessment: outcome.
    #[rule(len(1, 200))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "positive")]
    pub outcome: Option<String>,
    /// Assessment: kind of assessment, a code.
    #[rule(len(1, 80))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "viability")]
    pub assessment: Option<String>,
    /// Assessment, connected person, sibling: the council's id for the person; not a name.
    #[rule(len(1, 200))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "P-3310")]
    pub person: Option<String>,
    /// Connected person, sibling: relationship to the child.
    #[rule(len(1, 80))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "grandmother")]
    pub relationship: Option<String>,
    /// Connected person, sibling: whether they live with the child.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lives_with_child: Option<bool>,
    /// Any kind: free-text note.
    #[rule(len(1, 2000))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Agreed by all.")]
    pub note: Option<String>,
    /// Episode, placed for adoption: the council's id for the referral that it belongs to. `exportAdoptions` sends it as
    /// `social_care_episode_id`.
    #[rule(len(1, 200))]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "R-5120")]
    pub referral: Option<String>,
}

/// Changes to a care event.
#[dto(input)]
#[schema(example = json!({"withdrawnOn": "2026-03-02", "why": "Entered for the wrong child."}))]
pub struct CareEventUpdate {
    /// Date of the event, or its first day.
    pub started_on: Patch<NaiveDate>,
    /// Last day.
    pub ended_on: Patch<NaiveDate>,
    /// Date on which the event was found to be incorrect. A withdrawn event stays in the history but no longer counts.
    /// Null reverses the withdrawal.
    pub withdrawn_on: Patch<NaiveDate>,
    /// Changes to the details: absent fields keep their value, null clears a field.
    #[schema(value_type = Option<CareEventDetails>, required = false)]
    pub details: Option<Map<String, Value>>,
    /// Reason for the change, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "Entered for the wrong child.")]
    pub why: Option<String>,
    /// Names of the fields to clear, such as `endedOn` or `details/note`; a boolean becomes false.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub clear: Option<Vec<String>>,
    /// Whether to refuse the request if it would have warnings, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

impl Clearable for CareEventUpdate {
    const MEMBERS: Members = Members {
        clearable: &["/startedOn", "/endedOn", "/withdrawnOn", "/details/*"],
        booleans: &["/details/byFormerFosterCarer", "/details/livesWithChild"],
        ..Members::NONE
    };
}

/// The details in the form in which they are stored, and the remarks on their values.
pub fn members(
    kind: CareEventKind,
    details: &CareEventDetails,
    vocabulary: &Vocabulary,
) -> Result<(Map<String, Value>, Vec<Remark>), Problem> {
    let Value::Object(mut members) = serde_json::to_value(details).map_err(Problem::internal)?
    else {
        return Ok(Default::default());
    };
    let remarks = values::read(kind, &mut members, vocabulary);
    members.retain(|_, value| !value.is_null());
    Ok((members, remarks))
}

/// Refuses the values that cannot be stored. Unlike a sync, a single request is used whole or not at all.
pub(super) fn refuse_unread(remarks: &[Remark]) -> Result<(), ServiceError> {
    let message = "This is not a code, or the description of exactly one.";
    let unread = remarks.iter().filter(|it| it.cause == Cause::NotUnderstood);
    let faults: Vec<_> =
        unread.map(|it| Fault::new(member_pointer(it.member), "unknown_code", message)).collect();
    if faults.is_empty() { Ok(()) } else { Err(ServiceError::Invalid(faults)) }
}

/// Applies a merge patch to an event; the details are validated as strictly as those of a new event.
pub fn merge(
    event: &mut CareEvent,
    patch: CareEventUpdate,
    vocabulary: &Vocabulary,
) -> Result<(), ServiceError> {
    event.started_on = patch.started_on.apply(event.started_on);
    event.ended_on = patch.ended_on.apply(event.ended_on);
    event.withdrawn_on = patch.withdrawn_on.apply(event.withdrawn_on);
    let (Some(mut changes), Value::Object(details)) = (patch.details, &mut event.details) else {
        return Ok(());
    };
    let kind = CareEventKind::parse(&event.kind);
    if let Some(kind) = kind {
        refuse_unread(&values::read(kind, &mut changes, vocabulary))?;
    }
    for (name, value) in changes {
        if !CareEventKind::is_member(&name) {
            let message = "This field is unknown.";
            return Err(ServiceError::invalid(member_pointer(&name), "unknown_member", message));
        }
        match value {
            Value::Null => details.shift_remove(&name),
            value => details.insert(name, value),
        };
    }
    let mut without_source = details.clone();
    without_source.remove(SOURCE);
    let read: CareEventDetails = serde_path_to_error::deserialize(Value::Object(without_source))
        .map_err(|fault| {
            let place = fault.path().to_string().replace('.', "/");
            ServiceError::invalid(
                format!("/details/{place}"),
                "wrong_type",
                "The value has the wrong type.",
            )
        })?;
    let Err(errors) = read.validate() else {
        if let Some(kind) = kind {
            kind.drop_unset(details);
        }
        return Ok(());
    };
    let faults = field_errors(RequestPart::Body, &errors)
        .into_iter()
        .map(|error| Fault::new(format!("/details{}", error.pointer), error.code, error.message));
    Err(ServiceError::Invalid(faults.collect()))
}
