//! [`ChildFile`]: all records of one child that their tasks depend on, already loaded.
//! `page.rs` builds it, and each function in `kinds/` reads it.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_cases::facts::child::Child;
use permanence_cases::facts::prepared::PreparedChild;
use permanence_cases::imported::Unsettled;
use permanence_cases::record::{Case, CaseStatus};
use permanence_cases::retention::sealing::SealNeed;
use permanence_core::rulebook::Policy;
use permanence_service::case_people::CasePerson;
use permanence_service::rights::Role;
use permanence_store::ids::BookingId;

use super::answers::PolicyAnswers;
use crate::bookings::record::{Booking, CARE_ENDED};
use crate::due_work::postponed::{PostponedRequest, SittingDates};
use crate::panel_file::record::PanelFile;
use crate::people::record::Person;
use crate::posts::chair::Chair;
use crate::posts::holders::{Candidate, PostContext};
use crate::tasks::record::Task;

pub(super) struct ChildFile<'a> {
    pub(super) today: NaiveDate,
    pub(super) policy: &'a Policy,
    pub(super) case: &'a Case,
    /// The child's bookings, oldest first.
    pub(super) bookings: &'a [Booking],
    /// The tasks as they are stored, oldest first.
    pub(super) stored: &'a [Task],
    /// The child's full records.
    /// They are loaded only if the case is restricted, or the rulebook can start or complete one of the child's tasks.
    pub(super) prepared: Option<&'a PreparedChild>,
    pub(super) seal_need: Option<SealNeed>,
    /// The sittings, decisions, people and access restrictions to which the child's records refer.
    pub(super) panel: &'a PanelFile,
    /// The dates of sittings. They are loaded only for a child with work that waits for a sitting.
    pub(super) diary: &'a SittingDates,
    /// The roles in which each reader of a restricted case has lately worked, from the audit log.
    /// The server sees a user's token only during their own request.
    pub(super) roles_used: &'a HashMap<String, Vec<Role>>,
    /// The carers' staff whom the case still names, each with the day of the move that ended their access.
    pub(super) left_by_move: &'a [(CasePerson, NaiveDate)],
    pub(super) unsettled: Option<&'a Unsettled>,
    pub(super) answers: PolicyAnswers,
}

impl ChildFile<'_> {
    pub(super) fn child(&self) -> Option<&Child> {
        self.prepared.map(|it| &it.child)
    }

    pub(super) fn is_open(&self) -> bool {
        self.case.status == CaseStatus::Open
    }

    pub(super) fn booking(&self, id: Option<BookingId>) -> Option<&Booking> {
        self.bookings.iter().find(|booking| Some(booking.id) == id)
    }

    /// Whether a booking ended with the time in care, and the child is still out of care. It then needs no task.
    pub(super) fn has_ended(&self, booking: &Booking) -> bool {
        booking.status_reason.as_deref() == Some(CARE_ENDED)
            && self.answers.timeline.in_care().is_none()
    }

    /// The day of the decision that requires a task, unless that is withdrawn.
    pub(super) fn decided_on(&self, task: &Task) -> Option<NaiveDate> {
        self.panel.decided_on.get(&task.decision_id?).copied()
    }

    /// False if the task belongs to a decision that was withdrawn.
    pub(super) fn is_in_force(&self, task: &Task) -> bool {
        task.decision_id.is_none() || self.decided_on(task).is_some()
    }

    /// The record of the child's social worker, if the council keeps one.
    pub(super) fn worker(&self) -> Option<&Person> {
        self.panel.person(self.case.social_worker.as_ref()?)
    }

    /// A reader of the case, with the roles of their recent work in place of a token.
    pub(super) fn reader(&self, person: &str) -> Candidate {
        let roles = self.roles_used.get(person).into_iter().flatten();
        Candidate::in_file(self.panel, person).working_as(roles.copied())
    }

    pub(super) fn setting<'a>(&'a self, chair: &'a Chair) -> PostContext<'a> {
        let (case, claims) = (Some(self.case), self.panel.claims(self.case.id));
        PostContext {
            policy: self.policy,
            on: self.today,
            case,
            claims,
            covers: &self.panel.covers,
            loans: None,
            chair,
        }
    }

    pub(super) fn request<'a>(
        &'a self,
        booking: &'a Booking,
        tasks: &'a [Task],
    ) -> PostponedRequest<'a> {
        let Self { bookings, diary, policy, .. } = *self;
        PostponedRequest { booking, bookings, tasks, child: self.child(), diary, policy }
    }
}
