//! The faults that were found and corrected.

use super::{assert_passes, simulation};
use crate::fitting;
use crate::run::Checks;

/// The shortest steps of each fault that was corrected, with its council.
const CORRECTED: &[(&str, &str)] = &[
    // A case that a worker closed reopens with the next time in care, also if the child has moved before the source says so.
    ("law", "Life(A, Enters); Life(A, GoesHome); Use(A, Files); Life(A, Enters)"),
    ("law", "Use(A, Files); Life(A, Enters); CloseEarly(A); Life(A, Enters)"),
    (
        "law",
        "Use(A, Sync); Life(A, Enters); CloseEarly(A); Pause(Sync); Life(A, Enters); Life(A, Breakdown); Resume(Sync)",
    ),
    // No mistake in a record hides a child.
    ("law", "Life(A, Enters); Damage(A); Life(A, GoesHome); Life(A, Enters); Damage(A)"),
    ("law", "Use(A, Sync); Life(A, Enters); Life(A, Review); Life(A, CareOrder); Damage(A)"),
    ("law", "Use(A, Files); Life(A, Enters); Life(A, Review); Life(A, CareOrder); Damage(A)"),
    // A request ends with its time in care, also if the closure of the case took it off the agenda.
    (
        "east-riding",
        "Use(C, Sync); Life(C, Enters); Book(C); Life(C, GoesHome); Wait(200); Life(C, Enters)",
    ),
    // Another child's sitting moves the next panel.
    ("derby", "Life(A, Enters); Life(B, Enters); Book(A); Life(B, Plan(Fostering))"),
    // Short breaks end at 18 without a question.
    ("law", "Use(C, Sync); Wait(860); Life(C, ShortBreak); Wait(60)"),
    // A sync is known up to its day, and the newest source wins.
    ("law", "Use(A, Sync); Life(A, Enters); Pause(Sync); Wait(100)"),
    ("law", "Use(A, Sync); Life(A, Enters); AddFiles(A); Pause(Sync); Reallocate(A)"),
    ("law", "Use(A, Files); Life(A, Enters); Use(A, Sync); Wait(40)"),
    ("law", "Use(C, Files); Life(C, Enters); Use(C, Sync); Wait(200)"),
    // A child who was in files is judged like one who was only synced, and files can take over again.
    (
        "derby",
        "Use(B, Files); Life(B, Enters); Life(B, InterimOrder); Use(B, Sync); Life(B, Review); Wait(200)",
    ),
    (
        "bradford",
        "Use(A, Files); Life(A, Enters); Life(A, Plan(Adoption)); Life(A, PlacementOrder); Use(A, Sync); AddFiles(A); Wait(200)",
    ),
    (
        "somerset",
        "Use(A, Sync); Life(A, Enters); Use(A, Files); Life(A, Review); Wait(100); Use(A, Sync); Wait(100)",
    ),
    // A person learns of a child whom the sync leaves out, of many such children, and of a sync that has stopped.
    ("law", "Use(A, Sync); Life(A, Enters); Drop(A); Life(A, GoesHome); Wait(14)"),
    ("law", "Use(A, Sync); Use(B, Sync); SiblingsEnter; Drop(A); Drop(B); Wait(14)"),
    ("law", "Use(A, Sync); Life(A, Enters); Pause(Sync); Wait(14); DoTasks; Resume(Sync)"),
    // Files that lack a child do not take over from the sync.
    (
        "law",
        "Use(A, Files); Life(A, Enters); Use(C, Files); Life(C, Enters); Life(C, GoesHome); Use(C, Sync); Life(C, Enters); Drop(C); Life(A, GoesHome); Wait(14)",
    ),
    // The day of a sync survives a merge and its undo.
    (
        "law",
        "Use(C, Sync); Life(B, Enters); Life(C, Enters); Pause(Sync); Wait(100); Merge(B, C); UndoMerge",
    ),
    // What is not recorded about a child who is kept here was not done.
    ("law", "Life(A, Enters); Wait(100)"),
    ("law", "Life(A, Enters); Life(A, Review); Wait(100)"),
    ("law", "Use(A, Files); Life(A, Enters); Wait(14); Use(A, Hand); Wait(100)"),
    (
        "law",
        "Use(A, Files); Use(B, Files); SiblingsEnter; Wait(200); Use(A, Hand); Wait(200); Life(A, CareOrder)",
    ),
    // A closed case gets no new worker, so the administrator has the tasks of one who has left.
    ("law", "SiblingsEnter; Remark(A); Life(A, GoesHome); WorkerLeaves(B)"),
    // A plan, a decision for adoption, a match and a record of a sibling end with their span.
    ("bradford", "SiblingsEnter; Life(A, GoesHome); Life(B, GoesHome); SiblingsEnter"),
    (
        "somerset",
        "SiblingsEnter; Life(B, Plan(Adoption)); Life(B, PlacementOrder); Life(B, PlacedForAdoption); Life(B, Breakdown)",
    ),
    (
        "law",
        "Life(A, Enters); Life(A, Plan(Home)); Life(A, GoesHome); Life(A, Enters); Life(A, Review); Wait(7); Life(A, Review); Wait(14)",
    ),
    (
        "law",
        "Use(A, Files); Life(A, Enters); Life(A, Plan(Adoption)); Life(A, PlacementOrder); Life(A, PlacedForAdoption); Life(A, AdoptionOrder); Life(A, Enters); Wait(200)",
    ),
    (
        "somerset",
        "Life(A, Enters); Life(A, Plan(Adoption)); Life(A, PlacementOrder); Life(A, PlacedForAdoption); Life(A, Breakdown); Wait(200)",
    ),
    // Access follows the child's people, and those who manage access learn of a task that no one sees.
    ("law", "Life(A, Enters); EnterTwice(A); Reallocate(A)"),
    ("law", "Life(A, Enters); Restrict(A); Reallocate(A)"),
    ("bradford", "Life(A, Enters); Book(A); Restrict(A); Wait(100)"),
    ("bradford", "Life(A, Enters); Book(A); Restrict(A); Wait(100); GiveAccess(A)"),
    (
        "law",
        "Use(A, Sync); Life(A, Enters); Remark(A); Life(A, Plan(Adoption)); Life(A, PlacementOrder); Life(A, PlacedForAdoption); Life(A, AdoptionOrder); Life(A, Enters); Reallocate(A)",
    ),
    (
        "somerset",
        "Life(A, Enters); Restrict(A); Book(A); MoveSitting(-7); WorkerLeaves(A); Wait(19)",
    ),
    // Access ends with its reason, and siblings in two homes get two letters.
    ("derby", "SiblingsEnter; Book(A); Book(B); Life(B, Breakdown); Hear; Wait(43)"),
    // A timescale in words is not a date that the rulebook rejects.
    (
        "bradford",
        "Use(B, Sync); Life(B, Enters); Life(B, CareOrder); Book(B); Hear; Life(B, Moves(Parents))",
    ),
    // An undone merge leaves nothing of one child with the other.
    (
        "law",
        "Use(B, Files); SiblingsEnter; Wait(14); Use(B, Hand); Wait(100); Merge(A, B); UndoMerge",
    ),
    ("law", "Life(A, Enters); Life(C, Enters); Merge(A, C); UndoMerge"),
    (
        "somerset",
        "Use(B, Files); Life(A, Enters); Life(B, Enters); Book(B); Merge(B, A); Hear; UndoMerge",
    ),
    (
        "law",
        "Use(A, Files); Use(B, Files); SiblingsEnter; Merge(A, B); Life(B, Review); Wait(100); UndoMerge",
    ),
    (
        "law",
        "Use(B, Files); SiblingsEnter; Life(A, Review); Merge(A, B); Life(B, Plan(Adoption)); UndoMerge; Wait(100)",
    ),
    (
        "law",
        "Use(B, Sync); SiblingsEnter; Remark(B); Merge(A, B); Life(B, Review); Life(B, GoesHome); UndoMerge; Dispose(B)",
    ),
    // A review that is entered by hand does not make a stopped sync current, and the child is off the list once they are back.
    (
        "law",
        "Use(A, Sync); Life(A, Enters); Life(A, Review); Drop(A); Wait(30); TypeReview(A); Wait(1)",
    ),
    ("law", "Use(A, Sync); Life(A, Enters); Drop(A); Wait(14); TypeReview(A); Resend(A)"),
    // Second care proceedings count from their own start.
    (
        "law",
        "Life(A, Enters); Life(A, InterimOrder); RecordIssue(A); Wait(100); Life(A, InterimOrderEnds); Wait(100); Life(A, InterimOrder); Wait(14)",
    ),
    // No one is blamed for a form that they have not copied, and a long-term home needs its panel.
    (
        "east-riding",
        "Use(B, Sync); Life(B, Enters); Life(B, Review); Wait(14); Life(B, Review); Life(B, Plan(Fostering)); Wait(14)",
    ),
    ("dudley", "Use(B, Sync); Life(B, Enters); Life(B, Plan(Fostering)); Life(B, LongTermMatch)"),
    (
        "somerset",
        "Use(B, Files); Life(B, Enters); Life(B, Plan(Fostering)); Life(B, LongTermMatch)",
    ),
    // The review after a lost home is not due before the loss, and a booking says that its carers have gone.
    (
        "derby",
        "Life(B, Enters); Life(B, CareOrder); Life(B, Plan(Fostering)); Life(B, LongTermMatch); Wait(900); Book(B); Life(B, Breakdown)",
    ),
    // A match that the panel approved needs a disruption meeting, although the placement has an ordinary code.
    ("bradford", "Life(B, Enters); Book(B); Hear; Wait(200); Life(B, Breakdown)"),
];

#[test]
fn corrected_faults_stay_corrected() {
    // One after the other, they would keep a single processor busy long after the other tests.
    std::thread::scope(|scope| {
        CORRECTED.chunks(12).for_each(|some| _ = scope.spawn(|| assert_corrected(some)));
    });
}

fn assert_corrected(faults: &[(&str, &str)]) {
    for (council, steps) in faults {
        assert_passes(&simulation(council), steps, &fitting(steps).unwrap(), Checks::AtTheEnd);
    }
}
