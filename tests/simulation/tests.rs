//! Fixed seeds, and the faults that were found and corrected.

use std::collections::BTreeSet;

use permanence_api::demo::Turn;
use permanence_tests::databases::TestDatabase;
use permanence_tests::support::Spec;

use crate::councils::{COUNCILS, Council};
use crate::driver::Driver;
use crate::driver::server::{items, text};
use crate::fitting;
use crate::model::generate;
use crate::model::staff::Person;
use crate::model::step::{Child, Step, print};
use crate::model::truth::is_working_day;
use crate::pilot::tables::Setup;
use crate::run::{Checks, Simulation};

const LENGTH: usize = 25;

fn simulation(council: &str) -> Simulation {
    let council = Council::named(council).unwrap();
    Simulation { council, on_postgres: false, keeps_going: false }
}

fn assert_passes(simulation: &Simulation, name: &str, steps: &[Step], checks: Checks) {
    let played = simulation.play(steps, checks);
    assert!(played.faults.is_empty(), "{name} fails. {}", simulation.shorten(steps, &played));
    assert_eq!(played.steps, steps.len(), "{name} ends early");
}

fn assert_seed_passes(simulation: &Simulation, seed: u64) {
    assert_passes(
        simulation,
        &format!("Seed {seed}"),
        &generate::steps(seed, LENGTH),
        Checks::EveryStep,
    );
}

#[test]
fn short_pilots_take_the_kinds_of_step_and_find_nothing() {
    let reports = std::thread::scope(|scope| {
        let run = |(council, seed, weeks)| {
            scope.spawn(move || {
                crate::pilot::run(Council::named(council).unwrap(), seed, weeks, false)
            })
        };
        [("bradford", 1, 5), ("somerset", 1, 4), ("anytown", 1, 3), ("dudley", 2, 4)]
            .map(run)
            .map(|it| it.join().unwrap())
    });
    for report in &reports {
        assert!(report.is_clean(), "{report}");
    }
    for step in [
        "signOffExceptionReport",
        "createBooking exception_report",
        "recordDecision",
        "cancelFollowUp",
        "reopenFollowUp",
    ] {
        assert!(reports[0].used.contains(step), "no one called {step}: {}", reports[0]);
    }
    let spec = Spec::of_this_build();
    let kinds = &spec.document()["components"]["schemas"]["NextStep"]["properties"]["kind"];
    let kinds: BTreeSet<&str> = items(&kinds["x-extensible-enum"]).iter().map(text).collect();
    let taken = reports.iter().flat_map(|it| &it.kinds).map(String::as_str);
    // Staff do their tasks before their rows, so a short pilot may not meet these kinds as a row.
    let by_task = ["complete_task", "record_decision", "record_recommendation", "sign_report"];
    assert_eq!(taken.chain(by_task).collect::<BTreeSet<_>>(), kinds);
}

#[test]
fn a_short_pilot_by_tables_finds_nothing_without_a_setting() {
    let setup = Setup { children: 10, new_plans: 4, rules: None, no_assessments: false };
    let figures = crate::pilot::tables::run(Council::named("dudley").unwrap(), &setup, 1, 2, false);
    assert!(figures.report.is_clean(), "{figures}");
    assert!(figures.report.rows_and_failures().0 > 0, "{figures}");
}

fn assert_both_ways_agree(council: &str) {
    let comparison = crate::pilot::twins::run(Council::named(council).unwrap(), 1, 13, false);
    assert!(comparison.is_clean(), "{comparison}");
    let [both, lacking, _] = comparison.counts();
    assert!(both >= 10 && both >= 5 * lacking, "{comparison}");
}

#[test]
fn ssd_tables_and_a_sync_agree_in_derby() {
    assert_both_ways_agree("derby");
}

#[test]
fn ssd_tables_and_a_sync_agree_in_east_riding() {
    assert_both_ways_agree("east-riding");
}

#[test]
#[ignore = "takes minutes"]
fn ssd_tables_and_a_sync_agree_under_the_other_rulebooks() {
    ["bradford", "dudley", "somerset", "anytown"].into_iter().for_each(assert_both_ways_agree);
}

#[test]
fn a_seed_passes_under_the_law_alone() {
    assert_seed_passes(&simulation("law"), 0);
}

#[test]
fn a_seed_passes_in_bradford() {
    assert_seed_passes(&simulation("bradford"), 1);
}

#[test]
fn a_seed_passes_in_derby() {
    assert_seed_passes(&simulation("derby"), 2);
}

#[test]
fn a_seed_passes_in_dudley() {
    assert_seed_passes(&simulation("dudley"), 3);
}

#[test]
fn a_seed_passes_in_east_riding() {
    assert_seed_passes(&simulation("east-riding"), 4);
}

#[test]
fn a_seed_passes_in_somerset() {
    assert_seed_passes(&simulation("somerset"), 5);
}

/// The steps that a short seed seldom reaches.
const RARE_STEPS: &str = "Use(C, Files); Life(A, Enters); Life(C, Enters); Remark(A); UndoImport(C); EnterTwice(A); Life(C, GoesHome); \
    BackUp; Hold(A); Rehearse(A); Redact(A); Release(A); Redact(A); Dispose(C); Restore";

#[test]
fn undos_and_removals_pass_on_sqlite() {
    assert_passes(&simulation("law"), "It", &fitting(RARE_STEPS).unwrap(), Checks::AtTheEnd);
}

#[test]
#[ignore = "needs PostgreSQL: run ./test --all"]
fn a_seed_and_the_undos_and_removals_pass_on_postgres() {
    let simulation = Simulation { on_postgres: true, ..simulation("bradford") };
    assert_seed_passes(&simulation, 7);
    assert_passes(&simulation, "It", &fitting(RARE_STEPS).unwrap(), Checks::EveryStep);
}

#[test]
#[ignore = "needs PostgreSQL: run ./test --release"]
fn a_run_goes_on_after_a_move_to_postgres() {
    let rare = RARE_STEPS
        .replace("BackUp; Hold(A);", "Hold(A); Restrict(C); MoveDatabase; Unrestrict(C); BackUp;");
    assert_passes(&simulation("law"), "It", &fitting(&rare).unwrap(), Checks::AtTheEnd);
    let mut steps = generate::steps(8, LENGTH);
    steps.insert(LENGTH / 2, Step::MoveDatabase);
    assert_passes(&simulation("derby"), "Seed 8", &steps, Checks::AtTheEnd);
}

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

/// One item for two, whose sitting moves. Then one of them leaves, and nothing of theirs may stay with the other.
const SIBLINGS: &str = "SiblingsEnter; Life(C, Enters); Book(A); Book(B); Book(C); MoveSitting(-7); UseOffers(C); Hear; DoTasks; \
    Life(B, GoesHome); Dispose(B)";

#[test]
fn siblings_and_offers_pass_in_each_council() {
    for council in COUNCILS.iter().filter(|council| council.panel.is_some()) {
        let steps = fitting(SIBLINGS).unwrap();
        assert_passes(&simulation(council.code), council.code, &steps, Checks::AtTheEnd);
    }
}

/// The steps after which access must end or work must pass on, with their council.
const ACCESS: &[(&str, &str)] = &[
    ("derby", "Life(A, Enters); Book(A); Hear; StandDown(A); Wait(7); Book(A); Hear"),
    // The minutes of 12 May stay a draft.
    ("east-riding", "Life(A, Enters); Book(A); Hear; DeputyChaired; DoTasks; Wait(85)"),
    ("east-riding", "Life(A, Enters); Book(A); Hear; DoTasks; Life(A, GoesHome); Wait(85)"),
    ("bradford", "Life(A, Enters); ChairPromotes; Cover(A); Restrict(A); Emergency(A); DoTasks"),
    ("dudley", "Life(A, Enters); OtherPanelSits; SyncAdopted; Wait(200)"),
    ("bradford", "Life(A, Enters); Book(A); Hear; Wait(43); LateFile(A)"),
    ("law", "Life(A, Enters); TwoOpenRows(A); Wait(14); TwoOpenRows(A); Reallocate(A)"),
    // The sync names no team for B.
    ("law", "Use(B, Sync); Life(B, Enters); Reallocate(B); AddFiles(B); Reallocate(B)"),
    (
        "law",
        "Use(B, Sync); Life(B, Enters); Pause(Sync); Reallocate(B); Resume(Sync); Use(B, Files); Reallocate(B)",
    ),
];

fn assert_access_ends(on_postgres: bool) {
    for (council, steps) in ACCESS {
        let simulation = Simulation { on_postgres, ..simulation(council) };
        assert_passes(&simulation, steps, &fitting(steps).unwrap(), Checks::AtTheEnd);
    }
}

#[test]
fn access_ends_and_work_passes_on_with_sqlite() {
    assert_access_ends(false);
}

#[test]
#[ignore = "needs PostgreSQL: run ./test --all"]
fn access_ends_and_work_passes_on_with_postgres() {
    assert_access_ends(true);
}

#[test]
fn an_adopted_child_is_hidden_at_once_by_each_route() {
    let life = "Life(A, Enters); Life(A, Plan(Adoption)); Life(A, PlacementOrder); Life(A, PlacedForAdoption); \
        Life(A, AdoptionOrder)";
    for (before, after) in [
        ("", "; Unrestrict(A); Wait(7)"),
        ("Use(A, Sync);", "; Wait(7)"),
        ("Use(A, Files);", "; Life(A, Enters)"),
    ] {
        let steps = format!("{before}{life}{after}");
        assert_passes(&simulation("law"), &steps, &fitting(&steps).unwrap(), Checks::AtTheEnd);
    }
}

#[test]
fn a_worker_cannot_sign_for_their_manager() {
    let steps = fitting("Life(A, Enters); Life(A, Plan(Adoption)); DoTasks").unwrap();
    assert_passes(&simulation("east-riding"), "It", &steps, Checks::AtTheEnd);
}

/// A policy may refuse a booking or a decision, so a run would not notice if it refused all.
#[tokio::test]
async fn each_panel_decides() {
    for council in COUNCILS.iter().filter(|council| council.panel.is_some()) {
        let mut driver = Driver::start(council, TestDatabase::sqlite()).await.unwrap();
        for step in fitting("Life(B, Enters); Book(B); Wait(25); Hear").unwrap() {
            driver.take(step).await.unwrap();
        }
        let decisions = driver.server.list(Person::Officer, "/decisions").await.unwrap();
        assert_eq!(decisions.len(), 1, "{}", council.code);
        assert!(!driver.mailbox.take().is_empty(), "{} sends no mail", council.code);
    }
}

#[test]
fn seeds_reach_every_kind_of_step_and_turn() {
    let kind = |step: Step| match step {
        Step::Life(_, turn) => format!("{turn:?}"),
        _ => print(&[step]).split('(').next().unwrap().to_owned(),
    };
    let reached: BTreeSet<String> =
        (0..30).flat_map(|seed| generate::steps(seed, 60)).map(kind).collect();
    let all: BTreeSet<String> = Step::all().into_iter().map(kind).collect();
    // That turn comes by itself, on the birthday.
    assert_eq!(&all - &reached, ["LeavesAsAdult".to_owned()].into());
}

#[test]
fn a_failure_shrinks_to_the_steps_that_it_needs() {
    let steps = "Life(B, Enters); Wait(14); Life(A, Enters); Life(A, GoesHome); Book(B); Life(A, Enters); Hear; Life(A, Review)";
    let fails = |steps: &[Step]| steps.contains(&Step::Life(Child::A, Turn::Review));
    assert_eq!(
        print(&generate::shrink(fitting(steps).unwrap().into(), fails)),
        "Life(A, Enters); Life(A, Review)"
    );
}

#[test]
fn the_truth_knows_the_bank_holidays() {
    let year = chrono::NaiveDate::from_ymd_opt(2027, 1, 1).unwrap().iter_days().take(365);
    let free =
        year.filter(|day| !is_working_day(day)).map(|day| day.format("%a %-d.%-m.").to_string());
    let holidays: Vec<String> = free.filter(|day| !day.starts_with('S')).collect();
    assert_eq!(
        holidays.join(" "),
        "Fri 1.1. Fri 26.3. Mon 29.3. Mon 3.5. Mon 31.5. Mon 30.8. Mon 27.12. Tue 28.12."
    );
}
