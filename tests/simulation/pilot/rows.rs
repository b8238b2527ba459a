//! The owner of each row of the weekly list takes its next step.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use chrono::Days;
use permanence_api::demo::{Plan, Turn};
use reqwest::Method;
use serde_json::{Value, json};

use super::{Attempt, Pilot, Problem};
use crate::driver::server::{items, text};
use crate::fault::Outcome;
use crate::model::staff::Person::{self, Head, Manager};

const LISTS: [&str; 4] = ["overdue", "missing_data", "questions", "waiting_longest"];

/// The steps that only follow other work: a signature is also a task, and the others wait for the panel or for the child's life.
const FOLLOWING: [&str; 3] =
    ["Sign the exception report", "Wait for the ", "Record the decision of the panel"];

fn reasons(row: &Value) -> impl Iterator<Item = &Value> {
    [&row["reason"]].into_iter().chain(items(&row["furtherReasons"]))
}

/// Stays the same while a row asks for the same step.
fn key(row: &Value, reason: &Value) -> String {
    let step = ["code", "dueOn", "nextStep", "requestTypes"].map(|it| &reason[it]);
    json!([row["caseId"], step]).to_string()
}

impl Pilot {
    pub(super) async fn do_rows(&mut self) -> Outcome {
        self.check_stages().await?;
        let mut work = Vec::new();
        for list in LISTS.map(|list| format!("/overdue-children?list={list}&limit=200")) {
            let mut pages: BTreeMap<Person, Value> = BTreeMap::new();
            for row in items(&self.server.get(Head, &list).send().await?["items"]) {
                for reason in reasons(row) {
                    let (code, key) = (text(&reason["code"]), key(row, reason));
                    self.report.see(&key);
                    let step = text(&reason["nextStep"]);
                    if FOLLOWING.iter().any(|it| step.starts_with(it)) {
                        continue;
                    }
                    let Some(owner) = self.holder(&reason["responsibleRole"], &row["caseId"])
                    else {
                        self.report.skip(code);
                        continue;
                    };
                    if let Entry::Vacant(unread) = pages.entry(owner) {
                        let page = self.server.get(owner, &list).allowing(&[403]).await?;
                        unread.insert(page.json());
                    }
                    match items(&pages[&owner]["items"])
                        .iter()
                        .any(|it| it["caseId"] == row["caseId"])
                    {
                        true => work.push((owner, row.clone(), reason.clone())),
                        false => self.report.add(
                            Problem::NoOwner,
                            code,
                            &key,
                            format!("{owner:?} cannot read it"),
                        ),
                    }
                }
            }
        }
        self.report.rows.push(work.len());
        // A question and its missing data are one piece of work.
        let mut seen = BTreeSet::new();
        work.retain(|(_, row, reason)| seen.insert(key(row, reason)));
        // A row that has gone can come again, such as for the next quarter's report.
        self.taken.retain(|it| !it.starts_with('[') || seen.contains(it));
        let earlier = self.taken.clone();
        // Nothing else is done for a child until it is known whether they are in care.
        let is_in_doubt = |reason: &Value| reason["code"] == "end_does_not_fit";
        let in_doubt: Vec<Value> =
            work.iter().filter(|it| is_in_doubt(&it.2)).map(|it| it.1["caseId"].clone()).collect();
        work.retain(|(_, row, reason)| is_in_doubt(reason) || !in_doubt.contains(&row["caseId"]));
        for (owner, row, reason) in work {
            let (code, key) = (text(&reason["code"]), key(&row, &reason));
            if earlier.contains(&key) && self.still_counts(&row, &reason).await? {
                let why = format!("{} ({})", text(&reason["nextStep"]), text(&row["reference"]));
                self.report.add(Problem::Stays, code, &key, why);
            } else if !self.is_put_off() {
                match self.take_step(owner, &row, &reason).await? {
                    Some(Ok(_)) => _ = self.taken.insert(key),
                    Some(Err(refusal)) => {
                        self.report.add(Problem::Impossible, code, &key, refusal.why)
                    }
                    None => self.accept_delay(&row, &reason).await?,
                }
            }
        }
        Ok(())
    }

    /// A row may ask for a booking again once the first one has left the agenda.
    async fn still_counts(&self, row: &Value, reason: &Value) -> Outcome<bool> {
        if items(&reason["requestTypes"]).is_empty() || asks_for_report(reason) {
            return Ok(true);
        }
        let listed = self.listed(&row["caseId"]).await?;
        Ok(listed.iter().any(|it| items(&reason["requestTypes"]).contains(&it["requestType"])))
    }

    /// `None` if the row names no step that the pilot can take.
    async fn take_step(
        &mut self,
        owner: Person,
        row: &Value,
        reason: &Value,
    ) -> Outcome<Option<Attempt>> {
        let (case_id, step, today) = (&row["caseId"], text(&reason["nextStep"]), self.today);
        if let Some((before, rest)) = step.split_once('`').filter(|_| names_fact(step)) {
            let value = match before {
                "Record " => Value::Null,
                _ if before.ends_with("the new limit as ") => json!(today + Days::new(56)),
                _ => json!(today),
            };
            let fact = rest.split('`').next().unwrap_or_default();
            let (path, body) =
                (format!("/cases/{}/facts/{fact}", text(case_id)), json!({ "value": value }));
            let request = self.server.put(owner, &path, body.clone());
            self.report.used.insert("putCaseFact".to_owned());
            return match request.allowing(&[403, 404, 422, 428]).await?.status {
                200 | 201 => Ok(Some(Ok(Value::Null))),
                _ => self.attempt_with(Method::PUT, owner, &path, body).await.map(Some),
            };
        }
        if step.starts_with("The panel ") {
            return Ok(None);
        }
        if asks_for_report(reason) {
            return self.write_report(owner, case_id, &reason["code"]).await.map(Some);
        }
        if let Some(request) = items(&reason["requestTypes"]).first() {
            if self.listed(case_id).await?.iter().any(|it| it["requestType"] == *request) {
                return Ok(Some(Ok(Value::Null)));
            }
            return self.book(owner, case_id, text(request)).await.map(Some);
        }
        let Some(child) = self.system.child(case_id) else { return Ok(None) };
        if step.ends_with("a manager can confirm them.") {
            let (manager, is_unusual) = (Manager(child.worker % 2), child.is_unusual());
            return self.confirm(manager, row, reason, is_unusual).await.map(Some);
        }
        // Most of these steps take months, and the manager accepts the delay meanwhile.
        let is_in_reach = self.random.below(4) == 0;
        let turns: &[Turn] = match text(&reason["code"]) {
            _ if step.starts_with("Hold the review") || step.starts_with("Hold a statutory") => {
                &[Turn::Review]
            }
            _ if step.starts_with("Agree the plan")
                || step.starts_with("Agree a permanence plan") =>
            {
                &[Turn::Plan(Plan::Fostering)]
            }
            _ if !is_in_reach => &[],
            "long_wait_for_family" | "long_with_same_carer" => &[Turn::LongTermMatch],
            "long_wait_for_adopters" => &[Turn::PlacedForAdoption],
            "long_wait_for_order" => &[Turn::AdoptionOrder, Turn::GuardianshipOrder],
            "long_at_home_under_care_order" | "long_wait_to_go_home" => &[Turn::GoesHome],
            "adoption_plan_without_order" => &[Turn::PlacementOrder],
            "long_in_proceedings" | "long_under_section_20" => &[Turn::CareOrder],
            _ => &[],
        };
        Ok(turns.iter().any(|turn| child.take(*turn, today)).then_some(Ok(Value::Null)))
    }

    async fn confirm(
        &mut self,
        manager: Person,
        row: &Value,
        reason: &Value,
        is_unusual: bool,
    ) -> Outcome<Attempt> {
        if !is_unusual {
            let why = "the records are clean, or too old for a question";
            self.report.add(Problem::WrongStep, text(&reason["code"]), &key(row, reason), why);
        }
        let path = format!("/cases/{}/confirmation", text(&row["caseId"]));
        self.report.used.insert(format!("confirmRecords {}", text(&reason["code"])));
        self.attempt(
            manager,
            &path,
            json!({ "code": reason["code"], "reason": "It is so on file." }),
        )
        .await
    }

    /// The manager accepts a delay whose step the pilot does not take. That has to end the row too.
    async fn accept_delay(&mut self, row: &Value, reason: &Value) -> Outcome {
        let (code, case_id) = (text(&reason["code"]), &row["caseId"]);
        self.report.skip(code);
        let manager = Manager(self.system.worker_of(case_id) % 2);
        // An earlier step of the day can have ended it.
        if reason["certainty"] == "cannot_be_known" || !self.is_listed(row, reason).await? {
            return Ok(());
        }
        let until = self.today + Days::new(84);
        let body = json!({ "code": code, "clause": reason["clauses"][0], "reasons": "It takes time.", "plan": "Go on.", "acceptedUntil": until });
        let path = format!("/cases/{}/exception-reports", text(case_id));
        self.report.used.insert("acceptedUntil".to_owned());
        let (problem, why) = match self.attempt(manager, &path, body).await? {
            Err(refusal) => (Problem::Impossible, refusal.why),
            Ok(_) if self.is_listed(row, reason).await? => {
                (Problem::Stays, "its delay is accepted".to_owned())
            }
            Ok(_) => return Ok(()),
        };
        self.report.add(problem, code, &key(row, reason), why);
        Ok(())
    }

    async fn is_listed(&self, row: &Value, reason: &Value) -> Outcome<bool> {
        for list in ["overdue", "waiting_longest", "questions"] {
            let rows = self.server.list(Head, &format!("/overdue-children?list={list}")).await?;
            let own = rows.iter().filter(|it| it["caseId"] == row["caseId"]);
            if own
                .flat_map(reasons)
                .any(|it| it["code"] == reason["code"] && it["matter"] == reason["matter"])
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Every child in care has a stage, and none who has a family is looking for one.
    async fn check_stages(&mut self) -> Outcome {
        let rows = self.server.list(Head, "/overdue-children?list=tracker").await?;
        for child in self.system.children.iter().filter(|it| it.is_in_care()) {
            let key = format!("the stage of {}", child.reference);
            let row = rows.iter().find(|it| it["caseId"] == child.case_id);
            let is_matched =
                self.matched.contains(&child.case_id) && child.has_plan(Plan::Fostering);
            self.report.see(&key);
            match row.map(|it| (text(&it["stage"]), text(&it["placementType"]))) {
                None => self.report.add(Problem::Hidden, "tracker", &key, &child.reference),
                Some(("looking_for_family", _)) if child.lives_with_planned_relatives() => {
                    self.report.add(
                        Problem::WrongStep,
                        "looking_for_family",
                        &key,
                        "lives with the planned relatives",
                    );
                }
                Some(("looking_for_family", "foster_placement")) if is_matched => {
                    self.report.add(
                        Problem::WrongStep,
                        "match",
                        &key,
                        "is looking for a family after an agreed match",
                    );
                }
                Some(_) => {}
            }
        }
        Ok(())
    }
}

fn names_fact(step: &str) -> bool {
    step.starts_with("Record `") || step.contains("in the fact `") || step.contains("limit as `")
}

fn asks_for_report(reason: &Value) -> bool {
    let step = text(&reason["nextStep"]);
    step.starts_with("Write") && step.contains("exception report")
}
