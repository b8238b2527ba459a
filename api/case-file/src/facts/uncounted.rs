//! Warns a user when the value that they set for a fact has no effect, and says why, so that they do not keep entering it.
//! The usual cause is a date before the present plan, placement or time in care.

use chrono::NaiveDate;
use permanence_cases::facts::record::CaseFact;
use permanence_cases::facts::sheet::Sheet;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::contract::record::day;
use permanence_core::evaluator::too_early_for;
use permanence_core::rulebook::Policy;
use permanence_core::scope::{Scope, Scoped};
use permanence_core::weekly::long_date;
use permanence_service::CouncilContext;

const IF_WRONG: &str = "Correct the day if it is wrong.";
const IF_TRUE: &str = "If it is right, record the day on which this is done again, or ask a manager to accept the delay.";

/// Returns the warning, or `None` if the value has an effect. `sheet` must already include the new fact.
pub(super) fn warning(
    context: &CouncilContext,
    policy: &Policy,
    sheet: &Sheet<'_>,
    fact: &CaseFact,
) -> Option<RecordWarning> {
    let (applies, on) = (sheet.said.contains(&fact), day(&fact.value));
    if applies && on.is_none() {
        return None;
    }
    let (message, next_step) = match on {
        Some(on) if applies => too_early_or_late(context, policy, sheet, fact, on)?,
        _ => on.and_then(|on| of_earlier_span(policy, sheet, fact, on)).unwrap_or_else(|| {
            let message = "The value does not count. It is from an earlier time in care, plan, placement or set of proceedings, or a later record replaces it.";
            (message.to_owned(), "Check it against the child's history.".to_owned())
        }),
    };
    Some(RecordWarning { code: "value_does_not_count".to_owned(), message, next_step })
}

fn of_earlier_span(
    policy: &Policy,
    sheet: &Sheet<'_>,
    fact: &CaseFact,
    on: NaiveDate,
) -> Option<(String, String)> {
    let scope = policy.dictionary().scope(Scoped::Facts, fact.name.as_str()).unwrap_or_default();
    let span = match sheet.timeline.end_of(scope, on)?.of {
        Scope::Plan => "plan",
        Scope::Placement => "placement",
        Scope::LegalStatus => "legal status",
        _ => "time in care",
    };
    let message = format!(
        "{} does not count, because it belongs to the time before the present {span}. Only a day from {} counts.",
        long_date(on),
        long_date(sheet.timeline.counts_from(scope, on))
    );
    Some((message, format!("{IF_WRONG} {IF_TRUE}")))
}

fn too_early_or_late(
    context: &CouncilContext,
    policy: &Policy,
    sheet: &Sheet<'_>,
    fact: &CaseFact,
    on: NaiveDate,
) -> Option<(String, String)> {
    let question = context.council.ask(sheet.as_of, sheet.facts()).question;
    if on > sheet.as_of && question.facts.is_absent(fact.name.as_str()) {
        let message = format!("{} is in the future, so it does not count yet.", long_date(on));
        return Some((message, IF_WRONG.to_owned()));
    }
    let (clause, start) = too_early_for(policy, &question, &fact.name)?;
    let message = format!(
        "{} does not meet {clause}. That time limit runs from {}, and this day is too early for it.",
        long_date(on),
        long_date(start)
    );
    Some((message, format!("{IF_WRONG} {IF_TRUE}")))
}
