//! The mechanism `seats`: a quorum counted in seats that different people fill, and the choice of the chair.
//!
//! An empty attendance is not quorate. If the attendance is unknown, the answer is the same, but it is not certain.

mod people;

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use people::People;
pub(super) use people::person_named;

use super::{Context, MechanismLogic, codes};
use crate::code::{Code, FactName};
use crate::evaluation::{ClauseAnswer, Effect};
use crate::facts::FactValue;
use crate::rulebook::Rule;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Seats {
    /// The fact that lists who is present, by role.
    pub present: FactName,
    /// The member seats.
    pub seats: Vec<Seat>,
    /// How many of them must be filled, each by a different person.
    pub minimum: u32,
    /// Raised if fewer are filled.
    pub too_few: Code,
    /// The seats that may chair, in order of precedence; a chair from any seat but the first is delegated.
    pub chair: Vec<Code>,
    /// Raised if none of them is filled.
    pub no_chair: Code,
    /// Seats of which a minimum must be filled.
    pub second_grade: SecondGrade,
    /// Whether a person sent in place of a member fills the seat.
    #[serde(default)]
    pub substitutes_count: bool,
    /// The fact that lists further people sent in place of members.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub substitutes: Option<FactName>,
    /// What cannot be recorded without a quorum.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blocks: Option<Blocks>,
}

/// What cannot be recorded without a quorum: the reasons then reject the request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Blocks {
    /// The fact with the code that is to be recorded, such as the outcome.
    pub fact: FactName,
    /// Codes that can still be recorded, such as a deferral.
    #[serde(default)]
    pub unless: Vec<Code>,
}

/// A member seat.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Seat {
    /// Its code.
    pub seat: Code,
    /// Further roles that fill it, beside the role with the same name.
    #[serde(default)]
    pub filled_by: Vec<Code>,
}

/// Seats of which a minimum must be filled, which depends on the chair.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct SecondGrade {
    /// The seats.
    pub seats: Vec<Code>,
    /// The minimum if the first seat of the chair is filled.
    pub with_first_chair: u32,
    /// Raised if fewer are filled.
    pub missing: Code,
    /// The minimum, including the chair, if the chair is delegated.
    pub with_delegated_chair: u32,
    /// Raised if fewer are filled.
    pub missing_delegated: Code,
}

impl Seat {
    fn is_filled_by(&self, role: &Code) -> bool {
        self.seat == *role || self.filled_by.contains(role)
    }
}

/// The capacity in which a person attended: in a seat, or in a role that fills none.
fn capacity(entry: &FactValue) -> Option<&Code> {
    ["attendance_type", "capacity", "attending_as", "panel_role"]
        .into_iter()
        .find_map(|name| entry.member_code(name))
}

pub(super) fn substitute(entry: &FactValue) -> bool {
    let is = |name: &str| entry.member(name).is_some_and(FactValue::is_yes);
    capacity(entry).is_some_and(|code| *code == "substitute")
        || is("substitute")
        || is("is_substitute")
        || is("substitute_for")
}

/// Whether a person attended as a presenter, an observer, a guest or in support of the panel.
pub(super) fn not_a_member(entry: &FactValue) -> bool {
    const OTHERS: [&str; 9] = [
        "presenter",
        "presenters",
        "presenting",
        "observer",
        "observers",
        "guest",
        "guests",
        "support",
        "panel_support",
    ];
    capacity(entry).is_some_and(|code| OTHERS.contains(&code.as_str()))
}

pub(super) fn absent(entry: &FactValue) -> bool {
    ["attended", "present"].into_iter().any(|name| match entry.member(name) {
        Some(FactValue::Boolean(came)) => !came,
        Some(FactValue::Code(code)) => *code == "apologies",
        _ => false,
    })
}

impl Seats {
    /// The seats in the order in which they are assigned to people who could fill several: first those of the chair,
    /// then those of the second grade.
    fn in_order(&self) -> impl Iterator<Item = &Code> {
        let others = self.seats.iter().map(|seat| &seat.seat);
        self.chair.iter().chain(&self.second_grade.seats).chain(others)
    }

    /// Whether no fact says who is present.
    fn is_unknown(&self, context: &Context<'_>) -> bool {
        let mut lists = std::iter::once(&self.present).chain(&self.substitutes);
        lists.all(|list| context.facts().is_absent(list.as_str()))
    }

    fn judge(&self, filled: &BTreeSet<&Code>, second: usize, chair: Option<usize>) -> Vec<&Code> {
        let (grade, second) = (&self.second_grade, u32::try_from(second).unwrap_or(u32::MAX));
        let mut reasons = Vec::new();
        if u32::try_from(filled.len()).is_ok_and(|count| count < self.minimum) {
            reasons.push(&self.too_few);
        }
        match chair {
            Some(0) if second < grade.with_first_chair => reasons.push(&grade.missing),
            Some(1..) if second < grade.with_delegated_chair => {
                reasons.push(&grade.missing_delegated)
            }
            None => reasons.push(&self.no_chair),
            _ => {}
        }
        reasons
    }
}

impl MechanismLogic for Seats {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let mut people = People::default();
        let mut not_counted: Vec<Code> = Vec::new();
        let sent = self.substitutes.iter().flat_map(|fact| {
            context.entries(fact).into_iter().map(|entry| (entry, !self.substitutes_count))
        });
        let came = context.entries(&self.present).into_iter().map(|entry| (entry, false));
        for (entry, never) in came.chain(sent) {
            if absent(entry) {
                continue;
            }
            let Some(role) = entry.role() else { continue };
            let seats = self.seats.iter().filter(|seat| seat.is_filled_by(role));
            let seats: Vec<&Code> = seats.map(|seat| &seat.seat).collect();
            let counts =
                !never && !not_a_member(entry) && (self.substitutes_count || !substitute(entry));
            if counts && !seats.is_empty() {
                people.add(entry, seats);
            } else if !not_counted.contains(role) {
                not_counted.push(role.clone());
            }
        }
        let filled = people.filled(self.in_order());
        let second = self.second_grade.seats.iter().filter(|seat| filled.contains(seat)).count();
        let chair = self.chair.iter().position(|seat| filled.contains(seat));
        let reasons = self.judge(&filled, second, chair);
        let chair_role = chair.and_then(|place| self.chair.get(place));
        let results = [
            ("membersPresent", Value::from(filled.len())),
            ("serviceManagersPresent", Value::from(second)),
            ("chair", chair_role.map_or(Value::Null, |role| role.to_string().into())),
            ("chairDelegated", Value::Bool(chair.is_some_and(|place| place > 0))),
            ("quorate", Value::Bool(reasons.is_empty())),
            ("reasons", codes(reasons.iter().copied())),
            ("notCounted", codes(&not_counted)),
        ];
        answer.results.extend(results.map(|(name, value)| (name.to_owned(), value)));
        let told = self.blocks.as_ref().and_then(|it| Some((context.code(&it.fact)?, &it.unless)));
        let refuses =
            !reasons.is_empty() && told.is_some_and(|(code, unless)| !unless.contains(code));
        if told.is_some() {
            answer.results.insert("accepted".into(), (!refuses).into());
        }
        if let (true, Some(reason)) = (refuses, reasons.first()) {
            answer.results.insert("error".into(), reason.to_string().into());
        }
        let effect = if refuses { Effect::Block } else { Effect::Reason };
        let unknown = self.is_unknown(context);
        for reason in reasons {
            let mut finding = context.labelled(rule, reason, effect);
            if unknown {
                context.unsettled(&mut finding, std::slice::from_ref(&self.present));
            }
            answer.findings.push(finding);
        }
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.insert(self.present.clone());
        into.extend(self.substitutes.clone());
        into.extend(self.blocks.iter().map(|blocks| blocks.fact.clone()));
    }

    fn returns(&self) -> Vec<FactName> {
        FactName::all([
            "members_present",
            "service_managers_present",
            "chair",
            "chair_delegated",
            "quorate",
            "reasons",
            "not_counted",
        ])
        .collect()
    }

    fn problems(&self, _: &crate::Rulebook) -> Vec<String> {
        let mut problems = Vec::new();
        if u32::try_from(self.seats.len()).is_ok_and(|count| count < self.minimum) {
            problems.push("the quorum is larger than the number of seats".into());
        }
        problems
    }
}
