//! Plays steps on a new server, and shortens those that fail.

use permanence_api::demo::Turn;
use permanence_tests::databases::TestDatabase;

use crate::councils::Council;
use crate::driver::Driver;
use crate::fault::{Fault, Outcome};
use crate::invariants::copies::Copies;
use crate::invariants::{self, check_responses};
use crate::model::generate;
use crate::model::step::{ScenarioStep, print};

#[derive(Clone)]
pub struct Simulation {
    pub council: &'static Council,
    pub on_postgres: bool,
    /// Whether the run goes on after a fault.
    pub keeps_going: bool,
}

/// When the invariants are checked. The invariant on decisions is checked after every step, because a later step can hide its faults.
#[derive(Clone, Copy, PartialEq)]
pub enum Checks {
    EveryStep,
    AtTheEnd,
}

#[derive(Default)]
pub struct RunResult {
    /// The number of steps that were begun.
    pub steps: usize,
    /// The number of decisions, recommendations and corrections that the server accepted.
    pub decisions: usize,
    /// The faults, one of each kind, with the number of the step.
    pub faults: Vec<(usize, Fault)>,
}

impl RunResult {
    fn find(&self, like: &Fault) -> Option<&Fault> {
        self.faults.iter().map(|(_, fault)| fault).find(|fault| fault.is_like(like))
    }
}

impl Simulation {
    pub fn play(&self, steps: &[ScenarioStep], checks: Checks) -> RunResult {
        self.with_driver(async |mut driver| {
            let mut copies = Copies::start(self.council).await.expect("the second server starts");
            driver.fills_caches = checks == Checks::EveryStep;
            let mut played = RunResult::default();
            for step in steps {
                played.steps += 1;
                let ended =
                    take(&mut driver, &mut copies, *step, checks, played.steps == steps.len())
                        .await
                        .err();
                for fault in driver.faults.drain(..).chain(ended.clone()) {
                    if played.find(&fault).is_none() {
                        played.faults.push((played.steps, fault));
                    }
                }
                if ended.is_some() || !(played.faults.is_empty() || self.keeps_going) {
                    break;
                }
            }
            played.decisions = driver.records.ledger.made.len();
            played
        })
    }

    pub fn trace(&self, steps: &[ScenarioStep]) -> String {
        self.with_driver(async |mut driver| crate::trace::of(&mut driver, steps).await)
    }

    fn with_driver<T>(&self, run: impl AsyncFnOnce(Driver) -> T) -> T {
        let runtime =
            tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        runtime.block_on(async {
            let database =
                if self.on_postgres { TestDatabase::postgres() } else { TestDatabase::sqlite() };
            let driver = Driver::start(self.council, database).await;
            run(driver.expect("the server starts")).await
        })
    }

    /// Leaves out every step that the first fault does not need, and describes the failure.
    pub fn shorten(&self, steps: &[ScenarioStep], played: &RunResult) -> String {
        let (length, first) = &played.faults[0];
        let mut fault = first.clone();
        let steps = steps[..*length].to_vec();
        let again =
            |steps: &[ScenarioStep], checks: Checks| self.play(steps, checks).find(first).cloned();
        // Checks take most of the time, but a fault of a cache needs their reads.
        let checks =
            again(&steps, Checks::AtTheEnd).map_or(Checks::EveryStep, |_| Checks::AtTheEnd);
        let steps = generate::shrink(steps, |steps| {
            again(steps, checks).map(|found| fault = found).is_some()
        });
        format!("The shortest steps for {fault}\n{}", self.command(&steps))
    }

    /// The command that plays these steps.
    pub fn command(&self, steps: &[ScenarioStep]) -> String {
        let database = if self.on_postgres { " --postgres" } else { "" };
        format!(
            "./test --simulate --council {}{database} --steps '{}'",
            self.council.code,
            print(steps)
        )
    }
}

async fn take(
    driver: &mut Driver,
    copies: &mut Copies,
    step: ScenarioStep,
    checks: Checks,
    is_last: bool,
) -> Outcome {
    use ScenarioStep::{Dispose, Reallocate, Redact, Restore, Restrict, UndoMerge};
    driver.take(step).await?;
    check_responses(driver, true);
    let faults = invariants::decisions::agree(driver).await?;
    driver.faults.extend(faults);
    if is_last || checks == Checks::EveryStep {
        let hides_more = matches!(
            step,
            Reallocate(_)
                | Restrict(_)
                | UndoMerge
                | Redact(_)
                | Dispose(_)
                | Restore
                | ScenarioStep::Life(_, Turn::AdoptionOrder)
        );
        invariants::check(driver, copies, is_last || hides_more).await?;
    }
    Ok(())
}
