//! A nightly SSD extract keeps the care history and the findings right.

mod corrections;
#[cfg(unix)]
mod export;
mod following;
mod guards;
mod links;
mod mosaic;
mod numbers;
mod officers;
mod open_rows;
mod optional_tables;
mod options;
mod plan_days;
mod plans;
mod real_tables;
mod references;
mod restrictions;
mod resumed;
mod six_years;
#[cfg(unix)]
mod sqlcmd;
mod unchanged;

use std::collections::BTreeMap;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Callers, Client, TestApp, councils, text};

const TODAY: &str = "2026-03-16";

/// The tables of one extract, by name.
#[derive(Debug, Clone)]
struct Extract(BTreeMap<&'static str, String>);

/// S1 has had one review, S2 waits for adoption, S3 has been in care for long, and S4's first review is due by 5 March.
fn extract() -> Extract {
    let tables = [
        (
            "person",
            "pers_person_id,pers_forename,pers_surname,pers_sex,pers_dob\n\
            S1,Wren,Testwood,F,2019-04-09\nS2,Ash,Madeup,M,2022-10-21\nS3,Fern,Sample,F,2012-02-17\nS4,SSD_PH,Example,M,2015-08-19\n",
        ),
        (
            "episodes",
            "clae_cla_episode_id,clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,\
            clae_cla_episode_ceased_date,clae_cla_episode_ceased_reason\n\
            e11,S1,c1,2025-12-01,S,,\ne21,S2,c2,2025-01-06,S,2025-06-02,X1\ne22,S2,c2,2025-06-02,L,,\n\
            e31,S3,c3,2023-05-02,S,,\ne41,S4,c4,2026-02-05,S,,\n",
        ),
        (
            "statuses",
            "lega_person_id,lega_legal_status,lega_legal_status_start_date,lega_legal_status_end_date\n\
            S1,V2,2025-12-01,\nS2,C1,2025-01-06,2025-06-02\nS2,E1,2025-06-02,\nS3,C2,2023-05-02,\nS4,V2,2026-02-05,\n",
        ),
        (
            "reviews",
            "clar_cla_review_id,clar_cla_id,clar_cla_review_date,clar_cla_review_cancelled,clar_cla_review_participation\n\
            r11,c1,2025-12-19,N,PN1\nr21,c2,2025-01-28,N,PN0\nr22,c2,2025-04-22,N,PN0\nr23,c2,2025-10-14,N,PN0\nr31,c3,2026-02-10,N,PN1\n",
        ),
        (
            "permanence",
            "perm_table_id,perm_person_id,perm_adm_decision_date,perm_placement_order_date,perm_matched_date,perm_decision_reversed_date\n\
            p21,S2,2025-05-12,2025-06-02,2026-01-20,\np31,S3,2024-01-15,,,2024-09-09\n",
        ),
        (
            "plans",
            "lacp_person_id,lacp_cla_care_plan_start_date,lacp_cla_care_plan_end_date,lacp_cla_care_plan_json\n\
            S1,2025-12-18,,\"{\"\"RETURN6M\"\": \"\"Y\"\"}\"\nS3,2024-09-10,,\"{\"\"LTFOST18\"\": \"\"Y\"\"}\"\n",
        ),
        (
            "involvements",
            "invo_involvements_id,invo_person_id,invo_professional_id,invo_professional_role_id,invo_professional_team,\
            invo_involvement_start_date,invo_involvement_end_date\n\
            i11,S1,worker-1,Allocated Worker,north,2025-12-01,\ni21,S2,worker-2,Allocated Worker,north,2025-01-06,\n",
        ),
    ];
    Extract(tables.into_iter().map(|(name, text)| (name, text.to_owned())).collect())
}

impl Extract {
    fn replace(mut self, from: &str, to: &str) -> Self {
        assert!(self.0.values().any(|text| text.contains(from)), "{from}");
        self.0.values_mut().for_each(|text| *text = text.replace(from, to));
        self
    }

    /// Without the rows that contain one of these texts.
    fn without(mut self, texts: &[&str]) -> Self {
        for text in self.0.values_mut() {
            let rows = text.split_inclusive('\n');
            *text = rows.filter(|row| !texts.iter().any(|it| row.contains(it))).collect();
        }
        self
    }

    fn add(mut self, table: &'static str, row: &str) -> Self {
        self.0.get_mut(table).unwrap().push_str(&format!("{row}\n"));
        self
    }

    fn write(&self, folder: &std::path::Path) {
        std::fs::create_dir_all(folder).unwrap();
        for (name, text) in &self.0 {
            std::fs::write(folder.join(format!("{name}.csv")), text).unwrap();
        }
    }

    /// The files, in a folder that is named by a day in March.
    fn files(&self, day: u32) -> Vec<Value> {
        let file = |(name, text)| json!({ "name": format!("2026-03-{day:02}/{name}.csv"), "content": text });
        self.0.iter().map(file).collect()
    }
}

/// A finished import with its report.
#[derive(Debug)]
struct Report {
    import: Value,
    lines: Vec<Value>,
}

impl Report {
    #[track_caller]
    fn line(&self, rule: &str) -> &Value {
        let line = self.lines.iter().find(|line| line["rule"] == rule);
        line.unwrap_or_else(|| panic!("no {rule} in {:#?}", self.lines))
    }

    fn has(&self, rule: &str) -> bool {
        self.lines.iter().any(|line| line["rule"] == rule)
    }

    /// The rules of its errors and warnings, apart from the columns that these small tables lack.
    fn problems(&self) -> Vec<String> {
        let lines = self.lines.iter().filter(|it| it["severity"] != "notice");
        lines.map(|it| text(&it["rule"])).filter(|rule| rule != "column_missing").collect()
    }

    /// Checks the numbers of care events that were created, changed and withdrawn.
    #[track_caller]
    fn expect(self, events: [u64; 3]) -> Self {
        let names = ["eventsCreated", "eventsChanged", "eventsWithdrawn"];
        let counts = names.map(|name| self.import["result"][name].as_u64().unwrap());
        assert_eq!(counts, events, "{:#?}", self.lines);
        self
    }
}

struct Council(TestApp);

impl Callers for Council {
    fn by(&self, role: Role) -> Client {
        self.0.client("bradford", role)
    }
}

impl Council {
    async fn empty(database: &TestDatabase, settings: &[(&str, &str)]) -> Self {
        let now = format!("{TODAY}T09:00:00Z");
        Self(TestApp::with(database.clone(), councils(), &now, settings).await)
    }

    /// After the complete extract of 2 March.
    async fn on(database: &TestDatabase) -> Self {
        let council = Self::empty(database, &[]).await;
        council.complete(&extract(), 2).await.expect([12, 0, 0]);
        council
    }

    async fn complete(&self, extract: &Extract, day: u32) -> Report {
        self.send(extract.files(day), &["complete"]).await
    }

    async fn partial(&self, extract: &Extract, day: u32) -> Report {
        self.send(extract.files(day), &[]).await
    }

    async fn send(&self, files: Vec<Value>, switches: &[&str]) -> Report {
        let mut body = json!({ "kind": "ssd", "files": files });
        switches.iter().for_each(|name| body[*name] = json!(true));
        let import = self.by(Role::IntegrationClient).import(&body).await;
        assert!(import["finishedAt"].is_string(), "{import}");
        let lines = self.list(&format!("/imports/{}/issues?", text(&import["id"]))).await;
        Report { import, lines }
    }

    async fn undo(&self, report: &Report) {
        self.by(Role::IntegrationClient)
            .undo_import(&report.import, "The export had a filter.")
            .await;
    }

    async fn restrict(&self, reference: &str) {
        let path = format!("{}/restriction", self.path(reference).await);
        let body = json!({ "restricted": true, "reason": "A relative works here." });
        self.put(Role::HeadOfService, &path, body).if_match("*").await.expect(200);
    }

    async fn list(&self, path: &str) -> Vec<Value> {
        self.get(Role::HeadOfService, &format!("{path}limit=200")).items().await
    }

    async fn case(&self, reference: &str) -> Value {
        self.list(&format!("/cases?reference={reference}&")).await.pop().unwrap_or_default()
    }

    async fn path(&self, reference: &str) -> String {
        format!("/cases/{}", text(&self.case(reference).await["id"]))
    }

    async fn edit(&self, path: &str, change: Value) {
        self.by(Role::HeadOfService).edit(path, change).await.expect(200);
    }

    /// A child's care events of a kind that are not withdrawn, earliest first.
    async fn events(&self, reference: &str, kind: &str) -> Vec<Value> {
        let mut events = self.list(&format!("{}/care-events?", self.path(reference).await)).await;
        events.retain(|event| event["kind"] == kind && event["withdrawnOn"].is_null());
        events.sort_by_key(|event| event["startedOn"].to_string());
        events
    }

    async fn days(&self, reference: &str, kind: &str) -> Vec<String> {
        self.events(reference, kind).await.iter().map(|it| text(&it["startedOn"])).collect()
    }

    /// The value of a fact; `None` if it is unknown.
    async fn fact(&self, reference: &str, name: &str) -> Option<Value> {
        let path = format!("{}/facts/{name}", self.path(reference).await);
        self.get(Role::HeadOfService, &path).await.json().get("value").cloned()
    }

    /// The law's findings on a child's reviews on a day in March.
    async fn overdue(&self, reference: &str, day: u32) -> Vec<String> {
        let id = text(&self.case(reference).await["id"]);
        let items = self.list(&format!("/exceptions?caseId={id}&asOf=2026-03-{day:02}&")).await;
        let lines = items.iter().filter_map(|item| {
            let code = item["finding"]["code"].as_str()?.strip_prefix("statutory_")?;
            let certainty = text(&item["finding"]["certainty"]);
            let is_ordinary = ["first_review_overdue", "second_review_overdue", "review_overdue"];
            is_ordinary.contains(&code).then(|| format!("{code} {certainty}"))
        });
        lines.collect()
    }

    /// The number of events in the feed that are not about an import itself.
    async fn feed(&self) -> usize {
        let events = self.get(Role::IntegrationClient, "/events?limit=200").items().await;
        assert!(events.len() < 200);
        events.iter().filter(|event| !text(&event["type"]).contains("import")).count()
    }
}
