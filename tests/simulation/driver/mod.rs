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
use crate::invariants::{damage, privacy, tasks};
use crate::model::decisions::{Ledger, Request};
use crate::model::staff::Person;
use crate::model::step::{Child, Step, Verdict};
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
            before_merge: None,
            backup: None,
            folder,
        };
        driver.send_staff().await?;
        driver.appoint_and_cover().await?;
        Ok(driver)
    }

    pub async fn take(&mut self, step: Step) -> Outcome {
        self.before = self.world.clone();
        assert!(self.world.apply(step), "{step:?} does not fit");
        let before_merge = self.before_merge.take();
        if let Step::Mistake(child, turn) = step {
            self.deliver_mistake(child, turn).await?;
        }
        self.server.move_to(self.world.today);
        // The server keeps a day's findings, so they are read before the day's changes as well as after them.
        if matches!(step, Step::Life(..) | Step::Mistake(..) | Step::Application(_)) || step.hears()
        {
            self.server.get(Person::Officer, "/exceptions?limit=1").send().await?;
        }
        match step {
            Step::Damage(child) => damage::check(self, child).await?,
            Step::EnterTwice(child) => self.enter_twice(child).await?,
            Step::TwoOpenRows(child) => self.import_two_open_rows(child).await?,
            Step::CloseEarly(child) => self.close(child, self.world.today).await?,
            Step::TypeReview(child) => self.type_review(child).await?,
            Step::Remark(child) => self.remark(child).await?,
            Step::DoTasks => tasks::complete_all(self).await?,
            Step::Book(child) | Step::Match(child, _) | Step::Urgent(child) => {
                self.book(child, step).await?
            }
            Step::UseOffers(child) => self.use_offers(child).await?,
            Step::MoveSitting(_) => self.move_sitting().await?,
            Step::Hear | Step::Refuse => {
                self.hear(if step == Step::Hear { Verdict::For } else { Verdict::Against }).await?;
                privacy::check_letters(self).await?;
            }
            Step::Decide(child, verdict) => self.decide(child, verdict).await?,
            Step::Correct(child, slip) => self.correct(child, slip).await?,
            Step::StandDown(child) => self.stand_down(child).await?,
            Step::DeputyChaired => self.name_deputy().await?,
            Step::ChairPromotes => self.promote().await?,
            Step::Cover(child) => self.cover(child).await?,
            Step::Emergency(child) => self.take_emergency_access(child).await?,
            Step::OtherPanelSits => self.hold_other_panel().await?,
            Step::LateFile(child) => self.add_late_file(child).await?,
            Step::SyncAdopted => self.sync_adopted().await?,
            Step::Restrict(child) | Step::Unrestrict(child) => self.restrict(child).await?,
            Step::GiveAccess(child) => self.give_access(child).await?,
            Step::Merge(kept, other) => self.merge(kept, other).await?,
            Step::UndoMerge => self.undo_merge(before_merge).await?,
            Step::Hold(child) => self.hold(child).await?,
            Step::Release(child) => self.release(child).await?,
            Step::Redact(child) => self.remove(child, "text").await?,
            Step::Dispose(child) => self.remove(child, "case").await?,
            Step::BackUp => self.back_up().await?,
            Step::Rehearse(child) => self.rehearse(child).await?,
            Step::Restore => self.restore().await?,
            Step::MoveDatabase => self.move_database().await?,
            // The server learns of the others through the routes.
            _ => {}
        }
        if step.delivers() {
            self.deliver(step).await?;
        }
        if let Step::UndoImport(child) = step {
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
