//! What the server works out from the records of a council that has no compiled plugin.

mod facts;
mod measures;

use std::collections::BTreeMap;
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_api::auth::Role;
use permanence_api::plugins::from_document;
use permanence_core::care::CollectionYear;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Callers, Client, TestApp};

const COUNCIL: &str = "/v1/councils/anytown";

struct Anytown(TestApp);

impl Callers for Anytown {
    fn by(&self, role: Role) -> Client {
        self.0.client("anytown", role)
    }
}

impl Anytown {
    async fn with(database: &TestDatabase, mut edition: Value, now: &str) -> Self {
        edition["edition"] = json!({ "id": "1", "title": "An invented policy" });
        let council = json!({ "code": "anytown", "name": "Anytown Council", "gss": "E06000099" });
        let document = json!({ "council": council, "editions": [edition] }).to_string();
        let councils = std::iter::once(Arc::new(from_document(&document).unwrap())).collect();
        Self(TestApp::with(database.clone(), councils, now, &[]).await)
    }

    /// Returns the id of the new record.
    async fn create(&self, role: Role, path: &str, body: Value) -> String {
        let created = self.post(role, path, body).if_match("*").created().await;
        let id = ["/id", "/made/0/id", "/decision/id", "/booking/id"]
            .iter()
            .find_map(|at| created.pointer(at));
        id.and_then(Value::as_str).unwrap_or_else(|| panic!("{created}")).to_owned()
    }

    /// Imports the returns of some years. Each line of `episodes` is `CHILD DOB DECOM RNE LS PLACE URN DEC REC`, with `-` for
    /// none; the last two can be left out.
    async fn import(&self, years: &[i32], episodes: &str, matches: &[(&str, &str)]) {
        let day = |text: &str| text.parse::<NaiveDate>().unwrap();
        let written = |text: &str| day(text).format("%d/%m/%Y").to_string();
        let mut files = Vec::new();
        for year in years.iter().map(|year| CollectionYear::starting(*year)) {
            let mut header = BTreeMap::new();
            let mut rows = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,URN\n".to_owned();
            let mut adoptions = "CHILD,DATE_INT,DATE_MATCH,FOSTER_CARE\n".to_owned();
            for line in episodes.trim().lines() {
                let cells: Vec<&str> = line.split_whitespace().collect();
                let [child, born, from, start, status, place, home] = cells[..7] else { panic!() };
                let end = cells.get(7).filter(|end| day(end) <= year.last_day());
                if day(from) > year.last_day() || end.is_some_and(|it| day(it) < year.first_day()) {
                    continue;
                }
                let (to, why) = end.map_or((String::new(), ""), |end| (written(end), cells[8]));
                let (from, home) = (written(from), home.trim_matches('-'));
                rows +=
                    &format!("{child},{from},{start},{status},N1,{place},PR1,{to},{why},{home}\n");
                header.insert(child, format!("{child},F,{}\n", written(born)));
                if ["E11", "E12"].contains(&why) {
                    let on = written(matches.iter().find(|it| it.0 == child).unwrap().1);
                    adoptions += &format!("{child},{on},{on},{}\n", u8::from(place == "A5"));
                }
            }
            let header = format!("CHILD,SEX,DOB\n{}", header.into_values().collect::<String>());
            for (name, text) in [("header", header), ("episodes", rows), ("ad1", adoptions)] {
                files.push(json!({ "name": format!("{name} {year}.csv"), "content": text }));
            }
        }
        let body = json!({ "kind": "ssda903", "files": files });
        let sent = self.post(Role::IntegrationClient, "/imports", body).await.expect(202);
        let done = self.by(Role::HeadOfService).follow(&sent).await;
        assert_eq!(done["result"]["rowsNotUsed"], 0, "{done}");
    }
}
