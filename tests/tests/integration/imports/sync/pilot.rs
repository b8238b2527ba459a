//! A council on days that move, and the same child as each way in delivers them.

use std::sync::atomic::{AtomicI64, Ordering};

use chrono::NaiveDate;
use permanence_api::clock::Clock;

use super::*;
use crate::databases::TestDatabase;
use crate::imports::texts;
use crate::support::{councils, own_councils};

pub(super) const ALL_KINDS: [&str; 2] = ["review", "permanence_plan"];

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Way {
    Hand,
    Sync,
    Return,
}

pub(super) const WAYS: [Way; 3] = [Way::Hand, Way::Sync, Way::Return];

pub(super) struct Pilot {
    pub app: TestApp,
    council: &'static str,
    now: &'static AtomicI64,
}

fn noon(day: &str) -> i64 {
    day.parse::<NaiveDate>().unwrap().and_hms_opt(12, 0, 0).unwrap().and_utc().timestamp()
}

impl Pilot {
    pub async fn on(
        database: &TestDatabase,
        council: &'static str,
        day: &str,
        settings: &[(&str, &str)],
    ) -> Self {
        let now: &'static AtomicI64 = Box::leak(Box::new(noon(day).into()));
        // A council keeps its settings, so the shared ones must not get any.
        let rules = if settings.is_empty() { councils() } else { own_councils() };
        let app = TestApp::with_clock(database.clone(), rules, Clock::Moved(now), settings).await;
        Self { app, council, now }
    }

    pub async fn derby(day: &str) -> Self {
        Self::on(&TestDatabase::sqlite(), "derby", day, &[]).await
    }

    pub fn move_to(&self, day: &str) {
        self.now.store(noon(day), Ordering::SeqCst);
    }

    fn today(&self) -> NaiveDate {
        chrono::DateTime::from_timestamp(self.now.load(Ordering::SeqCst), 0).unwrap().date_naive()
    }

    pub fn by(&self, role: Role) -> Client {
        self.app.client(self.council, role).any_version()
    }

    pub async fn post(&self, body: Value) -> Value {
        self.by(Role::IntegrationClient).post("/external/lcs/cases", body).ok().await
    }

    /// The sync of the manual.
    pub async fn sync(&self, cases: &[Value]) -> Value {
        self.post(json!({ "cases": cases, "completeKinds": ALL_KINDS })).await
    }

    pub async fn import(&self, files: &[(&str, &str)]) {
        let named: Vec<_> =
            files.iter().map(|(name, _)| format!("{}/{name}", self.today())).collect();
        let files: Vec<_> =
            named.iter().zip(files).map(|(name, (_, text))| (name.as_str(), *text)).collect();
        self.by(Role::IntegrationClient).import_files(texts(&files)).await;
    }

    /// Each row has the reference, the birth, the start of care, the status and its start, the placement and its start, the latest
    /// review, the plan, and the end of care with its reason.
    pub async fn list_8(&self, rows: &[String]) {
        self.import(&[("list 8.csv", &list_8(rows))]).await;
    }

    /// Delivers a child in the form of a sync. By hand, this works only once.
    pub async fn deliver(&self, way: Way, child: &Value) {
        let events = child["careEvents"].as_array().unwrap();
        let reference = child["reference"].as_str().unwrap();
        match way {
            Way::Sync => drop(self.sync(std::slice::from_ref(child)).await),
            Way::Hand => {
                let clerk = self.by(Role::PanelAdministrator);
                clerk.case(reference).set("dateOfBirth", child["dateOfBirth"].clone()).id().await;
                for event in events {
                    self.enter(reference, event.clone()).await;
                }
            }
            Way::Return => {
                let files = returned(child);
                let year = permanence_core::care::CollectionYear::holding(self.today()).to_string();
                let file = |(name, text): &(&str, String)| json!({ "name": format!("{}/{name}", self.today()), "content": text, "collectionYear": year });
                self.by(Role::IntegrationClient)
                    .import_files(files.iter().map(file).collect::<Vec<_>>())
                    .await;
            }
        }
    }

    pub async fn path(&self, reference: &str) -> String {
        format!("/cases/{}", self.case(reference).await["id"].as_str().unwrap())
    }

    pub async fn case(&self, reference: &str) -> Value {
        self.by(Role::PanelAdministrator).find_case(reference).await
    }

    pub async fn enter(&self, reference: &str, mut event: Value) -> Value {
        event.as_object_mut().unwrap().remove("id");
        let path = self.path(reference).await + "/care-events";
        self.by(Role::PanelAdministrator).post(&path, event).created().await
    }

    /// Changes the child's first event of a kind.
    pub async fn correct(&self, reference: &str, kind: &str, change: Value) {
        let (clerk, path) =
            (self.by(Role::PanelAdministrator), self.path(reference).await + "/care-events");
        let events = clerk.all(&path).await;
        let id = events.iter().find(|it| it["kind"] == kind).unwrap()["id"].as_str().unwrap();
        clerk.patch(&format!("{path}/{id}"), change).ok().await;
    }

    /// The reasons for which a child is on a list.
    pub async fn reasons(&self, list: &str, reference: &str) -> Vec<Value> {
        let rows =
            self.by(Role::HeadOfService).all(&format!("/overdue-children?list={list}")).await;
        let rows = rows.iter().filter(|row| row["reference"] == reference);
        rows.flat_map(|row| {
            [&row["reason"]].into_iter().chain(row["furtherReasons"].as_array().unwrap())
        })
        .cloned()
        .collect()
    }

    pub async fn codes(&self, list: &str, reference: &str) -> Vec<String> {
        self.reasons(list, reference)
            .await
            .iter()
            .map(|it| it["code"].as_str().unwrap().to_owned())
            .collect()
    }

    pub async fn reason(&self, list: &str, reference: &str, code: &str) -> Option<Value> {
        self.reasons(list, reference).await.into_iter().find(|it| it["code"] == code)
    }

    /// The value of a fact; `None` if it is unknown.
    pub async fn fact(&self, reference: &str, name: &str) -> Option<Value> {
        let path = self.path(reference).await + "/facts";
        let facts = self.by(Role::HeadOfService).all(&path).await;
        facts.into_iter().find(|it| it["name"] == name).map(|mut it| it["value"].take())
    }

    pub async fn stage(&self, reference: &str) -> Value {
        let rows = self.by(Role::HeadOfService).all("/overdue-children?list=tracker").await;
        rows.into_iter().find(|it| it["reference"] == reference).unwrap()["stage"].take()
    }

    pub async fn summary(&self) -> Value {
        self.by(Role::HeadOfService).get("/overdue-children").ok().await["summary"].take()
    }
}

pub(super) fn list_8(rows: &[String]) -> String {
    let heading = "Child Unique ID,Date of Birth,Date Started to be Looked After,Child's Legal Status,Start Date of Current Legal Status,\
        Placement Type,Start Date of Most Recent Placement,Date of Latest Statutory Review,What is the permanence plan for this child?,\
        Date Ceased to be Looked After,Reason Ceased to be Looked After";
    format!("{heading}\n{}\n", rows.join("\n"))
}

/// The header, episodes and reviews of a return.
pub(super) fn returned(child: &Value) -> [(&'static str, String); 3] {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let reference = text(&child["reference"]);
    let rows = |kind: &str, cells: &dyn Fn(&Value) -> String| -> String {
        let events = child["careEvents"].as_array().unwrap().iter().filter(|it| it["kind"] == kind);
        events.map(|it| format!("{reference},{},{}\n", text(&it["startedOn"]), cells(it))).collect()
    };
    let episodes = rows("episode", &|it| {
        let [start, status, place, end] =
            ["start", "legalStatus", "placement", "end"].map(|name| text(&it["details"][name]));
        format!("{start},{status},N1,{place},PR1,{},{end}", text(&it["endedOn"]))
    });
    [
        ("header.csv", format!("CHILD,SEX,DOB\n{reference},F,{}\n", text(&child["dateOfBirth"]))),
        (
            "episodes.csv",
            format!("CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n{episodes}"),
        ),
        (
            "reviews.csv",
            format!("CHILD,REVIEW,REVIEW_CODE\n{}", rows("review", &|_| "PN1".to_owned())),
        ),
    ]
}

/// A child of eight, in the form of a sync.
pub(super) fn with(reference: &str, events: &[Value]) -> Value {
    json!({ "id": reference, "reference": reference, "dateOfBirth": "2018-06-11", "careEvents": events })
}

/// An episode with its start, legal status and placement, such as `S C2 U6`. A dash leaves a code out.
pub(super) fn stay(from: &str, codes: &str) -> Value {
    let named = ["start", "legalStatus", "placement"].into_iter().zip(codes.split(' '));
    let details: Value = named.filter(|(_, code)| *code != "-").collect();
    json!({ "id": from, "kind": "episode", "startedOn": from, "details": details })
}

pub(super) fn held(on: &str) -> Value {
    review(on, on)
}

pub(super) fn plan(on: &str, option: &str) -> Value {
    json!({ "id": on, "kind": "permanence_plan", "startedOn": on, "details": { "option": option } })
}
