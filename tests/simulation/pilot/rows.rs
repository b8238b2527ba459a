//! The owner of each row of the weekly list takes its next step.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use permanence_api::demo::{Plan, Turn};
use reqwest::Method;
use serde_json::{Value, json};

use super::{Attempt, Pilot, Problem};
use crate::driver::server::{items, text};
use crate::fault::Outcome;
use crate::model::staff::Person::{self, Head};

const LISTS: [&str; 4] = ["overdue", "missing_data", "questions", "waiting_longest"];

/// The steps that only follow other work: a signature is also a task, and the others wait for the panel or for the child's life.
const FOLLOWING: [&str; 3] =
    ["Sign the exception report", "Wait for the panel", "Carry out what the panel decided"];

fn reasons(row: &Value) -> impl Iterator<Item = &Value> {
    [&row["reason"]].into_iter().chain(items(&row["furtherReasons"]))
}

/// Stays the same while a row asks for the same step.
fn key(row: &Value, reason: &Value) -> String {
    json!([row["caseId"], reason["code"], reason["dueOn"], reason["nextStep"]]).to_string()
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
        let earlier = self.taken.clone();
        for (owner, row, reason) in work {
            let (code, key) = (text(&reason["code"]), key(&row, &reason));
            if earlier.contains(&key) && self.still_counts(&row, &reason).await? {
                self.report.add(Problem::Stays, code, &key, text(&reason["nextStep"]));
            } else if !self.is_put_off() {
                match self.take_step(owner, &row, &reason).await? {
                    Some(Ok(_)) => _ = self.taken.insert(key),
                    Some(Err(refusal)) => {
                        self.report.add(Problem::Impossible, code, &key, refusal.why)
                    }
                    None => self.report.skip(code),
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
        if let Some(fact) = step.strip_prefix("Record `").and_then(|rest| rest.split('`').next()) {
            let path = format!("/cases/{}/facts/{fact}", text(case_id));
            let request = self.server.put(owner, &path, json!({ "value": null }));
            self.report.used.insert("putCaseFact".to_owned());
            return match request.allowing(&[403, 404, 422, 428]).await?.status {
                200 | 201 => Ok(Some(Ok(Value::Null))),
                _ => self
                    .attempt_with(Method::PUT, owner, &path, json!({ "value": null }))
                    .await
                    .map(Some),
            };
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
        let turn = match step {
            _ if step.starts_with("Hold the review") => Turn::Review,
            _ if step.starts_with("Agree the plan")
                || step.starts_with("Agree a permanence plan") =>
            {
                Turn::Plan(Plan::Fostering)
            }
            _ => return Ok(None),
        };
        let is_taken = self.system.child(case_id).is_some_and(|child| child.take(turn, today));
        Ok(is_taken.then_some(Ok(Value::Null)))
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

fn asks_for_report(reason: &Value) -> bool {
    let step = text(&reason["nextStep"]);
    step.starts_with("Write") && step.contains("exception report")
}
