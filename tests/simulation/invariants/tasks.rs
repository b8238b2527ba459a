//! Invariant 5: each open task is on the list of a member of staff who can complete it, and completing it clears its finding.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use permanence_core::contract::code::RATIFY;
use permanence_tests::support::{Operation, Spec};
use serde_json::{Value, json};

use super::{Findings, summary};
use crate::driver::Driver;
use crate::driver::server::{items, problem, text};
use crate::fault::{Fault, Outcome, Symptom};
use crate::model::staff::Person::{self, Officer};

static OPERATIONS: LazyLock<BTreeMap<String, Operation>> = LazyLock::new(|| {
    Spec::of_this_build().operations().into_iter().map(|it| (it.id.clone(), it)).collect()
});

const COMPLETE: &str = "completeTask";

/// The tasks by which the policies ask for the signature of a manager or a chair.
const SIGNATURES: [&str; 4] = [
    "endorse_permanence_plan",
    "head_of_service_lac_sign_off",
    "chief_officer_sign_off",
    "sign_off_support_plan",
];

struct Task {
    follow_up: Value,
    schema: Value,
    operation: &'static Operation,
    listed_for: Vec<Person>,
    /// The first of them who has the permission of the operation.
    owner: Option<Person>,
}

impl Task {
    fn fault(&self, driver: &Driver, symptom: Symptom, detail: &str) -> Fault {
        let Self { follow_up, operation, listed_for, .. } = self;
        let role = text(&follow_up["responsibleRole"]);
        let detail =
            format!("{} by the role `{role}`, listed for {listed_for:?} {detail}", operation.id);
        symptom.of(driver.child_of(&follow_up["caseId"]), text(&follow_up["code"]), detail)
    }
}

/// The operation that a task waits for. A task to book or to write minutes suggests one, but its owner can also just complete it.
fn operation_of(row: &Value) -> &'static Operation {
    let task = &row["followUp"];
    let waits = task["details"]["operation"].is_string() || task["code"] == RATIFY;
    &OPERATIONS[if waits { text(&row["nextOperation"]) } else { COMPLETE }]
}

async fn open_tasks(driver: &Driver) -> Outcome<Vec<Task>> {
    let task = |mut row: Value| Task {
        operation: operation_of(&row),
        follow_up: row["followUp"].take(),
        schema: row["schema"].take(),
        listed_for: Vec::new(),
        owner: None,
    };
    let mut tasks: Vec<Task> =
        driver.server.list(Officer, "/tasks").await?.into_iter().map(task).collect();
    // The clerk is the administrator of restricted cases.
    for person in driver.world.staff().into_iter().chain([Person::Clerk, Person::Deputy]) {
        if tasks.iter().all(|task| task.owner.is_some()) {
            break;
        }
        let own = driver.server.list(person, "/tasks?mine=true").await?;
        let me = driver.server.get(person, "/v1/me").send().await?;
        for task in &mut tasks {
            if let Some(row) = own.iter().find(|row| row["followUp"]["id"] == task.follow_up["id"])
            {
                let needed = operation_of(row).scope.as_deref();
                let may =
                    items(&me["permissions"]).iter().any(|it| it["permission"].as_str() == needed);
                task.listed_for.push(person);
                task.owner = task.owner.or(may.then_some(person));
            }
        }
    }
    Ok(tasks)
}

pub async fn have_owners(driver: &Driver) -> Outcome<Vec<Fault>> {
    let fault = |task: &Task| match task.listed_for.is_empty() {
        true => task.fault(driver, Symptom::TaskOnNoList, ""),
        false => task.fault(driver, Symptom::TaskCannotBeCompleted, "without the permission"),
    };
    let tasks = open_tasks(driver).await?;
    let lacks_owner = |task: &&Task| task.owner.is_none() && !waits_for_sitting(driver, task);
    Ok(tasks.iter().filter(lacks_owner).map(fault).collect())
}

/// Once an urgent decision is booked, its task is on no list until the panel ends it.
fn waits_for_sitting(driver: &Driver, task: &Task) -> bool {
    let ledger = &driver.records.ledger;
    let mut brought = ledger.requests.iter().filter_map(|it| ledger.brought_by(it));
    task.follow_up["code"] == RATIFY
        && task.operation.id == "recordDecision"
        && brought.any(|it| task.follow_up["decisionId"] == it.id)
}

/// Each owner completes the tasks that need no other record.
pub async fn complete_all(driver: &mut Driver) -> Outcome {
    let mut completed = Vec::new();
    for task in open_tasks(driver).await? {
        let Some(owner) = task.owner else { continue };
        if task.operation.id != COMPLETE {
            continue;
        }
        let follow_up = format!("/follow-ups/{}", text(&task.follow_up["id"]));
        // Another task can have completed this one, or cancelled the notice that it was overdue.
        let now = driver.server.get(Officer, &follow_up).send().await?;
        let is_lapsed = now["code"] == "overdue" && now["status"] == "cancelled";
        if now["completedOn"].is_string() || is_lapsed {
            continue;
        }
        let (path, mut body) = (format!("{follow_up}/completion"), json!({}));
        for member in items(&task.schema["required"]).iter().map(text) {
            body[member] = match member {
                "sentTo" => json!(["social_worker"]),
                _ => {
                    let known =
                        json!({ "addresseeNames": ["Robin Example"], "childName": "Wren Example" });
                    let required =
                        items(&task.schema["properties"]["facts"]["required"]).iter().map(text);
                    required.map(|name| (name, known[name].clone())).collect()
                }
            };
        }
        let etag = text(&now["etag"]);
        if SIGNATURES.contains(&text(&now["code"])) {
            for worker in driver.world.workers.map(Person::Worker) {
                let attempt = driver.server.post(worker, &path, json!({})).version(etag);
                if attempt.allowing(&[404, 422]).await?.status == 200 {
                    return Err(task.fault(
                        driver,
                        Symptom::SignedForOther,
                        "but the worker signed",
                    ));
                }
            }
        }
        let request = driver.server.post(owner, &path, body).version(etag);
        let response = request.allowing(&[403, 404, 409, 422]).await?;
        match response.status {
            200 => completed.push(task),
            _ => driver.faults.push(task.fault(
                driver,
                Symptom::TaskCannotBeCompleted,
                &problem(&response),
            )),
        }
    }
    let findings = Findings::read(&driver.server).await?;
    let open = driver.server.list(Officer, "/tasks").await?;
    for task in completed {
        if open.iter().any(|row| row["followUp"]["id"] == task.follow_up["id"]) {
            driver.faults.push(task.fault(
                driver,
                Symptom::TaskCannotBeCompleted,
                "but it stays open",
            ));
        }
        let of_child = findings.of(text(&task.follow_up["caseId"]));
        if let Some(finding) = of_child.iter().find(|finding| is_of(finding, &task.follow_up)) {
            driver.faults.push(task.fault(driver, Symptom::FindingStays, &summary(finding)));
        }
    }
    Ok(())
}

/// Whether a finding says that this task is late: it has the same due date, under the same clause.
fn is_of(finding: &Value, task: &Value) -> bool {
    finding["dueOn"] == task["dueOn"]
        && items(&finding["clauses"]).iter().any(|it| items(&task["clauses"]).contains(it))
}
