//! Delivers lives to the server: by hand, by sync and as files.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{Datelike as _, Days, Months, NaiveDate};
use permanence_api::demo::{InventedChild, Plan, Turn};
use permanence_returns::format::Format;
use permanence_tests::support::wait_until;
use serde_json::{Value, json};

use super::Driver;
use super::server::{Server, day, items, text};
use crate::fault::{Outcome, Symptom};
use crate::invariants::undo::Snapshot;
use crate::model::life::Life;
use crate::model::staff::Person::{self, Clerk, Officer, System};
use crate::model::step::{Child, ROUTES, Route, ScenarioStep};
use crate::model::world::{FIRST_DAY, World};

impl Driver {
    pub(super) async fn deliver(&mut self, step: ScenarioStep) -> Outcome {
        let world = self.world.clone();
        self.send_staff().await?;
        let corrects_files =
            matches!(step, ScenarioStep::Mistake(child, _) if world.uses(child, Route::Files));
        self.send(&world, corrects_files).await?;
        for (child, case) in &world.stored.cases {
            if self.is_being_sealed(*child) {
                self.check_seal(*child).await?;
            }
            if !self.records.cases.contains_key(child) {
                let found = self
                    .server
                    .list(Officer, &format!("/cases?reference={}", child.marker()))
                    .await?;
                let case = found
                    .first()
                    .ok_or_else(|| Symptom::NoOpenCase.of(*child, "case", "there is none"))?;
                self.records.cases.insert(*child, text(&case["id"]).to_owned());
            }
            // A council that has only files sets no facts.
            if world.routes[child] != [Route::Files] && !world.is_merged(*child) {
                let (keeper, path) = (self.keeper(*child), self.path(*child));
                self.records.facts.set(&self.server, keeper, &path, &case.life.facts()).await?;
            }
        }
        Ok(())
    }

    pub(super) async fn deliver_mistake(&mut self, child: Child, turn: Turn) -> Outcome {
        let wrong = self.imagined(child, turn);
        self.server.move_to(wrong.today);
        self.send(&wrong, false).await
    }

    pub(super) async fn import_and_undo(&mut self, child: Child, turn: Turn) -> Outcome {
        let before = Snapshot::take(self).await?;
        let import = self.import(&self.imagined(child, turn), false).await?;
        self.server
            .post(System, &format!("{import}/undo"), json!({ "reason": "The wrong files." }))
            .send()
            .await?;
        finish(&self.server, &import, "/undo").await?;
        before.compare(self, "undoImport").await
    }

    pub(super) async fn type_review(&self, child: Child) -> Outcome {
        let review = json!({ "kind": "review", "startedOn": self.world.today });
        let path = self.path(child) + "/care-events";
        self.server.post(self.keeper(child), &path, review).send().await.map(drop)
    }

    /// The world if this turn had happened in place of the current step.
    fn imagined(&self, child: Child, turn: Turn) -> World {
        let mut world = self.before.clone();
        assert!(world.apply(ScenarioStep::Life(child, turn)));
        world
    }

    pub(super) async fn send_staff(&mut self) -> Outcome {
        let staff = self.world.staff();
        let all: BTreeSet<Person> = self.records.staff.keys().chain(&staff).copied().collect();
        for person in all {
            let has_left = !staff.contains(&person);
            if self.records.staff.insert(person, has_left) != Some(has_left) {
                let id = person.subject();
                let body = json!({
                    "reference": id, "name": format!("Example {id}"), "kind": "staff", "team": person.team(),
                    "roles": [person.post()], "email": format!("{id}@anytown.example"),
                    "leftOn": has_left.then(|| self.world.today - Days::new(1)),
                });
                self.server.put(System, &format!("/external/lcs/people/{id}"), body).send().await?;
            }
        }
        Ok(())
    }

    async fn send(&mut self, world: &World, corrects_files: bool) -> Outcome {
        for route in ROUTES {
            let lives = world.delivered_by(route);
            match route {
                Route::Sync if world.is_syncing() => {
                    let cases = lives
                        .iter()
                        .map(|it| synced(&format!("{:?}", it.child), as_sent(it), as_written(it)));
                    sync(&self.server, cases.chain([steady_child(world)]).collect()).await?;
                }
                Route::Sync => {}
                _ if lives.is_empty() => {}
                Route::Hand => {
                    for life in lives {
                        self.enter(life).await?;
                    }
                }
                Route::Files => _ = self.import(world, corrects_files).await?,
            }
        }
        Ok(())
    }

    /// Returns the path of the import.
    async fn import(&self, world: &World, confirm: bool) -> Outcome<String> {
        let children = world.delivered_by(Route::Files).into_iter().map(|life| {
            let (mut child, worker) = (life.invented.clone(), Person::Worker(life.worker));
            child.allocate(worker.team().expect("a team").to_owned(), worker.subject());
            child
        });
        // A collection year begins in April.
        let years = (world.today - Months::new(3)).year().abs_diff(FIRST_DAY.year()) + 1;
        let files: Vec<Value> = InventedChild::files(children.chain([settled_child(world)]).collect(), world.today, years)
            .iter()
            .map(|file| json!({ "name": format!("{}/{}", world.today, file.name), "content": file.text }))
            .collect();
        let body = json!({ "kind": "ssda903", "files": files, "again": true, "confirm": confirm });
        let import = self.server.post(System, "/imports", body).send().await?;
        let path = format!("/imports/{}", text(&import["id"]));
        finish(&self.server, &path, "").await?;
        Ok(path)
    }

    /// Brings a case up to date, as a person does who compares it with what they know.
    async fn enter(&mut self, life: &Life) -> Outcome {
        let (child, wanted) = (life.child, life.case());
        let typed = (life.case(), life.events());
        if self.records.typed.insert(child, typed.clone()) == Some(typed) {
            return Ok(());
        }
        let case = match self.records.cases.contains_key(&child) {
            true => self.server.get(Clerk, &self.path(child)).send().await?,
            false => self.server.post(Clerk, "/cases", life.case()).send().await?,
        };
        self.records.cases.insert(child, text(&case["id"]).to_owned());
        let path = self.path(child);
        if self.is_being_sealed(child) {
            self.trust(child).await?;
        }
        if case["socialWorker"] != wanted["socialWorker"] {
            let allocation =
                json!({ "socialWorker": wanted["socialWorker"], "team": wanted["team"] });
            self.server.patch(Clerk, &path, allocation).await?;
        }
        // After a restore, a whole time in care can be missing.
        let reopens = case["status"] == "closed"
            && life.left_on().is_none_or(|on| Some(on) > day(&case["closedOn"]));
        if reopens {
            let reopening = self.server.post(
                self.keeper(child),
                &format!("{path}/reopening"),
                json!({ "reason": "In care." }),
            );
            reopening.changing(&path).await?.send().await?;
        }
        self.enter_events(life).await?;
        // No one removes a former carer from the case until there is another.
        if let Some((name, care)) = life.carer().zip(life.in_care())
            && items(&case["people"]).iter().all(|it| it["name"] != name)
        {
            let carer =
                json!({ "role": "foster_carer", "name": name, "fromOn": care.with_carers_since });
            self.server.patch(Clerk, &path, json!({ "people": [carer] })).await?;
        }
        match life.left_on() {
            Some(left_on) if reopens || case["status"] == "open" => {
                self.close(child, left_on).await
            }
            _ => Ok(()),
        }
    }

    async fn enter_events(&self, life: &Life) -> Outcome {
        let (keeper, path) = (self.keeper(life.child), self.path(life.child) + "/care-events");
        let own_path = |event: &Value| format!("{path}/{}", text(&event["id"]));
        let mut stored = self.server.list(keeper, &path).await?;
        stored.retain(|event| event["withdrawnOn"].is_null());
        let wanted = life.events();
        let is_wrong = |event: &&Value| {
            event["source"] == "api" && wanted.iter().all(|it| key(it) != key(event))
        };
        for event in stored.iter().filter(is_wrong) {
            let withdrawal =
                json!({ "withdrawnOn": self.world.today, "why": "It did not happen." });
            self.server.patch(keeper, &own_path(event), withdrawal).await?;
        }
        let changing =
            |event: &Value| json!([event["endedOn"], event["details"]["livesWithChild"]]);
        for event in wanted {
            match stored.iter().find(|it| key(it) == key(&event)) {
                None => _ = self.server.post(keeper, &path, event).send().await?,
                Some(found) if changing(found) != changing(&event) => {
                    let change =
                        json!({ "endedOn": event["endedOn"], "details": event["details"] });
                    self.server.patch(keeper, &own_path(found), change).await?;
                }
                Some(_) => {}
            }
        }
        Ok(())
    }
}

/// Waits for an import, or for the work at a pointer into it.
pub async fn finish(server: &Server, import: &str, pointer: &str) -> Outcome {
    let work = wait_until(120, async || {
        let read = server.get(System, import).send().await;
        match read.map(|import| import.pointer(pointer).cloned().unwrap_or_default()) {
            Ok(work) if work["finishedAt"].is_null() => Err(work.to_string()),
            ended => Ok(ended),
        }
    })
    .await?;
    (work["status"] == "succeeded")
        .then_some(())
        .ok_or_else(|| Symptom::Failed.of(None, "import", &work["problem"]))
}

/// Stands for the rest of a council, whose table of reviews is never empty. An import takes an empty one for a failed export.
fn settled_child(world: &World) -> InventedChild {
    let mut child = InventedChild::new("SETTLED".to_owned(), Child::A.born(), 0);
    child.allocate("north".to_owned(), Person::Worker(world.workers[0]).subject());
    child.take(Turn::Enters, FIRST_DAY - Days::new(7));
    child.take(Turn::Plan(Plan::Home), FIRST_DAY);
    let days = FIRST_DAY.iter_days().take_while(|day| *day <= world.today);
    for day in days.filter(|day| *day == FIRST_DAY || day.day() == 1) {
        child.take(Turn::Review, day);
    }
    child
}

/// Stands for the rest of a council in the sync, which goes on when it no longer sends one of the three children.
fn steady_child(world: &World) -> Value {
    let since = FIRST_DAY - Days::new(7);
    let codes = json!({ "start": "S", "legalStatus": "C2", "placement": "U6", "provider": "PR1" });
    let mut events = vec![
        json!({ "kind": "episode", "startedOn": since, "details": codes }),
        json!({ "kind": "permanence_plan", "startedOn": FIRST_DAY, "details": { "option": "return_home" } }),
    ];
    let reviews = (0..).map(|quarter| FIRST_DAY + Months::new(3 * quarter));
    let held = reviews.take_while(|day| *day <= world.today);
    events.extend(held.map(|day| json!({ "kind": "review", "startedOn": day })));
    let worker = Person::Worker(world.workers[0]).subject();
    let case = json!({ "reference": "STEADY", "dateOfBirth": Child::A.born(), "socialWorker": worker, "team": "north" });
    synced("steady", case, events)
}

/// The case system names no team for one child, who must then have their worker's.
fn as_sent(life: &Life) -> Value {
    let mut case = life.case();
    case["carers"] = json!(life.carer());
    if life.child == Child::B {
        case["team"].take();
    }
    case
}

/// The events as the case system has them: in codes for one child, and in words for the others, as in Liquidlogic's tables.
fn as_written(life: &Life) -> Vec<Value> {
    let mut events = life.events();
    for details in events.iter_mut().map(|it| &mut it["details"]).filter(|_| life.child != Child::C)
    {
        for (name, set) in
            [("start", "RNE"), ("legalStatus", "LS"), ("placement", "PLACE"), ("end", "REC")]
        {
            let Some(code) = details[name].as_str() else { continue };
            let label = Format::get().label(set, code).expect("a label");
            details[name] = json!(if life.child == Child::A {
                label.to_owned()
            } else {
                format!("{code} - {label}")
            });
        }
        let wording = match details["option"].as_str() {
            Some("return_home") => "Return to family",
            Some("permanent_fostering") => "Long term fostering",
            Some("special_guardianship") => "SGO to relatives",
            Some("adoption") => "Adoption",
            _ => continue,
        };
        details["option"] = json!(wording);
    }
    events
}

fn key(event: &Value) -> String {
    format!("{}{}", text(&event["kind"]), text(&event["startedOn"]))
}

/// A child as `syncCases` takes it.
pub fn synced(id: &str, mut case: Value, mut events: Vec<Value>) -> Value {
    for event in &mut events {
        event["id"] = json!(format!("{id}-{}", key(event)));
    }
    case["id"] = json!(id);
    case["careEvents"] = json!(events);
    case
}

/// Returns the result of each child.
pub async fn sync(server: &Server, cases: Vec<Value>) -> Outcome<Value> {
    let body = json!({ "cases": cases, "completeKinds": ["review", "permanence_plan"] });
    let mut answer = server.post(System, "/external/lcs/cases", body).send().await?;
    match answer["notUsed"] == 0 {
        true => Ok(answer["results"].take()),
        false => Err(Symptom::Failed.of(None, "syncCases", answer)),
    }
}

/// The facts that were set by name.
#[derive(Clone, Default)]
pub struct Facts {
    /// The facts that the council's rules declare.
    names: BTreeSet<String>,
    by_path: BTreeMap<String, Option<NaiveDate>>,
}

impl Facts {
    pub async fn of(server: &Server) -> Outcome<Self> {
        let facts = server.list(Clerk, "/facts?capability=exceptions").await?;
        let names = facts.iter().map(|fact| text(&fact["name"]).to_owned()).collect();
        Ok(Self { names, by_path: BTreeMap::new() })
    }

    /// Sets or withdraws those that have changed.
    pub async fn set(
        &mut self,
        server: &Server,
        person: Person,
        case: &str,
        facts: &[(&str, Option<NaiveDate>)],
    ) -> Outcome {
        for (name, value) in facts.iter().filter(|(name, _)| self.names.contains(*name)) {
            let path = format!("{case}/facts/{name}");
            let request = match value {
                Some(day) => server.put(person, &path, json!({ "value": day })),
                None => server.post(
                    person,
                    &format!("{path}/withdrawal"),
                    json!({ "reason": "It has ended." }),
                ),
            };
            if self.by_path.insert(path.clone(), *value).flatten() == *value {
                continue;
            }
            // A fact ends with its placement, and then needs no withdrawal.
            let shown = server.get(person, &path).allowing(&[404]).await?;
            match (shown.status, value) {
                (200, _) => _ = request.version(shown.etag()).allowing(&[]).await?,
                (_, Some(_)) => _ = request.send().await?,
                (_, None) => {}
            }
        }
        Ok(())
    }
}
