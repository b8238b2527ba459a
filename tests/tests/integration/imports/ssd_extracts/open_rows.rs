//! A second open row gives no one the child, and the manager settles who the worker is.

use super::numbers::numbered;
use super::*;
use crate::on_both_databases;

const STAFF: &str = "User ID,Name,Team,Registration number,Left on\n\
    sam,Sam Madeup,north,4101;4111,\nmax,Max Madeup,south,4102,\nkit,Kit Madeup,north,4103,\n\
    old,Old Madeup,north,4104,2026-01-31\nlee,Lee Madeup,,4200,\nren,Ren Madeup,,4201,\n";
const SAM: &str = "4101,Allocated Worker,north,2025-12-01,";
const MAX: &str = "i12,S1,4102,CW,south,2026-02-20,";

/// S1 has a row of Sam, and these.
fn with(rows: &[&str]) -> Extract {
    rows.iter().fold(numbered(), |all, row| all.add("involvements", row))
}

impl Council {
    async fn staffed(database: &TestDatabase) -> Self {
        let council = Self::empty(database, &[]).await;
        council.send(vec![json!({ "name": "staff.csv", "content": STAFF })], &[]).await;
        council
    }

    fn manager(&self, team: &str) -> Client {
        self.0.user("bradford", &format!("manager-{team}"), Role::TeamManager, &[team])
    }

    /// The worker and the team of S1.
    async fn allocation(&self) -> Value {
        let case = self.case("S1").await;
        json!([case["socialWorker"], case["team"]])
    }

    async fn to_settle(&self, team: &str) -> Vec<Value> {
        self.manager(team).all("/tasks?mine=true&code=settle_social_worker").await
    }
}

on_both_databases!(
    async fn the_worker_keeps_the_child_until_their_row_ends(database: &TestDatabase) {
        let council = Council::staffed(database).await;
        council.complete(&with(&[]), 2).await;
        for day in [3, 4] {
            let report = council.complete(&with(&[MAX]), day).await;
            assert_eq!(report.problems(), ["row_contradicted"]);
            assert_eq!(council.allocation().await, json!(["sam", "north"]));
            let [task] = &council.to_settle("north").await[..] else { panic!("one task") };
            assert!(task.to_string().contains("Sam Madeup has the case, and not Max Madeup."));
        }
        let ended = with(&[MAX]).replace(SAM, &format!("{SAM}2026-02-20"));
        assert_eq!(council.complete(&ended, 5).await.problems(), [""; 0]);
        assert_eq!(council.allocation().await, json!(["max", "south"]));
        assert!(council.to_settle("south").await.is_empty());
    }

    async fn a_settled_question_is_not_asked_again(database: &TestDatabase) {
        let council = Council::staffed(database).await;
        let both = with(&[MAX, "i22,S2,4103,CW,north,2026-02-20,"]);
        // The first import gives what each night's would have given.
        council.complete(&both, 2).await;
        assert_eq!(council.allocation().await, json!(["sam", "north"]));
        let (manager, tasks) = (council.manager("north"), council.to_settle("north").await);
        assert_eq!(tasks.len(), 2);
        manager.edit(&council.path("S1").await, json!({ "socialWorker": "max" })).await.expect(200);
        let task = tasks.iter().find(|it| it["reference"] == "S2").unwrap();
        let path = format!("/follow-ups/{}/completion", text(&task["followUp"]["id"]));
        manager.post(&path, json!({})).if_match("*").ok().await;
        for day in [3, 4] {
            assert!(!council.complete(&both, day).await.has("correction_kept"));
            assert_eq!(council.allocation().await, json!(["max", "south"]));
            assert_eq!(council.children_of("kit").await, [""; 0]);
            for team in ["north", "south"] {
                assert!(council.to_settle(team).await.is_empty());
            }
        }
    }

    async fn rows_that_name_no_second_worker_raise_no_question(database: &TestDatabase) {
        let council = Council::staffed(database).await;
        let rows = [
            "i12,S1,NULL,CW,south,2026-02-20,",
            "i13,S1,-1,CW,south,2026-02-21,",
            "i14,S1,4111,CW,north,2026-01-05,",
            "i15,S1,4104,CW,south,2025-11-03,",
        ];
        assert_eq!(council.complete(&with(&rows), 2).await.problems(), [""; 0]);
        assert_eq!(council.allocation().await, json!(["sam", "north"]));
        assert!(council.to_settle("north").await.is_empty());

        // An open row without a worker keeps no one whose row has ended.
        let waiting = with(&rows[..1]).replace(SAM, &format!("{SAM}2026-02-20"));
        council.complete(&waiting, 3).await;
        assert_eq!(council.allocation().await, json!([null, "south"]));
    }

    async fn a_worker_who_has_left_does_not_keep_the_child(database: &TestDatabase) {
        let council = Council::staffed(database).await;
        council.complete(&with(&[MAX]), 2).await;
        let staff = STAFF.replace("4111,", "4111,2026-03-02");
        council.send(vec![json!({ "name": "staff.csv", "content": staff })], &[]).await;
        council.complete(&with(&[MAX]), 3).await;
        assert_eq!(council.allocation().await, json!(["max", "south"]));
        assert!(council.to_settle("south").await.is_empty());
    }

    async fn a_restricted_child_opens_to_no_second_worker_or_officer(database: &TestDatabase) {
        let council = Council::staffed(database).await;
        let lee = "i16,S1,4200,IRO,,2025-12-01,";
        council.complete(&with(&[lee]), 2).await;
        let path = council.path("S1").await;
        council.restrict("S1").await;
        council.complete(&with(&[lee, MAX, "i17,S1,4201,IRO,,2026-02-20,"]), 3).await;
        let (worker, officer) = (Role::SocialWorker, Role::IndependentReviewingOfficer);
        for (user, role, status) in [
            ("sam", worker, 200),
            ("max", worker, 404),
            ("lee", officer, 200),
            ("ren", officer, 404),
        ] {
            council.0.user("bradford", user, role, &[]).get(&path).await.expect(status);
        }
        // The manager cannot see the question, so the head of service is asked to give access.
        let tasks = council.list("/tasks?mine=true&code=give_case_access&").await;
        assert_eq!(tasks[0]["followUp"]["details"]["posts"], json!(["team_manager"]));
    }
);
