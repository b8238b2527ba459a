//! Creates the tasks for what a booking's papers still lack.
//! The social worker or another author submits a paper, the holder of a post approves it, and the lawyer gives advice.

use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::contract::Output;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_core::contract::code::task::{
    APPROVE_PAPER, GIVE_ADVICE, PROVIDE_PAPERS, SUBMIT_PAPERS,
};
use permanence_core::tasks::{Closer, ComesBack};
use permanence_service::case_people::is_same_post;
use serde_json::json;

use super::{ChildFile, TaskKind};
use crate::due_work::children::answers::MissingPapers;
use crate::tasks::record::{Task, TaskState, WantedTask};
use crate::tasks::service::{Draft, Origin};

pub(super) const KIND: TaskKind =
    TaskKind { codes: &[SUBMIT_PAPERS, PROVIDE_PAPERS, APPROVE_PAPER, GIVE_ADVICE], wanted };

fn wanted(file: &ChildFile<'_>, tasks: &[Task]) -> Vec<WantedTask> {
    let mut all = Vec::new();
    for missing in &file.answers.papers {
        let author = |paper: &Code| {
            let named = missing.authors.iter().find(|(_, papers)| papers.contains(paper));
            named.map(|(post, _)| post.as_str()).filter(|it| !is_same_post(it, SOCIAL_WORKER))
        };
        for post in missing.documents.iter().map(author).unique() {
            let own = missing.documents.iter().filter(|it| author(it) == post).collect();
            let (code, owner) =
                post.map_or((SUBMIT_PAPERS, SOCIAL_WORKER), |it| (PROVIDE_PAPERS, it));
            all.extend(task(file, missing, code, owner, Output::MissingPapers.name(), own));
        }
        all.extend(advice(file, missing));
        for (post, text_version) in missing.text_versions.iter().unique() {
            let own = missing.approvals.iter().filter(|(_, it)| it == post);
            let to_approve = own.map(|(paper, _)| paper).collect();
            let approval =
                task(file, missing, APPROVE_PAPER, post.as_str(), "documents", to_approve);
            let Some(mut approval) = approval else { continue };
            // The task's version then changes with the text, so an approval sent with an older `If-Match` fails.
            approval.details.other.insert("textVersion".to_owned(), json!(text_version));
            all.push(asked_again(approval, tasks));
        }
    }
    all
}

/// Makes an approval task come back at once if a user has completed it before.
/// That completion gave the approval, so the text must have changed since.
fn asked_again(wanted: WantedTask, tasks: &[Task]) -> WantedTask {
    let is_same = |task: &&Task| {
        task.code == wanted.code
            && task.booking_id == wanted.booking_id
            && task.responsible_role == wanted.responsible_role
    };
    let has_approved =
        |task: &Task| task.status == TaskState::Completed && task.closer() == Some(Closer::User);
    let mut closed = tasks.iter().filter(is_same).filter(|it| !it.is_open() && !it.is_dropped());
    if closed.all(has_approved) { wanted.returning(ComesBack::AtOnce) } else { wanted }
}

/// The lawyer's task to give advice. It is due on the day of the sitting, because advice can be given there.
fn advice(file: &ChildFile<'_>, missing: &MissingPapers) -> Option<WantedTask> {
    let booking = file.booking(Some(missing.booking_id))?;
    let held_on = file.panel.held_on(booking.sitting_id)?;
    let draft = Draft::own(GIVE_ADVICE, missing.advice_from.as_ref()?.as_str(), held_on)?
        .done_by("recordLegalAdvice");
    Some(draft.since(held_on, Origin::from(booking), ComesBack::UnlessCancelled))
}

/// A task for `post` that lists `papers` in its details under `field`. `None` if there are no papers.
fn task(
    file: &ChildFile<'_>,
    missing: &MissingPapers,
    code: &str,
    post: &str,
    field: &str,
    papers: Vec<&Code>,
) -> Option<WantedTask> {
    let booking = file.booking(Some(missing.booking_id)).filter(|_| !papers.is_empty())?;
    let held_on = file.panel.held_on(booking.sitting_id)?;
    let due_on = missing.due_on.unwrap_or(held_on).max(booking.booked_on);
    let mut draft = Draft::own(code, post, due_on)?;
    draft.details.other.insert(field.to_owned(), json!(papers));
    let draft = draft.done_by("submitPaperwork");
    let mut task = draft.since(held_on, Origin::from(booking), ComesBack::UnlessCancelled);
    task.updates_due_date = true;
    Some(task)
}
