//! A refresh never loses a child: faulty files keep what is stored, and corrections survive good ones.

mod april;
mod corrections;
mod faults;
mod following;
mod handovers;
mod lists;
mod newest;
mod series;
mod values;

use std::collections::BTreeMap;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Callers, Day};

const HEADER: &str = "CHILD,SEX,DOB\n";
const EPISODES: &str =
    "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,URN\n";
const REVIEWS: &str = "CHILD,REVIEW,REVIEW_CODE\n";
const DECISIONS: &str = "CHILD,DATE_PLACED,DATE_PLACED_CEASED,REASON_PLACED_CEASED\n";

/// The files of one import, by name.
#[derive(Debug, Clone, Default)]
struct Files(BTreeMap<String, String>);

/// The return of a small council. K1 has waited too long on a placement order, and K3 has gone home.
fn good() -> Files {
    Files::default()
        .with("header.csv", HEADER, "K1,F,2020-06-14\nK2,M,2022-10-21\nK3,M,2011-02-17\nK4,F,2015-08-19\n")
        .with("episodes.csv", EPISODES, "K1,2025-01-13,S,C1,N1,U6,PR1,2025-05-19,X1\nK1,2025-05-19,L,E1,N1,U6,PR1,,\n\
            K2,2025-06-16,S,C2,N1,U6,PR1,,\nK3,2025-04-14,S,V2,N1,U6,PR4,2025-10-20,E4A\nK4,2024-11-18,S,C2,N1,P1,PR0,,\n")
        .with("reviews.csv", REVIEWS, "K1,2025-04-24,PN1\nK1,2025-08-14,PN1\nK2,2025-07-03,PN0\nK2,2025-09-25,PN0\n\
            K3,2025-05-02,PN1\nK4,2025-08-28,PN1\nK1,2026-01-22,PN1\n")
        .with("decisions.csv", DECISIONS, "K1,2025-04-03,,\n")
}

impl Files {
    fn with(mut self, name: &str, heading: &str, rows: &str) -> Self {
        self.0.insert(name.to_owned(), format!("{heading}{rows}"));
        self
    }

    fn replace(mut self, from: &str, to: &str) -> Self {
        self.0.values_mut().for_each(|text| *text = text.replace(from, to));
        self
    }

    fn rows(mut self, change: impl Fn(&mut Vec<&str>)) -> Self {
        for text in self.0.values_mut() {
            let mut rows: Vec<&str> = text.split_inclusive('\n').collect();
            let heading = rows.remove(0);
            change(&mut rows);
            *text = format!("{heading}{}", rows.concat());
        }
        self
    }

    fn without(self, text: &str) -> Self {
        self.rows(|rows| rows.retain(|row| !row.contains(text)))
    }

    fn under(self, folder: &str) -> Self {
        Self(self.0.into_iter().map(|(name, text)| (format!("{folder}/{name}"), text)).collect())
    }

    fn and(mut self, other: Self) -> Self {
        self.0.extend(other.0);
        self
    }
}

/// A finished import with its report.
#[derive(Debug)]
struct Report {
    import: Value,
    lines: Vec<Value>,
}

impl Report {
    /// The columns or members of the lines of a rule, sorted.
    fn members(&self, rule: &str) -> Vec<&str> {
        let lines = self.lines.iter().filter(|line| line["rule"] == rule);
        let mut members: Vec<_> = lines.map(|line| line["column"].as_str().unwrap_or("")).collect();
        members.sort_unstable();
        members
    }

    #[track_caller]
    fn line(&self, rule: &str) -> &Value {
        let line = self.lines.iter().find(|line| line["rule"] == rule);
        line.unwrap_or_else(|| panic!("no {rule} in {:#?}", self.lines))
    }

    /// The number of changes to cases and care events.
    fn changes(&self) -> u64 {
        let totals = self.import["result"].as_object().unwrap().iter();
        let totals =
            totals.filter(|(name, _)| name.starts_with("cases") || name.starts_with("events"));
        totals.filter_map(|(_, number)| number.as_u64()).sum()
    }
}

struct Council(Day);

impl Council {
    async fn on(database: &TestDatabase) -> Self {
        Self(Day::at(database, "bradford", "2026-07-01T09:00:00Z").await)
    }

    async fn import(&self, files: &Files) -> Report {
        self.send(files, false).await
    }

    async fn send(&self, files: &Files, confirm: bool) -> Report {
        let files: Vec<_> =
            files.0.iter().map(|(name, text)| json!({ "name": name, "content": text })).collect();
        let body = json!({ "kind": "ssda903", "confirm": confirm, "files": files });
        let import = self.0.by(Role::IntegrationClient).import(&body).await;
        let lines =
            self.list(&format!("/imports/{}/issues?", import["id"].as_str().unwrap())).await;
        Report { import, lines }
    }

    async fn undo(&self, report: &Report) {
        crate::imports::sources::undo(&self.0, &report.import).await;
    }

    async fn list(&self, path: &str) -> Vec<Value> {
        let path = format!("{path}limit=200");
        let page = self.0.get(Role::HeadOfService, &path).ok().await;
        assert!(page["nextCursor"].is_null(), "{path}");
        page["items"].as_array().unwrap().clone()
    }

    async fn case(&self, reference: &str) -> Value {
        self.list(&format!("/cases?reference={reference}&")).await.pop().unwrap_or_default()
    }

    async fn path(&self, reference: &str) -> String {
        format!("/cases/{}", self.case(reference).await["id"].as_str().unwrap())
    }

    async fn edit(&self, path: &str, change: Value) {
        self.0.by(Role::HeadOfService).edit(path, change).await.expect(200);
    }

    /// All cases and their care events, without ids and times.
    async fn records(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for case in self.list("/cases?").await {
            lines.push(text(
                &case,
                &["reference", "status", "closedOn", "dateOfBirth", "team", "socialWorker"],
            ));
            let events =
                self.list(&format!("/cases/{}/care-events?", case["id"].as_str().unwrap())).await;
            for event in events.iter().filter(|event| event["withdrawnOn"].is_null()) {
                let event = text(event, &["kind", "startedOn", "endedOn", "details"]);
                lines.push(format!("{} {event}", case["reference"]));
            }
        }
        lines.sort();
        lines
    }

    /// The findings that count as known on a day.
    async fn findings(&self, as_of: &str) -> Vec<String> {
        let items = self.list(&format!("/exceptions?asOf={as_of}&")).await;
        let known = items.iter().filter(|item| item["finding"]["certainty"] != "cannot_be_known");
        let line = |item: &Value| {
            format!(
                "{} {}",
                item["reference"],
                text(&item["finding"], &["code", "dueOn", "certainty"])
            )
        };
        let mut lines: Vec<String> = known.map(line).collect();
        lines.sort();
        lines
    }

    /// The last day of the data behind a child's time in care.
    async fn known_on(&self, reference: &str) -> Value {
        let path = format!("{}/facts/becameLookedAfterOn", self.path(reference).await);
        self.0.get(Role::HeadOfService, &path).ok().await["knownOn"].clone()
    }
}

fn text(record: &Value, names: &[&str]) -> String {
    names.iter().map(|name| record[name].to_string()).collect::<Vec<_>>().join(" ")
}
