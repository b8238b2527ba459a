//! What has to hold after every step. `CONTRIBUTING.md` lists the invariants by number.

pub mod caches;
mod children;
pub mod claims;
pub mod copies;
pub mod corrections;
pub mod damage;
pub mod decisions;
mod ends;
mod open_to;
pub mod privacy;
mod quiet;
pub mod tasks;
pub mod undo;

use chrono::Days;
use serde_json::Value;

use self::copies::Copies;
pub use self::privacy::check_responses;
use crate::driver::Driver;
use crate::driver::server::{Server, text};
use crate::fault::Outcome;
use crate::model::staff::Person::Officer;

/// A thorough check reads all there is, which takes too long for every step.
pub async fn check(driver: &mut Driver, copies: &mut Copies, is_thorough: bool) -> Outcome {
    let findings = Findings::read(&driver.server).await?;
    let faults = [
        caches::are_fresh(driver).await?,
        children::have_cases(driver).await?,
        children::are_listed(driver, &findings).await?,
        claims::hold(driver).await?,
        quiet::is_noticed(driver).await?,
        copies.compare(driver, &findings).await?,
        tasks::have_owners(driver).await?,
    ];
    driver.faults.extend(faults.concat());
    undo::verify_audit(driver, is_thorough).await?;
    ends::hold(driver).await?;
    privacy::read_lists(driver).await?;
    if is_thorough {
        privacy::read_everything(driver).await?;
    }
    check_responses(driver, false);
    if is_thorough
        || driver.world.stored.agenda != driver.before.stored.agenda
        || driver.world.today > driver.before.today + Days::new(14)
    {
        open_to::is_exact(driver).await?;
    }
    Ok(())
}

/// The rows of `listExceptions`.
pub struct Findings(Vec<Value>);

impl Findings {
    async fn read(server: &Server) -> Outcome<Self> {
        server.list(Officer, "/exceptions").await.map(Self)
    }

    fn of(&self, case_id: &str) -> Vec<&Value> {
        self.0.iter().filter(|row| row["caseId"] == case_id).map(|row| &row["finding"]).collect()
    }
}

/// The parts of a finding that are compared.
fn summary(finding: &Value) -> String {
    ["code", "dueOn", "certainty"].map(|name| text(&finding[name])).join(" ")
}
