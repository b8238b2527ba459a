//! Invariant 7: an undo restores what was, and the audit log verifies. Each request checks its own status.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use serde_json::Value;

use super::{Findings, summary};
use crate::driver::Driver;
use crate::driver::server::{items, text};
use crate::fault::{Outcome, Symptom};
use crate::model::staff::Person::Officer;
use crate::model::step::Child;

/// What users see of each case, without versions and times of change.
pub struct Snapshot {
    day: NaiveDate,
    records: BTreeMap<Child, BTreeSet<String>>,
    /// These change with the day.
    findings: BTreeMap<Child, BTreeSet<String>>,
}

impl Snapshot {
    pub async fn take(driver: &Driver) -> Outcome<Self> {
        let all = Findings::read(&driver.server).await?;
        let (mut records, mut findings) = (BTreeMap::new(), BTreeMap::new());
        for (child, id) in driver
            .records
            .cases
            .iter()
            .filter(|(child, _)| !driver.world.disposed.contains_key(child))
        {
            let case = driver.server.get(Officer, &driver.path(*child)).send().await?;
            let names = [
                "reference",
                "familyName",
                "dateOfBirth",
                "socialWorker",
                "team",
                "status",
                "closedOn",
                "restricted",
                "externalRefs",
            ];
            let mut lines = BTreeSet::from([members(&case, &names)]);
            let events =
                driver.server.list(Officer, &(driver.path(*child) + "/care-events")).await?;
            let in_force = events.iter().filter(|event| event["withdrawnOn"].is_null());
            lines.extend(
                in_force.map(|event| {
                    members(event, &["id", "kind", "startedOn", "endedOn", "details"])
                }),
            );
            records.insert(*child, lines);
            findings.insert(*child, all.of(id).iter().map(|it| summary(it)).collect());
        }
        Ok(Self { day: driver.world.today, records, findings })
    }

    /// Reports what an operation has not put back.
    pub async fn compare(self, driver: &mut Driver, operation: &str) -> Outcome {
        let now = Self::take(driver).await?;
        let findings = (now.day == self.day).then_some((self.findings, now.findings));
        for (before, after) in [(self.records, now.records)].into_iter().chain(findings) {
            for (child, lines) in after.iter().filter(|(child, lines)| before[child] != **lines) {
                let detail =
                    format!("lost {:?}, new {:?}", &before[child] - lines, lines - &before[child]);
                driver.faults.push(Symptom::NotRestored.of(*child, operation, detail));
            }
        }
        Ok(())
    }
}

/// Verifies the events since the last call; or the whole log, and the records against it.
pub async fn verify_audit(driver: &mut Driver, is_whole: bool) -> Outcome {
    let query = match &driver.records.checkpoint {
        Some(checkpoint) => {
            format!("{checkpoint}&fromCheckpoint={}&compareRecords={is_whole}", !is_whole)
        }
        None => "compareRecords=true".to_owned(),
    };
    let chain = driver.server.get(Officer, &format!("/audit-chain?{query}")).send().await?;
    driver.records.checkpoint = Some(format!(
        "checkpointSeq={}&checkpointHash={}",
        chain["headSeq"],
        text(&chain["headHash"])
    ));
    if chain["intact"] != true || !items(&chain["differences"]).is_empty() {
        driver.faults.push(Symptom::AuditBroken.of(None, "verifyAuditChain", chain));
    }
    Ok(())
}

fn members(record: &Value, names: &[&str]) -> String {
    let mut values: Value = names.iter().map(|name| record[name].clone()).collect();
    values.sort_all_objects();
    values.to_string().replace('"', "")
}
