//! A database of a released version can be opened by this version without losing data.
//!
//! `tests/data/released/` contains a small database of each format with records of every kind, and the responses that
//! the released version gave for it. All people in it are invented. A path without a council is Derby's.
//! The responses of 1.4.0 are those of its strict mode, and the earlier ones are not.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_api::auth::Role;
use permanence_api::store::migrations;
use serde_json::{Value, json};

use super::releases_decisions::align_decisions;
use super::releases_responses::{
    changed, changed_list, kind_of_deleted_list, lost, mark_recommendations, name_successors,
    reword, take_chairs_access, take_later_work, without_other_child, without_seal,
};
use crate::databases::TestDatabase;
use crate::support::moving::moved;
use crate::support::{TestApp, councils, id, releases, text};

pub(super) struct Release {
    commit: &'static str,
    format: u32,
    /// The time of its responses.
    time: &'static str,
    /// The roles of their reader, in addition to those that every release has.
    roles: &'static [Role],
    councils: &'static [&'static str],
    /// What today's server adds to its lists: the list and the code of a task or an operation, with the number of entries.
    /// It also has the changes of who can open a case.
    later_work: &'static [(&'static str, usize)],
    /// The number of facts with the last day of a synced child's records that it gave wrongly.
    corrected_last_days: usize,
}

const FORMAT_1: Release = Release {
    commit: "31c073b",
    format: 1,
    time: "2026-03-25T15:00:00Z",
    roles: &[],
    councils: &["derby"],
    corrected_last_days: 0,
    // The panel has no appointed chair. The others are the council's repeating duties.
    later_work: &[
        ("actions appoint_chair", 1),
        ("actions report_undecided_children", 1),
        ("actions send_decision_indicator", 1),
        ("actions send_stability_indicator", 1),
        ("actions write_annual_report", 1),
    ],
};
const FORMAT_9: Release = Release { commit: "44fc3f5", format: 9, ..FORMAT_1 };
const FORMAT_16: Release = Release {
    commit: "99e5eb4",
    format: 16,
    time: "2026-04-02T09:00:00Z",
    roles: &[Role::DataProtectionOfficer],
    councils: &["derby", "somerset"],
    corrected_last_days: 1,
    later_work: &[
        ("actions check_case_access", 1),
        ("actions submit_missing_papers", 1),
        ("history runJobs", 1),
        ("records minutes", 1),
        ("tasks check_case_access", 1),
        ("tasks minutes", 1),
        ("tasks submit_missing_papers", 1),
    ],
};
/// The adopted child in the database of format 16, whose case today's server seals.
const ADOPTED: &str = "203";
/// It was dumped during two uploads. Its restricted cases have grants with and without the prefix `with-post:`.
const FORMAT_19: Release = Release {
    commit: "9dffcb37",
    format: 19,
    later_work: &[
        ("actions check_case_access", 1),
        ("actions give_case_access", 2),
        ("actions submit_missing_papers", 3),
        ("history runJobs", 3),
        ("records minutes", 1),
        ("tasks check_case_access", 1),
        ("tasks give_case_access", 2),
        ("tasks minutes", 1),
        ("tasks submit_missing_papers", 3),
    ],
    ..FORMAT_16
};
/// It was restored from a backup, and dumped during two uploads. `82cf19d6.sync.json` is the last sync of its case system.
/// Child `301` came from a return and Annex A list 8 before that sync. Two references and an id end with blanks,
/// and a return has created a second case `5002` beside one of them.
const FORMAT_23: Release = Release {
    commit: "82cf19d6",
    format: 23,
    later_work: &[
        ("actions check_case_access", 1),
        ("actions give_case_access", 1),
        ("history runJobs", 2),
        ("openTo gains chair", 6),
        ("openTo gains weekly_list", 4),
        ("tasks check_case_access", 1),
        ("tasks give_case_access", 1),
    ],
    corrected_last_days: 6,
    ..FORMAT_16
};
/// The database of format 23, which the release upgraded and then worked on. It adds a loan, cover for leave, a confirmation, a
/// booking with `about`, a sync with `completeKinds`, and a restore after which a grant waits for an operator.
const FORMAT_24: Release = Release {
    commit: "01142f7a",
    format: 24,
    time: "2026-04-09T09:00:00Z",
    later_work: &[
        ("actions check_case_access", 1),
        ("history runJobs", 1),
        ("openTo gains chair", 10),
        ("openTo gains weekly_list", 5),
        ("openTo loses role", 2),
        ("tasks check_case_access", 1),
    ],
    corrected_last_days: 0,
    ..FORMAT_16
};
/// The database of 1.2.0, which 1.3.0 then worked on in the same format. It adds an accepted delay, emergency access with its
/// task, and a sync with descriptions in place of codes and a match with adopters.
const RELEASE_1_3: Release = Release {
    commit: "7cf1a27a",
    time: "2026-04-16T09:00:00Z",
    later_work: &[
        ("openTo gains chair", 10),
        ("openTo gains weekly_list", 5),
        ("openTo loses role", 2),
    ],
    ..FORMAT_24
};
/// The database of 1.3.0, which 1.4.0 then worked on in the same format. Its responses have `getFollowUp` for every task.
///
/// | Cases | What it adds |
/// | --- | --- |
/// | 14001 to 14004 | two SSD extracts with reviewing officers, other references, two changes of plan, and a restriction from a list |
/// | CH-25230 | two agreed actions, of which one is done |
/// | CH-8001 to CH-8005 | a sitting with agenda times, guests, named apologies, and people who arrive, leave or stand down at an item |
/// | CH-8001 | a corrected decision with continued actions, a paper of the type `other`, and a discussion that a sibling shares |
/// | CH-8002 | a dropped action, a dropped letter and a reopened action |
/// | CH-8003, CH-8006 | a corrected recommendation, and a corrected urgent decision |
/// | CH-8004 | an adjourned booking that has moved |
/// | CH-8001, CH-8003, CH-8004 | facts with older names and forms; see `releases_facts.rs` |
pub(super) const RELEASE_1_4: Release =
    Release { commit: "01c0ec76", time: "2026-04-30T09:00:00Z", later_work: &[], ..FORMAT_24 };

const ALL: [Release; 8] =
    [FORMAT_1, FORMAT_9, FORMAT_16, FORMAT_19, FORMAT_23, FORMAT_24, RELEASE_1_3, RELEASE_1_4];

pub(super) async fn upgraded(database: TestDatabase, release: &Release, kind: &str) -> TestApp {
    database.run(&releases::dump(&format!("{}.{kind}", release.commit))).await;
    let before = database.lines("SELECT version AS line FROM __diesel_schema_migrations").await;
    let applied = migrations::run(database.url()).expect("the migrations are applied");
    let folder = format!("{}/../migrations/{kind}", env!("CARGO_MANIFEST_DIR"));
    let all = std::fs::read_dir(folder).expect("the migrations").flatten();
    assert_eq!(before.len() + applied.len(), all.filter(|entry| entry.path().is_dir()).count());
    TestApp::with(database, councils(), release.time, &[]).await
}

/// Today's response to a recorded path. A list that no longer exists is read with `listTasks`.
async fn read(app: &TestApp, token: &str, path: &str) -> Value {
    if let Some(kind) = kind_of_deleted_list(path) {
        let tasks = app.client_with("derby", token).tasks(&format!("kind={kind}")).await;
        return json!({ "items": tasks });
    }
    let council = if path.starts_with("/v1/") { "" } else { "/v1/councils/derby" };
    let answer = app.get(&format!("{council}{path}")).token(token).send().await.expect(200);
    if path.ends_with("/file") { Value::String(answer.text) } else { answer.json() }
}

/// The token of the user who read the recorded responses.
fn reader(app: &TestApp, release: &Release) -> String {
    let roles = [
        Role::HeadOfService,
        Role::PanelChair,
        Role::PanelAdministrator,
        Role::IntegrationClient,
        Role::LegalAdviser,
        Role::Auditor,
    ];
    app.mint("reader", release.councils, &[roles.as_slice(), release.roles].concat(), &[], 3600)
}

/// Gives that user access to the case of [`ADOPTED`], and returns its id.
async fn admit_to_adopted(app: &TestApp, release: &Release) -> String {
    let head = app.client_with("derby", &reader(app, release));
    let case = id(&head.find_case(ADOPTED).await);
    let grant = json!({ "person": "reader", "reason": "To compare the records." });
    head.post(&format!("/cases/{case}/access"), grant).created().await;
    case
}

/// Removes the differences that come from a correction of an earlier release.
fn remove_corrections(found: &mut Vec<String>, release: &Release) {
    // One child's sync has the start `S` directly after an episode with `X1`, which no longer restarts the time in care.
    let corrected = [
        r#""becameLookedAfterOn"/value: "2025-10-01" is now "2025-05-01""#,
        r#""secondStatutoryReviewOn"/value: null is now "2026-02-10""#,
        r#"is now [{"reviewOn":"2025-05-20","reviewNumber":1},{"reviewOn":"2026-02-10"}]"#,
        // These were offered, and then refused: the sitting is ahead, or its minutes have a draft.
        r#"/operations: "adjournBooking" is now null"#,
        r#"/operations: "recordRecommendation" is now null"#,
        r#"/operations: "recordDecision" is now null"#,
        r#"/operations: "draftMinutes" is now null"#,
        // So were these: a decision followed the recommendation, or the case is not booked.
        r#"/operations: "withdrawDecision" is now null"#,
        r#"/operations: "ratifyUrgentDecision" is now null"#,
    ];
    // Derby's booking about the next carers no longer counts as one for the present carers.
    found.retain(|line| {
        !line.ends_with(r#""matchFirstBookedOn"/knownOn: "2026-04-08" is now "2026-04-01""#)
    });
    // An empty cell of Derby's tracker is no longer a "no", because the case system has the minutes of reviews.
    found.retain(|line| {
        !line.contains(r#"{"name":"statutoryReviewsWhereDiscussed","value":false,"datedOn":null,"source":"panel""#)
    });
    // A decision outside panel can now be corrected.
    found.retain(|line| {
        let refusal = r#"{"operation":"correctDecision","reason":"Withdraw this decision, and record another one as you recorded it."},"#;
        let change = line.split_once("/notOffered/others: ").and_then(|it| it.1.split_once(" is now "));
        change.is_none_or(|(then, now)| then.replace(refusal, "") != now)
    });
    if release.format < 23 {
        found.retain(|line| line != r#"/decisions?kind=recommendation/items/0/operations: "withdrawDecision" is now null"#);
    }
    if release.format < 19 {
        found.retain(|line| !corrected.iter().any(|end| line.ends_with(end)));
    }
    // The reviews of a synced child are known up to their sync, not up to today, and an earlier list sets no last day.
    let of_syncs = found.extract_if(.., |line| {
        let is_sync_day = ["2026-03-31", "2026-04-01"].iter().any(|day| {
            line.ends_with(&format!(r#""reviewsKnownTo"/value: "2026-04-02" is now "{day}""#))
        });
        is_sync_day
            || line.contains(r#""recordsKnownTo": {"name":"recordsKnownTo","value":"2026-02-10""#)
    });
    assert_eq!(of_syncs.count(), release.corrected_last_days);
}

async fn opens_whole(database: TestDatabase, release: &Release, kind: &str) {
    let app = upgraded(database.clone(), release, kind).await;
    // Staff had booked children, so the first day is not that of the upgrade. `releases_pilot.rs` has a database without bookings.
    let days = "SELECT CAST(began_on AS TEXT) AS line FROM first_days WHERE council = 'derby'";
    let days = database.lines(days).await;
    assert!(matches!(&days[..], [day] if day.as_str() <= &release.time[..10]), "{days:?}");
    // The responses were recorded without a first day.
    database.run("DELETE FROM first_days").await;
    let token = reader(&app, release);
    let get = async |path: &str| read(&app, &token, path).await;
    let mut answers = releases::responses(&format!("{}.{kind}", release.commit));
    let is_before_1_4 = release.commit != RELEASE_1_4.commit;
    mark_recommendations(&mut answers);
    let (mut found, mut later_work) = (Vec::new(), BTreeMap::new());
    let sealed = match release.commit == FORMAT_16.commit {
        true => Some(admit_to_adopted(&app, release).await),
        false => None,
    };
    for (path, then) in answers.as_object_mut().unwrap() {
        let mut now = get(path).await;
        sealed.iter().for_each(|case| without_seal(path, then, &mut now, case));
        name_successors(path, then, release.format);
        align_decisions(path, then, &mut now);
        let mut later = take_later_work(path, then, &mut now);
        if is_before_1_4 {
            later.extend(take_chairs_access(then, &mut now));
        }
        for entry in later {
            *later_work.entry(entry).or_insert(0) += 1;
        }
        if !is_before_1_4 {
            reword(then);
            match path.starts_with("/overdue-children?") {
                true => found.extend(changed_list(then, now, path)),
                false => changed(then, &now, path, &mut found),
            }
            continue;
        }
        if release.format < 19 && path.ends_with("/history") {
            without_other_child(then["items"].as_array_mut().unwrap());
        }
        // A history no longer has the ids of a sibling's bookings.
        let changes = then.get_mut("items").and_then(Value::as_array_mut).into_iter().flatten();
        for differences in changes.filter_map(|it| it.get_mut("differences")?.as_array_mut()) {
            differences.retain(|it| it["pointer"] != "/details/formerlyWith");
        }
        lost(then, &now, path, &mut found);
        if kind_of_deleted_list(path).is_some() {
            for task in then["items"].as_array().unwrap() {
                let own = format!("/follow-ups/{}", id(task));
                lost(task, &get(&own).await, &format!("{path}{own}"), &mut found);
            }
        }
    }
    if is_before_1_4 {
        remove_corrections(&mut found, release);
    } else {
        // A grant to a person whose roles are not known has a warning.
        let is_warning = |it: &mut String| it.contains(r#"[] is now [{"code":"access_in_doubt""#);
        assert_eq!(found.extract_if(.., is_warning).count(), 1);
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
    if let Some(case) = sealed {
        assert_eq!(get(&format!("/cases/{case}")).await["restricted"], true);
    }
    let later_work: Vec<_> =
        later_work.iter().map(|(entry, count)| (entry.as_str(), *count)).collect();
    assert_eq!(later_work, release.later_work);
    for council in release.councils {
        let chain = get(&format!("/v1/councils/{council}/audit-chain?compareRecords=true")).await;
        assert_eq!(chain["intact"], json!(true), "{chain}");
    }
    let mut written = Vec::new();
    for _ in 0..2 {
        app.run_jobs().await.unwrap();
        let mut events = 0;
        for council in release.councils {
            let auditor = app.client(council, Role::Auditor);
            events += auditor.all("/audit-events?operation=runJobs").await.len();
        }
        written.push(events);
    }
    assert_eq!(written[0], written[1], "a second run of the jobs has written something");
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --release"]
async fn each_upgraded_database_moves_to_postgres() {
    for release in ALL {
        let recorded = releases::responses(&format!("{}.sqlite", release.commit));
        let read = async |app: &TestApp| {
            let (token, mut all) = (reader(app, &release), Vec::new());
            // Each read adds to the audit log.
            for path in recorded.as_object().unwrap().keys().filter(|it| !it.contains("/audit")) {
                let mut response = read(app, &token, path).await;
                // A case note has a decision's facts in their stored order, which PostgreSQL does not keep.
                if let Some(note) = response.pointer_mut("/caseNote/text") {
                    let mut lines: Vec<_> = text(note).lines().map(str::to_owned).collect();
                    lines.sort();
                    *note = json!(lines);
                }
                all.push((path, response));
            }
            all
        };
        let (source, home) = (TestDatabase::empty_sqlite(), tempfile::tempdir().unwrap());
        let app = upgraded(source.clone(), &release, "sqlite").await;
        if release.commit == FORMAT_16.commit {
            admit_to_adopted(&app, &release).await;
        }
        app.run_jobs().await.unwrap();
        let before = read(&app).await;
        drop(app);
        let app =
            TestApp::with(moved(&source, home.path(), &[]), councils(), release.time, &[]).await;
        for (before, after) in before.iter().zip(read(&app).await) {
            assert_eq!(*before, after, "{}", release.commit);
        }
    }
}

/// The case system sends the same children in the night after the upgrade. Each keeps their case and their care events.
async fn the_sync_continues(database: TestDatabase, release: &Release, kind: &str) {
    let app = upgraded(database.clone(), release, kind).await;
    assert_eq!(database.lines("SELECT system AS line FROM review_senders").await, ["lcs"]);
    let (system, head) =
        (app.client("derby", Role::IntegrationClient), app.client("derby", Role::HeadOfService));
    let then = releases::responses(&format!("{}.{kind}", release.commit));
    let mut sync = releases::sync(release.commit);
    let last_day: NaiveDate = text(&sync["extractedOn"]).parse().unwrap();
    sync["extractedOn"] = json!(last_day.succ_opt());
    let cases = async || head.all("/cases").await.iter().map(id).collect::<BTreeSet<_>>();
    let before = cases().await;

    let answer = system.post("/external/lcs/cases", &sync).ok().await;
    assert_eq!(answer["notUsed"], 0, "{answer}");
    let (children, results) =
        (sync["cases"].as_array().unwrap(), answer["results"].as_array().unwrap());
    assert_eq!(results.len(), children.len());
    let mut found = Vec::new();
    for (child, result) in children.iter().zip(results) {
        let path = format!("/external/lcs/cases/{}", id(child).replace(' ', "%20"));
        let case = id(&then[&path]);
        assert_eq!(result["caseId"], case, "{result}");
        assert!(result["status"] == "unchanged" || result["status"] == "changed", "{result}");
        assert_eq!(id(&system.get(&path).ok().await), case);
        let path = format!("/cases/{case}/care-events");
        lost(&then[&path]["items"], &head.all(&path).await.into(), &path, &mut found);
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
    assert_eq!(cases().await, before);
}

#[tokio::test]
async fn a_database_of_format_1_opens_without_loss_on_sqlite() {
    opens_whole(TestDatabase::empty_sqlite(), &FORMAT_1, "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_database_of_format_1_opens_without_loss_on_postgres() {
    opens_whole(TestDatabase::empty_postgres(), &FORMAT_1, "postgres").await;
}

#[tokio::test]
async fn a_database_of_format_9_opens_without_loss_on_sqlite() {
    opens_whole(TestDatabase::empty_sqlite(), &FORMAT_9, "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_database_of_format_9_opens_without_loss_on_postgres() {
    opens_whole(TestDatabase::empty_postgres(), &FORMAT_9, "postgres").await;
}

#[tokio::test]
async fn a_database_of_format_16_opens_without_loss_on_sqlite() {
    opens_whole(TestDatabase::empty_sqlite(), &FORMAT_16, "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_database_of_format_16_opens_without_loss_on_postgres() {
    opens_whole(TestDatabase::empty_postgres(), &FORMAT_16, "postgres").await;
}

#[tokio::test]
async fn a_database_of_format_19_opens_without_loss_on_sqlite() {
    opens_whole(TestDatabase::empty_sqlite(), &FORMAT_19, "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_database_of_format_19_opens_without_loss_on_postgres() {
    opens_whole(TestDatabase::empty_postgres(), &FORMAT_19, "postgres").await;
}

#[tokio::test]
async fn a_database_of_format_23_opens_without_loss_on_sqlite() {
    opens_whole(TestDatabase::empty_sqlite(), &FORMAT_23, "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_database_of_format_23_opens_without_loss_on_postgres() {
    opens_whole(TestDatabase::empty_postgres(), &FORMAT_23, "postgres").await;
}

#[tokio::test]
async fn a_sync_continues_in_a_database_of_format_23_on_sqlite() {
    the_sync_continues(TestDatabase::empty_sqlite(), &FORMAT_23, "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_sync_continues_in_a_database_of_format_23_on_postgres() {
    the_sync_continues(TestDatabase::empty_postgres(), &FORMAT_23, "postgres").await;
}

#[tokio::test]
async fn a_database_of_format_24_opens_without_loss_on_sqlite() {
    opens_whole(TestDatabase::empty_sqlite(), &FORMAT_24, "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_database_of_format_24_opens_without_loss_on_postgres() {
    opens_whole(TestDatabase::empty_postgres(), &FORMAT_24, "postgres").await;
}

#[tokio::test]
async fn a_sync_continues_in_a_database_of_format_24_on_sqlite() {
    the_sync_continues(TestDatabase::empty_sqlite(), &FORMAT_24, "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_sync_continues_in_a_database_of_format_24_on_postgres() {
    the_sync_continues(TestDatabase::empty_postgres(), &FORMAT_24, "postgres").await;
}

#[tokio::test]
async fn a_database_of_release_1_3_opens_without_loss_on_sqlite() {
    opens_whole(TestDatabase::empty_sqlite(), &RELEASE_1_3, "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_database_of_release_1_3_opens_without_loss_on_postgres() {
    opens_whole(TestDatabase::empty_postgres(), &RELEASE_1_3, "postgres").await;
}

#[tokio::test]
async fn a_sync_continues_in_a_database_of_release_1_3_on_sqlite() {
    the_sync_continues(TestDatabase::empty_sqlite(), &RELEASE_1_3, "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_sync_continues_in_a_database_of_release_1_3_on_postgres() {
    the_sync_continues(TestDatabase::empty_postgres(), &RELEASE_1_3, "postgres").await;
}

#[tokio::test]
async fn a_database_of_release_1_4_opens_without_loss_on_sqlite() {
    opens_whole(TestDatabase::empty_sqlite(), &RELEASE_1_4, "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_database_of_release_1_4_opens_without_loss_on_postgres() {
    opens_whole(TestDatabase::empty_postgres(), &RELEASE_1_4, "postgres").await;
}

#[tokio::test]
async fn a_sync_continues_in_a_database_of_release_1_4_on_sqlite() {
    the_sync_continues(TestDatabase::empty_sqlite(), &RELEASE_1_4, "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_sync_continues_in_a_database_of_release_1_4_on_postgres() {
    the_sync_continues(TestDatabase::empty_postgres(), &RELEASE_1_4, "postgres").await;
}
