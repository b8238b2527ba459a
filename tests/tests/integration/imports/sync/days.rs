//! A sync says what its system knew on its day, and is recorded as an import.

use std::sync::atomic::{AtomicI64, Ordering};

use chrono::NaiveDate;
use permanence_api::clock::Clock;

use super::*;
use crate::databases::TestDatabase;
use crate::imports::texts;
use crate::support::councils;
use crate::{on_both_databases, on_both_servers};

/// A server on 25 February 2026, and the function that changes its day.
pub(super) async fn server(database: &TestDatabase) -> (TestApp, impl Fn(&str)) {
    let now: &'static AtomicI64 = Box::leak(Box::default());
    let set = move |day: &str| {
        let noon = day.parse::<NaiveDate>().unwrap().and_hms_opt(12, 0, 0).unwrap();
        now.store(noon.and_utc().timestamp(), Ordering::SeqCst);
    };
    set("2026-02-25");
    (TestApp::with_clock(database.clone(), councils(), Clock::Moved(now), &[]).await, set)
}

on_both_databases!(
    async fn a_stopped_job_is_missing_data_until_it_runs_again(database: &TestDatabase) {
        let (app, set_day) = server(database).await;
        let mut child = child(1);
        child["careEvents"] = json!([episode("1", "2026-02-25")]);
        let night = json!({ "cases": [child], "completeKinds": ["review"] });
        send(&app, night.clone()).await;
        set_day("2026-04-20");
        let list = async || {
            let page = head(&app).get("/overdue-children").ok().await;
            json!(["overdueInLaw", "knownTo"].map(|it| &page["summary"][it]))
        };
        assert_eq!(list().await, json!([0, "2026-02-25"]));
        assert_eq!(head(&app).all("/overdue-children?fact=recordsKnownTo").await.len(), 1);
        let before = feed_length(&app).await;
        assert_eq!(send(&app, night).await[0]["status"], "unchanged");
        assert_eq!(feed_length(&app).await, before);
        assert_eq!(list().await, json!([1, "2026-04-20"]));
    }

    async fn files_go_on_where_a_sync_has_stopped(database: &TestDatabase) {
        let (app, set_day) = server(database).await;
        let path = case_path(&sync(&app, &child(1)).await);
        let state = async || {
            let facts = head(&app).all(&format!("{path}/facts")).await;
            let status = facts.iter().find(|it| it["name"] == "legalStatus").unwrap();
            json!([head(&app).get(&path).ok().await["socialWorker"], status["value"]])
        };
        let synced = json!(["sw-1", "care_order"]);
        for (day, expected) in
            [("2026-02-27", &synced), ("2026-03-09", &json!(["sw-2", "placement_order"]))]
        {
            set_day(day);
            let list = format!(
                "Child Unique ID,Date Started to be Looked After,Child's Legal Status,Allocated Worker,Date of Latest Statutory Review,\
                 Date Ceased to be Looked After\nCH-1,2025-10-01,E1,sw-2,{day},\n"
            );
            system(&app).import_files(texts(&[(&format!("list 8 {day}.csv"), &list)])).await;
            assert_eq!(state().await, *expected, "{day}");
        }
        sync(&app, &child(1)).await;
        assert_eq!(state().await, synced);
    }
);

on_both_servers!(
    async fn staff_can_list_each_request_with_its_issues(app: &TestApp) {
        let person = json!({ "reference": "sw-104", "name": "Robin Example", "kind": "staff" });
        system(app).put("/external/lcs/people/104", person).ok().await;
        let mut first = child(1);
        first["socialWorker"] = "104".into();
        let results = send(app, json!({ "cases": [first, child(2)] })).await;
        assert!(system(app).all("/imports").await.is_empty());
        let [run] = &system(app).all("/imports?system=lcs").await[..] else { panic!() };
        assert_eq!([&run["result"]["casesCreated"], &run["result"]["warnings"]], [2, 1]);
        let path = format!("/imports/{}", run["id"].as_str().unwrap());
        let [issue] = &system(app).all(&format!("{path}/issues")).await[..] else { panic!() };
        let found = json!(["rule", "row", "caseId"].map(|it| &issue[it]));
        assert_eq!(found, json!(["person_unknown", 2, results[1]["caseId"]]));
        assert_eq!(run["operations"], json!([]));
        let chain =
            app.client("derby", Role::Auditor).get("/audit-chain?compareRecords=true").ok().await;
        assert_eq!(chain["intact"], true, "{chain}");

        correct(app, &case_path(&results[0]), json!({ "team": "south" })).await;
        assert_eq!(system(app).all("/events?recordKind=case").await.len(), 3);
        assert_eq!(system(app).all("/events?recordKind=case&byOthers=true").await.len(), 1);
        system(app).get("/events?recordKind=child").await.expect(400);
    }
);
