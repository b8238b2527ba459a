//! Typed questions and answers for coded rules on membership, the quorum, frequency and thresholds.
//!
//! | In the clause | The function takes | and returns |
//! | --- | --- | --- |
//! | `coded: { membership: NAME }` | [`Appointment`] | [`Fit`] |
//! | `coded: { quorum: NAME }` | [`Attendance`] | [`Quorum`] |
//! | `coded: { frequency: NAME }` | [`Sitting`] | [`Fit`] |
//! | `coded: { threshold: NAME }` | [`Child`] | [`Threshold`] |
//!
//! ```
//! use permanence_plugin::typed::{Child, LegalStatus, Outcome, Threshold, Values};
//!
//! fn long_under_section_20(child: &Child, values: &Values) -> Outcome<Threshold> {
//!     if !child.is_under(LegalStatus::Section20)? {
//!         return Ok(Threshold::DoesNotApply);
//!     }
//!     let limit = values.period(if child.age()? < 5 { "young_limit" } else { "limit" })?;
//!     Ok(Threshold::After(child.legal_status_started_on()?, limit))
//! }
//! ```
//!
//! If a fact is not recorded, `?` ends the rule, and its finding is `cannot_be_known`.

mod child;
mod panel;

pub use child::{Child, Threshold};
pub use panel::{Appointment, Attendance, Fit, Quorum, Sitting};
pub use permanence_core::PermanenceOption;
pub use permanence_core::calendar::Offset;
pub use permanence_core::care::{LegalStatus, PlacementGroup};
use permanence_core::code::camel;
use permanence_core::evaluation::{Certainty, Effect, Finding};

use crate::{ClauseAnswer, Code, CodedError, Context, Rule, reading};

/// The result of a typed rule, or of reading one fact.
pub type Outcome<T> = Result<T, NoAnswer>;

/// Why a rule has no answer.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum NoAnswer {
    /// This fact is not recorded.
    #[error("{0} is not recorded")]
    Unknown(String),
    /// The rule failed, or refuses the question.
    #[error(transparent)]
    Error(#[from] CodedError),
}

/// The `values` of the rule's clause, which an officer can change without changing code.
#[derive(Debug, Clone, Copy)]
pub struct Values<'a> {
    context: Context<'a>,
    rule: &'a Rule,
    name: &'a Code,
}

/// What a typed rule is asked about.
pub trait Subject<'a>: Sized {
    /// What such a rule returns.
    type Answer;
    /// The facts that the server must send.
    const READS: &'static [&'static str];

    /// The subjects of a question; none if it is about something else.
    fn all(context: Context<'a>) -> Vec<Self>;

    /// Adds a rule's answer in the form that the server acts on.
    fn write(given: Self::Answer, values: &Values<'a>, answer: &mut ClauseAnswer);

    /// Adds what the server gets if the answer cannot be known.
    fn write_unknown(values: &Values<'a>, answer: &mut ClauseAnswer) {
        answer.findings.push(values.flag(None));
    }
}

/// Answers a coded rule with a typed function. Call it from [`CouncilPlugin::coded`](crate::CouncilPlugin::coded).
///
/// # Errors
/// The errors of the function, and [`CodedError::Failed`] if the clause names another subject.
pub fn answer<'a, S: Subject<'a>>(
    context: &Context<'a>,
    rule: &'a Rule,
    function: impl Fn(&S, &Values<'a>) -> Outcome<S::Answer>,
) -> Result<ClauseAnswer, CodedError> {
    let coded = rule.rule.coded().ok_or(CodedError::NotAnswered)?;
    if let Some(lacking) =
        S::READS.iter().find(|name| !coded.reads.iter().any(|it| it.as_str() == **name))
    {
        return Err(CodedError::Failed(format!(
            "the code of {} reads {lacking}: its clause names another subject",
            coded.name
        )));
    }
    let (values, mut answer) =
        (Values { context: *context, rule, name: &coded.name }, ClauseAnswer::default());
    for subject in S::all(*context) {
        match function(&subject, &values) {
            Ok(given) => S::write(given, &values, &mut answer),
            Err(NoAnswer::Error(error)) => return Err(error),
            Err(NoAnswer::Unknown(fact)) => {
                S::write_unknown(&values, &mut answer);
                if let Some(finding) = answer.findings.last_mut() {
                    finding.certainty = Certainty::CannotBeKnown;
                    finding.missing.push(camel(&fact));
                }
            }
        }
    }
    Ok(answer)
}

impl Values<'_> {
    /// A period, such as `4 calendar_months`. The rule fails if the clause lacks it.
    pub fn period(&self, name: &str) -> Outcome<Offset> {
        Ok(reading::period(&self.context, self.rule, name)?)
    }

    /// A whole number from 0. The rule fails if the clause lacks it.
    pub fn number(&self, name: &str) -> Outcome<usize> {
        let number = reading::number(&self.context, self.rule, name)?;
        usize::try_from(number)
            .map_err(|_| CodedError::Failed(format!("values.{name} is below 0")).into())
    }

    fn flag(&self, message: Option<String>) -> Finding {
        self.context.finding(self.rule, self.name, Effect::Flag, |label| {
            message.unwrap_or_else(|| format!("{label}."))
        })
    }
}

fn known<T>(fact: &str, value: Option<T>) -> Outcome<T> {
    value.ok_or_else(|| NoAnswer::Unknown(fact.to_owned()))
}
