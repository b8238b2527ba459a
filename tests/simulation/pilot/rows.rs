//! The owner of each row of the weekly list takes its next step. The pilot knows the step only from the fields of `step`.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use permanence_api::demo::Plan;
use serde_json::{Value, json};

use super::steps::{Row, StepOutcome};
use super::{Pilot, Problem};
use crate::driver::server::{items, text};
use crate::fault::Outcome;
use crate::model::staff::Person::{self, Head};

pub(super) const LISTS: [&str; 6] =
    ["overdue", "missing_data", "questions", "waiting_longest", "not_in_files", "accepted"];

pub(super) fn reasons(row: &Value) -> impl Iterator<Item = &Value> {
    [&row["reason"]].into_iter().chain(items(&row["furtherReasons"]))
}

impl Row {
    fn describe(&self) -> String {
        format!(
            "{} on {}: {} {}",
            self.kind(),
            self.reference,
            self.reason["message"],
            self.step()["text"]
        )
    }

    /// Stays the same while a row asks for the same step.
    pub(super) fn key(&self) -> String {
        let step = [
            "kind",
            "responsibleRole",
            "facts",
            "forms",
            "eventKinds",
            "bookingId",
            "exceptionReportId",
        ];
        json!([
            self.case_id,
            self.reason["code"],
            self.reason["dueOn"],
            step.map(|it| &self.step()[it])
        ])
        .to_string()
    }
}

impl Pilot {
    pub(super) async fn do_rows(&mut self) -> Outcome {
        self.check_stages().await?;
        let mut work = self.rows_of_owners().await?;
        self.report.rows.push(work.len());
        // A question and its missing data are one piece of work.
        let mut seen = BTreeSet::new();
        work.retain(|row| seen.insert(row.key()));
        // A row that has gone can come again, such as for the next quarter's report.
        self.taken.retain(|it| !it.starts_with('[') || seen.contains(it));
        let earlier = self.taken.clone();
        // Nothing else is done for a child until it is known whether they are in care.
        let is_in_doubt = |row: &Row| {
            ["end_does_not_fit", "closed_while_in_care", "not_in_files"].contains(&row.code())
        };
        let in_doubt: Vec<Value> =
            work.iter().filter(|it| is_in_doubt(it)).map(|it| it.case_id.clone()).collect();
        work.retain(|row| is_in_doubt(row) || !in_doubt.contains(&row.case_id));
        for row in work {
            if earlier.contains(&row.key()) {
                let why = row.describe();
                self.report.add(Problem::Stays, row.code(), &row.key(), why);
            } else if !self.is_put_off()
                && let Some(present) = self.read_again(&row).await?
            {
                self.check_overview(&present).await?;
                self.work_on(&row).await?;
            }
        }
        Ok(())
    }

    /// The rows of all lists. Each must be on the list of its owner, with the same step.
    async fn rows_of_owners(&mut self) -> Outcome<Vec<Row>> {
        let mut work = Vec::new();
        for list in LISTS {
            let mut own: BTreeMap<Person, Vec<Value>> = BTreeMap::new();
            for child in self.server.list(Head, &path_of(list)).await? {
                for reason in reasons(&child) {
                    let post = &reason["step"]["responsibleRole"];
                    let owner = self.holder(post, &child["caseId"]);
                    let row = Row::new(list, &child, reason, owner.unwrap_or(Head));
                    self.report.see(&row.key());
                    if let Entry::Vacant(unread) = own.entry(row.owner) {
                        let path = format!("{}&limit=200", path_of(list));
                        let page = self.server.get(row.owner, &path).allowing(&[403]).await?;
                        unread.insert(items(&page.json()["items"]).to_vec());
                    }
                    let same = own[&row.owner].iter().filter(|it| it["caseId"] == row.case_id);
                    if owner.is_some()
                        && same.flat_map(reasons).any(|it| it["step"] == reason["step"])
                    {
                        work.push(row);
                    } else {
                        let why = format!("{post} does not have it");
                        self.report.add(Problem::NoOwner, row.code(), &row.key(), why);
                    }
                }
            }
        }
        Ok(work)
    }

    async fn work_on(&mut self, row: &Row) -> Outcome {
        let (problem, why) = match self.take_step(row).await? {
            StepOutcome::Tried(Err(refusal)) => (Problem::Impossible, refusal.why),
            StepOutcome::Tried(Ok(_)) if self.has_row(row).await? => {
                (Problem::Stays, row.describe())
            }
            StepOutcome::Unknown => {
                self.report.skip(row.code(), &row.key());
                return Ok(());
            }
            // The server has nothing to record for this kind.
            StepOutcome::InProgress if row.kind() != "as_the_rule_says" => return Ok(()),
            taken => {
                self.taken.extend(matches!(taken, StepOutcome::Sent).then(|| row.key()));
                self.report.kinds.insert(row.kind().to_owned());
                self.report.used.extend(row.step()["operation"].as_str().map(str::to_owned));
                return Ok(());
            }
        };
        self.report.add(problem, row.code(), &row.key(), why);
        Ok(())
    }

    /// Whether the weekly list still has the row with this step. An earlier step of the day can have ended the row.
    pub(super) async fn has_row(&self, row: &Row) -> Outcome<bool> {
        Ok(self.read_again(row).await?.is_some())
    }

    /// The row as it reads now. An earlier step of the day can have changed its words.
    async fn read_again(&self, row: &Row) -> Outcome<Option<Row>> {
        let of_worker = row.worker.iter().map(|it| format!("&socialWorker={it}"));
        let all =
            self.server.list(Head, &(path_of(row.list) + &of_worker.collect::<String>())).await?;
        let own = all.iter().filter(|it| it["caseId"] == row.case_id);
        let mut rows =
            own.flat_map(|child| reasons(child).map(|it| Row::new(row.list, child, it, row.owner)));
        Ok(rows.find(|it| it.key() == row.key()))
    }

    /// The child's own screen has the step of the list.
    async fn check_overview(&mut self, row: &Row) -> Outcome {
        let path = format!("/cases/{}/overview", text(&row.case_id));
        let overview = self.server.get(Head, &path).send().await?;
        let shown = items(&overview["exceptions"]).iter().chain(items(&overview["otherReasons"]));
        let steps: Vec<&Value> = shown.map(|it| &it["step"]).collect();
        if !steps.contains(&row.step()) {
            let why =
                format!("{} has {}, but the overview has {}", row.list, row.step(), json!(steps));
            self.report.add(Problem::WrongStep, row.code(), &row.key(), why);
        }
        Ok(())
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

pub(super) fn path_of(list: &str) -> String {
    format!("/overdue-children?list={list}")
}
