//! Fills the template of a letter with the values of its decision.

use permanence_cases::record::Case;
use permanence_cases::store::case_get;
use permanence_core::Code;
use permanence_core::rulebook::Policy;
use permanence_pages::{Document, TemplateError, fill};
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::{CaseScope, StoreError};
use serde_json::{Map, Value, json};

use super::record::LetterTemplate;
use super::store::letter_template_get;
use crate::bookings::store::booking_get;
use crate::decisions::record::Decision;
use crate::decisions::recorder::on_behalf_of;
use crate::decisions::store::decision_get;
use crate::follow_ups::record::FollowUp;
use crate::sittings::record::Sitting;
use crate::sittings::store::sitting_get;

/// The template of a letter for which the council has none of its own.
pub(super) const DEFAULT: &str = include_str!("default.md");

/// What a letter is about.
struct About {
    decision: Option<Decision>,
    case: Option<Case>,
    sitting: Option<Sitting>,
    request_type: Option<Code>,
    template: Option<LetterTemplate>,
}

/// The text of a letter that is not issued yet.
///
/// # Errors
/// [`ServiceError::Conflict`] if the council's template does not fit this letter, or any store error.
pub(crate) async fn letter(
    context: &CouncilContext,
    letter: &FollowUp,
) -> Result<Document, ServiceError> {
    let about = about(context, letter).await?;
    let today = context.services.today();
    let policy = context.policy(about.decision.as_ref().map_or(today, |it| it.decided_on))?;
    let values = values(context, policy, letter, &about);
    let template = about.template.map_or_else(|| DEFAULT.to_owned(), |template| template.text);
    let blocks = fill(&template, &values).map_err(|error| {
        let reason =
            format!("The council's template for this letter cannot be filled. {}", said(&error));
        ServiceError::Conflict(reason)
    })?;
    let reference = about.case.map_or_else(String::new, |case| case.reference);
    let title = format!("{} {reference}", label(policy, letter.code.as_str()));
    let footer = format!("Confidential. {}", context.council.policy().council.name);
    Ok(Document { title: title.trim().to_owned(), footer, blocks })
}

/// A template filled with invented values.
///
/// # Errors
/// [`ServiceError::Invalid`] if the template is not valid, with the line.
pub(super) fn sample(context: &CouncilContext, template: &str) -> Result<Document, ServiceError> {
    let policy = context.policy(context.services.today())?;
    let mut blocks = Vec::new();
    // Values that a letter may not have are absent the first time.
    for is_complete in [false, true] {
        let values = sample_values(context, policy, is_complete);
        blocks = fill(template, &values)
            .map_err(|error| ServiceError::invalid("/text", "invalid_template", said(&error)))?;
    }
    let footer = "Example with invented values".to_owned();
    Ok(Document { title: "Example".to_owned(), footer, blocks })
}

fn said(error: &TemplateError) -> String {
    match error.line {
        Some(line) => format!("Line {line}: {}", error.message),
        None => error.message.clone(),
    }
}

async fn about(context: &CouncilContext, letter: &FollowUp) -> Result<About, ServiceError> {
    let (id, case_id, code) = (letter.decision_id, letter.case_id, letter.code.clone());
    let work = context.work();
    work.list(async move |conn, caller| {
        let council = &caller.council;
        let decision = match id {
            Some(id) => decision_get(conn, council, id).await?,
            None => None,
        };
        let sitting = match decision.as_ref().and_then(|decision| decision.sitting_id) {
            Some(id) => sitting_get(conn, council, id).await?,
            None => None,
        };
        let booking = match decision.as_ref().and_then(|decision| decision.booking_id) {
            Some(id) => booking_get(conn, council, id).await?,
            None => None,
        };
        let case = match case_id {
            Some(id) => case_get(conn, council, &CaseScope::all(), id).await?,
            None => None,
        };
        let asked = decision.as_ref().and_then(|decision| decision.details().request_type);
        let template = letter_template_get(conn, council, &code).await?;
        let request_type = booking.map(|booking| booking.request_type).or(asked);
        Ok::<_, StoreError>(About { decision, case, sitting, request_type, template })
    })
    .await
}

fn values(context: &CouncilContext, policy: &Policy, letter: &FollowUp, about: &About) -> Value {
    let text = |code: &str| label(policy, code);
    let draft = letter.details().draft.unwrap_or_default();
    let mut facts = no_facts(policy);
    facts.extend(draft.facts);
    let decision = about.decision.as_ref();
    let panel = about.sitting.as_ref().map(|sitting| text(sitting.panel.as_str()));
    let chair = decision.and_then(|decision| {
        let role = decision.details().chair.flatten().map(|role| text(role.as_str()));
        on_behalf_of(decision).or(role).or_else(|| Some(text(&decision.decided_by)))
    });
    json!({
        "council": { "name": context.council.policy().council.name },
        "today": context.services.today(),
        "child": {
            "name": about.case.as_ref().map(Case::full_name),
            "givenName": about.case.as_ref().and_then(|case| case.given_name.clone()),
            "familyName": about.case.as_ref().and_then(|case| case.family_name.clone()),
            "reference": about.case.as_ref().map(|case| case.reference.clone()),
        },
        "decision": {
            "panel": panel.unwrap_or_else(|| "Decision outside panel".to_owned()),
            "heldOn": about.sitting.as_ref().map(|sitting| sitting.held_on),
            "requestType": about.request_type.as_ref().map(|code| text(code.as_str())),
            "outcome": decision.map(|decision| text(decision.outcome.as_str())),
            "decidedOn": decision.map(|decision| decision.decided_on),
            "decidedBy": decision.map(|decision| text(&decision.decided_by)),
            "rationale": decision.map(|decision| decision.rationale.clone()),
            "conditions": decision.map(|it| it.conditions.clone()).unwrap_or_default(),
            "timescale": decision.and_then(|decision| decision.timescale.clone()),
            "reviewOn": decision.and_then(|decision| decision.details().review_on),
            "chair": chair,
        },
        "letter": { "text": draft.text, "facts": facts },
    })
}

/// Every fact that a draft may state, without a value.
fn no_facts(policy: &Policy) -> Map<String, Value> {
    policy.dictionary().iter().map(|(name, _)| (name.camel(), Value::Null)).collect()
}

fn sample_values(context: &CouncilContext, policy: &Policy, is_complete: bool) -> Value {
    let text = |text: &str| is_complete.then(|| text.to_owned());
    let conditions: &[&str] =
        if is_complete { &["Contact is reviewed in six months."] } else { &[] };
    json!({
        "council": { "name": context.council.policy().council.name },
        "today": "2026-03-27",
        "child": {
            "name": "Wren Finch",
            "givenName": text("Wren"),
            "familyName": text("Finch"),
            "reference": "CH-20417",
        },
        "decision": {
            "panel": "Permanence panel",
            "heldOn": text("2026-03-25"),
            "requestType": text("Permanent fostering match"),
            "outcome": "Approved",
            "decidedOn": "2026-03-25",
            "decidedBy": "Panel",
            "rationale": "The carers meet the child's needs, and the child wants to stay.",
            "conditions": conditions,
            "timescale": text("Before the summer."),
            "reviewOn": text("2026-08-26"),
            "chair": text("Rowan Ashdown"),
        },
        "letter": { "text": text("Thank you for coming to the panel."), "facts": no_facts(policy) },
    })
}
