//! A plan that begins or changes between two extracts has a day. The council's first day is 5 January 2026.

mod councils;
mod dates;
mod rules;

use std::sync::atomic::{AtomicI64, Ordering};

use chrono::{DateTime, NaiveDate};
use permanence_api::auth::Role;
use permanence_api::clock::Clock;
use permanence_api::plugins::Councils;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Callers, Client, TestApp, text};

const FIRST_DAY: &str = "2026-01-05";
const HOME: &str = r#""{""RETURNEV"": ""Y"", ""LTFOST18"": """"}""#;
const FOSTERING: &str = r#""{""RETURNEV"": """", ""LTFOST18"": ""Y""}""#;
const RELATIVES: &str = r#""{""LTRELFR"": ""Y"", ""LTFOST18"": """"}""#;
const BLANK: &str = r#""{""RETURNEV"": """", ""LTFOST18"": """"}""#;

/// A council whose extracts have Wren, and four children to whom nothing happens.
struct Pilot {
    app: TestApp,
    council: &'static str,
    clock: &'static AtomicI64,
    /// The day on which Wren came into care, or is to come.
    entered_on: &'static str,
    placement: &'static str,
    /// The first day and the code of Wren's next placement, and whether it is with other carers.
    next_placement: Option<(&'static str, &'static str, bool)>,
    /// Wren's further reviews.
    reviews: Vec<&'static str>,
    is_complete: bool,
}

impl Callers for Pilot {
    fn by(&self, role: Role) -> Client {
        self.app.client(self.council, role)
    }
}

impl Pilot {
    async fn start(database: &TestDatabase, rules: Councils, council: &'static str) -> Self {
        let code = council.to_uppercase().replace('-', "_");
        let tracked = format!("PERMANENCE__COUNCILS__{code}__STEPS_TRACKED_FROM");
        let clock = Box::leak(Box::new(AtomicI64::new(morning(FIRST_DAY))));
        let settings = [(tracked.as_str(), FIRST_DAY)];
        let app =
            TestApp::with_clock(database.clone(), rules, Clock::Moved(clock), &settings).await;
        Self {
            app,
            council,
            clock,
            entered_on: "2023-03-06",
            placement: "U6",
            next_placement: None,
            reviews: Vec::new(),
            is_complete: true,
        }
    }

    fn move_to(&self, day: &str) {
        self.clock.fetch_add(60, Ordering::SeqCst);
        self.clock.fetch_max(morning(day), Ordering::SeqCst);
    }

    fn today(&self) -> NaiveDate {
        DateTime::from_timestamp(self.clock.load(Ordering::SeqCst), 0).unwrap().date_naive()
    }

    /// Imports the extract of a day, with the start and the text of Wren's active care plan.
    async fn night(&self, day: &str, plan: Option<(&str, &str)>) -> Value {
        self.move_to(day);
        let mut tables = [
            ("person", "pers_person_id,pers_sex,pers_dob"),
            ("episodes", "clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,clae_cla_episode_ceased_date"),
            ("statuses", "lega_person_id,lega_legal_status,lega_legal_status_start_date,lega_legal_status_end_date"),
            ("placements", "clap_cla_id,clap_cla_placement_type,clap_cla_placement_start_date,clap_cla_placement_end_date"),
            ("reviews", "clar_cla_id,clar_cla_review_date,clar_cla_review_cancelled"),
            ("plans", "lacp_person_id,lacp_cla_care_plan_start_date,lacp_cla_care_plan_end_date,lacp_cla_care_plan_json"),
        ]
        .map(|(name, heading)| (name, vec![heading.to_owned()]));
        let others =
            ["K1", "K2", "K3", "K4"].map(|id| (id, "2023-03-06", Some(("2025-11-03", HOME))));
        let children = others.into_iter().chain([("WREN", self.entered_on, plan)]);
        for (id, since, plan) in children.filter(|it| it.1 <= day) {
            let [person, episodes, statuses, placements, reviews, plans] = &mut tables;
            person.1.push(format!("{id},F,2016-04-09"));
            let next = self.next_placement.filter(|(on, ..)| id == "WREN" && *on <= day);
            let until = next.map_or("", |(on, ..)| on);
            episodes.1.push(format!("{id},c{id},{since},S,{until}"));
            statuses.1.push(format!("{id},C2,{since},"));
            placements.1.push(format!("c{id},{},{since},{until}", self.placement));
            if let Some((on, code, is_move)) = next {
                episodes.1.push(format!("{id},c{id},{on},{},", if is_move { "P" } else { "T" }));
                placements.1.push(format!("c{id},{code},{on},"));
            }
            let further = self.reviews.iter().filter(|_| id == "WREN");
            let held = ["2023-03-24", "2023-06-16", "2025-12-15"].iter().chain(further);
            reviews.1.extend(
                held.filter(|on| (since..=day).contains(*on)).map(|on| format!("c{id},{on},N")),
            );
            plans.1.extend(plan.map(|(start, text)| format!("{id},{start},,{text}")));
        }
        let files = tables.map(|(name, rows)| json!({ "name": format!("{day}/{name}.csv"), "content": rows.join("\n") + "\n" }));
        let body = json!({ "kind": "ssd", "complete": self.is_complete, "files": files });
        let import = self.by(Role::IntegrationClient).import(&body).await;
        assert_eq!(import["result"]["errors"], 0, "{import}");
        self.app.run_jobs().await.unwrap();
        import
    }

    async fn list(&self, path: &str) -> Vec<Value> {
        self.by(Role::HeadOfService).all(&format!("{path}limit=200")).await
    }

    async fn case_id(&self) -> String {
        text(&self.list("/cases?reference=WREN&").await[0]["id"])
    }

    /// Wren's option, and the days of that option, of the first plan and of the last change. A dash is an unknown one.
    async fn plan(&self) -> String {
        let (case, mut values) = (self.case_id().await, Vec::new());
        for name in ["option", "optionChosenOn", "permanencePlanOn", "permanencePlanUpdatedOn"] {
            let fact =
                self.get(Role::HeadOfService, &format!("/cases/{case}/facts/{name}")).await.json();
            values.push(fact["value"].as_str().unwrap_or("-").to_owned());
        }
        values.join(" ")
    }

    /// Wren's reason on a list, under a clause or with a code.
    async fn reason(&self, list: &str, name: &str) -> Option<Value> {
        let rows = self.list(&format!("/overdue-children?list={list}&")).await;
        let row = rows.into_iter().find(|row| row["reference"] == "WREN")?;
        let mut reasons =
            [&row["reason"]].into_iter().chain(row["furtherReasons"].as_array().unwrap());
        reasons
            .find(|it| {
                it["code"] == name || it["clauses"].as_array().unwrap().contains(&json!(name))
            })
            .cloned()
    }

    /// The codes of Wren's open tasks, apart from the one that chases a late task.
    async fn tasks(&self) -> Vec<String> {
        let tasks = self.list(&format!("/tasks?caseId={}&", self.case_id().await)).await;
        let mut all: Vec<String> = tasks.iter().map(|it| text(&it["followUp"]["code"])).collect();
        all.retain(|code| code != "overdue");
        all.sort();
        all
    }

    /// The administrator completes one of Wren's tasks. Returns the codes of the others.
    async fn complete(&self, code: &str) -> Vec<String> {
        let open = self.list(&format!("/tasks?caseId={}&", self.case_id().await)).await;
        let task = open.iter().find(|it| it["followUp"]["code"] == code).unwrap();
        let path = format!("/follow-ups/{}/completion", text(&task["followUp"]["id"]));
        self.post(Role::PanelAdministrator, &path, json!({})).if_match("*").ok().await;
        let left = self.tasks().await;
        assert!(!left.iter().any(|it| it == code), "{left:?}");
        left
    }

    /// The administrator enters Wren's plan as a care event.
    async fn type_plan(&self, on: &str, option: &str) {
        let plan =
            json!({ "kind": "permanence_plan", "startedOn": on, "details": { "option": option } });
        let path = format!("/cases/{}/care-events", self.case_id().await);
        self.post(Role::PanelAdministrator, &path, plan).await.expect(201);
    }
}

fn morning(day: &str) -> i64 {
    day.parse::<NaiveDate>().unwrap().and_hms_opt(7, 0, 0).unwrap().and_utc().timestamp()
}
