//! The steps of a child to adoption or another order.

use chrono::NaiveDate;
use permanence_cases::care_events::history::PLACED_FOR_ADOPTION;
use permanence_cases::child::{Child, children_load};
use permanence_cases::record::CaseFilter;
use permanence_core::PermanenceOption;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::facts::Dictionary;
use permanence_drift::exceptions::store::cases_after;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use serde_json::{Map, Value};

/// Number of cases read at a time.
const BATCH_SIZE: i64 = 500;

/// Orders that end the way to permanence, with their names in the Standard Safeguarding Dataset.
const ORDERS: [(PermanenceOption<'static>, &str); 3] = [
    (PermanenceOption::ADOPTION, "Adoption Order"),
    (PermanenceOption::SPECIAL_GUARDIANSHIP, "Special Guardianship Order"),
    (PermanenceOption::CHILD_ARRANGEMENTS, "Child Arrangements Order"),
];

/// The steps that follow from one decision that a child should be placed for adoption, or without one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Steps {
    pub case_id: Option<CaseId>,
    pub reference: String,
    /// Date of the decision that the child should be placed for adoption.
    pub decided_on: Option<NaiveDate>,
    pub placement_order_on: Option<NaiveDate>,
    /// Date of the match with adopters.
    pub matched_on: Option<NaiveDate>,
    /// Date of the placement with them.
    pub placed_on: Option<NaiveDate>,
    /// Date on which the decision was reversed, and the code of the reason.
    pub reversed: Option<(NaiveDate, Option<String>)>,
    /// The order that ended it: its date and its name.
    pub order: Option<(NaiveDate, &'static str)>,
}

/// Lists the steps of all children within the caller's scope. A decision that was reversed has an entry of its own.
pub async fn list(context: &CouncilContext) -> Result<Vec<Steps>, ServiceError> {
    let today = context.services.today();
    let dictionary = context.policy(today)?.dictionary();
    let mut steps = Vec::new();
    let mut after: Option<CaseId> = None;
    loop {
        let work = context.work();
        let children = work
            .list(async move |conn, caller| {
                let (council, all) = (&caller.council, CaseFilter::default());
                let cases =
                    cases_after(conn, council, &caller.scope, &all, after, BATCH_SIZE).await?;
                children_load(conn, council, cases).await
            })
            .await?;
        let Some(last) = children.last() else { return Ok(steps) };
        after = Some(last.case.id);
        for child in &children {
            let of_child = of(child, dictionary, today)?.into_iter();
            steps.extend(of_child.map(|one| Steps { case_id: Some(child.case.id), ..one }));
        }
    }
}

fn of(
    child: &Child,
    dictionary: &Dictionary,
    today: NaiveDate,
) -> Result<Vec<Steps>, ServiceError> {
    let mut facts = child.recorded_facts(dictionary, today)?;
    for fact in &child.said {
        facts.insert(fact.name.camel(), fact.value.clone());
    }
    let reference = || child.case.reference.clone();
    let mut steps: Vec<Steps> = Vec::new();
    for event in child.events.iter().filter(|event| event.kind == PLACED_FOR_ADOPTION) {
        if let (None, Some(decided_on), Some(reversed_on)) =
            (event.withdrawn_on, event.started_on, event.ended_on)
        {
            let reason = event.details.get("reversalReason").and_then(Value::as_str);
            steps.push(Steps {
                reference: reference(),
                decided_on: Some(decided_on),
                reversed: Some((reversed_on, reason.map(str::to_owned))),
                ..Steps::default()
            });
        }
    }
    let order = ORDERS
        .into_iter()
        .filter_map(|(option, name)| Some((day(&facts, option.order_fact()?)?, name)));
    let present = Steps {
        reference: reference(),
        decided_on: day(&facts, fact::SHOBPA_DECISION_ON),
        placement_order_on: day(&facts, fact::PLACEMENT_ORDER_ON),
        matched_on: day(&facts, fact::MATCHED_ON),
        placed_on: day(&facts, fact::PLACED_FOR_ADOPTION_ON),
        order: order.max(),
        ..Steps::default()
    };
    if present != (Steps { reference: reference(), ..Steps::default() }) {
        steps.push(present);
    }
    Ok(steps)
}

fn day(facts: &Map<String, Value>, name: &str) -> Option<NaiveDate> {
    facts.get(&camel(name))?.as_str()?.parse().ok()
}
