//! Fixed seeds, short pilots, and the steps that a seed seldom reaches.

mod corrected;
mod decisions;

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
use crate::model::step::{Child, ScenarioStep, print};
use crate::model::truth::is_working_day;
use crate::pilot::tables::Setup;
use crate::run::{Checks, Simulation};

const LENGTH: usize = 25;

fn simulation(council: &str) -> Simulation {
    let council = Council::named(council).unwrap();
    Simulation { council, on_postgres: false, keeps_going: false }
}

fn assert_passes(simulation: &Simulation, name: &str, steps: &[ScenarioStep], checks: Checks) {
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
        "correctDecision",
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
    // Whether a dropped task becomes a row depends on which one staff drop.
    let by_chance = ["reopen_task"];
    // The included rulebooks fill their trackers by conditions, so no row asks for an entry.
    let unused = ["record_tracker_entry"];
    assert_eq!(taken.chain(by_task).chain(by_chance).chain(unused).collect::<BTreeSet<_>>(), kinds);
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
#[ignore = "takes minutes: run ./test --release"]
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
#[ignore = "takes long: run ./test --release"]
fn a_seed_passes_in_bradford() {
    assert_seed_passes(&simulation("bradford"), 1);
}

#[test]
fn a_seed_passes_in_derby() {
    assert_seed_passes(&simulation("derby"), 2);
}

#[test]
#[ignore = "takes long: run ./test --release"]
fn a_seed_passes_in_dudley() {
    assert_seed_passes(&simulation("dudley"), 3);
}

#[test]
#[ignore = "takes long: run ./test --release"]
fn a_seed_passes_in_east_riding() {
    assert_seed_passes(&simulation("east-riding"), 4);
}

#[test]
#[ignore = "takes long: run ./test --release"]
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
#[ignore = "needs PostgreSQL: run ./test --release"]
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
    steps.insert(LENGTH / 2, ScenarioStep::MoveDatabase);
    assert_passes(&simulation("derby"), "Seed 8", &steps, Checks::AtTheEnd);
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
        for step in fitting("Life(A, Enters); Book(A); Wait(25); Hear").unwrap() {
            driver.take(step).await.unwrap();
        }
        let decisions = driver.server.list(Person::Officer, "/decisions").await.unwrap();
        assert_eq!(decisions.len(), 1, "{}", council.code);
        assert!(!driver.mailbox.take().is_empty(), "{} sends no mail", council.code);
    }
}

#[test]
fn seeds_reach_every_kind_of_step_and_turn() {
    let kind = |step: ScenarioStep| match step {
        ScenarioStep::Life(_, turn) => format!("{turn:?}"),
        _ => print(&[step]).split('(').next().unwrap().to_owned(),
    };
    let reached: BTreeSet<String> =
        (0..30).flat_map(|seed| generate::steps(seed, 60)).map(kind).collect();
    let all: BTreeSet<String> = ScenarioStep::all().into_iter().map(kind).collect();
    // That turn comes by itself, on the birthday.
    assert_eq!(&all - &reached, ["LeavesAsAdult".to_owned()].into());
}

#[test]
fn a_failure_shrinks_to_the_steps_that_it_needs() {
    let steps = "Life(B, Enters); Wait(14); Life(A, Enters); Life(A, GoesHome); Book(B); Life(A, Enters); Hear; Life(A, Review)";
    let fails =
        |steps: &[ScenarioStep]| steps.contains(&ScenarioStep::Life(Child::A, Turn::Review));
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
