//! The task of the post that has to sign an exception report next.

use itertools::Itertools as _;
use permanence_cases::facts::reports::CurrentReport;
use permanence_core::Capability;
use permanence_core::contract::code::task::SIGN_REPORT;
use permanence_core::contract::fact;
use permanence_core::rulebook::Policy;
use permanence_core::tasks::{A_WEEK, Closer, ComesBack, SERVER};
use serde_json::json;

use super::{ChildFile, TaskKind};
use crate::tasks::record::{REPORT_ID, Task, Verdict, WantedTask};
use crate::tasks::service::{Draft, Origin};

pub(super) const KIND: TaskKind = TaskKind { codes: &[SIGN_REPORT], wanted };

/// Whether a rule reads the signatures on exception reports.
pub(in crate::due_work::children) fn has_signatures(policy: &Policy) -> bool {
    let mut facts = std::collections::BTreeSet::new();
    policy.rules(Capability::Exceptions).for_each(|rule| rule.facts(&mut facts));
    facts.iter().any(|it| *it == *fact::SIGNATURES || it.as_str().contains("_signed_"))
}

/// One task for each post whose signature is awaited. A post that has to sign several reports gets them one after the other.
fn wanted(file: &ChildFile<'_>, _: &[Task]) -> Vec<WantedTask> {
    let child = file.child().filter(|_| file.is_open());
    let reports = child.into_iter().flat_map(|it| it.current_reports(file.today));
    reports.unique_by(|it| it.awaits.clone()).filter_map(|it| task(file, &it)).collect()
}

fn task(file: &ChildFile<'_>, report: &CurrentReport) -> Option<WantedTask> {
    let due_on = report.written_on.checked_add_days(A_WEEK)?;
    let mut draft = Draft::own(SIGN_REPORT, report.awaits.as_ref()?.as_str(), due_on)?;
    draft.details.other.insert(REPORT_ID.to_owned(), json!(report.id));
    let draft = draft.saying("Read the exception report, and sign it.");
    let draft = draft.done_by("signOffExceptionReport");
    let mut task =
        draft.since(report.written_on, Origin::from(file.case), ComesBack::UnlessCancelled);
    // The server ends this task, so that it comes back for a corrected report, which needs a new signature.
    (task.updates_due_date, task.ended_by) = (true, Some(Closer::Server));
    Some(task)
}

/// The completion of a task whose signature was given.
pub(in crate::due_work::children) fn signed(file: &ChildFile<'_>, task: &Task) -> Option<Verdict> {
    let id = task.details.other.get(REPORT_ID).filter(|_| task.code == *SIGN_REPORT)?;
    let on = file.child()?.signed_on(id.as_str()?, task.responsible_role.as_ref()?)?;
    Some(Verdict::Complete { on, by: SERVER.to_owned() })
}
