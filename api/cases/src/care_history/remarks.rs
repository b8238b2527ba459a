//! Remarks for the sender of a care event, about values that were not understood or have no effect. A remark never
//! repeats the value, which could be personal data.

use chrono::NaiveDate;
use permanence_core::care::{CodedValue as _, EndReason};
use serde_json::{Map, Value};

use super::kinds::CareEventKind;
use super::values::MATCHED_ON;

/// A remark on one member of an event or of its details.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Remark {
    pub member: &'static str,
    pub cause: Cause,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// The text is too long to be stored in place of a code, so the caller must leave it out.
    NotUnderstood,
    NotOfReturn,
    NotAnOption,
    NotAnOrder,
    NotACode,
    ReadFromPhrase,
    NoPlan,
    Undated,
    NotReversed,
    NotAdopted,
}

impl Cause {
    /// The remark's code, message and next step.
    pub const fn words(self) -> (&'static str, &'static str, &'static str) {
        const SEND_CODE: &str = "Send the code.";
        match self {
            Self::NotUnderstood => (
                "code_unknown",
                "This is not a code, or the description of exactly one, so it was not stored.",
                SEND_CODE,
            ),
            Self::NotOfReturn => (
                "code_unknown",
                "This is not a code of the statutory return (SSDA903), or the description of exactly one. It was stored as it is.",
                SEND_CODE,
            ),
            Self::NotAnOption => (
                "code_unknown",
                "This is not a code of the list `options`, or the wording of exactly one. It was stored, but no rule for a kind of plan applies.",
                SEND_CODE,
            ),
            Self::NotAnOrder => (
                "code_unknown",
                "This is not a code of the list `orders`. It was stored, but rules cannot read the plan's orders.",
                SEND_CODE,
            ),
            Self::NotACode => (
                "code_unknown",
                "This is not a code, so no rule finds the assessment. It was stored as it is.",
                "Send a code in lower case, such as `viability`.",
            ),
            Self::ReadFromPhrase => (
                "plan_assumed",
                "This is not a published wording of a plan, so it was read from a phrase in it.",
                "Check the stored option, or send its code.",
            ),
            Self::NoPlan => (
                "plan_is_none",
                "The option is empty or says that there is no plan, so the child has no plan from this day.",
                "If there is a plan, send its option.",
            ),
            Self::Undated => (
                "value_without_effect",
                "An assessment without a day counts for no rule.",
                "Send its first or last day.",
            ),
            Self::NotReversed => (
                "value_without_effect",
                "The decision has a reason for its reversal but no last day, so it is still in force.",
                "Send the day of the reversal as `endedOn`.",
            ),
            Self::NotAdopted => (
                "value_without_effect",
                "The kind `adoption` is for a child who has been adopted, and no episode ends with an adoption after this match. The child does not count as matched.",
                "Send `matchedOn` on the event `placed_for_adoption` instead.",
            ),
        }
    }
}

/// A remark if a value of an event has no effect on any rule. `adopted_on` is the last day on which an episode of the
/// child ended with an adoption.
pub fn without_effect(
    kind: CareEventKind,
    started_on: Option<NaiveDate>,
    ended_on: Option<NaiveDate>,
    details: &Map<String, Value>,
    adopted_on: Option<NaiveDate>,
) -> Option<Remark> {
    let matched_on = details.get(MATCHED_ON).and_then(|it| it.as_str()?.parse().ok());
    let (member, cause) = match kind {
        CareEventKind::Assessment if started_on.or(ended_on).is_none() => {
            ("startedOn", Cause::Undated)
        }
        CareEventKind::PlacedForAdoption
            if ended_on.is_none() && details.contains_key("reversalReason") =>
        {
            ("reversalReason", Cause::NotReversed)
        }
        CareEventKind::Adoption if matched_on > adopted_on => (MATCHED_ON, Cause::NotAdopted),
        _ => return None,
    };
    Some(Remark { member, cause })
}

/// The last day of an event whose `end` is an adoption.
pub fn adopted_on(ended_on: Option<NaiveDate>, end: Option<&Value>) -> Option<NaiveDate> {
    ended_on.filter(|_| {
        end.and_then(|it| EndReason::parse(it.as_str()?).ok()).is_some_and(EndReason::is_adoption)
    })
}
