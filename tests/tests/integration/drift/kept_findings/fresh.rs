//! After each kind of change, a server that has kept its findings answers as one that has just started.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicI64, Ordering};

use permanence_api::auth::Role;
use permanence_api::clock::Clock;
use reqwest::Method;
use serde_json::{Value, json};

use super::{head, import, sitting, user};
use crate::on_both_databases;
use crate::support::{Random, TestApp, councils, id};

const DAY: i64 = 86_400;
/// 20 February 2026, 09:30.
const BEGINNING: i64 = 1_771_579_800;
const CHILDREN: usize = 18;
const ROLES: [Role; 3] = [Role::HeadOfService, Role::TeamManager, Role::SocialWorker];

/// In this order, because some undo the one before.
const CHANGES: [&str; 20] = [
    "review", "plan", "team", "worker", "report", "person", "sitting", "back", "new", "close",
    "reopen", "restrict", "exclude", "merge", "unmerge", "import", "day", "review", "close",
    "dispose",
];

/// The lists and their counts for each role. A cursor is random, so only its presence is compared.
async fn answers(app: &TestApp) -> Vec<(String, Value)> {
    let paths = [
        "/overdue-children?limit=4",
        "/overdue-children?list=resolved",
        "/overdue-children?list=new&socialWorker=sw-1",
        "/exceptions?sort=ranOutOn&limit=200",
        "/exceptions?team=north&reported=false&limit=9",
        "/exceptions/summary",
    ];
    let mut found = Vec::new();
    for role in ROLES {
        for path in paths {
            let mut answer = user(app, role).get(path).ok().await;
            answer["nextCursor"] = json!(answer["nextCursor"].is_string());
            found.push((format!("{} {path}", role.as_str()), answer));
        }
    }
    found
}

/// The scope is applied in memory, so it is compared with that of the database.
async fn has_the_scope_of_the_list_of_cases(app: &TestApp, change: &str) {
    for role in ROLES {
        let open = user(app, role).all("/cases?status=open&limit=200").await;
        let mut open: BTreeSet<String> = open.iter().map(id).collect();
        let closed = user(app, role).all("/cases?status=closed&limit=200").await;
        let questions = user(app, role).all("/overdue-children?list=questions&limit=200").await;
        let is_in_doubt = |case: &String| questions.iter().any(|it| it["caseId"] == *case);
        open.extend(closed.iter().map(id).filter(is_in_doubt));
        let findings = user(app, role).all("/exceptions?limit=200").await;
        let is_open = |it: &Value| open.contains(it["caseId"].as_str().unwrap());
        assert!(!findings.is_empty() && findings.iter().all(is_open), "{change}, {role:?}");
        let summary = user(app, role).get("/exceptions/summary").ok().await;
        assert_eq!(summary["cases"], open.len(), "{change}, {role:?}");
    }
}

/// Removes a closed case, which the lists still have.
async fn dispose(app: &TestApp, case: &str) {
    let body = json!({ "caseId": case, "scope": "case", "reason": "entered_in_error" });
    let request = id(&head(app).post("/redactions", body).created().await);
    let path = format!("/redactions/{request}/decision");
    let second = user(app, Role::DataProtectionOfficer);
    second.post(&path, json!({ "status": "approved" })).await.expect(200);
    for (asked, answer) in answers(app).await {
        assert!(!answer.to_string().contains(case), "{asked}");
    }
}

struct Office {
    app: TestApp,
    now: &'static AtomicI64,
    random: Random,
    /// The case of the last change.
    last: String,
    sitting: String,
}

impl Office {
    /// An overdue child of the team that the manager sees, for whom the change makes a difference.
    async fn pick(&mut self, change: &str) -> Value {
        let mut rows = user(&self.app, Role::TeamManager).all("/overdue-children?limit=200").await;
        let needed = match change {
            "plan" => "statutory_permanence_plan_overdue",
            "review" | "close" => "statutory_review_overdue",
            _ => "",
        };
        rows.retain(|row| row.to_string().contains(needed));
        self.random.one_of(&rows).clone()
    }

    async fn change(&mut self, change: &str) {
        let row = self.pick(change).await;
        let picked = row["caseId"].as_str().unwrap().to_owned();
        let (app, why) = (&self.app, "An invented reason.");
        let is_undo = ["reopen", "unmerge"].contains(&change);
        let case = format!("/cases/{}", if is_undo { &self.last } else { &picked });
        let of_case = async |method: Method, rest: &str, body: Value| {
            let request = head(app).step(&format!("{method} {case}{rest}"), body);
            let answer = match rest {
                "/care-events" | "/access" | "/exception-reports" => request.await,
                _ => request.if_match(&head(app).version(&case).await).await,
            };
            assert!(answer.status < 300, "{change}: {}", answer.json());
        };
        match change {
            "review" => {
                let episode = json!({ "kind": "episode", "startedOn": "2025-03-03",
                    "details": { "start": "S", "legalStatus": "C2", "placement": "U4" } });
                of_case(Method::POST, "/care-events", episode).await;
                let review = json!({ "kind": "review", "startedOn": "2026-02-25" });
                of_case(Method::POST, "/care-events", review).await;
            }
            "plan" => {
                let plan = json!({ "kind": "permanence_plan", "startedOn": "2026-02-26",
                    "details": { "option": "adoption" } });
                of_case(Method::POST, "/care-events", plan).await;
            }
            "team" => of_case(Method::PATCH, "", json!({ "team": "east" })).await,
            "worker" => {
                let worker = if row["socialWorker"] == "sw-1" { "sw-2" } else { "sw-1" };
                of_case(Method::PATCH, "", json!({ "socialWorker": worker })).await;
            }
            "report" => {
                let report = json!({ "code": row["reason"]["code"], "reasons": why, "plan": why,
                    "acceptedUntil": "2026-03-03" });
                of_case(Method::POST, "/exception-reports", report).await;
            }
            "person" => {
                let person = json!({ "reference": "sw-1", "name": "Sam Example", "kind": "staff" });
                head(app).post("/people", person).created().await;
            }
            "sitting" => {
                let path = format!("/sittings/{}", self.sitting);
                let moved = json!({ "heldOn": "2026-07-16", "reason": why });
                head(app).edit(&path, moved).await.expect(200);
            }
            // The last change of the sitting leaves it in its place, and the one before does not.
            "back" => {
                let path = format!("/sittings/{}", self.sitting);
                let moved = json!({ "heldOn": "2026-04-02", "reason": why });
                head(app).edit(&path, moved).await.expect(200);
                head(app).edit(&path, json!({ "location": "Room 2" })).await.expect(200);
            }
            "new" => {
                let new = json!({ "reference": "N-1", "team": "north", "socialWorker": "sw-1" });
                let path = format!(
                    "/cases/{}/care-events",
                    id(&head(app).post("/cases", new).created().await)
                );
                let episode = json!({ "kind": "episode", "startedOn": "2025-05-01",
                    "details": { "start": "S", "legalStatus": "C2", "placement": "U6" } });
                head(app).post(&path, episode).created().await;
            }
            "close" => {
                let closure = json!({ "closedOn": "2026-03-01", "reason": why });
                of_case(Method::PUT, "/closure", closure).await;
            }
            "reopen" => of_case(Method::POST, "/reopening", json!({ "reason": why })).await,
            "restrict" => {
                let people = ["head_of_service", "sw-1"];
                let body = json!({ "restricted": true, "people": people, "reason": why });
                of_case(Method::PUT, "/restriction", body).await;
            }
            "exclude" => {
                head(app).person("team_manager", "Hollis Invented").create().await;
                let body = json!({ "person": "team_manager", "excluded": true, "reason": why });
                of_case(Method::POST, "/access", body).await;
            }
            "merge" => {
                let other = &head(app).get("/cases?reference=K0003").ok().await;
                let body = json!({ "caseId": id(&other["items"][0]), "duplicateId": picked,
                    "confirm": true, "reason": why });
                head(app).post("/case-merges", body).await.expect(200);
            }
            "unmerge" => of_case(Method::POST, "/merge-undo", json!({ "reason": why })).await,
            "import" => import(app, "2026-03-01", CHILDREN + 2).await,
            "dispose" => dispose(app, &self.last).await,
            "day" => _ = self.now.fetch_add(DAY, Ordering::SeqCst),
            other => panic!("unknown change: {other}"),
        }
        self.last = picked;
    }
}

on_both_databases!(
    async fn kept_answers_are_those_of_a_new_server_after_each_change(database: &TestDatabase) {
        let now: &'static AtomicI64 = Box::leak(Box::new(AtomicI64::new(BEGINNING)));
        let start = async || {
            TestApp::with_clock(database.clone(), councils(), Clock::Moved(now), &[]).await
        };
        let app = start().await;
        import(&app, "2026-02-19", CHILDREN).await;
        // Whether this child is overdue depends on the day of the sitting.
        let booked = id(&head(&app).get("/cases?reference=K0001").ok().await["items"][0]);
        let requested = format!("/cases/{booked}/facts/formalRequestReceivedOn");
        head(&app).put(&requested, json!({ "value": "2026-01-05" })).await.expect(200);
        sitting(&app, "2026-05-27").await;
        let sitting = sitting(&app, "2026-04-02").await;
        head(&app).booking(&booked, &sitting, "special_guardianship_support").create().await;
        now.fetch_add(10 * DAY, Ordering::SeqCst);

        // The changes are made through another server.
        let mut office = Office { app, now, random: Random::of(28), last: String::new(), sitting };
        let keeper = start().await;
        let (mut before, mut unseen) = (answers(&keeper).await, Vec::new());
        for change in CHANGES {
            office.change(change).await;
            let kept = answers(&keeper).await;
            for ((asked, kept), (_, fresh)) in kept.iter().zip(answers(&start().await).await) {
                assert_eq!(*kept, fresh, "after the change `{change}`: {asked}");
            }
            unseen.extend((kept == before).then_some(change));
            has_the_scope_of_the_list_of_cases(&keeper, change).await;
            before = kept;
        }
        assert!(
            unseen.is_empty(),
            "these changes are in no answer, so they prove nothing: {unseen:?}"
        );
    }
);
