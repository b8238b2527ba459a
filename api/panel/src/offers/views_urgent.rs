//! The outcomes of a decision outside panel, each with its form.

use itertools::Itertools as _;
use permanence_cases::facts::child::Child;
use permanence_cases::posts::roles_in_post;
use permanence_core::Code;
use permanence_core::contract::fact;
use permanence_core::outcomes::AllowedOutcome;
use permanence_core::outcomes::requests::outside_panel;
use permanence_http::fixed_fields;
use permanence_service::fact_sheet::FactSheet;
use permanence_service::rights::{Right, Role};
use permanence_service::{CouncilContext, ServiceError};
use serde_json::json;

use super::schemas::{add_field, fixed, require, with};
use crate::bookings::carers::{self, RequestSubject};
use crate::decisions::record::DecisionKind;
use crate::wording::outcome_label;

/// The outcomes of an urgent decision that is made today. `present` are the carers whom its form names by default.
pub(crate) fn outcomes(
    context: &CouncilContext,
    child: &Child,
    kind: &Code,
    present: &[String],
) -> Result<Vec<AllowedOutcome>, ServiceError> {
    let today = context.services.today();
    let policy = context.policy(today)?;
    let mut sheet = FactSheet::from(child.facts(policy.dictionary(), today)?);
    sheet
        .code(fact::REQUEST_TYPE, Some(kind))
        .answer(fact::DECIDED_OUTSIDE_PANEL, Some(true))
        .code(fact::PANEL, policy.panel_for(kind).map(|panel| &panel.code))
        .day(fact::DECIDED_ON, Some(today));
    let question = context.council.ask(today, sheet.into_facts()).question;
    let heads = roles_in_post(policy, Role::HeadOfService.as_str()).unique();
    let heads = heads.filter_map(|it| Code::new(it).ok()).collect_vec();
    let mut all = outside_panel(policy, &question, &heads);
    // Only a panel can give the recommendation.
    all.retain(|it| !it.recommendation_first);
    for AllowedOutcome { code, label, schema, .. } in &mut all {
        *label = outcome_label(DecisionKind::Urgent, code, policy.dictionary().vocabulary());
        *schema = with(schema.take(), "title", label.as_str());
        add_field(schema, "caseId", fixed("Case", json!(child.case.id)), true);
        add_field(schema, "requestType", fixed("Request", json!(kind)), true);
        if RequestSubject::new(policy, kind, None).is_about_carers() {
            add_field(schema, "carers", carers::field(present), false);
        }
        if !context.caller.rights.has(Right::PanelDecide) {
            require(schema, "onBehalfOf");
        }
        fixed_fields::mark(schema);
    }
    Ok(all)
}
