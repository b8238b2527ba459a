//! Checks the date in a fact that a user sets, before it is stored. An impossible date is refused, and an unusual one gets a warning.

use chrono::NaiveDate;
use permanence_cases::facts::child::{Child, child_of};
use permanence_cases::facts::extension::{EXTENDED_TO, USUAL_REACH};
use permanence_cases::facts::record::CaseFact;
use permanence_cases::unusual::before_birth;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::contract::fact::{BECAME_LOOKED_AFTER_ON, DATE_OF_BIRTH};
use permanence_core::contract::record::day;
use permanence_core::facts::{Dictionary, FactType};
use permanence_service::{CouncilContext, ServiceError};

use super::uncounted;

/// Facts whose date may be in the future: an expected birth or admission to care.
const EXPECTED: [&str; 2] = [DATE_OF_BIRTH, BECAME_LOOKED_AFTER_ON];

/// A planned day that is further ahead than this probably has the wrong year.
const USUAL_YEARS_AHEAD: u32 = 3;

pub(super) async fn check(
    context: &CouncilContext,
    fact: &CaseFact,
) -> Result<Vec<RecordWarning>, ServiceError> {
    let today = context.services.today();
    let policy = context.policy(today)?;
    let mut child = child_of(context, fact.case_id).await?;
    // An unchanged value is not checked again, so that its note can be corrected.
    let is_stored = child.said.iter().any(|it| it.name == fact.name && it.value == fact.value);
    child.said.retain(|it| it.name != fact.name);
    child.said.push(fact.clone());
    let sheet = child.sheet(policy.dictionary(), today)?;
    if !is_stored || fact.name == EXTENDED_TO {
        refuse_future(fact, policy.dictionary(), today)?;
        let to = day(&fact.value).filter(|_| fact.name == EXTENDED_TO);
        if let Some(fault) = to.and_then(|to| sheet.fault_of_extension(to, today)) {
            return Err(ServiceError::Invalid(vec![fault]));
        }
    }
    let uncounted = uncounted::warning(context, policy, &sheet, fact);
    Ok(uncounted.into_iter().chain(unusual(&child, fact, today)).collect())
}

/// Refuses a future date for a fact about the past. Once that day had passed, it would count as something that was done.
fn refuse_future(
    fact: &CaseFact,
    dictionary: &Dictionary,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    let name = fact.name.as_str();
    let last = match dictionary.get(name).filter(|it| !it.planned).map(|it| &it.kind) {
        Some(FactType::Date) if !EXPECTED.contains(&name) => day(&fact.value),
        Some(FactType::List(kind)) if **kind == FactType::Date => {
            fact.value.as_array().into_iter().flatten().filter_map(day).max()
        }
        _ => None,
    };
    let message = "This day has not come yet. Enter it after it has happened, or say that it has not happened.";
    match last > Some(today) {
        true => Err(ServiceError::invalid("/value", "in_the_future", message)),
        false => Ok(()),
    }
}

fn unusual(child: &Child, fact: &CaseFact, today: NaiveDate) -> Option<RecordWarning> {
    let on = day(&fact.value);
    let message = match on {
        Some(on) if fact.name == EXTENDED_TO && on - today > USUAL_REACH => {
            "A court extends proceedings by eight weeks at a time, and this day is much further away. Until then their length is not checked."
        }
        Some(on) if on.years_since(today) >= Some(USUAL_YEARS_AHEAD) => "This day is years away.",
        _ if fact.dated_on > Some(today) => {
            "The answer is true only from a day in the future, so it does not count yet."
        }
        _ if fact.name == DATE_OF_BIRTH => return None,
        _ => return before_birth(&child.case, on.or(fact.dated_on)),
    };
    Some(RecordWarning::new("day_unusual", message, "Check the year."))
}
