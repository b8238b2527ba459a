//! The basic facts that the weekly list shows about a child, such as the legal status and placement, and the reasons to list the
//! child if one of them is missing.

use chrono::NaiveDate;

use super::{AssessmentPart, Basis, Reason};
use crate::care::{ADULT_AGE, Involvement};
use crate::statute::pathway::birthday;
use crate::{Certainty, Code, Facts};

/// The fact that is missing if no rule can check a child.
const IN_CARE: &str = "lookedAfter";

/// The facts that decide which duties a child has. If one is missing, a duty may disappear from the list without being done.
pub(super) const DECIDE_DUTIES: [&str; 3] = [IN_CARE, "legalStatus", "placementType"];

/// A child on one day. `None` means that the records do not show it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Situation {
    /// Date of birth.
    pub date_of_birth: Option<NaiveDate>,
    /// Whether the council has duties towards the child: in care, with short breaks, or with another legal status.
    pub is_involved: Option<bool>,
    /// Legal status.
    pub legal_status: Option<Code>,
    /// Type of placement.
    pub placement: Option<Code>,
    /// The last day of the imported data about the child.
    pub known_to: Option<NaiveDate>,
}

impl Situation {
    /// Reads it from the facts of the child.
    pub fn of(facts: &Facts) -> Self {
        Self {
            date_of_birth: facts.date("date_of_birth"),
            is_involved: match Involvement::of(facts, NaiveDate::MAX) {
                Involvement::Unknown => None,
                known => Some(known != Involvement::NotInCare),
            },
            legal_status: facts.code("legal_status").cloned(),
            placement: facts.code("placement_type").cloned(),
            known_to: facts.date("records_known_to"),
        }
    }

    /// Age in completed years.
    pub fn age(&self, as_of: NaiveDate) -> Option<u32> {
        as_of.years_since(self.date_of_birth?)
    }

    pub(super) fn adult_on(&self) -> Option<NaiveDate> {
        birthday(self.date_of_birth?, ADULT_AGE)
    }

    /// The reasons to list a child because basic facts are missing. Rules stay silent without these facts, so the child would
    /// otherwise be on no list.
    pub(super) fn gaps(&self, as_of: NaiveDate) -> Vec<Reason> {
        let is_adult = self.age(as_of).is_some_and(|age| age >= ADULT_AGE);
        let gap = match self.is_involved {
            Some(false) => None,
            _ if is_adult => self.gap(
                "end_of_care",
                IN_CARE,
                "The young person is 18 or older, and no end of care is recorded.",
                "Record the day and the reason for leaving care.",
            ),
            None => self.gap(
                "time_in_care",
                IN_CARE,
                "The records do not show whether the child is in care, so time limits cannot be checked.",
                "If the child is not in care, answer no under \"Looked after\" on the case. Otherwise record the current episode of care.",
            ),
            Some(true) if self.date_of_birth.is_none() => self.gap(
                "date_of_birth",
                "dateOfBirth",
                "No date of birth is recorded.",
                "Record the date of birth.",
            ),
            Some(true) => None,
        };
        gap.into_iter().collect()
    }

    /// A reason that is about the records themselves; `None` if `matter` is not a valid code.
    pub fn gap(&self, matter: &str, fact: &str, message: &str, next_step: &str) -> Option<Reason> {
        let matter = Code::new(matter).ok()?;
        Some(Reason {
            part: AssessmentPart::Unknown,
            code: matter.clone(),
            matter,
            basis: Basis::Records,
            message: message.to_owned(),
            clauses: Vec::new(),
            due_on: None,
            certainty: Certainty::CannotBeKnown,
            known_to: self.known_to,
            next_step: Some(next_step.to_owned()),
            rule: None,
            since: None,
            owner: None,
            missing: vec![fact.to_owned()],
            accepted_until: None,
        })
    }
}
