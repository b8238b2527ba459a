//! Computes the policy's findings on a sitting that depend on other records: the council's forms, and its duty to meet in each period.
//! A cancelled or moved sitting is checked for the period that it left.
//! These findings are not stored, because a later record can clear them.

use std::collections::BTreeSet;

use permanence_core::calendar::Period;
use permanence_core::contract::fact;
use permanence_core::rulebook::{Duty, Policy};
use permanence_core::{Capability, ClauseId, FactName, Facts};
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Value, json};

use super::deadlines::{SittingDraft, sitting_facts};
use super::record::{Sitting, SittingStatus};
use crate::duties::done::duty_facts;
use crate::duties::findings::{citing, clauses_reading, facts_of, form_facts, forms_of};

/// Adds the findings to sittings that are about to be returned. Such a sitting must not be stored.
pub(crate) async fn add_to_sittings(
    context: &CouncilContext,
    sittings: &mut [Sitting],
) -> Result<(), ServiceError> {
    let today = context.services.today();
    let policy = context.policy(today)?;
    let given: BTreeSet<FactName> = forms_of(policy).flat_map(|it| facts_of(policy, it)).collect();
    let of_forms = clauses_reading(policy, Capability::Sittings, &given);
    let mut questions: Vec<(usize, Facts, BTreeSet<ClauseId>)> = Vec::new();
    if !of_forms.is_empty() && !sittings.is_empty() {
        let forms = form_facts(context, policy, None).await?;
        for (at, sitting) in sittings.iter().enumerate() {
            let panel = policy.panel(Some(sitting.panel.as_str()));
            let Some(panel) = panel.filter(|_| sitting.status != SittingStatus::Cancelled) else {
                continue;
            };
            let draft = SittingDraft {
                held_on: sitting.held_on,
                starts_at: sitting.starts_at,
                anchor: None,
            };
            let mut sheet = FactSheet::from(sitting_facts(panel, &draft));
            sheet.read(&forms, policy.dictionary());
            questions.push((at, sheet.into_facts(), of_forms.clone()));
        }
    }
    let left = left_periods(policy, sittings);
    if let Some(since) = left.iter().map(|(_, _, period)| period.from).min() {
        let done = duty_facts(context, policy, since).await?;
        for (at, duty, period) in left {
            let mut sheet = FactSheet::default();
            sheet
                .read(&done, policy.dictionary())
                .code(fact::PANEL, duty.panel.as_ref())
                .day(fact::FROM, Some(period.from))
                .day(fact::TO, Some(period.to));
            questions.push((at, sheet.into_facts(), duty.clauses.iter().cloned().collect()));
        }
    }
    if questions.is_empty() {
        return Ok(());
    }
    let facts: Vec<Facts> = questions.iter().map(|(_, facts, _)| facts.clone()).collect();
    let answers = context.ask_each(Capability::Sittings, today, facts).await?;
    for ((at, _, clauses), answer) in questions.into_iter().zip(answers) {
        let stored = sittings.get_mut(at).and_then(|it| it.deadlines.get_mut("findings"));
        let Some(Value::Array(stored)) = stored else { continue };
        for finding in citing(answer, &clauses).iter().map(|finding| json!(finding)) {
            if !stored.contains(&finding) {
                stored.push(finding);
            }
        }
    }
    Ok(())
}

/// The periods of duties that sittings have left, by being cancelled or moved; each with the position of its sitting.
fn left_periods<'a>(policy: &'a Policy, sittings: &[Sitting]) -> Vec<(usize, &'a Duty, Period)> {
    let mut left = Vec::new();
    for (at, sitting) in sittings.iter().enumerate() {
        let cancelled_on = (sitting.status == SittingStatus::Cancelled).then_some(sitting.held_on);
        let Some(day) = cancelled_on.or(sitting.moved_from) else { continue };
        let duties = policy.rulebook.duties.iter();
        for duty in duties.filter(|duty| duty.panel.as_ref() == Some(&sitting.panel)) {
            left.extend(duty.period_of(day).map(|period| (at, duty, period)));
        }
    }
    left
}
