//! The steps of a child to adoption or another order.

use chrono::NaiveDate;
use permanence_cases::care_events::history::PLACED_FOR_ADOPTION;
use permanence_cases::child::{Child, children_load};
use permanence_cases::record::Case;
use permanence_cases::store::{CaseCursor, CaseFilter, CasePage, CaseSort, case_list};
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::facts::Dictionary;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};
use serde_json::{Map, Value};

/// Number of cases read at a time.
const STRIDE: i64 = 500;

/// Orders that end the way to permanence, with their names in the Standard Safeguarding Dataset.
const ORDERS: [(&str, &str); 3] = [
    (fact::ADOPTION_ORDER_ON, "Adoption Order"),
    (fact::SPECIAL_GUARDIANSHIP_ORDER_ON, "Special Guardianship Order"),
    (fact::CHILD_ARRANGEMENTS_ORDER_ON, "Child Arrangements Order"),
];

/// The steps that follow from one decision that a child should be placed for adoption, or without one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Steps {
    /// The case.
    pub case_id: Option<CaseId>,
    /// The council's reference for the case.
    pub reference: String,
    /// Date of the decision that the child should be placed for adoption.
    pub decided_on: Option<NaiveDate>,
    /// Date of the placement order.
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
    let mut after: Option<CaseCursor> = None;
    loop {
        let (council, scope) = (context.caller.council.clone(), context.caller.scope.clone());
        let last = after.take();
        let read = async move |conn: &mut Conn| {
            let page = CasePage {
                sort: CaseSort::Created,
                descending: false,
                after: last.as_ref(),
                limit: STRIDE,
            };
            let cases = case_list(conn, &council, &scope, &CaseFilter::default(), page).await?;
            let next = cases.last().map(|case: &Case| CaseCursor::at(case, CaseSort::Created));
            Ok::<_, StoreError>((children_load(conn, &council, cases).await?, next))
        };
        let (children, next) = context.services.store.list(read).await?;
        for child in &children {
            let of_child = of(child, dictionary, today)?.into_iter();
            steps.extend(of_child.map(|one| Steps { case_id: Some(child.case.id), ..one }));
        }
        after = next;
        if after.is_none() {
            return Ok(steps);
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
    let order = ORDERS.iter().filter_map(|(name, order)| Some((day(&facts, name)?, *order)));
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
