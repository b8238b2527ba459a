//! The social worker's task to submit the papers that a booking lacks.

use permanence_core::contract::Output;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_core::contract::code::task::SUBMIT_PAPERS;
use permanence_core::tasks::Returns;
use serde_json::json;

use super::{ChildFile, Kind};
use crate::due_work::children::answers::MissingPapers;
use crate::follow_ups::record::{Task, Wanted};
use crate::follow_ups::service::{Draft, Origin};

pub(super) const KIND: Kind = Kind { codes: &[SUBMIT_PAPERS], wanted };

fn wanted(file: &ChildFile<'_>, _: &[Task]) -> Vec<Wanted> {
    file.answers.papers.iter().filter_map(|missing| task(file, missing)).collect()
}

fn task(file: &ChildFile<'_>, missing: &MissingPapers) -> Option<Wanted> {
    let booking = file.booking(Some(missing.booking_id))?;
    let held_on = file.panel.held_on(booking.sitting_id)?;
    let due_on = missing.due_on.unwrap_or(held_on).max(booking.booked_on);
    let mut draft = Draft::own(SUBMIT_PAPERS, SOCIAL_WORKER, due_on)?;
    draft.details.insert(Output::MissingPapers.name().to_owned(), json!(missing.documents));
    let draft = draft.done_by("submitPaperwork");
    let mut task = draft.since(held_on, Origin::from(booking), Returns::UnlessCancelled);
    task.updates_due_date = true;
    Some(task)
}
