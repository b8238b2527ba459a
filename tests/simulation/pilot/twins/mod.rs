//! The same lives on two servers: one gets a sync, and the other SSD tables. Each Monday both must have the same rows and tasks.
//!
//! Staff then do two thirds of the work that both servers ask for, in the same way on both.

mod comparison;

use std::collections::{BTreeMap, BTreeSet};

use chrono::{Datelike as _, NaiveDate, Weekday};
use permanence_tests::support::Random;
use serde_json::Value;

pub use self::comparison::Comparison;
use self::comparison::Item;
use super::case_system::{CaseSystem, Child};
use super::lives::Lives;
use super::rows::{LISTS, path_of, reasons};
use super::steps::Row;
use super::{Pilot, feeds, runtime};
use crate::councils::Council;
use crate::driver::server::{items, text};
use crate::fault::{Outcome, Symptom};
use crate::model::life::episode;
use crate::model::staff::Person::Head;
use crate::model::world::FIRST_DAY;

const CHILDREN: usize = 20;
const PLANS_A_WEEK: usize = 2;

/// The tasks that only a faulty or doubtful feed may raise.
const ABOUT_THE_FEED: [&str; 5] = [
    "check_waiting_cases",
    "check_imported_restrictions",
    "check_seal",
    "settle_social_worker",
    "allocate_team",
];

struct Twins {
    by_sync: Pilot,
    by_ssd: Pilot,
    lives: Lives,
    random: Random,
    comparison: Comparison,
}

enum Work {
    Row(Row),
    Task(Value),
    Stage,
}

pub fn run(council: &'static Council, seed: u64, weeks: u16, on_postgres: bool) -> Comparison {
    runtime().block_on(async {
        let start = || {
            let system = CaseSystem { children: Vec::new() };
            Pilot::start(council, None, system, Random::of(seed), on_postgres)
        };
        let mut random = Random::of(seed);
        let mut twins = Twins {
            by_sync: start().await,
            by_ssd: start().await,
            lives: Lives::invent(CHILDREN, &mut random),
            random,
            comparison: Comparison::default(),
        };
        if let Err(fault) = Box::pin(twins.play(weeks)).await {
            twins.comparison.failure = Some(format!("{}: {}", fault.subject, fault.detail));
        }
        twins.comparison
    })
}

impl Twins {
    async fn play(&mut self, weeks: u16) -> Outcome {
        for pilot in [&mut self.by_sync, &mut self.by_ssd] {
            pilot.office.set_up(&pilot.server, weeks).await?;
        }
        for day in FIRST_DAY.iter_days().take(usize::from(weeks) * 7 + 1) {
            let is_monday = day.weekday() == Weekday::Mon;
            if !is_monday && !self.by_sync.office.sits_on(day) {
                continue;
            }
            if is_monday && day > FIRST_DAY {
                self.lives.live_until(day, PLANS_A_WEEK, &mut self.random);
            }
            self.begin(day).await?;
            for pilot in self.in_step() {
                pilot.hold_sittings().await?;
            }
            if is_monday {
                self.work().await?;
            }
        }
        Ok(())
    }

    /// Both pilots, which then make the same random choices.
    fn in_step(&mut self) -> [&mut Pilot; 2] {
        let seed = self.random.below(1 << 30) as u64;
        (self.by_sync.random, self.by_ssd.random) = (Random::of(seed), Random::of(seed));
        [&mut self.by_sync, &mut self.by_ssd]
    }

    async fn begin(&mut self, day: NaiveDate) -> Outcome {
        for pilot in [&mut self.by_sync, &mut self.by_ssd] {
            pilot.today = day;
            pilot.server.move_to(day);
        }
        feeds::send_sync(&self.by_sync.server, &self.lives).await?;
        feeds::send_tables(&self.by_ssd.server, feeds::tables_of(&self.lives), day).await?;
        for pilot in [&mut self.by_sync, &mut self.by_ssd] {
            pilot.find_cases(&self.lives).await?;
            pilot.run_jobs().await?;
        }
        self.check_ordinary_work().await
    }

    /// With good lists, only the listed child and adopted children are restricted, and no one is asked about the feed.
    async fn check_ordinary_work(&self) -> Outcome {
        let (server, listed) = (&self.by_ssd.server, &self.lives.restricted);
        let is_adopted = |it: &&Child| {
            let last = it.invented.episodes().last();
            last.is_some_and(|it| episode(it)["details"]["end"] == "E11")
        };
        let wanted = self.lives.children.iter().filter(is_adopted).chain([listed]);
        let wanted: BTreeSet<&str> = wanted.map(|it| it.reference.as_str()).collect();
        let restricted = server.list(Head, "/restricted-cases").await?;
        let found: BTreeSet<&str> = restricted.iter().map(|it| text(&it["reference"])).collect();
        if found != wanted {
            let detail = format!("{found:?} in place of {wanted:?}");
            return Err(Symptom::HiddenByMistake.of(None, "restricted cases", detail));
        }
        for pilot in [&self.by_sync, &self.by_ssd] {
            for path in ["/tasks", "/tasks?mine=true"] {
                let tasks = pilot.server.list(Head, path).await?;
                let mut codes = tasks.iter().map(|it| text(&it["followUp"]["code"]));
                if let Some(code) = codes.find(|it| ABOUT_THE_FEED.contains(it)) {
                    return Err(Symptom::QuestionStays.of(None, code, "in an ordinary week"));
                }
            }
        }
        Ok(())
    }

    async fn work(&mut self) -> Outcome {
        let (synced, imported) = (self.by_sync.read_work().await?, self.by_ssd.read_work().await?);
        let today = self.by_sync.today;
        self.comparison.add(today, &self.lives, [&synced, &imported].map(|it| it.keys().collect()));
        for (item, work) in &synced {
            let Some(other) = imported.get(item).filter(|_| self.random.below(3) > 0) else {
                continue;
            };
            for (pilot, work) in self.in_step().into_iter().zip([work, other]) {
                pilot.do_work(work).await?;
            }
        }
        // Some steps are taken in the case system.
        self.lives.children.clone_from(&self.by_sync.system.children);
        Ok(())
    }
}

impl Pilot {
    async fn read_work(&self) -> Outcome<BTreeMap<Item, Work>> {
        let mut all = BTreeMap::new();
        let clauses =
            |it: &Value| items(&it["clauses"]).iter().map(|it| text(it).to_owned()).collect();
        for list in LISTS.into_iter().chain(["due_soon"]) {
            for child in self.server.list(Head, &path_of(list)).await? {
                for reason in reasons(&child) {
                    let (step, post) = (&reason["step"], &reason["step"]["responsibleRole"]);
                    let item = Item {
                        reference: text(&child["reference"]).to_owned(),
                        list,
                        code: text(&reason["code"]).to_owned(),
                        clauses: clauses(reason),
                        details: [&reason["dueOn"], post, &step["kind"]].map(text).join(" "),
                    };
                    let owner = self.holder(post, &child["caseId"]).unwrap_or(Head);
                    all.insert(item, Work::Row(Row::new(list, &child, reason, owner)));
                }
            }
        }
        for child in self.server.list(Head, &path_of("tracker")).await? {
            let [reference, code] = ["reference", "stage"].map(|it| text(&child[it]).to_owned());
            all.insert(
                Item { reference, code, list: Item::STAGES, ..Item::default() },
                Work::Stage,
            );
        }
        for row in self.server.list(Head, "/tasks").await? {
            let task = &row["followUp"];
            let child = self.system.children.iter().find(|it| task["caseId"] == it.case_id);
            let item = Item {
                reference: child.map(|it| it.reference.clone()).unwrap_or_default(),
                list: "tasks",
                code: text(&task["code"]).to_owned(),
                clauses: clauses(task),
                details: [&task["dueOn"], &task["responsibleRole"]].map(text).join(" "),
            };
            all.insert(item, Work::Task(row));
        }
        Ok(all)
    }

    /// A step that is refused leaves its row or task, which the next comparison sees.
    async fn do_work(&mut self, work: &Work) -> Outcome {
        match work {
            Work::Row(row) if row.list != "due_soon" && self.has_row(row).await? => {
                self.take_step(row).await?;
            }
            Work::Task(row) => {
                let task = &row["followUp"];
                let owner = self.holder(&task["responsibleRole"], &task["caseId"]);
                let owners = owner.into_iter().chain(self.office.staff.last().copied());
                for owner in owners.collect::<Vec<_>>() {
                    let path = format!("/tasks?mine=true{}", of_case(&task["caseId"]));
                    let own = self.server.list(owner, &path).await?;
                    if let Some(own) = own.iter().find(|it| it["followUp"]["id"] == task["id"]) {
                        self.do_task(owner, own).await?;
                        break;
                    }
                }
            }
            Work::Row(_) | Work::Stage => {}
        }
        Ok(())
    }
}

fn of_case(id: &Value) -> String {
    id.as_str().map(|id| format!("&caseId={id}")).unwrap_or_default()
}
