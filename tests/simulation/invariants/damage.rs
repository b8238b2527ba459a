//! Invariant 1 for wrong records: no single mistake hides a child in care, and its correction settles every question.
//!
//! A new server gets the child's records by the child's route. So a mistake cannot change the council of the other steps.

use chrono::{Datelike as _, Days, Months, NaiveDate};
use permanence_api::demo::InventedChild;
use permanence_tests::databases::TestDatabase;
use permanence_tests::support::Random;
use serde_json::{Value, json};

use crate::driver::Driver;
use crate::driver::routes::{finish, synced};
use crate::driver::server::{Server, day, items, new_clock, text};
use crate::fault::{Outcome, Symptom};
use crate::model::life::Life;
use crate::model::staff::Person::{Clerk, Head, Officer, System};
use crate::model::step::{Child, Route};
use crate::model::world::FIRST_DAY;

/// Number of mistakes in one step. Each is corrected before the next.
const MISTAKES: usize = 6;

const CODES: [(&str, &[&str]); 4] = [
    ("start", &["S", "P", "L"]),
    ("legalStatus", &["V2", "V3", "V4", "C2", "J1"]),
    ("placement", &["T1", "K2", "P1", "A6"]),
    ("end", &["X1", "E4A", "E9", "E2", "E11", "E17"]),
];

pub async fn check(driver: &Driver, child: Child) -> Outcome {
    let (world, council) = (&driver.world, driver.server.council);
    let server = Server::start(council, TestDatabase::sqlite(), new_clock(), &[]).await;
    server.move_to(world.today);
    let (life, today) = (&world.lives[&child], world.today);
    let seed = u64::from(today.num_days_from_ce().unsigned_abs()) * 3 + child as u64;
    let mut trial = DamageTrial { server, life, today, random: Random::of(seed) };
    match world.routes[&child][0] {
        Route::Hand => trial.by_hand().await,
        Route::Sync => trial.by_sync().await,
        Route::Files => trial.by_files().await,
    }
}

struct DamageTrial<'a> {
    server: Server,
    life: &'a Life,
    today: NaiveDate,
    random: Random,
}

/// One wrong record.
#[derive(Debug)]
enum Mistake {
    /// A field of the case.
    Case(&'static str, Value),
    /// The event at this place, with another value in one field.
    Changed(usize, Value),
    /// A second entry of an event, on the same day or another.
    Repeated(Value),
    Missing(usize),
    Closure,
}

impl DamageTrial<'_> {
    async fn by_hand(&mut self) -> Outcome {
        let case = self.server.post(Clerk, "/cases", self.life.case()).send().await?;
        let (case, events) = (format!("/cases/{}", text(&case["id"])), self.life.events());
        // An adoption seals the case, whether it is true or a mistake.
        let grant = json!({ "person": Clerk.subject(), "reason": "Keeps the records." });
        self.server.post(Head, &format!("{case}/access"), grant).send().await?;
        let mut paths = Vec::new();
        for event in &events {
            paths.push(self.enter(&case, event.clone()).await?);
        }
        self.lift_seal().await?;
        let withdrawal = json!({ "withdrawnOn": self.today });
        for _ in 0..MISTAKES {
            let mistake = self.mistake(&events);
            let (path, wrong, right) = match &mistake {
                Mistake::Case(name, value) => (
                    case.clone(),
                    json!({ *name: value }),
                    json!({ *name: self.life.case()[name] }),
                ),
                Mistake::Changed(at, event) => {
                    (paths[*at].clone(), patch(event), patch(&events[*at]))
                }
                Mistake::Missing(at) => {
                    (paths[*at].clone(), withdrawal.clone(), json!({ "withdrawnOn": null }))
                }
                Mistake::Repeated(event) => match self.enter(&case, event.clone()).await {
                    // Its day cannot be true.
                    Err(fault) if fault.detail.contains("got 422") => continue,
                    path => (path?, json!({}), withdrawal.clone()),
                },
                Mistake::Closure => {
                    self.close_and_reopen(&case).await?;
                    continue;
                }
            };
            match self.server.patch(Clerk, &path, wrong).await {
                // A value that is refused hides nobody.
                Err(fault) if ["got 400", "got 422"].iter().any(|it| fault.detail.contains(it)) => {
                    continue;
                }
                stored => stored?,
            };
            self.is_listed(&mistake, self.has_left(&mistake.applied_to(&events))).await?;
            self.server.patch(Clerk, &path, right).await?;
            self.is_settled(&mistake).await?;
        }
        Ok(())
    }

    async fn by_sync(&mut self) -> Outcome {
        let events = self.life.events();
        let right = synced("1", self.life.case(), events.clone());
        let case = self.sync(&right, true).await?;
        for _ in 0..MISTAKES {
            let (mistake, mut wrong) = (self.mistake(&events), right.clone());
            let mut sent = mistake.applied_to(items(&right["careEvents"]));
            match &mistake {
                Mistake::Case(name, value) => wrong[name] = value.clone(),
                Mistake::Changed(at, _) => sent[*at]["id"] = right["careEvents"][at]["id"].clone(),
                Mistake::Repeated(_) => sent[events.len()]["id"] = json!("again"),
                Mistake::Missing(_) => {}
                Mistake::Closure => self.close_and_reopen(&case).await?,
            }
            wrong["careEvents"] = json!(sent);
            self.sync(&wrong, false).await?;
            self.is_listed(&mistake, self.has_left(&sent)).await?;
            self.sync(&right, true).await?;
            self.is_settled(&mistake).await?;
        }
        Ok(())
    }

    /// The return and list 8 both have the child, so no single cell can be a consistent account of leaving.
    async fn by_files(&mut self) -> Outcome {
        let years = (self.today - Months::new(3)).year().abs_diff(FIRST_DAY.year()) + 1;
        let files = InventedChild::files(vec![self.life.invented.clone()], self.today, years);
        let right: Vec<(String, Vec<String>)> = (files.iter())
            .map(|it| {
                (
                    format!("{}/{}", self.today, it.name),
                    it.text.lines().map(str::to_owned).collect(),
                )
            })
            .collect();
        let rows: Vec<(usize, usize)> = (right.iter().enumerate())
            .flat_map(|(file, (_, rows))| (1..rows.len()).map(move |row| (file, row)))
            .collect();
        self.import(&right, false).await?;
        for _ in 0..MISTAKES / 2 {
            let (mut wrong, (file, at)) = (right.clone(), *self.random.one_of(&rows));
            let mut cells: Vec<String> = right[file].1[at].split(',').map(str::to_owned).collect();
            let (column, day) =
                (self.random.below(cells.len()), self.other_day(None).format("%d/%m/%Y"));
            let (_, codes) = *self.random.one_of(&CODES);
            let values = ["", "?", &day.to_string(), *self.random.one_of(codes)].map(str::to_owned);
            cells[column].clone_from(self.random.one_of(&values));
            match self.random.below(3) {
                0 => wrong[file].1.push(cells.join(",")),
                _ => wrong[file].1[at] = cells.join(","),
            }
            self.import(&wrong, false).await?;
            self.is_listed(&wrong[file], false).await?;
            self.import(&right, true).await?;
            self.is_settled(&wrong[file]).await?;
        }
        Ok(())
    }

    fn mistake(&mut self, events: &[Value]) -> Mistake {
        let last_episode =
            events.iter().rposition(|it| it["kind"] == "episode").expect("an episode");
        let any = self.random.below(events.len());
        let at = *self.random.one_of(&[any, last_episode]);
        let (mut event, started_on) = (events[at].clone(), day(&events[at]["startedOn"]));
        let (name, codes) = *self.random.one_of(&CODES);
        let code = match self.random.below(codes.len() + 1) {
            0 => Value::Null,
            number => json!(codes[number - 1]),
        };
        let ended_on = json!(self.other_day(Some(self.today)));
        match self.random.below(12) {
            0 => return Mistake::Closure,
            1 => return Mistake::Missing(at),
            2 => {
                return Mistake::Case(
                    "dateOfBirth",
                    json!(self.life.child.born() - Months::new(240)),
                );
            }
            3 => return Mistake::Repeated(event),
            4 => {
                event["startedOn"] = json!(self.other_day(started_on));
                event["endedOn"] = Value::Null;
                return Mistake::Repeated(event);
            }
            5 | 6 => event["startedOn"] = json!(self.other_day(started_on)),
            7 => event["endedOn"] = if event["endedOn"].is_null() { ended_on } else { Value::Null },
            8 if event["kind"] == "episode" => {
                (event["endedOn"], event["details"]["end"]) =
                    (ended_on, json!(self.random.one_of(CODES[3].1)));
            }
            _ if event["kind"] == "episode" => event["details"][name] = code,
            _ => event["startedOn"] = Value::Null,
        }
        Mistake::Changed(at, event)
    }

    fn has_left(&self, events: &[Value]) -> bool {
        has_left(events, self.life.child.born(), self.today)
    }

    fn other_day(&mut self, near: Option<NaiveDate>) -> NaiveDate {
        let near = near.unwrap_or(self.today);
        let (day, month, year) = (Days::new(1), Months::new(1), Months::new(12));
        *self.random.one_of(&[
            near - day,
            near + day,
            near - month,
            near - year,
            near + year,
            self.today,
        ])
    }

    async fn enter(&self, case: &str, event: Value) -> Outcome<String> {
        let path = format!("{case}/care-events");
        let event = self.server.post(Clerk, &path, event).send().await?;
        Ok(format!("{path}/{}", text(&event["id"])))
    }

    async fn close_and_reopen(&self, case: &str) -> Outcome {
        let body = json!({ "reason": "The wrong sibling." });
        let closure = self.server.put(Clerk, &format!("{case}/closure"), body.clone());
        closure.changing(case).await?.send().await?;
        self.is_listed(&Mistake::Closure, false).await?;
        let reopening = self.server.post(Clerk, &format!("{case}/reopening"), body);
        reopening.changing(case).await?.send().await?;
        self.is_settled(&Mistake::Closure).await
    }

    /// Returns the path of the case.
    async fn sync(&self, child: &Value, confirm: bool) -> Outcome<String> {
        let body = json!({ "cases": [child], "confirm": confirm });
        let answer = self.server.post(System, "/external/lcs/cases", body).send().await?;
        Ok(format!("/cases/{}", text(&answer["results"][0]["caseId"])))
    }

    async fn import(&self, files: &[(String, Vec<String>)], confirm: bool) -> Outcome {
        let file = |(name, rows): &(String, Vec<String>)| json!({ "name": name, "content": rows.join("\n") + "\n" });
        let files: Vec<Value> = files.iter().map(file).collect();
        let body = json!({ "kind": "ssda903", "files": files, "again": true, "confirm": confirm });
        let import = self.server.post(System, "/imports", body).send().await?;
        finish(&self.server, &format!("/imports/{}", text(&import["id"])), "").await
    }

    /// The child's row of a list.
    async fn row(&self, list: &str) -> Outcome<Option<Value>> {
        let rows = self.server.list(Officer, &format!("/overdue-children?list={list}")).await?;
        Ok(rows.into_iter().find(|row| row["reference"] == self.life.child.marker()))
    }

    async fn is_listed(&self, mistake: &impl std::fmt::Debug, has_left: bool) -> Outcome {
        if has_left
            || self.row("tracker").await?.is_some()
            || self.row("questions").await?.is_some()
            // A wrong adoption seals the case, so the head of service is asked.
            || !self.server.list(Head, "/tasks?mine=true&code=oversee_restricted_child").await?.is_empty()
        {
            return Ok(());
        }
        Err(Symptom::HiddenByMistake.of(self.life.child, "tracker", format!("{mistake:?}")))
    }

    /// A correction lifts no seal, so the head of service must be asked to.
    async fn lift_seal(&self) -> Outcome {
        let Some(case) = self.server.list(Head, "/restricted-cases").await?.pop() else {
            return Ok(());
        };
        let asked = self.server.list(Head, "/tasks?mine=true&code=check_seal").await?;
        if asked.is_empty() && self.life.adoptions() == 0 {
            return Err(Symptom::HiddenByMistake.of(self.life.child, "seal", "no one is asked"));
        }
        let path = format!("/cases/{}/restriction", text(&case["caseId"]));
        let open = json!({ "restricted": false, "reason": "The child is in care." });
        self.server.put(Head, &path, open).version("*").send().await.map(drop)
    }

    async fn is_settled(&self, mistake: &impl std::fmt::Debug) -> Outcome {
        self.lift_seal().await?;
        let question = self.row("questions").await?.filter(|it| it["reason"]["basis"] == "records");
        if question.is_none() && self.row("tracker").await?.is_some() {
            return Ok(());
        }
        let detail =
            format!("after {mistake:?}: {}", json!(question.map(|it| it["reason"].clone())));
        Err(Symptom::QuestionStays.of(self.life.child, "questions", detail))
    }
}

impl Mistake {
    fn applied_to(&self, events: &[Value]) -> Vec<Value> {
        let mut events = events.to_vec();
        match self {
            Self::Changed(at, event) => events[*at] = event.clone(),
            Self::Repeated(event) => events.push(event.clone()),
            Self::Missing(at) => _ = events.remove(*at),
            Self::Case(..) | Self::Closure => {}
        }
        events
    }
}

fn patch(event: &Value) -> Value {
    json!({ "startedOn": event["startedOn"], "endedOn": event["endedOn"], "details": event["details"] })
}

/// Whether events are a consistent account of a child who has left care, or has only short breaks.
fn has_left(events: &[Value], born: NaiveDate, today: NaiveDate) -> bool {
    let of_kind = |kind: &'static str| events.iter().filter(move |it| it["kind"] == kind);
    let mut episodes: Vec<&Value> = of_kind("episode").collect();
    episodes.sort_by_key(|it| day(&it["startedOn"]));
    let has = |episode: &Value, name: &str, codes: &[&str]| {
        codes.contains(&text(&episode["details"][name]))
    };
    let is_under_order = |episode: &Value| has(episode, "legalStatus", &["C1", "C2", "E1"]);
    let ended_on = |episode: &Value| day(&episode["endedOn"]).filter(|on| *on <= today);
    let Some((last, earlier)) = episodes.split_last() else { return false };
    let is_over = if has(last, "legalStatus", &["V3", "V4"]) {
        ended_on(last).is_some()
            || earlier.last().is_none_or(|it| !is_under_order(it) || !has(it, "end", &["X1"]))
    } else {
        let needs_care_after = |on: NaiveDate| {
            let records =
                ["review", "permanence_plan", "placed_for_adoption"].into_iter().flat_map(of_kind);
            records
                .filter_map(|it| day(&it["startedOn"]))
                .any(|it| it > on + Days::new(14) && it <= today)
        };
        let is_under = |age: u32| {
            ended_on(last).is_some_and(|on| on + Days::new(1) < born + Months::new(12 * age))
        };
        let is_ruled_out = match text(&last["details"]["end"]) {
            "" | "X1" => true,
            "E9" => is_under_order(last) || is_under(10),
            "E11" => !has(last, "placement", &["", "A6", "T1"]),
            "E17" => is_under(18),
            _ => false,
        };
        ended_on(last).is_some_and(|on| !needs_care_after(on)) && !is_ruled_out
    };
    is_over && earlier.iter().all(|it| ended_on(it).is_some())
}
