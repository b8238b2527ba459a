//! Invariant 6: nothing shows a child to a caller who may not see them, or after their removal.
//!
//! Every response of a run is searched for the children's markers. The reads here only add responses.

use std::path::Path;
use std::process::Command;

use permanence_core::contract::code::task::GIVE_ACCESS;
use serde_json::Value;

use crate::driver::Driver;
use crate::driver::server::{ShownText, text};
use crate::fault::{Fault, Outcome, Symptom};
use crate::model::staff::Person::{self, Administrator, Head, Member, Officer, System, Worker};
use crate::model::step::{CHILDREN, Child};
use crate::model::world::{SIBLINGS, World};

const DAILY_LISTS: &[&str] = &["/cases", "/overdue-children"];

const OTHER_LISTS: &[&str] = &[
    "/overdue-children?list=in_care",
    "/overdue-children?list=to_do",
    "/weekly-changes",
    "/exceptions",
    "/tasks",
    "/tasks?kind=action&status=open&status=completed&status=cancelled",
    "/tasks?kind=letter&status=open&status=completed&status=cancelled",
    "/bookings",
    "/decisions",
    "/redactions",
    "/events",
    "/exports/ssd-permanence",
    "/exports/csc-adoptions",
];

const PARTS_OF_A_CASE: &[&str] =
    &["/care-events", "/facts", "/history", "/timeline", "/overview", "/export", "/export/page"];

/// The lists that people open every day.
pub async fn read_lists(driver: &Driver) -> Outcome {
    let [north, south] = driver.world.workers.map(Worker);
    for person in outsiders(&driver.world, &[north, south, Administrator]) {
        for list in DAILY_LISTS {
            driver.server.get(person, list).allowing(&[]).await?;
        }
    }
    read_after_the_end(driver).await
}

/// The cases of those whose access ends with a date: the panel's member, and the last worker who left each team.
async fn read_after_the_end(driver: &Driver) -> Outcome {
    let leavers = driver.world.workers.into_iter().filter_map(|it| it.checked_sub(2)).map(Worker);
    for person in leavers.chain([Member]) {
        driver.server.get(person, "/cases").allowing(&[]).await?;
    }
    Ok(())
}

/// An unsent letter is about both siblings only if both matches are with the same carers, or else while they live together.
pub async fn check_letters(driver: &mut Driver) -> Outcome {
    let [own, others] = SIBLINGS.map(|child| {
        let made = driver.records.ledger.made.iter();
        made.filter(|it| it.child == child).flat_map(|it| &it.carers).collect::<Vec<_>>()
    });
    let have_same = own.iter().any(|it| others.contains(it));
    if have_same || driver.world.siblings_may_share() || driver.world.stored.merge.is_some() {
        return Ok(());
    }
    for letter in driver.server.tasks(Officer, "kind=letter").await? {
        let path = format!("/letters/{}/page", text(&letter["id"]));
        let page = driver.server.get(Officer, &path).allowing(&[]).await?;
        if SIBLINGS.iter().all(|child| page.text.contains(&child.marker())) {
            driver.faults.push(Symptom::Leak.of(
                None,
                "letter",
                "to carers who have only one of the siblings",
            ));
        }
    }
    Ok(())
}

/// Every list, part of a case, export, page and file; and the bytes of an SQLite database.
pub async fn read_everything(driver: &mut Driver) -> Outcome {
    let mut paths: Vec<String> =
        DAILY_LISTS.iter().chain(OTHER_LISTS).map(ToString::to_string).collect();
    paths.extend_from_slice(&driver.records.documents);
    for child in driver.records.cases.keys() {
        paths.extend(PARTS_OF_A_CASE.iter().map(|part| driver.path(*child) + part));
    }
    let [north, south] = driver.world.workers.map(Worker);
    for person in outsiders(&driver.world, &[north, south, Head, System, Officer]) {
        for path in &paths {
            driver.server.get(person, path).allowing(&[403, 404]).await?;
        }
    }
    read_after_the_end(driver).await?;
    // A subject access copy is for the child, who may see no other.
    for (child, _) in driver.world.separate_cases() {
        let copy =
            driver.server.get(Officer, &(driver.path(child) + "/export")).allowing(&[]).await?;
        let others =
            CHILDREN.into_iter().filter(|it| *it != child && copy.text.contains(&it.marker()));
        driver.faults.extend(
            others.map(|other| {
                Symptom::Leak.of(other, "subject access copy", format!("of {child:?}"))
            }),
        );
    }
    let database = driver.server.app.database();
    if !database.is_postgres() {
        driver
            .faults
            .extend(in_files(&driver.world, Path::new(database.url()).parent().expect("a folder")));
    }
    Ok(())
}

/// Searches the responses and the mail since the last call. While a step is under way, what was allowed before it still is.
pub fn check_responses(driver: &mut Driver, is_during_step: bool) {
    for ShownText { to, place, mut text } in driver.server.responses.take() {
        if (to, place.as_str()) == (Head, "GET /tasks") {
            text = without_references_to_grant(&text);
        }
        let mut words = forbidden(&driver.world, to);
        // The case system sent these records, and must report each adoption.
        if to == System && place.starts_with("GET /exports/") {
            let is_sealed = |child: &Child| {
                driver.world.stored.cases.get(child).is_some_and(|it| it.work.is_only_sealed)
            };
            words.retain(|(child, word)| *word != child.marker() || !is_sealed(child));
        }
        if is_during_step {
            words.retain(|word| forbidden(&driver.before, to).contains(word));
        }
        for (child, word) in words.into_iter().filter(|(_, word)| text.contains(word)) {
            driver.faults.push(Symptom::Leak.of(child, &place, format!("{to:?} read {word}")));
        }
    }
    // Mail names no child to anybody.
    for message in driver.mailbox.take() {
        let named = CHILDREN.into_iter().filter(|child| message.contains(&child.marker()));
        driver.faults.extend(named.map(|child| Symptom::Leak.of(child, "mail", &message)));
    }
}

/// Those who manage access learn the reference of a child who needs a reader.
fn without_references_to_grant(page: &str) -> String {
    let mut page: Value = serde_json::from_str(page).expect("a page");
    for task in page["items"].as_array_mut().into_iter().flatten() {
        if [GIVE_ACCESS, "check_case_access", "oversee_restricted_child"]
            .contains(&text(&task["followUp"]["code"]))
        {
            task["reference"].take();
        }
    }
    page.to_string()
}

/// Another process reads the files: closing one in this process would release the server's locks on it.
fn in_files(world: &World, folder: &Path) -> Vec<Fault> {
    let mut faults = Vec::new();
    for (child, word) in forbidden(world, Officer) {
        let found =
            Command::new("grep").args(["-rlF", &word]).arg(folder).output().expect("grep runs");
        for file in String::from_utf8_lossy(&found.stdout).lines() {
            faults.push(Symptom::Leak.of(child, "database", format!("{file} has {word}")));
        }
    }
    faults
}

/// The words that a person must not read, each with its child.
fn forbidden(world: &World, person: Person) -> Vec<(Child, String)> {
    let hidden = world.stored.cases.keys().filter(|child| !world.may_see(person, **child));
    let children = hidden.chain(world.disposed.keys()).map(|child| (*child, child.marker()));
    let by_post = world.separate_cases().filter(|(_, it)| {
        matches!(person, Worker(_))
            && it.work.restricted_to.is_some()
            && !it.work.granted.contains(&person)
    });
    let sealed = by_post.filter_map(|(child, it)| Some((child, it.work.sealed_remark.clone()?)));
    children.chain(sealed).chain(world.redacted.iter().cloned()).collect()
}

/// Selects the people from whom something has to be hidden.
fn outsiders(world: &World, people: &[Person]) -> Vec<Person> {
    people.iter().copied().filter(|person| !forbidden(world, *person).is_empty()).collect()
}
