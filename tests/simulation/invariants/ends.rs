//! Invariants 5 and 6: what a seat or the chair gave has an end, and those who are asked to approve minutes can.

use chrono::Days;
use serde_json::json;

use crate::driver::Driver;
use crate::driver::server::{items, text};
use crate::fault::{Outcome, Symptom};
use crate::model::staff::Person::{Administrator, Chair, Deputy, Head, Member, OtherChair};

/// How long the chair of a sitting keeps it.
const CHAIRING: Days = Days::new(12 * 7);

pub async fn hold(driver: &mut Driver) -> Outcome {
    let today = driver.world.today;
    let listed =
        driver.server.get(OtherChair, "/overdue-children?list=tracker").allowing(&[]).await?;
    let cases: Vec<_> =
        driver.world.separate_cases().map(|(child, it)| (child, it.work.booked_for)).collect();
    for (child, booked_for) in cases {
        let path = driver.path(child);
        if driver.records.stood_down.contains(&child) {
            driver.must_not_open(Member, &path, child.into(), "standing down").await?;
        }
        if driver.records.deputy_on.is_some_and(|on| on + CHAIRING < today) {
            driver.must_not_open(Deputy, &path, child.into(), "chairing").await?;
        }
        if booked_for.is_none() && listed.text.contains(&child.marker()) {
            driver.faults.push(Symptom::Leak.of(child, "weekly list", "to a chair of no panel"));
        }
    }
    approvers_can_approve(driver).await
}

async fn approvers_can_approve(driver: &mut Driver) -> Outcome {
    for person in [Chair, Deputy, Head, Administrator] {
        for task in driver.server.list(person, "/tasks?mine=true&code=approve_minutes").await? {
            let path = format!("/sittings/{}/minutes", text(&task["followUp"]["sittingId"]));
            let revisions = driver.server.list(person, &path).await?;
            let approval = json!("approveSittingMinutes");
            if !revisions.iter().any(|it| items(&it["operations"]).contains(&approval)) {
                let detail = format!("{person:?} has the task, and may not approve");
                driver.faults.push(Symptom::TaskCannotBeCompleted.of(
                    None,
                    "approve_minutes",
                    detail,
                ));
            }
        }
    }
    Ok(())
}
