//! The tasks by which those who manage access learn that a case has a new reader, or that a restricted child is overdue.

use itertools::Itertools as _;
use permanence_cases::protections::causes::{RestrictionCause, is_waiting};
use permanence_core::tasks::{Closer, ComesBack};
use permanence_service::access::readers::Guard;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::Role;
use serde_json::json;

use super::{ChildFile, TaskKind, emergency};
use crate::posts::chair::Chair;
use crate::posts::holders::{Fit, holders};
use crate::tasks::record::{CHECK_ACCESS, OVERSEE_CHILD, Task, WantedTask};
use crate::tasks::service::{Draft, Origin};

pub(super) const KIND: TaskKind = TaskKind { codes: &[CHECK_ACCESS, OVERSEE_CHILD], wanted };

/// The roles that act on the weekly list of another person's children. A reviewing officer is not among them: a feed names one for
/// every child, and the late step can be their own.
const OVERSEEING: [Role; 2] = [Role::TeamManager, Role::HeadOfService];

/// The field of a task's details with the readers to check.
const READERS: &str = "readers";

fn wanted(file: &ChildFile<'_>, tasks: &[Task]) -> Vec<WantedTask> {
    let case = file.case;
    let mut wanted = emergency::wanted(file);
    // Cases that await the case system's list of restricted records share one task, in `restrictions.rs`.
    let is_restricted = case.restricted && !is_waiting(case);
    let Some(guard) = file.panel.guards.get(&case.id).filter(|_| is_restricted) else {
        return wanted;
    };
    let task = |code: &str, operation: &str, text: String, returns: ComesBack| {
        let draft = Draft::own(code, Role::HeadOfService.as_str(), file.today)?;
        let draft = draft.saying(text).done_by(operation);
        Some(draft.since(local_day(case.created_at), Origin::from(case), returns))
    };
    let new: Vec<&String> = guard.unchecked().filter(|it| !was_checked(tasks, it)).collect();
    if !new.is_empty() {
        let text = format!(
            "These people were named on this restricted case, and can now read it: {}. Complete this task if that is right, or exclude them.",
            new.iter().map(|id| file.panel.person(id).map_or(*id, |it| &it.name)).join(", ")
        );
        wanted.extend(task(CHECK_ACCESS, "completeTask", text, ComesBack::AtOnce).map(|mut it| {
            it.details.other.insert(READERS.to_owned(), json!(new));
            it
        }));
    }
    if file.answers.is_overdue && !is_overseen(file, guard) {
        let text = match case.restriction(RestrictionCause::Adoption) {
            Some(_) => {
                "This sealed child is overdue, or their records do not fit an adoption, and they are on no manager's weekly list. Give access to their manager or yourself."
            }
            None => {
                "This restricted child is overdue, and is on no manager's weekly list. Give access to their manager or yourself."
            }
        };
        wanted.extend(task(
            OVERSEE_CHILD,
            "grantCaseAccess",
            text.to_owned(),
            ComesBack::AfterAWeek,
        ));
    }
    wanted
}

fn was_checked(tasks: &[Task], person: &str) -> bool {
    let is_check = |task: &&Task| task.code == *CHECK_ACCESS && task.closer() == Some(Closer::User);
    let closed = tasks.iter().filter(is_check);
    closed
        .filter_map(|it| it.details.other.get(READERS)?.as_array())
        .flatten()
        .any(|it| it == person)
}

/// Whether a known manager has the child on their weekly list.
fn is_overseen(file: &ChildFile<'_>, guard: &Guard) -> bool {
    let others =
        guard.readers().into_iter().filter(|it| Some(*it) != file.case.social_worker.as_ref());
    let mut known: Vec<_> = others.map(|it| file.reader(it)).collect();
    known.retain(|it| it.record.is_some() || !it.roles.is_empty());
    OVERSEEING.iter().any(|role| {
        let found = holders(role.as_str(), file.setting(&Chair::default()), &known).found;
        // If a manager's team is not on record, the choice of the person who gave them access is trusted.
        found.iter().any(|it| matches!(it.fit, Fit::Holds | Fit::WithoutTeam))
    })
}
