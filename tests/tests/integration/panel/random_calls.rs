//! 32 clients book, move, withdraw and decide at random: no slot is given twice, no decision is lost, and nothing deadlocks.
//!
//! On PostgreSQL two servers share the database. `PERMANENCE_RANDOM_SECONDS` sets how long the clients go on.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::{Duration, Instant};

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, Random, id};

const CLIENTS: u64 = 32;

/// Rounds of each client on a machine that is too busy to manage them in time.
const FEWEST_ROUNDS: u32 = 8;

/// The time on the day of the first sitting.
const NOW: &str = "2026-03-24T15:00:00Z";

/// What all clients know.
#[derive(Default)]
struct Known {
    cases: Vec<String>,
    sittings: Vec<String>,
    bookings: Mutex<Vec<String>>,
    /// Decisions that were acknowledged, by their booking.
    decided: Mutex<BTreeMap<String, String>>,
    /// Number of calls by what was called and the status.
    calls: Mutex<BTreeMap<(&'static str, u16), usize>>,
}

fn seconds() -> u64 {
    let set = std::env::var("PERMANENCE_RANDOM_SECONDS").ok();
    set.map_or(3, |seconds| seconds.parse().expect("a number of seconds"))
}

impl Known {
    fn count(&self, what: &'static str, answer: &Answered) {
        // All clients queue for three sittings, so on a slow machine a write can pass the time limit of a lock.
        let is_busy = what != "read" && answer.text.contains("The database is busy");
        let is_expected = is_busy || matches!(answer.status, 200 | 201 | 409 | 412 | 422);
        assert!(is_expected, "{what}: {} {}", answer.status, answer.text);
        *self.calls.lock().expect("calls").entry((what, answer.status)).or_default() += 1;
    }

    fn count_of(&self, what: &'static str, status: u16) -> usize {
        self.calls.lock().expect("calls").get(&(what, status)).copied().unwrap_or_default()
    }

    /// A booking that some client created, with the version that this client has just read.
    async fn any_booking(&self, day: &Day, random: &mut Random) -> Option<(String, String)> {
        let all = self.bookings.lock().expect("bookings").clone();
        let item = (!all.is_empty()).then(|| random.one_of(&all).clone())?;
        let read = day.get(Role::PanelAdministrator, &format!("/bookings/{item}")).await;
        self.count("read", &read);
        Some((item, read.etag().to_owned()))
    }
}

/// One client: each call follows the response to the one before it.
async fn client(day: &Day, seed: u64, known: &Known, until: Instant) {
    let mut random = Random::of(seed);
    for _ in (0..).take_while(|round| *round < FEWEST_ROUNDS || Instant::now() < until) {
        let choice = random.below(10);
        if choice < 4 {
            let mut body = json!({ "caseId": random.one_of(&known.cases), "sittingId": random.one_of(&known.sittings),
                "requestType": "residential_match", "requestedBy": "social_worker" });
            if choice < 2 {
                let start = 13 * 60 + 15 * random.below(8);
                let time = |minutes: usize| format!("{:02}:{:02}", minutes / 60, minutes % 60);
                body["slotStartTime"] = time(start).into();
                body["slotEndTime"] = time(start + 15).into();
            }
            let made = day.post(Role::PanelAdministrator, "/bookings", &body).await;
            known.count("book", &made);
            if made.status == 201 {
                known.bookings.lock().expect("bookings").push(id(&made.json()["booking"]));
            }
            continue;
        }
        let Some((item, etag)) = known.any_booking(day, &mut random).await else { continue };
        let send = async |role, what: &str, body: &Value| {
            let path = format!("/bookings/{item}/{what}");
            day.post(role, &path, body).if_match(&etag).await
        };
        match choice {
            4..=6 => {
                let to = json!({ "sittingId": random.one_of(&known.sittings), "reason": "There is room." });
                known.count("move", &send(Role::PanelAdministrator, "relocation", &to).await);
            }
            7 => {
                let reason = json!({ "reason": "The plan has changed." });
                known.count(
                    "withdraw",
                    &send(Role::PanelAdministrator, "withdrawal", &reason).await,
                );
            }
            _ => {
                let body = json!({ "outcome": "approved", "rationale": "It is right for the child.", "consensus": "reached" });
                let made = send(Role::PanelChair, "decision", &body).await;
                // The chair no longer sees a child whose bookings are all withdrawn.
                if made.status == 404 {
                    let view =
                        day.get(Role::PanelAdministrator, &format!("/bookings/{item}")).ok().await;
                    assert_eq!(view["booking"]["status"], "withdrawn", "{view}");
                    continue;
                }
                known.count("decide", &made);
                if made.status == 201 {
                    let before =
                        known.decided.lock().expect("decisions").insert(item, id(&made.json()));
                    assert_eq!(before, None, "a booking is decided once");
                }
            }
        }
    }
}

/// Creates the cases and three sittings: today a long one, which is quorate, and two with 8 slots each.
async fn prepare(day: &Day) -> Known {
    let mut known = Known::default();
    for number in 0..40 {
        let body = json!({ "reference": format!("CH-{number}") });
        known.cases.push(id(&day.post(Role::HeadOfService, "/cases", &body).created().await));
    }
    for (held_on, ends, minutes) in
        [("2026-03-24", "17:00", 5), ("2026-03-31", "15:00", 15), ("2026-04-07", "15:00", 15)]
    {
        let body = json!({ "heldOn": held_on, "startTime": "13:00", "endTime": ends, "slotMinutes": minutes });
        let made = day.post(Role::PanelAdministrator, "/sittings", &body).created().await;
        known.sittings.push(id(&made["made"][0]));
    }
    let path = format!("/sittings/{}", known.sittings[0]);
    let there = ["head_of_service", "through_care_service_manager", "iro_manager"];
    let there = there.map(|role| json!({ "role": role, "capacity": "member" }));
    let etag = day.by(Role::PanelAdministrator).version(&path).await;
    let put = day.by(Role::PanelAdministrator).request(Method::PUT, &format!("{path}/attendance"));
    let list = json!({ "chair": "head_of_service", "present": there });
    put.if_match(&etag).json(&list).send().await.expect(200);
    known
}

/// Insists that no two cases of a sitting have the same time, and returns the decided ones with their decisions.
async fn slots(day: &Day, sitting: &str) -> BTreeMap<String, String> {
    let path = format!("/bookings?sittingId={sitting}&status=listed&status=decided&limit=200");
    let page = day.get(Role::PanelAdministrator, &path).ok().await;
    let items = page["items"].as_array().expect("bookings");
    let mut times: Vec<(&str, &str)> = items
        .iter()
        .map(|one| {
            let time = |name: &str| one[name].as_str().expect("a time");
            (time("slotStartTime"), time("slotEndTime"))
        })
        .collect();
    times.sort_unstable();
    assert!(times.windows(2).all(|pair| pair[0].1 <= pair[1].0), "{times:?}");
    let decided = |one: &Value| Some((id(one), one["decisionId"].as_str()?.to_owned()));
    items.iter().filter_map(decided).collect()
}

on_both_databases!(
    async fn no_slot_is_given_twice_and_no_decision_is_lost(database: &TestDatabase) {
        let one = Day::at(database, "bradford", NOW).await;
        let other = match database.is_postgres() {
            true => Some(Day::at(database, "bradford", NOW).await),
            false => None,
        };
        let known = prepare(&one).await;
        let expected =
            [("book", 201), ("book", 409), ("move", 200), ("withdraw", 200), ("decide", 201)];
        // On a busy machine one round may be too short for every kind of call.
        for round in 0..10 {
            let until = Instant::now() + Duration::from_secs(seconds());
            let clients = (round * CLIENTS..(round + 1) * CLIENTS).map(|seed| {
                let day = if seed % 2 == 0 { &one } else { other.as_ref().unwrap_or(&one) };
                client(day, seed, &known, until)
            });
            futures_util::future::join_all(clients).await;
            if expected.iter().all(|(what, status)| known.count_of(what, *status) > 0) {
                break;
            }
        }

        let mut decided = BTreeMap::new();
        for sitting in &known.sittings {
            decided.extend(slots(&one, sitting).await);
        }
        assert_eq!(decided, *known.decided.lock().expect("decisions"));
        for decision in decided.values() {
            let view = one.get(Role::PanelChair, &format!("/decisions/{decision}")).ok().await;
            assert_eq!(view["status"], "in_force");
        }
        let calls = known.calls.lock().expect("calls").clone();
        for (what, status) in expected {
            assert!(
                known.count_of(what, status) > 0,
                "no {what} had the status {status}: {calls:?}"
            );
        }
        let chain = one.get(Role::Auditor, "/audit-chain").ok().await;
        assert_eq!(chain["intact"], true, "{chain}");
        if database.is_postgres() {
            // A connection reports its counts at the latest when it closes.
            drop((one, other));
            let count = "SELECT deadlocks::text AS line FROM pg_stat_database WHERE datname = current_database()";
            assert_eq!(
                database.lines(count).await,
                ["0"],
                "each deadlock holds up a sitting for a second"
            );
        }
    }
);
