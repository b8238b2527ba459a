//! Picks the version of a step that a reader may see.
//!
//! A step must not reveal a booking, a decision, a task or a report that is hidden from its reader. Such a reader gets
//! the step that would apply without those records.

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_service::Caller;
use permanence_service::access::is_in_scope;
use permanence_service::access::sealed::Seal;
use permanence_store::CaseScope;
use permanence_store::ids::{AnyId, BookingId};

use super::work::Visibility;
use super::{Action, ChosenStep, WhyBook};

/// Which of the records behind steps one reader may see.
#[derive(Debug, Clone)]
pub struct StepVisibility {
    /// The cases whose bookings and decisions the reader sees.
    panels: CaseScope,
    seal: Seal,
}

impl StepVisibility {
    /// Sees all records. It is for the command line, whose user has the whole database.
    #[must_use]
    pub fn whole() -> Self {
        Self { panels: CaseScope::all(), seal: Seal::nothing() }
    }

    /// What `reader` may see. `of_panels` is the same caller under the permission `panel.read`, if they have it.
    #[must_use]
    pub fn of(reader: &Caller, of_panels: Option<&Caller>) -> Self {
        let panels = of_panels.map(|it| it.scope.clone()).unwrap_or_default();
        Self { panels, seal: reader.access.seal.clone() }
    }

    /// The step on this case as the reader may see it.
    #[must_use]
    pub fn shown<'a>(&self, mut step: &'a ChosenStep, case: &Case) -> &'a ChosenStep {
        let has_panels = is_in_scope(&self.panels, case);
        while let Some((visibility, otherwise)) = &step.otherwise
            && ((*visibility == Visibility::Panels && !has_panels)
                || self.is_sealed(&step.action, case))
        {
            step = otherwise;
        }
        step
    }

    fn is_sealed(&self, action: &Action, case: &Case) -> bool {
        let Some(adopted_on) = self.seal.up_to(case.id) else { return false };
        let hides = |id: Option<AnyId>, on: NaiveDate| {
            on <= adopted_on || id.is_some_and(|it| self.seal.hides(it))
        };
        match action {
            Action::SignReport(report, _) | Action::Book(_, WhyBook::Report(report)) => {
                hides(Some(report.id.untyped()), report.on)
            }
            Action::WaitForPanel(booked)
            | Action::CheckBooking(booked, _)
            | Action::WaitForDecision(booked)
            | Action::ObtainDecision(booked)
            | Action::RecordDecision(booked)
            | Action::RecordRecommendation(booked) => {
                hides(Some(booked.id.untyped()), booked.held_on)
            }
            Action::AcceptDelay(Some(decided)) | Action::Book(_, WhyBook::Refused(decided, _)) => {
                hides(decided.booking.map(BookingId::untyped), decided.on)
            }
            Action::ReopenTask { task, .. } => hides(Some(task.id.untyped()), task.on),
            _ => false,
        }
    }
}
