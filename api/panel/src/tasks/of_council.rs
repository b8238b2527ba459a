//! Decides who gets the tasks that are about no child and no sitting, such as a monthly report.
//! A scope of cases cannot cover them, so they go to the holders of the responsible post.

use std::collections::BTreeSet;

use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::PersonId;

use super::owner::posts_of;
use super::record::{CHECK_RESTORED, Task};
use crate::panel_file::record::{FilePart, PanelFile};
use crate::posts::chair::Chair;
use crate::posts::holders::{Candidate, PostContext};

/// The caller's record and posts, by which they get such tasks.
#[derive(Debug, Clone)]
pub(crate) struct PostHolder {
    person: Option<PersonId>,
    posts: BTreeSet<String>,
}

impl PostHolder {
    pub(crate) async fn load(context: &CouncilContext) -> Result<Self, ServiceError> {
        let file =
            PanelFile::default().fetch(context, FilePart::of_caller(&context.caller)).await?;
        Self::new(context, Candidate::calling(&file, &context.caller))
    }

    pub(super) fn new(context: &CouncilContext, mut me: Candidate) -> Result<Self, ServiceError> {
        // The role `panel_chair` covers only a chair's own sittings and cases, so it gives none of these tasks.
        me.roles.remove(PANEL_CHAIR);
        let on = context.services.today();
        let chair = Chair::general();
        let at = PostContext {
            policy: context.policy(on)?,
            on,
            case: None,
            claims: &[],
            covers: &[],
            loans: None,
            chair: &chair,
        };
        Ok(Self { person: me.record.as_ref().map(|it| it.id), posts: me.posts(at) })
    }

    pub(crate) fn holds(&self, post: &Code) -> bool {
        self.posts.contains(post.as_str())
    }

    /// Whether a task of the council is assigned to the caller, or is unassigned and for one of their posts.
    pub(crate) fn has(&self, task: &Task) -> bool {
        is_of_council(task)
            && match task.assignee_id {
                Some(id) => self.person == Some(id),
                None => posts_of(task).any(|it| self.holds(&it)),
            }
    }
}

/// Whether a task is about no child and no sitting.
/// The task after a restore does not count, because it has the ids of restricted cases.
pub(crate) fn is_of_council(task: &Task) -> bool {
    let is_about = |code: &Code| *code == *CHECK_RESTORED;
    task.case_id.is_none()
        && task.sitting_id.is_none()
        && !is_about(&task.code)
        && !task.details.code.as_ref().is_some_and(is_about)
}
