//! Invariant 1 for a sync that has gone quiet: a person is asked, by a question on the child or by one task.

use chrono::{Days, NaiveDate};

use crate::driver::Driver;
use crate::driver::server::items;
use crate::fault::{Fault, Outcome, Symptom};
use crate::model::staff::Person::Officer;
use crate::model::step::Route;

const QUIET_AFTER: Days = Days::new(14);

pub async fn is_noticed(driver: &Driver) -> Outcome<Vec<Fault>> {
    let (world, mut faults) = (&driver.world, Vec::new());
    let Some(synced_on) = world.stored.synced_on else { return Ok(faults) };
    let is_quiet = |last: NaiveDate| last + QUIET_AFTER <= world.today;
    let open = driver.server.list(Officer, "/tasks").await?;
    let open = open.iter().filter(|it| it["followUp"]["code"] == "restore_sync").count();
    let done = driver.server.tasks(Officer, "code=restore_sync&status=completed").await?;
    let has_task =
        open > 0 || done.iter().any(|it| it["completedBy"] != permanence_api::jobs::ACTOR);
    if is_quiet(synced_on) && !has_task {
        faults.push(Symptom::QuietUnnoticed.of(None, "restore_sync", "the sync has stopped"));
    }
    let is_healthy =
        !is_quiet(synced_on) && world.dropped.is_empty() && world.stored.merge.is_none();
    let is_moving = world.stored.cases.iter().any(|(child, case)| {
        case.sources.contains(&Route::Sync)
            && case.delivered_on < synced_on
            && !world.disposed.contains_key(child)
    });
    if open > usize::from(!is_healthy || is_moving || synced_on < world.today) {
        faults.push(Symptom::QuestionStays.of(None, "restore_sync", format!("{open} are open")));
    }
    let questions = driver.server.list(Officer, "/overdue-children?list=questions").await?;
    let dropped = driver.server.list(Officer, "/overdue-children?list=not_in_files").await?;
    for (child, case) in world.separate_cases() {
        let is_left_out = world.routes[&child] == [Route::Sync]
            && world.truth(child).is_some()
            && is_quiet(case.delivered_on);
        let row = questions.iter().find(|it| it["caseId"] == driver.records.cases[&child]);
        let is_asked = row.is_some_and(|row| {
            items(&row["furtherReasons"])
                .iter()
                .chain([&row["reason"]])
                .any(|it| it["code"] == "not_in_sync")
        });
        if is_left_out && !is_asked && !has_task {
            faults.push(Symptom::QuietUnnoticed.of(child, "not_in_sync", case.delivered_on));
        }
        let is_dropped = dropped.iter().any(|it| it["caseId"] == driver.records.cases[&child]);
        if is_asked && !is_dropped {
            faults.push(Symptom::QuietUnnoticed.of(child, "not_in_files", case.delivered_on));
        }
        if is_dropped && world.delivers(child, Route::Sync) && case.delivered_on == world.today {
            faults.push(Symptom::QuestionStays.of(
                child,
                "not_in_files",
                "the sync sends the child",
            ));
        }
    }
    Ok(faults)
}
