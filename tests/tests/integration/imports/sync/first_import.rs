//! Without `steps_tracked_from`, a child who is only in files is checked from the council's first import of children.

use super::pilot::{list_8, stay, with};
use super::*;
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{compiled, text};

const RULEBOOK: &str = "
format: 2
council: { code: anytown, name: Anytown Council, gss: E06000099 }
panels:
  permanence_panel:
    chair: head_of_service
    members: [member]
    hears: { permanence_plan_tracking: [] }
    outcomes: [agreed, not_agreed, deferred]
clauses:
  - id: ANY-01
    says: The panel hears each child within four weeks of the start of care.
    due: { within: 4 weeks, of: became_looked_after_on, met_by: { heard_at: permanence_panel } }
";

/// The hearings are due on 29 January, 19 February and 20 March.
const CHILDREN: [(&str, &str); 3] =
    [("JANUARY", "2026-01-01"), ("FEBRUARY", "2026-01-22"), ("MARCH", "2026-02-20")];

/// A server that has just started.
struct Server {
    app: TestApp,
    day: &'static str,
}

impl Server {
    async fn on(database: &TestDatabase, day: &'static str, settings: &[(&str, &str)]) -> Self {
        let (rules, now) = (compiled("anytown", RULEBOOK), format!("{day}T09:00:00Z"));
        Self { app: TestApp::with(database.clone(), rules, &now, settings).await, day }
    }

    fn system(&self) -> Client {
        self.app.client("anytown", Role::IntegrationClient)
    }

    /// Imports today's list 8.
    async fn import(&self, dry_run: bool) -> Value {
        let in_care = CHILDREN.iter().filter(|(_, since)| *since <= self.day);
        let row = |(name, since): &(&str, &str)| {
            format!("{name},2018-06-11,{since},C2,{since},U6,{since},{},Return home,,", self.day)
        };
        let content = list_8(&in_care.map(row).collect::<Vec<_>>());
        let files = [json!({ "name": format!("{}/list 8.csv", self.day), "content": content })];
        self.system().import(&json!({ "kind": "ssda903", "dryRun": dry_run, "files": files })).await
    }

    /// The children whose hearing is overdue.
    async fn late(&self) -> Vec<String> {
        let head = self.app.client("anytown", Role::HeadOfService);
        let mut rows = head.all("/overdue-children?list=overdue").await;
        rows.retain(|row| {
            let further = row["furtherReasons"].as_array().unwrap();
            further.iter().chain([&row["reason"]]).any(|it| it["clauses"][0] == "ANY-01")
        });
        let mut names: Vec<String> = rows.iter().map(|row| text(&row["reference"])).collect();
        names.sort();
        names
    }
}

on_both_databases!(
    async fn the_first_import_of_children_gives_the_day(database: &TestDatabase) {
        let before = Server::on(database, "2026-01-26", &[]).await;
        before.import(true).await;
        let staff = json!({ "name": "staff.csv", "content": "User ID,Name\nsw-1,Jo Hazel\n" });
        before.system().import_files([staff]).await;

        let first = Server::on(database, "2026-02-02", &[]).await;
        first.import(false).await;
        assert_eq!(first.late().await, [""; 0]);

        // Another server has a list in its cache when the next import arrives.
        let (later, other) = (
            Server::on(database, "2026-04-01", &[]).await,
            Server::on(database, "2026-04-01", &[]).await,
        );
        assert!(!other.late().await.contains(&"MARCH".to_owned()));
        later.import(false).await;
        assert_eq!(later.late().await, ["FEBRUARY", "MARCH"]);
        assert_eq!(other.late().await, ["FEBRUARY", "MARCH"]);

        for (day, expected) in
            [("2026-03-01", &["MARCH"][..]), ("2026-01-01", &["FEBRUARY", "JANUARY", "MARCH"])]
        {
            let setting = [("PERMANENCE__COUNCILS__ANYTOWN__STEPS_TRACKED_FROM", day)];
            assert_eq!(Server::on(database, "2026-04-01", &setting).await.late().await, expected);
        }
    }

    async fn only_the_undo_of_the_first_import_removes_the_day(database: &TestDatabase) {
        let trial = Server::on(database, "2026-01-26", &[]).await;
        trial.system().undo_import(&trial.import(false).await, "It was a trial.").await;
        Server::on(database, "2026-02-02", &[]).await.import(false).await;
        let mistaken = Server::on(database, "2026-02-10", &[]).await;
        mistaken.system().undo_import(&mistaken.import(false).await, "The wrong file.").await;

        let later = Server::on(database, "2026-04-01", &[]).await;
        later.import(false).await;
        assert_eq!(later.late().await, ["FEBRUARY", "MARCH"]);
    }
);

#[tokio::test]
async fn a_synced_child_is_checked_from_their_first_sync() {
    let database = TestDatabase::sqlite();
    Server::on(&database, "2026-02-02", &[]).await.import(false).await;
    // The hearings are due on 19 February and 20 March.
    let children = [("EARLIER", "2026-01-22"), ("LATER", "2026-02-20")];
    let cases = children.map(|(name, since)| with(name, &[stay(since, "S C2 U6")]));
    for day in ["2026-03-02", "2026-04-01"] {
        let system = Server::on(&database, day, &[]).await;
        system.system().post("/external/lcs/cases", json!({ "cases": cases })).ok().await;
    }
    assert_eq!(Server::on(&database, "2026-04-01", &[]).await.late().await, ["LATER"]);
}
