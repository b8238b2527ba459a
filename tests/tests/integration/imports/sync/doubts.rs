//! Records that cannot all be true: the change warns, the list asks the same, and the correction settles it.

use super::days::server;
use super::*;
use crate::{on_both_databases, on_both_servers};

fn worker(app: &TestApp) -> Client {
    app.user("derby", "sw-1", Role::SocialWorker, &["north"]).any_version()
}

fn warnings(response: &Value) -> Vec<&str> {
    response["warnings"].as_array().unwrap().iter().map(|it| it["code"].as_str().unwrap()).collect()
}

/// Returns the path of the event, and the response.
async fn enter(app: &TestApp, case: &str, mut event: Value) -> (String, Value) {
    event.as_object_mut().unwrap().remove("id");
    let made = worker(app).post(&format!("{case}/care-events"), event).created().await;
    (format!("{case}/care-events/{}", made["id"].as_str().unwrap()), made)
}

/// A child under a care order since October, whose second review is overdue. Returns the paths of the case and the episode.
async fn entered(app: &TestApp) -> (String, String) {
    let case =
        worker(app).case("CH-1").set("dateOfBirth", "2011-02-11").set("team", "north").id().await;
    let case = format!("/cases/{case}");
    let (episode, made) = enter(app, &case, episode("", "2025-10-01")).await;
    assert_eq!(made["warnings"], json!([]));
    enter(app, &case, review("", "2025-10-20")).await;
    (case, episode)
}

async fn close(app: &TestApp, case: &str) -> Value {
    worker(app)
        .put(&format!("{case}/closure"), json!({ "reason": "The wrong sibling." }))
        .ok()
        .await
}

async fn has_overdue_review(app: &TestApp) -> bool {
    listed(app, "overdue").await.iter().any(|code| code.contains("review_overdue"))
}

fn list_8(day: &str, rows: &str) -> Value {
    let heading = "Child Unique ID,Date of Birth,Date Started to be Looked After,Date Ceased to be Looked After,\
        Reason Ceased to be Looked After,Child's Legal Status,Placement Type";
    json!({ "name": format!("list 8 {day}.csv"), "content": format!("{heading}\n{rows}\n") })
}

on_both_databases!(
    async fn an_impossible_day_is_a_question_and_a_planned_meeting_is_not(database: &TestDatabase) {
        let (app, set_day) = server(database).await;
        let mut sent = child(0);
        let meeting = json!({ "id": "1", "kind": "planning_meeting", "startedOn": "2026-03-03" });
        sent["careEvents"].as_array_mut().unwrap().extend([review("2", "2026-03-03"), meeting]);
        let result = sync(&app, &sent).await;
        assert_eq!(listed(&app, "questions").await, [""; 0]);
        set_day("2026-03-04");
        assert_eq!(events(&app, &result).await.len(), 2);
        assert!(has_overdue_review(&app).await);

        let plan = |on: &str| json!({ "id": "1", "kind": "permanence_plan", "startedOn": on, "details": { "option": "adoption" } });
        sent["careEvents"][3] = plan("2062-01-09");
        assert!(issues(&sync(&app, &sent).await).iter().any(|it| it.starts_with("plan_in_future")));
        assert_eq!(listed(&app, "questions").await, ["plan_in_future"]);
        sent["careEvents"][3] = plan("2026-01-09");
        sent["careEvents"][0]["startedOn"] = "2015-10-01".into();
        sync(&app, &sent).await;
        assert_eq!(listed(&app, "questions").await, ["care_before_birth"]);
        sent["careEvents"][0]["startedOn"] = "2025-10-01".into();
        sync(&app, &sent).await;
        assert_eq!(listed(&app, "questions").await, [""; 0]);
    }

    async fn a_closed_case_keeps_its_duties_until_the_end_of_care_is_recorded(
        database: &TestDatabase,
    ) {
        let (app, set_day) = server(database).await;
        let (case, episode) = entered(&app).await;
        set_day("2026-03-05");
        assert_eq!(warnings(&close(&app, &case).await), ["closed_while_in_care"]);
        assert!(listed(&app, "resolved").await.is_empty());
        set_day("2026-09-01");
        assert!(has_overdue_review(&app).await);
        assert!(!head(&app).all("/exceptions").await.is_empty());
        let questions = worker(&app).all("/overdue-children?list=questions").await;
        assert_eq!(questions[0]["reason"]["code"], "closed_while_in_care");
        assert_eq!(listed(&app, "questions&asOf=2026-04-01").await, ["closed_while_in_care"]);
        assert!(listed(&app, "questions&asOf=2026-03-01").await.is_empty());
        let end = json!({ "endedOn": "2026-03-05", "details": { "end": "E4A" } });
        assert_eq!(worker(&app).patch(&episode, end).ok().await["warnings"], json!([]));
        assert!(listed(&app, "questions").await.is_empty() && !has_overdue_review(&app).await);
        assert_eq!(worker(&app).get(&case).ok().await["status"], "closed");
    }

    async fn a_closure_is_a_question_until_the_source_has_the_end_of_care(database: &TestDatabase) {
        let (app, set_day) = server(database).await;
        let case = case_path(&sync(&app, &child(1)).await);
        assert_eq!(warnings(&close(&app, &case).await), ["closed_while_in_care"]);
        set_day("2026-04-20");
        sync(&app, &child(1)).await;
        assert_eq!(listed(&app, "questions").await, ["closed_while_in_care"]);
        assert!(has_overdue_review(&app).await);
        let mut left = child(1);
        left["careEvents"][0] = ended(episode("1", "2025-10-01"), "2026-02-25", "E4A");
        sync(&app, &left).await;
        assert!(
            listed(&app, "questions").await.is_empty() && listed(&app, "tracker").await.is_empty()
        );
    }

    async fn an_end_of_care_that_the_source_never_sends_is_a_question(database: &TestDatabase) {
        let (app, set_day) = server(database).await;
        let made = sync(&app, &child(1)).await;
        let (case, id) = (case_path(&made), events(&app, &made).await[0]["id"].take());
        let end = json!({ "endedOn": "2026-02-20", "details": { "end": "E4A" } });
        correct(&app, &format!("{case}/care-events/{}", id.as_str().unwrap()), end).await;
        assert_eq!(warnings(&close(&app, &case).await), ["closed_while_in_care"]);
        set_day("2026-03-05");
        sync(&app, &child(1)).await;
        assert_eq!(listed(&app, "questions").await, ["closed_while_in_care"]);
    }

    async fn a_withdrawn_episode_that_the_source_still_sends_is_a_question(
        database: &TestDatabase,
    ) {
        let (app, _) = server(database).await;
        let made = sync(&app, &child(1)).await;
        let (case, id) = (case_path(&made), events(&app, &made).await[0]["id"].take());
        let path = format!("{case}/care-events/{}", id.as_str().unwrap());
        correct(&app, &path, json!({ "withdrawnOn": "2026-02-25" })).await;
        assert_eq!(warnings(&close(&app, &case).await), ["closed_while_in_care"]);
    }

    async fn only_the_newest_files_question_a_closure(database: &TestDatabase) {
        let (app, set_day) = server(database).await;
        let row = |number: usize| format!("{number},11/06/2018,01/10/2025,,,C2,U6");
        system(&app)
            .import_files([list_8("2026-02-23", &[row(1), row(2), row(3)].join("\n"))])
            .await;
        let case = format!("/cases/{}", head(&app).find_case("1").await["id"].as_str().unwrap());
        let closure = head(&app).put(&format!("{case}/closure"), json!({ "reason": "Left." }));
        assert_eq!(warnings(&closure.if_match("*").ok().await), ["closed_while_in_care"]);
        set_day("2026-03-03");
        system(&app).import_files([list_8("2026-03-02", &[row(2), row(3)].join("\n"))]).await;
        assert!(listed(&app, "questions").await.is_empty());
        assert!(
            listed(&app, "resolved").await.is_empty(),
            "no record says that the child has left"
        );
    }

    async fn a_booking_ends_with_the_time_in_care(database: &TestDatabase) {
        let (app, set_day) = server(database).await;
        let (case, episode) = entered(&app).await;
        let administrator = app.client("derby", Role::PanelAdministrator);
        let sitting = administrator.sitting("2026-03-25").id().await;
        let booking = administrator
            .booking(&case["/cases/".len()..], &sitting, "permanent_fostering_match")
            .id()
            .await;
        let booking = async || administrator.get(&format!("/bookings/{booking}")).ok().await;
        let tasks = async || administrator.tasks("code=find_new_sitting&status=open").await.len();
        set_day("2026-03-03");
        worker(&app)
            .patch(&episode, json!({ "endedOn": "2026-02-20", "details": { "end": "E2" } }))
            .ok()
            .await;
        let agenda = administrator.get(&format!("/sittings/{sitting}/agenda")).ok().await;
        assert_eq!(agenda["entries"], json!([]));
        assert_eq!(booking().await["booking"]["statusReason"], "time_in_care_ended");
        assert_eq!(tasks().await, 0);
        worker(&app).patch(&episode, json!({ "clear": ["endedOn", "details/end"] })).ok().await;
        assert_eq!(tasks().await, 1);
    }
);

on_both_servers!(
    async fn a_second_entry_is_a_question_and_restarts_no_clock(app: &TestApp) {
        let (case, _) = entered(app).await;
        let plan = json!({ "kind": "permanence_plan", "startedOn": "2025-01-20", "details": { "option": "adoption" } });
        for (event, code) in [
            (review("", "2025-10-21"), "reviews_within_a_week"),
            (review("", "2025-01-21"), "review_outside_care"),
            (episode("", "2025-10-02"), "episodes_overlap"),
            (episode("", "2026-02-23"), "episodes_overlap"),
            (ended(episode("", "2025-10-01"), "2026-02-23", "E4A"), "episodes_overlap"),
            (ended(episode("", "2026-02-02"), "2026-02-23", "E4A"), "episode_never_ended"),
            (plan, "plan_outside_care"),
        ] {
            let (path, made) = enter(app, &case, event).await;
            assert_eq!(warnings(&made), [code]);
            assert_eq!(listed(app, "questions").await, [code]);
            assert_eq!(listed(app, "questions&asOf=2026-02-27").await, [code]);
            assert!(has_overdue_review(app).await, "{code}");
            let withdrawn =
                worker(app).patch(&path, json!({ "withdrawnOn": "2026-03-02" })).ok().await;
            assert_eq!(withdrawn["warnings"], json!([]));
            assert!(listed(app, "questions").await.is_empty(), "{code}");
        }
    }

    async fn a_doubtful_end_keeps_the_child_listed_even_in_a_closed_case(app: &TestApp) {
        let (case, episode) = entered(app).await;
        close(app, &case).await;
        for (end, code) in [
            (json!("E9"), "end_does_not_fit"),
            (json!("X1"), "next_episode_missing"),
            (Value::Null, "time_in_care"),
        ] {
            let end = json!({ "endedOn": "2026-02-23", "details": { "end": end } });
            assert_eq!(warnings(&worker(app).patch(&episode, end).ok().await), [code]);
            assert_eq!(listed(app, "questions").await, [code]);
            assert!(has_overdue_review(app).await, "{code}");
        }
    }

    async fn a_sync_and_a_file_do_not_close_the_case_after_a_doubtful_end(app: &TestApp) {
        let mut respite = episode("2", "2026-02-27");
        respite["details"] = json!({ "start": "B", "legalStatus": "V3", "placement": "U6" });
        let first = |reason| ended(episode("1", "2025-10-01"), "2026-02-27", reason);
        for (events, code) in [
            (json!([first("E9")]), "end_does_not_fit"),
            (json!([first("X1"), respite]), "short_break_under_order"),
        ] {
            let mut child = child(1);
            child["careEvents"] = events;
            assert!(issues(&sync(app, &child).await).contains(&format!("{code} null")));
            assert_eq!(listed(app, "questions").await, [code]);
            assert_eq!(head(app).all("/overdue-children?list=tracker").await.len(), 1);
        }
        let rows = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n7,06/05/2025,S,C2,N1,U6,PR1,04/08/2025,E9\n\
            8,06/05/2025,S,C2,N1,U6,PR1,04/08/2025,E4A\n8,06/05/2025,S,C2,N1,U6,PR1,,\n";
        system(app)
            .import_files([
                json!({ "name": "episodes.csv", "content": rows, "collectionYear": "2025-26" }),
            ])
            .await;
        assert_eq!(head(app).all("/overdue-children?list=questions").await.len(), 3);
    }

    async fn a_closed_case_without_care_asks_nothing_until_a_fact_has_the_child_in_care(
        app: &TestApp,
    ) {
        let id = worker(app).case("CH-1").set("dateOfBirth", "2011-02-11").id().await;
        assert_eq!(close(app, &format!("/cases/{id}")).await["warnings"], json!([]));
        assert!(listed(app, "questions").await.is_empty());
        let stated = worker(app).fact(&id, "lookedAfter", true).ok().await;
        assert_eq!(warnings(&stated), ["closed_while_in_care"]);
        assert_eq!(listed(app, "questions").await, ["closed_while_in_care"]);
    }

    async fn a_week_in_hospital_continues_the_placement(app: &TestApp) {
        let stay = |id: &str, from: &str, start: &str, placement: &str| {
            let details = json!({ "start": start, "legalStatus": "E1", "placement": placement });
            json!({ "id": id, "kind": "episode", "startedOn": from, "details": details })
        };
        let mut child = child(1);
        child["careEvents"] = json!([
            ended(stay("1", "2025-01-14", "S", "A6"), "2025-08-04", "X1"),
            ended(stay("2", "2025-08-04", "P", "T1"), "2025-08-11", "X1"),
            stay("3", "2025-08-11", "P", "A6"),
        ]);
        let fact = format!("{}/facts/placementStartedOn", case_path(&sync(app, &child).await));
        assert_eq!(head(app).get(&fact).ok().await["value"], "2025-01-14");
    }

    async fn page_one_counts_refused_rows_and_the_import_names_their_children(app: &TestApp) {
        let page =
            async || head(app).get("/overdue-children?pageOne=true").await.expect(200).text.clone();
        let rows =
            |day: &str| format!("1,11/06/2018,01/10/2025,,,C2,U6\n2,11/06/2018,{day},,,C2,U6");
        let import = system(app).import_files([list_8("2026-03-01", &rows("31/02/2025"))]).await;
        let path = format!("/imports/{}/issues?severity=error", import["id"].as_str().unwrap());
        assert!(page().await.contains("refused in the newest files and syncs: 1."));
        assert_eq!(system(app).all(&path).await[0]["reference"], "2");
        system(app).import_files([list_8("2026-03-02", &rows("21/02/2025"))]).await;
        assert!(!page().await.contains("refused"));
        assert_eq!(system(app).all(&path).await[0]["reference"], Value::Null);
    }

    async fn custody_in_list_8_ends_no_care_order(app: &TestApp) {
        let rows = "1,11/06/2010,01/10/2025,02/02/2026,E9,C2,U6\n2,11/06/2010,01/10/2025,02/02/2026,E9,V2,U6";
        system(app).import_files([list_8("2026-03-02", rows)]).await;
        assert_eq!(listed(app, "questions").await, ["end_does_not_fit"]);
        assert_eq!(head(app).find_case("2").await["status"], "closed");
    }

    async fn a_merge_keeps_an_open_episode_beside_one_that_ended(app: &TestApp) {
        let (duplicate, _) = entered(app).await;
        let case = worker(app).case("CH-2").set("dateOfBirth", "2011-02-11").id().await;
        enter(
            app,
            &format!("/cases/{case}"),
            ended(episode("", "2025-10-01"), "2025-12-01", "E4A"),
        )
        .await;
        let merge = json!({ "caseId": case, "duplicateId": duplicate["/cases/".len()..], "reason": "One child.", "confirm": true });
        assert!(head(app).post("/case-merges", merge).await.status < 300);
        assert_eq!(listed(app, "questions").await, ["episodes_overlap"]);
    }

    async fn a_short_break_that_list_8_has_ahead_is_no_question(app: &TestApp) {
        system(app).import_files([list_8("2026-03-02", "1,11/06/2018,01/06/2026,,,V3,U6")]).await;
        assert!(listed(app, "questions").await.is_empty());
    }
);
