//! A child follows their new worker to that worker's team, and the former worker loses them.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Council, Files, good};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers as _, id};

fn staff() -> Files {
    let rows = "sam,Sam Madeup,north,4101\nmax,Max Madeup,south,4102\nkit,Kit Madeup,,4103\n";
    Files::default().with("staff.csv", "User ID,Name,Team,Registration number\n", rows)
}

/// List 8 of a day in June.
fn list(day: u32, team: &str, worker: &str) -> Files {
    let heading = "Child Unique ID,Date of Birth,Date Started to be Looked After,Child's Legal Status,\
        Date of Latest Statutory Review,Date Ceased to be Looked After,Allocated Team,Allocated Worker\n";
    let rows = format!("K1,2020-06-14,2025-01-13,E1,2026-01-22,,{team},{worker}\n");
    Files::default().with("list 8.csv", heading, &rows).under(&format!("2026-06-{day:02}"))
}

/// Files in which a worker has had K1 since a day in March, without a team.
type Source = fn(u32, &str) -> Files;

const SOURCES: [Source; 4] = [
    |day, worker| list(day, "", worker),
    |day, worker| {
        let row = format!("K1,{worker},2026-03-{day:02},\n");
        good().with("workers.csv", "CHILD,SW_ID,SW_DECOM,SW_DEC\n", &row)
    },
    |day, worker| {
        let heading = "invo_person_id,invo_professional_id,invo_professional_role_id,invo_professional_team,\
            invo_involvement_start_date,invo_involvement_end_date\n";
        let row = format!("K1,{worker},CW,,2026-03-{day:02},\n");
        Files::default().with("workers.csv", heading, &row).under(&format!("2026-06-{day:02}"))
    },
    |day, worker| {
        let row = format!("K1,{worker},,2026-03-{day:02}\n");
        Files::default().with("allocations.csv", "reference,socialWorker,team,startedOn\n", &row)
    },
];

impl Council {
    /// K1's worker and team, and the number of tasks with this code that the head of service can see.
    async fn after(&self, files: &Files, code: &str) -> Value {
        self.import(files).await;
        let (case, tasks) =
            (self.case("K1").await, self.list(&format!("/tasks?code={code}&")).await);
        json!([case["socialWorker"], case["team"], tasks.len()])
    }
}

#[tokio::test]
async fn with_each_source_the_child_takes_the_team_of_their_new_worker() {
    for (number, source) in SOURCES.into_iter().enumerate() {
        let council = Council::on(&TestDatabase::sqlite()).await;
        council.import(&good().and(staff())).await;
        let after = async |day, worker| council.after(&source(day, worker), "allocate_team").await;
        assert_eq!(after(2, "4101").await, json!(["sam", "north", 0]), "{number}");
        assert_eq!(after(3, "4102").await, json!(["max", "south", 0]), "{number}");
        for _ in 0..2 {
            assert_eq!(after(4, "4103").await, json!(["kit", null, 1]), "{number}");
        }
        assert_eq!(council.list("/tasks?mine=true&code=allocate_team&").await.len(), 1);
        council.edit(&council.path("K1").await, json!({ "team": "west" })).await;
        assert_eq!(after(4, "4103").await, json!(["kit", "west", 0]), "{number}");
        assert_eq!(after(5, "4101").await, json!(["sam", "north", 0]), "{number}");
    }
}

on_both_databases!(
    async fn a_council_without_teams_is_asked_for_none(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&staff().replace("north", "").replace("south", "")).await;
        for (day, number, worker) in [(1, "4101", "sam"), (8, "4102", "max")] {
            let found = council.after(&list(day, "", number), "allocate_team").await;
            assert_eq!(found, json!([worker, null, 0]));
        }
    }

    async fn another_sources_id_for_the_worker_takes_no_team_away(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&list(1, "Moor", "Sam Madeup")).await;
        let returned = SOURCES[2](8, "4101").replace("2026-03-08", "2026-06-05");
        assert_eq!(council.after(&returned, "allocate_team").await, json!(["4101", "Moor", 0]));
    }

    async fn a_new_name_in_list_8_takes_the_case_from_the_former_worker(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&staff()).await;
        let after = async |day, worker| {
            council.after(&list(day, "north", worker), "allocate_social_worker").await
        };
        assert_eq!(after(1, "Sam Madeup").await, json!(["sam", "north", 0]));
        for day in [2, 3] {
            assert_eq!(after(day, "Robin Newcome").await, json!(["Robin Newcome", "north", 1]));
        }
        let (path, app) = (council.path("K1").await, &council.0.app);
        app.user("bradford", "sam", Role::SocialWorker, &[]).get(&path).await.expect(404);
        let manager = app.user("bradford", "jo", Role::TeamManager, &["north"]);
        assert_eq!(manager.all("/tasks?mine=true&code=allocate_social_worker").await.len(), 1);

        // The manager's choice lasts while the list repeats the name.
        manager.edit(&path, json!({ "socialWorker": "kit" })).await.expect(200);
        assert_eq!(after(4, "Robin Newcome").await, json!(["kit", "north", 0]));
        assert_eq!(after(5, "Ash Later").await, json!(["Ash Later", "north", 1]));
        let rows = "ash,Ash Later\n";
        council.import(&Files::default().with("staff.csv", "User ID,Name\n", rows)).await;
        assert_eq!(after(6, "Ash Later").await, json!(["ash", "north", 0]));
    }

    async fn a_redacted_row_of_list_8_returns_only_once_it_is_corrected(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&list(1, "north", "sam")).await;
        let (path, day) = (council.path("K1").await, &council.0);
        let rows = async || {
            let export = day.get(Role::HeadOfService, &format!("{path}/export")).ok().await;
            let records = export["records"].as_array().unwrap().iter();
            records.filter(|it| it["kind"] == "source_facts").cloned().collect::<Vec<_>>()
        };
        let body = json!({ "caseId": council.case("K1").await["id"], "scope": "record",
            "recordId": rows().await[0]["id"], "reason": "wrong_child" });
        let asked = day.post(Role::DataProtectionOfficer, "/redactions", body).created().await;
        let decision = format!("/redactions/{}/decision", id(&asked));
        day.post(Role::HeadOfService, &decision, json!({ "status": "approved" })).ok().await;

        council.import(&list(8, "north", "sam")).await.line("data_redacted");
        assert!(rows().await.is_empty());
        assert_eq!(council.case("K1").await["status"], "open");
        let report = council.import(&list(15, "north", "sam").replace("E1", "C2")).await;
        assert!(report.members("data_redacted").is_empty() && rows().await.len() == 1);
    }
);
