//! Computes and holds the next step for each of a child's reasons on the weekly list. `crate::steps` chooses the
//! single steps.

use permanence_core::evaluation::Severity;
use permanence_core::weekly::{Assessment, AssessmentPart, Basis, Practice, Reason};
use permanence_core::{Certainty, Code, Effect, Finding};

use super::lists::ListKind;
use super::tracked::Tracked;
use crate::steps::{ChosenStep, StepInputs};

/// The reasons of a child on all lists.
#[derive(Clone, Copy)]
pub(super) struct Reasons<'a> {
    pub now: &'a Assessment,
    pub tracked: &'a Tracked,
}

/// The steps of all reasons of a child.
#[derive(Default)]
pub(super) struct Steps(Vec<StepOfReason>);

struct StepOfReason {
    part: AssessmentPart,
    matter: Code,
    code: Code,
    step: ChosenStep,
}

impl Steps {
    pub(super) fn of(reasons: Reasons<'_>, inputs: &StepInputs<'_>) -> Self {
        let mut steps = Self::default();
        for reason in reasons.without_stage() {
            steps.add(reason, ChosenStep::of(reason, inputs));
        }
        if let Some(stage) = &reasons.tracked.stage {
            let pressing = reasons.tracked.pressing(reasons.now).and_then(|it| steps.get(it));
            let step = ChosenStep::of_stage(stage, pressing, inputs);
            steps.add(stage, step);
        }
        steps
    }

    /// The step of a reason. A reason that is also shown as a question has the same step on both lists.
    pub(super) fn get(&self, reason: &Reason) -> Option<&ChosenStep> {
        let wanted = (reason.part, &reason.matter, &reason.code);
        self.0.iter().find(|it| (it.part, &it.matter, &it.code) == wanted).map(|it| &it.step)
    }

    fn add(&mut self, reason: &Reason, step: ChosenStep) {
        let (matter, code) = (reason.matter.clone(), reason.code.clone());
        self.0.push(StepOfReason { part: reason.part, matter, code, step });
    }
}

impl<'a> Reasons<'a> {
    /// The reason that represents a finding of the law or the policy; `None` if the finding is only information.
    pub(super) fn of_finding(self, finding: &Finding) -> Option<&'a Reason> {
        let Assessment { overdue, accepted, unknown, .. } = self.now;
        let is_unknown = finding.certainty == Certainty::CannotBeKnown;
        let unknown = unknown.iter().filter(|it| is_unknown && it.basis != Basis::Records);
        let matter = finding.matter.as_ref().unwrap_or(&finding.code);
        let own = unknown.chain(overdue).chain(accepted).find(|it| it.matter == *matter);
        let asks = finding.severity != Severity::Information && finding.effect != Effect::Reason;
        own.filter(|_| asks)
    }

    /// The warnings and the gaps in the records, each with its list. No finding of the law or the policy stands for them.
    pub(super) fn without_finding(self) -> impl Iterator<Item = (&'a Reason, ListKind)> {
        let Self { now, tracked } = self;
        let gaps = now.unknown.iter().filter(|it| it.basis == Basis::Records);
        let asked = tracked.questions.iter().filter(|it| it.matter == Practice::SAME_CARER);
        let waiting = tracked.waiting.iter().map(|it| (it, ListKind::WaitingLongest));
        waiting
            .chain(gaps.map(|it| (it, ListKind::MissingData)))
            .chain(asked.map(|it| (it, ListKind::Questions)))
            .chain(tracked.accepted.iter().map(|it| (it, ListKind::Accepted)))
    }

    /// Every reason but the stage, once. Questions other than warnings are left out, because they repeat a duty or a
    /// gap.
    fn without_stage(self) -> impl Iterator<Item = &'a Reason> {
        let Self { now, tracked } = self;
        let asked = tracked.questions.iter().filter(|it| it.part == AssessmentPart::Warning);
        let duties = [&now.overdue, &now.accepted, &now.due_soon, &now.unknown];
        let warnings = [&tracked.waiting, &tracked.accepted];
        duties.into_iter().chain(warnings).flatten().chain(asked)
    }
}
