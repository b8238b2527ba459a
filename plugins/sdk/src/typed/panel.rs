//! The typed questions about a panel, and their answers: who is appointed, who is present, and when it sits.

use chrono::{NaiveDate, NaiveTime};
use permanence_core::contract::{Output, fact};
use permanence_core::evaluation::Effect;
use permanence_core::mechanism::QuorumRule;
use serde_json::Value;

use super::{Outcome, Subject, Values, known};
use crate::answering::{finding, give};
use crate::{ClauseAnswer, Code, CodedError, Context, FactValue};

/// Who is present for an item. Each person counts once, and observers and presenters never do.
#[derive(Debug, Clone, Copy)]
pub struct Attendance<'a>(Context<'a>);

/// Whether the panel may decide.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Quorum {
    /// The panel may decide, if it meets its other quorum rules too.
    Met,
    /// The panel's decisions are refused with this sentence.
    NotMet(String),
}

/// One member's appointment to a panel.
#[derive(Debug, Clone, Copy)]
pub struct Appointment<'a> {
    context: Context<'a>,
    entry: &'a FactValue,
}

/// A sitting that is scheduled or moved.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Sitting {
    /// Its day.
    pub held_on: NaiveDate,
    /// Its time in London, if it has one.
    pub starts_at: Option<NaiveTime>,
}

/// Whether an appointment or a sitting fits the policy.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fit {
    /// It fits the policy.
    Fits,
    /// It is stored with a finding that has this sentence.
    Flagged(String),
}

impl Attendance<'_> {
    /// The number of seats that the rulebook lists under `chair` and `members`.
    #[must_use]
    pub fn seats(&self) -> usize {
        self.0.panel().map_or(0, |panel| panel.counted_roles().count())
    }

    /// The number of members who are present.
    pub fn members_present(&self) -> Outcome<usize> {
        known(fact::PRESENT, QuorumRule::members_present(&self.0, &[]))
    }

    /// The number of members who are present in one role. The rule fails if the rulebook has no such role.
    pub fn present_as(&self, role: &str) -> Outcome<usize> {
        known(fact::PRESENT, QuorumRule::members_present(&self.0, &[listed(&self.0, role)?]))
    }
}

impl Appointment<'_> {
    /// The day on which the question is asked.
    #[must_use]
    pub fn today(&self) -> NaiveDate {
        self.context.as_of()
    }

    /// Whether the appointment is to this role. The rule fails if the rulebook has no such role.
    pub fn is_as(&self, role: &str) -> Outcome<bool> {
        Ok(role_of(self.entry) == Some(&listed(&self.context, role)?))
    }

    /// The first day of the term.
    pub fn appointed_on(&self) -> Outcome<NaiveDate> {
        known(
            fact::APPOINTED_ON,
            self.entry.member(fact::APPOINTED_ON).and_then(FactValue::as_date),
        )
    }

    /// The number of members in office, with this one.
    pub fn members(&self) -> Outcome<usize> {
        Ok(self.in_office()?.len())
    }

    /// The number of members in office in one role, with this one.
    pub fn members_as(&self, role: &str) -> Outcome<usize> {
        let role = listed(&self.context, role)?;
        Ok(self.in_office()?.iter().filter(|it| role_of(it) == Some(&role)).count())
    }

    fn in_office(&self) -> Outcome<&[FactValue]> {
        let name = fact::members_of(&known(fact::PANEL, self.context.panel())?.code);
        let facts = self.context.facts();
        known(&name, facts.get(&name).map(|_| facts.list(&name)))
    }
}

impl<'a> Subject<'a> for Attendance<'a> {
    type Answer = Quorum;
    const READS: &'static [&'static str] = &[fact::PRESENT];

    fn all(context: Context<'a>) -> Vec<Self> {
        vec![Self(context)]
    }

    fn write(given: Quorum, values: &Values<'a>, answer: &mut ClauseAnswer) {
        give(answer, Output::Quorate.name(), given == Quorum::Met);
        if let Quorum::NotMet(why) = given {
            answer.findings.extend(finding(
                &values.context,
                values.rule,
                "not_quorate",
                Effect::Reason,
                &why,
            ));
        }
    }

    fn write_unknown(values: &Values<'a>, answer: &mut ClauseAnswer) {
        Self::write(Quorum::NotMet("The panel is not quorate.".to_owned()), values, answer);
        give(answer, Output::Quorate.name(), Value::Null);
    }
}

impl<'a> Subject<'a> for Appointment<'a> {
    type Answer = Fit;
    const READS: &'static [&'static str] = &[fact::APPOINTMENTS];

    fn all(context: Context<'a>) -> Vec<Self> {
        context
            .facts()
            .list(fact::APPOINTMENTS)
            .iter()
            .map(|entry| Self { context, entry })
            .collect()
    }

    fn write(given: Fit, values: &Values<'a>, answer: &mut ClauseAnswer) {
        given.write(values, answer);
    }
}

impl<'a> Subject<'a> for Sitting {
    type Answer = Fit;
    const READS: &'static [&'static str] = &[fact::PANEL_DATE, fact::STARTS_AT];

    fn all(context: Context<'a>) -> Vec<Self> {
        let starts_at = match context.facts().get(fact::STARTS_AT) {
            Some(FactValue::Time(time)) => Some(*time),
            _ => None,
        };
        Vec::from_iter(
            context.facts().date(fact::PANEL_DATE).map(|held_on| Self { held_on, starts_at }),
        )
    }

    fn write(given: Fit, values: &Values<'a>, answer: &mut ClauseAnswer) {
        given.write(values, answer);
    }
}

impl Fit {
    fn write(self, values: &Values<'_>, answer: &mut ClauseAnswer) {
        if let Self::Flagged(why) = self {
            answer.findings.push(values.flag(Some(why)));
        }
    }
}

fn role_of(entry: &FactValue) -> Option<&Code> {
    entry.member(fact::ROLE).unwrap_or(entry).as_code()
}

/// Checks that the rulebook has a role. A council adds its own roles, so only the rulebook can show that one is misspelt.
fn listed(context: &Context<'_>, role: &str) -> Result<Code, CodedError> {
    let vocabulary = context.policy().dictionary().vocabulary();
    let code = Code::new(role).ok().filter(|code| {
        vocabulary.lists().get("roles").is_some_and(|it| it.codes.contains_key(code))
    });
    code.ok_or_else(|| CodedError::Failed(format!("{role} is not a role")))
}
