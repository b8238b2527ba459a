//! Invariant 6: `openTo` names a person exactly if some request shows them the child's records.

use serde_json::Value;

use crate::driver::Driver;
use crate::driver::server::{items, text};
use crate::fault::{Outcome, Symptom};
use crate::model::staff::Person::{
    self, Administrator, Chair, Head, Inspector, Locum, Manager, Member, Officer, OtherChair,
    Worker,
};

/// The responses of this check are not searched for markers, because the model does not know loans and cover.
pub async fn is_exact(driver: &mut Driver) -> Outcome {
    let others =
        [Manager(0), Manager(1), Administrator, Chair, OtherChair, Member, Inspector, Locum];
    let people: Vec<Person> = driver.world.workers.map(Worker).into_iter().chain(others).collect();
    let children: Vec<_> = driver.world.separate_cases().map(|(child, _)| child).collect();
    for child in children {
        let (path, id) = (driver.path(child), &driver.records.cases[&child]);
        let case = driver.server.get(Officer, &path).send().await?;
        let listed = driver.server.get(Head, &format!("{path}/restriction")).send().await?;
        let mut paths = vec![path.clone(), format!("{path}/checkpoints")];
        let bookings = driver.server.list(Officer, &format!("/bookings?caseId={id}")).await?;
        paths.extend(bookings.iter().map(|it| format!("/bookings/{}", text(&it["id"]))));
        for person in &people {
            let mut is_shown = false;
            for path in &paths {
                is_shown = is_shown
                    || driver.server.get(*person, path).allowing(&[403, 404]).await?.status == 200;
            }
            let named = |it: &&Value| explains(it, *person, &case, is_shown);
            if items(&listed["openTo"]).iter().any(|it| named(&it)) != is_shown {
                let detail = format!(
                    "{person:?} reads the child: {is_shown}, but openTo is {}",
                    listed["openTo"]
                );
                driver.faults.push(Symptom::Leak.of(child, "openTo", detail));
            }
        }
    }
    driver.server.responses.take();
    Ok(())
}

fn explains(entry: &Value, person: Person, case: &Value, is_shown: bool) -> bool {
    let (is_own, has_role) =
        (entry["person"] == person.subject(), entry["post"] == person.role().as_str());
    let is_of_team = person.team().is_some_and(|team| case["team"] == team);
    match text(&entry["basis"]) {
        "role" => has_role,
        "team" => has_role && is_of_team,
        "weekly_list" => has_role && (is_own || entry["person"].is_null()),
        // A grant only opens the restriction. Whether a chair's role covers the child depends on the panel.
        "grant" => {
            is_own
                && (person == Administrator
                    || is_of_team && matches!(person, Manager(_))
                    || person == Chair && is_shown)
        }
        _ => is_own,
    }
}
