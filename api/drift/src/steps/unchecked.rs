//! The steps that only a child's own page has: what would let a clause be checked, and where a plan is endorsed.

use permanence_core::code::snake;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::Reason;
use permanence_core::{Code, FactName};

use super::place::{Place, forms_giving, is_set_by_name};
use super::sentence::form_title;
use super::views::StepForm;
use super::{Action, Given, Step, of_rule};

/// The shared facts that say that a plan was endorsed.
const ENDORSEMENTS: [&str; 3] = ["endorsing_review_on", "plan_endorsed", "endorsed_by_role"];

impl Step {
    /// Where staff record one of the facts that a reason lacks; `None` if no one can record any of them.
    pub(crate) fn to_supply(reason: &Reason, given: &Given<'_>) -> Option<Self> {
        let names = || reason.missing.iter().filter_map(|it| FactName::new(snake(it)).ok());
        let by_name = || {
            let name = names().find(|it| is_set_by_name(it, given.policy))?;
            Some(Place::Facts(vec![name]))
        };
        let mut records = names().filter_map(|it| Place::of_record(&it, given));
        let place = records.find(is_always_there).or_else(by_name)?;
        match given.remedies.of_reason(reason).filter(|it| !it.sentences.is_empty()) {
            // Files do not bring all that the case system has, such as the day of a plan.
            Some(supply) if matches!(place, Place::CaseSystem(_)) => {
                Some(Self::new(Action::Supply(supply), reason, given))
            }
            _ => Some(Self::only_at(place, reason, given)),
        }
    }

    /// Where staff record what the reason's rule asks for.
    pub(crate) fn to_meet(reason: &Reason, given: &Given<'_>) -> Option<Self> {
        match of_rule::action(reason, given)? {
            Action::Record(place) if is_always_there(&place) => {
                Some(Self::only_at(place, reason, given))
            }
            action @ Action::Book(..) => Some(Self::new(action, reason, given)),
            _ => None,
        }
    }

    /// The sentence of the rule is left out, because it says that the work is not done.
    fn only_at(place: Place, reason: &Reason, given: &Given<'_>) -> Self {
        Self::new(Action::Record(place), &Reason { next_step: None, ..reason.clone() }, given)
    }

    pub(crate) fn is_form(&self) -> bool {
        matches!(self.action.place(), Some(Place::Forms(_)))
    }
}

impl StepForm {
    /// The council's forms that record the endorsement of a plan.
    #[must_use]
    pub fn of_endorsement(policy: &Policy) -> Vec<Self> {
        let names = ENDORSEMENTS.into_iter().filter_map(|it| FactName::new(it).ok());
        let mut codes: Vec<Code> = names.flat_map(|it| forms_giving(&it, policy)).collect();
        codes.sort();
        codes.dedup();
        codes
            .iter()
            .map(|it| Self { code: it.to_string(), title: form_title(it, policy) })
            .collect()
    }
}

/// A clause that is not checked creates no task.
const fn is_always_there(place: &Place) -> bool {
    !matches!(place, Place::Tasks(_))
}
