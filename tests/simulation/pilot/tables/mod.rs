//! A pilot as `docs/pilot.md` sets it up: SSD tables twice a week, and no setting for the first day.
//!
//! Staff take the step of each row and task, and do nothing else, so that their work can be counted.

mod faulty_feed;
mod figures;

use std::path::PathBuf;

use chrono::{Datelike as _, NaiveDate, Weekday};
use clap::Args;
use permanence_tests::support::Random;

pub use self::figures::Figures;
use super::case_system::{CaseSystem, Child};
use super::feeds::{self, Tables};
use super::lives::Lives;
use super::{Pilot, Problem, runtime};
use crate::councils::Council;
use crate::fault::Outcome;
use crate::model::world::FIRST_DAY;

#[derive(Args)]
pub struct Setup {
    /// With --by-tables: the number of children on the first day.
    #[arg(long, default_value_t = 120, value_parser = clap::value_parser!(u8).range(10..=180), requires = "by_tables")]
    pub children: u8,
    /// With --by-tables: the number of children who get a new plan.
    #[arg(long, default_value_t = 30, requires = "by_tables")]
    pub new_plans: u8,
    /// With --by-tables: takes the council's library and built rulebook from this folder.
    #[arg(long, value_name = "FOLDER", requires = "by_tables")]
    pub rules: Option<PathBuf>,
    /// With --by-tables: the extracts have no table of assessments.
    #[arg(long, requires = "by_tables")]
    pub no_assessments: bool,
}

struct ByTables<'a> {
    setup: &'a Setup,
    pilot: Pilot,
    lives: Lives,
    /// For the lives alone, so that other rules leave them nearly the same.
    random: Random,
    figures: Figures,
}

pub fn run(
    council: &'static Council,
    setup: &Setup,
    seed: u64,
    weeks: u16,
    on_postgres: bool,
) -> Figures {
    let rules = council.own_rules(setup.rules.as_deref());
    runtime().block_on(async {
        let (system, mut random) = (CaseSystem { children: Vec::new() }, Random::of(seed));
        let mut pilot =
            Pilot::start(council, Some(rules), system, Random::of(seed), on_postgres).await;
        pilot.dropping.is_off = true;
        let mut lives = Lives::invent((setup.children / 3).into(), &mut random);
        let others = lives.children.len()..setup.children.into();
        lives.children.extend(others.map(|number| Child::in_time(number, &mut random)));
        lives.changes_plans_once = true;
        let mut run = ByTables { setup, pilot, lives, random, figures: Figures::default() };
        if let Err(fault) = Box::pin(run.play(weeks)).await {
            run.pilot.report.add(Problem::Failed, &fault.subject, "", fault.detail);
        }
        run.figures.report = run.pilot.report;
        run.figures
    })
}

impl ByTables<'_> {
    async fn play(&mut self, weeks: u16) -> Outcome {
        self.pilot.office.set_up(&self.pilot.server, weeks).await?;
        self.pilot.server.entries.take();
        for day in FIRST_DAY.iter_days().take(usize::from(weeks) * 7 + 1) {
            let is_monday = day.weekday() == Weekday::Mon;
            let is_office_day = is_monday || day.weekday() == Weekday::Thu;
            if !is_office_day && !self.pilot.office.sits_on(day) {
                continue;
            }
            if is_monday && day > FIRST_DAY {
                self.live_until(day, weeks);
            }
            self.import(day, self.tables(day)).await?;
            if is_monday {
                self.figures.read_lists(&mut self.pilot).await?;
            }
            self.pilot.hold_sittings().await?;
            if is_office_day {
                self.pilot.do_tasks().await?;
            }
            if is_monday {
                self.pilot.do_rows().await?;
            }
            // Some steps are taken in the case system.
            self.lives.children.clone_from(&self.pilot.system.children);
            self.pilot.server.responses.take();
        }
        self.figures.entries = self.pilot.server.entries.take();
        self.figures.new_plans = self.lives.children.iter().filter(|it| it.has_new_plan()).count();
        Box::pin(self.check_faulty_feed()).await
    }

    /// The new plans are spread evenly over the weeks.
    fn live_until(&mut self, monday: NaiveDate, weeks: u16) {
        let week = (monday - FIRST_DAY).num_weeks().unsigned_abs() as usize;
        let by_week = |week: usize| usize::from(self.setup.new_plans) * week / usize::from(weeks);
        let plans = by_week(week) - by_week(week - 1);
        self.lives.live_until(monday, plans, &mut self.random);
        let turns = |it: &Child| (it.invented.episodes().len(), it.plans.len(), it.is_in_care());
        let both = self.lives.children.iter().zip(&self.pilot.system.children);
        let changed = both.filter(|(now, then)| turns(now) != turns(then));
        for case_id in changed.map(|(_, then)| then.case_id.clone()).collect::<Vec<_>>() {
            self.pilot.note_turn(&case_id);
        }
    }

    fn tables(&self, day: NaiveDate) -> Tables {
        let mut tables = feeds::tables_of(&self.lives);
        if !self.setup.no_assessments {
            tables.insert("cin_assessments", feeds::assessments(&self.lives, day));
        }
        tables
    }

    async fn import(&mut self, day: NaiveDate, tables: Tables) -> Outcome {
        self.pilot.today = day;
        self.pilot.server.move_to(day);
        feeds::send_tables(&self.pilot.server, tables, day).await?;
        self.pilot.find_cases(&self.lives).await?;
        self.pilot.run_jobs().await
    }
}
