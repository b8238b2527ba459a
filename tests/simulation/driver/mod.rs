//! Carries out each step on the server, as the person whose work it is.

mod access;
mod backups;
mod casework;
mod decisions;
pub mod mailbox;
mod offers;
mod panel;
pub mod routes;
mod seals;
pub mod server;

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_api::demo::Turn;
use permanence_tests::databases::TestDatabase;
use serde_json::Value;
use tempfile::TempDir;

use self::backups::Backup;
use self::mailbox::Mailbox;
use self::routes::Facts;
use self::server::{Server, new_clock};
use crate::councils::{Council, Panel};
use crate::fault::{Fault, Outcome, Symptom};
use crate::invariants::undo::Snapshot;
use crate::invariants::{caches, damage, privacy, tasks};
use crate::model::decisions::{Ledger, Request};
use crate::model::staff::Person;
use crate::model::step::{Child, ScenarioStep, Verdict};
use crate::model::world::World;

pub struct Driver {
    pub server: Server,
    pub mailbox: Mailbox,
    /// The model after the current step, and before it.
    pub world: World,
    pub before: World,
    pub records: Records,
    /// The faults of the current step after which the run can go on.
    pub faults: Vec<Fault>,
    /// Whether the comparison with last week is also cached before a day's changes.
    pub fills_caches: bool,
    /// The state before a merge, while that is the last step.
    before_merge: Option<Snapshot>,
    backup: Option<Backup>,
    folder: TempDir,
}

/// The records that the steps have made. A restore takes them back.
#[derive(Clone, Default)]
pub struct Records {
    /// The id of each case.
    pub cases: BTreeMap<Child, String>,
    /// The paths of pages and files.
    pub documents: Vec<String>,
    /// The end of the audit log when it was last verified, as a query.
    pub checkpoint: Option<String>,
    /// Whether each member of staff was last sent as a leaver.
    staff: BTreeMap<Person, bool>,
    /// What was last entered by hand.
    typed: BTreeMap<Child, (Value, Vec<Value>)>,
    facts: Facts,
    /// The seals that were checked.
    seals: BTreeMap<Child, u8>,
    holds: BTreeMap<Child, Value>,
    pub sitting: String,
    /// The request with which that sitting began, and so its panel.
    panel: Option<&'static Panel>,
    /// The id of each booking on that sitting.
    bookings: BTreeMap<Child, String>,
    pub ledger: Ledger,
    /// The id, the day and the attendance list of the last sitting that was held.
    heard: Option<(String, NaiveDate, Value)>,
    /// The children for whom the member stood down.
    pub stood_down: BTreeSet<Child>,
    /// The day of the last sitting that the deputy chaired.
    pub deputy_on: Option<NaiveDate>,
    has_other_panel_sat: bool,
    has_other_panel_chair: bool,
}

impl Driver {
    pub async fn start(council: &'static Council, database: TestDatabase) -> Outcome<Self> {
        let (world, mailbox) = (World::new(), Mailbox::open());
        let folder = tempfile::tempdir().expect("a folder");
        let log = folder.path().join("log").display().to_string();
        let settings = [&mailbox.settings()[..], &[(backups::LOG, &log)]].concat();
        let server = Server::start(council, database, new_clock(), &settings).await;
        let mut driver = Self {
            records: Records { facts: Facts::of(&server).await?, ..Records::default() },
            server,
            mailbox,
            before: world.clone(),
            world,
            faults: Vec::new(),
            fills_caches: false,
            before_merge: None,
            backup: None,
            folder,
        };
        driver.send_staff().await?;
        driver.appoint_and_cover().await?;
        Ok(driver)
    }

    pub async fn take(&mut self, step: ScenarioStep) -> Outcome {
        self.before = self.world.clone();
        assert!(self.world.apply(step), "{step:?} does not fit");
        let before_merge = self.before_merge.take();
        if let ScenarioStep::Mistake(child, turn) = step {
            self.deliver_mistake(child, turn).await?;
        }
        self.server.move_to(self.world.today);
        // The server keeps a day's findings, so they are read before the day's changes as well as after them.
        if matches!(
            step,
            ScenarioStep::Life(..) | ScenarioStep::Mistake(..) | ScenarioStep::Application(_)
        ) || step.hears()
        {
            self.server.get(Person::Officer, "/exceptions?limit=1").send().await?;
            if self.fills_caches {
                caches::fill(&self.server).await?;
            }
        }
        match step {
            ScenarioStep::Damage(child) => damage::check(self, child).await?,
            ScenarioStep::EnterTwice(child) => self.enter_twice(child).await?,
            ScenarioStep::TwoOpenRows(child) => self.import_two_open_rows(child).await?,
            ScenarioStep::CloseEarly(child) => self.close(child, self.world.today).await?,
            ScenarioStep::TypeReview(child) => self.type_review(child).await?,
            ScenarioStep::Remark(child) => self.remark(child).await?,
            ScenarioStep::DoTasks => tasks::complete_all(self).await?,
            ScenarioStep::Book(child)
            | ScenarioStep::Match(child, _)
            | ScenarioStep::Urgent(child) => self.book(child, step).await?,
            ScenarioStep::UseOffers(child) => self.use_offers(child).await?,
            ScenarioStep::MoveSitting(_) => self.move_sitting().await?,
            ScenarioStep::Hear | ScenarioStep::Refuse => {
                self.hear(if step == ScenarioStep::Hear { Verdict::For } else { Verdict::Against })
                    .await?;
                privacy::check_letters(self).await?;
            }
            ScenarioStep::Decide(child, verdict) => self.decide(child, verdict).await?,
            ScenarioStep::Correct(child, slip) => self.correct(child, slip).await?,
            ScenarioStep::StandDown(child) => self.stand_down(child).await?,
            ScenarioStep::DeputyChaired => self.name_deputy().await?,
            ScenarioStep::ChairPromotes => self.promote().await?,
            ScenarioStep::Cover(child) => self.cover(child).await?,
            ScenarioStep::Emergency(child) => self.take_emergency_access(child).await?,
            ScenarioStep::OtherPanelSits => self.hold_other_panel().await?,
            ScenarioStep::LateFile(child) => self.add_late_file(child).await?,
            ScenarioStep::SyncAdopted => self.sync_adopted().await?,
            ScenarioStep::Restrict(child) | ScenarioStep::Unrestrict(child) => {
                self.restrict(child).await?
            }
            ScenarioStep::GiveAccess(child) => self.give_access(child).await?,
            ScenarioStep::Merge(kept, other) => self.merge(kept, other).await?,
            ScenarioStep::UndoMerge => self.undo_merge(before_merge).await?,
            ScenarioStep::Hold(child) => self.hold(child).await?,
            ScenarioStep::Release(child) => self.release(child).await?,
            ScenarioStep::Redact(child) => self.remove(child, "text").await?,
            ScenarioStep::Dispose(child) => self.remove(child, "case").await?,
            ScenarioStep::BackUp => self.back_up().await?,
            ScenarioStep::Rehearse(child) => self.rehearse(child).await?,
            ScenarioStep::Restore => self.restore().await?,
            ScenarioStep::MoveDatabase => self.move_database().await?,
            // The server learns of the others through the routes.
            _ => {}
        }
        if step.delivers() {
            self.deliver(step).await?;
        }
        if let ScenarioStep::UndoImport(child) = step {
            self.import_and_undo(child, Turn::Breakdown).await?;
        }
        self.run_jobs_and_mail().await
    }

    async fn run_jobs_and_mail(&self) -> Outcome {
        self.server
            .app
            .run_jobs()
            .await
            .map_err(|cause| Symptom::Failed.of(None, "daily work", cause))?;
        self.server.app.send_mail(self.server.council.code).await;
        Ok(())
    }

    pub fn path(&self, child: Child) -> String {
        format!("/cases/{}", self.records.cases[&child])
    }

    /// The child's booking on the latest sitting.
    pub fn request_of(&self, child: Child) -> Option<&Request> {
        self.records.ledger.request(self.records.bookings.get(&child)?)
    }

    pub fn child_of(&self, case_id: &Value) -> Option<Child> {
        self.records.cases.iter().find(|(_, id)| *id == case_id).map(|(child, _)| *child)
    }

    /// Who enters a child's records: their worker, or the clerk if the worker may have no access.
    fn keeper(&self, child: Child) -> Person {
        let case = &self.world.stored.cases[&child];
        match case.work.restricted_to {
            _ if self.world.has_only_new_files(child) => Person::Clerk,
            None if self.world.workers.contains(&case.life.worker) => {
                Person::Worker(case.life.worker)
            }
            _ => Person::Clerk,
        }
    }
}
