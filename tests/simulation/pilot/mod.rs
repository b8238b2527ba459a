//! A pilot: a council imports files and then syncs, and each member of staff does what their own lists say, some days late.
//!
//! Every row and task needs an owner who can read it, and a step that this owner can take. After that step, it is gone or names
//! the following one.

mod answers;
mod bookings;
mod case_system;
mod corrections;
mod dropping;
mod exception_reports;
mod feeds;
mod lives;
mod mishaps;
mod office;
mod report;
mod rows;
mod sittings;
mod steps;
pub mod tables;
mod tasks;
pub mod twins;

use std::collections::BTreeSet;

use chrono::{Datelike as _, NaiveDate, Weekday};
use permanence_api::plugins::Councils;
use permanence_tests::databases::TestDatabase;
use permanence_tests::support::{Answered, Random, filled_on};
use reqwest::Method;
use serde_json::Value;

use self::case_system::CaseSystem;
use self::dropping::Dropping;
use self::lives::Lives;
use self::office::Office;
pub use self::report::{Problem, Report};
use crate::councils::Council;
use crate::driver::server::{Server, items, new_clock, problem, text};
use crate::fault::{Outcome, Symptom};
use crate::model::staff::Person;
use crate::model::world::FIRST_DAY;

struct Pilot {
    server: Server,
    today: NaiveDate,
    random: Random,
    system: CaseSystem,
    office: Office,
    report: Report,
    /// The rows and tasks whose step has been taken.
    taken: BTreeSet<String>,
    have_worked: BTreeSet<Person>,
    /// The cases whose match a panel has agreed, since the child's last move or plan.
    matched: BTreeSet<String>,
    dropping: Dropping,
}

/// Why a request was refused.
struct Refusal {
    why: String,
    /// Whether a clause of the policy refuses what the request says, which is no fault.
    is_by_rule: bool,
}

impl Refusal {
    fn or_body(person: Person, response: &Answered) -> Attempt {
        let body = response.json();
        let is_by_rule = items(&body["errors"]).iter().any(|it| !items(&it["clauses"]).is_empty());
        match response.status < 300 {
            true => Ok(body),
            false => Err(Self { why: format!("{person:?} got {}", problem(response)), is_by_rule }),
        }
    }
}

type Attempt = Result<Value, Refusal>;

pub fn run(council: &'static Council, seed: u64, weeks: u16, on_postgres: bool) -> Report {
    runtime().block_on(async {
        let mut random = Random::of(seed);
        let system = CaseSystem::invent(&mut random);
        let mut pilot = Pilot::start(council, None, system, random, on_postgres).await;
        if let Err(fault) = pilot.play(weeks).await {
            pilot.report.add(Problem::Failed, &fault.subject, "", fault.detail);
        }
        pilot.report
    })
}

fn runtime() -> tokio::runtime::Runtime {
    tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime")
}

impl Pilot {
    /// With its own rules, the server has no setting for the first day.
    async fn start(
        council: &'static Council,
        own_rules: Option<Councils>,
        system: CaseSystem,
        random: Random,
        on_postgres: bool,
    ) -> Self {
        let database = if on_postgres { TestDatabase::postgres() } else { TestDatabase::sqlite() };
        let office = Office::of(&own_rules.clone().unwrap_or_else(|| council.rules()));
        let mail = office.mailbox.settings();
        let server = match own_rules {
            Some(rules) => Server::with_rules(council, rules, database, new_clock(), &mail).await,
            None => Server::start(council, database, new_clock(), &mail).await,
        };
        Self {
            server,
            today: FIRST_DAY,
            system,
            office,
            random,
            report: Report::default(),
            taken: BTreeSet::new(),
            have_worked: BTreeSet::new(),
            matched: BTreeSet::new(),
            dropping: Dropping::default(),
        }
    }

    async fn play(&mut self, weeks: u16) -> Outcome {
        self.office.set_up(&self.server, weeks).await?;
        self.system.import(&self.server).await?;
        for day in FIRST_DAY.iter_days().take(usize::from(weeks) * 7) {
            let is_office_day = matches!(day.weekday(), Weekday::Mon | Weekday::Thu);
            if !is_office_day && !self.office.sits_on(day) {
                continue;
            }
            self.today = day;
            self.server.move_to(day);
            if day.weekday() == Weekday::Mon {
                for case in self.system.live_on(day, &mut self.random) {
                    self.note_turn(&case);
                }
            }
            self.system.sync(&self.server).await?;
            self.run_jobs().await?;
            self.hold_sittings().await?;
            // In some weeks the list comes first, so that its steps are also taken where a task asks for the same.
            let is_list_first = day.weekday() == Weekday::Mon && day.iso_week().week() % 2 == 0;
            if is_office_day && !is_list_first {
                self.do_tasks().await?;
            }
            if day.weekday() == Weekday::Mon {
                self.make_mistakes().await?;
                self.correct_a_word().await?;
                self.do_rows().await?;
                self.make_requests().await?;
            }
            if is_list_first {
                self.do_tasks().await?;
            }
        }
        Ok(())
    }

    /// A breakdown, for example, ends a match, and brings back a row that last week's step has ended.
    fn note_turn(&mut self, case_id: &str) {
        self.matched.remove(case_id);
        self.taken.retain(|row| !row.contains(case_id));
    }

    async fn run_jobs(&self) -> Outcome {
        let jobs = self.server.app.run_jobs().await;
        jobs.map(drop).map_err(|cause| Symptom::Failed.of(None, "daily work", cause))
    }

    /// Takes these children, with the ids of their cases.
    async fn find_cases(&mut self, lives: &Lives) -> Outcome {
        let cases = self.server.list(Person::Head, "/cases").await?;
        self.system.children.clone_from(&lives.children);
        for child in &mut self.system.children {
            let case = cases.iter().find(|it| it["reference"] == child.reference);
            child.case_id = case.map(|it| text(&it["id"]).to_owned()).unwrap_or_default();
        }
        Ok(())
    }

    /// Whether a piece of work is left for another day.
    fn is_put_off(&mut self) -> bool {
        self.random.below(4) == 0
    }

    /// Sends a step that the server may refuse.
    async fn attempt(&self, person: Person, path: &str, body: Value) -> Outcome<Attempt> {
        self.attempt_by_method(Method::POST, person, path, body).await
    }

    async fn attempt_by_method(
        &self,
        method: Method,
        person: Person,
        path: &str,
        body: Value,
    ) -> Outcome<Attempt> {
        let request = match method {
            Method::PUT => self.server.put(person, path, body),
            Method::PATCH => self.server.merge(person, path, body),
            _ => self.server.post(person, path, body),
        };
        let response = request.version("*").allowing(&[403, 404, 409, 412, 422]).await?;
        Ok(Refusal::or_body(person, &response))
    }

    /// The required members of a form.
    fn filled(&self, schema: &Value) -> Value {
        filled_on(&self.today.to_string(), schema, false)
    }

    /// The holder of a post for a case.
    fn holder(&self, post: &Value, case_id: &Value) -> Option<Person> {
        self.office.holder(text(post), self.system.worker_of(case_id))
    }
}
