//! The actions that a correction carries over from the decision that it replaces.

use permanence_service::ServiceError;
use permanence_store::ids::FollowUpId;

use crate::follow_ups::creation::NewAction;
use crate::follow_ups::record::Task;

/// An action that the panel set, with what the correction says about it.
pub(super) struct Continued {
    pub(super) old: Task,
    action: NewAction,
}

impl Continued {
    /// `ids` has the earlier action of each of the new `actions`.
    pub(super) fn among(
        earlier: &[Task],
        ids: &[Option<FollowUpId>],
        actions: &[NewAction],
    ) -> Result<Vec<Self>, ServiceError> {
        let mut all: Vec<Self> = Vec::new();
        for (index, (id, action)) in ids.iter().zip(actions).enumerate() {
            let Some(id) = *id else { continue };
            let is_named = |it: &&Task| it.id == id && it.details.set_by_panel == Some(true);
            let old =
                earlier.iter().find(is_named).filter(|_| all.iter().all(|it| it.old.id != id));
            let Some(old) = old else {
                let pointer = format!("/decision/actions/{index}/continuesId");
                let message =
                    "The panel did not set this action with the decision, or it is named twice.";
                return Err(ServiceError::invalid(pointer, "not_found", message));
            };
            all.push(Self { old: old.clone(), action: action.clone() });
        }
        Ok(all)
    }

    pub(super) fn is_followed_by(&self, new: &Task) -> bool {
        let (details, action) = (&new.details, &self.action);
        details.set_by_panel == Some(true)
            && (&new.code, &details.description) == (&action.action, &action.description)
            && (action.responsible_role.is_none()
                || new.responsible_role == action.responsible_role)
            && (action.due_on.is_none() || new.due_on == action.due_on)
    }
}
