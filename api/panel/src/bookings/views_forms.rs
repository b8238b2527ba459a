//! The forms that a booking offers beside those of its papers and outcomes: for legal advice, for a recommendation, and to put it
//! back on the agenda.

use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::outcomes::AllowedOutcome;
use permanence_core::rulebook::Policy;
use permanence_service::access::chairs::means_the_chair;
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Map, Value, json};

use super::item::Item;
use super::views::BookingView;
use crate::offers::bookings::keepers;
use crate::offers::schemas::{day, listed, object, text, tick, with};
use crate::offers::views::{OperationForm, form};

const KEEPS: &str = "overridePaperworkRemoval";
const ADVISES: &str = "recordLegalAdvice";
const RECOMMENDS: &str = "recordRecommendation";

/// The fields that a recommendation shares with a decision.
const OF_RECOMMENDATION: [&str; 8] = [
    "carers",
    "conditions",
    "timescale",
    "consensus",
    "memberViews",
    "actions",
    "decidedOn",
    "reviewOn",
];

/// The facts with these words in their names are about the decision on a recommendation.
const OF_DECISION: [&str; 3] = ["ratif", "recommended", "decision"];

/// The forms for legal advice and for a recommendation, if the booking offers the caller those operations.
pub(super) fn of_booking(
    context: &CouncilContext,
    view: &BookingView,
    outcomes: &[AllowedOutcome],
) -> Result<Vec<OperationForm>, ServiceError> {
    let offers = |name| view.booking.operations.offers(name, context.caller.rights);
    let policy = context.policy(view.as_of)?;
    let advice = offers(ADVISES).then(|| form(ADVISES, legal_advice(policy)));
    let recommended =
        offers(RECOMMENDS).then(|| form(RECOMMENDS, recommendation(context, policy, outcomes)));
    Ok(advice.into_iter().chain(recommended).collect())
}

/// The form to put a removed item back on the agenda.
/// It offers only the posts that the policy accepts, and for which the caller may act.
pub(super) async fn keeping_form(
    context: &CouncilContext,
    view: &BookingView,
    item: &Item,
) -> Result<Option<OperationForm>, ServiceError> {
    if !view.booking.operations.offers(KEEPS, context.caller.rights) {
        return Ok(None);
    }
    let (policy, (asking, agreeing)) = (item.edition(context)?, keepers(context, item).await?);
    let choice = |posts: Vec<Code>| {
        // Several codes mean "the chair", so only one of them is offered.
        let key = |post: &Code| (!means_the_chair(post.as_str())).then(|| post.clone());
        let posts = posts.into_iter().unique_by(key).collect_vec();
        let field = policy.dictionary().choice(&posts);
        match posts.as_slice() {
            [only] => with(field, "default", only.as_str()),
            _ => field,
        }
    };
    let fields = [
        ("requestedBy", "Post of the person who asked for it", choice(asking)),
        ("decidedBy", "In which post was it agreed?", choice(agreeing)),
        ("reason", "Reason", text(2000)),
    ];
    Ok(Some(form(KEEPS, object(fields, &["requestedBy", "decidedBy", "reason"]))))
}

fn legal_advice(policy: &Policy) -> Value {
    let kinds = policy.dictionary().choice(&listed(policy, "legal_advice"));
    let fields = [
        ("kind", "How it was given", kinds),
        ("advice", "Advice", text(20000)),
        ("givenOn", "Date, if not today", day()),
        ("exceptionalReason", "Reason for remote advice", text(2000)),
        ("confirmedOn", "Confirmed by the lawyer on", day()),
        ("forSiblings", "Also for the siblings who are heard together", tick()),
    ];
    object(fields, &["kind"])
}

pub(crate) fn recommendation(
    context: &CouncilContext,
    policy: &Policy,
    outcomes: &[AllowedOutcome],
) -> Value {
    let codes = outcomes.iter().map(|it| it.code.clone()).collect_vec();
    let codes = if codes.is_empty() { listed(policy, "outcomes") } else { codes };
    let mut required = vec!["outcome", "rationale"];
    required.extend((!context.caller.rights.has(Right::PanelDecide)).then_some("onBehalfOf"));
    let fields = [
        ("outcome", "Recommended outcome", policy.dictionary().choice(&codes)),
        ("rationale", "Reasons", text(20000)),
        ("onBehalfOf", "Name of the chair", text(200)),
    ];
    let mut form = object(fields, &required);
    if let Some(Value::Object(own)) = form.get_mut("properties") {
        for name in OF_RECOMMENDATION {
            let shared = outcomes.first().and_then(|it| it.schema.get("properties")?.get(name));
            if let Some(field) = shared {
                own.entry(name).or_insert_with(|| field.clone());
            }
        }
        own.extend(facts(outcomes).map(|field| ("facts".to_owned(), field)));
    }
    form
}

/// The facts that the rules ask of a decision with one of these outcomes. A recommendation may give any, and needs none.
fn facts(outcomes: &[AllowedOutcome]) -> Option<Value> {
    let asked = outcomes.iter().filter_map(|it| it.schema.pointer("/properties/facts/properties"));
    let fields =
        asked.filter_map(Value::as_object).flatten().map(|(name, it)| (name.clone(), it.clone()));
    let mut fields: Map<String, Value> = fields.collect();
    fields.retain(|name, _| !OF_DECISION.iter().any(|word| name.to_lowercase().contains(word)));
    let title = "What the policy asks for";
    (!fields.is_empty())
        .then(|| json!({ "title": title, "type": "object", "properties": fields, "required": [] }))
}
