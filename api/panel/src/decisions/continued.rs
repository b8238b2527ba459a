//! Matches the actions of a corrected decision with the earlier actions that they continue.
//! A request links the two with `continuesId`.

use permanence_service::ServiceError;
use permanence_store::ids::TaskId;

use crate::tasks::creation::NewAction;
use crate::tasks::record::Task;

/// An action that the panel set, with what the correction says about it.
pub(super) struct ContinuedAction {
    pub(super) old: Task,
    action: NewAction,
}

impl ContinuedAction {
    /// Pairs the new `actions` with their earlier ones.
    /// `ids` has, for each new action, the id of the action that it continues.
    pub(super) fn among(
        earlier: &[Task],
        ids: &[Option<TaskId>],
        actions: &[NewAction],
    ) -> Result<Vec<Self>, ServiceError> {
        let named = continued_among(earlier, ids)?.into_iter().zip(actions);
        let continued = |(old, action): (Option<&Task>, &NewAction)| {
            Some(Self { old: old?.clone(), action: action.clone() })
        };
        Ok(named.filter_map(continued).collect())
    }

    /// Whether a new task is the one that was created for this action.
    pub(super) fn is_followed_by(&self, new: &Task) -> bool {
        let (details, action) = (&new.details, &self.action);
        details.set_by_panel == Some(true)
            && (&new.code, &details.description) == (&action.action, &action.description)
            && (action.responsible_role.is_none()
                || new.responsible_role == action.responsible_role)
            && (action.due_on.is_none() || new.due_on == action.due_on)
    }
}

/// The earlier action that each of these ids names.
pub(super) fn continued_among<'a>(
    earlier: &'a [Task],
    ids: &[Option<TaskId>],
) -> Result<Vec<Option<&'a Task>>, ServiceError> {
    let named = |(index, id): (usize, &Option<TaskId>)| {
        let Some(id) = *id else { return Ok(None) };
        let old = earlier.iter().find(|it| it.id == id && it.details.set_by_panel == Some(true));
        let is_first = !ids.iter().take(index).any(|it| *it == Some(id));
        old.filter(|_| is_first).map(Some).ok_or_else(|| {
            let pointer = format!("/decision/actions/{index}/continuesId");
            let message =
                "The panel did not set this action with the decision, or it is named twice.";
            ServiceError::invalid(pointer, "not_found", message)
        })
    };
    ids.iter().enumerate().map(named).collect()
}
