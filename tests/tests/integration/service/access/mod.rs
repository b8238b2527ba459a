//! No operation shows a child's text outside its scope, or without an event in that child's audit log.
//!
//! The stories in `tests/data/markers/` make records of every kind for three children on one sitting: R is restricted, S is R's
//! sibling, and T belongs to another team. Every free text that the API description has for these requests gets its own marker.
//! Then each role calls every operation in every format.
//!
//! A new operation is called with the ids of the stories and its own example. If that never succeeds, the test fails: add a step.

mod addresses;
mod disposal;
mod grants;
pub mod judge;
mod kept;
mod limits;
mod mail;
mod moving;
mod sitting;
pub mod story;
mod sweep;
mod unknown_ids;

use std::collections::BTreeSet;

use crate::databases::TestDatabase;
use crate::support::Spec;
use judge::World;

async fn no_operation_leaks_a_marker_or_discloses_without_an_event(database: &TestDatabase) {
    let spec = Spec::of_this_build();
    let mut untried: BTreeSet<String> = spec.operations().into_iter().map(|one| one.id).collect();
    let mut faults = Vec::new();
    // The others have the operations that Derby's policy does not.
    for council in ["derby", "somerset", "bradford", "dudley"] {
        let mut world = World::new(database, council).await;
        let told = story::tell(&mut world, &spec).await;
        sweep::sweep(&mut world, &spec, &told, &untried).await;
        untried.retain(|operation| !world.succeeded.contains(operation));
        faults.extend(world.faults().await);
    }
    faults.extend(untried.iter().map(|operation| format!("{operation} never succeeded")));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[tokio::test]
#[ignore = "needs pdftotext: run ./test --all"]
async fn sqlite() {
    no_operation_leaks_a_marker_or_discloses_without_an_event(&TestDatabase::sqlite()).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL and pdftotext: run ./test --all"]
async fn postgres() {
    no_operation_leaks_a_marker_or_discloses_without_an_event(&TestDatabase::postgres()).await;
}
