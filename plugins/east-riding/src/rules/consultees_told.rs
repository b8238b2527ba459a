//! ERY-DISTRIBUTION-01: everyone who was consulted is informed of the proposed plan.
//!
//! Passes: mother and carer were consulted and informed.
//! Fails: mother, aunt and carer were consulted, but the aunt was not informed; she is listed.

use std::borrow::Cow;

use permanence_core::evaluation::Certainty;
use permanence_core::facts::FactValue;
use permanence_plugin::answering::{flag, give};
use permanence_plugin::reading::{entries, member_day, value};
use permanence_plugin::{ClauseAnswer, Code, Context, Rule};

use crate::people::{called, denied, same};
use crate::reading::is_stored;

pub(crate) fn answer(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    // If the question has neither `notified` nor an adoption plan, `sent_to` contains the people informed of the proposed plan.
    let facts = context.facts();
    let list = if facts.is_absent("notified") && facts.is_absent("adoption_plan_on") {
        "sent_to"
    } else {
        "notified"
    };
    // For a stored child, `sent_to` has the recipients of the sending that is being recorded.
    let sending = if is_stored(context) { entries(context, "sent_to") } else { Vec::new() };
    let informed: Vec<&FactValue> = entries(context, list)
        .into_iter()
        .chain(sending)
        .filter(|entry| !denied(entry, "notified") && !denied(entry, "notified_on"))
        .collect();
    let consulted = consulted(context);
    let mut missing: Vec<&str> = Vec::new();
    for person in &consulted {
        let was_informed =
            informed.iter().any(|entry| same(entry, person)) || informed_by_entry(context, person);
        if let (false, Some(name)) = (was_informed, called(person))
            && !missing.contains(&name)
        {
            missing.push(name);
        }
    }
    give(&mut answer, "missing_recipients", missing.clone());
    if !missing.is_empty()
        && let Some(mut finding) = flag(context, rule, "consultee_not_notified")
    {
        // If the person's own entry says it, the finding is certain even without a list of recipients.
        let stated = |person: &FactValue| {
            ["notified", "notified_on"].into_iter().any(|name| person.member(name).is_some())
        };
        let uninformed =
            |person: &FactValue| called(person).is_some_and(|it| missing.contains(&it));
        if consulted.iter().any(|person| uninformed(person) && stated(person)) {
            finding.certainty = Certainty::Certain;
            finding.missing.clear();
        }
        answer.findings.push(finding);
    }
    answer
}

/// Everyone who was consulted by the `as_of` date; a notification in the future does not remove a person from the list. An entry
/// for a kind of person that does not exist in this case is left out.
fn consulted<'a>(context: &Context<'a>) -> Vec<Cow<'a, FactValue>> {
    const NOT_CONSULTED: [&str; 2] = ["not_applicable", "not_consulted"];
    let was_consulted = |status: &FactValue| {
        let code = status.as_code();
        status.is_yes() && !code.is_some_and(|code| NOT_CONSULTED.contains(&code.as_str()))
    };
    match value(context, "consulted") {
        Some(FactValue::List(people)) => people
            .iter()
            .filter(|person| {
                let to_come =
                    member_day(person, &["consulted_on"]).is_some_and(|day| day > context.as_of());
                let denied = denied(person, "consulted") || denied(person, "consulted_on");
                let not_applicable = person.member("not_applicable").is_some_and(FactValue::is_yes);
                !to_come
                    && !denied
                    && !not_applicable
                    && person.member("status").is_none_or(was_consulted)
            })
            .map(Cow::Borrowed)
            .collect(),
        Some(FactValue::Record(kinds)) => kinds
            .iter()
            .filter(|(_, status)| was_consulted(status))
            .filter_map(|(kind, _)| Code::new(kind.as_str()).ok())
            .map(|kind| Cow::Owned(FactValue::Code(kind)))
            .collect(),
        _ => Vec::new(),
    }
}

/// Whether a person's own entry says that the person was informed by the `as_of` date.
fn informed_by_entry(context: &Context<'_>, person: &FactValue) -> bool {
    let on = member_day(person, &["notified_on"]);
    on.map_or_else(
        || person.member("notified").is_some_and(FactValue::is_yes),
        |day| day <= context.as_of(),
    )
}
