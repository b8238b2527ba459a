//! The outcomes that a panel can choose from, and what a decision with each of them must contain.
//!
//! The form of each outcome is derived from the rules on decisions. They run on the outcome once for each role that might
//! decide, and their refusals and missing values become the form. Coded rules are not run.

mod form;
mod named;
mod needs;
pub mod requests;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use self::named::named_codes;
use self::needs::{Capabilities, Verdict};
use crate::code::{ClauseId, Code, FactName};
use crate::contract::code::{PANEL, is_favourable, postpones};
use crate::contract::fact;
use crate::evaluation::{Answer, Capability, Question};
use crate::facts::{FactValue, Facts};
use crate::lists::distinct;
use crate::mechanism::Context;
use crate::rulebook::Policy;

/// The result of `evaluateDecision` with the codes of the outcomes.
const RESULT: &str = "outcomes";

/// Offered if no rule lists the outcomes of a request, beside those that the rules name.
const USUAL: [&str; 3] = ["approved", "rejected", "deferred"];

/// Stands for every role that no rule names.
const ANY_OTHER_ROLE: &str = "any_other_role";

/// The capabilities whose rules judge a decision of the panel.
const AT_PANEL: Capabilities = &[Capability::Decision];

/// An outcome that the council's policy allows, with the form of the decision.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "camelCase")]
pub struct AllowedOutcome {
    /// Code of the outcome.
    #[cfg_attr(feature = "openapi", schema(value_type = String, max_length = 80, example = "approved"))]
    pub code: Code,
    /// Display name.
    #[cfg_attr(feature = "openapi", schema(max_length = 500, example = "Approved"))]
    pub label: String,
    /// Whether it grants the request.
    pub favourable: bool,
    /// Whether it only postpones the case. Such an outcome needs no quorum.
    pub postpones: bool,
    /// Who may decide so: codes of the list `roles`, and `panel` if the decision need not name a decision maker.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>, max_items = 200, example = json!(["panel"])))]
    pub decided_by: Vec<Code>,
    /// Whether the panel still has to recommend this outcome, with `recordRecommendation`, before it can be decided.
    pub recommendation_first: bool,
    /// Clauses that allow it or say what it needs; empty if the policy lists no outcomes.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>, max_items = 200, example = json!(["ANY-DECISION-01"])))]
    pub clauses: Vec<ClauseId>,
    /// JSON Schema (2020-12) of the body of `recordDecision` with this outcome. Fields have a `title`, and codes are a `oneOf`
    /// of `const` and `title`. It asks for no fact that the child's records already give.
    #[cfg_attr(feature = "openapi", schema(value_type = Object, example = json!({
        "type": "object",
        "required": ["outcome", "rationale"],
        "properties": {
            "outcome": { "title": "Outcome", "type": "string", "const": "approved" },
            "rationale": { "title": "Reasons", "type": "string", "minLength": 1, "maxLength": 20000 }
        }
    })))]
    pub schema: Value,
}

/// The outcomes that the policy allows on these facts, favourable ones first. If the type of request is not known, those
/// of every type that the panel hears, or that any panel hears.
pub fn allowed(policy: &Policy, question: &Question) -> Vec<AllowedOutcome> {
    let is_open = |name: &FactName| *name != fact::OUTCOME && *name != fact::DECIDED_BY;
    let known = question.facts.iter().filter(|(name, _)| is_open(name));
    let mut facts: Facts = known.map(|(name, value)| (name.clone(), value.clone())).collect();
    let mut all: Vec<AllowedOutcome> = Vec::new();
    let panel = question.facts.code(fact::PANEL);
    let types: Vec<Code> = match facts.code(fact::REQUEST_TYPE) {
        Some(request_type) => vec![request_type.clone()],
        None => match panel.and_then(|code| policy.panel(Some(code.as_str()))) {
            Some(panel) => panel.request_types.clone(),
            None => policy.rulebook.panels.iter().flat_map(|it| it.request_types.clone()).collect(),
        },
    };
    for request_type in &types {
        set(&mut facts, fact::REQUEST_TYPE, request_type);
        for outcome in candidates(policy, panel) {
            if all.iter().all(|known| known.code != outcome) {
                let of_request = Question { as_of: question.as_of, facts: facts.clone() };
                all.extend(AllowedOutcome::of(policy, of_request, outcome));
            }
        }
    }
    all
}

/// Adds the allowed outcomes to the answer to a question about a decision.
pub fn add_to(answer: &mut Answer, policy: &Policy, question: &Question) {
    answer.outcomes = allowed(policy, question);
    if answer.results.get(RESULT).is_some_and(|codes| !codes.is_null()) {
        return;
    }
    let codes: Value = answer.outcomes.iter().map(|it| it.code.to_string()).collect();
    answer.results.insert(RESULT.to_owned(), codes);
    let clauses = answer.outcomes.iter().flat_map(|it| it.clauses.iter().cloned());
    answer.because.insert(RESULT.to_owned(), distinct(clauses));
}

impl AllowedOutcome {
    /// The outcome with its form; `None` if the rules let no one decide with this outcome.
    fn of(policy: &Policy, mut question: Question, code: Code) -> Option<Self> {
        set(&mut question.facts, fact::OUTCOME, &code);
        let heard_by = question.facts.code(fact::PANEL).cloned();
        let is_usual = is_usual(policy, heard_by.as_ref(), &code);
        let verdict = |question: &Question| verdict(policy, AT_PANEL, question, is_usual);
        let of_panel = verdict(&question);
        let mut by_role = |role: &Code| {
            set(&mut question.facts, fact::DECIDED_BY, role);
            verdict(&question)
        };
        let is_for_anyone = Code::new(ANY_OTHER_ROLE).is_ok_and(|role| by_role(&role).is_some());
        let mut roles: Vec<Code> = Vec::new();
        let mut of_roles: Vec<Verdict> = Vec::new();
        if !(is_for_anyone && of_panel.is_some()) {
            for role in named_codes(policy, AT_PANEL, heard_by.as_ref(), fact::DECIDED_BY).all() {
                if let Some(verdict) = by_role(&role) {
                    roles.push(role);
                    of_roles.push(verdict);
                }
            }
        }
        let panel = of_panel.as_ref().and_then(|_| Code::new(PANEL).ok());
        let verdict = together(of_panel.into_iter().chain(of_roles))?;
        let dictionary = policy.dictionary();
        let context = Context::new(policy, question.as_of, &question.facts);
        let deciders = form::Deciders { roles: &roles, is_required: panel.is_none() };
        Some(Self {
            label: dictionary.vocabulary().label(&code),
            favourable: is_favourable(dictionary, &code),
            postpones: postpones(dictionary, &code),
            schema: form::schema(&context, &code, &deciders, &verdict.needs),
            decided_by: distinct(panel.into_iter().chain(roles)),
            recommendation_first: verdict.lacks_recommendation,
            clauses: distinct(verdict.clauses),
            code,
        })
    }
}

/// Whether an outcome is offered if no rule lists the outcomes of the request.
fn is_usual(policy: &Policy, panel: Option<&Code>, outcome: &Code) -> bool {
    USUAL.contains(&outcome.as_str())
        || named_codes(policy, AT_PANEL, panel, fact::OUTCOME).tested.contains(outcome)
}

/// What the rules need for the outcome and decision maker of the question; `None` if they do not allow that outcome.
fn verdict(
    policy: &Policy,
    capabilities: Capabilities,
    question: &Question,
    is_usual: bool,
) -> Option<Verdict> {
    let mut verdict = Verdict::of(policy, capabilities, question);
    (verdict.is_listed.unwrap_or(is_usual) && verdict.may_decide).then(|| {
        verdict.follow_answers(policy, capabilities, question);
        verdict
    })
}

/// Combines the verdicts for several decision makers: the first one's, with what only the others need as optional facts.
fn together(all: impl Iterator<Item = Verdict>) -> Option<Verdict> {
    all.reduce(|mut first, mut other| {
        other.needs.retain(|it| it.is_required);
        first.offer(other.needs);
        first
    })
}

/// Every outcome that might be allowed.
fn candidates(policy: &Policy, panel: Option<&Code>) -> Vec<Code> {
    let usual = USUAL.into_iter().filter_map(|code| Code::new(code).ok());
    let mut codes = distinct(
        named_codes(policy, AT_PANEL, panel, fact::OUTCOME).all().into_iter().chain(usual),
    );
    // A form lists favourable outcomes first, and postponements last.
    let dictionary = policy.dictionary();
    codes.sort_by_key(|code| (!is_favourable(dictionary, code), postpones(dictionary, code)));
    codes
}

fn set(facts: &mut Facts, name: &'static str, code: &Code) {
    facts.insert(FactName::known(name), FactValue::Code(code.clone()));
}
