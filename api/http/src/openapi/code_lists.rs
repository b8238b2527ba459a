//! Adds the extension `x-code-list` to the API description. It tells a front end which list of `listCodes` has the labels for the
//! values of a field.

use serde_json::{Value, json};

use super::set;
use crate::table::has_type;

/// Each list with its fields. A bare name means that field in every schema, and `SCHEMA.FIELD` takes precedence over it.
const FIELDS: &[(&str, &str)] = &[
    (
        "actions",
        "ActionSet.action FollowUpView.code MinutesActionView.action NewFollowUp.code NextStep.taskCodes",
    ),
    ("attendance_modes", "AttendanceView.mode PresentInput.mode"),
    ("documents", "document AgendaEntry.papers BookingCreate.papers"),
    ("facts", "CaseFactView.name FactDescription.name Finding.missing OverdueReason.missing StepFact.name"),
    (
        "findings",
        "ClauseCount.code CodeComparison.code ExceptionReportCreate.code ExceptionReportView.code Finding.code
        FindingDifference.code NextStep.findingCode OverdueReason.code RecordsConfirm.code",
    ),
    ("legal_advice", "LegalAdviceRecord.kind LegalAdviceView.kind"),
    ("legal_statuses", "OverdueChild.legalStatus"),
    (
        "options",
        "AgendaEntry.about BookingCreate.about BookingSummary.about CareEventDetails.option MinutesItemView.about
        OverdueChild.plan",
    ),
    ("outcomes", "offeredOutcomes outcome AllowedOutcome.code DecisionRecord.chairDecision"),
    ("panels_and_meetings", "panel PanelView.code"),
    ("placement_types", "OverdueChild.placementType"),
    ("problems", "BulkProblem.code FieldError.code Problem.code UnreadFact.code"),
    ("request_types", "requestType requestTypes"),
    ("results", "DayDifference.name NamedDayView.name"),
    (
        "roles",
        "addedBy approvals assignedTo awaits chair chairRole decidedBy fromLead givenBy lead post posts ratifiedBy
        requestedBy responsibleRole role roles sentTo submittedBy substituteFor toLead Escalation.to NewFollowUp.to
        ExceptionReportView.signAs ReportDefinition.writtenBy SignOffView.missing",
    ),
    (SERVER, "actorRole CallerProfile.roles ChecklistEntryView.keptAs FilingView.document"),
    ("sessions", "session PanelSessionView.code"),
    ("ssda903_legal_status", "CareEpisodeView.legalStatus CareEventDetails.legalStatus"),
    ("ssda903_placement", "CareEpisodeView.placement CareEventDetails.placement CareMove.fromPlacement CareMove.toPlacement"),
    ("ssda903_placement_change", "CareMove.reason"),
    ("stages", "CaseOverview.stage OverdueChild.stage StageCount.stage"),
    ("tracker_sections", "fromSection section toSection"),
];

/// Fields whose name is in [`FIELDS`], but which contain a user's id instead of a code.
const USER_IDS: [&str; 3] =
    ["FormSubmissionView.submittedBy", "RedactionView.decidedBy", "RedactionView.requestedBy"];

/// The list of the codes that the server defines, such as statuses and kinds.
const SERVER: &str = "server";

pub(super) fn name(document: &mut Value) {
    let Some(Value::Object(schemas)) = document.pointer_mut("/components/schemas") else { return };
    for (schema_name, schema) in schemas {
        name_within(schema_name, schema);
    }
}

fn name_within(schema_name: &str, schema: &mut Value) {
    for part in super::list_mut(schema.get_mut("allOf")) {
        name_within(schema_name, part);
    }
    let Some(Value::Object(fields)) = schema.get_mut("properties") else { return };
    for (name, field) in fields {
        if let Some(list) = list_of(schema_name, name, field) {
            set(field, "x-code-list", json!(list));
        }
    }
}

fn list_of(schema_name: &str, name: &str, field: &Value) -> Option<&'static str> {
    let value = field.get("items").unwrap_or(field);
    let full_name = format!("{schema_name}.{name}");
    if !has_type(value, "string") || USER_IDS.contains(&full_name.as_str()) {
        return None;
    }
    let is_of_server = value.get("x-extensible-enum").is_some();
    listed(&full_name).or(is_of_server.then_some(SERVER)).or_else(|| listed(name))
}

fn listed(name: &str) -> Option<&'static str> {
    let entry = FIELDS.iter().find(|(_, names)| names.split_whitespace().any(|it| it == name));
    entry.map(|(list, _)| *list)
}
