//! The failures that need a change of design. This list only shrinks: a test fails when the steps of an entry no longer do.

use crate::fault::Fault;
use crate::fault::Symptom::{self, *};
use crate::model::world::{Case, World};

#[cfg_attr(not(test), expect(dead_code, reason = "the tests play the steps"))]
pub struct Known {
    pub name: &'static str,
    pub council: &'static str,
    /// The shortest steps that show it.
    pub steps: &'static str,
    symptoms: &'static [Symptom],
    /// Whether a child's fault has this cause. It hides every fault that it fits, so it is as narrow as the cause.
    cause: fn(&World, &Case, &Fault) -> bool,
}

pub const KNOWN: &[Known] = &[
    // A merged duplicate stays in the list of cases of the worker who had the child at the time.
    Known {
        name: "duplicate-keeps-worker",
        council: "law",
        steps: "Life(A, Enters); EnterTwice(A); Reallocate(A)",
        symptoms: &[Leak],
        cause: |_, case, fault| {
            case.work.was_entered_twice
                && fault.subject == "GET /cases"
                && fault.detail.starts_with("Worker")
        },
    },
    // Access to a restricted case does not pass to the next worker.
    Known {
        name: "restricted-without-reader",
        council: "law",
        steps: "Life(A, Enters); Restrict(A); Reallocate(A)",
        symptoms: &[NoReader],
        cause: |world, case, _| {
            case.work.restricted_to.is_some() && !worker_has_access(world, case)
        },
    },
    // The tasks of a restricted case stay with people who cannot see it.
    Known {
        name: "restricted-task",
        council: "bradford",
        steps: "Life(A, Enters); Book(A); Restrict(A); Wait(100)",
        symptoms: &[TaskOnNoList],
        cause: |world, case, fault| {
            let is_the_workers =
                fault.detail.contains("`social_worker`") && worker_has_access(world, case);
            case.work.restricted_to.is_some() && !is_the_workers
        },
    },
    // What an import wrote while two children were merged stays with the wrong one, and changes their findings.
    Known {
        name: "import-during-merge",
        council: "law",
        steps: "Use(B, Files); SiblingsEnter; Life(A, Review); Merge(A, B); Life(B, Plan(Adoption)); UndoMerge; Wait(100)",
        symptoms: &[OverdueNotListed, CertainButWrong, RoutesDiffer, PastCounts],
        cause: |_, case, _| case.work.was_imported_while_merged,
    },
    // After an undone merge, each case keeps copies of the other child's records.
    Known {
        name: "undone-merge",
        council: "law",
        steps: "Life(A, Enters); Life(C, Enters); Merge(A, C); UndoMerge",
        symptoms: &[Leak],
        cause: |_, case, fault| {
            let is_copy = ["subject access copy", "database"].contains(&fault.subject.as_str());
            case.work.was_merged && (is_copy || fault.subject.starts_with("GET /cases/ID/"))
        },
    },
];

impl Known {
    pub fn named(name: &str) -> Result<&'static Self, String> {
        let names: Vec<&str> = KNOWN.iter().map(|known| known.name).collect();
        KNOWN
            .iter()
            .find(|known| known.name == name)
            .ok_or(format!("choose one of {}", names.join(", ")))
    }

    pub fn explains(&self, world: &World, fault: &Fault) -> bool {
        let case = fault
            .child
            .and_then(|child| world.stored.cases.get(&child).or(world.disposed.get(&child)));
        self.symptoms.contains(&fault.symptom)
            && case.is_some_and(|case| (self.cause)(world, case, fault))
    }
}

fn worker_has_access(world: &World, case: &Case) -> bool {
    case.work.restricted_to == Some(case.life.worker) && world.workers.contains(&case.life.worker)
}
