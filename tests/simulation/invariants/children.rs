//! Invariants 1 and 2: no child is lost, and the lists agree with the truth.

use chrono::NaiveDate;
use serde_json::Value;

use super::{Findings, summary};
use crate::driver::Driver;
use crate::driver::server::{day, items, text};
use crate::fault::{Fault, Outcome, Symptom};
use crate::model::staff::Person::{Head, Officer, Worker};
use crate::model::step::Child;
use crate::model::world::World;

pub const REVIEW: &str = "statutory_review";
pub const PLAN: &str = "permanence_plan";

/// Each child in care has an open case in their worker's team. Their worker can see it; if they have left, any member of staff will do.
pub async fn have_cases(driver: &Driver) -> Outcome<Vec<Fault>> {
    let (world, mut faults) = (&driver.world, Vec::new());
    let open = driver.server.list(Officer, "/cases?status=open").await?;
    'children: for (child, case) in
        world.separate_cases().filter(|(child, _)| world.truth(*child).is_some())
    {
        if open.iter().all(|it| it["id"] != driver.records.cases[&child]) {
            faults.push(Symptom::NoOpenCase.of(child, "case", "it is closed"));
        }
        let (worker, mut readers) = (Worker(case.life.worker), world.staff());
        let stored = open.iter().find(|it| it["id"] == driver.records.cases[&child]);
        if let Some(stored) = stored.filter(|it| it["team"].as_str() != worker.team()) {
            faults.push(Symptom::NoReader.of(child, "team", &stored["team"]));
        }
        if readers.contains(&worker) {
            readers = vec![worker];
        }
        for reader in &readers {
            if driver.server.get(*reader, &driver.path(child)).allowing(&[404]).await?.status == 200
            {
                continue 'children;
            }
        }
        // Until a restricted child has a new worker, those who manage access know of them.
        let asked = driver.server.list(Head, "/tasks?mine=true").await?;
        if readers != [worker]
            && asked.iter().any(|it| it["followUp"]["caseId"] == driver.records.cases[&child])
        {
            continue;
        }
        faults.push(Symptom::NoReader.of(child, "case", format!("404 for {readers:?}")));
    }
    Ok(faults)
}

/// A child in care is on the tracker, an overdue child is on the weekly list, and no finding is certain against the truth or beyond the data.
pub async fn are_listed(driver: &Driver, findings: &Findings) -> Outcome<Vec<Fault>> {
    let (world, mut faults) = (&driver.world, Vec::new());
    let rows = driver.server.list(Officer, "/overdue-children").await?;
    let tracker = driver.server.list(Officer, "/overdue-children?list=tracker").await?;
    let questions = driver.server.list(Officer, "/overdue-children?list=questions").await?;
    for (child, case) in world.separate_cases() {
        let id = &driver.records.cases[&child];
        // Records that are right and up to date raise no question.
        let is_clean = case.delivered_on == world.today && !world.has_only_new_files(child);
        let question =
            questions.iter().find(|it| it["caseId"] == *id && it["reason"]["basis"] == "records");
        if let Some(row) =
            question.filter(|_| is_clean && case.life.turns == world.lives[&child].turns)
        {
            faults.push(Symptom::QuestionStays.of(child, "questions", &row["reason"]["code"]));
        }
        if world.truth(child).is_some() && tracker.iter().all(|row| row["caseId"] != *id) {
            faults.push(Symptom::OverdueNotListed.of(child, "tracker", "in care, and in no stage"));
        }
        let row = rows.iter().find(|row| row["caseId"] == *id).unwrap_or(&Value::Null);
        let reasons: Vec<&Value> =
            items(&row["furtherReasons"]).iter().chain([&row["reason"]]).collect();
        for matter in [REVIEW, PLAN] {
            let due = limits(world, child, matter).into_iter().min();
            if let Some(due) = due.filter(|due| *due < world.complete_to(child))
                && reasons.iter().all(|reason| reason["matter"] != matter)
            {
                let is_unknown =
                    |it: &&Value| it["matter"] == matter && it["certainty"] == "cannot_be_known";
                let place = if findings.of(id).iter().any(is_unknown) {
                    "cannot_be_known"
                } else {
                    "not mentioned"
                };
                let detail = format!("due on {due}, and {place} on {}", world.today);
                faults.push(Symptom::OverdueNotListed.of(child, matter, detail));
            }
        }
        let certain = findings.of(id).into_iter().filter(|it| it["certainty"] == "certain");
        faults.extend(certain.filter_map(|finding| contradiction(world, child, finding)));
    }
    Ok(faults)
}

/// Whether a finding is one that the truth can judge: the law's, on a review or on the plan.
pub fn is_in_truth(finding: &Value) -> bool {
    let code = text(&finding["code"]);
    code.starts_with("statutory_")
        && code.ends_with("_overdue")
        && [REVIEW, PLAN].contains(&text(&finding["matter"]))
}

fn contradiction(world: &World, child: Child, finding: &Value) -> Option<Fault> {
    let (matter, complete_to) = (text(&finding["matter"]), world.complete_to(child));
    let (due, limits) = (day(&finding["dueOn"]), limits(world, child, matter));
    let found = summary(finding);
    let life = &world.stored.cases[&child].life;
    // The truth does not know the reviews of short breaks.
    if life.has_short_breaks() {
        return None;
    }
    let has_left = life.in_care().is_none();
    let is_true = limits.iter().any(|limit| Some(*limit) == due && *limit < world.today);
    if has_left || (is_in_truth(finding) && !is_true) {
        let detail = format!("on {} the truth has {limits:?}, and the server {found}", world.today);
        return Some(Symptom::CertainButWrong.of(child, matter, detail));
    }
    let is_beyond = day(&finding["knownTo"]) > Some(complete_to)
        || (is_in_truth(finding) && due > Some(complete_to));
    is_beyond.then(|| {
        Symptom::CertainBeyondData.of(
            child,
            matter,
            format!("the data ends on {complete_to}: {found}"),
        )
    })
}

fn limits(world: &World, child: Child, matter: &str) -> Vec<NaiveDate> {
    match (world.truth(child), matter) {
        (Some(care), REVIEW) => care.reviews_due(),
        (Some(care), PLAN) => care.plan_due().into_iter().collect(),
        _ => Vec::new(),
    }
}
