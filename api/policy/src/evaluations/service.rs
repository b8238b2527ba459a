//! Stateless policy questions: evaluates a council's rules on facts from the request.

use std::collections::BTreeMap;
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::rulebook::Policy;
use permanence_core::{
    Answer, Capability, ClauseId, Code, CouncilCode, Effect, FactError, Finding, Request, outcomes,
    unused,
};
use permanence_host::plugins::{Council, Councils, EditionQuestion, EvaluateError, QuestionError};
use permanence_service::fact_sheet::sentence;
use permanence_service::{Fault, ServiceError};
use serde_json::Map;

pub use permanence_service::codes::edition;

pub fn council<'a>(
    councils: &'a Councils,
    code: &CouncilCode,
) -> Result<&'a Arc<Council>, ServiceError> {
    councils.get(code.as_str()).ok_or(ServiceError::NotFound)
}

/// The statutory rules in force on a day, which apply to every council.
pub fn law(day: NaiveDate) -> Result<&'static Policy, ServiceError> {
    permanence_core::statute::on(day).ok_or(ServiceError::NotFound)
}

/// Evaluates a capability on the facts of a request. The answer lists the facts that were not used.
///
/// # Errors
///
/// If the request is invalid for this council or its plugin fails; no default is substituted.
pub async fn evaluate(
    council: &Arc<Council>,
    capability: Capability,
    request: &Request,
    today: NaiveDate,
) -> Result<Answer, ServiceError> {
    let asked = read(council, request, today)?;
    let of_decision = (capability == Capability::Decision).then(|| asked.question.clone());
    let mut answer = put(council, capability, asked).await?;
    if let Some(policy) = council.policy().edition(&answer.edition) {
        if let Some(question) = &of_decision {
            outcomes::add_to(&mut answer, policy, question);
        }
        answer.unused_facts =
            unused::by_capability(policy, capability, answer.as_of, &request.facts);
    }
    Ok(answer)
}

/// Evaluates a capability on facts that have already been read.
pub async fn put(
    council: &Arc<Council>,
    capability: Capability,
    asked: EditionQuestion,
) -> Result<Answer, ServiceError> {
    let answered = council.evaluate(capability, asked.clone()).await;
    answer(council, asked, answered)
}

/// Evaluates a single clause. The answer lists the facts that were not used.
///
/// # Errors
///
/// Those of [`evaluate`]; [`ServiceError::NotFound`] for an unknown clause, and a conflict for a clause that computes nothing.
pub async fn evaluate_clause(
    council: &Arc<Council>,
    clause: &ClauseId,
    request: &Request,
    today: NaiveDate,
) -> Result<Answer, ServiceError> {
    let asked = read(council, request, today)?;
    let answered = council.evaluate_clause(clause, asked.clone()).await;
    let mut answer = answer(council, asked, answered)?;
    if let Some(policy) = council.policy().edition(&answer.edition) {
        answer.unused_facts = unused::by_clause(policy, clause, &request.facts);
    }
    Ok(answer)
}

fn read(
    council: &Council,
    request: &Request,
    today: NaiveDate,
) -> Result<EditionQuestion, ServiceError> {
    council.read(request, today).map_err(|error| match error {
        QuestionError::NoSuchEdition => ServiceError::invalid(
            "/edition",
            "unknown_edition",
            "The council has no edition with this id.",
        ),
        QuestionError::Facts(errors) => {
            ServiceError::Invalid(errors.iter().map(fault_of).collect())
        }
    })
}

/// An error in the `facts` of a request.
pub fn fault_of(error: &FactError) -> Fault {
    Fault::new(format!("/facts{}", error.pointer), error.code, sentence(&error.message))
}

/// Converts the result of an evaluation. A rule's refusal becomes a blocking finding and not an error, because the
/// request only asks and changes nothing.
fn answer(
    council: &Council,
    asked: EditionQuestion,
    answered: Result<Answer, EvaluateError>,
) -> Result<Answer, ServiceError> {
    match answered {
        Ok(answer) => Ok(answer),
        Err(EvaluateError::NoSuchClause) => Err(ServiceError::NotFound),
        Err(EvaluateError::NotARule) => Err(ServiceError::Conflict(
            "This clause cannot be evaluated: it is recorded as data or shown as guidance."
                .to_owned(),
        )),
        Err(EvaluateError::Refused { code, message, clause }) => {
            let code = Code::new(code).map_err(|_| {
                ServiceError::PluginFailed("the plugin returned a refusal without a code".into())
            })?;
            let mut finding = Finding::new(code, Effect::Block, message);
            finding.clauses.extend(clause);
            Ok(Answer {
                council: council.code().clone(),
                edition: asked.edition,
                as_of: asked.question.as_of,
                results: Map::new(),
                because: BTreeMap::new(),
                findings: vec![finding],
                silent: Vec::new(),
                statute: BTreeMap::new(),
                unused_facts: Vec::new(),
                outcomes: Vec::new(),
                follow_ups: Vec::new(),
            })
        }
        Err(error) => Err(error.into()),
    }
}
