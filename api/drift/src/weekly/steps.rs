//! The step of each reason of a child. The steps are kept beside the reasons, in the same order.

use permanence_core::evaluation::Severity;
use permanence_core::weekly::{Assessment, Basis, Practice, Reason};
use permanence_core::{Certainty, Effect, Finding};

use super::lists::ListKind;
use super::tracked::Tracked;
use crate::steps::{Given, Part, Step};

/// The reasons of a child on all lists.
#[derive(Clone, Copy)]
pub(super) struct Reasons<'a> {
    pub now: &'a Assessment,
    pub tracked: &'a Tracked,
    pub not_in_files: &'a [Reason],
}

impl<'a> Reasons<'a> {
    /// One step for each reason, in the order of [`Self::all`].
    pub(super) fn steps(self, given: &Given<'_>) -> Vec<Step> {
        let mut steps: Vec<Step> = Vec::new();
        for (reason, part) in self.all() {
            let step = match part {
                Part::Stage => {
                    let pressing = self.tracked.pressing(self.now);
                    Step::of_stage(reason, pressing.and_then(|it| self.find(it, &steps)), given)
                }
                _ => Step::of(reason, part, given),
            };
            steps.push(step);
        }
        steps
    }

    /// The step of one of the reasons, or of a copy of it.
    pub(super) fn find<'s>(self, reason: &Reason, steps: &'s [Step]) -> Option<&'s Step> {
        steps.get(self.all().position(|(own, _)| own == reason)?)
    }

    /// The reason that has a finding of the law or the policy; `None` if it asks for nothing.
    pub(super) fn of_finding(self, finding: &Finding) -> Option<&'a Reason> {
        let Assessment { overdue, accepted, unknown, .. } = self.now;
        let is_unknown = finding.certainty == Certainty::CannotBeKnown;
        let unknown = unknown.iter().filter(|it| is_unknown && it.basis != Basis::Records);
        let matter = finding.matter.as_ref().unwrap_or(&finding.code);
        let own = unknown.chain(overdue).chain(accepted).find(|it| it.matter == *matter);
        let asks = finding.severity != Severity::Information && finding.effect != Effect::Reason;
        own.or(self.not_in_files.first()).filter(|_| asks)
    }

    /// The warnings and the gaps in the records, each with its list. No finding of the law or the policy stands for them.
    pub(super) fn without_finding(self) -> impl Iterator<Item = (&'a Reason, ListKind)> {
        let Self { now, tracked, not_in_files } = self;
        let gaps = now.unknown.iter().filter(|it| it.basis == Basis::Records);
        let asked = tracked.questions.iter().filter(|it| it.matter == Practice::SAME_CARER);
        let waiting = tracked.waiting.iter().map(|it| (it, ListKind::WaitingLongest));
        waiting
            .chain(not_in_files.iter().map(|it| (it, ListKind::NotInFiles)))
            .chain(gaps.map(|it| (it, ListKind::MissingData)))
            .chain(asked.map(|it| (it, ListKind::Questions)))
            .chain(tracked.accepted.iter().map(|it| (it, ListKind::Accepted)))
    }

    /// The stage is last, because its step can be that of another reason.
    fn all(self) -> impl Iterator<Item = (&'a Reason, Part)> {
        let Self { now, tracked, not_in_files } = self;
        let duties = now.overdue.iter().chain(&now.accepted);
        let unknown = now.unknown.iter().chain(not_in_files);
        let warnings = tracked.waiting.iter().chain(&tracked.accepted);
        let of_question = |it: &Reason| match it.certainty {
            _ if it.matter == Practice::SAME_CARER => Part::Warning,
            Certainty::CannotBeKnown => Part::Unknown,
            _ => Part::Duty,
        };
        duties
            .map(|it| (it, Part::Duty))
            .chain(now.due_soon.iter().map(|it| (it, Part::DueSoon)))
            .chain(unknown.map(|it| (it, Part::Unknown)))
            .chain(warnings.map(|it| (it, Part::Warning)))
            .chain(tracked.questions.iter().map(move |it| (it, of_question(it))))
            .chain(tracked.stage.iter().map(|it| (it, Part::Stage)))
    }
}
