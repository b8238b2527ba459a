//! Who may approve the minutes of a sitting: its chair, later the panel's present chair, or a user who records it for them.

use chrono::NaiveDate;
use permanence_cases::posts::records_for_others;
use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::ids::SittingId;

use super::chair::Chair;
use super::record::check_posts;
use super::record::{NOT_HELD, OnBehalf};
use super::service::Posts;
use crate::panel_file::record::{FilePart, PanelFile};
use crate::tasks::record::Task;

/// An approval that the caller is about to record.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ApprovalCheck {
    sitting: Option<SittingId>,
    on: NaiveDate,
    /// Whether it is for the whole sitting, and not for one child.
    is_whole: bool,
    /// Whether the request names the chair who approved.
    is_declared: bool,
}

/// In which capacity the caller approves minutes.
#[derive(Debug, Clone)]
pub(crate) struct Approver {
    /// The note on an approval that the chair did not record themselves.
    pub(crate) note: Option<OnBehalf>,
    pub(crate) is_successor: bool,
}

impl ApprovalCheck {
    pub(crate) const fn of_sitting(id: SittingId, on: NaiveDate, is_declared: bool) -> Self {
        Self { sitting: Some(id), on, is_whole: true, is_declared }
    }

    pub(crate) const fn of_task(task: &Task, on: NaiveDate) -> Self {
        Self { sitting: task.sitting_id, on, is_whole: task.case_id.is_none(), is_declared: false }
    }

    /// Loads the records that [`Self::check_in`] needs, and runs that check.
    pub(crate) async fn check(self, context: &CouncilContext) -> Result<Approver, ServiceError> {
        let parts = FilePart::of_approver(&context.caller);
        self.check_in(context, &PanelFile::of_sittings(self.sitting).fetch(context, parts).await?)
    }

    /// Refuses a caller who may not approve, or record the approval.
    pub(crate) fn check_in(
        self,
        context: &CouncilContext,
        file: &PanelFile,
    ) -> Result<Approver, ServiceError> {
        if self.is_whole
            && self.lacks_closed_case(&context.caller)
            && !records_for_others(context.caller.rights)
        {
            let message = "These minutes have a closed case that you can no longer read. Ask the panel administrator to record the approval.";
            return Err(ServiceError::invalid("", NOT_HELD, message));
        }
        let sitting = self.sitting.and_then(|id| file.sittings.get(&id));
        let today = context.services.today();
        let posts = Posts::in_file(context, file, self.on)?.with_chair(|policy| {
            sitting.map(|it| Chair::approving(policy, file, it, today)).unwrap_or_default()
        });
        if posts.is_successor() && !self.is_declared {
            return Ok(Approver { note: None, is_successor: true });
        }
        let note = Code::new(PANEL_CHAIR).ok().and_then(|post| match self.is_declared {
            true => Some(posts.declared(&post)),
            false => posts.on_behalf(&post, None),
        });
        check_posts(note.as_slice(), "")?;
        Ok(Approver { note, is_successor: false })
    }

    fn lacks_closed_case(self, caller: &Caller) -> bool {
        let chairing = caller.access.chairing.as_ref().zip(self.sitting);
        chairing.is_some_and(|(own, id)| own.incomplete.contains(&id))
    }
}
