//! The program of docs/integration.md runs every night, with edits on both sides. Each difference is then a listed conflict.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::atomic::{AtomicI64, Ordering};

use chrono::{Days, NaiveDate};
use permanence_api::clock::Clock;

use super::*;
use crate::databases::TestDatabase;
use crate::support::{Random, councils, id};

const COUNCIL: &str = "/v1/councils/east-riding";
const PAGE: &str = include_str!("../../../../../docs/integration.md");
const MEMBERS: [&str; 6] =
    ["reference", "givenName", "familyName", "dateOfBirth", "socialWorker", "team"];
const TOO_CLOSE: &str = "Two reviews are at most a week apart.";
const OUTSIDE_CARE: &str = "A review is dated outside every time in care,";
const AFTER_END: &str = "A statutory review is recorded after the child left care.";

struct CaseSystem {
    random: Random,
    children: Vec<Value>,
    workers: BTreeMap<String, Value>,
    merges: Vec<[Value; 2]>,
    /// The ids of the children whose reviews staff have changed.
    edited: BTreeSet<String>,
    /// The warnings about reviews that any night has had.
    warned: BTreeSet<&'static str>,
    last_id: usize,
}

impl CaseSystem {
    fn id(&mut self) -> String {
        self.last_id += 1;
        self.last_id.to_string()
    }

    fn admit(&mut self) {
        let mut new = child(self.last_id + 1);
        new["givenName"] = format!("Linnet {}", self.last_id).into();
        new["careEvents"] =
            json!([episode(&self.id(), "2025-10-01"), review(&self.id(), "2025-10-20")]);
        new["socialWorker"] = format!("sw-{}", self.random.below(6)).into();
        self.children.push(new);
    }

    /// Makes one change of a kind to some child.
    fn change(&mut self, kind: usize, today: NaiveDate) {
        let (at, new_id, day) =
            (self.random.below(self.children.len() - 1), self.id(), today.to_string());
        let earlier = (today - Days::new(1 + self.random.below(100) as u64)).to_string();
        let child = &mut self.children[at];
        let events = child["careEvents"].as_array_mut().unwrap();
        let last = events.iter().rposition(|event| event["kind"] == "episode").unwrap();
        let is_open = events[last]["endedOn"].is_null();
        let a_review = events.iter().position(|event| event["kind"] == "review");
        match (kind, a_review) {
            (0, _) => events.push(review(&new_id, &day)),
            (1, Some(at)) => events[at]["startedOn"] = earlier.into(),
            (2, Some(at)) => drop(events.remove(at)),
            (3, _) if is_open => events[last] = ended(events[last].clone(), &day, "E4A"),
            (4, _) => {
                let mut next = episode(&new_id, &day);
                if is_open {
                    events[last] = ended(events[last].clone(), &day, "X1");
                    next["details"]["start"] = "P".into();
                }
                events.push(next);
            }
            (5, _) => {
                child["dateOfBirth"] = format!("2018-06-{}", 10 + self.random.below(19)).into()
            }
            (6, _) => child["socialWorker"] = Value::Null,
            (7, _) => {
                (child["reference"], child["familyName"]) =
                    (format!("NEW-{new_id}").into(), "Sample".into())
            }
            (8, _) => {
                // The duplicate's reviews are kept, and its episodes are dropped.
                let duplicate = self.children.remove(at + 1);
                let reviews = duplicate["careEvents"]
                    .as_array()
                    .unwrap()
                    .iter()
                    .filter(|it| it["kind"] == "review");
                self.children[at]["careEvents"].as_array_mut().unwrap().extend(reviews.cloned());
                if self.edited.contains(&id(&duplicate)) {
                    self.edited.insert(id(&self.children[at]));
                }
                self.merges.push([self.children[at]["id"].clone(), duplicate["id"].clone()]);
            }
            _ => self.admit(),
        }
    }

    /// Runs the documented program, and returns whether it succeeded and what it printed.
    /// Its warnings about reviews are checked here and left out.
    async fn run(&mut self, app: &TestApp, folder: &Path) -> (bool, String) {
        let system =
            json!({ "children": self.children, "workers": self.workers, "merges": self.merges });
        std::fs::write(folder.join("system.json"), system.to_string()).unwrap();
        let program = PAGE.split("```python\n").nth(1).unwrap().split("```").next().unwrap();
        assert!(program.lines().count() <= 55);
        let mut python = std::process::Command::new("python3");
        python
            .args(["-B", "-c", program])
            .current_dir(folder)
            .env("PYTHONPATH", concat!(env!("CARGO_MANIFEST_DIR"), "/data/sync"))
            .env("NO_PROXY", "127.0.0.1")
            .env("PERMANENCE_URL", app.address())
            .env("PERMANENCE_COUNCIL", "east-riding")
            .env("PERMANENCE_TOKEN", app.token("east-riding", Role::IntegrationClient));
        let ended = tokio::task::spawn_blocking(move || python.output()).await.unwrap().unwrap();
        assert!(ended.stderr.is_empty(), "{}", String::from_utf8_lossy(&ended.stderr));
        let (mut warnings, mut rest) = (Vec::new(), String::new());
        for line in String::from_utf8(ended.stdout).unwrap().split_inclusive('\n') {
            match [TOO_CLOSE, OUTSIDE_CARE, AFTER_END].into_iter().find(|it| line.contains(it)) {
                Some(text) => warnings.push((line.split(' ').next().unwrap().to_owned(), text)),
                None => rest += line,
            }
        }
        assert_eq!(warnings, self.expected_warnings(app).await);
        self.warned.extend(warnings.iter().map(|(_, text)| *text));
        (ended.status.success(), rest)
    }

    /// Random days put some reviews close together or outside a time in care. Returns each child's id with each warning.
    async fn expected_warnings(&self, app: &TestApp) -> Vec<(String, &'static str)> {
        let mut expected = Vec::new();
        for child in &self.children {
            let (episodes, mut reviews) = episodes_and_reviews(child);
            if self.edited.contains(&id(child)) {
                let case = id(&case_of(app, child).await);
                let head = app.client("east-riding", Role::HeadOfService);
                reviews = head.all(&format!("/cases/{case}/care-events?kind=review")).await;
                reviews.retain(|it| it["withdrawnOn"].is_null());
            }
            if episodes.last().unwrap()["endedOn"].is_null() {
                expected.extend(warnings_for(&episodes, &reviews).map(|text| (id(child), text)));
            } else if has_review_after_end(&episodes, &reviews) {
                expected.push((id(child), AFTER_END));
            }
        }
        expected
    }
}

fn episodes_and_reviews(child: &Value) -> (Vec<Value>, Vec<Value>) {
    child["careEvents"].as_array().unwrap().iter().cloned().partition(|it| it["kind"] == "episode")
}

fn date(value: &Value) -> Option<NaiveDate> {
    value.as_str().map(|it| it.parse().unwrap())
}

/// A review over 14 days after the end of care puts that end in doubt, and the case stays open.
fn has_review_after_end(episodes: &[Value], reviews: &[Value]) -> bool {
    let limit = date(&episodes.last().unwrap()["endedOn"]).map(|end| end + Days::new(14));
    limit.is_some() && reviews.iter().any(|it| date(&it["startedOn"]) > limit)
}

/// The warnings for a child in care. Close reviews matter only in the present time in care, and until a later review.
fn warnings_for(episodes: &[Value], reviews: &[Value]) -> impl Iterator<Item = &'static str> {
    let start = |event: &Value| date(&event["startedOn"]).unwrap();
    let days: Vec<NaiveDate> = reviews.iter().map(start).collect();
    let admitted_on = start(episodes.iter().rfind(|it| it["details"]["start"] == "S").unwrap());
    let has_close_one = |day: &NaiveDate| {
        let is_last = |next: &NaiveDate| days.iter().all(|it| (*it - *next).num_days() <= 7);
        let is_close = |next: &NaiveDate| (1..=7).contains(&(*next - *day).num_days());
        *day >= admitted_on && days.iter().any(|next| is_close(next) && is_last(next))
    };
    let is_in_care = |day: &NaiveDate| {
        episodes
            .iter()
            .any(|it| start(it) <= *day && date(&it["endedOn"]).is_none_or(|end| *day <= end))
    };
    let too_close = days.iter().any(has_close_one).then_some(TOO_CLOSE);
    too_close.into_iter().chain((!days.iter().all(is_in_care)).then_some(OUTSIDE_CARE))
}

async fn read(app: &TestApp, path: &str) -> Value {
    app.client("east-riding", Role::HeadOfService).get(path).ok().await
}

async fn case_of(app: &TestApp, child: &Value) -> Value {
    read(app, &format!("/external/lcs/cases/{}", child["id"].as_str().unwrap())).await
}

/// The head of service decides on a child, and withdraws some of the decisions.
async fn decide(app: &TestApp, child: &Value, withdraws: bool) {
    let head = app.client("east-riding", Role::HeadOfService);
    let body = json!({
        "caseId": case_of(app, child).await["id"], "requestType": "special_guardianship_application",
        "decidedBy": "head_of_childrens_social_care", "outcome": "supported", "rationale": "The child is settled."
    });
    let made = head.post(&format!("{COUNCIL}/urgent-decisions"), &body).created().await;
    if withdraws {
        let path = format!("{COUNCIL}/decisions/{}/withdrawal", made["id"].as_str().unwrap());
        let body = json!({ "reason": "Entered for the wrong child." });
        head.post(&path, &body).if_match("*").await.expect(200);
    }
}

/// Staff change a member of a case, or enter, correct or withdraw a review. Returns whether it was a review.
async fn edit(app: &TestApp, child: &Value, number: u64, today: NaiveDate) -> bool {
    let (head, case) = (app.client("east-riding", Role::HeadOfService), case_of(app, child).await);
    let path = format!("/cases/{}", id(&case));
    let reviews = head.all(&format!("{path}/care-events?kind=review")).await;
    let review = reviews
        .iter()
        .find(|it| it["counts"] == true)
        .map(|it| format!("{path}/care-events/{}", id(it)));
    let (request, is_review) = match (number % 5, review) {
        (0, Some(review)) => (head.patch(&review, json!({ "startedOn": "2025-10-21" })), true),
        (1, Some(review)) => (head.patch(&review, json!({ "withdrawnOn": today })), true),
        (2, _) if case["status"] == "open" => {
            let review = json!({ "kind": "review", "startedOn": today });
            (head.post(&format!("{path}/care-events"), review), true)
        }
        (3, _) => (head.patch(&path, json!({ "familyName": "Invented" })), false),
        _ => (head.patch(&path, json!({ "socialWorker": "sw-cover" })), false),
    };
    assert!(request.if_match("*").await.status < 300);
    is_review
}

/// Resolves each conflict from the list alone, and returns their number.
async fn take_the_values_of_the_source(app: &TestApp, today: NaiveDate) -> usize {
    let head = app.client("east-riding", Role::HeadOfService);
    for resolved in 0..200 {
        let page = head.get("/conflicts?limit=1").ok().await;
        let Some(conflict) = page["items"].get(0) else { return resolved };
        let event = conflict["careEventId"].as_str().map(|id| format!("/care-events/{id}"));
        let (member, value) = (conflict["member"].as_str().unwrap(), &conflict["sourceValue"]);
        let body = match member.trim_start_matches("review.") {
            "review" => json!({ "withdrawnOn": value.is_null().then_some(today) }),
            member => json!({ member: value }),
        };
        head.patch(&(case_path(conflict) + &event.unwrap_or_default()), body)
            .if_match("*")
            .ok()
            .await;
    }
    panic!("a conflict cannot be resolved");
}

async fn assert_agreement(app: &TestApp, system: &CaseSystem, decisions: usize) {
    let (mut open, mut decided) = (0, 0);
    for child in &system.children {
        let case = case_of(app, child).await;
        assert_eq!(MEMBERS.map(|it| &case[it]), MEMBERS.map(|it| &child[it]), "{case}");
        let made = format!("/decisions?caseId={}&status=in_force&status=withdrawn", id(&case));
        decided += read(app, &made).await["items"].as_array().unwrap().len();
        let sent = child["careEvents"].as_array().unwrap();
        let (episodes, reviews) = episodes_and_reviews(child);
        let left_on = date(&episodes.last().unwrap()["endedOn"])
            .filter(|_| !has_review_after_end(&episodes, &reviews));
        assert_eq!(date(&case["closedOn"]), left_on, "{child}");
        open += usize::from(left_on.is_none());
        let stored =
            read(app, &format!("/cases/{}/care-events?limit=200", case["id"].as_str().unwrap()))
                .await;
        let content = |event: &Value| {
            json!([event["kind"], event["startedOn"], event["endedOn"], event["details"]["end"]])
        };
        let stored = stored["items"].as_array().unwrap().iter().filter(|it| {
            it["counts"] == true || (it["withdrawnOn"].is_null() && it["source"] == "lcs")
        });
        let mut stored: Vec<_> =
            stored.map(|it| format!("{} {}", it["externalRefs"][0]["id"], content(it))).collect();
        let mut sent: Vec<_> =
            sent.iter().map(|it| format!("{} {}", it["id"], content(it))).collect();
        stored.sort();
        sent.sort();
        assert_eq!(stored, sent);
    }
    assert_eq!(
        read(app, "/cases?status=open&limit=200").await["items"].as_array().unwrap().len(),
        open
    );
    for (id, worker) in &system.workers {
        assert_eq!(
            read(app, &format!("/external/lcs/people/{id}")).await["leftOn"],
            worker["leftOn"]
        );
    }
    assert_eq!(decided, decisions, "a merge has lost a decision");
}

async fn both_sides_agree_after(nights: usize, database: TestDatabase) {
    let now: &'static AtomicI64 = Box::leak(Box::new(AtomicI64::new(0)));
    let app = TestApp::with_clock(database, councils(), Clock::Moved(now), &[]).await;
    let folder = tempfile::tempdir().unwrap();
    let worker = |it| {
        (
            format!("w{it}"),
            json!({ "reference": format!("sw-{it}"), "name": "Robin Example", "kind": "staff" }),
        )
    };
    let workers = (0..6).map(worker).collect();
    let mut system = CaseSystem {
        random: Random::of(25),
        children: Vec::new(),
        workers,
        merges: Vec::new(),
        edited: BTreeSet::new(),
        warned: BTreeSet::new(),
        last_id: 0,
    };
    let clerk = app.client("east-riding", Role::PanelAdministrator);
    clerk.give_post(Role::HeadOfService, "head_of_childrens_social_care").await;
    (0..55).for_each(|_| system.admit());
    let mut today = NaiveDate::from_ymd_opt(2026, 3, 1).unwrap();
    for day in 0..nights as u64 {
        today = today + Days::new(1);
        now.store(today.and_hms_opt(20, 0, 0).unwrap().and_utc().timestamp(), Ordering::SeqCst);
        if day % 10 == 2 {
            let is_open = |it: &&Value| {
                it["careEvents"].as_array().unwrap().iter().all(|it| it["endedOn"].is_null())
            };
            // The newest child has no case yet if last night's job did not start.
            let open: Vec<&Value> = system.children.iter().rev().skip(1).filter(is_open).collect();
            decide(&app, open[system.random.below(open.len())], day % 30 == 2).await;
        }
        if day > 0 {
            let child = &system.children[system.random.below(40)];
            if edit(&app, child, day, today).await {
                system.edited.insert(id(child));
            }
        }
        if day == 12 {
            system.workers.get_mut("w0").unwrap()["leftOn"] = today.to_string().into();
        }
        // A member that the system has never sent belongs to the staff, so no allocation ends before the first sync.
        (0..10)
            .filter(|kind| (*kind != 8 || day % 2 == 1) && (*kind != 6 || day > 0))
            .for_each(|kind| system.change(kind, today));
        // The job fails to start on some days, and runs twice on others.
        if day % 7 != 3 {
            let (is_ok, printed) = system.run(&app, folder.path()).await;
            assert!(
                is_ok && printed.lines().all(|it| it.contains("corrected")),
                "day {day}: {printed}"
            );
        }
        if day % 5 == 4 && day % 7 != 3 {
            let client = app.client("east-riding", Role::IntegrationClient);
            let changes = async || client.all("/events?since=0&recordKind=case&limit=200").await;
            let before = changes().await.len();
            system.run(&app, folder.path()).await;
            assert_eq!(changes().await.len(), before, "a repeated job made an event on day {day}");
        }
    }
    let reached = [TOO_CLOSE, OUTSIDE_CARE, AFTER_END].map(|it| system.warned.contains(it));
    assert_eq!(reached, [true, true, nights == 100], "the warnings that this seed reaches");
    assert!(take_the_values_of_the_source(&app, today).await > nights / 5);
    assert_agreement(&app, &system, nights / 10).await;

    system.workers.get_mut("w1").unwrap()["kind"] = "robot".into();
    system.children[0]["dateOfBirth"] = "unknown".into();
    system.admit();
    let (is_ok, printed) = system.run(&app, folder.path()).await;
    assert_eq!((is_ok, printed.lines().count()), (false, 2), "{printed}");
    case_of(&app, system.children.last().unwrap()).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL, and Python with requests: run ./test --all"]
async fn thirty_on_postgres() {
    both_sides_agree_after(30, TestDatabase::postgres()).await;
}

#[tokio::test]
#[ignore = "needs Python with requests: run ./test long"]
async fn a_hundred_on_sqlite() {
    both_sides_agree_after(100, TestDatabase::sqlite()).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL, and Python with requests: run ./test long"]
async fn a_hundred_on_postgres() {
    both_sides_agree_after(100, TestDatabase::postgres()).await;
}
