//! ERY-ACTION-01: the views of each parent, and of each other person with parental responsibility, are recorded.
//!
//! Passes: the plan was discussed with the mother, the options were explained, her view is recorded.
//! Passes: the father's view could not be obtained, and the reason is recorded.
//! Fails: the father has parental responsibility and nothing is recorded; he is listed.

use permanence_core::facts::FactValue;
use permanence_plugin::answering::{flag, give};
use permanence_plugin::reading::{day, entries, member_day, value};
use permanence_plugin::{ClauseAnswer, Context, Rule};

use crate::reading::{is_stored, word};

/// The member with the reason why a view could not be obtained.
const REASON: &str = "view_not_obtained_reason";

pub(crate) fn answer(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let people = all_entries(context);
    // A stored child has an entry for each conversation.
    let heard_in_another = |person: &FactValue| {
        is_stored(context)
            && people.iter().any(|other| is_same(person, other) && heard(context, other))
    };
    let mut missing: Vec<String> = people
        .iter()
        .filter(|person| concerned(person) && !heard(context, person) && !heard_in_another(person))
        .map(|person| named(person).unwrap_or("parent").to_owned())
        .collect();
    if is_stored(context) {
        missing.sort_unstable();
        missing.dedup();
    }
    // The question may be about one person, with facts of its own instead of a list.
    let flat = ["discussed_on", "options_explained", "view_recorded"];
    if (context.facts().is_absent("persons") || (is_stored(context) && people.is_empty()))
        && flat.iter().any(|name| !context.facts().is_absent(name))
    {
        let reason = value(context, "view_not_obtained_reason").is_some_and(FactValue::is_answered);
        let done = day(context, "discussed_on").is_some()
            && value(context, "options_explained").is_some_and(FactValue::is_yes)
            && value(context, "view_recorded").is_some_and(FactValue::is_yes);
        if !done && !reason {
            let name = value(context, "person").and_then(word).unwrap_or("parent");
            missing.push(name.to_owned());
        }
    }
    give(&mut answer, "missing_persons", missing.clone());
    if !missing.is_empty()
        && let Some(mut finding) = flag(context, rule, "parent_view_missing")
    {
        // Only the entries of a stored child are certain to be roles. Others may be names, which a message must not contain.
        if is_stored(context) {
            let roles = missing.join(", ").replace('_', " ");
            finding.message = format!("{} Missing: {roles}.", finding.message);
        }
        answer.findings.push(finding);
    }
    answer
}

/// Every person in the list, even if the discussion is still in the future.
fn all_entries<'a>(context: &Context<'a>) -> Vec<&'a FactValue> {
    match value(context, "persons") {
        Some(FactValue::List(people)) => people.iter().collect(),
        _ => entries(context, "persons"),
    }
}

/// Whether the clause applies to a person. It does not if the person has another role and no parental responsibility, or has no
/// role and is recorded as having no parental responsibility.
fn concerned(person: &FactValue) -> bool {
    const PARENTS: [&str; 7] = [
        "parent",
        "mother",
        "father",
        "guardian",
        "parent_or_guardian",
        "birth_parent",
        "person_with_parental_responsibility",
    ];
    let responsible = person.member("has_parental_responsibility").map(FactValue::is_yes);
    let of_kind: Vec<&str> = ["role", "relationship"]
        .into_iter()
        .filter_map(|member| person.member(member).and_then(word))
        .collect();
    let parent = of_kind
        .iter()
        .copied()
        .chain(named(person))
        .any(|kind| PARENTS.contains(&kind.to_lowercase().as_str()));
    parent || responsible.unwrap_or(of_kind.is_empty())
}

/// Whether two entries are about one person: by their ids if both have one, else by their relationship to the child.
fn is_same(one: &FactValue, other: &FactValue) -> bool {
    let equal = |member: &str| Some(word(one.member(member)?)? == word(other.member(member)?)?);
    equal("name").or_else(|| equal("role")).unwrap_or(false)
}

fn heard(context: &Context<'_>, person: &FactValue) -> bool {
    let yes = |name: &str| person.member(name).is_some_and(FactValue::is_yes);
    let talked = member_day(person, &["discussed_on"]).is_some_and(|day| day <= context.as_of());
    yes(REASON) || (talked && yes("options_explained") && yes("view_recorded"))
}

fn named(person: &FactValue) -> Option<&str> {
    ["person", "name", "relationship", "role"]
        .into_iter()
        .filter_map(|member| person.member(member))
        .chain([person])
        .find_map(word)
}
