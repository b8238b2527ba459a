//! Builds the steps that appear only on a child's overview: how to supply the facts that an unchecked clause needs,
//! and which forms record the endorsement of a plan.

use permanence_core::code::snake;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::Reason;
use permanence_core::{Code, FactName};

use super::place::{RecordingPlace, forms_giving, is_set_by_name};
use super::sentence::form_title;
use super::views::StepForm;
use super::{Action, ChosenStep, StepInputs, of_rule};

/// The shared facts that say that a plan was endorsed.
const ENDORSEMENTS: [&str; 3] = ["endorsing_review_on", "plan_endorsed", "endorsed_by_role"];

impl ChosenStep {
    /// A step to record one of the facts that a reason lacks; `None` if staff cannot record any of them.
    pub(crate) fn to_supply(reason: &Reason, inputs: &StepInputs<'_>) -> Option<Self> {
        let names = || reason.missing.iter().filter_map(|it| FactName::new(snake(it)).ok());
        let by_name = || {
            let name = names().find(|it| is_set_by_name(it, inputs.policy))?;
            Some(RecordingPlace::Facts(vec![name]))
        };
        let mut records = names().filter_map(|it| RecordingPlace::of_record(&it, inputs));
        let place = records.find(is_always_there).or_else(by_name)?;
        match inputs.remedies.of_reason(reason).filter(|it| !it.sentences.is_empty()) {
            // Files do not bring all that the case system has, such as the day of a plan.
            Some(supply) if matches!(place, RecordingPlace::CaseSystem(_)) => {
                Some(Self::new(Action::Supply(supply), reason, inputs))
            }
            _ => Some(Self::only_at(place, reason, inputs)),
        }
    }

    /// A step to record or book what the reason's rule asks for.
    pub(crate) fn to_meet(reason: &Reason, inputs: &StepInputs<'_>) -> Option<Self> {
        match of_rule::action(reason, inputs)? {
            Action::Record(place) if is_always_there(&place) => {
                Some(Self::only_at(place, reason, inputs))
            }
            action @ Action::Book(..) => Some(Self::new(action, reason, inputs)),
            _ => None,
        }
    }

    /// A step that names only the place. The rule's sentence is left out, because it claims that the work is not done.
    fn only_at(place: RecordingPlace, reason: &Reason, inputs: &StepInputs<'_>) -> Self {
        Self::new(Action::Record(place), &Reason { next_step: None, ..reason.clone() }, inputs)
    }

    pub(crate) fn is_form(&self) -> bool {
        matches!(self.action.place(), Some(RecordingPlace::Forms(_)))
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

/// Whether a place exists even if its clause is not checked. A task does not, because such a clause creates no tasks.
const fn is_always_there(place: &RecordingPlace) -> bool {
    !matches!(place, RecordingPlace::Tasks(_))
}
