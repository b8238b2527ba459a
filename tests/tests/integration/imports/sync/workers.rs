//! A source can name a worker by any id of their person record.

use super::*;
use crate::on_both_servers;

const GUID: &str = "7c9e6679-7425-40de-944b-e07fc1f90ae7";

async fn worker_of(app: &TestApp, reference: &str) -> Value {
    head(app).find_case(reference).await["socialWorker"].take()
}

/// Imports a return in which a worker was allocated on a day. Returns the rules of its issues.
async fn allocate(app: &TestApp, number: &str, day: &str) -> Vec<Value> {
    let episodes =
        "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n7,06/05/2025,S,C2,N1,U6,PR1,,\n";
    let workers = format!("CHILD,SW_ID,SW_DECOM,SW_DEC,SW_REASON\n7,{number},{day},,MANAGE\n");
    let files = [("episodes.csv", episodes), ("sw_episodes.csv", &workers)].map(
        |(name, content)| json!({ "name": name, "content": content, "collectionYear": "2025-26" }),
    );
    let import = system(app).import_files(files).await;
    let issues =
        system(app).all(&format!("/imports/{}/issues", import["id"].as_str().unwrap())).await;
    issues.into_iter().map(|mut it| it["rule"].take()).collect()
}

on_both_servers!(
    async fn a_sync_names_a_worker_by_any_id(app: &TestApp) {
        let person = json!({ "reference": GUID, "name": "Rowan Example", "kind": "staff" });
        system(app).put("/external/lcs/people/W-17", person).ok().await;
        for (sent, stored) in
            [(GUID.to_uppercase().as_str(), GUID), ("W-18", "W-18"), ("W-17", GUID)]
        {
            let mut child = child(1);
            child["socialWorker"] = sent.into();
            let is_unknown = issues(&sync(app, &child).await) == ["person_unknown socialWorker"];
            assert_eq!((worker_of(app, "CH-1").await, is_unknown), (json!(stored), stored != GUID));
        }
    }

    async fn a_sync_without_teams_takes_that_of_the_new_worker(app: &TestApp) {
        head(app).person("sw-1", "Rowan Example").set("team", "north").create().await;
        head(app).person("sw-2", "Linden Example").set("team", "south").create().await;
        let allocate = async |worker: &str, team: Value| {
            let mut child = child(1);
            (child["socialWorker"], child["team"]) = (worker.into(), team);
            sync(app, &child).await;
            let tasks = head(app).all("/tasks?mine=true&code=allocate_team").await;
            (head(app).find_case("CH-1").await["team"].take(), tasks.len())
        };
        assert_eq!(allocate("sw-1", Value::Null).await, (json!("north"), 0));
        assert_eq!(allocate("sw-2", Value::Null).await, (json!("south"), 0));
        assert_eq!(allocate("sw-3", Value::Null).await, (Value::Null, 1));
        assert_eq!(allocate("sw-3", Value::Null).await, (Value::Null, 1));
        assert_eq!(allocate("sw-1", json!("west")).await, (json!("west"), 0));
    }

    async fn a_new_registration_number_takes_the_case_from_the_former_worker(app: &TestApp) {
        let staff = "userId,name,registrationNumber\nsw-1,Rowan Example,SW100001\nsw-2,Linden Example,SW100002\n";
        system(app).import_files([json!({ "name": "staff.csv", "content": staff })]).await;
        for (number, day, wanted) in [
            ("SW100001", "06/05/2025", "sw-1"),
            ("SW999999", "01/09/2025", "SW999999"),
            ("SW100002", "01/10/2025", "sw-2"),
        ] {
            let is_reported = allocate(app, number, day).await.contains(&json!("person_unknown"));
            assert_eq!(
                (worker_of(app, "7").await, is_reported),
                (json!(wanted), number == "SW999999")
            );
        }
    }
);
