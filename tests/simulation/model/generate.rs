//! Chooses the steps of a seed, and offers shorter sequences of them.

use permanence_api::demo::{Plan, Turn};
use permanence_core::care::Placement;
use proptest::prelude::{BoxedStrategy, Just, Strategy as _};
use proptest::strategy::{Union, ValueTree as _};
use proptest::test_runner::{Config, RngSeed, TestRunner};
use proptest_state_machine::ReferenceStateMachine;

use super::step::ScenarioStep::*;
use super::step::{Child, Route, ScenarioStep};
use super::world::World;

pub fn steps(seed: u64, length: usize) -> Vec<ScenarioStep> {
    let mut runner =
        TestRunner::new(Config { rng_seed: RngSeed::Fixed(seed), ..Config::default() });
    let tree =
        World::sequential_strategy(length).new_tree(&mut runner).expect("a step always fits");
    tree.current().1
}

/// Steps that still fail, and of which none can be left out. Each try takes seconds, so whole blocks go first.
pub fn shrink(
    mut steps: Vec<ScenarioStep>,
    mut fails: impl FnMut(&[ScenarioStep]) -> bool,
) -> Vec<ScenarioStep> {
    let mut block = steps.len().div_ceil(6);
    loop {
        let before = steps.clone();
        // Each block shrinks to nothing.
        let optional = |part: &[ScenarioStep]| {
            Union::new_weighted(vec![(1, Just(Vec::new())), (u32::MAX - 1, Just(part.to_vec()))])
        };
        let blocks: Vec<_> = steps.chunks(block).map(optional).collect();
        let mut tree = blocks.new_tree(&mut TestRunner::deterministic()).expect("blocks");
        while tree.simplify() {
            let (mut world, mut shorter) = (World::new(), tree.current().concat());
            shorter.retain(|step| world.apply(*step));
            if shorter == steps || fails(&shorter) {
                steps = shorter;
            } else {
                tree.complicate();
            }
        }
        if block == 1 && steps == before {
            return steps;
        }
        block = block.div_ceil(3);
    }
}

impl ReferenceStateMachine for World {
    type State = Self;
    type Transition = ScenarioStep;

    fn init_state() -> BoxedStrategy<Self> {
        Just(Self::new()).boxed()
    }

    fn transitions(world: &Self) -> BoxedStrategy<ScenarioStep> {
        let all = ScenarioStep::all().into_iter().chain(waits(world));
        let fitting = all.filter(|step| world.fits(*step));
        Union::new_weighted(fitting.map(|step| (weight(world, step), Just(step))).collect()).boxed()
    }

    fn apply(mut world: Self, step: &ScenarioStep) -> Self {
        world.apply(*step);
        world
    }
}

/// Weeks, months, and the days on both sides of the next limit.
fn waits(world: &World) -> impl Iterator<Item = ScenarioStep> {
    let in_care = world.lives.values().filter_map(|life| life.in_care());
    let limits = in_care.flat_map(|care| care.reviews_due().into_iter().chain(care.plan_due()));
    let next = limits.filter_map(|due| u16::try_from((due - world.today).num_days()).ok()).min();
    next.into_iter().flat_map(|days| [days, days + 1]).chain([14, 100, 200]).map(Wait)
}

/// A step that seldom fits is likely when it does, so that lives get as far as a second plan or placement.
fn weight(world: &World, step: ScenarioStep) -> u32 {
    let is_new = |child: Child| world.lives[&child].turns.is_empty();
    let care = |child: Child| world.lives[&child].in_care().unwrap_or_default();
    let was_heard = |child: Child| world.case(child).is_some_and(|it| it.work.is_newly_heard);
    match step {
        Wait(_) if world.stored.cases.is_empty() => 1,
        Wait(_) => 24,
        Use(child, _) if is_new(child) && world.uses(child, Route::Hand) => 60,
        Life(_, Turn::Enters | Turn::PlacementOrder | Turn::PlacedForAdoption) | SiblingsEnter => {
            60
        }
        Life(child, Turn::Breakdown) if care(child).is_with_adopters => 50,
        Life(child, Turn::Breakdown) if was_heard(child) => 20,
        Life(Child::A, Turn::Plan(Plan::Adoption)) => 20,
        Life(_, Turn::AdoptionOrder | Turn::LongTermMatch)
        | Application(_)
        | RecordIssue(_)
        | TypeReview(_) => 30,
        Life(child, Turn::GoesHome) if care(child).has_plan => 20,
        Life(_, Turn::Review | Turn::GuardianshipOrder) => 20,
        Life(_, Turn::Moves(Placement::Parents)) => 15,
        Life(_, Turn::Moves(_))
        | Mistake(..)
        | Merge(..)
        | EnterTwice(_)
        | WorkerLeaves(_)
        | Rehearse(_)
        | Hold(_) => 2,
        Use(child, route) if route != Route::Hand && !world.uses(child, Route::Hand) => 20,
        Drop(_) | Resend(_) => 15,
        Use(_, Route::Files) | Life(_, Turn::Dies | Turn::Transfers) => 2,
        Life(_, Turn::InterimOrderEnds | Turn::Remand | Turn::Sentenced) => 20,
        ChairPromotes | OtherPanelSits | SyncAdopted | Cover(_) | TwoOpenRows(_) => 2,
        StandDown(_) | DeputyChaired | Emergency(_) | LateFile(_) => 10,
        Damage(_) => 12,
        UndoMerge => 120,
        Resume(_) | Hear => 70,
        Refuse => 25,
        Decide(..) | Correct(..) => 12,
        Match(..) => 3,
        Restore | Redact(_) | EndPlan(_) | DoTasks | MoveSitting(_) | UseOffers(_) => 20,
        Book(_) | Use(..) | Dispose(_) | Unrestrict(_) | Release(_) => 10,
        _ => 5,
    }
}
