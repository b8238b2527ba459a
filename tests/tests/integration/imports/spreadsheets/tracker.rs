//! One workbook with the staff and the tracker, week after week.

use super::*;
use crate::on_both_servers;

const STAFF: &str = "Our staff
Login|Full name|Email|Team|Left
sw-104|Rowan Ashdown|rowan@example.org|north|
sw-105|Sam Birch|sam@example.org|south|";

const TRACKER: &str = "Permanence tracker
Updated weekly
Child ID|First name|SW|ADM date|Comments
1001|Wren|Ashdown, Rowan||Settled
1002|Robin|SAM@example.org|45811|
1003||Unallocated|TBC|";

fn request(staff: &str, tracker: &str) -> Value {
    let sheets = [("Tracker", tracker), ("People", staff), ("Lists", "Yes\nNo")];
    let person = json!({ "userId": "Login", "name": "Full name", "email": "Email", "team": "Team", "leftOn": "Left" });
    json!({ "files": [workbook(&sheets)], "mapping": [
        { "table": "allocations", "sheet": "Tracker",
          "columns": { "reference": "Child ID", "givenName": "First name", "socialWorker": "SW" },
          "values": { "socialWorker": { "unallocated": "none" } } },
        { "table": "facts", "sheet": "Tracker", "columns": { "reference": "Child ID", "value": "ADM date" },
          "fixed": { "fact": "shobpaDecisionOn" }, "values": { "value": { "TBC": "" } } },
        { "table": "staff", "sheet": "People", "columns": person },
    ] })
}

async fn people(app: &TestApp) -> Vec<String> {
    let members = ["reference", "name", "team", "leftOn"];
    User::of(app, Role::PanelAdministrator).list("/people?includeLeft=true", &members).await
}

async fn decided_on(user: &User) -> Value {
    let path = format!("{}/facts/shobpaDecisionOn", user.path("/cases", "1002").await);
    user.0.get(&path).await.json()["value"].take()
}

/// The number of events, without those about imports themselves.
async fn events(app: &TestApp) -> usize {
    let all = User::of(app, Role::IntegrationClient).list("/events?limit=200", &["type"]).await;
    all.iter().filter(|kind| !kind.contains("import")).count()
}

on_both_servers!(
    async fn a_workbook_gives_a_social_worker_a_board(app: &TestApp) {
        let analyst = User::of(app, Role::DataAnalyst);
        let mut body = request(STAFF, TRACKER);
        body["files"].as_array_mut().unwrap().push(returns());
        body["dryRun"] = json!(true);
        let dry = analyst.import(body.clone()).await;
        assert!(analyst.cases().await.is_empty() && people(app).await.is_empty());

        body["dryRun"] = json!(false);
        let done = analyst.import(body).await;
        assert_eq!(done.import["result"], dry.import["result"]);
        assert_eq!((done.counts(), done.problems()), ([2, 3, 0], vec![]));
        assert_eq!(analyst.cases().await, ["001001 sw-104 north", "1002 sw-105 south", "1003 - -"]);
        assert_eq!(decided_on(&analyst).await, "2025-06-03");
        let worker = User::named(app, "sw-104", &[Role::SocialWorker], &[]);
        assert_eq!(worker.list("/cases", &["givenName"]).await, ["Wren"]);
        assert_eq!(worker.0.get("/overdue-children").ok().await["summary"]["checked"], 1);

        let notices = lines(&done.issues, &["file", "column", "rule"]);
        for unread in [
            "tracker.xlsx [Tracker] Comments column_unknown",
            "tracker.xlsx [Lists] - sheet_not_recognised",
        ] {
            assert!(notices.iter().any(|it| it == unread), "{notices:?}");
        }
    }

    async fn next_week_only_differences_are_written_and_corrections_stay(app: &TestApp) {
        let analyst = User::analyst(app).await;
        analyst.import(request(STAFF, TRACKER)).await;
        let before = events(app).await;
        let saved_again = analyst.import(request(STAFF, &TRACKER.replace("Settled", "Well"))).await;
        assert_eq!((saved_again.counts(), events(app).await), ([0, 0, 0], before));

        let admin = User::of(app, Role::PanelAdministrator);
        let correction = json!({ "socialWorker": "sw-200", "givenName": "Wrenna" });
        admin.0.edit(&admin.path("/cases", "001001").await, correction).await.expect(200);
        admin
            .0
            .edit(&admin.path("/people", "sw-104").await, json!({ "name": "Rowan Oak" }))
            .await
            .expect(200);
        let staff = STAFF.replace("south|", "east|31/03/2026");
        let tracker = TRACKER
            .replace("Ashdown, Rowan", "sw-104")
            .replace("45811", "04/06/2025")
            .replace("Unallocated", "Sam Birch");
        let done = analyst.import(request(&staff, &tracker)).await;
        assert_eq!(
            done.problems(),
            ["3 Full name correction_kept", "4 SW correction_kept", "4 First name correction_kept"]
        );
        assert_eq!(
            analyst.cases().await,
            ["001001 sw-200 north", "1002 sw-105 east", "1003 sw-105 east"]
        );
        assert_eq!(
            people(app).await,
            ["sw-104 Rowan Oak north -", "sw-105 Sam Birch east 2026-03-31"]
        );
        assert_eq!(decided_on(&analyst).await, "2025-06-04");
    }

    async fn imports_are_undone_in_turn_and_can_be_repeated(app: &TestApp) {
        let analyst = User::analyst(app).await;
        let first = analyst.import(request(STAFF, TRACKER)).await;
        let after_first = (analyst.cases().await, people(app).await, decided_on(&analyst).await);
        let (staff, tracker) = (STAFF.replace("south", "east"), TRACKER.replace("45811", "45812"));
        let second = analyst.import(request(&staff, &tracker)).await;
        assert_eq!(second.counts(), [1, 0, 2]);

        assert_eq!(analyst.undo(&second).await["recordsRestored"], 2);
        assert_eq!(
            (analyst.cases().await, people(app).await, decided_on(&analyst).await),
            after_first
        );
        assert_eq!(analyst.undo(&first).await["recordsWithdrawn"], 3);
        assert_eq!(analyst.cases().await, ["001001 - -", "1002 - -", "1003 - -"]);
        assert!(people(app).await.iter().all(|person| person.ends_with("2026-03-01")));
        assert_eq!(decided_on(&analyst).await, Value::Null);

        assert_eq!(analyst.import(request(STAFF, TRACKER)).await.problems(), [""; 0]);
        assert_eq!(
            (analyst.cases().await, people(app).await, decided_on(&analyst).await),
            after_first
        );
    }

    async fn allocations_begin_and_end(app: &TestApp) {
        let analyst = User::analyst(app).await;
        let staff = text(
            "staff.csv",
            "User ID;Name;Left on\nsw-1;Alex Fern;\nsw-2;Alex Fern;\nsw-3;Kit Moss;31/01/2026\n",
        );
        let table = |rows: &str| {
            text("a.csv", &format!("Reference,Social worker,Team,Started on,Ended on\n{rows}"))
        };
        let rows = "1001,sw-2,south,01/09/2025,\n1001,Former Worker,north,06/05/2025,31/08/2025\n\
                    1002,sw-1,north,,\n1002,sw-2,north,01/04/2026,\n1003,Alex Fern,north,,\n\
                    1003,Kit Moss,west,,\n1004,sw-1,north,,\n1003,sw-1,north,31/02/2025,\n";
        let done = analyst.import(json!({ "files": [staff, table(rows)] })).await;
        assert_eq!(
            done.problems(),
            [
                "5 Started on allocation_ahead",
                "6 Social worker person_unknown",
                "7 Social worker person_left",
                "8 Reference case_unknown",
                "9 Started on date_invalid",
            ]
        );
        assert!(!json!(done.issues).to_string().contains("Fern"));
        assert_eq!(analyst.cases().await, ["001001 sw-2 south", "1002 sw-1 north", "1003 - west"]);

        let rows = "1001,sw-2,,01/09/2025,27/02/2026\n1002,sw-2,,,27/02/2026\n1003,,,,27/02/2026\n";
        analyst.import(json!({ "files": [table(rows)] })).await;
        assert_eq!(analyst.cases().await, ["001001 - south", "1002 sw-1 north", "1003 - -"]);
    }

    async fn next_weeks_list_8_does_not_replace_a_user_id_with_a_name(app: &TestApp) {
        let analyst = User::of(app, Role::DataAnalyst);
        let list = |day: &str| {
            let content = "Child Unique ID,Date of Birth,Date Started to be Looked After,Child's Legal Status,\
                Date of Latest Statutory Review,What is the permanence plan for this child?,Date Ceased to be Looked After,\
                Start Date of Most Recent Placement,Placement Type,Allocated Team,Allocated Worker\n\
                1001,21/09/2019,19/01/2026,C1,,,,19/01/2026,U6,North,Rowan Ashdown\n";
            json!({ "files": [text(&format!("list-8-{day}.csv"), content)] })
        };
        analyst.import(list("2026-02-20")).await;
        assert_eq!(analyst.cases().await, ["1001 Rowan Ashdown North"]);
        let table = text("a.csv", "reference,socialWorker,startedOn\n1001,sw-104,19/01/2026\n");
        analyst.import(json!({ "files": [table] })).await;
        analyst.import(list("2026-02-27")).await;
        assert_eq!(analyst.cases().await, ["1001 sw-104 North"]);
    }

    async fn a_tracker_follows_a_merged_case(app: &TestApp) {
        let analyst = User::analyst(app).await;
        let admin = User::of(app, Role::PanelAdministrator);
        let duplicate = admin.0.post("/cases", json!({ "reference": "D-1" })).created().await;
        let table = |day: &str| {
            let content = format!("reference,fact,value\nD-1,shobpaDecisionOn,{day}\n");
            json!({ "files": [text("facts.csv", &content)] })
        };
        analyst.import(table("03/06/2025")).await;
        let remaining = admin.0.get(&admin.path("/cases", "1002").await).ok().await;
        let merge = json!({ "caseId": remaining["id"], "duplicateId": duplicate["id"], "reason": "One child." });
        assert!(admin.0.post("/case-merges", &merge).await.status < 300);
        assert_eq!(analyst.import(table("04/06/2025")).await.counts(), [0, 0, 1]);
        assert_eq!(decided_on(&analyst).await, "2025-06-04");
    }

    async fn the_same_file_does_more_once_its_case_exists(app: &TestApp) {
        let analyst = User::of(app, Role::DataAnalyst);
        let body = json!({ "files": [text("a.csv", "reference,team\nCH 7,north\n")] });
        assert_eq!(analyst.import(body.clone()).await.problems(), ["2 reference case_unknown"]);
        let admin = User::of(app, Role::PanelAdministrator);
        admin.0.post("/cases", json!({ "reference": "CH 7" })).await.expect(201);
        assert_eq!(analyst.import(body.clone()).await.counts(), [1, 0, 0]);
        assert_eq!(analyst.cases().await, ["CH 7 - north"]);
        assert_eq!(analyst.import(body).await.counts(), [0, 0, 0]);
    }
);
